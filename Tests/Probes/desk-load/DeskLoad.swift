import HTTP
import Transport
import Wire

/// Runs a plan on one event loop: opens the consoles, then starts the conversations on schedule.
final class DeskLoad {
    /// Bounds of the load.
    enum Limits {
        /// Telegram's default `max_connections`.
        static let webhookConnections = 40
        /// Connections to each node for clicks and API calls.
        static let browserConnections = 128
        static let consolesOpening = 32
        /// Consoles that have not opened by then count as disconnected.
        static let opening: Duration = .seconds(20)
        /// Lets the last consoles' presence be committed before the first customer arrives.
        static let settling: Duration = .seconds(1)
        static let retry: Duration = .seconds(1)
        /// The event loop's timers fire up to this many nanoseconds after their time.
        static let timerResolution: Int64 = 1_000_000
    }

    let plan: Plan
    let loop: EventLoop
    let tls: TLSClientContext
    let addresses: [SocketAddress]
    /// By node.
    let browsers: [ClientPool]
    /// By bot.
    let webhooks: [ClientPool]
    /// The number of managers' consoles.
    private(set) var managers = 0
    private let botAPI: BotAPI
    private var consoles: [Console] = []
    private var conversations: [Conversation] = []
    private var updateIDs: [Int]
    private var startedAt: Int64 = 0
    private var lateness: [(due: Int64, late: Int64)] = []
    private var broadcast = BroadcastTally()
    private var errors: [String: Int] = [:]

    init(plan: Plan) throws {
        let loop = try EventLoop()
        let tls = try TLSClientContext(extraCAFile: plan.caFile, trustsSystemStore: false)
        let addresses = try plan.nodes.map { node in
            guard let address = SocketAddress(node) else {
                throw LoadError(description: "invalid node address \(node)")
            }
            return address
        }
        (self.plan, self.loop, self.tls, self.addresses) = (plan, loop, tls, addresses)
        browsers = addresses.map { ClientPool(loop: loop, address: $0, tls: tls) }
        webhooks = plan.bots.map { ClientPool(loop: loop, address: addresses[$0.node], tls: tls) }
        updateIDs = plan.bots.map { _ in plan.idOffset ?? 0 }
        botAPI = try BotAPI(loop: loop, plan: plan)
    }

    /// Runs until the plan's end. `onStart` is called at the plan's time 0.
    func run(onStart: @escaping () -> Void) -> Results {
        botAPI.onMessage = { [unowned self] chat, text, time in
            let conversation = conversation(
                Int(chat - Conversation.firstUser) - (plan.idOffset ?? 0))
            conversation?.delivered(text, at: time)
            broadcast.count(conversation == nil ? chat : nil, at: Double(time - startedAt) / 1e9)
        }
        for console in plan.consoles {
            consoles.append(
                Console(console, manager: console.isManager ? managers : nil, load: self))
            if console.isManager { managers += 1 }
        }
        var unopened = consoles[...]
        var remaining = consoles.count
        var openingFrom = EventLoop.clock()
        let starting = loop.timer { [self] in
            unopened = []
            start()
            onStart()
        }
        var openedAt: Int64?
        func openNext() {
            unopened.popFirst()?.open { [self] failure in
                if let failure { countError("a console failed to connect: \(failure)") }
                remaining -= 1
                guard remaining == 0, starting.isPending else { return openNext() }
                openedAt = loop.now
                starting.reschedule(after: Limits.settling)
            }
        }
        var pools = browsers.count + webhooks.count
        func poolOpened() {
            pools -= 1
            guard pools == 0 else { return }
            openingFrom = EventLoop.clock()
            starting.reschedule(after: Limits.opening)
            for _ in 0..<Limits.consolesOpening { openNext() }
        }
        for pool in browsers { pool.open(Limits.browserConnections, completion: poolOpened) }
        for pool in webhooks { pool.open(Limits.webhookConnections, completion: poolOpened) }
        loop.run()
        return Results(
            windows: plan.windows.map {
                let range = startedAt + nanoseconds($0.start)..<startedAt + nanoseconds($0.end)
                return Results.Window(range, conversations, lateness: lateness, end: loop.now)
            }, conversations: conversations, consoles: consoles, throttled: botAPI.throttled,
            openingSeconds: Double((openedAt ?? startedAt) - openingFrom) / 1e9, errors: errors,
            broadcast: broadcast)
    }

    private func start() {
        startedAt = EventLoop.clock()
        for stream in plan.streams {
            for index in 0..<stream.count {
                // The jitter keeps arrivals from locking step with the nodes' timers.
                let offset = stream.start + (Double(index) + .random(in: 0..<1)) / stream.rate
                conversations.append(
                    Conversation(
                        number: conversations.count, bot: index % stream.bots,
                        clickAt: startedAt + nanoseconds(offset), rounds: stream.rounds, load: self)
                )
            }
        }
        loop.timer { [self] in loop.stop() }.reschedule(at: startedAt + nanoseconds(plan.end))
    }

    /// Runs a step at its scheduled time, or at once if that has passed. The step receives the time
    /// from which its latency counts. Timers are set early by their resolution, which would
    /// otherwise be added to every latency; a step that runs early counts from when it ran.
    func at(_ due: Int64, _ step: @escaping (Int64) -> Void) {
        guard due > loop.now else { return step(due) }
        loop.timer { [self] in
            let now = EventLoop.clock()
            lateness.append((due, max(0, now - due)))
            step(min(due, now))
        }.reschedule(at: due - Limits.timerResolution)
    }

    /// Sends a request and counts every failure. Retries after a server error or a lost connection.
    func send(
        _ request: HTTPRequest, over pool: ClientPool, completion: @escaping (HTTPResponse) -> Void
    ) {
        pool.send(request) { [self] response in
            if let response, response.status < 400 { return completion(response) }
            let path = request.pathString.filter { !$0.isNumber }
            countError("\(path): \(response.map { "status \($0.status)" } ?? "connection lost")")
            guard response?.status ?? 500 >= 500 else { return }
            loop.schedule(after: Limits.retry) { [self] in
                send(request, over: pool, completion: completion)
            }
        }
    }

    func countError(_ description: String) { errors[description, default: 0] += 1 }

    func conversation(_ number: Int) -> Conversation? {
        conversations.indices.contains(number) ? conversations[number] : nil
    }

    func nextUpdateID(bot: Int) -> Int {
        updateIDs[bot] += 1
        return updateIDs[bot]
    }
}
