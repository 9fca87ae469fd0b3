import Wire

extension CustomerOutcome {
    /// The event ID of its conversions, if that comes from the transaction. It then stays the same
    /// when a restore loses the outcome and the transaction is recorded again. A restored cluster
    /// uses it at any feature level, because the lost history may have been at a higher one.
    public func transactionEventID(in project: ProjectID) -> String? {
        guard !transactionID.isEmpty, isNamedByTransaction || id.rawValue >= NewHistory.lowestIndex
        else { return nil }
        var digest = Digest64()
        digest.absorb(transactionID.utf8)
        if !refundID.isEmpty { digest.absorb(refundID.utf8) }
        // An order's lead, sale and refunds share its transaction ID.
        let kind = asRecorded.kind == .sale ? "transaction" : asRecorded.kind.word
        let name = "\(project)-\(kind)-\(String(digest.value, radix: 16))"
        return revision == 0 ? name : "\(name)-\(revision)"
    }
}
