import APIModels
import Bots
import Routing
import Wire

/// `POST /api/v1/projects/{id}/polling`: switches a project to long polling.
extension IntakeHandlers {
    private struct Body: Decodable { var confirm: Bool? }
    private struct Done: Encodable {
        /// The URL of the webhook that was removed.
        @Null var removed: String?
    }

    /// Commits the setting before it removes the webhook, so that a failure leaves one way in.
    func startPolling(_ call: APICall) throws(Problem) {
        let project = try call.activeProject()
        let isConfirmed = try call.body(Body.self).confirm ?? false
        guard secrets.botToken(of: project) != nil else { throw Problem.noBotToken }
        withWebhookInfo(of: project, call) { info in
            switch frontDoor.owner(of: info.url, project: project.id) {
            case .nobody, .cluster: break
            case .unknown, .otherProgram:
                guard isConfirmed else {
                    let url = withoutToken(info.url.string, of: project.id)
                    return call.respond(Self.foreignWebhook(url))
                }
            }
            setIntake(.polling, of: project.id, call) {
                if info.url.isEmpty { return call.respond(Done(removed: nil)) }
                webhooks.remove(project) { result in
                    // The end of the sync also ends the poller's back-off.
                    intake.requestSync(project.id)
                    switch result {
                    case .failure(let failure): call.respond(failure.problem())
                    case .success:
                        call.respond(Done(removed: withoutToken(info.url.string, of: project.id)))
                    }
                }
            }
        }
    }

    /// Changes the setting `intake` if it differs. A refusal is sent to the caller.
    func setIntake(
        _ mode: IntakeMode, of id: ProjectID, _ call: APICall, done: @escaping () -> Void
    ) {
        guard var settings = state.project(id)?.settings else {
            return call.respond(Problem.ending)
        }
        guard settings.intake != mode else { return done() }
        settings.intake = mode
        call.submit(.updateProject(id, by: call.caller.agent, settings)) { _ in done() }
    }

    private static func foreignWebhook(_ url: String) -> Problem {
        Problem(
            409, "foreign_webhook", "The bot has another webhook",
            detail: "Telegram delivers this bot's updates to \(url), which is not a known URL of "
                + "this cluster. Nothing was changed.",
            hint: "To remove that webhook and cut off the program behind it, repeat the request "
                + "with \"confirm\": true (--confirm on the command line).")
    }
}
