import Base
import Glibc
import Wire

/// A new retention period that keeps less than a project's present one.
struct ShorterRetention {
    private static let settings: [(name: String, noun: String, unitSeconds: Double)] = [
        ("sessionRetentionSeconds", "session", 1), ("clickRetentionDays", "click", 86_400),
    ]
    private static let units: [(name: String, seconds: Int64)] = [
        ("day", 86_400), ("hour", 3_600), ("minute", 60),
    ]

    let setting: String
    /// The kind of data that expires.
    let noun: String
    /// The body for `POST /projects/{id}/data-loss`.
    let body: JSONValue
    private let seconds: Int64

    /// The periods that the changes shorten. A period that is 0 or absent keeps everything.
    static func all(in changes: JSONValue, from old: JSONValue?) -> [ShorterRetention] {
        settings.compactMap { (name, noun, unitSeconds) -> ShorterRetention? in
            guard let new = changes[name]?.double, new > 0,
                let seconds = Int64(exactly: new * unitSeconds)
            else { return nil }
            if let present = old?[name]?.double, present > 0, present <= new { return nil }
            return ShorterRetention(
                setting: name, noun: noun, body: .object([changes.member(name)]), seconds: seconds)
        }
    }

    /// The period without rounding, such as "7 seconds" or "30 days".
    var inWords: String {
        let unit = Self.units.first { seconds.isMultiple(of: $0.seconds) } ?? ("second", 1)
        return ImportLosses.counted(seconds / unit.seconds, unit.name)
    }

    /// The number of deleted sessions or clicks in the node's response to `body`.
    func count(in response: JSONValue) -> Int64? { response[noun + "s"]?.int }

    /// `count` is nil if the node could not count.
    func warning(for project: String, count: Int64?) -> String {
        let loss =
            count.map { ImportLosses.counted($0, noun) }
            ?? "all older \(noun)s, which the node could not count"
        return "warning: \(project) will keep \(noun)s for only \(inWords) (\(setting)); this "
            + "permanently deletes \(loss)"
    }
}

extension AdminCommand {
    /// Writes a warning for each period that the changes shorten. It never fails the command,
    /// because scripts rely on the change being made.
    func warnOfShorterRetention(_ changes: JSONValue, project id: String) {
        guard !ShorterRetention.all(in: changes, from: .none).isEmpty else { return }
        let path = "/api/v1/projects/\(id)"
        var old: JSONValue?
        do {
            old = try client.get(path)
        } catch {
            // A token may be allowed to change a project that it cannot read.
            if (error as? AdminFailure)?.code == EX_NOINPUT { return }
        }
        let name = old?["botUsername"]?.string ?? "project \(id)"
        for period in ShorterRetention.all(in: changes, from: old) {
            var count: Int64?
            do {
                count = period.count(in: try client.send(.post, path + "/data-loss", period.body))
            } catch {
                // The node will refuse the change itself for the same reason.
                let code = (error as? AdminFailure)?.code
                if code == EX_DATAERR || code == EX_NOPERM { return }
            }
            Terminal.complain(period.warning(for: name, count: count))
        }
    }
}
