/// A node with a new or outdated data directory has forgotten votes and acknowledgements, so it is
/// *pending*: it receives the log, but neither votes nor counts towards a quorum.
///
/// A leader admits it by recording the directory and appending an entry. Once the other voters
/// have committed that entry and the node has stored it, the node holds everything that its old
/// directory helped to commit. Every later quorum also includes a voter that knows the new
/// directory, so the old one and its votes count no more. See docs/internals/consensus.md.
extension Raft {
    /// What a peer last reported about its own directory.
    struct Claim: Sendable {
        let peer: NodeID
        let directory: UInt64
        let isPending: Bool
        let isBlank: Bool
        /// Whether `DirectoryEvent.peerRejoins` was reported and has not ended.
        var isRejoining = false
    }

    /// Whether this node's directory waits to be admitted.
    public var isPending: Bool { directories?.pending != nil }

    /// What frames tell peers. It is the durable record, because a crash must not take it back.
    public var directoryReport: DirectoryReport? {
        durableDirectories.map { DirectoryReport(directories: $0, isBlank: term == .zero) }
    }

    /// Whether a member's votes and acknowledgements count, as far as this node knows.
    public func counts(_ member: NodeID) -> Bool {
        if member == id { return !isPending }
        guard let claim = claim(of: member) else { return true }
        return !claim.isPending && claim.directory == directories?[member]?.directory
    }

    /// The founders that a first start still waits for; nil if this is not a first start, or not
    /// known to be one.
    public var missingFounders: [NodeID]? {
        guard isPending || isAwaitingFounders, mayBeFirstStart else { return nil }
        return configuration.voters.filter { $0 != id && claim(of: $0)?.isBlank != true }
    }

    private func claim(of peer: NodeID) -> Claim? { claims.first { $0.peer == peer } }

    // MARK: Reports

    /// A frame came from a peer with this report. Returns false if the frame's messages must be
    /// dropped, because its directory was replaced.
    public mutating func directoriesReported(_ report: DirectoryReport, by peer: NodeID) -> Bool {
        guard fenced == nil, directories != nil, !committedConfiguration.excludes(peer) else {
            return true
        }
        let wasKnown = directories?[peer] != nil
        for admission in report.directories.admissions { merge(admission, from: peer) }
        guard let directory = report.directories.directory(ofOwner: peer) else { return false }
        var claim = Claim(
            peer: peer, directory: directory, isPending: report.directories.pending != nil,
            isBlank: report.isBlank)
        guard claim.isPending || directory == directories?[peer]?.directory else { return false }
        let at = claims.firstIndex { $0.peer == peer }
        let earlier = at.map { claims[$0] }
        claim.isRejoining =
            claim.isPending && wasKnown && term > .zero && configuration.voters.contains(peer)
        if claim.isRejoining != (earlier?.isRejoining ?? false) {
            directoryEvents.append(claim.isRejoining ? .peerRejoins(peer) : .peerRejoined(peer))
        }
        if let earlier, earlier.directory != claim.directory { forgetPromises(of: peer) }
        if let at {
            claims[at] = claim
        } else if claims.count < Directories.maxAdmissions {
            claims.append(claim)
        } else {
            return false
        }
        return true
    }

    private mutating func merge(_ theirs: Directories.Admission, from peer: NodeID) {
        let mine = directories?[theirs.node]
        guard theirs != mine, !committedConfiguration.excludes(theirs.node) else { return }
        if theirs.node == id, !isPending, let mine {
            if theirs.directory != mine.directory, theirs.position >= mine.position {
                distrustDirectory(.foundReplaced(by: peer))
            } else if theirs.directory == mine.directory, theirs.serial > mine.serial {
                distrustDirectory(.foundOutdated(by: peer))
            }
        }
        let merged = mine?.merged(with: theirs) ?? theirs
        guard merged != mine else { return }
        // A vote or acknowledgement that is sent from now on follows this write anyway.
        directories?.set(merged)
        areDirectoriesDirty = true
    }

    /// Discards what a peer's previous directory voted and acknowledged.
    private mutating func forgetPromises(of peer: NodeID) {
        votes.removeAll { $0.voter == peer }
        guard let at = progressIndex(of: peer) else { return }
        let leaving = progress[at].leaving
        progress[at] = Progress(peer: peer, next: log.last.index.next, now: now)
        progress[at].leaving = leaving
        if transfer?.target == peer { transfer = nil }
    }

    /// This node's directory has lost promises: it must be admitted again, under a new identifier.
    mutating func distrustDirectory(_ reason: DirectoryEvent) {
        directories?.pending = generator.next()
        hasReportedPending = true
        directoryEvents.append(reason)
        directoriesChanged()
        follow(term: term, leader: role == .leader ? nil : leader, because: .outdatedDirectory)
    }

    /// Holds messages back until the changed record is durable, so that their frames carry it.
    private mutating func directoriesChanged() {
        areDirectoriesDirty = true
        isHardStateDirty = true
    }

    // MARK: Each turn

    mutating func advanceDirectories() {
        guard directories != nil else { return }
        if isPending {
            if mayBeFirstStart { found() } else { completeAdmission() }
        }
        if isAwaitingFounders, term > .zero || configuration.voters.allSatisfy(hasFounded) {
            isAwaitingFounders = false
            resetElectionDeadline()
            if isVoter, configuration.voters == [id] { standForElection(isTransfer: false) }
        }
        if role == .leader { admitPendingPeers() }
        advanceSerial()
    }

    /// Whether this node is a founder and nobody is known to have seen a term.
    private var mayBeFirstStart: Bool {
        term == .zero && configuration.voters.contains(id) && claims.allSatisfy(\.isBlank)
    }

    private func hasFounded(_ founder: NodeID) -> Bool {
        founder == id || limits.allowsMissingFounders || claim(of: founder)?.isPending == false
    }

    /// A first start. If no founder has seen a term, no election was ever won, so no earlier
    /// directory of this node can have promised anything. The first campaign waits until all
    /// founders have got this far, so that one lost disk never leaves the rest without a quorum.
    private mutating func found() {
        guard let missing = missingFounders, now >= foundingNotBefore else { return }
        if foundingDelayLeft > .zero {
            // A stalled process hears no peer, so a single deadline could pass without listening.
            let step = min(foundingDelayLeft, limits.foundingStep)
            foundingDelayLeft -= step
            foundingNotBefore = now.advanced(by: step)
            return
        }
        let founders = configuration.voters.count
        let needed = limits.allowsMissingFounders ? Quorum.size(of: founders) : founders
        guard founders - missing.count >= needed else { return }
        admitSelf()
        isAwaitingFounders = true
    }

    /// Records this node's directory without a leader's admission, after any that is known.
    private mutating func admitSelf() {
        guard let directory = directories?.pending else { return }
        var position = LogPosition(index: .zero, term: term)
        if let known = directories?[id]?.position {
            position = max(position, LogPosition(index: known.index.next, term: known.term))
        }
        directories?.set(.init(node: id, directory: directory, position: position))
        directories?.pending = nil
        directoriesChanged()
    }

    private mutating func completeAdmission() {
        if !hasReportedPending, configuration.voters.contains(id) {
            hasReportedPending = true
            directoryEvents.append(.foundEmpty)
        }
        guard let leader else { return }
        let stored = min(commit, log.durable)
        guard let admission = directories?[id], admission.directory == directories?.pending,
            admission.position.term == term, stored >= admission.position.index
        else { return }
        directories?.pending = nil
        directoriesChanged()
        // The old directory may have voted for the leader.
        votedFor = votedFor ?? leader
        if hasReportedPending { directoryEvents.append(.admitted) }
        hasReportedPending = false
        resetElectionDeadline()
    }

    /// Admits pending members that have nearly caught up. Until then their old directory stays
    /// valid, in case it was only unmounted.
    private mutating func admitPendingPeers() {
        for claim in claims where claim.isPending {
            guard let at = progressIndex(of: claim.peer), progress[at].leaving == nil,
                isNearlyCaughtUp(at), hasCommittedInTerm, transfer == nil,
                hasLivingMajority(configuration)
            else { continue }
            let (directory, known) = (claim.directory, directories?[claim.peer])
            guard known?.directory != directory || known?.position.term != term else { continue }
            let position = LogPosition(index: log.last.index.next, term: term)
            log.append(Entry(index: position.index, term: term, kind: .noop, payload: []))
            let admission = Directories.Admission(
                node: claim.peer, directory: directory, position: position)
            directories?.set(known?.merged(with: admission) ?? admission)
            directoriesChanged()
        }
    }

    /// Raises the serial once after a start, and then while the log grows. It needs a leader,
    /// because an older copy must not overtake the serial that an absent peer remembers.
    private mutating func advanceSerial() {
        guard leader != nil, now >= serialNotBefore, serialRaisedAt != log.last, !isPending,
            !claims.isEmpty, var own = directories?[id]
        else { return }
        serialNotBefore = now.advanced(by: limits.serialInterval)
        serialRaisedAt = log.last
        own.serial += 1
        directories?.set(own)
        let committed = committedConfiguration
        directories?.drop(excludedBy: committed)
        claims.removeAll { committed.excludes($0.peer) }
        areDirectoriesDirty = true
    }
}
