# In spec.template.spec of the control plane's Metal3MachineTemplate:
#   hostSelector: {matchLabels: {vcp-cluster: "prod"}}
# In spec of the KubeadmControlPlane, to put etcd on its own disk with cloud-init:
#   kubeadmConfigSpec:
#     diskSetup:
#       filesystems:
#         - {device: "/dev/disk/by-id/virtio-etcd", partition: none, filesystem: ext4, label: etcd, overwrite: true}
#     mounts:
#       - [LABEL=etcd, /var/lib/etcd]
#     preKubeadmCommands:
#       - rmdir /var/lib/etcd/lost+found # kubeadm requires an empty directory
# In spec.template.spec of the workers' Metal3MachineTemplate:
#   hostSelector: {matchLabels: {vcp-worker: "prod"}}
# In spec of the MachineDeployment, so that an upgrade needs no spare host (in v1beta1, rollout.strategy is strategy):
#   rollout:
#     strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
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
---
apiVersion: v1
kind: Secret
metadata:
  name: "prod-0-network"
  namespace: "east"
type: Opaque
stringData:
  nmstate: |
    interfaces:
      - name: enp1s0
        type: ethernet
        state: up
        identifier: mac-address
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
  networkData: |
    {
      "links": [{"id": "enp1s0", "type": "phy", "ethernet_mac_address": "02:00:ea:8a:cb:77"}],
      "networks": [
        {"id": "ipv4", "network_id": "ipv4", "type": "ipv4", "link": "enp1s0", "ip_address": "192.0.2.20", "netmask": "255.255.255.0",
         "routes": [{"network": "0.0.0.0", "netmask": "0.0.0.0", "gateway": "192.0.2.1"}]},
        {"id": "ipv6", "network_id": "ipv6", "type": "ipv6", "link": "enp1s0", "ip_address": "2001:db8::20", "netmask": "ffff:ffff:ffff:ffff::",
         "routes": [{"network": "::", "netmask": "::", "gateway": "fe80::1"}]}
      ],
      "services": [{"type": "dns", "address": "203.0.113.53"}, {"type": "dns", "address": "2001:db8:53::53"}]
    }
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
  preprovisioningNetworkDataName: "prod-0-network"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-0"
    credentialsName: "prod-0-bmc-secret"
    disableCertificateVerification: false
---
apiVersion: v1
kind: Secret
metadata:
  name: "worker-0-network"
  namespace: "east"
type: Opaque
stringData:
  nmstate: |
    interfaces:
      - name: enp1s0
        type: ethernet
        state: up
        identifier: mac-address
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
  networkData: |
    {
      "links": [{"id": "enp1s0", "type": "phy", "ethernet_mac_address": "02:00:00:00:aa:00"}],
      "networks": [
        {"id": "ipv4", "network_id": "ipv4", "type": "ipv4", "link": "enp1s0", "ip_address": "198.51.100.30", "netmask": "255.255.255.128",
         "routes": [{"network": "0.0.0.0", "netmask": "0.0.0.0", "gateway": "198.51.100.1"}]},
        {"id": "ipv6", "network_id": "ipv6", "type": "ipv6", "link": "enp1s0", "ip_address": "2001:db8::30", "netmask": "ffff:ffff:ffff:ffff::",
         "routes": [{"network": "::", "netmask": "::", "gateway": "fe80::1"}]}
      ],
      "services": [{"type": "dns", "address": "203.0.113.53"}, {"type": "dns", "address": "2001:db8:53::53"}]
    }
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-0"
  namespace: "east"
  labels:
    vcp-worker: "prod"
spec:
  online: true
  bootMACAddress: "02:00:00:00:aa:00"
  bootMode: legacy
  rootDeviceHints:
    deviceName: "/dev/vda"
  preprovisioningNetworkDataName: "worker-0-network"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-0"
    credentialsName: "worker-0-bmc-secret"
    disableCertificateVerification: false
