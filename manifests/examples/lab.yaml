# For the lab, whose imitated guests come up as if they were installed.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: demo
spec:
  start: true
  health: {stabilization: 5s}
  template:
    metadata:
      annotations: {guest.kubevirt-redfish.io/content.root: os}
