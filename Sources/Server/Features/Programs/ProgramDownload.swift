import Bots
import HTTP
import HTTPService
import Wire

/// Streams a file from Telegram to a bot program. The parts that the program has not read yet
/// count against a quota, and the download is aborted when that is used up. Loop's thread only.
final class ProgramDownload {
    private let exchange: Exchange
    private let quota: Quota
    private let bot: ProgramBot
    private var parts: ArraySlice<(bytes: [UInt8], ticket: Quota.Ticket?)> = []
    private var hasBegun = false
    private var isWriting = false
    private var isComplete = false

    init(_ exchange: Exchange, quota: Quota, bot: ProgramBot) {
        (self.exchange, self.quota, self.bot) = (exchange, quota, bot)
    }

    /// Answers the exchange with the file at a percent-encoded path.
    func start(path: [UInt8], through calls: ProgramCalls) {
        var request = HTTPRequest(method: .get, target: Array("/file/bot\(bot.token)".utf8) + path)
        request.headers.append(["Range", "If-Range"], from: exchange.request.headers)
        calls.download(
            request, token: bot.token, isWanted: { [exchange] in exchange.isOpen },
            onBody: receive, completion: finish)
    }

    private func receive(_ head: HTTPResponse, _ bytes: [UInt8]) -> Bool {
        guard exchange.isOpen, let ticket = quota.take(bytes.count, for: bot.requester) else {
            return false
        }
        parts.append((bytes, ticket))
        if hasBegun {
            if !isWriting { write() }
        } else {
            (hasBegun, isWriting) = (true, true)
            let length = head.header("Content-Length").flatMap { Int($0.string) }
            exchange.begin(head.relayed, byteCount: length, then: write)
        }
        return true
    }

    private func finish(_ response: HTTPResponse) {
        // After the head, an error aborts the connection.
        guard hasBegun, response.status == 200 else {
            parts = []
            let isRefused = !hasBegun && exchange.isFrontFull
            return exchange.respond(isRefused ? .botRetry(afterSeconds: 1) : response.relayed)
        }
        parts.append((response.body, nil))
        isComplete = true
        if !isWriting { write() }
    }

    private func write() {
        guard !parts.isEmpty else {
            isWriting = false
            return
        }
        // A slice keeps the elements that it has dropped.
        let bytes = parts[parts.startIndex].bytes
        parts[parts.startIndex] = ([], nil)
        parts.removeFirst()
        isWriting = true
        if isComplete, parts.isEmpty {
            exchange.send(bytes, then: nil)
        } else {
            exchange.send(bytes, then: write)
        }
    }
}
