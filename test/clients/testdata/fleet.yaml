# The tests add their VM, lab/node, from vm.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: node-root
  namespace: lab
  annotations: {guest.kubevirt-redfish.io/content: os}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}
---
# The login of lab/node, if a test gives it the annotation.
apiVersion: v1
kind: Secret
metadata:
  name: node-bmc
  namespace: lab
  labels: {kubevirt-redfish.io/bmc-credentials: "true"}
type: kubevirt-redfish.io/bmc-credentials
stringData: {username: node, password: correct-horse}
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
