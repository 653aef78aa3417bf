# For the daemons among themselves: the name `rumor` stands for the addresses of all, and `rumor-0.rumor` for that of one.
# Who looks for others at its start is not ready yet, and neither may those be that it looks for.
apiVersion: v1
kind: Service
metadata:
  name: rumor
  labels:
    app.kubernetes.io/name: rumor
    app.kubernetes.io/component: gossip
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rumor
  ports:
    - name: gossip
      port: 7400
      targetPort: gossip
    - name: http
      port: 7500
      targetPort: http
---
# For clients: any daemon that is ready.
apiVersion: v1
kind: Service
metadata:
  name: rumor-client
  labels:
    app.kubernetes.io/name: rumor
    app.kubernetes.io/component: client
spec:
  # A consumer or a registered instance belongs to one daemon. Kubernetes chooses the daemon for each port separately,
  # and each client uses only one port. The choice lasts for at most one day.
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP:
      timeoutSeconds: 86400
  selector:
    app.kubernetes.io/name: rumor
  ports:
    - name: gossip
      port: 7400
      targetPort: gossip
    - name: http
      port: 7500
      targetPort: http
