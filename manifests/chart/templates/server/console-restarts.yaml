{{- /* rbac/console-restarts.yaml has the same objects. */}}
{{- if and (.Values.console).enabled .Values.console.kubevirtNamespace }}
# KubeVirt's pods tell a restart of virt-api or virt-handler from another client that took the serial console.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-console-restarts
  namespace: {{ toYaml .Values.console.kubevirtNamespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-console-restarts
  namespace: {{ toYaml .Values.console.kubevirtNamespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-console-restarts}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml .Release.Namespace }}}
{{- end }}
