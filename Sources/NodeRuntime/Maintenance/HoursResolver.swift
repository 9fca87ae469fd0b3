import Base
import Jobs
import Routing
import Transport
import Wire

/// Resolves the business hours of projects into UTC and puts them into the log, where no time zone
/// is known: some weeks ahead, and again before they run out or when the time zone data changes.
///
/// From level 4 on, a calendar records the edition of its data and any node may write it. The node
/// with the newest data decides, whoever leads. Loop's thread only.
package final class HoursResolver: Job {
    /// How often a node checks the calendars.
    static let interval: Duration = .seconds(5)
    /// How far ahead they are resolved, in days.
    static let daysAhead: Int64 = 28
    /// They are resolved again when less than this is left.
    static let leftMilliseconds: Int64 = 14 * 86_400_000
    /// A node with older data waits until less than this is left.
    static let leftForOlderMilliseconds: Int64 = 10 * 86_400_000

    private unowned let node: any JobContext
    /// Below level 4, the edition against which each project's calendar was last checked.
    private var checked: [ProjectID: ZoneEdition] = [:]
    /// The projects whose unknown time zone has been logged.
    private var reported: Set<ProjectID> = []

    init(node: any JobContext) { self.node = node }

    /// Begins to look.
    package func start() {
        node.every(HoursResolver.interval) { [self] in
            if node.officeEpoch != nil || node.whyNotReady == nil { look() }
        }
    }

    private func look() {
        var editions: [Text: ZoneEdition] = [:]
        for project in node.state.projects {
            guard let hours = project.settings.hours else { continue }
            let edition = editions[hours.zone] ?? Self.edition(of: hours.zone)
            editions[hours.zone] = edition
            resolve(hours, of: project.id, edition)
        }
    }

    /// Resolves a project's hours if the stored calendar is missing, short or outdated.
    package func resolve(_ project: Project) {
        guard let hours = project.settings.hours else { return }
        resolve(hours, of: project.id, Self.edition(of: hours.zone))
    }

    private func resolve(_ hours: Hours, of id: ProjectID, _ edition: ZoneEdition) {
        let known = node.state.openTimes(of: id)
        if let known, !needsReplacing(known, of: id, hours, edition) {
            checked[id] = edition
            return
        }
        guard var times = HoursResolver.times(of: hours, from: node.logTime) else {
            guard reported.insert(id).inserted else { return }
            return node.log.error(
                "project time zone is unknown on this node",
                ["project": .count(id.rawValue), "zone": .text(hours.zone.string)])
        }
        if node.state.level.has(.timeZoneEditions) { times.edition = edition }
        guard times != known else { return }
        node.submit(.resolveHours(id, hours, times)) { [weak self] answer in
            // After a refusal or a lost answer, the next look tries again.
            if case .applied(_, .done) = answer { self?.checked[id] = edition }
        }
    }

    private func needsReplacing(
        _ known: OpenTimes, of id: ProjectID, _ hours: Hours, _ edition: ZoneEdition
    ) -> Bool {
        let now = node.logTime
        let isOlder = known.edition?.isNewer(than: edition) == true
        let left = isOlder ? Self.leftForOlderMilliseconds : Self.leftMilliseconds
        if known.end <= now.adding(milliseconds: left) { return true }
        if node.state.level.has(.timeZoneEditions) {
            return known.edition.map(edition.isNewer) ?? true
        }
        // The calendar's edition is unknown. Replacing it only after an update of this node's data,
        // or if it follows the built-in data, keeps two nodes from undoing each other's work.
        if let last = checked[id] { return edition.isNewer(than: last) }
        guard let builtIn = Self.times(of: hours, from: now, in: nil),
            let own = Self.times(of: hours, from: now)
        else { return false }
        return known.agrees(with: builtIn, from: now) && !known.agrees(with: own, from: now)
    }

    /// The edition of this node's data for a zone.
    private static func edition(of zone: Text) -> ZoneEdition {
        guard let modified = Zone(named: zone.string)?.modified else {
            return ZoneEdition(release: "", modified: 0)
        }
        return ZoneEdition(release: Text(ZoneDirectory.system.release), modified: modified)
    }

    /// The hours in UTC from a day before a moment on; nil: no such zone.
    static func times(
        of hours: Hours, from start: LogTime, in directory: ZoneDirectory? = .system
    ) -> OpenTimes? {
        guard let calendar = OpeningCalendar(hours, in: directory) else { return nil }
        let today = calendar.zone.day(of: start.milliseconds)
        let endDay = today + daysAhead
        let spans = calendar.spans(on: (today - 1)..<endDay)
        guard spans.count <= OpenTimes.limit else {
            return OpenTimes(
                spans: Array(spans.prefix(OpenTimes.limit)), end: spans[OpenTimes.limit].from)
        }
        // After the last span, `end` counts as the next opening. That must be true unless the hours
        // are resolved again before the last span is over.
        let lastWeek = calendar.start(of: endDay - 7)
        let isLongClosed = !hours.week.isEmpty && !spans.contains { lastWeek < $0.to }
        return OpenTimes(
            spans: spans,
            end: isLongClosed ? calendar.firstOpening(from: endDay) : calendar.start(of: endDay))
    }
}

extension OpenTimes {
    /// Whether both open and close at the same moments, from `start` until these times end.
    fileprivate func agrees(with other: OpenTimes, from start: LogTime) -> Bool {
        let turns = (spans + other.spans).flatMap { [$0.from, $0.to] } + [start, other.end]
        return turns.filter { start <= $0 && $0 < end }
            .allSatisfy { isOpen(at: $0) == other.isOpen(at: $0) }
    }
}
