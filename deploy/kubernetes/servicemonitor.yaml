# For the Prometheus operator. By one of the two services, or each daemon would be counted twice.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rumor
  labels:
    app.kubernetes.io/name: rumor
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: rumor
      app.kubernetes.io/component: gossip
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      scheme: https
      authorization:
        credentials:
          name: rumor-metrics
          key: metrics.token
      # With a secret, each daemon signs its own certificate. The token can read only metrics.
      tlsConfig:
        insecureSkipVerify: true
