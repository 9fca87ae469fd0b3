import Raft
import Routing

/// A clock that needs an operator's attention, in words for the log, `status` and the checkup.
package struct ClockFinding: Equatable {
    /// Whose wall clock is wrong; nil: log time is.
    package var node: NodeID?
    /// What is wrong.
    package var text: String
    /// What to do about it.
    package var fix: String

    /// A wrong wall clock is harmless by itself; wrong log time affects deadlines and reports.
    var verdict: Checkup.Verdict { node == nil ? .problem : .warning }

    /// Everything that is beyond the tolerance, the worst first.
    package static func all(in report: ClockReport) -> [ClockFinding] {
        var findings = report.clocks.compactMap { clock in
            difference(clock.skewMilliseconds).map {
                ClockFinding(
                    node: clock.node,
                    text: "The clock of node \(clock.node) is \($0) the cluster's time.",
                    fix: "Correct that machine's clock and check its time synchronization (NTP).")
            }
        }
        if let difference = report.logSkewMilliseconds.flatMap(difference) {
            let clocks =
                report.isSingleClock ? "the node's clock" : "the clocks of a majority of the nodes"
            findings.insert(
                ClockFinding(
                    text: "Log time is \(difference) \(clocks).",
                    fix: "Correct any wrong clock. If the clocks are right, run "
                        + "`roundhouse clock sync --config FILE`."), at: 0)
        }
        return findings
    }

    /// Such as "40 days ahead of"; nil within the tolerance.
    private static func difference(_ milliseconds: Int64) -> String? {
        guard abs(milliseconds) > ClockReport.toleranceMilliseconds else { return nil }
        let units: [(name: String, length: Int64)] = [
            ("days", 86_400_000), ("hours", 3_600_000), ("minutes", 60_000),
        ]
        let unit = units.first { abs(milliseconds) >= 2 * $0.length } ?? ("seconds", 1000)
        let count = (abs(milliseconds) + unit.length / 2) / unit.length
        return "\(count) \(unit.name) \(milliseconds > 0 ? "ahead of" : "behind")"
    }
}
