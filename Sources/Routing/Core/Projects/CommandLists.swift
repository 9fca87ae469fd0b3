import Wire

/// What the cluster has registered as a bot's commands. It lets a new leader finish a change, and
/// remove exactly the lists that the cluster has set.
public struct CommandLists: Hashable, Sendable {
    /// The two-letter languages that may have a list; an empty one stands for all others.
    public var languages: [Text]
    /// A hash of the lists; empty while they are being changed.
    public var digest: Text

    /// Every pair of letters, and the empty language.
    static let maxLanguages = 26 * 26 + 1

    /// By default, nothing is registered.
    public init(languages: [Text] = [], digest: Text = "") {
        (self.languages, self.digest) = (languages, digest)
    }
}

extension CommandLists: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(languages)
        writer.text(digest)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(languages: try reader.take(), digest: try reader.take())
    }
}

extension RoutingState {
    /// What the cluster has registered as the commands of a project's bot.
    public func commandLists(of project: ProjectID) -> CommandLists {
        records.commandLists[project] ?? CommandLists()
    }
}

/// The command with which the leader records its calls of `setMyCommands`.
public enum CommandListCommand: Hashable, Sendable {
    /// Replaces a project's record.
    case record(ProjectID, CommandLists)
}

extension Command {
    /// A command about a bot's command lists.
    public static func commandLists(_ command: CommandListCommand) -> Command { Command(command) }
}

extension CommandListCommand: CommandFamily {
    var traits: CommandTraits { CommandTraits(.fourth, isIdempotent: true) }
    var forJournal: Command { .advance }
    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .record(let project, let lists):
            guard state.project(project) != nil else { return .refused(.notFound) }
            guard lists.languages.count <= CommandLists.maxLanguages else {
                return .refused(.invalid("languages"))
            }
            let kept = lists == CommandLists() ? nil : lists
            state.records.commandLists[project] = kept
            state.draft.applied.write(.commandLists, project.rawValue, as: kept?.encodedAlone())
            return .done(id: project.rawValue)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case record = 221
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .record(let project, let lists): put(.record, project, lists, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .record: self = .record(try r.take(), try r.take())
        }
    }
}
