import APIModels
import HTTP
import Routing

/// A project's outcome types, and the outcomes of its customers.
struct OutcomeHandlers: Handlers {
    let context: APIContext
    let profiles: ProfileHandlers

    /// The most sessions that one page of a customer's outcomes covers.
    private static let sessionsPerOutcomePage = 50
    /// A page ends with the session that brings it to this many outcomes.
    private static let outcomesPerPage = 100
    /// The most sessions that are searched for an outcome that was recorded earlier.
    private static let maxSessionsForOutcome = 100

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/outcome-types", scope: .read) { call throws(Problem) in
            respondOutcomeTypes(try call.visibleProject().id, call)
        }
        routes.api(.put, "/projects/*/outcome-types", scope: .manage, dryRun: true, setTypes)
        routes.api(.post, "/sessions/*/outcomes", scope: .sessions, recordInSession)
        routes.api(.patch, "/sessions/*/outcomes/*", scope: .sessions, correctOutcome)
        routes.api(
            .post, "/projects/*/customers/*/outcomes", scope: [.sessions, .manage],
            recordForCustomer)
        routes.api(.get, "/projects/*/customers/*/outcomes", scope: .read) { call throws(Problem) in
            try profiles.withCustomer(call) { chat throws(Problem) in
                try listOutcomes(of: chat, call)
            }
        }
    }

    private func setTypes(_ call: APICall) throws(Problem) {
        let id = try call.managedProject().id
        let types = try call.body(API.OutcomeTypesBody.self)
            .types(after: state.outcomeTypes(of: id))
        call.submit(.outcomes(.setTypes(id, by: call.caller.agent, types))) { _ in
            respondOutcomeTypes(id, call)
        }
    }

    private func respondOutcomeTypes(_ id: ProjectID, _ call: APICall) {
        call.respond(
            API.OutcomeTypesView(of: id, in: state), setting: Setting(.outcomeTypes, of: id))
    }

    private func recordInSession(_ call: APICall) throws(Problem) {
        let id = try call.changeableSession()
        guard let project = state.session(id)?.project else { throw .notFound }
        let entry = try call.body(API.OutcomeBody.self).entry()
        submit(.record(id, by: call.caller.agent, entry), call, status: 201) { _ in
            [id] + state.sessions(withTransaction: entry.transactionID, in: project)
        }
    }

    private func recordForCustomer(_ call: APICall) throws(Problem) {
        let chat = Chat(project: try call.managedProject().id, user: try call.customer)
        guard chat.user.isOfTelegram else { throw .notFound }
        let entry = try call.body(API.OutcomeBody.self).entry()
        // The journal has no types, so a replay would create a holder for a refused outcome.
        guard state.outcomeTypes(of: chat.project).typeEver(entry.type) != nil else {
            throw .unknownOutcomeType
        }
        if let time = entry.happenedAt, !OutcomeLimits.allows(time, at: logTime) {
            throw .impossibleOutcomeTime
        }
        submit(.recordForCustomer(chat, by: call.caller.agent, entry), call, status: 201) {
            outcome in
            guard entry.transactionID.isEmpty else {
                return state.sessions(withTransaction: entry.transactionID, in: chat.project)
            }
            // The outcome is in the session that was the latest when it was recorded.
            let latest = state.latestSession(project: chat.project, user: chat.user)
            return sessions(from: latest, limit: Self.maxSessionsForOutcome) {
                $0.id.rawValue > outcome.rawValue
            }
        }
    }

    /// The agent who recorded an outcome can correct it even after the session was transferred.
    private func correctOutcome(_ call: APICall) throws(Problem) {
        let (id, agent) = (try call.id(0, as: SessionID.self), call.caller.agent)
        guard let session = state.session(id),
            let outcome = session.outcome(try call.id(1, as: OutcomeID.self))
        else { throw .notFound }
        guard state.mayCorrect(outcome, in: session.project, agent) else {
            throw state.canSee(agent, id) ? .forbidden : .notFound
        }
        let change = try call.body(API.OutcomeChangeBody.self).change(of: outcome)
        submit(.correct(outcome.id, in: id, by: agent, change), call, status: 200) { _ in [id] }
    }

    /// Responds with the command's outcome, which is in one of the sessions that `holders` names.
    private func submit(
        _ command: OutcomeCommand, _ call: APICall, status: Int,
        holders: @escaping (OutcomeID) -> [SessionID]
    ) {
        call.submit(.outcomes(command), refused: Self.problem) { number in
            let id = OutcomeID(number)
            call.borrow {
                holders(id)
            } then: { () throws(Problem) in
                for session in holders(id).compactMap(state.session) {
                    guard let outcome = session.outcome(id) else { continue }
                    return call.respond(state.view(outcome, in: session), status: status)
                }
                // The customer was erased in the meantime.
                throw .notFound
            }
        }
    }

    private static func problem(_ refusal: Refusal) -> Problem? {
        switch refusal {
        case .alreadyExists:
            Problem(
                409, "transaction_conflict", "Transaction ID in use",
                detail: "This transaction ID is recorded with another customer, type or amount.",
                hint: "Correct or void the recorded outcome. For a further refund of the order, "
                    + "keep the transactionId and add a new refundId.",
                rule: .unique, field: "transactionId")
        case .invalid(OutcomeCommand.otherCurrency):
            .invalidField(
                "currency", .conflict, "must be the same for a sale and its refunds.",
                hint: "Use the order's currency, or void the outcome that has the wrong one.")
        case .invalid(OutcomeCommand.strayRefundID):
            .invalidField("refundId", .conflict, "is only for a type of the kind refund.")
        case .invalid(OutcomeCommand.fullTransaction):
            .invalidField(
                "transactionId", .limit,
                "already has \(OutcomeLimits.perTransaction) outcomes, which is the limit.",
                hint: "Correct the amount of a recorded outcome instead.")
        case .invalid(OutcomeCommand.impossibleTime): .impossibleOutcomeTime
        default: nil  // The other refusals have their usual problems.
        }
    }

    private func listOutcomes(of chat: Chat, _ call: APICall) throws(Problem) {
        let before: SessionID? = try call.id(named: "before", is: "the value of next")
        var first = before ?? state.latestSession(project: chat.project, user: chat.user)
        if !state.outcomeTypes(of: chat.project).wasUsed { first = nil }
        let page = { [first] in
            var count = 0
            return sessions(from: first, limit: Self.sessionsPerOutcomePage) { session in
                count += session.outcomes.count
                return count < Self.outcomesPerPage && session.user == chat.user
            }
        }
        call.borrow(page) {
            let sessions = page().compactMap(state.session).filter {
                $0.project == chat.project && $0.user == chat.user && !state.isForgotten($0)
            }
            let next = sessions.last.flatMap(state.sessionBefore)
            call.respond(API.OutcomeList(of: sessions, next: next, in: state))
        }
    }

    /// A session and the customer's earlier ones, up to the first that is unread or that `goesOn`
    /// rejects, which is included.
    private func sessions(from first: SessionID?, limit: Int, while goesOn: (Session) -> Bool)
        -> [SessionID]
    {
        let state = state
        var (ids, next): ([SessionID], SessionID?) = ([], first)
        while let id = next, ids.count < limit {
            ids.append(id)
            next = state.session(id).flatMap { goesOn($0) ? state.sessionBefore($0) : nil }
        }
        return ids
    }
}
