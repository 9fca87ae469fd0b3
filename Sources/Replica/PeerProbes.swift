import Raft
import Routing

/// Periodic probes of each connected peer. They measure the round trip to it, and bring its wall
/// clock and the latency of its disk.
struct PeerProbes: Sendable {
    /// A probe without a response is replaced after this time.
    static let timeout: Duration = .seconds(2)
    /// A slower response dates the peer's clock too vaguely to be used.
    static let clockRoundTrip: Duration = .seconds(1)

    struct Peer: Sendable {
        let id: NodeID
        /// When the next probe is due; nil: now.
        fileprivate var due: Instant?
        /// When the unanswered probe was sent; also its token.
        fileprivate var sentAt: Instant?
        fileprivate var lastRoundTrip: Duration?
        /// The shorter of the last two round trips: one pause of either process is not latency.
        var roundTrip = Duration.zero
        var write = Duration.zero
        var clock: WallOffset?
        var status: PeerStatus?
    }
    /// By ascending number.
    private(set) var peers: [Peer] = []
    /// No probe is due earlier; nil without peers.
    private(set) var nextDeadline: Instant?

    func contains(_ id: NodeID) -> Bool { peers.contains { $0.id == id } }

    /// A connection opened: the peer is probed at once.
    mutating func add(_ id: NodeID) {
        remove(id)
        peers.insert(Peer(id: id), at: peers.firstIndex { $0.id > id } ?? peers.count)
        nextDeadline = Instant(nanoseconds: .min)
    }

    /// A connection closed: the peer's measurements are discarded.
    mutating func remove(_ id: NodeID) { peers.removeAll { $0.id == id } }

    /// Brings the next round of probes forward.
    mutating func hurry(to moment: Instant) {
        for at in peers.indices { peers[at].due = peers[at].due.map { min($0, moment) } }
        nextDeadline = nextDeadline.map { min($0, moment) }
    }

    /// The peers to probe now, with `token(at: now)`. Each has one probe outstanding at most. A
    /// peer that did not answer in time loses its measurements.
    mutating func takeDue(at now: Instant, interval: Duration) -> [NodeID] {
        var due: [NodeID] = []
        for at in peers.indices where peers[at].due ?? now <= now {
            peers[at].due = now.advanced(by: interval)
            if let sentAt = peers[at].sentAt {
                guard now.since(sentAt) >= Self.timeout else { continue }
                peers[at] = Peer(id: peers[at].id, due: peers[at].due)
                peers[at].lastRoundTrip = .zero
            }
            peers[at].sentAt = now
            due.append(peers[at].id)
        }
        nextDeadline = peers.compactMap(\.due).min()
        return due
    }

    static func token(at now: Instant) -> UInt64 { UInt64(bitPattern: now.nanoseconds) }

    /// Records a response; false if it does not belong to the outstanding probe.
    mutating func answered(
        _ token: UInt64, by id: NodeID, wall: LogTime, write: Duration, _ status: PeerStatus,
        now: Instant
    ) -> Bool {
        guard let at = peers.firstIndex(where: { $0.id == id }), let sentAt = peers[at].sentAt,
            token == Self.token(at: sentAt)
        else { return false }
        let roundTrip = min(now.since(sentAt), Self.timeout)
        peers[at].sentAt = nil
        peers[at].roundTrip = min(roundTrip, peers[at].lastRoundTrip ?? roundTrip)
        peers[at].lastRoundTrip = roundTrip
        peers[at].write = write
        peers[at].status = status
        if roundTrip <= Self.clockRoundTrip {
            peers[at].clock = WallOffset(wall, at: sentAt.advanced(by: roundTrip / 2))
        }
        return true
    }
}

extension Replica {
    var probeInterval: Duration {
        raft.leader == nil ? limits.electionProbeInterval : limits.probeInterval
    }

    /// When an unanswered read is sent again. It needs one round trip to the leader, and there it
    /// may wait for two rounds of heartbeats. The backoff covers latency that was not measured.
    var readRetry: Duration {
        mutating get {
            limits.readRetry * (1 << min(reads.retries, 3)) + raft.latency.roundTrip * 4
        }
    }

    /// How much longer than on fast hardware a forwarded request may take until it is applied here.
    public var commitLatency: Duration {
        mutating get {
            let latency = raft.latency
            return (latency.roundTrip + latency.write) * 4
        }
    }

    /// A first start needs every founder's report, and no other frame is sent before it. So it does
    /// not rely on having seen a link open, and also probes the founders whose link seems closed.
    mutating func probeFounders() {
        guard raft.missingFounders != nil else { return founderProbeDeadline = nil }
        if let deadline = founderProbeDeadline {
            guard deadline <= now else { return }
            for peer in raft.configuration.voters where peer != id && !probes.contains(peer) {
                outgoing.append((peer, .probe(token: PeerProbes.token(at: now))))
            }
        }
        founderProbeDeadline = now.advanced(by: limits.probeInterval)
    }

    mutating func sendProbes() {
        guard let deadline = probes.nextDeadline, deadline <= now else { return }
        for peer in probes.takeDue(at: now, interval: probeInterval) {
            // A follower otherwise hears only leaders, and the nodes that could tell it about a
            // majority stop doing so once the wrong nodes have stopped.
            if isSuspended { sendDigest(to: peer) }
            outgoing.append((peer, .probe(token: PeerProbes.token(at: now))))
        }
        measured()
    }

    private mutating func sendDigest(to peer: NodeID) {
        outgoing.append((peer, .report(DigestWatch.Report(index: mark.index, digest: mark.digest))))
        // A report alone also says that the disk has space.
        if room != .ok { outgoing.append((peer, .room(room))) }
    }

    mutating func answerProbe(_ token: UInt64, from peer: NodeID) {
        if watch.hasReport(from: peer) { sendDigest(to: peer) }
        let microseconds = UInt32(clamping: Int64(raft.lastWriteDuration / .microseconds(1)))
        let reply = PeerMessage.probeReply(
            token: token, wall: wall, writeMicroseconds: microseconds, applied: mark.index,
            status: sharedStatus)
        outgoing.append((peer, reply))
    }

    /// Passes changed measurements on to the election timeouts and to log time.
    mutating func measured() {
        var slowest = Raft.Latency()
        for peer in probes.peers where raft.configuration.voters.contains(peer.id) {
            slowest.roundTrip = max(slowest.roundTrip, peer.roundTrip)
            slowest.write = max(slowest.write, peer.write)
        }
        raft.latencyMeasured(slowest)
        compareClocks()
    }
}
