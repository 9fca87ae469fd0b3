import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What a bot program gets of a customer who is blocked or exceeds `messagesPerMinute`.
@Suite struct ProgramAdmissionTests {
    enum Action: CaseIterable {
        case edit, reaction, move, press, order, inlineQuery, groupPress, blockOfBot
        case groupMessage, checkout, payment, paidMedia

        static let limited: [Action] = [
            .edit, .reaction, .move, .press, .order, .inlineQuery, .groupPress, .blockOfBot,
        ]
    }

    @Test func `Edits, reactions and presses share one limit without a session too`() {
        var shop = Shop(limit: 3)
        let passed = [Action.edit, .reaction, .move, .press].map { shop.passes($0, count: 2) }
        #expect(passed == [2, 1, 0, 0])
    }

    struct Shop {
        var world = World()
        let admin: AgentID
        let project: ProjectID
        let user = TelegramID(1)

        init(level: FeatureLevel = .newest, limit: UInt32 = 0) {
            world.done(.raiseLevel(to: level))
            admin = world.agent("admin", isAdmin: true)
            project = world.project([admin]) {
                $0.botProgram.enabled = true
                $0.messagesPerMinute = limit
            }
        }

        mutating func write() {
            _ = send(.message(world.message(1)), "message", .message, lane: 1)
        }

        /// Returns how many of `count` such updates enter the backlog.
        mutating func passes(_ action: Action, count: Int = 1) -> Int {
            var passed = 0
            for _ in 0..<count where send(action) { passed += 1 }
            return passed
        }

        private mutating func send(_ action: Action) -> Bool {
            var message = world.message(1)
            let other = InboundUpdate.Content.unsupported(kind: "other")
            switch action {
            case .edit: return send(.edit(message), "edited_message", .change, lane: 1)
            case .reaction:
                message.kind = HistoryItem.Edited.reactionKind
                return send(.edit(message), "message_reaction", .change, lane: 1)
            case .move:
                message.kind = "location"
                message.extras.enclosure = .location(Location(latitude: 1, longitude: 2))
                return send(.edit(message), "edited_message", .change, lane: 1)
            case .press:
                return send(.callback(user: user, data: "buy"), "callback_query", .press, lane: 1)
            case .order:
                message.kind = "web_app_data"
                return send(.message(message), "message", .press, lane: 1)
            case .inlineQuery: return send(other, "inline_query", .other, lane: 1 << 60 | 1)
            case .groupPress: return send(other, "callback_query", .other, lane: -5)
            case .blockOfBot: return send(.blocked(user, false), "my_chat_member", .other, lane: 1)
            case .groupMessage: return send(other, "message", .other, lane: -5)
            case .checkout: return send(other, "pre_checkout_query", .payment, lane: 1 << 60 | 1)
            case .payment:
                message.kind = "successful_payment"
                return send(.message(message), "message", .payment, lane: 1)
            case .paidMedia: return send(other, "purchased_paid_media", .payment, lane: 1 << 60 | 1)
            }
        }

        private mutating func send(
            _ content: InboundUpdate.Content, _ kind: Text, _ role: ProgramUpdate.Role, lane: Int64
        ) -> Bool {
            world.updateID += 1
            let inbound = InboundUpdate(
                project: project, updateID: world.updateID, content: content)
            let update = ProgramUpdate(kind: kind, role: role, lane: lane, user: user, fields: [1])
            let before = world.state.program(of: project).backlog.count
            world.done(.program(.update(inbound, asks: nil, update)))
            return world.state.program(of: project).backlog.count > before
        }
    }

    @Test(arguments: [false, true])
    func `Of a blocked customer the program gets only what they have paid`(hasSession: Bool) {
        var shop = Shop()
        if hasSession { shop.write() }
        shop.world.done(.bar(shop.user, of: shop.project, by: shop.admin, true))
        let passed = Action.allCases.filter { shop.passes($0) == 1 }
        #expect(passed == [.payment, .paidMedia])
        shop.world.done(.bar(shop.user, of: shop.project, by: shop.admin, false))
        #expect(shop.passes(.press) == 1)
    }

    @Test(arguments: Action.limited, [false, true])
    func `A limited customer stays within the limit`(action: Action, hasSession: Bool) throws {
        var shop = Shop(limit: 3)
        if hasSession { shop.write() }
        for _ in 0..<2 {
            shop.world.pass(milliseconds: 60_000)
            #expect(shop.passes(action, count: 40) == 3)
        }
        shop.world.state.checkInvariants()
        #expect(try shop.world.rebuilt() == shop.world.state)
    }

    @Test func `Edits and presses share the limit, which spares payments and groups`() {
        var shop = Shop(limit: 3)
        shop.write()
        #expect(shop.passes(.inlineQuery, count: 9) == 3)
        #expect(shop.passes(.edit, count: 2) == 2)
        #expect(shop.passes(.press, count: 9) == 1)
        for action in [Action.groupMessage, .checkout, .payment, .paidMedia] {
            #expect(shop.passes(action, count: 9) == 9)
        }
    }

    @Test func `A crowd does not free a limited customer`() {
        var rates = UpdateRates()
        func admits(_ user: Int64) -> Bool {
            rates.admit(
                "inline_query", from: TelegramID(user), writtenAt: nil,
                now: LogTime(milliseconds: 1), limit: 1)
        }
        #expect([admits(1), admits(1)] == [true, false])
        let crowd = (2...Int64(3 * UpdateRates.limit)).map(admits)
        #expect(!crowd.contains(false) && !admits(1))
    }

    @Test func `Level 4 passes presses and edits as before`() {
        var shop = Shop(level: .fourth, limit: 3)
        shop.write()
        #expect(shop.passes(.edit, count: 9) == 9)
        shop.world.done(.bar(shop.user, of: shop.project, by: shop.admin, true))
        #expect(shop.passes(.press, count: 9) == 9)
    }
}
