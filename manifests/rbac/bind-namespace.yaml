# Grants access to the VMs of one namespace: kubectl apply -n NAMESPACE -f bind-namespace.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-role}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}
