import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Transport
import Wire

/// The leader's view of messages whose files other nodes have: whether such a node is there, and
/// how long it takes. What is decided goes into the log and has its time there. Loop's thread only.
final class FileTurns {
    /// Bounds of patience, in nanoseconds.
    enum Limits {
        /// So long a node may be away before its files are given up, whoever leads meanwhile.
        static let away: Int64 = 60_000_000_000
        /// So long it may take from the turn of a message to what became of it: a little longer
        /// than waiting for a place, connecting, and a call take.
        static let report: Int64 = 150_000_000_000
        /// The leader cannot see an upload's progress, so it adds the time of a very slow upload to
        /// `report`. The holder detects a stalled upload itself, much earlier.
        static let perKiB: Int64 = 250_000_000
        /// Between two looks while there is something to look at.
        static let look: Int64 = 1_000_000_000
    }

    /// Why nobody knows what became of a file.
    static let silent: Text =
        "the node that holds the file does not say what became of it: look before you send it again"

    private unowned let node: any BotContext
    /// A message whose turn has come.
    private struct Turn {
        var chat: Chat
        var epoch: UInt64
        var at: Int64
    }
    private var begun: [OutboxID: Turn] = [:]
    private var forgetting: Set<UInt64> = []

    init(node: any BotContext) { self.node = node }

    /// Whether the turn of a file may come now: the node that has it is there. One that left the
    /// cluster, whose disk hangs, or that is away for long, has its files given up.
    func mayBegin(_ file: FileOffer) -> Bool {
        let holder = NodeID(file.holder)
        if holder == node.configuration.node { return true }
        guard node.members.contains(holder), node.sharedStatus(of: holder)?.fault != .disk else {
            // While most disks hang, the command would commit only once the files can be sent.
            if !node.lacksWriters { forget(file.holder) }
            return false
        }
        if node.peers.isUp(holder) { return true }
        if node.loop.now - node.peers.downSince(holder) >= Limits.away { forget(file.holder) }
        return false
    }

    /// Whether the turn of a message is known to have come.
    func isBegun(_ message: OutboxMessage, epoch: UInt64) -> Bool {
        begun[message.id]?.epoch == epoch
    }

    /// The turn of a message has come.
    func began(_ message: OutboxMessage, epoch: UInt64) {
        begun[message.id] = Turn(chat: message.address, epoch: epoch, at: node.loop.now)
    }

    /// Gives up what takes too long; the chats in which a call is over since the last look.
    func look() -> [(chat: Chat, wasSent: Bool)] {
        var ended: [(Chat, Bool)] = []
        for (id, turn) in begun.sorted(by: { $0.key < $1.key }) {
            let message = node.read { $0.outbox(id) }
            guard let file = message?.file, message?.state == .sending(epoch: turn.epoch) else {
                begun[id] = nil
                // A message leaves the outbox when it is sent.
                ended.append((turn.chat, message == nil))
                continue
            }
            let timeout = Limits.report + (file.size >> 10) * Limits.perKiB
            guard mayBegin(file), node.loop.now - turn.at >= timeout else { continue }
            // Not committed, it is tried again at the next look.
            node.submit(
                .finishSending(id, epoch: turn.epoch, .uncertain(reason: Self.silent))
            ) { _ in }
        }
        return ended
    }

    private func forget(_ holder: UInt64) {
        guard forgetting.insert(holder).inserted else { return }
        // The caller is reading the state, and may not submit a command meanwhile.
        node.after(.zero) { [self] in
            node.submit(.forgetFiles(holder: holder, but: nil)) { [weak self] _ in
                self?.forgetting.remove(holder)
            }
        }
    }
}
