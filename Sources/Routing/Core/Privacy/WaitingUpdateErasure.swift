import Wire

// An erasure begins with the names in the person's latest session and in waiting updates. The
// leader then finds others in earlier sessions and in groups (level 6).
extension RoutingState {
    /// The command that removes the names that `found` has learnt from the updates that were
    /// waiting when an erasure began. Nil if none has them, so that they stay out of the log.
    public func redactionOfUpdates(for erasure: Erasure, _ found: HistoryRedaction) -> Command? {
        let names = found.names
        guard level.has(.erasureByKnownNames), !names.fullNames.isEmpty || !names.usernames.isEmpty
        else {
            return nil
        }
        let waiting =
            updatesParked(before: erasure).map(\.update.fields) + heldUpdates(before: erasure)
        guard waiting.contains(where: { names.redacted($0) != nil }) else { return nil }
        let usernames = names.usernames.map { Text($0) }
        return .erasure(.redactUpdates(erasure.id, names: names.fullNames, usernames: usernames))
    }

    /// Applies `ErasureCommand.redactUpdates`.
    mutating func redactUpdates(_ id: ErasureID, names: [Text], usernames: [Text]) -> Outcome {
        guard let erasure = erasure(id), let person = erasure.user else {
            return .refused(.notFound)
        }
        var redaction = UpdateRedaction(of: person, nil)
        redaction.maxNames = UpdateRedaction.maxCombinedNames
        redaction.learn(names: names, usernames: usernames)
        for (number, update) in updatesParked(before: erasure) {
            redact(update, parkedAs: number, with: redaction)
        }
        didFindNames(redaction, for: erasure)
        return .done(id: id.rawValue)
    }

    private func updatesParked(before erasure: Erasure) -> [(id: Int64, update: ParkedUpdate)] {
        parkedUpdates.filter {
            $0.id < erasure.id.rawValue && $0.update.chat.project == erasure.project
        }
    }
}
