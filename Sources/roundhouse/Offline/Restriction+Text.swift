import Replica
import Routing
import Wire

extension LaterRestrictions.Change {
    /// One line for the operator, which is safe to print.
    func text(in state: RoutingState) -> String {
        func account(_ id: AgentID) -> String {
            state.agent(id)?.login.string.debugDescription ?? "agent \(id)"
        }
        func project(_ id: ProjectID) -> String {
            "project \(state.project(id)?.settings.name.string.debugDescription ?? "\(id)")"
        }
        func token(_ id: APITokenID) -> String {
            state.apiToken(id)?.name.string.debugDescription ?? "\(id)"
        }
        func named(_ name: Text?, in id: ProjectID?) -> String {
            "\((name ?? "").string.debugDescription)\(id.map { " of \(project($0))" } ?? "")"
        }
        func hook(_ id: HookID) -> String {
            named(state.hook(id)?.settings.url, in: state.hook(id)?.project)
        }
        func destination(_ id: ConversionDestinationID) -> String {
            let destination = state.conversionDestination(id)
            return named(destination?.settings.name, in: destination?.project)
        }
        func connectedChat(_ id: ConnectedChatID) -> String {
            named(state.connectedChat(id)?.title, in: state.connectedChat(id)?.project)
        }
        let what = details.joined(separator: ", ")
        let permissions = details.isEmpty ? "membership" : what
        let change =
            switch grant {
            case .account(let id): "\(account(id)) was deactivated"
            case .administration(let id): "\(account(id)) ceased to be an administrator"
            case .membership(let id, let place):
                "\(account(id)) lost \(permissions) in \(project(place))"
            case .password(let id): "the password of \(account(id)) was changed"
            case .twoFactor(let id): "the second factor of \(account(id)) was changed"
            case .companyAccount(let id): "the company account of \(account(id)) was unlinked"
            case .signIn(let id, _): "a sign-in of \(account(id)) ended"
            case .pushDevice(let id, _): "a push device of \(account(id)) was removed"
            case .token(let id):
                "the API token \(token(id)) was revoked"
            case .accessRule(let value, let place):
                "the access rule for \(value.string.debugDescription) lost \(permissions) in "
                    + project(place)
            case .passwords: "passwords were limited to emergency administrators"
            case .optionalTwoFactor: "two-factor sign-in became required"
            case .admission(let login):
                "the newer account \(login.string.debugDescription) was deactivated"
            case .bot(let id): "the bot token or webhook secret of \(project(id)) was replaced"
            case .withdrawal(.message): "a queued message was withdrawn or edited"
            case .withdrawal(.event): "a queued webhook event was skipped"
            case .withdrawal(.broadcast(let id)): "broadcast \(id) was cancelled"
            case .project(let id): "\(project(id)) was archived or deleted"
            case .sharing(let id), .moderation(let id), .settings(let id): "\(project(id)) \(what)"
            case .hook(let id): "the outgoing webhook \(id) to \(hook(id)) was \(what)"
            case .destination(let id): "the conversion destination \(destination(id)) was \(what)"
            case .translation(let id): "the translation service of \(project(id)) was \(what)"
            case .programWebhook(let id): "the bot program's webhook in \(project(id)) was \(what)"
            case .link(let id):
                "the link \(named(state.link(id)?.settings.code, in: nil)) was \(what)"
            case .colleague(let chat):
                "the colleague \(chat.user) was removed from \(project(chat.project))"
            case .telegramAccount(let id): "the Telegram account of \(account(id)) was unlinked"
            case .provider: "company sign-in was \(what)"
            case .block(let chat): "customer \(chat.user) of \(project(chat.project)) was \(what)"
            case .botBlock(let chat):
                "customer \(chat.user) unblocked the bot of \(project(chat.project))"
            case .chat(let id): "the account or group \(connectedChat(id)) was \(what)"
            }
        return switch result {
        case .carried: "\(change): carried over"
        case .undone: "\(change): UNDONE"
        case .wouldLockOut:
            "\(change): UNDONE, because no administrator could sign in otherwise. Repeat the "
                + "change once another one can"
        case .lacksKey:
            "\(change): UNDONE, because the key file lacks the later cluster key. Add that key to "
                + "the file before you restore, or repeat the change afterwards"
        case .destructive:
            "\(change): UNDONE, so that its conversations return. If it must not run, archive it "
                + "again as soon as the node has started"
        }
    }
}
