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
  machineNetwork:
    - cidr: "192.0.2.0/24"
    - cidr: "2001:db8::/64"
    - cidr: "198.51.100.0/25"
  clusterNetwork:
    - {cidr: "10.128.0.0/14", hostPrefix: 23}
    - {cidr: "fd01::/48", hostPrefix: 64}
  serviceNetwork:
    - cidr: "172.30.0.0/16"
    - cidr: "fd02::/112"
  # Hosts without DHCP use public NTP servers. If they cannot reach those, list yours in additionalNTPSources.
  clusterType: SNO
  templateRefs:
    - {name: ai-cluster-templates-v1, namespace: open-cluster-management}
  extraManifestsRefs:
    - name: "east-etcd-disk"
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
      nodeNetwork:
        interfaces:
          - {name: enp1s0, macAddress: "02:00:ea:8a:cb:77"}
        config:
          interfaces:
            - name: enp1s0
              type: ethernet
              state: up
              mac-address: "02:00:ea:8a:cb:77"
              ipv4:
                enabled: true
                dhcp: false
                address:
                  - {ip: "192.0.2.20", prefix-length: 24}
              ipv6:
                enabled: true
                dhcp: false
                autoconf: false
                address:
                  - {ip: "2001:db8::20", prefix-length: 64}
          dns-resolver:
            config:
              server: ["203.0.113.53", "2001:db8:53::53"]
          routes:
            config:
              - {destination: "0.0.0.0/0", next-hop-address: "192.0.2.1", next-hop-interface: enp1s0}
              - {destination: "::/0", next-hop-address: "fe80::1", next-hop-interface: enp1s0}
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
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
      nodeNetwork:
        interfaces:
          - {name: enp1s0, macAddress: "02:00:00:00:aa:00"}
        config:
          interfaces:
            - name: enp1s0
              type: ethernet
              state: up
              mac-address: "02:00:00:00:aa:00"
              ipv4:
                enabled: true
                dhcp: false
                address:
                  - {ip: "198.51.100.30", prefix-length: 25}
              ipv6:
                enabled: true
                dhcp: false
                autoconf: false
                address:
                  - {ip: "2001:db8::30", prefix-length: 64}
          dns-resolver:
            config:
              server: ["203.0.113.53", "2001:db8:53::53"]
          routes:
            config:
              - {destination: "0.0.0.0/0", next-hop-address: "198.51.100.1", next-hop-interface: enp1s0}
              - {destination: "::/0", next-hop-address: "fe80::1", next-hop-interface: enp1s0}
      templateRefs:
        - {name: ai-node-templates-v1, namespace: open-cluster-management}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "east-etcd-disk"
  namespace: "east"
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
  name: "worker-0-bmc-secret"
  namespace: "east"
type: Opaque
stringData:
  username: "admin"
  password: "own"
