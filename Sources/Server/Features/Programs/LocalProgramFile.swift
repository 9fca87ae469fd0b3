import Bots
import HTTP
import HTTPService
import Wire

/// Sends a bot program a file from `telegram.filesDirectory`, one part at a time. Loop's thread
/// only.
struct LocalProgramFile {
    private let file: any FileSource
    private let exchange: Exchange

    init(_ file: any FileSource, _ exchange: Exchange) {
        (self.file, self.exchange) = (file, exchange)
    }

    /// Answers the exchange with the file, or with the range that it asks for.
    func start() {
        guard !exchange.isFrontFull else { return exchange.respond(.botRetry(afterSeconds: 1)) }
        var length = file.byteCount ?? 0
        var head = HTTPResponse(
            status: 200,
            headers: ["Content-Type": "application/octet-stream", "Accept-Ranges": "bytes"],
            body: [])
        // The file has no entity tag, so a request with `If-Range` gets all of it.
        switch ByteRange.select(
            ByteRange.requested(by: exchange.request, entityTag: ""), of: length)
        {
        case .whole: break
        case .part(let range):
            head.status = 206
            head.headers.append(
                "Content-Range", "bytes \(range.lowerBound)-\(range.upperBound - 1)/\(length)")
            file.seek(to: range)
            length = range.count
        case .unsatisfiable:
            exchange.addHeader("Content-Range", "bytes */\(length)")
            return exchange.respond(.botError(416, "Range Not Satisfiable"))
        }
        read { [head, length] part in
            var response = head.relayed
            response.body = part.bytes
            if part.isLast { return exchange.respond(response) }
            exchange.hold(bytes: file.bufferBytes)
            exchange.begin(response, byteCount: length, then: sendNext)
        }
    }

    private func sendNext() {
        read { part in
            if part.isLast {
                exchange.send(part.bytes, then: nil)
            } else {
                exchange.send(part.bytes, then: sendNext)
            }
        }
    }

    private func read(_ proceed: @escaping (FilePart) -> Void) {
        file.read { result in
            switch result {
            case .success(let part): proceed(part)
            // After the head, this aborts the connection.
            case .failure: exchange.respond(.botUnavailable("the node cannot read the file"))
            }
        }
    }
}
