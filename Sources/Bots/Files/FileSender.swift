import Base
import Crypto
import HTTP
import Jobs
import Raft
import Replica
import Routing
import Telegram
import Transport
import Wire

/// Has the files that agents send through this node until they are delivered, and makes the call to
/// the Bot API once the leader has committed that a file's turn has come. In
/// memory alone: what another incarnation of this node had is gone. Loop's thread only.
package final class FileSender: Job {
    /// Bounds of the work.
    enum Limits {
        /// Uploads of one bot at a time; each has a second copy of its file.
        static let callsPerBot = 4
        /// From the end of an upload to its response; see `ServiceClient.Limits.stall`.
        static let answer: Duration = .seconds(90)
        /// A call that can't begin so long after its turn waits for another one, lest the leader
        /// takes it for silence; see `FileTurns.Limits.report`.
        static let begin: Int64 = 25_000_000_000
        /// Bytes of an answer.
        static let answerBytes = 1 << 20
        /// So long a file is kept whose message the cluster does not have.
        static let unclaimed: Int64 = 120_000_000_000
        /// So long one is kept whose message failed or may have arrived, to be sent again.
        static let stuck: Int64 = 600_000_000_000
        /// Between two looks at what is kept.
        static let look: Duration = .seconds(15)
        /// From a change in the outbox to the search for messages whose files are lost.
        static let search: Duration = .milliseconds(100)
        /// Pause before something that was not committed is put to the cluster again.
        static let again: Duration = .milliseconds(500)
    }

    /// Why a message fails whose file is not kept any more.
    static let notKept: Text = "its node keeps the file no more: send the file again"

    /// Why a message fails whose file would otherwise hold up its chat.
    static let cutOff: Text =
        "the node that holds the file cannot reach Telegram; upload the file through another node"
    static let cutOffDuringCall: Text =
        "the node that holds the file lost its connection to Telegram while sending it"

    private struct Held {
        var bytes: ArraySlice<UInt8>
        /// The files of an album have one share.
        var share: UploadShare
        /// Its message, once the cluster has it.
        var message: OutboxID?
        /// Since when it is unclaimed or its message is stuck; nil: it waits or is being sent.
        var idleSince: Int64?
        /// Whether Telegram rejected it as a photo, so that further calls send a document.
        var isRejectedAsPhoto = false
    }
    /// One attempt at a message.
    private struct Turn: Equatable {
        var id: OutboxID
        var project: ProjectID
        var epoch: UInt64
        var attempt: UInt32
    }

    /// The memory for files.
    package let room = UploadRoom()
    private unowned let node: any BotContext
    private let pool: WorkerPool
    private var held: [UInt64: Held] = [:]
    private var keys: [OutboxID: UInt64] = [:]
    /// The last attempts that were begun here, of messages that are still being sent.
    private var begun: [OutboxID: Turn] = [:]
    /// Turns that wait for a call, and since when.
    private var waiting: [(turn: Turn, since: Int64)] = []
    private lazy var calls = ConnectionShares<ProjectID>(
        total: client.maxConnections, perBot: Limits.callsPerBot)
    private var isForgetting = false
    private var isSearchDue = false
    /// Results that were submitted and are not committed yet.
    private var unrecorded = 0
    private lazy var client = node.delivery.client.sibling(
        maxConnections: Limits.callsPerBot, answerBytes: Limits.answerBytes, answer: Limits.answer,
        stall: .seconds(node.configuration.limits.transferStallSeconds))

    init(node: any BotContext, pool: WorkerPool) {
        self.node = node
        self.pool = pool
    }

    /// Whether no turn waits for its call, no call is under way, and every result is committed.
    package var isIdle: Bool { calls.used == 0 && waiting.isEmpty && unrecorded == 0 }
    /// Whether an agent is uploading a file.
    package var isReceiving: Bool {
        room.files > Set(held.values.map { ObjectIdentifier($0.share) }).count
    }
    /// The files whose messages are queued or being sent. They are lost if the node exits.
    package var undelivered: Int { keys.keys.count { node.state.outbox($0)?.isHeld == true } }

    /// Begins to look after what is kept.
    package func start() {
        look()
        node.after(Limits.look) { [self] in start() }
    }

    // MARK: Keeping

    /// Keeps a file; gives what it is called here.
    package func keep(_ bytes: ArraySlice<UInt8>, _ share: UploadShare) -> UInt64 {
        var key = SecureRandom.uint64()
        while held[key] != nil { key = SecureRandom.uint64() }
        held[key] = Held(bytes: bytes, share: share, idleSince: node.loop.now)
        return key
    }

    /// A file is not needed unless a message names it.
    package func release(_ key: UInt64) {
        if held[key]?.message == nil { held[key] = nil }
    }

    /// The node gives way to another one, for which all this is gone.
    package func retire() {
        (held, keys, begun, waiting) = ([:], [:], [:], [])
    }

    /// This node is cut off from Telegram, so its calls would hold up their chats until they time
    /// out. A confirmation that still arrives counts.
    package func giveUpCalls() {
        for turn in begun.values where isWanted(turn) {
            let isUnsent = waiting.contains { $0.turn == turn }
            let failure = DeliveryResult.failed(reason: Self.cutOff, unreachable: nil)
            record(turn, isUnsent ? failure : .uncertain(reason: Self.cutOffDuringCall))
        }
        waiting = []
    }

    private func drop(_ id: OutboxID) {
        begun[id] = nil
        guard let key = keys.removeValue(forKey: id) else { return }
        held[key] = nil
    }

    private func look() {
        let now = node.loop.now
        for (key, file) in held {
            guard let since = file.idleSince else { continue }
            let patience = file.message == nil ? Limits.unclaimed : Limits.stuck
            guard now - since >= patience else { continue }
            held[key] = nil
            if let id = file.message { keys[id] = nil }
        }
        // Slow uploads can occupy every call for longer than the leader waits for a report.
        while let first = waiting.first, now - first.since >= Limits.begin {
            waiting.removeFirst()
            requeue(first.turn)
        }
        let own = node.configuration.node.rawValue
        let others = node.state.outbox(heldBy: own).contains {
            $0.file?.incarnation != node.incarnation
        }
        if others { forgetOthers() }
    }

    /// What other incarnations of this node had is gone: the cluster is told, once.
    private func forgetOthers() {
        guard !isForgetting else { return }
        isForgetting = true
        let command = Command.forgetFiles(
            holder: node.configuration.node.rawValue, but: node.incarnation)
        node.submit(command) { [weak self] answer in
            guard let self else { return }
            isForgetting = false
            if case .applied = answer { return }
            node.after(Limits.again) { [self] in look() }
        }
    }

    // MARK: Turns

    package var subscriptions: Set<EventKind> { [.outbox] }

    package func applied(_ event: Event) {
        guard let id = event.outboxID else { return }
        guard held.isEmpty, keys.isEmpty, begun.isEmpty else { return changed(id) }
        // Without files here, only messages whose files are lost matter. One search finds them all.
        guard !isSearchDue else { return }
        isSearchDue = true
        node.after(Limits.search) { [self] in
            isSearchDue = false
            for message in node.read({ $0.outbox(heldBy: node.configuration.node.rawValue) }) {
                changed(message.id)
            }
        }
    }

    /// A message is new, or its state has changed, in what this node has applied.
    private func changed(_ id: OutboxID) {
        guard let message = node.state.outbox(id) else { return drop(id) }
        guard let file = message.file, file.holder == node.configuration.node.rawValue else {
            return
        }
        guard file.incarnation == node.incarnation else {
            if message.isHeld { forgetOthers() }
            return
        }
        if held[file.key] != nil {
            keys[id] = file.key
            held[file.key]?.message = id
        }
        switch message.state {
        case .sending(let epoch):
            held[file.key]?.idleSince = nil
            let turn = Turn(
                id: id, project: message.project, epoch: epoch, attempt: message.attempts)
            guard begun[id] != turn else { return }
            begun[id] = turn
            waiting.append((turn, node.loop.now))
            beginNext()
        case .queued: held[file.key]?.idleSince = nil
        case .failed, .uncertain:
            begun[id] = nil
            if held[file.key]?.idleSince == nil { held[file.key]?.idleSince = node.loop.now }
        case .sent, .withdrawn: drop(id)
        }
    }

    /// Whether an attempt is still the cluster's will, as far as this node knows.
    private func isWanted(_ turn: Turn) -> Bool {
        guard let message = node.state.outbox(turn.id) else { return false }
        return message.state == .sending(epoch: turn.epoch) && message.attempts == turn.attempt
    }

    /// Whether the cluster does not know what became of an attempt.
    private func isOpen(_ turn: Turn) -> Bool {
        if isWanted(turn) { return true }
        guard let message = node.state.outbox(turn.id), message.attempts == turn.attempt,
            case .uncertain = message.state
        else { return false }
        return true
    }

    private func beginNext() {
        while let place = waiting.firstIndex(where: { calls.hasRoom(for: $0.turn.project) }) {
            let (turn, since) = waiting.remove(at: place)
            calls.take(for: turn.project)
            confirm(turn, since: since)
        }
    }

    private func end(_ turn: Turn) {
        calls.release(for: turn.project)
        beginNext()
    }

    /// Makes sure that a majority knows nothing newer: a node that was away applies old turns, and
    /// what is `uncertain` by now must not be sent behind everybody's back.
    private func confirm(_ turn: Turn, since: Int64) {
        node.confirmRead { [weak self] answer in
            guard let self else { return }
            guard isWanted(turn) else { return end(turn) }
            guard !node.isStopping, node.loop.now - since < Limits.begin else {
                return putOff(turn)
            }
            if case .readable = answer { return call(turn) }
            _ = node.loop.schedule(after: Limits.again) { [weak self] in
                self?.confirm(turn, since: since)
            }
        }
    }

    /// No call was made, and none will be for this turn.
    private func putOff(_ turn: Turn) {
        requeue(turn)
        end(turn)
    }

    private func requeue(_ turn: Turn) {
        guard isWanted(turn) else { return }
        record(turn, .retry(notBefore: node.logTime, reason: "the file's node is busy"))
    }

    private func call(_ turn: Turn) {
        guard let message = node.state.outbox(turn.id), let file = message.file else {
            return end(turn)
        }
        let messages = [message] + node.state.carried(by: message)
        guard !messages.contains(where: node.delivery.wallets.blocks) else {
            return finish(turn, message, .failed(reason: WalletRule.failure, unreachable: nil))
        }
        guard !node.bots.reach.isCutOff else {
            return finish(turn, message, .failed(reason: Self.cutOff, unreachable: nil))
        }
        let files = messages.compactMap(\.file)
        let contents = files.compactMap { held[$0.key]?.bytes }
        guard contents.count == messages.count else {
            return finish(turn, message, .failed(reason: Self.notKept, unreachable: nil))
        }
        guard let token = node.secrets.botToken(of: node.state.project(message.project)) else {
            return finish(turn, message, .failed(reason: StoredReason.noToken, unreachable: nil))
        }
        let addressed: AddressedMessage
        switch node.delivery.address(message) {
        case .success(let found): addressed = found
        case .failure(let obstacle):
            return finish(turn, message, .failed(reason: obstacle.reason, unreachable: nil))
        }
        // Telegram does not group documents with other kinds, so an album changes as a whole.
        let asDocuments = held[file.key]?.isRejectedAsPhoto == true
        var items = zip(files, messages).map { BotUpload.Item($0, of: $1, asDocument: asDocuments) }
        // Only the first file is signed, because a second caption would hide the album's.
        (items[0].caption, items[0].entities) = (addressed.content.text, addressed.entities)
        let hasPhoto = items.contains { $0.kind == .photo }
        let upload = addressed.upload(items)
        let boundary = BotUpload.boundary(SecureRandom.uint64(), SecureRandom.uint64())
        let makeForm: @Sendable () -> [UInt8] = {
            upload.body(contents, boundary: boundary)
        }
        let send = { [weak self] (form: [UInt8]) in
            guard let self, !node.isRetired else { return }
            client.upload(upload, form: form, boundary: boundary, token: token) {
                [weak self] answer in
                guard let self else { return }
                if hasPhoto, Self.rejectsPhoto(answer) {
                    held[file.key]?.isRejectedAsPhoto = true
                    return confirm(turn, since: node.loop.now)
                }
                finish(
                    turn, message,
                    node.delivery.result(
                        of: answer, for: message, to: addressed, sent: messages.map(\.id)))
            }
        }
        // Copying 20 MB into the form would stall the loop.
        if !pool.submit(on: node.loop, makeForm, completion: send) {
            send(makeForm())
        }
    }

    /// Parts of Telegram's errors about the image itself, such as `PHOTO_INVALID_DIMENSIONS`,
    /// `IMAGE_PROCESS_FAILED`, "too big for a photo" and "not enough rights to send photos".
    private static let photoErrors = ["photo", "image"]

    /// Whether Telegram certainly sent nothing, and may accept the same file as a document.
    static func rejectsPhoto(_ answer: Result<HTTPResponse, BotClient.Failure>) -> Bool {
        guard case .failed(let failure)? = BotAnswer(answer) else { return false }
        return rejectsPhoto(failure)
    }

    static func rejectsPhoto(_ failure: BotFailure) -> Bool {
        // The refusal of a link quotes its URL, which can have any word.
        guard failure.code == 400, !failure.isAboutEntities else { return false }
        let description = failure.description.string.lowercased()
        return photoErrors.contains { description.contains($0) }
    }

    private func finish(_ turn: Turn, _ message: OutboxMessage, _ result: DeliveryResult) {
        node.delivery.say(message, result)
        record(turn, result)
        end(turn)
    }

    /// Puts a result to the cluster, again and again while nobody knows better.
    private func record(_ turn: Turn, _ result: DeliveryResult) {
        // Begun anew meanwhile: the result of that one counts.
        guard isOpen(turn) else { return }
        let command = Command.finishSending(turn.id, epoch: turn.epoch, result)
        unrecorded += 1
        node.submit(command) { [weak self] answer in
            guard let self else { return }
            if case .applied = answer { return unrecorded -= 1 }
            _ = node.loop.schedule(after: Limits.again) { [weak self] in
                guard let self else { return }
                unrecorded -= 1
                if !node.isStopping { record(turn, result) }
            }
        }
    }
}
