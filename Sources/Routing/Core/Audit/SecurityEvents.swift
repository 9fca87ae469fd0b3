import Wire

/// How somebody proved who they are. The names are part of the API.
public enum SignInMethod: String, Sendable {
    /// The account's password.
    case password
    /// An invitation or another one-time link.
    case link
    /// The company's provider.
    case company
}

// Audit lines about events that change no setting.
extension RoutingState {
    mutating func auditSignIn(
        _ hash: Text, method: SignInMethod, details: (inout AuditFacts) -> Void = { _ in }
    ) {
        guard let signIn = signIns[hash] else { return }
        var facts = AuditFacts()
        facts.add("method", Text(method.rawValue))
        details(&facts)
        facts.add("address", signIn.client?.address ?? "")
        facts.add("userAgent", signIn.client?.userAgent ?? "")
        facts.add("signIn", signIn.id)
        audit(.signedIn, of: signIn.agent, by: signIn.agent, facts)
    }

    /// Runs `end`, and records which of an account's sign-ins it has ended.
    mutating func auditSignOuts(
        of id: AgentID, by actor: AgentID?, _ end: (inout RoutingState) -> Outcome
    ) -> Outcome {
        let before = signIns(of: id)
        let outcome = end(&self)
        let ended = before.filter { signIns[Text($0.tokenHash)] == nil }
        guard !ended.isEmpty else { return outcome }
        var facts = AuditFacts()
        facts.add("address", Text(ended.compactMap { $0.client?.address.string }.joined(" ")))
        facts.add("signIn", Text(ended.map { "\($0.id)" }.joined(" ")))
        audit(.signedOut, of: id, by: actor, facts)
        return outcome
    }

    /// Applies `SecurityCommand.recordFailures`.
    mutating func auditFailures(node: UInt64, count: UInt64, _ logins: Text, _ addresses: Text)
        -> Outcome
    {
        var facts = AuditFacts()
        facts.add("failures", count)
        facts.add("logins", logins)
        facts.add("address", addresses)
        facts.add("node", node)
        audit(.failedSignIns, of: nil, by: nil, facts)
        return .done(id: 0)
    }

    /// Applies `SecurityCommand.recordMember`.
    mutating func auditMember(_ node: UInt64, at index: Int64, _ before: Text, _ after: Text)
        -> Outcome
    {
        // The line of a restore comes just before the change that it makes.
        let later = trail.marks[trail.marks.partitionPoint { $0.index < index &- 1 }...]
        guard !later.contains(where: { $0.kind == .clusterMembers && $0.subject == index }) else {
            return .duplicate
        }
        let field = Text("node \(node)")
        let changes = AuditLine.changes(
            from: [AuditFact(field: field, value: before)],
            to: [AuditFact(field: field, value: after)], at: level)
        let line = AuditLine(
            at: now.time, act: .changedClusterMembers, subject: index, changes: changes, more: 0)
        append(line, to: .changes)
        return .done(id: 0)
    }

    /// Records a restore or recovery as the last offline step of its new history, and returns the
    /// changed rows. The line is dated by the wall clock, because log time is still the backup's.
    package mutating func auditNewHistory(
        _ act: AuditLine.Act, from before: AuditFacts, to after: AuditFacts, at index: Int64,
        wall: LogTime
    ) -> [RowChange] {
        guard level.has(.securityAudit) else { return [] }
        now = Moment(index: index, time: now.time)
        let changes = AuditLine.changes(from: before.list, to: after.list, at: level)
        let line = AuditLine(
            at: max(now.time, wall), act: act, subject: index + 1, changes: changes, more: 0)
        append(line, to: .changes)
        defer { draft.applied = Applied() }
        return draft.applied.rows
    }

    private mutating func audit(
        _ act: AuditLine.Act, of id: AgentID?, by actor: AgentID?, _ facts: AuditFacts
    ) {
        guard level.has(.securityAudit) else { return }
        let line = AuditLine(
            at: now.time, actor: actor, act: act, subject: id?.rawValue ?? 0,
            changes: AuditLine.changes(from: [], to: facts.list, at: level), more: 0)
        append(line, to: .signIns)
    }
}
