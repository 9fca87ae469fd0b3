import Wire

// Telegram copies a message into replies, pins and the results of calls. From level 6, a program
// sees no such copy of a private chat's `UnsharedMessages`. A press keeps its message, because only
// the program attaches buttons, also in messages that Roundhouse has not recorded.
extension RoutingState {
    /// The members that remain of a hidden copy. They include all that the Bot API requires.
    static let quoteEnvelope: Set<Text> = ["message_id", "date", "chat", "from", "origin"]
    /// How the name of a member with a copy or an excerpt ends.
    private static let copySuffixes = ["_message", "external_reply", "quote"].map { Array($0.utf8) }

    /// Whether a message of a private chat is kept from the program, or any message if `id` is nil.
    /// True if the customer's latest session is evicted and not borrowed.
    public func isUnshared(_ id: Int64?, by user: TelegramID, in project: ProjectID) -> Bool {
        guard let session = latestSession(project: project, user: user) else { return false }
        guard let unshared = sessions[session]?.unsharedMessages else { return true }
        return id.map(unshared.contains) ?? !unshared.isEmpty
    }

    /// Records whether the program gets a customer's message.
    mutating func noteDisclosure(of update: InboundUpdate, isShared: Bool) {
        switch update.content {
        case .message(let message) where isShared:
            let endsRange = !awaitsReply(Chat(project: update.project, user: message.user))
            changeUnsharedMessages(in: update.chat) {
                $0.remove(message.messageID, endsRange: endsRange)
            }
        case .message(let message):
            changeUnsharedMessages(in: update.chat) { $0.insert(from: message.messageID) }
        case .edit(let message) where isShared && message.isCorrection:
            changeUnsharedMessages(in: update.chat) { $0.remove(message.messageID) }
        case .edit(let message) where message.isCorrection:
            changeUnsharedMessages(in: update.chat) { $0.insert(from: message.messageID) }
        case .edit, .callback, .blocked, .unsupported, .staff, .deletion: break
        }
    }

    /// Whether an agent's message is still on its way to the customer.
    private func awaitsReply(_ chat: Chat) -> Bool {
        outgoing.messages(of: chat).contains { $0.agent != .automatic && !$0.state.isStuck }
    }

    /// Hides an agent's reply, whenever it arrives. Returns Telegram's ID of any other delivered
    /// message, which the program may see: a broadcast, a notice or an automatic message.
    mutating func noteDisclosure(ofSettled message: OutboxMessage) -> Int64? {
        guard level.has(.unsharedMessages), hasProgram(message.project),
            !message.chat.isOfConnectedChat
        else { return nil }
        let id: Int64
        switch message.state {
        case .sent(let messageID): id = messageID
        case .uncertain: id = 0
        case .queued, .sending, .failed, .withdrawn: return nil
        }
        let isShared = message.agent == .automatic
        changeUnsharedMessages(in: message.address) {
            if isShared { $0.remove(id) } else { $0.insert(reply: id) }
        }
        return isShared && id != 0 ? id : nil
    }

    /// Hides what a history that a restore has lost kept from the program. A chat without a
    /// session gets a completed one. `editsThrough` is nil if all edits were withheld.
    package mutating func hideAgain(
        _ messages: UnsharedMessages, editsThrough: Int64?, in chat: Chat
    ) {
        guard let slot = roomSlots[chat.project], rooms[slot].project.lifecycle != .deleted
        else { return }
        if latestSession(project: chat.project, user: chat.user) == nil {
            let holder = newHolder(chat, after: nil, in: slot)
            store(holder)
        }
        changeUnsharedMessages(in: chat) { $0.formUnion(messages) }
        guard var session = latest[chat].flatMap({ sessions[$0] }), !session.withholdsAllEdits
        else { return }
        if let editsThrough {
            session.withhold(through: editsThrough)
        } else {
            session.withholdAllEdits()
        }
        store(session)
    }

    /// The evicted session that decides on the copies in an update, such as a pin.
    func evictedSession(toDisclose update: ProgramUpdate, of project: ProjectID) -> SessionID? {
        guard level.has(.unsharedMessages),
            let user = update.lane > 0 ? TelegramID(update.lane) : update.user,
            let id = sessions.evicted.latest(of: Chat(project: project, user: user))
        else { return nil }
        return Self.mayCopyMessage(update.fields) ? id : nil
    }

    /// Whether JSON from Telegram can hold a copy of a message. This spares most of it the parsing.
    public static func mayCopyMessage(_ json: [UInt8]) -> Bool {
        json.indices.contains { json[$0] == UInt8(ascii: "\"") && endsLikeCopy(json[..<$0]) }
    }

    private static func endsLikeCopy(_ name: ArraySlice<UInt8>) -> Bool {
        copySuffixes.contains { $0.last == name.last && name.suffix($0.count).elementsEqual($0) }
    }

    /// An update or a Bot API response as the project's program may see it.
    public func disclosed(_ document: JSONValue, toProgramOf project: ProjectID) -> JSONValue {
        guard let members = document.members else { return document }
        return .object(members.map { .init($0.name, disclosed($0.value, in: nil, of: project)) })
    }

    /// The same for the response to an edit that keeps the content, whose result is itself a copy.
    public func disclosed(edit response: JSONValue, toProgramOf project: ProjectID) -> JSONValue {
        guard let result = response["result"], let id = result["message_id"]?.int,
            case .privateChat(let user)? = MessagePlace(of: result),
            isUnshared(id, by: user, in: project)
        else { return disclosed(response, toProgramOf: project) }
        return ["ok": .bool(true), "result": Self.emptied(result)]
    }

    /// What remains of a hidden copy. Agents cannot attach buttons, so those of the bot's messages
    /// stay for the program that has added them.
    private static func emptied(_ copy: JSONValue) -> JSONValue {
        let isOfBot = copy["from"]?["is_bot"] == JSONValue.bool(true)
        let names = quoteEnvelope.union(isOfBot ? ["edit_date", "reply_markup"] : [])
        return .object((copy.members ?? []).filter { names.contains($0.name) })
    }

    /// Empties the copies in an update that the program must not see.
    func hideUnsharedMessages(in update: inout ProgramUpdate, of project: ProjectID) {
        guard Self.mayCopyMessage(update.fields), let whole = UpdateRedaction.parse(update.fields)
        else { return }
        let shown = disclosed(whole, toProgramOf: project)
        if shown != whole { update.fields = Array(shown.serialized().dropFirst().dropLast()) }
    }

    private enum MessagePlace: Equatable {
        case privateChat(TelegramID)
        /// A group, a channel or a Business chat, where no handover keeps anything from a program.
        case shared

        /// Nil if the message names no chat.
        init?(of message: JSONValue) {
            guard let id = message["chat"]?["id"]?.int else { return nil }
            let isShared = id < 0 || message["business_connection_id"]?.text?.isEmpty == false
            self = isShared ? .shared : .privateChat(TelegramID(id))
        }
    }

    /// `outer` is the place of the message around `value`.
    private func disclosed(_ value: JSONValue, in outer: MessagePlace?, of project: ProjectID)
        -> JSONValue
    {
        if let elements = value.elements {
            return .array(elements.map { disclosed($0, in: outer, of: project) })
        }
        guard var members = value.members else { return value }
        let place = outer ?? MessagePlace(of: value)
        let sender = TelegramID(value["from"]?["id"]?.int ?? 0)
        var (hasSource, hidesCopy) = (false, false)
        for index in members.indices {
            let (name, part) = (members[index].name, members[index].value)
            // Telegram identifies its original only in a supergroup or a channel.
            let isExternal = name == "external_reply"
            let isCopy =
                isExternal || (Self.endsLikeCopy(name.utf8[...]) && part["message_id"]?.int != nil)
            let source = isExternal ? MessagePlace(of: part) : place ?? MessagePlace(of: part)
            hasSource = hasSource || isCopy
            if isCopy, !mayShow(part, from: source, quotedBy: sender, of: project) {
                (members[index].value, hidesCopy) = (Self.emptied(part), true)
            } else {
                members[index].value = disclosed(part, in: source, of: project)
            }
        }
        // A copy keeps its `quote`, but not the `reply_to_message` that would identify the source.
        if !hasSource, value["quote"]?.members != nil, case .privateChat(let user)? = place {
            hidesCopy = isUnshared(nil, by: user, in: project)
        }
        if hidesCopy { members.removeAll { $0.name == "quote" } }
        return .object(members)
    }

    private func mayShow(
        _ copy: JSONValue, from place: MessagePlace?, quotedBy sender: TelegramID,
        of project: ProjectID
    ) -> Bool {
        // Every message in a topic replies to the topic's creation.
        if copy["forum_topic_created"]?.members != nil { return true }
        switch place {
        case nil: return !isUnshared(nil, by: sender, in: project)
        case .shared?:
            let author = copy["from"]?["id"]?.int ?? copy["origin"]?["sender_user"]?["id"]?.int
            return !isBarred(TelegramID(author ?? 0), of: project)
        case .privateChat(let user)?:
            return !isUnshared(copy["message_id"]?.int, by: user, in: project)
        }
    }
}
