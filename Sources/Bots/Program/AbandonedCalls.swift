import HTTP
import Routing
import Telegram
import Transport

/// Keeps a program that repeats a sending call after its timeout from sending the message twice.
/// Loop's thread only.
///
/// If a call succeeds after its client has gone, the next identical call gets its result. One that
/// arrives before that result waits for it. Nothing is committed, so this works only on one node.
package final class AbandonedCalls {
    enum Limits {
        /// How long a result is kept, which also bounds how long it can outlast an erasure.
        static let keep: Duration = .seconds(60)
        /// The results of all bots. A further one is not kept.
        static let bytes = 32 << 20
    }

    /// What identical calls have in common.
    package struct Key: Hashable {
        let project: ProjectID
        let method: String
        let arguments: [UInt8]

        package init(_ project: ProjectID, method: String, arguments: BotArguments) {
            (self.project, self.method, self.arguments) = (project, method, arguments.digest)
        }
    }

    package typealias Respond = (HTTPResponse) -> Void

    private final class Call {
        let since: Int64
        let hasClientGone: () -> Bool
        let send: (@escaping Respond) -> Void
        let respond: Respond

        init(
            since: Int64, hasClientGone: @escaping () -> Bool,
            send: @escaping (@escaping Respond) -> Void, respond: @escaping Respond
        ) {
            self.since = since
            self.hasClientGone = hasClientGone
            self.send = send
            self.respond = respond
        }
    }

    private let loop: EventLoop
    private var running: [Key: [Call]] = [:]
    /// At most one call for each running one whose client has gone.
    private var waiting: [Key: [Call]] = [:]
    /// Oldest first.
    private var results: [Key: [(response: HTTPResponse, expiry: LoopTimer)]] = [:]
    private var bytes = 0

    package init(loop: EventLoop) { self.loop = loop }

    /// Responds with the result of an identical abandoned call, or else with that of `send`.
    package func run(
        _ key: Key, hasClientGone: @escaping () -> Bool,
        send: @escaping (@escaping Respond) -> Void, respond: @escaping Respond
    ) {
        readmitWaiting(key)
        let call = Call(since: loop.now, hasClientGone: hasClientGone, send: send, respond: respond)
        admit(call, key)
    }

    private func admit(_ call: Call, _ key: Key) {
        if let result = takeResult(key) { return call.respond(result) }
        let unclaimed = running[key, default: []].count(where: { $0.hasClientGone() })
        guard waiting[key, default: []].count >= unclaimed else {
            return waiting[key, default: []].append(call)
        }
        running[key, default: []].append(call)
        call.send { [self] response in finish(call, key, response) }
    }

    private func finish(_ call: Call, _ key: Key, _ response: HTTPResponse) {
        running[key]?.removeAll { $0 === call }
        if running[key]?.isEmpty == true { running[key] = nil }
        if isAbandoned(call), case .ok = response.botAnswer { keep(response, for: key) }
        readmitWaiting(key)
        call.respond(response)
    }

    /// A repetition that was abandoned too must not use up the result.
    private func readmitWaiting(_ key: Key) {
        for call in waiting.removeValue(forKey: key) ?? [] {
            if isAbandoned(call) { call.respond(ProgramCalls.dropped) } else { admit(call, key) }
        }
    }

    private func isAbandoned(_ call: Call) -> Bool {
        loop.now - call.since >= ProgramCalls.Limits.abandonAfter && call.hasClientGone()
    }

    private func keep(_ response: HTTPResponse, for key: Key) {
        guard bytes + response.body.count <= Limits.bytes else { return }
        bytes += response.body.count
        let expiry = loop.schedule(after: Limits.keep) { [weak self] in
            _ = self?.takeResult(key)
        }
        results[key, default: []].append((response, expiry))
    }

    private func takeResult(_ key: Key) -> HTTPResponse? {
        guard let oldest = results[key]?.removeFirst() else { return nil }
        if results[key]?.isEmpty == true { results[key] = nil }
        oldest.expiry.cancel()
        bytes -= oldest.response.body.count
        return oldest.response
    }
}
