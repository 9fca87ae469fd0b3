extension RoutingState {
    /// A project's outcome types and attribution window.
    public func outcomeTypes(of project: ProjectID) -> OutcomeTypes {
        features.revenue.outcomeTypes[project] ?? OutcomeTypes()
    }

    /// Changes whenever a project's outcome types do; nil while it has none.
    public func outcomeTypesRevision(of project: ProjectID) -> String? {
        guard features.revenue.outcomeTypes[project]?.types.isEmpty == false else { return nil }
        return version(of: Setting(.outcomeTypes, of: project)).map { "\($0)" }
    }

    /// Applies `OutcomeCommand.setTypes`.
    mutating func setOutcomeTypes(_ id: ProjectID, by: AgentID?, _ wanted: OutcomeTypes) -> Outcome
    {
        if let refusal = refusalToConfigure(id, by: by) { return .refused(refusal) }
        if let field = wanted.refusal { return .refused(.invalid(field)) }
        let old = outcomeTypes(of: id)
        let new = wanted.numbered(after: old)
        if new != old {
            features.revenue.outcomeTypes[id] = new
            draft.applied.write(.outcomeTypes, id.rawValue, as: new.encodedAlone())
        }
        draft.applied.events.append(.projectChanged(id))
        return .done(id: id.rawValue)
    }
}
