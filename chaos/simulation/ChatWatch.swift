import Raft
import Replica
import Routing
import Wire

/// What happens in Business accounts and groups. Runs count these, so that tests can tell that
/// they were exercised.
public enum ChatEvent: CaseIterable, Sendable {
    /// A client's message had to reach a person.
    case businessRequest, groupRequest
    /// Another update was recorded in a session.
    case edit, deletion, staffAnswer, staffAside
    /// An update was not applied, or had to wait for its session's restoration.
    case refusedUpdate, blockedMessage, evictedSession
    /// A message was queued, held back or refused.
    case reply, automaticMessage, postponement, refusedReply
    /// A manager decided.
    case approval, revocation, tagging, colleague
    /// Telegram reported a change.
    case migration, reconnection, removal, customerNote, accountLink
    /// Data was removed.
    case chatErasure, redaction, expiry
}

/// The part of `RequestWatch` for Business accounts and groups. It tells requests from answers by
/// who wrote in Telegram, and checks that each is stored once and in the right conversation. It
/// also checks that these chats get nothing but agents' messages and the automatic ones that a
/// manager has allowed.
struct ChatWatch {
    /// What an update means for the person who serves its session.
    enum Meaning {
        case request(messageID: Int64)
        case answer(SessionID)
    }

    private struct Decision {
        var isApproved: Bool
        var options: ChatOptions
    }

    private let telegram: ClientChats
    private(set) var counts: [ChatEvent: Int] = [:]
    /// What managers have decided.
    private var decisions: [ConnectedChatID: Decision] = [:]
    /// The Telegram ID under which each chat asked for approval.
    private var requesters: [ConnectedChatID: Int64] = [:]
    private var blocks: Set<TelegramID> = []
    /// The updates that have taken effect.
    private var taken: Set<Int64> = []
    /// The customer number that each place had last.
    private var numbers: [ClientChats.Place: TelegramID] = [:]
    /// The sessions of these chats, with the update ID of their newest client's message.
    private var newestRequests: [SessionID: Int64] = [:]
    private var queued: Set<OutboxID> = []

    init(_ telegram: ClientChats) { self.telegram = telegram }

    /// Whether an update is from one of these chats.
    func covers(_ update: InboundUpdate) -> Bool { telegram.posts[update.updateID] != nil }

    /// Whether a session is of one of these chats.
    func covers(_ session: SessionID) -> Bool { newestRequests[session] != nil }

    /// Takes the next committed command. `state` has applied it.
    mutating func follow(
        _ command: Command, _ outcome: Outcome, at index: LogIndex, _ items: [RequestWatch.Item],
        _ rows: [RowChange], _ state: RoutingState
    ) throws(Violation) -> Meaning? {
        if case .done(let id) = outcome {
            try followDecisions(command, result: id, at: index, rows, state)
        }
        count(command, outcome, rows, state)
        for row in rows where row.table == .customer {
            let user = TelegramID(row.minor)
            if row.value == nil { blocks.remove(user) } else { blocks.insert(user) }
        }
        var meaning: Meaning?
        if let update = command.inboundUpdate, let post = telegram.posts[update.updateID] {
            // A node that has not seen the program switched on submits the wrong command.
            let isMisformed = command == .update(update) && state.hasProgram(update.project)
            if case .done = outcome {
                meaning = try take(update, post, items, state)
            } else if !isMisformed {
                try checkRefusal(outcome, of: update, state)
            }
        }
        for row in rows where row.table == .outbox {
            if let message = state.outbox(OutboxID(row.major)) { try check(message, state) }
        }
        for item in items where covers(item.session) {
            switch item.what {
            case .menu, .rating, .broadcast, .handover, .returnedToBot:
                throw Violation("session \(item.session) is no private chat, and has \(item.what)")
            default: break  // The others occur in every kind of chat.
            }
        }
        return meaning
    }

    // MARK: Approvals

    /// An approval lasts until a manager revokes it or erases the account's owner.
    private mutating func followDecisions(
        _ command: Command, result: Int64, at index: LogIndex, _ rows: [RowChange],
        _ state: RoutingState
    ) throws(Violation) {
        let changed = rows.filter { $0.table == .connectedChat }
        guard !changed.isEmpty else { return }
        let id = ConnectedChatID(result)
        switch command.of(ChatCommand.self) {
        case .observe(_, let sighting) where requesters[id] == nil:
            requesters[id] = sighting.telegramID
        case .decide(_, _, let decision) where changed.contains { $0.major == result }:
            follow(decision, on: id)
        case .migrate(let project, _, let new) where changed.contains { $0.major == result }:
            // The supergroup may have asked for approval by itself.
            for twin in requesters.keys.sorted() where requesters[twin] == new && twin != id {
                guard let decision = decisions.removeValue(forKey: twin) else { continue }
                if decisions[id]?.isApproved != true { decisions[id] = decision }
            }
            guard state.connectedChat(telegramID: new, in: project)?.id == id else {
                throw Violation("the supergroup \(new) does not continue chat \(id)")
            }
            counts[.migration, default: 0] += 1
        default: break  // The others decide nothing.
        }
        if let owner = command.erasedChat?.user, result == index.rawValue {
            for (chat, requester) in requesters where requester == owner.rawValue {
                // The account stays for its customers' sake, and no longer has an owner.
                decisions[chat]?.isApproved = false
                requesters[chat] = 0
            }
        }
        for chat in changed.map({ ConnectedChatID($0.major) })
        where (state.connectedChat(chat)?.status == .approved) != isApproved(chat) {
            let status = state.connectedChat(chat)?.status.word ?? "gone"
            throw Violation("chat \(chat) is \(status) after \(command), against the decision")
        }
    }

    private mutating func follow(_ decision: ChatDecision, on id: ConnectedChatID) {
        switch decision {
        case .approve(let options):
            decisions[id] = Decision(isApproved: true, options: options)
            counts[.approval, default: 0] += 1
        case .configure(let options): decisions[id]?.options = options
        case .decline:
            if isApproved(id) { counts[.revocation, default: 0] += 1 }
            decisions[id] = Decision(
                isApproved: false, options: decisions[id]?.options ?? ChatOptions())
        case .forget: decisions[id] = nil
        }
    }

    private func isApproved(_ id: ConnectedChatID) -> Bool { decisions[id]?.isApproved == true }

    private func isServed(_ customer: Chat, _ state: RoutingState) -> Bool {
        guard let address = state.address(of: customer), isApproved(address.chat),
            let settings = state.project(customer.project)?.settings.chats
        else { return false }
        return address.person == nil ? settings.groups : settings.business
    }

    // MARK: Updates

    /// Telegram does not repeat a duplicate, and repeats a refused update in vain if nothing is
    /// wrong with its chat. A Business message waits while its person's erasure is under way.
    private mutating func checkRefusal(
        _ outcome: Outcome, of update: InboundUpdate, _ state: RoutingState
    ) throws(Violation) {
        if outcome == .refused(.evicted) { return counts[.evictedSession, default: 0] += 1 }
        let person = update.chat.flatMap(state.address)?.person
        let isBeingErased = person != nil && state.erasureList.contains { $0.user == person }
        let isInOrder =
            outcome == .duplicate
            ? taken.contains(update.updateID)
            : update.chat.map { isBeingErased || !isServed($0, state) } ?? false
        guard isInOrder else {
            throw Violation("update \(update.updateID) is in no session: \(outcome)")
        }
        if outcome != .duplicate { counts[.refusedUpdate, default: 0] += 1 }
    }

    private mutating func take(
        _ update: InboundUpdate, _ post: ClientChats.Post, _ items: [RequestWatch.Item],
        _ state: RoutingState
    ) throws(Violation) -> Meaning? {
        let name = "update \(post.updateID) of \(post.writer)"
        let stored = items.first { Self.records($0.what, post) }
        guard taken.insert(post.updateID).inserted else {
            if stored != nil { throw Violation("\(name) is stored twice") }
            return nil
        }
        guard let customer = update.chat else { throw Violation("\(name) is in no session") }
        guard isServed(customer, state) else { throw Violation("\(name) has no approval") }
        let isBlocked = isBlocked(post, customer, state)
        guard let stored, let session = state.session(stored.session) else {
            if isBlocked { counts[.blockedMessage, default: 0] += 1 }
            // A deletion can name a message that is stored nowhere.
            let hasSession = state.latestSession(project: customer.project, user: customer.user)
            if isBlocked || post.act == .delete || (post.act == .edit && hasSession == nil) {
                return nil
            }
            throw Violation("\(name) is in no session")
        }
        try checkPlace(of: session, post, state)
        let newest = newestRequests[session.id] ?? 0
        newestRequests[session.id] = newest
        if case .edited = stored.what, !isBlocked,
            session.state != .completed || update.extras?.addressing != .aside
        {
            newestRequests[session.id] = max(newest, post.updateID)
        }
        if case .inbound(let message) = stored.what {
            let isAside = !post.hasMention && message.extras.addressing == .aside
            if isAside, message.opening != .none { throw Violation("\(name) opened a session") }
            if isAside, session.state == .completed { return nil }
            newestRequests[session.id] = max(newest, post.updateID)
            guard !isBlocked else { return nil }
            counts[post.connection == nil ? .groupRequest : .businessRequest, default: 0] += 1
            return .request(messageID: message.messageID)
        }
        guard post.act == .write else {
            counts[post.act == .edit ? .edit : .deletion, default: 0] += 1
            return nil
        }
        if case .client = post.writer { throw Violation("\(name) is taken for staff") }
        let saysSomething = ["text", "voice"].contains(post.kind)
        guard post.writer.canAnswer, saysSomething, post.updateID > newest,
            session.state != .completed
        else {
            counts[.staffAside, default: 0] += 1
            return nil
        }
        guard session.isAnswered else { throw Violation("\(name) does not count as an answer") }
        counts[.staffAnswer, default: 0] += 1
        return .answer(session.id)
    }

    private static func records(_ item: HistoryItem.What, _ post: ClientChats.Post) -> Bool {
        let number = MessageNumber.stored(post.messageID, inChat: post.siteID)
        return switch item {
        // An edit can open a session.
        case .inbound(let message):
            post.act != .delete && message.messageID == number
        case .edited(let message): post.act == .edit && message.messageID == number
        case .staff(let message):
            message.isEdit == (post.act == .edit) && message.messageID == number
        case .messagesDeleted(let numbers): post.act == .delete && numbers == [number]
        default: false
        }
    }

    /// A block of the writer, the conversation or the whole group covers a message.
    private func isBlocked(_ post: ClientChats.Post, _ customer: Chat, _ state: RoutingState)
        -> Bool
    {
        let group = state.address(of: customer).flatMap { state.customer(at: $0.chat) }
        return [post.writer.person, post.place.person, customer.user, group].contains {
            $0.map(blocks.contains) ?? false
        }
    }

    /// The session is that of the place where the message was written, also after a reconnection.
    private mutating func checkPlace(
        of session: Session, _ post: ClientChats.Post, _ state: RoutingState
    ) throws(Violation) {
        let (place, site) = (post.place, telegram.sites[post.place.site])
        guard session.chatKind == site.kind,
            let address = state.address(of: Chat(project: session.project, user: session.user)),
            address.person == place.person, address.topic == place.topic,
            let chat = state.connectedChat(address.chat),
            // A late update can reach an account whose owner has been erased.
            site.ids.contains(chat.telegramID) || requesters[chat.id] == 0
        else { throw Violation("update \(post.updateID) is in another conversation's session") }
        if site.kind == .business, let former = numbers[place], former != session.user,
            state.address(of: Chat(project: session.project, user: former))?.chat == chat.id
        {
            throw Violation("update \(post.updateID) does not continue its conversation")
        }
        numbers[place] = session.user
    }

    // MARK: What is sent

    private mutating func check(_ message: OutboxMessage, _ state: RoutingState) throws(Violation) {
        guard let place = telegram.places[message.chat], queued.insert(message.id).inserted else {
            return
        }
        let customer = Chat(project: message.project, user: message.chat)
        let name = "message \(message.id) to customer \(message.chat)"
        guard message.keyboard == nil, message.origin == nil else {
            throw Violation("\(name) is a menu, a rating or a broadcast")
        }
        if message.isProjectText {
            let options = state.address(of: customer).flatMap { decisions[$0.chat]?.options }
            guard options?.automaticMessages == true,
                Workload.automaticOpenings.contains(where: {
                    message.text.utf8.starts(with: $0.utf8)
                })
            else { throw Violation("\(name) is automatic and unwanted: \(message.text)") }
        } else if !isServed(customer, state) {
            throw Violation("\(name) is queued without an approval")
        }
        counts[message.agent == .automatic ? .automaticMessage : .reply, default: 0] += 1
        guard case .success(let to) = state.destination(of: message, at: message.at) else { return }
        let site = telegram.sites[place.site]
        guard (place.person.map { [$0.rawValue] } ?? site.ids).contains(to.chatID),
            to.topic == place.topic, (to.connection == nil) == (site.connection == nil)
        else { throw Violation("\(name) would go to \(to)") }
    }

    // MARK: Counts

    private mutating func count(
        _ command: Command, _ outcome: Outcome, _ rows: [RowChange], _ state: RoutingState
    ) {
        if case .refused(.invalid(let reason)) = outcome, ReplyObstacle(reason: reason) != nil {
            counts[.refusedReply, default: 0] += 1
        }
        guard case .done(let id) = outcome, !rows.isEmpty else { return }
        var event: ChatEvent?
        if case .observe(_, let seen)? = command.of(ChatCommand.self), isApproved(.init(id)) {
            if seen.membership == .removed { event = .removal }
            if state.connectedChat(.init(id))?.formerConnectionID.isEmpty == false {
                event = .reconnection
            }
        }
        if case .note? = command.of(ChatCommand.self) { event = .customerNote }
        if case .postpone? = command.of(SendingCommand.self) { event = .postponement }
        if case .removed? = command.of(SendingCommand.self) { event = .removal }
        if case .redeemLink? = command.of(StaffCommand.self),
            id == AccountLinkResult.linked.rawValue
        {
            event = .accountLink
        }
        if case .listColleague? = command.of(StaffCommand.self) { event = .colleague }
        if case .tagChat? = command.of(ProfileCommand.self) { event = .tagging }
        if case .eraseChat? = command.of(ErasureCommand.self), id != 0 { event = .chatErasure }
        if case .redactSession? = command.of(ErasureCommand.self), id != 0 { event = .redaction }
        for row in rows where row.table == .session && row.value == nil {
            let session = SessionID(row.major)
            if covers(session), state.isErased(session) == nil { event = .expiry }
        }
        if let event { counts[event, default: 0] += 1 }
    }
}

extension Command {
    /// The update that the command applies, with or without a bot program.
    var inboundUpdate: InboundUpdate? {
        if case .update(let update) = self { return update }
        if case .update(let update, _, _)? = of(ProgramCommand.self) { return update }
        return nil
    }
}
