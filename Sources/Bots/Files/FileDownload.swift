import HTTP
import HTTPService
import Wire

/// A file that is arriving, or has arrived, from the Bot API over HTTP. Readers get its parts as
/// they arrive. It is buffered, so a slow reader never occupies a Bot API connection.
final class FileDownload {
    /// The first part waits for this many bytes, so that an early failure gets an error response.
    private static let firstPartBytes = 16 << 10

    /// The memory that the complete file needs.
    var bufferBytes: Int { max(byteCount ?? expectedBytes, receivedBytes) }
    var hasFailed: Bool { if case .failure = outcome { true } else { false } }
    private(set) var readerCount = 0

    private let expectedBytes: Int
    private var byteCount: Int?
    /// Every chunk but the last has `HTTPFront.partBytes` bytes.
    private var chunks: [[UInt8]] = []
    private var receivedBytes = 0
    /// Nil while the download runs.
    private var outcome: Result<Void, BotFiles.Failure>?
    private var waiting: [(reader: Reader, completion: Reader.Completion)] = []

    init(expectedBytes: Int) { self.expectedBytes = expectedBytes }

    /// A further reader. `isCached` says that `DownloadCache` accounts for the file's memory.
    func reader(
        for request: BotFiles.Request, holding ticket: Quota.Ticket, isCached: Bool
    ) -> any FileSource {
        // A player that seeks abandons its previous request, which may still wait for its bytes.
        let abandoned = waiting.filter { $0.reader.request.hasHungUp() }
        waiting.removeAll { $0.reader.request.hasHungUp() }
        for entry in abandoned { entry.completion(.failure(.busy)) }
        return Reader(self, request: request, ticket: ticket, isCached: isCached)
    }

    /// Takes the next bytes of the response's body; returns whether more are wanted.
    func receive(_ bytes: [UInt8], of head: HTTPResponse) -> Bool {
        if receivedBytes == 0 {
            byteCount = head.header("Content-Length").flatMap { Int($0.string) }
        }
        append(bytes)
        deliver()
        return outcome == nil
    }

    /// Ends the download with the rest of the body, or with a failure.
    func finish(_ result: Result<[UInt8], BotFiles.Failure>) {
        if case .success(let rest) = result { append(rest) }
        if outcome == nil { outcome = result.map { _ in } }
        if !hasFailed { byteCount = receivedBytes }
        deliver()
    }

    private func append(_ bytes: [UInt8]) {
        guard receivedBytes + bytes.count <= BotFiles.Limits.answerBytes else {
            outcome = .failure(.tooLarge)
            return
        }
        var rest = bytes[...]
        while !rest.isEmpty {
            let filled = receivedBytes % HTTPFront.partBytes
            if filled == 0 { chunks.append([]) }
            let taken = rest.prefix(HTTPFront.partBytes - filled)
            chunks[chunks.count - 1].append(contentsOf: taken)
            receivedBytes += taken.count
            rest = rest.dropFirst(taken.count)
        }
    }

    private func deliver() {
        let entries = waiting
        waiting = []
        for entry in entries { entry.reader.read(entry.completion) }
    }

    /// The bytes from `offset` up to at most `end`; nil if the reader must wait.
    private func part(at offset: Int, end: Int?, needsLength: Bool) -> FilePart? {
        if outcome == nil {
            guard offset < receivedBytes, receivedBytes >= Self.firstPartBytes,
                byteCount != nil || !needsLength
            else { return nil }
        }
        guard offset < receivedBytes else { return FilePart(bytes: [], isLast: true) }
        let (chunk, start) = offset.quotientAndRemainder(dividingBy: HTTPFront.partBytes)
        let bytes = Array(chunks[chunk][start...].prefix((end ?? .max) - offset))
        let last = end ?? (outcome == nil ? nil : receivedBytes)
        return FilePart(bytes: bytes, isLast: offset + bytes.count == last)
    }

    private final class Reader: FileSource {
        typealias Completion = (Result<FilePart, BotFiles.Failure>) -> Void

        var byteCount: Int? { download.byteCount }
        var bufferBytes: Int {
            isCached ? HTTPFront.partBytes : byteCount ?? BotFiles.Limits.answerBytes
        }
        let request: BotFiles.Request

        private let download: FileDownload
        private let ticket: Quota.Ticket
        private let isCached: Bool
        private var offset = 0
        private var end: Int?

        init(
            _ download: FileDownload, request: BotFiles.Request, ticket: Quota.Ticket,
            isCached: Bool
        ) {
            self.download = download
            self.request = request
            self.ticket = ticket
            self.isCached = isCached
            download.readerCount += 1
        }

        deinit { download.readerCount -= 1 }

        func seek(to range: Range<Int>) { (offset, end) = (range.lowerBound, range.upperBound) }

        func read(_ completion: @escaping Completion) {
            if case .failure(let failure) = download.outcome {
                return completion(.failure(failure))
            }
            guard let part = download.part(at: offset, end: end, needsLength: request.seeks) else {
                return download.waiting.append((self, completion))
            }
            offset += part.bytes.count
            completion(.success(part))
        }
    }
}
