# Generated from manifests/chart by make generate.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-controller
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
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
  # The guard and drains must see every control plane, even if the controller is limited to some namespaces.
  - apiGroups: [kubevirt-redfish.io]
    resources: [virtualizedcontrolplanes]
    verbs: [get, list, watch]
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines]
    verbs: [get, list, watch]
  - apiGroups: [kubevirt.io]
    resources: [virtualmachineinstances]
    verbs: [list, watch]
  - apiGroups: [cdi.kubevirt.io]
    resources: [datavolumes]
    verbs: [get, list, watch]
  - apiGroups: [cdi.kubevirt.io]
    resources: [datasources]
    verbs: [get] # for rootDisk.sourceRef
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims]
    verbs: [get, list, watch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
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
  # Drains, and detection of other operators' drains. A node has pods of any namespace.
  - apiGroups: [kubevirt-redfish.io]
    resources: [hostmaintenances]
    verbs: [get, list, watch, patch]
  - apiGroups: [kubevirt-redfish.io]
    resources: [hostmaintenances/status]
    verbs: [update]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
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
# Bound in each namespace of a controller that is limited to some. Otherwise the role above has these rules.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-controller-namespace
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-controller
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-controller}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: kubevirt-redfish}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-bmc-credentials]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubevirt-redfish-guard]
    verbs: [get, update]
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
  # The two Secrets above. RBAC cannot limit create to names.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubevirt-redfish-controller}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: kubevirt-redfish}
