import Base
import Raft
import Routing
import Storage
import Transport

extension Node {
    /// Why evicted sessions are read. Restoring has its own thread, so that no customer's message
    /// waits behind a console's query.
    enum EvictedRead {
        /// See `StateReader.evicted` for `chains`.
        case restoring(chains: Set<SessionID>)
        case borrowing
    }

    /// Reads the rows of evicted sessions off the loop. The result has all that are still evicted
    /// when it arrives, unless they were restored and evicted again meanwhile; nil after a failure.
    func readEvicted(
        _ ids: [SessionID], for purpose: EvictedRead, flushed: Bool = false,
        completion: @escaping (EvictedRows?) -> Void
    ) {
        let (pool, reader, chains): (WorkerPool, StateReader, Set<SessionID>) =
            switch purpose {
            case .restoring(let chains): (workers.restores, stores.restoreReader, chains)
            case .borrowing: (workers.queries, stores.reader, [])
            }
        let started = pool.submit(on: loop) { () -> Result<EvictedRows, StorageError> in
            do throws(StorageError) {
                return .success(try reader.evicted(ids, chains: chains))
            } catch {
                return .failure(error)
            }
        } completion: { [self] result in
            guard !isRetired else { return completion(nil) }
            switch result {
            case .failure(let error):
                log.error("failed to read state.db", ["reason": .text(error.description)])
                if error.kind == .corrupt || error.kind == .inputOutput { repair.begin(error) }
                completion(nil)
            case .success(let rows):
                let missing = Set(ids).subtracting(rows.sessions.map(\.id))
                guard missing.contains(where: state.isEvicted) else { return completion(rows) }
                guard !flushed else { return completion(nil) }
                // The eviction may not have reached state.db yet.
                let retry = LoopBound(
                    { [self] in
                        readEvicted(ids, for: purpose, flushed: true, completion: completion)
                    }, loop: loop)
                stores.state.flush(through: appliedIndex) { [loop] _ in
                    loop.post { retry.take()() }
                }
            }
        }
        if !started { loop.later { completion(nil) } }
    }
}
