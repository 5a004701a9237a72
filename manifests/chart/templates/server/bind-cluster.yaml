{{- if include "kubevirt-redfish.clusterWideReason" . }}
# Grants access to VMs in all namespaces, instead of one binding per namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-binding
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-role}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml .Release.Namespace }}}
{{- if include "kubevirt-redfish.hasImporter" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-importer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-importer}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml .Release.Namespace }}}
{{- end }}
{{- if (.Values.console).enabled }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-console
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-console}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml .Release.Namespace }}}
{{- end }}
{{- end }}
