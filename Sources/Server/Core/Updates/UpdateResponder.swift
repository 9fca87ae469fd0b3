import Base
import Bots
import HTTP
import NodeRuntime
import Routing
import Telegram
import Transport
import Wire

/// Counts and logs an update's outcome, tells its source, and answers a button's press.
struct UpdateResponder {
    private let node: NodeHandle
    let loop: EventLoop
    private let log: Log
    private let answers: CallbackAnswers

    init(node: NodeHandle, services: NodeServices) {
        (self.node, loop, log, answers) = (
            node, services.loop, services.log, services.callbackAnswers
        )
    }

    func respond(_ incoming: IncomingUpdate, _ outcome: UpdateOutcome) {
        switch outcome {
        case .accepted(let result):
            node.metrics.count(.updatesAccepted)
            if incoming.isTruncated {
                node.metrics.count(.updatesTruncated)
                warn("update truncated: a field is longer than Telegram allows", incoming)
            }
            switch incoming.followUp {
            case .countUnsupported(let kind): node.metrics.unsupported.count(kind)
            case .answerPress(let query):
                return answer(query, PressResult(rawValue: result), incoming)
            case nil: break
            }
        case .duplicate:
            node.metrics.count(.updatesDuplicate)
            // The node that committed the press may have died before it answered.
            if case .answerPress(let query) = incoming.followUp,
                ButtonPress(data: query.data) != nil
            {
                return answer(query, .repeated, incoming)
            }
        case .parked: warn("update parked until its session is repaired", incoming)
        case .rejected(let why): warn("update rejected", incoming, reason: why)
        case .tooLarge:
            node.metrics.count(.updatesTooLarge)
            warn(
                "update rejected", incoming, reason: "the update exceeds the maximum log entry size"
            )
        case .refused: node.metrics.count(.updatesRefused)
        case .ignored, .postponed, .archiving, .archived, .wrongMethod, .unknownProject,
            .wrongSecret,
            .malformed:
            break
        }
        finish(incoming.source, outcome)
    }

    func finish(_ source: UpdateSource, _ outcome: UpdateOutcome) {
        send(outcome.response, to: source)
    }

    private func send(_ response: HTTPResponse, to source: UpdateSource) {
        switch source {
        case .webhook(let answering, let started):
            node.metrics.countWebhook(
                status: response.status, seconds: Double(loop.now - started) / 1e9)
            answering.respond(response)
        case .polling(let completion), .parked(let completion): completion(response.status == 200)
        }
    }

    /// A webhook's response can carry the answer, which saves a call.
    private func answer(_ query: CallbackQuery, _ result: PressResult?, _ incoming: IncomingUpdate)
    {
        let count: (Bool) -> Void = { [node] isTaken in
            node.metrics.count(isTaken ? .callbacksAnswered : .callbacksUnanswered)
        }
        let notice = notice(for: query, result, in: incoming.project)
        let token = node.secrets.botToken(of: node.state.project(incoming.project))
        if case .webhook = incoming.source, let token {
            return answers.answer(
                query.id, notice: notice, token: token, respond: { send($0, to: incoming.source) },
                completion: count)
        }
        finish(incoming.source, .ignored)
        guard let token else { return count(false) }
        answers.answer(query.id, notice: notice, token: token, completion: count)
    }

    private func notice(for query: CallbackQuery, _ result: PressResult?, in project: ProjectID)
        -> Text?
    {
        guard let press = ButtonPress(data: query.data) else { return nil }
        guard result == .outdated else {
            // A broadcast's button may send the customer nothing else until an agent answers.
            return press.feature == .broadcast ? "✓" : nil
        }
        let session = node.state.latestSession(project: project, user: TelegramID(query.from.id))
        let language = session.flatMap(node.state.session)?.spokenLanguage
        return Localized.outdatedButton.text(for: language ?? query.from.languageCode)
    }

    private func warn(_ message: String, _ incoming: IncomingUpdate, reason: String? = nil) {
        let (project, id) = (incoming.project.rawValue, incoming.update.id)
        guard let reason else {
            return log.warning(message, ["project": .count(project), "update": .number(id)])
        }
        log.warning(
            message, ["project": .count(project), "update": .number(id), "reason": .text(reason)])
    }
}
