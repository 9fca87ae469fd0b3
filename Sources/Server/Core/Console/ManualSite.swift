import APIModels
import Base
import Foundation
import HTTP
import HTTPService
import Transport
import Wire

/// Serves the manual's static site from `manualDirectory`. Loop's thread only.
final class ManualSite {
    /// No magic link can have the code `assets`.
    static let path = "/assets/manual/"
    private static let prefix: [Text] = ["assets", "manual"]

    /// The site shares the console's origin, so it may run no inline script either.
    private static let contentSecurityPolicy = """
        default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; \
        img-src 'self' data:; font-src 'self'; connect-src 'self'; worker-src 'self'; \
        base-uri 'none'; form-action 'self'; frame-ancestors 'none'
        """
    private static let contentTypes: [Substring: String] = [
        "html": "text/html; charset=utf-8", "css": "text/css; charset=utf-8",
        "js": "text/javascript; charset=utf-8", "json": "application/json", "png": "image/png",
        "svg": "image/svg+xml", "ico": "image/x-icon", "woff2": "font/woff2",
        "txt": "text/plain; charset=utf-8", "yaml": "text/plain; charset=utf-8",
    ]
    private static let nanosecondsBetweenChecks: Int64 = 1_000_000_000
    /// Requests need no sign-in, so they must leave room in the workers' queue for the API.
    private static let maxReads = 32

    private unowned let context: APIContext
    private let directory: String
    private var lastCheck: (at: Int64, isAvailable: Bool)?
    private var reads = 0

    init(context: APIContext) {
        self.context = context
        let program = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
        directory =
            context.configuration.manualDirectory
            ?? program.deletingLastPathComponent().path + "/../share/roundhouse/manual"
    }

    /// Whether the directory has the manual of this version. That can change while the node runs:
    /// a package upgrade replaces the files before the node restarts.
    var isAvailable: Bool {
        let now = EventLoop.clock()
        if let lastCheck, now - lastCheck.at < Self.nanosecondsBetweenChecks {
            return lastCheck.isAvailable
        }
        let version = try? String(contentsOfFile: directory + "/version.txt", encoding: .utf8)
        let isAvailable = version?.unpadded == Roundhouse.version
        if !isAvailable, lastCheck?.isAvailable != false {
            context.log.info(
                "the console has no Help links, because the manual of this version is missing",
                ["manualDirectory": .text(directory)])
        }
        lastCheck = (now, isAvailable)
        return isAvailable
    }

    /// Responds to a GET of a path in the site. Returns false for any other path.
    func serve(_ exchange: Exchange, path segments: [Text]) throws(Problem) -> Bool {
        guard segments.starts(with: Self.prefix) else { return false }
        var names = segments.dropFirst(Self.prefix.count).map(\.string)
        guard isAvailable, names.allSatisfy(Self.isPlainName) else { throw .notFound }
        if exchange.request.path.last == UInt8(ascii: "/") { names.append("index.html") }
        guard let type = names.last?.split(separator: ".").last.flatMap({ Self.contentTypes[$0] })
        else {
            // The links of a folder's page are relative, so its address must end with a slash.
            var response = HTTPResponse(status: 302)
            response.headers.append("Location", Self.path + names.map { $0 + "/" }.joined())
            exchange.respond(response)
            return true
        }
        try read(([directory] + names).joined(separator: "/"), as: type, for: exchange)
        return true
    }

    /// Refuses `..`, hidden files, and slashes that were percent-encoded.
    private static func isPlainName(_ name: String) -> Bool {
        !name.hasPrefix(".") && name.utf8.allSatisfy { $0.isURLSafe || $0 == UInt8(ascii: ".") }
    }

    private func read(_ file: String, as type: String, for exchange: Exchange) throws(Problem) {
        guard reads < Self.maxReads else { throw .overloaded }
        let known = exchange.request.header("If-None-Match")?.string
        let isStarted = context.workers.queries.submit(on: context.loop) {
            Self.response(file, type: type, known: known)
        } completion: { [self, context] found in
            reads -= 1
            guard var response = found else { return context.refuse(exchange, .notFound) }
            response.headers.append("Cache-Control", "no-cache")
            context.addSecurityHeaders(&response)
            response.headers.set("Content-Security-Policy", Self.contentSecurityPolicy)
            exchange.respond(response)
        }
        guard isStarted else { throw .overloaded }
        reads += 1
    }

    private static func response(_ file: String, type: String, known: String?) -> HTTPResponse? {
        var status = stat()
        guard stat(file, &status) == 0 else { return nil }
        let etag = "\"\(Roundhouse.version)-\(status.st_mtim.tv_sec)-\(status.st_size)\""
        var response = HTTPResponse(status: 304)
        if known != etag {
            guard let data = FileManager.default.contents(atPath: file) else { return nil }
            response = HTTPResponse(status: 200, contentType: type, body: Array(data))
        }
        response.headers.append("ETag", etag)
        return response
    }
}
