import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// An online agent, in a project with `Menu.shop`. Customer 7 writes.
struct MenuShop {
    var world: World
    /// The last ID that Telegram has given to a message of either side.
    var messageID: Int64 = 0
    let ana: AgentID
    let project: ProjectID
    let pool: PoolID

    init(in start: World = .newest, _ change: (inout Menu) -> Void = { _ in }) {
        world = start
        ana = world.agent("ana")
        project = world.project([ana]) { $0.botUsername = "shop_bot" }
        pool = world.pool(project, "Sales", MemberRule(agents: [ana]))
        var book = DeskBook()
        (book.welcome, book.privacyNotice, book.tags) = ("Welcome", "Privacy", ["vip"])
        world.done(.setDeskBook(project, by: nil, book))
        let fields = [
            CustomerField(key: "order", label: "Order", kind: .number),
            CustomerField(key: "contact", label: "Contact", kind: .text),
        ]
        world.done(.profile(.setSchema(project, by: nil, CustomerSchema(fields: fields))))
        world.done(.beginEpoch(1))
        world.show(ana)
        publish(change)
    }

    var chat: Chat { Chat(project: project, user: TelegramID(7)) }
    var session: Session {
        world.state.session(world.state.latestSession(project: project, user: chat.user)!)!
    }
    var items: [HistoryItem.What] { world.history(session.id).map(\.what) }
    var visits: [MenuVisit] {
        items.compactMap { if case .menu(let v) = $0 { v } else { nil } }
    }
    var step: Text? { session.menuPlace == nil ? nil : visits.last?.step }
    var sent: [HistoryItem.Outbound] {
        items.compactMap { if case .outbound(let message) = $0 { message } else { nil } }
    }
    var buttons: [BotMessage.Button] { sent.last?.keyboard?.buttons.flatMap { $0 } ?? [] }
    var causes: [HandoverCause] {
        items.compactMap { if case .handover(let h) = $0 { h.cause } else { nil } }
    }
    var answers: [Text] { session.profile.values.map(\.text) }

    mutating func publish(_ change: (inout Menu) -> Void = { _ in }) {
        var menu = Menu.shop(pool: pool)
        change(&menu)
        world.done(.menu(.saveDraft(project, by: nil, menu)))
        world.done(.menu(.publish(project, by: nil)))
    }

    /// Closes the project for the next 1,000 seconds.
    mutating func close() {
        let hours = Hours(zone: "UTC", week: [.init(day: 1, from: 540, to: 1020)], outside: .hold)
        world.change(project) { $0.hours = hours }
        let opens = world.time.adding(milliseconds: 1_000_000)
        let span = OpenTimes.Span(from: opens, to: opens.adding(milliseconds: 1000))
        world.done(.resolveHours(project, hours, OpenTimes(spans: [span], end: span.to)))
    }

    /// The customer writes after they have received what is queued.
    mutating func write(
        _ text: Text = "/start", user: Int64 = 7,
        _ change: (inout InboundMessage) -> Void = { _ in }
    ) {
        deliver()
        writeAtOnce(text, user: user, change)
    }

    mutating func writeAtOnce(
        _ text: Text, user: Int64 = 7, _ change: (inout InboundMessage) -> Void = { _ in }
    ) {
        var message = world.message(user, text, start: text == "/start" ? .plain : nil)
        messageID += 1
        message.messageID = messageID
        change(&message)
        receive(.message(message))
    }

    mutating func edit(_ id: Int64, to text: Text) {
        var message = world.message(7, text)
        message.messageID = id
        receive(.edit(message))
    }

    /// The customer replies to the message that has this button.
    mutating func reply(_ text: Text, toMessageWith button: Text) {
        var message = world.message(7, text)
        messageID += 1
        message.messageID = messageID
        receive(.message(message), repliedButton: button)
    }

    private mutating func receive(_ content: InboundUpdate.Content, repliedButton: Text? = nil) {
        world.updateID += 1
        var update = InboundUpdate(project: project, updateID: world.updateID, content: content)
        update.repliedButton = repliedButton
        update.reading = world.state.menuReading(of: update)
        world.done(.update(update))
    }

    func data(_ label: Text) -> Text { buttons.first { $0.text == label }!.data }

    mutating func tap(_ labels: Text...) {
        for label in labels { #expect(press(data(label)) == .accepted) }
    }

    mutating func press(_ data: Text, user: Int64 = 7) -> PressResult? {
        let outcome = world.update(project, .callback(user: TelegramID(user), data: data))
        return if case .done(let id) = outcome { PressResult(rawValue: id) } else { nil }
    }

    /// Sends everything that is queued, and gives the last message this result.
    mutating func deliver(_ result: DeliveryResult? = nil) {
        while let id = world.due().first {
            let isLast = world.state.outbox(of: chat).count == 1
            world.done(.startSending([id], epoch: 1))
            messageID += 1
            let sent = DeliveryResult.sent(messageID: messageID)
            world.done(.finishSending(id, epoch: 1, isLast ? result ?? sent : sent))
        }
    }
}

extension World {
    /// A world with the rules of release 0.3.0.
    static var level4: World {
        var world = World()
        world.done(.raiseLevel(to: .fourth))
        return world
    }
}
