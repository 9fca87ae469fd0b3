// The values of removed fields, choices and tags. Nobody sees them from the moment of the removal,
// because profiles are read through the schema. The leader then finds the profiles that still hold
// some, and deletes them with `ProfileCommand.purge` (level 5).
extension CustomerSchema {
    /// Whether a profile can hold a value that the schema lacks. Removed choices leave no record.
    public var mayHaveRemovedValues: Bool {
        lastField > fields.count || lastTag > tags.count || fields.contains { $0.kind == .choice }
    }

    /// A profile without the values of removed fields, choices and tags. Its revision and time of
    /// change stay, so that its retention period does not start again.
    func purged(_ profile: CustomerProfile) -> CustomerProfile {
        let shown = values(of: profile).map(\.field.number)
        var purged = profile
        purged.tags.removeAll { number in !tags.contains { $0.number == number } }
        purged.values.removeAll { !shown.contains($0.field) }
        return purged
    }
}

extension EvictedSession {
    /// The owners of the customer data in the rows.
    var customerTraces: [CustomerTrace] {
        guard let session else { return [.session(id)] }
        guard !session.isErased else { return [] }
        return [.session(id)]
            + (session.hasProfile ? [.profile(session.project, session.profile)] : [])
    }
}

extension RoutingState {
    /// Applies `ProfileCommand.purge`. The outcome counts the profiles that changed.
    mutating func purgeProfiles(in ids: [SessionID]) -> Outcome {
        guard ids.count <= ProfileLimits.purgedSessions else {
            return .refused(.invalid("sessions"))
        }
        var count: Int64 = 0
        for id in ids {
            guard var session = sessions[id], session.hasProfile else { continue }
            let old = session.profile
            let new = customerSchema(of: session.project).purged(old)
            guard new != old else { continue }
            session.profile = new
            store(session)
            count += 1
        }
        return .done(id: count)
    }

    /// Deletes the names of removed tags from the queued `customer.updated` events. Their field
    /// values need nothing, because they are read when an event is sent.
    mutating func purgeQueuedEvents(of project: ProjectID, after old: CustomerSchema) {
        let tags = customerSchema(of: project).tags
        let remaining = old.tags.filter { tag in tags.contains { $0.number == tag.number } }
        guard remaining.count < old.tags.count else { return }
        let names = Set((remaining + tags).map(\.name))
        keepTags(names, inQueuedEventsOf: project)
    }
}
