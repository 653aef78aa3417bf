{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "rumor.name" . }}
  {{- include "rumor.metadata" . | nindent 2 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "rumor.labels" . | nindent 6 }}
      app.kubernetes.io/component: gossip
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      {{- if not .Values.insecure }}
      scheme: https
      authorization:
        credentials:
          name: {{ .Values.serviceMonitor.secretName | quote }}
          key: metrics.token
      # With a secret, each daemon signs its own certificate. The token can read only metrics.
      tlsConfig:
        insecureSkipVerify: true
      {{- end }}
{{- end }}
