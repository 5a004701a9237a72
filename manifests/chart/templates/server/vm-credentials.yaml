{{- range include "kubevirt-redfish.vmCredentialNamespaces" . | fromJsonArray }}
---
# Users choose the names of the Secrets with per-VM credentials, so RBAC cannot restrict them.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-bmc-credentials
  namespace: {{ toYaml . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-bmc-credentials
  namespace: {{ toYaml . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-bmc-credentials}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml $.Release.Namespace }}}
{{- end }}
