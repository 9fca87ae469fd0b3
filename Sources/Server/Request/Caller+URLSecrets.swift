import NodeRuntime
import Routing

extension Caller {
    /// Whether URLs that can hold a secret are shown whole. A token needs `manage` for that.
    var seesURLSecrets: Bool { scopes?.contains(.manage) ?? true }
}
