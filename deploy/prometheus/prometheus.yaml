# Scrapes all members of a cluster. The name `rumor` must resolve to one or more of them, as in compose.yaml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: rumor
    scheme: https
    authorization: &token
      # Prometheus 2.34 has no default for the type in http_sd_configs.
      type: Bearer
      credentials_file: /run/secrets/rumor/metrics.token
    # With a secret, each daemon signs its own certificate. The token cannot read keys. If the daemons use
    # --tls-cert, set ca_file instead.
    tls_config: &tls
      insecure_skip_verify: true
    http_sd_configs:
      - url: https://rumor:7500/v1/prometheus/members
        authorization: *token
        tls_config: *tls
        refresh_interval: 5s

  # The instances with the tag `metrics`. The access file needs a line such as `prometheus discover *`.
  - job_name: services
    http_sd_configs:
      - url: https://rumor:7500/v1/prometheus/services?tag=metrics
        authorization: *token
        tls_config: *tls
        refresh_interval: 5s
    relabel_configs:
      - source_labels: [__meta_rumor_service]
        target_label: service
