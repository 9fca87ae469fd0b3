import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Blocks, erasure and retention cover a person across private chats, Business chats and groups.
@Suite struct PersonPrivacyTests {
    private static let ada = Author(id: 5_000_000_001, name: "Ada Byron", username: "countess")
    private static let bob = Author(id: 5_000_000_002, name: "Bob")
    private static let owner = Author(id: 900, name: "Maria")
    private let person = TelegramID(Self.ada.id)

    /// A project with one Business account and one group.
    private struct Shop {
        var world = World.newest
        let chief: AgentID
        var project: ProjectID
        var chats: [ChatKind: ConnectedChatID] = [:]

        init() {
            chief = world.agent("chief", isAdmin: true)
            project = world.project([chief]) {
                $0.chats = ChatSettings(business: true, groups: true)
                $0.reopenMilliseconds = 0
            }
            world.show(chief)
            for kind in [ChatKind.business, .group] {
                let id = ConnectedChatID(world.done(.chat(.observe(project, .served(kind)))))
                world.done(.chat(.decide(id, by: chief, .approve(ChatOptions()))))
                chats[kind] = id
            }
        }

        mutating func register(_ person: Author? = nil, topic: Int64 = 0) -> TelegramID {
            let command = ChatCommand.register(
                chats[person == nil ? .group : .business]!,
                person: person.map { TelegramID($0.id) }, topic: topic, topicName: "")
            return TelegramID(world.done(.chat(command)))
        }

        @discardableResult mutating func business(_ person: Author, _ text: Text) -> SessionID {
            let user = register(person)
            let message = InboundMessage(
                in: .business, from: user, by: nil, number: world.index, text)
            #expect(world.update(project, .message(message)).isDone)
            return latest(user)!
        }

        @discardableResult mutating func group(
            _ author: Author, _ text: Text, topic: Int64 = 0,
            _ change: (inout MessageContext) -> Void = { _ in }
        ) -> SessionID? {
            let user = register(topic: topic)
            var message = InboundMessage(
                in: .group, from: user, by: author, number: world.index, text)
            var context = message.extras.context!
            change(&context)
            message.extras.context = context
            #expect(world.update(project, .message(message)).isDone)
            return latest(user)
        }

        func latest(_ user: TelegramID) -> SessionID? {
            world.state.latestSession(project: project, user: user)
        }

        func isOpen(_ id: SessionID) -> Bool { world.state.session(id)!.state != .completed }

        mutating func complete(_ id: SessionID) {
            let version = world.version(id)
            world.done(.complete(id, by: chief, version: version))
        }

        mutating func bar(_ user: TelegramID, _ isBarred: Bool = true) {
            world.done(.bar(user, of: project, by: chief, isBarred))
        }

        @discardableResult mutating func erase(_ user: TelegramID) -> ErasureID {
            ErasureID(world.done(.erasure(.eraseCustomer(user, of: project, by: chief))))
        }

        mutating func expire(_ ids: [SessionID]) {
            world.change(project) { $0.sessionRetentionMilliseconds = 10_000 }
            world.time = world.time.adding(milliseconds: 10_001)
            let deleted = world.done(.retention(.expireSessions(ids, at: world.time)))
            #expect(deleted == Int64(ids.count))
        }

        func texts(_ id: SessionID) -> [Text] {
            world.history(id).compactMap {
                if case .inbound(let message) = $0.what { message.text } else { nil }
            }
        }
    }

    @Test func `A block through a Business chat covers the person in every kind of chat`() throws {
        var shop = Shop()
        let direct = shop.world.write(shop.project, user: Self.ada.id)
        let business = shop.business(Self.ada, "one")
        let group = shop.group(Self.ada, "two")!
        let number = shop.register(Self.ada)
        shop.bar(number)
        #expect(shop.world.state.isBarred(person, of: shop.project))
        #expect([direct, business, group].map(shop.isOpen) == [false, false, true])

        let (kept, before) = (shop.business(Self.ada, "kept"), shop.world.state.session(group))
        shop.group(Self.ada, "dropped")
        let topic = shop.group(Self.ada, "dropped", topic: 4)
        #expect(kept == business && !shop.isOpen(business) && topic == nil)
        #expect(shop.world.state.session(group) == before)
        shop.group(Self.bob, "served")
        #expect(shop.texts(group) == ["two", "served"])
        try shop.world.checkRestart()

        shop.bar(person, false)
        let again = shop.business(Self.ada, "again")
        #expect(shop.isOpen(again))
    }

    @Test func `A group's block covers its topics, and outlasts its sessions`() throws {
        var shop = Shop()
        let sessions = [0, 4, 5].map { shop.group(Self.bob, "hi", topic: $0)! }
        let (general, topic) = (shop.register(), shop.register(topic: 4))
        shop.bar(topic)
        #expect(sessions.map(shop.isOpen) == [true, false, true])
        shop.bar(general)
        #expect(!sessions.contains(where: shop.isOpen))

        shop.expire(sessions)
        #expect(shop.world.state.customers(of: shop.chats[.group]!) == [general, topic])
        let later = shop.group(Self.bob, "hi", topic: 6)!
        #expect(!shop.isOpen(later))
        shop.bar(general, false)
        #expect(shop.world.state.isBarred(topic, of: shop.project))
        #expect(shop.world.state.address(of: Chat(project: shop.project, user: general)) == nil)
        try shop.world.checkRestart()
    }

    @Test func `An agent can block their topic, but not the whole forum`() {
        var shop = Shop()
        let agent = shop.world.agent("agent")
        shop.project = shop.world.project([agent]) { $0.chats = ChatSettings(groups: true) }
        let forum = ConnectedChatID(shop.world.done(.chat(.observe(shop.project, .served(.group)))))
        shop.world.done(.chat(.decide(forum, by: shop.chief, .approve(ChatOptions()))))
        shop.chats[.group] = forum
        shop.world.show(agent)
        let sessions = [0, 4].map { shop.group(Self.bob, "hi", topic: $0)! }
        #expect(sessions.map { shop.world.state.session($0)?.owner } == [agent, agent])

        let (general, topic) = (shop.register(), shop.register(topic: 4))
        let refused = shop.world.apply(.bar(general, of: shop.project, by: agent, true))
        #expect(refused == .refused(.forbidden))
        shop.world.done(.bar(topic, of: shop.project, by: agent, true))
        #expect(sessions.map(shop.isOpen) == [true, false])
    }

    @Test func `A block asks for every evicted session in which it is recorded`() {
        var shop = Shop()
        let ofPerson = [
            shop.world.write(shop.project, user: Self.ada.id), shop.business(Self.ada, "a"),
        ]
        let topic = shop.group(Self.bob, "b", topic: 4)!
        for id in ofPerson + [topic] { shop.complete(id) }
        let (number, general) = (shop.register(Self.ada), shop.register())
        let before = shop.world.state.session(topic)
        shop.bar(general)
        #expect(shop.world.state.session(topic) == before)

        let evictable = shop.world.evictable
        shop.world.done(.eviction(.evict(evictable)))
        for user in [person, number] {
            let block = Command.bar(user, of: shop.project, by: shop.chief, true)
            #expect(shop.world.state.evictedSessions(neededBy: block) == ofPerson)
        }
    }

    @Test func `A customer number that is not given yet cannot be blocked`() {
        var shop = Shop()
        let next = TelegramID(customerAt: shop.world.index + 2)
        let block = Command.bar(next, of: shop.project, by: shop.chief, true)
        #expect(shop.world.apply(block) == .refused(.notFound))
    }

    @Test func `An erasure removes an author from a group and leaves the others`() throws {
        var shop = Shop()
        let session = shop.group(Self.ada, "secret")!
        shop.group(Self.bob, "I agree") { ($0.quote, $0.repliedAuthor) = ("secret", Self.ada.id) }
        for type: Text in ["user", "hidden_user"] {
            shop.group(Self.bob, "secret") {
                $0.forwardedFrom = Origin(
                    type: type, name: Self.ada.name, username: "", signature: "", sentAt: nil)
                $0.forwardedAuthor = type == "user" ? Self.ada.id : 0
            }
        }
        shop.group(Self.bob, "ask @Countess")
        shop.group(Self.ada, "secret")
        let version = shop.world.version(session)
        shop.erase(person)
        shop.world.forgetErased()

        #expect(shop.texts(session) == ["", "I agree", "", "", "ask @********", ""])
        for word: Text in ["secret", "Ada Byron", "countess", Text(person.encodedAlone())] {
            #expect(!shop.world.says(word))
        }
        #expect(shop.isOpen(session) && shop.world.version(session) == version)
        #expect(shop.world.history(session).compactMap(\.author).count { $0 == Self.bob } == 4)
        try shop.world.checkRestart()
    }

    @Test func `An erasure keeps the names of private sessions until groups are redacted`() throws {
        var shop = Shop()
        for username: Text in ["countess", "lovelace"] {
            var message = shop.world.message(Self.ada.id, "hello", start: nil)
            (message.name, message.username) = (Self.ada.name, username)
            #expect(shop.world.update(shop.project, .message(message)).isDone)
            shop.complete(shop.latest(person)!)
            shop.world.pass(milliseconds: 1000)
        }
        let group = shop.group(Self.bob, "@Countess or @lovelace")!
        shop.group(Self.bob, "secret") {
            $0.forwardedFrom = Origin(
                type: "hidden_user", name: Self.ada.name, username: "", signature: "", sentAt: nil)
        }
        let id = shop.erase(person)
        try shop.world.checkRestart()

        var base = JournalBase(at: shop.world.time)
        let row = shop.world.state.erasure(id)!.encoded()
        let value = try base.take(.erasure, major: id.rawValue, minor: 0, value: row)
        let inJournal = try Erasure(id: id, value: value!)
        #expect(inJournal.names.isEmpty && inJournal.usernames.isEmpty)

        shop.world.forgetErased()
        #expect(shop.texts(group) == ["@******** or @********", ""])
        for word: Text in ["Ada Byron", "countess", "lovelace"] { #expect(!shop.world.says(word)) }
        try shop.world.checkRestart()
    }

    @Test func `What a person writes after the request is a new customer's`() {
        var shop = Shop()
        let group = shop.group(Self.ada, "old")!
        shop.erase(person)
        shop.group(Self.ada, "new")
        let business = shop.business(Self.ada, "new")
        shop.world.forgetErased()
        #expect(shop.texts(group) == ["", "new"] && shop.texts(business) == ["new"])
    }

    @Test func `A Business message is refused until the erasure has reached its chat`() {
        var shop = Shop()
        shop.business(Self.ada, "old")
        let user = shop.register(Self.ada)
        shop.erase(person)
        let message = InboundMessage(in: .business, from: user, by: nil, number: 1, "new")
        #expect(shop.world.update(shop.project, .message(message)) == .refused(.wrongState))
        shop.business(Self.bob, "Hello")

        let command = shop.world.state.nextBusinessChatErasure!
        shop.world.done(command)
        let session = shop.business(Self.ada, "new")
        shop.world.forgetErased()
        #expect(shop.texts(session) == ["new"] && shop.isOpen(session))
    }

    @Test func `An item that still names the person is refused`() {
        var shop = Shop()
        let session = shop.group(Self.ada, "secret")!
        let item = RedactedItem(shop.world.history(session)[0], at: 0)
        let erasure = shop.erase(person)
        let outcome = shop.world.apply(.erasure(.redactSession(erasure, session, [item])))
        #expect(outcome == .refused(.invalid("items")))
    }

    @Test func `A translation that is under way is not stored after the redaction`() {
        var shop = Shop()
        shop.world.done(
            .translation(.configure(shop.project, by: shop.chief, .sample(), sealedKey: [7])))
        let session = shop.group(Self.ada, "geheim")!
        let request = TranslationRequest(
            session, language: "en", [.init(0, characters: 6)], seen: 0, token: 1)
        shop.world.done(.translation(.claim(request, by: shop.chief)))
        shop.erase(person)
        shop.world.forgetErased()
        var item = TranslationItem(of: 0, writtenAt: shop.world.time, language: "en")
        item.text = "secret"
        let outcome = shop.world.apply(.translation(.store(item, in: session)))
        #expect(outcome == .refused(.wrongState))
    }

    @Test func `A redaction discards the detected reply language`() throws {
        var shop = Shop()
        let session = shop.group(Self.ada, "geheim")!
        shop.world.done(.translation(.detectLanguage("de", of: session)))
        shop.erase(person)
        shop.world.forgetErased()
        let kept = try #require(shop.world.state.session(session))
        #expect(kept.replyLanguage == nil)
    }

    @Test func `A person's erasure finishes only after their Business chats`() throws {
        var shop = Shop()
        let first = shop.business(Self.ada, "secret")
        shop.complete(first)
        let second = shop.business(Self.ada, "secret")
        let other = shop.business(Self.bob, "stays")
        let id = shop.erase(person)
        for _ in 0..<2 {
            let outcome = shop.world.apply(.erasure(.finishErasure(id)))
            #expect(outcome == .refused(.wrongState))
            if let command = shop.world.state.nextBusinessChatErasure { shop.world.done(command) }
            try shop.world.checkRestart()
            shop.world.state = try shop.world.rebuilt()
        }
        shop.world.forgetErased()
        let state = shop.world.state
        #expect([first, second, other].map(state.isErased) == [true, true, false])
        #expect(state.finishedErasures.map(\.parent) == [id, nil])
        #expect(state.erasedSessionCount(of: state.erasure(id)!) == 2)
        #expect(!shop.world.says("secret") && !shop.world.says(Text(person.encodedAlone())))
    }

    @Test func `An erased owner's account is declined, and its customers stay`() throws {
        var shop = Shop()
        let session = shop.business(Self.bob, "question")
        let answer = InboundMessage(
            in: .business, from: shop.register(Self.bob), by: Self.owner, number: 99, "secret")
        let outcome = shop.world.update(shop.project, .staff(answer, Staff(.owner), isEdit: false))
        #expect(outcome.isDone)
        shop.erase(TelegramID(Self.owner.id))
        shop.world.forgetErased()
        let account = try #require(shop.world.state.connectedChat(shop.chats[.business]!))
        #expect(account.status == .declined && account.telegramID == 0 && account.title.isEmpty)
        #expect(!shop.world.says("secret") && !shop.world.says("Maria"))
        #expect(shop.isOpen(session) && shop.texts(session) == ["question"])
        try shop.world.checkRestart()
    }

    @Test func `An export has a person's messages without what they quote from others`() {
        var shop = Shop()
        let session = shop.group(Self.bob, "mine")!
        shop.group(Self.ada, "yes") { ($0.quote, $0.repliedAuthor) = ("mine", Self.bob.id) }
        let parts = shop.world.history(session).compactMap { $0.part(of: person, source: nil) }
        #expect(parts.map(\.author) == [Self.ada] && parts[0].extras?.context?.quote == "")
    }

    @Test(arguments: [nil, 60_000] as [Int64?])
    func `A request expires after 30 days or the session retention`(retention: Int64?) throws {
        var shop = Shop()
        shop.world.change(shop.project) { $0.sessionRetentionMilliseconds = retention }
        let sighting = ChatSighting(.group, telegramID: -7, title: "New", username: "", updateID: 1)
        let id = ConnectedChatID(shop.world.done(.chat(.observe(shop.project, sighting))))
        try shop.world.checkRestart()
        shop.world.pass(milliseconds: (retention ?? 30 * 86_400_000) - 1)
        #expect(shop.world.state.connectedChat(id) != nil)
        shop.world.pass(milliseconds: 1)
        #expect(
            shop.world.state.connectedChats(in: shop.project).map(\.status) == [
                .approved, .approved,
            ])
    }

    @Test(arguments: seeds(1...4))
    func `Whoever is blocked or erased, the rows rebuild the state`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 61_000 + 2 * seed, hasBots: seed > 2)
        try random.serveConnectedChats()
        let (project, chief) = (random.projects[0], random.agents[0])
        let people = [1, 2, 900, 201, 202].map { TelegramID($0) }
        let users = people + random.connectedCustomers
        for round in 0..<8 {
            for _ in 0..<30 { try random.step() }
            let (barred, erased) = (random.chance.pick(users), random.chance.pick(users))
            random.commit(.bar(barred, of: project, by: chief, round % 3 != 0))
            random.commit(.erasure(.eraseCustomer(erased, of: project, by: chief)))
            try random.world.checkRestart()
            if round % 2 == 1 { random.world.forgetErased() }
            random.world.state.checkInvariants()
        }
        #expect(random.world.state.erasureUnderWay == nil && random.world.state.lastErasure > 0)
        try random.world.checkRestart()
    }
}
