import APIModels
import NodeRuntime
import Routing

// `state.session` is nil for an evicted session, unless a request has borrowed it.
extension APICall {
    /// Keeps sessions readable for the rest of the request, and goes on once they are. A failure is
    /// answered here.
    func borrow(_ ids: [SessionID], then proceed: @escaping () throws(Problem) -> Void) {
        borrow({ ids }, then: proceed)
    }

    /// The same for a list, which leaves out a damaged session that no peer can repair.
    func borrow(listed ids: [SessionID], then proceed: @escaping () throws(Problem) -> Void) {
        borrow({ ids }, skipsLost: true, then: proceed)
    }

    /// The same for sessions that reveal each other: `wanted` is called again after each read.
    func borrow(
        _ wanted: @escaping () -> [SessionID], skipsLost: Bool = false,
        then proceed: @escaping () throws(Problem) -> Void
    ) {
        let loan = held.sessions ?? node.makeLoan()
        held.sessions = loan
        loan.borrow(skipsLost: skipsLost, wanted) { isRead in
            guard isRead else {
                let isDamaged = context.repair.isUnderWay || !loan.damaged.isEmpty
                return respond(isDamaged ? damageProblem : Problem.overloaded)
            }
            do throws(Problem) { try proceed() } catch { respond(error) }
        }
    }

    /// Ends the loan early, so that a long download does not collect sessions in memory.
    func returnSessions() { held.sessions = nil }

    /// The sessions that a request below `/api/v1/sessions/{id}` names.
    var namedSessions: [SessionID] {
        [parts.first?.string, parameter("from")].compactMap { $0.flatMap { Int64($0) } }
            .map(SessionID.init)
    }
}
