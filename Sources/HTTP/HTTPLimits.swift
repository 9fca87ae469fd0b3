/// The bounds of one HTTP connection, whichever role it plays.
public struct HTTPLimits: Sendable, Equatable {
    /// Bytes of a start line with its fields, also of a chunked body's trailer. Past it: 431.
    public var maxHeadBytes = 16 << 10
    /// Bytes of a request line. Past it: 414.
    public var maxRequestLineBytes = 8 << 10
    /// Fields in one head or trailer. Past it: 431.
    public var maxHeaderCount = 100
    /// Bytes of a body where no path has a bound of its own. Past it: 413.
    public var maxBodyBytes = 256 << 10
    /// Bounds of bodies by the beginning of the path; the first that fits counts.
    public var bodyLimits: [BodyLimit] = []
    /// Whether the owner is asked before a larger body than that is refused; see
    /// `HTTPServerConnection.question`. A chunked body has no length to ask about.
    public var asksForLargeBodies = false
    /// Requests about which the owner is asked even though their bodies are within the bound.
    public var uploads: Uploads?
    /// The part of the site whose requests are passed on to another server.
    public var relay: Relay?
    /// Bytes of chunk extensions in one body, which nobody needs. Past it: 400.
    public var maxChunkExtensionBytes = 4 << 10
    /// Bytes that may wait behind an unanswered request before `wantsInput` turns false.
    public var maxWaitingBytes = 64 << 10

    /// The defaults.
    public init() {}

    /// Defaults but for the size of a body.
    public init(maxBodyBytes: Int, bodyLimits: [BodyLimit] = []) {
        self.maxBodyBytes = maxBodyBytes
        self.bodyLimits = bodyLimits
    }

    /// The requests that upload files.
    public struct Uploads: Sendable, Equatable {
        /// How their paths end.
        public var pathSuffix: [UInt8]
        /// The largest body that is read without asking.
        public var maxUnaskedBytes: Int

        /// Uploads to paths that end with `pathSuffix`.
        public init(pathSuffix: String, maxUnaskedBytes: Int) {
            self.pathSuffix = Array(pathSuffix.utf8)
            self.maxUnaskedBytes = maxUnaskedBytes
        }

        /// Whether the owner is asked about this request's body.
        func needsAsking(_ request: HTTPRequest, byteCount: Int) -> Bool {
            byteCount > maxUnaskedBytes
                && request.path.reversed().starts(with: pathSuffix.reversed())
        }
    }

    /// Bot API calls may have a longer request line, and a large chunked body. The owner is asked
    /// about every chunked body, so this needs `asksForLargeBodies`.
    public struct Relay: Sendable, Equatable {
        /// Replaces `HTTPLimits.maxRequestLineBytes`, and is added to `maxHeadBytes`.
        public var maxRequestLineBytes: Int
        /// The most bytes of a chunked body.
        public var maxBodyBytes: Int

        /// Bounds for these calls.
        public init(maxRequestLineBytes: Int, maxBodyBytes: Int) {
            self.maxRequestLineBytes = maxRequestLineBytes
            self.maxBodyBytes = maxBodyBytes
        }

        /// Whether a head, which may be incomplete or invalid, is that of such a request.
        func covers(head: UnsafeRawBufferPointer) -> Bool {
            let maxMethodBytes = 16
            guard let space = head.prefix(maxMethodBytes).firstIndex(of: 0x20) else { return false }
            return BotAPIPath.begins(head[(space + 1)...])
        }
    }

    /// A bound for the bodies of one part of the site.
    public struct BodyLimit: Sendable, Equatable {
        /// How the path begins.
        public var pathPrefix: [UInt8]
        /// The most bytes that a body may have there.
        public var maxBodyBytes: Int

        /// A bound for paths that begin with `pathPrefix`.
        public init(pathPrefix: String, maxBodyBytes: Int) {
            self.pathPrefix = Array(pathPrefix.utf8)
            self.maxBodyBytes = maxBodyBytes
        }
    }
}
