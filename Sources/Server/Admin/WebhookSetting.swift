import APIModels
import Base
import NodeRuntime
import Raft
import Routing
import Telegram
import Wire

/// `/api/v1/projects/{id}/webhook`: where Telegram delivers a project's updates.
extension APIServer {
    private static let maxWebhookURLBytes = 1024
    private struct Body: Decodable { var url: String? }
    private struct Done: Encodable {
        var url: String
        var description: String
    }

    /// Calls setWebhook with the project's secret, for the URL given or this node's own address.
    func setWebhook(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        let typed = try call.body(Body.self).url ?? configuration.publicListener.baseURL
        guard typed.utf8.count <= APIServer.maxWebhookURLBytes else {
            throw .invalid(
                "The field url must be at most \(APIServer.maxWebhookURLBytes) bytes long.")
        }
        guard let base = ServiceURL.normalized(typed) else {
            throw .invalid("The field url \(ServiceURL.expectation).")
        }
        let path = FrontDoorView.path(of: project.id)
        let url = Text(base.hasSuffix(path) ? base : base + path)
        services.webhooks.register(project, at: url) { [self] result in
            switch result {
            case .failure(let problem): call.respond(problem)
            case .success(let said):
                let done = Done(url: url.string, description: said)
                let owner = services.frontDoor.view.owners(of: url, project: project.id).first
                let point = WebhookPoint(
                    url: url, node: owner?.rawValue, gone: nil, by: call.caller.agent,
                    isConfirmed: true)
                guard node.level >= .second else { return call.respond(done) }
                let command = Command.pointWebhook(project.id, point)
                node.submit(command.given(by: call.caller.token)) { _ in
                    // Telegram has it; that nobody can read who did it is no reason to say no.
                    call.respond(done)
                }
            }
        }
    }

    /// What Telegram says of the webhook now, and who pointed it there.
    func showWebhook(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        var view = API.WebhookView(
            point: state.webhookPoint(of: project.id), in: state)
        guard !project.settings.sealedToken.isEmpty,
            let token = secrets.open(project.settings.sealedToken, for: .botToken)
        else {
            view.problem = WebhookRegistrar.noToken.sentence
            return call.respond(view)
        }
        services.webhooks.askWebhookInfo(token) { [self] result in
            switch result {
            case .failure(let problem): view.problem = problem.detail
            case .success(let info):
                view.take(
                    info, owners: services.frontDoor.view.owners(of: info.url, project: project.id))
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
        @Null var pending: Int64?
        @Null var lastError: String?
        @Null var lastErrorAt: String?
        /// Why Telegram could not be asked.
        @Null var problem: String?
        @Null var pointed: Pointed?
        var entrances: [Entrance]

        init(point: WebhookPoint?, in state: RoutingState) {
            pointed = point.map {
                Pointed(
                    url: $0.url.string, node: $0.node, gone: $0.gone,
                    by: $0.by.map(state.named), at: $0.at.text, confirmed: $0.isConfirmed)
            }
            entrances = state.nodeURLs.map { Entrance(node: $0.node, url: $0.url.string) }
        }

        mutating func take(_ info: WebhookInfo, owners: [NodeID]) {
            url = info.url.string
            nodes = owners.map(\.rawValue)
            pending = info.pendingUpdates
            lastError = info.lastErrorMessage?.string
            lastErrorAt = info.lastErrorDate.map { LogTime(telegram: $0).text }
        }
    }
}
