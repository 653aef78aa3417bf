{{- if (.Values.discovery).enabled }}
# Any ready daemon can answer, so names also resolve while the daemon beside CoreDNS restarts.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rumor.name" . }}-dns
  {{- include "rumor.metadata" . | nindent 2 }}
    app.kubernetes.io/component: dns
spec:
  {{- with .Values.discovery.dnsClusterIP }}
  clusterIP: {{ quote . }}
  {{- end }}
  selector:
    {{- include "rumor.labels" . | nindent 4 }}
  ports:
    - name: dns-udp
      port: 53
      targetPort: 8600
      protocol: UDP
    - name: dns-tcp
      port: 53
      targetPort: 8600
      protocol: TCP
{{- end }}
