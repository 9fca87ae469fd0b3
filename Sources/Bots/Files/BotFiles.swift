import Base
import HTTP
import HTTPService
import Routing
import Telegram
import Transport
import Wire

/// Brings files of messages from Telegram to this node, for those who may read them. Nothing is
/// kept on disk. Loop's thread only.
///
/// It has connections of its own: a large file on its way holds up no message.
package final class BotFiles {
    /// Bounds of the work.
    enum Limits {
        /// Bytes of a file that is downloaded over HTTP. Local files have no limit.
        static let bytes = 20 << 20
        /// Bytes of an answer: a little more, for `getFile` tells sizes as the sender's app did.
        static let answerBytes = bytes + (64 << 10)
        /// One bot's connections for files; each may hold one whole file in memory.
        static let connections = 8
        /// All bots together have this many times `connections`.
        static let scale = 2
        /// One bot's connections for `getFile`.
        static let lookups = 8
        /// Bytes of a `getFile` response.
        static let lookupBytes = 64 << 10
        /// The server fetches the whole file from Telegram before it responds to `getFile`.
        static let lookup: Duration = .seconds(120)
        /// The same in `--local` mode, where a file can have gigabytes.
        static let localLookup: Duration = .seconds(1800)
        /// Files that are asked for at once; further ones are refused.
        static let files = 192
        /// Local files that one bot's program reads at once.
        static let programFiles = 64
        /// Bytes of Telegram's words that are shown.
        static let reasonBytes = 300
    }
    /// Why there is no file.
    package enum Failure: Error {
        /// More than is taken on at once.
        case busy
        /// Larger than a bot may have.
        case tooLarge
        /// Telegram says that the token is wrong.
        case badToken(String)
        /// Telegram does not give it; why.
        case refused(String)
    }
    /// Told once per file, on a later turn or this one.
    package typealias Completion = (Result<any FileSource, Failure>) -> Void

    /// A client's request for a file.
    package struct Request {
        let file: DownloadCache.Key
        let agent: AgentID
        let seeks: Bool
        let isWanted: () -> Bool
        let hasHungUp: () -> Bool

        /// A request for the file with this ID, of the bot with this token. If it `seeks`, the
        /// source knows its length, and a download is shared with other such requests.
        package init(_ id: Text, token: Text, agent: AgentID, seeks: Bool, exchange: Exchange) {
            file = DownloadCache.Key(token: token, fileID: id)
            self.agent = agent
            self.seeks = seeks
            isWanted = { exchange.isOpen }
            hasHungUp = { exchange.hasClientFinished }
        }

        /// The node's own request, which counts against no agent's quota.
        init(own id: Text, token: Text) {
            file = DownloadCache.Key(token: token, fileID: id)
            (agent, seeks) = (AgentID(0), false)
            (isWanted, hasHungUp) = ({ true }, { false })
        }
    }

    private let cache: DownloadCache
    private let lookups: BotClient
    private let downloads: BotClient
    private let local: LocalBotFiles?
    private let quota = Quota("files", each: Limits.files, total: Limits.files)
    private let programQuota = Quota("files", each: Limits.programFiles, total: Limits.files)

    /// Asks the server of this client.
    init(loop: EventLoop, client: BotClient, local: LocalBotFiles?, stall: Duration) {
        cache = DownloadCache(loop: loop)
        self.local = local
        lookups = client.sibling(
            maxConnections: Limits.lookups, answerBytes: Limits.lookupBytes,
            answer: local == nil ? Limits.lookup : Limits.localLookup)
        downloads = client.sibling(
            maxConnections: Limits.connections, scale: Limits.scale,
            answerBytes: Limits.answerBytes, answer: stall, stall: stall)
    }

    /// Opens a file.
    package func open(_ request: Request, completion: @escaping Completion) {
        guard let ticket = quota.take(for: .account(request.agent)) else {
            return completion(.failure(.busy))
        }
        if let source = cached(request, holding: ticket) { return completion(.success(source)) }
        let (id, token) = (request.file.fileID, request.file.token)
        lookups.call(.getFile(id: id), token: token, begin: request.isWanted) { [self] result in
            switch BotFiles.told(result) {
            case .failure(let failure): completion(.failure(failure))
            case .success(let file):
                guard let local else {
                    return download(file, for: request, holding: ticket, completion)
                }
                local.open(file.path, token: token, holding: ticket) { [self] opened in
                    guard case .failure(let failure) = opened, !file.isOnDisk else {
                        return completion(opened)
                    }
                    // Telegram's own server, or a web server in front, serves relative paths.
                    download(file, for: request, holding: ticket, after: failure, completion)
                }
            }
        }
    }

    /// Opens a file of `telegram.filesDirectory` at the path of a bot program's download. The
    /// result is nil without that setting, and for a path that cannot be a file of this bot.
    package func openLocal(
        at path: Text, token: Text, for requester: Requester,
        completion: @escaping (Result<any FileSource, Failure>?) -> Void
    ) {
        guard let local, let relative = BotFilesDirectory.ownPath(path.utf8, token: token.utf8)
        else { return completion(nil) }
        guard let ticket = programQuota.take(for: requester) else {
            return completion(.failure(.busy))
        }
        local.open(Text(relative), token: token, holding: ticket) { completion($0) }
    }

    private func cached(_ request: Request, holding ticket: Quota.Ticket) -> (any FileSource)? {
        guard request.seeks else { return nil }
        return cache.download(of: request.file)?
            .reader(for: request, holding: ticket, isCached: true)
    }

    /// `localFailure` is why the file could not be read from `telegram.filesDirectory`.
    private func download(
        _ file: BotFile, for request: Request, holding ticket: Quota.Ticket,
        after localFailure: Failure? = nil, _ completion: Completion
    ) {
        // Another request may have started the download during the lookup.
        if let source = cached(request, holding: ticket) { return completion(.success(source)) }
        // A web server in front of a `--local` server may serve its paths, so try to download.
        let needsDirectory: Failure? =
            file.isOnDisk
            ? .refused("the Bot API server runs in --local mode; set telegram.filesDirectory") : nil
        guard file.size ?? 0 <= Int64(Limits.bytes) else {
            return completion(.failure(needsDirectory ?? .tooLarge))
        }
        guard BotMethod.isPlainPath(file.path) else {
            let invalid = Failure.refused("the Bot API returned an invalid file path")
            return completion(.failure(needsDirectory ?? invalid))
        }
        let download = FileDownload(expectedBytes: file.size.map { Int($0) } ?? Limits.answerBytes)
        let isCached = request.seeks && cache.insert(download, as: request.file)
        let source = download.reader(for: request, holding: ticket, isCached: isCached)
        let isWanted = isCached ? { [weak download] in download != nil } : request.isWanted
        downloads.download(file.path, token: request.file.token, begin: isWanted) {
            [weak download] head, bytes in
            guard !BotFiles.isPage(head, insteadOf: file) else {
                download?.finish(.failure(BotFiles.gatewayPage))
                return false
            }
            return download?.receive(bytes, of: head) ?? false
        } completion: { [weak download] result in
            switch result {
            case .success(let response)
            where response.status == 200 && BotFiles.isPage(response, insteadOf: file):
                download?.finish(.failure(BotFiles.gatewayPage))
            case .success(let response) where response.status == 200:
                download?.finish(.success(response.body))
            case .success(let response):
                var failure = Failure.refused(
                    "the download failed with HTTP status \(response.status)")
                if response.status == 404 { failure = localFailure ?? BotFiles.notServed }
                download?.finish(.failure(needsDirectory ?? failure))
            case .failure(let failure): download?.finish(.failure(BotFiles.refused(failure)))
            }
        }
        completion(.success(source))
    }

    /// Whether a gateway has responded. A customer's own HTML file has the size that Telegram gave.
    private static func isPage(_ head: HTTPResponse, insteadOf file: BotFile) -> Bool {
        guard let size = file.size,
            head.header("Content-Type")?.utf8.starts(with: "text/html".utf8) == true
        else { return false }
        return head.header("Content-Length").flatMap { Int64($0.string) } != size
    }

    private static let gatewayPage = Failure.refused("a gateway sent a page instead of the file")

    private static let notServed = Failure.refused(
        "the download failed with HTTP status 404; if the Bot API server is self-hosted, set "
            + "telegram.filesDirectory")

    private static func told(
        _ result: Result<HTTPResponse, BotClient.Failure>
    ) -> Result<BotFile, Failure> {
        switch result {
        case .failure(let failure): return .failure(refused(failure))
        case .success(let response):
            switch response.botAnswer {
            case .ok(let value):
                return BotFile(value).map { .success($0) }
                    ?? .failure(.refused("the Bot API response has an unexpected format"))
            case .retryAfter(_, let reason), .unavailable(let reason):
                return .failure(.refused(shown(reason)))
            case .failed(let failure):
                if failure.blocksBot { return .failure(.badToken(shown(failure.description))) }
                return .failure(
                    failure.isTooLargeFile ? .tooLarge : .refused(shown(failure.description)))
            }
        }
    }

    private static func refused(_ failure: BotClient.Failure) -> Failure {
        switch failure {
        case .notSent(let reason), .lost(let reason): .refused(shown(Text(reason)))
        }
    }

    /// Words from outside without a token, cut to a length.
    private static func shown(_ words: Text) -> String {
        BotToken.redacted(words).shortened(toBytes: Limits.reasonBytes).string
    }
}

extension BotFile {
    /// Whether the path is absolute, as it is from a server in `--local` mode.
    fileprivate var isOnDisk: Bool { path.utf8.first == UInt8(ascii: "/") }
}
