# Generated from manifests/chart by make generate.
# The server's cluster-scoped permissions.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-identity
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # The service UUID derives from the UID of kube-system, so that all replicas agree.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
  # Access and volume modes for virtual media.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list]
  - apiGroups: [cdi.kubevirt.io]
    resources: [storageprofiles]
    verbs: [get]
  # Whether CDI's importers have CAs that the server cannot see.
  - apiGroups: [cdi.kubevirt.io]
    resources: [cdiconfigs]
    resourceNames: [config]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-identity
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-identity}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}
