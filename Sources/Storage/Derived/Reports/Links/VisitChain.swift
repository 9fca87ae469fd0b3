/// A visitor's clicks in order of time, on one link or on all links of a project. Each click stores
/// its *gap* in both chains: the time since the visitor's previous click.
enum VisitChain: Int, CaseIterable, Sendable {
    case link, project

    static let hour: Int64 = 3_600_000
    /// The windows, in hours, for which the counters have the number of clicks with a shorter gap.
    /// The last is the longest window that a report may use.
    static let windows: [Int64] = [1, 12, 24, 48, 168, 720, 8_784]
    /// The gap of a first click, and of a click that is unique in every window.
    static let noGap: Int64 = -1

    /// The column of `link_clicks` that has the gap in milliseconds.
    var column: String {
        switch self {
        case .link: "link_gap"
        case .project: "project_gap"
        }
    }

    /// Identifies a link's or a project's rows in `link_visits` and `link_counters`.
    func scope(link: Int64, project: Int64) -> Int64 {
        switch self {
        case .link: link
        case .project: -project
        }
    }

    /// The gap between two consecutive clicks.
    static func gap(from previous: Int64?, to moment: Int64) -> Int64 {
        guard let previous, moment - previous < windows[windows.count - 1] * hour else {
            return noGap
        }
        return moment - previous
    }
}

/// What the sums of `LinkCounters` mean for clicks.
enum ClickSums {
    static let total = 0
    static let human = 1
    static let unidentified = 2
    /// The clicks whose gap is shorter than the first window. The other windows follow.
    static let repeats = 3

    /// The sums of one click.
    static func of(isHuman: Bool, fingerprint: Int64, gap: Int64) -> LinkCounters.Sums {
        var sums = LinkCounters.Sums.zero
        sums[total] = 1
        guard isHuman else { return sums }
        sums[human] = 1
        if fingerprint == 0 { sums[unidentified] = 1 }
        guard gap != VisitChain.noGap else { return sums }
        for (place, hours) in VisitChain.windows.enumerated() where gap < hours * VisitChain.hour {
            sums[repeats + place] = 1
        }
        return sums
    }
}
