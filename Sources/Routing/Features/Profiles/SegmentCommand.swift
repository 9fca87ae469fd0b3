import Wire

/// The commands for a project's list of customers.
public enum SegmentCommand: Hashable, Sendable {
    /// Creates a segment, or replaces the one with the ID.
    case save(SegmentID?, in: ProjectID, by: AgentID?, name: Text, CustomerFilter)
    /// Deletes a segment.
    case remove(SegmentID, of: ProjectID, by: AgentID?)
    /// Records in the audit log that customers are exported. The filter is left out, because it
    /// can identify a customer; `segment` is the name of the segment, or empty.
    case recordExport(of: ProjectID, by: AgentID, customers: Int64, segment: Text)
}

extension Command {
    /// A command for a project's list of customers.
    public static func segments(_ command: SegmentCommand) -> Command { Command(command) }
}

extension SegmentCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .save(let id, let project, let by, _, let filter):
            return CommandTraits(
                filter.level, by: by,
                audit: (id == nil ? .createdSegment : .changedSegment, .segments(of: project)),
                on: id.map { .setting(Setting(.segment, of: $0)) })
        case .remove(let id, let project, let by):
            return CommandTraits(
                .fourth, by: by, audit: (.removedSegment, .segments(of: project)),
                on: .setting(Setting(.segment, of: id)))
        case .recordExport(let project, let by, let customers, let segment):
            var traits = CommandTraits(
                .fourth, by: by, audit: (.exportedCustomers, .part(of: project) { _, _ in }))
            traits.audit?.details = [
                AuditFact(field: "exportedCustomers", value: Text("\(customers)")),
                AuditFact(field: "exportedSegment", value: segment),
            ].filter { !$0.value.isEmpty }
            return traits
        }
    }

    var forJournal: Command {
        switch self {
        case .save, .remove, .recordExport: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .save(let id, let project, let by, let name, let filter):
            state.saveSegment(id, in: project, by: by, name: name, filter)
        case .remove(let id, let project, let by): state.removeSegment(id, of: project, by: by)
        case .recordExport(let project, let by, _, _):
            state.isManager(by, of: project) ? .done(id: 0) : .refused(.forbidden)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case save = 217
        case remove = 218
        case recordExport = 219
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .save(let id, let project, let by, let name, let filter):
            put(.save, id, project, by, name, filter, into: &writer)
        case .remove(let id, let project, let by): put(.remove, id, project, by, into: &writer)
        case .recordExport(let project, let by, let customers, let segment):
            put(.recordExport, project, by, customers, segment, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .save:
            self = .save(
                try r.take(), in: try r.take(), by: try r.take(), name: try r.take(), try r.take())
        case .remove: self = .remove(try r.take(), of: try r.take(), by: try r.take())
        case .recordExport:
            self = .recordExport(
                of: try r.take(), by: try r.take(), customers: try r.take(), segment: try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func segments(of project: ProjectID) -> AuditSubject {
        .part(of: project) { state, facts in
            for segment in state.segments(of: project) {
                facts.add(Text("segment \(segment.name)"), segment.filter.summary)
            }
        }
    }
}
