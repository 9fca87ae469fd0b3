import Wire

/// All conversion destinations, with their queues and histories.
struct Conversions: Equatable, Sendable {
    var destinations: [ConversionDestinationID: ConversionDestination] = [:]
    /// In order of creation, only for projects that have any.
    var ofProject: [ProjectID: [ConversionDestinationID]] = [:]
    /// Only those that are not empty.
    var queues: [ConversionDestinationID: ConversionQueue] = [:]
    var histories: [ConversionDestinationID: DeliveryHistory] = [:]

    mutating func add(_ destination: ConversionDestination) {
        destinations[destination.id] = destination
        ofProject[destination.project, default: []].append(destination.id)
    }
}

// How managers configure destinations.
extension RoutingState {
    /// A project's destinations, oldest first.
    public func conversionDestinations(of project: ProjectID) -> [ConversionDestination] {
        conversions.ofProject[project, default: []].map { conversions.destinations[$0]! }
    }

    /// A destination.
    public func conversionDestination(_ id: ConversionDestinationID) -> ConversionDestination? {
        conversions.destinations[id]
    }

    /// Applies `ConversionCommand.create`.
    mutating func createDestination(
        in project: ProjectID, by: AgentID?, _ settings: ConversionSettings, _ secret: [UInt8]
    ) -> Outcome {
        guard let state = lifecycle(of: .project(project)) else { return .refused(.notFound) }
        guard isManager(by, of: project) else { return .refused(.forbidden) }
        guard state != .deleted else { return .refused(.invalid("deleted")) }
        let destination = ConversionDestination(
            id: ConversionDestinationID(now.index), project: project, createdAt: now.time,
            settings: settings, sealedSecret: secret)
        if let refusal = refusal(of: destination) { return .refused(refusal) }
        conversions.add(destination)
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
        guard let old = conversions.destinations[id] else { return .refused(.notFound) }
        guard isManager(by, of: old.project) else { return .refused(.forbidden) }
        guard settings.kind == old.settings.kind else { return .refused(.invalid("type")) }
        var new = old
        new.settings = settings
        // The host describes the secret, so a request that raced with a new URL cannot restore it.
        if secret.isEmpty {
            new.settings.host = old.settings.host
        } else {
            new.sealedSecret = secret
        }
        if let refusal = refusal(of: new) { return .refused(refusal) }
        conversions.destinations[id] = new
        endBackoffs(of: id)
        return .done(id: id.rawValue)
    }

    /// Applies `ConversionCommand.remove`.
    mutating func removeDestination(_ id: ConversionDestinationID, by: AgentID?) -> Outcome {
        guard let project = conversions.destinations[id]?.project else {
            return .refused(.notFound)
        }
        guard isManager(by, of: project) else { return .refused(.forbidden) }
        for sequence in conversions.queues.removeValue(forKey: id)?.all.keys.sorted() ?? [] {
            draft.applied.write(.conversion, id.rawValue, sequence, as: nil)
        }
        if conversions.histories.removeValue(forKey: id) != nil {
            draft.applied.write(.conversionHistory, id.rawValue, as: nil)
        }
        conversions.destinations[id] = nil
        conversions.ofProject[project]!.removeAll { $0 == id }
        if conversions.ofProject[project]!.isEmpty { conversions.ofProject[project] = nil }
        writeDestination(id)
        draft.applied.events.append(.projectChanged(project))
        return .done(id: id.rawValue)
    }

    /// Removes a deleted project's destinations. Each costs 1 plus the length of its queue.
    mutating func removeDestinations(of project: ProjectID, _ budget: inout Int) {
        while budget > 0, let id = conversions.ofProject[project]?.first {
            budget -= 1 + conversionCount(for: id)
            let outcome = removeDestination(id, by: nil)
            precondition(outcome.isDone, "the cluster may remove any destination")
            noteChange(by: .conversions(.remove(id, by: nil)))
        }
    }

    /// Writes a destination's row, or deletes it if the destination was removed.
    mutating func writeDestination(_ id: ConversionDestinationID) {
        draft.applied.write(
            .conversionDestination, id.rawValue, as: conversions.destinations[id]?.encoded())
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

    /// The audited values of a destination.
    func auditFacts(of destination: ConversionDestination) -> [AuditFact] {
        let settings = destination.settings
        let rules = settings.events.map { rule in
            guard case .outcome(let key) = rule.trigger else {
                return "\(rule.trigger.kind.word): \(rule.name)"
            }
            return "outcome \(key): \(rule.name)"
        }
        return [
            AuditFact(field: "name", value: settings.name),
            AuditFact(field: "type", value: Text(settings.kind.word)),
            AuditFact(field: "enabled", value: settings.isEnabled ? "yes" : "no"),
            AuditFact(field: "conversionEvents", value: Text(rules.joined(separator: ", "))),
            AuditFact(
                field: "sendContactDetails", value: settings.sendsContactDetails ? "yes" : "no"),
            AuditFact(field: "host", value: settings.host),
            AuditFact(field: "pixelId", value: settings.pixelID),
            AuditFact(field: "testEventCode", value: settings.testEventCode),
            AuditFact(
                field: settings.kind == .meta ? "accessToken" : "url",
                value: Text(destination.sealedSecret), isSecret: true),
        ].filter { !$0.value.isEmpty }
    }

    /// Traps if destinations, queues and histories disagree. For tests.
    func checkConversions() {
        precondition(draft.converting.isEmpty && draft.conversions == 0)
        precondition(
            conversions.destinations.count == conversions.ofProject.values.joined().count)
        precondition(conversions.histories.keys.allSatisfy { conversions.destinations[$0] != nil })
        for (id, queue) in conversions.queues {
            precondition(conversions.destinations[id]!.settings.kind != .google)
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
