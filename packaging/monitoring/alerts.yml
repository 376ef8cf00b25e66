# Prometheus alert rules for Mesto. Scrape each cluster as one job whose name begins with "mesto".
# The descriptions refer to docs/operating/troubleshooting.md; scripts/steps/alerts tests the rules.
groups:
  - name: mesto-availability
    rules:
      - alert: MestoUnavailable
        expr: max by (job) (mesto_ready) == 0 or max by (job) (up{job=~"mesto.*"}) == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: No node of {{ $labels.job }} can serve a booking
          description: Run `mesto cluster status`, and see "No node is ready" on the troubleshooting page.

      - alert: MestoNotScraped
        expr: absent(up{job=~"mesto.*"})
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Prometheus scrapes no node of Mesto
          description: The other alerts cannot fire. Add a scrape job whose name begins with "mesto".

      - alert: MestoServerErrors
        expr: sum by (job) (rate(mesto_http_requests_total{status=~"5..", route!~"(/api/v1)?/readyz"}[5m])) > 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.job }} fails {{ $value | humanize }} requests a second'
          description: Search the nodes' logs for `status=5`.

      - alert: MestoNodeDown
        expr: up{job=~"mesto.*"} == 0
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} is down, or refuses the metrics token'
          description: The end of its log names the cause. A cluster of three cannot lose another node.

      - alert: MestoNodeRestarting
        expr: changes(mesto_start_time_seconds[30m]) > 2
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} has restarted {{ $value }} times in 30 minutes'
          description: Its log names the cause, such as damaged data, or a disk that is full or does not answer.

      - alert: MestoNodeNotReady
        expr: mesto_ready == 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} runs, but cannot serve a booking'
          description: Its /readyz names the cause.

      - alert: MestoMemberUnreachable
        expr: max by (job) (mesto_raft_members - mesto_raft_members_up) > 0
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: A node of {{ $labels.job }} cannot reach {{ $value }} of the members
          description: If all nodes run, check the firewalls, the peer addresses, the cluster secret and the versions.

  - name: mesto-problems
    rules:
      - alert: MestoStateDiverged
        expr: mesto_problem{kind="diverged"} == 1
        labels: { severity: page }
        annotations:
          summary: The state of {{ $labels.instance }} differs from another node's
          description: Keep the directory of the node that refuses requests, and replace that node.

      - alert: MestoDirectoryLost
        expr: mesto_problem{kind="directory_lost"} == 1
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.instance }} has lost its data directory'
          description: Do not restart a single node. Run `mesto backup` first, and then `mesto doctor`.

      - alert: MestoDiskNearlyFull
        expr: mesto_problem{kind=~"disk_low|disk_full"} == 1
        labels: { severity: page }
        annotations:
          summary: The disk of {{ $labels.instance }} is nearly full ({{ $labels.kind }})
          description: Free some space now. A node exits when its disk is full.

      - alert: MestoCertificateInvalid
        # The metric is 0 while ACME has issued none.
        expr: mesto_tls_certificate_expiry_timestamp_seconds < time()
        for: 5m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.instance }} has no valid certificate'
          description: Browsers refuse the site. `mesto cluster status` names the cause.

      - alert: MestoProblem
        expr: mesto_problem{kind!~"diverged|directory_lost|disk_low|disk_full|backup"} == 1
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} reports {{ $labels.kind }}'
          description: '`mesto cluster status` names the remedy; so does "Problems that nodes report" on the troubleshooting page.'

      - alert: MestoMailOutage
        expr: max by (job) (mesto_mail_outage) == 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} cannot send email'
          description: The log and the outbox page name the cause. Nobody can reset a password until it is fixed.

  - name: mesto-early-warnings
    rules:
      - alert: MestoDiskFilling
        expr: mesto_disk_free_bytes / mesto_disk_size_bytes < 0.2
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} is free'
          description: Free some space, or enlarge the disk.

      - alert: MestoDiskSlow
        expr: histogram_quantile(0.99, rate(mesto_log_sync_duration_seconds_bucket[5m])) > 0.05
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: Syncs on {{ $labels.instance }} take {{ $value | humanizeDuration }} (p99)
          description: Bookings wait for the disk, and the leader may change. A sync of 30 seconds ends the node.

      - alert: MestoNodeBehind
        expr: max by (job) (mesto_raft_commit_index) - on (job) group_right () mesto_raft_applied_index > 10000
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} is {{ $value }} entries behind'
          description: Check its disk and its network. Replace it if it makes no progress.

      - alert: MestoFrequentElections
        # Not `increase`: it extrapolates, and would take a new node's jump to the current term for elections.
        expr: max by (job) (mesto_raft_term) - min_over_time((max by (job) (mesto_raft_term))[1h:1m]) > 5
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.job }} had {{ $value }} elections in an hour'
          description: Check the network, the disks and the load.

      - alert: MestoClockDrifting
        expr: abs(mesto_clock_skew_seconds) > 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} from the others
          description: Check NTP. Beyond raft.max_clock_skew_ms the node refuses requests.

      - alert: MestoCertificateExpiring
        # ACME renews when a third of the lifetime is left, which for a short-lived certificate is far less than 14 days.
        expr: >-
          0 < mesto_tls_certificate_expiry_timestamp_seconds - time()
          < clamp_max((mesto_tls_certificate_expiry_timestamp_seconds - mesto_tls_certificate_start_timestamp_seconds) / 4, 14 * 86400)
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: Replace the files and send SIGHUP. With ACME, `mesto cluster status` shows why the renewal fails.

      - alert: MestoMixedVersions
        expr: count by (job) (count by (job, version) (mesto_build_info)) > 1
        for: 1d
        labels: { severity: ticket }
        annotations:
          summary: The nodes of {{ $labels.job }} have run different versions for a day
          description: Finish the upgrade, or go back.

  - name: mesto-backup
    rules:
      - alert: MestoBackupFailing
        expr: mesto_problem{kind="backup"} == 1
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: The continuous backup fails or is behind on {{ $labels.instance }}
          description: '`mesto cluster status` names the cause; see "The backup alarm" on the troubleshooting page.'

      - alert: MestoBackupOld
        # The leader's age, because a follower that has lost sight of the archive does not mean that writes are unprotected.
        expr: max by (job) (mesto_backup_age_seconds and mesto_raft_is_leader == 1 and ignoring (kind) mesto_problem{kind="backup"} == 1) > 3600
        labels: { severity: page }
        annotations:
          summary: Writes of the last {{ $value | humanizeDuration }} are not in the backup of {{ $labels.job }}
          description: They exist only on the nodes' disks. See "The backup alarm" on the troubleshooting page.

      - alert: MestoBackupOff
        expr: mesto_backup_enabled == 0
        for: 1d
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} has no continuous backup'
          description: Set `to` under [backup] on every node, or remove this rule if you take backups another way.
