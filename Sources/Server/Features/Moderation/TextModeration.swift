import APIModels
import Jobs
import NodeRuntime
import Routing
import Wire

/// Checks the texts that this node receives against their project's moderation rules.
final class TextModeration: UpdateFeature {
    private let node: NodeHandle
    private var moderators: [ProjectID: ProjectModerator] = [:]

    init(node: NodeHandle) { self.node = node }

    func projectChanged(_ id: ProjectID) { moderators[id] = nil }

    func retire() { moderators = [:] }

    /// What a project's rules say of a text; nil: nothing.
    func verdict(on text: Text, _ way: ModerationRule.Way, in project: ProjectID) -> Verdict? {
        count(moderator(of: project).verdict(on: text, way))
    }

    /// Gives an update the verdict on what its customer wrote or brought from another chat. The
    /// text that a message replies to and its quoted excerpt are dropped if a rule discards or
    /// hides them, so that a reply is no way around the rule and is not lost for another's words.
    private func moderate(_ update: inout InboundUpdate) {
        let project = update.project
        func withoutHiddenQuote(_ message: InboundMessage, isStaff: Bool = false) -> InboundMessage
        {
            guard isStaff || message.extras.replyTo != 0, let context = message.extras.context
            else { return message }
            let isHidden = [context.repliedText, context.quote].contains { text in
                guard !text.isEmpty, let found = moderator(of: project).verdict(on: text, .inbound)
                else { return false }
                return found.action != .flag
            }
            guard isHidden else { return message }
            var message = message
            message.extras.context?.repliedText = ""
            message.extras.context?.quote = ""
            return message
        }
        var text: Text?
        switch update.content {
        case .message(let message):
            let kept = withoutHiddenQuote(message)
            (text, update.content) = (kept.moderatedText, .message(kept))
        case .edit(let message):
            let kept = withoutHiddenQuote(message)
            (text, update.content) = (kept.moderatedText, .edit(kept))
        case .staff(let message, let sender, let isEdit):
            let kept = withoutHiddenQuote(message, isStaff: true)
            update.content = .staff(kept, sender, isEdit: isEdit)
        case .blocked, .callback, .unsupported, .deletion: break
        }
        update.verdict = text.flatMap { verdict(on: $0, .inbound, in: project) }
    }

    func extendsPlainMessages(of project: ProjectID) -> Bool { moderator(of: project).hasWordRules }

    func extend(_ incoming: IncomingUpdate) {
        if extendsPlainMessages(of: incoming.project) { moderate(&incoming.inbound) }
    }

    private func moderator(of project: ProjectID) -> ProjectModerator {
        if let known = moderators[project] { return known }
        let moderator = ProjectModerator(node.read { $0.moderation(of: project) })
        moderators[project] = moderator
        return moderator
    }

    private func count(_ verdict: Verdict?) -> Verdict? {
        if verdict != nil { node.metrics.count(.textsModerated) }
        return verdict
    }

    /// Checks the size and content of an agent's text. Calls `accepted` with the verdict if the
    /// text may be submitted, and otherwise responds to the request.
    func moderate(
        _ text: Text, _ entities: [TextEntity], fileNames: [Text] = [], in id: SessionID,
        isConfirmed: Bool, _ call: APICall, accepted: @escaping (Verdict?) -> Void
    ) throws(Problem) {
        try ReplySize.check(text, entities)
        guard let project = node.read({ $0.session(id)?.project }) else { return accepted(nil) }
        let judge = { [self] (found: Verdict?) throws(Problem) in
            guard let verdict = count(found) else { return accepted(nil) }
            switch verdict.action {
            // A retry gets the outbox ID of a first attempt that preceded the rule.
            case .block:
                call.queue(.moderation(.refuseReply(id, by: call.caller.agent, verdict)), in: id)
            case .confirm where !isConfirmed:
                try askToConfirm(verdict, call) { accepted(verdict) }
            case .flag, .confirm: accepted(verdict)
            }
        }
        let (moderator, whole) = (moderator(of: project), text.withAddresses(of: entities))
        let details = moderator.details(of: text, entities, fileNames: fileNames)
        let bytes = details.reduce(whole.utf8.count) { $0 + $1.utf8.count }
        let check = { @Sendable in moderator.verdict(on: whole, .outbound, details: details) }
        guard bytes > moderator.maxBytesOnLoop else { return try judge(check()) }
        call.offLoop(check, completion: judge)
    }

    /// Calls `accepted` unless the wallet rule blocks one of the values of a customer's fields.
    /// Placeholders put them into automatic messages, which would then be blocked.
    func refuseWallets(
        in values: [(field: String, text: Text)], of project: ProjectID, _ call: APICall,
        accepted: @escaping () -> Void
    ) {
        let moderator = moderator(of: project)
        guard moderator.walletAction == .block, !values.isEmpty else { return accepted() }
        call.offLoop {
            values.first { moderator.walletVerdict(on: $0.text) != nil }?.field
        } completion: { field throws(Problem) in
            guard let field else { return accepted() }
            throw .invalidField(
                field, .moderation, "has a wallet address that is not approved.",
                hint: "Write the address in a note, or ask a manager to set the field.")
        }
    }

    /// Checks the texts of a broadcast. Calls `accepted` unless a rule blocks one of them. The
    /// wallet rule blocks whatever its action is, because no session would show its mark.
    func refuseBlocked(
        _ texts: [(field: String, text: Text)], in project: ProjectID, _ call: APICall,
        accepted: @escaping () -> Void
    ) {
        let moderator = moderator(of: project)
        refuse(texts, in: project, call, by: { moderator.refusal(ofBroadcast: $0) }, then: accepted)
    }

    /// Checks the texts of a menu or of automatic messages. Calls `accepted` unless the wallet rule
    /// would keep one of them from being sent.
    func refuseWallets(
        inAutomatic texts: @autoclosure () -> [(field: String, text: Text)], of project: ProjectID,
        _ call: APICall, accepted: @escaping () -> Void
    ) {
        let moderator = moderator(of: project)
        // Only on request: clients and exports of earlier releases may store such texts.
        guard moderator.walletAction == .block, call.parameter("checkWallets") == "true" else {
            return accepted()
        }
        refuse(texts(), in: project, call, by: { moderator.walletRefusal(of: $0) }, then: accepted)
    }

    private func refuse(
        _ texts: [(field: String, text: Text)], in project: ProjectID, _ call: APICall,
        by refusal: @escaping @Sendable (Text) -> Verdict?, then accepted: @escaping () -> Void
    ) {
        let blanks = node.state.emptyPlaceholders(of: project)
        call.offLoop { () -> (field: String, verdict: Verdict)? in
            for (field, text) in texts {
                // An empty placeholder, or its fallback, joins the parts of an address or a word.
                let joined = text.withoutLines(of: "minutes").filled(blanks)
                let forms = joined == text ? [text] : [text, joined]
                if let verdict = forms.lazy.compactMap(refusal).first {
                    return (field, verdict)
                }
            }
            return nil
        } completion: { [self] found throws(Problem) in
            guard let found else { return accepted() }
            throw Problem(
                422, "text_blocked", "Message blocked",
                detail: "The moderation rule \"\(found.verdict.rule)\" blocks \(found.field).",
                hint: "Change the text.", rule: .moderation, field: found.field,
                verdict: count(found.verdict))
        }
    }

    /// Responds that the text needs confirmation, unless the request is a retry: its first attempt
    /// may have been sent before the rule existed.
    private func askToConfirm(
        _ verdict: Verdict, _ call: APICall, retry: @escaping () -> Void
    ) throws(Problem) {
        let problem = Problem(
            422, "confirm_text", "Confirmation required",
            detail: verdict.walletFinding
                ?? "The message matches the moderation rule \"\(verdict.rule)\".",
            hint: "Change the text, or send it again with \"confirm\": true. The confirmation "
                + "is recorded.", rule: .moderation, verdict: verdict)
        guard let key = try call.requestKey else { throw problem }
        call.context.catchUp(call.exchange) { [node] in
            if node.hasAnswered(key) { retry() } else { call.respond(problem) }
        }
    }
}

extension Problem {
    /// A rule blocks the text of a request, or did at its first attempt.
    static func textBlocked(_ command: Command) -> Problem {
        var verdict: Verdict?
        if case .refuseReply(_, _, let own)? = command.of(ModerationCommand.self) { verdict = own }
        return Problem(
            422, "text_blocked", "Message blocked",
            detail: verdict?.walletFinding
                ?? verdict.map { "The moderation rule \"\($0.rule)\" blocks this message." }
                ?? "A moderation rule blocked this message when it was first submitted.",
            hint: "Change the text. The attempt is recorded in the session.",
            rule: .moderation, verdict: verdict)
    }
}

extension Text {
    /// The text, and in lines of their own the addresses that lie behind its words: what leads
    /// somewhere is said, too.
    func withAddresses(of entities: [TextEntity]) -> Text {
        var text = self
        for entity in entities where entity.kind == .textLink {
            text.utf8.append(UInt8(ascii: "\n"))
            text.utf8 += entity.value.utf8
        }
        return text
    }
}
