# The server's permissions in its own namespace. It stores its TLS key pair, sessions, accounts and subscriptions, and reads
# the password hashes that the controller writes. RBAC cannot restrict create by name.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-own
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-tls, kubevirt-redfish-sessions, kubevirt-redfish-accounts, kubevirt-redfish-subscriptions]
    verbs: [get, list, watch, update]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-bmc-credentials]
    verbs: [list, watch]
  {{- if include "kubevirt-redfish.generatesPassword" . }}
  # Generates the admin's password.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-admin]
    verbs: [get, list, watch, update]
  {{- end }}
  # Finds the server's own image, for importer pods.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
  # Elects the replica that delivers events.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [kubevirt-redfish-events]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-own
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-own}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml .Release.Namespace }}}
