import Foundation
import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// The list of customers in reports.db: filters, words, paging and removal.
@Suite struct CustomerListTests {
    private final class Shop {
        var world = World.newest
        let files: IndexedWorld
        let project: ProjectID
        let manager: AgentID

        init() throws {
            files = try IndexedWorld()
            manager = world.agent("chief", isAdmin: true)
            project = world.project([])
            let fields = [
                CustomerField(key: "note", label: "Note", kind: .text),
                CustomerField(key: "seats", label: "Seats", kind: .number),
                CustomerField(key: "since", label: "Since", kind: .date),
                CustomerField(key: "plan", label: "Plan", kind: .choice, choices: ["Free", "Pro"]),
                CustomerField(key: "trial", label: "Trial", kind: .boolean),
            ]
            let tags = [CustomerTag(name: "VIP"), CustomerTag(name: "Late payer")]
            changeSchema { $0 = CustomerSchema(fields: fields, tags: tags) }
        }

        var schema: CustomerSchema { world.state.customerSchema(of: project) }

        func changeSchema(_ change: (inout CustomerSchema) -> Void) {
            var schema = schema
            change(&schema)
            world.done(.profile(.setSchema(project, by: nil, schema)))
        }

        func set(_ user: Int64, tags: [Text] = [], _ values: [Text: Text] = [:]) {
            var change = ProfileChange()
            change.addTags = tags.map { schema.tag($0)!.number }
            change.values = values.map { .init(field: schema.field($0)!.number, text: $1) }
            let chat = Chat(project: project, user: TelegramID(user))
            world.done(.profile(.change(chat, by: manager, change)))
        }

        func query(
            _ text: Text = "", _ change: (inout CustomerFilter) -> Void = { _ in }
        ) throws -> CustomerQuery {
            var wanted = CustomerFilter()
            change(&wanted)
            let (filter, mismatch) = world.state.resolve(wanted, in: project)
            #expect(mismatch == nil)
            try files.write(world)
            try files.catchUp()
            return CustomerQuery(of: project, schema, filter: filter, text: text, at: world.time)
        }

        func users(
            _ text: Text = "", _ change: (inout CustomerFilter) -> Void = { _ in }
        ) throws -> [Int64] {
            let query = try query(text, change)
            let found = try query.records(in: files.store, .id(), limit: 100).map(\.user.rawValue)
            #expect(try query.count(in: files.store) == Int64(found.count))
            return found
        }

        func users(
            _ key: Text, _ comparison: CustomerFilter.Comparison, _ value: Text = ""
        ) throws -> [Int64] {
            try users { $0.fields = [.init(key, comparison, value)] }
        }
    }

    @Test func `Fields are compared by their types`() throws {
        let shop = try Shop()
        shop.set(1, ["seats": "9", "since": "2025-12-31", "note": "Москва, C++", "plan": "Pro"])
        shop.set(2, ["seats": "10", "since": "2026-01-01", "note": "it's [a]*", "trial": "false"])
        shop.set(3, ["seats": "-0.5", "plan": "Free", "note": "c"])
        shop.world.write(shop.project, user: 4)
        #expect(try shop.users("seats", .atLeast, "9.5") == [2])
        #expect(try shop.users("seats", .atMost, "9") == [1, 3])
        #expect(try shop.users("seats", .equals, "010.0") == [2])
        #expect(try shop.users("since", .atLeast, "2026-01-01") == [2])
        #expect(try shop.users("note", .contains, "мОСК") == [1])
        #expect(try shop.users("note", .contains, "c++") == [1])
        #expect(try shop.users("note", .contains, "'s [A]*") == [2])
        #expect(try shop.users("note", .contains, "?") == [])
        #expect(try shop.users("trial", .equals, "false") == [2])
        #expect(try shop.users("plan", .differs, "Pro") == [2, 3, 4])
        #expect(try shop.users("plan", .isSet) == [1, 3])
        shop.changeSchema { $0.fields[3].choices = ["Pro"] }
        #expect(try shop.users("plan", .isNotSet) == [2, 3, 4])
    }

    @Test func `Outcomes select customers over all their sessions, until voided or erased`() throws
    {
        let shop = try Shop()
        func setTypes(_ kinds: KeyValuePairs<Text, OutcomeType.Kind>) {
            let types = kinds.map { OutcomeType(key: $0, name: $0, kind: $1) }
            shop.world.done(.outcomes(.setTypes(shop.project, by: nil, OutcomeTypes(types))))
        }
        func record(_ key: Text, _ user: Int64) -> (SessionID, OutcomeID) {
            let session = shop.world.write(shop.project, user: user)
            let id = shop.world.done(
                .outcomes(.record(session, by: shop.manager, OutcomeEntry(key))))
            return (session, OutcomeID(id))
        }
        setTypes(["lead": .lead, "sale": .sale])
        let (first, sale) = record("sale", 1)
        _ = [record("lead", 2), record("sale", 3)]
        shop.world.write(shop.project, user: 4)
        shop.world.done(.complete(first, by: shop.manager, version: shop.world.version(first)))
        shop.world.pass(milliseconds: 2 * 86_400_000)
        #expect(shop.world.write(shop.project, user: 1) != first)
        #expect(try shop.users { $0.outcomes = ["sale"] } == [1, 3])
        #expect(try shop.users { $0.outcomes = ["sale", "lead"] } == [1, 2, 3])

        var change = OutcomeChange()
        change.isVoided = true
        shop.world.done(.outcomes(.correct(sale, in: first, by: shop.manager, change)))
        #expect(try shop.users { $0.outcomes = ["sale"] } == [3])
        shop.world.done(.erasure(.eraseCustomer(TelegramID(3), of: shop.project, by: shop.manager)))
        shop.world.write(shop.project, user: 3)
        #expect(try shop.users { $0.outcomes = ["sale"] } == [])

        setTypes(["lead": .sale])
        #expect(try shop.users { $0.outcomes = ["lead"] } == [2], "a new kind keeps the customers")
        var filter = CustomerFilter()
        filter.outcomes = ["lead", "sale"]
        #expect(shop.world.state.resolve(filter, in: shop.project).mismatch == .outcome(1))
    }

    @Test func `Tags, language, link and activity narrow the list together`() throws {
        let shop = try Shop()
        let link = shop.world.link(shop.project, "ad")
        shop.world.write(shop.project, user: 1, start: shop.world.click(link), language: "pt-BR")
        shop.world.pass(milliseconds: 3 * 86_400_000)
        shop.world.write(shop.project, user: 2, language: "pt")
        shop.world.write(shop.project, user: 3, language: "pta")
        shop.world.write(shop.world.project([]), user: 5)
        shop.set(1, tags: ["VIP", "Late payer"])
        shop.set(2, tags: ["VIP"])
        shop.set(4, tags: ["Late payer"])
        #expect(try shop.users() == [1, 2, 3, 4])
        #expect(try shop.users { $0.tags = [.init("VIP"), .init("Late payer")] } == [1])
        #expect(try shop.users { $0.withoutTags = [.init("Late payer")] } == [2, 3])
        #expect(try shop.users { $0.language = "pt" } == [1, 2])
        #expect(try shop.users { $0.link = link } == [1])
        #expect(try shop.users { $0.activeWithinDays = 2 } == [2, 3])
        #expect(try shop.users { ($0.inactiveForDays, $0.tags) = (2, [.init("VIP")]) } == [1])
    }

    @Test func `Words are found in any spelling, and only in what the schema still has`() throws {
        let shop = try Shop()
        shop.world.write(shop.project, user: 1)
        shop.set(1, tags: ["Late payer"], ["note": "Müller, +49 (30) 123-4567", "trial": "true"])
        shop.set(2, ["note": "北京朝阳区 anna@example.com", "plan": "Pro"])
        for text: Text in ["MULL", "mueller", "030 1234567", "pay", "customer late"] {
            #expect(try shop.users(text) == [1], "\(text)")
        }
        for text: Text in ["朝阳", "区", "anna@example", "pro"] {
            #expect(try shop.users(text) == [2], "\(text)")
        }
        for text: Text in ["ller", "true", "late pro", "北阳", "?!", "m"] {
            #expect(try shop.users(text) == [], "\(text)")
        }
        func byProfile(_ text: Text) throws -> Int {
            try shop.query(text).sessionsByProfile(
                in: shop.files.store, before: SessionID(.max), limit: 9
            ) { _ in true }.count
        }
        #expect(try [byProfile("customer"), byProfile("customer late")] == [0, 1])
        shop.changeSchema {
            $0.tags[1].name = "Debtor"
            $0.fields[3].choices = ["Free"]
            $0.fields.removeFirst()
        }
        #expect(
            try ["debt", "pay", "mull", "pro"].map { try shop.users($0) } == [[1], [], [], []])
    }

    @Test func `Pages have each customer once`() throws {
        let shop = try Shop()
        for user in Int64(1)...7 {
            shop.world.write(shop.project, user: user)
            if user % 3 == 0 { shop.world.pass(milliseconds: 1000) }
        }
        shop.world.pass(milliseconds: 1000)
        _ = try shop.query()
        shop.world.write(shop.project, user: 2)
        let query = try shop.query()
        func pages(_ start: CustomerQuery.Order) throws -> [Int64] {
            let page = try query.records(in: shop.files.store, start, limit: 2)
            guard let last = page.last else { return [] }
            return try page.map(\.user.rawValue) + pages(start.continued(after: last))
        }
        #expect(try pages(.activity()) == [2, 7, 6, 5, 4, 3, 1])
        #expect(try pages(.id()) == Array(1...7))
    }

    @Test func `A customer has one row through new sessions, eviction and a rebuild`() throws {
        let shop = try Shop()
        shop.set(1, tags: ["VIP"], ["note": "first"])
        shop.set(2, tags: ["VIP"])
        #expect(try shop.users("first") == [1])
        let session = shop.world.write(shop.project, user: 1)
        shop.set(1, ["note": "second"])
        let holder = shop.world.state.latestSession(project: shop.project, user: TelegramID(2))!
        shop.world.done(.eviction(.evict([holder])))
        #expect(shop.world.state.isEvicted(holder))
        let before = try shop.query().records(in: shop.files.store, .id(), limit: 9)
        #expect(before.map(\.session) == [session, holder])
        #expect(try shop.users("first") == [])
        shop.files.restart()
        try FileManager.default.removeItem(atPath: shop.files.path)
        #expect(try shop.query().records(in: shop.files.store, .id(), limit: 9) == before)
        #expect(try shop.users { $0.tags = [.init("VIP")] } == [1, 2])
    }

    @Test(arguments: [true, false])
    func `Erasure and retention leave no byte in the file`(erases: Bool) throws {
        let shop = try Shop()
        func isInFile() -> Bool {
            shop.files.restart()
            let bytes = FileManager.default.contents(atPath: shop.files.path)!
            return bytes.firstRange(of: Data("zanzibar".utf8)) != nil
        }
        shop.set(1, ["note": "Zanzibar"])
        shop.world.write(shop.project, user: 2)
        #expect(try shop.users() == [1, 2])
        try shop.files.store.emptyWAL()
        #expect(isInFile())
        if erases {
            shop.world.done(
                .erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.manager)))
        } else {
            shop.world.change(shop.project) { $0.sessionRetentionMilliseconds = 1000 }
            shop.world.pass(milliseconds: 2000)
            #expect(try shop.files.fold(&shop.world, in: shop.project) == 1)
        }
        #expect(try shop.users() == [2])
        try shop.files.store.emptyWAL()
        #expect(!isInFile())
    }
}
