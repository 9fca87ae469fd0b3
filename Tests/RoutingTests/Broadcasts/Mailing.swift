import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A project whose customers 1 to 4 have a completed session each, and a draft for them.
struct Mailing {
    var world = World()
    let ana: AgentID
    let boss: AgentID
    let project: ProjectID
    let segment: SegmentID
    var id = BroadcastID(0)

    init(at level: FeatureLevel = .newest, _ change: (inout ProjectSettings) -> Void = { _ in }) {
        world.done(.raiseLevel(to: level))
        ana = world.agent("ana")
        boss = world.agent("boss", isAdmin: true)
        project = world.project([ana]) {
            ($0.botUsername, $0.reopenMilliseconds) = ("shop_bot", 0)
            change(&$0)
        }
        segment = SegmentID(
            world.done(.segments(.save(nil, in: project, by: nil, name: "All", CustomerFilter()))))
        world.done(.beginEpoch(1))
        for user: Int64 in 1...4 {
            let session = world.write(project, user: user, language: user == 2 ? "zh-hans" : "en")
            world.done(.complete(session, by: boss, version: world.version(session)))
        }
        draft()
    }

    var content: BroadcastContent {
        var content = BroadcastContent(
            name: "Sale", segment: segment, text: Localized("Hi {customer}", [.init("zh", "你好")]))
        content.buttons = [
            .init("Yes"), .init("Orders", step: "orders"), .init("Site", url: "https://a.example"),
        ]
        return content
    }

    var broadcast: Broadcast { world.state.broadcast(id)! }
    var report: BroadcastReport { broadcast.progress.report }
    /// The customers whose messages could be sent now.
    var due: [Int64] { world.due().map { world.state.outbox($0)!.chat.rawValue } }

    func chat(_ user: Int64) -> Chat { Chat(project: project, user: TelegramID(user)) }

    func session(_ user: Int64) -> Session {
        world.state.session(world.state.latestSession(project: project, user: TelegramID(user))!)!
    }

    func items(_ user: Int64) -> [HistoryItem.What] { world.history(session(user).id).map(\.what) }

    /// The last automatic message in a customer's latest session.
    func message(_ user: Int64) -> HistoryItem.Outbound {
        items(user).compactMap { if case .outbound(let message) = $0 { message } else { nil } }
            .last!
    }

    /// The callback data of a button under `message`.
    func button(_ label: Text, _ user: Int64) -> Text {
        message(user).keyboard!.buttons.joined().first { $0.text == label }!.data
    }

    mutating func draft() {
        id = BroadcastID(world.done(.broadcast(.save(nil, in: project, by: nil, content))))
    }

    @discardableResult mutating func apply(_ command: BroadcastCommand) -> Outcome {
        world.apply(.broadcast(command))
    }

    mutating func begin() {
        world.done(.broadcast(.start(id, by: nil)))
        world.done(.broadcast(.begin(id, recipients: 4)))
    }

    @discardableResult mutating func queue(_ users: Int64...) -> Outcome {
        apply(.queue(id, from: broadcast.progress.next, users.map { TelegramID($0) }))
    }

    /// Begins the call for a customer's next message.
    @discardableResult mutating func call(_ user: Int64) -> OutboxID {
        let id = world.due()[due.firstIndex(of: user)!]
        world.done(.startSending([id], epoch: world.state.epoch))
        return id
    }

    mutating func deliver(_ user: Int64, _ result: DeliveryResult = .sent(messageID: 9)) {
        let id = call(user)
        world.done(.finishSending(id, epoch: world.state.epoch, result))
    }

    /// Sends the broadcast to all four customers.
    mutating func send() {
        begin()
        queue(1, 2, 3, 4)
        while let user = due.first { deliver(user) }
        world.done(.broadcast(.finish(id)))
    }

    @discardableResult mutating func press(_ data: Text, _ user: Int64) -> PressResult? {
        world.updateID += 1
        let update = InboundUpdate(
            project: project, updateID: world.updateID,
            content: .callback(user: TelegramID(user), data: data))
        let hasProgram = world.state.hasProgram(project)
        return PressResult(
            rawValue: world.done(
                hasProgram ? .program(.update(update, asks: nil, nil)) : .update(update)))
    }

    /// Lets retention delete every session.
    mutating func expireAll() {
        world.change(project) { $0.sessionRetentionMilliseconds = 1000 }
        world.pass(milliseconds: 2000)
        let expired = world.state.expiredSessions(in: project, at: world.time).sessions
        world.done(.retention(.expireSessions(expired, at: world.time)))
    }

    func checkRestart() throws {
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }
}
