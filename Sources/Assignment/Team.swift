import RoutingModel
import Wire

/// A project's members with their seats, scope, tags and pools.
///
/// These do not depend on the session or the time, so they are computed when the project or an
/// account changes, and not for each decision.
public struct Team: Equatable, Sendable {
    /// One entry of the member list.
    public struct Member: Equatable, Sendable {
        package let agent: AgentID
        /// Where the caller keeps the agent's state. The router does not use it.
        package let agentIndex: Int
        package let weight: UInt32
        fileprivate let hasReplyPermission: Bool
        fileprivate let isInScope: Bool
        /// The reasons against the member that apply to every session.
        package fileprivate(set) var rules: Reasons = []
        /// One bit for each of the team's tags.
        package let tags: UInt64
        /// One bit for the whole project, and one for each pool that has the member.
        package fileprivate(set) var pools = Team.wholeProject

        /// Whether the account is active and has the `reply` permission.
        package var mayReply: Bool { rules.isDisjoint(with: [.deactivated, .cannotReply]) }
    }

    /// The pool mask of a session without a pool. Every member has this bit.
    package static let wholeProject: UInt64 = 1

    /// In the order of the member list, which is the order of round robin.
    package private(set) var members: [Member] = []
    /// Each member's index in `members`.
    package private(set) var positions: [AgentID: Int] = [:]
    /// In order of creation. After a change, call `setMembers`.
    package var pools: [Pool] = []
    /// Every tag that a member has, ascending. A tag's index is its bit in a mask.
    private(set) var tags: [Text] = []
    private var tagBits: [Text: UInt64] = [:]
    package private(set) var hasLanguages = false

    package init() {}

    /// Replaces the member list. Call `updateRules` afterwards.
    package mutating func setMembers(_ list: [RoutingModel.Member], agentIndexes: [AgentID: Int]) {
        tags = Set(list.flatMap(\.tags)).sorted()
        tagBits = Dictionary(uniqueKeysWithValues: tags.enumerated().map { ($1, 1 << $0) })
        hasLanguages = tags.contains { $0.utf8.starts(with: Text.languagePrefix.utf8) }
        positions = Dictionary(zip(list.lazy.map(\.agent), list.indices)) { first, _ in first }
        members = list.map {
            Member(
                agent: $0.agent, agentIndex: agentIndexes[$0.agent]!, weight: $0.weight,
                hasReplyPermission: $0.permissions.contains(.reply), isInScope: $0.isInScope,
                tags: tagMask($0.tags))
        }
        for (index, pool) in pools.enumerated() {
            let (wanted, bit) = (tagMask(pool.settings.only.tags), Self.poolBit(index))
            for position in members.indices where members[position].tags & wanted != 0 {
                members[position].pools |= bit
            }
            for agent in pool.settings.only.agents {
                if let position = positions[agent] { members[position].pools |= bit }
            }
        }
    }

    /// Applies the scope and the seats, and finds the pools that are staffed.
    ///
    /// The first active members with the `reply` permission have the seats, whatever the scope.
    package mutating func updateRules(scope: Scope, seats: UInt32?, isActive: (Member) -> Bool) {
        var seatsLeft = seats.map(Int.init) ?? .max
        var staffed: UInt64 = 0
        for position in members.indices {
            var member = members[position]
            member.rules = isActive(member) ? [] : .deactivated
            if !member.hasReplyPermission { member.rules.insert(.cannotReply) }
            if scope == .specifiedAgents, !member.isInScope { member.rules.insert(.notInScope) }
            if member.mayReply {
                if seatsLeft > 0 { seatsLeft -= 1 } else { member.rules.insert(.overSeat) }
                staffed |= member.pools
            }
            members[position] = member
        }
        for index in pools.indices { pools[index].isManned = staffed & Self.poolBit(index) != 0 }
    }

    package func member(_ agent: AgentID) -> Member? { positions[agent].map { members[$0] } }

    // MARK: Pools

    package func poolIndex(_ id: PoolID) -> Int? { pools.firstIndex { $0.id == id } }

    /// The pool that restricts a session. A deleted or unstaffed pool restricts nothing.
    package func activePool(_ id: PoolID?) -> Pool? { activePoolIndex(id).map { pools[$0] } }

    /// The bit in `Member.pools` that a member needs for the sessions of a pool.
    package func poolMask(_ id: PoolID?) -> UInt64 {
        activePoolIndex(id).map(Self.poolBit) ?? Self.wholeProject
    }

    /// The members of a pool, whether or not they can reply.
    package func members(of id: PoolID) -> [Member] {
        guard let index = poolIndex(id) else { return [] }
        return members.filter { $0.pools & Self.poolBit(index) != 0 }
    }

    private func activePoolIndex(_ id: PoolID?) -> Int? {
        guard let id, let index = poolIndex(id), pools[index].isManned else { return nil }
        return index
    }

    private static func poolBit(_ index: Int) -> UInt64 { 2 << UInt64(index) }

    // MARK: Tags

    /// The bits of those tags that a member has.
    package func tagMask(_ wanted: [Text]) -> UInt64 {
        wanted.reduce(0) { $0 | (tagBits[$1] ?? 0) }
    }

    /// The bit of a language's tag, and the bits of all tags with its primary language.
    package func languageMasks(_ language: Text) -> (exact: UInt64, related: UInt64) {
        var (exact, related): (UInt64, UInt64) = (0, 0)
        guard hasLanguages, !language.isEmpty else { return (exact, related) }
        let prefix = Text.languagePrefix.utf8
        for (bit, tag) in tags.enumerated() where tag.utf8.starts(with: prefix) {
            let spoken = Text(Array(tag.utf8.dropFirst(prefix.count)))
            if spoken == language { exact = 1 << UInt64(bit) }
            if spoken.primarySubtag == language.primarySubtag { related |= 1 << UInt64(bit) }
        }
        return (exact, related)
    }
}
