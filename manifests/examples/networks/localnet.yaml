# The network "machines" as VLAN 100 on an OVN-Kubernetes localnet. It needs kubernetes-nmstate and Multus.
# Replace eno2 with an interface that the nodes do not use themselves: the policy removes its addresses.
apiVersion: nmstate.io/v1
kind: NodeNetworkConfigurationPolicy
metadata:
  name: ovs-machines
spec:
  nodeSelector:
    node-role.kubernetes.io/worker: ""
  desiredState:
    interfaces:
      - name: ovs-machines
        type: ovs-bridge
        state: up
        bridge:
          allow-extra-patch-ports: true # OVN adds its own
          options:
            stp: false
          port:
            - name: eno2
    ovn:
      bridge-mappings:
        - {localnet: machines, bridge: ovs-machines, state: present}
---
# No subnets: with them, OVN would assign the addresses and drop packets from any other, such as a VIP.
# "mtu" is that of the VLAN. Without it, OVN would use the smaller one of its overlay.
# "name" is the localnet above, and "netAttachDefName" is this object's namespace and name.
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata:
  name: machines
  namespace: cp1
spec:
  config: |
    {
      "cniVersion": "0.3.1",
      "name": "machines",
      "type": "ovn-k8s-cni-overlay",
      "topology": "localnet",
      "netAttachDefName": "cp1/machines",
      "vlanID": 100,
      "mtu": 1500
    }
