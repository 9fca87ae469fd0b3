import Routing
import Wire

/// Something that a `Safeguard` permits, and that a later command can withdraw or narrow. A restore
/// carries the changes over in the order of the cases.
package enum Grant: Hashable, Comparable {
    case withdrawal(Withdrawal)
    /// The project is in use.
    case project(ProjectID)
    /// The bot's token and webhook secret.
    case bot(ProjectID)
    /// The settings that let a bot program and push services get customers' data.
    case sharing(ProjectID)
    case hook(HookID)
    case destination(ConversionDestinationID)
    case translation(ProjectID)
    case programWebhook(ProjectID)
    case moderation(ProjectID)
    case link(LinkID)
    case colleague(Chat)

    case account(AgentID)
    case administration(AgentID)
    case membership(AgentID, ProjectID)
    case password(AgentID)
    case twoFactor(AgentID)
    case companyAccount(AgentID)
    case telegramAccount(AgentID)
    case signIn(AgentID, Int64)
    case pushDevice(AgentID, PushDeviceID)
    case token(APITokenID)
    /// The provider of company sign-in.
    case provider
    /// The permissions that company sign-in gives in a project for a value of its claim.
    case accessRule(Text, ProjectID)
    /// Everybody may sign in with a password.
    case passwords
    /// An account needs no second factor.
    case optionalTwoFactor
    /// The right of a person without an account to get one from an access rule.
    case admission(login: Text)
    /// The team's block of a customer.
    case block(Chat)
    /// A customer's block of the bot.
    case botBlock(Chat)

    /// The other settings that protect a project's team, customers or data.
    case settings(ProjectID)
    case chat(ConnectedChatID)
}

extension Grant {
    /// When a restore carries a change over.
    enum Stage {
        /// Before anything is queued for sending.
        case first
        case afterErasures
        /// After the unanswered requests, which were accepted in their time.
        case afterRequests
    }

    var stage: Stage {
        switch self {
        case .withdrawal, .project, .bot, .sharing, .hook, .destination, .translation,
            .programWebhook, .moderation, .link, .colleague:
            .first
        case .account, .administration, .membership, .password, .twoFactor, .companyAccount,
            .telegramAccount, .signIn, .pushDevice, .token, .provider, .accessRule, .passwords,
            .optionalTwoFactor, .admission, .block, .botBlock:
            .afterErasures
        case .settings, .chat: .afterRequests
        }
    }

    /// What a state permits of a grant. A grant that it lacks has no value.
    enum Value: Equatable {
        case granted
        /// The company's provider has refused the account, which its owner can undo by signing in.
        case suspended
        case permissions(Permissions)
        case password(Text, isTokenManaged: Bool)
        case twoFactor(TwoFactor?)
        case person(SSOPerson)
        case telegramUser(TelegramID)
        case emergencyAdmins([AgentID])
        case cookie([UInt8])
        case provider(SSOProvider, claim: Text)
        case bot(token: [UInt8], secret: [UInt8], id: Int64?)
        case sharing(BotProgramSettings, pushes: Bool)
        case settings(ProjectSettings)
        case hook(HookSettings, secret: [UInt8])
        case destination(ConversionSettings, secret: [UInt8])
        case translation(TranslationSettings, key: [UInt8])
        case programWebhook(ProgramWebhook)
        case moderation([ModerationRule], WalletRule)
        case link(isEnabled: Bool, expires: LogTime?, LinkTerms.Addresses)
        case chat(ConnectedChat.Status, ChatOptions)
        /// A customer in a Business chat or a group has another number in each history.
        case blocked(chat: ConnectedChatID?, person: TelegramID?, topic: Int64)
        case update(InboundUpdate)
        case commands([Command])
    }
}

extension Safeguard {
    /// Every safeguard of a state.
    static func all(in state: RoutingState) -> [Safeguard] {
        var all: [Safeguard] = [.accounts, .receivers] + state.links.map { .link($0.id) }
        for project in state.projects where project.lifecycle != .deleted {
            all += [.project(project.id), .blocks(project.id)]
            all += state.connectedChatIDs(in: project.id).map { .chat($0) }
        }
        return all
    }

    /// What it permits in a state.
    func grants(in state: RoutingState) -> [Grant: Grant.Value] {
        switch self {
        case .accounts: return Self.accounts(in: state)
        case .receivers: return Self.receivers(in: state)
        case .project(let id): return state.project(id).map { Self.grants(of: $0, state) } ?? [:]
        case .link(let id):
            guard let link = state.link(id), link.lifecycle == .active else { return [:] }
            let (isEnabled, expires) = (link.settings.isEnabled, link.settings.expires)
            return [.link(id): .link(isEnabled: isEnabled, expires: expires, link.terms.addresses)]
        case .chat(let id):
            guard let chat = state.connectedChat(id) else { return [:] }
            return [.chat(id): .chat(chat.status, chat.options)]
        case .blocks(let project):
            var all: [Grant: Grant.Value] = [:]
            for user in state.blockedCustomers(of: project) {
                let chat = Chat(project: project, user: user)
                let place = state.address(of: chat)
                all[.block(chat)] = .blocked(
                    chat: place?.chat, person: place?.person, topic: place?.topic ?? 0)
            }
            return all
        }
    }

    private static func accounts(in state: RoutingState) -> [Grant: Grant.Value] {
        var all: [Grant: Grant.Value] = [:]
        for agent in state.agents where agent.lifecycle != .deleted {
            let id = agent.id
            let identity = state.ssoIdentity(of: id) ?? state.formerSSOIdentity(of: id)
            if agent.isActive { all[.account(id)] = .granted }
            if identity?.isSuspended == true { all[.account(id)] = .suspended }
            if agent.isAdmin { all[.administration(id)] = .granted }
            all[.password(id)] = .password(agent.passwordHash, isTokenManaged: agent.isTokenManaged)
            all[.twoFactor(id)] = .twoFactor(state.twoFactor(of: id))
            all[.companyAccount(id)] = identity.map { .person($0.person) }
            all[.telegramAccount(id)] = state.telegramAccount(of: id).map {
                .telegramUser($0.account.user)
            }
            for each in state.signIns(of: id) {
                all[.signIn(id, each.id)] = .cookie(each.tokenHash)
            }
        }
        let sso = state.ssoSettings
        all[.provider] = sso.provider.map { .provider($0, claim: sso.claim) }
        all[.passwords] = sso.allowsPasswords ? .granted : .emergencyAdmins(sso.emergencyAdmins)
        if !state.isTwoFactorRequired { all[.optionalTwoFactor] = .granted }
        for rule in sso.rules {
            let grants = (sso.grants(for: [rule.value]) ?? []).filter {
                $0.project == rule.grant.project
            }
            all[.accessRule(rule.value, rule.grant.project)] = .permissions(
                Permissions(grants.map(\.permissions)))
        }
        for device in state.pushDevices { all[.pushDevice(device.agent, device.id)] = .granted }
        for token in state.apiTokens { all[.token(token.id)] = .granted }
        for project in state.projects where project.lifecycle != .deleted {
            for member in project.members {
                all[.membership(member.agent, project.id)] = .permissions(member.permissions)
            }
        }
        return all
    }

    private static func receivers(in state: RoutingState) -> [Grant: Grant.Value] {
        var all: [Grant: Grant.Value] = [:]
        for id in state.projects.map(\.id) {
            for hook in state.hooks(of: id) {
                all[.hook(hook.id)] = .hook(hook.settings, secret: hook.sealedSecret)
            }
            for each in state.conversionDestinations(of: id) {
                all[.destination(each.id)] = .destination(each.settings, secret: each.sealedSecret)
            }
            let translation = state.translation(of: id)
            all[.translation(id)] = .translation(translation.settings, key: translation.sealedKey)
            all[.programWebhook(id)] = state.program(of: id).webhook.map { .programWebhook($0) }
        }
        return all
    }

    private static func grants(of project: Project, _ state: RoutingState) -> [Grant: Grant.Value] {
        let (id, settings, rules) = (project.id, project.settings, state.moderation(of: project.id))
        var all: [Grant: Grant.Value] = [:]
        if project.lifecycle == .active { all[.project(id)] = .granted }
        all[.bot(id)] = .bot(
            token: settings.sealedToken, secret: settings.sealedSecret, id: settings.botID)
        all[.sharing(id)] = .sharing(settings.botProgram, pushes: settings.pushNotifications)
        all[.settings(id)] = .settings(settings)
        all[.moderation(id)] = .moderation(rules.rules, rules.wallets)
        for each in state.colleagues(of: id) {
            all[.colleague(Chat(project: id, user: each.account.user))] = .granted
        }
        return all
    }
}
