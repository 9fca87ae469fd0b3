import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct ProfileTests {
    private static let day: Int64 = 86_400_000

    /// Three agents, of whom only Wei is in the pool. Sessions never reopen.
    private struct Shop {
        var world = World.newest
        let (ana, bo, wei): (AgentID, AgentID, AgentID)
        let project: ProjectID
        let pool: PoolID

        init(_ change: (inout ProjectSettings) -> Void = { _ in }) {
            (ana, bo, wei) = (
                world.agent("ana", isAdmin: true), world.agent("bo"), world.agent("wei")
            )
            project = world.project([ana, bo, wei]) {
                $0.reopenMilliseconds = 0
                change(&$0)
            }
            pool = world.pool(project, "key accounts", MemberRule(agents: [wei]))
            for agent in [ana, bo, wei] { world.limit(agent) }
            world.show(ana, bo, wei)
            let schema = CustomerSchema(
                fields: [
                    CustomerField(key: "city", label: "City", kind: .text),
                    CustomerField(key: "seats", label: "Seats", kind: .number),
                ],
                tags: [
                    CustomerTag(name: "plain"), CustomerTag(name: "vip", pool: pool),
                    CustomerTag(name: "partner", prefer: MemberRule(agents: [bo])),
                ])
            world.done(.profile(.setSchema(project, by: ana, schema)))
        }

        var schema: CustomerSchema { world.state.customerSchema(of: project) }

        func chat(_ user: Int64) -> Chat { Chat(project: project, user: TelegramID(user)) }

        func command(_ user: Int64, tags: [Text]? = nil, _ values: [Text: Text] = [:]) -> Command {
            var change = ProfileChange()
            change.replacesTags = tags != nil
            change.addTags = (tags ?? []).map { schema.tag($0)!.number }
            change.values = values.map { .init(field: schema.field($0)!.number, text: $1) }
            return .profile(.change(chat(user), by: ana, change))
        }

        @discardableResult
        mutating func set(_ user: Int64, tags: [Text]? = nil, _ values: [Text: Text] = [:])
            -> SessionID
        {
            SessionID(world.done(command(user, tags: tags, values)))
        }

        mutating func edit(_ change: (inout CustomerSchema) -> Void) {
            var wanted = schema
            change(&wanted)
            world.done(.profile(.setSchema(project, by: ana, wanted)))
        }

        /// The customer's tags, then their values.
        func shown(_ user: Int64) -> [Text] {
            let profile = world.state.profile(of: chat(user))
            return schema.tags(of: profile).map(\.name) + schema.values(of: profile).map(\.value)
        }

        mutating func write(_ user: Int64, start: Start? = nil) -> SessionID {
            world.write(project, user: user, start: start)
        }

        mutating func complete(_ id: SessionID) {
            world.done(.complete(id, by: ana, version: world.version(id)))
        }

        /// Does what the leader's retention job does.
        mutating func expire(after milliseconds: Int64) {
            world.pass(milliseconds: milliseconds)
            for id in world.state.sessionsToDetach(in: project, at: world.time) {
                world.done(.profile(.detach(id)))
            }
            let ids = world.state.expiredSessions(in: project, at: world.time).sessions
            world.done(.retention(.expireSessions(ids, at: world.time)))
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test(
        arguments: [
            (CustomerField.Kind.number, "+007.50", "7.5"), (.number, "-0.0", "0"),
            (.number, "-0.25", "-0.25"), (.number, "1e3", nil), (.number, "1.", nil),
            (.number, "-", nil), (.number, "1234567890123456", nil),
            (.date, "2024-02-29", "2024-02-29"), (.date, "2100-02-29", nil),
            (.date, "2026-13-01", nil),
            (.date, "2026-1-01", nil), (.boolean, "yes", nil), (.choice, "a", "a"),
            (.choice, "A", nil),
            (.link, "HTTPS://a.example/b", "HTTPS://a.example/b"), (.link, "javascript:a", nil),
            (.link, "https://", nil), (.link, "https://a b", nil),
        ] as [(CustomerField.Kind, Text, Text?)])
    func `A value has one stored form, or is refused`(
        kind: CustomerField.Kind, typed: Text, stored: Text?
    ) {
        let field = CustomerField(key: "k", label: "K", kind: kind, choices: ["a"])
        #expect(field.value(of: typed) == stored)
    }

    @Test func `A profile precedes the first message and moves to each new session`() throws {
        var shop = Shop()
        let holder = shop.set(1, tags: ["plain"], ["city": "Oslo"])
        #expect(shop.world.state.session(holder)!.isEmptyHolder)
        var book = DeskBook()
        book.welcome = "To {customer.city}{customer.seats} {customer.other}"
        shop.world.done(.setDeskBook(shop.project, by: nil, book))
        let first = shop.write(1)
        let welcome = shop.world.state.outgoing.messages(of: shop.chat(1)).map(\.text)
        #expect(welcome == ["To Oslo {customer.other}"])
        shop.complete(first)
        let second = shop.write(1)
        let carriers = [holder, first, second].filter { shop.world.state.session($0)!.hasProfile }
        #expect(carriers == [second] && shop.shown(1) == ["plain", "Oslo"])
        try shop.check()
    }

    @Test func `A change that is refused or changes nothing writes no row`() {
        var shop = Shop()
        shop.set(1, ["city": "Oslo"])
        shop.set(1, ["city": "Oslo"])
        #expect(shop.world.applied.rows.isEmpty)
        shop.set(2, tags: [], ["city": ""])
        #expect(shop.world.applied.rows.isEmpty)
        let outcome = shop.world.apply(shop.command(1, tags: ["vip"], ["seats": "many"]))
        #expect(outcome == .refused(.invalid("the customer schema")))
        #expect(shop.shown(1) == ["Oslo"])
    }

    @Test func `Removed and retyped fields stay gone, and a renamed tag stays on`() throws {
        var shop = Shop()
        shop.set(1, tags: ["plain", "vip"], ["city": "12", "seats": "3"])
        let before = shop.schema
        shop.edit {
            $0.fields = [CustomerField(key: "city", label: "City", kind: .number)]
            $0.tags.removeFirst()
            $0.tags[0].name = "gold"
            $0.tags.append(CustomerTag(name: "vip"))
        }
        #expect(shop.shown(1) == ["gold"])
        shop.edit {
            $0.fields = before.fields
            $0.tags.append(before.tags[0])
        }
        #expect(shop.shown(1) == ["gold"])
        try shop.check()
    }

    @Test func `The first routing tag applies, unless a link has its own rule`() throws {
        var shop = Shop()
        shop.set(1, tags: ["partner", "plain", "vip"])
        shop.set(2, tags: ["partner"])
        shop.set(3, tags: ["vip"])
        let (pooled, preferring) = (shop.write(1), shop.write(2))
        #expect(shop.world.owner(pooled) == shop.wei && shop.world.owner(preferring) == shop.bo)
        #expect(shop.world.decision(pooled).customerTag.flatMap(shop.world.state.name) == "vip")
        #expect(
            shop.world.history(pooled).allSatisfy { $0.withoutWords.decision?.customerTag == nil })
        let prefer = MemberRule(agents: [shop.ana])
        let link = shop.world.link(shop.project, "ad") { $0.prefer = prefer }
        let linked = shop.write(3, start: shop.world.click(link))
        #expect(shop.world.owner(linked) == shop.ana)
        #expect(shop.world.decision(linked).customerTag == nil)
        try shop.check()
    }

    @Test func `A waiting or reopened session follows the customer's current tags`() throws {
        var shop = Shop { $0.reopenMilliseconds = Self.day }
        shop.world.done(.setAway(shop.wei, true))
        shop.set(1, tags: ["vip"])
        let id = shop.write(1)
        #expect(shop.world.owner(id) == nil)
        shop.set(1, tags: [])
        #expect(shop.world.owner(id) == shop.ana)
        shop.complete(id)
        shop.set(1, tags: ["vip"])
        shop.world.done(.setAway(shop.wei, false))
        #expect(shop.write(1) == id && shop.world.owner(id) == shop.wei)
        try shop.check()
    }

    @Test func `The previous agent is preferred, but is not waited for and yields to a tag`() throws
    {
        var shop = Shop { $0.preferPreviousAgent = true }
        shop.complete(shop.write(1))
        var id = shop.write(1)
        #expect(shop.world.owner(id) == shop.ana && shop.world.decision(id).way == .previousAgent)
        shop.complete(id)
        shop.set(1, tags: ["partner"])
        id = shop.write(1)
        #expect(shop.world.owner(id) == shop.bo && shop.world.decision(id).way == .mode)
        shop.complete(id)
        shop.set(1, tags: [])
        shop.world.done(.setAway(shop.bo, true))
        id = shop.write(1)
        #expect(shop.world.owner(id) == shop.wei)
        try shop.check()
    }

    @Test func `The journal keeps the tags of old sessions, and no text`() throws {
        var shop = Shop()
        shop.set(1, tags: ["partner"], ["city": "Trondheim"])
        shop.world.pass(milliseconds: 3 * Self.day)
        var writer = ByteWriter()
        shop.command(1, tags: ["vip"], ["city": "Trondheim"]).forJournal.encode(into: &writer)
        let bytes = try Tape.rows(of: shop.world).flatMap(\.1) + writer.bytes
        for word in ["Trondheim", "partner", "city"] { #expect(!bytes.contains(Array(word.utf8))) }
        #expect(try Tape(after: shop.world).base.profile(of: shop.chat(1)).tags == [3])
    }

    @Test func `Updates keep a profile, but not the conversation`() throws {
        var shop = Shop { $0.sessionRetentionMilliseconds = 10 * Self.day }
        let (synced, edited) = (shop.write(1), shop.write(2))
        for id in [synced, edited] { shop.complete(id) }
        shop.world.pass(milliseconds: Self.day / 2)
        shop.set(2, ["city": "Rome"])
        shop.world.pass(milliseconds: 9 * Self.day)
        shop.set(1, ["city": "Oslo"])
        shop.expire(after: Self.day * 3 / 4)
        #expect(shop.world.state.session(synced) == nil && shop.shown(1) == ["Oslo"])
        #expect(shop.world.state.session(edited) != nil && shop.shown(2) == ["Rome"])
        try shop.check()
        shop.expire(after: Self.day)
        #expect(shop.world.state.session(edited) == nil && shop.shown(2).isEmpty)
        shop.expire(after: 10 * Self.day)
        #expect(shop.shown(1).isEmpty && shop.world.state.sessions.count == 0)
        try shop.check()
    }
}
