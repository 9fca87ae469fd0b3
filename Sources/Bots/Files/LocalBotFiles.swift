import HTTPService
import Transport
import Wire

/// Reads the files of a self-hosted Bot API server. It has its own threads, so a slow network
/// file system delays nothing else. Loop's thread only.
final class LocalBotFiles {
    private static let threads = 2

    private let loop: EventLoop
    private let directory: BotFilesDirectory
    private let pool: WorkerPool

    init(loop: EventLoop, directory: BotFilesDirectory) throws(TransportError) {
        self.loop = loop
        self.directory = directory
        // Agents and bot programs each have a quota of files.
        pool = try WorkerPool(
            name: "bot-files", threads: Self.threads, queueLimit: 2 * BotFiles.Limits.files)
    }

    /// Opens the file at a path that `getFile` returned.
    func open(
        _ path: Text, token: Text, holding ticket: Quota.Ticket,
        completion: @escaping BotFiles.Completion
    ) {
        run { [directory] () throws(BotFiles.Failure) in
            try directory.openFile(path.utf8, token: token.utf8)
        } completion: { [self] result in
            completion(result.map { Reader($0, files: self, ticket: ticket) })
        }
    }

    private func run<Value: Sendable>(
        _ work: @escaping @Sendable () throws(BotFiles.Failure) -> Value,
        completion: @escaping (Result<Value, BotFiles.Failure>) -> Void
    ) {
        let isQueued = pool.submit(on: loop, { Result(catching: work) }, completion: completion)
        if !isQueued { completion(.failure(.busy)) }
    }

    /// Reads one part at a time, so a file of any size needs little memory.
    private final class Reader: FileSource {
        var byteCount: Int? { file.byteCount }
        var bufferBytes: Int { HTTPFront.partBytes }

        private let file: BotFilesDirectory.File
        private let files: LocalBotFiles
        private let ticket: Quota.Ticket
        private var unread: Range<Int>

        init(_ file: BotFilesDirectory.File, files: LocalBotFiles, ticket: Quota.Ticket) {
            self.file = file
            self.files = files
            self.ticket = ticket
            unread = 0..<file.byteCount
        }

        func seek(to range: Range<Int>) { unread = range }

        func read(_ completion: @escaping (Result<FilePart, BotFiles.Failure>) -> Void) {
            let part = unread.prefix(HTTPFront.partBytes)
            unread = part.upperBound..<unread.upperBound
            files.run(
                { [file, isLast = unread.isEmpty] () throws(BotFiles.Failure) -> FilePart in
                    FilePart(bytes: try file.read(part.count, at: part.lowerBound), isLast: isLast)
                }, completion: completion)
        }
    }
}
