import Wire

/// One row of a customer list. An empty part leaves what is stored as it is.
public struct ImportedCustomer: Hashable, Sendable {
    /// The size limit of a name.
    public static let nameBytes = 512
    /// The size limit of a username.
    public static let usernameBytes = 64
    /// The size limit of a language code.
    public static let languageBytes = 35

    /// The refusal of a row whose customer number the project does not have.
    public static let unknownNumber = Refusal.invalid("the customer number")

    /// The customer's Telegram ID, or the number of a connected chat's customer.
    public var user: TelegramID
    /// The name for people.
    public var name: Text = ""
    /// Without `@`.
    public var username: Text = ""
    /// A BCP 47 code.
    public var language: Text = ""
    /// The numbers of the tags to add.
    public var tags: [UInt32] = []
    /// The values to set. None is empty.
    public var values: [CustomerProfile.Value] = []
    /// Nil leaves the dedicated agent as it is (level 7).
    public var dedicatedAgent: DedicatedAgent?
    /// Whether to unsubscribe the customer. False never subscribes them again.
    public var isUnsubscribed = false
    /// When the customer was last active elsewhere (level 6). The command encodes it.
    public var activeAt: LogTime?
    /// The log index up to which the importing node has compared erasures with its list (level 6).
    /// The command encodes it.
    public var checkedIndex: Int64?

    /// Whether it has a part that level 5 cannot encode.
    package var hasExtraFields: Bool { activeAt != nil || checkedIndex != nil }

    /// A row with only an ID.
    public init(user: TelegramID) { self.user = user }

    /// Whether every part is within its limits. The schema decides about tags and values. The ID
    /// may be an alias in the journal.
    package var isValid: Bool {
        user.rawValue > 0 && name.utf8.count <= Self.nameBytes
            && username.utf8.count <= Self.usernameBytes
            && language.utf8.count <= Self.languageBytes && !values.contains { $0.text.isEmpty }
    }
}

extension ImportedCustomer: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(user)
        for text in [name, username, language] { writer.text(text) }
        writer.put(tags)
        writer.put(values)
        writer.put(addition: dedicatedAgent, default: nil)
        writer.put(isUnsubscribed)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(user: try reader.take())
        (name, username, language) = (try reader.text(), try reader.text(), try reader.text())
        (tags, values) = (try reader.take(), try reader.take())
        dedicatedAgent = try reader.takeAddition(default: nil)
        isUnsubscribed = try reader.take()
    }
}
