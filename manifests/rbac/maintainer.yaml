# Generated from manifests/chart by make generate.
# Permissions for `kubevirt-redfish status`, `drain --check`, `maintain`, `release` and `abort`:
# kubectl create clusterrolebinding NAME --clusterrole kubevirt-redfish-maintainer --group GROUP
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-maintainer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - {apiGroups: [kubevirt-redfish.io], resources: [hostmaintenances], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [kubevirt-redfish.io], resources: [virtualizedcontrolplanes], verbs: [get, list, watch]}
  - {apiGroups: [kubevirt.io], resources: [virtualmachines, virtualmachineinstances], verbs: [list]}
  - {apiGroups: [""], resources: [nodes, pods], verbs: [list]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list]}
  - {apiGroups: [machineconfiguration.openshift.io], resources: [machineconfigpools], verbs: [list]}
  # Whether an ISO ties a member to its node.
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [get, list]}
  # A dry run that shows whether the API server reaches the eviction guard. No such pod exists.
  - {apiGroups: [""], resources: [pods/eviction], resourceNames: [virt-launcher-guard-probe], verbs: [create]}
