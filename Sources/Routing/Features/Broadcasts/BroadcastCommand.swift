import Wire

/// The commands for broadcasts: first those of members, then those of the leader.
public enum BroadcastCommand: Hashable, Sendable {
    /// Creates a draft, or replaces the one with the ID.
    case save(BroadcastID?, in: ProjectID, by: AgentID?, BroadcastContent)
    /// Deletes a draft or a broadcast that has ended.
    case remove(BroadcastID, by: AgentID?)
    /// Schedules a draft.
    case start(BroadcastID, by: AgentID?)
    /// Stops sending. A broadcast that has not begun becomes a draft again.
    case pause(BroadcastID, by: AgentID?)
    /// Continues a paused broadcast, once no other of the project is sending.
    case resume(BroadcastID, by: AgentID?)
    /// Ends a broadcast and withdraws its queued messages.
    case cancel(BroadcastID, by: AgentID?)
    /// Sends the message to one customer, outside the report. The outcome is their session.
    case trial(BroadcastID, by: AgentID?, to: TelegramID)
    /// Lets a scheduled broadcast send.
    case begin(BroadcastID, recipients: Int64)
    /// Queues the messages of ascending customers, if `from` is `BroadcastProgress.next`. The
    /// outcome counts the messages.
    case queue(BroadcastID, from: TelegramID, [TelegramID])
    /// `queue` without restoring sessions (level 5); see `RoutingState.queueCommand`. It is refused
    /// if the excerpt of an evicted session is missing, or may have changed since the log index.
    case queueWithExcerpts(
        BroadcastID, from: TelegramID, [TelegramID], [EvictedSession], readAt: Int64)
    /// Ends a broadcast that has no recipients left and no messages in the outbox.
    case finish(BroadcastID)
    /// Pauses a broadcast that cannot be sent.
    case halt(BroadcastID, Broadcast.Problem)
    /// Fails queued messages that Telegram's rate limit for their chats holds back (level 8).
    case giveUp(BroadcastID, [OutboxID])
}

extension Command {
    /// A command for a broadcast.
    public static func broadcast(_ command: BroadcastCommand) -> Command { Command(command) }

    /// Whether its entry's outbox IDs are for a broadcast's messages, which the journal lacks.
    var queuesBroadcast: Bool {
        if case .through(_, let command) = self { return command.queuesBroadcast }
        return of(BroadcastCommand.self)?.addressees != nil
    }
}

extension BroadcastCommand {
    /// The customers whom the command sends a broadcast; nil for the other commands.
    var addressees: (broadcast: BroadcastID, users: [TelegramID])? {
        switch self {
        case .trial(let id, _, let user): (id, [user])
        case .queue(let id, _, let users), .queueWithExcerpts(let id, _, let users, _, _):
            (id, users)
        case .save, .remove, .start, .pause, .resume, .cancel, .begin, .finish, .halt, .giveUp: nil
        }
    }
}

extension BroadcastCommand: CommandFamily {
    var traits: CommandTraits {
        func audited(_ act: AuditLine.Act, _ id: BroadcastID?, _ by: AgentID?) -> CommandTraits {
            CommandTraits(
                .fourth, by: by, audit: (act, .broadcast(id)),
                on: id.map { .setting(Setting(.broadcast, of: $0)) })
        }
        switch self {
        case .save(let id, _, let by, let content):
            var traits = audited(id == nil ? .createdBroadcast : .changedBroadcast, id, by)
            if content.filter != nil || content.text.isFormatted { traits.level = .fifth }
            if content.filter?.dedicatedAgent != nil { traits.level = .seventh }
            return traits
        case .remove(let id, let by): return audited(.removedBroadcast, id, by)
        case .start(let id, let by): return audited(.startedBroadcast, id, by)
        case .pause(let id, let by): return audited(.pausedBroadcast, id, by)
        case .resume(let id, let by): return audited(.resumedBroadcast, id, by)
        case .cancel(let id, let by): return audited(.cancelledBroadcast, id, by)
        case .trial(let id, let by, _):
            var traits = audited(.sentBroadcastTrial, id, by)
            traits.target = nil
            traits.audit?.details = [AuditFact(field: "trial", value: "yes")]
            return traits
        case .queue: return CommandTraits(.fourth, isIdempotent: true)
        case .queueWithExcerpts: return CommandTraits(.fifth, isIdempotent: true)
        case .halt(_, .walletBlocked): return CommandTraits(.fifth)
        case .begin, .finish, .halt: return CommandTraits(.fourth)
        case .giveUp: return CommandTraits(.eighth, isIdempotent: true)
        }
    }

    var forJournal: Command {
        switch self {
        case .save(let id, let project, let by, let content):
            guard content.violation == nil else { return .advance }
            return .broadcast(.save(id, in: project, by: by, content.forJournal))
        // The messages decide nothing. An empty batch stands for them; see `queuesBroadcast`.
        case .trial(let id, _, _), .queue(let id, _, _), .queueWithExcerpts(let id, _, _, _, _):
            return .broadcast(.queue(id, from: TelegramID(0), []))
        case .remove, .start, .pause, .resume, .cancel, .begin, .finish, .halt: return Command(self)
        // The journal has none of the messages.
        case .giveUp: return .advance
        }
    }

    var customerTraces: [CustomerTrace] { addressees?.users.isEmpty == false ? [.unknown] : [] }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        if case .queueWithExcerpts = self { return [] }
        guard let (id, users) = addressees, let project = state.broadcast(id)?.project else {
            return []
        }
        return state.evictedRecipients(users, of: project)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .save(let id, let project, let by, let content):
            state.saveBroadcast(id, in: project, by: by, content)
        case .remove(let id, let by): state.removeBroadcast(id, by: by)
        case .start(let id, let by): state.startBroadcast(id, by: by)
        case .pause(let id, let by): state.pauseBroadcast(id, by: by, problem: nil)
        case .resume(let id, let by): state.resumeBroadcast(id, by: by)
        case .cancel(let id, let by): state.cancelBroadcast(id, by: by)
        case .trial(let id, let by, let user): state.sendTrial(of: id, by: by, to: user)
        case .begin(let id, let recipients): state.beginBroadcast(id, recipients: recipients)
        case .queue(let id, let from, let users): state.queueBroadcast(id, from: from, users)
        case .queueWithExcerpts(let id, let from, let users, let excerpts, let index):
            state.queueBroadcast(id, from: from, users, excerpts, readAt: index)
        case .finish(let id): state.finishBroadcast(id)
        case .halt(let id, let problem): state.pauseBroadcast(id, by: nil, problem: problem)
        case .giveUp(let id, let messages): state.giveUp(messages, ofBroadcast: id)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case save = 72
        case remove = 73
        case start = 74
        case pause = 75
        case resume = 76
        case cancel = 77
        case trial = 78
        case begin = 79
        case queue = 80
        case finish = 81
        case halt = 82
        case queueWithExcerpts = 83
        case giveUp = 84
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .save(let id, let project, let by, let content):
            put(.save, id, project, by, content, into: &writer)
        case .remove(let id, let by): put(.remove, id, by, into: &writer)
        case .start(let id, let by): put(.start, id, by, into: &writer)
        case .pause(let id, let by): put(.pause, id, by, into: &writer)
        case .resume(let id, let by): put(.resume, id, by, into: &writer)
        case .cancel(let id, let by): put(.cancel, id, by, into: &writer)
        case .trial(let id, let by, let user): put(.trial, id, by, user, into: &writer)
        case .begin(let id, let recipients): put(.begin, id, recipients, into: &writer)
        case .queue(let id, let from, let users): put(.queue, id, from, users, into: &writer)
        case .queueWithExcerpts(let id, let from, let users, let excerpts, let index):
            put(.queueWithExcerpts, id, from, users, excerpts, index, into: &writer)
        case .finish(let id): put(.finish, id, into: &writer)
        case .halt(let id, let problem): put(.halt, id, problem, into: &writer)
        case .giveUp(let id, let messages): put(.giveUp, id, messages, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .save: self = .save(try r.take(), in: try r.take(), by: try r.take(), try r.take())
        case .remove: self = .remove(try r.take(), by: try r.take())
        case .start: self = .start(try r.take(), by: try r.take())
        case .pause: self = .pause(try r.take(), by: try r.take())
        case .resume: self = .resume(try r.take(), by: try r.take())
        case .cancel: self = .cancel(try r.take(), by: try r.take())
        case .trial: self = .trial(try r.take(), by: try r.take(), to: try r.take())
        case .begin: self = .begin(try r.take(), recipients: try r.take())
        case .queue: self = .queue(try r.take(), from: try r.take(), try r.take())
        case .queueWithExcerpts:
            self = .queueWithExcerpts(
                try r.take(), from: try r.take(), try r.take(), try r.take(), readAt: try r.take())
        case .finish: self = .finish(try r.take())
        case .halt: self = .halt(try r.take(), try r.take())
        case .giveUp: self = .giveUp(try r.take(), try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func broadcast(_ id: BroadcastID?) -> AuditSubject {
        .feature(id?.rawValue, project: { $0.broadcast(.init($1))?.project }) { state, id, facts in
            guard let broadcast = state.broadcast(BroadcastID(id)) else { return }
            let content = broadcast.content
            let buttons = content.buttons.map { "\($0.label.auditText) \($0.url)\($0.step)" }
            facts.add("name", content.name)
            facts.add("status", Text(broadcast.state.word))
            if let filter = content.filter {
                facts.add("audience", filter.summary)
            } else {
                facts.add("segmentId", content.segment.rawValue)
            }
            facts.add("text", content.text.auditText)
            facts.add(formattingOf: content.text, as: "textFormatting")
            if let file = content.file {
                facts.add("fileId", file.rawValue)
                facts.add("fileAs", content.isDocument ? "document" : "picture")
            }
            facts.add("buttons", Text(buttons.joined(", ")))
            facts.add("unsubscribeLabel", content.unsubscribeLabel.auditText)
            content.startAt.map { facts.add("startAt", $0.milliseconds) }
        }
    }
}
