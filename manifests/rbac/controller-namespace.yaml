# Lets a controller with ../components/controller-namespaces manage the control planes of one namespace. Keep the name, by
# which the webhook knows it, and change the subject's namespace if you have installed in another:
# kubectl apply -n NAMESPACE -f controller-namespace.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-controller-namespace
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-controller-namespace}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: kubevirt-redfish}
