import Wire

/// The commands of one feature: an enum in the feature's folder, with everything that the log, the
/// audit log, the journal, erasure and a restore need to know about them.
///
/// No requirement has a default, so that the author of a command makes each decision.
protocol CommandFamily: Hashable, Sendable {
    /// The first byte of each command. A released tag is never reused, and no two families or
    /// direct commands share one.
    associatedtype Tag: RawRepresentable<UInt8>, CaseIterable

    /// The command's feature level, actor, audit entry and idempotence.
    var traits: CommandTraits { get }
    /// The command without texts, names or secrets; `.advance` if it affects no routing decision.
    var forJournal: Command { get }
    /// What a restore does about the command. Declare it in `Command+CarryOver.swift`.
    var carryOver: CarryOver { get }
    /// The owners of the customer data in the command; empty if it has none.
    var customerTraces: [CustomerTrace] { get }
    /// The evicted sessions to restore first. If there are none, `traits.target` is restored.
    func evictedSessions(in state: RoutingState) -> [SessionID]
    /// `forJournal`'s result for the entry `index`, with every customer's user ID replaced.
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self

    /// Carries out the command. The cluster is at `traits.level` or above.
    func apply(to state: inout RoutingState) -> Outcome
    /// Appends the tag and the fields.
    func encode(into writer: inout ByteWriter)
    /// Reads the fields that follow `tag`.
    init(_ tag: Tag, from reader: inout ByteReader) throws(WireError)
}

/// A command of any family.
public struct FamilyCommand: Hashable, Sendable {
    /// Every family. A feature lists its own in `Feature.commands`.
    static let families = Features.all.flatMap { $0.commands } + coreFamilies
    private static let coreFamilies: [any CommandFamily.Type] = [
        BotCommand.self,
        ChatCommand.self,
        CommandListCommand.self,
        ErasureCommand.self,
        EvictionCommand.self,
        FileCommand.self,
        KeyCommand.self,
        LegacyReply.self,
        LifecycleCommand.self,
        MentionCommand.self,
        NoteCommand.self,
        NoticeCommand.self,
        ParkingCommand.self,
        PhoneCommand.self,
        PreferenceCommand.self,
        RequestCommand.self,
        RetentionCommand.self,
        SecurityCommand.self,
        SeenCommand.self,
        SendingCommand.self,
        SnoozeCommand.self,
        StaffCommand.self,
        SuggestionCommand.self,
        TotalsCommand.self,
        TransferCommand.self,
        UndeliveredCommand.self,
    ]

    let base: any CommandFamily

    /// Whether both are the same command of the same family.
    public static func == (a: FamilyCommand, b: FamilyCommand) -> Bool { a.base.equals(b.base) }

    /// Hashes the command.
    public func hash(into hasher: inout Hasher) { base.hash(into: &hasher) }
}

extension Command {
    /// A family's command as a log command.
    init(_ command: some CommandFamily) { self = .family(FamilyCommand(base: command)) }

    /// Reads the rest of a command whose tag, at offset `start`, is not that of a direct command.
    init(familyTag tag: UInt8, at start: Int, from reader: inout ByteReader) throws(WireError) {
        for family in FamilyCommand.families {
            if let command = try family.decode(tag, from: &reader) {
                self = command
                return
            }
        }
        throw reader.unknown(tag, at: start)
    }

    /// The command, if it is of this family.
    public func of<Family>(_ family: Family.Type) -> Family? {
        if case .family(let command) = self { command.base as? Family } else { nil }
    }
}

extension CommandFamily {
    fileprivate func equals(_ other: any CommandFamily) -> Bool { self == other as? Self }

    /// The command with this tag; nil, without reading, if the tag is not the family's.
    fileprivate static func decode(
        _ tag: UInt8, from reader: inout ByteReader
    ) throws(WireError) -> Command? {
        guard let tag = Tag(rawValue: tag) else { return nil }
        return Command(try Self(tag, from: &reader))
    }

    /// Appends a tag, then the fields in order.
    func put<each Field: Coded>(
        _ tag: Tag, _ field: repeat each Field, into writer: inout ByteWriter
    ) {
        writer.u8(tag.rawValue)
        repeat writer.put(each field)
    }
}
