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
