import HTTP
import HTTPService
import Transport
import Wire

/// Calls translation services for one node. It repeats a request only in another form, when the
/// service did not accept the first. Loop's thread only.
package final class Translator {
    package typealias Outcome = Result<TranslatedText, TranslationFailure>

    package enum Purpose {
        case messages
        /// An agent is waiting to send, so the text goes to the front of the queue.
        case reply
        /// Like `reply`, and is also sent while the service is paused.
        case test
    }

    /// What happened to a request, for metrics and the log.
    package enum Attempt {
        /// The request failed in this node's queue.
        case skipped
        case ended(milliseconds: Int64, failure: TranslationFailure?)
    }

    struct Limits {
        /// Requests in flight to all services, and to one.
        var inFlight = 32
        var inFlightPerService = 8
        var waitingPerService = 100
        var wait: Duration = .seconds(10)
        var connect: Duration = .seconds(5)
        var response: Duration = .seconds(30)
        var responseBytes = 1 << 20
        /// Shorter than servers keep their idle connections.
        var idle: Duration = .seconds(3)
        /// An unused service's failures and key are dropped after this time.
        var memory: Duration = .seconds(300)
    }

    /// One HTTP request, for one or more texts.
    private final class Request {
        let texts: [MaskedText]
        let target: LanguageTag
        let purpose: Purpose
        let isWanted: () -> Bool
        let completion: ([Outcome]) -> Void
        var expiry: LoopTimer?
        /// The form to try after the lane's own was not accepted.
        var alternative: (any ServiceProtocol)?

        /// A long text can be refused only because its output limit exceeds the model's context.
        var showsAcceptedForm: Bool { alternative == nil || texts[0].plain.utf8.count <= 256 }

        init(
            _ texts: [MaskedText], to target: LanguageTag, purpose: Purpose,
            isWanted: @escaping () -> Bool, completion: @escaping ([Outcome]) -> Void
        ) {
            (self.texts, self.target, self.purpose) = (texts, target, purpose)
            (self.isWanted, self.completion) = (isWanted, completion)
        }

        func fail(_ failure: TranslationFailure) {
            completion(texts.map { _ in .failure(failure) })
        }
    }

    /// The connections and the queue of one `TranslationAccess`.
    private final class Lane {
        /// Once `isProven`, the form that the service is known to accept.
        var dialect: any ServiceProtocol
        var isProven = false
        let client: ServiceClient
        var health = ServiceHealth()
        var waiting: [Request] = []
        var inFlight = 0
        var expiry: LoopTimer?

        init(_ dialect: any ServiceProtocol, client: ServiceClient) {
            (self.dialect, self.client) = (dialect, client)
        }
    }

    private let loop: EventLoop
    private let network: OutgoingNetwork
    private let limits: Limits
    private let observe: (Attempt) -> Void
    private var lanes: [TranslationAccess: Lane] = [:]
    private var inFlight = 0

    package convenience init(
        loop: EventLoop, network: OutgoingNetwork, observe: @escaping (Attempt) -> Void
    ) {
        self.init(loop: loop, network: network, limits: Limits(), observe: observe)
    }

    init(
        loop: EventLoop, network: OutgoingNetwork, limits: Limits,
        observe: @escaping (Attempt) -> Void
    ) {
        (self.loop, self.network, self.limits, self.observe) = (loop, network, limits, observe)
    }

    /// Whether a text has letters outside the parts that are protected.
    package static func needsTranslation(_ source: SourceText) -> Bool {
        MaskedText(source.text, keeping: source.kept).hasWords
    }

    /// Completes once, in a later iteration of the loop, with one outcome per text. A text that
    /// needs no translation comes back as it is. Texts can wait in the queue, so `isWanted` is
    /// asked just before each request is sent. Without a `source`, the service detects it.
    package func translate(
        _ texts: [SourceText], from source: String? = nil, to language: String,
        using access: TranslationAccess, for purpose: Purpose,
        while isWanted: @escaping () -> Bool = { true },
        completion: @escaping ([Outcome]) -> Void
    ) {
        var outcomes = texts.map {
            Outcome.success(TranslatedText(text: $0.text, sourceLanguage: nil, changed: []))
        }
        let masked = texts.map {
            MaskedText($0.text, keeping: $0.kept, in: source.map(LanguageTag.init))
        }
        var places = masked.indices.filter { masked[$0].hasWords }[...]
        var missing = places.count
        let finish = { [loop] in loop.later { completion(outcomes) } }
        guard missing > 0 else { return finish() }
        let lane: Lane
        do {
            lane = try self.lane(for: access)
        } catch {
            for place in places { outcomes[place] = .failure(error) }
            return finish()
        }
        while !places.isEmpty {
            let batch = places.prefix(lane.dialect.batchSize(of: places.map { masked[$0] }))
            places = places.dropFirst(batch.count)
            let texts = batch.map { masked[$0] }
            let target = LanguageTag(language)
            let request = Request(texts, to: target, purpose: purpose, isWanted: isWanted) {
                results in
                for (place, result) in zip(batch, results) { outcomes[place] = result }
                missing -= batch.count
                if missing == 0 { finish() }
            }
            enqueue(request, in: lane)
        }
    }

    private func lane(for access: TranslationAccess) throws(TranslationFailure) -> Lane {
        let lane = if let known = lanes[access] { known } else { try makeLane(for: access) }
        lanes[access] = lane
        lane.expiry?.cancel()
        lane.expiry = loop.schedule(after: limits.memory) { [weak self] in
            self?.lanes[access] = nil
        }
        return lane
    }

    private func makeLane(for access: TranslationAccess) throws(TranslationFailure) -> Lane {
        let dialect = try access.makeProtocol()
        var bounds = ServiceClient.Limits(connections: limits.inFlightPerService)
        (bounds.connect, bounds.answer) = (limits.connect, limits.response)
        (bounds.idle, bounds.answerBytes) = (limits.idle, limits.responseBytes)
        let client = network.client(
            of: dialect.endpoint, name: "the service", limits: bounds, loop: loop)
        return Lane(dialect, client: client)
    }

    private func enqueue(_ request: Request, in lane: Lane) {
        if request.purpose != .test, let failure = lane.health.refusal(at: loop.now) {
            return skip(request, failure)
        }
        let firstMessage = lane.waiting.firstIndex { $0.purpose == .messages }
        let place = request.purpose == .messages ? nil : firstMessage
        lane.waiting.insert(request, at: place ?? lane.waiting.count)
        request.expiry = loop.schedule(after: limits.wait) { [weak self, weak lane, weak request] in
            guard let lane, let request else { return }
            lane.waiting.removeAll { $0 === request }
            self?.skip(request, TranslationFailure(.busy))
        }
        startRequests()
        if lane.waiting.count > limits.waitingPerService {
            skip(lane.waiting.removeLast(), TranslationFailure(.busy))
        }
    }

    private func skip(_ request: Request, _ failure: TranslationFailure) {
        request.expiry?.cancel()
        observe(.skipped)
        request.fail(failure)
    }

    /// The service with the fewest requests in flight goes first, so a slow one starves no other.
    private func startRequests() {
        while inFlight < limits.inFlight,
            let lane = lanes.values.filter(canStart).min(by: { $0.inFlight < $1.inFlight })
        {
            start(lane.waiting.removeFirst(), in: lane)
        }
    }

    private func canStart(_ lane: Lane) -> Bool {
        guard let next = lane.waiting.first else { return false }
        let isAlone = lane.health.isProbing && next.purpose != .test
        return lane.inFlight < (isAlone ? 1 : limits.inFlightPerService)
    }

    private func start(_ request: Request, in lane: Lane) {
        guard request.isWanted() else { return skip(request, TranslationFailure(.withdrawn)) }
        request.expiry?.cancel()
        inFlight += 1
        lane.inFlight += 1
        let (round, started) = (lane.health.round, loop.now)
        let dialect = request.alternative ?? lane.dialect
        let http = dialect.request(for: request.texts, to: request.target)
        lane.client.send(http) { [weak self, weak lane] result in
            guard let self, let lane else { return }
            inFlight -= 1
            lane.inFlight -= 1
            let outcomes = Self.outcomes(of: result, for: request.texts, dialect)
            let failure = outcomes.lazy.compactMap(\.failure).first
            if failure != nil, case .success(let response) = result,
                let alternative = dialect.alternative(after: response)
            {
                request.alternative = alternative
                loop.later { [weak self] in
                    self?.enqueue(request, in: lane)
                    self?.startRequests()
                }
                return
            }
            if failure == nil, !lane.isProven, request.showsAcceptedForm {
                (lane.dialect, lane.isProven) = (dialect, true)
            }
            observe(.ended(milliseconds: (loop.now - started) / 1_000_000, failure: failure))
            if let failure, failure.affectsService {
                // Without a response there is no Retry-After.
                let retryAfter = (try? result.get())?.header("Retry-After")
                lane.health.failed(
                    failure, startedIn: round, retryAfter: retryAfter.flatMap { Int64($0.string) },
                    at: loop.now)
                failWaitingIfPaused(lane)
            } else {
                lane.health.succeeded(startedIn: round)
            }
            request.completion(outcomes)
            // By then the client has released this request's connection for the next one.
            loop.later { [weak self] in self?.startRequests() }
        }
    }

    private func failWaitingIfPaused(_ lane: Lane) {
        guard let failure = lane.health.refusal(at: loop.now) else { return }
        let refused = lane.waiting.filter { $0.purpose != .test }
        lane.waiting.removeAll { $0.purpose != .test }
        for request in refused { skip(request, failure) }
    }

    private static func outcomes(
        of result: Result<HTTPResponse, ServiceClient.Failure>, for texts: [MaskedText],
        _ dialect: any ServiceProtocol
    ) -> [Outcome] {
        do throws(TranslationFailure) {
            switch result {
            case .success(let response): return try dialect.outcomes(of: response, for: texts)
            case .failure(.notSent(let reason)), .failure(.lost(let reason)):
                let privateHost = TransportError.notPermitted(host: dialect.endpoint.host)
                let advice = "; a private address needs the node setting hooks.allowPrivate"
                throw TranslationFailure(
                    .unreachable, reason + (reason.hasSuffix("\(privateHost)") ? advice : ""))
            }
        } catch {
            return texts.map { _ in .failure(error) }
        }
    }
}

extension Translator.Outcome {
    /// The failure, if there is one.
    var failure: TranslationFailure? {
        if case .failure(let failure) = self { failure } else { nil }
    }
}
