# Generated from manifests/chart by make generate.
# Permissions for whoever runs `kubevirt-redfish lint`. The server does not need them.
# kubectl create clusterrolebinding NAME --clusterrole kubevirt-redfish-lint --serviceaccount NAMESPACE:ACCOUNT
# With a RoleBinding instead, lint skips checks that need cluster-scoped objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-lint
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines, virtualmachineinstances, kubevirts]
    verbs: [list]
  - apiGroups: [kubevirt-redfish.io]
    resources: [virtualizedcontrolplanes]
    verbs: [list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list]
  - apiGroups: [""]
    resources: [persistentvolumeclaims, persistentvolumes, nodes]
    verbs: [list]
