# What the service does with machines. Bind it in each namespace whose machines are served (bind-namespace.yaml),
# or everywhere (bind-cluster.yaml).
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-role
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # State, and the size of disks. There is no get: all reads come from watches.
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines, virtualmachineinstances]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, watch]
  # The log of each machine.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, watch]
  # Volumes for the images of virtual media, with the credentials and the CA bundle for their sources. A volume is patched
  # only where machines share it.
  - apiGroups: [cdi.kubevirt.io]
    resources: [datavolumes]
    verbs: [list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
  # Run strategy, boot and virtual media, with the annotations that go with them; pending start and stop requests.
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines, virtualmachines/status]
    verbs: [patch]
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachines/start, virtualmachines/stop, virtualmachines/restart]
    verbs: [update]
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachineinstances/pause, virtualmachineinstances/unpause]
    verbs: [update]
  # What an instance type makes of a machine that is off.
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachines/expand-spec]
    verbs: [get]
