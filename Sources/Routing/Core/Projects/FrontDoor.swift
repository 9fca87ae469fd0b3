import Wire

/// Where a project's updates go: what was registered with Telegram, or is about to be.
public struct WebhookPoint: Hashable, Sendable {
    /// The whole URL, the project's path included.
    public var url: Text
    /// The node whose public URL it is; nil: none's, so a balancer or another house.
    public var node: UInt64?
    /// The node that was gone when the cluster itself chose this one; nil: a person chose.
    public var gone: UInt64?
    /// Who chose; nil: the cluster itself.
    public var by: AgentID?
    /// Whether Telegram has confirmed it. The cluster says what it is about to do before it does:
    /// a call that failed half-way may have left the bot without any webhook.
    public var isConfirmed: Bool
    /// The address that Telegram uses instead of resolving the URL's host; empty if it resolves it.
    public var ipAddress: Text = ""
    /// When this was put down.
    public internal(set) var at = LogTime(milliseconds: 0)

    /// A point of these parts.
    public init(url: Text, node: UInt64?, gone: UInt64?, by: AgentID?, isConfirmed: Bool) {
        self.url = url
        self.node = node
        self.gone = gone
        self.by = by
        self.isConfirmed = isConfirmed
    }
}

/// What all nodes know of the way in: their public URLs, and where webhooks were pointed.
struct FrontDoor: Equatable, Sendable {
    /// Bounds of what is kept, lengths in bytes.
    enum Limits {
        /// The longest URL of a webhook.
        static let url = 1024
        /// The longest spelling of an IP address.
        static let ipAddress = 45
        /// Nodes with a public URL, those that left included.
        static let nodes = 256
    }

    /// Public URLs without a final slash, by node.
    var urls: [UInt64: Text] = [:]
    /// By project.
    var points: [ProjectID: WebhookPoint] = [:]
    /// The bots that cannot receive or send.
    var problems: [ProjectID: [BotProblem]] = [:]
}

extension RoutingState {
    /// The nodes that told a public URL, ascending, with those that left the cluster since.
    public var nodeURLs: [(node: UInt64, url: Text)] {
        frontDoor.urls.keys.sorted().map { ($0, frontDoor.urls[$0]!) }
    }
    /// Where a project's webhook was pointed last, through the cluster; nil: never.
    public func webhookPoint(of project: ProjectID) -> WebhookPoint? {
        frontDoor.points[project]
    }

    /// The fixed IP address that a new registration of this URL keeps; empty if it has none.
    public func webhookAddress(of project: ProjectID, at url: Text) -> Text {
        guard let point = frontDoor.points[project], point.url == url else { return "" }
        return point.ipAddress
    }

    /// A node's public URL; empty: it has none any more.
    mutating func tellURL(_ node: UInt64, _ url: Text) -> Outcome {
        let known = frontDoor.urls[node]
        guard url.utf8.count <= FrontDoor.Limits.url,
            known != nil || frontDoor.urls.count < FrontDoor.Limits.nodes
        else { return .refused(.invalid("url")) }
        guard url != known ?? "" else { return .done(id: Int64(clamping: node)) }
        frontDoor.urls[node] = url.isEmpty ? nil : url
        draft.applied.write(
            .nodeURL, Int64(bitPattern: node), as: url.isEmpty ? nil : url.encodedAlone())
        return .done(id: Int64(clamping: node))
    }

    /// Puts down where a project's webhook points, or is about to.
    mutating func pointWebhook(_ id: ProjectID, _ point: WebhookPoint) -> Outcome {
        guard let slot = roomSlots[id] else { return .refused(.notFound) }
        guard isManager(point.by, of: id) else { return .refused(.forbidden) }
        guard lifecycle(of: .project(id)) != .deleted else { return .refused(.invalid("deleted")) }
        guard !point.url.isEmpty, point.url.utf8.count <= FrontDoor.Limits.url else {
            return .refused(.invalid("url"))
        }
        guard point.ipAddress.utf8.count <= FrontDoor.Limits.ipAddress else {
            return .refused(.invalid("ipAddress"))
        }
        if point.by != nil { endFallback(slot) }
        var point = point
        point.at = now.time
        frontDoor.points[id] = point
        draft.applied.write(.webhookPoint, id.rawValue, as: point.encodedAlone())
        return .done(id: id.rawValue)
    }
}

extension WebhookPoint: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(url)
        writer.put(addition: ipAddress, default: "")
        writer.put(node)
        writer.put(gone)
        writer.put(by)
        writer.bool(isConfirmed)
        writer.put(at)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let url: Text = try reader.take()
        let ipAddress: Text = try reader.takeAddition(default: "")
        self.init(
            url: url, node: try reader.take(), gone: try reader.take(), by: try reader.take(),
            isConfirmed: try reader.take())
        self.ipAddress = ipAddress
        at = try reader.take()
    }
}
