# These hosts boot the image of the InfraEnv "default" in their namespace and register as its Agents.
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
    infraenvs.agent-install.openshift.io: "default"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "worker-0"
    bmac.agent-install.openshift.io/role: worker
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
    infraenvs.agent-install.openshift.io: "default"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "worker-1"
    bmac.agent-install.openshift.io/role: worker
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
