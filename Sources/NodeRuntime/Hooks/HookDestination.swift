import APIModels
import Base
import Deliveries
import HTTP
import Jobs
import Replica
import Routing
import Wire

/// Outgoing webhooks: each is an endpoint, and each of its `HookLanes` an ordering key. Below
/// level 8 it has a single key. `Hook.retryPolicy` has their backoff and expiry.
final class HookDestination: ImmediateDestination {
    /// Requests in flight to one webhook, which are 600 events a second if each takes 100 ms.
    private static let requests = 64
    /// The statuses with which a working receiver rejects a single event.
    private static let rejections: Set<UInt32> = [400, 409, 413, 422]

    let traits = DestinationTraits(
        label: DeliveryMetrics.hooks, failureMessage: "outgoing webhook delivery failed",
        events: [.hook], concurrency: HookDestination.requests,
        timeout: .seconds(10))
    private unowned let node: any JobContext
    /// The lanes of the enabled webhooks for which events wait.
    private var lanes: [HookID: HookLanes] = [:]
    /// The webhooks whose latest attempt was such a rejection.
    private var rejecting: Set<Int64> = []

    init(node: any JobContext) { self.node = node }

    var pendingKeys: [DeliveryKey] {
        lanes = [:]
        return node.state.waitingHooks.flatMap { keys(affectedBy: .hookChanged($0)) }
    }

    func keys(affectedBy event: Event) -> [DeliveryKey] {
        if case .hookBackoffEnded(let id, let sequence) = event {
            guard let lane = lanes[id]?.lane(of: sequence) else { return [] }
            return [DeliveryKey(endpoint: id.rawValue, ordering: lane)]
        }
        guard case .hookChanged(let id) = event else { return [] }
        let changed = node.read { update(id, in: $0) }
        return changed.map { DeliveryKey(endpoint: id.rawValue, ordering: $0) }
    }

    /// Returns the lanes that may have something new to send.
    private func update(_ id: HookID, in state: RoutingState) -> [Int64] {
        guard state.level.has(.parallelEvents) else { return [0] }
        guard state.hook(id)?.settings.isEnabled == true,
            let oldest = state.delivery(to: id, after: 0)
        else {
            lanes[id] = nil
            return []
        }
        var changed = lanes[id, default: HookLanes()].update(id, in: state)
        if oldest.what.kind == .customerErased, let lane = lanes[id]?.lane(of: oldest.sequence) {
            changed.append(lane)
        }
        return changed
    }

    func next(for key: DeliveryKey, after sequence: Int64) -> Int64? {
        node.read { (state: RoutingState) -> Int64? in
            let id = HookID(key.endpoint)
            guard state.hook(id)?.settings.isEnabled == true,
                let delivery = first(of: key, after: sequence, in: state)
            else { return nil }
            // After an erasure, a new leader cannot find out which events are the customer's.
            if delivery.what.kind == .customerErased, state.level.has(.parallelEvents),
                state.delivery(to: id, after: 0)?.sequence != delivery.sequence
            {
                return nil
            }
            return delivery.sequence
        }
    }

    func retryState(of key: DeliveryKey) -> RetryState {
        node.read { (state: RoutingState) -> RetryState in
            guard let delivery = first(of: key, after: 0, in: state) else { return RetryState() }
            return state.backoff(of: delivery, to: HookID(key.endpoint))
        }
    }

    private func first(of key: DeliveryKey, after sequence: Int64, in state: RoutingState)
        -> HookDelivery?
    {
        let id = HookID(key.endpoint)
        guard state.level.has(.parallelEvents) else {
            return state.delivery(to: id, after: sequence)
        }
        return lanes[id]?.first(in: key.ordering, after: sequence, of: id, in: state)
    }

    /// A receiver that is down or overloaded gets one request at a time, until one succeeds.
    func concurrency(of endpoint: Int64) -> Int? {
        let failures = node.read { $0.hook(HookID(endpoint))?.failures } ?? 0
        return failures >= UInt32(Self.requests) && !rejecting.contains(endpoint) ? 1 : nil
    }

    func request(for key: DeliveryKey, sequence: Int64) throws(RequestFailure) -> OutgoingRequest {
        guard let hook = node.state.hook(HookID(key.endpoint)),
            let delivery = node.state.delivery(sequence, to: hook.id)
        else { preconditionFailure("the queue builds only requests of pending deliveries") }
        guard let url = HookURL(hook.settings.url.string) else {
            throw RequestFailure("the webhook's URL is not valid; change it")
        }
        guard let secret = node.secrets.open(hook.sealedSecret, for: .hookSecret) else {
            throw RequestFailure("this cluster can't read the hook's secret; renew it")
        }
        let body = JSON.encode(HookPost(delivery, to: hook, in: node.state))
        let seconds = node.clusterTime.milliseconds / 1000
        var request = OutgoingRequest(.post, url.service, target: url.target, body: body)
        request.http.headers.append("Content-Type", "application/json")
        request.http.headers.append("User-Agent", "Roundhouse/\(Roundhouse.version)")
        request.http.headers.append("Roundhouse-Event", delivery.what.kind.word)
        request.http.headers.append("Roundhouse-Delivery", hook.name(of: delivery))
        request.http.headers.append(
            "Roundhouse-Signature", HookPost.signature(of: body, secret: secret, at: seconds))
        return request
    }

    func interpret(_ response: HTTPResponse, for: DeliveryKey, sequence: Int64) -> AttemptResult {
        Self.result(ofStatus: response.status)
    }

    static func result(ofStatus status: Int) -> AttemptResult {
        switch status {
        case 200..<300: .delivered
        case 410: .gone(reason: "the receiver answered 410: it wants no more")
        default: .failed(reason: Text("the receiver answered \(status)"))
        }
    }

    func commit(_ attempts: [FinishedAttempt], completion: @escaping (Bool) -> Void) {
        for attempt in attempts {
            if Self.rejections.contains(attempt.report.status ?? 0) {
                rejecting.insert(attempt.key.endpoint)
            } else {
                rejecting.remove(attempt.key.endpoint)
            }
        }
        let reports = attempts.map { HookReport(hook: HookID($0.key.endpoint), $0.report) }
        node.submit(.hooks(.finishDeliveries(reports))) { answer in
            if case .applied = answer { completion(true) } else { completion(false) }
        }
    }
}
