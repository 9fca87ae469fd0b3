import Raft
import Replica
import Routing
import Wire

/// What a run did with its bot program, so that tests can tell that it was exercised.
public struct ProgramCounts: Sendable {
    /// Updates that the program confirmed.
    public var confirmed = 0
    /// Messages and edits that left the backlog because a person got their chat.
    public var withheld = 0
    /// The causes of the handovers.
    public var causes: Set<HandoverCause> = []
}

/// Checks after every committed command that a bot program is offered exactly what it is owed.
///
/// It applies the log to a state of its own, because nodes apply several entries at once. Who has a
/// chat is read from the session rows, and the expected backlog is modelled here a second time.
struct ProgramWatch {
    private struct Owed {
        /// The ID under which it was first offered; nil until then.
        var id: Int64?
        var update: ProgramUpdate
        var at: LogTime

        var isCustomersText: Bool { update.role == .message || update.role == .change }
    }

    private(set) var state = ReplicatedState()
    private(set) var counts = ProgramCounts()
    private var time = LogTime(milliseconds: 0)
    /// The simulator uses one project for its customers.
    private var project: ProjectID?
    private var open: [SessionID: (user: Int64, isWithBot: Bool)] = [:]
    private var owed: [Owed] = []
    private var lastID: Int64 = 0
    private var allowed = AllowedUpdates()
    /// The customers whom people had after the last entry.
    private var withPeople: Set<Int64> = []
    /// Whether the program was on, at level 5, after the last entry.
    private var isEnabled = false
    /// Whether the program has asked for updates about handovers.
    private var isTold: Bool { allowed.contains(ProgramUpdate.handoverKind) }
    /// The IDs of the messages that each customer wrote to a person.
    private var personal: [TelegramID: [Int64]] = [:]

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        let (command, outcome): (Command, Outcome)
        // A timer can hand a session over in the entry whose command ends it.
        let handedOver: [Int64]
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
            handedOver = applied.rows.filter(Self.isHandover).compactMap {
                open[SessionID($0.major)]?.user
            }
            try follow(applied.rows)
        } catch {
            throw Violation("entry \(entry.index) or one of its rows is unreadable: \(error)")
        }
        for case .handedOver(_, let cause) in applied.events { counts.causes.insert(cause) }
        let people = try usersWithPeople(at: entry.index)
        defer { withPeople = people }
        let before = owed.count
        let withdrawn = people.union(handedOver)
        owed.removeAll { $0.isCustomersText && withdrawn.contains($0.update.lane) }
        counts.withheld += before - owed.count
        // Log time can be reset to the past.
        for place in owed.indices { owed[place].at = min(owed[place].at, time) }
        var erased: TelegramID?
        let wasTold = isTold
        guard case .done(let result) = outcome else {
            try followHandovers(people, isTold: wasTold, at: entry.index)
            return try compare(at: entry.index)
        }
        if let chat = command.erasedChat, result == entry.index.rawValue {
            owed.removeAll { $0.update.user == chat.user }
            erased = chat.user
        }
        if case .message(let message)? = command.inboundUpdate?.content {
            // Withholding edits relies on Telegram sending a chat's messages in order. The workload
            // does not, so the promise excludes the messages that have overtaken this one.
            personal[message.user]?.removeAll { $0 > message.messageID }
        }
        switch command.of(ProgramCommand.self) {
        case .update(let inbound, let asks, let update):
            let isForProgram = asks == nil && !applied.rows.contains(where: Self.isRatingComment)
            receive(inbound, isForProgram ? update : nil, people)
        case .polled(_, let report):
            allowed = report.allowedUpdates ?? allowed
            confirm { $0 <= report.confirmed }
        case .finishDeliveries(_, let delivered, _): confirm(where: delivered.contains)
        case .setWebhook(_, _, let kinds, let dropsPending):
            guard applied.rows.contains(where: { $0.table == .program }) else { break }
            allowed = kinds ?? allowed
            if dropsPending { owed = [] }
        case .expire: expire(count: Int(result))
        case .failDeliveries, .takeBack, nil: break
        }
        // A timer can end a handover in the entry that changes the settings or drops the backlog.
        let isSteady = command.of(ProgramCommand.self).map(Self.keepsBacklog) ?? true
        if let erased { withPeople.remove(erased.rawValue) }
        try followHandovers(people, isTold: wasTold && isSteady, at: entry.index)
        try compare(at: entry.index)
    }

    private static func keepsBacklog(_ command: ProgramCommand) -> Bool {
        if case .setWebhook = command { false } else { true }
    }

    /// Adds the new updates about handovers to those that are owed. If the program `isTold` before
    /// and after the entry, there must be one for each chat that has changed hands.
    private mutating func followHandovers(_ people: Set<Int64>, isTold: Bool, at index: LogIndex)
        throws(Violation)
    {
        var told: [Int64: Bool] = [:]
        for (place, queued) in offered.enumerated()
        where queued.update.kind == ProgramUpdate.handoverKind && queued.id > lastID {
            owed.insert(Owed(update: queued.update, at: time), at: min(place, owed.count))
            let words = queued.update.fields.split(separator: UInt8(ascii: "\""))
            told[queued.update.lane] = words.contains { $0.elementsEqual("started".utf8) }
        }
        let wasEnabled = isEnabled
        isEnabled = project.map(state.routing.hasProgram) == true
        guard isTold, wasEnabled, isEnabled else { return }
        for user in people.symmetricDifference(withPeople).union(told.keys).sorted()
        where told[user] != people.contains(user) {
            throw Violation("at \(index) the program is misinformed about customer \(user)")
        }
    }

    /// A comment on a rating is for the managers, not for the program.
    private static func isRatingComment(_ row: RowChange) -> Bool {
        if case .rating(let rating)? = item(in: row) { rating.step == .commented } else { false }
    }

    private static func isHandover(_ row: RowChange) -> Bool {
        if case .handover? = item(in: row) { true } else { false }
    }

    private static func item(in row: RowChange) -> HistoryItem.What? {
        guard row.table == .history, let value = row.value else { return nil }
        // Other checks report a row that does not decode.
        return (try? HistoryItem(value: value))?.what
    }

    private mutating func follow(_ rows: [RowChange]) throws(WireError) {
        for row in rows where row.table == .session {
            let id = SessionID(row.major)
            open[id] = nil
            guard let value = row.value else { continue }
            let session = try Session(id: id, value: value)
            // A program gets the updates of accounts and groups whoever has their sessions.
            if session.state != .completed, session.chatKind == .bot {
                open[id] = (session.user.rawValue, session.state == .bot)
            }
        }
    }

    private func usersWithPeople(at index: LogIndex) throws(Violation) -> Set<Int64> {
        let people = Set(open.values.filter { !$0.isWithBot }.map(\.user))
        let shared = open.values.filter { $0.isWithBot && people.contains($0.user) }.map(\.user)
        guard let user = shared.min() else { return people }
        throw Violation("at \(index) both the bot and a person have customer \(user)")
    }

    private mutating func receive(
        _ inbound: InboundUpdate, _ update: ProgramUpdate?, _ people: Set<Int64>
    ) {
        project = inbound.project
        if case .message(let message) = inbound.content,
            people.contains(message.user.rawValue)
        {
            personal[message.user, default: []].append(message.messageID)
        }
        guard let update,
            state.routing.project(inbound.project)?.settings.botProgram.enabled == true,
            allowed.contains(update.kind)
        else { return }
        // Of a blocked customer, the program learns only what they have paid.
        if let user = update.user, update.role != .payment,
            state.routing.isBarred(user, of: inbound.project)
        {
            return
        }
        let new = Owed(update: update, at: time)
        if new.isCustomersText {
            guard !people.contains(update.lane),
                !state.routing.isBarred(TelegramID(update.lane), of: inbound.project)
            else { return }
        }
        if case .edit(let message) = inbound.content, !message.user.isOfConnectedChat {
            // The state keeps no list of messages, so it may withhold the edits of others too.
            let isPersonal = personal[message.user]?.contains(message.messageID) == true
            guard !isPersonal, offered.last?.update == update else { return }
        }
        owed.append(new)
    }

    /// Queries expire first, and the rest of the count is taken from the oldest updates.
    private mutating func expire(count: Int) {
        let lifetimes: [Text: Int64] = [
            "inline_query": 30_000, "callback_query": 150_000, "shipping_query": 150_000,
        ]
        let (before, time) = (owed.count, time)
        owed.removeAll { each in
            lifetimes[each.update.kind].map { each.at.adding(milliseconds: $0) <= time }
                ?? false
        }
        owed = Array(owed.dropFirst(max(0, count - (before - owed.count))))
    }

    private mutating func confirm(where isConfirmed: (Int64) -> Bool) {
        let before = owed.count
        owed.removeAll { $0.id.map(isConfirmed) ?? false }
        counts.confirmed += before - owed.count
    }

    /// What `getUpdates` would return.
    private var offered: [QueuedUpdate] {
        project.map { state.routing.program(of: $0).backlog.page() } ?? []
    }

    /// Polling and the webhook both offer the owed updates in order, under IDs that never change.
    private mutating func compare(at index: LogIndex) throws(Violation) {
        guard let project else { return }
        let offered = offered
        guard offered.map(\.update) == owed.map(\.update) else {
            throw Violation(
                "at \(index) the program is offered \(offered.map { Text($0.update.fields) }), "
                    + "but owed \(owed.map { Text($0.update.fields) })")
        }
        let backlog = state.routing.program(of: project).backlog
        var previous: [Int64: Int64] = [:]
        for (place, queued) in offered.enumerated() {
            guard owed[place].id.map({ $0 == queued.id }) ?? (queued.id > lastID) else {
                throw Violation("at \(index) the update ID \(queued.id) is out of order")
            }
            (owed[place].id, lastID) = (queued.id, max(lastID, queued.id))
            let queue = queued.update.queue
            guard backlog.next(in: queue, after: previous[queue] ?? 0) == queued else {
                throw Violation("at \(index) the webhook would skip update \(queued.id)")
            }
            previous[queue] = queued.id
        }
    }
}
