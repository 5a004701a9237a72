{{- if .Values.monitoring.enabled }}
{{ include "kubevirt-redfish.monitoring" (dict "root" . "component" "server" "name" "kubevirt-redfish") }}
{{- end }}
