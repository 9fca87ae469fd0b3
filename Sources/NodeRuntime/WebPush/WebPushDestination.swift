import APIModels
import Base
import Crypto
import Deliveries
import HTTP
import Jobs
import Replica
import Routing
import Wire

/// Web Push (RFC 8030): each push service is an endpoint, and each device an ordering key.
/// `PushQueue` has their backoff and expiry.
final class WebPushDestination: ImmediateDestination {
    let traits = DestinationTraits(
        label: DeliveryMetrics.push, failureMessage: "push notification failed", events: [.push],
        concurrency: 16, timeout: .seconds(10))

    private unowned let node: any JobContext
    private var tokens: (sealedKey: [UInt8], issuer: VAPIDTokens)?
    /// Each device's latest request, until its result is committed.
    private var requested: [DeliveryKey: PushNotice] = [:]
    /// The `Retry-After` of failed attempts that are not committed yet.
    private var pauses: [DeliveryKey: UInt32] = [:]

    init(node: any JobContext) { self.node = node }

    var pendingKeys: [DeliveryKey] {
        node.state.pushDevices.filter { !node.state.pushQueue(of: $0.id).notices.isEmpty }
            .map(DeliveryKey.init)
    }

    func keys(affectedBy event: Event) -> [DeliveryKey] {
        guard case .pushDue(let id) = event, let device = node.state.pushDevice(id) else {
            return []
        }
        return [DeliveryKey(device)]
    }

    func next(for key: DeliveryKey, after sequence: Int64) -> Int64? {
        node.state.pushQueue(of: key.device).notices.first { $0.sequence > sequence }?.sequence
    }

    func retryState(of key: DeliveryKey) -> RetryState {
        node.state.pushQueue(of: key.device).retry
    }

    /// The agent can lose the session or the device, or an erasure begin, while the connection is
    /// being made. A notification that a later one has replaced meanwhile is still sent.
    func isWanted(_ key: DeliveryKey, sequence: Int64) -> Bool {
        guard let device = node.state.pushDevice(key.device) else { return false }
        return requested[key].map { isDue($0, device) } ?? false
    }

    func request(for key: DeliveryKey, sequence: Int64) throws(RequestFailure) -> OutgoingRequest {
        let notices = node.state.pushQueue(of: key.device).notices
        guard let device = node.state.pushDevice(key.device),
            let notice = notices.first(where: { $0.sequence == sequence }), isDue(notice, device)
        else { throw RequestFailure(skipping: "the notification is no longer needed") }
        let payload = PushPayload(notice, for: device.registration, in: node.state)
        guard let stored = node.secrets.open(device.registration.sealed, for: .pushSubscription),
            let subscription = PushSubscription(stored: stored),
            let authorization = authorization(for: subscription.url.service.webOrigin),
            let body = PushEncryption.encrypt(
                JSON.encode(payload), to: subscription.publicKey, auth: subscription.auth)
        else {
            throw RequestFailure(
                "this cluster cannot decrypt the subscription; turn notifications off and on again")
        }
        let url = subscription.url
        let seconds = (notice.expiresAt.milliseconds - node.logTime.milliseconds + 999) / 1000
        // Keyed by the browser's secret, so that the service cannot link devices or count sessions.
        let topic = HKDF.derive(
            key: subscription.auth, info: Array("roundhouse topic \(payload.tag)".utf8), length: 24)
        var request = OutgoingRequest(.post, url.service, target: url.target, body: body)
        request.http.headers.append("Authorization", authorization)
        request.http.headers.append("Content-Encoding", "aes128gcm")
        request.http.headers.append("Content-Type", "application/octet-stream")
        request.http.headers.append("TTL", "\(max(seconds, 0))")
        request.http.headers.append("Topic", Base64URL.string(topic))
        request.http.headers.append("Urgency", "high")
        request.http.headers.append("User-Agent", "Roundhouse/\(Roundhouse.version)")
        requested[key] = notice
        return request
    }

    func interpret(_ response: HTTPResponse, for key: DeliveryKey, sequence: Int64) -> AttemptResult
    {
        let answer = "the push service answered \(response.status)"
        switch response.status {
        case 200..<300: return .delivered
        case 404, 410: return .gone(reason: Text("\(answer): the subscription has ended"))
        case 401, 403:
            return .failed(reason: Text("\(answer); check the node setting hooks.pushContact"))
        default:
            pauses[key] = response.retryAfterSeconds(at: node.clusterTime)
            return .failed(reason: Text(answer))
        }
    }

    func commit(_ attempts: [FinishedAttempt], completion: @escaping (Bool) -> Void) {
        let reports = attempts.map {
            PushReport($0.key.device, $0.report, retryAfterSeconds: pauses[$0.key] ?? 0)
        }
        node.submit(.push(.finish(reports))) { [self] answer in
            guard case .applied = answer else { return completion(false) }
            for attempt in attempts {
                if attempt.report.result != .delivered { pauses[attempt.key] = nil }
                if requested[attempt.key]?.sequence == attempt.report.sequence {
                    requested[attempt.key] = nil
                }
            }
            completion(true)
        }
    }

    private func isDue(_ notice: PushNotice, _ device: PushDevice) -> Bool {
        node.state.isDue(notice, for: device.agent, at: node.logTime)
    }

    /// Nil if the VAPID key cannot be decrypted.
    private func authorization(for origin: String) -> String? {
        let (sealed, configuration) = (node.state.sealedPushKey, node.configuration)
        if tokens?.sealedKey != sealed {
            let contact = configuration.hooks.pushContact ?? configuration.publicListener.baseURL
            tokens = node.secrets.pushKey(in: node.state).map {
                (sealed, VAPIDTokens(key: $0, contact: contact))
            }
        }
        return tokens?.issuer.authorization(for: origin, at: node.clusterTime.milliseconds / 1000)
    }
}

extension DeliveryKey {
    fileprivate init(_ device: PushDevice) {
        self.init(endpoint: Int64(device.registration.service), ordering: device.id.rawValue)
    }

    fileprivate var device: PushDeviceID { PushDeviceID(ordering) }
}
