import Wire

/// The name of a Bot API method. Prefixes classify it, so that Telegram's future methods fit in.
struct ProgramMethod {
    private static let maxBytes = 64

    /// The name as the program wrote it.
    let written: Text
    /// The name in lower case.
    let name: String

    /// Nil unless the name consists of letters, digits and underscores.
    init?(_ written: Text) {
        let isValid = written.utf8.allSatisfy {
            (0x61...0x7a).contains($0 | 0x20) || (0x30...0x39).contains($0) || $0 == 0x5f
        }
        guard isValid, (1...Self.maxBytes).contains(written.utf8.count) else { return nil }
        self.written = written
        name = written.string.lowercased()
    }

    /// Whether it puts new messages into a chat.
    var sends: Bool {
        ["send", "copymessage", "forwardmessage"].contains(where: name.hasPrefix)
            && name != "sendchataction" && !isDraft
    }
    /// Whether it changes a message.
    var edits: Bool { name.hasPrefix("editmessage") || name == "stopmessagelivelocation" }
    /// Whether it returns a message whose content it has not changed.
    var keepsContent: Bool { edits && !speaks }
    /// Whether it deletes messages.
    var deletes: Bool { name == "deletemessage" || name == "deletemessages" }
    /// Whether it shows the customer new content, rather than only changing buttons.
    var speaks: Bool {
        sends || isDraft || (name.hasPrefix("editmessage") && name != "editmessagereplymarkup")
    }
    /// Whether Telegram's limit of messages per second counts it.
    var isRateLimited: Bool { sends || edits }

    /// Whether it streams a text that the chat does not keep.
    private var isDraft: Bool { name.hasPrefix("send") && name.hasSuffix("draft") }
}
