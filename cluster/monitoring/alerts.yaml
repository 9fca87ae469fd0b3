# Prometheus alerting rules for Roundhouse; see docs/operating/monitoring.md.
#
# The rules expect the job name "roundhouse" and a "cluster" label, as in prometheus.yaml.
# Page somebody for "critical" alerts; "warning" alerts can wait for working hours.
# Durations in seconds are written as N * 60 or N * 3600, so that the tests can scale them.
groups:
  - name: roundhouse-cluster
    rules:
      - alert: RoundhouseClusterDown
        expr: max by (cluster) (up{job="roundhouse"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No node responds to Prometheus.
          runbook_url: docs/operating/runbook.md#roundhouseclusterdown

      - alert: RoundhouseNoLeader
        expr: max by (cluster) (roundhouse_raft_has_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster has no leader.
          runbook_url: docs/operating/runbook.md#roundhousenoleader

      - alert: RoundhouseFollowerDown
        expr: |
          max by (cluster, peer) (
            roundhouse_peer_up and on (cluster, instance) roundhouse_raft_is_leader == 1
          ) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The leader has no connection to node {{ $labels.peer }}.
          runbook_url: docs/operating/runbook.md#roundhousefollowerdown

      - alert: RoundhouseNodeUnreachable
        expr: up{job="roundhouse"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}.
          runbook_url: docs/operating/runbook.md#roundhousenodeunreachable

      - alert: RoundhouseNodeNotReady
        expr: roundhouse_ready == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} is running but not ready.
          runbook_url: docs/operating/runbook.md#roundhousenodenotready

      - alert: RoundhouseDataDirectoryLost
        expr: |
          max by (cluster) (roundhouse_voters_rejoining) > 0
          or max by (cluster) (increase(roundhouse_peer_directories_lost_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: A node started with an empty or outdated data directory.
          runbook_url: docs/operating/runbook.md#roundhousedatadirectorylost

      - alert: RoundhouseFollowerLagging
        expr: |
          max by (cluster, peer) (roundhouse_peer_lag_entries) > 10000
          unless on (cluster, peer) roundhouse_peer_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.peer }} trails the leader by {{ $value }} log entries.
          runbook_url: docs/operating/runbook.md#roundhousefollowerlagging

      - alert: RoundhouseFrequentElections
        expr: max by (cluster) (increase(roundhouse_leader_changes_total[15m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The leader changes too often.
          runbook_url: docs/operating/runbook.md#roundhousefrequentelections

  - name: roundhouse-telegram
    rules:
      - alert: RoundhouseBotAPIDown
        expr: |
          sum by (cluster, instance) (
            rate(roundhouse_bot_api_requests_total{result=~"no_response|server_error"}[2m])
          ) / sum by (cluster, instance) (rate(roundhouse_bot_api_requests_total[2m])) > 0.5
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Most Bot API calls from {{ $labels.instance }} fail.
          runbook_url: docs/operating/runbook.md#roundhousebotapidown

      - alert: RoundhouseWebhookFailing
        expr: max by (cluster, project, bot) (roundhouse_project_webhook_failing) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: >-
            Telegram cannot deliver updates to project {{ $labels.project }} (@{{ $labels.bot }}).
          runbook_url: docs/operating/runbook.md#roundhousewebhookfailing

      - alert: RoundhousePollingFailing
        expr: max by (cluster, project, bot) (roundhouse_project_polling_failing) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Long polling fails for project {{ $labels.project }} (@{{ $labels.bot }}).
          runbook_url: docs/operating/runbook.md#roundhousepollingfailing

      - alert: RoundhouseBotTokenRejected
        expr: max by (cluster, project, bot) (roundhouse_project_token_rejected) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: >-
            The bot token of project {{ $labels.project }} (@{{ $labels.bot }}) does not work.
          runbook_url: docs/operating/runbook.md#roundhousebottokenrejected

      - alert: RoundhouseUpdatesRefused
        expr: |
          sum by (cluster, instance) (rate(roundhouse_updates_refused_total[2m]))
          > 0.1 * sum by (cluster, instance) (rate(roundhouse_updates_accepted_total[2m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} refuses Telegram updates.
          runbook_url: docs/operating/runbook.md#roundhouseupdatesrefused

      - alert: RoundhouseOutboxDelayed
        expr: max by (cluster, project, bot) (roundhouse_project_outbox_oldest_seconds) > 2 * 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Messages to customers of project {{ $labels.project }} (@{{ $labels.bot }}) are
            delayed.
          runbook_url: docs/operating/runbook.md#roundhouseoutboxdelayed

  - name: roundhouse-routing
    rules:
      - alert: RoundhouseQueueGrowing
        expr: |
          max by (cluster, project, bot) (
            roundhouse_project_sessions_waiting > roundhouse_project_sessions_waiting offset 10m
            and roundhouse_project_oldest_waiting_seconds > 5 * 60
            and roundhouse_project_open == 1
          )
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The queue of project {{ $labels.project }} (@{{ $labels.bot }}) is growing.
          runbook_url: docs/operating/runbook.md#roundhousequeuegrowing

      - alert: RoundhouseSessionWaitingTooLong
        expr: |
          max by (cluster, project, bot) (
            roundhouse_project_oldest_waiting_seconds > 30 * 60 and roundhouse_project_open == 1
          )
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: >-
            A customer of project {{ $labels.project }} (@{{ $labels.bot }}) is still waiting.
          runbook_url: docs/operating/runbook.md#roundhousesessionwaitingtoolong

      - alert: RoundhouseOutgoingWebhookFailing
        expr: |
          max by (cluster, project, bot) (roundhouse_project_hooks_failing) > 0
            or max by (cluster, project, bot) (roundhouse_project_conversions_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: >-
            An outgoing webhook or a conversion destination of project {{ $labels.project }}
            (@{{ $labels.bot }}) fails.
          runbook_url: docs/operating/runbook.md#roundhouseoutgoingwebhookfailing

      - alert: RoundhouseBotProgramUnreachable
        expr: |
          max by (cluster, project, bot) (roundhouse_project_program_unreachable) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            The bot program of project {{ $labels.project }} (@{{ $labels.bot }}) is unreachable.
          runbook_url: docs/operating/runbook.md#roundhousebotprogramunreachable

      - alert: RoundhouseBotProgramBacklog
        expr: |
          max by (cluster, project, bot) (
            roundhouse_project_program_backlog_oldest_seconds > 2 * 60
            and roundhouse_project_program_unreachable == 0
          )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The bot program of project {{ $labels.project }} (@{{ $labels.bot }}) is falling behind.
          runbook_url: docs/operating/runbook.md#roundhousebotprogrambacklog

      - alert: RoundhouseBotProgramUpdatesDropped
        expr: |
          max by (cluster, project, bot) (
            increase(roundhouse_project_program_updates_dropped_total[1h])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            The bot program of project {{ $labels.project }} (@{{ $labels.bot }}) lost updates.
          runbook_url: docs/operating/runbook.md#roundhousebotprogramupdatesdropped

      - alert: RoundhouseClicksNotReplicated
        expr: min_over_time(roundhouse_spool_clicks[5m]) > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Link clicks pile up on {{ $labels.instance }}.
          runbook_url: docs/operating/runbook.md#roundhouseclicksnotreplicated

  - name: roundhouse-machines
    rules:
      - alert: RoundhouseDiskFilling
        expr: |
          predict_linear(roundhouse_disk_free_bytes[1h], 4 * 3600) < 0
          and roundhouse_disk_free_bytes >= 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The disk of {{ $labels.instance }} will be full within 4 hours.
          runbook_url: docs/operating/runbook.md#roundhousediskfilling

      - alert: RoundhouseDiskLow
        expr: roundhouse_disk_room > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.instance }} is almost or completely full.
          runbook_url: docs/operating/runbook.md#roundhousedisklow

      - alert: RoundhouseDiskSlow
        expr: histogram_quantile(0.99, rate(roundhouse_log_fsync_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Log writes on {{ $labels.instance }} are slow.
          runbook_url: docs/operating/runbook.md#roundhousediskslow

      - alert: RoundhouseDataCorrupt
        expr: |
          increase(roundhouse_state_bad_rows_total[1h]) > 0
          or increase(roundhouse_spool_rows_left_out_total[1h]) > 0
          or roundhouse_state_repairing == 1
          or roundhouse_state_unrepairable == 1
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} found corrupt rows.
          runbook_url: docs/operating/runbook.md#roundhousedatacorrupt

      - alert: RoundhouseUpdatesParked
        expr: max by (cluster) (roundhouse_updates_parked) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Customers' messages wait for a damaged session.
          runbook_url: docs/operating/runbook.md#roundhouseupdatesparked

      - alert: RoundhouseEventLoopStalling
        expr: rate(roundhouse_loop_stalls_total[5m]) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The event loop of {{ $labels.instance }} stalls.
          runbook_url: docs/operating/runbook.md#roundhouseeventloopstalling

      - alert: RoundhouseConnectionsRefused
        expr: rate(roundhouse_public_connections_refused[2m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.instance }} refuses connections.
          runbook_url: docs/operating/runbook.md#roundhouseconnectionsrefused

      - alert: RoundhouseCertificateExpiring
        expr: |
          label_replace(roundhouse_peer_certificate_days_left, "certificate", "node", "", "") < 14
          or label_replace(roundhouse_peer_authority_days_left, "certificate", "CA", "", "") < 14
          or label_replace(
            (roundhouse_public_certificate_expiry_timestamp_seconds - time()) / 86400,
            "certificate", "public", "", ""
          ) < 14
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires soon.
          runbook_url: docs/operating/runbook.md#roundhousecertificateexpiring

      - alert: RoundhouseCertificateExpiryImminent
        expr: |
          label_replace(roundhouse_peer_certificate_days_left, "certificate", "node", "", "") < 2
          or label_replace(roundhouse_peer_authority_days_left, "certificate", "CA", "", "") < 2
          or label_replace(
            (roundhouse_public_certificate_expiry_timestamp_seconds - time()) / 86400,
            "certificate", "public", "", ""
          ) < 2
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: >-
            The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires within 2
            days.
          runbook_url: docs/operating/runbook.md#roundhousecertificateexpiryimminent

      - alert: RoundhouseClockSkew
        expr: abs(roundhouse_clock_skew_ms) > 5000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} is wrong.
          runbook_url: docs/operating/runbook.md#roundhouseclockskew

      - alert: RoundhouseLogTimeSkew
        expr: max by (cluster) (abs(roundhouse_log_time_skew_ms)) > 60000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Log time differs from the nodes' clocks.
          runbook_url: docs/operating/runbook.md#roundhouselogtimeskew

  - name: roundhouse-accounts
    rules:
      - alert: RoundhouseSignInCheckFailing
        # One lost response can suspend an account, but sets the gauge for only about a minute.
        expr: max by (cluster) (max_over_time(roundhouse_sso_checks_failing[15m])) == 1
        labels: {severity: warning}
        annotations:
          summary: A check of linked accounts at the sign-in provider failed.
          runbook_url: docs/operating/runbook.md#roundhousesignincheckfailing

  - name: roundhouse-backups
    rules:
      - alert: RoundhouseArchiveBehind
        expr: time() - roundhouse_archive_last_success_timestamp_seconds > 120
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The log archive of {{ $labels.instance }} is more than two minutes behind.
          runbook_url: docs/operating/runbook.md#roundhousearchivebehind

      - alert: RoundhouseArchiveGap
        # A gap that is found at a start can precede the first scrape.
        expr: |
          increase(roundhouse_archive_gaps_total[1h]) > 0
          or (roundhouse_archive_gaps_total > 0 and time() - process_start_time_seconds < 3600)
        labels: {severity: warning}
        annotations:
          summary: The log archive of {{ $labels.instance }} has a gap.
          runbook_url: docs/operating/runbook.md#roundhousearchivegap

      - alert: RoundhouseBackupFailing
        expr: increase(roundhouse_backup_failures_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: A scheduled backup on {{ $labels.instance }} failed.
          runbook_url: docs/operating/runbook.md#roundhousebackupfailing

      - alert: RoundhouseBackupTooOld
        expr: |
          time() - max by (cluster) (roundhouse_backup_last_success_timestamp_seconds)
          > 25 * 3600
          unless max by (cluster) (roundhouse_backup_recent) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: No scheduled backup has succeeded for over a day.
          runbook_url: docs/operating/runbook.md#roundhousebackuptooold

      - alert: RoundhouseBackupsNotScheduled
        expr: |
          count by (cluster) (roundhouse_ready) unless count by (cluster) (
            last_over_time(roundhouse_backup_last_success_timestamp_seconds[336h])
          )
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: No node has scheduled backups.
          runbook_url: docs/operating/runbook.md#roundhousebackupsnotscheduled

      - alert: RoundhouseBackupsStopped
        expr: |
          count by (cluster) (
            last_over_time(roundhouse_backup_last_success_timestamp_seconds[336h])
          ) unless count by (cluster) (roundhouse_backup_last_success_timestamp_seconds)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The cluster had scheduled backups, but no running node has them.
          runbook_url: docs/operating/runbook.md#roundhousebackupsstopped

      - alert: RoundhouseOffSiteStopped
        # A node that is cut off from the one that copies must not raise it.
        expr: min by (cluster) (roundhouse_off_site_stopped) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No node copies backups off-site any more.
          runbook_url: docs/operating/runbook.md#roundhouseoffsitestopped
