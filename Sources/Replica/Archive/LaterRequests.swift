import Raft
import Routing
import Wire

extension Refusal {
    /// The answer under a key whose request a restore undid, although its message may have arrived.
    package static let sentBeforeRestore = Refusal.invalid("sent before a restore")
}

/// The idempotency keys of the messages that were requested after a restore's target.
///
/// A delivered notice stays done. Any other message that may have reached Telegram is refused,
/// because a part may be missing, and a reply's effects on its session are undone. The remaining
/// keys are forgotten, so that their requests can take effect again.
struct LaterRequests {
    private struct Request {
        let answer: KeyedAnswers.Record
        /// The parts that Telegram has not confirmed; nil if the parts are unknown.
        var unsent: Set<OutboxID>?
        var isNotice = false
        /// The calls that began and are not known to have failed.
        var calls = 0
    }

    private let target: KeyedAnswers
    /// By log index. A request leaves when its key does, so the table's limits apply.
    private var requests: [Int64: Request] = [:]
    private var indexes: [KeyedAnswers.Name: Int64] = [:]

    init(after target: KeyedAnswers) { self.target = target }

    /// Takes the rows that a command has changed.
    mutating func noteKeys(changedBy rows: [RowChange], in state: ReplicatedState) {
        for row in rows where row.table == .keyedRequest {
            let name = KeyedAnswers.Name(
                high: UInt64(bitPattern: row.major), low: UInt64(bitPattern: row.minor))
            guard let answer = state.keyedAnswers.newest(named: name) else {
                if let index = indexes.removeValue(forKey: name) { requests[index] = nil }
                continue
            }
            guard let first = Self.firstPart(of: answer)?.rawValue else { continue }
            let parts = (first..<first + OutboxMessage.partsPerReply)
                .compactMap { state.routing.outbox(OutboxID($0)) }
                .filter { $0.act.target == nil && !$0.isProjectText }
            guard let part = parts.first else { continue }
            let isNotice = part.noticeSender != nil
            add(Request(answer: answer, unsent: Set(parts.map(\.id)), isNotice: isNotice))
        }
    }

    /// Takes a command that was not refused, with the state after it if that is known.
    mutating func noteCalls(_ command: Command, in state: RoutingState?) {
        if case .startSending(let ids, let epoch) = command {
            for id in ids where state == nil || state?.outbox(id)?.state == .sending(epoch: epoch) {
                if let index = index(of: id) { requests[index]?.calls += 1 }
            }
        } else if case .finishSending(let id, _, let result) = command, let index = index(of: id) {
            switch result {
            case .sent, .sentFile, .sentAlbum: requests[index]?.unsent?.remove(id)
            case .uncertain: break
            // Without a state, the result may be an outdated one.
            case .failed, .retry: if state != nil { requests[index]?.calls -= 1 }
            }
        }
    }

    /// Takes a later backup, which can know of requests and calls that were not replayed.
    mutating func noteBackup(_ state: ReplicatedState) {
        for answer in state.keyedAnswers.records {
            guard let first = Self.firstPart(of: answer) else { continue }
            let index = Int64(answer.index.rawValue)
            if requests[index] == nil { add(Request(answer: answer)) }
            if state.routing.outbox(first)?.attempts != 0 { requests[index]?.calls += 1 }
        }
    }

    /// The changes to the target's table of keys. With a gap, any message may have been sent.
    func rows(hasGap: Bool) -> [RowChange] {
        var (table, rows) = (target, [RowChange]())
        for (_, request) in requests.sorted(by: { $0.key < $1.key })
        where hasGap || request.calls > 0 {
            var answer = request.answer
            let isDone = request.isNotice && request.unsent?.isEmpty == true
            if !isDone { answer.outcome = .refused(.sentBeforeRestore) }
            table.adopt(answer, rows: &rows)
        }
        return rows
    }

    private mutating func add(_ request: Request) {
        let index = Int64(request.answer.index.rawValue)
        (requests[index], indexes[request.answer.name]) = (request, index)
    }

    /// The log index of the request that has this unconfirmed part.
    private func index(of part: OutboxID) -> Int64? {
        let index = part.rawValue / OutboxMessage.partsPerReply
        guard let request = requests[index] else { return nil }
        return request.unsent?.contains(part) == false ? nil : index
    }

    /// Nil unless the request queued a message.
    private static func firstPart(of answer: KeyedAnswers.Record) -> OutboxID? {
        let id = Int64(answer.index.rawValue) * OutboxMessage.partsPerReply
        return answer.outcome == .done(id: id) ? OutboxID(id) : nil
    }
}
