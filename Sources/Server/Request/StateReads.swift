import APIModels
import NodeRuntime
import Routing
import Storage

/// Reads of state.db.
extension APICall {
    /// Continues once state.db holds everything applied so far. Responds to a failure.
    func whenStateIsWritten(_ proceed: @escaping () -> Void) {
        stores.awaitState(through: appliedIndex, on: loop) { isWritten in
            if isWritten { proceed() } else { respond(Problem.overloaded) }
        }
    }

    /// Reads state.db on the query thread once it holds everything applied so far; a failure is
    /// answered here. With `skipsLost`, a corrupt row that no peer can repair reads as empty.
    func read<Value: Sendable>(
        skipsLost: Bool = false,
        _ body: @escaping @Sendable (StateReader) throws(StorageError) -> Value,
        completion: @escaping (Value) throws(Problem) -> Void
    ) {
        whenStateIsWritten { query(skipsLost: skipsLost, body, completion) }
    }

    private func query<Value: Sendable>(
        skipsLost: Bool, _ body: @escaping @Sendable (StateReader) throws(StorageError) -> Value,
        _ completion: @escaping (Value) throws(Problem) -> Void
    ) {
        let (reader, repair) = (stores.reader, context.repair)
        let isTolerant = skipsLost && repair.isImpossible
        offLoop { () -> Result<Value, StorageError> in
            Result { () throws(StorageError) -> Value in
                isTolerant ? try reader.toleratingDamage(body) : try body(reader)
            }
        } completion: { result throws(Problem) in
            switch result {
            case .success(let value): try completion(value)
            case .failure(let error):
                log.error("failed to read state.db", ["reason": .text(error.description)])
                if error.kind == .corrupt || error.kind == .inputOutput { repair.begin(error) }
                guard skipsLost, !isTolerant, repair.isImpossible else { throw damageProblem }
                query(skipsLost: true, body, completion)
            }
        }
    }

    /// The response to a request that needs a damaged row.
    var damageProblem: Problem { context.repair.isUnderWay ? .repairing : .unreadable }
}

extension StateReader {
    /// An item of a session's history; nil if it does not exist or is from a newer release.
    func item(_ ordinal: Int64, of session: SessionID) throws(StorageError) -> HistoryItem? {
        let value = try row(.history, major: session.rawValue, minor: ordinal)
        return value.flatMap { try? HistoryItem(value: $0) }
    }
}

extension Problem {
    static let unreadable = Problem(
        500, "storage", "Storage error",
        detail: "This node cannot read its database. The node's log has the details.",
        hint: "Use another node and notify an operator.")
    static let repairing = Problem(
        503, "repairing", "Repair in progress",
        detail: "The requested data is corrupt on this node's disk. The node is restoring it from "
            + "another node.",
        hint: "Use another node, or try again in a minute.")
}
