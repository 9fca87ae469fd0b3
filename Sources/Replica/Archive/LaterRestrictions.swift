import Routing
import Wire

/// What was withdrawn, narrowed or replaced after a restore's target.
///
/// A command only names the safeguard that it can tighten. Comparing that safeguard's states finds
/// the command's side effects too, and also works across a gap that a backup follows.
package struct LaterRestrictions {
    /// What a restore does about one grant.
    package struct Change {
        /// The results.
        package enum Result {
            case carried
            /// The operator asked for that, or the restored state refuses the change.
            case undone
            /// Nobody could administer the cluster otherwise.
            case wouldLockOut
            /// The new secret was encrypted with a cluster key that is not in the key file.
            case lacksKey
            /// The change has ended conversations or deleted data.
            case destructive
        }

        /// The grant.
        package let grant: Grant
        /// What happened to it, for a grant that can change in several ways.
        package var details: [String] = []
        /// What became of the change.
        package var result = Result.carried
    }

    /// The kinds of encrypted secrets.
    package enum Secret {
        case botToken, webhookSecret, twoFactor, hookSecret, conversionSecret, translationKey
        case programWebhook, clientSecret
    }
    /// Encrypts a later secret for the restored cluster. Returns `old` if that is the same secret,
    /// and nil if it cannot decrypt `new`.
    package typealias Resealer = (_ new: [UInt8], _ old: [UInt8], Secret) -> [UInt8]?

    private let target: RoutingState
    private var atTarget: [Safeguard: [Grant: Grant.Value]] = [:]
    /// The grants when each safeguard was last seen in the present history.
    private var seen: [Safeguard: [Grant: Grant.Value]] = [:]
    /// The last value of each grant that differs from the target's; nil if it is gone.
    private(set) var latest: [Grant: Grant.Value?] = [:]
    /// Who last blocked or unblocked a customer.
    private(set) var blockers: [Chat: AgentID] = [:]
    /// The customers whose block only an erasure has ended.
    private var erased: Set<Chat> = []
    /// The accounts that company sign-in linked after the target, and that were then deactivated.
    private(set) var refused: [SSOPerson: Agent] = [:]
    /// What each secret was before key rotations encrypted it again.
    private(set) var beforeRotation: [[UInt8]: [UInt8]] = [:]

    init(after target: RoutingState) {
        self.target = target
        for safeguard in Safeguard.all(in: target) {
            atTarget[safeguard] = safeguard.grants(in: target)
        }
        seen = atTarget
    }

    /// Takes a command that was not refused, with the state after it.
    mutating func note(_ command: Command, in state: RoutingState) {
        if case .rotateKey(_, let secrets) = command.of(KeyCommand.self) {
            for each in secrets { beforeRotation[each.new] = beforeRotation[each.old] ?? each.old }
        }
        switch command.carryOver {
        case .restriction(let safeguard), .delivery(restricting: let safeguard?):
            compare(safeguard, in: state, by: command.actor)
        case .withdrawal(let withdrawal, let repetition):
            var earlier: [Command] = []
            if case .commands(let commands)?? = latest[.withdrawal(withdrawal)] {
                earlier = commands
            }
            latest[.withdrawal(withdrawal)] = .commands(earlier + [repetition])
        case .update(let update):
            guard case .blocked(let user, let isBlocked) = update.content else { return }
            let grant = Grant.botBlock(Chat(project: update.project, user: user))
            latest[grant] = isBlocked ? nil : .some(.update(update))
        case .undone, .erasure, .subscription, .delivery(restricting: nil), .groupUpgrade: break
        }
    }

    /// An erasure ends a customer's block. `state` follows it, unless it is beyond a gap.
    mutating func noteErasure(of chat: Chat, in state: RoutingState?) {
        guard state?.hasOwnBlock(chat) != true else { return }
        erased.insert(chat)
        if state != nil { seen[.blocks(chat.project)]?[.block(chat)] = nil }
    }

    /// Takes a state from beyond a gap, in which any safeguard may have changed.
    mutating func noteBackup(_ state: RoutingState) {
        for safeguard in atTarget.keys { compare(safeguard, in: state, by: nil) }
    }

    /// A later history may never have had a grant, so only its own changes count.
    mutating func noteNewHistory() { seen = [:] }

    private mutating func compare(_ safeguard: Safeguard, in state: RoutingState, by: AgentID?) {
        guard let original = atTarget[safeguard] else { return }
        if safeguard == .accounts { noteRefusedAccounts(in: state) }
        let grants = safeguard.grants(in: state)
        guard let before = seen.updateValue(grants, forKey: safeguard) else { return }
        for grant in Set(before.keys).union(grants.keys) where before[grant] != grants[grant] {
            if case .block(let chat) = grant {
                latest[grant] = .some(grants[grant])
                blockers[chat] = by
                erased.remove(chat)
            } else if original[grant] != nil, !isDeletedWithOwner(grant, in: state) {
                latest[grant] = grants[grant] == original[grant] ? nil : .some(grants[grant])
            }
        }
    }

    private mutating func noteRefusedAccounts(in state: RoutingState) {
        for (id, identity) in state.ssoIdentities where target.agent(id) == nil {
            let account = state.agent(id)
            refused[identity.person] =
                account?.isActive == true || identity.isSuspended ? nil : account
        }
    }

    /// Deleting a project or an account removes more than anybody meant to withdraw.
    private func isDeletedWithOwner(_ grant: Grant, in state: RoutingState) -> Bool {
        let owner: Archivable? =
            switch grant {
            case .bot(let id), .sharing(let id), .settings(let id), .translation(let id),
                .programWebhook(let id), .moderation(let id), .membership(_, let id),
                .accessRule(_, let id):
                .project(id)
            case .hook(let id): target.hook(id).map { .project($0.project) }
            case .destination(let id): target.conversionDestination(id).map { .project($0.project) }
            case .chat(let id): target.connectedChat(id).map { .project($0.project) }
            case .colleague(let chat): .project(chat.project)
            case .password(let id), .twoFactor(let id), .companyAccount(let id),
                .telegramAccount(let id):
                .agent(id)
            case .withdrawal, .project, .link, .account, .administration, .signIn, .pushDevice,
                .token, .provider, .passwords, .optionalTwoFactor, .admission, .block, .botBlock:
                nil
            }
        return owner.flatMap { state.lifecycle(of: $0) } == .deleted
    }

    /// Repeats one stage's changes in the new history, and lists them there. The bots' credentials
    /// are replaced whatever the operator chooses, because Telegram no longer accepts the old ones.
    func carry(
        _ stage: Grant.Stage, into history: inout Continuation, _ choices: LaterHistory.Choices,
        reading read: @escaping LaterErasures.Reader, resealing reseal: @escaping Resealer
    ) {
        var changed = latest
        for (person, account) in refused where history.state.linkedAgent(of: person) == nil {
            changed[.admission(login: account.login)] = .person(person)
        }
        // A block would bring an erased customer's ID back.
        for chat in erased where choices.erases { changed.removeValue(forKey: .block(chat)) }
        let carrier = RestrictionCarrier(later: self, read: read, reseal: reseal)
        var trial = choices.revokes ? nil : history
        for (grant, value) in changed.sorted(by: { $0.key < $1.key }) where grant.stage == stage {
            let isBot = if case .bot = grant { true } else { false }
            if trial == nil || isBot {
                let change = carrier.carry(grant, value, into: &history)
                if let change { history.restrictions.append(change) }
            } else if var change = carrier.carry(grant, value, into: &trial!) {
                if change.result != .destructive { change.result = .undone }
                history.restrictions.append(change)
            }
        }
    }
}
