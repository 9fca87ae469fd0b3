import Wire

/// Adds up the clicks of one transaction by link and minute. A click changes up to 27 counters, and
/// most of them are the same as for the link's previous click, so they need no search.
struct ClickTally: Sendable {
    /// A change of the sums in each `VisitChain`.
    struct Change: Sendable {
        var link = LinkCounters.Sums.zero
        var project = LinkCounters.Sums.zero

        fileprivate mutating func add(_ other: Change) {
            link &+= other.link
            project &+= other.project
        }
    }

    private struct Group: Hashable, Sendable {
        let link, project, minute: Int64
    }

    private struct Entry: Sendable {
        let group: Group
        let kind: LinkCounters.Kind
        let value: Text
        var change = Change()
    }

    /// Positions in `entries`.
    private struct Positions: Sendable {
        var total: Int?
        /// For each `ClickProperty`.
        var byValue: [[Text: Int]] = ClickProperty.allCases.map { _ in [:] }
        var latest: [Int?] = ClickProperty.allCases.map { _ in nil }
    }

    private var entries: [Entry] = []
    private var groups: [Group: Positions] = [:]

    /// About the number of counters that have changed.
    var count: Int { 2 * entries.count }

    mutating func add(_ change: Change, _ facts: ClickRows.Facts, project: Int64) {
        let group = Group(
            link: facts.link, project: project, minute: TimeBuckets.start(of: facts.at, level: 0))
        Self.add(change, facts.values, group, &groups[group, default: Positions()], &entries)
    }

    private static func add(
        _ change: Change, _ values: [Text], _ group: Group, _ positions: inout Positions,
        _ entries: inout [Entry]
    ) {
        let total = positions.total ?? entries.count
        if total == entries.count { entries.append(Entry(group: group, kind: .clicks, value: "")) }
        positions.total = total
        entries[total].change.add(change)
        for place in values.indices where !values[place].isEmpty {
            let value = values[place]
            let latest = positions.latest[place].flatMap { entries[$0].value == value ? $0 : nil }
            let position = latest ?? positions.byValue[place][value] ?? entries.count
            if position == entries.count {
                let kind = LinkCounters.Kind.property(ClickProperty.allCases[place])
                entries.append(Entry(group: group, kind: kind, value: value))
                positions.byValue[place][value] = position
            }
            if latest == nil { positions.latest[place] = position }
            entries[position].change.add(change)
        }
    }

    /// Passes the sums on, and starts again.
    mutating func move(to counters: inout LinkCounters) {
        for entry in entries {
            let (link, at) = (entry.group.link, entry.group.minute)
            let project = VisitChain.project.scope(link: link, project: entry.group.project)
            counters.add(entry.change.link, link, entry.kind, entry.value, at: at)
            counters.add(entry.change.project, project, entry.kind, entry.value, at: at)
            guard entry.kind == .clicks else { continue }
            // In a project's report, each link counts as in its own report.
            counters.add(entry.change.link, project, .links, Text(String(link)), at: at)
        }
        self = ClickTally()
    }
}
