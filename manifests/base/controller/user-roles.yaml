# Generated from manifests/chart by make generate.
# Whoever may view or edit a namespace's VMs may do the same with its control planes. Their status belongs to the
# controller, and HostMaintenances, which drain nodes, to cluster administrators.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-view
  labels:
    app.kubernetes.io/name: kubevirt-redfish
    app.kubernetes.io/component: rbac
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - {apiGroups: [kubevirt-redfish.io], resources: [virtualizedcontrolplanes], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-edit
  labels:
    app.kubernetes.io/name: kubevirt-redfish
    app.kubernetes.io/component: rbac
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - {apiGroups: [kubevirt-redfish.io], resources: [virtualizedcontrolplanes], verbs: [get, list, watch, create, update, patch, delete]}
