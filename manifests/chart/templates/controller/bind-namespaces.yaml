{{- if .Values.controller.enabled }}
{{- range include "kubevirt-redfish.controllerNamespaces" . | fromJsonArray }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-controller-namespace
  namespace: {{ toYaml . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-controller-namespace}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: {{ toYaml $.Release.Namespace }}}
{{- end }}
{{- end }}
