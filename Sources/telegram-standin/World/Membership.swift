import Wire

/// The status of a person or a bot in a group.
enum Membership: Equatable {
    case creator
    case administrator
    case member
    /// A member of a supergroup who lacks these permissions.
    case restricted(denied: Set<Text>)
    case left
    case kicked

    static let mediaPermissions: [Text] = [
        "can_send_audios", "can_send_documents", "can_send_photos", "can_send_videos",
        "can_send_video_notes", "can_send_voice_notes",
    ]
    /// The permissions that a restriction can remove.
    static let permissions: [Text] =
        ["can_send_messages"] + mediaPermissions + [
            "can_send_polls", "can_send_other_messages", "can_add_web_page_previews",
            "can_react_to_messages", "can_edit_tag", "can_change_info", "can_invite_users",
            "can_pin_messages", "can_manage_topics",
        ]

    var isPresent: Bool { self != .left && self != .kicked }
    var administers: Bool { self == .creator || self == .administrator }

    /// The Bot API's `ChatMember`.
    func json(user: JSONValue, inSupergroup: Bool) -> JSONValue {
        let fields: [JSONValue.Member] =
            switch self {
            case .creator: [.init("status", "creator"), .init("is_anonymous", false)]
            case .administrator:
                [.init("status", "administrator")] + Self.rights(inSupergroup: inSupergroup)
            case .member: [.init("status", "member")]
            case .restricted(let denied):
                [.init("status", "restricted"), .init("until_date", 0)]
                    + Self.permissionFields(denied: denied) + [.init("is_member", true)]
            case .left: [.init("status", "left")]
            case .kicked: [.init("status", "kicked"), .init("until_date", 0)]
            }
        return .object([.init("user", user)] + fields)
    }

    /// The fields of the Bot API's `ChatPermissions`.
    static func permissionFields(denied: Set<Text>) -> [JSONValue.Member] {
        let sendsMedia = !denied.isSuperset(of: mediaPermissions)
        return permissions.map { .init($0, .bool(!denied.contains($0))) }
            + [.init("can_send_media_messages", .bool(sendsMedia))]
    }

    private static func rights(inSupergroup: Bool) -> [JSONValue.Member] {
        var granted: [Text] = [
            "can_manage_chat", "can_change_info", "can_delete_messages", "can_invite_users",
            "can_restrict_members", "can_pin_messages", "can_manage_video_chats",
            "can_manage_voice_chats",
        ]
        if inSupergroup { granted.append("can_manage_topics") }
        let withheld: [Text] = [
            "can_be_edited", "can_promote_members", "can_post_stories", "can_edit_stories",
            "can_delete_stories", "can_manage_tags", "can_send_welcome_messages", "is_anonymous",
        ]
        return granted.map { .init($0, true) } + withheld.map { .init($0, false) }
    }
}
