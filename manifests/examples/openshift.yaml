# The control plane of the guides in docs/installers: three members of the default size, and what OpenShift's installers
# need to know about their network. Remove staticAddresses if the subnet has a DHCP server.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: prod
spec:
  cpu: 8
  template: # reserves a whole CPU for each core, so that etcd keeps up on a busy node
    spec: {domain: {resources: {requests: {cpu: "8"}}}}
  networks:
    - name: machines
      networkAttachmentDefinition: machines
  cluster:
    domain: prod.example.com
    machineNetworks: [192.0.2.0/24]
    apiVIPs: [192.0.2.10]
    ingressVIPs: [192.0.2.11]
    staticAddresses:
      gateways: [192.0.2.1]
      nameservers: [192.0.2.2]
      hosts:
        - {name: prod-0, addresses: [192.0.2.20]}
        - {name: prod-1, addresses: [192.0.2.21]}
        - {name: prod-2, addresses: [192.0.2.22]}
