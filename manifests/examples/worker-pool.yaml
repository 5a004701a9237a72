# A pool of three worker VMs. They stay off until an installer or Metal3 starts them.
#
# Each VM needs the Secret that its annotation names, with its BMC login. Each pool on a network needs its own MAC
# addresses, so replace their placeholder with five bytes that start with 02. docs/guides/workers.md shows both steps.
# To add a worker, copy a VM, and change the last byte of its MAC address and every occurrence of its name.
#
# Use "kubectl create", which leaves existing VMs alone. "kubectl apply" would power them off, because they are Halted here.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: worker-0
  labels:
    redfish-enabled: "true"
    role: worker  # selects the pool, and tells lint that this is no control plane
  annotations:
    kubevirt-redfish.io/bmc-credentials: worker-0-bmc
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: worker-0-root}
      spec:
        source: {blank: {}}
        storage:
          accessModes: [ReadWriteMany]  # for live migration; add a storageClassName if the default class lacks this mode
          resources: {requests: {storage: 120Gi}}
  template:
    metadata:
      labels: {role: worker}
    spec:
      evictionStrategy: LiveMigrate  # a drain moves the VM, which keeps running
      topologySpreadConstraints:  # a lost node takes down as few workers as possible
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {role: worker}}
      domain:
        cpu: {cores: 4}
        memory: {guest: 16Gi}
        firmware:
          bootloader:
            efi: {persistent: true, secureBoot: false}  # keeps the boot entries when the VM is off
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: machines, bridge: {}, macAddress: "MAC_PREFIX:00"}]
      networks: [{name: machines, multus: {networkName: machines}}]
      volumes: [{name: root, dataVolume: {name: worker-0-root}}]
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: worker-1
  labels:
    redfish-enabled: "true"
    role: worker
  annotations:
    kubevirt-redfish.io/bmc-credentials: worker-1-bmc
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: worker-1-root}
      spec:
        source: {blank: {}}
        storage:
          accessModes: [ReadWriteMany]
          resources: {requests: {storage: 120Gi}}
  template:
    metadata:
      labels: {role: worker}
    spec:
      evictionStrategy: LiveMigrate
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {role: worker}}
      domain:
        cpu: {cores: 4}
        memory: {guest: 16Gi}
        firmware:
          bootloader:
            efi: {persistent: true, secureBoot: false}
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: machines, bridge: {}, macAddress: "MAC_PREFIX:01"}]
      networks: [{name: machines, multus: {networkName: machines}}]
      volumes: [{name: root, dataVolume: {name: worker-1-root}}]
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: worker-2
  labels:
    redfish-enabled: "true"
    role: worker
  annotations:
    kubevirt-redfish.io/bmc-credentials: worker-2-bmc
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: worker-2-root}
      spec:
        source: {blank: {}}
        storage:
          accessModes: [ReadWriteMany]
          resources: {requests: {storage: 120Gi}}
  template:
    metadata:
      labels: {role: worker}
    spec:
      evictionStrategy: LiveMigrate
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {role: worker}}
      domain:
        cpu: {cores: 4}
        memory: {guest: 16Gi}
        firmware:
          bootloader:
            efi: {persistent: true, secureBoot: false}
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: machines, bridge: {}, macAddress: "MAC_PREFIX:02"}]
      networks: [{name: machines, multus: {networkName: machines}}]
      volumes: [{name: root, dataVolume: {name: worker-2-root}}]
