/// The state of one node's log archive, as `/status` names it.
package enum ArchiveHealth: String, Sendable {
    case current, behind, gap, withheld

    /// What `roundhouse status` says about it; nil if all is well.
    package var warning: String? {
        switch self {
        case .current: nil
        case .behind:
            "the log archive or its off-site copy is behind; search the node's log for `failed`"
        case .gap: "the log archive had a gap in the last hour; search the node's log for `gap`"
        case .withheld:
            "nothing is copied off-site until the cluster has a project; if it has lost its "
                + "data, restore it instead of creating one"
        }
    }
}
