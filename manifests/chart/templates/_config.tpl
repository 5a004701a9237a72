{{/* The server's config.yaml: the chart's settings merged with the value config. */}}
{{- define "kubevirt-redfish.config" -}}
{{- $config := deepCopy (.Values.config | default dict) }}
{{- $derived := dict "chassis" (include "kubevirt-redfish.chassis" . | fromJsonArray) }}
{{- $_ := set $derived "authentication" (dict "users" (include "kubevirt-redfish.users" . | fromJsonArray)) }}
{{- with include "kubevirt-redfish.hosts" . | fromJsonArray }}
  {{- $_ := set $derived "server" (dict "tls" (dict "hosts" .)) }}
{{- end }}
{{- if (.Values.console).enabled }}
  {{- $_ := set $derived "console" (dict "enabled" true) }}
{{- end }}
{{- $_ := set $derived "system_id_convention" ($config.system_id_convention | default "enhanced") }}
{{- mergeOverwrite $config $derived | toYaml }}
{{- end }}

{{/* A JSON list. Those of config come first, because the first chassis of a VM decides its settings. */}}
{{- define "kubevirt-redfish.chassis" -}}
{{- $chassis := (.Values.config).chassis | default list }}
{{- $taken := list }}
{{- range $chassis }}{{ $taken = append $taken .name }}{{ end }}
{{- range include "kubevirt-redfish.chassisNamespaces" . | fromJsonArray }}
  {{- if not (has . $taken) }}
    {{- $chassis = append $chassis (dict "name" . "namespace" . "vm_selector" (dict "labels" (dict "redfish-enabled" "true"))) }}
  {{- end }}
{{- end }}
{{- toJson $chassis }}
{{- end }}

{{/* A JSON list. The server reads the admin's password from the mounted Secret, so Helm need not see it. */}}
{{- define "kubevirt-redfish.users" -}}
{{- $users := ((.Values.config).authentication).users | default list }}
{{- if .Values.admin.enabled }}
  {{- $users = prepend $users (dict "username" "admin" "password" (dict "file" "/app/admin/password") "role" "Administrator" "chassis" (list "*")) }}
{{- end }}
{{- toJson $users }}
{{- end }}

{{/* A JSON list of the names that the certificate needs besides the Service's. */}}
{{- define "kubevirt-redfish.hosts" -}}
{{- prepend ((((.Values.config).server).tls).hosts | default list) .Values.expose.host | compact | uniq | toJson }}
{{- end }}

{{/* The part of config.yaml that the server reads only when it starts. */}}
{{- define "kubevirt-redfish.startupConfig" -}}
{{- $config := include "kubevirt-redfish.config" . | fromYaml }}
{{- $datavolume := pick ($config.datavolume | default dict) "vm_update_timeout" "importer_image" }}
{{- list (omit $config "chassis" "console" "events" "authentication" "datavolume") (omit $config.authentication "users") $datavolume | toJson }}
{{- end }}

{{/* The Secret with the admin's password, or nothing if the chart adds no such user. */}}
{{- define "kubevirt-redfish.adminSecret" -}}
{{- if and .Values.admin.enabled (not .Values.existingConfigSecret) }}
  {{- .Values.admin.existingSecret | default "kubevirt-redfish-admin" }}
{{- end }}
{{- end }}

{{/* Whether the server generates the admin's password. It never writes admin.existingSecret. */}}
{{- define "kubevirt-redfish.generatesPassword" -}}
{{- if and (include "kubevirt-redfish.adminSecret" .) (not .Values.admin.existingSecret) }}true{{ end }}
{{- end }}
