import APIModels
import Base
import Bots
import NodeRuntime
import Routing
import Wire

/// `GET /api/v1/projects/{id}/checkup`: the ten checks of a project, for its managers.
struct CheckupHandlers: Handlers {
    let context: APIContext
    let botInquiries: BotInquiries
    let intake: IntakeHandlers

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/checkup", scope: .read, checkup)
    }

    private func checkup(_ call: APICall) throws(Problem) {
        let project = try call.activeProject()
        call.borrow(listed: state.completedForCheckup(in: project.id)) {
            inquire(project, call)
        }
    }

    private func inquire(_ project: Project, _ call: APICall) {
        guard let token = secrets.botToken(of: project) else {
            return respondCheckup(
                project.id, (bot: .noToken, webhook: .noToken, switches: nil, isRateLimited: false),
                call)
        }
        botInquiries.ask(
            about: project.id, token: token, needed: state.neededUpdateKinds(of: project.id)
        ) { respondCheckup(project.id, $0, call) }
    }

    private func respondCheckup(
        _ project: ProjectID, _ answers: BotInquiries.Answers, _ call: APICall
    ) {
        // The log knows the public URLs of nodes that are gone, too: a webhook there is ours.
        let addresses =
            [configuration.publicListener.baseURL] + node.peerURLs
            + state.nodeURLs.map { $0.url.string }
        let time = logTime
        var webhook = answers.webhook
        if case .told(var told) = webhook {
            told.url = Text(intake.shownWebhook(told.url, of: project, to: call.caller))
            webhook = .told(told)
        }
        var evidence = CheckupEvidence(
            bot: answers.bot, webhook: webhook, addresses: addresses.map { Text($0) })
        evidence.unsharedURL = context.unsharedURL.map { Text($0) }
        evidence.reader = call.caller.agent
        evidence.switches = answers.switches
        guard let checkup = state.checkup(of: project, evidence, at: time) else {
            return call.respond(Problem.notFound)
        }
        let words = CheckupWords(state: state, project: project, time: time)
        call.respond(words.view(checkup, clocks: node.clockReport, index: "\(appliedIndex)"))
    }
}
