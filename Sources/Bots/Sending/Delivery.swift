import Base
import HTTP
import HTTPService
import Jobs
import Replica
import Routing
import Telegram
import Transport
import Wire

/// The sender of the leader: takes messages from the replicated outbox in order per chat and within
/// Telegram's rates, commits `startSending` before each call and the result after it.
///
/// Only the leader sends. After an unplanned change of leader, its calls go on, but their messages
/// are `uncertain` and only a confirmation still counts. Loop's thread only.
package final class Delivery: Job {
    /// Our patience; the rates are in `SendingPace`.
    enum Limits {
        /// Messages whose sending is committed in one entry.
        static let batch = 100
        /// Pause after the Bot API could not be reached, doubled by each attempt up to `maxPause`.
        static let minPause: Int64 = 1_000
        /// Longest such pause, in milliseconds.
        static let maxPause: Int64 = 60_000
        /// The pause for an agent's file, which does not grow.
        static let filePause: Int64 = 2_000
        /// How often a change or a deletion is tried of which nobody knows whether it was done.
        static let attemptsInDoubt: UInt32 = 5
        /// Pause after turns that were not committed, in nanoseconds.
        static let refusalPause: Int64 = 500_000_000
        /// Pause before a result that was not committed is put to the cluster again.
        static let recordAgain: Duration = .milliseconds(500)
        /// Messages in `topicless`. One that is forgotten only costs another call.
        static let remembered = 4096
        /// How often a former leader submits a confirmation, which takes at least five minutes.
        static let lateAttempts = 600
    }

    private unowned let node: any BotContext
    let client: BotClient
    let wallets: WalletGate
    /// The messages whose calls wait for a connection, with the office that began them.
    private var unwritten: [OutboxID: (message: OutboxMessage, epoch: UInt64)] = [:]
    /// Messages whose topic Telegram refused; their next call names none.
    private var topicless: Set<OutboxID> = []
    /// When Telegram last said that a bot is frozen, if it has accepted no message since.
    var frozenAt: [ProjectID: Int64] = [:]
    private var isPoked = false
    /// Set before a planned change of leader, which would make calls in progress `uncertain`.
    package var isPaused = false { didSet { poke() } }
    private lazy var scheduler = DeliveryScheduler(
        node: node, client: client, files: files, onDue: { [weak self] in self?.poke() })
    private lazy var files = StoredFileSender(node: node, client: client)
    private lazy var repair = EditRepair(node: node, client: client)

    init(node: any BotContext, client: BotClient) {
        self.node = node
        self.client = client
        wallets = WalletGate(node: node)
    }

    /// Whether no call is under way or about to be made, and what became of all is put down.
    package var isIdle: Bool { scheduler.underWay.isEmpty }

    /// Whether a bot has queued messages that wait for the end of an outage.
    func isHeldByOutage(_ project: ProjectID) -> Bool {
        scheduler.outages.holds(project) && node.read { $0.hasQueuedMessages(project) }
    }

    func suspectOutage(of project: ProjectID) { scheduler.outages.suspect(project) }

    /// When Telegram's rate limit for a whole bot ends; nil if it has none.
    package func rateLimitEnd(of project: ProjectID) -> LogTime? {
        let now = node.loop.now
        return scheduler.pace.limitEnd(of: project, now: now).map {
            node.logTime.adding(milliseconds: ($0 - now) / 1_000_000)
        }
    }

    /// A broadcast's queued messages that a lasting rate limit holds back.
    package func limitedMessages(of id: BroadcastID) -> [OutboxID] {
        scheduler.broadcasts.limited(of: id, by: scheduler.pace)
    }

    /// What waits for a connection is not called for: the next leader does that. It would be taken
    /// for a message that may have arrived.
    package func giveBack() {
        let given = unwritten.values.sorted { $0.message.id < $1.message.id }
        unwritten = [:]
        for (message, epoch) in given {
            finish(message, epoch, retry(after: 0, "the node that was to send it stops"))
        }
    }

    package var subscriptions: Set<EventKind> { [.outbox, .deliveryFailure] }

    package func applied(_ event: Event) {
        if let id = event.outboxID { scheduler.changed(id) }
        // Another node may have made the call.
        if case .deliveryFailed(let message, _) = event, message.file != nil,
            node.officeEpoch != nil, case .uncertain = message.state
        {
            scheduler.outages.failed(message.address, mayHaveArrived: true)
        }
    }

    package func leadershipChanged() { poke() }

    /// Something may have become ready to be sent; looks at the end of this turn.
    private func poke() {
        guard !isPoked, node.officeEpoch != nil else { return }
        isPoked = true
        node.loop.later { [weak self] in
            self?.isPoked = false
            self?.look()
        }
    }

    private func look() {
        // One that leaves takes no turn: it could not commit what became of it.
        guard !node.isStopping, !isPaused, let epoch = node.officeEpoch else { return }
        let plan = scheduler.plan(epoch: epoch)
        for (until, ids) in plan.postpone {
            node.submit(.sending(.postpone(ids, until: until))) { [weak self] answer in
                guard let self else { return }
                if case .applied = answer { return scheduler.postponed(ids) }
                node.after(Limits.recordAgain) { [weak self] in self?.scheduler.postponed(ids) }
            }
        }
        for message in plan.resume { call(message, epoch: epoch) }
        var ready: [OutboxMessage] = []
        for message in plan.start {
            if wallets.needsHandover(message) {
                beginAfterHandover(message, epoch: epoch)
            } else {
                ready.append(message)
            }
        }
        for first in stride(from: 0, to: ready.count, by: Limits.batch) {
            begin(Array(ready[first...].prefix(Limits.batch)), epoch: epoch)
        }
    }

    /// A blocked menu step stays `queued` until its customer is handed over. The next leader would
    /// take a `sending` one for `uncertain`, and never check it.
    private func beginAfterHandover(_ message: OutboxMessage, epoch: UInt64) {
        node.submit(.bot(.handOver(message.address, HandoverRequest(.undelivered)))) {
            [weak self] answer in
            guard let self else { return }
            guard case .applied = answer, node.officeEpoch == epoch else {
                return scheduler.cancel(message, pause: Limits.refusalPause)
            }
            begin([message], epoch: epoch)
        }
    }

    private func begin(_ messages: [OutboxMessage], epoch: UInt64) {
        node.submit(.startSending(messages.map(\.id), epoch: epoch)) { [weak self] answer in
            guard let self else { return }
            for message in messages {
                guard case .applied = answer else {
                    // What is refused at once would be refused again and again in the same moment.
                    scheduler.cancel(message, pause: Limits.refusalPause)
                    continue
                }
                guard let now = node.read({ $0.outbox(message.id) }),
                    now.state == .sending(epoch: epoch), node.officeEpoch == epoch
                else {
                    scheduler.overtaken(message)
                    continue
                }
                if now.file == nil {
                    call(now, epoch: epoch)
                } else {
                    // The node that has the file applies the same entry and makes the call.
                    scheduler.handedOver(now, epoch: epoch)
                }
            }
        }
    }

    private func call(_ message: OutboxMessage, epoch: UInt64) {
        let project = node.read { $0.project(message.project) }
        guard let token = node.secrets.botToken(of: project) else {
            scheduler.endedCall(message, wasMade: false)
            guard message.broadcast == nil else {
                scheduler.broadcasts.halt(message, .botUnavailable, reason: StoredReason.noToken)
                return finish(message, epoch, retry(after: 0, StoredReason.noToken))
            }
            return finish(message, epoch, .failed(reason: StoredReason.noToken, unreachable: nil))
        }
        guard !wallets.blocks(message) else {
            scheduler.endedCall(message, wasMade: false)
            return block(message, epoch)
        }
        guard !scheduler.outages.stops(message.address) else {
            scheduler.endedCall(message, wasMade: false)
            return finish(message, epoch, retry(after: 0, "Telegram is not responding"))
        }
        let addressed: AddressedMessage
        switch address(message) {
        case .success(let found): addressed = found
        case .failure(let obstacle):
            scheduler.endedCall(message, wasMade: false)
            return finish(message, epoch, .failed(reason: obstacle.reason, unreachable: nil))
        }
        unwritten[message.id] = (message, epoch)
        var isBegun = false
        let begin = { [weak self] in
            // Whoever leads by now may have sent it again; what was given back is another's.
            guard let self, node.officeEpoch == epoch else { return false }
            // A rejected picture is followed by a second call.
            if isBegun { return true }
            guard unwritten.removeValue(forKey: message.id) != nil else { return false }
            isBegun = true
            scheduler.called(message)
            return true
        }
        let completion: BotClient.Completion = { [weak self] answer in
            guard let self else { return }
            if isBegun, case .success = answer {
                scheduler.pace.returned(message.address, now: node.loop.now)
            }
            scheduler.endedCall(message, wasMade: isBegun)
            if !isBegun {
                guard unwritten.removeValue(forKey: message.id) != nil else { return }
            }
            finish(message, epoch, result(of: answer, for: message, to: addressed))
        }
        guard let picture = message.picture else {
            return client.call(addressed.method, token: token, begin: begin, completion: completion)
        }
        files.send(
            StoredFileSender.Attempt(
                message: message, addressed: addressed, picture: picture, token: token,
                begin: begin,
                completion: completion))
    }

    /// Ends the attempt at a message that the wallet rule blocks.
    private func block(_ message: OutboxMessage, _ epoch: UInt64) {
        if wallets.blocksBroadcast(of: message) {
            scheduler.broadcasts.halt(message, .walletBlocked, reason: WalletRule.failure)
            return finish(message, epoch, retry(after: 0, WalletRule.failure))
        }
        let failure = DeliveryResult.failed(reason: WalletRule.failure, unreachable: nil)
        guard wallets.leavesCustomerAlone(message) else { return finish(message, epoch, failure) }
        // The rule has changed since the message was chosen. The handover still comes first, so
        // that no change of leader leaves the failure without it.
        node.submit(.bot(.handOver(message.address, HandoverRequest(.undelivered)))) {
            [weak self] answer in
            guard let self else { return }
            if case .applied = answer { return finish(message, epoch, failure) }
            guard node.officeEpoch == epoch else { return finish(message, epoch, failure) }
            node.after(Limits.recordAgain) { [weak self] in self?.block(message, epoch) }
        }
    }

    /// A message as its next call sends it, or why no call can be made.
    func address(_ message: OutboxMessage) -> Result<AddressedMessage, ReplyObstacle> {
        node.read { $0.destination(of: message, at: node.logTime) }.map { destination in
            var addressed = AddressedMessage(message, to: destination)
            if topicless.contains(message.id) { addressed.topic = 0 }
            return addressed
        }
    }

    private func retryWithoutTopic(_ message: OutboxMessage, _ reason: Text) -> DeliveryResult {
        if topicless.count >= Limits.remembered { topicless = [] }
        topicless.insert(message.id)
        return retry(after: 0, reason)
    }

    /// Nobody could correct a menu's or an automatic message while its customer waits. An agent
    /// can, and a broadcast must not go to everyone without its links.
    private func mayDropEntities(of message: OutboxMessage) -> Bool {
        message.isProjectText && !message.entities.isEmpty
    }

    private func retryUnformatted(_ message: OutboxMessage, _ reason: Text) -> DeliveryResult {
        // If this is not committed, Telegram refuses the next call too, which repeats it.
        node.submit(.sending(.dropFormatting(message.id))) { _ in }
        return retry(after: 0, reason)
    }

    /// What an answer of the Bot API, or none, makes of a message. `sent` lists the messages of an
    /// upload in order.
    func result(
        of answer: Result<HTTPResponse, BotClient.Failure>, for message: OutboxMessage,
        to addressed: AddressedMessage, sent: [OutboxID] = []
    ) -> DeliveryResult {
        switch answer {
        case .failure(.notSent(let reason)):
            scheduler.outages.failed(message.address, mayHaveArrived: false)
            let reason = BotToken.redacted(Text(reason))
            // The leader's probes say nothing about the node that holds a file.
            return message.file == nil
                ? retry(message, reason) : retry(after: Limits.filePause, reason)
        case .failure(.lost(let reason)): return inDoubt(message, BotToken.redacted(Text(reason)))
        case .success(let response):
            let answer = read(response, of: message)
            if message.connectedChat != nil, case .retryAfter(let seconds, let reason) = answer {
                return held(message, seconds: Int64(seconds), reason)
            }
            let isPrivate = addressed.destination.kind == .bot
            let isKept = scheduler.broadcasts.review(answer, to: message)
            return switch answer {
            case .failed(let failure) where isKept: retry(after: 0, failure.description)
            case .ok(let result): done(message, to: addressed, result, sent)
            case .retryAfter(let seconds, let reason):
                held(message, seconds: Int64(seconds), reason)
            case .failed(let failure)
            where isPrivate && addressed.topic != 0 && failure.isTopicGone:
                retryWithoutTopic(message, failure.description)
            case .failed(let failure) where failure.isAboutEntities && mayDropEntities(of: message):
                retryUnformatted(message, failure.description)
            case .failed(let failure):
                if let target = message.act.target, failure.isDoneAlready {
                    .sent(messageID: target.messageID)
                } else if isPrivate {
                    .failed(reason: failure.description, unreachable: failure.kind.unreachable)
                } else if let reason = ChatRefusals(node: node).reason(
                    for: failure, of: message, sentTo: addressed.destination)
                {
                    .failed(reason: reason, unreachable: nil)
                } else {
                    retry(message, failure.description)
                }
            case .unavailable(let reason): inDoubt(message, reason)
            }
        }
    }

    private func read(_ response: HTTPResponse, of message: OutboxMessage) -> BotAnswer {
        let answer = response.botAnswer
        if case .failed(let failure) = answer, failure.isBotFrozen, message.connectedChat == nil {
            frozenAt[message.project] = node.loop.now
        }
        switch answer {
        case .ok, .retryAfter, .failed: scheduler.outages.answered(message.address)
        case .unavailable: break
        }
        return answer
    }

    /// Telegram's rate limit holds a message back.
    private func held(
        _ message: OutboxMessage, seconds: Int64, _ reason: Text
    ) -> DeliveryResult {
        let (now, pause) = (node.loop.now, seconds * 1_000_000_000)
        if let chat = message.connectedChat {
            // A group's or an account's 429 is about that chat, as with slow mode.
            scheduler.chats.hold(chat, until: now + pause, now: now)
        } else {
            scheduler.pace.refused(message.address, pause: pause, now: now)
        }
        let until = node.logTime.adding(milliseconds: seconds * 1000)
        if scheduler.postpones(message, by: pause) {
            // It only explains the wait, so its loss does no harm.
            node.submit(.sending(.postpone([message.id], until: until))) { _ in }
        }
        return .retry(notBefore: until, reason: reason)
    }

    private func done(
        _ message: OutboxMessage, to addressed: AddressedMessage, _ result: JSONValue,
        _ sent: [OutboxID]
    ) -> DeliveryResult {
        topicless.remove(message.id)
        if message.act.target == nil {
            scheduler.pace.accepted(by: message.project)
            frozenAt[message.project] = nil
        }
        if sent.count > 1 {
            return .sentAlbum(
                zip(sent, result.elements ?? []).compactMap { id, each in
                    guard let media = SentMedia(each) else { return nil }
                    let file = SentFile(fileID: media.fileID, thumbnailID: media.thumbnailID)
                    return Album.SentPart(id, messageID: addressed.stored(media.messageID), file)
                })
        }
        let hasPicture = message.picture != nil && (message.isDocument || result["photo"] != nil)
        if message.file != nil || hasPicture, let media = SentMedia(result) {
            return .sentFile(
                messageID: addressed.stored(media.messageID),
                SentFile(fileID: media.fileID, thumbnailID: media.thumbnailID))
        }
        let id = message.act.target?.messageID ?? addressed.stored(result["message_id"]?.int ?? 0)
        return .sent(messageID: id)
    }

    /// Nobody knows whether it was done, and further ones wait until Telegram answers again. A
    /// message is left to a person; a change or a deletion is tried again some times, because twice
    /// makes no difference.
    private func inDoubt(_ message: OutboxMessage, _ reason: Text) -> DeliveryResult {
        scheduler.outages.failed(message.address, mayHaveArrived: true)
        guard Delivery.isTriedAgain(message.act, attempts: message.attempts) else {
            return .uncertain(reason: reason)
        }
        return retry(message, reason)
    }

    /// Whether what is in doubt after so many calls is done again.
    static func isTriedAgain(_ act: OutboxMessage.Act, attempts: UInt32) -> Bool {
        act.target != nil && attempts < Limits.attemptsInDoubt
    }

    /// Another try after a pause that grows with each.
    private func retry(_ message: OutboxMessage, _ reason: Text) -> DeliveryResult {
        let exponent = min(Int64(message.attempts), 6)
        let pause = min(Limits.minPause << max(0, exponent - 1), Limits.maxPause)
        return retry(after: pause, reason)
    }

    private func retry(after milliseconds: Int64, _ reason: Text) -> DeliveryResult {
        .retry(notBefore: node.logTime.adding(milliseconds: milliseconds), reason: reason)
    }

    private func finish(_ message: OutboxMessage, _ epoch: UInt64, _ result: DeliveryResult) {
        say(message, result)
        record(message, epoch, result)
    }

    /// Counts a success or a retry. `DeliveryFailures` counts the other results.
    func say(_ message: OutboxMessage, _ result: DeliveryResult) {
        let isBroadcast = message.broadcast != nil
        switch result {
        case .sent, .sentFile, .sentAlbum:
            node.metrics.count(isBroadcast ? .broadcastMessagesSent : .messagesSent)
        // Many recipients have blocked the bot, which must not fill the log.
        case .failed(_, unreachable: nil) where isBroadcast:
            DeliveryFailures.log(message.id, "\(result)", to: node.log)
        case .failed, .uncertain: break
        case .retry(_, let reason):
            node.metrics.count(.messagesRetried)
            node.log.warning(
                "message delivery will be retried",
                ["outbox": .count(message.id.rawValue), "reason": .text(StoredReason.text(reason))])
        }
    }

    /// Commits a result, repeatedly while this node leads. After that only a confirmation matters,
    /// and it is repeated because a former leader is often cut off for a while.
    private func record(
        _ message: OutboxMessage, _ epoch: UInt64, _ result: DeliveryResult, attempt: Int = 1
    ) {
        node.submit(.finishSending(message.id, epoch: epoch, result)) { [weak self] answer in
            guard let self else { return }
            if case .applied(_, let outcome) = answer {
                if outcome != .done(id: message.id.rawValue) { repair.begin(after: message) }
                return scheduler.finished(message)
            }
            guard node.officeEpoch == epoch || (result.isSent && attempt < Limits.lateAttempts)
            else {
                repair.begin(after: message)
                return scheduler.finished(message)
            }
            node.after(Limits.recordAgain) { [weak self] in
                self?.record(message, epoch, result, attempt: attempt + 1)
            }
        }
    }
}

extension Event {
    /// The message that an event of the kind `outbox` is about.
    var outboxID: OutboxID? {
        if case .outboxQueued(let id) = self { return id }
        if case .outboxChanged(let id) = self { return id }
        return nil
    }
}
