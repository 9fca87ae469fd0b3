import APIModels
import Base
import NodeRuntime
import Routing
import Telegram
import Wire

/// The Telegram accounts of the team: those that agents link, and those that managers list.
struct StaffHandlers: Handlers {
    let context: APIContext

    private struct LinkRequest: Decodable { var project: String? }
    private struct IssuedLink: Encodable {
        var url: String
        var expires: String
    }
    private struct ColleagueBody: Decodable, HasReadOnlyFields {
        static let readOnlyFields: Set<String> = ["telegramId", "source", "since", "isActive"]

        var name: String?
        var username: String?
        var agent: String?
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/me/telegram-account", scope: .read, showAccount)
        routes.api(.post, "/me/telegram-account/link", scope: .sessions, issueLink)
        routes.api(.delete, "/me/telegram-account", scope: .sessions) { call throws(Problem) in
            try call.requireSignIn()
            call.perform(.staff(.unlink(call.caller.agent, by: call.caller.agent)))
        }
        routes.api(.delete, "/agents/*/telegram-account", scope: .manage) { call throws(Problem) in
            guard call.caller.isAdmin else { throw .forbidden }
            call.perform(.staff(.unlink(try call.id(0, as: AgentID.self), by: call.caller.agent)))
        }
        routes.api(.get, "/projects/*/colleagues", scope: .read, listColleagues)
        routes.api(.put, "/projects/*/colleagues/*", scope: .manage, setColleague)
        routes.api(.delete, "/projects/*/colleagues/*", scope: .manage) { call throws(Problem) in
            let project = try call.managedProject().id
            let user = try call.customer
            // A stranger's ID must not enter the log.
            if state.colleague(user, of: project) == nil, try call.earlierOutcome == nil {
                throw .notFound
            }
            call.perform(.staff(.removeColleague(user, of: project, by: call.caller.agent)))
        }
    }

    /// The projects through whose bots an agent can link.
    private func linkingProjects(of agent: AgentID) -> [Project] {
        state.projects(seenBy: agent).compactMap { state.project($0) }.filter {
            $0.lifecycle == .active && $0.settings.chats.isOn && !$0.settings.botUsername.isEmpty
        }
    }

    private func showAccount(_ call: APICall) throws(Problem) {
        let agent = call.caller.agent
        call.respond(
            API.OwnTelegramAccount(
                state.telegramAccount(of: agent), projects: linkingProjects(of: agent)))
    }

    private func issueLink(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let wanted =
            call.exchange.request.body.isEmpty ? nil : try call.body(LinkRequest.self).project
        let projects = linkingProjects(of: call.caller.agent)
        guard let project = projects.first(where: { wanted == nil || wanted == "\($0.id)" }) else {
            throw .invalid(
                "Linking needs a project of yours that accepts Business accounts or groups.",
                .state, field: wanted == nil ? nil : "project",
                hint: "Ask a manager to turn on the project setting chats.")
        }
        let code = AccountLinkCode(newFor: call.caller.agent)
        let command = Command.staff(.issueLink(code.agent, secretHash: code.secretHash))
        // Not `call.submit`: a repetition under an idempotency key would have another secret.
        context.commit(command, call.exchange) { outcome in
            if case .refused(let refusal) = outcome { return call.respond(call.problem(refusal)) }
            guard case .done(let expiry) = outcome else {
                return call.respond(Problem.unknownOutcome)
            }
            let url = StartLink.web(
                base: configuration.telegram.linkURL, bot: project.settings.botUsername,
                payload: code.payload)
            call.respond(
                IssuedLink(url: url.string, expires: LogTime(milliseconds: expiry).text),
                status: 201)
        }
    }

    private func listColleagues(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let all =
            state.linkedAccounts(in: project).map { (staff: $0, isLinked: true) }
            + state.colleagues(of: project).map { (staff: $0, isLinked: false) }
        call.respond(items: all, next: nil) { view($0.staff, isLinked: $0.isLinked, in: project) }
    }

    private func setColleague(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let (user, body) = (try call.customer, try call.body(ColleagueBody.self))
        let (name, username) = (Text(body.name ?? ""), Text(body.username ?? ""))
        for (field, text) in [("name", name), ("username", username)]
        where text.utf8.count > StaffLimits.textBytes {
            throw .invalidField(
                field, .length, "must be at most \(StaffLimits.textBytes) bytes long.")
        }
        let account = TelegramAccount(user, name: name, username: username)
        guard account.isOfPerson else { throw .notFound }
        let agent = body.agent.flatMap { Int64($0) }.map { AgentID($0) }
        guard agent != nil || body.agent == nil else { throw Self.unknownAgent }
        let command = StaffCommand.listColleague(
            account, as: agent, in: project, by: call.caller.agent)
        call.submit(.staff(command), refused: Self.problem) { _ in
            guard let listed = state.colleague(user, of: project) else {
                return call.respond(Problem.notFound)
            }
            call.respond(view(listed, isLinked: false, in: project))
        }
    }

    private func view(_ staff: StaffAccount, isLinked: Bool, in project: ProjectID) -> API.Colleague
    {
        API.Colleague(staff, isLinked: isLinked, isActive: state.isActive(staff, in: project))
    }

    private static let unknownAgent = Problem.invalidField(
        "agent", .reference, "must be the ID of an active member of this project.")

    private static func problem(_ refusal: Refusal) -> Problem? {
        if refusal == .invalid("agent") { return unknownAgent }
        guard refusal == StaffLimits.tooManyColleagues else { return nil }
        return .invalid(
            "A project can list at most \(StaffLimits.colleagues) colleagues.", .limit,
            hint: "Remove a colleague, or let agents link their own accounts.")
    }
}
