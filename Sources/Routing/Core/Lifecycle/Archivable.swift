import Wire

/// Something that can be archived and deleted.
public enum Archivable: Hashable, Comparable, Sendable {
    /// A project.
    case project(ProjectID)
    /// A magic link.
    case link(LinkID)
    /// An agent's account.
    case agent(AgentID)

    /// The setting whose version changes with the lifecycle.
    var setting: Setting {
        switch self {
        case .project(let id): Setting(.project, of: id)
        case .link(let id): Setting(.link, of: id)
        case .agent(let id): Setting(.agent, of: id)
        }
    }

    /// How the audit log records a change to `lifecycle`.
    func audited(_ lifecycle: Lifecycle) -> (AuditLine.Act, AuditSubject) {
        switch (self, lifecycle) {
        case (.project(let id), .active): (.restoredProject, .project(id))
        case (.project(let id), .archived): (.archivedProject, .project(id))
        case (.project(let id), .deleted): (.deletedProject, .project(id))
        case (.link(let id), .active): (.restoredLink, .link(id))
        case (.link(let id), .archived): (.archivedLink, .link(id))
        case (.link(let id), .deleted): (.deletedLink, .link(id))
        case (.agent(let id), .active): (.restoredAgent, .agent(id))
        case (.agent(let id), .archived): (.archivedAgent, .agent(id))
        case (.agent(let id), .deleted): (.deletedAgent, .agent(id))
        }
    }
}

extension Archivable: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.u8(setting.kind.rawValue)
        switch self {
        case .project(let id): writer.put(id)
        case .link(let id): writer.put(id)
        case .agent(let id): writer.put(id)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case Setting.Kind.project.rawValue: self = .project(try reader.take())
        case Setting.Kind.link.rawValue: self = .link(try reader.take())
        case Setting.Kind.agent.rawValue: self = .agent(try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }
}
