import Raft
import Routing
import Wire

/// A history item that the current entry added.
struct NewItem {
    let session: SessionID
    let ordinal: Int64
    let item: HistoryItem
}

extension Applied {
    /// The history items that an entry added, each once, in the order of each session's history.
    func newItems(at index: LogIndex) throws(WireError) -> [NewItem] {
        var items: [SimulatedDisk.RowKey: HistoryItem] = [:]
        for row in rows where row.table == .history {
            guard let value = row.value else { continue }
            let item = try HistoryItem(value: value)
            guard item.index == Int64(index.rawValue) else { continue }
            items[.init(table: row.table.rawValue, major: row.major, minor: row.minor)] = item
        }
        return items.keys.sorted().map {
            NewItem(session: SessionID($0.major), ordinal: $0.minor, item: items[$0]!)
        }
    }
}

/// Compares the cause, reason, method and previous agent of every assignment record with what
/// happened to the session.
struct RecordWatch {
    private struct Known {
        var recorder = AssignmentRecorder()
        /// The agent who has the session, or had it until it joined the queue.
        var holder: AgentID?
        /// Why it needs an agent, with the entry that caused that and whether nobody was free then.
        var need: (reason: AssignmentRecord.Reason, index: Int64, foundNobody: Bool)?
    }

    private var sessions: [SessionID: Known] = [:]

    /// Takes the items of an entry, and returns the number of records among them.
    mutating func follow(_ items: [NewItem], of command: Command, in state: RoutingState)
        throws(Violation) -> Int
    {
        var count = 0
        for new in items {
            var known = sessions[new.session] ?? Known()
            defer { sessions[new.session] = known }
            Self.noteNeed(new.item, in: &known)
            let record = known.recorder.take(
                new.item, ordinal: new.ordinal, of: new.session, in: ProjectID(0))
            if let record {
                count += 1
                if let problem = Self.problem(record, new.item, known, command) {
                    throw Violation("the record of session \(new.session) \(problem): \(record)")
                }
            }
            if let agent = new.item.assignee { (known.holder, known.need) = (agent, nil) }
        }
        for new in items where sessions[new.session]?.need == nil {
            guard let owner = state.session(new.session)?.owner,
                owner != sessions[new.session]?.holder
            else { continue }
            throw Violation("\(owner) has session \(new.session) without a record")
        }
        return count
    }

    private static func noteNeed(_ item: HistoryItem, in known: inout Known) {
        let reason: AssignmentRecord.Reason
        switch item.what {
        case .inbound(let message) where message.opening == .opened:
            (reason, known.holder) = (.new, nil)
        case .inbound(let message) where message.opening == .reopened:
            (reason, known.holder) = (.reopen, nil)
        case .handover: (reason, known.holder) = (.handover, nil)
        case .reopened: (reason, known.holder) = (.reopenByHand, nil)
        case .gaveBack: reason = .giveBack
        case .requeued, .handedOver: reason = .leaving
        case .transferred where known.need == nil, .tookOver where known.need == nil,
            .transferredToPool where known.need == nil:
            reason = .transfer
        case .rerouted(_, let limit):
            // The records have one reason for both kinds of absence at an open console.
            let name = "\(limit == .idle ? .away : limit)"
            reason = AssignmentRecord.Reason.allCases.first { "\($0)" == name }!
        default: return  // The session needs no agent, or has needed one since earlier.
        }
        known.need = (reason, item.index, item.decision?.way != .behindQueue)
    }

    private static func problem(
        _ record: AssignmentRecord, _ item: HistoryItem, _ known: Known, _ command: Command
    ) -> String? {
        guard let need = known.need else { return "has no occasion" }
        guard record.previous == known.holder else { return "lacks the previous agent" }
        let isKnownAgent = [.lastOwner, .previousAgent, .dedicatedAgent].contains(record.method)
        let isReturning = isKnownAgent && [.new, .handover].contains(need.reason)
        guard record.reason == (isReturning ? .returning : need.reason) else {
            return "should have the reason \(need.reason)"
        }
        if record.cause == .drain, need.index == item.index, !need.foundNobody {
            return "says that it came from the queue, but it never waited"
        }
        let isByPerson = [.claim, .transfer, .reopenByHand].contains(record.cause)
        guard record.actor == (isByPerson ? command.actor : nil) else {
            return "has the wrong actor"
        }
        if !isByPerson, record.cause != .drain, need.index != item.index {
            return "hides that it came from the queue"
        }
        guard let decision = item.decision else { return nil }
        // Only the mode moves a turn, and a phone's turn is not recorded.
        let tookTurn = decision.cursorAfter != decision.cursorBefore
        let isByMode = record.method == .mode || record.method == .offline
        guard record.method == decision.way, isByMode || !tookTurn,
            (record.mode == nil) == (record.method == .named)
        else { return "has the wrong method" }
        return nil
    }
}
