import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The values of removed fields, choices and tags are deleted.
@Suite struct RemovedValuesTests {
    private struct Shop {
        var world = World()
        let admin: AgentID
        let project: ProjectID

        init(level: FeatureLevel = .newest) {
            world.done(.raiseLevel(to: level))
            admin = world.agent("admin", isAdmin: true)
            project = world.project([admin])
            edit {
                $0.fields = [
                    CustomerField(key: "passport", label: "Passport", kind: .text),
                    CustomerField(key: "plan", label: "Plan", kind: .choice, choices: ["a", "b"]),
                ]
                $0.tags = [CustomerTag(name: "vip"), CustomerTag(name: "debtor")]
            }
        }

        mutating func edit(_ change: (inout CustomerSchema) -> Void) {
            var schema = world.state.customerSchema(of: project)
            change(&schema)
            world.done(.profile(.setSchema(project, by: nil, schema)))
        }

        /// Sets both fields and both tags.
        func filling(_ user: Int64, plan: Text = "a") -> Command {
            var change = ProfileChange()
            change.addTags = [1, 2]
            change.values = [.init(field: 1, text: "X123"), .init(field: 2, text: plan)]
            return .profile(
                .change(Chat(project: project, user: TelegramID(user)), by: nil, change))
        }

        func keeps(_ command: Command) -> Bool {
            command.customerTraces.allSatisfy {
                world.state.keeps($0, of: world.index, at: world.time)
            }
        }
    }

    @Test func `A purge deletes what was removed, and does not count as a change`() throws {
        var shop = Shop()
        let ids = [shop.filling(1), shop.filling(2, plan: "b")].map {
            SessionID(shop.world.done($0))
        }
        let before = shop.world.state.session(ids[0])!.profile
        #expect(shop.world.done(.profile(.purge(ids))) == 0)
        shop.edit {
            $0.fields[0].kind = .number
            $0.fields[1].choices = ["a"]
            $0.tags.removeLast()
        }
        #expect(shop.world.done(.profile(.purge(ids + [SessionID(999)]))) == 2)
        let after = ids.map { shop.world.state.session($0)!.profile }
        #expect(after.map(\.tags) == [[1], [1]])
        #expect(after.map { $0.values.map(\.text.string) } == [["a"], []])
        #expect(after[0].changedAt == before.changedAt && after[0].revision == before.revision)
        shop.edit { $0 = CustomerSchema() }
        #expect(shop.world.done(.profile(.purge(ids))) == 2)
        #expect(!shop.world.state.session(ids[0])!.hasProfile)
        shop.world.state.checkInvariants()
        #expect(try shop.world.rebuilt() == shop.world.state)
    }

    @Test func `A purge needs level 5 and the evicted sessions`() {
        var shop = Shop(level: .fourth)
        let id = SessionID(shop.world.done(shop.filling(1)))
        shop.edit { $0.fields.removeFirst() }
        let purge = Command.profile(.purge([id]))
        #expect(shop.world.apply(purge) == .refused(.needsLevel(.fifth)))
        shop.world.done(.raiseLevel(to: .fifth))
        shop.world.done(.eviction(.evict([id])))
        #expect(shop.world.state.evictedSessions(neededBy: purge) == [id])
    }

    @Test(arguments: 0..<3)
    func `Log entries with a removed value expire`(removal: Int) {
        var shop = Shop()
        let change = shop.filling(1)
        let id = SessionID(shop.world.done(change))
        let rows = EvictedSession(id, row: shop.world.state.sessions.row(of: id)!, tags: nil)
        let entries = [change, .eviction(.restore([rows], readAt: 0))]
        shop.edit { $0.fields[1].choices = ["a"] }
        #expect(entries.map(shop.keeps) == [true, true])
        shop.edit {
            if removal == 0 { $0.fields.removeFirst() }
            if removal == 1 { $0.fields[1].choices = ["c"] }
            if removal == 2 { $0.tags.removeFirst() }
        }
        #expect(entries.map(shop.keeps) == [false, false])
    }
}
