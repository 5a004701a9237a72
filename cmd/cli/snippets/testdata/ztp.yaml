apiVersion: siteconfig.open-cluster-management.io/v1alpha1
kind: ClusterInstance
metadata:
  name: "east"
  namespace: "east"
spec:
  clusterName: "east"
  baseDomain: "example.com"
  # Add clusterImageSetNameRef, or use --image-set.
  # Add pullSecretRef, or use --pull-secret.
  # Add sshPublicKey, or use --ssh-key.
  # Add machineNetwork, or set spec.cluster.machineNetworks.
  clusterType: HighlyAvailable
  platformType: BareMetal
  apiVIPs: ["192.0.2.5", "2001:db8::5"]
  ingressVIPs: ["192.0.2.6"]
  templateRefs:
    - {name: ai-cluster-templates-v1, namespace: open-cluster-management}
  nodes:
    - hostName: "prod-0"
      role: master
      bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-0"
      bmcCredentialsName:
        name: "prod-0-bmc-secret"
      bootMACAddress: "02:00:ea:8a:cb:77"
      bootMode: UEFI
      rootDeviceHints:
        deviceName: "/dev/vda"
      automatedCleaningMode: disabled
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
    - hostName: "prod-1"
      role: master
      bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-1"
      bmcCredentialsName:
        name: "prod-1-bmc-secret"
      bootMACAddress: "02:49:24:b1:15:12"
      bootMode: UEFISecureBoot
      rootDeviceHints:
        deviceName: "/dev/vda"
      automatedCleaningMode: disabled
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
    - hostName: "prod-2"
      role: master
      bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-2"
      bmcCredentialsName:
        name: "prod-2-bmc-secret"
      bootMACAddress: "52:54:00:12:34:56"
      bootMode: legacy
      rootDeviceHints:
        serialNumber: "root"
      automatedCleaningMode: disabled
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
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
