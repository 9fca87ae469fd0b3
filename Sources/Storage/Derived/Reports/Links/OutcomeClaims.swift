import Routing
import Wire

/// The table `link_claims`: what each session contributes to funnels and attribution.
///
/// A token counts in the oldest session that has it, and a customer's last link in the newest. So a
/// session makes *claims* on subjects, and only the winning claim on each subject is counted.
struct OutcomeClaims: Sendable {
    private typealias Measure = LinkMeasure
    private enum Subject: Int64 { case token, customer, firstTouch, lastTouch }

    private struct Claim: Hashable {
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
    private static let selectWinner =
        "SELECT * FROM link_claims WHERE \(onSubject) ORDER BY rank LIMIT 1"
    private static let delete = "DELETE FROM link_claims WHERE \(onSubject) AND rank = ?"
    private static let mark = "UPDATE link_claims SET wins = ? WHERE \(onSubject) AND rank = ?"

    private let sql: StatementCache

    init(_ sql: StatementCache) { self.sql = sql }

    /// Replaces the claims of a session, which is nil if it was deleted.
    func replace(
        _ id: SessionID, _ session: Session?, _ history: SessionHistory,
        _ counters: inout LinkCounters
    ) throws(StorageError) {
        var old: Set<Claim> = []
        try sql.run("SELECT * FROM link_claims WHERE session = ?", [id.rawValue]) {
            old.insert(Claim($0))
        }
        var new: Set<Claim> = []
        if let session, !session.touches.isEmpty {
            let known = old.reduce(0) { $0 | $1.measures }
            new = Set(try tokens(of: session, history, known: known) + touches(of: session))
        }
        let (removed, added) = (old.subtracting(new), new.subtracting(old))
        for subject in Set(removed.union(added).map(\.subject)) {
            if let winner = try sql.one(Self.selectWinner, subject, Claim.init) {
                try setWins(winner, false, &counters)
            }
            for claim in removed where claim.subject == subject {
                try sql.run(Self.delete, subject + [claim.rank])
            }
            for claim in added where claim.subject == subject {
                try sql.run(
                    "INSERT INTO link_claims VALUES(?, ?, ?, ?, ?, ?, ?, ?, 0)",
                    subject + [claim.rank, claim.link, claim.at, claim.measures, id.rawValue])
            }
            if let winner = try sql.one(Self.selectWinner, subject, Claim.init) {
                try setWins(winner, true, &counters)
            }
        }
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

    private func setWins(
        _ claim: Claim, _ wins: Bool, _ counters: inout LinkCounters
    ) throws(StorageError) {
        try sql.run(Self.mark, [wins ? 1 : 0] + claim.subject + [claim.rank])
        let sums = Self.sums(claim.measures, wins ? 1 : -1)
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
