import Raft
import Replica

/// Data directories that are emptied, come back later, or are restored from an older copy.
extension SimulatedCluster {
    /// A disk that a node used before, or a copy of one.
    struct FormerDisk {
        var disk: SimulatedDisk
        var isCopy = false
        /// False once it is in use again, or if no peer could tell that it is out of date.
        var mayReturn = true
    }

    /// One node's disk is lost, copied, or swapped for an earlier one.
    func replaceSomeDisk() throws {
        var member = members[fate.pick(ids)]!
        let action = fate.number(0...9)
        // A snapshot on its way and a leader's disk are the hardest cases.
        if fate.happens(permille: 300), let other = transfers.first.flatMap({ members[$0.to] }) {
            member = other
        } else if fate.happens(permille: 300), let leader {
            member = leader
        }
        guard ids.contains(member.id) else { return }
        if action < 2 {
            var copy = member.disk
            copy.crash(lucky: { _ in 0 }, forgets: { _ in 0 })
            return member.formerDisks.append(FormerDisk(disk: copy, isCopy: true))
        }
        guard survivesLoss(of: member.id) else { return }
        if member.isRunning { try end(member, isPowerCut: fate.happens(permille: 500)) }
        let outgoing = FormerDisk(disk: member.disk, mayReturn: member.disk.hardState.term > .zero)
        let candidates = member.formerDisks.indices.filter {
            mayReturn(member.formerDisks[$0], to: member)
        }
        if action < 6, !candidates.isEmpty {
            let at = fate.pick(candidates)
            member.formerDisks[at].mayReturn = false
            member.disk = member.formerDisks[at].disk
            let isCopy = member.formerDisks[at].isCopy
            member.disk.outdatedDirectory =
                isCopy ? member.disk.directories?[member.id]?.directory : nil
            note { "node \(member.id) gets \(isCopy ? "an older copy" : "an earlier disk") back" }
        } else {
            // A directory that a first start took over is known to no quorum for certain.
            if isSelfAdmitted(member) {
                for at in member.formerDisks.indices { member.formerDisks[at].mayReturn = false }
            }
            member.disk = SimulatedDisk()
            member.disk.owed = oracle.commit
            note { "node \(member.id) loses its disk" }
        }
        member.formerDisks.append(outgoing)
        member.disksReplaced += 1
    }

    private func isSelfAdmitted(_ member: Member) -> Bool {
        member.disk.directories?.pending == nil
            && member.disk.directories?[member.id]?.position.term == .zero
    }

    /// A replaced directory may always return. A copy may if every peer can tell that it is older.
    private func mayReturn(_ former: FormerDisk, to member: Member) -> Bool {
        guard former.mayReturn else { return false }
        guard former.isCopy else { return !isSelfAdmitted(member) }
        // A sole voter is a quorum by itself, and asks no peer.
        guard let own = former.disk.directories?[member.id],
            (former.disk.configuration ?? founders).voters != [member.id]
        else { return false }
        return ids.allSatisfy { $0 == member.id || outdates(members[$0]!.disk.directories, own) }
    }

    /// Whether a record knows a later directory of a member, or a later state of this one.
    private func outdates(_ record: Directories?, _ own: Directories.Admission) -> Bool {
        guard let known = record?[own.node] else { return false }
        return known.directory == own.directory
            ? known.serial > own.serial : known.position >= own.position
    }

    /// Whether a node's disk was replaced and does not count yet, or will stop counting.
    private func isRecovering(_ id: NodeID) -> Bool {
        guard let member = members[id], member.disksReplaced > 0 else { return false }
        guard let record = member.disk.directories, record.pending == nil, let own = record[id]
        else { return true }
        return members.values.contains { other in
            let raft = other.process?.replica.raft
            return raft?.counts(id) == false
                || other.id != id && outdates(raft?.directories, own)
                || outdates(other.disk.directories, own)
                || other.formerDisks.contains { outdates($0.disk.directories, own) }
        }
    }

    /// Whether the other nodes keep a quorum without the disk of `lost`, in every membership that
    /// is in force somewhere, even if `removed` and the other requested removals take effect.
    func survivesLoss(of lost: NodeID?, removing removed: NodeID? = nil) -> Bool {
        let failed = members.keys.filter { $0 == lost || isRecovering($0) }
        guard !failed.isEmpty else { return true }
        // With all founders' disks gone, they cannot know that the cluster has run before.
        if founders.voters.count > 1, founders.voters.allSatisfy(failed.contains) { return false }
        let leaving = removals.filter { $0.until > now }.map(\.id) + [removed].compactMap(\.self)
        var memberships = [oracle.members(founders)]
        for id in ids {
            let member = members[id]!
            memberships += [member.process?.replica.raft.configuration, member.disk.configuration]
                .compactMap(\.self)
        }
        return memberships.allSatisfy { membership in
            let sound = membership.voters.filter {
                ids.contains($0) && !failed.contains($0) && !leaving.contains($0)
            }
            return membership.voters.isEmpty
                || sound.count > membership.members.filter(failed.contains).count
        }
    }

    /// Whether every node's directory counts at the leader, and every older copy was detected.
    var directoriesAreSettled: Bool {
        ids.allSatisfy { id in
            guard let raft = members[id]!.process?.replica.raft else { return false }
            let outdated = members[id]!.disk.outdatedDirectory
            return raft.term > .zero && (raft.role == .leader ? ids : [id]).allSatisfy(raft.counts)
                && (outdated == nil || outdated != raft.directories?[id]?.directory)
        }
    }
}
