# Run with: promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: RoundhouseClusterDown fires
    interval: 1m
    input_series:
      - series: up{job="roundhouse", instance="n1"}
        values: 0x10
      - series: up{job="roundhouse", instance="n2"}
        values: 0x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseClusterDown", alertstate="firing"})
        eval_time: 3m
        exp_samples: [{value: 1}]

  - name: RoundhouseClusterDown does not fire
    interval: 1m
    input_series:
      - series: up{job="roundhouse", instance="n1"}
        values: 1 0 1x8
      - series: up{job="roundhouse", instance="n2"}
        values: 1 0 1x8
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseClusterDown", alertstate="firing"}[1d])
        eval_time: 3m
        exp_samples: []

  - name: RoundhouseNoLeader fires
    interval: 1m
    input_series:
      - series: roundhouse_raft_has_leader{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseNoLeader", alertstate="firing"})
        eval_time: 2m
        exp_samples: [{value: 1}]

  - name: RoundhouseNoLeader does not fire
    interval: 1m
    input_series:
      - series: roundhouse_raft_has_leader{instance="n1"}
        values: 0x10
      - series: roundhouse_raft_has_leader{instance="n2"}
        values: 1x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseNoLeader", alertstate="firing"}[1d])
        eval_time: 2m
        exp_samples: []

  - name: RoundhouseFollowerDown fires
    interval: 1m
    input_series:
      - series: roundhouse_peer_up{instance="n1", peer="3"}
        values: 0x10
      - series: roundhouse_raft_is_leader{instance="n1"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseFollowerDown", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseFollowerDown does not fire
    interval: 1m
    input_series:
      - series: roundhouse_peer_up{instance="n1", peer="3"}
        values: 0x10
      - series: roundhouse_raft_is_leader{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseFollowerDown", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseNodeUnreachable fires
    interval: 1m
    input_series:
      - series: up{job="roundhouse", instance="n1"}
        values: 0x10
      - series: up{job="roundhouse", instance="n2"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseNodeUnreachable", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseNodeUnreachable does not fire
    interval: 1m
    input_series:
      - series: up{job="roundhouse", instance="n1"}
        values: 1 1 0 0 0 1x5
      - series: up{job="roundhouse", instance="n2"}
        values: 1x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseNodeUnreachable", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseNodeNotReady fires
    interval: 1m
    input_series:
      - series: roundhouse_ready{instance="n1"}
        values: 0x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseNodeNotReady", alertstate="firing"})
        eval_time: 11m
        exp_samples: [{value: 1}]

  - name: RoundhouseNodeNotReady does not fire
    interval: 1m
    input_series:
      - series: roundhouse_ready{instance="n1"}
        values: 0x8 1x11
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseNodeNotReady", alertstate="firing"}[1d])
        eval_time: 11m
        exp_samples: []

  - name: RoundhouseDataDirectoryLost fires
    interval: 1m
    input_series:
      - series: roundhouse_peer_directories_lost_total{instance="n1"}
        values: 0 0 1x8
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseDataDirectoryLost", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{value: 1}]

  - name: RoundhouseDataDirectoryLost fires while a node waits to rejoin
    interval: 1m
    input_series:
      - series: roundhouse_voters_rejoining{instance="n1"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseDataDirectoryLost", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{value: 1}]

  - name: RoundhouseDataDirectoryLost does not fire
    interval: 1m
    input_series:
      - series: roundhouse_peer_directories_lost_total{instance="n1"}
        values: 1x4 0x5
    promql_expr_test:
      - expr: ALERTS{alertname="RoundhouseDataDirectoryLost", alertstate="firing"}
        eval_time: 8m
        exp_samples: []

  - name: RoundhouseFollowerLagging fires
    interval: 1m
    input_series:
      - series: roundhouse_peer_lag_entries{instance="n1", peer="3"}
        values: 20000x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseFollowerLagging", alertstate="firing"})
        eval_time: 11m
        exp_samples: [{value: 1}]

  - name: RoundhouseFollowerLagging does not fire
    interval: 1m
    input_series:
      - series: roundhouse_peer_lag_entries{instance="n1", peer="3"}
        values: 20000x20
      - series: roundhouse_peer_up{instance="n1", peer="3"}
        values: 0x20
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseFollowerLagging", alertstate="firing"}[1d])
        eval_time: 11m
        exp_samples: []

  - name: RoundhouseFrequentElections fires
    interval: 1m
    input_series:
      - series: roundhouse_leader_changes_total{instance="n1"}
        values: 0+1x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseFrequentElections", alertstate="firing"})
        eval_time: 15m
        exp_samples: [{value: 1}]

  - name: RoundhouseFrequentElections does not fire
    interval: 1m
    input_series:
      - series: roundhouse_leader_changes_total{instance="n1"}
        values: 0+1x3 3x17
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseFrequentElections", alertstate="firing"}[1d])
        eval_time: 15m
        exp_samples: []

  - name: RoundhouseBotAPIDown fires
    interval: 1m
    input_series:
      - series: roundhouse_bot_api_requests_total{instance="n1", result="no_response"}
        values: 0+4x10
      - series: roundhouse_bot_api_requests_total{instance="n1", result="ok"}
        values: 9x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBotAPIDown", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseBotAPIDown does not fire
    interval: 1m
    input_series:
      - series: roundhouse_bot_api_requests_total{instance="n1", result="no_response"}
        values: 0+4x10
      - series: roundhouse_bot_api_requests_total{instance="n1", result="rejected"}
        values: 0+40x10
      - series: roundhouse_bot_api_requests_total{instance="n2", result="no_response"}
        values: 0 0 1x8
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseBotAPIDown", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseWebhookFailing fires
    interval: 1m
    input_series:
      - series: roundhouse_project_webhook_failing{instance="n1", project="7", bot="shop_bot"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseWebhookFailing", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseWebhookFailing does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_webhook_failing{instance="n1", project="7", bot="shop_bot"}
        values: 0 0 1 1 1 1 0x4
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseWebhookFailing", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhousePollingFailing fires
    interval: 1m
    input_series:
      - series: roundhouse_project_polling_failing{instance="n1", project="7", bot="shop_bot"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhousePollingFailing", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhousePollingFailing does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_polling_failing{instance="n1", project="7", bot="shop_bot"}
        values: 0x3 1 1 0x4
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhousePollingFailing", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseBotTokenRejected fires
    interval: 1m
    input_series:
      - series: roundhouse_project_token_rejected{instance="n1", project="7", bot="shop_bot"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBotTokenRejected", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseBotTokenRejected does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_token_rejected{instance="n1", project="7", bot="shop_bot"}
        values: 0x3 1 1 0x4
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseBotTokenRejected", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseUpdatesRefused fires
    interval: 1m
    input_series:
      - series: roundhouse_updates_refused_total{instance="n1"}
        values: 0+30x10
      - series: roundhouse_updates_accepted_total{instance="n1"}
        values: 0+60x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseUpdatesRefused", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{value: 1}]

  - name: RoundhouseUpdatesRefused does not fire
    interval: 1m
    input_series:
      - series: roundhouse_updates_refused_total{instance="n1"}
        values: 0+1x10
      - series: roundhouse_updates_accepted_total{instance="n1"}
        values: 0+600x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseUpdatesRefused", alertstate="firing"}[1d])
        eval_time: 8m
        exp_samples: []

  - name: RoundhouseOutboxDelayed fires
    interval: 1m
    input_series:
      - series: roundhouse_project_outbox_oldest_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 0+60x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseOutboxDelayed", alertstate="firing"})
        eval_time: 9m
        exp_samples: [{value: 1}]

  - name: RoundhouseOutboxDelayed does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_outbox_oldest_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 20x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseOutboxDelayed", alertstate="firing"}[1d])
        eval_time: 9m
        exp_samples: []

  - name: RoundhouseQueueGrowing fires
    interval: 1m
    input_series:
      - series: roundhouse_project_sessions_waiting{instance="n1", project="7", bot="shop_bot"}
        values: 0+2x30
      - series:
          roundhouse_project_oldest_waiting_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 0+60x30
      - series: roundhouse_project_open{instance="n1", project="7", bot="shop_bot"}
        values: 1x30
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseQueueGrowing", alertstate="firing"})
        eval_time: 21m
        exp_samples: [{value: 1}]

  - name: RoundhouseQueueGrowing does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_sessions_waiting{instance="n1", project="7", bot="shop_bot"}
        values: 90-2x30
      - series:
          roundhouse_project_oldest_waiting_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 600x30
      - series: roundhouse_project_open{instance="n1", project="7", bot="shop_bot"}
        values: 1x30
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseQueueGrowing", alertstate="firing"}[1d])
        eval_time: 21m
        exp_samples: []

  - name: RoundhouseSessionWaitingTooLong fires
    interval: 1m
    input_series:
      - series:
          roundhouse_project_oldest_waiting_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 0+60x70
      - series: roundhouse_project_open{instance="n1", project="7", bot="shop_bot"}
        values: 1x70
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseSessionWaitingTooLong", alertstate="firing"})
        eval_time: 62m
        exp_samples: [{value: 1}]

  - name: RoundhouseSessionWaitingTooLong does not fire
    interval: 1m
    input_series:
      - series:
          roundhouse_project_oldest_waiting_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 0+60x70
      - series: roundhouse_project_open{instance="n1", project="7", bot="shop_bot"}
        values: 0x50 1x19
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseSessionWaitingTooLong", alertstate="firing"}[1d])
        eval_time: 62m
        exp_samples: []

  - name: RoundhouseOutgoingWebhookFailing fires
    interval: 1m
    input_series:
      - series: roundhouse_project_hooks_failing{instance="n1", project="7", bot="shop_bot"}
        values: 1x20
      - series: roundhouse_project_hooks_failing{instance="n1", project="8", bot="ads_bot"}
        values: 0x20
      - series: roundhouse_project_conversions_failing{instance="n1", project="8", bot="ads_bot"}
        values: 1x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseOutgoingWebhookFailing", alertstate="firing"})
        eval_time: 16m
        exp_samples: [{value: 2}]

  - name: RoundhouseOutgoingWebhookFailing does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_hooks_failing{instance="n1", project="7", bot="shop_bot"}
        values: 0x5 1x5 0x8
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseOutgoingWebhookFailing", alertstate="firing"}[1d])
        eval_time: 16m
        exp_samples: []

  - name: RoundhouseBotProgramUnreachable fires
    interval: 1m
    input_series:
      - series: roundhouse_project_program_unreachable{instance="n1", project="7"}
        values: 1x5
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBotProgramUnreachable", alertstate="firing"})
        eval_time: 3m
        exp_samples: [{value: 1}]

  - name: RoundhouseBotProgramUnreachable does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_program_unreachable{instance="n1", project="7"}
        values: 0x3 1 0x4
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseBotProgramUnreachable", alertstate="firing"}[1d])
        eval_time: 8m
        exp_samples: []

  - name: RoundhouseBotProgramBacklog fires
    interval: 1m
    input_series:
      - series: roundhouse_project_program_backlog_oldest_seconds{instance="n1", project="7"}
        values: 60+60x10
      - series: roundhouse_project_program_unreachable{instance="n1", project="7"}
        values: 0x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBotProgramBacklog", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{value: 1}]

  - name: RoundhouseBotProgramBacklog does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_program_backlog_oldest_seconds{instance="n1", project="7"}
        values: 30 90 150 200 5x6
      - series: roundhouse_project_program_unreachable{instance="n1", project="7"}
        values: 0x10
      - series: roundhouse_project_program_backlog_oldest_seconds{instance="n1", project="8"}
        values: 600+60x10
      - series: roundhouse_project_program_unreachable{instance="n1", project="8"}
        values: 1x10
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseBotProgramBacklog", alertstate="firing"}[1d])
        eval_time: 10m
        exp_samples: []

  - name: RoundhouseBotProgramUpdatesDropped fires
    interval: 1m
    input_series:
      - series: roundhouse_project_program_updates_dropped_total{instance="n1", project="7"}
        values: 0 0 3 3
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBotProgramUpdatesDropped", alertstate="firing"})
        eval_time: 3m
        exp_samples: [{value: 1}]

  - name: RoundhouseBotProgramUpdatesDropped does not fire
    interval: 1m
    input_series:
      - series: roundhouse_project_program_updates_dropped_total{instance="n1", project="7"}
        values: 3x10
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseBotProgramUpdatesDropped", alertstate="firing"}[1d])
        eval_time: 10m
        exp_samples: []

  - name: RoundhouseClicksNotReplicated fires
    interval: 1m
    input_series:
      - series: roundhouse_spool_clicks{instance="n1"}
        values: 2000+100x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseClicksNotReplicated", alertstate="firing"})
        eval_time: 16m
        exp_samples: [{value: 1}]

  - name: RoundhouseClicksNotReplicated does not fire
    interval: 1m
    input_series:
      - series: roundhouse_spool_clicks{instance="n1"}
        values: 5000 5000 0 5000 5000 0 5000 5000 0 5000 5000 0 5000 5000 0 5000 5000 0 0
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseClicksNotReplicated", alertstate="firing"}[1d])
        eval_time: 16m
        exp_samples: []

  - name: RoundhouseDiskFilling fires
    interval: 1m
    input_series:
      - series: roundhouse_disk_free_bytes{instance="n1"}
        values: 20000000000-100000000x70
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseDiskFilling", alertstate="firing"})
        eval_time: 65m
        exp_samples: [{value: 1}]

  - name: RoundhouseDiskFilling does not fire
    interval: 1m
    input_series:
      - series: roundhouse_disk_free_bytes{instance="n1"}
        values: 20000000000-1000000x70
      - series: roundhouse_disk_free_bytes{instance="n2"}
        values: -1x70
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseDiskFilling", alertstate="firing"}[1d])
        eval_time: 65m
        exp_samples: []

  - name: RoundhouseDiskLow fires
    interval: 1m
    input_series:
      - series: roundhouse_disk_room{instance="n1"}
        values: 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseDiskLow", alertstate="firing"})
        eval_time: 2m
        exp_samples: [{value: 1}]

  - name: RoundhouseDiskLow does not fire
    interval: 1m
    input_series:
      - series: roundhouse_disk_room{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseDiskLow", alertstate="firing"}[1d])
        eval_time: 2m
        exp_samples: []

  - name: RoundhouseDiskSlow fires
    interval: 1m
    input_series:
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="0.5"}
        values: 0+50x20
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="1.0"}
        values: 0+60x20
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="+Inf"}
        values: 0+60x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseDiskSlow", alertstate="firing"})
        eval_time: 15m
        exp_samples: [{value: 1}]

  - name: RoundhouseDiskSlow does not fire
    interval: 1m
    input_series:
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="0.5"}
        values: 0+60x20
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="1.0"}
        values: 0+60x20
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="+Inf"}
        values: 0+60x20
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseDiskSlow", alertstate="firing"}[1d])
        eval_time: 15m
        exp_samples: []

  - name: RoundhouseDataCorrupt fires
    interval: 1m
    input_series:
      - series: roundhouse_state_bad_rows_total{instance="n1"}
        values: 0 0 1x8
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseDataCorrupt", alertstate="firing"})
        eval_time: 5m
        exp_samples: [{value: 1}]

  - name: RoundhouseDataCorrupt does not fire
    interval: 1m
    input_series:
      - series: roundhouse_state_bad_rows_total{instance="n1"}
        values: 0x10
      - series: roundhouse_spool_rows_left_out_total{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseDataCorrupt", alertstate="firing"}[1d])
        eval_time: 5m
        exp_samples: []

  - name: RoundhouseUpdatesParked fires
    interval: 1m
    input_series:
      - series: roundhouse_updates_parked{instance="n1"}
        values: 0 1x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseUpdatesParked", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{value: 1}]

  - name: RoundhouseUpdatesParked does not fire
    interval: 1m
    input_series:
      - series: roundhouse_updates_parked{instance="n1"}
        values: 0 1 1 0x8
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseUpdatesParked", alertstate="firing"}[1d])
        eval_time: 10m
        exp_samples: []

  - name: RoundhouseEventLoopStalling fires
    interval: 1m
    input_series:
      - series: roundhouse_loop_stalls_total{instance="n1"}
        values: 0+60x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseEventLoopStalling", alertstate="firing"})
        eval_time: 15m
        exp_samples: [{value: 1}]

  - name: RoundhouseEventLoopStalling does not fire
    interval: 1m
    input_series:
      - series: roundhouse_loop_stalls_total{instance="n1"}
        values: 0+1x20
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseEventLoopStalling", alertstate="firing"}[1d])
        eval_time: 15m
        exp_samples: []

  - name: RoundhouseConnectionsRefused fires
    interval: 1m
    input_series:
      - series: roundhouse_public_connections_refused{instance="n1"}
        values: 0+5x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseConnectionsRefused", alertstate="firing"})
        eval_time: 15m
        exp_samples: [{value: 1}]

  - name: RoundhouseConnectionsRefused does not fire
    interval: 1m
    input_series:
      - series: roundhouse_public_connections_refused{instance="n1"}
        values: 0 5x19
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseConnectionsRefused", alertstate="firing"}[1d])
        eval_time: 15m
        exp_samples: []

  - name: RoundhouseCertificateExpiring fires
    interval: 1m
    input_series:
      - series: roundhouse_peer_certificate_days_left{instance="n1"}
        values: 13x20
      - series: roundhouse_peer_authority_days_left{instance="n1"}
        values: 13x20
      - series: roundhouse_public_certificate_expiry_timestamp_seconds{instance="n1"}
        values: 864000x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseCertificateExpiring", alertstate="firing"})
        eval_time: 11m
        exp_samples: [{value: 3}]

  - name: RoundhouseCertificateExpiring does not fire
    interval: 1m
    input_series:
      - series: roundhouse_peer_certificate_days_left{instance="n1"}
        values: 14x20
      - series: roundhouse_peer_authority_days_left{instance="n1"}
        values: 3000x20
      - series: roundhouse_public_certificate_expiry_timestamp_seconds{instance="n1"}
        values: 2592000x20
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseCertificateExpiring", alertstate="firing"}[1d])
        eval_time: 11m
        exp_samples: []

  - name: RoundhouseCertificateExpiryImminent fires
    interval: 1m
    input_series:
      - series: roundhouse_peer_certificate_days_left{instance="n1"}
        values: -1x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseCertificateExpiryImminent", alertstate="firing"})
        eval_time: 11m
        exp_samples: [{value: 1}]

  - name: RoundhouseCertificateExpiryImminent does not fire
    interval: 1m
    input_series:
      - series: roundhouse_peer_certificate_days_left{instance="n1"}
        values: 2x20
    promql_expr_test:
      - expr: |
          max_over_time(ALERTS{alertname="RoundhouseCertificateExpiryImminent", alertstate="firing"}[1d])
        eval_time: 11m
        exp_samples: []

  - name: RoundhouseClockSkew fires
    interval: 1m
    input_series:
      - series: roundhouse_clock_skew_ms{instance="n1"}
        values: -60000x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseClockSkew", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseClockSkew does not fire
    interval: 1m
    input_series:
      - series: roundhouse_clock_skew_ms{instance="n1"}
        values: 300x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseClockSkew", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseLogTimeSkew fires
    interval: 1m
    input_series:
      - series: roundhouse_log_time_skew_ms{instance="n1"}
        values: 3600000x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseLogTimeSkew", alertstate="firing"})
        eval_time: 16m
        exp_samples: [{value: 1}]

  - name: RoundhouseLogTimeSkew does not fire
    interval: 1m
    input_series:
      - series: roundhouse_log_time_skew_ms{instance="n1"}
        values: 2000x20
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseLogTimeSkew", alertstate="firing"}[1d])
        eval_time: 16m
        exp_samples: []

  - name: RoundhouseSignInCheckFailing fires
    interval: 1m
    input_series:
      - series: roundhouse_sso_checks_failing{instance="n1"}
        values: 0 0 1 0x20
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseSignInCheckFailing", alertstate="firing"})
        eval_time: 16m
        exp_samples: [{value: 1}]
      - expr: count(ALERTS{alertname="RoundhouseSignInCheckFailing", alertstate="firing"})
        eval_time: 19m
        exp_samples: []

  - name: RoundhouseSignInCheckFailing does not fire
    interval: 1m
    input_series:
      - series: roundhouse_sso_checks_failing{instance="n1"}
        values: 0x20
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseSignInCheckFailing", alertstate="firing"}[1d])
        eval_time: 20m
        exp_samples: []

  - name: RoundhouseArchiveBehind fires
    interval: 1m
    input_series:
      - series: roundhouse_archive_last_success_timestamp_seconds{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseArchiveBehind", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseArchiveBehind does not fire
    interval: 1m
    input_series:
      - series: roundhouse_archive_last_success_timestamp_seconds{instance="n1"}
        values: 0+60x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseArchiveBehind", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseArchiveGap fires
    interval: 1m
    input_series:
      - series: roundhouse_archive_gaps_total{instance="n1"}
        values: 0 0 1x8
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseArchiveGap", alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]

  - name: RoundhouseArchiveGap does not fire
    interval: 1m
    input_series:
      - series: roundhouse_archive_gaps_total{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseArchiveGap", alertstate="firing"}[1d])
        eval_time: 6m
        exp_samples: []

  - name: RoundhouseBackupFailing fires
    interval: 1m
    input_series:
      - series: roundhouse_backup_failures_total{instance="n1"}
        values: 0 0 1x8
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBackupFailing", alertstate="firing"})
        eval_time: 5m
        exp_samples: [{value: 1}]

  - name: RoundhouseBackupFailing does not fire
    interval: 1m
    input_series:
      - series: roundhouse_backup_failures_total{instance="n1"}
        values: 0x10
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseBackupFailing", alertstate="firing"}[1d])
        eval_time: 5m
        exp_samples: []

  - name: RoundhouseBackupTooOld fires
    interval: 1m
    input_series:
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n1"}
        values: -90000x65
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseBackupTooOld", alertstate="firing"})
        eval_time: 63m
        exp_samples: [{value: 1}]

  - name: RoundhouseBackupTooOld does not fire
    interval: 1m
    input_series:
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n1"}
        values: -90000x65
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n2"}
        values: 0x65
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseBackupTooOld", alertstate="firing"}[1d])
        eval_time: 63m
        exp_samples: []

  - name: A backup that is over a day old raises an alert only once the next one is overdue
    interval: 1m
    input_series:
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n1"}
        values: -90000x140
      - series: roundhouse_backup_recent{instance="n1"}
        values: 1x70 0x69
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[1d])
        eval_time: 125m
        exp_samples: []
      - expr: count(ALERTS{alertname="RoundhouseBackupTooOld", alertstate="firing"})
        eval_time: 135m
        exp_samples: [{value: 1}]

  - name: RoundhouseBackupsNotScheduled fires
    interval: 1m
    input_series:
      - series: roundhouse_ready{cluster="a", instance="n1"}
        values: 1x65
      - series: roundhouse_ready{cluster="b", instance="n1"}
        values: 1x65
      - series: roundhouse_backup_last_success_timestamp_seconds{cluster="b", instance="n1"}
        values: 0x65
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="RoundhouseBackupsNotScheduled", alertstate="firing"})
        eval_time: 63m
        exp_samples: [{labels: '{cluster="a"}', value: 1}]

  - name: RoundhouseBackupsNotScheduled does not fire
    interval: 1m
    input_series:
      - series: roundhouse_ready{instance="n1"}
        values: 1x180
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n2"}
        values: _x50 0x10 stale
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseBackupsNotScheduled", alertstate="firing"}[1d])
        eval_time: 3h
        exp_samples: []

  - name: RoundhouseOffSiteStopped fires
    interval: 1m
    input_series:
      - series: roundhouse_off_site_stopped{instance="n1"}
        values: 0x4 stale
      - series: roundhouse_off_site_stopped{instance="n2"}
        values: 0x4 1x30
    promql_expr_test:
      - expr: count(ALERTS{alertname="RoundhouseOffSiteStopped", alertstate="firing"})
        eval_time: 17m
        exp_samples: [{value: 1}]

  - name: RoundhouseOffSiteStopped does not fire
    interval: 1m
    input_series:
      - series: roundhouse_off_site_stopped{instance="n1"}
        values: 0x30 1x5 0x30
      - series: roundhouse_off_site_stopped{instance="n2"}
        values: 1x66
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseOffSiteStopped", alertstate="firing"}[1d])
        eval_time: 66m
        exp_samples: []

  - name: RoundhouseBackupsStopped fires
    interval: 1m
    input_series:
      - series: roundhouse_backup_last_success_timestamp_seconds{cluster="a", instance="n1"}
        values: 0x9 stale
      - series: roundhouse_backup_last_success_timestamp_seconds{cluster="b", instance="n1"}
        values: 0+60x180
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="RoundhouseBackupsStopped", alertstate="firing"})
        eval_time: 42m
        exp_samples: [{labels: '{cluster="a"}', value: 1}]
      - expr: count by (cluster) (ALERTS{alertname="RoundhouseBackupsStopped", alertstate="firing"})
        eval_time: 3h
        exp_samples: [{labels: '{cluster="a"}', value: 1}]

  - name: RoundhouseBackupsStopped does not fire
    interval: 1m
    input_series:
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n1"}
        values: 0x9 stale
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n4"}
        values: _x30 0x60
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RoundhouseBackupsStopped", alertstate="firing"}[1d])
        eval_time: 90m
        exp_samples: []

  - name: A rolling restart, with each node down for two minutes, raises no alert
    interval: 1m
    input_series:
      - series: up{job="roundhouse", instance="n1"}
        values: 1x1 0x1 1x26
      - series: roundhouse_ready{instance="n1"}
        values: 1x1 stale _ 0 1x25
      - series: roundhouse_raft_has_leader{instance="n1"}
        values: 1x1 stale _ 1 0 1x24
      - series: roundhouse_raft_is_leader{instance="n1"}
        values: 1x1 stale _ 0x3 1x22
      - series: roundhouse_leader_changes_total{instance="n1"}
        values: 0x1 stale _ 0 1x2 2x22
      - series: roundhouse_peer_up{instance="n1", peer="2"}
        values: 1x1 stale _ 1 0x1 1x23
      - series: roundhouse_peer_up{instance="n1", peer="3"}
        values: 1x1 stale _ 1x3 0x1 1x20
      - series: up{job="roundhouse", instance="n2"}
        values: 1x4 0x1 1x23
      - series: roundhouse_ready{instance="n2"}
        values: 1x4 stale _ 0 1x22
      - series: roundhouse_raft_has_leader{instance="n2"}
        values: 1x4 stale _ 1x23
      - series: roundhouse_raft_is_leader{instance="n2"}
        values: 0x1 1x2 stale _ 0x23
      - series: roundhouse_leader_changes_total{instance="n2"}
        values: 0x1 1x2 stale _ 0 1x22
      - series: roundhouse_peer_up{instance="n2", peer="1"}
        values: 1x1 0x1 1 stale _ 1x23
      - series: roundhouse_peer_up{instance="n2", peer="3"}
        values: 1x4 stale _ 1 0x1 1x20
      - series: up{job="roundhouse", instance="n3"}
        values: 1x7 0x1 1x20
      - series: roundhouse_ready{instance="n3"}
        values: 1x7 stale _ 0 1x19
      - series: roundhouse_raft_has_leader{instance="n3"}
        values: 1x4 0 1x1 stale _ 1x20
      - series: roundhouse_raft_is_leader{instance="n3"}
        values: 0x5 1x1 stale _ 0x20
      - series: roundhouse_leader_changes_total{instance="n3"}
        values: 0x1 1x2 2x2 stale _ 0x20
      - series: roundhouse_peer_up{instance="n3", peer="1"}
        values: 1x1 0x1 1x3 stale _ 1x20
      - series: roundhouse_peer_up{instance="n3", peer="2"}
        values: 1x4 0x1 1 stale _ 1x20
      - series: roundhouse_updates_refused_total{instance="n3"}
        values: 0 0 0 0 0 40x25
      - series: roundhouse_updates_accepted_total{instance="n3"}
        values: 0+60x30
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[1d])
        eval_time: 30m
        exp_samples: []

  - name: An idle cluster raises no alert
    interval: 1m
    input_series:
      - series: roundhouse_backup_last_success_timestamp_seconds{instance="n1"}
        values: 1x120
      - series: up{job="roundhouse", instance="n1"}
        values: 1x120
      - series: roundhouse_ready{instance="n1"}
        values: 1x120
      - series: roundhouse_raft_has_leader{instance="n1"}
        values: 1x120
      - series: roundhouse_raft_is_leader{instance="n1"}
        values: 1x120
      - series: roundhouse_peer_up{instance="n1", peer="2"}
        values: 1x120
      - series: roundhouse_peer_lag_entries{instance="n1", peer="2"}
        values: 0x120
      - series: roundhouse_updates_refused_total{instance="n1"}
        values: 3x120
      - series: roundhouse_updates_accepted_total{instance="n1"}
        values: 80x120
      - series: roundhouse_bot_api_requests_total{instance="n1", result="no_response"}
        values: 2x120
      - series: roundhouse_bot_api_requests_total{instance="n1", result="ok"}
        values: 50x120
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="0.5"}
        values: 7x120
      - series: roundhouse_log_fsync_seconds_bucket{instance="n1", le="+Inf"}
        values: 9x120
      - series: roundhouse_disk_free_bytes{instance="n1"}
        values: 5000000000x120
      - series: roundhouse_project_sessions_waiting{instance="n1", project="7", bot="shop_bot"}
        values: 0x120
      - series:
          roundhouse_project_oldest_waiting_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 0x120
      - series: roundhouse_project_agents_online{instance="n1", project="7", bot="shop_bot"}
        values: 0x120
      - series: roundhouse_project_open{instance="n1", project="7", bot="shop_bot"}
        values: 1x120
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[1d])
        eval_time: 2h
        exp_samples: []

  - name: A queue that grows while closed and is gone 20 minutes after opening raises no alert
    interval: 1m
    input_series:
      - series: roundhouse_project_sessions_waiting{instance="n1", project="7", bot="shop_bot"}
        values: 0+1x119 114-6x19 0x40
      - series:
          roundhouse_project_oldest_waiting_seconds{instance="n1", project="7", bot="shop_bot"}
        values: 0+60x119 6840-360x19 0x40
      - series: roundhouse_project_open{instance="n1", project="7", bot="shop_bot"}
        values: 0x119 1x60
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[1d])
        eval_time: 3h
        exp_samples: []

  - name: An alert names the cluster, the node and its runbook entry
    interval: 1m
    input_series:
      - series: roundhouse_peer_up{cluster="a", instance="n1", peer="3"}
        values: 0x10
      - series: roundhouse_raft_is_leader{cluster="a", instance="n1"}
        values: 1x10
      - series: roundhouse_peer_up{cluster="b", instance="n4", peer="3"}
        values: 1x10
      - series: roundhouse_raft_is_leader{cluster="b", instance="n4"}
        values: 1x10
    alert_rule_test:
      - alertname: RoundhouseFollowerDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: a, peer: "3"}
            exp_annotations:
              summary: The leader has no connection to node 3.
              runbook_url: docs/operating/runbook.md#roundhousefollowerdown
