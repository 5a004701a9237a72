# Lets the group team-a check, create, install and repair control planes in the namespace cp1. It grants nothing on the
# objects of other namespaces. For another team or namespace, replace every occurrence of these two names.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: team-a-admin
  namespace: cp1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: team-a}
---
# Multus adds nothing to the role admin, and preflight reads the members' networks.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-team
  namespace: cp1
rules:
  - {apiGroups: [k8s.cni.cncf.io], resources: [network-attachment-definitions], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-team-a
  namespace: cp1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-team}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: team-a}
---
# Only cluster-scoped kinds. PersistentVolumes are left out, because they name the claims of other teams.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-team
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # replace must know whether the members' nodes are alive.
  - {apiGroups: [""], resources: [nodes], verbs: [list]}
  # preflight and replace check that the disks can be created and the members admitted.
  - {apiGroups: [storage.k8s.io], resources: [storageclasses, csidrivers], verbs: [list]}
  - {apiGroups: [cdi.kubevirt.io], resources: [cdis, cdiconfigs, storageprofiles], verbs: [list]}
  - {apiGroups: [scheduling.k8s.io], resources: [priorityclasses], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-team-a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-team}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: team-a}
