import HTTP
import Transport
import Wire

/// A Bot API over TLS that responds after a fixed delay and enforces Telegram's rate limits.
final class BotAPI {
    /// Telegram's limits; times are in nanoseconds.
    enum Limits {
        /// Messages of one bot in any second.
        static let perBot = 30
        static let second: Int64 = 1_000_000_000
        /// The gap between two messages to one chat: a second, less a tolerance for jitter.
        static let chatGap: Int64 = 900_000_000
    }

    private final class Peer {
        let connection: Connection
        var machine = HTTPServerConnection()

        init(_ connection: Connection) { self.connection = connection }
    }

    /// Called for each accepted message with its chat, its text and the time of the response.
    var onMessage: (Int64, Text, Int64) -> Void = { _, _, _ in }
    /// Responses with status 429.
    private(set) var throttled = 0
    private let loop: EventLoop
    private let listener: Listener
    private let delay: Int64
    /// The arrival times of each bot's latest messages, by the first segment of the path.
    private var recent: [Text: [Int64]] = [:]
    private var lastInChat: [Int64: Int64] = [:]
    private var messages = 0

    init(loop: EventLoop, plan: Plan) throws {
        self.loop = loop
        delay = nanoseconds(plan.botAPIDelay)
        for bot in plan.bots { recent[Text("bot" + bot.token)] = [] }
        listener = try Listener(
            loop: loop, host: "127.0.0.1", port: plan.botAPIPort,
            tls: TLSServerContext(certificateFile: plan.certificateFile, keyFile: plan.keyFile))
        listener.onAccept = { [unowned self] connection in
            let peer = Peer(connection)
            connection.onReceive = { [unowned self] bytes in
                peer.machine.receive(bytes)
                advance(peer)
            }
        }
    }

    private func advance(_ peer: Peer) {
        do {
            guard let request = try peer.machine.nextRequest() else { return }
            let response = response(to: request)
            loop.schedule(after: .nanoseconds(delay)) { [self] in
                guard peer.connection.isOpen else { return }
                peer.connection.write { peer.machine.respond(response, into: &$0) }
                advance(peer)
            }
        } catch {
            peer.connection.close(afterFlush: false)
        }
    }

    private func response(to request: HTTPRequest) -> HTTPResponse {
        let path = request.pathSegments
        guard path.count == 2, recent[path[0]] != nil else { return failure(401, "Unauthorized") }
        switch path[1] {
        case "sendMessage": return sendMessage(request.body, bot: path[0])
        case "getWebhookInfo": return success(#"{"url":"","pending_update_count":0}"#)
        case "getMe":
            // The names that Tests/Benchmarks/desk_cluster.py gives to its bots.
            let id = Int64(path[0].string.dropFirst("bot".count).prefix { $0 != ":" }) ?? 0
            return success(#"{"id":\#(id),"username":"support_\#(id - 100_000_000)_bot"}"#)
        default: return failure(404, "Not Found")
        }
    }

    private func sendMessage(_ body: [UInt8], bot: Text) -> HTTPResponse {
        guard let json = try? JSONValue.parse(body), let chat = json["chat_id"]?.int,
            let text = json["text"]?.text
        else { return failure(400, "Bad Request: message text is empty") }
        let now = EventLoop.clock()
        recent[bot]?.removeAll { now - $0 >= Limits.second }
        guard recent[bot, default: []].count < Limits.perBot,
            lastInChat[chat].map({ now - $0 >= Limits.chatGap }) ?? true
        else {
            throttled += 1
            return failure(
                429, "Too Many Requests: retry after 1", #","parameters":{"retry_after":1}"#)
        }
        recent[bot]?.append(now)
        lastInChat[chat] = now
        messages += 1
        onMessage(chat, text, now + delay)
        return success(#"{"message_id":\#(messages),"chat":{"id":\#(chat),"type":"private"}}"#)
    }

    private func success(_ result: String) -> HTTPResponse {
        json(200, #"{"ok":true,"result":\#(result)}"#)
    }

    private func failure(_ status: Int, _ reason: String, _ more: String = "") -> HTTPResponse {
        json(status, #"{"ok":false,"error_code":\#(status),"description":"\#(reason)"\#(more)}"#)
    }

    private func json(_ status: Int, _ body: String) -> HTTPResponse {
        HTTPResponse(status: status, contentType: "application/json", body: Array(body.utf8))
    }
}
