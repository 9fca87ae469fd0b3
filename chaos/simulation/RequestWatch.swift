import Raft
import Replica
import Routing
import Wire

/// What a run's customers and agents did, so that tests can tell that `RequestWatch` had work.
public struct RequestCounts: Sendable {
    /// Messages that had to reach a person.
    public var requests = 0
    /// Messages that answered a menu's question.
    public var answers = 0
    /// Messages that became comments on ratings.
    public var comments = 0
    /// Completions that were refused because the customer had written meanwhile.
    public var races = 0
    /// Notices to customers who were waiting for an answer.
    public var notices = 0
    /// Sessions that their agents unassigned.
    public var unassignments = 0
}

/// Checks after every committed command, from feature level 5 on, that no request is lost: a
/// customer's message reaches a person or the program unless it is a command, a keyword, the label
/// of Back or Skip, or an answer; and a customer who asked for a person stays in a list until an
/// agent ends the conversation or the program takes it back. In an approved Business chat or group,
/// every client's message must reach a person, and only an agent or staff can answer it. From
/// level 6 on, no timer completes a session that waits for a colleague, and notices answer nothing.
///
/// The clients' records decide what is an answer and what an agent has read. The history rows only
/// show what the cluster did. The workload sets no flood limit and archives no project.
struct RequestWatch {
    /// What a person still has to see in an open session.
    private struct Debt {
        /// The customer's messages, with their positions in the history.
        var messages: [(id: Int64, ordinal: Int64)] = []
        var hasAskedForPerson = false
        /// Whether an agent or staff has replied since the last of these.
        var hasReply = false
    }

    /// A history item that the current entry added.
    typealias Item = (session: SessionID, ordinal: Int64, what: HistoryItem.What)

    private static let commentMilliseconds: Int64 = 600_000

    private let telegram: TelegramChats
    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    private(set) var counts = RequestCounts()
    /// The length of the history that an agent had read when they gave a command.
    private var readings: [Command: Int64] = [:]
    private var debts: [SessionID: Debt] = [:]
    /// The sessions that their agents unassigned, and that no person has attended to since.
    private var awaitingColleague: Set<SessionID> = []
    /// The position of each session's last handover in its history.
    private var handovers: [SessionID: Int64] = [:]
    /// The messages with which each session's current step has asked its question.
    private var questions: [SessionID: [OutboxID]] = [:]
    /// The questions and comment prompts that have had their answer.
    private var answered: Set<OutboxID> = []
    /// The questions that an edit, a caption or an ambiguous number may have answered.
    private var perhapsAnswered: Set<OutboxID> = []
    private var scoredAt: [TelegramID: LogTime] = [:]
    /// The data of the menu's buttons that ask for a person.
    private var personButtons: Set<Text> = []
    /// Nil unless the project may serve Business accounts and groups.
    private(set) var chats: ChatWatch?

    init(_ telegram: TelegramChats, _ chats: ChatWatch?) {
        (self.telegram, self.chats) = (telegram, chats)
    }

    /// An agent gives a command after reading this many items of the session's history.
    mutating func agent(hasRead count: Int64, before command: Command) {
        readings[command] = max(count, readings[command] ?? 0)
    }

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        let (command, outcome): (Command, Outcome)
        var items: [Item] = []
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
            for row in applied.rows where row.table == .history {
                guard let item = try row.value.map({ try HistoryItem(value: $0) }),
                    item.index == entry.index.rawValue
                else { continue }
                items.append((SessionID(row.major), row.minor, item.what))
            }
        } catch {
            throw Violation("entry \(entry.index) or one of its rows is unreadable: \(error)")
        }
        do throws(Violation) {
            let meaning = try chats?.follow(
                command, outcome, at: entry.index, items, applied.rows, state.routing)
            try judge(command, outcome, meaning, items, applied)
        } catch {
            throw Violation("at \(entry.index) \(error)")
        }
    }

    private mutating func judge(
        _ command: Command, _ outcome: Outcome, _ meaning: ChatWatch.Meaning?, _ items: [Item],
        _ applied: Applied
    ) throws(Violation) {
        var update: InboundUpdate?
        if case .done = outcome {
            if let inbound = command.inboundUpdate, chats?.covers(inbound) != true {
                update = inbound
            }
            if case .resend(let id, _) = command, let session = state.routing.outbox(id)?.session {
                debts[session]?.hasReply = true
            }
        }
        if outcome == .refused(.customerWrote) { counts.races += 1 }
        if let update { noteOtherAnswer(in: update) }
        if case .done = outcome, let inbound = command.inboundUpdate { try checkEdit(inbound) }
        var request: Int64?
        if let update, case .message(let message) = update.content, isRequest(message, in: update) {
            let isQueued = applied.rows.contains { $0.table == .programUpdate && $0.value != nil }
            if !isQueued { request = message.messageID }
        }
        if case .request(let messageID)? = meaning { request = messageID }
        if case .answer(let session)? = meaning { debts[session]?.hasReply = true }
        let isNotice = command.of(NoticeCommand.self) != nil
        for item in items {
            if isNotice, case .outbound = item.what {
                if debts[item.session]?.hasReply == false { counts.notices += 1 }
                continue
            }
            try followUnassignment(item)
            try follow(item, request: request, read: readings[command])
        }
        if let update { try check(update, outcome, items) }
        for case .sessionChanged(let id) in applied.events { try checkPlace(of: id) }
    }

    // MARK: What customers do

    /// Whether a message must reach a person or the program. Notes the question that it answers.
    private mutating func isRequest(_ message: InboundMessage, in update: InboundUpdate) -> Bool {
        guard message.start == nil, message.text.utf8.first != UInt8(ascii: "/"),
            !isDiscarded(update, of: message.user)
        else { return false }
        if message.kind == "text", let question = question(fitting: message) {
            guard message.text != Workload.ambiguousNumber else {
                perhapsAnswered.insert(question)
                return false
            }
            if answered.insert(question).inserted { return false }
        }
        let controls = [Workload.keyword, Workload.skipLabel, Workload.backLabel]
        return update.payment == nil && !(message.kind == "text" && controls.contains(message.text))
    }

    /// An edit that no bot follows is in an open session, or below level 8 notifies an agent.
    private func checkEdit(_ update: InboundUpdate) throws(Violation) {
        let routing = state.routing
        guard case .edit(let message) = update.content,
            message.extras.addressing != .aside, !isDiscarded(update, of: message.user),
            !routing.isFromBarredAuthor(update),
            message.user.isOfConnectedChat || !routing.hasProgram(update.project)
        else { return }
        if let session = latestSession(in: Chat(project: update.project, user: message.user)) {
            if session.state != .completed || session.hadOnlyBotConversation { return }
            if routing.level < .eighth, let agent = session.lastOwner,
                routing.canSee(agent, session.id)
            {
                return
            }
        }
        throw Violation("nobody sees the edit of customer \(message.user)")
    }

    private mutating func noteOtherAnswer(in update: InboundUpdate) {
        let message: InboundMessage
        switch update.content {
        case .edit(let edited): message = edited
        case .message(let file) where file.kind != "text": message = file
        default: return
        }
        if let question = question(fitting: message) { perhapsAnswered.insert(question) }
    }

    /// The newest question that the customer had before a message, if its text can answer that.
    private func question(fitting message: InboundMessage) -> OutboxID? {
        let received = telegram[message.user].filter { $0.id < message.messageID }
        // A deposed leader's call can arrive late, so the newest question is the one queued last.
        let question = received.filter { Workload.questions[$0.text] != nil }
            .max { $0.outbox < $1.outbox }
        guard let question, let kind = Workload.questions[question.text], Self.fits(message, kind)
        else { return nil }
        return question.outbox
    }

    private static func fits(_ message: InboundMessage, _ kind: Menu.Answer) -> Bool {
        let text = message.text.utf8
        guard !text.isEmpty else { return false }
        return switch kind {
        case .text: true
        case .number:
            message.text == Workload.ambiguousNumber
                || text.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
        case .email: text.contains(UInt8(ascii: "@"))
        case .anyPhone: text.first == UInt8(ascii: "+")
        case .phone: false
        }
    }

    private func isDiscarded(_ update: InboundUpdate, of user: TelegramID) -> Bool {
        update.verdict?.action == .block || state.routing.isBarred(user, of: update.project)
    }

    private mutating func check(_ update: InboundUpdate, _ outcome: Outcome, _ items: [Item])
        throws(Violation)
    {
        let program = state.routing.project(update.project)?.settings.botProgram
        let hasProgram = program?.enabled == true
        switch update.content {
        case .message(let message):
            guard update.payment == nil, !isDiscarded(update, of: message.user) else { return }
            let chat = Chat(project: update.project, user: message.user)
            if update.stop != nil, !hasProgram || state.routing.level.has(.stopWithProgram),
                state.routing.unsubscriber(of: chat) != .customer
            {
                throw Violation("customer \(chat.user) sent /stop, and is not unsubscribed")
            }
            // A bare /stop has to be read only by a person who has the chat.
            if update.stop == .alone, !state.routing.isWithPerson(chat) { return }
            try checkStored(message, in: chat, items)
            if hasProgram, program?.handoverCommands.contains(message.text) == true {
                try noteAsking(in: chat)
            }
        case .callback(let user, let data):
            guard !isDiscarded(update, of: user) else { return }
            let chat = Chat(project: update.project, user: user)
            if hasProgram, data == BotButton.agent { try noteAsking(in: chat) }
            if personButtons.contains(data), outcome != .done(id: PressResult.repeated.rawValue) {
                try noteAsking(in: chat)
            }
        case .edit, .blocked, .unsupported, .staff, .deletion: break
        }
    }

    /// A message joins a session, unless it is the first and timely reply to a comment prompt.
    private mutating func checkStored(_ message: InboundMessage, in chat: Chat, _ items: [Item])
        throws(Violation)
    {
        var isComment = false
        for item in items {
            if case .inbound(let own) = item.what, own.messageID == message.messageID { return }
            if case .rating(let rating) = item.what, rating.step == .commented { isComment = true }
        }
        let prompt = telegram[chat.user].first {
            $0.id == message.extras.replyTo && $0.keyboard == .forceReply
        }
        let isFirst = prompt.map { answered.insert($0.outbox).inserted } ?? false
        let name = "message \(message.messageID) of customer \(chat.user)"
        guard isComment else { throw Violation("\(name) is in no session") }
        guard isFirst, let since = scoredAt[chat.user],
            time <= since.adding(milliseconds: Self.commentMilliseconds)
        else { throw Violation("\(name) became a comment, but is no first reply to the prompt") }
        if let id = latestSession(in: chat)?.id, questions[id] != nil {
            throw Violation("\(name) became a comment while the menu's question was open")
        }
        counts.comments += 1
    }

    private mutating func noteAsking(in chat: Chat) throws(Violation) {
        guard let session = latestSession(in: chat), session.state != .completed else {
            throw Violation("customer \(chat.user) asked for a person, and has no open session")
        }
        // An agent who has the conversation already need not be told again.
        guard session.state == .bot else { return }
        debts[session.id, default: Debt()].hasAskedForPerson = true
        try checkPlace(of: session.id)
    }

    private func latestSession(in chat: Chat) -> Session? {
        state.routing.latestSession(project: chat.project, user: chat.user)
            .flatMap(state.routing.session)
    }

    // MARK: What the cluster does

    private mutating func followUnassignment(_ item: Item) throws(Violation) {
        let id = item.session
        if case .gaveBack = item.what {
            awaitingColleague.insert(id)
            counts.unassignments += 1
        }
        if case .transferredToPool = item.what { awaitingColleague.insert(id) }
        guard awaitingColleague.contains(id) else { return }
        let hasAgent = state.routing.session(id)?.owner != nil
        let isAttended: Bool
        switch item.what {
        case .autoCompleted:
            throw Violation("session \(id) completed itself while it waited for a colleague")
        case .claimed, .tookOver, .transferred: isAttended = true
        case .outbound(let message): isAttended = hasAgent && message.agent != .automatic
        case .staff(let message): isAttended = hasAgent && message.isAnswer
        default: isAttended = Ending(item.what) != nil
        }
        if isAttended { awaitingColleague.remove(id) }
    }

    private mutating func follow(_ item: Item, request: Int64?, read: Int64?) throws(Violation) {
        let id = item.session
        if case .inbound(let message) = item.what, message.messageID == request {
            debts[id, default: Debt()].messages.append((message.messageID, item.ordinal))
            debts[id]?.hasReply = false
            counts.requests += 1
        } else if case .outbound(let message) = item.what {
            follow(message, in: id)
        } else if case .menu(let visit) = item.what, visit.via != .edit {
            let asked = questions.removeValue(forKey: id) ?? []
            if visit.kind == .handover { debts[id, default: Debt()].hasAskedForPerson = true }
            guard visit.via == .answer else { return }
            guard asked.contains(where: { answered.contains($0) || perhapsAnswered.contains($0) })
            else {
                throw Violation("session \(id) has an answer to a question that had not arrived")
            }
            counts.answers += 1
        } else if case .rating(let rating) = item.what, rating.step == .scored {
            guard let user = state.routing.session(id)?.user else { return }
            scoredAt[user] = max(time, scoredAt[user] ?? time)
        } else if case .handover = item.what {
            handovers[id] = item.ordinal
        } else if item.what == .returnedToBot(by: .automatic) {
            let since = handovers[id] ?? 0
            let debt = debts.removeValue(forKey: id)
            guard let unseen = debt?.messages.first(where: { $0.ordinal > since }) else { return }
            throw Violation("the program took back session \(id) without message \(unseen.id)")
        } else if case .unreachable = item.what, chats?.covers(id) == true {
            // What a group wrote before it removed the bot must still reach a person.
        } else if let ending = Ending(item.what) {
            try end(id, ending, read: read)
        }
    }

    private mutating func follow(_ message: HistoryItem.Outbound, in id: SessionID) {
        guard message.agent == .automatic else {
            debts[id]?.hasReply = true
            return
        }
        if Workload.questions[message.text] != nil {
            questions[id, default: []].append(message.outbox)
        }
        for button in (message.keyboard?.buttons ?? []).joined()
        where button.text == Workload.personStep {
            personButtons.insert(button.data)
        }
    }

    /// Why nobody will look at a session again.
    private enum Ending {
        case agent, timer, bot, block

        init?(_ what: HistoryItem.What) {
            if case .completed = what {
                self = .agent
            } else if case .returnedToBot = what {
                self = .agent
            } else if case .botEnded(let agent) = what {
                self = agent == nil ? .bot : .agent
            } else if what == .autoCompleted {
                self = .timer
            } else if case .barred(_, true) = what {
                self = .block
            } else if case .unreachable = what {
                self = .block
            } else if what == .blocked(true) {
                self = .block
            } else {
                return nil
            }
        }
    }

    /// An agent who does not say what they have read, as an API client may, is trusted.
    private mutating func end(_ id: SessionID, _ ending: Ending, read: Int64?) throws(Violation) {
        guard let debt = debts.removeValue(forKey: id) else { return }
        switch ending {
        case .agent:
            guard let read, let unread = debt.messages.first(where: { $0.ordinal >= read }) else {
                return
            }
            throw Violation("an agent ended session \(id) without reading message \(unread.id)")
        case .timer:
            guard !debt.hasReply, !debt.messages.isEmpty || debt.hasAskedForPerson else { return }
            throw Violation("session \(id) completed itself without a reply: \(debt)")
        case .bot: throw Violation("the bot ended session \(id), which needed a person: \(debt)")
        case .block: break
        }
    }

    /// A session with a debt is in a person's list, or a timer will put it there.
    private mutating func checkPlace(of id: SessionID) throws(Violation) {
        let routing = state.routing
        let session = routing.session(id)
        if session?.state != .bot { questions[id] = nil }
        guard let debt = debts[id] else { return }
        guard let session, isListed(session, in: routing), !routing.viewers(of: id).isEmpty else {
            throw Violation("session \(id) is in nobody's list, and needs a person: \(debt)")
        }
        if chats?.covers(id) == true, session.isAnswered, !debt.hasReply {
            throw Violation("session \(id) counts as answered, and nobody has answered: \(debt)")
        }
    }

    private func isListed(_ session: Session, in routing: RoutingState) -> Bool {
        let (id, project) = (session.id, session.project)
        return switch session.state {
        case .unassigned:
            routing.waiting(in: project, limit: routing.waitingCount(in: project)).contains(id)
        case .assigned: session.owner.map { routing.openSessions(of: $0).contains(id) } ?? false
        case .bot: session.menuPlace?.due != nil || !routing.hasBot(project)
        case .completed: false
        }
    }
}
