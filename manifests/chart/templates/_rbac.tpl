{{/* A JSON list of the namespaces that the values name as served. */}}
{{- define "kubevirt-redfish.namedNamespaces" -}}
{{- $names := .Values.namespaces | default list }}
{{- range (.Values.config).chassis }}{{ $names = append $names (toString .namespace) }}{{ end }}
{{- if .Values.controller.enabled }}{{ $names = concat $names (.Values.controller.namespaces | default list) }}{{ end }}
{{- uniq $names | toJson }}
{{- end }}

{{/* Why the server is bound in all namespaces, or nothing if it is not. */}}
{{- define "kubevirt-redfish.clusterWideReason" -}}
{{- $mode := toString .Values.rbac.clusterWide }}
{{- if eq $mode "true" -}}
rbac.clusterWide is true
{{- else if eq $mode "false" }}
{{- else if .Values.existingConfigSecret -}}
the chart cannot read the chassis of existingConfigSecret
{{- else if not (include "kubevirt-redfish.namedNamespaces" . | fromJsonArray) -}}
the values name no namespace
{{- end }}
{{- end }}

{{/* Whether the controller binds the server in the namespace of each control plane. The chart cannot know those. */}}
{{- define "kubevirt-redfish.controllerBindsServer" -}}
{{- $unlimited := and .Values.controller.enabled (not .Values.controller.namespaces) }}
{{- if and $unlimited (eq (toString .Values.rbac.clusterWide) "auto") (not (include "kubevirt-redfish.clusterWideReason" .)) }}true{{ end }}
{{- end }}

{{/* Whether the server may run importer pods. With --reuse-values the value importer may be missing. */}}
{{- define "kubevirt-redfish.hasImporter" -}}
{{- if ne (toString (.Values.importer).enabled) "false" }}true{{ end }}
{{- end }}
