import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// What the other features do with Business chats and groups.
@Suite struct ChatFeatureTests {
    /// An approved chat in a project of a world.
    private struct Client {
        let kind: ChatKind
        let project: ProjectID
        let boss: AgentID
        let id: ConnectedChatID

        init(_ kind: ChatKind, in project: ProjectID, _ world: inout World) {
            (self.kind, self.project) = (kind, project)
            boss = world.agent(Text("manager\(kind.word)"), isAdmin: true)
            world.change(project) { $0.chats = ChatSettings(business: true, groups: true) }
            var sighting = ChatSighting(
                kind, telegramID: kind == .group ? -1_001_000_000_005 : 5, title: "Acme",
                username: "", updateID: 1)
            if kind == .business {
                sighting.connection = BusinessConnection(
                    id: "c", isEnabled: true, rights: .reply, date: 1)
            }
            id = ConnectedChatID(world.done(.chat(.observe(project, sighting))))
            world.done(.chat(.decide(id, by: boss, .approve(ChatOptions()))))
        }

        /// A person writes to the account, or somebody in a topic of the group.
        func write(_ place: Int64, _ world: inout World) -> Session {
            let number = world.done(
                .chat(
                    .register(
                        id, person: kind == .business ? TelegramID(place) : nil,
                        topic: kind == .group ? place : 0, topicName: "")))
            var (message, context) = (world.message(number), MessageContext())
            context.chatKind = kind
            if kind == .group { context.author = Author(id: 70, name: "Ida") }
            message.extras.context = context
            #expect(world.update(project, .message(message)).isDone)
            let latest = world.state.latestSession(project: project, user: TelegramID(number))
            return world.state.session(latest!)!
        }
    }

    private static let kinds = [ChatKind.business, .group]

    @Test(arguments: kinds)
    func `A menu never has the session, and automatic messages follow the option`(kind: ChatKind) {
        let shop = MenuShop()
        var world = shop.world
        let client = Client(kind, in: shop.project, &world)
        let quiet = client.write(7, &world)
        #expect(quiet.state == .assigned && world.due().isEmpty)
        #expect(
            world.apply(.bot(.returnToBot(quiet.id, by: shop.ana, version: quiet.version)))
                == .refused(.wrongState))
        var options = ChatOptions()
        options.automaticMessages = true
        world.done(.chat(.decide(client.id, by: client.boss, .configure(options))))
        let greeted = client.write(8, &world)
        #expect(
            world.state.outgoing.messages(of: greeted.chat).map(\.text) == ["Welcome", "Privacy"])
    }

    @Test(arguments: kinds)
    func `Nobody is asked for a rating`(kind: ChatKind) {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana]) { $0.ratings.enabled = true }
        world.show(ana)
        let session = Client(kind, in: project, &world).write(7, &world)
        world.done(.reply(session.id, by: ana, text: "Hello"))
        world.done(.complete(session.id, by: ana, version: world.version(session.id)))
        #expect(world.state.nextRatingDue == nil)
        world.pass(milliseconds: 60_000)
        #expect(world.state.outgoing.messages(of: session.chat).map(\.text) == ["Hello"])
    }

    @Test(arguments: kinds)
    func `Broadcasts skip the customer, who has no subscription`(kind: ChatKind) {
        var m = Mailing()
        let chat = Client(kind, in: m.project, &m.world).write(7, &m.world).chat
        #expect(
            m.apply(.trial(m.id, by: m.boss, to: chat.user)) == .refused(.invalid("telegramId")))
        m.world.done(.broadcast(.start(m.id, by: m.boss)))
        m.world.done(.broadcast(.begin(m.id, recipients: 2)))
        m.world.done(.broadcast(.queue(m.id, from: TelegramID(1), [TelegramID(1), chat.user])))
        #expect(m.due == [1])
        m.world.done(.subscription(.set(chat, by: m.boss, isUnsubscribed: true)))
        #expect(m.world.state.unsubscriber(of: chat) == nil)
    }

    @Test(arguments: kinds)
    func `An outcome is recorded, but no conversion`(kind: ChatKind) {
        var world = World.newest
        let ana = world.agent("ana", isAdmin: true)
        let project = world.project([ana])
        let types = OutcomeTypes([.init(key: "lead", name: "Lead", kind: .lead)])
        world.done(.outcomes(.setTypes(project, by: nil, types)))
        let settings = ConversionSettings(
            name: "tracker", kind: .postback, events: [ConversionRule(.outcome("lead"), name: "e")])
        let tracker = ConversionDestinationID(
            world.done(.conversions(.create(project, by: nil, settings, sealedSecret: [1]))))
        let client = Client(kind, in: project, &world)
        for (id, queued) in [(client.write(7, &world).id, 0), (world.write(project, user: 7), 1)] {
            world.done(.outcomes(.record(id, by: ana, OutcomeEntry("lead"))))
            #expect(world.state.conversionCount(for: tracker) == queued)
        }
    }

    @Test func `A chat's tags route every topic, unless the topic's own tags do`() throws {
        var world = World.newest
        let agents = ["ana", "ben", "eva"].map { world.agent($0) }
        let project = world.project(agents)
        world.show(agents)
        let tags = agents.map { CustomerTag(name: Text("\($0)"), prefer: MemberRule(agents: [$0])) }
        world.done(.profile(.setSchema(project, by: nil, CustomerSchema(tags: tags))))
        let client = Client(.group, in: project, &world)
        func tagging(by agent: AgentID, _ tag: UInt32) -> Command {
            .profile(.tagChat(client.id, by: agent, [tag]))
        }
        #expect(world.apply(tagging(by: agents[0], 3)) == .refused(.forbidden))
        #expect(world.apply(tagging(by: client.boss, 4)) == .refused(CustomerSchema.outdated))
        world.done(tagging(by: client.boss, 3))
        #expect([0, 7].map { client.write($0, &world).owner } == [agents[2], agents[2]])

        let number = world.done(.chat(.register(client.id, person: nil, topic: 8, topicName: "")))
        var change = ProfileChange()
        change.addTags = [2]
        let topic = Chat(project: project, user: TelegramID(number))
        let holder = world.done(.profile(.change(topic, by: client.boss, change)))
        #expect(world.state.session(SessionID(holder))?.chatKind == .group)
        #expect(client.write(8, &world).owner == agents[1])
        try world.checkRestart()
    }

    @Test func `Nothing is stored for a customer number that was not given out`() {
        var world = World.newest
        let boss = world.agent("boss", isAdmin: true)
        let chat = Chat(project: world.project([]), user: TelegramID(customerAt: 9000))
        #expect(world.apply(.profile(.change(chat, by: boss, .init()))) == .refused(.notFound))
        let row = ImportedCustomer(user: chat.user)
        #expect(
            world.apply(.profile(.importCustomer(chat.project, by: boss, row)))
                == .refused(ImportedCustomer.unknownNumber))
    }

    @Test func `Statistics are split by kind, also after retention`() throws {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana]) { $0.sessionRetentionMilliseconds = 1_000 }
        world.limit(ana)
        world.show(ana)
        let (account, group) = (
            Client(.business, in: project, &world), Client(.group, in: project, &world)
        )
        var ids = [world.write(project, user: 7)]
        for place: Int64 in 7...8 { ids.append(account.write(place, &world).id) }
        for place: Int64 in 7...10 { ids.append(group.write(place, &world).id) }
        for id in ids { world.done(.complete(id, by: ana, version: world.version(id))) }
        let files = try IndexedWorld()
        func completed(exactRows: Int) throws -> [Int] {
            try files.catchUp()
            return try [nil, ChatKind.bot, .business, .group].map { kind in
                var query = StatisticsQuery(
                    of: project, kind: kind, in: 0..<3_600_000, at: world.time, members: [],
                    onlineSince: [:])
                query.exactRows = exactRows
                return try query.totals(in: files.store).agents[ana]?.completed ?? 0
            }
        }
        try files.write(world)
        for rows in [-1, 100] { #expect(try completed(exactRows: rows) == [7, 1, 2, 4]) }
        world.pass(milliseconds: 2_000)
        try files.fold(&world, in: project)
        #expect(ids.allSatisfy { world.state.session($0) == nil })
        for rows in [-1, 100] { #expect(try completed(exactRows: rows) == [7, 1, 2, 4]) }
    }
}
