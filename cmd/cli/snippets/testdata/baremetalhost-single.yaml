---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-0-bmc-secret"
  namespace: "hosts"
type: Opaque
stringData:
  username: "prod-0"
  password: "example: #prod-0"
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "prod-0"
  namespace: "hosts"
  labels:
    vcp-cluster: "prod"
spec:
  online: true
  externallyProvisioned: true # it may hold a cluster; prevents a restart and reprovisioning
  automatedCleaningMode: disabled
  architecture: aarch64
  bootMACAddress: "02:00:ea:8a:cb:77"
  bootMode: UEFI
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://[2001:db8::1]:8443/redfish/v1/Systems/default.prod-0"
    credentialsName: "prod-0-bmc-secret"
    disableCertificateVerification: true # from --insecure, for an Ironic that cannot be given the BMC's CA
