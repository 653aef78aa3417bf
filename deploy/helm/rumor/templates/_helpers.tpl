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

{{/* After `helm upgrade --reuse-values` from an older chart, .Values.discovery is nil; parentheses allow this. */}}
{{- define "rumor.arguments" -}}
{{- $name := include "rumor.name" . -}}
{{- $domain := print ".svc." (trimSuffix "." .Values.clusterDomain) -}}
{{- $all := dict "seeds" (print $name ":7400") -}}
{{- if .Values.insecure -}}
  {{- $_ := set $all "insecure" true -}}
{{- else -}}
  {{- $_ := set $all "access-file" "/credentials/access" -}}
  {{- if not (hasKey .Values.settings "tls-cert") -}}
    {{- $_ := set $all "secret-file" "/credentials/cluster.secret" -}}
  {{- end -}}
{{- end -}}
{{- $fixed := list "listen" "http" "data-dir" -}}
{{- if (.Values.discovery).enabled -}}
  {{- $_ := set $all "consul-http" "0.0.0.0:8500" -}}
  {{- $_ := set $all "dns" "0.0.0.0:8600" -}}
  {{- $_ := set $all "check-networks" "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16" -}}
  {{- $fixed = concat $fixed (list "consul-http" "dns") -}}
{{- end -}}
{{- $_ := set $all "https-authority" true -}}
{{- /* The authority certifies only these names, so the list also needs those without a dot. */ -}}
{{- $hosts := list (get .Values.settings "http-hosts" | join ",") $name (print $name "-client") -}}
{{- $services := list (print $name "-client") -}}
{{- if eq .Values.kind "DaemonSet" -}}
  {{- $_ := set $all "name" "$(NODE_NAME)" -}}
  {{- $_ := set $all "transient" true -}}
{{- else -}}
  {{- $pod := print "$(POD_NAME)." $name -}}
  {{- $services = append $services $pod -}}
  {{- $hosts = append $hosts $pod -}}
  {{- if (.Values.discovery).enabled -}}
    {{- /* DNS answers contain this name. The short one, such as rumor-0.rumor, would be in Rumor's own zone. */ -}}
    {{- $pod = print $pod ".$(POD_NAMESPACE)" $domain -}}
  {{- end -}}
  {{- $_ := set $all "advertise" (print $pod ":7400") -}}
{{- end -}}
{{- range $key, $value := .Values.settings -}}
  {{- if has $key $fixed -}}
    {{- fail (print "settings." $key " cannot be changed, because the services, probes and volumes depend on it") -}}
  {{- end -}}
  {{- $_ := set $all $key $value -}}
{{- end -}}
{{- range $service := append $services $name -}}
  {{- range list "" ".svc" $domain -}}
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
