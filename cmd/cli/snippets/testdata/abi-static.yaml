# install-config.yaml
apiVersion: v1
metadata:
  name: "east"
baseDomain: "example.com"
networking:
  machineNetwork:
    - cidr: "192.0.2.0/24"
    - cidr: "2001:db8::/64"
    - cidr: "198.51.100.0/25"
  clusterNetwork:
    - {cidr: "10.128.0.0/14", hostPrefix: 23}
    - {cidr: "fd01::/48", hostPrefix: 64}
  serviceNetwork:
    - "172.30.0.0/16"
    - "fd02::/112"
controlPlane:
  name: master
  replicas: 1
  architecture: "amd64"
compute:
  - name: worker
    replicas: 1 # raise it for each worker that you add to the hosts
    architecture: "amd64"
platform:
  none: {}
# Add pullSecret, or use --pull-secret.
# Add sshKey, or use --ssh-key.
---
# agent-config.yaml
apiVersion: v1beta1
kind: AgentConfig
metadata:
  name: "east"
rendezvousIP: "192.0.2.20"
# Hosts without DHCP use public NTP servers. If they cannot reach those, list yours in additionalNTPSources.
hosts:
  - hostname: "prod-0"
    role: master
    rootDeviceHints:
      deviceName: "/dev/vda"
    interfaces:
      - {name: enp1s0, macAddress: "02:00:ea:8a:cb:77"}
    networkConfig:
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
  - hostname: "worker-0"
    role: worker
    rootDeviceHints:
      deviceName: "/dev/vda"
    interfaces:
      - {name: enp1s0, macAddress: "02:00:00:00:aa:00"}
    networkConfig:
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
---
# openshift/98-etcd-disk.yaml, in the installation directory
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
