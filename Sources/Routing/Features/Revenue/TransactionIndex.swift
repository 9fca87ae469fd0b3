import Wire

/// An outcome and where it is.
struct StoredOutcome {
    let outcome: CustomerOutcome
    let session: SessionID
    let chat: Chat
}

// Each project has an index from a short hash of a transaction ID to the sessions with that ID, in
// memory or evicted. The sessions have the IDs themselves, so a collision only costs a read.
extension RoutingState {
    private static let transactionHashBits: UInt64 = 40

    private static func hash(ofTransaction id: Text) -> Int64 {
        var digest = Digest64()
        digest.absorb(id.utf8)
        return Int64(digest.value >> (64 - transactionHashBits))
    }

    /// The sessions that may have an outcome with a transaction ID, oldest first.
    public func sessions(withTransaction id: Text, in project: ProjectID) -> [SessionID] {
        guard !id.isEmpty, let index = features.revenue.transactions[project] else { return [] }
        return index.values(of: Self.hash(ofTransaction: id)).map(SessionID.init)
    }

    /// The outcomes with a transaction ID. Evicted sessions must be restored first.
    func outcomes(withTransaction id: Text, in project: ProjectID) -> [StoredOutcome] {
        sessions(withTransaction: id, in: project).compactMap { sessions[$0] }.flatMap { session in
            session.outcomes.filter { $0.transactionID == id }.map {
                StoredOutcome(outcome: $0, session: session.id, chat: session.chat)
            }
        }
    }

    mutating func indexTransaction(_ id: Text, of session: Session) {
        changeIndex(of: session, [id]) { $0.insert($1, changed: $2) }
    }

    /// Removes a session's transaction IDs from the index, when it is erased or deleted.
    mutating func unindexTransactions(of session: Session) {
        guard session.hasOutcomes else { return }
        changeIndex(of: session, session.outcomes.map(\.transactionID)) {
            $0.remove($1, changed: $2)
        }
    }

    /// Removes a session from the index without knowing its transaction IDs. Reads the whole index.
    mutating func unindexLostTransactions(of session: Session) {
        let hashes =
            features.revenue.transactions[session.project]?.keys(of: session.id.rawValue) ?? []
        changeIndex(of: session, hashes: hashes) { $0.remove($1, changed: $2) }
    }

    /// Traps if a session's transaction is not indexed or has outlasted an erasure. For tests.
    func checkOutcomes(of session: Session) {
        for id in session.outcomes.map(\.transactionID) where !id.isEmpty {
            precondition(sessions(withTransaction: id, in: session.project).contains(session.id))
            let count = outcomes(withTransaction: id, in: session.project).count
            let limit = level.has(.partialRefunds) ? OutcomeLimits.perTransaction : 2
            precondition(!session.isErased && count <= limit)
        }
    }

    private mutating func changeIndex(
        of session: Session, _ ids: [Text],
        _ change: (inout PackedPairs, PackedPairs.Pair, PackedPairs.Change) -> Void
    ) {
        let hashes = ids.filter { !$0.isEmpty }.map { Self.hash(ofTransaction: $0) }
        changeIndex(of: session, hashes: hashes, change)
    }

    private mutating func changeIndex(
        of session: Session, hashes: [Int64],
        _ change: (inout PackedPairs, PackedPairs.Pair, PackedPairs.Change) -> Void
    ) {
        var index =
            features.revenue.transactions.removeValue(forKey: session.project) ?? PackedPairs()
        var pages: [Int64: [UInt8]?] = [:]
        for hash in hashes {
            change(&index, (hash, session.id.rawValue)) {
                pages[$0] = .some($1)
            }
        }
        if !index.isEmpty { features.revenue.transactions[session.project] = index }
        for (key, bytes) in pages.sorted(by: { $0.key < $1.key }) {
            draft.applied.write(.transactionIndex, session.project.rawValue, key, as: bytes)
        }
    }
}
