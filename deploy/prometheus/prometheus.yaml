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
    # The output of `rumor authority` verifies each daemon under this name.
    tls_config: &tls
      ca_file: /run/rumor/ca.crt
      server_name: daemon.rumor.internal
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
