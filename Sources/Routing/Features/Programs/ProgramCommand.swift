import Wire

/// The commands that queue a bot program's updates and record their delivery.
public enum ProgramCommand: Hashable, Sendable {
    /// `Command.update` for a project with a program. `asks` is set if the customer asks for a
    /// person. The last value is nil if the program must not get the update.
    case update(InboundUpdate, asks: HandoverCause?, ProgramUpdate?)
    /// Records `getUpdates` calls. Refused as `wrongState` while the program has a webhook.
    case polled(ProjectID, PollReport)
    /// Sets or deletes the program's webhook. Nil for `allowed` keeps the kinds of updates.
    case setWebhook(ProjectID, ProgramWebhook?, allowed: AllowedUpdates?, dropsPending: Bool)
    /// Records the IDs that the webhook accepted, and why the last attempt failed, if one did.
    case finishDeliveries(ProjectID, delivered: [Int64], failure: Text?)
    /// Drops the updates that are too old. The outcome counts them.
    case expire(ProjectID)
    /// Level 5: records the IDs that the webhook did not accept.
    case failDeliveries(ProjectID, [Int64])
    /// Level 5: gives the program a chat that still waits for an agent, if its latest session has
    /// this version and the customer has not written since the handover.
    case takeBack(Chat, version: UInt64)
}

extension Command {
    /// A command for a bot program's updates.
    public static func program(_ command: ProgramCommand) -> Command { Command(command) }
}

extension ProgramCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .update(let inbound, _, _):
            CommandTraits(max(.fourth, inbound.level), isIdempotent: true)
        case .polled(_, let report):
            CommandTraits(report.skipped == 0 ? .fourth : .fifth, isIdempotent: true)
        case .finishDeliveries, .expire: CommandTraits(.fourth, isIdempotent: true)
        case .failDeliveries: CommandTraits(.fifth, isIdempotent: true)
        case .takeBack: CommandTraits(.fifth)
        case .setWebhook(let project, _, _, _):
            CommandTraits(.fourth, audit: (.changedWebhook, .project(project)))
        }
    }

    var forJournal: Command {
        switch self {
        case .update(let inbound, let asks, _):
            Command.bot(.receive(inbound, asks: asks)).forJournal
        case .polled, .setWebhook, .finishDeliveries, .expire, .failDeliveries: .advance
        case .takeBack: Command(self)
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .update(let inbound, _, let update):
            // No session owns what happens in a group or in an inline query.
            inbound.chat.map { [.customer($0)] } ?? (update == nil ? [] : [.unknown])
        case .polled, .setWebhook, .finishDeliveries, .expire, .failDeliveries: []
        case .takeBack(let chat, _): [.customer(chat)]
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        if case .takeBack(let chat, _) = self {
            return state.sessions.evicted.latest(of: chat).map { [$0] } ?? []
        }
        guard case .update(let update, _, let copy) = self else { return [] }
        let ids = state.evictedSessions(neededBy: .update(update))
        guard ids.isEmpty, let copy else { return ids }
        return state.evictedSession(toDisclose: copy, of: update.project).map { [$0] } ?? []
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        guard case .takeBack(let chat, let version) = self else { return self }
        return .takeBack(Chat(project: chat.project, user: replace(chat, index)), version: version)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .update(let inbound, let asks, let update):
            state.receive(inbound, asks: asks, forProgram: update)
        case .polled(let project, let report): state.notePoll(of: project, report)
        case .setWebhook(let project, let webhook, let allowed, let dropsPending):
            state.setWebhook(of: project, webhook, allowed, dropsPending: dropsPending)
        case .finishDeliveries(let project, let delivered, let failure):
            state.finishDeliveries(of: project, delivered, failure: failure)
        case .expire(let project): state.expireUpdates(of: project)
        case .failDeliveries(let project, let ids): state.failDeliveries(of: project, ids)
        case .takeBack(let chat, let version): state.takeBack(chat, version: version)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case update = 197
        case polled = 198
        case setWebhook = 199
        case finishDeliveries = 200
        case expire = 201
        case failDeliveries = 161
        case takeBack = 202
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .update(let inbound, let asks, let update):
            put(.update, inbound, asks, update, into: &writer)
        case .polled(let project, let report): put(.polled, project, report, into: &writer)
        case .setWebhook(let project, let webhook, let allowed, let dropsPending):
            put(.setWebhook, project, webhook, allowed, dropsPending, into: &writer)
        case .finishDeliveries(let project, let delivered, let failure):
            put(.finishDeliveries, project, delivered, failure, into: &writer)
        case .expire(let project): put(.expire, project, into: &writer)
        case .failDeliveries(let project, let ids):
            put(.failDeliveries, project, ids, into: &writer)
        case .takeBack(let chat, let version):
            put(.takeBack, chat.project, chat.user, version, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .update: self = .update(try r.take(), asks: try r.take(), try r.take())
        case .polled: self = .polled(try r.take(), try r.take())
        case .setWebhook:
            self = .setWebhook(
                try r.take(), try r.take(), allowed: try r.take(), dropsPending: try r.take())
        case .finishDeliveries:
            self = .finishDeliveries(try r.take(), delivered: try r.take(), failure: try r.take())
        case .expire: self = .expire(try r.take())
        case .failDeliveries: self = .failDeliveries(try r.take(), try r.take())
        case .takeBack:
            let chat = Chat(project: try r.take(), user: try r.take())
            self = .takeBack(chat, version: try r.take())
        }
    }
}
