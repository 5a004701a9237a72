{{/* The server's own scheme. A Route or an Ingress serves https in either case. */}}
{{- define "kubevirt-redfish.scheme" -}}
{{- regexMatch "^(?i:false|no|off|[nf0])$" (toString (((.Values.config).server).tls).enabled) | ternary "http" "https" }}
{{- end }}

{{/* The Service's port. The container's is always 8443. */}}
{{- define "kubevirt-redfish.port" -}}
{{- .Values.expose.port | default 8443 | int }}
{{- end }}

{{/* The server's URL for clients outside the cluster, or nothing if it is unknown. */}}
{{- define "kubevirt-redfish.externalURL" -}}
{{- with .Values.expose }}
  {{- $host := contains ":" .host | ternary (printf "[%s]" .host) .host }}
  {{- if has .type (list "Route" "Ingress") }}
    {{- printf "https://%s" $host }}
  {{- else if and .host (ne .type "None") }}
    {{- printf "%s://%s:%d" (include "kubevirt-redfish.scheme" $) $host (eq .type "NodePort" | ternary .nodePort (include "kubevirt-redfish.port" $) | int) }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "kubevirt-redfish.serviceURL" -}}
{{- include "kubevirt-redfish.scheme" . }}://kubevirt-redfish.{{ .Release.Namespace }}.svc:{{ include "kubevirt-redfish.port" . }}
{{- end }}

{{/* The controller's --bmc-url, or nothing if its default is right. */}}
{{- define "kubevirt-redfish.bmcURL" -}}
{{- $service := include "kubevirt-redfish.serviceURL" . }}
{{- $changed := ne $service (printf "https://kubevirt-redfish.%s.svc:8443" .Release.Namespace) | ternary $service "" }}
{{- .Values.controller.bmcURL | default (include "kubevirt-redfish.externalURL" .) | default $changed }}
{{- end }}

{{/* The Secret with the key pair to mount, or nothing if the server generates one. */}}
{{- define "kubevirt-redfish.tlsSecret" -}}
{{- if .Values.tls.certManager.issuerRef }}kubevirt-redfish-certificate{{ else }}{{ .Values.tls.existingSecret | default "" }}{{ end }}
{{- end }}

{{- define "kubevirt-redfish.isIP" -}}
{{- if regexMatch "^[0-9]+(\\.[0-9]+){3}$|:" . }}true{{ end }}
{{- end }}
