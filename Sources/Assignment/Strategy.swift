import RoutingModel

/// How the router picks one of several equally suitable agents.
package enum Strategy: CaseIterable, Sendable {
    /// The next agent in the member list after the one who was picked last.
    case roundRobin
    /// The agent with the fewest open sessions, then the longest time without an assignment.
    case leastLoaded
    /// A draw that has the same result on every node.
    case random
    /// The agent who is furthest behind their `FairShare`.
    case fairShare

    init(_ mode: Mode, _ balance: Balance) {
        switch (mode, balance) {
        case (.roundRobin, _), (.onlineFirst, .roundRobin): self = .roundRobin
        case (.onlineFirst, .leastLoaded): self = .leastLoaded
        case (.onlineFirst, .random): self = .random
        case (.fairShare, _): self = .fairShare
        }
    }

    /// Picks one of the `positions` in the member list, which ascend and must not be empty. `last`
    /// is the position of the agent who was picked last.
    func pick(
        among positions: [Int], after last: Int?, _ router: Router,
        for request: AssignmentRequest
    ) -> Int {
        switch self {
        case .roundRobin: positions.first { $0 > last ?? -1 } ?? positions[0]
        case .leastLoaded: positions.min(by: router.isLessLoaded)!
        case .fairShare: positions.min(by: router.fairShare!.order(in: router.team))!
        case .random: positions[Int(Self.draw(for: request) % UInt64(positions.count))]
        }
    }

    /// The positions in the order in which they are next, given the one that `pick` returned. A
    /// draw has no order.
    package func order(of positions: [Int], from first: Int, _ router: Router) -> [Int] {
        switch self {
        case .roundRobin: positions.filter { $0 >= first } + positions.filter { $0 < first }
        case .leastLoaded: positions.sorted(by: router.isLessLoaded)
        case .fairShare: positions.sorted(by: router.fairShare!.order(in: router.team))
        case .random: []
        }
    }

    /// Hashes the log index and the session with the finaliser of SplitMix64.
    private static func draw(for request: AssignmentRequest) -> UInt64 {
        var x =
            UInt64(bitPattern: request.moment.index)
            &+ UInt64(bitPattern: request.session.rawValue) << 32
        x &+= 0x9e37_79b9_7f4a_7c15
        x = (x ^ (x >> 30)) &* 0xbf58_476d_1ce4_e5b9
        x = (x ^ (x >> 27)) &* 0x94d0_49bb_1331_11eb
        return x ^ (x >> 31)
    }
}

extension Router {
    fileprivate func isLessLoaded(_ a: Int, _ b: Int) -> Bool {
        (statuses[a].open, statuses[a].lastAssignment)
            < (statuses[b].open, statuses[b].lastAssignment)
    }
}
