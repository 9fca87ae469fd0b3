import HTTP
import NodeRuntime
import Replica
import Routing
import Transport
import Wire

/// Keeps the messages that a bot program must not see out of the results of its calls.
extension BotAPIHandler {
    /// How long a result waits for the cluster. Calls must also pass without a quorum.
    private static let disclosureTimeout: Duration = .seconds(1)
    private static let maxResultDepth = 256

    /// Responds with what the program may see of Telegram's response to a call for `customer`.
    func disclose(
        _ response: HTTPResponse, to method: ProgramMethod, for customer: TelegramID?,
        in project: ProjectID,
        respond: @escaping (HTTPResponse) -> Void
    ) {
        let visible = { [self] (whole: JSONValue) -> JSONValue in
            method.keepsContent
                ? state.disclosed(edit: whole, toProgramOf: project)
                : state.disclosed(whole, toProgramOf: project)
        }
        // A body that is not JSON is a proxy's error page.
        guard method.keepsContent || RoutingState.mayCopyMessage(response.body),
            let whole = try? JSONValue.parse(response.body, depthLimit: Self.maxResultDepth),
            visible(whole) != whole
        else { return respond(response) }
        var isAnswered = false
        let finish = {
            guard !isAnswered else { return }
            isAnswered = true
            var shown = response
            shown.body = visible(whole).serialized()
            respond(shown)
        }
        guard let customer else { return finish() }
        _ = loop.schedule(after: Self.disclosureTimeout) { finish() }
        // The program may know the message after all: this node can lag, the record of the call
        // that sent it can be uncommitted, or the session evicted. After a failure it stays hidden.
        withLatestSession(of: customer, in: project) { [self] in
            guard visible(whole) != whole else { return finish() }
            node.submit(.advance) { [self] _ in
                withLatestSession(of: customer, in: project, finish)
            }
        }
    }

    private func withLatestSession(
        of customer: TelegramID, in project: ProjectID, _ proceed: @escaping () -> Void
    ) {
        let loan = node.makeLoan()
        loan.borrow { [self] in
            state.latestSession(project: project, user: customer).map { [$0] } ?? []
        } completion: { _ in
            withExtendedLifetime(loan) { proceed() }
        }
    }
}
