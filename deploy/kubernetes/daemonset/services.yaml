apiVersion: v1
kind: Service
metadata:
  name: rumor
  labels:
    app.kubernetes.io/name: rumor
    app.kubernetes.io/component: gossip
spec:
  # The seeds. A daemon becomes ready only after it has found the others.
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
apiVersion: v1
kind: Service
metadata:
  name: rumor-client
  labels:
    app.kubernetes.io/name: rumor
    app.kubernetes.io/component: client
spec:
  # Each pod reaches the daemon on its own node.
  internalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: rumor
  ports:
    - name: gossip
      port: 7400
      targetPort: gossip
    - name: http
      port: 7500
      targetPort: http
