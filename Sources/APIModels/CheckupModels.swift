import Routing

extension API {
    /// `GET /api/v1/projects/{id}/checkup`.
    package struct CheckupView: Encodable {
        var index: String
        var project: String
        var at: String
        var verdict: String
        /// The ten checks, always in the same order.
        var checks: [CheckView]
        /// What could not be delivered.
        var deliveries: CheckView
        /// Only in a project with a bot program.
        var botProgram: CheckView?
        /// Only in a project that serves Business accounts or client groups.
        var chats: CheckView?
        /// Whether the nodes' clocks and log time agree.
        var clocks: CheckView
        /// Absent if there are none.
        var recommendations: [Recommendation]?
    }
    /// A project setting that is worth turning on.
    struct Recommendation: Encodable {
        var setting: String
        var text: String

        static let reassignWhenAway = Recommendation(
            setting: "reassignWhenAway",
            text: "Customers keep waiting for an agent who is away or has locked their screen. "
                + "Turn on reassignWhenAway, so that their sessions move after goneSeconds.")
    }
    /// One check.
    struct CheckView: Encodable {
        var id: String
        var title: String
        var verdict: String
        var evidence: [Evidence]
        /// What to do, in sentences; null when there is nothing.
        @Null var fix: String?
        /// Present if registering this webhook URL again repairs a finding.
        var registerURL: String?
    }
    /// One thing that was found, and whom or what it is about.
    struct Evidence: Encodable {
        var verdict: String
        var text: String
        var agent: Named?
        var link: Named?
        var pool: Named?
        var chat: Named?
        var session: String?
        var code: String
        var values: FindingValues

        init(_ verdict: Checkup.Verdict, _ finding: CodedFinding, text: String = "") {
            self.verdict = verdict.word
            self.text = text
            code = finding.code
            values = finding.values
        }
    }
    /// The values in the text of a finding.
    struct FindingValues: Encodable {
        var count: Int?
        var limit: Int?
        var seconds: Int64?
        var at: String?
        var node: String?
        var project: String?
        var language: String?
        var username: String?
        var url: String?
        var expected: [String]?
        /// The kind of a failure, which determines the fix.
        var cause: String?
        /// As in a history item.
        var failureCause: String?
        /// The failure as Telegram or the node reported it.
        var reason: String?
    }
}

extension Checkup.Verdict {
    var word: String {
        switch self {
        case .ok: "ok"
        case .unknown: "unknown"
        case .warning: "warning"
        case .problem: "problem"
        }
    }
}

extension Checkup.Check {
    /// The API's name of the check, and its title for people.
    var words: (id: String, title: String) {
        switch self {
        case .botToken: ("botToken", "Bot token")
        case .webhook: ("webhook", "Webhook")
        case .links: ("links", "Magic links")
        case .roster: ("roster", "Members and pools")
        case .scope: ("scope", "Scope and languages")
        case .seats: ("seats", "Seats")
        case .stalePages: ("stalePages", "Console tabs")
        case .notifications: ("notifications", "Notifications")
        case .completed: ("completed", "Completed sessions")
        case .signIns: ("signIns", "Sign-ins")
        case .deliveries: ("deliveries", "Deliveries")
        case .botProgram: ("botProgram", "Bot program")
        case .chats: ("chats", "Accounts and groups")
        }
    }
}
