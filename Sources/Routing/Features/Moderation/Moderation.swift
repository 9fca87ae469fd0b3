import Wire

/// What a project does not want said, by customers or to them: managers keep it. The node that
/// takes a text in compares it with the rules (see `Moderator`), and the verdict goes into the log
/// with the text, so that what is done about it is the same on every node and stays so when rules
/// change.
public struct Moderation: Hashable, Sendable {
    /// The log index of the last change; 0: there never was one.
    public var version: Int64 = 0
    /// The rules, in the order of display.
    public var rules: [ModerationRule] = []
    /// The rule for wallet addresses.
    public var wallets = WalletRule()

    /// The most rules of a project.
    public static let limit = 200
}

extension RoutingState {
    /// What a project does not want said.
    public func moderation(of project: ProjectID) -> Moderation {
        features.moderation.all[project] ?? Moderation()
    }

    /// Replaces a project's rules, and its wallet rule unless that is nil.
    mutating func setModeration(
        _ id: ProjectID, by: AgentID?, _ rules: [ModerationRule], _ wallets: WalletRule? = nil
    ) -> Outcome {
        guard roomSlots[id] != nil else { return .refused(.notFound) }
        guard isManager(by, of: id) else { return .refused(.forbidden) }
        guard rules.count <= Moderation.limit, rules.allSatisfy({ Moderator.takes($0) }) else {
            return .refused(.invalid("rules"))
        }
        let before = moderation(of: id)
        let wallets = wallets ?? before.wallets
        guard wallets.approved.count <= WalletRule.limit,
            wallets.approved.allSatisfy({ $0.utf8.count <= WalletRule.maxBytes })
        else { return .refused(.invalid("wallets.approved")) }
        guard rules != before.rules || wallets != before.wallets else {
            return .done(id: id.rawValue)
        }
        let moderation = Moderation(version: now.index, rules: rules, wallets: wallets)
        features.moderation.all[id] = moderation
        draft.applied.write(.moderation, id.rawValue, as: moderation.encodedAlone())
        draft.applied.events.append(.projectChanged(id))
        return .done(id: id.rawValue)
    }

    /// Records in the session that an agent's text was blocked. Below level 4 the outcome is
    /// `done` with the session's ID, which no outbox message has.
    mutating func refuseReply(_ id: SessionID, by agent: AgentID, _ verdict: Verdict) -> Outcome {
        guard var session = sessions[id], canSee(agent, session) else { return .refused(.notFound) }
        guard !isForgotten(session) else { return .refused(.wrongState) }
        record(.moderated(by: agent, verdict), in: &session)
        store(session)
        return level.has(.blockedReplyOutcome) ? .blocked : .done(id: id.rawValue)
    }

    /// Describes a project's rules for the audit log.
    func addModerationFacts(of project: ProjectID, to facts: inout AuditFacts) {
        for rule in moderation(of: project).rules {
            let words = "\(rule.form), \(rule.way), \(rule.action)"
            facts.add(Text("rule \(rule.text)"), Text(words))
        }
        let wallets = moderation(of: project).wallets
        wallets.action.map { facts.add("walletAction", Text("\($0)")) }
        for address in wallets.approved { facts.add(Text("wallet \(address)"), "approved") }
    }
}

extension Moderation: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(version)
        writer.put(rules)
        if wallets != WalletRule() { writer.put(wallets) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(version: try reader.take(), rules: try reader.take())
        if !reader.isAtEnd { wallets = try reader.take() }
    }
}
