import Base
import HTTP
import HTTPService
import Routing
import Telegram
import Transport
import Wire

/// Long-polls one bot during one term of leadership. Loop's thread only.
///
/// Updates are committed one at a time, in order. The next call's offset confirms those that were
/// committed. An offset is sent only once, because Telegram can restart its IDs at a lower number.
/// Whatever stays unconfirmed is delivered again, and `apply` discards the duplicates.
final class UpdatePoller {
    enum Limits {
        /// How long Telegram holds a call without updates.
        static let timeoutSeconds = 25
        /// A call without a response is abandoned after this long.
        static let response: Duration = .seconds(35)
        /// Telegram ends a response after about 4 MiB of updates.
        static let responseBytes = 8 << 20
        /// The shortest time between calls that return nothing, in nanoseconds.
        static let emptyInterval: Int64 = 1_000_000_000
        /// The wait when the cluster cannot commit an update.
        static let commitPause: Duration = .seconds(1)
        /// Rival pollers succeed in turns, so a conflict ends only after this long without one. In
        /// nanoseconds.
        static let conflictQuiet: Int64 = 20_000_000_000
    }

    /// The token that the poller uses.
    let sealedToken: [UInt8]
    /// The kinds of updates that it requests.
    let kinds: [Text]
    private unowned let node: any BotContext
    private let id: ProjectID
    private let epoch: UInt64
    private let client: BotClient
    private var offset: Int64?
    private var failures = 0
    /// When the first call after the last failure began.
    private var resumedAt: Int64?
    /// The pause after a conflict with a webhook.
    private var webhookPause: LoopTimer?

    /// Polls until the poller is released or the leadership ends.
    init(_ project: Project, node: any BotContext, epoch: UInt64) {
        (self.node, id, self.epoch) = (node, project.id, epoch)
        sealedToken = project.settings.sealedToken
        kinds = node.state.updateKinds(of: project.id)
        client = node.delivery.client.sibling(
            maxConnections: 1, answerBytes: Limits.responseBytes, answer: Limits.response)
        poll(after: .zero)
    }

    /// Tries again now if a webhook was in the way.
    func webhookMayBeGone() {
        if webhookPause?.isPending == true { webhookPause?.reschedule(after: .zero) }
    }

    private var isActive: Bool { node.officeEpoch == epoch && !node.isStopping }
    private var recorded: IntakeFailure? { node.state.project(id)?.intake.pollFailure }

    @discardableResult
    private func poll(after pause: Duration) -> LoopTimer {
        node.loop.schedule(after: pause) { [weak self] in self?.poll() }
    }

    private func poll() {
        guard isActive else { return }
        guard let token = node.secrets.open(sealedToken, for: .botToken) else {
            return failed(.noToken)
        }
        let started = node.loop.now
        resumedAt = resumedAt ?? started
        // After a failure, a short call shows the recovery promptly.
        let isProbe = recorded.map { $0.cause != .otherPoller } ?? false
        let method = BotMethod.getUpdates(
            offset: offset, limit: isProbe ? 1 : UpdateBatch.limit,
            timeoutSeconds: isProbe ? 0 : Limits.timeoutSeconds, kinds: kinds)
        offset = nil
        client.call(method, token: token) { [weak self] result in
            guard let self, isActive else { return }
            switch BotCallFailure.check(result) {
            case .failure(let failure): failed(failure)
            case .success(let response):
                guard let batch = UpdateBatch(response.body) else { return failed(.malformed) }
                succeeded()
                commit(batch, from: 0, started: started)
            }
        }
    }

    private func commit(_ batch: UpdateBatch, from index: Int, started: Int64) {
        guard isActive else { return }
        guard index < batch.count else {
            let wait = offset == nil ? max(0, started + Limits.emptyInterval - node.loop.now) : 0
            poll(after: .nanoseconds(wait))
            return
        }
        let proceed = { [weak self] (updateID: Int64?) in
            if let updateID, updateID < .max { self?.offset = updateID + 1 }
            self?.commit(batch, from: index + 1, started: started)
        }
        do {
            let body = batch.json(at: index)
            let update = try Update.decode(body)
            node.updateReceiver.receive(update, body: body, of: id) { [weak self] isSettled in
                if isSettled { proceed(update.id) } else { self?.poll(after: Limits.commitPause) }
            }
        } catch {
            node.log.warning(
                "update rejected", ["project": .count(id.rawValue), "reason": .text("\(error)")])
            node.loop.later { proceed(batch.id(at: index)) }
        }
    }

    private func succeeded() {
        let quiet = node.loop.now - (resumedAt ?? node.loop.now)
        if recorded?.cause == .otherPoller, quiet < Limits.conflictQuiet { return }
        failures = 0
        guard recorded != nil else { return }
        node.log.info("telegram polling resumed", ["project": .count(id.rawValue)])
        report(nil)
    }

    private func failed(_ error: BotCallFailure) {
        (failures, resumedAt) = (failures + 1, nil)
        let pause = poll(after: error.pause(after: failures))
        let isWebhook = error.failure.cause == .webhookActive
        webhookPause = isWebhook ? pause : nil
        // A conflict is expected while the project switches between polling and a webhook.
        if isWebhook, node.state.project(id)?.intake.pendingSync != nil { return }
        guard recorded?.cause != error.failure.cause else { return }
        node.log.warning(
            "telegram polling failed",
            ["project": .count(id.rawValue), "reason": .text(error.failure.reason.string)])
        report(error.failure)
    }

    private func report(_ failure: IntakeFailure?) {
        node.submit(.reportIntake(id, .polled(failure))) { _ in
            // If it is not committed, the next call reports again.
        }
    }
}
