import APIModels
import Base
import Bots
import HTTPService
import NodeRuntime
import Routing
import Telegram
import Wire

/// Starts a project's connection test, and shows its progress.
struct BotTestHandlers: Handlers {
    let context: APIContext
    let watch: BotTestWatch
    private let quota = Quota("connection tests", each: 2, total: 8)

    private struct Latest: Encodable { @Null var test: BotTestView? }
    private struct Started: Encodable {
        var test: BotTestView
        @Null var url: String?
    }

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/bot-test", scope: .read, showTest)
        routes.api(.post, "/projects/*/bot-test", scope: .manage, hasBody: false, startTest)
    }

    private func showTest(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        call.respond(Latest(test: state.botTest(of: project.id).map { BotTestView($0) }))
    }

    private func startTest(_ call: APICall) throws(Problem) {
        let project = try call.activeProject()
        guard secrets.botToken(of: project) != nil else { throw Problem.noBotToken }
        try call.hold(quota)
        // This node may not know yet of a change of the token or the webhook.
        context.catchUp(call.exchange) {
            watch.checkConnection(of: project.id) { begin(in: project, after: $0, call) }
        }
    }

    private func begin(in project: Project, after result: BotTest.StepResult, _ call: APICall) {
        let code = BotTestCode()
        let command = Command.botTest(
            .begin(project.id, by: call.caller.agent, linkHash: code.linkHash, result))
        // Not `call.submit`: a repetition under an idempotency key would have another code.
        context.commit(command.given(by: call.caller.token), call.exchange) { outcome in
            if case .refused(let refusal) = outcome { return call.respond(call.problem(refusal)) }
            guard case .done(let id) = outcome, let test = state.botTest(of: project.id),
                test.id == id
            else { return call.respond(Problem.unknownOutcome) }
            let url = StartLink.web(
                base: configuration.telegram.linkURL, bot: project.settings.botUsername,
                payload: code.text)
            call.respond(
                Started(test: BotTestView(test), url: test.step == nil ? nil : url.string),
                status: 201)
        }
    }
}
