import Jobs
import Routing

extension ProjectMetrics {
    /// The metrics of bot programs. Projects without one have no series.
    func writePrograms(
        handovers: [ProjectID: [HandoverCause: Int]], to out: inout MetricsWriter
    ) {
        let programs = restricted { $0.program != nil }
        func sum(_ value: (ProgramStatus) -> Int) -> [(MetricsWriter.Labels, Int)] {
            programs.sum { $0.program.map(value) ?? 0 }
        }
        out.gauge(
            "roundhouse_project_sessions_with_bot", series: programs.sum(\.botSessions),
            help: "Open sessions that the project's bot has.")
        out.gauge(
            "roundhouse_project_program_connected", series: sum { $0.isConnected ? 1 : 0 },
            help: "1 if the bot program polls, or has a webhook that is not failing.")
        out.gauge(
            "roundhouse_project_program_unreachable", series: sum { $0.isUnreachable ? 1 : 0 },
            help: "1 if the bot program has been silent or failing for unreachableSeconds.")
        out.gauge(
            "roundhouse_project_program_backlog_updates", series: sum(\.updates),
            help: "Updates that the bot program has not confirmed.")
        out.gauge(
            "roundhouse_project_program_backlog_bytes", series: sum(\.bytes),
            help: "Size of the updates that the bot program has not confirmed.")
        out.gauge(
            "roundhouse_project_program_backlog_oldest_seconds",
            series: programs.age { $0.program?.oldestAt },
            help: "Age of the oldest update in the bot program's backlog; 0 if it is empty.")
        out.counter(
            "roundhouse_project_program_updates_dropped_total",
            series: sum { Int(clamping: $0.dropped) },
            help: "Updates that were lost to a limit of the bot program's backlog.")
        // Turning the program off causes handovers too.
        let counted = restricted { $0.program != nil || handovers[$0.project] != nil }
        let byCause = HandoverCause.allCases.flatMap { cause in
            counted.sum { handovers[$0.project]?[cause] ?? 0 }
                .map { ($0.adding("cause", cause.word), $1) }
        }
        out.counter(
            "roundhouse_project_handovers_total", series: byCause,
            help: "Handovers from the bot to a person that this node applied as leader.")
    }
}
