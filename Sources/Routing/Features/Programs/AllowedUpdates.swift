import Wire

/// The kinds of updates that a bot program asks for with `allowed_updates`.
public struct AllowedUpdates: Hashable, Sendable {
    /// Ascending. Empty for Telegram's default: every kind that needs no explicit request.
    public private(set) var names: [Text] = []

    private static let maxNames = 64
    private static let maxNameBytes = 64
    private static let explicitKinds: [Text] = [
        "chat_member", "message_reaction", "message_reaction_count",
    ]
    /// Telegram cannot be asked for its default and for reactions, so the default is spelled out.
    private static let defaultKinds: [Text] = legacyDefaults + laterDefaults + widgetKinds
    /// `apply` depends on it at feature level 8.
    private static let widgetKinds: [Text] = ["shared_widget_query", "widget_query"]
    /// Frozen, because `apply` depends on it at feature level 5.
    private static let laterDefaults: [Text] = ["stopped_message_generation", "subscription"]
    /// Frozen, because `apply` depends on it at feature level 4.
    private static let legacyDefaults: [Text] = [
        "business_connection", "business_message", "callback_query", "channel_post", "chat_boost",
        "chat_join_request", "chosen_inline_result", "deleted_business_messages",
        "edited_business_message", "edited_channel_post", "edited_message", "guest_message",
        "inline_query", "managed_bot", "message", "my_chat_member", "poll", "poll_answer",
        "pre_checkout_query", "purchased_paid_media", "removed_chat_boost", "shipping_query",
    ]

    /// Telegram's default.
    public init() {}

    /// Ignores case, and takes a list without a known kind for the default, as Telegram does.
    /// Unknown names are kept, because Telegram adds kinds. `ProgramUpdate.handoverKind` alone adds
    /// that kind to the default.
    public init(_ requested: [Text]) {
        let plausible = Set(
            requested.filter { (1...Self.maxNameBytes).contains($0.utf8.count) }.map(\.lowercased))
        let known = plausible.intersection(Self.defaultKinds + Self.explicitKinds)
        guard !known.isEmpty else {
            if plausible.contains(ProgramUpdate.handoverKind) {
                names = (Self.defaultKinds + [ProgramUpdate.handoverKind]).sorted()
            }
            return
        }
        let unknown = plausible.subtracting(known).sorted().prefix(Self.maxNames - known.count)
        names = (Array(known) + unknown).sorted()
    }

    /// Whether the program gets updates of this kind.
    public func contains(_ kind: Text) -> Bool {
        guard names.isEmpty else { return names.contains(kind) }
        return !Self.explicitKinds.contains(kind) && kind != ProgramUpdate.handoverKind
    }

    /// The kinds that the program gets, with the default spelled out.
    public var kinds: [Text] { names.isEmpty ? Self.defaultKinds : names }

    /// `kinds` as `apply` spells them out at a feature level.
    func spelledOut(at level: FeatureLevel) -> [Text] {
        if !names.isEmpty || level.has(.widgetUpdates) { return kinds }
        return Self.legacyDefaults + (level.has(.moreDefaultUpdateKinds) ? Self.laterDefaults : [])
    }

    /// Whether this is what 0.6.0 stored for a request of `ProgramUpdate.handoverKind` alone.
    var isFormerDefaultWithHandovers: Bool {
        let former: [Text] = Self.legacyDefaults + Self.laterDefaults
        return names == (former + [ProgramUpdate.handoverKind]).sorted()
    }
}

extension AllowedUpdates: Coded {
    package func encode(into writer: inout ByteWriter) { writer.put(names) }
    package init(from reader: inout ByteReader) throws(WireError) { names = try reader.take() }
}
