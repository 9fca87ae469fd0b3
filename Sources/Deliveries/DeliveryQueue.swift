import Base
import HTTP
import HTTPService
import Routing
import Transport
import Wire

/// Carries out the `DeliverySchedule` of one destination during one leader's term. Loop's thread
/// only.
final class DeliveryQueue {
    private enum Limits {
        /// Shorter than servers keep their idle connections.
        static let idle: Duration = .seconds(3)
        /// The pause after a failed commit.
        static let commitAgain: Duration = .milliseconds(500)
    }

    /// See `OutgoingRequest.overwrites`.
    private struct RemoteValue: Hashable {
        let endpoint: Int64
        let name: Text
    }
    private typealias Write = (request: OutgoingRequest, key: DeliveryKey, sequence: Int64)

    /// Called for each attempt that ends, before it is committed.
    var onAttempt: ((FinishedAttempt) -> Void)?
    private let destination: any Destination
    private let network: OutgoingNetwork
    private let loop: EventLoop
    private let now: () -> LogTime
    private let isLeading: () -> Bool
    private var schedule: DeliverySchedule
    private var clients: [Int64: ServiceClient] = [:]
    private var timers: [DeliveryKey: LoopTimer] = [:]
    /// The requests for each value, of which the first is in flight.
    private var writes: [RemoteValue: [Write]] = [:]
    private var isRunDue = false

    /// Starts with the pending deliveries. Nothing is sent or committed once `isLeading` is false.
    init(
        _ destination: any Destination, network: OutgoingNetwork, loop: EventLoop,
        now: @escaping () -> LogTime, isLeading: @escaping () -> Bool
    ) {
        self.destination = destination
        self.network = network
        self.loop = loop
        self.now = now
        self.isLeading = isLeading
        schedule = DeliverySchedule(concurrency: destination.traits.concurrency)
        for key in destination.pendingKeys { wake(key) }
    }

    /// The key may have something to send.
    func wake(_ key: DeliveryKey) {
        input { $0.wake(key) }
    }

    /// Cancels the timers of a queue that is about to be dropped.
    func close() {
        for timer in timers.values { timer.cancel() }
    }

    /// Gives the schedule an event. Its effects are taken once, at the end of the loop's iteration.
    private func input(_ event: (inout DeliverySchedule) -> Void) {
        event(&schedule)
        guard !isRunDue else { return }
        isRunDue = true
        loop.later { [weak self] in self?.run() }
    }

    private func run() {
        isRunDue = false
        guard isLeading() else { return }
        for effect in schedule.takeEffects(at: now(), destination) {
            switch effect {
            case .send(let key, let sequence): send(key, sequence)
            case .wake(let key, let delay):
                timers[key]?.cancel()
                timers[key] = loop.schedule(after: delay) { [weak self] in
                    self?.timers[key] = nil
                    self?.wake(key)
                }
            case .commit(let attempts): commit(attempts)
            case .release(let endpoint):
                if !destination.traits.keepsConnections { clients[endpoint] = nil }
            }
        }
    }

    private func send(_ key: DeliveryKey, _ sequence: Int64) {
        destination.prepare(key, sequence: sequence) { [weak self] prepared in
            guard let self, isLeading() else { return }
            switch prepared {
            case .success(let request): sendInTurn(request, key, sequence)
            case .failure(let failure): finish(key, sequence, failure.result)
            }
        }
    }

    private func sendInTurn(_ request: OutgoingRequest, _ key: DeliveryKey, _ sequence: Int64) {
        guard let name = request.overwrites else { return send(request, key, sequence) }
        let value = RemoteValue(endpoint: key.endpoint, name: name)
        writes[value, default: []].append((request, key, sequence))
        if writes[value]?.count == 1 { send(request, key, sequence) }
    }

    private func endWrite(of value: RemoteValue) {
        writes[value]?.removeFirst()
        if let next = writes[value]?.first {
            send(next.request, next.key, next.sequence)
        } else {
            writes[value] = nil
        }
    }

    private func send(_ request: OutgoingRequest, _ key: DeliveryKey, _ sequence: Int64) {
        let client = client(of: key.endpoint, for: request.server)
        let started = loop.now
        let value = request.overwrites.map { RemoteValue(endpoint: key.endpoint, name: $0) }
        let isWanted = { [isLeading, destination] in
            isLeading() && destination.isWanted(key, sequence: sequence)
        }
        client.send(request.http, begin: isWanted) { [weak self] outcome in
            // A client that is replaced while it connects would otherwise never complete.
            withExtendedLifetime(client) {}
            guard let self, isLeading() else { return }
            let milliseconds = UInt32(clamping: (loop.now - started) / 1_000_000)
            switch outcome {
            case .failure(.notSent(let reason)), .failure(.lost(let reason)):
                finish(key, sequence, .failed(reason: Text(reason)), milliseconds: milliseconds)
            case .success(let response):
                finish(
                    key, sequence, destination.interpret(response, for: key, sequence: sequence),
                    status: UInt32(clamping: response.status), milliseconds: milliseconds)
            }
            if let value { loop.later { [weak self] in self?.endWrite(of: value) } }
        }
    }

    private func client(of endpoint: Int64, for server: ServiceURL) -> ServiceClient {
        if let client = clients[endpoint], client.url == server { return client }
        let traits = destination.traits
        var limits = ServiceClient.Limits(connections: traits.concurrency)
        limits.connect = traits.timeout
        limits.answer = traits.timeout
        limits.idle = Limits.idle
        limits.answerBytes = traits.maxBodyBytes ?? traits.optionalBodyBytes
        limits.isHeadEnough = traits.maxBodyBytes == nil
        let client = network.client(of: server, name: "the receiver", limits: limits, loop: loop)
        clients[endpoint] = client
        return client
    }

    private func finish(
        _ key: DeliveryKey, _ sequence: Int64, _ result: AttemptResult, status: UInt32? = nil,
        milliseconds: UInt32? = nil
    ) {
        let report = AttemptReport(
            sequence: sequence, failures: destination.retryState(of: key).failures, result: result,
            status: status, milliseconds: milliseconds)
        let attempt = FinishedAttempt(key: key, report: report)
        onAttempt?(attempt)
        input { $0.finished(attempt) }
    }

    private func commit(_ attempts: [FinishedAttempt]) {
        destination.commit(attempts) { [weak self] succeeded in
            guard let self else { return }
            if succeeded { return input { $0.commitEnded(succeeded: true) } }
            _ = loop.schedule(after: Limits.commitAgain) { [weak self] in
                self?.input { $0.commitEnded(succeeded: false) }
            }
        }
    }
}
