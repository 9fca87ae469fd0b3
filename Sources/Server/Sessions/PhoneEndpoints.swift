import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// The caller's availability on their phone, and the sessions that they must open there.
extension APIServer {
    private struct PhoneBody: Decodable {
        var seconds: Int64
    }

    func addPhoneRoutes(_ routes: inout Router) {
        api(.put, "/api/v1/me/phone-availability", &routes) { server, call throws(Problem) in
            try server.setPhoneAvailability(call)
        }
        api(.post, "/api/v1/sessions/*/opened", &routes) { server, call throws(Problem) in
            let session = try server.visibleSession(call)
            call.submit(.phone(.opened(session, by: call.caller.agent))) { _ in
                server.respondSession(session, call)
            }
        }
    }

    /// Nil unless one of the agent's projects allows the availability.
    func phoneStatus(of agent: AgentID) -> API.PhoneStatus? {
        state.longestPhonePeriod(of: agent).map {
            API.PhoneStatus(
                maxSeconds: $0 / 1000, hasDevice: state.hasPushDevice(agent),
                stoppedAt: state.phoneStoppedAt(of: agent)?.text)
        }
    }

    private func setPhoneAvailability(_ call: APICall) throws(Problem) {
        let seconds = try call.body(PhoneBody.self).seconds
        guard seconds >= 0 else { throw .invalidField("seconds", .range, "must not be negative.") }
        let agent = call.caller.agent
        call.submit(
            .phone(.setAvailable(agent, seconds: UInt32(clamping: seconds))),
            refused: { [self] in problem(ofPhone: $0, agent) },
            done: { [self] _ in respondMe(call) })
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
    }
}
