import Wire

/// A chat in whose name a group message is sent. The message's `from` is then a placeholder.
enum SenderChat {
    /// An anonymous administrator, who writes as the group.
    case group(signature: Text?)
    /// A person who writes as their channel.
    case channel(JSONValue)
    /// A post that Telegram forwards from the group's linked channel.
    case linkedChannel(JSONValue)

    /// The message's fields that name its sender.
    func fields(in conversation: Conversation) -> [JSONValue.Member] {
        switch self {
        case .group(let signature):
            [.init("from", Self.anonymousBot)]
                + (signature.map { [.init("author_signature", .text($0))] } ?? [])
                + [.init("sender_chat", conversation.chatJSON)]
        case .channel(let chat): [.init("from", Self.channelBot), .init("sender_chat", chat)]
        case .linkedChannel(let chat): [.init("from", Self.telegram), .init("sender_chat", chat)]
        }
    }

    private static var anonymousBot: JSONValue {
        [
            "id": 1_087_968_824, "is_bot": true, "first_name": "Group",
            "username": "GroupAnonymousBot",
        ]
    }

    private static var channelBot: JSONValue {
        ["id": 136_817_688, "is_bot": true, "first_name": "Channel", "username": "Channel_Bot"]
    }

    private static var telegram: JSONValue {
        ["id": 777_000, "is_bot": false, "first_name": "Telegram"]
    }
}
