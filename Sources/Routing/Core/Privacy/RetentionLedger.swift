import Wire

/// What retention has kept of a project's reports, and what it has lost.
public struct RetentionLedger: Equatable, Sendable {
    /// The log index that last changed the project's `KeptTotals`; 0 if there are none.
    var totalsRevision: Int64 = 0
    /// Sessions and their clicks from before this time may have been deleted without totals.
    public internal(set) var sessionsLostBefore: LogTime?
    /// The same for clicks alone.
    public internal(set) var clicksLostBefore: LogTime?
    /// Totals are kept from this log index on. Only the audit log knows the retention periods that
    /// were changed before it.
    public internal(set) var keptFromIndex: Int64 = 0
}

extension RetentionLedger: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(totalsRevision)
        writer.put(sessionsLostBefore)
        writer.put(clicksLostBefore)
        writer.put(keptFromIndex)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            totalsRevision: try reader.take(), sessionsLostBefore: try reader.take(),
            clicksLostBefore: try reader.take(), keptFromIndex: try reader.take())
    }
}

extension RoutingState {
    /// A project's ledger. Where no totals are kept, it follows from the retention periods.
    public func retentionLedger(of project: Project, at time: LogTime) -> RetentionLedger {
        if keepsTotals(of: project.id) { return retention.ledgers[project.id] ?? RetentionLedger() }
        if var ledger = retention.ledgers[project.id] {
            let cutoffs = [ledger.clicksLostBefore, project.settings.clicksKeptSince(at: time)]
            ledger.clicksLostBefore = cutoffs.compactMap { $0 }.max()
            return ledger
        }
        return Self.ledger(withoutTotals: project.settings, at: time, until: .max)
    }

    /// Whether retention keeps totals of what it deletes in a project.
    public func keepsTotals(of project: ProjectID) -> Bool {
        level.has(.retentionTotals) && (lifecycle(of: .project(project)) ?? .deleted) != .deleted
    }

    /// The log index that last changed a project's totals; 0 if it has none.
    public func totalsRevision(of project: ProjectID) -> Int64 {
        retention.ledgers[project]?.totalsRevision ?? 0
    }

    /// The oldest deleted project that still has totals.
    public var projectWithTotalsToDrop: ProjectID? {
        rooms.first {
            $0.project.lifecycle == .deleted
                && totalsRevision(of: $0.project.id) != 0
        }?.project.id
    }

    private static func ledger(
        withoutTotals settings: ProjectSettings, at time: LogTime, until index: Int64
    ) -> RetentionLedger {
        RetentionLedger(
            sessionsLostBefore: settings.sessionsKeptSince(at: time),
            clicksLostBefore: settings.clicksKeptSince(at: time), keptFromIndex: index)
    }

    /// Records at the raise to level 4 what retention may have deleted until then.
    mutating func beginTotals() {
        for project in projects {
            let ledger = Self.ledger(
                withoutTotals: project.settings, at: now.time, until: now.index)
            changeLedger(of: project.id) { $0 = ledger }
        }
    }

    /// Records that a session or a click of a moment is deleted without totals.
    mutating func noteLoss(
        _ lostBefore: WritableKeyPath<RetentionLedger, LogTime?>, in project: ProjectID,
        at time: LogTime
    ) {
        guard level.has(.retentionTotals) else { return }
        let end = time.adding(milliseconds: 1)
        changeLedger(of: project) {
            $0[keyPath: lostBefore] = max($0[keyPath: lostBefore] ?? end, end)
        }
    }

    private mutating func changeLedger(
        of project: ProjectID, _ change: (inout RetentionLedger) -> Void
    ) {
        var ledger = retention.ledgers[project] ?? RetentionLedger()
        change(&ledger)
        guard retention.ledgers.updateValue(ledger, forKey: project) != ledger else { return }
        draft.applied.write(.retentionLedger, project.rawValue, as: ledger.encodedAlone())
    }

    // MARK: Commands

    /// Applies `TotalsCommand.foldSessions`. The outcome counts the sessions.
    mutating func fold(_ expiry: SessionExpiry, into update: TotalsUpdate) -> Outcome {
        guard isCurrent(update), erasures.underWay == nil, !expiry.sessions.isEmpty,
            expiry.time <= now.time,
            self.expiry(of: expiry.sessions, in: update.project, at: expiry.time).expiry == expiry
        else { return .done(id: 0) }
        for id in expiry.sessions { delete(sessions[id]!) }
        write(update)
        return .done(id: Int64(expiry.sessions.count))
    }

    /// Applies `TotalsCommand.foldClicks`. The outcome counts the clicks.
    mutating func fold(_ clicks: [Click], into update: TotalsUpdate) -> Outcome {
        let areDue = clicks.allSatisfy { click in
            link(click.link)?.settings.project == update.project
                && session(startedBy: click.key) == nil
                && mayForget(click)
        }
        guard isCurrent(update), areDue, !clicks.isEmpty else { return .done(id: 0) }
        for key in clicks.map(\.key) {
            draft.applied.write(
                .click, Int64(bitPattern: key.epoch), Int64(bitPattern: key.sequence), as: nil)
        }
        write(update)
        return .done(id: Int64(clicks.count))
    }

    /// Applies `TotalsCommand.dropTotals`. The outcome counts the rows.
    mutating func dropTotals(of project: ProjectID, _ rows: [Int64], isLast: Bool) -> Outcome {
        guard rows.count <= RetentionLimits.items else { return .refused(.invalid("rows")) }
        guard lifecycle(of: .project(project)) == .deleted,
            totalsRevision(of: project) != 0
        else { return .done(id: 0) }
        for minor in rows { draft.applied.write(.keptTotals, project.rawValue, minor, as: nil) }
        noteLoss(\.sessionsLostBefore, in: project, at: now.time)
        if isLast { changeLedger(of: project) { $0.totalsRevision = 0 } }
        return .done(id: Int64(rows.count))
    }

    private func isCurrent(_ update: TotalsUpdate) -> Bool {
        keepsTotals(of: update.project)
            && totalsRevision(of: update.project) == update.revision
    }

    private mutating func write(_ update: TotalsUpdate) {
        let index = now.index
        for row in update.rows {
            draft.applied.write(
                .keptTotals, update.project.rawValue, row.minor,
                as: row.body.isEmpty ? nil : index.encodedAlone() + row.body)
        }
        changeLedger(of: update.project) { $0.totalsRevision = index }
    }
}
