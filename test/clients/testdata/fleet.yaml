# The tests add their VM, lab/node, from vm.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: node-root
  namespace: lab
  annotations: {guest.kubevirt-redfish.io/content: os}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}
---
# A second system, so that clients have to choose.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: other, namespace: lab}
spec:
  runStrategy: Always
  template:
    spec:
      domain: {memory: {guest: 1Gi}, devices: {interfaces: [{name: default, masquerade: {}}]}}
      networks: [{name: default, pod: {}}]
