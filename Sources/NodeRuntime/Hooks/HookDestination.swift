import APIModels
import Base
import Deliveries
import HTTP
import Jobs
import Replica
import Routing
import Wire

/// Outgoing webhooks: each is an endpoint with one ordering key. `Hook.retryPolicy` has their
/// backoff and expiry.
struct HookDestination: ImmediateDestination {
    unowned let node: any JobContext
    let traits = DestinationTraits(
        label: DeliveryMetrics.hooks, failureMessage: "outgoing webhook delivery failed",
        events: [.hook], concurrency: 1,
        timeout: .seconds(10))

    var pendingKeys: [DeliveryKey] {
        node.state.waitingHooks.map { DeliveryKey(endpoint: $0.rawValue) }
    }

    func key(affectedBy event: Event) -> DeliveryKey? {
        guard case .hookChanged(let id) = event else { return nil }
        return DeliveryKey(endpoint: id.rawValue)
    }

    func next(for key: DeliveryKey, after sequence: Int64) -> Int64? {
        guard let hook = hook(key), hook.settings.isEnabled else { return nil }
        return node.state.delivery(to: hook.id, after: sequence)?.sequence
    }

    func retryState(of key: DeliveryKey) -> RetryState { hook(key)?.retry ?? RetryState() }

    func request(for key: DeliveryKey, sequence: Int64) throws(RequestFailure) -> OutgoingRequest {
        guard let hook = hook(key),
            let delivery = node.state.delivery(to: hook.id, after: sequence - 1)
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
        let reports = attempts.map { HookReport(hook: HookID($0.key.endpoint), $0.report) }
        node.submit(.hooks(.finishDeliveries(reports))) { answer in
            if case .applied = answer { completion(true) } else { completion(false) }
        }
    }

    private func hook(_ key: DeliveryKey) -> Hook? { node.state.hook(HookID(key.endpoint)) }
}
