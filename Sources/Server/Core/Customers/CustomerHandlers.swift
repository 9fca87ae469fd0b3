import APIModels
import Base
import Reports
import Routing
import Storage

/// What is kept of a customer, for the customer who asks for it, or who asks to be forgotten.
struct CustomerHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/customers/*", scope: .read, exportCustomer)
        routes.api(.get, "/projects/*/customers/*/summary", scope: .read) { call throws(Problem) in
            let project = try call.managedProject().id
            let user = try call.customer
            call.borrow {
                state.latestSession(project: project, user: user).map { [$0] } ?? []
            } then: {
                call.respond(
                    state.summary(of: user, in: project, for: call.caller.agent, at: logTime))
            }
        }
        routes.api(.get, "/sessions/*/customer", scope: .read, showCustomerContext)
        routes.api(.delete, "/projects/*/customers/*", scope: .manage, eraseCustomer)
        routes.api(.get, "/projects/*/erasures", scope: .read) { call throws(Problem) in
            let project = try call.managedProject().id
            let erasures = state.erasureList.filter { $0.project == project && $0.parent == nil }
            try call.respondPage(erasures, id: { $0.id.rawValue }, view: view)
        }
        routes.api(.get, "/projects/*/erasures/*", scope: .read) { call throws(Problem) in
            let project = try call.managedProject().id
            guard let erasure = state.erasure(try call.id(1, as: ErasureID.self)),
                erasure.project == project
            else { throw .notFound }
            call.respond(view(erasure))
        }
    }

    private func exportCustomer(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let user = state.person(behind: Chat(project: project, user: try call.customer))
        let isShared = state.hasSharedHistories(naming: Chat(project: project, user: user))
        guard isShared || hasData(of: user, in: project) else { throw .notFound }
        let scan = CustomerScan(
            user, of: project, from: try exportPlace(call),
            latest: state.latestSession(project: project, user: user),
            businessChats: state.customers(ofPerson: user, in: project),
            readsSharedHistories: isShared, zone: try call.zone)
        try call.hold(quotas.reports)
        readOn(call, scan)
    }

    private func hasData(of user: TelegramID, in project: ProjectID) -> Bool {
        state.latestSession(project: project, user: user) != nil
            || state.hasProgramUpdates(of: Chat(project: project, user: user))
            || !state.updatesParked(of: Chat(project: project, user: user)).isEmpty
            || state.unsubscribedCustomers(of: project).lists(user)
            || state.hasChatData(of: Chat(project: project, user: user))
    }

    /// The place in an export behind an earlier answer; nil: its beginning.
    private func exportPlace(_ call: APICall) throws(Problem) -> CustomerScan.Place? {
        guard let numbers = try call.cursor(of: 2, separator: "-") else { return nil }
        guard numbers[0] > 0 else { throw .badCursor }
        return CustomerScan.Place(session: SessionID(numbers[0]), ordinal: numbers[1])
    }

    private func eraseCustomer(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let user = state.person(behind: Chat(project: project, user: try call.customer))
        // Refused by the cluster, the customer's number would be in the log again, and for long.
        let chat = Chat(project: project, user: user)
        if hasData(of: user, in: project) || state.isNamedInBacklog(chat) {
            return beginErasure(of: chat, call)
        }
        guard state.hasSharedHistories(naming: chat) else {
            return try refuseErasure(of: chat, call)
        }
        try call.hold(quotas.reports)
        let redaction = HistoryRedaction(of: user, before: .max)
        eraseIfFound(chat, by: SharedHistoryScan(project, for: redaction), call)
    }

    /// Erases a person who appears only in other customers' histories.
    private func eraseIfFound(_ chat: Chat, by scan: SharedHistoryScan, _ call: APICall) {
        call.read(skipsLost: true) { reader throws(StorageError) in
            try scan.step(reader)
        } completion: { step throws(Problem) in
            if step.found != nil { return beginErasure(of: chat, call) }
            guard step.next.isFinished else { return eraseIfFound(chat, by: step.next, call) }
            try refuseErasure(of: chat, call)
        }
    }

    private func beginErasure(of chat: Chat, _ call: APICall) {
        let command = ErasureCommand.eraseCustomer(
            chat.user, of: chat.project, by: call.caller.agent)
        call.submit(.erasure(command)) { id in respondBegun(ErasureID(id), call) }
    }

    /// Responds for an unknown customer. A repeated request gets its first response.
    private func refuseErasure(of chat: Chat, _ call: APICall) throws(Problem) {
        if state.isBarred(chat.user, of: chat.project) {
            throw .invalid(
                "Only this customer's block is stored.", .state,
                hint: "Unblock the customer to remove it.")
        }
        guard case .done(let id)? = try call.earlierOutcome else { throw .notFound }
        respondBegun(ErasureID(id), call)
    }

    private func respondBegun(_ id: ErasureID, _ call: APICall) {
        guard let erasure = state.erasure(id) else { return call.respond(Problem.notFound) }
        call.respond(view(erasure), status: 202)
    }

    /// An erasure with how far each member of the cluster is.
    private func view(_ erasure: Erasure) -> API.ErasureView {
        API.ErasureView(
            erasure, in: state, index: "\(appliedIndex)", nodes: node.members.map(\.rawValue))
    }

    private func readOn(_ call: APICall, _ scan: CustomerScan) {
        call.read { reader throws(StorageError) in
            try scan.step(reader)
        } completion: { goesOn in
            // The latest session has the profile.
            let latest = state.latestSession(project: scan.project, user: scan.user)
            call.borrow(scan.sessionsToShow + (latest.map { [$0] } ?? [])) {
                scan.show(in: state)
                if goesOn { return readOn(call, scan) }
                guard let data = API.CustomerData(index: "\(appliedIndex)", scan, in: state) else {
                    return call.respond(Problem.notFound)
                }
                call.respondLarge { JSON.encode(data) }
            }
        }
    }
}

extension APICall {
    /// The Telegram ID in the path. People copy it from a customer's request.
    var customer: TelegramID {
        get throws(Problem) {
            guard let number = Int64(typed: parts[1].string), number > 0 else { throw .notFound }
            return TelegramID(number)
        }
    }

    /// Whether the path is well-formed, and this node has no session of its customer.
    var namesUnknownCustomer: Bool {
        guard let project = try? id(0, as: ProjectID.self), let user = try? customer else {
            return false
        }
        return context.read { $0.latestSession(project: project, user: user) == nil }
    }
}
