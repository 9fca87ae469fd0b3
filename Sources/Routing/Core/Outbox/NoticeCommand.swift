import Wire

/// The command that sends a notice, such as an order's status (level 6). A notice goes through the
/// outbox as an automatic message does, so it answers nothing and marks no session if it fails.
public struct NoticeCommand: Hashable, Sendable {
    var customer: Chat
    let sender: AgentID
    let text: Text
    let entities: [TextEntity]
    let verdict: Verdict?
}

extension Command {
    /// Sends a notice to a customer, and records it in their latest session. The outcome has the
    /// outbox ID of its first part. A block by either side refuses it with `wrongState`.
    public static func notice(
        _ text: Text, _ entities: [TextEntity] = [], to customer: Chat, by sender: AgentID,
        verdict: Verdict? = nil
    ) -> Command {
        Command(
            NoticeCommand(
                customer: customer, sender: sender, text: text, entities: entities, verdict: verdict
            ))
    }
}

extension NoticeCommand: CommandFamily {
    var traits: CommandTraits { CommandTraits(.sixth, by: sender) }

    /// Its failure can reveal a block, which ends a waiting session.
    var forJournal: Command {
        verdict?.action == .block || entities.objection(in: text) != nil
            ? .advance : .notice(text.placeholder, to: customer, by: sender)
    }

    var customerTraces: [CustomerTrace] { [.customer(customer)] }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        state.sessions.evicted.latest(of: customer).map { [$0] } ?? []
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        var command = self
        command.customer = Chat(project: customer.project, user: replace(customer, index))
        return command
    }

    func apply(to state: inout RoutingState) -> Outcome { state.send(self) }

    enum Tag: UInt8, CaseIterable {
        case send = 252
    }

    func encode(into writer: inout ByteWriter) {
        put(.send, customer.project, customer.user, sender, text, entities, verdict, into: &writer)
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        self.init(
            customer: Chat(project: try r.take(), user: try r.take()), sender: try r.take(),
            text: try r.take(), entities: try r.take(), verdict: try r.take())
    }
}

extension RoutingState {
    fileprivate mutating func send(_ notice: NoticeCommand) -> Outcome {
        guard var session = latest[notice.customer].flatMap({ sessions[$0] }) else {
            return .refused(.notFound)
        }
        if let refusal = refusal(of: notice, in: session) { return .refused(refusal) }
        let parts = notice.text.messageParts(notice.entities, at: level)
        guard !parts.isEmpty, parts.count <= OutboxMessage.partsPerReply else {
            return .refused(.invalid("text"))
        }
        return marked(by: notice.sender, notice.verdict, in: session.id) { state in
            for (number, part) in parts.enumerated() {
                var message = state.newMessage(
                    part.text, number: Int64(number), by: .automatic, in: session)
                (message.entities, message.noticeSender) = (part.entities, notice.sender)
                state.keep(message)
                state.record(message.historyWhat, in: &session)
            }
            state.didSendLaterMessage(in: &session)
            state.store(session)
            return .done(id: state.now.index * OutboxMessage.partsPerReply)
        }
    }

    private func refusal(of notice: NoticeCommand, in session: Session) -> Refusal? {
        let (project, sender) = (session.project, notice.sender)
        // Any ID can be given fields through the API, including that of an erased person.
        let isOnlyID =
            session.isHolder && session.name.isEmpty && session.lastUpdate == 0
            && !session.isImported
        guard canSee(sender, session), !isOnlyID, !isForgotten(session),
            !awaitsErasure(session.chat)
        else { return .notFound }
        guard canReply(sender, project) || isManager(sender, of: project) else { return .forbidden }
        if let refusal = lifecycle(of: .project(project))?.refusal { return refusal }
        guard !isBarred(session.user, of: project), !session.isOutOfReach else {
            return .wrongState
        }
        // The other half is left for agents.
        if isOutboxFull(for: session, percent: 50) {
            return .invalid("too many messages wait for this chat")
        }
        return notice.entities.objection(in: notice.text).map(Refusal.invalid)
            ?? refusal(to: .write, in: session, at: now.time)
    }
}
