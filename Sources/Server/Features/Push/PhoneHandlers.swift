import APIModels
import HTTP
import Routing

/// The caller's availability on their phone, and the sessions that they must open there.
struct PhoneHandlers: Handlers {
    let context: APIContext
    let account: OwnAccountHandlers

    private struct PhoneBody: Decodable {
        var seconds: Int64
    }

    func addRoutes(to routes: Routes) {
        routes.api(.put, "/me/phone-availability", scope: .sessions, setPhoneAvailability)
        routes.api(.post, "/sessions/*/opened", scope: .sessions, hasBody: false) {
            call throws(Problem) in
            let session = try call.changeableSession()
            call.submit(.phone(.opened(session, by: call.caller.agent)), changing: session)
        }
    }

    private func setPhoneAvailability(_ call: APICall) throws(Problem) {
        let seconds = try call.body(PhoneBody.self).seconds
        guard seconds >= 0 else { throw .invalidField("seconds", .range, "must not be negative.") }
        let agent = call.caller.agent
        call.submit(
            .phone(.setAvailable(agent, seconds: UInt32(clamping: seconds))),
            refused: { problem(ofPhone: $0, agent) },
            done: { _ in account.respondMe(call) })
    }

    private func problem(ofPhone refusal: Refusal, _ agent: AgentID) -> Problem? {
        guard case .invalid(let reason) = refusal else { return nil }
        if reason == PhoneCommand.noDevice {
            return .invalid(
                "None of your devices receives push notifications.", .state,
                hint: "Turn on push notifications on your phone, under Account.")
        }
        if reason == PhoneCommand.tooLong, let longest = state.longestPhonePeriod(of: agent) {
            return .invalidField("seconds", .range, "must be at most \(longest / 1000).")
        }
        return .invalid(
            "None of the projects in which you can reply assigns sessions to phones.", .state,
            hint: "Ask a manager to set pushNotifications and phoneAvailabilitySeconds.")
    }
}

extension API {
    /// `phone` in `GET /api/v1/me/status`.
    struct PhoneStatus: Encodable {
        var maxSeconds: Int64
        var hasDevice: Bool
        var stoppedAt: String?

        /// Nil unless one of the agent's projects allows the availability.
        init?(of agent: AgentID, in state: RoutingState) {
            guard let longest = state.longestPhonePeriod(of: agent) else { return nil }
            maxSeconds = longest / 1000
            hasDevice = state.hasPushDevice(agent)
            stoppedAt = state.phoneStoppedAt(of: agent)?.text
        }
    }
}
