# In spec.template.spec of the workers' Metal3MachineTemplate:
#   hostSelector: {matchLabels: {vcp-worker: "default"}}
# In spec of the MachineDeployment, so that an upgrade needs no spare host (in v1beta1, rollout.strategy is strategy):
#   rollout:
#     strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
---
apiVersion: v1
kind: Secret
metadata:
  name: "worker-0-bmc-secret"
  namespace: "default"
type: Opaque
stringData:
  username: "admin"
  password: "own"
---
apiVersion: v1
kind: Secret
metadata:
  name: "worker-1-bmc-secret"
  namespace: "default"
type: Opaque
stringData:
  username: "installer"
  password: "shared"
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-0"
  namespace: "default"
  labels:
    vcp-worker: "default"
spec:
  online: true
  bootMACAddress: "02:00:00:00:aa:00"
  bootMode: legacy
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-0"
    credentialsName: "worker-0-bmc-secret"
    disableCertificateVerification: false
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-1"
  namespace: "default"
  labels:
    vcp-worker: "default"
spec:
  online: true
  bootMACAddress: "02:00:00:00:aa:01"
  bootMode: UEFISecureBoot
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-1"
    credentialsName: "worker-1-bmc-secret"
    disableCertificateVerification: false
