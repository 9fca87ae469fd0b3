import Jobs
import Routing
import Wire

/// Applies the wallet rule to each message just before its call, when its text is final and the
/// rule is current. The calls of a bot program do not pass here. Loop's thread only.
final class WalletGate {
    private struct Project {
        let check: WalletCheck
        /// The result of `blocksBroadcast` for the latest broadcast. A begun one cannot be edited.
        var broadcast: (id: BroadcastID, isBlocked: Bool)?
    }

    private unowned let node: any BotContext
    private var projects: [ProjectID: Project] = [:]

    init(node: any BotContext) { self.node = node }

    /// Whether a message must not be sent.
    func blocks(_ message: OutboxMessage) -> Bool {
        guard let check = check(of: message.project) else { return false }
        return check.blocks(message, fileName: documentName(of: message))
    }

    /// Whether the address is in the content of a message's broadcast, and not in a customer's
    /// data. The broadcast must then pause, or it would use up its recipients.
    func blocksBroadcast(of message: OutboxMessage) -> Bool {
        guard let id = message.broadcast, let check = check(of: message.project),
            let content = node.state.broadcast(id)?.content
        else { return false }
        if let known = projects[message.project]?.broadcast, known.id == id {
            return known.isBlocked
        }
        let texts = content.outboundTexts.map(\.text) + [documentName(of: message) ?? ""]
        let isBlocked = texts.contains { check.unapproved(in: $0) != nil }
        projects[message.project]?.broadcast = (id, isBlocked)
        return isBlocked
    }

    /// Whether a message is blocked, and its customer must be handed over to a person.
    func needsHandover(_ message: OutboxMessage) -> Bool {
        message.isProjectText && blocks(message) && leavesCustomerAlone(message)
    }

    /// Whether a blocked message is part of a menu that still has the customer, or that ended with
    /// it.
    func leavesCustomerAlone(_ message: OutboxMessage) -> Bool {
        guard message.isProjectText, message.feature != .rating,
            node.state.outbox(message.id) != nil, let session = node.state.session(message.session)
        else { return false }
        return session.state == .bot
            ? node.state.hasMenu(message.project) : session.completedAt == message.at
    }

    private func documentName(of message: OutboxMessage) -> Text? {
        guard message.isDocument, let file = message.picture else { return nil }
        return node.state.storedFile(file, of: message.project)?.name
    }

    /// Nil for a project without the rule.
    private func check(of project: ProjectID) -> WalletCheck? {
        let rule = node.read { $0.moderation(of: project).wallets }
        guard rule.action != nil else { return nil }
        if let known = projects[project]?.check, known.rule == rule { return known }
        let check = WalletCheck(rule)
        projects[project] = Project(check: check)
        return check
    }
}
