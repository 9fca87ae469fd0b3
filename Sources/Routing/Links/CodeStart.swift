import Wire

/// A `/start` whose value is a link's code, as ads inside Telegram send it (level 4). It stands for
/// a click on that link and the return of its token.
public struct CodeStart: Hashable, Sendable {
    /// Stands between the code and an ad network's click ID.
    static let separator = Array("__".utf8)

    /// The link.
    public var link: LinkID
    /// The whole start value.
    public var value: Text
    /// The part after the code and the separator; empty if there is none.
    public var clickID: Text
    /// The link's default UTM values, as a query.
    public var query: Text
    /// Stands in for `Click.fingerprint`.
    public var fingerprint: UInt64

    /// A start of these parts.
    public init(
        link: LinkID, value: Text = "", clickID: Text = "", query: Text = "",
        fingerprint: UInt64 = 0
    ) {
        (self.link, self.value, self.clickID) = (link, value, clickID)
        (self.query, self.fingerprint) = (query, fingerprint)
    }
}

extension CodeStart: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(link)
        for text in [value, clickID, query] { writer.text(text) }
        writer.u64(fingerprint)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            link: try reader.take(), value: try reader.text(), clickID: try reader.text(),
            query: try reader.text(), fingerprint: try reader.u64())
    }
}

extension ClickKey {
    /// The epoch of the clicks that start values stand for. Their sequence is the log index.
    static let startValueEpoch: UInt64 = 0

    /// Whether the click stands for a start value, and so never passed through a spool.
    public var isOfStartValue: Bool { epoch == Self.startValueEpoch }
}

extension RoutingState {
    /// The project's usable link that a start value names, and the click ID after its code. Codes
    /// and IDs may contain the separator, so the longest code wins.
    public func link(
        startValue value: Text, in project: ProjectID, at time: LogTime
    ) -> (link: Link, clickID: Text)? {
        let bytes = value.utf8
        for end in (0...min(bytes.count, FieldLimits.code)).reversed()
        where end == bytes.count || bytes[end...].starts(with: CodeStart.separator) {
            guard let link = link(code: Text(Array(bytes[..<end]))),
                link.settings.project == project
            else { continue }
            guard effectiveLifecycle(of: link) == .active, link.settings.isEnabled,
                link.settings.expires.map({ time < $0 }) ?? true
            else { return nil }
            return (link, Text(Array(bytes[end...].dropFirst(CodeStart.separator.count))))
        }
        return nil
    }

    /// The touch of a start value; nil if its link is not one of the project's.
    func touch(of start: CodeStart, in project: ProjectID) -> Touch? {
        guard link(start.link)?.settings.project == project else { return nil }
        return Touch(
            link: start.link,
            key: ClickKey(epoch: ClickKey.startValueEpoch, sequence: UInt64(now.index)),
            clickedAt: now.time, startedAt: now.time, via: .own, isPending: false)
    }

    /// Stores and counts the click that a start value stands for.
    mutating func recordClick(of start: CodeStart, _ touch: Touch, in project: ProjectID) {
        var click = Click(
            key: touch.key, link: touch.link, at: touch.clickedAt, node: 0, flag: .human,
            query: start.query, fingerprint: start.fingerprint)
        if keepsClickIDs(of: project) {
            click.tracking = ClickTracking()
            click.tracking?[.custom] = start.clickID
        }
        record(click)
    }
}
