import Wire

/// The commands for a project's moderation.
public enum ModerationCommand: Hashable, Sendable {
    /// Replaces the rules, and the wallet rule unless that is nil.
    case set(ProjectID, by: AgentID?, [ModerationRule], WalletRule? = nil)
    /// Records that a rule blocked an agent's message or edit.
    case refuseReply(SessionID, by: AgentID, Verdict)
}

extension Command {
    /// A command for a project's moderation.
    public static func moderation(_ command: ModerationCommand) -> Command { Command(command) }
}

extension ModerationCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .set(let id, let by, _, let wallets):
            CommandTraits(
                wallets == nil ? .second : .fourth, by: by,
                audit: (.changedModeration, .project(id)),
                on: .setting(Setting(.moderation, of: id)))
        case .refuseReply(_, let by, _): CommandTraits(.second, by: by)
        }
    }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] {
        if case .refuseReply(let id, _, _) = self { [.session(id)] } else { [] }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .refuseReply(let id, _, _) = self else { return [] }
        return [id].filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .set(let id, let by, let rules, let wallets):
            state.setModeration(id, by: by, rules, wallets)
        case .refuseReply(let id, let by, let verdict): state.refuseReply(id, by: by, verdict)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case set = 64
        case setRules = 95
        case refuseReply = 97
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .set(let id, let by, let rules, let wallets?):
            put(.set, id, by, rules, wallets, into: &writer)
        case .set(let id, let by, let rules, nil): put(.setRules, id, by, rules, into: &writer)
        case .refuseReply(let id, let by, let verdict):
            put(.refuseReply, id, by, verdict, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .set:
            self = .set(try r.take(), by: try r.take(), try r.take(), try WalletRule(from: &r))
        case .setRules: self = .set(try r.take(), by: try r.take(), try r.take())
        case .refuseReply: self = .refuseReply(try r.take(), by: try r.take(), try r.take())
        }
    }
}
