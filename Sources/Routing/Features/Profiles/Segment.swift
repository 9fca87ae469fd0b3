import Wire

/// Identifies a segment.
public struct SegmentID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The segment with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension SegmentID: Coded {}

/// A named filter of a project's customers. Its members are computed whenever it is used.
public struct Segment: Hashable, Sendable {
    /// Segments of one project.
    public static let limit = 100
    /// The length of a name.
    public static let nameBytes = 1...100

    /// The segment's ID.
    public let id: SegmentID
    /// The project whose customers it selects.
    public let project: ProjectID
    /// Unique in the project.
    public let name: Text
    /// As it was saved. Pass it through `RoutingState.resolve` before use.
    public internal(set) var filter: CustomerFilter
}

extension Segment {
    fileprivate func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(project)
        writer.put(name)
        writer.put(filter)
        return writer.bytes
    }

    init(id: SegmentID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: try reader.take(), name: try reader.take(), filter: try reader.take())
        try reader.expectEnd()
    }
}

extension RoutingState {
    /// A project's segments, oldest first.
    public func segments(of project: ProjectID) -> [Segment] {
        features.profiles.segments.values.filter { $0.project == project }.sorted { $0.id < $1.id }
    }

    func hasSegments(_ project: ProjectID) -> Bool {
        features.profiles.segmentCounts[project] != nil
    }

    func hasSegment(_ id: SegmentID) -> Bool { features.profiles.segments[id] != nil }

    /// A segment of a project.
    public func segment(_ id: SegmentID, of project: ProjectID) -> Segment? {
        features.profiles.segments[id].flatMap { $0.project == project ? $0 : nil }
    }

    /// Creates a segment, or replaces the one with `id`. A filter that does not fit the project is
    /// stored too, since any later change of the schema can have the same result.
    mutating func saveSegment(
        _ id: SegmentID?, in project: ProjectID, by: AgentID?, name: Text, _ filter: CustomerFilter
    ) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        if let id, segment(id, of: project) == nil { return .refused(.notFound) }
        guard Segment.nameBytes.contains(name.utf8.count) else { return .refused(.invalid("name")) }
        guard filter.isWithinLimits else { return .refused(.invalid("filter")) }
        let others = segments(of: project).filter { $0.id != id }
        guard !others.contains(where: { $0.name == name }) else { return .refused(.alreadyExists) }
        guard others.count < Segment.limit else { return .refused(.invalid("segments")) }
        let segment = Segment(
            id: id ?? SegmentID(now.index), project: project, name: name,
            filter: resolve(filter, in: project).filter)
        if !hasSegments(project) { didChangeFeatureUse(in: project) }
        features.profiles.put(segment)
        draft.applied.write(.segment, segment.id.rawValue, as: segment.encoded())
        return .done(id: segment.id.rawValue)
    }

    /// Marks the segments that have lost values in a change of the schema.
    mutating func markOutdatedSegments(of project: ProjectID, after old: CustomerSchema) {
        let removals = old.removals(by: customerSchema(of: project))
        for var segment in segments(of: project) {
            guard let filter = segment.filter.outdated(by: removals, from: old) else { continue }
            segment.filter = filter
            features.profiles.put(segment)
            draft.applied.write(.segment, segment.id.rawValue, as: segment.encoded())
        }
    }

    mutating func removeSegment(_ id: SegmentID, of project: ProjectID, by: AgentID?) -> Outcome {
        guard isManager(by, of: project) else { return .refused(.forbidden) }
        guard segment(id, of: project) != nil else { return .refused(.notFound) }
        features.profiles.remove(id)
        if !hasSegments(project) { didChangeFeatureUse(in: project) }
        draft.applied.write(.segment, id.rawValue, as: nil)
        return .done(id: id.rawValue)
    }
}
