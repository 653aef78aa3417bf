{{- range $component := list "gossip" "client" }}
{{- $registers := and ($.Values.discovery).enabled (eq $component "client") }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "rumor.name" $ }}{{ if eq $component "client" }}-client{{ end }}
  {{- include "rumor.metadata" $ | nindent 2 }}
    app.kubernetes.io/component: {{ $component }}
spec:
  {{- if eq $component "gossip" }}
  # The seeds. A daemon becomes ready only after it has found the others.
  clusterIP: None
  publishNotReadyAddresses: true
  {{- else if eq $.Values.kind "DaemonSet" }}
  # Each pod reaches the daemon on its own node.
  internalTrafficPolicy: Local
  {{- end }}
  {{- if and (eq $component "client") (or $registers (eq $.Values.kind "StatefulSet")) }}
  # A consumer or a registered instance belongs to one daemon. Kubernetes chooses the daemon for each port separately,
  # and each client uses only one port. The choice lasts for at most one day.
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP:
      timeoutSeconds: 86400
  {{- end }}
  selector:
    {{- include "rumor.labels" $ | nindent 4 }}
  ports:
    - name: gossip
      port: 7400
      targetPort: gossip
    - name: http
      port: 7500
      targetPort: http
    {{- if $registers }}
    - name: consul
      port: 8500
      targetPort: consul
    {{- end }}
{{- end }}
