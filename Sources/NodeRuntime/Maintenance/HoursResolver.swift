import Base
import Routing
import Transport
import Wire

/// Resolves the business hours of projects into UTC and puts them into the log, where no time zone
/// is known: some weeks ahead, and again before they run out. Loop's thread only.
package final class HoursResolver {
    /// How often the leader looks whether some run out.
    static let interval: Duration = .seconds(30)
    /// How far ahead they are resolved, in days.
    static let daysAhead: Int64 = 28
    /// They are resolved again when less than this is left.
    static let leftMilliseconds: Int64 = 14 * 86_400_000

    private unowned let node: Node

    init(node: Node) { self.node = node }

    /// Begins to look.
    func start() {
        _ = node.loop.schedule(after: HoursResolver.interval) { [weak self] in
            guard let self, !node.isStopping else { return }
            if node.officeEpoch != nil { look() }
            start()
        }
    }

    private func look() {
        for project in node.state.projects where project.settings.hours != nil {
            resolve(project)
        }
    }

    /// Resolves a project's hours if less is known than should be.
    package func resolve(_ project: Project) {
        guard let hours = project.settings.hours else { return }
        let now = node.logTime
        let enough = now.adding(milliseconds: HoursResolver.leftMilliseconds)
        if let known = node.state.openTimes(of: project.id), known.end > enough { return }
        guard let times = HoursResolver.times(of: hours, from: now) else {
            return node.log.error(
                "project time zone is unknown on this node",
                ["project": .count(project.id.rawValue), "zone": .text(hours.zone.string)])
        }
        node.submit(.resolveHours(project.id, hours, times)) { _ in
            // A refusal or a lost answer: the next look tries again.
        }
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
