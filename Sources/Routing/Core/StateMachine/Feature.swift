/// The replicated state of an optional feature, and its answer to each event that can affect any
/// stored data. No requirement has a default, so that a feature cannot overlook one.
///
/// The answers are static, because they change the core's state too. Only code in the feature's
/// folder uses its part of `RoutingState.features`.
protocol Feature: Equatable, Sendable {
    static var commands: [any CommandFamily.Type] { get }
    static var tables: [RowTable: TableDefinition] { get }

    /// Whether it has data of a customer outside their sessions, which an erasure must accept.
    static func hasData(of chat: Chat, in state: RoutingState) -> Bool
    /// A customer's erasure begins. Their sessions follow one by one.
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState)
    /// A session is erased, and stays for reports. The caller stores it.
    static func erase(_ session: inout Session, in state: inout RoutingState)
    /// Retention deletes a completed session: the customer's last if `state.latest` names it.
    static func delete(_ session: Session, in state: inout RoutingState)
    /// The completed sessions that it will read without a command, which the leader does not
    /// evict. If one can come into use while its eviction is being committed, and the feature
    /// cannot do without it, add it to `sessionsNewlyInUse` too.
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID>
    /// A project is archived. Its open sessions are completed afterwards.
    static func archive(_ project: ProjectID, in state: inout RoutingState)
    /// An archived project is deleted.
    static func delete(_ project: ProjectID, in state: inout RoutingState)
    /// A backup is restored, and up to `lost` milliseconds of later history are gone.
    static func restoreBackup(lost: Int64, in state: inout RoutingState)
    /// An operator set log time back, so stored times may lie in the future.
    static func resetTime(in state: inout RoutingState)
    /// The cluster key is rotated. The secret may be another feature's.
    static func reseal(_ secret: Resealing, in state: inout RoutingState)
    /// Traps if its state is inconsistent. For tests.
    static func checkInvariants(of state: RoutingState)
}
