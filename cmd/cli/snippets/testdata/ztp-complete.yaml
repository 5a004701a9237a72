# Add the BMC's CA to Ironic: in OpenShift to the ConfigMap openshift-machine-api/bmc-verify-ca, and with the
# Ironic Standalone Operator to the Secret in spec.tls.bmcCAName of the Ironic object.
# The default node templates disable verification; use a copy that enables it.
apiVersion: siteconfig.open-cluster-management.io/v1alpha1
kind: ClusterInstance
metadata:
  name: "prod-east"
  namespace: "prod-east"
spec:
  clusterName: "prod-east"
  baseDomain: "example.com"
  clusterImageSetNameRef: "release"
  pullSecretRef:
    name: "pull-secret"
  sshPublicKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAILY2NRXn2nZBjo68D21sGqic5maMBlfdxshpLtBTB5nv user@example.com"
  machineNetwork:
    - cidr: "192.0.2.0/24"
  clusterNetwork:
    - {cidr: "10.128.0.0/14", hostPrefix: 23}
  serviceNetwork:
    - cidr: "172.30.0.0/16"
  # Hosts without DHCP use public NTP servers. If they cannot reach those, list yours in additionalNTPSources.
  clusterType: HighlyAvailable
  platformType: BareMetal
  apiVIPs: ["192.0.2.10"]
  ingressVIPs: ["192.0.2.11"]
  templateRefs:
    - {name: ai-cluster-templates-v1, namespace: open-cluster-management}
  extraManifestsRefs:
    - name: "prod-east-etcd-disk"
  nodes:
    - hostName: "prod-east-0"
      role: master
      bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-east-0"
      bmcCredentialsName:
        name: "prod-east-0-bmc-secret"
      bootMACAddress: "02:00:5e:00:53:10"
      bootMode: UEFISecureBoot
      rootDeviceHints:
        deviceName: "/dev/vda"
      automatedCleaningMode: disabled
      nodeNetwork:
        interfaces:
          - {name: enp1s0, macAddress: "02:00:5e:00:53:10"}
        config:
          interfaces:
            - name: enp1s0
              type: ethernet
              state: up
              mac-address: "02:00:5e:00:53:10"
              ipv4:
                enabled: true
                dhcp: false
                address:
                  - {ip: "192.0.2.20", prefix-length: 24}
          dns-resolver:
            config:
              server: ["192.0.2.2"]
          routes:
            config:
              - {destination: "0.0.0.0/0", next-hop-address: "192.0.2.1", next-hop-interface: enp1s0}
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
    - hostName: "prod-east-1"
      role: master
      bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-east-1"
      bmcCredentialsName:
        name: "prod-east-1-bmc-secret"
      bootMACAddress: "02:00:5e:00:53:11"
      bootMode: UEFISecureBoot
      rootDeviceHints:
        deviceName: "/dev/vda"
      automatedCleaningMode: disabled
      nodeNetwork:
        interfaces:
          - {name: enp1s0, macAddress: "02:00:5e:00:53:11"}
        config:
          interfaces:
            - name: enp1s0
              type: ethernet
              state: up
              mac-address: "02:00:5e:00:53:11"
              ipv4:
                enabled: true
                dhcp: false
                address:
                  - {ip: "192.0.2.21", prefix-length: 24}
          dns-resolver:
            config:
              server: ["192.0.2.2"]
          routes:
            config:
              - {destination: "0.0.0.0/0", next-hop-address: "192.0.2.1", next-hop-interface: enp1s0}
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
    - hostName: "prod-east-2"
      role: master
      bmcAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-east-2"
      bmcCredentialsName:
        name: "prod-east-2-bmc-secret"
      bootMACAddress: "02:00:5e:00:53:12"
      bootMode: UEFISecureBoot
      rootDeviceHints:
        deviceName: "/dev/vda"
      automatedCleaningMode: disabled
      nodeNetwork:
        interfaces:
          - {name: enp1s0, macAddress: "02:00:5e:00:53:12"}
        config:
          interfaces:
            - name: enp1s0
              type: ethernet
              state: up
              mac-address: "02:00:5e:00:53:12"
              ipv4:
                enabled: true
                dhcp: false
                address:
                  - {ip: "192.0.2.22", prefix-length: 24}
          dns-resolver:
            config:
              server: ["192.0.2.2"]
          routes:
            config:
              - {destination: "0.0.0.0/0", next-hop-address: "192.0.2.1", next-hop-interface: enp1s0}
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "prod-east-etcd-disk"
  namespace: "prod-east"
data:
  98-etcd-disk.yaml: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: MachineConfig
    metadata:
      name: 98-etcd-disk
      labels:
        machineconfiguration.openshift.io/role: master
    spec:
      config:
        ignition:
          version: 3.2.0
        storage:
          filesystems:
            - device: "/dev/disk/by-id/virtio-etcd"
              path: /var/lib/etcd
              format: xfs
              label: etcd
              wipeFilesystem: true
        systemd:
          units:
            - name: var-lib-etcd.mount
              enabled: true
              contents: |
                [Unit]
                Before=local-fs.target
                [Mount]
                What=/dev/disk/by-label/etcd
                Where=/var/lib/etcd
                Type=xfs
                [Install]
                RequiredBy=local-fs.target
---
apiVersion: v1
kind: Secret
metadata:
  name: "pull-secret"
  namespace: "prod-east"
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: "{\"auths\":{\"registry.example.com\":{\"auth\":\"dXNlcjpodW50ZXIy\",\"email\":\"user@example.com\"}}}"
---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-east-0-bmc-secret"
  namespace: "prod-east"
type: Opaque
stringData:
  username: "prod-east-0"
  password: "example: #prod-east-0"
---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-east-1-bmc-secret"
  namespace: "prod-east"
type: Opaque
stringData:
  username: "prod-east-1"
  password: "example: #prod-east-1"
---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-east-2-bmc-secret"
  namespace: "prod-east"
type: Opaque
stringData:
  username: "prod-east-2"
  password: "example: #prod-east-2"
