import Routing
import Transport
import Wire

/// Decides which messages the leader sends next. Loop's thread only.
///
/// Each bot is examined on its own, and only after its messages changed, one of its calls ended or
/// its timer fired. A message is chosen only when the rate limit and the connection pool have room
/// for it, so a backlog stays `queued`: replies can overtake it, and a failover leaves it intact.
final class DeliveryScheduler {
    /// Bounds of the schedule; the rates are in `SendingPace`.
    enum Limits {
        /// Concurrent calls of one bot: enough for the full rate when each takes 1.2 seconds.
        static let callsPerBot = 32
        /// After this many messages of agents, one automatic message goes first.
        static let agentRun = 19
        /// With this many messages of a bot pending, automatic ones leave room in its rate limit.
        /// They would otherwise take every place as it becomes free, and each reply would wait.
        static let flood = 16
        /// The longest pause for a bot with queued messages, in nanoseconds. It covers changes that
        /// name no bot, such as a withdrawn message or a file's node that is back.
        static let recheck: Int64 = 1_000_000_000
        /// A message whose chat has to wait longer is postponed in the replicated outbox,
        /// where its agent and the next leader see it. In nanoseconds.
        static let unexplainedPause: Int64 = 2_000_000_000
        /// Every other trial of a limited bot is the newest of this many messages. Many limited
        /// chats would otherwise hold up each later reply for all their pauses.
        static let trialCandidates = 1_000
        /// The longest rate limit that a new leader continues, in milliseconds.
        static let longestLimit: Int64 = 86_400_000
    }
    /// The result of one pass.
    struct Plan {
        /// Queued messages for which `startSending` is to be committed.
        var start: [OutboxMessage] = []
        /// Messages whose `startSending` was committed after its request had timed out.
        var resume: [OutboxMessage] = []
        /// Messages for which `SendingCommand.postpone` is to be committed, by the end of the wait.
        var postpone: [LogTime: [OutboxID]] = [:]
    }

    /// The epoch and the times of one pass, and what it postpones.
    private final class Pass {
        let epoch: UInt64
        let now: Int64
        let time: LogTime
        var postpone: [LogTime: [OutboxID]] = [:]

        init(_ node: any BotContext, epoch: UInt64) {
            (self.epoch, now, time) = (epoch, node.loop.now, node.logTime)
        }
    }

    var pace = SendingPace()
    var chats = ConnectedChatPace()
    /// Messages whose postponement is not committed yet.
    private var postponing: Set<OutboxID> = []
    /// Messages that were chosen and whose result is not committed yet. A file leaves the set when
    /// its node takes over.
    private(set) var underWay: Set<OutboxID> = []
    private(set) lazy var broadcasts = BroadcastLane(node: node)
    private(set) lazy var outages = Outages(node: node, client: client) { [weak self] in
        self?.wake($0)
    }
    private unowned let node: any BotContext
    private let client: BotClient
    private let files: StoredFileSender
    private let onDue: () -> Void
    private let turns: FileTurns
    private var connections: ConnectionShares<ProjectID>
    private var due: Set<ProjectID> = []
    /// Messages that have changed since the last pass.
    private var changes: Set<OutboxID> = []
    private var timers: [ProjectID: (timer: LoopTimer, at: Int64)] = [:]
    /// Messages that are `sending` although no call was made for them.
    private var unclaimed: [ProjectID: Set<OutboxID>] = [:]
    /// How many agents' messages each bot has sent since automatic messages last had a turn.
    private var agentRuns: [ProjectID: Int] = [:]
    private var office: UInt64?

    /// `onDue` asks for a call of `plan`.
    init(
        node: any BotContext, client: BotClient, files: StoredFileSender,
        onDue: @escaping () -> Void
    ) {
        (self.node, self.client, self.files, self.onDue) = (node, client, files, onDue)
        connections = ConnectionShares(total: client.maxConnections, perBot: Limits.callsPerBot)
        turns = FileTurns(node: node)
    }

    // MARK: Events

    /// A message is new, has changed or is gone.
    func changed(_ id: OutboxID) {
        guard node.officeEpoch != nil else { return }
        changes.insert(id)
        onDue()
    }

    /// A chosen text is about to be written to its connection.
    func called(_ message: OutboxMessage) {
        pace.called(message.address, now: node.loop.now)
        outages.called(message.project)
        if let chat = message.connectedChat {
            chats.called(message.id, in: chat, now: node.loop.now)
        }
        wake(message.project)
    }

    /// A chosen text needs its connection no more.
    func endedCall(_ message: OutboxMessage, wasMade: Bool) {
        if !wasMade {
            pace.gaveUp(message.address)
            if let chat = message.connectedChat { chats.giveBack(message.id, in: chat) }
        }
        connections.release(for: message.project)
        broadcasts.ended(message)
        wake(message.project)
    }

    /// The node that holds a chosen file makes the call.
    func handedOver(_ message: OutboxMessage, epoch: UInt64) {
        underWay.remove(message.id)
        outages.called(message.project)
        turns.began(message, epoch: epoch)
        wake(message.project)
    }

    /// A chosen message was not started. The bot pauses for so many nanoseconds.
    ///
    /// If the start only timed out, a file's node may still send it, uncounted. At worst, Telegram
    /// then makes the bot wait.
    func cancel(_ message: OutboxMessage, pause: Int64) {
        pace.hold(message.project, until: node.loop.now + pause)
        if message.file == nil {
            endedCall(message, wasMade: false)
        } else {
            pace.ended(message.address, now: node.loop.now)
            if let chat = message.connectedChat { chats.giveBack(message.id, in: chat) }
        }
        finished(message)
    }

    /// A chosen message is not `sending` although its start was applied. A file keeps its places in
    /// the rate limits, because its node may have sent it before the leader applied the start.
    func overtaken(_ message: OutboxMessage) {
        guard message.file != nil else { return cancel(message, pause: 0) }
        pace.ended(message.address, now: node.loop.now)
        finished(message)
    }

    /// Nothing more is to be done for a chosen message.
    func finished(_ message: OutboxMessage) {
        underWay.remove(message.id)
        outages.ended(message.address)
        changed(message.id)
        wake(message.project)
    }

    /// A postponement was committed, or is to be tried again.
    func postponed(_ ids: [OutboxID]) { postponing.subtract(ids) }

    private func wake(_ project: ProjectID) {
        due.insert(project)
        onDue()
    }

    /// Wakes a bot after a pause, unless its timer fires earlier.
    private func wake(_ project: ProjectID, after nanoseconds: Int64) {
        let pause = min(nanoseconds, Limits.recheck)
        let moment = node.loop.now + pause
        if let pending = timers[project] {
            guard moment < pending.at else { return }
            pending.timer.cancel()
        }
        let timer = node.loop.schedule(after: .nanoseconds(pause)) { [weak self] in
            self?.timers[project] = nil
            self?.wake(project)
        }
        timers[project] = (timer, moment)
    }

    // MARK: Choosing

    /// Chooses the messages that may go now.
    func plan(epoch: UInt64) -> Plan {
        let pass = Pass(node, epoch: epoch)
        let now = pass.now
        if office != epoch {
            office = epoch
            pace.beganOffice(now: now)
            outages.beganOffice()
            for project in node.state.projects {
                for case let end? in node.state.botProblems(of: project.id).map(\.until) {
                    let left = min(end.milliseconds - pass.time.milliseconds, Limits.longestLimit)
                    if left > 0 { pace.limit(project.id, until: now + left * 1_000_000) }
                }
            }
            due.formUnion(node.state.outboxProjects)
        }
        for id in changes {
            guard let message = node.read({ $0.outbox(id) }) else { continue }
            if message.state == .sending(epoch: epoch), !underWay.contains(id) {
                unclaimed[message.project, default: []].insert(id)
            }
            due.insert(message.project)
        }
        changes = []
        for (chat, wasSent) in turns.look() {
            pace.ended(chat, now: now)
            if wasSent { pace.accepted(by: chat.project) }
            outages.endedUpload(chat, wasSent: wasSent)
            due.insert(chat.project)
        }
        var plan = Plan()
        // Bots that wait for a connection go before the bot that has just returned one.
        while let project = connections.dequeue() {
            due.remove(project)
            serve(project, pass, into: &plan)
        }
        let projects = due
        due = []
        for project in projects { serve(project, pass, into: &plan) }
        plan.postpone = pass.postpone
        return plan
    }

    private func serve(_ project: ProjectID, _ pass: Pass, into plan: inout Plan) {
        let now = pass.now
        resume(project, epoch: pass.epoch, now: now, into: &plan)
        if pace.uploads(of: project) > 0 { wake(project, after: FileTurns.Limits.look) }
        guard node.read({ $0.hasQueuedMessages(project) }) else { return }
        while isOpen(project, pace.admits(project, now: now)),
            isOpen(project, outages.admits(project, now: now)), hasBudget(project, for: .agent)
        {
            guard let message = next(of: project, pass),
                choose(message, now: now)
            else { return }
            outages.chose(message, now: now)
            plan.start.append(message)
        }
    }

    private func resume(_ project: ProjectID, epoch: UInt64, now: Int64, into plan: inout Plan) {
        for id in unclaimed.removeValue(forKey: project) ?? [] where !underWay.contains(id) {
            guard let message = node.state.outbox(id), message.state == .sending(epoch: epoch)
            else { continue }
            if message.file != nil {
                guard !turns.isBegun(message, epoch: epoch) else { continue }
                pace.beganUpload(message.address)
                countInGroup(message, now: now)
                turns.began(message, epoch: epoch)
            } else if hasConnection(project), choose(message, now: now) {
                plan.resume.append(message)
            } else {
                unclaimed[project, default: []].insert(id)
            }
        }
    }

    /// Whether the rate limit lets a bot go on; sets its timer if it has to wait.
    private func isOpen(_ project: ProjectID, _ answer: SendingPace.Answer) -> Bool {
        if case .wait(let pause) = answer { wake(project, after: pause) }
        return answer == .go
    }

    /// Whether a bot's program has left room for a message; sets the bot's timer if not.
    private func hasBudget(_ project: ProjectID, for lane: OutboxLane) -> Bool {
        guard let pause = node.bots.programCalls.pause(of: project, for: lane) else { return true }
        wake(project, after: pause)
        return false
    }

    /// Whether a bot may have a connection; queues the bot if not.
    private func hasConnection(_ project: ProjectID) -> Bool {
        if connections.hasRoom(for: project) { return true }
        connections.enqueue(project)
        return false
    }

    private func choose(_ message: OutboxMessage, now: Int64) -> Bool {
        let answer = pace.choose(
            message.address, isUpload: message.file != nil, isRetry: message.attempts > 0, now: now)
        guard isOpen(message.project, answer) else { return false }
        if message.file == nil { connections.take(for: message.project) }
        countInGroup(message, now: now)
        underWay.insert(message.id)
        broadcasts.began(message)
        node.bots.programCalls.countOwnMessage(of: message.project)
        return true
    }

    private func countInGroup(_ message: OutboxMessage, now: Int64) {
        guard let chat = message.connectedChat, node.state.connectedChat(chat)?.kind == .group
        else { return }
        chats.take(message.id, size: node.state.callSize(of: message), in: chat, now: now)
    }

    /// A bot's next message by priority; sets its timer if there is none. The skipped messages
    /// are files that wait and those of chats that were served within the last second.
    private func next(of project: ProjectID, _ pass: Pass) -> OutboxMessage? {
        guard hasConnection(project) else { return nil }
        let (now, time) = (pass.now, pass.time)
        let mayUpload = pace.uploads(of: project) < FileSender.Limits.callsPerBot
        var pause = Limits.recheck
        let run = agentRuns[project, default: 0]
        let isLimited = pace.limitEnd(of: project, now: now) != nil
        // A limited bot has few trials, and a reply must not wait for a second one.
        let isAutomaticTurn = run >= Limits.agentRun && !isLimited
        for lane in isAutomaticTurn ? [OutboxLane.automatic, .agent] : [.agent, .automatic] {
            if lane == .automatic, !hasBudget(project, for: lane) { continue }
            if lane == .automatic, !isAutomaticTurn,
                node.read({ $0.outboxCount(of: project) }) >= Limits.flood,
                !isOpen(project, pace.admits(project, yields: true, now: now))
            {
                continue
            }
            var found: OutboxMessage?
            var left =
                isLimited && pace.floodWait(of: project).triesNewest ? Limits.trialCandidates : 1
            _ = first(of: project, in: lane, at: time) { message in
                if underWay.contains(message.id) { return false }
                if let file = message.file, !(turns.mayBegin(file) && mayUpload) { return false }
                if let wait = self.pause(for: message, pass) ?? retryPause(for: message, pass) {
                    pause = min(pause, wait)
                    return false
                }
                (found, left) = (message, left - 1)
                return left == 0
            }
            guard let found else { continue }
            agentRuns[project] = lane == .automatic || isAutomaticTurn ? nil : run + 1
            return found
        }
        if let found = nextOfBroadcast(of: project, pass, pause: &pause) { return found }
        if let retry = node.read({ $0.outboxNext(of: project, after: time) }) {
            pause = min(pause, min(retry.milliseconds - time.milliseconds, 1000) * 1_000_000)
        }
        wake(project, after: pause)
        return nil
    }

    private func first(
        of project: ProjectID, in lane: OutboxLane, at time: LogTime,
        where mayGo: (OutboxMessage) -> Bool
    ) -> OutboxMessage? {
        node.read { $0.outboxFirst(of: project, in: lane, at: time) { mayGo($0) } }
    }

    /// Whether a wait of so many nanoseconds is to be recorded, so that the agent sees it.
    func postpones(_ message: OutboxMessage, by wait: Int64) -> Bool {
        wait > Limits.unexplainedPause && message.broadcast == nil
    }

    /// How long a message has to wait for its chat, group or account. A long wait postpones it.
    private func pause(for message: OutboxMessage, _ pass: Pass) -> Int64? {
        let chat = message.connectedChat
        let size = chat == nil ? 1 : node.read { $0.callSize(of: message) }
        let shared = chat.flatMap { chats.pause(of: $0, size: size, now: pass.now) }
        guard let wait = shared ?? pace.pause(of: message.address, now: pass.now) else {
            return nil
        }
        guard postpones(message, by: wait), postponing.insert(message.id).inserted else {
            return wait
        }
        // Otherwise single messages would take each place that an album waits for.
        if let chat, size > 1 { chats.hold(chat, until: pass.now + wait, now: pass.now) }
        // Messages that are due in the same millisecond go in the order in which they were written.
        let due = pass.time.milliseconds + wait / 1_000_000
        pass.postpone[LogTime(milliseconds: (due / 1000 + 1) * 1000), default: []].append(
            message.id)
        return wait
    }

    private func retryPause(for message: OutboxMessage, _ pass: Pass) -> Int64? {
        message.attempts > 0 ? pace.retryPause(message.address, now: pass.now) : nil
    }

    /// A broadcast's next message, if the bot has room to spare. Shortens `pause` to the time that
    /// a skipped chat has to wait.
    private func nextOfBroadcast(of project: ProjectID, _ pass: Pass, pause: inout Int64)
        -> OutboxMessage?
    {
        let now = pass.now
        let found = first(of: project, in: .broadcast, at: pass.time) { message in
            if underWay.contains(message.id) { return false }
            guard
                let wait = pace.pause(of: message.address, now: now)
                    ?? retryPause(for: message, pass)
            else { return true }
            pause = min(pause, wait)
            return false
        }
        guard let found, hasBudget(project, for: .broadcast),
            isOpen(project, pace.admits(project, yields: true, now: now)),
            isOpen(project, broadcasts.admits(project, uploads: files.wouldUpload(found), now: now))
        else { return nil }
        return found
    }
}
