import APIModels
import Crypto
import HTTP
import NodeRuntime
import Routing
import Telegram
import Wire

/// Projects and their members, for administrators and for managers of a project.
struct ProjectHandlers: Handlers {
    let context: APIContext
    let hours: HoursResolver
    let verifier: BotVerifier

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects", scope: .read) { call throws(Problem) in
            let wanted = try call.lifecycles(default: [.active])
            let visible = state.projects.filter {
                wanted.contains($0.lifecycle) && call.mayManage($0.id)
            }
            try call.respondPage(visible, id: { $0.id.rawValue }, view: projectView)
        }
        routes.api(.post, "/projects", scope: .manage, dryRun: true, createProject)
        routes.api(.get, "/projects/*", scope: .read) { call throws(Problem) in
            respondProject(try call.managedProject().id, call)
        }
        routes.api(.put, "/projects/*", scope: .manage, dryRun: true, updateProject)
        routes.api(.get, "/projects/*/members", scope: .read) { call throws(Problem) in
            let project = try call.managedProject()
            call.respond(projectView(project).members, of: project, .members)
        }
        routes.api(.put, "/projects/*/members", scope: .manage, dryRun: true, setMembers)
    }

    private func projectView(_ project: Project) -> API.ProjectView {
        API.ProjectView(project, in: state, at: logTime)
    }

    func respondProject(_ id: ProjectID, as part: Setting.Kind = .project, _ call: APICall) {
        guard let project = state.project(id) else { return call.respond(Problem.notFound) }
        call.respond(projectView(project), of: project, part)
    }

    private func createProject(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        let body = try call.body(API.ProjectBody.self)
        var standard = ProjectSettings.standard(name: "", botUsername: "")
        guard body.name != nil else { throw .invalidField("name", .required, "is missing.") }
        guard body.botUsername != nil || body.token != nil else {
            throw .invalidField("botUsername", .required, "is missing.")
        }
        if body.webhookSecret == nil {
            let secret = Text(Base64URL.string(SecureRandom.bytes(32)))
            standard.sealedSecret = secrets.seal(secret, for: .webhookSecret)
            standard.intake = .polling
        }
        let wanted = try applying(body, to: standard)
        try verifier.verify(body, for: nil, call) { username throws(Problem) in
            var settings = wanted
            if let username { settings.botUsername = username }
            guard !settings.botUsername.isEmpty else {
                throw .invalidField(
                    "botUsername", .required, "is missing, and Telegram could not be asked for it.",
                    hint: "Give the bot's username, or try again later.")
            }
            create(settings, call)
        }
    }

    private func create(_ settings: ProjectSettings, _ call: APICall) {
        let command = Command.createProject(by: call.caller.agent, settings)
        let check = botCheck(settings, for: nil)
        call.submit(command, unless: check, refused: Self.botProblem) { id in
            guard let project = state.project(ProjectID(id)) else {
                return call.respond(Problem.notFound)
            }
            hours.resolve(project)
            call.respond(projectView(project), status: 201)
        }
    }

    private func updateProject(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let body = try call.body(API.ProjectBody.self)
        let wanted = try applying(body, to: project.settings)
        let loss = LossCount(call, in: project, settings: wanted)
        try loss.requireConfirmation(body.confirm, toChange: .project) { () throws(Problem) in
            try verifier.verify(body, for: project, call) { username throws(Problem) in
                // The checks take time, in which other settings may have changed.
                let current = state.project(project.id) ?? project
                var settings = try applying(body, to: current.settings)
                if let username { settings.botUsername = username }
                update(current, to: settings, call)
            }
        }
    }

    private func update(_ project: Project, to settings: ProjectSettings, _ call: APICall) {
        let command = Command.updateProject(project.id, by: call.caller.agent, settings)
        let check = botCheck(settings, for: project)
        call.submit(command, unless: check, refused: Self.botProblem) { _ in
            if let project = state.project(project.id) { hours.resolve(project) }
            respondProject(project.id, call)
        }
    }

    private func applying(
        _ body: API.ProjectBody, to old: ProjectSettings
    ) throws(Problem) -> ProjectSettings {
        var settings = old
        try refuseOtherBot(body.token, than: settings)
        try body.apply(to: &settings, secrets: secrets)
        recordBotID(of: body.token, in: &settings)
        return settings
    }

    /// A project stays with its bot: customers, chats and links are that bot's. The bot's number is
    /// what getMe tells, and the first part of each of its tokens.
    private func refuseOtherBot(_ token: String?, than settings: ProjectSettings) throws(Problem) {
        guard let token, !settings.sealedToken.isEmpty,
            let old = secrets.open(settings.sealedToken, for: .botToken).flatMap(BotToken.botID),
            let new = BotToken.botID(of: Text(token)), old != new
        else { return }
        throw Problem(
            409, "other_bot", "Token belongs to another bot",
            detail: "The project uses bot \(old), but the token belongs to bot \(new).",
            hint: "Get a new token for the same bot from BotFather, or create a project for the "
                + "other bot.")
    }

    private func setMembers(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        call.decodeOffLoop([API.MemberBody].self) { body throws(Problem) in
            try body.members(before: project)
        } completion: { members throws(Problem) in
            let command = Command.setMembers(
                project.id, by: call.caller.agent, members,
                handOver: try call.successor(call.parameter("handOver")))
            call.submit(command) { _ in respondProject(project.id, as: .members, call) }
        }
    }
}

extension APICall {
    /// A view with more members is encoded off the loop.
    private static let maxMembersOnLoop = 100

    fileprivate func respond(
        _ view: some Encodable & Sendable, of project: Project, _ part: Setting.Kind
    ) {
        let setting = Setting(part, of: project.id)
        guard project.members.count > Self.maxMembersOnLoop else {
            return respond(view, setting: setting)
        }
        respond(large: view, setting: setting)
    }
}
