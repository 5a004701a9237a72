# Allows importer pods (base/server/importer-role.yaml) in one namespace, where base/server/bind-cluster.yaml is not used:
# kubectl apply -n NAMESPACE -f importer.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-importer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-importer}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}
