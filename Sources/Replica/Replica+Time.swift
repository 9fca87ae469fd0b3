import Raft
import Routing

// Log time follows a majority of the voters' wall clocks, never one clock out of several.
// docs/internals/consensus.md#log-time gives the rules and their reasons.
extension Replica {
    /// An operator wants log time set to the time of a majority's wall clocks, in either direction.
    /// Answered with `.applied` and the new log time once this node has applied it.
    public mutating func clockSyncRequested(request: RequestID, deadline: Instant) {
        take(.syncClock, request, deadline)
    }

    /// Whether this is the only voter and its clock is ahead of log time, as after a long downtime
    /// or a suspension. It then has no other clock to compare with than Telegram's.
    public var needsTimeWitness: Bool {
        isSingleClock && raft.configuration.voters.contains(id)
            && wall.milliseconds - logTime.milliseconds > ClockReport.toleranceMilliseconds
    }

    /// Telegram has dated something `time`. Log time jumps to the earlier of that and this node's
    /// clock, because both sources agree that so much time has passed.
    public mutating func timeWitnessed(_ time: LogTime) {
        guard failure == nil, needsTimeWitness,
            time <= wall.adding(milliseconds: Self.witnessSlackMilliseconds),
            time > logTime.adding(milliseconds: ClockReport.toleranceMilliseconds)
        else { return }
        clock.raise(to: min(time, wall), now: now, towards: agreement.slewTarget)
        // The date contradicts the rest of the gap, which `catchUp` must not skip for being short.
        if time < wall.adding(milliseconds: -Self.witnessSlackMilliseconds) {
            agreement.isConfirmed = true
        }
        compareClocks()
    }

    /// How far a date can be from a right clock: Telegram keeps an update for 24 hours.
    private static let witnessSlackMilliseconds: Int64 = 25 * 3_600_000

    /// The time by which retention may delete data; nil while too few clocks are known.
    ///
    /// It is never later than log time or than a majority's clocks. A single voter's jump counts
    /// only as fast as slewing would have made it.
    public var retentionTime: LogTime? {
        guard let majority = agreement.majority else { return nil }
        var time = logTime
        if let jump = agreement.unwitnessedJump {
            let slewed = (now.nanoseconds - jump.at.nanoseconds) / 10_000_000
            time = time.adding(milliseconds: -max(0, jump.milliseconds - slewed))
        }
        return min(time, majority.earliest.time(at: now))
    }

    /// The milliseconds to add to this node's wall clock to get the cluster's time; 0 while the
    /// clock is within the tolerance.
    public var wallCorrection: Int64 {
        // `mutating` only to avoid a copy of the replica for every click.
        mutating get {
            let correction = clusterTime.milliseconds - wall.milliseconds
            return abs(correction) > ClockReport.toleranceMilliseconds ? correction : 0
        }
    }

    /// Every known clock and log time, compared with the majority's clocks.
    public var clockReport: ClockReport {
        let reference = (isSingleClock ? wall : clusterTime).milliseconds
        let known =
            [(id, wall)]
            + probes.peers.compactMap { peer in peer.clock.map { (peer.id, $0.time(at: now)) } }
        let distance = agreement.majority?.distance(of: logTime, at: now)
        return ClockReport(
            clocks: known.sorted { $0.0 < $1.0 }.map {
                ClockReport.Clock(node: $0.0, skewMilliseconds: $0.1.milliseconds - reference)
            },
            logSkewMilliseconds: agreement.isCurrent ? distance : distance.map { max(0, $0) },
            isSingleClock: isSingleClock)
    }

    /// The best estimate of the true time. Log time decides between clocks that disagree.
    private var clusterTime: LogTime {
        let time = clock.time(at: now, towards: agreement.slewTarget)
        // Of the two times, the later one never makes retention delete a click early.
        if isSingleClock { return max(time, wall) }
        if let majority = agreement.majority { return time.clamped(to: majority.times(at: now)) }
        return agreement.isCurrent ? time : max(time, wall)
    }

    private var isSingleClock: Bool { raft.configuration.voters.count == 1 }

    /// Whether `time` matches the clocks of a majority that agrees.
    private func matchesMajority(_ time: LogTime, slack: Int64 = 0) -> Bool {
        guard let majority = agreement.majority, majority.isNarrow else { return false }
        return abs(majority.distance(of: time, at: now))
            <= ClockReport.toleranceMilliseconds + slack
    }

    // MARK: Following the clocks

    /// Recomputes the majority's time after a clock reading or the voters changed.
    mutating func compareClocks() {
        // Time that has already passed is slewed towards the previous target.
        let time = clock.advance(to: now, towards: agreement.slewTarget)
        let voters = raft.configuration.voters
        let own = WallOffset(wall, at: now)
        let clocks = voters.compactMap { voter in
            voter == id ? own : probes.peers.first { $0.id == voter }?.clock
        }
        agreement.own = own
        agreement.majority = WallRange(clocks, voters: voters.count)
        let gap = Duration.milliseconds(abs(agreement.majority?.distance(of: time, at: now) ?? 0))
        agreement.slewTarget = isSingleClock && gap > limits.clockJump ? nil : agreement.majority
        // Only after `continueLogTime`, which may not have run yet for a new leader.
        if office.role == .leader, office.term == raft.term { catchUp() }
    }

    /// As leader: skips the time during which the cluster was down or idle.
    private mutating func catchUp() {
        guard raft.role == .leader, !agreement.isConfirmed, let target = agreement.slewTarget else {
            return
        }
        let gap = -target.distance(of: logTime, at: now)
        if gap > 0 {
            clock.raise(to: target.earliest.time(at: now), now: now, towards: target)
            if isSingleClock { agreement.unwitnessedJump = (gap, now) }
        }
        agreement.isConfirmed = matchesMajority(logTime)
    }

    /// A new leader continues from the newest entry in its log.
    mutating func continueLogTime() {
        let unapplied = raft.entriesInMemory(from: mark.index.next)
        if unapplied.contains(where: resetsTime) { restartClock() }
        stampedTime = newestEntryTime
        clock.raise(to: stampedTime, now: now, towards: agreement.slewTarget)
        if stampedTime.milliseconds == 0 {
            // A new cluster has no data that a wrong clock could harm.
            let start = agreement.majority?.earliest.time(at: now) ?? wall
            clock = LogClock(last: start, now: now)
        }
        agreement.isCurrent = true
        compareClocks()
    }

    /// A follower's log clock follows the times that the leader stamps.
    mutating func readTime(of append: Message.Append, term: Term) {
        defer { entryAge.heard(append, of: term, now: now) }
        // An entry that is already applied may be from before a reset of log time.
        guard let newest = append.entries.last(where: { $0.kind == .command }),
            newest.index > mark.index,
            let time = EntryPayload.time(of: newest.payload)
        else { return }
        guard entryAge.isNew(newest, in: append, of: term, now: now) else {
            // An old entry says nothing about the time that has passed since it was stamped.
            return clock.raise(to: time, now: now, towards: agreement.slewTarget)
        }
        clock = LogClock(last: time, now: now)
        agreement.isCurrent = true
        if !agreement.isConfirmed { agreement.isConfirmed = matchesMajority(time) }
    }

    // MARK: Setting log time

    private var newestEntryTime: LogTime {
        raft.lastCommandPayload.flatMap { EntryPayload.time(of: $0) } ?? appliedTime
    }

    /// Log time was set back: the clock starts again from the newest entry, as after a restart.
    mutating func restartClock() {
        clock = LogClock(last: newestEntryTime, now: now)
        (agreement.isCurrent, agreement.isConfirmed) = (false, false)
        compareClocks()
    }

    /// Whether the last applied entry shows that log time is right. The entry aged on its way here.
    var isInSync: Bool {
        matchesMajority(logTime)
            && matchesMajority(appliedTime, slack: ClockReport.toleranceMilliseconds)
    }

    /// As leader: sets log time to the majority's time, and commits an entry that carries it.
    mutating func beginClockSync() -> Begun {
        guard hasAppliedOwnEpoch, isLevelServed, !raft.isTransferring else { return .refused(nil) }
        guard let majority = agreement.majority, majority.isNarrow else {
            return .refused(.clocksDisagree)
        }
        let time = majority.earliest.time(at: now)
        let isAhead = majority.distance(of: logTime, at: now) > ClockReport.toleranceMilliseconds
        let command: Command = isAhead ? .resetTime : .advance
        let before = (clock, stampedTime)
        if isAhead { (clock, stampedTime) = (LogClock(last: time, now: now), time) }
        clock.raise(to: time, now: now, towards: majority)
        guard let index = proposeOwn(command) else {
            (clock, stampedTime) = before
            return .refused(nil)
        }
        advanceIndex = index
        agreement.unwitnessedJump = nil
        compareClocks()
        return .underWay
    }
}
