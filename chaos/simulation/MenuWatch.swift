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
    /// The ways in which customers came to steps.
    public var ways: Set<MenuVisit.Via> = []

    /// The counts in one line of a trace.
    var summary: String {
        let results = presses.map { "\($0.key) \($0.value)" }.sorted()
        return "menu presses: \(results), handovers: \(causes.map(\.word).sorted())"
    }
}

/// Checks after every committed command that a step advances once, along an edge of the menu that
/// its conversation began in or to the step of an old button, and that nobody who has asked
/// something is left in a menu.
///
/// It applies the log to a state of its own, and follows each conversation by its history rows.
struct MenuWatch {
    private struct Walk {
        var menu: Menu
        var version: Int64?
        var step: Menu.Step
        var visited: Set<Text>
        /// The log index at which the customer came to the step.
        var prompt: Int64
        /// When the step's message was last queued.
        var promptedAt: LogTime
        /// When the timeout last began, if the customer has written more than commands.
        var askedAt: LogTime?
        /// Since when the customer has been silent at a step that they may not have (level 6).
        var strandedAt: LogTime?
    }

    private var state = ReplicatedState()
    private(set) var counts = MenuCounts()
    private var time = LogTime(milliseconds: 0)
    private var walks: [SessionID: Walk] = [:]
    /// Each customer's latest accepted press, until something else happens in their chat.
    private var lastPresses: [TelegramID: (press: ButtonPress, at: LogTime)] = [:]
    /// The label of each button, by its data. The workload labels a button with its step.
    private var labels: [Text: Text] = [:]
    /// The step of each prompt.
    private var sources: [Int64: Text] = [:]

    private static let doubleTapMilliseconds: Int64 = 10_000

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
        let press = try notePress(command, outcome, items, at: entry.index)
        for (id, what) in items {
            if case .outbound(let message) = what { note(message, in: id) }
            guard case .menu(let visit) = what, visit.via != .edit else { continue }
            // An old button may start a fresh menu.
            let mayFollowPress = visit.via == .closed || visit.via == .start
            counts.ways.insert(visit.via)
            // Back and Skip can also arrive as messages.
            let isPressed =
                visit.via == .button || (press != nil && (visit.via == .back || visit.via == .skip))
            guard (press != nil) == isPressed || (mayFollowPress && !isPressed) else {
                throw Violation("at \(entry.index) session \(id) moves by \(visit.via)")
            }
            try follow(visit, in: id, by: isPressed ? press : nil, at: entry.index)
        }
        for case .sessionChanged(let id) in applied.events {
            guard let session = state.routing.session(id), let place = session.menuPlace,
                session.state == .bot, var walk = walks[id]
            else {
                walks[id] = nil
                continue
            }
            walk.askedAt = place.hasAsked ? max(session.place, walk.promptedAt) : nil
            walk.strandedAt =
                place.delivery == .normal ? nil : walk.strandedAt.map { max($0, session.place) }
            walks[id] = walk
        }
        for case .deliveryFailed(let message, _) in applied.events
        where state.routing.session(message.session)?.menuPlace?.message == message.id {
            walks[message.session]?.strandedAt = time
        }
        try checkTimeouts(at: entry.index)
    }

    private mutating func note(_ message: HistoryItem.Outbound, in id: SessionID) {
        walks[id]?.promptedAt = time
        for button in (message.keyboard?.buttons ?? []).joined() {
            labels[button.data] = button.text
        }
    }

    /// Returns the press, if the command is one that took effect.
    private mutating func notePress(
        _ command: Command, _ outcome: Outcome, _ items: [(SessionID, HistoryItem.What)],
        at index: LogIndex
    ) throws(Violation) -> ButtonPress? {
        let before = lastPresses
        // Nothing may remember an erased customer's press.
        if case .done = outcome, let chat = command.erasedChat { lastPresses[chat.user] = nil }
        for (id, _) in items {
            if let user = state.routing.session(id)?.user { lastPresses[user] = nil }
        }
        guard case .update(let update) = command,
            case .callback(let user, let data) = update.content,
            let press = ButtonPress(data: data), press.feature == .menu,
            case .done(let id) = outcome, let result = PressResult(rawValue: id)
        else { return nil }
        counts.presses[result, default: 0] += 1
        guard result == .accepted else { return nil }
        let isDoubleTap = before[user].map {
            $0.press == press && time < $0.at.adding(milliseconds: Self.doubleTapMilliseconds)
        }
        guard isDoubleTap != true else {
            throw Violation("at \(index) a second press advances prompt \(press.numbers[0])")
        }
        lastPresses[user] = (press, time)
        return press
    }

    private mutating func follow(
        _ visit: MenuVisit, in id: SessionID, by press: ButtonPress?, at index: LogIndex
    ) throws(Violation) {
        let before = visit.via.isStart ? nil : walks[id]
        let session = state.routing.session(id)
        let latest = session.flatMap { state.routing.activeMenu(of: $0.project) }
        var menu = visit.via.isStart ? latest : before?.menu
        var hasWay = before.map { leads($0, to: visit) } ?? true
        if let press, press.numbers[0] != before?.prompt {
            let label = visit.via == .skip ? Workload.skipLabel : visit.step
            hasWay = visit.via == .back || labels[press.data] == label
        }
        // A press leads into the latest version once the conversation or its version is gone.
        if press != nil,
            before == nil || session?.menuPlace?.version != before?.version
        {
            menu = latest ?? menu
        }
        guard hasWay, let menu, let step = menu.steps.first(where: { $0.id == visit.step }) else {
            throw Violation("at \(index) session \(id) has no way to step \(visit.step)")
        }
        // An old button's own step joins the path, and Back leads there.
        let source = press.flatMap { sources[$0.numbers[0]] }.map { [$0] } ?? []
        sources[Int64(index.rawValue)] = step.id
        walks[id] = Walk(
            menu: menu, version: session?.menuPlace?.version, step: step,
            visited: (before?.visited ?? []).union(source + [step.id]),
            prompt: Int64(index.rawValue), promptedAt: time)
    }

    private func leads(_ walk: Walk, to visit: MenuVisit) -> Bool {
        switch walk.step.action {
        case .buttons where visit.via == .back: walk.visited.contains(visit.step)
        case .buttons(let all): visit.via == .button && all.contains { $0.step == visit.step }
        case .question(let question) where visit.via == .back:
            question.allowsBack && walk.visited.contains(visit.step)
        case .question(let question) where visit.via == .skip:
            question.allowsSkip && question.next == visit.step
        case .question(let question): visit.via == .answer && question.next == visit.step
        case .handover(let to): visit.via == .closed && to.whenClosed == visit.step
        case .end: false
        }
    }

    /// The leader must have a reason to wake up by the time each timeout ends.
    private func checkTimeouts(at index: LogIndex) throws(Violation) {
        let deadline = max(state.routing.nextDeadline ?? LogTime(milliseconds: .max), time)
        let late = walks.filter { _, walk in
            if let since = walk.strandedAt, max(since.adding(milliseconds: 45_001), time) < deadline
            {
                return true
            }
            guard let since = walk.askedAt else { return false }
            let end = since.adding(milliseconds: Int64(walk.menu.timeoutSeconds) * 1000 + 1)
            return max(end, time) < deadline
        }
        if let id = late.keys.min() { throw Violation("at \(index) session \(id) has no timeout") }
    }
}
