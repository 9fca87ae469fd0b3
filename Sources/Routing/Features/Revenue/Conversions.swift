import Wire

// How managers configure destinations.
extension RoutingState {
    /// A project's destinations, oldest first.
    public func conversionDestinations(of project: ProjectID) -> [ConversionDestination] {
        features.revenue.ofProject[project, default: []].map { features.revenue.destinations[$0]! }
    }

    /// A destination.
    public func conversionDestination(_ id: ConversionDestinationID) -> ConversionDestination? {
        features.revenue.destinations[id]
    }

    /// Applies `ConversionCommand.create`.
    mutating func createDestination(
        in project: ProjectID, by: AgentID?, _ settings: ConversionSettings, _ secret: [UInt8]
    ) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        let destination = ConversionDestination(
            id: ConversionDestinationID(now.index), project: project, createdAt: now.time,
            settings: settings, sealedSecret: secret)
        if let refusal = refusal(of: destination) { return .refused(refusal) }
        features.revenue.add(destination)
        writeDestination(destination.id)
        // The project keeps click IDs while it has a destination.
        draft.applied.events.append(.projectChanged(project))
        return .done(id: destination.id.rawValue)
    }

    /// Applies `ConversionCommand.update`. What has failed is tried again at once.
    mutating func updateDestination(
        _ id: ConversionDestinationID, by: AgentID?, _ settings: ConversionSettings,
        _ secret: [UInt8]
    ) -> Outcome {
        guard let old = features.revenue.destinations[id] else { return .refused(.notFound) }
        guard isManager(by, of: old.project) else { return .refused(.forbidden) }
        guard settings.kind == old.settings.kind else { return .refused(.invalid("type")) }
        var new = old
        new.settings = settings
        // The host describes the secret, so a request that raced with a new URL cannot restore it.
        if secret.isEmpty {
            new.settings.host = old.settings.host
            new.settings.sendsNetAmounts = old.settings.sendsNetAmounts
        } else {
            new.sealedSecret = secret
        }
        if let refusal = refusal(of: new) { return .refused(refusal) }
        features.revenue.destinations[id] = new
        endBackoffs(of: id)
        return .done(id: id.rawValue)
    }

    /// Applies `ConversionCommand.remove`.
    mutating func removeDestination(_ id: ConversionDestinationID, by: AgentID?) -> Outcome {
        guard let project = features.revenue.destinations[id]?.project else {
            return .refused(.notFound)
        }
        guard isManager(by, of: project) else { return .refused(.forbidden) }
        for sequence in features.revenue.queues.removeValue(forKey: id)?.all.keys.sorted() ?? [] {
            draft.applied.write(.conversion, id.rawValue, sequence, as: nil)
        }
        for sequence in features.revenue.records.removeValue(forKey: id)?.keys.sorted() ?? [] {
            draft.applied.write(.conversionRecord, id.rawValue, sequence, as: nil)
        }
        if features.revenue.histories.removeValue(forKey: id) != nil {
            draft.applied.write(.conversionHistory, id.rawValue, as: nil)
        }
        features.revenue.destinations[id] = nil
        features.revenue.ofProject[project]!.removeAll { $0 == id }
        if features.revenue.ofProject[project]!.isEmpty {
            features.revenue.ofProject[project] = nil
        }
        writeDestination(id)
        draft.applied.events.append(.projectChanged(project))
        return .done(id: id.rawValue)
    }

    /// Removes a deleted project's destinations. Each costs 1 plus the length of its queue.
    mutating func removeDestinations(of project: ProjectID, _ budget: inout Int) {
        while budget > 0, let id = features.revenue.ofProject[project]?.first {
            budget -= 1 + conversionCount(for: id)
            let outcome = removeDestination(id, by: nil)
            precondition(outcome.isDone, "the cluster may remove any destination")
            noteChange(by: .conversions(.remove(id, by: nil)))
        }
    }

    /// Writes a destination's row, or deletes it if the destination was removed.
    mutating func writeDestination(_ id: ConversionDestinationID) {
        draft.applied.write(
            .conversionDestination, id.rawValue, as: features.revenue.destinations[id]?.encoded())
    }

    private func refusal(of destination: ConversionDestination) -> Refusal? {
        typealias Limits = ConversionDestination.Limits
        let (settings, secret) = (destination.settings, destination.sealedSecret)
        guard Limits.name.contains(settings.name.utf8.count) else { return .invalid("name") }
        guard Limits.events.contains(settings.events.count),
            Set(settings.events.map(\.trigger)).count == settings.events.count,
            settings.events.allSatisfy(\.isValid)
        else { return .invalid("events") }
        let details = [settings.host, settings.pixelID, settings.testEventCode]
        guard details.allSatisfy({ $0.utf8.count <= Limits.detail }) else {
            return .invalid("settings")
        }
        let needsSecret = settings.isEnabled && settings.kind != .google
        guard secret.count <= Limits.sealedSecret, !(needsSecret && secret.isEmpty) else {
            return .invalid("secret")
        }
        let others = conversionDestinations(of: destination.project).filter {
            $0.id != destination.id
        }
        if others.contains(where: { $0.settings.name == settings.name }) { return .alreadyExists }
        return others.count < Limits.perProject ? nil : Limits.tooMany
    }

    /// Traps if destinations, queues and histories disagree. For tests.
    func checkConversions() {
        precondition(features.revenue.converting.isEmpty && features.revenue.queuedCount == 0)
        precondition(
            features.revenue.destinations.count == features.revenue.ofProject.values.joined().count)
        precondition(
            features.revenue.histories.keys.allSatisfy { features.revenue.destinations[$0] != nil })
        precondition(
            features.revenue.records.keys.allSatisfy { features.revenue.histories[$0] != nil })
        for (id, queue) in features.revenue.queues {
            precondition(features.revenue.destinations[id]!.settings.kind != .google)
            let tests = queue.lanes[Conversion.testLane]?.count ?? 0
            precondition(!queue.all.isEmpty && tests <= 1)
            precondition(queue.all.count - tests <= ConversionDestination.Limits.pending)
            precondition(queue.lanes.values.joined().sorted() == queue.all.keys.sorted())
        }
    }
}

extension ConversionRule {
    fileprivate var isValid: Bool {
        if case .outcome(let key) = trigger, !CustomerField.isKey(key) { return false }
        return ConversionDestination.Limits.name.contains(name.utf8.count)
    }
}
