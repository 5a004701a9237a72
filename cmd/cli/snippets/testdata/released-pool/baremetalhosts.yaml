# Written by kubevirt-redfish snippets, which replaces this file only if it is unedited: 6ab2dfb66a9fdc27d9c7ea14edff6d171551ffc65389f65932517488ef5be824
# These hosts boot the image of the InfraEnv "default" in their namespace and register as its Agents.
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-0"
  namespace: "agents"
  labels:
    vcp-worker: "default"
    infraenvs.agent-install.openshift.io: "default"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "worker-0"
    bmac.agent-install.openshift.io/role: worker
spec:
  online: true
  automatedCleaningMode: disabled
  bootMACAddress: "02:00:00:c1:01:00"
  bootMode: UEFI
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-0"
    credentialsName: "worker-0-bmc-secret"
    disableCertificateVerification: true
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-1"
  namespace: "agents"
  labels:
    vcp-worker: "default"
    infraenvs.agent-install.openshift.io: "default"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "worker-1"
    bmac.agent-install.openshift.io/role: worker
spec:
  online: true
  automatedCleaningMode: disabled
  bootMACAddress: "02:00:00:c1:01:01"
  bootMode: UEFI
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-1"
    credentialsName: "worker-1-bmc-secret"
    disableCertificateVerification: true
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-2"
  namespace: "agents"
  labels:
    vcp-worker: "default"
    infraenvs.agent-install.openshift.io: "default"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "worker-2"
    bmac.agent-install.openshift.io/role: worker
spec:
  online: true
  automatedCleaningMode: disabled
  bootMACAddress: "02:00:00:c1:01:02"
  bootMode: UEFI
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-2"
    credentialsName: "worker-2-bmc-secret"
    disableCertificateVerification: true
