import Base
import HTTP
import Jobs
import Routing
import Wire

/// Deliveries with the same key are sent one at a time and in order, and share their backoff.
package struct DeliveryKey: Hashable {
    /// One configured receiver, such as an outgoing webhook. It has its own connections.
    package var endpoint: Int64
    /// Separates independent deliveries to one endpoint, such as those of different chats.
    package var ordering: Int64

    package init(endpoint: Int64, ordering: Int64 = 0) {
        self.endpoint = endpoint
        self.ordering = ordering
    }
}

/// The deliveries that wait for a destination. Their sequence numbers are positive.
package protocol PendingDeliveries {
    /// The oldest delivery of `key` after `sequence`; nil if there is none or the key is paused.
    func next(for key: DeliveryKey, after sequence: Int64) -> Int64?
    /// The committed backoff of `key`.
    func retryState(of key: DeliveryKey) -> RetryState
    /// An endpoint's own limit on requests in flight; nil if only the destination's applies.
    func concurrency(of endpoint: Int64) -> Int?
    /// Whether a delivery that had to wait for a connection may still be sent.
    func isWanted(_ key: DeliveryKey, sequence: Int64) -> Bool
}

extension PendingDeliveries {
    package func concurrency(of endpoint: Int64) -> Int? { nil }
    package func isWanted(_ key: DeliveryKey, sequence: Int64) -> Bool { true }
}

/// A kind of outside service that a `DeliveryQueue` calls. Delivery is at least once: a new leader
/// repeats the attempts that were not committed. Loop's thread only.
package protocol Destination: PendingDeliveries {
    var traits: DestinationTraits { get }
    /// The keys that have deliveries. Read when the node becomes the leader.
    var pendingKeys: [DeliveryKey] { get }
    /// The keys that an event gives a new delivery or a new backoff.
    func keys(affectedBy event: Event) -> [DeliveryKey]

    typealias Prepared = (Result<OutgoingRequest, RequestFailure>) -> Void
    /// Builds the request of a delivery that `next` has just returned, once per attempt. It may
    /// complete at once or later.
    func prepare(_ key: DeliveryKey, sequence: Int64, completion: @escaping Prepared)
    /// Decides what a response means. An attempt without a response has failed.
    func interpret(_ response: HTTPResponse, for key: DeliveryKey, sequence: Int64) -> AttemptResult

    /// Stores results: removes what was delivered, counts each attempt in its `RetryState`, expires
    /// old deliveries and adds to the `DeliveryHistory`. The same attempts come again if
    /// `completion` is given false.
    func commit(_ attempts: [FinishedAttempt], completion: @escaping (Bool) -> Void)
}

/// A destination that builds its requests from memory.
package protocol ImmediateDestination: Destination {
    /// `prepare` without a completion.
    func request(for key: DeliveryKey, sequence: Int64) throws(RequestFailure) -> OutgoingRequest
}

extension ImmediateDestination {
    package func prepare(_ key: DeliveryKey, sequence: Int64, completion: @escaping Prepared) {
        completion(
            Result { () throws(RequestFailure) in try request(for: key, sequence: sequence) })
    }
}

/// How the queue treats a destination. Its backoff and expiry are a `RetryPolicy`.
package struct DestinationTraits {
    /// The value of the metrics' `destination` label, and the log field of the endpoint's ID.
    package var label: String
    /// The log message of a failed attempt.
    package var failureMessage: String
    /// The kinds of events that `Destination.keys(affectedBy:)` receives.
    package var events: Set<EventKind>
    /// Requests in flight to one endpoint, each with a different key.
    package var concurrency: Int
    /// For connecting, and again for the response.
    package var timeout: Duration
    /// If set, a response counts only with its whole body, which may have this size. Otherwise the
    /// status and headers are enough.
    package var maxBodyBytes: Int?
    /// Without `maxBodyBytes`: a body up to this size is read. A larger one is left out.
    package var optionalBodyBytes = 64 << 10
    /// Whether connections outlive a burst of deliveries, which saves the next one a handshake.
    package var keepsConnections = false

    package init(
        label: String, failureMessage: String, events: Set<EventKind>, concurrency: Int,
        timeout: Duration,
        maxBodyBytes: Int? = nil
    ) {
        self.label = label
        self.failureMessage = failureMessage
        self.events = events
        self.concurrency = concurrency
        self.timeout = timeout
        self.maxBodyBytes = maxBodyBytes
    }
}

/// An HTTP request and the server that receives it.
package struct OutgoingRequest {
    let server: ServiceURL
    /// Already has its `Host` header.
    package var http: HTTPRequest
    /// Names a value that the request overwrites at its endpoint. Requests for one value are sent
    /// one at a time, in the order in which they were built, even if their keys differ.
    package var overwrites: Text?

    package init(_ method: HTTPMethod, _ server: ServiceURL, target: String, body: [UInt8] = []) {
        var headers = HTTPHeaders()
        headers.append("Host", server.authority)
        self.server = server
        http = HTTPRequest(method: method, target: target, headers: headers, body: body)
    }
}

/// A request was not built.
package struct RequestFailure: Error {
    let result: AttemptResult
    /// Whether the cause is in this node, and is likely to pass.
    package private(set) var isTemporary = false

    /// The attempt has failed for a cause that is likely to pass.
    package init(temporary reason: Text) { (result, isTemporary) = (.failed(reason: reason), true) }
    /// The attempt has failed.
    package init(_ reason: Text) { result = .failed(reason: reason) }
    /// The delivery must not be sent, which is no failure.
    package init(skipping reason: Text) { result = .gone(reason: reason) }
}

/// An attempt that has ended.
package struct FinishedAttempt: Equatable {
    package var key: DeliveryKey
    package var report: AttemptReport
}
