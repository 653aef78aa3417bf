{{/* Kubernetes adds 11 characters to the name of a StatefulSet, in a label of at most 63. */}}
{{- define "rumor.name" -}}
{{- $name := ternary .Release.Name (print .Release.Name "-rumor") (contains "rumor" .Release.Name) -}}
{{- $name | replace "." "-" | trunc 52 | trimSuffix "-" -}}
{{- end }}

{{/* Selectors cannot change, so these labels contain no version. */}}
{{- define "rumor.labels" -}}
app.kubernetes.io/name: rumor
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "rumor.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "rumor.labels" . | nindent 2 }}
{{- end }}

{{- define "rumor.arguments" -}}
{{- $name := include "rumor.name" . -}}
{{- $all := dict "access-file" "/credentials/access" "seeds" (print $name ":7400") -}}
{{- if not (hasKey .Values.settings "tls-cert") -}}
  {{- $_ := set $all "secret-file" "/credentials/cluster.secret" -}}
{{- end -}}
{{- $services := list (print $name "-client") -}}
{{- if eq .Values.kind "DaemonSet" -}}
  {{- $_ := set $all "name" "$(NODE_NAME)" -}}
  {{- $_ := set $all "transient" true -}}
{{- else -}}
  {{- $_ := set $all "advertise" (print "$(POD_NAME)." $name ":7400") -}}
  {{- $services = append $services (print "$(POD_NAME)." $name) -}}
{{- end -}}
{{- range $key, $value := .Values.settings -}}
  {{- if has $key (list "listen" "http" "data-dir") -}}
    {{- fail (print "settings." $key " cannot be changed, because the services, probes and volumes depend on it") -}}
  {{- end -}}
  {{- $_ := set $all $key $value -}}
{{- end -}}
{{- $hosts := list (get $all "http-hosts" | join ",") -}}
{{- range $service := append $services $name -}}
  {{- range list "" ".svc" (print ".svc." (trimSuffix "." $.Values.clusterDomain)) -}}
    {{- $hosts = append $hosts (print $service ".$(POD_NAMESPACE)" .) -}}
  {{- end -}}
{{- end -}}
{{- $_ := set $all "http-hosts" (compact $hosts | join ", ") -}}
- daemon
{{- range $key, $value := $all }}
{{- if kindIs "bool" $value }}
{{- if $value }}
- --{{ $key }}
{{- end }}
{{- else }}
- --{{ $key }}
{{- /* Without toJson, Helm prints 1000000 as 1e+06. */}}
- {{ ternary (toJson $value) (join "," $value) (kindIs "float64" $value) | quote }}
{{- end }}
{{- end }}
{{- end }}
