import Foundation

/// One of the console's files, and what a node needs to serve it.
public struct Asset: Sendable {
    /// The path that a browser requests. The page itself is at `/`.
    public let path: String
    /// The media type.
    public let contentType: String
    /// The content.
    public let bytes: [UInt8]
    /// The content compressed with gzip, if the file is embedded text.
    public let gzip: [UInt8]?
    /// Changes with the content, so nodes of one build give the same tag.
    public let etag: String

    /// The files in the binary. For work on the console, a debug build reads them from the folder
    /// that `ROUNDHOUSE_CONSOLE_DIR` names instead.
    public static let all: [Asset] = {
        #if DEBUG
            if let folder = ProcessInfo.processInfo.environment["ROUNDHOUSE_CONSOLE_DIR"] {
                return (FileManager.default.subpaths(atPath: folder) ?? []).compactMap { name in
                    FileManager.default.contents(atPath: "\(folder)/\(name)")
                        .map { Asset(name: name, bytes: Array($0), gzip: nil) }
                }
            }
        #endif
        // The `EmbedAssets` build plugin generates `embeddedFiles()`.
        return embeddedFiles().map { name, text, gzip in
            name.hasSuffix(".png")
                ? Asset(name: name, bytes: decoded(text), gzip: nil)
                : Asset(name: name, bytes: text.withUTF8Buffer { Array($0) }, gzip: decoded(gzip))
        }
    }()

    private static func decoded(_ base64: StaticString) -> [UInt8] {
        guard let data = Data(base64Encoded: base64.description) else {
            preconditionFailure("EmbedAssets generated invalid Base64")
        }
        return Array(data)
    }

    private init(name: String, bytes: [UInt8], gzip: [UInt8]?) {
        path = name == "index.html" ? "/" : "/assets/\(name)"
        contentType = Self.contentType(of: name)
        etag = Self.etag(of: bytes)
        (self.bytes, self.gzip) = (bytes, gzip)
    }

    /// The `Content-Security-Policy` under which the page works: its own files, nothing inline.
    private static let contentSecurityPolicy = """
        default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; \
        img-src 'self'; media-src 'self' blob:; manifest-src 'self'; base-uri 'none'; \
        form-action 'self'; frame-ancestors 'none'
        """

    /// The path of the service worker.
    public static let workerPath = "/assets/worker.js"

    /// The service worker's policy. A browser keeps it until the script changes, so it cannot list
    /// the cluster's nodes. The worker connects only to the node that its page uses.
    public static let workerPolicy = "default-src 'none'; connect-src *; img-src 'self'"

    /// The policy of a node whose page may also connect to these addresses, other nodes', over
    /// HTTP and WebSocket. What is no plain address is left out.
    public static func contentSecurityPolicy(asking urls: [String]) -> String {
        let known = urls.filter { url in
            url.hasPrefix("http") && url.utf8.allSatisfy { (0x21...0x7e).contains($0) }
                && !url.contains { ";,'\"".contains($0) }
        }
        guard !known.isEmpty else { return contentSecurityPolicy }
        let sources = known + known.map { "ws" + $0.dropFirst("http".count) }
        let own = "connect-src 'self'"
        let parts = contentSecurityPolicy.split(separator: ";").map { part in
            part.hasSuffix(own) ? part + " " + sources.joined(separator: " ") : part
        }
        return parts.joined(separator: ";")
    }

    /// The media type for a file name; every text of ours is UTF-8.
    private static func contentType(of name: String) -> String {
        switch name.split(separator: ".").last {
        case "html": "text/html; charset=utf-8"
        case "css": "text/css; charset=utf-8"
        case "js": "text/javascript; charset=utf-8"
        case "json": "application/json"
        case "png": "image/png"
        case "svg": "image/svg+xml"
        default: "application/octet-stream"
        }
    }

    /// A strong entity tag: 64-bit FNV-1a of the bytes, in quotes.
    private static func etag(of bytes: [UInt8]) -> String {
        var hash: UInt64 = 0xcbf2_9ce4_8422_2325
        for byte in bytes {
            hash = (hash ^ UInt64(byte)) &* 0x0000_0100_0000_01b3
        }
        return "\"\(String(hash, radix: 16))\""
    }
}
