# Alerts for operators of Rumor, with examples in alerts_test.yaml. Each alert names the daemon that reports the problem
# (`node`), or the cluster if all daemons report the same problem. The labels `job`, `namespace` and `cluster` identify a
# cluster: Kubernetes gives clusters in different namespaces the same job, and most clusters have the name `default`.
groups:
  - name: rumor
    rules:
      # The daemons that answer. It omits embedded nodes, which have no HTTP server, because they can end at any time.
      - record: instance:rumor_daemon:info
        expr: |
          rumor_node_info unless on (job, namespace, instance) (
            rumor_queue_bytes{queue="log"} unless on (job, namespace, instance) rumor_queue_entries{queue="http"}
          )

      # The number of daemons that answer. The history of this series is the list of the known clusters, so it continues
      # with 0 while the job has only dead targets. It ends when the targets vanish.
      - record: cluster:rumor_daemons:count
        expr: |
          count by (job, namespace, cluster) (instance:rumor_daemon:info)
          or (
              0 * last_over_time(cluster:rumor_daemons:count[7d])
            and on (job, namespace) max by (job, namespace) (up) == 0
          )

      # All other alerts need a daemon that answers. This one ignores single targets, because their addresses and names
      # change. A vanished cluster looks like one that was removed on purpose, so it is forgotten after 7 days.
      # The second part covers a Prometheus that knows no cluster, and can recognise the daemons only by their job.
      # The delay covers a restart of Prometheus, which needs one discovery and one scrape.
      - alert: RumorClusterDown
        expr: |
          (last_over_time(cluster:rumor_daemons:count[7d]) unless cluster:rumor_daemons:count > 0)
          or (max by (job, namespace) (up{job=~".*rumor.*"}) == 0 unless on () cluster:rumor_daemons:count)
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: >-
            no daemon{{ with $labels.cluster }} of {{ . }}{{ end }} answers in the job {{ $labels.job }}
          description: >-
            The daemons are down, or Prometheus cannot discover or scrape them. No other alert can fire for this
            cluster. If you have removed the cluster, remove its targets and silence this alert for 7 days.

      # Compares with the member list and not with earlier targets, so that a member can leave or change its address.
      - alert: RumorDaemonNotScraped
        expr: |
          max by (job, namespace, cluster) (
              rumor_members_scrapable
            * on (job, namespace, instance) group_left (cluster) instance:rumor_daemon:info
          ) - cluster:rumor_daemons:count > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "running daemons of {{ $labels.cluster }} without metrics: {{ $value }}"
          description: >-
            Prometheus cannot discover or scrape them, so most alerts do not cover them. Compare its targets with
            `rumor members`.

      # The daemon still answers scrapes, but its gauges keep their last values.
      - alert: RumorDaemonHangs
        expr: |
          rumor_loop_silence_seconds
          * on (job, namespace, instance) group_left (node, cluster) instance:rumor_daemon:info
          > 30
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} has not responded for {{ $value | humanizeDuration }}"
          description: Its event loop is blocked, and its other metrics are outdated. Restart the daemon.

      # Its gauges for checks and rollouts are NaN, and a daemon that has reached no seed misses no members.
      - alert: RumorDaemonNotReady
        expr: |
          (rumor_open != 1 or rumor_synchronised != 1)
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has not finished its start"
          description: It accepts no writes, or lacks the keys of its cluster. Check its seeds, and run `rumor doctor`.

      # Records that are not committed cannot be trimmed, so the logs of all members grow.
      - alert: RumorCommitBlocked
        expr: |
          max by (job, namespace, cluster, member) (
              rumor_committed_blocker
            * on (job, namespace, instance) group_left () (rumor_committed_lag_seconds > bool 60)
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.member }} blocks commits in {{ $labels.cluster }}"
          description: >-
            {{ $labels.member }} has lacked records for more than a minute. The other members keep them until it has
            stored them. Start it again, or remove it with `rumor evict {{ $labels.member }}`.

      # The number of absent members, for each daemon that misses some. A daemon that is cut off misses the healthy
      # members, so it is omitted if a daemon with a majority reports an absence.
      - record: instance:rumor_absent_members:count
        expr: |
          (rumor_links{state="absent"} > 0) * on (job, namespace, instance) group_left (cluster) rumor_node_info
          unless on (job, namespace, instance) (
              rumor_node_info
            and on (job, namespace, instance)
              2 * rumor_links{state="absent"} >= on (job, namespace, instance) sum without (state) (rumor_members)
            and on (job, namespace, cluster) (
                rumor_node_info
              and on (job, namespace, instance) rumor_links{state="absent"} > 0
              and on (job, namespace, instance)
                2 * rumor_links{state="absent"} < on (job, namespace, instance) sum without (state) (rumor_members)
            )
          )

      # One series for each absent member that these daemons name. Its value is the number of absent members.
      - record: member:rumor_absent_members:count
        expr: |
          max by (job, namespace, cluster, member) (
              (rumor_member_absent == 1)
            * on (job, namespace, instance) group_left (cluster) instance:rumor_absent_members:count
          )

      # Uses the member list and not `up`, because a daemon that is down can also be missing from the targets.
      # The second part fires if names are missing: a daemon names at most ten members.
      - alert: RumorMemberAbsent
        expr: |
          member:rumor_absent_members:count
          or (
              max by (job, namespace, cluster) (instance:rumor_absent_members:count)
            unless
              max by (job, namespace, cluster) (instance:rumor_absent_members:count)
                <= count by (job, namespace, cluster) (member:rumor_absent_members:count)
          )
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ if $labels.member }}{{ $labels.member }} is absent from {{ $labels.cluster }}
            {{- else }}absent members in {{ $labels.cluster }}: {{ $value }}{{ end }}
          description: >-
            {{ with $labels.member }}No member has reached it for two minutes. Start it again, or remove it with
            `rumor evict {{ . }}`.{{ else }}No member has reached them for two minutes. `rumor members` lists them.{{ end }}

      # The members remain present, so no other alert reports this fault.
      - alert: RumorLinkBroken
        expr: |
          max by (job, namespace, cluster) (
              rumor_links_broken
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "broken links in {{ $labels.cluster }}: {{ $value }}"
          description: >-
            Some members cannot connect to each other, although other members reach them. `rumor members NAME` lists the
            pairs. Check the firewalls and routes between them.

      # Each absence can be too short for RumorMemberAbsent.
      - alert: RumorMemberFlapping
        expr: |
          max by (job, namespace, cluster) (
              rumor_members_flapping
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "flapping members in {{ $labels.cluster }}: {{ $value }}"
          description: >-
            They were absent several times recently. `rumor members NAME` lists them, and shows the recent changes of
            one member. Check their network and their load.

      # The logs can take days to fill, so this alert comes long before the first refused write.
      - alert: RumorNoMajority
        expr: |
          max by (job, namespace, cluster) (
              sum by (job, namespace, instance) (rumor_links{state="absent"})
            / sum by (job, namespace, instance) (rumor_members)
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) >= 0.5
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "a daemon of {{ $labels.cluster }} misses {{ $value | humanizePercentage }} of the members"
          description: >-
            Without a majority, it refuses writes when its log is full. Start the members again, or remove them with
            `rumor evict --absent-for`.

      - alert: RumorClockSkew
        expr: |
          max by (job, namespace, cluster) (
              rumor_clock_offset_seconds
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > 5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "the clocks in {{ $labels.cluster }} differ by {{ $value | humanizeDuration }}"
          description: "`rumor status` names the members. Synchronise their clocks."

      # By default, a log stays below this size as long as a majority of the members stores the records.
      - alert: RumorLogNearBound
        expr: |
          rumor_queue_bytes{queue="log"} / rumor_queue_limit_bytes{queue="log"}
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0.85
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the log of {{ $labels.node }} is {{ $value | humanizePercentage }} full"
          description: >-
            At its limit (--retain-hard), {{ $labels.node }} refuses writes or deletes records that some members lack.
            The log grows while members are absent: `rumor members` lists them.

      - alert: RumorDiskFull
        expr: |
          rumor_disk_full
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0
        labels:
          severity: critical
        annotations:
          summary: "the disk of {{ $labels.node }} is full"
          description: >-
            {{ $labels.node }} refuses writes and does not store records of other members until there is space.

      # All daemons report the fault, so the alert also fires if the member itself is not scraped.
      - alert: RumorMemberFaulty
        expr: |
          max by (job, namespace, cluster, member, cause) (
              (rumor_member_behind_seconds unless rumor_member_behind_seconds{cause="none"})
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.member }}: {{ $labels.cause }}, {{ $value | humanizeDuration }} behind"
          description: >-
            {{ $labels.member }} runs, but cannot keep up with {{ $labels.cluster }}. `rumor doctor` names the remedy.

      # All daemons have the same keys, so the cluster is reported once.
      - alert: RumorKeysNearLimit
        expr: |
          max by (job, namespace, cluster) (
              (
                  (
                      rumor_keys_memory_bytes / rumor_keys_memory_limit_bytes > 0.8
                    or rumor_keys_size_bytes / rumor_keys_size_limit_bytes > 0.8
                    or rumor_keys / rumor_keys_limit > 0.8
                  )
                unless rumor_keys_too_small == 1
              )
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          )
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "the keys of {{ $labels.cluster }} use {{ $value | humanizePercentage }} of a limit"
          description: >-
            At the limit, new keys are refused. `rumor status` shows the member that sets the limit.

      - alert: RumorMemberTooSmall
        expr: |
          rumor_keys_too_small
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.node }} cannot hold the keys of {{ $labels.cluster }}"
          description: >-
            {{ $labels.node }} serves no keys. Delete keys, or give it the heap that `rumor status` shows there.

      - alert: RumorFsyncSlow
        expr: |
          histogram_quantile(0.99, sum by (job, namespace, instance, le) (rate(rumor_log_sync_seconds_bucket[5m])))
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.node }} takes {{ $value | humanizeDuration }} for a sync"
          description: >-
            One in a hundred syncs takes more than 0.1 s on {{ $labels.node }}, and writes wait for the sync.

      # Slow peers are excluded: they are normal under load.
      - alert: RumorDrops
        expr: |
          sum by (job, namespace, instance, reason) (rate(rumor_drops_total{reason!="slow_peer"}[5m]))
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} drops {{ $value | humanize }} a second: {{ $labels.reason }}"
          description: >-
            Records, writes, frames or connections are dropped or refused at {{ $labels.node }}, for the reason
            {{ $labels.reason }}. Dropped records are requested again, and refused clients receive an error.

      # Reduce the time if your certificates are valid for less than a month.
      - alert: RumorCertificateExpires
        expr: |
          ((rumor_certificate_expiry_timestamp_seconds > 0) - time())
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          < 7 * 24 * 3600
        labels:
          severity: warning
        annotations:
          summary: "the certificate of {{ $labels.node }} expires in less than 7 days"
          description: Replace the certificate of {{ $labels.node }} or of its authority. No restart is needed.

      - alert: RumorCheckCritical
        expr: |
          rumor_checks{status="critical"}
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "critical checks on {{ $labels.node }}: {{ $value }}"
          description: "`rumor service list` shows the affected instances. Maintenance does not count as a critical check."

      # Without services, RumorNoMajority covers all consequences.
      - alert: RumorIsolated
        expr: |
          (rumor_isolated > 0 and rumor_services > 0)
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is isolated"
          description: It misses at least half of the members, and can answer with instances that have failed.

      # Every member reports the rollouts of the whole cluster.
      - alert: RumorRolloutFailed
        expr: |
          max by (job, namespace, cluster) (
            (rumor_rollout_failure_timestamp_seconds > 0)
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > time() - 15 * 60
        labels:
          severity: warning
        annotations:
          summary: "a rollout in {{ $labels.cluster }} has failed"
          description: "`rumor rollout list` shows the rollout. Its members return to the stable values."

      - alert: RumorRolloutPaused
        expr: |
          max by (job, namespace, cluster) (
            rumor_rollouts{state="paused"}
            * on (job, namespace, instance) group_left (cluster) rumor_node_info
          ) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "paused rollouts in {{ $labels.cluster }}: {{ $value }}"
          description: Members can show different values. `rumor rollout status` names the reason.

      - alert: RumorWatcherFailing
        expr: |
          rumor_watchers_failing
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "failing watchers on {{ $labels.node }}: {{ $value }}"
          description: Programs on this host can have old values. `rumor doctor` names the watchers.

      # A program in a crash loop alternates between the states.
      - alert: RumorConsumerUnhealthy
        expr: |
          sum without (state) (rumor_consumers_unhealthy)
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "stuck, failing or stopped consumers on {{ $labels.node }}: {{ $value }}"
          description: >-
            This host has not acted on some broadcasts. `rumor consumers` shows the lag and the last failure. Repair or
            start the program, or remove a consumer that is no longer needed.

      - alert: RumorLeasesRefused
        expr: |
          (rate(rumor_leases_refused_total[2m]) > 0)
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} grants no leases"
          description: >-
            The programs on this host bypass their caches, usually because it reaches no majority. Start the absent
            members, or remove the lost ones with `rumor evict --force`. `rumor doctor` names the cause.

      # A single failure counts for five minutes, and so causes no alert.
      - alert: RumorWaitsFailing
        expr: |
          (sum without (kind) (rate(rumor_waits_failed_total{kind=~"consumers|jobs"}[5m])) > 0)
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "waits for programs keep failing on {{ $labels.node }}"
          description: >-
            Purges or changes of keys are not confirmed. `rumor doctor` and `rumor consumers` name the process or the
            host. Repair or end that process, or evict the host if it is gone.

      # The counter starts at zero with the daemon, and can rise before the first scrape, which `increase` does not see.
      - alert: RumorRecordsUnhandled
        expr: |
          (
              increase(rumor_consumers_unhandled_records_total{outcome=~"failed|lost"}[15m]) > 0
            or (
                  rumor_consumers_unhandled_records_total{outcome=~"failed|lost"} > 0
                and on (job, namespace, instance) process_uptime_seconds < 900
            )
          )
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
        labels:
          severity: warning
        annotations:
          summary: "a consumer on {{ $labels.node }} has {{ $labels.outcome }} records"
          description: >-
            This host will not act on some broadcasts. `rumor doctor` names the consumer for a day. Repeat the broadcasts
            or repair the program, and run `rumor consumers dismiss`.

      - alert: RumorFileInvalid
        expr: |
          rumor_files_invalid
          * on (job, namespace, instance) group_left (node, cluster) rumor_node_info
          > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "invalid files on {{ $labels.node }}: {{ $value }}"
          description: The daemon ignores them, and its next start can fail. `rumor doctor` names the files.
