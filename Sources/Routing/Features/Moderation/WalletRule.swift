import Wire

/// The moderation rule for wallet addresses in texts to customers. The nodes that receive and
/// send a text recognise the addresses; the state machine only stores the rule.
public struct WalletRule: Hashable, Sendable {
    /// The most approved addresses.
    public static let limit = 100
    /// The longest address.
    public static let maxBytes = 67
    /// The stored reason of a message that the rule kept from being sent.
    public static let failure: Text = "the message has a wallet address that is not approved"

    /// What happens to a text with an address that is not approved; nil turns the rule off.
    public var action: ModerationRule.Action?
    /// The project's own addresses.
    public var approved: [Text]

    /// A rule of these parts.
    public init(action: ModerationRule.Action? = nil, approved: [Text] = []) {
        (self.action, self.approved) = (action, approved)
    }
}

extension WalletRule: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(action != nil)
        if let action { writer.put(action) }
        writer.put(approved)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let isOn: Bool = try reader.take()
        action = isOn ? try reader.takeCase() as ModerationRule.Action : nil
        approved = try reader.take()
    }
}
