# The VMs of the guides. Both are off. vm-1 has an operating system, and the disk of vm-2 is blank.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: vm-1, namespace: cp1}
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: vm-1-root}
      spec:
        source: {http: {url: "http://images.example.com/base.qcow2"}}
        storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
  template:
    spec:
      domain:
        memory: {guest: 4Gi}
        features: {smm: {}}
        firmware: {bootloader: {efi: {persistent: true}}}
        devices:
          disks: [{name: root, bootOrder: 1, disk: {bus: virtio}}]
          interfaces: [{name: pod, masquerade: {}, macAddress: "02:00:00:00:00:01"}]
      networks: [{name: pod, pod: {}}]
      volumes: [{name: root, dataVolume: {name: vm-1-root}}]
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: vm-2, namespace: cp1}
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: vm-2-root}
      spec:
        source: {blank: {}}
        storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
  template:
    spec:
      domain:
        memory: {guest: 4Gi}
        features: {smm: {}}
        firmware: {bootloader: {efi: {persistent: true}}}
        devices:
          disks: [{name: root, bootOrder: 1, disk: {bus: virtio}}]
          interfaces: [{name: pod, masquerade: {}, macAddress: "02:00:00:00:00:02"}]
      networks: [{name: pod, pod: {}}]
      volumes: [{name: root, dataVolume: {name: vm-2-root}}]
