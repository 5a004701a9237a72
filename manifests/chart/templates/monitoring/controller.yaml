{{- if and .Values.monitoring.enabled .Values.controller.enabled }}
{{ include "kubevirt-redfish.monitoring" (dict "root" . "component" "controller" "name" "kubevirt-redfish-controller") }}
{{- end }}
