# promtool test rules deploy/prometheus/alerts_days_test.yaml
# These examples last for days. With the interval of alerts_test.yaml, they would take too long.
rule_files:
  - alerts.yaml
evaluation_interval: 1h

tests:
  - name: dead targets cause an alert without a time limit
    interval: 1h
    input_series:
      - series: up{job="gossip",instance="a:7500"}
        values: 1x1 0x720
      - series: rumor_node_info{job="gossip",instance="a:7500",node="n1",cluster="default"}
        values: 1x1 stale
    alert_rule_test:
      - eval_time: 30d
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: gossip, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job gossip
              description: &down >-
                The daemons are down, or Prometheus cannot discover or scrape them. No other alert can fire for this
                cluster. If you have removed the cluster, remove its targets and silence this alert for 7 days.

  - name: a vanished cluster is forgotten after 7 days
    interval: 1h
    input_series:
      - series: up{job="rumor",instance="a:7500"}
        values: 1x1 stale
      - series: rumor_node_info{job="rumor",instance="a:7500",node="n1",cluster="default"}
        values: 1x1 stale
    alert_rule_test:
      - eval_time: 7d
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: rumor, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job rumor
              description: *down
      - eval_time: 7d2h
        alertname: RumorClusterDown

  - name: a cluster is remembered through three days without any samples, as if Prometheus had been off too
    interval: 1h
    input_series:
      - series: up{job="gossip",instance="a:7500"}
        values: 1x1 _x72 0x480
      - series: rumor_node_info{job="gossip",instance="a:7500",node="n1",cluster="default"}
        values: 1x1
    alert_rule_test:
      - eval_time: 20d
        alertname: RumorClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: gossip, cluster: default}
            exp_annotations:
              summary: no daemon of default answers in the job gossip
              description: *down
