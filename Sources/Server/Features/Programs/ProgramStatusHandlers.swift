import APIModels
import NodeRuntime

/// The connection and backlog of a project's bot program, for its managers.
struct ProgramStatusHandlers: Handlers {
    let context: APIContext
    let intake: IntakeHandlers

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/bot-program", scope: .read, showProgram)
    }

    private func showProgram(_ call: APICall) throws(Problem) {
        let id = try call.managedProject().id
        guard let status = state.programStatus(of: id, at: logTime) else { throw .notFound }
        let webhook = state.program(of: id).webhook
        let whole = webhook.flatMap { ProgramAddress($0, secrets) }?.urlWithoutCredentials
        let url = call.caller.seesURLSecrets ? whole : webhook?.origin.string
        call.respond(
            API.ProgramView(
                index: "\(appliedIndex)", enabled: status.isEnabled, connected: status.isConnected,
                unreachable: status.isUnreachable, mode: status.mode.rawValue,
                lastSeenAt: status.lastSeenAt?.text,
                webhookUrl: url.map { intake.withoutToken($0, of: id) },
                lastError: status.lastError.map { intake.withoutToken($0.string, of: id) },
                lastErrorAt: status.lastErrorAt?.text,
                backlog: .init(
                    updates: status.updates, failing: status.failing, bytes: status.bytes,
                    oldestAt: status.oldestAt?.text,
                    dropped: status.dropped, lastDroppedAt: status.lastDroppedAt?.text)))
    }
}

extension API {
    /// A bot program as managers see it.
    struct ProgramView: Encodable {
        struct Backlog: Encodable {
            var updates: Int
            var failing: Int
            var bytes: Int
            @Null var oldestAt: String?
            var dropped: Int64
            @Null var lastDroppedAt: String?
        }
        var index: String
        var enabled: Bool
        var connected: Bool
        var unreachable: Bool
        var mode: String
        @Null var lastSeenAt: String?
        @Null var webhookUrl: String?
        @Null var lastError: String?
        @Null var lastErrorAt: String?
        var backlog: Backlog
    }
}
