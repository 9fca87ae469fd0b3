import Routing
import Wire

/// Narrows the grants of a new history to what a lost one permitted at its end. Apart from newer
/// credentials and lifted blocks, it permits nothing that the restore's target did not.
struct RestrictionCarrier {
    typealias Change = LaterRestrictions.Change

    let later: LaterRestrictions
    let read: LaterErasures.Reader
    let reseal: LaterRestrictions.Resealer

    /// `value` is the grant's last one. Returns nil if it restricts nothing.
    func carry(_ grant: Grant, _ value: Grant.Value?, into history: inout Continuation) -> Change? {
        switch grant {
        case .withdrawal(let withdrawal): withdraw(withdrawal, value, &history)
        // Archiving completes every open session, which is a mistake that a restore must undo.
        case .project: Change(grant: grant, result: .destructive)
        case .bot(let id): replaceBot(of: id, value, &history)
        case .sharing(let id): limitSharing(of: id, value, &history)
        case .hook(let id): limitHook(id, value, &history)
        case .destination(let id): limitDestination(id, value, &history)
        case .translation(let id): limitTranslation(of: id, value, &history)
        case .programWebhook(let id): replaceProgramWebhook(of: id, value, &history)
        case .moderation(let id): tightenModeration(of: id, value, &history)
        case .link(let id): limitLink(id, value, &history)
        case .colleague(let chat): removeColleague(chat, &history)
        case .account(let id): deactivate(id, value, &history)
        case .administration(let id): update(id, for: grant, &history) { $0.isAdmin = false }
        case .membership(let id, let project): limitMember(id, in: project, value, &history)
        case .password(let id): replacePassword(of: id, value, &history)
        case .twoFactor(let id): replaceTwoFactor(of: id, value, &history)
        case .companyAccount(let id): direct(grant, &history) { $0.linkAgain(id, to: nil) }
        case .telegramAccount(let id): issue(.staff(.unlink(id, by: id)), for: grant, &history)
        case .signIn(let id, let signIn):
            direct(grant, &history) { $0.endAgain(signIn: signIn, of: id) }
        case .pushDevice(_, let id): direct(grant, &history) { $0.endAgain(device: id) }
        case .token(let id): revoke(id, &history)
        case .provider: replaceProvider(value, &history)
        case .accessRule(let claim, let project): limitRules(for: claim, project, value, &history)
        case .passwords: turnPasswordsOff(value, &history)
        case .optionalTwoFactor: direct(grant, &history) { $0.requireTwoFactorAgain() }
        case .admission: refuseAdmission(grant, value, &history)
        case .block(let chat): setBlock(of: chat, value, &history)
        case .botBlock(let chat): liftBotBlock(of: chat, value, &history)
        case .settings(let id): tightenSettings(of: id, value, &history)
        case .chat(let id): limitChat(id, value, &history)
        }
    }

    /// Makes a change with a command.
    func issue(
        _ command: Command, for grant: Grant, _ history: inout Continuation, details: [String] = []
    ) -> Change {
        let isDone = history.issue(command).isDone
        return Change(grant: grant, details: details, result: isDone ? .carried : .undone)
    }

    private func direct(
        _ grant: Grant, _ history: inout Continuation, _ change: (inout RoutingState) -> Void
    ) -> Change {
        change(&history.state)
        return Change(grant: grant)
    }

    /// A later secret as the restored cluster stores it: `old` if it is the same one, and nil if
    /// the key file cannot decrypt it.
    func secret(_ new: [UInt8], for old: [UInt8], _ kind: LaterRestrictions.Secret) -> [UInt8]? {
        let original = later.beforeRotation[new] ?? new
        if original == old || new.isEmpty { return original }
        return reseal(original, old, kind) ?? reseal(new, old, kind)
    }

    /// An account for the commands that need a manager.
    func administrator(in history: Continuation) -> AgentID? {
        history.state.agents.first { $0.isAdmin && $0.isActive }?.id
    }
}

/// One object's settings while a restore narrows them, with a phrase for each change.
struct Narrowing<Settings> {
    private(set) var settings: Settings
    private(set) var details: [String] = []

    init(_ settings: Settings) { self.settings = settings }

    mutating func set<Value: Equatable>(
        _ path: WritableKeyPath<Settings, Value>, to value: Value, _ detail: String
    ) {
        guard settings[keyPath: path] != value else { return }
        settings[keyPath: path] = value
        details.append(detail)
    }

    /// Turns a switch off unless it was still on in the end.
    mutating func turnOff(
        _ path: WritableKeyPath<Settings, Bool>, unless isOn: Bool, _ detail: String
    ) {
        if !isOn { set(path, to: false, detail) }
    }
}
