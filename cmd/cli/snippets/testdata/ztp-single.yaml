apiVersion: siteconfig.open-cluster-management.io/v1alpha1
kind: ClusterInstance
metadata:
  name: "prod"
  namespace: "hosts"
spec:
  clusterName: "prod"
  # Add baseDomain, or set spec.cluster.domain.
  # Add clusterImageSetNameRef, or use --image-set.
  # Add pullSecretRef, or use --pull-secret.
  # Add sshPublicKey, or use --ssh-key.
  # Add machineNetwork, or set spec.cluster.machineNetworks.
  cpuArchitecture: aarch64
  clusterType: SNO
  templateRefs:
    - {name: ai-cluster-templates-v1, namespace: open-cluster-management}
  nodes:
    - hostName: "prod-0"
      role: master
      cpuArchitecture: aarch64
      bmcAddress: "redfish-virtualmedia+https://[2001:db8::1]:8443/redfish/v1/Systems/default.prod-0"
      bmcCredentialsName:
        name: "prod-0-bmc-secret"
      bootMACAddress: "02:00:ea:8a:cb:77"
      bootMode: UEFI
      rootDeviceHints:
        deviceName: "/dev/vda"
      automatedCleaningMode: disabled
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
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
