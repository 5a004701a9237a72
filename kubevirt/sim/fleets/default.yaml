# The VMs of a small control plane. node-0 is running, the others are off.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: node-0
  namespace: cp1
  labels: {app.kubernetes.io/part-of: cp1, cluster.example.com/role: control-plane}
spec:
  runStrategy: Always
  dataVolumeTemplates:
    - metadata: {name: node-0-root}
      spec:
        source: {http: {url: "http://images.example.com/base.qcow2"}}
        storage:
          storageClassName: standard
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 120Gi}}
  template:
    metadata:
      annotations: {guest.kubevirt-redfish.io/shutdown-delay: 5s}   # long enough to observe the shutdown
      labels: {cluster.example.com/name: cp1}
    spec:
      evictionStrategy: None
      terminationGracePeriodSeconds: 300
      domain:
        cpu: {sockets: 1, cores: 8, threads: 1}
        memory: {guest: 16Gi}
        features: {acpi: {}, smm: {enabled: true}}
        firmware:
          bootloader: {efi: {secureBoot: true}}
          serial: CP1-NODE-0
        devices:
          disks:
            - {name: root, bootOrder: 1, disk: {bus: virtio}}
          interfaces:
            - {name: machine, bridge: {}, macAddress: "02:00:00:c1:00:00", model: virtio}
          rng: {}
      networks:
        - {name: machine, multus: {networkName: cp1/machine}}
      volumes:
        - {name: root, dataVolume: {name: node-0-root}}
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: node-1
  namespace: cp1
  labels: {app.kubernetes.io/part-of: cp1, cluster.example.com/role: control-plane}
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: node-1-root}
      spec:
        source: {http: {url: "http://images.example.com/base.qcow2"}}
        storage:
          storageClassName: standard
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 120Gi}}
  template:
    metadata:
      labels: {cluster.example.com/name: cp1}
    spec:
      evictionStrategy: None
      terminationGracePeriodSeconds: 300
      domain:
        cpu: {sockets: 1, cores: 8, threads: 1}
        memory: {guest: 16Gi}
        features: {acpi: {}, smm: {enabled: true}}
        firmware:
          bootloader: {efi: {secureBoot: true}}
          serial: CP1-NODE-1
        devices:
          disks:
            - {name: root, bootOrder: 1, disk: {bus: virtio}}
          interfaces:
            - {name: machine, bridge: {}, macAddress: "02:00:00:c1:00:01", model: virtio}
          rng: {}
      networks:
        - {name: machine, multus: {networkName: cp1/machine}}
      volumes:
        - {name: root, dataVolume: {name: node-1-root}}
---
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: node-2
  namespace: cp1
  labels: {app.kubernetes.io/part-of: cp1, cluster.example.com/role: control-plane}
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: node-2-root}
      spec:
        source: {http: {url: "http://images.example.com/base.qcow2"}}
        storage:
          storageClassName: standard
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 120Gi}}
  template:
    metadata:
      labels: {cluster.example.com/name: cp1}
    spec:
      evictionStrategy: None
      terminationGracePeriodSeconds: 300
      domain:
        cpu: {sockets: 1, cores: 8, threads: 1}
        memory: {guest: 16Gi}
        features: {acpi: {}, smm: {enabled: true}}
        firmware:
          bootloader: {efi: {secureBoot: true}}
          serial: CP1-NODE-2
        devices:
          disks:
            - {name: root, bootOrder: 1, disk: {bus: virtio}}
          interfaces:
            - {name: machine, bridge: {}, macAddress: "02:00:00:c1:00:02", model: virtio}
          rng: {}
      networks:
        - {name: machine, multus: {networkName: cp1/machine}}
      volumes:
        - {name: root, dataVolume: {name: node-2-root}}
