# The network "machines" as VLAN 100 on a Linux bridge. It needs kubernetes-nmstate, Multus and the bridge CNI plugin.
# Replace eno2 with an interface that the nodes do not use themselves: the policy removes its addresses.
apiVersion: nmstate.io/v1
kind: NodeNetworkConfigurationPolicy
metadata:
  name: br-machines
spec:
  nodeSelector:
    node-role.kubernetes.io/worker: ""
  desiredState:
    interfaces:
      - name: br-machines
        type: linux-bridge
        state: up
        ipv4: {enabled: false}
        ipv6: {enabled: false}
        bridge:
          options:
            stp: {enabled: false}
          port:
            - name: eno2
---
# No IPAM: the guests get their addresses from the installer or from the VLAN's DHCP server.
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  name: machines
  namespace: cp1
  annotations:
    # Schedules VMs only on nodes that have the bridge. Remove it if the nodes do not run bridge-marker.
    # With upstream KubeVirt 1.9 or later, it has an effect only if you install the network-resources-injector.
    k8s.v1.cni.cncf.io/resourceName: bridge.network.kubevirt.io/br-machines
spec:
  config: |
    {
      "cniVersion": "0.3.1",
      "name": "machines",
      "type": "bridge",
      "bridge": "br-machines",
      "vlan": 100,
      "preserveDefaultVlan": false
    }
