import Wire

/// Gives the user ID that the journal is to have for a customer. `since` is the log index that the
/// data belongs to: an erasure covers what is no newer than its own entry.
public typealias CustomerReplacement = (_ chat: Chat, _ since: Int64) -> TelegramID

extension ErasureID {
    /// Replaces the customer's user ID in the journal. A replay needs a positive number, and
    /// Telegram's have at most 52 bits.
    public var journalAlias: TelegramID { TelegramID(TelegramID.firstAlias + rawValue) }
}

extension ProjectID {
    /// Passed to a `CustomerReplacement` by a command that does not name its project. The person's
    /// erasure in any project then replaces their ID there.
    public static let unnamed = ProjectID(0)
}

extension Command {
    /// The customer whose erasure the command requests.
    public var erasedChat: Chat? {
        if case .through(_, let command) = self { return command.erasedChat }
        return of(ErasureCommand.self)?.erasedChat
    }

    /// Replaces every user ID in the journal form of the entry `index`.
    public func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Command {
        func replaced(_ user: TelegramID, _ project: ProjectID) -> TelegramID {
            replace(Chat(project: project, user: user), index)
        }
        if case .update(var update) = self {
            switch update.content {
            case .message(var message):
                message.user = replaced(message.user, update.project)
                update.content = .message(message)
            case .edit(var message):
                message.user = replaced(message.user, update.project)
                update.content = .edit(message)
            case .blocked(let user, let isBlocked):
                update.content = .blocked(replaced(user, update.project), isBlocked)
            case .callback(let user, let data):
                update.content = .callback(user: replaced(user, update.project), data: data)
            case .staff(var message, let sender, let isEdit):
                message.user = replaced(message.user, update.project)
                update.content = .staff(message, sender, isEdit: isEdit)
            case .deletion(let user, let ids):
                update.content = .deletion(replaced(user, update.project), messageIDs: ids)
            case .unsupported: break
            }
            return .update(update)
        }
        if case .bar(let user, let project, let by, let isBarred, let version) = self {
            return .bar(replaced(user, project), of: project, by: by, isBarred, version: version)
        }
        if case .ifUnchanged(let since, let command) = self {
            return .ifUnchanged(since: since, command.replacingCustomers(at: index, replace))
        }
        guard case .family(let family) = self else { return self }
        return .family(FamilyCommand(base: family.base.replacingCustomers(at: index, replace)))
    }
}

extension JournalBase {
    /// Replaces every user ID in a row of the base state at `index`.
    public static func replaceCustomers(
        in table: RowTable, major: Int64, minor: inout Int64, value: inout [UInt8],
        at index: Int64, _ replace: CustomerReplacement
    ) throws(WireError) {
        if table == .session {
            var session = try Session(id: SessionID(major), value: value)
            let user = replace(session.chat, major)
            guard user != session.user else { return }
            session.user = user
            value = session.encoded()
        } else if table == .outbox {
            var message = try OutboxMessage(id: OutboxID(major), value: value)
            message.chat = replace(message.address, message.session.rawValue)
            value = message.encoded()
        } else if table == .customer {
            let chat = Chat(project: ProjectID(major), user: TelegramID(minor))
            minor = replace(chat, index).rawValue
        } else if table == .connectedChat {
            var chat = try ConnectedChat(id: ConnectedChatID(major), value: value)
            guard chat.kind == .business, chat.telegramID != 0 else { return }
            let owner = Chat(project: chat.project, user: TelegramID(chat.telegramID))
            chat.telegramID = replace(owner, index).rawValue
            value = chat.encoded()
        } else if table == .chatCustomer {
            var address = try ChatAddress(alone: value)
            guard let person = address.person else { return }
            let registered = minor - TelegramID(customerAt: 0).rawValue
            address.person = replace(Chat(project: ProjectID(major), user: person), registered)
            value = address.encodedAlone()
        } else if table == .erasure {
            var erasure = try Erasure(id: ErasureID(major), value: value)
            guard let user = erasure.user else { return }
            erasure.user = replace(Chat(project: erasure.project, user: user), major)
            value = erasure.encoded()
        }
    }
}
