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
      # Prometheus connects to the addresses of the pods, but the authority certifies the names of the services.
      tlsConfig:
        serverName: rumor-client
        ca:
          secret:
            name: rumor-metrics
            key: ca.crt
