import Raft
import Routing
import Wire

/// The demo's outcomes, its segment of buyers and a broadcast to them.
final class DemoSales {
    private static let types = OutcomeTypes([
        OutcomeType(key: "lead", name: "Lead", kind: .lead),
        OutcomeType(key: "sale", name: "Sale", kind: .sale),
        OutcomeType(key: "refund", name: "Refund", kind: .refund),
    ])
    /// In cents.
    private static let prices: [Int64] = [1990, 2450, 3900, 4990, 7900, 12_900]
    private static let euroLanguages: [Text] = ["de", "es", "fr"]

    private let node: FilledNode
    private let project: ProjectID
    private let manager: AgentID
    private let segment: SegmentID
    private var random = Generator(seed: 2)
    private var orders = 48_000
    private var buyers: Set<TelegramID> = []
    /// Above the IDs of the conversations' messages and updates.
    private var serial: Int64 = 500_000

    /// Creates the outcome types and the segment.
    init(at node: FilledNode, project: ProjectID, manager: AgentID) {
        (self.node, self.project, self.manager) = (node, project, manager)
        var filter = CustomerFilter()
        filter.outcomes = ["sale"]
        let ids = node.run([
            .outcomes(.setTypes(project, by: manager, Self.types)),
            .segments(.save(nil, in: project, by: manager, name: "Buyers", filter)),
        ])
        segment = SegmentID(ids[1])
    }

    /// Lets a session's agent record a lead, a sale, a sale and its refund, or nothing.
    func conclude(_ session: Session, saleProbability: Double) {
        guard let agent = session.owner else { return }
        var entries: [OutcomeEntry] = []
        if chance(saleProbability) {
            orders += 1
            buyers.insert(session.user)
            let currency = Currency(Self.euroLanguages.contains(session.language) ? "EUR" : "USD")!
            let amount = Money(units: Self.prices.randomElement(using: &random)!, currency)
            entries = (chance(0.07) ? ["sale", "refund"] : ["sale"]).map {
                OutcomeEntry($0, amount: amount, transactionID: Text("order-\(orders)"))
            }
        } else if chance(0.3) {
            entries = [OutcomeEntry("lead")]
        }
        _ = node.run(entries.map { .outcomes(.record(session.id, by: agent, $0)) })
    }

    /// Sends an offer to the buyers so far. Returns those who got it and stay subscribed.
    func sendOffer() -> [TelegramID] {
        let id = BroadcastID(run(.broadcast(.save(nil, in: project, by: manager, offer))))
        run(.broadcast(.start(id, by: manager)))
        run(.broadcast(.begin(id, recipients: Int64(buyers.count))))
        var readers: [TelegramID] = []
        for (number, user) in buyers.sorted().enumerated() {
            let next = node.routing.broadcast(id)!.progress.next
            run(.broadcast(.queue(id, from: next, [user])))
            switch number % 25 {
            case 7:
                deliver(
                    to: user,
                    .failed(reason: "bot was blocked by the user", unreachable: .blockedBot)
                )
            case 13: unsubscribe(user, from: deliver(to: user))
            default:
                deliver(to: user)
                readers.append(user)
            }
            node.pass(milliseconds: 40)
        }
        run(.broadcast(.finish(id)))
        return readers
    }

    /// Presses the offer's answer button.
    func askForMore(as user: TelegramID) {
        let id = node.routing.broadcasts(of: project)[0].id
        press(ButtonPress(.broadcast, [id.rawValue, 1]).data, as: user)
    }

    private var offer: BroadcastContent {
        var content = BroadcastContent(
            name: "Thank-you offer", segment: segment,
            text: Localized(
                "Thank you for your order, {customer|friend}! This week you get 15% off.",
                [Localized.Version("zh", "{customer|您好}，感谢您的惠顾！本周再次下单可享 85 折。")]))
        content.buttons = [
            Menu.Button(
                Localized("Visit the shop", [Localized.Version("zh", "前往商店")]),
                url: "https://shop.example.com/"),
            Menu.Button(Localized("Tell me more", [Localized.Version("zh", "了解详情")])),
        ]
        return content
    }

    /// Settles the message that is queued for a customer, as sent unless there is a `failure`.
    @discardableResult
    private func deliver(to user: TelegramID, _ failure: DeliveryResult? = nil) -> OutboxMessage {
        let message = node.routing.outbox(of: Chat(project: project, user: user))[0]
        let epoch = node.routing.epoch
        serial += 1
        run(.startSending([message.id], epoch: epoch))
        run(.finishSending(message.id, epoch: epoch, failure ?? .sent(messageID: serial)))
        return message
    }

    private func unsubscribe(_ user: TelegramID, from message: OutboxMessage) {
        guard case .inline(let rows) = message.keyboard, let button = rows.last?.first else {
            fatalError("a broadcast has no button to unsubscribe")
        }
        press(button.data, as: user)
        deliver(to: user)
    }

    private func press(_ data: Text, as user: TelegramID) {
        serial += 1
        let press = InboundUpdate.Content.callback(user: user, data: data)
        run(.update(InboundUpdate(project: project, updateID: serial, content: press)))
    }

    @discardableResult private func run(_ command: Command) -> Int64 { node.run([command])[0] }

    private func chance(_ probability: Double) -> Bool {
        Double.random(in: 0..<1, using: &random) < probability
    }
}
