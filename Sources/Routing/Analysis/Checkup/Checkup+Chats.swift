import Wire

extension Checkup {
    /// The condition of a project's Business accounts and client groups.
    public enum ChatFinding: Hashable, Sendable {
        /// This many approved chats are connected.
        case served(Int)
        /// This many chats wait for a decision.
        case requests(Int)
        /// BotFather does not let the bot be connected to accounts.
        case businessModeOff
        /// BotFather does not let the bot be added to groups.
        case groupsNotAllowed
        /// Privacy mode is on, and no group is approved yet.
        case privacyModeOn
        /// Privacy mode is on, and the bot is no administrator of this group.
        case privacyMode(ConnectedChatID)
        /// The account's owner has disconnected the bot.
        case disconnected(ConnectedChatID)
        /// The bot is no longer in the group.
        case removed(ConnectedChatID)
        /// The bot may not send messages in the group.
        case restricted(ConnectedChatID)
        /// The account's owner does not let the bot reply.
        case cannotReply(ConnectedChatID)
        /// The bot lacks these rights, without which it can still reply.
        case missingRights(ConnectedChatID, BusinessRights)
        /// In this many chats, both the bot program and the agents may answer.
        case answeredByBoth(Int)

        var verdict: Verdict {
            switch self {
            case .served: .ok
            case .requests, .privacyModeOn, .disconnected, .removed, .missingRights,
                .answeredByBoth:
                .warning
            case .businessModeOff, .groupsNotAllowed, .privacyMode, .restricted, .cannotReply:
                .problem
            }
        }

        /// The chat that it is about.
        public var chat: ConnectedChatID? {
            switch self {
            case .privacyMode(let id), .disconnected(let id), .removed(let id), .restricted(let id),
                .cannotReply(let id), .missingRights(let id, _):
                id
            case .served, .requests, .businessModeOff, .groupsNotAllowed, .privacyModeOn,
                .answeredByBoth:
                nil
            }
        }
    }
}

extension CheckupEvidence {
    /// BotFather's switches, as `getMe` reports them.
    public struct BotSwitches: Hashable, Sendable {
        var connectsToAccounts: Bool
        var joinsGroups: Bool
        var hasPrivacyMode: Bool

        /// Switches in these positions.
        public init(connectsToAccounts: Bool, joinsGroups: Bool, hasPrivacyMode: Bool) {
            (self.connectsToAccounts, self.joinsGroups) = (connectsToAccounts, joinsGroups)
            self.hasPrivacyMode = hasPrivacyMode
        }
    }
}

extension RoutingState {
    func chatFindings(in slot: Int, _ bot: CheckupEvidence.BotSwitches?, hasOtherAnswerer: Bool)
        -> [Checkup.ChatFinding]
    {
        let project = rooms[slot].project
        let served = connectedChats(in: project.id).filter(isServed)
        var findings: [Checkup.ChatFinding] = []
        if project.settings.chats.business, bot?.connectsToAccounts == false {
            findings.append(.businessModeOff)
        }
        if project.settings.chats.groups, let bot {
            if !bot.joinsGroups { findings.append(.groupsNotAllowed) }
            if bot.hasPrivacyMode, !served.contains(where: { $0.kind == .group }) {
                findings.append(.privacyModeOn)
            }
        }
        let requests = chatRequestCount(in: project)
        if requests > 0 { findings.append(.requests(requests)) }
        let shared = served.count { $0.options.answeredBy == .both }
        if shared > 0, hasOtherAnswerer { findings.append(.answeredByBoth(shared)) }
        findings += served.compactMap { $0.finding(hasPrivacyMode: bot?.hasPrivacyMode == true) }
        return findings + [.served(served.count(where: \.isConnected))]
    }
}

extension ConnectedChat {
    fileprivate func finding(hasPrivacyMode: Bool) -> Checkup.ChatFinding? {
        guard kind == .group else { return accountFinding }
        return switch membership {
        case .administrator: nil
        case .member: hasPrivacyMode ? .privacyMode(id) : nil
        case .restricted: .restricted(id)
        case .removed: .removed(id)
        }
    }

    private var accountFinding: Checkup.ChatFinding? {
        guard isConnected, let rights = connection?.rights else { return .disconnected(id) }
        guard rights.contains(.reply) else { return .cannotReply(id) }
        let wanted: BusinessRights = rights.contains(.deleteAll) ? .read : [.read, .deleteSent]
        return rights.contains(wanted) ? nil : .missingRights(id, wanted.subtracting(rights))
    }
}
