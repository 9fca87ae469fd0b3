import RoutingModel
import Wire

/// An agent's latest assignments, for the limit `newPerMinute` and the strategy `leastLoaded`.
public struct RecentAssignments: Equatable, Sendable {
    /// One assignment inside the window.
    package struct Entry: Hashable, Sendable {
        var at: LogTime
        var project: ProjectID
    }
    /// The window of `newPerMinute`.
    static let windowMilliseconds: Int64 = 60_000
    /// The largest `newPerMinute` that can be set, and so what is worth remembering.
    package static let maxEntries = ProjectSettings.mostPerMinute

    /// Assignments in the window, oldest first; kept only while some limit applies.
    package private(set) var entries: [Entry] = []
    /// The log index of the last assignment; 0 before the first.
    public private(set) var lastIndex: Int64 = 0

    /// An agent who has never been assigned a session.
    public init() {}

    /// The agent was assigned a session.
    package mutating func note(_ moment: Moment, project: ProjectID, isLimited: Bool) {
        lastIndex = moment.index
        let horizon = moment.time.adding(milliseconds: -Self.windowMilliseconds)
        if let oldest = entries.first, oldest.at <= horizon {
            entries.removeAll { $0.at <= horizon }
        }
        guard isLimited else { return }
        entries.append(Entry(at: moment.time, project: project))
        if entries.count > Self.maxEntries { entries.removeFirst() }
    }

    /// Drops the assignments that are dated after `time`; false if there are none.
    package mutating func forget(after time: LogTime) -> Bool {
        guard let last = entries.last, last.at > time else { return false }
        entries.removeAll { $0.at > time }
        return true
    }

    /// The account's or the project's limit, if reached. If both are, the one that lasts longer.
    package func reachedLimit(
        ofAccount accountLimit: UInt32, orProject projectLimit: UInt32, _ project: ProjectID,
        at time: LogTime
    ) -> RateLimit? {
        let inAll = limitedUntil(accountLimit, in: nil, at: time)
        if let until = limitedUntil(projectLimit, in: project, at: time),
            inAll.map({ $0 < until }) ?? true
        {
            return RateLimit(limit: projectLimit, count: count(in: project, at: time), until: until)
        }
        return inAll.map {
            RateLimit(limit: accountLimit, count: count(in: nil, at: time), until: $0)
        }
    }

    /// When the agent will be below a limit again, in all projects or in one. Nil if they are below
    /// it now, or if the limit is 0.
    package func limitedUntil(_ limit: UInt32, in project: ProjectID?, at time: LogTime) -> LogTime?
    {
        guard limit > 0, entries.count >= limit else { return nil }
        var left = limit
        for entry in entries.reversed() where project == nil || entry.project == project {
            left -= 1
            if left == 0 {
                let until = entry.at.adding(milliseconds: Self.windowMilliseconds)
                return time < until ? until : nil
            }
        }
        return nil
    }

    /// How many assignments are in the window, over all projects or in one.
    private func count(in project: ProjectID?, at time: LogTime) -> UInt32 {
        let horizon = time.adding(milliseconds: -Self.windowMilliseconds)
        let counted = entries.count {
            $0.at > horizon && (project == nil || $0.project == project)
        }
        return UInt32(clamping: counted)
    }
}

extension RecentAssignments {
    /// The row's value.
    package func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 8 + entries.count * 6)
        writer.zigzag(lastIndex)
        writer.varint(UInt64(entries.count))
        var before: Int64 = 0
        for entry in entries {
            writer.zigzag(entry.at.milliseconds &- before)
            writer.put(entry.project)
            before = entry.at.milliseconds
        }
        return writer.bytes
    }

    /// Decodes a row.
    package init(value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        lastIndex = try reader.zigzag()
        var before: Int64 = 0
        for _ in 0..<(try reader.count(limit: Int(Self.maxEntries))) {
            before = before &+ (try reader.zigzag())
            entries.append(
                Entry(at: LogTime(milliseconds: before), project: try reader.take()))
        }
        try reader.expectEnd()
    }
}
