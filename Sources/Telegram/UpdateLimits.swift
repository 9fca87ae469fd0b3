/// The most bytes that are kept of each field of an update. Each limit is at or above Telegram's
/// own. Longer values are truncated, because Telegram would repeat a rejected update for a day.
public enum UpdateLimits {
    /// A message's text or caption. Telegram allows 4,096 characters, at most 16 KiB.
    public static let text = 32 << 10
    /// The text of all blocks of a rich message.
    public static let richText = 64 << 10
    /// A quote (1,024 characters at Telegram), and the summary of a message in another chat.
    public static let quote = 4 << 10
    /// The excerpt of the message that a customer replies to.
    public static let repliedText = 1 << 10
    /// A file name, as on common file systems.
    public static let fileName = 255
    /// Names (64 characters at Telegram), usernames, language codes, callback data and every other
    /// short field, as well as the names of unknown fields.
    public static let field = 256
    /// A file ID.
    public static let fileID = 1024
    /// The URLs and language names of one message's entities together. An entity that does not
    /// fit is dropped, since a truncated URL would lead somewhere else.
    public static let entityValues = 32 << 10
    /// Not bytes: the message IDs of one deletion in a Business chat.
    public static let deletedIDs = 1_000
    /// Not bytes: the fields and list elements that are examined in one update. A message with an
    /// entity for every character has about half as many.
    public static let items = 10_000
}
