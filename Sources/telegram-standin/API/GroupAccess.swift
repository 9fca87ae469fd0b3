import Wire

/// What a call does in a chat. The Bot API server checks each level differently.
enum ChatAccess {
    case read
    case readMembers
    case edit
    case write
}

/// Why the bot's calls to a group are refused.
extension Group {
    /// The error for a call that needs this access, if any.
    func refusal(of access: ChatAccess) -> Reply? {
        if let successor {
            return access == .write || access == .readMembers ? .migrated(to: successor.id) : nil
        }
        // A former member can still read about a basic group.
        if botMembership.isPresent || (access == .read && !isSupergroup) { return nil }
        let reason = botMembership == .kicked ? "was kicked from" : "is not a member of"
        let kind = isSupergroup ? "supergroup" : "group"
        return .error(403, Text("Forbidden: bot \(reason) the \(kind) chat"))
    }

    /// The error for sending a message of this kind to a topic (nil for General), if any.
    func refusal(ofSending kind: Text, to topic: Int64?) -> Reply? {
        if case .restricted(let denied) = botMembership {
            let (permission, noun) = Self.permission(forSending: kind)
            if denied.contains(permission) {
                return .bad("not enough rights to send \(noun) to the chat")
            }
        }
        let isClosed = closedTopics.contains(topic ?? Self.generalTopic)
        return isClosed && !botMembership.administers ? .bad("TOPIC_CLOSED") : nil
    }

    private static func permission(forSending kind: Text) -> (name: Text, noun: String) {
        switch kind.string {
        case "photo": ("can_send_photos", "photos")
        case "document": ("can_send_documents", "documents")
        case "audio": ("can_send_audios", "music")
        case "video": ("can_send_videos", "videos")
        case "voice": ("can_send_voice_notes", "voice notes")
        case "video_note": ("can_send_video_notes", "video notes")
        case "animation": ("can_send_other_messages", "animations")
        case "sticker": ("can_send_other_messages", "stickers")
        case "location": ("can_send_messages", "locations")
        case "invoice": ("can_send_messages", "invoice messages")
        default: ("can_send_messages", "text messages")
        }
    }
}
