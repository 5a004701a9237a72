# Drains each VM node in turn and continues once it has rebooted.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: HostMaintenance
metadata:
  name: firmware-update
spec:
  hostSelector:
    matchLabels: {kubevirt.io/schedulable: "true"}
  order: FewestMembers
  hold: {until: Rebooted}
  timeouts: {hold: 4h}
