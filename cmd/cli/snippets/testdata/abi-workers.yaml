# nodes-config.yaml, for: oc adm node-image create
cpuArchitecture: "amd64"
hosts:
  - hostname: "worker-0"
    rootDeviceHints:
      deviceName: "/dev/vda"
    interfaces:
      - {name: enp1s0, macAddress: "02:00:00:00:aa:00"}
  - hostname: "worker-1"
    rootDeviceHints:
      deviceName: "/dev/vda"
    interfaces:
      - {name: enp1s0, macAddress: "02:00:00:00:aa:01"}
