import APIModels
import HTTPService
import NodeRuntime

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
