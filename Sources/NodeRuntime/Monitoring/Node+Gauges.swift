import Base
import HTTPService
import Peers
import Raft
import Replica
import Routing
import Storage
import Transport
import Wire

/// The gauges of `/metrics`.
extension Node {
    /// The body of `/metrics`.
    var metricsText: String {
        metrics.text(gauges: gauges) + host.stalls.metricsText + (host.backups?.metricsText ?? "")
    }

    private var gauges: [(name: String, value: Int64)] {
        let status = replica.status
        return certificateGauges + storageGauges + outgoingGauges + timingGauges + [
            ("roundhouse_feature_level", Int64(status.level.rawValue)),
            ("roundhouse_feature_level_newest", Int64(configuration.newestLevel.rawValue)),
            ("roundhouse_raft_term", Int64(clamping: status.term.rawValue)),
            ("roundhouse_raft_is_leader", status.role == .leader ? 1 : 0),
            ("roundhouse_raft_has_leader", status.leader == nil ? 0 : 1),
            ("roundhouse_raft_commit_index", Int64(clamping: status.commit.rawValue)),
            ("roundhouse_raft_applied_index", Int64(clamping: status.applied.rawValue)),
            ("roundhouse_raft_durable_index", Int64(clamping: status.durable.rawValue)),
            ("roundhouse_log_base_index", Int64(clamping: logBase.rawValue)),
            ("roundhouse_log_bytes", Int64(stores.log.bytes)),
            ("roundhouse_snapshot_transfers", Int64(snapshots.transfers)),
            ("roundhouse_snapshots_sent", Int64(host.snapshotsSent)),
            ("roundhouse_snapshots_installed", Int64(host.snapshotsInstalled)),
            ("roundhouse_state_written_index", Int64(clamping: stores.state.writtenIndex.rawValue)),
            ("roundhouse_state_pending_rows", Int64(stores.state.pendingRows)),
            ("roundhouse_spool_clicks", Int64(stores.spool.count)),
            ("roundhouse_requests_waiting", Int64(waitingRequests)),
            ("roundhouse_consoles", Int64(live.count)),
            ("roundhouse_public_connections", Int64(publicFront?.openConnections ?? 0)),
            (
                "roundhouse_public_connections_refused",
                Int64(clamping: publicFront?.refusedConnections ?? 0)
            ),
            ("roundhouse_log_oldest_write_ms", stores.log.oldestPending.map(milliseconds) ?? 0),
            (
                "roundhouse_sessions_waiting",
                Int64(state.projects.reduce(0) { $0 + state.waitingCount(in: $1.id) })
            ),
        ]
    }

    /// What goes out: events to hooks, agents' files.
    private var outgoingGauges: [(name: String, value: Int64)] {
        let totals = state.hookTotals
        return [
            ("roundhouse_hook_deliveries_waiting", Int64(totals.waiting)),
            ("roundhouse_hook_deliveries_given_up", Int64(clamping: totals.givenUp)),
            ("roundhouse_hook_deliveries_dropped", Int64(clamping: totals.dropped)),
            ("roundhouse_upload_bytes", Int64(fileSender.room.bytes)),
            ("roundhouse_upload_files", Int64(fileSender.room.files)),
        ]
    }

    private var storageGauges: [(name: String, value: Int64)] {
        let scrub = stores.state.scrub
        return [
            ("roundhouse_disk_room", Int64(disk.room.rawValue)),
            ("roundhouse_disk_free_bytes", disk.free.map { Int64(clamping: $0) } ?? -1),
            ("roundhouse_disk_reserve_bytes", Int64(clamping: disk.held)),
            ("roundhouse_state_repairing", repair.isUnderWay ? 1 : 0),
            ("roundhouse_state_repairs", Int64(host.repairs)),
            ("roundhouse_scrub_rows", scrub.rows),
            ("roundhouse_scrub_rows_known", scrub.of),
            ("roundhouse_scrub_passes", Int64(scrub.passes)),
            (
                "roundhouse_scrub_last_pass_age_seconds",
                scrub.lastPass.map { (EventLoop.clock() - $0) / 1_000_000_000 } ?? -1
            ),
        ]
    }

    private var certificateGauges: [(name: String, value: Int64)] {
        guard let certificates else { return [] }
        return [
            ("roundhouse_peer_certificate_days_left", certificates.daysLeft),
            ("roundhouse_peer_authority_days_left", certificates.authorityDaysLeft),
        ]
    }

    func milliseconds(_ duration: Duration) -> Int64 {
        duration.components.seconds * 1000 + duration.components.attoseconds / 1_000_000_000_000_000
    }

    /// Metrics of clocks and of the latency that election timeouts adapt to.
    private var timingGauges: [(name: String, value: Int64)] {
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
