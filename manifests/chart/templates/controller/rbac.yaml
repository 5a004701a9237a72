{{- if .Values.controller.enabled }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-controller
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # The custom resources. patch sets the finalizer.
  - apiGroups: [kubevirt-redfish.io]
    resources: [virtualizedcontrolplanes, hostmaintenances]
    verbs: [get, list, watch, patch]
  - apiGroups: [kubevirt-redfish.io]
    resources: [virtualizedcontrolplanes/status, virtualizedcontrolplanes/finalizers, hostmaintenances/status]
    verbs: [update]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  # A control plane's objects. VMIs are deleted only for pending or single members.
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [kubevirt.io]
    resources: [virtualmachineinstances]
    verbs: [list, watch, delete]
  - apiGroups: [cdi.kubevirt.io]
    resources: [datavolumes]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch, create, patch, delete] # OpenShift requires delete to set an owner reference
  # BMC credentials and target kubeconfigs, read by name from the control plane's namespace.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create]
  # Generated BMC Secrets. secret-policy.yaml denies these verbs on all others.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [patch, delete]
  # The namespace is the second owner of a control plane's objects, which outlive the deletion of the CRD.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [virtualizedcontrolplanes.kubevirt-redfish.io]
    verbs: [get]
  # Capability detection and lint.
  - apiGroups: [kubevirt.io]
    resources: [kubevirts]
    verbs: [list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list, watch]
  - apiGroups: [scheduling.k8s.io]
    resources: [priorityclasses]
    verbs: [get, create] # the members' class
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [list, watch]
  # The members' launcher pods and disks. claim-policy.yaml limits patch to metadata.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch]
  # Drains, and detection of other operators' drains.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # Members that the quorum rule lets go although their PodDisruptionBudget does not, such as guests without an agent.
  - apiGroups: [""]
    resources: [pods]
    verbs: [delete]
  # Tolerations for a pending member that two drains wait for. pod-policy.yaml denies other changes.
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list]
  - apiGroups: [machineconfiguration.openshift.io]
    resources: [machineconfigpools]
    verbs: [list]
  # The guard's caBundle.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [kubevirt-redfish-guard]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-controller
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-controller}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: {{ toYaml .Release.Namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-controller
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-bmc-credentials]
    verbs: [list, watch, patch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-guard]
    verbs: [update]
  # Leader election with its Events, and the Leases that serialize maintenance and evictions.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [kubevirt-redfish-controller, kubevirt-redfish-maintenance, kubevirt-redfish-evictions]
    verbs: [get, update]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [kubevirt-redfish-target-health]
    verbs: [get, list, watch, update]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-controller
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-controller}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: {{ toYaml .Release.Namespace }}}
{{- end }}
