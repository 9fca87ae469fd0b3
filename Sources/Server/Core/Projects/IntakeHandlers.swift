import APIModels
import Base
import Bots
import NodeRuntime
import Raft
import Routing
import Telegram
import Wire

/// How Telegram delivers a project's updates: to a webhook, or by long polling.
struct IntakeHandlers: Handlers {
    let context: APIContext
    let webhooks: WebhookRegistrar
    let frontDoor: FrontDoorWatch
    let intake: IntakeSupervisor

    private static let maxWebhookURLBytes = 1024
    private struct Body: Decodable {
        var url: String?
        var ipAddress: String?
    }
    private struct Done: Encodable {
        var url: String
        var description: String
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/webhook", scope: .read, showWebhook)
        routes.api(.post, "/projects/*/webhook", scope: .manage, setWebhook)
        routes.api(.post, "/projects/*/polling", scope: .manage, startPolling)
    }

    /// Calls setWebhook with the project's secret, for the URL given or this node's own address.
    private func setWebhook(_ call: APICall) throws(Problem) {
        let project = try call.activeProject()
        let body = try call.body(Body.self)
        let typed = body.url ?? configuration.publicListener.baseURL
        try API.checkLength(typed, "url", most: Self.maxWebhookURLBytes)
        guard let base = ServiceURL.normalized(typed) else {
            throw .invalidField("url", .format, "\(ServiceURL.expectation).")
        }
        let path = FrontDoorView.path(of: project.id)
        let url = Text(base.hasSuffix(path) ? base : base + path)
        let apiURL = configuration.telegram.apiURL
        if let objection = WebhookRegistrar.objection(to: url.string, apiURL: apiURL) {
            throw .invalid(
                "\(objection) Nothing was changed.", .format, field: "url",
                hint: "Use a public HTTPS URL, or use polling, which needs no public address.")
        }
        let address =
            try fixedAddress(body.ipAddress) ?? state.webhookAddress(of: project.id, at: url)
        guard secrets.botToken(of: project) != nil,
            secrets.open(project.settings.sealedSecret, for: .webhookSecret) != nil
        else { throw Problem.noBotToken }
        withWebhookInfo(of: project, call) { previous in
            webhooks.register(project, at: url, ipAddress: address, waits: true) { result in
                switch result {
                case .failure(let failure): restore(previous, of: project, after: failure, call)
                case .success(let said):
                    record(url, address, of: project, call) {
                        // A sync that is backing off can finish now.
                        if project.intake.syncFailure != nil || hasNewSecret(since: project) {
                            intake.requestSync(project.id)
                        }
                        setIntake(.webhook, of: project.id, call) {
                            call.respond(Done(url: url.string, description: said))
                        }
                    }
                }
            }
        }
    }

    /// The field `ipAddress`: nil keeps the fixed address, and an empty text removes it.
    private func fixedAddress(_ typed: String?) throws(Problem) -> Text? {
        guard let typed = typed?.unpadded else { return nil }
        guard !typed.isEmpty else { return Text("") }
        guard let address = WebhookRegistrar.ipAddress(typed, apiURL: configuration.telegram.apiURL)
        else { throw .invalidField("ipAddress", .format, "must be a public IPv4 address.") }
        guard state.level.has(.webhookAddress) else { throw Problem.needsLevel }
        return address
    }

    /// Whether the secret changed while Telegram was called with the one in `project`.
    private func hasNewSecret(since project: Project) -> Bool {
        state.project(project.id)?.settings.sealedSecret != project.settings.sealedSecret
    }

    /// Calls getWebhookInfo. A failure is sent to the caller.
    func withWebhookInfo(
        of project: Project, _ call: APICall, then: @escaping (WebhookInfo) -> Void
    ) {
        webhooks.askWebhookInfo(project) { result in
            switch result {
            case .failure(let failure): call.respond(failure.problem())
            case .success(let info): then(info)
            }
        }
    }

    private func record(
        _ url: Text, _ address: Text, of project: Project, _ call: APICall,
        then: @escaping () -> Void
    ) {
        let owner = frontDoor.view.owners(of: url, project: project.id).first
        var point = WebhookPoint(
            url: url, node: owner?.rawValue, gone: nil, by: call.caller.agent, isConfirmed: true)
        point.ipAddress = address
        node.submit(Command.pointWebhook(project.id, point).given(by: call.caller.token)) { _ in
            // Telegram has it; that nobody can read who did it is no reason to say no.
            then()
        }
    }

    /// Telegram removes the old webhook before it examines the new one, so a failed registration
    /// puts the old one back.
    private func restore(
        _ previous: WebhookInfo, of project: Project, after failure: BotCallFailure,
        _ call: APICall
    ) {
        guard failure.mayHaveEffect else { return call.respond(failure.problem()) }
        guard !previous.url.isEmpty else {
            if project.settings.intake == .polling { intake.requestSync(project.id) }
            return call.respond(failure.problem())
        }
        let respond = { (outcome: String) in
            let url = withoutToken(previous.url.string, of: project.id)
            call.respond(failure.problem(note: "The previous webhook, \(url), \(outcome)."))
        }
        webhooks.askWebhookInfo(project) { result in
            if case .success(let info) = result, info.url == previous.url {
                return respond("is unchanged")
            }
            let owner = frontDoor.owner(of: previous.url, project: project.id)
            if owner == .otherProgram {
                return webhooks.restoreForeign(previous, of: project) { result in
                    guard case .success = result else { return respond("could not be restored") }
                    respond("was restored, but without any secret or certificate that it had")
                }
            }
            webhooks.register(project, at: previous.url, waits: true) { result in
                if case .success = result {
                    if hasNewSecret(since: project) { intake.requestSync(project.id) }
                    return respond(
                        owner == .cluster
                            ? "was restored" : "was restored with this project's secret")
                }
                // Recording the URL would make it the cluster's own.
                guard owner == .cluster else { return respond("could not be restored") }
                let address = state.webhookAddress(of: project.id, at: previous.url)
                record(previous.url, address, of: project, call) {
                    intake.requestSync(project.id)
                    respond("is not restored yet; Roundhouse keeps trying")
                }
            }
        }
    }

    /// The bot's webhook at Telegram as a caller may see it. One that is not the cluster's can have
    /// a secret in its URL.
    func shownWebhook(_ url: Text, of project: ProjectID, to caller: Caller) -> String {
        let owner = frontDoor.owner(of: url, project: project)
        guard owner != .cluster else { return url.string }
        let shown = withoutToken(url.string, of: project)
        if caller.seesURLSecrets { return shown }
        guard owner == .unknown else { return shown.withoutURLSecrets }
        // The checkup recognises a proxy in front of the cluster by this path.
        let path = FrontDoorView.path(of: project)
        return String(shown.dropLast(path.count)).withoutURLSecrets + path
    }

    /// Programs often put the bot token in their URL, whole or only its second part.
    func withoutToken(_ text: String, of id: ProjectID) -> String {
        BotToken.redacted(Text(text), knowing: secrets.botToken(of: state.project(id))).string
    }

    /// What Telegram says of the webhook now, and who pointed it there.
    private func showWebhook(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        var view = API.WebhookView(project, in: state)
        guard secrets.botToken(of: project) != nil else {
            view.problem = Problem.noBotToken.sentence
            return call.respond(view)
        }
        webhooks.askWebhookInfo(project) { result in
            switch result {
            case .failure(let failure): view.problem = failure.problem().detail
            case .success(let info):
                let owner = frontDoor.owner(of: info.url, project: project.id)
                view.foreign = owner == .unknown || owner == .otherProgram
                view.take(
                    info, owners: frontDoor.view.owners(of: info.url, project: project.id),
                    needed: state.neededUpdateKinds(of: project.id))
                view.url = shownWebhook(info.url, of: project.id, to: call.caller)
                view.lastError = view.lastError.map { withoutToken($0, of: project.id) }
            }
            call.respond(view)
        }
    }
}

extension API {
    /// A project's webhook as its managers see it.
    struct WebhookView: Encodable {
        /// Who pointed it where, through the cluster.
        struct Pointed: Encodable {
            var url: String
            @Null var node: UInt64?
            /// The node that was gone, when the cluster itself chose.
            @Null var gone: UInt64?
            /// Nil: the cluster itself.
            @Null var by: Named?
            var at: String
            var confirmed: Bool
            @Null var ipAddress: String?
        }
        /// A broken webhook that long polling replaces.
        struct Fallback: Encodable {
            var since: String
            @Null var error: String?
            var polling: Bool
            @Null var retryAt: String?
        }
        /// A node's public URL.
        struct Entrance: Encodable {
            var node: UInt64
            var url: String
        }
        /// As Telegram tells it; empty: there is none; null: Telegram could not be asked.
        @Null var url: String?
        /// The nodes whose public URL it is; none: it is foreign and never replaced unasked.
        var nodes: [UInt64] = []
        /// The address to which Telegram connects.
        @Null var ipAddress: String?
        @Null var pending: Int64?
        @Null var lastError: String?
        @Null var lastErrorAt: String?
        /// Why Telegram could not be asked.
        @Null var problem: String?
        @Null var pointed: Pointed?
        var entrances: [Entrance]
        var intake: String
        /// Whether `url` is set and is not known as the cluster's own.
        var foreign = false
        /// The kinds of updates that the webhook's `allowed_updates` lacks.
        var missingUpdates: [String] = []
        @Null var pollingError: String?
        /// Whether a change of token, secret or intake has yet to reach Telegram.
        var syncPending: Bool
        @Null var syncError: String?
        @Null var fallback: Fallback?

        init(_ project: Project, in state: RoutingState) {
            intake = project.settings.intake.word
            syncPending = project.intake.pendingSync != nil
            pollingError = project.intake.pollFailure?.reason.string
            syncError = project.intake.syncFailure?.reason.string
            pointed = state.webhookPoint(of: project.id).map {
                Pointed(
                    url: $0.url.string, node: $0.node, gone: $0.gone,
                    by: $0.by.map(state.named), at: $0.at.text, confirmed: $0.isConfirmed,
                    ipAddress: $0.ipAddress.isEmpty ? nil : $0.ipAddress.string)
            }
            fallback = project.intake.fallback.map {
                Fallback(
                    since: $0.since.text, error: $0.reason.isEmpty ? nil : $0.reason.string,
                    polling: $0.isPolling, retryAt: $0.retryAt?.text)
            }
            entrances = state.nodeURLs.map { Entrance(node: $0.node, url: $0.url.string) }
        }

        mutating func take(_ info: WebhookInfo, owners: [NodeID], needed: [Text]) {
            nodes = owners.map(\.rawValue)
            if !info.url.isEmpty { missingUpdates = info.missingUpdates(of: needed).map(\.string) }
            ipAddress = info.ipAddress?.string
            pending = info.pendingUpdates
            lastError = info.lastErrorMessage?.string
            lastErrorAt = info.lastErrorDate.map { LogTime(telegram: $0).text }
        }
    }
}
