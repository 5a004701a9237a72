# install-config.yaml
apiVersion: v1
metadata:
  name: "east"
baseDomain: "example.com"
# Add networking, or set spec.cluster.machineNetworks.
controlPlane:
  name: master
  replicas: 3
  architecture: "amd64"
compute:
  - name: worker
    replicas: 0 # raise it for each worker that you add to the hosts
    architecture: "amd64"
platform:
  baremetal:
    provisioningNetwork: Disabled
    apiVIPs: ["192.0.2.5", "2001:db8::5"]
    ingressVIPs: ["192.0.2.6"]
    hosts:
      - name: "prod-0"
        role: master
        bootMACAddress: "02:00:ea:8a:cb:77"
        bootMode: UEFI
        rootDeviceHints:
          deviceName: "/dev/vda"
        bmc:
          address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-0"
          username: "prod-0"
          password: "example: #prod-0"
          disableCertificateVerification: false
      - name: "prod-1"
        role: master
        bootMACAddress: "02:49:24:b1:15:12"
        bootMode: UEFISecureBoot
        rootDeviceHints:
          deviceName: "/dev/vda"
        bmc:
          address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-1"
          username: "prod-1"
          password: "example: #prod-1"
          disableCertificateVerification: false
      - name: "prod-2"
        role: master
        bootMACAddress: "52:54:00:12:34:56"
        bootMode: legacy
        rootDeviceHints:
          serialNumber: "root"
        bmc:
          address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.prod-2"
          username: "prod-2"
          password: "example: #prod-2"
          disableCertificateVerification: false
# Add pullSecret, or use --pull-secret.
# Add sshKey, or use --ssh-key.
---
# agent-config.yaml
apiVersion: v1beta1
kind: AgentConfig
metadata:
  name: "east"
# Add rendezvousIP: the address that prod-0 will have.
# hosts is omitted: it would override the hosts in install-config.yaml.
