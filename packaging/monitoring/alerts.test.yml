# Unit tests of alerts.yml, for `promtool test rules`. Each check lists all alerts that fire at its time.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a healthy node, just below every threshold
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_ready{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="diverged"}', values: 0x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="disk_low"}', values: 0x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="no_majority"}', values: 0 1 0x58 }
      - { series: 'mesto_raft_members{job="mesto", instance="node-1"}', values: 3x60 }
      - { series: 'mesto_raft_members_up{job="mesto", instance="node-1"}', values: 3 2 3x58 }
      - { series: 'mesto_start_time_seconds{job="mesto", instance="node-1"}', values: 1 2 3x58 }
      - { series: 'mesto_disk_free_bytes{job="mesto", instance="node-1"}', values: 20x60 }
      - { series: 'mesto_disk_size_bytes{job="mesto", instance="node-1"}', values: 100x60 }
      - { series: 'mesto_raft_commit_index{job="mesto", instance="node-1"}', values: 10000x60 }
      - { series: 'mesto_raft_applied_index{job="mesto", instance="node-1"}', values: 0x60 }
      - { series: 'mesto_raft_term{job="mesto", instance="node-1"}', values: 100 105x59 }
      - { series: 'mesto_clock_skew_seconds{job="mesto", instance="node-1"}', values: -1x60 }
      - { series: 'mesto_log_sync_duration_seconds_bucket{job="mesto", instance="node-1", le="0.05"}', values: 0+995x60 }
      - { series: 'mesto_log_sync_duration_seconds_bucket{job="mesto", instance="node-1", le="1.0"}', values: 0+1000x60 }
      - { series: 'mesto_log_sync_duration_seconds_bucket{job="mesto", instance="node-1", le="+Inf"}', values: 0+1000x60 }
      - { series: 'mesto_http_requests_total{job="mesto", instance="node-1", route="/api/v1/bookings", status="503"}', values: 0+50x60 }
      - { series: 'mesto_http_requests_total{job="mesto", instance="node-1", route="/api/v1/bookings", status="409"}', values: 0+600x60 }
      - { series: 'mesto_http_requests_total{job="mesto", instance="node-1", route="/readyz", status="503"}', values: 0+600x60 }
      - { series: 'mesto_http_requests_total{job="mesto", instance="node-1", route="/api/v1/readyz", status="503"}', values: 0+600x60 }
    promql_expr_test:
      - expr: &firing sum without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 20m
        exp_samples: []

  - name: one machine is dead, and the cluster serves
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'up{job="mesto", instance="node-2"}', values: 1 0x59 }
      - { series: 'mesto_ready{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_raft_members{job="mesto", instance="node-1"}', values: 3x60 }
      - { series: 'mesto_raft_members_up{job="mesto", instance="node-1"}', values: 3 2x59 }
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="MestoNodeDown", severity="ticket", job="mesto", instance="node-2"}', value: 1 }
          - { labels: '{alertname="MestoMemberUnreachable", severity="ticket", job="mesto"}', value: 1 }

  - name: all machines of one cluster are down, and another cluster serves
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1 0x59 }
      - { series: 'up{job="mesto-other", instance="node-4"}', values: 1x60 }
      - { series: 'mesto_ready{job="mesto-other", instance="node-4"}', values: 1x60 }
      - { series: 'mesto_ready{job="mesto", instance="node-1"}', values: 1 stale }
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="MestoUnavailable", severity="page", job="mesto"}', value: 1 }

  - name: all nodes run, and none is ready
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_ready{job="mesto", instance="node-1"}', values: 0x60 }
      - { series: 'mesto_ready{job="mesto", instance="node-2"}', values: 0x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="MestoUnavailable", severity="page", job="mesto"}', value: 1 }

  - name: one node is not ready, and stays behind
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_ready{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_ready{job="mesto", instance="node-2"}', values: 0x60 }
      - { series: 'mesto_raft_commit_index{job="mesto", instance="node-1"}', values: 20000x60 }
      - { series: 'mesto_raft_commit_index{job="mesto", instance="node-2"}', values: 5x60 }
      - { series: 'mesto_raft_applied_index{job="mesto", instance="node-1"}', values: 20000x60 }
      - { series: 'mesto_raft_applied_index{job="mesto", instance="node-2"}', values: 5x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="MestoNodeNotReady", severity="ticket", job="mesto", instance="node-2"}', value: 1 }
          - { labels: '{alertname="MestoNodeBehind", severity="ticket", job="mesto", instance="node-2"}', value: 1 }

  - name: a node exits again and again
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1 0 1 0 1x56 }
      - { series: 'mesto_start_time_seconds{job="mesto", instance="node-1"}', values: 1 2 3 4x57 }
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="MestoNodeRestarting", severity="ticket", job="mesto", instance="node-1"}', value: 1 }
      - expr: *firing
        eval_time: 40m
        exp_samples: []

  - name: nothing is scraped
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="MestoNotScraped", severity="ticket"}', value: 1 }

  - name: requests fail
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_http_requests_total{job="mesto", instance="node-1", route="/api/v1/bookings", status="503"}', values: 0+120x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="MestoServerErrors", severity="page", job="mesto"}', value: 1 }

  - name: urgent problems page at once
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="diverged"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="directory_lost"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="disk_low"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="disk_full"}', values: 1x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 0m
        exp_samples:
          - { labels: '{alertname="MestoStateDiverged", severity="page", job="mesto", instance="node-1", kind="diverged"}', value: 1 }
          - { labels: '{alertname="MestoDirectoryLost", severity="page", job="mesto", instance="node-1", kind="directory_lost"}', value: 1 }
          - { labels: '{alertname="MestoDiskNearlyFull", severity="page", job="mesto", instance="node-1", kind="disk_low"}', value: 1 }
          - { labels: '{alertname="MestoDiskNearlyFull", severity="page", job="mesto", instance="node-1", kind="disk_full"}', value: 1 }
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="MestoStateDiverged", severity="page", job="mesto", instance="node-1", kind="diverged"}', value: 1 }
          - { labels: '{alertname="MestoDirectoryLost", severity="page", job="mesto", instance="node-1", kind="directory_lost"}', value: 1 }
          - { labels: '{alertname="MestoDiskNearlyFull", severity="page", job="mesto", instance="node-1", kind="disk_low"}', value: 1 }
          - { labels: '{alertname="MestoDiskNearlyFull", severity="page", job="mesto", instance="node-1", kind="disk_full"}', value: 1 }

  - name: other problems open a ticket when they last
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="no_majority"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="writes_stalled"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="clock_skew"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="time_ahead"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="address_changed"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="disk_replaced"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="directory_unwritable"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="other_cluster"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="cloned"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="held"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="network"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="disk_slow"}', values: 1x60 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="open_files"}', values: 1x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="no_majority"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="writes_stalled"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="clock_skew"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="time_ahead"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="address_changed"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="disk_replaced"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="directory_unwritable"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="other_cluster"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="cloned"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="held"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="network"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="disk_slow"}', value: 1 }
          - { labels: '{alertname="MestoProblem", severity="ticket", job="mesto", instance="node-1", kind="open_files"}', value: 1 }

  - name: the mail server is away
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_mail_outage{job="mesto", instance="node-1"}', values: 1x10 0x10 }
      - { series: 'mesto_mail_outage{job="mesto", instance="node-2"}', values: 0x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="MestoMailOutage", severity="ticket", job="mesto"}', value: 1 }
      - expr: *firing
        eval_time: 12m
        exp_samples: []

  - name: a disk fills
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_disk_free_bytes{job="mesto", instance="node-1"}', values: 19x60 }
      - { series: 'mesto_disk_size_bytes{job="mesto", instance="node-1"}', values: 100x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
    alert_rule_test:
      - alertname: MestoDiskFilling
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: ticket, job: mesto, instance: node-1 }
            exp_annotations:
              summary: 19% of the disk of node-1 is free
              description: Free some space, or enlarge the disk.

  - name: a disk is slow
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_log_sync_duration_seconds_bucket{job="mesto", instance="node-1", le="0.05"}', values: 0+90x60 }
      - { series: 'mesto_log_sync_duration_seconds_bucket{job="mesto", instance="node-1", le="1.0"}', values: 0+100x60 }
      - { series: 'mesto_log_sync_duration_seconds_bucket{job="mesto", instance="node-1", le="+Inf"}', values: 0+100x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - { labels: '{alertname="MestoDiskSlow", severity="ticket", job="mesto", instance="node-1"}', value: 1 }

  - name: leaders change often
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_raft_term{job="mesto", instance="node-1"}', values: 1+1x10 }
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="MestoFrequentElections", severity="ticket", job="mesto"}', value: 1 }

  - name: a new node learns the term
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_raft_term{job="mesto", instance="node-1"}', values: 40x60 }
      - { series: 'mesto_raft_term{job="mesto", instance="node-4"}', values: 0 0 40x58 }
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []

  - name: a clock falls behind
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x60 }
      - { series: 'mesto_clock_skew_seconds{job="mesto", instance="node-1"}', values: -2x60 }
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="MestoClockDrifting", severity="ticket", job="mesto", instance="node-1"}', value: 1 }

  - name: an upgrade is left unfinished
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x1500 }
      - { series: 'mesto_build_info{job="mesto", instance="node-1", version="0.2.0"}', values: 1x1500 }
      - { series: 'mesto_build_info{job="mesto", instance="node-2", version="0.3.0"}', values: 1x1500 }
    promql_expr_test:
      - expr: *firing
        eval_time: 23h
        exp_samples: []
      - expr: *firing
        eval_time: 1d
        exp_samples:
          - { labels: '{alertname="MestoMixedVersions", severity="ticket", job="mesto"}', value: 1 }

  - name: a certificate is not renewed
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x250 }
      # Valid for the first 200 minutes.
      - { series: 'mesto_tls_certificate_start_timestamp_seconds{job="mesto", instance="node-1"}', values: 0x250 }
      - { series: 'mesto_tls_certificate_expiry_timestamp_seconds{job="mesto", instance="node-1"}', values: 12000x250 }
      # 15 days of a year are left.
      - { series: 'mesto_tls_certificate_start_timestamp_seconds{job="mesto", instance="node-2"}', values: -30240000x250 }
      - { series: 'mesto_tls_certificate_expiry_timestamp_seconds{job="mesto", instance="node-2"}', values: 1296000x250 }
    promql_expr_test:
      - expr: *firing
        eval_time: 160m
        exp_samples: []
      - expr: *firing
        eval_time: 161m
        exp_samples:
          - { labels: '{alertname="MestoCertificateExpiring", severity="ticket", job="mesto", instance="node-1"}', value: 1 }
      - expr: *firing
        eval_time: 210m
        exp_samples:
          - { labels: '{alertname="MestoCertificateInvalid", severity="page", job="mesto", instance="node-1"}', value: 1 }

  - name: the backup archive is away
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x90 }
      - { series: 'mesto_raft_is_leader{job="mesto", instance="node-1"}', values: 1x90 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="backup"}', values: 1x90 }
      - { series: 'mesto_backup_age_seconds{job="mesto", instance="node-1"}', values: 0+60x90 }
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 60m
        exp_samples:
          - &backup_failing
            { labels: '{alertname="MestoBackupFailing", severity="ticket", job="mesto", instance="node-1", kind="backup"}', value: 1 }
      - expr: *firing
        eval_time: 61m
        exp_samples:
          - *backup_failing
          - { labels: '{alertname="MestoBackupOld", severity="page", job="mesto"}', value: 1 }

  - name: a follower does not see the archive, which the leader fills rarely but as configured
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x90 }
      - { series: 'mesto_raft_is_leader{job="mesto", instance="node-1"}', values: 0x90 }
      - { series: 'mesto_problem{job="mesto", instance="node-1", kind="backup"}', values: 1x90 }
      - { series: 'mesto_backup_age_seconds{job="mesto", instance="node-1"}', values: 0+60x90 }
      - { series: 'mesto_raft_is_leader{job="mesto", instance="node-2"}', values: 1x90 }
      - { series: 'mesto_problem{job="mesto", instance="node-2", kind="backup"}', values: 0x90 }
      - { series: 'mesto_backup_age_seconds{job="mesto", instance="node-2"}', values: 0+60x90 }
    promql_expr_test:
      - expr: *firing
        eval_time: 80m
        exp_samples: [*backup_failing]

  - name: one node has no backup settings
    interval: 1m
    input_series:
      - { series: 'up{job="mesto", instance="node-1"}', values: 1x1500 }
      - { series: 'mesto_backup_enabled{job="mesto", instance="node-1"}', values: 1x1500 }
      - { series: 'mesto_backup_enabled{job="mesto", instance="node-2"}', values: 0x1500 }
    promql_expr_test:
      - expr: *firing
        eval_time: 23h
        exp_samples: []
      - expr: *firing
        eval_time: 1d
        exp_samples:
          - { labels: '{alertname="MestoBackupOff", severity="ticket", job="mesto", instance="node-2"}', value: 1 }
