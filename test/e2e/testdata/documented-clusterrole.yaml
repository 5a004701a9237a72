# The documented role of the legacy implementation. Installations that only replace the image keep it.
# It lists the power subresources in the wrong API group, so start, stop and restart are denied.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: documented
rules:
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines, virtualmachineinstances]
    verbs: [get, list, watch, update, patch]
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines/status, virtualmachineinstances/status]
    verbs: [get, list, watch, patch]
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines/restart, virtualmachines/start, virtualmachines/stop]
    verbs: [create]
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachineinstances/pause, virtualmachineinstances/unpause]
    verbs: [create, update]
  - apiGroups: [""]
    resources: [pods, services, configmaps, secrets]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list]
  - apiGroups: [cdi.kubevirt.io]
    resources: [datavolumes, volumeimportsources]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, create, update, patch, delete, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list]
