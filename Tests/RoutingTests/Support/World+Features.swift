import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Shortcuts for the tests of features.
extension World {
    /// A project's sessions that are with its bot or ended there, newest first.
    func sessionsOfBot(in project: ProjectID) -> [SessionID] {
        guard let index = state.botSessions[project] else { return [] }
        return (index.open.ascending() + index.completed.ascending()).sorted(by: >)
    }

    /// A session's newest note, as a node would read it now.
    func lastNote(in session: SessionID) -> NoteReference? {
        history(session).enumerated().compactMap {
            NoteReference($1, at: Int64($0), in: session, readAt: index)
        }.last
    }

    /// Registers a push device of an agent who is signed in.
    fileprivate func registration(of agent: AgentID) -> Command {
        let device = PushRegistration(endpointHash: cookie(agent), service: 1, sealed: [1])
        return .push(.register(agent, tokenHash: cookie(agent), device))
    }

    /// An agent signs in, registers a device and becomes available on it.
    mutating func takePhone(_ agent: AgentID, seconds: UInt32 = 3600) {
        signIn(agent)
        done(registration(of: agent))
        done(.phone(.setAvailable(agent, seconds: seconds)))
    }

    /// A company sign-in with a refresh token, and a new attempt and cookie.
    func ssoRequest(_ subject: Text, _ account: SSOSignIn.Account, grants: [SSOGrant]? = nil)
        -> SSOSignIn
    {
        var cookie = Text("company \(index)")
        cookie.utf8 += Array(repeating: 0, count: 32 - cookie.utf8.count)
        var request = SSOSignIn(
            SSOPerson(issuer: "i", subject: subject), clientID: "c", to: account,
            attempt: UInt64(index), tokenHash: cookie, idleMilliseconds: 600_000,
            absoluteMilliseconds: 600_000)
        (request.sealedToken, request.grants) = ([1], grants)
        return request
    }

    /// The stored totals of a project, by minor key.
    func keptTotals(of project: ProjectID) -> [(minor: Int64, totals: KeptTotals)] {
        rows.filter {
            $0.key.table == RowTable.keptTotals.rawValue && $0.key.major == project.rawValue
        }
        .map { ($0.key.minor, try! KeptTotals.row(minor: $0.key.minor, value: $0.value).totals) }
        .sorted { $0.minor < $1.minor }
    }

    /// The leader's command for a project's expired sessions. It leaves their clicks uncounted.
    func foldCommand(in project: ProjectID) -> Command {
        let ids = state.expiredSessions(in: project, at: time).sessions
        let expiry = state.expiry(of: ids, in: project, at: time).expiry
        var draft = TotalsDraft()
        for expiring in state.expiringSessions(expiry) {
            var facts = SessionFacts()
            for item in history(expiring.session.id) { facts.take(item) }
            draft.add(expiring, facts)
        }
        let stored = Dictionary(uniqueKeysWithValues: keptTotals(of: project).map { ($0, $1) })
        let rows = draft.quarters.map { added in
            let minor = KeptTotals.rowKeys(of: added.quarter).lowerBound
            var totals = added
            if let old = stored[minor] { totals.add(old) }
            return TotalsUpdate.Row(minor, totals)
        }
        let update = TotalsUpdate(project, revision: state.totalsRevision(of: project), rows: rows)
        return .totals(.foldSessions(expiry, update))
    }
}
