import APIModels
import HTTPService
import NodeRuntime

/// The per-account and per-address limits that several handlers share.
final class Quotas {
    /// Keeps one account from filling the queues of commands and of database queries.
    let requests = Quota("requests", each: 256)
    /// Requests that wait for this node to apply a log index, or for a quorum to confirm a read.
    let waits = Quota("waiting requests", each: 256)
    /// Unauthenticated requests that wait for a quorum, each with its body.
    let anonymousWaits = Quota("waiting requests", each: 256, total: 768)
    let reports = Quota("reports", each: 2, total: 4)
    /// Searches and click lists, which may read many hidden rows on the query thread.
    let scans = Quota("searches", each: 8)
    let downloads = Quota("file downloads", each: 64)
}

/// The tickets of one API request.
final class HeldTickets {
    fileprivate var tickets: [Quota.Ticket] = []
    var sessions: SessionLoan?
}

extension APICall {
    /// Counts this request against a quota for as long as anything works on the request.
    func hold(_ quota: Quota) throws(Problem) {
        guard let ticket = quota.take(for: .account(caller.agent)) else {
            var problem = Problem.overloaded
            problem.detail =
                "Too many \(quota.name) are in progress on this node; the limit per account is "
                + "\(quota.each). Nothing was changed."
            throw problem
        }
        held.tickets.append(ticket)
    }
}

extension Problem {
    /// The caller's account has reached one of its own limits.
    static func accountLimit(_ detail: String, hint: String) -> Problem {
        Problem(429, "account_limit", "Account limit reached", detail: detail, hint: hint)
    }
}
