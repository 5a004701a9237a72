# These hosts boot the image of the InfraEnv "east" in their namespace and register as its Agents.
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
apiVersion: agent-install.openshift.io/v1beta1
kind: NMStateConfig
metadata:
  name: "prod-0"
  namespace: "east"
  labels: # must match nmStateConfigLabelSelector of the InfraEnv
    infraenvs.agent-install.openshift.io: "east"
spec:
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
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "prod-0"
  namespace: "east"
  labels:
    vcp-cluster: "prod"
    infraenvs.agent-install.openshift.io: "east"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "prod-0"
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
apiVersion: agent-install.openshift.io/v1beta1
kind: NMStateConfig
metadata:
  name: "worker-0"
  namespace: "east"
  labels: # must match nmStateConfigLabelSelector of the InfraEnv
    infraenvs.agent-install.openshift.io: "east"
spec:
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
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata:
  name: "worker-0"
  namespace: "east"
  labels:
    vcp-worker: "prod"
    infraenvs.agent-install.openshift.io: "east"
  annotations:
    inspect.metal3.io: disabled
    bmac.agent-install.openshift.io/hostname: "worker-0"
    bmac.agent-install.openshift.io/role: worker
spec:
  online: true
  bootMACAddress: "02:00:00:00:aa:00"
  bootMode: legacy
  rootDeviceHints:
    deviceName: "/dev/vda"
  bmc:
    address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-0"
    credentialsName: "worker-0-bmc-secret"
    disableCertificateVerification: false
