import APIModels
import Base
import Jobs
import Raft
import Replica
import Routing
import Transport

protocol ClockContext: JobContext {
    var clockReport: ClockReport { get }
    func advanceTime()
}

/// Logs clock skew, and keeps the log time of an idle cluster current. Loop's thread only.
final class ClockWatch: Job {
    private static let interval: Duration = .seconds(1)
    /// A finding that persists is logged again after this many checks.
    private static let checksPerReminder = 600
    /// An idle leader writes an entry after this many checks. After a restart, the gap between the
    /// newest entry and the clock is then the downtime, not the idle time before it.
    private static let checksPerEntry = 3600

    private unowned let node: any ClockContext
    /// The subjects of the findings that were logged last.
    private var logged: [NodeID?] = []
    private var checksSinceLogged = 0
    private var lastApplied = LogIndex.zero
    private var idleChecks = 0

    init(node: any ClockContext) { self.node = node }

    /// Checks once a second until the node stops.
    func start() {
        node.every(Self.interval) { [self] in
            node.advanceTime()
            logSkew()
            recordTime()
        }
    }

    private func logSkew() {
        let findings = ClockFinding.all(in: node.clockReport)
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
