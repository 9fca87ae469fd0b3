import Wire

/// Whether a project, link or agent is in use. Ordered from most to least available.
public enum Lifecycle: UInt8, Comparable, Sendable, CaseIterable {
    /// In use.
    case active = 0
    /// Out of use, and can be restored. For an agent this is the same as deactivated.
    case archived = 1
    /// A tombstone without secrets, which keeps the ID and the name for history.
    case deleted = 2

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .active: "active"
        case .archived: "archived"
        case .deleted: "deleted"
        }
    }

    /// Why something in this state cannot be used; nil if it is active.
    public var refusal: Refusal? { self == .active ? nil : .invalid(Text(word)) }

    /// The order of the cases.
    public static func < (a: Lifecycle, b: Lifecycle) -> Bool { a.rawValue < b.rawValue }
}

extension AuditLine.Act {
    /// The acts of `LifecycleCommand.setLifecycle`.
    package static let ofLifecycle: Set<Self> = [
        .archivedProject, .restoredProject, .deletedProject, .archivedLink, .restoredLink,
        .deletedLink, .archivedAgent, .restoredAgent, .deletedAgent,
    ]
}

extension Lifecycle: Coded {}
