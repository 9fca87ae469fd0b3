import Wire

// The order and the lifetime of each kind of update, which follow Telegram's Bot API server.
extension ProgramUpdate {
    /// The values of `shortLifetime`.
    static let shortLifetimes: [Int64] = [30_000, 150_000, 600_000]

    /// The kinds that are ordered together. All other kinds form one more group.
    private static let groups: [[Text]] = [
        ["message", "edited_message", "channel_post", "edited_channel_post", handoverKind],
        ["callback_query"], ["inline_query"], ["chosen_inline_result"],
        ["shipping_query", "pre_checkout_query"], ["purchased_paid_media"],
        ["my_chat_member"], ["chat_member", "chat_join_request"],
        ["chat_boost", "removed_chat_boost"], ["message_reaction"], ["message_reaction_count"],
        ["business_connection"], ["guest_message"], ["poll", "poll_answer"],
        ["business_message", "edited_business_message", "deleted_business_messages"],
    ]
    /// Telegram's IDs have at most 52 bits and a sign.
    private static let groupShift: Int64 = 54

    /// A webhook gets the updates of one queue in order, so a failing update delays only its queue.
    /// The queue of a chat's messages has the number of its lane.
    public var queue: Int64 {
        let group = Self.groups.firstIndex { $0.contains(kind) } ?? Self.groups.count
        // One person's press in a group does not delay those of the other members.
        let subject = kind == "callback_query" ? user?.rawValue ?? lane : lane
        return subject &+ Int64(group) << Self.groupShift
    }

    /// After how many milliseconds a query is too old to answer; nil for other updates. It applies
    /// from level 5 on.
    var shortLifetime: Int64? {
        switch kind {
        case "inline_query": 30_000
        case "callback_query", "shipping_query", "pre_checkout_query": 150_000
        case "chosen_inline_result": 600_000
        default: nil
        }
    }

    /// The lifetime of an update that `isFleeting`, in milliseconds. It applies from level 8 on.
    static let fleetingLifetime: Int64 = 150_000

    /// Whether it is short-lived at Telegram, but has no `shortLifetime`, whose kinds are frozen.
    var isFleeting: Bool { Self.fleetingKinds.contains(kind) }

    private static let fleetingKinds: [Text] = [
        "widget_query", "shared_widget_query", "stopped_message_generation",
    ]
}

extension InboundMessage {
    /// What a Mini App or one of the program's keyboard buttons sends.
    private static let programKinds: [Text] = [
        "web_app_data", "users_shared", "user_shared", "chat_shared", "passport_data",
    ]

    /// Whether only a bot program can have asked for this message. It passes like a press.
    public var isProgramInput: Bool { Self.programKinds.contains(kind) }
}
