import Wire

/// The commands for stored files.
public enum FileCommand: Hashable, Sendable {
    /// Reserves space for a file, whose chunks follow.
    case create(in: ProjectID, by: AgentID?, name: Text, mimeType: Text, size: Int64)
    /// Stores the chunk with this number, counted from 0.
    case storeChunk(Int64, of: StoredFileID, in: ProjectID, [UInt8])
    /// Deletes an unused file.
    case delete(StoredFileID, of: ProjectID, by: AgentID?)
}

extension Command {
    /// A command for stored files.
    public static func files(_ command: FileCommand) -> Command { Command(command) }
}

extension FileCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .create(let project, let by, _, _, _):
            CommandTraits(.fourth, by: by, audit: (.storedFile, .project(project)))
        case .storeChunk: CommandTraits(.fourth, isIdempotent: true)
        case .delete(_, let project, let by):
            CommandTraits(.fourth, by: by, audit: (.deletedFile, .project(project)))
        }
    }

    var forJournal: Command {
        switch self {
        case .create, .storeChunk, .delete: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .create(let project, let by, let name, let mimeType, let size):
            state.createFile(in: project, by: by, name: name, mimeType: mimeType, size: size)
        case .storeChunk(let number, let id, let project, let bytes):
            state.storeChunk(number, of: id, in: project, bytes)
        case .delete(let id, let project, let by): state.deleteFile(id, of: project, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case create = 151
        case storeChunk = 152
        case delete = 153
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .create(let project, let by, let name, let mimeType, let size):
            put(.create, project, by, name, mimeType, size, into: &writer)
        case .storeChunk(let number, let id, let project, let bytes):
            put(.storeChunk, number, id, project, into: &writer)
            writer.blob(bytes)
        case .delete(let id, let project, let by): put(.delete, id, project, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .create:
            self = .create(
                in: try r.take(), by: try r.take(), name: try r.take(), mimeType: try r.take(),
                size: try r.take())
        case .storeChunk:
            self = .storeChunk(try r.take(), of: try r.take(), in: try r.take(), try r.blob())
        case .delete: self = .delete(try r.take(), of: try r.take(), by: try r.take())
        }
    }
}
