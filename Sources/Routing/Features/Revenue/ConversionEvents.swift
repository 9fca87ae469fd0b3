// Where events become conversions. The customer's last link decides. A project without
// destinations costs one look-up in an empty or small dictionary.
extension RoutingState {
    /// Whether a project has a conversion destination, enabled or not.
    func hasDestinations(_ project: ProjectID) -> Bool {
        !features.revenue.ofProject.isEmpty && features.revenue.ofProject[project] != nil
    }

    /// A click's token came back for the first time.
    mutating func convert(start touch: Touch, in session: Session) {
        guard hasDestinations(session.project) else { return }
        convert(.started, in: session, touch: touch)
        noteAgentOrLink(of: session)
    }

    /// A session got an agent or a link. An entry can bring both in either order, so
    /// `convertReachedPersons` looks at the session afterwards.
    mutating func noteAgentOrLink(of session: Session) {
        if hasDestinations(session.project) { features.revenue.converting.note(session.id) }
    }

    /// Reports the noted sessions that have an agent, unless their click was reported before.
    mutating func convertReachedPersons() {
        guard !features.revenue.converting.isEmpty else { return }
        for id in features.revenue.converting {
            guard var session = sessions[id], session.state == .assigned,
                let touch = session.customersLastTouch, touch.via == .own,
                session.reportedClickAt.map({ $0 < touch.clickedAt }) ?? true
            else { continue }
            let window = outcomeTypes(of: session.project).attributionMilliseconds
            guard touch.clickedAt >= now.time.adding(milliseconds: -window) else { continue }
            convert(.reachedPerson, in: session, touch: touch)
            session.reportedClickAt = touch.clickedAt
            store(session)
        }
        features.revenue.converting.removeAll(keepingCapacity: true)
    }

    /// An outcome was recorded (`old` is nil) or corrected. Platforms cannot take an event back, so
    /// a correction is a new conversion only if it changes the type.
    mutating func convert(from old: CustomerOutcome?, to new: CustomerOutcome, in session: Session)
    {
        guard hasDestinations(session.project), !new.isVoided, old?.type != new.type,
            let type = outcomeTypes(of: session.project).type(number: new.type)
        else { return }
        convert(.outcome(type.key), in: session, touch: new.credit.lastTouch, outcome: new.id)
    }

    private mutating func convert(
        _ trigger: ConversionRule.Trigger, in session: Session, touch: Touch?,
        outcome: OutcomeID? = nil
    ) {
        let subject = Conversion.Subject(
            trigger: trigger, session: session.id, touch: touch, outcome: outcome)
        for destination in conversionDestinations(of: session.project) {
            let settings = destination.settings
            guard settings.isEnabled, settings.kind != .google, settings.name(of: trigger) != nil,
                queueConversion(subject, for: destination.id) == nil
            else { continue }
            features.revenue.destinations[destination.id]!.dropped += 1
            features.revenue.full.note(destination.id)
        }
    }

    /// Applies `ConversionCommand.test`.
    mutating func testDestination(_ id: ConversionDestinationID, by: AgentID?) -> Outcome {
        guard let destination = features.revenue.destinations[id] else {
            return .refused(.notFound)
        }
        guard isManager(by, of: destination.project) else { return .refused(.forbidden) }
        guard destination.settings.kind != .google, !destination.sealedSecret.isEmpty else {
            return .refused(.wrongState)
        }
        // A test that still waits answers the question too, which bounds their number.
        if let waiting = nextConversion(for: id, in: Conversion.testLane, after: 0) {
            return .done(id: waiting.sequence)
        }
        return queueConversion(nil, for: id).map { .done(id: $0) } ?? .refused(.wrongState)
    }

    /// Returns the conversion's sequence number; nil if the queue has no room for it.
    private mutating func queueConversion(
        _ subject: Conversion.Subject?, for id: ConversionDestinationID
    ) -> Int64? {
        typealias Limits = ConversionDestination.Limits
        let limit = subject?.outcome == nil ? Limits.pendingBeforeOutcomes : Limits.pending
        guard subject == nil || conversionCount(for: id) < limit,
            features.revenue.queuedCount < HookDelivery.perEntry
        else { return nil }
        let conversion = Conversion(
            sequence: now.index * HookDelivery.perEntry + features.revenue.queuedCount,
            at: now.time,
            subject: subject)
        features.revenue.queuedCount += 1
        store(conversion, for: id)
        return conversion.sequence
    }

    /// Call at the end of an entry.
    mutating func writeConversionRows() {
        guard features.revenue.queuedCount > 0 || !features.revenue.full.isEmpty else { return }
        for id in features.revenue.full { writeDestination(id) }
        features.revenue.full.removeAll()
        features.revenue.queuedCount = 0
    }
}
