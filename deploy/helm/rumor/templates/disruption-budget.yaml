{{- if eq .Values.kind "StatefulSet" }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "rumor.name" . }}
  {{- include "rumor.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "rumor.labels" . | nindent 6 }}
{{- end }}
