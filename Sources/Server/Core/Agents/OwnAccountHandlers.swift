import APIModels
import NodeRuntime
import Routing
import Wire

/// The caller's own account, routing status and console preferences.
struct OwnAccountHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/me", scope: .read, respondMe)
        routes.api(.put, "/me/presence", scope: .sessions) { call throws(Problem) in
            let body = try call.body(API.Presence.self)
            call.submit(.setAway(call.caller.agent, body.away)) { _ in respondMe(call) }
        }
        routes.api(.get, "/me/status", scope: .read, respondOwnStatus)
        routes.api(.put, "/me/preferences", scope: .sessions, setPreferences)
    }

    func respondMe(_ call: APICall) {
        guard
            var me = state.me(
                call.caller.agent, node: "\(configuration.node)",
                nodes: [configuration.publicListener.baseURL] + node.peerURLs,
                index: "\(appliedIndex)", at: logTime)
        else { return call.respond(Problem.notSignedIn) }
        me.hasLocalFiles = configuration.telegram.filesDirectory != nil
        me.isRehearsal = loop.isIsolated ? true : nil
        me.manual = context.manual.isAvailable ? ManualSite.path : nil
        me.preferences = preferences(of: call.caller)
        me.maxCannedReplies = PersonalReply.maxCount
        let agent = call.caller.agent
        let projects = state.projects(seenBy: agent).compactMap(state.project)
        call.respond(me, filling: "projects", with: projects) {
            state.view($0, for: agent, at: logTime)
        }
    }

    /// The caller's preferences; nil for an API token.
    private func preferences(of caller: Caller) -> [String: String]? {
        guard caller.scopes == nil else { return nil }
        let pairs = state.preferences(of: caller.agent).map { ($0.name.string, $0.value.string) }
        return Dictionary(pairs) { first, _ in first }
    }

    private func setPreferences(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let given = try call.body(API.Preferences.self).preferences
        let changes = given.prefix(AccountPreference.maxCount).map {
            AccountPreference(name: Text($0.key), value: Text($0.value))
        }
        let invalid = Problem.invalidField(
            "preferences", .count,
            "is over its limits: an account has at most "
                + "\(AccountPreference.maxCount) preferences, with names of 1 to "
                + "\(AccountPreference.maxBytes) bytes and values of at most that length.")
        guard changes.count == given.count, changes.allSatisfy(\.isValid) else { throw invalid }
        call.submit(
            .preferences(.setPreferences(call.caller.agent, changes.sorted { $0.name < $1.name })),
            refused: { _ in invalid },
            done: { _ in
                call.respond(API.Preferences(preferences: preferences(of: call.caller) ?? [:]))
            })
    }

    private func respondOwnStatus(_ call: APICall) throws(Problem) {
        let id = call.caller.agent
        guard let agent = state.agent(id) else { throw .notSignedIn }
        let status = API.OwnStatus(
            open: state.load(of: id), openLimit: agent.openLimit,
            phone: API.PhoneStatus(of: id, in: state))
        let projects = state.memberships(of: id).filter {
            !state.permissions(of: id, in: $0).isEmpty
                && state.lifecycle(of: .project($0)) == .active
        }
        call.respond(status, filling: "projects", with: projects) {
            API.OwnStatus.InProject(
                $0, state.availability(of: id, in: $0, at: logTime),
                hoursKnownUntil: state.openTimes(of: $0)?.end,
                phoneUntil: state.phoneUntil(of: id, in: $0, at: logTime))
        }
    }
}

extension API {
    /// The request and the response of `PUT /api/v1/me/preferences`.
    struct Preferences: Codable {
        var preferences: [String: String]
    }

    /// `GET /api/v1/me/status`.
    struct OwnStatus: Encodable {
        var open: Int
        var openLimit: UInt32
        /// Absent unless a project lets the caller be available on their phone.
        var phone: PhoneStatus?
        var projects: [InProject] = []

        struct InProject: Encodable {
            var id: String
            var reasons: [String]
            var assignsOffline = false
            var open: UInt32?
            var openLimit: UInt32?
            var rateLimitedUntil: String?
            var opensAt: String?
            var phoneUntil: String?

            /// `availability` is nil if the agent left the project during a long response.
            init(
                _ project: ProjectID, _ availability: Availability?, hoursKnownUntil: LogTime?,
                phoneUntil: LogTime?
            ) {
                id = "\(project)"
                self.phoneUntil = phoneUntil?.text
                let codes = availability?.candidate.reasons ?? .cannotReply
                reasons = codes.views.map(\.code)
                guard let availability else { return }
                if availability.isClaimOnly { reasons.append("claimOnly") }
                if availability.heldUntil != nil { reasons.append("outsideHours") }
                assignsOffline = availability.assignsOffline
                if availability.heldUntil != hoursKnownUntil {
                    opensAt = availability.heldUntil?.text
                }
                rateLimitedUntil = availability.candidate.rateLimitedUntil?.text
                if codes.contains(.atCapacity) {
                    open = availability.candidate.open
                    openLimit = availability.candidate.openLimit
                }
            }
        }
    }
}
