import Routing
import Wire

extension API {
    /// A customer's outcome.
    package struct OutcomeView: Encodable, Sendable {
        var id: String
        var sessionId: String
        var type: String
        var name: String
        var kind: String
        @Null var amount: String?
        @Null var currency: String?
        @Null var transactionId: String?
        @Null var refundId: String?
        var at: String
        var happenedAt: String
        var source: String
        @Null var agentId: String?
        @Null var agent: Named?
        var voided: Bool

        init(
            _ outcome: CustomerOutcome, in session: SessionID, of project: ProjectID,
            _ state: RoutingState
        ) {
            let known = state.outcomeTypes(of: project).type(number: outcome.type)
            (id, sessionId) = ("\(outcome.id)", "\(session)")
            type = known?.key.string ?? ""
            name = known?.name.string ?? ""
            kind = outcome.kind.word
            (at, happenedAt) = (outcome.at.text, outcome.happenedAt.text)
            source = outcome.source.word
            voided = outcome.isVoided
            amount = outcome.amount?.decimal
            currency = outcome.amount?.currency.code.string
            transactionId = outcome.transactionID.unlessEmpty
            refundId = outcome.refundID.unlessEmpty
            agentId = outcome.recordedBy.map { "\($0)" }
            agent = outcome.recordedBy.map { state.named($0) }
        }
    }

    /// `GET /api/v1/projects/{id}/customers/{user}/outcomes`.
    package struct OutcomeList: Encodable {
        var outcomes: [OutcomeView]
        @Null var next: String?

        /// The outcomes of some sessions, newest first. `next` is the session to continue with.
        package init(of sessions: [Routing.Session], next: SessionID?, in state: RoutingState) {
            outcomes = sessions.flatMap { session in
                session.outcomes.map { (id: $0.id, view: state.view($0, in: session)) }
            }.sorted { $0.id > $1.id }.map(\.view)
            self.next = next.map { "\($0)" }
        }
    }

    /// An outcome in a history item, with the values that it had then.
    struct OutcomeDetails: Encodable, Sendable {
        var id: String
        var type: String
        var name: String
        var kind: String
        @Null var amount: String?
        @Null var currency: String?
        var source: String
        var voided: Bool
        var corrected: Bool
        var happenedAt: String?

        init(_ item: OutcomeItem) {
            let outcome = item.outcome
            (id, type, name) = ("\(outcome.id)", item.key.string, item.name.string)
            (kind, source) = (outcome.kind.word, outcome.source.word)
            (voided, corrected) = (outcome.isVoided, item.correctedBy != nil)
            happenedAt = outcome.dating?.time.text
            amount = outcome.amount?.decimal
            currency = outcome.amount?.currency.code.string
        }
    }
}

extension RoutingState {
    /// An outcome of a session.
    package func view(_ outcome: CustomerOutcome, in session: Session) -> API.OutcomeView {
        API.OutcomeView(outcome, in: session.id, of: session.project, self)
    }
}

extension CustomerOutcome.Source {
    fileprivate var word: String {
        switch self {
        case .agent: "agent"
        case .api: "api"
        case .telegram: "telegram"
        }
    }
}
