import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Storage
import Transport
import Wire

/// Who takes part, as this node's shell sees it.
extension Node {
    /// The exit code of a node that was removed from its cluster: of sysexits.h, no permission.
    static let removedCode: Int32 = 77
    /// How long a change of members or a hand-over may take.
    static let operatorPatience: Duration = .seconds(10)

    /// The newest configuration in the log changed, or is told for the first time.
    func follow(_ members: Configuration) {
        isListedAsVoter = members.voters.contains(configuration.node)
        delegate.membersChanged(count: members.members.count)
        if !members.voters.isEmpty {
            log.info(
                "members",
                [
                    "voters": .text(members.voters.map { "\($0)" }.joined(separator: " ")),
                    "learners": .text(members.learners.map { "\($0)" }.joined(separator: " ")),
                ])
        }
        if replica.raft.missingFounders?.isEmpty == false, !configuration.allowsMissingFounders {
            log.info("no data yet; waiting for an existing cluster, or for every founder", [:])
        }
        if configuration.join.isEmpty,
            2 * max(1, configuration.members.count) < members.voters.count
        {
            log.warning(
                "the founders are a minority of the cluster, and could start a second one with "
                    + "empty disks; replace the `members` setting with `join`", [:])
        }
        if members.members.count > 1, configuration.peerListen == nil {
            log.error(
                "other nodes cannot reach this node; configure `peer` and restart",
                ["members": .count(members.members.count)])
        }
        peers.follow(plan(for: members))
        // A new voter with a fault must not count as ready until the next check.
        if isListedAsVoter { after(.zero) { [unowned self] in health.judge() } }
    }

    /// Adds an applied change to the audit log. Every remaining voter proposes the line, so that it
    /// is written even if the leader dies or has removed itself.
    func auditMembers(from old: Configuration, to new: Configuration, at index: LogIndex) {
        let all = old.members + new.members
        guard isLevelServed, old.voters.contains(configuration.node),
            new.contains(configuration.node),
            let id = all.first(where: { old.role(of: $0) != new.role(of: $0) })
                ?? all.first(where: {
                    new.hasUpdatedAddress($0) && old.address(of: $0) != new.address(of: $0)
                })
        else { return }
        let line = SecurityCommand.recordMember(
            id.rawValue, index: Int64(index.rawValue), before: old.auditText(of: id),
            after: new.auditText(of: id))
        after(.zero) { [unowned self] in submitUntilApplied(.security(line)) {} }
    }

    /// With whom this node keeps connections when these are the members.
    func plan(for members: Configuration) -> PeerPlan {
        PeerPlan(of: configuration.node, in: members, overrides: host.peerOverrides)
    }

    /// Whether to accept a node that is not in this node's membership. Without a leader or with a
    /// new disk, the membership may be out of date, and the stranger may be the only possible
    /// leader. Otherwise it can only be misconfigured or left over from before a restore.
    func admitsStranger(_ peer: NodeID) -> Bool {
        role.leader == nil || role.leader == peer || isDirectoryPending
    }

    /// This node is no member any more: by its own log, or because a member says so.
    func wasRemoved(says peer: NodeID?) {
        guard !isStopping else { return }
        log.error(
            "node was removed from the cluster; shutting down. Its ID cannot be reused: to add "
                + "this machine again, empty the data directory and join with a new ID",
            [
                "toldBy": .text(peer.map { "node \($0)" } ?? "the log"),
                "clicksNotPassedOn": .number(Int64(stores.spool.count)),
            ])
        stop(code: Node.removedCode)
    }

    /// The cluster is at a feature level that this release does not know.
    func isOutdated(_ reason: String) {
        guard !isStopping else { return }
        log.error("release is too old for the cluster", ["reason": .text(reason)])
        stop(code: Roundhouse.outdatedCode)
    }

    /// What a node that asks is told of the members; nil while this node knows of none.
    var introduction: [UInt8]? {
        let members = replica.raft.configuration
        return members.voters.isEmpty ? nil : members.encoded
    }
}

extension Configuration {
    fileprivate func role(of id: NodeID) -> String? {
        voters.contains(id) ? "voter" : contains(id) ? "learner" : nil
    }

    /// A node's role and address for the audit log; empty if it is no member.
    func auditText(of id: NodeID) -> Text {
        let place = address(of: id).map { Text($0).string }
        return Text([role(of: id), place].compactMap { $0 }.joined(separator: " "))
    }
}

protocol JoiningContext: JobContext {
    var peers: PeerLinks { get }
    /// Whether the newest configuration in the log lists this node.
    var isMember: Bool { get }
    var isRehearsal: Bool { get }
    func plan(for members: Configuration) -> PeerPlan
}

/// Finds the members for a node that can't know them: one that joins, or that was away until all
/// it knew had moved. Asks the addresses of `join` as long as nobody can be reached or its own log
/// does not list it. Loop's thread only.
final class Joining: Job {
    /// Between two rounds of asking.
    static let pause: Duration = .seconds(1)

    private unowned let node: any JoiningContext
    private var said: [HostPort: String] = [:]

    init(node: any JoiningContext) { self.node = node }

    /// Asks from now on whenever it is needed.
    func start() {
        guard !node.configuration.join.isEmpty else { return }
        ask()
        node.every(Joining.pause) { [self] in ask() }
    }

    private var isNeeded: Bool {
        // A rehearsal's `join` setting may be that of the production node that it copies.
        (node.peers.reachable.isEmpty && !node.isRehearsal) || !node.isMember
    }

    private func ask() {
        guard isNeeded else { return }
        for address in node.configuration.join {
            node.peers.askIntroduction(at: address) { [weak self] result in
                self?.heard(result, from: address)
            }
        }
    }

    private func heard(
        _ result: Result<(node: NodeID, news: [UInt8]), PeerLinks.Failure>,
        from address: HostPort
    ) {
        guard !node.isStopping, isNeeded else { return }
        let own = node.configuration.node
        func say(_ text: String) { report(text, from: address) }
        switch result {
        case .failure(let failure): say("\(address): \(failure)")
        case .success(let answer):
            guard let members = Configuration(encoded: answer.news) else {
                return say("cannot decode the response from \(address)")
            }
            guard members.contains(own) else {
                return say(
                    "node \(own) is not a member yet; run `roundhouse members add \(own) ADDRESS` "
                        + "on an existing member")
            }
            say("received the member list from node \(answer.node)")
            node.peers.follow(node.plan(for: members))
        }
    }

    /// Says how joining stands, once for each address until it changes.
    private func report(_ text: String, from address: HostPort) {
        guard said.updateValue(text, forKey: address) != text else { return }
        node.log.info("joining", ["state": .text(text)])
    }
}
