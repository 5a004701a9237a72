---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-0-bmc-secret"
  namespace: "east"
type: Opaque
stringData:
  username: "prod-0"
  password: "example: #prod-0"
---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-1-bmc-secret"
  namespace: "east"
type: Opaque
stringData:
  username: "prod-1"
  password: "example: #prod-1"
---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-2-bmc-secret"
  namespace: "east"
type: Opaque
stringData:
  username: "prod-2"
  password: "example: #prod-2"
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "prod-0"
  namespace: "east"
  labels:
    vcp-cluster: "prod"
spec:
  online: true
  bootMACAddress: "02:00:ea:8a:cb:77"
  bootMode: UEFI
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-0"
    credentialsName: "prod-0-bmc-secret"
    disableCertificateVerification: false
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "prod-1"
  namespace: "east"
  labels:
    vcp-cluster: "prod"
spec:
  online: true
  bootMACAddress: "02:49:24:b1:15:12"
  bootMode: UEFISecureBoot
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-1"
    credentialsName: "prod-1-bmc-secret"
    disableCertificateVerification: false
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "prod-2"
  namespace: "east"
  labels:
    vcp-cluster: "prod"
spec:
  online: true
  bootMACAddress: "52:54:00:12:34:56"
  bootMode: legacy
  rootDeviceHints:
    serialNumber: "root"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-2"
    credentialsName: "prod-2-bmc-secret"
    disableCertificateVerification: false
