{{/* Each of these is a JSON list: a value together with managedNamespaces. With --reuse-values that may be missing. */}}

{{- define "kubevirt-redfish.chassisNamespaces" -}}
{{- concat (.Values.managedNamespaces | default list) (.Values.namespaces | default list) | default list | uniq | toJson }}
{{- end }}

{{/* It is empty if the controller is not limited. */}}
{{- define "kubevirt-redfish.controllerNamespaces" -}}
{{- concat (.Values.managedNamespaces | default list) (.Values.controller.namespaces | default list) | default list | uniq | toJson }}
{{- end }}

{{- define "kubevirt-redfish.vmCredentialNamespaces" -}}
{{- concat (.Values.managedNamespaces | default list) (.Values.rbac.vmCredentialNamespaces | default list) | default list | uniq | toJson }}
{{- end }}
