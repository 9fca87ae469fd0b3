import Raft
import Replica
import Routing
import Wire

/// What a run did with its menu, so that tests can tell that it was exercised.
public struct MenuCounts: Sendable {
    /// The presses of menu buttons, by result.
    public var presses: [PressResult: Int] = [:]
    /// The causes of the handovers.
    public var causes: Set<HandoverCause> = []
}

/// Checks after every committed command that a step advances once, along an edge of the menu that
/// its conversation began in, and that nobody who has asked something is left in a menu.
///
/// It applies the log to a state of its own, and follows each conversation by its history rows.
struct MenuWatch {
    private struct Walk {
        var menu: Menu
        var step: Menu.Step
        var visited: Set<Text>
        /// When the customer last did something, if they have written more than commands.
        var askedAt: LogTime?
    }

    private var state = ReplicatedState()
    private(set) var counts = MenuCounts()
    private var time = LogTime(milliseconds: 0)
    private var walks: [SessionID: Walk] = [:]
    /// The prompts whose buttons have taken effect.
    private var answered: Set<Int64> = []

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        let (command, outcome): (Command, Outcome)
        var items: [(SessionID, HistoryItem.What)] = []
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
            for row in applied.rows where row.table == .history {
                guard let value = row.value else { continue }
                let item = try HistoryItem(value: value)
                if item.index == entry.index.rawValue {
                    items.append((SessionID(row.major), item.what))
                }
            }
        } catch {
            throw Violation("entry \(entry.index) or one of its rows is unreadable: \(error)")
        }
        for case .handedOver(_, let cause) in applied.events { counts.causes.insert(cause) }
        let isAccepted = try notePress(command, outcome, at: entry.index)
        for case (let id, .menu(let visit)) in items {
            guard isAccepted == (visit.via == .button || visit.via == .back) || visit.via == .closed
            else { throw Violation("at \(entry.index) session \(id) moves by \(visit.via)") }
            try follow(visit, in: id, at: entry.index)
        }
        for case .sessionChanged(let id) in applied.events {
            let session = state.routing.session(id)
            guard let place = session?.menuPlace, session?.state == .bot else {
                walks[id] = nil
                continue
            }
            walks[id]?.askedAt = place.hasAsked ? session?.place : nil
        }
        try checkTimeouts(at: entry.index)
    }

    /// Returns whether the command is a press that took effect.
    private mutating func notePress(_ command: Command, _ outcome: Outcome, at index: LogIndex)
        throws(Violation) -> Bool
    {
        guard case .update(let update) = command, case .callback(_, let data) = update.content,
            let press = ButtonPress(data: data), press.feature == .menu,
            case .done(let id) = outcome, let result = PressResult(rawValue: id)
        else { return false }
        counts.presses[result, default: 0] += 1
        guard result != .accepted || answered.insert(press.numbers[0]).inserted else {
            throw Violation("at \(index) a second press advances prompt \(press.numbers[0])")
        }
        return result == .accepted
    }

    private mutating func follow(_ visit: MenuVisit, in id: SessionID, at index: LogIndex)
        throws(Violation)
    {
        let before = visit.via.isStart ? nil : walks[id]
        let latest = state.routing.session(id).flatMap { state.routing.activeMenu(of: $0.project) }
        guard let menu = visit.via.isStart ? latest : before?.menu,
            let step = menu.steps.first(where: { $0.id == visit.step }),
            before.map({ leads($0, to: visit) }) ?? true
        else { throw Violation("at \(index) session \(id) has no way to step \(visit.step)") }
        walks[id] = Walk(menu: menu, step: step, visited: (before?.visited ?? []).union([step.id]))
    }

    private func leads(_ walk: Walk, to visit: MenuVisit) -> Bool {
        switch walk.step.action {
        case .buttons where visit.via == .back: walk.visited.contains(visit.step)
        case .buttons(let all): visit.via == .button && all.contains { $0.step == visit.step }
        case .question(let question): visit.via == .answer && question.next == visit.step
        case .handover(let to): visit.via == .closed && to.whenClosed == visit.step
        case .end: false
        }
    }

    /// The leader must have a reason to wake up by the time each timeout ends.
    private func checkTimeouts(at index: LogIndex) throws(Violation) {
        let deadline = max(state.routing.nextDeadline ?? LogTime(milliseconds: .max), time)
        let late = walks.filter { _, walk in
            guard let since = walk.askedAt else { return false }
            let end = since.adding(milliseconds: Int64(walk.menu.timeoutSeconds) * 1000 + 1)
            return max(end, time) < deadline
        }
        if let id = late.keys.min() { throw Violation("at \(index) session \(id) has no timeout") }
    }
}
