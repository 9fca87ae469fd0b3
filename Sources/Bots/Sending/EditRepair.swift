import Base
import Jobs
import Replica
import Routing
import Telegram
import Wire

/// Restores the text of a reply that a former leader's edit may have overwritten. Loop's thread
/// only.
///
/// Telegram cannot reject a stale sender, so such an edit can arrive after a newer one. Only the
/// node that made the call knows when it has ended. That node then sends the history's version,
/// and checks again, because its own call can overtake a newer edit too.
final class EditRepair {
    enum Limits {
        /// The checks for one edit, which take at least ten minutes.
        static let checks = 600
        /// The pause between them.
        static let pause: Duration = .seconds(1)
    }

    private unowned let node: any BotContext
    private let client: BotClient

    init(node: any BotContext, client: BotClient) {
        self.node = node
        self.client = client
    }

    /// Takes a message whose call has ended, but whose result the cluster has not accepted.
    func begin(after message: OutboxMessage) {
        switch message.act {
        case .edit, .editCaption: check(message, count: 1)
        case .send, .sendFile, .delete: break
        }
    }

    /// `edit` is what this node has sent last. `hasFailed` is true if that must be repeated.
    private func check(
        _ edit: OutboxMessage, hasFailed: Bool = false, count: Int,
        after pause: Duration = Limits.pause
    ) {
        guard count <= Limits.checks else { return giveUp(edit, "too many attempts") }
        node.after(pause) { [weak self] in
            self?.readSettled(edit) { [weak self] last in
                guard let self else { return }
                guard let last else { return check(edit, hasFailed: hasFailed, count: count + 1) }
                if hasFailed || last != edit { send(last, count: count) }
            }
        }
    }

    /// `readLastEdit` from a current state; nil while the leader is still changing the reply.
    private func readSettled(_ edit: OutboxMessage, completion: @escaping (OutboxMessage?) -> Void)
    {
        node.confirmRead { [weak self] answer in
            guard let self else { return }
            guard case .readable = answer, !isChanging(edit) else { return completion(nil) }
            node.readLastEdit(edit, completion: completion)
        }
    }

    private func isChanging(_ edit: OutboxMessage) -> Bool {
        node.state.outbox(of: edit.address).contains { message in
            switch message.state {
            case .queued, .sending: message.act.target?.messageID == edit.act.target?.messageID
            case .sent, .failed, .uncertain, .withdrawn: false
            }
        }
    }

    private func send(_ edit: OutboxMessage, count: Int) {
        // An erasure has emptied the history's texts.
        if let session = node.state.session(edit.session), node.state.isForgotten(session) {
            return
        }
        guard let token = node.secrets.botToken(of: node.state.project(edit.project)),
            case .success(let addressed) = node.delivery.address(edit)
        else { return giveUp(edit, "the bot cannot write to the chat") }
        client.call(addressed.method, token: token) { [weak self] answer in
            guard let self else { return }
            switch BotAnswer(answer) {
            case .failed(let failure)? where !failure.isDoneAlready:
                giveUp(edit, failure.description)
            case .ok?, .failed?: check(edit, count: count + 1)
            case .retryAfter(let seconds, _)?:
                check(edit, hasFailed: true, count: count + 1, after: .seconds(seconds))
            case .unavailable?, nil: check(edit, hasFailed: true, count: count + 1)
            }
        }
    }

    private func giveUp(_ edit: OutboxMessage, _ reason: Text) {
        node.log.warning(
            "Telegram may show an older edit of a reply than the history",
            ["session": .count(edit.session.rawValue), "reason": .text(StoredReason.text(reason))])
    }
}
