import APIModels
import Routing
import Storage

/// `GET /api/v1/sessions/{id}/customer`: the UTM values of a session and the customer's earlier
/// sessions. The rest of the click, such as its IP address, is only for managers.
extension CustomerHandlers {
    private struct CustomerContext: Encodable {
        @Null var utm: API.ClickView.UTM?
        var earlier: [API.EarlierSession]
        var hasMore: Bool
    }

    private static let maxEarlierSessions = 20

    func showCustomerContext(_ call: APICall) throws(Problem) {
        let id = try call.visibleSession()
        call.borrow {
            state.firstUnread(from: id, limit: Self.maxEarlierSessions + 1).map { [$0] } ?? []
        } then: {
            readClick(of: id, call)
        }
    }

    private func readClick(of id: SessionID, _ call: APICall) {
        // The click behind a shared or foreign token is somebody else's.
        guard let touch = state.session(id)?.touches.last, touch.via == .own else {
            return respondContext(id, click: nil, call)
        }
        let key = touch.key
        call.read { reader throws(StorageError) in
            try reader.row(
                .click, major: Int64(bitPattern: key.epoch), minor: Int64(bitPattern: key.sequence))
        } completion: { row in
            // The row's checksum held, so an undecodable click is from a newer release.
            respondContext(id, click: row.flatMap { try? Click(value: $0) }, call)
        }
    }

    private func respondContext(_ id: SessionID, click: Click?, _ call: APICall) {
        guard let session = state.session(id), state.canSee(call.caller.agent, id) else {
            return call.respond(Problem.notFound)
        }
        let (earlier, hasMore) = state.earlierSessions(
            than: session, for: call.caller.agent, limit: Self.maxEarlierSessions)
        call.respond(
            CustomerContext(
                utm: click.map { API.ClickView($0).utm }, earlier: earlier, hasMore: hasMore))
    }
}
