import Base
import Jobs
import Routing
import Transport
import Wire

/// Resolves the business hours of projects into UTC and puts them into the log, where no time zone
/// is known: some weeks ahead, and again before they run out or when the time zone data changes.
///
/// A calendar records the edition of its data, and any node may write it. The node with the newest
/// data decides, whoever leads. Loop's thread only.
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
        if let known, !needsReplacing(known, edition) { return }
        guard var times = HoursResolver.times(of: hours, from: node.logTime) else {
            guard reported.insert(id).inserted else { return }
            return node.log.error(
                "project time zone is unknown on this node",
                ["project": .count(id.rawValue), "zone": .text(hours.zone.string)])
        }
        times.edition = edition
        guard times != known else { return }
        node.submit(.resolveHours(id, hours, times)) { _ in
            // After a refusal or a lost answer, the next look tries again.
        }
    }

    private func needsReplacing(_ known: OpenTimes, _ edition: ZoneEdition) -> Bool {
        let now = node.logTime
        let isOlder = known.edition?.isNewer(than: edition) == true
        let left = isOlder ? Self.leftForOlderMilliseconds : Self.leftMilliseconds
        if known.end <= now.adding(milliseconds: left) { return true }
        return known.edition.map(edition.isNewer) ?? true
    }

    /// The edition of this node's data for a zone.
    private static func edition(of zone: Text) -> ZoneEdition {
        guard let modified = Zone(named: zone.string)?.modified else {
            return ZoneEdition(release: "", modified: 0)
        }
        return ZoneEdition(release: Text(ZoneDirectory.system.release), modified: modified)
    }

    /// The hours in UTC from a day before a moment on; nil: no such zone.
    static func times(of hours: Hours, from start: LogTime) -> OpenTimes? {
        guard let calendar = OpeningCalendar(hours) else { return nil }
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
