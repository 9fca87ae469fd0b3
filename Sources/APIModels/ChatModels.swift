import Routing
import Wire

extension API {
    /// The setting `chats`. A request keeps the fields that it omits.
    struct ChatSettingsBody: Codable, Sendable {
        var business: Bool?
        var groups: Bool?

        init(_ settings: ChatSettings) { (business, groups) = (settings.business, settings.groups) }

        func apply(to settings: inout ChatSettings) {
            settings.business = business ?? settings.business
            settings.groups = groups ?? settings.groups
        }
    }

    /// The options of a connected chat. A request keeps those that it omits.
    package struct ChatOptionsBody: Decodable {
        var automaticMessages: Bool?
        var signsReplies: Bool?
        var anonymousAdministrators: String?
        var answeredBy: String?
        var mentionsOnly: Bool?

        /// The options that replace `current`.
        package func options(replacing current: ChatOptions) throws(Problem) -> ChatOptions {
            var new = current
            new.automaticMessages = automaticMessages ?? current.automaticMessages
            new.signsReplies = signsReplies ?? current.signsReplies
            new.anonymousAdministrators =
                try choice(anonymousAdministrators, "anonymousAdministrators")
                ?? current.anonymousAdministrators
            new.answeredBy = try choice(answeredBy, "answeredBy") ?? current.answeredBy
            new.mentionsOnly = mentionsOnly ?? current.mentionsOnly
            return new
        }

        private func choice<Choice: SettingChoice>(_ word: String?, _ field: String)
            throws(Problem) -> Choice?
        {
            guard let word else { return nil }
            if let found = Choice.allCases.first(where: { $0.word == word }) { return found }
            let words = Choice.allCases.map(\.word).joined(separator: " or ")
            throw .invalidField(field, .choice, "must be \(words).")
        }
    }

    /// A Business account or a client group, as its project's managers see it.
    package struct ConnectedChatView: Encodable {
        struct Inviter: Encodable {
            var telegramId: String
            var name: String
            @Null var username: String?
        }
        struct Rights: Encodable {
            var reply: Bool
            var read: Bool
            var deleteSent: Bool
            var deleteAll: Bool
        }
        var id: String
        var kind: String
        var telegramId: String
        var title: String
        @Null var username: String?
        var status: String
        var requestedAt: String
        @Null var addedBy: Inviter?
        var connected: Bool
        var customers: Int
        var forum: Bool?
        var membership: String?
        var rights: Rights?
        var automaticMessages: Bool
        var signsReplies: Bool
        var anonymousAdministrators: String
        var answeredBy: String
        var mentionsOnly: Bool

        package init(_ chat: ConnectedChat, in state: RoutingState) {
            id = "\(chat.id)"
            kind = chat.kind.word
            telegramId = "\(chat.telegramID)"
            title = chat.title.string
            status = chat.status.word
            requestedAt = chat.requestedAt.text
            connected = chat.isConnected
            customers = state.customerCount(of: chat.id)
            automaticMessages = chat.options.automaticMessages
            signsReplies = chat.options.signsReplies
            anonymousAdministrators = chat.options.anonymousAdministrators.word
            answeredBy = chat.options.answeredBy.word
            mentionsOnly = chat.options.mentionsOnly
            username = chat.username.unlessEmpty
            addedBy = chat.addedBy.map {
                Inviter(
                    telegramId: "\($0.id)", name: $0.name.string, username: $0.username.unlessEmpty)
            }
            if chat.kind == .group {
                (forum, membership) = (chat.isForum, chat.membership.word)
            } else {
                let given = chat.connection?.rights ?? []
                rights = Rights(
                    reply: given.contains(.reply), read: given.contains(.read),
                    deleteSent: given.contains(.deleteSent), deleteAll: given.contains(.deleteAll))
            }
        }
    }

    /// A page of a project's connected chats.
    package struct ConnectedChatPage: Encodable {
        var index: String
        var items: [ConnectedChatView]
        @Null var next: String?
        /// All of the project's chats by status, whatever the filter.
        var counts: [String: Int] = [:]

        package init(
            _ chats: [ConnectedChat], hasMore: Bool, of project: ProjectID, in state: RoutingState,
            index: String
        ) {
            self.index = index
            items = chats.map { ConnectedChatView($0, in: state) }
            next = hasMore ? items.last?.id : nil
            for status in ConnectedChat.Status.allCases {
                counts[status.word] = state.connectedChatCount(nil, status, in: project)
            }
        }
    }
}
