# install-config.yaml
apiVersion: v1
metadata:
  name: "prod"
# Add baseDomain, or set spec.cluster.domain.
# Add networking, or set spec.cluster.machineNetworks.
controlPlane:
  name: master
  replicas: 1
  architecture: "arm64"
compute:
  - name: worker
    replicas: 0 # raise it for each worker that you add to the hosts
    architecture: "arm64"
platform:
  none: {}
# Add pullSecret, or use --pull-secret.
# Add sshKey, or use --ssh-key.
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
      - {name: enp1s0, macAddress: "02:00:ea:8a:cb:77"}
