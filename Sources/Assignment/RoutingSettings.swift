import RoutingModel
import Wire

/// The settings of a project that the router reads for each decision. The `Team` applies the
/// others, which are seats, scope and pools.
public struct RoutingSettings {
    /// The version of the project's settings and members, which each decision records.
    package var version: UInt64
    package var mode: Mode
    package var balance: Balance
    package var assignOffline: AssignOffline
    package var claimOnly: Bool
    package var preferPreviousAgent: Bool
    package var dedicatedAgents: Bool
    package var seats: UInt32?
    /// Each agent's limit of open sessions in this project; 0 means no limit.
    package var openLimit: UInt32
    /// Whether the project is closed now, and holds its sessions until it opens.
    package var isHeld = false
    /// Whether a decision records the number of seats and the figures of a rate limit.
    package var recordsLimits: Bool
    /// Whether the project has a scope that does not apply to transfers to a pool.
    private(set) var transfersIgnoreScope: Bool

    /// The settings of an open project.
    @inline(__always) public init(_ project: borrowing Project, level: FeatureLevel) {
        version = project.rosterVersion
        (mode, balance) = (project.settings.mode, project.settings.balance)
        (assignOffline, claimOnly) = (project.assignOffline, project.settings.claimOnly)
        preferPreviousAgent = project.settings.preferPreviousAgent
        dedicatedAgents = project.settings.dedicatedAgents
        (seats, openLimit) = (project.settings.seats, project.settings.openLimit)
        recordsLimits = level.has(.decisionLimits)
        transfersIgnoreScope =
            project.settings.scope == .specifiedAgents && level.has(.poolTransferRules)
    }

    /// Whether the members of a session's pool can have it even if they are outside the scope.
    /// `pool` is its `Team.poolMask`.
    package func ignoresScope(pool: UInt64, isTransferred: Bool) -> Bool {
        isTransferred && transfersIgnoreScope && pool != Team.wholeProject
    }

    /// Offline agents take turns, whatever `balance` says.
    package func strategy(for group: AgentGroup) -> Strategy {
        Strategy(mode, group == .offline ? .roundRobin : balance)
    }
}

extension AssignOffline {
    /// Whether a session has waited long enough to go to an agent who is offline.
    func allows(waitingSince: LogTime, at time: LogTime) -> Bool {
        switch self {
        case .never: false
        case .after(let delay): waitingSince.adding(milliseconds: delay) <= time
        }
    }
}
