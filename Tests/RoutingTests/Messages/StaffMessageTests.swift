import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Authors, messages of staff and deletions in Business chats and groups.
@Suite struct StaffMessageTests {
    private static let ada = Author(id: 5_000_000_001, name: "Ada")
    private static let maria = Author(id: 5_000_000_002, name: "Maria")

    /// A project with one agent and one customer of a connected chat.
    private struct Team {
        var world = World.newest
        let ana: AgentID
        let kind: ChatKind
        let connected: ConnectedChatID
        let chat: Chat

        init(_ kind: ChatKind, _ change: (inout ProjectSettings) -> Void = { _ in }) {
            self.kind = kind
            ana = world.agent("ana", isAdmin: true)
            let project = world.project([ana]) {
                ($0.chats.business, $0.chats.groups) = (true, true)
                $0.mode = .onlineFirst
                $0.timers.goneMilliseconds = nil
                change(&$0)
            }
            world.show(ana)
            world.done(.beginEpoch(1))
            connected = ConnectedChatID(world.done(.chat(.observe(project, .served(kind)))))
            world.done(.chat(.decide(connected, by: ana, .approve(ChatOptions()))))
            let person = kind == .business ? TelegramID(7) : nil
            let user = world.done(
                .chat(.register(connected, person: person, topic: 0, topicName: "")))
            chat = Chat(project: project, user: TelegramID(user))
        }

        var id: SessionID { world.state.latestSession(project: chat.project, user: chat.user)! }
        var session: Session { world.state.session(id)! }
        var staffItems: [StaffMessage] {
            world.history(id).compactMap {
                if case .staff(let item) = $0.what { item } else { nil }
            }
        }
        var facts: [Fact] {
            var facts = SessionFacts()
            for item in world.history(id) { facts.take(item) }
            return facts.all
        }

        func deleted(in id: SessionID) -> Int {
            world.history(id).filter(world.state.session(id)!.isDeleted).count
        }

        mutating func write(_ number: Int64, by author: Author = ada, language: Text = "") {
            var message = InboundMessage(
                in: kind, from: chat.user, by: kind == .group ? author : nil, number: number, "help"
            )
            message.language = language
            #expect(world.update(chat.project, .message(message)).isDone)
        }

        @discardableResult mutating func staff(
            _ number: Int64, _ sender: Staff = Staff(.owner), _ text: Text = "on it",
            isEdit: Bool = false
        ) -> Outcome {
            let message = InboundMessage(in: kind, from: chat.user, by: maria, number: number, text)
            return world.update(chat.project, .staff(message, sender, isEdit: isEdit))
        }

        /// An agent's reply, with this result at Telegram.
        mutating func reply(_ result: DeliveryResult, meanwhile: (inout Team) -> Void = { _ in }) {
            let message = OutboxID(world.done(.reply(id, by: ana, text: "reply")))
            world.done(.startSending([message], epoch: 1))
            meanwhile(&self)
            world.done(.finishSending(message, epoch: 1, result))
        }

        mutating func complete() { world.done(.complete(id, by: ana, version: session.version)) }

        func deletion(_ numbers: [Int64]) -> Command {
            .update(
                InboundUpdate(
                    project: chat.project, updateID: 90_000 + world.index,
                    content: .deletion(chat.user, messageIDs: numbers)))
        }

        mutating func delete(_ numbers: Int64...) { world.done(deletion(numbers)) }
    }

    @Test func `An account keeps its highest deleted IDs for messages that arrive later`() {
        var team = Team(.business)
        team.world.done(.chat(.noteDeletion(team.connected, messageIDs: [200])))
        team.world.done(.chat(.noteDeletion(team.connected, messageIDs: Array(1...100))))
        #expect(team.world.state.connectedChat(team.connected)?.deletedMessages.count == 100)
        team.write(201)
        team.write(200)
        #expect(team.deleted(in: team.id) == 1 && team.session.deletedMessages.contains(200))
    }

    @Test func `An answer ends the wait, meets the target and starts auto-complete`() throws {
        var team = Team(.group) {
            $0.replyTargetMilliseconds = 60_000
            $0.timers.firstReplyMilliseconds = 60_000
            $0.timers.completeMilliseconds = 100_000
        }
        team.write(1)
        #expect(team.session.awaitsFirstReply && team.session.unread == 1)
        team.world.pass(milliseconds: 2_000)
        team.staff(2, Staff(.agent, agent: team.ana))
        #expect(team.session.unansweredSince == nil && !team.session.waitsForAgent)
        #expect(team.session.unread == 0 && team.session.last?.authorName == "Maria")
        for kind in [Fact.Kind.firstReply, .agentFirstReply] {
            #expect(team.facts.filter { $0.kind == kind }.map(\.milliseconds) == [2_000])
        }
        #expect(team.facts.filter { $0.kind == .targetMet }.map(\.agent) == [team.ana])
        #expect(try team.world.rebuilt() == team.world.state)
        team.world.pass(milliseconds: 100_000)
        #expect(team.session.state == .completed)
    }

    @Test func `Automatic messages, edits and overtaken messages do not answer`() {
        var team = Team(.business)
        team.write(5)
        for role in [Staff.Role.automatic, .channel, .bot] { team.staff(6, Staff(role)) }
        team.staff(2, isEdit: true)
        team.world.updateID -= 100
        team.staff(4)
        #expect(team.staffItems.map(\.isAnswer) == [false, false, false, false, false])
        #expect(team.session.unansweredSince != nil && team.session.last?.text == "help")
        #expect(!team.facts.contains { $0.kind == .firstReply })
    }

    @Test func `An answer neither claims, wakes nor reopens`() {
        var team = Team(.group) { $0.claimOnly = true }
        team.write(1)
        team.staff(2, Staff(.agent, agent: team.ana))
        #expect(team.session.state == .unassigned && team.session.isAnswered)
        team.world.done(.claim(team.id, by: team.ana, version: team.session.version))
        team.write(3)
        let (seen, version) = (team.world.index, team.session.version)
        let until = team.world.time.adding(milliseconds: 60_000)
        team.world.done(.snoozing(.snooze(team.id, by: team.ana, version: version, until: until)))
        team.staff(4)
        #expect(team.session.isSnoozed && team.session.isAnswered)
        team.world.done(.ifSeen(.complete(team.id, by: team.ana, version: version, seen: seen)))
        team.staff(5)
        #expect(team.session.state == .completed)
        #expect(team.staffItems.map(\.isAnswer) == [true, true, false])
    }

    @Test func `A reply that fails after an answer of staff does not resume the wait`() {
        var team = Team(.business)
        team.write(1)
        team.reply(.failed(reason: "no", unreachable: nil)) { $0.staff(2) }
        #expect(team.session.isAnswered)
    }

    @Test func `What staff write first is kept, and opens nothing`() {
        var team = Team(.business)
        #expect(team.staff(1, isEdit: true) == .done(id: 0))
        team.staff(1)
        team.staff(1, Staff(.owner), "changed", isEdit: true)
        let first = team.id
        #expect(team.session.state == .completed && team.facts.isEmpty)
        #expect(team.session.last?.words == "changed")
        team.write(2)
        #expect(team.session.previous == first && team.session.chatKind == .business)
        #expect(team.world.state.canRead(team.ana, first, from: team.id))
    }

    @Test func `A message of staff counts once, and needs a served chat`() {
        var team = Team(.group)
        team.staff(1)
        team.world.updateID -= 1
        #expect(team.staff(1) == .duplicate)
        team.world.done(.chat(.decide(team.connected, by: team.ana, .decline)))
        #expect(team.staff(2) == .refused(.wrongState) && team.staffItems.count == 1)
    }

    @Test func `A group's session has its opener's language, and its preview names the author`() {
        var team = Team(.group) { $0.reopenMilliseconds = 0 }
        team.write(1, language: "de")
        team.write(2, by: Self.maria, language: "fr")
        #expect(team.session.language == "de" && team.session.last?.words == "help")
        #expect(team.session.last?.authorName == "Maria")
        let first = team.id
        team.complete()
        team.write(3, language: "es")
        #expect(team.id != first && team.session.spokenLanguage == "es")
        team.complete()
        team.write(4)
        #expect(team.session.spokenLanguage == "es", "the opener's language is unknown")
    }

    @Test func `A flooding author is limited, however many others write`() throws {
        var team = Team(.group) { $0.messagesPerMinute = 2 }
        let others = Int64(Flood.authorLimit) * 2
        for number in 1...others {
            for _ in 0..<3 { team.write(number) }
            team.write(number, by: Author(id: 6_000_000_000 + number, name: "Client"))
        }
        let authors = team.world.history(team.id).compactMap(\.author)
        #expect(authors.count { $0 == Self.ada } == 2 && authors.count == 2 + Int(others))
        #expect(try team.world.rebuilt() == team.world.state)
        team.world.pass(milliseconds: 60_000)
        team.write(99)
        #expect(team.session.last?.authorName == "Ada")
    }

    @Test func `Anybody's deleted message is marked, and leaves the preview`() throws {
        var team = Team(.business)
        team.write(1)
        team.delete(1)
        #expect(team.session.last?.kind == "deleted" && team.session.unansweredSince != nil)
        team.staff(3)
        team.delete(3)
        team.staff(3, isEdit: true)
        #expect(team.session.last?.text == "" && team.session.isAnswered)
        team.reply(.sent(messageID: 9))
        #expect(team.session.last?.text == "reply" && team.deleted(in: team.id) == 3)
        team.delete(9, 1)
        #expect(team.session.last?.kind == "deleted" && team.deleted(in: team.id) == 4)
        #expect(team.world.history(team.id).last?.what == .messagesDeleted([9]))
        #expect(try team.world.rebuilt() == team.world.state)
    }

    @Test(arguments: [false, true])
    func `The deletion of the last answer starts a wait and ends a snooze`(byOwner: Bool) throws {
        var team = Team(.business) { $0.timers.completeMilliseconds = 100_000 }
        team.write(1)
        if byOwner { team.staff(2) } else { team.reply(.sent(messageID: 2)) }
        let version = team.session.version
        let until = team.world.time.adding(milliseconds: 60_000)
        team.world.done(.snoozing(.snooze(team.id, by: team.ana, version: version, until: until)))
        #expect(!team.world.state.deletesAnswer([1], to: team.chat))
        #expect(team.world.state.deletesAnswer([2], to: team.chat))
        team.world.done(.chat(.note(team.chat, .answerDeleted, updateID: 0)))
        #expect(!team.world.state.deletesAnswer([2], to: team.chat))
        #expect(!team.session.isSnoozed)
        #expect(try team.world.rebuilt() == team.world.state)
        team.world.pass(milliseconds: 100_000)
        #expect(team.session.unansweredSince != nil)
    }

    @Test func `An agent's own deletion does not count again when Telegram reports it`() {
        var team = Team(.business)
        team.write(1)
        team.reply(.sent(messageID: 2))
        team.reply(.sent(messageID: 3))
        let sent = SentMessage(ordinal: team.session.lastKey!, messageID: 3, at: team.world.time)
        let id = OutboxID(team.world.done(.revise(team.id, by: team.ana, sent, .deletion, nil)))
        team.world.done(.startSending([id], epoch: 1))
        #expect(!team.world.state.deletesAnswer([3], to: team.chat))
        team.world.done(.finishSending(id, epoch: 1, .sent(messageID: 3)))
        #expect(team.session.isAnswered && !team.world.state.deletesAnswer([3], to: team.chat))
    }

    @Test func `A deletion reaches an evicted session, which is restored only if needed`() {
        var team = Team(.business) { $0.reopenMilliseconds = 0 }
        team.write(1)
        let earlier = team.id
        team.complete()
        team.write(5)
        #expect(team.world.done(.eviction(.evict([earlier]))) == 1)
        #expect(team.world.state.evictedSessions(neededBy: team.deletion([5])) == [])
        #expect(team.world.state.evictedSessions(neededBy: team.deletion([5, 1])) == [earlier])
        let rows = team.world.evicted(earlier)
        team.world.done(.eviction(.restore([rows], readAt: team.world.index)))
        team.delete(1)
        #expect(team.deleted(in: earlier) == 1 && team.deleted(in: team.id) == 0)
        #expect(team.world.state.session(earlier)?.last?.text == "")
    }

    @Test func `A basic group's numbers mean nothing in its supergroup`() {
        let (basic, supergroup): (Int64, Int64) = (-4_000_000_001, -1_004_000_000_001)
        let old = MessageNumber.stored(5, inChat: basic)
        #expect(old != MessageNumber.stored(5, inChat: supergroup))
        #expect(MessageNumber.atTelegram(old, inChat: basic) == 5)
        #expect(MessageNumber.atTelegram(old, inChat: supergroup) == nil)
        #expect(MessageNumber.stored(0, inChat: basic) == 0)
        #expect(MessageNumber.stored(5, inChat: 7) == 5)
    }

    @Test func `Neither the journal nor an erased session has an author's name or ID`() {
        var team = Team(.group) { $0.messagesPerMinute = 5 }
        team.write(1, by: Self.maria)
        team.staff(2)
        var message = InboundMessage(
            in: .group, from: team.chat.user, by: Self.maria, number: 3, "Maria")
        message.extras.context?.repliedAuthor = Self.maria.id
        let contents: [InboundUpdate.Content] = [
            .message(message), .edit(message), .staff(message, Staff(.agent), isEdit: false),
        ]
        var erased = team.session
        erased.forget(TelegramID(-1))
        var kept = [erased.encoded(), team.session.forJournal.encoded()]
        kept += team.world.history(team.id).map { $0.withoutWords.encoded() }
        kept += contents.map {
            InboundUpdate(project: team.chat.project, updateID: 1, content: $0).forJournal
                .encodedAlone()
        }
        for marker in [Self.maria.name.utf8, Self.maria.id.encodedAlone()] {
            #expect(team.session.encoded().firstRange(of: marker) != nil)
            #expect(kept.allSatisfy { $0.firstRange(of: marker) == nil })
        }
    }

    @Test(.tags(.slow), arguments: seeds(1...8))
    func `The state stays consistent, whatever is written in connected chats`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 52_000 + 2 * seed, hasBots: seed > 6)
        if seed == 1 { random.faults.phones = 400 }
        try random.serveConnectedChats()
        for _ in 0..<200 { try random.step { world, _ in world.state.checkInvariants() } }
        #expect(try random.world.rebuilt() == random.world.state)
        let kinds = random.log.compactMap { $1.inboundUpdate?.extras?.chatKind }
        #expect(kinds.contains(.business) && kinds.contains(.group))
    }
}
