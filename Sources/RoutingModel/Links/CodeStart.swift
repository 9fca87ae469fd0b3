import Wire

/// A `/start` whose value is a link's code, as ads inside Telegram send it (level 4). It stands for
/// a click on that link and the return of its token.
public struct CodeStart: Hashable, Sendable {
    /// Stands between the code and an ad network's click ID.
    package static let separator = Array("__".utf8)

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
    /// Level 5: a hash of the project, the link and `clickID`, by which a repetition is recognised.
    /// Without it, each start is a new click. `Start` encodes it.
    public var clickHash: UInt64?

    /// The click that `clickHash` names.
    package var clickKey: ClickKey? {
        clickHash.map { ClickKey(epoch: ClickKey.startValueEpoch, sequence: $0) }
    }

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
    package func encode(into writer: inout ByteWriter) {
        writer.put(link)
        for text in [value, clickID, query] { writer.text(text) }
        writer.u64(fingerprint)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            link: try reader.take(), value: try reader.text(), clickID: try reader.text(),
            query: try reader.text(), fingerprint: try reader.u64())
    }
}

extension ClickKey {
    /// The epoch of the clicks that start values stand for. Their sequence is
    /// `CodeStart.clickHash`, or else the log index.
    package static let startValueEpoch: UInt64 = 0

    /// Whether the click stands for a start value, and so never passed through a spool.
    public var isOfStartValue: Bool { epoch == Self.startValueEpoch }
}

extension Start {
    /// The click that it names, which may have started a session before.
    package var clickKey: ClickKey? {
        switch self {
        case .click(_, let key, _, _, _, _, _): key
        case .code(let start): start.clickKey
        case .plain, .text: nil
        }
    }
}
