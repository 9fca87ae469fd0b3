import Routing
import Wire

/// The table `link_claims`: what each session contributes to funnels and attribution.
///
/// A token counts in the oldest session that has it, and a customer's last link in the newest. So a
/// session makes *claims* on subjects, and only the winning claim on each subject is counted.
struct OutcomeClaims: Sendable {
    private typealias Measure = LinkMeasure
    private enum Subject: Int64 { case token, customer, firstTouch, lastTouch }

    private struct Claim: Equatable {
        /// A `Subject` and two numbers that identify it.
        var subject: [Int64]
        /// The lowest rank wins.
        var rank: Int64
        var link: Int64
        /// The time of the click.
        var at: Int64
        /// Bits of `Measure`.
        var measures: Int64

        init(_ subject: Subject, _ id: [Int64], rank: Int64, _ touch: Touch, _ measures: Int64) {
            self.subject = [subject.rawValue] + id
            self.rank = rank
            link = touch.link.rawValue
            at = touch.clickedAt.milliseconds
            self.measures = measures
        }

        init(_ row: Statement) {
            subject = [row.integer(0), row.integer(1), row.integer(2)]
            (rank, link) = (row.integer(3), row.integer(4))
            (at, measures) = (row.integer(5), row.integer(6))
        }
    }

    /// The scope of the counters that have every link's outcomes.
    static let allLinks: Int64 = 0
    static let schema = [
        "CREATE TABLE link_claims(subject INTEGER, major INTEGER, minor INTEGER, rank INTEGER,"
            + " link INTEGER, at INTEGER, measures INTEGER, session INTEGER, wins INTEGER,"
            + " PRIMARY KEY(subject, major, minor, rank)) WITHOUT ROWID",
        "CREATE INDEX link_claims_by_session ON link_claims(session)",
        "CREATE INDEX link_claims_by_time ON link_claims(at, link, measures) WHERE wins = 1",
    ]
    private static let onSubject = "subject = ? AND major = ? AND minor = ?"
    private static let selectRival =
        "SELECT * FROM link_claims WHERE \(onSubject) AND session != ? ORDER BY rank LIMIT 1"
    private static let delete = "DELETE FROM link_claims WHERE \(onSubject) AND rank = ?"
    private static let mark = "UPDATE link_claims SET wins = ? WHERE \(onSubject) AND rank = ?"

    private let sql: StatementCache

    init(_ sql: StatementCache) { self.sql = sql }

    /// Replaces the claims of a session. It has at most one on each subject.
    func replace(
        _ change: SessionChange, isNew: Bool, _ counters: inout LinkCounters
    ) throws(StorageError) {
        var old: [Claim] = []
        if !isNew {
            try sql.run("SELECT * FROM link_claims WHERE session = ?", [change.id.rawValue]) {
                old.append(Claim($0))
            }
        }
        if let session = change.session, !session.touches.isEmpty {
            let known = old.reduce(0) { $0 | $1.measures }
            for new in try tokens(of: session, change.history, known: known) + touches(of: session)
            {
                let before = old.firstIndex { $0.subject == new.subject }.map { old.remove(at: $0) }
                if before != new { try replace(before, with: new, of: change.id, &counters) }
            }
        }
        for claim in old { try replace(claim, with: nil, of: change.id, &counters) }
    }

    private func replace(
        _ old: Claim?, with new: Claim?, of id: SessionID, _ counters: inout LinkCounters
    ) throws(StorageError) {
        guard let subject = (old ?? new)?.subject else { return }
        let rival = try sql.one(Self.selectRival, subject + [id.rawValue], Claim.init)
        func wins(_ claim: Claim?) -> Bool { claim.map { $0.rank < rival?.rank ?? .max } ?? false }
        if let old {
            try sql.run(Self.delete, subject + [old.rank])
            if wins(old) { count(old, -1, &counters) }
        }
        if let new {
            let rest = [new.rank, new.link, new.at, new.measures, id.rawValue, wins(new) ? 1 : 0]
            try sql.run("INSERT INTO link_claims VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?)", subject + rest)
            if wins(new) { count(new, 1, &counters) }
        }
        guard let rival, wins(old) != wins(new) else { return }
        try sql.run(Self.mark, [wins(new) ? 0 : 1] + subject + [rival.rank])
        count(rival, wins(new) ? -1 : 1, &counters)
    }

    /// Visits the link and the sums of each counted claim whose click is in a range.
    func read(in span: Range<Int64>, _ visit: (Int64, LinkCounters.Sums) -> Void)
        throws(StorageError)
    {
        try sql.run(
            "SELECT link, measures FROM link_claims WHERE wins = 1 AND at >= ? AND at < ?",
            [span.lowerBound, span.upperBound]
        ) { visit($0.integer(0), Self.sums($0.integer(1), 1)) }
    }

    /// The customer whose session a click's token started.
    func customer(of project: ProjectID, startedBy click: ClickRows.Key) throws(StorageError)
        -> TelegramID?
    {
        try sql.one(
            "SELECT minor FROM link_claims INDEXED BY link_claims_by_session WHERE subject = ?"
                + " AND major = ? AND session = (SELECT session FROM link_claims"
                + " WHERE \(Self.onSubject) ORDER BY rank LIMIT 1)",
            [Subject.customer.rawValue, project.rawValue, Subject.token.rawValue] + click
        ) { TelegramID($0.integer(0)) }
    }

    private func count(_ claim: Claim, _ sign: Int64, _ counters: inout LinkCounters) {
        let sums = Self.sums(claim.measures, sign)
        for scope in [claim.link, Self.allLinks] {
            counters.add(sums, scope, .outcomes, Text(String(claim.link)), at: claim.at)
        }
    }

    private static func sums(_ measures: Int64, _ amount: Int64) -> LinkCounters.Sums {
        var sums = LinkCounters.Sums.zero
        for measure in Measure.allCases where measures & measure.bit != 0 {
            sums[measure.place] = amount
        }
        return sums
    }

    /// The session's claims on the funnel. `known` has the measures of its earlier claims, which
    /// save reading the history: a reply is never taken back, and the beginning never changes.
    private func tokens(
        of session: Session, _ history: SessionHistory, known: Int64
    ) throws(StorageError) -> [Claim] {
        var seen: Set<ClickKey> = []
        let touches = session.startingTouches.filter { seen.insert($0.key).inserted }
        guard !touches.isEmpty else { return [] }
        let beganWithBot =
            known & Measure.starts.bit == 0
            ? try history.beginning().first { !$0.isBroadcastCopy }?.beginsWithBot ?? false
            : known & (Measure.botAlone.bit | Measure.botReachedPerson.bit) != 0
        var hasReply = known & Measure.firstReplies.bit != 0
        if session.assignedAt != nil {
            if !hasReply { hasReply = try history.beginning().contains(where: Self.isReply) }
            if !hasReply { try history.forEach { hasReply = hasReply || Self.isReply($0) } }
        }
        let measures = session.funnel(hasReply: hasReply, beganWithBot: beganWithBot)
            .reduce(0) { $0 | $1.bit }
        return touches.map { touch in
            let key = [Int64(bitPattern: touch.key.epoch), Int64(bitPattern: touch.key.sequence)]
            return Claim(.token, key, rank: session.id.rawValue, touch, measures)
        }
    }

    private static func isReply(_ item: HistoryItem) -> Bool {
        guard case .outbound(let outbound) = item.what else { return false }
        return outbound.agent != .automatic
    }

    /// The session's claims on attribution.
    private func touches(of session: Session) -> [Claim] {
        guard let first = session.firstTouch, let last = session.lastTouch else { return [] }
        let id = session.id.rawValue
        let customer = [session.project.rawValue, session.user.rawValue]
        let asFirst = session.earlier == nil ? Measure.customersFirst.bit : 0
        return [
            Claim(.firstTouch, [id, 0], rank: 0, first, Measure.sessionsFirst.bit | asFirst),
            Claim(.lastTouch, [id, 0], rank: 0, last, Measure.sessionsLast.bit),
            Claim(.customer, customer, rank: -id, last, Measure.customersLast.bit),
        ]
    }
}

extension LinkMeasure {
    /// The place in the sums of `LinkCounters`.
    var place: Int { Int(rawValue) }
    fileprivate var bit: Int64 { 1 << Int64(rawValue) }
}
