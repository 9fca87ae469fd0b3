/// Whether a node, or any node of a cluster, has a recent scheduled backup.
package struct BackupHealth: Equatable, Sendable {
    /// From best to worst. Peers exchange the numbers, and the API shows the names.
    package enum State: UInt8, Sendable {
        case recent = 0
        /// The node has just started, and has yet to finish its first backup.
        case pending = 1
        /// The node is unreachable, or its release does not report backups.
        case unknown = 2
        case overdue = 3
        case unscheduled = 4
    }

    /// The `backup` object of `/status` and of the cluster overview.
    package struct View: Codable {
        /// A string, so that `roundhouse status` can read a later release's states.
        var state: String
        var newestAt: String?
        /// Since when no node copies backups off-site, if one did before.
        package var offSiteStoppedAt: String?
    }

    /// How long a backup and its command may take once they are due.
    private static let graceSeconds: Int64 = 2 * 3_600

    package let state: State
    /// When the newest successful backup was begun, in seconds since 1970.
    package let newest: Int64?

    package init(_ state: State, newest: Int64? = nil) {
        self.state = state
        self.newest = newest
    }

    /// A node with a schedule. `due` is the time for the backup after `newest`, or the node's start
    /// if it has none.
    package init(newest: Int64?, due: Int64, hasFailed: Bool, now: Int64) {
        if now > due + Self.graceSeconds || (newest == nil && hasFailed) {
            self.init(.overdue, newest: newest)
        } else {
            self.init(newest == nil ? .pending : .recent, newest: newest)
        }
    }

    /// A cluster has the state of its best member, because one backup restores it.
    package init(members: [BackupHealth]) {
        self.init(
            members.map(\.state).min { $0.rawValue < $1.rawValue } ?? .unknown,
            newest: members.compactMap(\.newest).max())
    }

    package var view: View {
        View(state: "\(state)", newestAt: newest.map { RFC3339.text(milliseconds: $0 &* 1000) })
    }

    /// The line of `roundhouse status` if no node knows of one that copies off-site.
    package static func offSiteWarning(for views: [View]) -> String? {
        let times = views.compactMap(\.offSiteStoppedAt)
        guard times.count == views.count, let time = times.max() else { return nil }
        return "no node has copied backups off-site since \(time); start the nodes that did, or "
            + "search their logs for `command failed`"
    }

    /// The line of `roundhouse status` for the nodes' views of their cluster; nil if all is well.
    package static func warning(for views: [View]) -> String? {
        func reports(_ state: State) -> Bool { views.contains { $0.state == "\(state)" } }
        if reports(.recent) || reports(.pending) { return nil }
        let newest = views.compactMap(\.newestAt).max().map { "the newest is from \($0)" }
        if reports(.overdue) {
            return "no node has a recent backup: \(newest ?? "none has succeeded"); search the "
                + "nodes' logs for `backup`"
        }
        if reports(.unscheduled) {
            return "no node has a recent backup: none is scheduled; remove backup.enabled from a "
                + "node's configuration"
        }
        guard reports(.unknown) else { return nil }
        return "no node reports a recent backup; one that is down may have one"
    }
}
