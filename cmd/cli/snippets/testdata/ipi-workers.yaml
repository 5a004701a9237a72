# Add these to platform.baremetal in install-config.yaml, and raise the replicas of compute by 2.
hosts:
  - name: "worker-0"
    role: worker
    bootMACAddress: "02:00:00:00:aa:00"
    bootMode: legacy
    rootDeviceHints:
      deviceName: "/dev/vda"
    bmc:
      address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-0"
      username: "admin"
      password: "own"
      disableCertificateVerification: false
  - name: "worker-1"
    role: worker
    bootMACAddress: "02:00:00:00:aa:01"
    bootMode: UEFISecureBoot
    rootDeviceHints:
      deviceName: "/dev/vda"
    bmc:
      address: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default.worker-1"
      username: "installer"
      password: "shared"
      disableCertificateVerification: false
