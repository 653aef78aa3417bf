# Watches all daemons that the name `rumor` stands for: those of compose.yaml, or of a headless service.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: rumor
    scheme: https
    authorization:
      credentials_file: /run/secrets/rumor/metrics.token
    # With a secret, each daemon signs its own certificate. The token can read only metrics. If the daemons use
    # --tls-cert, set ca_file instead.
    tls_config:
      insecure_skip_verify: true
    dns_sd_configs:
      - names: [rumor]
        type: A
        port: 7500
        refresh_interval: 5s
