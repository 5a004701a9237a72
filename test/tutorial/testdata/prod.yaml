# The control plane of the guides, with members that become healthy quickly.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: prod}
spec:
  networks: [{name: machines}] # the pod network, because a simulated guest gets a new address at each start
  health: {stabilization: 1s}
  acceptedRules: [etcd-health] # in place of a connected target cluster
