import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A project with one approved chat, in which Ana has a session.
private struct Team {
    static let groupID: Int64 = -55
    static let person = TelegramID(7)

    var world = World.newest
    let ana, boss: AgentID
    let project: ProjectID
    let kind: ChatKind
    var chat = ConnectedChatID(0)
    var session = SessionID(0)

    init(_ kind: ChatKind, topic: Int64 = 0, signs: Bool = false) {
        self.kind = kind
        (ana, boss) = (world.agent("ana"), world.agent("boss", isAdmin: true))
        project = world.project([ana]) {
            ($0.chats.business, $0.chats.groups) = (true, true)
            ($0.timers.goneMilliseconds, $0.timers.completeMilliseconds) = (nil, nil)
        }
        world.show(ana)
        world.done(.beginEpoch(1))
        observe()
        var options = ChatOptions()
        options.signsReplies = signs
        world.done(.chat(.decide(chat, by: boss, .approve(options))))
        session = write(topic: topic)
    }

    var customer: Chat { world.state.session(session)!.chat }

    mutating func observe(
        connection: Text = "c1", isOn: Bool = true, rights: BusinessRights = [.reply, .deleteSent]
    ) {
        world.updateID += 1
        var sighting = ChatSighting(
            kind, telegramID: kind == .group ? Self.groupID : 99, title: "Acme", username: "",
            updateID: world.updateID)
        if kind == .group {
            sighting.membership = isOn ? .member : .removed
        } else {
            sighting.connection = BusinessConnection(
                id: connection, isEnabled: isOn, rights: rights, date: world.updateID)
        }
        chat = ConnectedChatID(world.done(.chat(.observe(project, sighting))))
    }

    @discardableResult mutating func write(topic: Int64 = 0) -> SessionID {
        let person = kind == .business ? Self.person : nil
        var message = world.message(
            world.done(.chat(.register(chat, person: person, topic: topic, topicName: ""))))
        var context = MessageContext()
        context.chatKind = kind
        message.extras.context = context
        world.updateID += 1
        return SessionID(
            world.done(
                .update(
                    InboundUpdate(
                        project: project, updateID: world.updateID, content: .message(message)))))
    }

    mutating func reply(quoting quote: SentMessage? = nil) -> OutboxID {
        var message = OutgoingMessage(session, by: ana, text: "hi")
        message.quote = quote
        return OutboxID(world.done(.send(message)))
    }

    func destination(_ id: OutboxID) -> Result<ChatDestination, ReplyObstacle> {
        world.state.destination(of: world.state.outbox(id)!, at: world.time)
    }

    /// Checks that a queued message has this obstacle, and that a new reply is refused for it.
    mutating func expect(
        _ obstacle: ReplyObstacle, _ queued: OutboxID, at source: SourceLocation = #_sourceLocation
    ) {
        #expect(destination(queued) == .failure(obstacle), sourceLocation: source)
        let outcome = world.apply(.reply(session, by: ana, text: "hi"))
        #expect(outcome == .refused(.invalid(obstacle.reason)), sourceLocation: source)
    }
}

@Suite struct ChatDestinationTests {
    @Test func `a queued reply follows its account's connection`() throws {
        var team = Team(.business)
        let id = team.reply()
        team.observe(rights: [.read])
        team.expect(.noReplyRight, id)
        team.observe(isOn: false)
        team.expect(.disconnected, id)
        team.observe(connection: "c2")
        let found = try team.destination(id).get()
        #expect(found.chatID == Team.person.rawValue && found.connection == "c2")
        team.world.change(team.project) { $0.chats.business = false }
        team.expect(.switchedOff, id)
        team.world.done(.chat(.decide(team.chat, by: team.boss, .decline)))
        team.expect(.notApproved, id)
    }

    @Test func `the window ends replies and resends, but not deletions`() throws {
        var team = Team(.business)
        let id = team.reply()
        team.world.done(.startSending([id], epoch: 1))
        team.world.done(.finishSending(id, epoch: 1, .uncertain(reason: "502")))
        let sent = SentMessage(ordinal: 1, messageID: 6, at: team.world.time)
        team.world.pass(milliseconds: ChatDestination.windowMilliseconds - 1)
        #expect(try team.destination(id).get().kind == .business)
        team.world.pass(milliseconds: 1)
        team.expect(.windowClosed, id)
        #expect(
            team.world.apply(.resend(id, by: team.ana))
                == .refused(.invalid(ReplyObstacle.windowClosed.reason)))
        let deletion = Command.revise(team.session, by: team.ana, sent, .deletion, nil)
        team.world.done(deletion)
        team.observe(rights: [.reply])
        #expect(
            team.world.apply(deletion) == .refused(.invalid(ReplyObstacle.noDeleteRight.reason)))
        team.write()
        team.world.done(.resend(id, by: team.ana))
    }

    @Test func `a paused chat takes a reply, whose arrival ends the pause`() {
        var team = Team(.business)
        team.world.done(.chat(.note(team.customer, .paused(true), updateID: 0)))
        let id = team.reply()
        team.world.done(.startSending([id], epoch: 1))
        #expect(team.world.state.address(of: team.customer)?.isPaused == true)
        team.world.done(.finishSending(id, epoch: 1, .sent(messageID: 6)))
        #expect(team.world.state.address(of: team.customer)?.isPaused == false)
    }

    @Test func `a closed or deleted topic and a removal refuse replies and end no session`() throws
    {
        var team = Team(.group, topic: 4, signs: true)
        let id = team.reply()
        team.world.done(.chat(.note(team.customer, .topic(.closed), updateID: 0)))
        team.expect(.topicClosed, id)
        team.world.done(.chat(.note(team.customer, .topic(.deleted), updateID: 0)))
        team.expect(.topicDeleted, id)
        team.write(topic: 4)
        let found = try team.destination(id).get()
        #expect(found.chatID == Team.groupID && found.topic == 4 && found.connection == nil)
        #expect(found.signature == team.world.state.agent(team.ana)?.name)
        team.world.done(.sending(.removed(from: team.chat)))
        team.expect(.botRemoved, id)
        #expect(team.world.state.session(team.session)?.state == .assigned)
    }

    @Test func `after an upgrade no call names a message of the former group`() throws {
        var team = Team(.group)
        let number = MessageNumber.stored(5, inChat: Team.groupID)
        let old = SentMessage(ordinal: 0, messageID: number, at: team.world.time)
        let reply = team.reply(quoting: old)
        let edit = Command.revise(team.session, by: team.ana, old, .text("x", []), nil)
        let queued = OutboxID(team.world.done(edit))
        #expect(try team.destination(reply).get().quote == 5)
        team.world.done(.chat(.migrate(team.project, from: Team.groupID, to: -1_000_000_000_055)))
        let found = try team.destination(reply).get()
        #expect(found.chatID == -1_000_000_000_055 && found.quote == nil)
        #expect(team.destination(queued) == .failure(.groupUpgraded))
        #expect(team.world.apply(edit) == .refused(.invalid(ReplyObstacle.groupUpgraded.reason)))
        team.world.pass(milliseconds: 1)
        let later = team.reply(quoting: SentMessage(ordinal: 0, messageID: 2, at: team.world.time))
        #expect(try team.destination(later).get().quote == 2)
        #expect(try team.world.rebuilt() == team.world.state)
    }

    @Test func `a postponed reply waits, and its session says until when`() throws {
        var team = Team(.group)
        let id = team.reply()
        let until = team.world.time.adding(milliseconds: 5_000)
        team.world.done(.sending(.postpone([id, OutboxID(1)], until: until)))
        #expect(team.world.applied.events.contains(.sessionChanged(team.session)))
        #expect(team.world.state.postponement(of: team.customer, after: team.world.time) == until)
        #expect(team.world.done(.startSending([id], epoch: 1)) == 0)
        #expect(try team.world.rebuilt() == team.world.state)
        team.world.pass(milliseconds: 5_000)
        #expect(team.world.done(.startSending([id], epoch: 1)) == 1)
        let later = until.adding(milliseconds: 5_000)
        team.world.done(.finishSending(id, epoch: 1, .retry(notBefore: later, reason: "502")))
        #expect(team.world.state.postponement(of: team.customer, after: team.world.time) == nil)
    }

    @Test func `the topics of a group share one limit of waiting messages`() {
        var team = Team(.group)
        let ids = (0..<Outbox.groupLimit).map { _ in team.reply() }
        let reply = Command.reply(team.write(topic: 4), by: team.ana, text: "hi")
        #expect(
            team.world.apply(reply) == .refused(.invalid("too many messages wait for this chat")))
        team.world.done(.reviseQueued(ids[0], by: team.ana, .deletion, nil))
        team.world.done(reply)
    }

    @Test func `a customer number without an address has no destination`() {
        let world = World.newest
        let customer = Chat(project: ProjectID(1), user: TelegramID(customerAt: 5))
        #expect(
            world.state.destination(of: customer, topic: 0, to: .write, at: world.time)
                == .failure(.notApproved))
    }

    @Test func `a signature moves the entities, and is left out where it does not fit`() {
        let text = FormattedText("a b", [TextEntity(.italic, 2, 1)])
        let signed = FormattedText(
            "Li 🙂\na b", [TextEntity(.bold, 0, 5), TextEntity(.italic, 8, 1)])
        #expect(text.signed(by: "Li 🙂", limit: 8) == signed)
        #expect(text.signed(by: "Li 🙂", limit: 7) == text)
        #expect(FormattedText("").signed(by: "Li", limit: 9).text == "Li")
        let full = FormattedText(
            "a", Array(repeating: TextEntity(.italic, 0, 1), count: TextEntity.limit))
        #expect(full.signed(by: "Li", limit: 9).entities.count == TextEntity.limit)
    }
}
