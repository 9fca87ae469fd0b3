import Wire

/// Why a message, edit or deletion failed. The raw values are codes of the API, and the console's
/// tests read them from this file. `ReplyObstacle` has the causes that concern a whole Business
/// chat or group.
enum FailureCause: String, CaseIterable {
    // The released values of `failureCode`.
    case blockedBot
    case deactivated
    case chatNotFound
    case notAllowed
    case badToken
    case walletBlocked
    case refused

    // Only `failureCause` can have these.
    case voiceForbidden
    case mediaForbidden
    case privacy
    case paidMessages
    case chatLimited
    case blockedByOwner
    case invalidRecipient
    case noWriteAccess
    case topicMissing
    case chatMoved
    case botRestricted
    case botLoggedOut
    case tooLong
    case emptyText
    case invalidLink
    case invalidFormatting
    case invalidButtons
    case invalidQuote
    case fileTooLarge
    case invalidFile
    case invalidAlbum
    case uploadFailed
    case fileLost
    case nodeCutOff
    case messageGone
    case notEditable
    case notDeletable
    case proxyRefused

    /// The cause that a stored reason names, if any. Only the beginning of the error counts,
    /// because the rest can quote a user's text.
    init?(reason: Text) {
        let error = Self.unwrapped(reason.string.lowercased())
        let found = Self.allCases.first { $0.row.errors.contains { error.hasPrefix($0) } }
        guard let found else { return nil }
        self = found
    }

    /// What happened, and what to do.
    var advice: String { row.advice }

    /// Removes what the Bot API puts before an error: the HTTP status, and the place in an album.
    private static func unwrapped(_ description: String) -> Substring {
        var error = description[...]
        for status in ["bad request: ", "forbidden: "] where error.hasPrefix(status) {
            error = error.dropFirst(status.count)
        }
        guard error.hasPrefix("failed to send message #") else { return error }
        return error.drop { $0 != "\"" }.dropFirst()
    }

    /// `errors` are beginnings in lower case. TDLib rewords some of the data centre's errors, but
    /// not for every method, so many appear in two forms.
    private var row: (errors: [String], advice: String) {
        switch self {
        case .blockedBot:
            (
                ["bot was blocked by the user", "user_is_blocked"],
                "The customer blocked the bot. Complete the session; the customer can return by "
                    + "writing to the bot again."
            )
        case .deactivated:
            (
                ["user is deactivated", "input_user_deactivated", "user_deleted"],
                "The customer's Telegram account is deactivated. Complete the session."
            )
        case .chatNotFound:
            (
                ["chat not found", "private chat not found", "bot can't initiate conversation"],
                "The bot cannot write to this customer until the customer presses Start in its "
                    + "chat. Complete the session for now."
            )
        case .notAllowed:
            (
                [],
                "Telegram does not allow the bot to write to this customer. Ask a manager to check "
                    + "that the customer wrote to this bot and that the bot is not restricted, "
                    + "then send the message again."
            )
        case .badToken:
            (
                [],
                "Ask a manager to set a new bot token in the project settings, then send the "
                    + "message again."
            )
        case .walletBlocked:
            (
                [],
                "Remove the address from the text or the customer's fields, or ask a manager to "
                    + "approve it and send the message again."
            )
        case .refused:
            (
                [],
                "Try again. If that fails too, send a new message as plain text, and show this "
                    + "error to a manager."
            )
        case .voiceForbidden:
            (
                ["voice_messages_forbidden", "user restricted receiving of voice"],
                "The customer's privacy settings do not allow voice messages. Write your "
                    + "reply as text."
            )
        case .mediaForbidden:
            (
                [
                    "not enough rights to send photos", "not enough rights to send documents",
                    "not enough rights to send videos", "not enough rights to send voice",
                    "chat_send_media_", "chat_send_photos_", "chat_send_docs_", "chat_send_videos_",
                    "chat_send_voices_", "chat_send_audios_", "chat_send_gifs_",
                    "chat_send_stickers_",
                ],
                "This group does not allow this kind of file. Send text or a link, or ask "
                    + "an administrator of the group to allow it."
            )
        case .privacy:
            (
                ["privacy_premium_required", "user_privacy_restricted"],
                "The customer's privacy settings limit who may write to them. Reply after "
                    + "they write again, or contact them another way."
            )
        case .paidMessages:
            (
                ["allow_payment_required"],
                "This chat charges Telegram Stars for each message, which Roundhouse does "
                    + "not pay. Contact the customer another way, and ask them to waive the fee."
            )
        case .chatLimited:
            (
                ["telegram's rate limit for this chat"],
                "Telegram limited the messages to this customer, so the broadcast went on "
                    + "without them. Write to them yourself if they need it."
            )
        case .blockedByOwner:
            (
                ["you_blocked_user"],
                "The account's owner has blocked this customer in Telegram. Ask the owner "
                    + "to unblock them, or complete the session."
            )
        case .invalidRecipient:
            (
                [
                    "the bot can't send messages to the bot", "bot can't send messages to bots",
                    "user_is_bot", "user_bot_invalid", "messages must not be sent to self",
                ],
                "This chat is with a bot or with the account itself, so Telegram accepts no "
                    + "reply. Complete the session."
            )
        case .noWriteAccess:
            (
                [
                    "have no write access", "can't access the chat", "peer_id_invalid",
                    "chat_id_invalid", "channel_invalid", "channel_public_group_na",
                    "chat_admin_required", "chat_guest_send_forbidden",
                ],
                "The bot has no access to this chat. Ask the customer to write again or, in "
                    + "a group, ask an administrator to check the bot's membership and rights."
            )
        case .topicMissing:
            (
                [
                    "topic not found", "invalid topic identifier", "chat is not a forum",
                    "chat doesn't have threads", "channel_forum_missing",
                ],
                "This topic no longer exists. Complete the session, and reply when the "
                    + "customer writes again."
            )
        case .chatMoved:
            (
                ["group chat was upgraded"],
                "The group became a supergroup while this was being sent. Try again."
            )
        case .botRestricted:
            (
                ["peer_flood", "frozen_"],
                "Telegram has restricted the bot or the account, for example after spam "
                    + "reports. Ask a manager to contact Telegram's support, and try again later."
            )
        case .botLoggedOut:
            (
                ["logged out"],
                "The bot was logged out of its Bot API server. Try again in 10 minutes, and "
                    + "tell a manager if that fails too."
            )
        case .tooLong:
            (
                [
                    "message is too long", "message caption is too long", "message_too_long",
                    "media_caption_too_long",
                ],
                "The text is too long for Telegram. Shorten it, or send it as several "
                    + "messages."
            )
        case .emptyText:
            (
                ["message text is empty", "text must be non-empty", "message_empty"],
                "Telegram found no visible characters in the text. Write it again."
            )
        case .invalidLink:
            (
                ["entity url ", "wrong http url", "webpage_url_invalid"],
                "Telegram does not accept a link in the text. Correct or remove the link, "
                    + "and send the new text."
            )
        case .invalidFormatting:
            (
                [
                    "entity ", "entity_", "entities_too_long", "can't parse entities",
                    "can't parse messageentity", "receive an entity",
                ],
                "Telegram does not accept the formatting. Send the text with less "
                    + "formatting, or with none."
            )
        case .invalidButtons:
            (
                [
                    "button_", "reply_markup_", "reply markup is too long", "inline keyboard ",
                    "keyboard button ", "can't parse inline keyboard",
                ],
                "Telegram does not accept this message's buttons. Ask a manager to correct "
                    + "them, and answer the customer in a new message."
            )
        case .invalidQuote:
            (
                [
                    "message to be replied not found", "reply_message_id_invalid",
                    "unexpected reply_message_id_invalid", "reply_to_invalid",
                ],
                "The quoted message is no longer available. Send your reply without the "
                    + "quote."
            )
        case .fileTooLarge:
            (
                [
                    "request entity too large", "http status 413", "file is too big",
                    "file of size ",
                ],
                "The file is too large for Telegram. Make it smaller, or send a link to it."
            )
        case .invalidFile:
            (
                [
                    "file must be non-empty", "photo_", "photo has unsupported extension",
                    "image_process_failed", "video_content_type_invalid", "video_file_invalid",
                    "document_invalid", "media_invalid", "media_empty", "wrong file identifier",
                    "wrong remote file identifier", "can't use file of type",
                ],
                "Telegram cannot use this file. Check that it opens, and attach it again as "
                    + "a document or in another format."
            )
        case .invalidAlbum:
            (
                [
                    "group send failed", "can't use the media of the specified type",
                    "media_grouped_invalid", "multi_media_too_long",
                    "too many messages to send as an album",
                ],
                "Telegram does not accept these files as an album. Send them one at a time."
            )
        case .uploadFailed:
            (
                ["file_part", "file_reference_", "md5_checksum_invalid", "input_file_invalid"],
                "The file did not reach Telegram intact. Try again."
            )
        case .fileLost:
            (
                ["the node that held the file is gone", "its node keeps the file no more"],
                "Roundhouse no longer has the uploaded file. Attach it again."
            )
        case .nodeCutOff:
            (
                ["the node that holds the file cannot reach telegram"],
                "The node that holds the file cannot reach Telegram. Try again in a moment, "
                    + "or attach the file again through another node."
            )
        case .messageGone:
            (
                [
                    "message to edit not found", "message not found", "message_id_invalid",
                    "msg_id_invalid",
                ],
                "The message is no longer in the chat, probably because somebody deleted "
                    + "it. Send a new message if needed."
            )
        case .notEditable:
            (
                [
                    "message can't be edited", "message_edit_time_expired",
                    "message_author_required", "there is no text in the message",
                    "there is no caption in the message",
                ],
                "Telegram does not allow this message to be edited. Send the correction as "
                    + "a new message."
            )
        case .notDeletable:
            (
                ["message can't be deleted"],
                "Telegram does not allow this message to be deleted, usually because it is "
                    + "over 48 hours old. Send a correction instead."
            )
        // Only in the histories that 0.6.0 and earlier releases stored.
        case .proxyRefused:
            (
                ["http status 4"],
                "A server between Roundhouse and Telegram refused the request. Ask an "
                    + "operator to check the proxy and the Bot API address, then try again."
            )
        }
    }
}
