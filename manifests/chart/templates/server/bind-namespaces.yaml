{{- $roles := dict "kubevirt-redfish" "kubevirt-redfish-role" }}
{{- if include "kubevirt-redfish.hasImporter" . }}{{ $_ := set $roles "kubevirt-redfish-importer" "kubevirt-redfish-importer" }}{{ end }}
{{- if (.Values.console).enabled }}{{ $_ := set $roles "kubevirt-redfish-console" "kubevirt-redfish-console" }}{{ end }}
{{- range $namespace := include "kubevirt-redfish.boundNamespaces" . | fromJsonArray }}
{{- range $name, $role := $roles }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ toYaml $namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role }}}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml $.Release.Namespace }}}
{{- end }}
{{- end }}
