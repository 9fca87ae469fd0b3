import Raft
import Replica
import Routing
import Wire

/// What must never be, found in a run.
public struct Violation: Error, CustomStringConvertible {
    /// What was seen.
    public var description: String
    init(_ description: String) { self.description = description }
}

/// Watches all nodes and all they say from outside and knows the safety properties of Raft
/// (figure 3 of the paper), of what is durable, and of the state machine. All of them are here.
struct Oracle {
    /// Where a node was when it was looked at last.
    struct Seen {
        var commit = LogIndex.zero
        var applied = LogIndex.zero
        var term = Term.zero
        /// Whether it led in that term.
        var isLeader = false
        /// The membership that was in force then, and each that an input has put in force since.
        /// One turn can begin a change, commit under it, and lose it again to a new leader's log.
        var memberships: [Configuration] = []

        /// Notes the membership after an input. The replica is `inout` to avoid a copy.
        mutating func addMembership(of replica: inout Replica) {
            let current = replica.raft.configuration
            if memberships.last != current { memberships.append(current) }
        }
    }
    private struct Ballot: Hashable {
        var voter: NodeID
        /// A new disk cannot remember the votes of the old one.
        var disksReplaced: Int
        var term: Term
    }
    private var leaders: [Term: NodeID] = [:]
    private var votes: [Ballot: NodeID] = [:]
    /// What was committed at each index, from 0: term, a digest of the payload, and the term of the
    /// node that was seen to commit it first.
    private var committed: [(term: Term, digest: UInt64, by: Term)] = [(.zero, 0, .zero)]
    /// What was ever written at each index, from 1: the entry, and the term of the one before it.
    private var written: [[(term: Term, digest: UInt64, before: Term)]] = []
    /// The digest of the state that every node must have after each entry.
    private var digests: [UInt64?] = [0]
    /// The newest committed configuration that an entry carries.
    private(set) var configuration: Configuration?
    /// Committed changes of members.
    private(set) var changes = 0
    /// The log time of the last committed command.
    private var newest = LogTime(milliseconds: 0)
    private var appliedBy: [NodeID: LogIndex] = [:]
    private(set) var highestApplied = LogIndex.zero
    /// The highest index at which an answered command was applied.
    private(set) var answered = LogIndex.zero
    /// Committed commands.
    private(set) var commands = 0
    /// Nodes whose state was changed behind the log's back: theirs may be anything.
    var corrupted: Set<NodeID> = []
    /// Times that a node took a term's leadership.
    private(set) var elections = 0
    /// Who was given what in turn.
    private(set) var turns = TurnWatch()
    /// How long customers wait for their agents, and what the records say.
    private(set) var waits = WaitWatch()
    /// Nil unless the project may get a bot program.
    var program: ProgramWatch?
    /// Nil unless the project may get a menu.
    var menu: MenuWatch?
    /// Nil unless the project may get a bot program, a menu, Business accounts or groups.
    var requests: RequestWatch?
    /// Nil unless the project may send broadcasts.
    var broadcasts: BroadcastWatch?
    /// Nil unless the project may report conversions.
    var conversions: ConversionWatch?
    /// Nil unless agents may use their phones.
    var phones: PhoneWatch?
    /// Nil unless agents may have devices for push notifications.
    var push: PushWatch?
    /// Nil unless messages may be translated.
    var translation: TranslationWatch?
    /// Every committed entry.
    private(set) var archive: [Entry] = []
    /// The queue was judged up to here, and so often.
    private var judged = LogIndex.zero
    private var judgements = 0
    /// Every so many judgements the whole state is looked at.
    private static let wholeStateEvery = 16

    var commit: LogIndex { LogIndex(UInt64(committed.count - 1)) }

    // MARK: Nodes

    /// After a turn of a node that was there `before`; `nodes` are all that ever were.
    mutating func looked(
        at replica: inout Replica, before: Seen, nodes: [NodeID: SimulatedCluster.Member]
    ) throws(Violation) {
        let (id, term, commit) = (replica.id, replica.raft.term, replica.raft.commit)
        let applied = replica.mark.index
        guard term >= before.term, commit >= before.commit, applied >= before.applied else {
            throw Violation(
                "node \(id) went back to term \(term), commit \(commit), applied \(applied)")
        }
        guard applied <= min(commit, replica.raft.durableIndex) else {
            throw Violation(
                "node \(id) applied \(applied) beyond commit \(commit) or durable "
                    + "\(replica.raft.durableIndex)")
        }
        if let owed = nodes[id]?.disk.owed, replica.raft.durableIndex < owed,
            !replica.raft.isPending
        {
            throw Violation("node \(id) counts with a new disk that lacks entry \(owed)")
        }
        // Otherwise rejoining would hide a leader that remembers what was never acknowledged.
        if let member = nodes[id], member.disksReplaced == 0, member.disk.hasCounted,
            replica.raft.isPending
        {
            throw Violation("node \(id) distrusts its directory, which was never replaced")
        }
        let ledBefore = before.isLeader && before.term == term
        if replica.raft.role == .leader, !ledBefore { try leads(replica.raft) }
        var index = before.commit
        while index < commit {
            index = index.next
            // What memory has let go of is durable.
            guard let entry = replica.raft.entry(at: index) ?? nodes[id]?.disk.entry(at: index)
            else {
                throw Violation("node \(id) commits \(index), which it does not have")
            }
            try commits(entry, replica.raft, before.memberships, nodes)
        }
        index = before.applied
        while index < applied {
            index = index.next
            if let digest = replica.digest(at: index) { try agree(id, index, digest) }
        }
        try judge(&replica)
    }

    /// The law of the queue after whatever was applied for the first time, and now and then that
    /// the state agrees with itself (a session has one owner, a customer one open session).
    private mutating func judge(_ replica: inout Replica) throws(Violation) {
        let index = replica.mark.index
        guard index > judged, !corrupted.contains(replica.id) else { return }
        judged = index
        judgements += 1
        if judgements % Self.wholeStateEvery == 0 { replica.state.checkInvariants() }
        if let session = replica.state.routing.overlooked().first {
            throw Violation("session \(session) waits at \(index) and has a candidate")
        }
    }

    /// A node gives its disk a write. Leader append-only, and log matching: two logs that have an
    /// entry of the same index and term are equal up to it, since each entry has one predecessor.
    mutating func writes(
        _ persist: Persist, by replica: inout Replica, since before: Seen
    ) throws(Violation) {
        let (id, term) = (replica.id, replica.raft.term)
        let leads = replica.raft.role == .leader && before.isLeader && before.term == term
        if let index = persist.truncateFrom, leads {
            throw Violation("leader \(id) of term \(term) replaces entry \(index)")
        }
        guard let first = persist.entries.first else { return }
        guard var last = replica.raft.term(at: LogIndex(first.index.rawValue - 1)) else {
            throw Violation("node \(id) writes \(first.index) and forgot the entry before")
        }
        for entry in persist.entries {
            let place = Int(entry.index.rawValue) - 1
            while written.count <= place { written.append([]) }
            let digest = Self.digest(of: entry)
            if let known = written[place].first(where: { $0.term == entry.term }) {
                guard known.digest == digest, known.before == last else {
                    throw Violation(
                        "node \(id) writes another entry \(entry.index) of term "
                            + "\(entry.term) than others")
                }
            } else {
                written[place].append((entry.term, digest, last))
            }
            last = entry.term
        }
    }

    private static func digest(of entry: Entry) -> UInt64 {
        var digest = Digest64(UInt64(entry.kind.rawValue))
        digest.absorb(entry.payload)
        return digest.value
    }

    /// Election safety, and leader completeness.
    private mutating func leads(_ raft: Raft) throws(Violation) {
        if let other = leaders[raft.term] {
            guard other == raft.id else {
                throw Violation("term \(raft.term) has two leaders: \(other), \(raft.id)")
            }
            return
        }
        leaders[raft.term] = raft.id
        elections += 1
        // Votes may come so late that later terms have committed meanwhile: who leads then needs
        // what was committed in terms before its own.
        guard let last = committed.lastIndex(where: { $0.by < raft.term }) else { return }
        let index = LogIndex(UInt64(last))
        let known = raft.term(at: index)
        guard raft.lastIndex >= index, known == nil || known == committed[last].term else {
            throw Violation("leader \(raft.id) of term \(raft.term) lacks entry \(index)")
        }
    }

    /// What is committed is durable at a majority, and stays what it is.
    private mutating func commits(
        _ entry: Entry, _ raft: Raft, _ memberships: [Configuration],
        _ nodes: [NodeID: SimulatedCluster.Member]
    ) throws(Violation) {
        let node = raft.id
        let digest = Self.digest(of: entry)
        let place = Int(entry.index.rawValue)
        if place < committed.count {
            guard committed[place].term == entry.term, committed[place].digest == digest
            else {
                throw Violation("node \(node) commits another entry \(entry.index) than others")
            }
            return
        }
        guard place == committed.count else { throw Violation("node \(node) commits over a gap") }
        func holds(_ disk: SimulatedDisk) -> Bool {
            // An earlier release counts every directory.
            (disk.hasCounted || raft.directories == nil) && disk.holds(entry.index, entry.term)
        }
        let isHeld = memberships.contains { members in
            // An acknowledgement may arrive after the disk that gave it was lost.
            let holders = members.voters.filter { voter in
                nodes[voter].map { holds($0.disk) || $0.formerDisks.contains { holds($0.disk) } }
                    ?? false
            }
            return 2 * holders.count > members.voters.count
        }
        guard isHeld else {
            let voters = memberships.map { "\($0.voters)" }.joined(separator: " or ")
            throw Violation(
                "node \(node) commits \(entry.index), which no majority of \(voters) holds durably")
        }
        committed.append((entry.term, digest, raft.term))
        archive.append(entry)
        if let next = Configuration(encoded: entry.payload), entry.kind == .configuration {
            try follows(next, configuration ?? raft.committedConfiguration, at: entry.index)
            configuration = next
            changes += 1
        }
        if let time = logTime(of: entry) {
            guard time >= newest || resetsTime(entry) else {
                throw Violation("log time goes back at \(entry.index)")
            }
            newest = time
            commands += 1
            try waits.commits(entry)
            try program?.commits(entry)
            try menu?.commits(entry)
            try requests?.commits(entry)
            try broadcasts?.commits(entry)
            try conversions?.commits(entry)
            try phones?.commits(entry)
            try push?.commits(entry)
            try translation?.commits(entry)
        }
    }

    /// Members change one at a time, and an id is never used again.
    private func follows(
        _ next: Configuration, _ old: Configuration, at index: LogIndex
    ) throws(Violation) {
        let voters = Set(next.voters).symmetricDifference(old.voters)
        let members = Set(next.members).symmetricDifference(old.members)
        let isReused = next.members.contains { old.excludes($0) }
        guard index > .zero, voters.count <= 1, members.count <= 1, !isReused else {
            throw Violation("configuration \(next) follows \(old) at \(index)")
        }
    }

    /// Who takes part by what is committed.
    func members(_ founders: Configuration) -> Configuration { configuration ?? founders }

    /// A node applied entries, which changed these rows.
    mutating func applied(_ node: NodeID, _ mark: Replica.Mark, _ rows: [RowChange]) throws {
        if let before = appliedBy[node], mark.index <= before {
            throw Violation("node \(node) applied \(mark.index) after \(before)")
        }
        appliedBy[node] = mark.index
        highestApplied = max(highestApplied, mark.index)
        try agree(node, mark.index, mark.digest)
        if !corrupted.contains(node) { try turns.applied(rows, through: mark.index) }
    }

    /// A node started from its disk.
    mutating func restarted(_ node: NodeID, _ mark: Replica.Mark) throws(Violation) {
        appliedBy[node] = mark.index == .zero ? nil : mark.index
        try agree(node, mark.index, mark.digest)
    }

    /// State machine safety.
    private mutating func agree(
        _ node: NodeID, _ index: LogIndex, _ digest: UInt64
    ) throws(Violation) {
        guard !corrupted.contains(node) else { return }
        let place = Int(index.rawValue)
        while digests.count <= place { digests.append(nil) }
        if let known = digests[place], known != digest {
            throw Violation("node \(node) has digest \(digest) at \(index), others \(known)")
        }
        digests[place] = digest
    }

    // MARK: What is said

    /// A node sends a message: nothing may be said that its disk could forget.
    mutating func heard(
        _ message: Message, from member: SimulatedCluster.Member
    ) throws(Violation) {
        let node = member.id
        let durable = member.disk.hardState
        guard durable.term >= message.term else {
            throw Violation("node \(node) speaks in term \(message.term), which is not durable")
        }
        switch message.body {
        case .voteReply(.granted): try votes(member, for: message.to, in: message.term)
        case .vote: try votes(member, for: node, in: message.term)
        case .appendReply(.matched(let match, _)), .heartbeatReply(_, let match, _):
            guard member.disk.last.index >= match else {
                throw Violation("node \(node) acknowledges \(match), which is not durable")
            }
        case .preVote, .preVoteReply, .voteReply, .append, .appendReply, .heartbeat, .timeoutNow,
            .removed, .logEnds:
            break
        }
    }

    private mutating func votes(
        _ member: SimulatedCluster.Member, for candidate: NodeID, in term: Term
    ) throws(Violation) {
        let (voter, durable) = (member.id, member.disk.hardState)
        guard member.disk.hasCounted else {
            throw Violation("\(voter) votes in term \(term) with a disk that was never admitted")
        }
        let ballot = Ballot(voter: voter, disksReplaced: member.disksReplaced, term: term)
        if let earlier = votes[ballot], earlier != candidate {
            throw Violation("\(voter) votes for \(earlier) and \(candidate) in term \(term)")
        }
        votes[ballot] = candidate
        guard durable.term > term || durable.votedFor == candidate else {
            throw Violation("\(voter) votes in term \(term) before that is durable")
        }
    }

    /// A request ended.
    mutating func answered(_ answer: Answer) {
        if case .applied(let index, _) = answer { answered = max(answered, index) }
    }

    /// Log matching: where two disks have an entry of the same index and term, all before it equal.
    static func checkLogs(_ disks: [(NodeID, SimulatedDisk)]) throws(Violation) {
        for (place, (a, left)) in disks.enumerated() {
            for (b, right) in disks[(place + 1)...] {
                // What lies before a base can't be compared any more.
                let base = max(left.base.index, right.base.index).rawValue
                let first = left.entries.dropFirst(Int(base - left.base.index.rawValue))
                let second = right.entries.dropFirst(Int(base - right.base.index.rawValue))
                var end = min(first.count, second.count)
                let (i, j) = (first.startIndex, second.startIndex)
                while end > 0, first[i + end - 1].term != second[j + end - 1].term { end -= 1 }
                for at in 0..<end where first[i + at] != second[j + at] {
                    throw Violation(
                        "logs of \(a) and \(b) differ at \(base) + \(at + 1) below \(end)")
                }
            }
        }
    }
}
