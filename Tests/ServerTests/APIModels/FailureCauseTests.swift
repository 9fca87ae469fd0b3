import Testing
import Wire

@testable import APIModels
@testable import Bots
@testable import Routing
@testable import RoutingModel

/// The descriptions are spelled as `Client::fail_query_with_error` of telegram-bot-api returns
/// them, apart from Roundhouse's own reasons.
@Suite struct FailureCauseTests {
    private static func inAlbum(_ error: String) -> Text {
        Text(#"Bad Request: failed to send message #2 with the error message "\#(error)""#)
    }

    private static let descriptions: [FailureCause: [Text]] = [
        .blockedBot: ["Forbidden: bot was blocked by the user", inAlbum("USER_IS_BLOCKED")],
        .deactivated: [
            "Forbidden: user is deactivated", "Bad Request: USER_DELETED",
            inAlbum("INPUT_USER_DEACTIVATED"),
        ],
        .chatNotFound: [
            "Bad Request: chat not found", "Bad Request: private chat not found",
            "Forbidden: bot can't initiate conversation with a user",
        ],
        .voiceForbidden: [
            "Bad Request: VOICE_MESSAGES_FORBIDDEN",
            "Bad Request: user restricted receiving of voice note messages",
        ],
        .mediaForbidden: [
            "Bad Request: not enough rights to send photos to the chat",
            "Bad Request: not enough rights to send documents to the chat",
            "Bad Request: not enough rights to send videos to the chat",
            "Bad Request: not enough rights to send voice notes to the chat",
            "Bad Request: CHAT_SEND_MEDIA_FORBIDDEN", "Bad Request: CHAT_SEND_PHOTOS_FORBIDDEN",
            "Bad Request: CHAT_SEND_DOCS_FORBIDDEN", "Bad Request: CHAT_SEND_VIDEOS_FORBIDDEN",
            "Bad Request: CHAT_SEND_VOICES_FORBIDDEN", "Bad Request: CHAT_SEND_AUDIOS_FORBIDDEN",
            "Bad Request: CHAT_SEND_GIFS_FORBIDDEN", "Bad Request: CHAT_SEND_STICKERS_FORBIDDEN",
        ],
        .privacy: [
            "Bad Request: PRIVACY_PREMIUM_REQUIRED", "Bad Request: USER_PRIVACY_RESTRICTED",
        ],
        .paidMessages: [
            "Bad Request: ALLOW_PAYMENT_REQUIRED", "Bad Request: ALLOW_PAYMENT_REQUIRED_25",
        ],
        .chatLimited: [StoredReason.chatLimited],
        .blockedByOwner: ["Bad Request: YOU_BLOCKED_USER"],
        .invalidRecipient: [
            "Forbidden: the bot can't send messages to the bot",
            "Forbidden: bot can't send messages to bots", "Bad Request: USER_IS_BOT",
            "Bad Request: USER_BOT_INVALID", "Bad Request: messages must not be sent to self",
        ],
        .noWriteAccess: [
            "Bad Request: have no write access to the chat", "Bad Request: can't access the chat",
            "Bad Request: PEER_ID_INVALID", "Bad Request: CHAT_ID_INVALID",
            "Bad Request: CHANNEL_INVALID", "Bad Request: CHANNEL_PUBLIC_GROUP_NA",
            "Bad Request: CHAT_ADMIN_REQUIRED", "Bad Request: CHAT_GUEST_SEND_FORBIDDEN",
        ],
        .topicMissing: [
            "Bad Request: topic not found", "Bad Request: invalid topic identifier specified",
            "Bad Request: chat is not a forum", "Bad Request: chat doesn't have threads",
            "Bad Request: CHANNEL_FORUM_MISSING",
        ],
        .chatMoved: ["Bad Request: group chat was upgraded to a supergroup chat"],
        .botRestricted: [
            "Bad Request: PEER_FLOOD", "Bad Request: FROZEN_METHOD_INVALID",
            "Bad Request: FROZEN_PARTICIPANT_MISSING",
        ],
        .botLoggedOut: ["Logged out"],
        .tooLong: [
            "Bad Request: message is too long", "Bad Request: message caption is too long",
            "Bad Request: MESSAGE_TOO_LONG", "Bad Request: MEDIA_CAPTION_TOO_LONG",
            inAlbum("Message caption is too long"),
        ],
        .emptyText: [
            "Bad Request: message text is empty", "Bad Request: text must be non-empty",
            "Bad Request: MESSAGE_EMPTY",
        ],
        .invalidLink: [
            "Bad Request: entity URL 'http://a' is invalid: Wrong HTTP URL",
            "Bad Request: entity URL is invalid: Wrong HTTP URL",
            "Bad Request: wrong HTTP URL specified", "Bad Request: WEBPAGE_URL_INVALID",
        ],
        .invalidFormatting: [
            "Bad Request: ENTITIES_TOO_LONG", "Bad Request: ENTITY_BOUNDS_INVALID",
            "Bad Request: ENTITY_MENTION_USER_INVALID",
            "Bad Request: entity begins after the end of the text at UTF-16 offset 9",
            "Bad Request: receive an entity with incorrect length 0",
            "Bad Request: can't parse MessageEntity: Unsupported type specified",
        ],
        .invalidButtons: [
            "Bad Request: BUTTON_URL_INVALID", "Bad Request: BUTTON_DATA_INVALID",
            "Bad Request: BUTTON_TYPE_INVALID", "Bad Request: BUTTON_USER_PRIVACY_RESTRICTED",
            "Bad Request: REPLY_MARKUP_INVALID", "Bad Request: reply markup is too long",
            "Bad Request: inline keyboard button URL 'a' is invalid: Wrong HTTP URL",
            "Bad Request: keyboard button text must be non-empty",
        ],
        .invalidQuote: [
            "Bad Request: message to be replied not found", "Bad Request: REPLY_MESSAGE_ID_INVALID",
            "Bad Request: REPLY_TO_INVALID",
            "Bad Request: unexpected REPLY_MESSAGE_ID_INVALID error",
        ],
        .fileTooLarge: [
            "Request Entity Too Large", "HTTP status 413", "Bad Request: file is too big",
            Text(
                "Bad Request: file of size 11000000 bytes is too big for a photo; the "
                    + "maximum size is 10485760 bytes"),
        ],
        .invalidFile: [
            "Bad Request: file must be non-empty", "Bad Request: PHOTO_INVALID_DIMENSIONS",
            "Bad Request: PHOTO_SAVE_FILE_INVALID",
            Text(
                "Bad Request: photo has unsupported extension. Use one of .jpg, .jpeg, "
                    + ".gif, .png, .tif or .bmp"), "Bad Request: IMAGE_PROCESS_FAILED",
            "Bad Request: VIDEO_CONTENT_TYPE_INVALID", "Bad Request: DOCUMENT_INVALID",
            "Bad Request: MEDIA_INVALID", "Bad Request: MEDIA_EMPTY",
            "Bad Request: wrong file identifier/HTTP URL specified",
            "Bad Request: wrong remote file identifier specified: can't unserialize it",
            "Bad Request: can't use file of type Photo as Document",
        ],
        .invalidAlbum: [
            "Bad Request: group send failed",
            "Bad Request: can't use the media of the specified type in the album",
            inAlbum("MEDIA_GROUPED_INVALID"), "Bad Request: MULTI_MEDIA_TOO_LONG",
            "Bad Request: too many messages to send as an album",
        ],
        .uploadFailed: [
            "Bad Request: FILE_PARTS_INVALID", "Bad Request: FILE_PART_LENGTH_INVALID",
            "Bad Request: FILE_REFERENCE_EXPIRED", "Bad Request: MD5_CHECKSUM_INVALID",
            "Bad Request: INPUT_FILE_INVALID",
        ],
        .fileLost: [FileOffer.lost, FileSender.notKept],
        .nodeCutOff: [FileSender.cutOff],
        .messageGone: [
            "Bad Request: message to edit not found", "Bad Request: message not found",
            "Bad Request: MESSAGE_ID_INVALID", "Bad Request: MSG_ID_INVALID",
        ],
        .notEditable: [
            "Bad Request: message can't be edited", "Bad Request: MESSAGE_EDIT_TIME_EXPIRED",
            "Bad Request: MESSAGE_AUTHOR_REQUIRED",
            "Bad Request: there is no text in the message to edit",
            "Bad Request: there is no caption in the message to edit",
        ],
        .notDeletable: [
            "Bad Request: message can't be deleted",
            "Bad Request: message can't be deleted for everyone",
        ],
        .proxyRefused: ["HTTP status 403", "HTTP status 407"],
    ]

    @Test(arguments: FailureCause.allCases.map(\.rawValue))
    func `each description has its cause and advice`(name: String) throws {
        let cause = try #require(FailureCause(rawValue: name))
        let isGeneral = [.notAllowed, .badToken, .walletBlocked, .refused].contains(cause)
        #expect((Self.descriptions[cause] == nil) == isGeneral)
        for description in Self.descriptions[cause] ?? [] {
            let words = DeliveryWords(reason: description)
            #expect((words.cause ?? words.code) == name, "\(description)")
            #expect(words.cause != words.code && words.advice == cause.advice, "\(description)")
        }
    }

    @Test func `failureCode keeps its released values`() {
        let codes = Self.descriptions.values.joined().map { DeliveryWords(reason: $0).code }
        #expect(
            Set(codes) == ["blockedBot", "deactivated", "chatNotFound", "notAllowed", "refused"])
    }

    @Test(arguments: ["Unauthorized", "Forbidden", "chat not found", "VOICE_MESSAGES_FORBIDDEN"])
    func `a quoted URL does not decide the cause`(word: String) {
        let error = "URL 'http://a/\(word)' is invalid: Wrong HTTP URL"
        let cases: [(Text, String)] = [
            (Text("Bad Request: entity \(error)"), "invalidLink"),
            (Self.inAlbum("Entity \(error)"), "invalidLink"),
            (Text("Bad Request: inline keyboard button \(error)"), "invalidButtons"),
        ]
        for (description, cause) in cases {
            let words = DeliveryWords(reason: description)
            #expect(words.code == "refused" && words.cause == cause, "\(description)")
        }
    }

    @Test func `a group that forbids only files is not said to forbid writing`() {
        func refusal(_ kind: String) -> DeliveryWords {
            let error = "Bad Request: not enough rights to send \(kind) to the chat"
            return DeliveryWords(reason: Text("\(ReplyObstacle.cannotWrite.reason) (\(error))"))
        }
        let (voice, text) = (refusal("voice notes"), refusal("text messages"))
        #expect(voice.code == "cannotWrite" && voice.cause == "mediaForbidden")
        #expect(text.cause == nil && text.advice == ReplyObstacle.cannotWrite.advice)
    }

    @Test(arguments: ["Bad Request: SOMETHING_NEW", "Bad Request: failed to send message #", ""])
    func `an unknown error gets general advice`(description: String) {
        let words = DeliveryWords(reason: Text(description))
        #expect(words.code == "refused" && words.cause == nil)
        #expect(words.advice.contains("send a new message as plain text"))
    }
}
