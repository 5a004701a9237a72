# Add these to spec.nodes of the ClusterInstance, and apply the Secrets.
nodes:
  - hostName: "worker-0"
    role: worker
    bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-0"
    bmcCredentialsName:
      name: "worker-0-bmc-secret"
    bootMACAddress: "02:00:00:00:aa:00"
    bootMode: legacy
    rootDeviceHints:
      deviceName: "/dev/vda"
    automatedCleaningMode: disabled
    templateRefs:
      - {name: ai-node-templates-v1, namespace: open-cluster-management}
  - hostName: "worker-1"
    role: worker
    bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-1"
    bmcCredentialsName:
      name: "worker-1-bmc-secret"
    bootMACAddress: "02:00:00:00:aa:01"
    bootMode: UEFISecureBoot
    rootDeviceHints:
      deviceName: "/dev/vda"
    automatedCleaningMode: disabled
    templateRefs:
      - {name: ai-node-templates-v1, namespace: open-cluster-management}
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
