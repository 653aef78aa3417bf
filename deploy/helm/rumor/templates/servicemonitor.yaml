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
      # Prometheus connects to the addresses of the pods. All daemons have this name, also with settings.tls-cert.
      tlsConfig:
        serverName: {{ include "rumor.name" . }}-client.{{ .Release.Namespace }}.svc
        ca:
          secret:
            name: {{ .Values.serviceMonitor.secretName | quote }}
            key: ca.crt
      {{- end }}
{{- end }}
