{{/* What the controller may do only in the namespaces whose control planes it manages. */}}
{{- define "kubevirt-redfish.controllerNamespaceRules" -}}
# Control planes. patch sets the finalizer.
- apiGroups: [kubevirt-redfish.io]
  resources: [virtualizedcontrolplanes, virtualizedcontrolplanes/status]
  verbs: [patch]
- apiGroups: [kubevirt-redfish.io]
  resources: [virtualizedcontrolplanes/status, virtualizedcontrolplanes/finalizers]
  verbs: [update]
# Their objects. VMIs are deleted only for pending or single members.
- apiGroups: [kubevirt.io]
  resources: [virtualmachines]
  verbs: [create, patch, delete]
- apiGroups: [kubevirt.io]
  resources: [virtualmachineinstances]
  verbs: [delete]
- apiGroups: [cdi.kubevirt.io]
  resources: [datavolumes]
  verbs: [create, patch, delete] # patch keeps CDI from importing an image twice
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [create, patch, delete] # OpenShift requires delete to set an owner reference
# The members' disks. claim-policy.yaml limits patch to metadata and size. delete is for deletionPolicy Delete, and
# OpenShift requires it to set an owner reference.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [patch, delete]
# BMC credentials, user data and target kubeconfigs, read by name. secret-policy.yaml limits writes to generated BMC Secrets.
# list and watch show at once that one of those was deleted. The controller asks only for their metadata, but RBAC cannot
# enforce that: these verbs allow reading every Secret.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch, create, patch, delete]
# delete is for members that the quorum rule lets go although their PodDisruptionBudget does not, such as guests without
# an agent. patch adds tolerations to a pending member that two drains wait for, and restores the label by which
# the PodDisruptionBudget selects a pod. pod-policy.yaml denies other changes.
- apiGroups: [""]
  resources: [pods]
  verbs: [delete, patch]
# OpenShift admits that patch only from a caller who may use the launcher's SCC. The controller cannot create pods.
- apiGroups: [security.openshift.io]
  resources: [securitycontextconstraints]
  resourceNames: [kubevirt-controller]
  verbs: [use]
{{- end }}
