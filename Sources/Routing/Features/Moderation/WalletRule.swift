import Wire

/// The moderation rule for wallet addresses in texts to customers. The node that receives a text
/// recognises the addresses; the state machine only stores the rule.
public struct WalletRule: Hashable, Sendable {
    /// The most approved addresses.
    public static let limit = 100
    /// The longest address.
    public static let maxBytes = 67

    /// What happens to a text with an address that is not approved; nil turns the rule off.
    public var action: ModerationRule.Action?
    /// The project's own addresses.
    public var approved: [Text]

    /// A rule of these parts.
    public init(action: ModerationRule.Action? = nil, approved: [Text] = []) {
        (self.action, self.approved) = (action, approved)
    }
}

extension WalletRule: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(action != nil)
        if let action { writer.put(action) }
        writer.put(approved)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        let isOn: Bool = try reader.take()
        action = isOn ? try reader.takeCase() as ModerationRule.Action : nil
        approved = try reader.take()
    }
}

/// The commands for a project's moderation.
public enum ModerationCommand: Hashable, Sendable {
    /// Replaces the rules and the wallet rule. `Command.setModeration` keeps the wallet rule.
    case set(ProjectID, by: AgentID?, [ModerationRule], WalletRule)
}

extension Command {
    /// A command for a project's moderation.
    public static func moderation(_ command: ModerationCommand) -> Command { Command(command) }
}

extension ModerationCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .set(let id, let by, _, _):
            CommandTraits(
                .fourth, by: by, audit: (.changedModeration, .project(id)),
                on: .setting(Setting(.moderation, of: id)))
        }
    }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] { [] }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .set(let id, let by, let rules, let wallets):
            state.setModeration(id, by: by, rules, wallets)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case set = 64
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .set(let id, let by, let rules, let wallets):
            put(.set, id, by, rules, wallets, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .set: self = .set(try r.take(), by: try r.take(), try r.take(), try r.take())
        }
    }
}
