# Three members on three nodes, each with 8 cores, 16 GiB and a 120 GiB disk. An installer powers them on.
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
