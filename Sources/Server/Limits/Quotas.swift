import Base
import HTTPService
import Routing

/// The per-account and per-address limits of one node. Loop's thread only.
final class Quotas {
    /// Changes of an account's own password per minute.
    static let passwordChangesPerMinute: Int64 = 10

    /// Keeps one account from filling the queues of commands and of database queries.
    let requests = Quota("requests", each: 256)
    /// Requests that wait for this node to apply a log index, or for a quorum to confirm a read.
    let waits = Quota("waiting requests", each: 256)
    /// Unauthenticated requests that wait for a quorum, each with its body.
    let anonymousWaits = Quota("waiting requests", each: 256, total: 768)
    let reports = Quota("reports", each: 2, total: 4)
    /// Searches and click lists, which may read many hidden rows on the query thread.
    let scans = Quota("searches", each: 8)
    let whatIfs = Quota("what-if runs", each: 2)
    let botChecks = Quota("bot token checks", each: 2, total: 4)
    let translations = Quota("translation requests", each: 16)
    let downloads = Quota("file downloads", each: 64)
    /// Bot programs' uploads, and the parts of their downloads that they have not read yet.
    let programBytes = Quota("bytes", each: 192 << 20, total: 256 << 20)
    let consoles: Quota
    let passwords: PasswordQueue
    var clicks: ClickBudget
    /// At most one entry per account.
    private var passwordChanges: [AgentID: Allowance] = [:]

    init(_ limits: NodeLimits) {
        consoles = Quota("consoles", each: limits.consolesOfOneAccount)
        passwords = PasswordQueue(threads: limits.passwordChecks)
        clicks = ClickBudget(bytesPerDay: limits.clickDetailKiBPerDay << 10)
    }

    /// Counts a change of an account's own password; false if it has had too many.
    func allowsPasswordChange(of agent: AgentID, now: Int64) -> Bool {
        let minute: Int64 = 60_000_000_000
        return passwordChanges[agent, default: Allowance()]
            .spend(minute / Self.passwordChangesPerMinute, window: minute, now: now)
    }
}
