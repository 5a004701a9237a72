# Lets serial consoles resume after a restart of virt-api or virt-handler, if the server is bound per namespace. Apply it in
# KubeVirt's namespace, which kubectl get kubevirts -A shows:
# kubectl apply -n NAMESPACE -f console-restarts.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-console-restarts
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
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-console-restarts}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}
