# Lets the server read per-VM BMC credentials in one namespace. Users choose the Secret names, so RBAC cannot restrict them.
# The server reads only Secrets that a VM references, and uses only those with the required type and label. Apply it in
# addition to bind-namespace.yaml:
# kubectl apply -n NAMESPACE -f bmc-credentials.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-bmc-credentials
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
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-bmc-credentials}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}
