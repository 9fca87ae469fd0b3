import Raft
import Replica
import Routing
import Transport

/// A clock that needs an operator's attention, in words for the log, `status` and the checkup.
struct ClockFinding: Equatable {
    /// Whose wall clock is wrong; nil: log time is.
    var node: NodeID?
    /// What is wrong.
    var text: String
    /// What to do about it.
    var fix: String

    /// A wrong wall clock is harmless by itself; wrong log time affects deadlines and reports.
    var verdict: Checkup.Verdict { node == nil ? .problem : .warning }

    /// Everything that is beyond the tolerance, the worst first.
    static func all(in report: ClockReport) -> [ClockFinding] {
        var findings = report.clocks.compactMap { clock in
            difference(clock.skewMilliseconds).map {
                ClockFinding(
                    node: clock.node,
                    text: "The clock of node \(clock.node) is \($0) the cluster's time.",
                    fix: "Correct that machine's clock and check its time synchronization (NTP).")
            }
        }
        if let difference = report.logSkewMilliseconds.flatMap(difference) {
            let clocks = report.isSingleClock ? "the node's clock" : "the majority's clocks"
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

/// Logs clock skew, and keeps the log time of an idle cluster current. Loop's thread only.
final class ClockWatch {
    private static let interval: Duration = .seconds(1)
    /// A finding that persists is logged again after this many checks.
    private static let checksPerReminder = 600
    /// An idle leader writes an entry after this many checks. After a restart, the gap between the
    /// newest entry and the clock is then the downtime, not the idle time before it.
    private static let checksPerEntry = 3600

    private unowned let node: Node
    /// The subjects of the findings that were logged last.
    private var logged: [NodeID?] = []
    private var checksSinceLogged = 0
    private var lastApplied = LogIndex.zero
    private var idleChecks = 0

    init(node: Node) { self.node = node }

    /// Checks once a second until the node stops.
    func start() {
        _ = node.loop.schedule(after: Self.interval) { [weak self] in
            guard let self, !node.isStopping else { return }
            node.advanceTime()
            logSkew()
            recordTime()
            start()
        }
    }

    private func logSkew() {
        let findings = ClockFinding.all(in: node.replica.clockReport)
        let subjects = findings.map(\.node)
        checksSinceLogged += 1
        guard subjects != logged || checksSinceLogged >= Self.checksPerReminder else { return }
        for finding in findings {
            node.log.warning(
                "clock skew detected", ["reason": .text(finding.text), "hint": .text(finding.fix)])
        }
        if findings.isEmpty, !logged.isEmpty { node.log.info("clock skew cleared", [:]) }
        (logged, checksSinceLogged) = (subjects, 0)
    }

    private func recordTime() {
        idleChecks = node.appliedIndex == lastApplied ? idleChecks + 1 : 0
        lastApplied = node.appliedIndex
        guard node.officeEpoch != nil, idleChecks >= Self.checksPerEntry else { return }
        idleChecks = 0
        node.submit(.advance) { _ in
            // If it fails, the next hour's entry serves as well.
        }
    }
}

extension Node {
    /// Metrics of clocks and of the latency that election timeouts adapt to.
    var timingGauges: [(name: String, value: Int64)] {
        let report = replica.clockReport
        let status = replica.status
        let own = report.clocks.first { $0.node == configuration.node }
        return [
            ("roundhouse_clock_skew_ms", own?.skewMilliseconds ?? 0),
            (
                "roundhouse_cluster_clock_skew_max_ms",
                report.clocks.map { abs($0.skewMilliseconds) }.max() ?? 0
            ),
            ("roundhouse_log_time_skew_ms", report.logSkewMilliseconds ?? 0),
            ("roundhouse_election_timeout_ms", milliseconds(status.electionTimeout)),
            ("roundhouse_peer_round_trip_max_ms", milliseconds(status.latency.roundTrip)),
            ("roundhouse_log_write_max_ms", milliseconds(status.latency.write)),
        ]
    }
}
