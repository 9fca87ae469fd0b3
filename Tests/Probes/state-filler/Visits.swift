import Routing
import Wire

/// Traffic for reports, spread over the past days. Each customer clicks a link and starts the bot.
/// An agent replies within about two minutes, and completes the session within about ten more.
struct Visits {
    /// Log time moves on in steps of this many milliseconds, which a console's lease outlasts.
    private static let step: ClosedRange<Int64> = 10_000...30_000
    /// Old sessions are evicted once in this many steps.
    private static let evictionSteps = 100
    private static let browsers: [Text] = [
        "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/131.0 Safari/537.36",
        "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) Version/18.1 Mobile Safari/604.1",
        "Mozilla/5.0 (X11; Linux x86_64; rv:133.0) Gecko/20100101 Firefox/133.0",
    ]

    private let node: FilledNode
    private let project: ProjectID
    private let links: [LinkID]
    private let renewal: Command
    private let epoch = UInt64.random(in: 1 ... .max)
    private var clicks: UInt64 = 0
    private var stepNumber = 0
    /// Sessions by the step in which they are due.
    private var toAnswer: [Int: [SessionID]] = [:]
    private var toComplete: [Int: [SessionID]] = [:]
    private var toSend: [OutboxID] = []

    /// At the only project, with its members and links.
    init(at node: FilledNode) throws {
        self.node = node
        links = node.routing.links.map(\.id)
        guard let project = node.routing.projects.first, !project.members.isEmpty, !links.isEmpty
        else { throw Missing() }
        self.project = project.id
        let leases = project.members.enumerated().map { number, member in
            Lease(connection: UInt64(number + 1), agent: member.agent, isVisible: true)
        }
        renewal = .renewLeases(node: 1, incarnation: epoch, leases)
    }

    struct Missing: Error, CustomStringConvertible {
        var description: String { "the directory has no project with members and links" }
    }

    /// Adds sessions and as many clicks, evenly up to an hour ago.
    mutating func hold(_ count: Int, days: Int) {
        let length = Int64(days) * 86_400_000
        node.goBack(milliseconds: length + 3_600_000)
        var passed: Int64 = 0
        while clicks < count || !toAnswer.isEmpty || !toComplete.isEmpty {
            let step = Int64.random(in: Self.step)
            node.pass(milliseconds: step)
            passed = min(length, passed + step)
            take(arrivals: Int(Int64(count) * passed / length) - Int(clicks))
            if stepNumber.isMultiple(of: Self.evictionSteps) { node.evict() }
        }
    }

    private mutating func take(arrivals: Int) {
        stepNumber += 1
        var commands = [renewal]
        let leader = node.routing.epoch
        if !toSend.isEmpty { commands.append(.startSending(toSend, epoch: leader)) }
        commands += toSend.map { .finishSending($0, epoch: leader, .sent(messageID: 2)) }
        for id in toComplete.removeValue(forKey: stepNumber) ?? [] {
            let session = node.routing.session(id)!
            commands.append(.complete(id, by: session.owner!, version: session.version))
        }
        let visitors = (0..<arrivals).map { _ in click() }
        if arrivals > 0 { commands.append(.clicks(visitors)) }
        let answered = toAnswer.removeValue(forKey: stepNumber) ?? []
        commands += answered.map { .reply($0, by: node.routing.session($0)!.owner!, text: "Hello") }
        let first = Int64(node.routing.sessionCount) * 3 + 1
        commands += visitors.enumerated().map { start($1, update: first + Int64($0)) }
        let ids = node.run(commands)
        toSend = ids.dropLast(arrivals).suffix(answered.count).map { OutboxID($0) }
        for id in answered { toComplete[stepNumber + .random(in: 1...30), default: []].append(id) }
        for id in ids.suffix(arrivals) {
            toAnswer[stepNumber + .random(in: 1...6), default: []].append(SessionID(id))
        }
    }

    private mutating func click() -> Click {
        clicks += 1
        return Click(
            key: ClickKey(epoch: epoch, sequence: clicks), link: links.randomElement()!,
            at: node.time.adding(milliseconds: -.random(in: 0..<Self.step.lowerBound)), node: 1,
            flag: .human, address: Text("203.0.113.\(clicks % 250)"),
            userAgent: Self.browsers.randomElement()!, language: "en",
            query: Text("utm_source=source\(clicks % 5)"), fingerprint: .random(in: 1 ... .max))
    }

    private func start(_ click: Click, update: Int64) -> Command {
        let message = InboundMessage(
            user: TelegramID(Conversations.firstUser + update), name: "Customer", username: "",
            language: "en", messageID: 1, text: "/start",
            start: .click(link: click.link, key: click.key, clickedAt: click.at, project: project))
        return .update(
            InboundUpdate(project: project, updateID: update, content: .message(message)))
    }
}
