{{/* Permissions follow from the values alone. Argo CD and helm template have neither lookup nor .Release.IsUpgrade. */}}

{{/* A JSON list of the namespaces that the values name as served. */}}
{{- define "kubevirt-redfish.namedNamespaces" -}}
{{- $names := include "kubevirt-redfish.chassisNamespaces" . | fromJsonArray }}
{{- range (.Values.config).chassis }}{{ $names = append $names (toString .namespace) }}{{ end }}
{{- if .Values.controller.enabled }}{{ $names = concat $names (include "kubevirt-redfish.controllerNamespaces" . | fromJsonArray) }}{{ end }}
{{- uniq $names | toJson }}
{{- end }}

{{/*
A JSON list of the named namespaces that cannot take a RoleBinding. No tool can grant anything there, so skipping them
only keeps Helm from failing halfway. It is empty if Helm has no cluster to ask.
*/}}
{{- define "kubevirt-redfish.missingNamespaces" -}}
{{- $missing := list }}
{{- if and (eq (toString .Values.rbac.clusterWide) "auto") (lookup "v1" "Namespace" "" "kube-system") }}
  {{- range without (include "kubevirt-redfish.namedNamespaces" . | fromJsonArray) .Release.Namespace }}
    {{- if lookup "v1" "Namespace" "" . | dig "status" "phase" "" | ne "Active" }}{{ $missing = append $missing . }}{{ end }}
  {{- end }}
{{- end }}
{{- toJson $missing }}
{{- end }}

{{/* Why the server is bound in all namespaces, or nothing if it is not. */}}
{{- define "kubevirt-redfish.clusterWideReason" -}}
{{- $mode := toString .Values.rbac.clusterWide }}
{{- if eq $mode "true" -}}
rbac.clusterWide is true
{{- else if and (eq $mode "auto") .Values.existingConfigSecret -}}
the chart cannot read the chassis in existingConfigSecret
{{- end }}
{{- end }}

{{/* A JSON list of the namespaces in which the chart binds the server. */}}
{{- define "kubevirt-redfish.boundNamespaces" -}}
{{- $names := include "kubevirt-redfish.namedNamespaces" . | fromJsonArray }}
{{- range include "kubevirt-redfish.missingNamespaces" . | fromJsonArray }}{{ $names = without $names . }}{{ end }}
{{- include "kubevirt-redfish.clusterWideReason" . | empty | ternary $names list | toJson }}
{{- end }}

{{/* Whether the controller binds the server in the namespace of each control plane. The chart cannot know those. */}}
{{- define "kubevirt-redfish.controllerBindsServer" -}}
{{- $unlimited := and .Values.controller.enabled (not (include "kubevirt-redfish.controllerNamespaces" . | fromJsonArray)) }}
{{- if and $unlimited (eq (toString .Values.rbac.clusterWide) "auto") (not (include "kubevirt-redfish.clusterWideReason" .)) }}true{{ end }}
{{- end }}

{{/* Whether the server may run importer pods. With --reuse-values the value importer may be missing. */}}
{{- define "kubevirt-redfish.hasImporter" -}}
{{- if ne (toString (.Values.importer).enabled) "false" }}true{{ end }}
{{- end }}

{{- define "kubevirt-redfish.importerImage" -}}
{{- (.Values.importer).image | default ((.Values.config).datavolume).importer_image | default (include "kubevirt-redfish.image" . | fromYaml).image }}
{{- end }}
