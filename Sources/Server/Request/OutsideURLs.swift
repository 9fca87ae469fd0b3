import APIModels
import Base
import NodeRuntime
import Routing

extension Caller {
    /// Whether URLs that can hold a secret are shown whole. A token needs `manage` for that.
    var seesURLSecrets: Bool { scopes?.contains(.manage) ?? true }
}

extension APIContext {
    /// Refuses a private address in the field `url`. `subject` begins the problem's detail.
    func checkIsPublic(_ url: HookURL, for subject: String, field: String = "url") throws(Problem) {
        guard url.isPrivate, !configuration.hooks.allowsPrivate else { return }
        throw .privateAddress(subject, setting: "hooks.allowPrivate", field: field)
    }
}

extension Problem {
    static func privateAddress(_ subject: String, setting: String, field: String) -> Problem {
        Problem(
            422, "private_address", "Private address not allowed",
            detail: "\(subject) to loopback or private network addresses.",
            hint: "Use a public address, or ask an operator to set \(setting).",
            rule: .reference, field: field)
    }
}
