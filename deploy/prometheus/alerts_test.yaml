# promtool test rules deploy/prometheus/alerts_test.yaml
rule_files:
  - alerts.yaml
evaluation_interval: 15s

tests:
  - name: a member that blocks commits for two minutes is reported once
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x20
      - series: rumor_committed_blocker{job="rumor",instance="a:7500",member="n3"}
        values: 1x16 stale
      - series: rumor_committed_blocker{job="rumor",instance="b:7500",member="n3"}
        values: 1x16 stale
      - series: rumor_committed_lag_seconds{job="rumor",instance="a:7500"}
        values: 0+15x16 0x4
      - series: rumor_committed_lag_seconds{job="rumor",instance="b:7500"}
        values: 0+15x16 0x4
    alert_rule_test:
      - eval_time: 105s
        alertname: RumorCommitBlocked
      - eval_time: 3m
        alertname: RumorCommitBlocked
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n3}
            exp_annotations:
              summary: n3 blocks commits in default
              description: >-
                n3 has lacked records for more than a minute. The other members keep them until it has stored them.
                Start it again, or remove it with `rumor evict n3`.
      - eval_time: 5m
        alertname: RumorCommitBlocked

  - name: a member that is slightly behind under load causes no alert
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_committed_blocker{job="rumor",instance="a:7500",member="n3"}
        values: 1x20
      - series: rumor_committed_lag_seconds{job="rumor",instance="a:7500"}
        values: 0.02x20
    alert_rule_test:
      - eval_time: 5m
        alertname: RumorCommitBlocked

  - name: each absent member has one alert from its own second minute until its return
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="a:7500",state="active"}
        values: 5x40
      - series: rumor_links{job="rumor",instance="a:7500",state="absent"}
        values: 1x7 2x15 1x16
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n1"}
        values: 0x40
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n4"}
        values: 1x23 stale
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n5"}
        values: _x8 1x32
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="b:7500",state="active"}
        values: 5x40
      - series: rumor_links{job="rumor",instance="b:7500",state="absent"}
        values: 1x7 2x15 1x16
      - series: rumor_member_absent{job="rumor",instance="b:7500",member="n4"}
        values: 1x23 stale
      - series: rumor_member_absent{job="rumor",instance="b:7500",member="n5"}
        values: _x8 1x32
    alert_rule_test:
      - eval_time: 1m
        alertname: RumorMemberAbsent
      - eval_time: 3m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n4}
            exp_annotations:
              summary: n4 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n4`.
      - eval_time: 5m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n4}
            exp_annotations:
              summary: n4 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n4`.
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n5}
            exp_annotations:
              summary: n5 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n5`.
      - eval_time: 7m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n5}
            exp_annotations:
              summary: n5 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n5`.

  - name: a daemon that is cut off does not name the majority
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="a:7500",state="active"}
        values: 3x40
      - series: rumor_links{job="rumor",instance="a:7500",state="absent"}
        values: 1x40
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n3"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="c:7500",node="n3",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="c:7500",state="active"}
        values: 3x40
      - series: rumor_links{job="rumor",instance="c:7500",state="absent"}
        values: 2x40
      - series: rumor_member_absent{job="rumor",instance="c:7500",member="n1"}
        values: 1x40
      - series: rumor_member_absent{job="rumor",instance="c:7500",member="n2"}
        values: 1x40
    alert_rule_test:
      - eval_time: 3m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n3}
            exp_annotations:
              summary: n3 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n3`.

  - name: without a majority the absent members are named, also beside a daemon that has reached no seed
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="a:7500",state="active"}
        values: 3x40
      - series: rumor_links{job="rumor",instance="a:7500",state="absent"}
        values: 2x40
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n2"}
        values: 1x40
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n3"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="d:7500",node="n4",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="d:7500",state="active"}
        values: 1x40
      - series: rumor_links{job="rumor",instance="d:7500",state="absent"}
        values: 0x40
      - series: rumor_member_absent{job="rumor",instance="d:7500",member="n4"}
        values: 0x40
    alert_rule_test:
      - eval_time: 3m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n2}
            exp_annotations:
              summary: n2 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n2`.
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n3}
            exp_annotations:
              summary: n3 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n3`.

  - name: the names of several daemons add up, and one more alert fires while names are missing
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="a:7500",state="active"}
        values: 5x40
      - series: rumor_links{job="rumor",instance="a:7500",state="absent"}
        values: 2x40
      - series: rumor_member_absent{job="rumor",instance="a:7500",member="n4"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x40
      - series: rumor_members{job="rumor",instance="b:7500",state="active"}
        values: 5x40
      - series: rumor_links{job="rumor",instance="b:7500",state="absent"}
        values: 2x40
      - series: rumor_member_absent{job="rumor",instance="b:7500",member="n5"}
        values: _x16 1x24
    alert_rule_test:
      - eval_time: 3m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n4}
            exp_annotations:
              summary: n4 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n4`.
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "absent members in default: 2"
              description: No member has reached them for two minutes. `rumor members` lists them.
      - eval_time: 7m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n4}
            exp_annotations:
              summary: n4 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n4`.
          - exp_labels: {severity: warning, job: rumor, cluster: default, member: n5}
            exp_annotations:
              summary: n5 is absent from default
              description: No member has reached it for two minutes. Start it again, or remove it with `rumor evict n5`.

  - name: absent members are counted if the daemons name none
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_links{job="rumor",instance="a:7500",state="connected"}
        values: 4x4 2x16
      - series: rumor_links{job="rumor",instance="a:7500",state="absent"}
        values: 0x4 2x16
    alert_rule_test:
      - eval_time: 2m
        alertname: RumorMemberAbsent
      - eval_time: 4m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "absent members in default: 2"
              description: >-
                No member has reached them for two minutes. `rumor members` lists them.

  - name: a log near its limit causes an alert, and a log of the preferred size does not
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x20
      - series: rumor_queue_bytes{job="rumor",instance="a:7500",queue="log"}
        values: 440x20
      - series: rumor_queue_bytes{job="rumor",instance="b:7500",queue="log"}
        values: 256x20
      - series: rumor_queue_bytes{job="rumor",instance="b:7500",queue="backlog"}
        values: 500x20
      - series: rumor_queue_limit_bytes{job="rumor",instance="a:7500",queue="log"}
        values: 512x20
      - series: rumor_queue_limit_bytes{job="rumor",instance="b:7500",queue="log"}
        values: 512x20
      - series: rumor_queue_limit_bytes{job="rumor",instance="b:7500",queue="backlog"}
        values: 512x20
    alert_rule_test:
      - eval_time: 30s
        alertname: RumorLogNearBound
      - eval_time: 2m
        alertname: RumorLogNearBound
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, instance: "a:7500", node: n1, cluster: default, queue: log}
            exp_annotations:
              summary: the log of n1 is 85.94% full
              description: >-
                At its limit (--retain-hard), n1 refuses writes or deletes records that some members lack. The log
                grows while members are absent: `rumor members` lists them.

  - name: a disk with slow syncs causes an alert, and a disk that is rarely slow does not
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x60
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x60
      - series: rumor_log_sync_seconds_bucket{job="rumor",instance="a:7500",le="0.1"}
        values: 0+900x60
      - series: rumor_log_sync_seconds_bucket{job="rumor",instance="a:7500",le="0.2"}
        values: 0+1000x60
      - series: rumor_log_sync_seconds_bucket{job="rumor",instance="a:7500",le="+Inf"}
        values: 0+1000x60
      - series: rumor_log_sync_seconds_bucket{job="rumor",instance="b:7500",le="0.1"}
        values: 0+999x60
      - series: rumor_log_sync_seconds_bucket{job="rumor",instance="b:7500",le="0.2"}
        values: 0+1000x60
      - series: rumor_log_sync_seconds_bucket{job="rumor",instance="b:7500",le="+Inf"}
        values: 0+1000x60
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorFsyncSlow
      - eval_time: 12m
        alertname: RumorFsyncSlow
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: the disk of n1 takes 190ms for a sync
              description: >-
                One in a hundred syncs takes more than 0.1 s on n1, and writes wait for the sync.

  - name: repeated drops cause an alert with the reason, and slow peers do not
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x60
      - series: rumor_drops_total{job="rumor",instance="a:7500",reason="broadcast_refused"}
        values: 0+30x60
      - series: rumor_drops_total{job="rumor",instance="a:7500",reason="slow_peer"}
        values: 0+30x60
      - series: rumor_drops_total{job="rumor",instance="a:7500",reason="unknown_protocol"}
        values: 0 1x59
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorDrops
      - eval_time: 12m
        alertname: RumorDrops
        exp_alerts:
          - exp_labels:
              {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default, reason: broadcast_refused}
            exp_annotations:
              summary: "n1 drops 2 a second: broadcast_refused"
              description: >-
                Records, writes, frames or connections are dropped or refused at n1, for the reason
                broadcast_refused. Dropped records are requested again, and refused clients receive an error.

  - name: a full disk causes an alert until there is space
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_disk_full{job="rumor",instance="a:7500"}
        values: 0x4 1x8 0x8
    alert_rule_test:
      - eval_time: 1m
        alertname: RumorDiskFull
      - eval_time: 2m
        alertname: RumorDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: the disk of n1 is full
              description: n1 refuses writes and does not store records of other members until there is space.
      - eval_time: 4m
        alertname: RumorDiskFull

  - name: a faulty member causes one alert with its cause and its lag
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x20
      - series: rumor_member_behind_seconds{job="rumor",instance="a:7500",member="n1",cause="none"}
        values: 0x20
      - series: rumor_member_behind_seconds{job="rumor",instance="a:7500",member="n2",cause="disk hanging"}
        values: 0+15x10 stale
      - series: rumor_member_behind_seconds{job="rumor",instance="b:7500",member="n2",cause="disk hanging"}
        values: 0+15x10 stale
    alert_rule_test:
      - eval_time: 30s
        alertname: RumorMemberFaulty
      - eval_time: 2m
        alertname: RumorMemberFaulty
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, cluster: default, member: n2, cause: disk hanging}
            exp_annotations:
              summary: "n2: disk hanging, 2m 0s behind"
              description: n2 runs, but cannot keep up with default. `rumor doctor` names the remedy.
      - eval_time: 4m
        alertname: RumorMemberFaulty

  - name: a certificate that expires soon causes an alert until it is replaced
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_certificate_expiry_timestamp_seconds{job="rumor",instance="a:7500"}
        values: 0x4 86400x8 8640000x8
    alert_rule_test:
      - eval_time: 1m
        alertname: RumorCertificateExpires
      - eval_time: 2m
        alertname: RumorCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: the certificate of n1 expires in less than 7 days
              description: Replace the certificate of n1 or of its authority. No restart is needed.
      - eval_time: 4m
        alertname: RumorCertificateExpires

  - name: each limit of the keys causes an alert, and a member that is too small causes another one
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x60
      - series: rumor_keys_memory_bytes{job="rumor",instance="a:7500"}
        values: 10 85x3 10x7 200x3 10x3
      - series: rumor_keys_memory_limit_bytes{job="rumor",instance="a:7500"}
        values: 100x20
      - series: rumor_keys_size_bytes{job="rumor",instance="a:7500"}
        values: 10x4 90x3 10x11
      - series: rumor_keys_size_limit_bytes{job="rumor",instance="a:7500"}
        values: 100x20
      - series: rumor_keys{job="rumor",instance="a:7500"}
        values: 10x8 95x2 10x8
      - series: rumor_keys_limit{job="rumor",instance="a:7500"}
        values: 100x20
      - series: rumor_keys_too_small{job="rumor",instance="a:7500"}
        values: 0x12 1x3 0x3
    alert_rule_test:
      - eval_time: 90s
        alertname: RumorKeysNearLimit
      - eval_time: 3m
        alertname: RumorKeysNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: the keys of default use 85% of a limit
              description: At the limit, new keys are refused. `rumor status` shows the member that sets the limit.
      - eval_time: 7m
        alertname: RumorKeysNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: the keys of default use 90% of a limit
              description: At the limit, new keys are refused. `rumor status` shows the member that sets the limit.
      - eval_time: 11m
        alertname: RumorKeysNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: the keys of default use 95% of a limit
              description: At the limit, new keys are refused. `rumor status` shows the member that sets the limit.
      - eval_time: 11m
        alertname: RumorMemberTooSmall
      - eval_time: 15m
        alertname: RumorKeysNearLimit
      - eval_time: 15m
        alertname: RumorMemberTooSmall
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: n1 cannot hold the keys of default
              description: n1 serves no keys. Delete keys, or give it the heap that `rumor status` shows there.
      - eval_time: 18m
        alertname: RumorMemberTooSmall

  - name: a missing majority causes an alert, and so do different clocks
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_members{job="rumor",instance="a:7500",state="active"}
        values: 4x20
      - series: rumor_links{job="rumor",instance="a:7500",state="absent"}
        values: 1x5 2x10
      - series: rumor_clock_offset_seconds{job="rumor",instance="a:7500"}
        values: 1x5 60x10
    alert_rule_test:
      - eval_time: 5m
        alertname: RumorNoMajority
      - eval_time: 5m
        alertname: RumorClockSkew
      - eval_time: 10m
        alertname: RumorNoMajority
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, cluster: default}
            exp_annotations:
              summary: a daemon of default misses 50% of the members
              description: >-
                Without a majority, it refuses writes when its log is full. Start the members again, or remove them with
                `rumor evict --absent-for`.
      - eval_time: 10m
        alertname: RumorClockSkew
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: the clocks in default differ by 1m 0s
              description: "`rumor status` names the members. Synchronise their clocks."

  - name: a check fails and a daemon is isolated
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_checks{job="rumor",instance="a:7500",status="critical"}
        values: 0x2 2x17
      - series: rumor_services{job="rumor",instance="a:7500"}
        values: 0x5 3x14
      - series: rumor_isolated{job="rumor",instance="a:7500"}
        values: 1x20
    alert_rule_test:
      - eval_time: 5m
        alertname: RumorCheckCritical
      - eval_time: 5m
        alertname: RumorIsolated
      - eval_time: 10m
        alertname: RumorCheckCritical
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default, status: critical}
            exp_annotations:
              summary: "critical checks on n1: 2"
              description: "`rumor service list` shows the affected instances. Maintenance does not count as a critical check."
      - eval_time: 10m
        alertname: RumorIsolated
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: n1 is isolated
              description: It misses at least half of the members, and can answer with instances that have failed.

  - name: one rollout fails and another one pauses
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x30
      - series: rumor_rollout_failure_timestamp_seconds{job="rumor",instance="a:7500"}
        values: 0x4 300x25
      - series: rumor_rollouts{job="rumor",instance="a:7500",state="paused"}
        values: 0x2 1x12 0x14
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x30
      - series: rumor_rollout_failure_timestamp_seconds{job="rumor",instance="b:7500"}
        values: 0x4 300x25
      - series: rumor_rollouts{job="rumor",instance="b:7500",state="paused"}
        values: 0x2 1x12 0x14
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorRolloutFailed
      - eval_time: 10m
        alertname: RumorRolloutFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "a rollout in default has failed"
              description: "`rumor rollout list` shows the rollout. Its members return to the stable values."
      - eval_time: 25m
        alertname: RumorRolloutFailed
      - eval_time: 4m
        alertname: RumorRolloutPaused
      - eval_time: 10m
        alertname: RumorRolloutPaused
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "paused rollouts in default: 1"
              description: "Members can show different values. `rumor rollout status` names the reason."
      - eval_time: 25m
        alertname: RumorRolloutPaused

  - name: broken links are reported once for the cluster
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x40
      - series: rumor_links_broken{job="rumor",instance="a:7500"}
        values: 2x28 0x11
      - series: rumor_links_broken{job="rumor",instance="b:7500"}
        values: 1x28 0x11
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorLinkBroken
      - eval_time: 6m
        alertname: RumorLinkBroken
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "broken links in default: 2"
              description: >-
                Some members cannot connect to each other, although other members reach them. `rumor members NAME` lists
                the pairs. Check the firewalls and routes between them.
      - eval_time: 9m
        alertname: RumorLinkBroken

  - name: flapping members are reported once for the cluster
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x40
      - series: rumor_members_flapping{job="rumor",instance="a:7500"}
        values: 2x28 0x11
      - series: rumor_members_flapping{job="rumor",instance="b:7500"}
        values: 1x28 0x11
    alert_rule_test:
      - eval_time: 45s
        alertname: RumorMemberFlapping
      - eval_time: 6m
        alertname: RumorMemberFlapping
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "flapping members in default: 2"
              description: >-
                They were absent several times recently. `rumor members NAME` lists them, and shows the recent changes of
                one member. Check their network and their load.
      - eval_time: 9m
        alertname: RumorMemberFlapping

  - name: a lasting problem of a watcher or a file is reported for its member
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_watchers_failing{job="rumor",instance="a:7500"}
        values: 2x28 0x11
      - series: rumor_files_invalid{job="rumor",instance="a:7500"}
        values: 2x28 0x11
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorWatcherFailing
      - eval_time: 6m
        alertname: RumorWatcherFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: "failing watchers on n1: 2"
              description: Programs on this host can have old values. `rumor doctor` names the watchers.
      - eval_time: 9m
        alertname: RumorWatcherFailing
      - eval_time: 4m
        alertname: RumorFileInvalid
      - eval_time: 6m
        alertname: RumorFileInvalid
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: "invalid files on n1: 2"
              description: The daemon ignores them, and its next start can fail. `rumor doctor` names the files.
      - eval_time: 9m
        alertname: RumorFileInvalid

  - name: a consumer is reported after five minutes, even if its state changes meanwhile
    interval: 15s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_consumers_unhealthy{job="rumor",instance="a:7500",state="stuck"}
        values: 1x15 0x23
      - series: rumor_consumers_unhealthy{job="rumor",instance="a:7500",state="stopped"}
        values: 0x15 1x12 0x11
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorConsumerUnhealthy
      - eval_time: 6m
        alertname: RumorConsumerUnhealthy
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: "stuck, failing or stopped consumers on n1: 1"
              description: >-
                This host has not acted on some broadcasts. `rumor consumers` shows the lag and the last failure. Repair or
                start the program, or remove a consumer that is no longer needed.
      - eval_time: 9m
        alertname: RumorConsumerUnhealthy

  - name: refused leases and failed waits are reported only if they continue
    interval: 30s
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x90
      - series: rumor_leases_refused_total{job="rumor",instance="a:7500"}
        values: 0 0 3x37 4+15x50
      - series: rumor_waits_failed_total{job="rumor",instance="a:7500",kind="consumers"}
        values: 0 0 1x37 2+1x50
    alert_rule_test:
      - eval_time: 4m
        alertname: RumorLeasesRefused
      - eval_time: 11m
        alertname: RumorWaitsFailing
      - eval_time: 25m
        alertname: RumorLeasesRefused
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: n1 grants no leases
              description: >-
                The programs on this host bypass their caches, usually because it reaches no majority. Start the absent
                members, or remove the lost ones with `rumor evict --force`. `rumor doctor` names the cause.
      - eval_time: 32m
        alertname: RumorWaitsFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: waits for programs keep failing on n1
              description: >-
                Purges or changes of keys are not confirmed. `rumor doctor` and `rumor consumers` name the process or the
                host. Repair or end that process, or evict the host if it is gone.

  - name: a failed record is reported for 15 minutes, and a skipped one is not
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: process_uptime_seconds{job="rumor",instance="a:7500"}
        values: 86400+60x40
      - series: rumor_consumers_unhandled_records_total{job="rumor",instance="a:7500",outcome="failed"}
        values: 3x9 4x30
      - series: rumor_consumers_unhandled_records_total{job="rumor",instance="a:7500",outcome="skipped"}
        values: 0+1x40
    alert_rule_test:
      - eval_time: 9m
        alertname: RumorRecordsUnhandled
      - eval_time: 10m
        alertname: RumorRecordsUnhandled
        exp_alerts: &failed
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default, outcome: failed}
            exp_annotations:
              summary: a consumer on n1 has failed records
              description: &unhandled >-
                This host will not act on some broadcasts. `rumor doctor` names the consumer for a day. Repeat the broadcasts
                or repair the program, and run `rumor consumers dismiss`.
      - eval_time: 23m
        alertname: RumorRecordsUnhandled
        exp_alerts: *failed
      - eval_time: 26m
        alertname: RumorRecordsUnhandled

  - name: a record that is lost before the first scrape is reported, also if a restart leaves the counter unchanged
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: process_uptime_seconds{job="rumor",instance="a:7500"}
        values: 10+60x19 10+60x20
      - series: rumor_consumers_unhandled_records_total{job="rumor",instance="a:7500",outcome="lost"}
        values: 1x40
      - series: rumor_consumers_unhandled_records_total{job="rumor",instance="a:7500",outcome="failed"}
        values: 0x40
    alert_rule_test:
      - eval_time: 1m
        alertname: RumorRecordsUnhandled
        exp_alerts: &lost
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default, outcome: lost}
            exp_annotations:
              summary: a consumer on n1 has lost records
              description: *unhandled
      - eval_time: 17m
        alertname: RumorRecordsUnhandled
      - eval_time: 21m
        alertname: RumorRecordsUnhandled
        exp_alerts: *lost
      - eval_time: 37m
        alertname: RumorRecordsUnhandled

  - name: the death of the last daemon causes an alert until a daemon returns
    interval: 1m
    input_series:
      - series: up{job="gossip",instance="a:7500"}
        values: 1x5 0x34
      - series: rumor_node_info{job="gossip",instance="a:7500",node="n1",cluster="default"}
        values: 1x5 stale
      - series: up{job="gossip",instance="b:7500"}
        values: 1x10 0x19 1x9
      - series: rumor_node_info{job="gossip",instance="b:7500",node="n2",cluster="default"}
        values: 1x10 stale _x19 1x9
    alert_rule_test:
      - eval_time: 10m
        alertname: RumorClusterDown
      - eval_time: 13m
        alertname: RumorClusterDown
      - eval_time: 14m
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: gossip, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job gossip
              description: &down >-
                The daemons are down, or Prometheus cannot discover or scrape them. No other alert can fire for this
                cluster. If you have removed the cluster, remove its targets and silence this alert for 7 days.
      - eval_time: 30m
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: gossip, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job gossip
              description: *down
      - eval_time: 31m
        alertname: RumorClusterDown

  - name: a cluster that vanishes from discovery causes an alert, although its namesake in another namespace runs
    interval: 1m
    input_series:
      - series: up{job="rumor",namespace="shop",instance="a:7500"}
        values: 1x10 stale
      - series: rumor_node_info{job="rumor",namespace="shop",instance="a:7500",node="rumor-0",cluster="default"}
        values: 1x10 stale
      - series: up{job="rumor",namespace="bank",instance="b:7500"}
        values: 1x40
      - series: rumor_node_info{job="rumor",namespace="bank",instance="b:7500",node="rumor-0",cluster="default"}
        values: 1x40
    alert_rule_test:
      - eval_time: 13m
        alertname: RumorClusterDown
      - eval_time: 14m
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, namespace: shop, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job rumor
              description: *down
      - eval_time: 40m
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, namespace: shop, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job rumor
              description: *down

  - name: a cluster that vanishes causes an alert, although other clusters run in its job and in another job
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x10 stale
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="east"}
        values: 1x10 stale
      - series: up{job="rumor",instance="b:7500"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n1",cluster="west"}
        values: 1x40
      - series: up{job="staging",instance="c:7500"}
        values: 1x40
      - series: rumor_node_info{job="staging",instance="c:7500",node="n1",cluster="east"}
        values: 1x40
    alert_rule_test:
      - eval_time: 40m
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, cluster: east}
            exp_annotations:
              summary: no daemon of east answers in the job rumor
              description: *down

  - name: a Prometheus without history reports the dead targets of Rumor, and those of no other job
    interval: 1m
    input_series:
      - series: up{job="shop-rumor",instance="a:7500"}
        values: 0x10 1x29
      - series: rumor_node_info{job="shop-rumor",instance="a:7500",node="n1",cluster="default"}
        values: _x11 1x29
      - series: up{job="node",instance="b:9100"}
        values: 0x40
    alert_rule_test:
      - eval_time: 2m
        alertname: RumorClusterDown
      - eval_time: 5m
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: shop-rumor}
            exp_annotations:
              summary: no daemon answers in the job shop-rumor
              description: *down
      - eval_time: 12m
        alertname: RumorClusterDown
      - eval_time: 40m
        alertname: RumorClusterDown

  - name: a Prometheus that has never seen Rumor has no alerts
    interval: 1m
    input_series:
      - series: up{job="node",instance="b:9100"}
        values: 1x10 0x30
    alert_rule_test:
      - eval_time: 40m
        alertname: RumorClusterDown
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 40m
        exp_samples: []

  - name: a scale down causes no alert, even if the target of the member remains
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_members_scrapable{job="rumor",instance="a:7500"}
        values: 3x10 1x29
      - series: rumor_queue_entries{job="rumor",instance="a:7500",queue="http"}
        values: 1x40
      - series: up{job="rumor",instance="b:7500"}
        values: 1x10 stale
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x10 stale
      - series: up{job="rumor",instance="c:7500"}
        values: 1x10 0x29
      - series: rumor_node_info{job="rumor",instance="c:7500",node="n3",cluster="default"}
        values: 1x10 stale
    alert_rule_test:
      - eval_time: 40m
        alertname: RumorDaemonNotScraped
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 40m
        exp_samples: []

  - name: a rolling restart with new addresses and names causes no alert
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x5 stale
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x5 stale
      - series: rumor_members_scrapable{job="rumor",instance="a:7500"}
        values: 2x5 stale
      - series: rumor_queue_entries{job="rumor",instance="a:7500",queue="http"}
        values: 1x5 stale
      - series: up{job="rumor",instance="b:7500"}
        values: 1x10 stale
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x10 stale
      - series: rumor_members_scrapable{job="rumor",instance="b:7500"}
        values: 2x5 1 2x3 stale
      - series: rumor_queue_entries{job="rumor",instance="b:7500",queue="http"}
        values: 1x10 stale
      - series: up{job="rumor",instance="c:7500"}
        values: _x8 0 1x31
      - series: rumor_node_info{job="rumor",instance="c:7500",node="n3",cluster="default"}
        values: _x9 1x31
      - series: rumor_members_scrapable{job="rumor",instance="c:7500"}
        values: _x9 2 2 1 2x28
      - series: rumor_queue_entries{job="rumor",instance="c:7500",queue="http"}
        values: _x9 1x31
      - series: up{job="rumor",instance="d:7500"}
        values: _x14 1x26
      - series: rumor_node_info{job="rumor",instance="d:7500",node="n4",cluster="default"}
        values: _x14 1x26
    alert_rule_test:
      - eval_time: 40m
        alertname: RumorDaemonNotScraped
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 40m
        exp_samples: []

  - name: two minutes without targets, as after a restart of Prometheus or of the only daemon, cause no alert
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x10 stale _ 1x27
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x10 stale _ 1x27
    alert_rule_test:
      - eval_time: 13m
        alertname: RumorClusterDown
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 40m
        exp_samples: []

  - name: running daemons cause an alert if their scrapes fail or their targets vanish
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_members_scrapable{job="rumor",instance="a:7500"}
        values: 3x40
      - series: rumor_queue_entries{job="rumor",instance="a:7500",queue="http"}
        values: 1x40
      - series: up{job="rumor",instance="b:7500"}
        values: 1x10 stale _x19 1x9
      - series: rumor_node_info{job="rumor",instance="b:7500",node="n2",cluster="default"}
        values: 1x10 stale _x19 1x9
      - series: up{job="rumor",instance="c:7500"}
        values: 1x10 0x19 1x9
      - series: rumor_node_info{job="rumor",instance="c:7500",node="n3",cluster="default"}
        values: 1x10 stale _x19 1x9
    alert_rule_test:
      - eval_time: 20m
        alertname: RumorDaemonNotScraped
      - eval_time: 30m
        alertname: RumorDaemonNotScraped
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, cluster: default}
            exp_annotations:
              summary: "running daemons of default without metrics: 2"
              description: >-
                Prometheus cannot discover or scrape them, so most alerts do not cover them. Compare its targets with
                `rumor members`.
      - eval_time: 31m
        alertname: RumorDaemonNotScraped

  - name: an embedded node causes no alert if its job lacks the daemons, if it is closed, or if its application ends
    interval: 1m
    input_series:
      - series: up{job="shop",instance="a:8080"}
        values: 1x20 0x9 stale
      - series: rumor_node_info{job="shop",instance="a:8080",node="app",cluster="default"}
        values: 1x20 stale
      - series: rumor_queue_bytes{job="shop",instance="a:8080",queue="log"}
        values: 1x20 stale
      - series: rumor_members_scrapable{job="shop",instance="a:8080"}
        values: 3x20 stale
      - series: rumor_loop_silence_seconds{job="shop",instance="a:8080"}
        values: 5x15 60+60x4 stale
    alert_rule_test:
      - eval_time: 15m
        alertname: RumorDaemonNotScraped
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 40m
        exp_samples: []

  - name: beside a known cluster, a dead job with a similar name causes no alert
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x10
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x10
      - series: up{job="rumor/shop",instance="b:8080"}
        values: 0x10
    alert_rule_test:
      - eval_time: 10m
        alertname: RumorClusterDown

  - name: a daemon that answers only scrapes causes an alert
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x20
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x20
      - series: rumor_queue_bytes{job="rumor",instance="a:7500",queue="log"}
        values: 1x20
      - series: rumor_queue_entries{job="rumor",instance="a:7500",queue="http"}
        values: 1x20
      - series: rumor_loop_silence_seconds{job="rumor",instance="a:7500"}
        values: 5x5 60+60x4 5x9
    alert_rule_test:
      - eval_time: 5m
        alertname: RumorDaemonHangs
      - eval_time: 8m
        alertname: RumorDaemonHangs
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: n1 has not responded for 3m 0s
              description: Its event loop is blocked, and its other metrics are outdated. Restart the daemon.
      - eval_time: 11m
        alertname: RumorDaemonHangs

  - name: a daemon causes an alert until it accepts writes and is synchronised
    interval: 1m
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x40
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x40
      - series: rumor_open{job="rumor",instance="a:7500"}
        values: NaN 0x19 1x19
      - series: rumor_synchronised{job="rumor",instance="a:7500"}
        values: NaN 1x19 0x9 1x9
    alert_rule_test:
      - eval_time: 14m
        alertname: RumorDaemonNotReady
      - eval_time: 16m
        alertname: RumorDaemonNotReady
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: n1 has not finished its start
              description: It accepts no writes, or lacks the keys of its cluster. Check its seeds, and run `rumor doctor`.
      - eval_time: 30m
        alertname: RumorDaemonNotReady
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, instance: "a:7500", node: n1, cluster: default}
            exp_annotations:
              summary: n1 has not finished its start
              description: It accepts no writes, or lacks the keys of its cluster. Check its seeds, and run `rumor doctor`.
      - eval_time: 31m
        alertname: RumorDaemonNotReady

  - name: an alert about a cluster names its namespace, even if the instances have the same name
    interval: 1m
    input_series:
      - series: rumor_node_info{job="rumor",namespace="shop",instance="rumor-0",node="rumor-0",cluster="default"}
        values: 1x10
      - series: rumor_links{job="rumor",namespace="shop",instance="rumor-0",state="absent"}
        values: 1x10
      - series: rumor_node_info{job="rumor",namespace="bank",instance="rumor-0",node="rumor-0",cluster="default"}
        values: 1x10
      - series: rumor_links{job="rumor",namespace="bank",instance="rumor-0",state="absent"}
        values: 0x10
    alert_rule_test:
      - eval_time: 5m
        alertname: RumorMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: rumor, namespace: shop, cluster: default}
            exp_annotations:
              summary: "absent members in default: 1"
              description: No member has reached them for two minutes. `rumor members` lists them.
