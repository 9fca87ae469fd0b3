import Raft
import Replica
import Routing
import Wire

/// Checks after every committed command that an unblocked customer's message reaches each device of
/// an agent without a console, that a notification waits until it has a reason to go and never
/// returns, and that a device ends only by a command for devices, with a sign-in, or at its time.
/// From level 5, a message that no page confirmed reaches the devices when the last page is gone.
///
/// It applies the log to a state of its own.
struct PushWatch {
    /// The latest message that was left to an agent's visible page.
    private struct Debt {
        let session: SessionID
        let index: LogIndex
        /// History rows since. Each may cause a notification, and only the latest are held.
        var laterRows = 0
    }
    private static let maxLaterRows = 15

    private var debts: [AgentID: Debt] = [:]
    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    /// The highest sequence number that each device has had.
    private var newest: [PushDeviceID: Int64] = [:]
    /// The kinds that were queued, so that tests can tell that a run exercised them.
    private(set) var kinds: Set<Notice> = []

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        let before = state.routing.pushDevices.map { ($0, state.routing.pushQueue(of: $0.id)) }
        var applied = Applied()
        let command: Command
        do {
            command = try state.replay(entry, time: &time, into: &applied).command
        } catch {
            throw Violation("entry \(entry.index) is unreadable: \(error)")
        }
        let signedOut = applied.events.compactMap {
            if case .signedOut(let agent, _) = $0 { agent } else { nil }
        }
        for (device, old) in before {
            guard state.routing.pushDevice(device.id) != nil else {
                if command.of(PushCommand.self) != nil || signedOut.contains(device.agent) {
                    continue
                }
                if device.expiresAt <= time { continue }
                throw Violation("at \(entry.index) device \(device.id) ends without a reason")
            }
            try compare(old.notices, of: device.id, after: command, at: entry.index)
        }
        for agent in debts.keys.sorted() {
            let devices = before.map(\.0).filter { $0.agent == agent }.map(\.id)
            try checkDebt(of: agent, devices, command, applied, at: entry.index)
        }
        try checkMessage(command, applied, at: entry.index)
    }

    private mutating func checkDebt(
        of agent: AgentID, _ devices: [PushDeviceID], _ command: Command, _ applied: Applied,
        at index: LogIndex
    ) throws(Violation) {
        var debt = debts.removeValue(forKey: agent)!
        debt.laterRows += applied.rows.count { $0.table == .history }
        let routing = state.routing
        let queues = devices.filter { routing.pushDevice($0) != nil }.map(routing.pushQueue(of:))
        guard debt.laterRows <= Self.maxLaterRows, !queues.isEmpty,
            !command.mayConfirm(debt.index, by: agent),
            let session = routing.session(debt.session), session.owner == agent,
            routing.project(session.project)?.settings.pushNotifications == true,
            routing.canSee(agent, debt.session), !routing.isForgotten(session),
            !routing.mustEnrol(agent)
        else { return }
        let isPushed = queues.allSatisfy { queue in
            queue.notices.count == PushQueue.Limits.notices
                || queue.notices.contains { $0.session == debt.session && $0.at == time }
        }
        if isPushed { return }
        guard routing.hasVisiblePage(agent) else {
            throw Violation("at \(index) nothing tells \(agent) of the message at \(debt.index)")
        }
        debts[agent] = debt
    }

    private mutating func compare(
        _ old: [PushNotice], of id: PushDeviceID, after command: Command, at index: LogIndex
    ) throws(Violation) {
        let waiting = state.routing.pushQueue(of: id).notices
        for notice in waiting where !old.contains(where: { $0.sequence == notice.sequence }) {
            guard notice.sequence > newest[id, default: 0] else {
                throw Violation("at \(index) a finished notification of device \(id) returns")
            }
            newest[id] = notice.sequence
            kinds.insert(notice.kind)
        }
        var reported: Int64 = 0
        if case .finish(let reports)? = command.of(PushCommand.self) {
            reported = reports.first { $0.device == id }?.attempt.sequence ?? 0
        }
        guard waiting.count < PushQueue.Limits.notices else { return }
        for notice in old where notice.sequence > reported && time < notice.expiresAt {
            guard waiting.contains(where: { $0.session == notice.session }) else {
                throw Violation("at \(index) device \(id) loses a notification")
            }
        }
    }

    private mutating func checkMessage(
        _ command: Command, _ applied: Applied, at index: LogIndex
    ) throws(Violation) {
        guard case .update(let update) = command, case .message(let message) = update.content,
            state.routing.project(update.project)?.settings.pushNotifications == true,
            !state.routing.isBarred(message.user, of: update.project),
            let id = state.routing.latestSession(project: update.project, user: message.user),
            let owner = state.routing.session(id)?.owner,
            applied.rows.contains(where: { Self.isCustomerMessage($0, in: id) })
        else { return }
        if state.routing.hasVisiblePage(owner) {
            let isPushed = state.routing.pushDevices(of: owner).allSatisfy {
                state.routing.pushQueue(of: $0.id).notices.contains {
                    $0.session == id && $0.at == time
                }
            }
            if !isPushed {
                debts[owner] = Debt(session: id, index: index)
            }
            return
        }
        for device in state.routing.pushDevices(of: owner) {
            let waiting = state.routing.pushQueue(of: device.id).notices
            guard waiting.contains(where: { $0.session == id && $0.at == time }) else {
                throw Violation("at \(index) device \(device.id) misses a message in \(id)")
            }
        }
    }

    private static func isCustomerMessage(_ row: RowChange, in id: SessionID) -> Bool {
        guard row.table == .history, row.major == id.rawValue, let value = row.value,
            case .inbound? = try? HistoryItem(value: value).what
        else { return false }
        return true
    }
}
