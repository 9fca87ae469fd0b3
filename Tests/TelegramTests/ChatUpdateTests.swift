import Telegram
import Testing
import Wire

/// Updates of Business accounts and groups, in the form that Telegram's server writes.
@Suite struct ChatUpdateTests {
    private static let group = #""chat":{"id":-1009,"title":"Acme","type":"supergroup"}"#
    private static let ada = #""from":{"id":5,"first_name":"Ada","language_code":"de"}"#
    private static let business =
        #""business_connection_id":"c1","chat":{"id":5,"first_name":"Ada","type":"private"}"#

    /// Both passes, as a node makes them.
    private func decode(bytes body: [UInt8]) -> ChatUpdate? {
        guard case .other(let kind)? = (try? Update.decode(body))?.content else { return nil }
        return ChatUpdate(kind: kind, body: body)
    }

    private func decode(_ kind: String, _ fields: String) -> ChatUpdate? {
        decode(bytes: Array(#"{"update_id":1,"\#(kind)":{\#(fields)}}"#.utf8))
    }

    private func message(
        _ fields: String, in chat: String = group, kind: String = "message"
    ) throws -> ChatMessage {
        var found: ChatMessage?
        if case .message(let message, _)? = decode(kind, #""message_id":7,\#(chat),\#(fields)"#) {
            found = message
        }
        return try #require(found)
    }

    private func written(_ message: ChatMessage) -> Message? {
        if case .written(let written) = message.content { written } else { nil }
    }

    @Test func `A connection has its owner and rights`() throws {
        let head = #""id":"c1","user":{"id":3,"first_name":"Maria","last_name":"Lopez"},"date":9"#
        let rights = #""rights":{"can_reply":true,"can_delete_sent_messages":true}"#
        guard
            case .connection(let on)? = decode(
                "business_connection", #"\#(head),"is_enabled":true,\#(rights)"#),
            case .connection(let off)? = decode(
                "business_connection", #"\#(head),"is_enabled":false,"can_reply":false"#)
        else {
            Issue.record("no connection")
            return
        }
        #expect(on.id == "c1" && on.owner.id == 3 && on.owner.name == "Maria Lopez" && on.date == 9)
        #expect(on.isEnabled && on.canReply && on.canDeleteSent && !on.canRead && !on.canDeleteAll)
        #expect(!off.isEnabled && !off.canReply)
    }

    @Test func `A Business message keeps its chat apart from its sender`() throws {
        let owner = #""from":{"id":3,"first_name":"Maria"},"text":"Hi""#
        let greeting = try message(
            #"\#(owner),"is_from_offline":true"#, in: Self.business, kind: "business_message")
        #expect(greeting.connection == "c1" && greeting.chat.name == "Ada")
        #expect(greeting.sender?.id == 3 && greeting.isFromOffline && !greeting.isFromBusinessBot)
        #expect(written(greeting)?.text == "Hi" && written(greeting)?.isFromBot == false)
        let echo = try message(
            #"\#(owner),"sender_business_bot":{"id":8}"#, in: Self.business,
            kind: "business_message")
        #expect(echo.isFromBusinessBot)
    }

    @Test(arguments: [("edited_message", group), ("edited_business_message", business)])
    func `An edit is marked`(kind: String, chat: String) {
        let update = decode(kind, #""message_id":7,\#(chat),\#(Self.ada),"text":"x""#)
        if case .message(_, isEdit: true)? = update { return }
        Issue.record("no edit")
    }

    @Test func `A deletion keeps a bounded list of valid IDs`() {
        let ids = (0...2_000).map(String.init).joined(separator: ",")
        let update = decode(
            "deleted_business_messages", #"\#(Self.business),"message_ids":[\#(ids)]"#)
        guard case .deletion(let chat, "c1", let kept)? = update else {
            Issue.record("no deletion")
            return
        }
        #expect(chat.id == 5 && kept == Array(1...1_000))
    }

    @Test func `A sender chat replaces the placeholder sender`() throws {
        let post = try message(
            #""from":{"id":777000},"sender_chat":{"id":-1004,"title":"News","type":"channel"},"#
                + #""author_signature":"Bo","is_automatic_forward":true,"text":"x","#
                + #""forward_origin":{"type":"channel","chat":{"id":-1004}}"#)
        #expect(post.sender?.id == -1004 && post.sender?.name == "News" && post.signature == "Bo")
        #expect(post.isAutomaticForward && post.forwardedSender == -1004)
    }

    @Test func `A thread is a topic only in a topic message`() throws {
        let reply = try message(
            #""message_thread_id":4,"reply_to_message":{"message_id":4,\#(Self.ada)},"text":"x""#)
        #expect(reply.topic == 0 && written(reply)?.topic == 0)
        #expect(written(reply)?.replyTo == 4 && reply.repliedSender == 5)
        let inTopic = try message(
            #""message_thread_id":4,"text":"x","is_topic_message":true,"reply_to_message":"#
                + #"{"message_id":4,\#(Self.ada),"forum_topic_created":{"name":"Bills"}}"#)
        #expect(inTopic.topic == 4 && inTopic.firstTopicName == "Bills")
        #expect(written(inTopic)?.replyTo == nil && inTopic.repliedSender == 0)
    }

    @Test func `A reply to a forward names the first sender`() throws {
        let reply = try message(
            #""text":"x","reply_to_message":{"message_id":4,\#(Self.ada),"#
                + #""forward_origin":{"type":"user","sender_user":{"id":6}}}"#)
        #expect(reply.repliedSender == 6)
    }

    @Test func `A long list does not hide the fields after it`() throws {
        let entity = #"{"type":"bold","offset":0,"length":1}"#
        let entities = Array(repeating: entity, count: 4_000).joined(separator: ",")
        let long = try message(
            #""message_thread_id":4,"text":"x","entities":[\#(entities)],"is_topic_message":true"#)
        #expect(long.topic == 4 && written(long)?.text == "x")
    }

    @Test(arguments: [
        (#""migrate_to_chat_id":-1002"#, ChatMessage.Content.migration(from: -1009, to: -1002)),
        (#""migrate_from_chat_id":-2"#, .migration(from: -2, to: -1009)),
        (#""migrate_from_chat_id":2"#, .service),
        (#""forum_topic_created":{"name":"A"}"#, .topicNamed("A")),
        (#""forum_topic_edited":{"name":"B"}"#, .topicNamed("B")),
        (#""forum_topic_edited":{"icon_custom_emoji_id":""}"#, .service),
        (#""forum_topic_closed":{}"#, .topicClosed(true)),
        (#""general_forum_topic_hidden":{}"#, .topicClosed(true)),
        (#""forum_topic_reopened":{}"#, .topicClosed(false)),
        (#""left_chat_participant":{"id":5},"left_chat_member":{"id":5}"#, .memberLeft),
        (#""new_chat_participant":{"id":5},"new_chat_members":[{"id":5}]"#, .service),
        (#""pinned_message":{"message_id":1,"text":"x"}"#, .service),
        (#""video_chat_started":{},"voice_chat_started":{}"#, .service),
        (#""successful_payment":{"currency":"XTR","total_amount":1}"#, .service),
        (#""ephemeral_message_id":3,"text":"/x""#, .service),
    ])
    func `A service message has no words`(fields: String, content: ChatMessage.Content) throws {
        #expect(try message(fields).content == content)
    }

    @Test func `An unknown kind of content is still a message`() throws {
        #expect(try written(message(#""hologram":{}"#))?.kind == "hologram")
    }

    @Test(arguments: [
        (#""member""#, ChatUpdate.BotStatus.member), (#""administrator""#, .administrator),
        (#""restricted","is_member":true,"can_send_messages":true"#, .member),
        (#""restricted","is_member":true,"can_send_messages":false"#, .restricted),
        (#""restricted","is_member":false"#, .removed), (#""kicked""#, .removed),
    ])
    func `The bot's status is read`(status: String, expected: ChatUpdate.BotStatus) {
        let members =
            #""old_chat_member":{"status":"left"},"new_chat_member":{"status":\#(status)}"#
        let update = decode("my_chat_member", "\(Self.group),\(Self.ada),\(members)")
        guard case .membership(let chat, expected, let person)? = update else {
            Issue.record("another status")
            return
        }
        #expect(chat.name == "Acme" && person?.id == (expected == .removed ? nil : 5))
    }

    @Test func `A reaction has its member`() {
        let update = decode(
            "message_reaction",
            #"\#(Self.group),"message_id":7,"user":{"id":5},"#
                + #""new_reaction":[{"type":"emoji","emoji":"👍"}]"#)
        guard case .reaction(_, let member, let reaction)? = update else {
            Issue.record("no reaction")
            return
        }
        #expect(member.id == 5 && reaction.messageID == 7 && reaction.summary == "Reacted with 👍")
    }

    @Test(arguments: [
        ("message", #""chat":{"id":-1009,"type":"supergroup","is_direct_messages":true}"#),
        ("message", #""chat":{"id":-9223372036854775808,"type":"group"}"#),
        ("channel_post", #""chat":{"id":-1009,"type":"channel"}"#),
        ("message_reaction", #""chat":{"id":-1009,"type":"channel"},"user":{"id":5}"#),
        ("business_message", #""chat":{"id":5,"type":"private"}"#),
        ("business_message", #""business_connection_id":"c","chat":{"id":4503599627370497}"#),
    ])
    func `Other chats are not decoded`(kind: String, chat: String) {
        #expect(decode(kind, #""message_id":7,\#(chat),"text":"x""#) == nil)
    }

    @Test func `No damaged update names an invalid chat or message`() {
        let fields =
            #""message_id":7,\#(Self.ada),"text":"x","message_thread_id":4,"message_ids":[1],"#
            + #""is_topic_message":true,"reply_to_message":{"message_id":4,\#(Self.ada)}"#
        var decoded = 0
        for (kind, chat) in [
            ("message", Self.group), ("business_message", Self.business),
            ("deleted_business_messages", Self.business),
        ] {
            let body = Array(#"{"update_id":1,"\#(kind)":{\#(chat),\#(fields)}}"#.utf8)
            for place in body.indices {
                for byte in #"0-"{[ "#.utf8 {
                    var damaged = body
                    damaged[place] = byte
                    guard let update = decode(bytes: damaged) else { continue }
                    decoded += 1
                    #expect(update.chatID != 0)
                    guard case .message(let message, _) = update else { continue }
                    #expect((message.connection == nil) == (message.chat.id < 0))
                    #expect(message.topic >= 0 && written(message)?.messageID ?? 1 > 0)
                }
            }
        }
        #expect(decoded > 500)
    }
}
