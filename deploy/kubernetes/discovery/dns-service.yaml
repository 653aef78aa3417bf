# Any ready daemon can answer, so names also resolve while the daemon beside CoreDNS restarts.
apiVersion: v1
kind: Service
metadata:
  name: rumor-dns
  labels:
    app.kubernetes.io/name: rumor
    app.kubernetes.io/component: dns
spec:
  selector:
    app.kubernetes.io/name: rumor
  ports:
    - name: dns-udp
      port: 53
      targetPort: 8600
      protocol: UDP
    - name: dns-tcp
      port: 53
      targetPort: 8600
      protocol: TCP
