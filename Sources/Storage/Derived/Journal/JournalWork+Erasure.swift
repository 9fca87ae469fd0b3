import Routing

extension JournalWork {
    /// Indexes some user IDs, or removes those of finished erasures; false if nothing is left to
    /// do. Only an erasure makes it work while the loop `isShort` of a processor.
    func tidy(isShort: Bool) throws(StorageError) -> Bool {
        let mark = try reader.erasureMark()
        let copied = Int64(clamping: try store.progress().index)
        let isDue = try store.erasedThrough() < mark && mark <= copied
        guard isDue || !isShort else { return false }
        if let addition = try store.nextMentions(all: isDue, form.commandOffset) {
            if addition.bytes > 0 { try store.makeSpace(for: addition.bytes, within: limits.bytes) }
            try store.add(addition)
            return true
        }
        guard isDue else { return false }
        for request in try store.erasureRequests() where request.id.rawValue < mark {
            // The scrub reports a row that cannot be decoded.
            let erasure = try reader.row(.erasure, major: request.id.rawValue).flatMap {
                try? Erasure(id: request.id, value: $0)
            }
            if let erasure, !(1...mark).contains(erasure.finishedIndex) { continue }
            let wasRefused = erasure == nil ? try remembersErasures(since: request.id) : false
            try store.carryOut(request, wasRefused: wasRefused, form.commandOffset)
        }
        try store.finishErasures(through: mark)
        return false
    }

    /// Whether state.db would still have the row of an erasure with this ID.
    private func remembersErasures(since id: ErasureID) throws(StorageError) -> Bool {
        let rows = try reader.scan(.erasure, after: nil, limit: Erasure.Limits.finished)
        return rows.count < Erasure.Limits.finished || rows[0].major < id.rawValue
    }
}
