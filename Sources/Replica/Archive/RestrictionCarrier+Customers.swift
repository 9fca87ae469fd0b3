import Routing
import Wire

// Who can reach the team, and what may be said.
extension RestrictionCarrier {
    /// Keeps the target's rules, and adds the later ones that go further.
    func tightenModeration(of id: ProjectID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .moderation(let last, let wallets) = value else { return nil }
        let old = history.state.moderation(of: id)
        let added = last.filter { rule in !old.rules.contains { $0.covers(rule) } }
        var kept = old.rules.filter { rule in !added.contains { $0.covers(rule) } }
        // The rules that were in force at the end fit.
        while kept.count + added.count > Moderation.limit,
            let place = kept.lastIndex(where: { rule in !last.contains { rule.covers($0) } })
        {
            kept.remove(at: place)
        }
        var new = Narrowing(old)
        new.set(\.rules, to: kept + added, "added or tightened a moderation rule")
        if let action = wallets.action {
            var rule = wallets
            if let before = old.wallets.action {
                rule.action = before.rawValue > action.rawValue ? before : action
                rule.approved = old.wallets.approved.filter(wallets.approved.contains)
            }
            new.set(\.wallets, to: rule, "tightened its rule for wallet addresses")
        }
        guard !new.details.isEmpty else { return nil }
        return issue(
            .moderation(.set(id, by: nil, new.settings.rules, new.settings.wallets)),
            for: .moderation(id), &history, details: new.details)
    }

    func limitLink(_ id: LinkID, _ value: Grant.Value?, _ history: inout Continuation) -> Change? {
        guard let old = history.state.link(id) else { return nil }
        guard case .link(let isEnabled, let expires, let addresses) = value else {
            return issue(
                .lifecycle(.setLifecycle(.link(id), by: nil, .archived)), for: .link(id), &history,
                details: ["archived or deleted, so it returns archived"])
        }
        var new = Narrowing((link: old.settings, terms: old.terms))
        new.turnOff(\.link.isEnabled, unless: isEnabled, "disabled")
        if let expires {
            let earlier = min(expires, old.settings.expires ?? expires)
            new.set(\.link.expires, to: earlier, "given an earlier expiry")
        }
        if addresses.rawValue > old.terms.addresses.rawValue {
            new.set(\.terms.addresses, to: addresses, "set to keep less of visitors' addresses")
        }
        guard !new.details.isEmpty else { return nil }
        return issue(
            .editLink(id, by: nil, version: nil, new.settings.link, new.settings.terms),
            for: .link(id), &history, details: new.details)
    }

    func tightenSettings(of id: ProjectID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .settings(let last) = value, let old = history.state.project(id)?.settings
        else { return nil }
        var new = Narrowing(old)
        new.turnOff(\.chats.business, unless: last.chats.business, "turned Business accounts off")
        new.turnOff(\.chats.groups, unless: last.chats.groups, "turned groups off")
        // They can read sessions that their colleagues had.
        new.turnOff(\.dedicatedAgents, unless: last.dedicatedAgents, "turned dedicated agents off")
        if last.clickIDParameter.isEmpty {
            new.set(\.clickIDParameter, to: "", "stopped reading click IDs from links")
        }
        // The shorter period would delete what the project had at both times.
        let sessions = last.sessionRetentionMilliseconds
        if sessions ?? .max > old.sessionRetentionMilliseconds ?? .max {
            new.set(\.sessionRetentionMilliseconds, to: sessions, "kept sessions for longer")
        }
        let clicks = last.clickRetentionDays
        if old.clickRetentionDays > 0, clicks == 0 || clicks > old.clickRetentionDays {
            new.set(\.clickRetentionDays, to: clicks, "kept clicks for longer")
        }
        let limit = last.messagesPerMinute
        // 0 is no limit.
        if limit > 0, old.messagesPerMinute == 0 || limit < old.messagesPerMinute {
            new.set(\.messagesPerMinute, to: limit, "lowered its flood limit")
        }
        guard !new.details.isEmpty else { return nil }
        return issue(
            .updateProject(id, by: nil, new.settings), for: .settings(id), &history,
            details: new.details)
    }

    func limitChat(_ id: ConnectedChatID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard let old = history.state.connectedChat(id), old.status != .declined,
            let by = administrator(in: history)
        else { return nil }
        guard case .chat(let status, let options) = value, status != .declined else {
            // A request also disappears when it expires.
            guard value != nil || old.status == .approved else { return nil }
            return issue(
                .chat(.decide(id, by: by, .decline)), for: .chat(id), &history,
                details: ["declined or revoked"])
        }
        guard old.status == .approved else { return nil }
        var new = Narrowing(old.options)
        new.turnOff(
            \.automaticMessages, unless: options.automaticMessages, "spared automatic messages")
        new.turnOff(\.signsReplies, unless: options.signsReplies, "denied agents' names")
        if options.answeredBy == .agents { new.set(\.answeredBy, to: .agents, "left to agents") }
        guard !new.details.isEmpty else { return nil }
        return issue(
            .chat(.decide(id, by: by, .configure(new.settings))), for: .chat(id), &history,
            details: new.details)
    }

    /// Blocks a customer, or lifts their block.
    func setBlock(of known: Chat, _ value: Grant.Value?, _ history: inout Continuation) -> Change? {
        let (isBlocked, details) = (value != nil, [value == nil ? "unblocked" : "blocked"])
        var chat = known
        if case .blocked(let place?, let person, let topic) = value,
            history.state.address(of: known) == nil
        {
            let command = ChatCommand.register(place, person: person, topic: topic, topicName: "")
            // A chat that is not served at the target reaches nobody.
            guard case .done(let number) = history.issue(.chat(command)) else { return nil }
            chat.user = TelegramID(number)
        }
        guard history.state.hasOwnBlock(chat) != isBlocked else { return nil }
        // The command would also lift the block of a topic's group.
        if isBlocked || (history.state.address(of: chat)?.topic ?? 0) == 0 {
            for by in [later.blockers[known], administrator(in: history)].compactMap(\.self) {
                let command = Command.bar(chat.user, of: chat.project, by: by, isBlocked)
                // With an unreadable session the command fails, and only the block changes.
                _ = try? history.loadSessions(neededBy: command, reading: read)
                if history.issue(command).isDone { break }
            }
        }
        history.state.setOwnBlock(isBlocked, of: chat)
        return Change(grant: .block(chat), details: details)
    }

    /// Telegram does not say again that a customer has unblocked the bot.
    func liftBotBlock(of chat: Chat, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .update(let update) = value,
            let id = history.state.latestSession(project: chat.project, user: chat.user)
        else { return nil }
        let command = history.state.reception(of: update)
        // An unreadable session stays as it is, until the customer writes.
        _ = try? history.loadSessions(neededBy: command, reading: read)
        guard history.state.session(id)?.isBlocked == true else { return nil }
        return issue(command, for: .botBlock(chat), &history)
    }
}

extension ModerationRule {
    /// Whether it stops all that another rule does.
    fileprivate func covers(_ other: ModerationRule) -> Bool {
        text == other.text && form == other.form && (way == .both || way == other.way)
            && action.rawValue >= other.action.rawValue
    }
}
