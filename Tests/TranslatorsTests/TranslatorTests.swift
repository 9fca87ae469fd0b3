import HTTP
import Routing
import Testing
import Transport
import Wire

@testable import Base
@testable import HTTPService
@testable import Translators

/// The queue over real sockets. The only server is the test's own, on loopback.
@Suite struct TranslatorTests {
    /// A LibreTranslate server that returns texts in upper case, and a translator that calls it.
    private final class Bench {
        let loop: EventLoop
        let front: HTTPFront
        let translator: Translator
        /// The status of the response to a text; nil leaves the request unanswered.
        var status: (String) -> Int? = { _ in 200 }
        var retryAfter: String?
        /// If set, the server is a language model that refuses requests with these parameters.
        var refusedParameters: [String]?
        var received: [String] = []
        /// By text: its translation, or the kind of its failure.
        var results: [String: String] = [:]
        var lastFailure: TranslationFailure?
        private var unanswered: [Exchange] = []

        init(allowsPrivate: Bool = true, _ adjust: (inout Translator.Limits) -> Void = { _ in })
            throws
        {
            loop = try EventLoop()
            front = try HTTPFront(
                loop: loop, listen: try #require(SocketAddress(ip: "127.0.0.1", port: 0)), tls: nil,
                bounds: NodeLimits(), trustedProxies: [])
            let network = OutgoingNetwork(
                tls: nil, resolver: try Resolver(loop: loop), proxy: nil,
                allowsPrivate: allowsPrivate)
            var limits = Translator.Limits()
            adjust(&limits)
            translator = Translator(loop: loop, network: network, limits: limits) { _ in }
            front.onRequest = { [unowned self] in respond(to: $0) }
        }

        private func respondAsModel(to exchange: Exchange, refusing refused: [String]) {
            let members = (try? JSONValue.parse(exchange.request.body))?.members ?? []
            let names = members.dropFirst(2).map(\.name.string)
            received.append(names.joined(separator: " "))
            let body: JSONValue = ["choices": [["message": ["content": #"{"translation": "T"}"#]]]]
            exchange.respond(
                HTTPResponse(
                    status: members.contains { refused.contains($0.name.string) } ? 400 : 200,
                    contentType: "application/json", body: body.serialized()))
        }

        private func respond(to exchange: Exchange) {
            if let refusedParameters {
                return respondAsModel(to: exchange, refusing: refusedParameters)
            }
            let text = (try? JSONValue.parse(exchange.request.body))?["q"]?.string ?? ""
            received.append(text)
            guard let status = status(text) else { return unanswered.append(exchange) }
            let body: JSONValue = ["translatedText": .text(Text(text.uppercased()))]
            var response = HTTPResponse(
                status: status, contentType: "application/json", body: body.serialized())
            if let retryAfter { response.headers.append("Retry-After", retryAfter) }
            exchange.respond(response)
        }

        /// Each `key` is a service of its own.
        func translate(
            _ texts: [String], for purpose: Translator.Purpose = .messages, key: String = "",
            then next: @escaping () -> Void = {}
        ) {
            let access = TranslationAccess(
                service: refusedParameters == nil ? .libreTranslate : .openAI,
                url: "http://\(front.address)", model: "m", key: key)
            translator.translate(
                texts.map { SourceText(Text($0)) }, to: "en", using: access, for: purpose
            ) {
                [unowned self] outcomes in
                for (text, outcome) in zip(texts, outcomes) {
                    switch outcome {
                    case .success(let translation): results[text] = translation.text.string
                    case .failure(let failure):
                        (results[text], lastFailure) = ("\(failure.kind)", failure)
                    }
                }
                next()
            }
        }

        /// Runs the loop until there are this many results, or for at most 20 seconds.
        func run(untilResults count: Int) {
            loop.onTurnEnd = { [unowned self] in if results.count >= count { loop.stop() } }
            _ = loop.schedule(after: .seconds(20)) { [loop] in loop.stop() }
            loop.run()
            #expect(results.count == count)
            front.close()
            loop.shutDown()
        }
    }

    @Test func eachTextHasItsOwnOutcome() throws {
        let bench = try Bench()
        bench.status = { $0 == "bad" ? 400 : 200 }
        bench.translate(["see a.example", "bad", "$50"])
        bench.run(untilResults: 3)
        #expect(
            bench.results == ["see a.example": "SEE a.example", "bad": "refused", "$50": "$50"])
        #expect(bench.received.sorted() == ["bad", "see [1]"])
    }

    @Test(arguments: [
        ([String](), 1), (["max_tokens"], 2), (["response_format"], 3),
        (["response_format", "max_tokens"], 4),
    ])
    func aModelsAcceptedParametersAreFoundOnce(refused: [String], attempts: Int) throws {
        let forms = [
            "response_format max_tokens", "response_format max_completion_tokens", "max_tokens", "",
        ].prefix(attempts)
        let bench = try Bench()
        bench.refusedParameters = refused
        bench.translate(["a"]) { bench.translate(["b"]) }
        bench.run(untilResults: 2)
        #expect(bench.results == ["a": "T", "b": "T"])
        #expect(bench.received == Array(forms) + Array(forms.suffix(1)))
    }

    @Test func aRefusedLongTextDoesNotRemoveTheOutputLimitOfOthers() throws {
        let bench = try Bench()
        bench.refusedParameters = ["max_tokens", "max_completion_tokens"]
        bench.translate([String(repeating: "word ", count: 100)]) {
            bench.refusedParameters = []
            bench.translate(["b"])
        }
        bench.run(untilResults: 2)
        #expect(Array(bench.received.suffix(2)) == ["", "response_format max_tokens"])
    }

    @Test func aTextThatIsRefusedInEveryFormFails() throws {
        let bench = try Bench()
        bench.refusedParameters = ["messages"]
        bench.translate(["a"])
        bench.run(untilResults: 1)
        #expect(bench.results == ["a": "refused"] && bench.received.count == 4)
    }

    @Test func aReplyOvertakesMessagesAndAFullQueueDropsTheLast() throws {
        let bench = try Bench { ($0.inFlightPerService, $0.waitingPerService) = (1, 2) }
        bench.translate(["a", "b", "c", "d"])
        bench.translate(["reply"], for: .reply)
        bench.run(untilResults: 5)
        #expect(bench.received == ["a", "reply", "b"])
        #expect(bench.results == ["a": "A", "b": "B", "c": "busy", "d": "busy", "reply": "REPLY"])
    }

    @Test func aHangingServiceTimesOutAndDelaysNoOther() throws {
        let bench = try Bench {
            ($0.inFlightPerService, $0.wait, $0.response) = (
                1, .milliseconds(20), .milliseconds(200)
            )
        }
        bench.status = { _ in nil }
        bench.translate(["a", "b"])
        bench.run(untilResults: 2)
        #expect(bench.results == ["a": "unreachable", "b": "busy"])

        let shared = try Bench { ($0.inFlight, $0.inFlightPerService) = (2, 1) }
        shared.status = { $0 == "hangs" ? nil : 200 }
        shared.translate(["hangs", "waits"], key: "slow")
        shared.translate(["c", "d"], key: "fast")
        shared.run(untilResults: 2)
        #expect(shared.results == ["c": "C", "d": "D"])
    }

    @Test func aFailingServiceGetsThreeRequestsOfMany() throws {
        let bench = try Bench { $0.inFlightPerService = 1 }
        bench.status = { _ in 500 }
        bench.translate("abcdefghij".map(String.init))
        bench.run(untilResults: 10)
        #expect(bench.received == ["a", "b", "c"])
        #expect(Set(bench.results.values) == ["serverError"])
    }

    @Test func aTestEndsThePauseThatTheServiceAskedFor() throws {
        let bench = try Bench()
        (bench.status, bench.retryAfter) = ({ $0 == "a" ? 429 : 200 }, "60")
        bench.translate(["a"]) {
            bench.translate(["b"]) {
                bench.translate(["c"], for: .test) { bench.translate(["d"]) }
            }
        }
        bench.run(untilResults: 4)
        #expect(bench.results == ["a": "rateLimited", "b": "rateLimited", "c": "C", "d": "D"])
        #expect(bench.received == ["a", "c", "d"])
    }

    @Test func aPrivateAddressNeedsTheNodeSetting() throws {
        let bench = try Bench(allowsPrivate: false)
        bench.translate(["a"])
        bench.run(untilResults: 1)
        #expect(bench.received.isEmpty)
        #expect(bench.lastFailure?.detail.hasSuffix("hooks.allowPrivate") == true)
        #expect(bench.lastFailure?.summary.contains("127.0.0.1") == false)
    }

    @Test func anOversizedResponseFails() throws {
        let bench = try Bench { $0.responseBytes = 100 }
        bench.translate([String(repeating: "a", count: 200)])
        bench.run(untilResults: 1)
        #expect(bench.lastFailure?.kind == .unreachable)
    }
}
