# Generated from manifests/chart by make generate.
# The server's permissions on VMs. Bind the role per namespace (bind-namespace.yaml) or cluster-wide (bind-cluster.yaml).
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-role
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # VM state and disk sizes. All reads use list or watch, so get is not needed.
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines, virtualmachineinstances]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, watch]
  # Log entries of each system, and an Event for each change.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, watch, create]
  # Virtual media volumes, with credentials and CA bundles for their sources. Only shared volumes are patched.
  - apiGroups: [cdi.kubevirt.io]
    resources: [datavolumes]
    verbs: [list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
  # Run strategy, boot settings, virtual media and their annotations; pending start and stop requests.
  - apiGroups: [kubevirt.io]
    resources: [virtualmachines, virtualmachines/status]
    verbs: [patch]
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachines/start, virtualmachines/stop, virtualmachines/restart]
    verbs: [update]
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachineinstances/pause, virtualmachineinstances/unpause]
    verbs: [update]
  # The firmware's output in a launcher pod's log shows an installer's reboot where KubeVirt has no rebootPolicy.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Resolves the instance type of a stopped VM.
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachines/expand-spec]
    verbs: [get]
