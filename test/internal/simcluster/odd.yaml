# VMs in unusual states and shapes, in namespace cp2 unless noted.
apiVersion: v1
kind: Namespace
metadata: {name: cp2}
---
apiVersion: instancetype.kubevirt.io/v1beta1
kind: VirtualMachineClusterInstancetype
metadata: {name: cp.large}
spec:
  cpu: {guest: 8}
  memory: {guest: 32Gi}
---
apiVersion: instancetype.kubevirt.io/v1beta1
kind: VirtualMachineClusterPreference
metadata: {name: server}
spec:
  cpu: {preferredCPUTopology: preferCores}
  firmware: {preferredEfi: {secureBoot: false}}
---
# Off, with an instance type and a preference.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: typed-off, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Halted
  instancetype: {kind: VirtualMachineClusterInstancetype, name: cp.large}
  preference: {kind: VirtualMachineClusterPreference, name: server}
  template:
    spec:
      domain:
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: default, masquerade: {}}]
      networks: [{name: default, pod: {}}]
      volumes: [{name: root, containerDisk: {image: registry.example.test/os}}]
---
# Running, with an instance type.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: typed-on, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Always
  instancetype: {kind: VirtualMachineClusterInstancetype, name: cp.large}
  template:
    spec:
      domain:
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: default, masquerade: {}}]
      networks: [{name: default, pod: {}}]
      volumes: [{name: root, containerDisk: {image: registry.example.test/os}}]
---
# Never started, no NIC, no disk, BIOS, sized only by requests, uses spec.running.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: bare, namespace: cp2, labels: {exposed: "yes"}}
spec:
  running: false
  template:
    spec:
      terminationGracePeriodSeconds: 1
      domain:
        resources: {requests: {memory: 512Mi, cpu: "2"}}
        devices: {autoattachPodInterface: false}
---
# Three NICs with MACs in capitals, several disks, CD-ROMs, a LUN; a name with dots; UUID and serial set.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: rich.node.example, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Manual
  template:
    spec:
      domain:
        cpu: {sockets: 2, cores: 4, threads: 2}
        memory: {guest: 8Gi}
        firmware: {uuid: 5D307CA9-B3EF-428C-8861-06E72D69F223, serial: SN-0001, bootloader: {bios: {}}}
        chassis: {asset: RACK-7, sku: SKU-9}
        devices:
          disks:
            - {name: installer, cdrom: {bus: sata}, bootOrder: 3}
            - {name: root, disk: {bus: virtio}, bootOrder: 1, serial: ROOT-1}
            - {name: data, disk: {bus: scsi}}
            - {name: seed, disk: {bus: usb}}
            - {name: lun, lun: {bus: scsi}}
            - {name: unsized, disk: {bus: sata}}
          interfaces:
            - {name: bridge0, bridge: {}, macAddress: "02:00:00:AA:BB:01", bootOrder: 2}
            - {name: fast0, sriov: {}, macAddress: "02:00:00:AA:BB:02"}
            - {name: default, masquerade: {}, macAddress: "02:00:00:AA:BB:03"}
      networks:
        - {name: bridge0, multus: {networkName: lan}}
        - {name: fast0, multus: {networkName: fast}}
        - {name: default, pod: {}}
      volumes:
        - {name: installer, containerDisk: {image: registry.example.test/iso}}
        - {name: root, persistentVolumeClaim: {claimName: rich-root}}
        - {name: data, emptyDisk: {capacity: 10Gi}}
        - {name: seed, cloudInitNoCloud: {userData: "#cloud-config"}}
        - {name: lun, persistentVolumeClaim: {claimName: rich-lun}}
        - {name: unsized, containerDisk: {image: registry.example.test/data}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: rich-root, namespace: cp2}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: rich-lun, namespace: cp2}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
# Unschedulable.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: homeless, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Always
  template:
    spec:
      nodeSelector: {kubernetes.io/hostname: nowhere}
      domain: {memory: {guest: 1Gi}, devices: {interfaces: [{name: default, masquerade: {}}]}}
      networks: [{name: default, pod: {}}]
---
# Crash-loops when started.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: crashing, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Halted
  template:
    metadata: {annotations: {guest.kubevirt-redfish.io/start-fail: "true"}}
    spec:
      domain: {memory: {guest: 1Gi}, devices: {interfaces: [{name: default, masquerade: {}}]}}
      networks: [{name: default, pod: {}}]
---
# Ignores the power button, with a one-hour grace period.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: stubborn, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Always
  template:
    metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: "true"}}
    spec:
      terminationGracePeriodSeconds: 3600
      domain: {memory: {guest: 1Gi}, devices: {interfaces: [{name: default, masquerade: {}}]}}
      networks: [{name: default, pod: {}}]
---
# Runs once.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: once, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Once
  template:
    spec:
      domain: {memory: {guest: 1Gi}, devices: {interfaces: [{name: default, masquerade: {}}]}}
      networks: [{name: default, pod: {}}]
---
# Not exposed: it lacks the label.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: private, namespace: cp2}
spec:
  runStrategy: Halted
  template:
    spec:
      domain: {memory: {guest: 1Gi}, devices: {}}
---
# The same name as in cp1.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: node-0, namespace: cp2, labels: {exposed: "yes"}}
spec:
  runStrategy: Halted
  template:
    spec:
      architecture: arm64
      domain: {memory: {guest: 1Gi}, devices: {interfaces: [{name: default, masquerade: {}}]}}
      networks: [{name: default, pod: {}}]
