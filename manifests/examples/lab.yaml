# For the lab, where emulated guests boot as if already installed.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: demo
spec:
  start: true
  health: {stabilization: 5s}
  acceptedRules: [etcd-health, cpu-overcommit] # they run no etcd, so there is no cluster to connect and no CPU to reserve
  template:
    metadata:
      annotations: {guest.kubevirt-redfish.io/content.root: os}
