# install-config.yaml; add networking, compute, pullSecret and sshKey.
apiVersion: v1
metadata:
  name: "prod"
# Add baseDomain.
controlPlane:
  name: master
  replicas: 1
  architecture: "arm64"
platform:
  none: {}
---
# agent-config.yaml
apiVersion: v1beta1
kind: AgentConfig
metadata:
  name: "prod"
rendezvousIP: "192.0.2.10"
hosts:
  - hostname: "prod-0"
    role: master
    rootDeviceHints:
      deviceName: "/dev/vda"
    interfaces:
      - name: "machines"
        macAddress: "02:00:ea:8a:cb:77"
      - name: "pods"
        macAddress: "02:c0:87:89:61:fa"
