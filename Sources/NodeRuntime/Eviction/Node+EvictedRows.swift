import Base
import Raft
import Routing
import Storage
import Transport

extension Node {
    /// Why evicted sessions are read. Restoring has its own thread, so that no customer's message
    /// waits behind a console's query.
    enum EvictedRead {
        /// See `StateReader.evicted` for `chains`. `summed` are the tables to verify first.
        case restoring(chains: Set<SessionID>, summed: [RowTable])
        case borrowing
    }

    /// Reads the rows of evicted sessions off the loop, and verifies them against the state. Each
    /// wanted session that is still evicted is either in `sessions` or, if this node's copy is
    /// damaged, in `errors`, unless it was evicted during the read. Nil after any other failure.
    func readEvicted(
        _ ids: [SessionID], for purpose: EvictedRead, flushed: Int64? = nil,
        completion: @escaping (EvictedRows?) -> Void
    ) {
        let (pool, reader, chains, summed): (WorkerPool, StateReader, Set<SessionID>, [RowTable]) =
            switch purpose {
            case .restoring(let chains, let summed):
                (workers.restores, stores.restoreReader, chains, summed)
            case .borrowing: (workers.queries, stores.reader, [], [])
            }
        let checksummed = Set(ids.filter(state.hasChecksum))
        let started = pool.attempt(on: loop) { () throws(StorageError) -> EvictedRows in
            if !summed.isEmpty { try reader.verifySums(of: summed) }
            return try reader.evicted(ids, chains: chains, checksummed: checksummed)
        } completion: { [self] result in
            guard !isRetired else { return completion(nil) }
            switch result {
            case .failure(let error):
                log.error("failed to read state.db", ["reason": .text(error.description)])
                if error.isDamage { repair.begin(error) }
                completion(nil)
            case .success(let rows):
                verify(rows, wanted: ids, for: purpose, flushed: flushed, completion: completion)
            }
        }
        if !started { loop.later { completion(nil) } }
    }

    /// `flushed` is a log index at which all of the wanted sessions were evicted.
    private func verify(
        _ read: EvictedRows, wanted: [SessionID], for purpose: EvictedRead, flushed: Int64?,
        completion: @escaping (EvictedRows?) -> Void
    ) {
        var rows = read
        rows.sessions.removeAll { !state.isCurrent($0) }
        rows.errors = [:]
        let sound = rows.sessions.map(\.id)
        repair.foundIntact(sound)
        let suspects = Set(wanted).subtracting(sound).filter(state.isEvicted).sorted()
        guard !suspects.isEmpty else { return completion(rows) }
        guard let flushed else {
            // The eviction may not have reached state.db yet.
            let (ids, index) = (wanted.filter(state.isEvicted), Int64(appliedIndex.rawValue))
            return stores.awaitState(through: appliedIndex, on: loop) { [self] _ in
                readEvicted(ids, for: purpose, flushed: index, completion: completion)
            }
        }
        // The disk is not at fault if it is full, or if the session has changed during the read.
        guard read.index >= flushed, !state.hasEvictedAgain(after: flushed) else {
            return completion(nil)
        }
        let present = Set(read.sessions.map(\.id))
        for id in suspects {
            let fault = present.contains(id) ? "differ from those that were written" : "are missing"
            let error =
                read.errors[id]
                ?? StorageError(
                    .corrupt, file: stores.statePath, "the rows of session \(id) \(fault)")
            rows.errors[id] = error
            repair.foundDamaged(id, error)
        }
        // A node whose log is complete has begun to rebuild its state.
        completion(isRetired ? nil : rows)
    }
}
