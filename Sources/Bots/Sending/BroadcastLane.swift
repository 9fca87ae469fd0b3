import Base
import Jobs
import Routing
import Telegram
import Wire

/// Keeps a broadcast from using up its recipients while its messages cannot be delivered. It waits
/// out a 429, and pauses the broadcast if only a person can help. Loop's thread only.
final class BroadcastLane {
    /// A 429 for up to this long may be due to the broadcast's own pace, and pauses it.
    private static let longestHoldSeconds: Int64 = 60
    /// A limit for up to this long is waited out if it may concern the whole bot.
    private static let longestDoubtSeconds: Int64 = 300
    /// The calls for one message after which even a short 429 counts as lasting.
    private static let mostAttempts: UInt32 = 5

    private unowned let node: any BotContext
    private var bots: [ProjectID: BroadcastPace] = [:]

    init(node: any BotContext) { self.node = node }

    /// Whether a bot's next broadcast message may go.
    func admits(_ project: ProjectID, uploads: Bool, now: Int64) -> SendingPace.Answer {
        bots[project, default: BroadcastPace()].admits(uploads: uploads, now: now)
    }

    /// Counts the call of a chosen message until `ended`.
    func began(_ message: OutboxMessage) {
        if message.broadcast != nil { bots[message.project, default: BroadcastPace()].calls += 1 }
    }

    func ended(_ message: OutboxMessage) {
        if message.broadcast != nil { bots[message.project]?.calls -= 1 }
    }

    /// Learns from the response to any of a bot's messages. Returns true if it shows that no
    /// message of this one's broadcast can be sent; the message must then stay queued.
    func review(_ answer: BotAnswer, to message: OutboxMessage) -> Bool {
        let (project, now) = (message.project, node.loop.now)
        switch answer {
        case .unavailable: break
        case .retryAfter(let seconds, _):
            // A longer or repeated limit may concern only that chat, which `FloodWait` finds out.
            guard Int64(seconds) <= Self.longestHoldSeconds, message.attempts <= 1 else { break }
            bots[project, default: BroadcastPace()].hold(
                until: now + Int64(seconds) * 1_000_000_000)
        case .ok: if message.broadcast != nil { bots[project]?.succeeded() }
        case .failed(let failure):
            guard message.broadcast != nil else { return false }
            if let problem = Self.problem(failure, of: message) {
                halt(message, problem)
                return true
            }
            if failure.kind.unreachable != nil || failure.isTopicGone || failure.isAboutRights {
                bots[project]?.succeeded()
            } else if bots[project]?.rejected() == true {
                halt(message, .messageRejected, reason: failure.description)
            }
        }
        return false
    }

    /// A broadcast's queued messages whose chats have a lasting rate limit. It may have been found
    /// by another message, or by an earlier leader.
    func limited(of id: BroadcastID, by pace: SendingPace) -> [OutboxID] {
        let (now, time) = (node.loop.now, node.logTime)
        func isLimited(_ chat: Routing.Chat, in state: RoutingState) -> Bool {
            let isInDoubt = pace.floodWait(of: chat.project).isInDoubt(now: now)
            let seconds = isInDoubt ? Self.longestDoubtSeconds : Self.longestHoldSeconds
            let horizon = time.adding(milliseconds: seconds * 1_000)
            let pause = pace.pause(of: chat, now: now)
            if let pause, pause > seconds * 1_000_000_000 { return true }
            return state.outbox(of: chat).contains { message in
                guard message.state == .queued, let due = message.notBefore else { return false }
                return due > horizon || (pause != nil && message.attempts >= Self.mostAttempts)
            }
        }
        return node.read { (state: RoutingState) -> [OutboxID] in
            state.pendingMessages(of: id)
                .filter { $0.state == .queued && isLimited($0.address, in: state) }.map(\.id)
        }
    }

    private static func problem(_ failure: BotFailure, of message: OutboxMessage)
        -> Broadcast.Problem?
    {
        if failure.blocksBot { return .botUnavailable }
        guard message.picture != nil, !failure.isAboutRights else { return nil }
        return failure.code == 413 || FileSender.rejectsPhoto(failure) ? .fileRejected : nil
    }

    /// Pauses a message's broadcast. If the command is lost, the next message repeats it.
    func halt(_ message: OutboxMessage, _ problem: Broadcast.Problem, reason: Text = "") {
        guard let id = message.broadcast else { return }
        bots[message.project]?.hold(until: node.loop.now + BroadcastPace.Limits.haltPause)
        node.log.warning(
            "a broadcast cannot be sent and is paused",
            [
                "broadcast": .count(id.rawValue), "problem": .text("\(problem)"),
                "reason": .text(StoredReason.text(reason)),
            ])
        node.submit(.broadcast(.halt(id, problem))) { _ in }
    }
}
