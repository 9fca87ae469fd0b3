import Jobs
import Raft
import Replica
import Routing
import Storage

/// A command on its way into the log.
struct Submission {
    /// Ascends in the order of submission.
    let number: UInt64
    let command: Command
    let key: RequestKey?
    let deadline: Instant
    let completion: (Answer) -> Void
}

/// Holds commands back while the evicted sessions that they need are restored. One customer's
/// updates keep their order. Loop's thread only.
final class Restorer {
    private unowned let node: Node
    /// In the order of submission.
    private var held: [Submission] = []
    private var heldChats: Set<Chat> = []
    private var isRestoring = false
    /// The loop's time before which table sums are not verified again. Sessions without a
    /// checksum wait for it.
    private var nextSumCheck = Int64.min
    private var awaitsSumCheck = false

    init(node: Node) { self.node = node }

    var count: Int { held.count }

    /// Whether a command must be passed to `hold` instead of being proposed.
    func mustHold(_ command: Command) -> Bool {
        if !heldChats.isEmpty, let chat = command.updatedChat, heldChats.contains(chat) {
            return true
        }
        return node.needsEvictedSessions(command)
    }

    /// Proposes a command once its sessions are in memory, or refuses it.
    func hold(_ submission: Submission) {
        let place = held.lastIndex { $0.number < submission.number }.map { $0 + 1 } ?? 0
        held.insert(submission, at: place)
        if let chat = submission.command.updatedChat { heldChats.insert(chat) }
        resume()
    }

    private func resume() {
        guard !isRestoring else { return }
        isRestoring = true
        node.loop.later { [self] in advance() }
    }

    /// Proposes the commands that are ready, and restores what the first of the others need.
    private func advance() {
        guard !node.isRetired else { return refuseAll(.shuttingDown) }
        let (submissions, now) = (held, Instant(nanoseconds: node.loop.now))
        (held, heldChats) = ([], [])
        var isExpiring: [SessionID: Bool] = [:]
        var chains: Set<SessionID> = []
        let isResting = needsSums && node.loop.now < nextSumCheck
        for submission in submissions {
            guard now < submission.deadline else {
                node.loop.later { submission.completion(.refused(.overloaded)) }
                continue
            }
            let chat = submission.command.updatedChat
            let needed = node.state.evictedSessions(neededBy: submission.command)
            if needed.isEmpty, !(chat.map(heldChats.contains) ?? false) {
                node.propose(submission)
                continue
            }
            held.append(submission)
            if let chat { heldChats.insert(chat) }
            if submission.command.erasedChat != nil { chains.formUnion(needed) }
            if let id = node.state.evictedPast(neededBy: submission.command) { chains.insert(id) }
            let expires = submission.command.expiringSessions != nil
            for id in needed
            where isExpiring.count < EvictionCommand.maxSessions || isExpiring[id] != nil {
                if isResting, !node.state.hasChecksum(id) { continue }
                isExpiring[id] = expires && isExpiring[id] ?? true
            }
        }
        isRestoring = !isExpiring.isEmpty
        if isRestoring {
            restore(isExpiring, chains: chains)
        } else if !held.isEmpty {
            awaitSumCheck()
        }
    }

    /// Whether sessions without a checksum need the table sums verified, which alone reveal every
    /// lost write. The sums of a file that is known to be damaged reveal nothing more.
    private var needsSums: Bool { !node.repair.isUnderWay && !node.repair.isImpossible }

    private func awaitSumCheck() {
        guard !awaitsSumCheck else { return }
        awaitsSumCheck = true
        let rest = Duration.nanoseconds(max(0, nextSumCheck - node.loop.now))
        // The timer keeps the node alive, so that a retired one still refuses the held commands.
        _ = node.loop.schedule(after: rest) { [self, node] in
            awaitsSumCheck = false
            guard !isRestoring else { return }
            withExtendedLifetime(node) { advance() }
        }
    }

    /// Half of the largest log entry.
    private static let maxRestoredBytes = 512 << 10
    /// The pause after verifying table sums is this many times as long as that took.
    private static let sumCheckRestParts: Int64 = 10
    /// The longest such pause in nanoseconds, well within a command's deadline.
    private static let maxSumCheckRest: Int64 = 1_000_000_000

    private func restore(_ isExpiring: [SessionID: Bool], chains: Set<SessionID>) {
        let (ids, began) = (isExpiring.keys.sorted(), node.loop.now)
        let checksSums = needsSums && !ids.allSatisfy(node.state.hasChecksum)
        let summed: [RowTable] = checksSums ? [.evictedSession, .evictedTags] : []
        node.readEvicted(ids, for: .restoring(chains: chains, summed: summed)) { [self] rows in
            if checksSums {
                let rest = (node.loop.now - began) * Self.sumCheckRestParts
                nextSumCheck = node.loop.now + min(rest, Self.maxSumCheckRest)
            }
            guard var rows else { return refuseAll(.overloaded) }
            var damaged = Set(rows.errors.keys)
            if node.repair.isUnderWay {
                // Peers could not verify these rows, and this disk is known to lose writes.
                damaged.formUnion(rows.sessions.map(\.id).filter { !node.state.hasChecksum($0) })
                rows.sessions.removeAll { damaged.contains($0.id) }
            } else if needsSums, !checksSums {
                // A chain can bring sessions without a checksum. They follow after the next check.
                rows.sessions.removeAll { !node.state.hasChecksum($0.id) }
            }
            if !damaged.isEmpty { refuse(needing: damaged) }
            // Sessions with many outcomes may not fit in one entry. The rest follow in the next.
            var bytes = 0
            rows.sessions = Array(
                rows.sessions.prefix { session in
                    defer { bytes += session.row.count + session.tags.count }
                    return bytes < Self.maxRestoredBytes
                })
            for place in rows.sessions.indices {
                rows.sessions[place].isExpiring = isExpiring[rows.sessions[place].id] ?? false
            }
            guard !rows.sessions.isEmpty else { return advance() }
            node.submit(.eviction(.restore(rows.sessions, readAt: rows.index))) { [self] answer in
                switch answer {
                case .applied(_, .done(id: 0)):
                    // The rows may have been outdated. The next ones must be newer.
                    node.stores.state.flush(through: node.appliedIndex) { _ in }
                    advance()
                case .applied: advance()
                case .refused(.tooLarge): refuseAll(.overloaded)
                case .refused(let why): refuseAll(why)
                case .unknown, .readable: refuseAll(.noLeader)
                }
            }
        }
    }

    /// Refuses the commands that need damaged sessions, and their customers' later updates.
    private func refuse(needing damaged: Set<SessionID>) {
        var chats: Set<Chat> = []
        var refused: [Submission] = []
        var others: [Submission] = []
        for submission in held {
            let chat = submission.command.updatedChat
            let needed = node.state.evictedSessions(neededBy: submission.command)
            if damaged.isDisjoint(with: needed), !(chat.map(chats.contains) ?? false) {
                others.append(submission)
            } else {
                refused.append(submission)
                if let chat { chats.insert(chat) }
            }
        }
        held = others
        for submission in refused { submission.completion(.refused(.damaged)) }
    }

    /// None of the held commands has taken effect, whatever became of the restoration.
    private func refuseAll(_ why: Answer.Why) {
        let submissions = held
        (held, heldChats, isRestoring) = ([], [], false)
        for submission in submissions { submission.completion(.refused(why)) }
    }
}
