- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: 0992b0f2-dc12-4921-b5f6-5eb0b107a898
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: host-0
      kubevirt.io/schedulable: 'true'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: f1c873d2-8dc9-43a0-a047-84740c54b1dd
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: host-1
      kubevirt.io/schedulable: 'true'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: 1d8ea4af-e97b-4ca8-8a4f-b17d057681c4
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: host-2
      kubevirt.io/schedulable: 'true'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: 1e8963a2-bd9c-4786-ab4b-d2b6f2476c53
    labels:
      spare: 'true'
    annotations:
      kubevirt-redfish.io/cordoned-by: firmware-update
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: f9a8a139-79e3-471e-b9a9-c27c28c7d1c2
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      redfish-enabled: 'true'
      vcp-cluster: prod
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.etcd":"os","guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rd393ad951a23"}},"spec":{"domain":{"resources":{},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:10"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}},{"name":"etcd","dataVolume":{"name":"prod-0-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true, blockOwnerDeletion: true}
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {guest.kubevirt-redfish.io/content.etcd: os, guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rd393ad951a23}}, spec: {domain: {resources: {}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:10'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-0-root}}, {name: etcd, dataVolume: {name: prod-0-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: 4d9d6da1-3d0a-43b5-bf6b-0884bea4f37e
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      redfish-enabled: 'true'
      vcp-cluster: prod
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.etcd":"os","guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rdb51a9b726c7"}},"spec":{"domain":{"resources":{},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:11"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}},{"name":"etcd","dataVolume":{"name":"prod-1-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true, blockOwnerDeletion: true}
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {guest.kubevirt-redfish.io/content.etcd: os, guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rdb51a9b726c7}}, spec: {domain: {resources: {}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:11'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-1-root}}, {name: etcd, dataVolume: {name: prod-1-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: b5af5e01-8735-40e4-980b-a203fa805e7f
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      redfish-enabled: 'true'
      vcp-cluster: prod
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.etcd":"os","guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r9f19cd476ec2"}},"spec":{"domain":{"resources":{},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:12"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}},{"name":"etcd","dataVolume":{"name":"prod-2-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true, blockOwnerDeletion: true}
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {guest.kubevirt-redfish.io/content.etcd: os, guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r9f19cd476ec2}}, spec: {domain: {resources: {}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:12'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-2-root}}, {name: etcd, dataVolume: {name: prod-2-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: bios
    namespace: vms
    uid: e40a84c4-1534-4e6a-aee2-7cfd1d057805
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","persistent":true}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {bootloader: {bios: {}}, uuid: 45fa0439-8ed8-4f0b-9158-d952219f8033}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: boot-next
    namespace: vms
    uid: fe1e054b-1dfb-4fe3-97b7-f93a7fdf0353
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"UefiBootNext","next":{"name":"net","kind":"Pxe"},"since":27,"generation":1,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":"Reboot"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, firmware: {uuid: 18b7d6cb-b132-4a37-bb1b-eee920b2cbab}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: continuous
    namespace: vms
    uid: fd4159c6-9c6f-452b-9aaf-554d692dc84b
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, firmware: {uuid: 7319481a-0bdf-49eb-a8cb-77b974a3612e}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: failed
    namespace: vms
    uid: a1a36045-3dca-4f32-8191-10fcf906cb7f
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"a1a36045-3dca-4f32-8191-10fcf906cb7f","id":"33577248590d","insert":1,"state":"failed","image":"http://127.0.0.1:18001/gone.iso","since":"2026-12-25T13:00:50.957431382Z","ended":"2026-12-25T13:00:52.965207743Z","message":"The source has no such image: it answers 404."}'
      kubevirt-redfish.io/media-usb: '{"v":1,"vm":"a1a36045-3dca-4f32-8191-10fcf906cb7f","id":"e1bb4eb2ca3d","insert":1,"state":"empty","since":"2026-12-25T13:00:50.9960649Z","ended":"2026-12-25T13:00:51.010891495Z","ejected":"2026-12-25T13:00:51.010891495Z","cancelled":true}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"a1a36045-3dca-4f32-8191-10fcf906cb7f","id":"ddd5d2e5db2f","reset":"On","state":"done","since":"2026-12-25T13:00:50Z","ended":"2026-12-25T13:00:52Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 7a1be771-4d32-4f53-9ecb-1a88b677d977}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: importer
    namespace: vms
    uid: 93db8057-f80b-4435-a308-4ae2471dfd62
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"93db8057-f80b-4435-a308-4ae2471dfd62","id":"1a72f7149819","insert":1,"state":"ready","image":"https://127.0.0.1:18002/a.iso","unverified":true,"verify":false,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-25T13:00:50.127456172Z","ended":"2026-12-25T13:00:50.475276701Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 1714fa35-426d-44f6-8d88-674ee1002521}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-o6xpej6jlwqjztdmmsgul4by}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: manual
    namespace: vms
    uid: 57fde209-307b-4e0e-a49e-5331171884de
    annotations:
      kubevirt-redfish.io/bmc-credentials: manual-bmc
      kubevirt-redfish.io/run-strategy: Manual
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 1550a4c6-4689-4ba9-ab8d-152784278ed1}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: media
    namespace: vms
    uid: 61e74e79-2d45-4b82-a858-02745a8d95e1
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","rank":1}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"61e74e79-2d45-4b82-a858-02745a8d95e1","id":"82d33c2112c4","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","user":"reader","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-25T13:00:49.969697463Z","ended":"2026-12-25T13:00:50.277563622Z"}'
      kubevirt-redfish.io/media-usb: '{"v":1,"vm":"61e74e79-2d45-4b82-a858-02745a8d95e1","id":"4251d6492168","insert":1,"state":"ready","image":"http://127.0.0.1:18001/b.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-25T13:00:50.009977865Z","ended":"2026-12-25T13:00:50.325816653Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 4, cdrom: {bus: sata}, name: kubevirt-redfish-cd}, {disk: {bus: usb, readonly: true}, name: kubevirt-redfish-usb}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: c3b60209-e2ce-43be-b7f8-5774a197da56}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-646a6oiyaakxvkmktwqenlsa}, name: kubevirt-redfish-cd}, {dataVolume: {name: kubevirt-redfish-dtno562pb2rtym4y6ojrpvy3}, name: kubevirt-redfish-usb}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: once
    namespace: vms
    uid: 124709f9-1cf7-4507-a2c1-faa80a9a8386
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":112,"generation":2,"disks":{"root":{"is":2}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"124709f9-1cf7-4507-a2c1-faa80a9a8386","id":"6f80f6b03369","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-25T13:00:49.928715598Z","ended":"2026-12-25T13:00:50.247873172Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}}]}, firmware: {uuid: fa13b637-b04e-4b5a-afb5-07c251366cc3}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-npzyjp5h64czusrcwm5b44bn}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: 61e8dd0b-806c-4c1f-bccb-a231e2fbbeac
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"61e8dd0b-806c-4c1f-bccb-a231e2fbbeac","id":"f64a79d4b2b2","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","since":"2026-12-25T13:00:51.036779965Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"61e8dd0b-806c-4c1f-bccb-a231e2fbbeac","id":"f81ceca9755b","reset":"On","state":"waiting","since":"2026-12-25T13:00:51Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 2747aec6-0ca7-451a-ba11-5619a4206040}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: shared-a
    namespace: vms
    uid: b3302c04-8a2b-4cc3-9fa4-0f72b98b93ea
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":2,"vm":"b3302c04-8a2b-4cc3-9fa4-0f72b98b93ea","id":"9e876b732e39","insert":1,"state":"ready","image":"http://127.0.0.1:18000/shared.iso","size":19,"source":"ca655221d89ac227","shared":1,"hot":true,"since":"2026-12-25T13:00:50.044753037Z","ended":"2026-12-25T13:00:50.361516547Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 3b04671f-e4a2-4500-93fd-62cc75be1253}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: shared-b
    namespace: vms
    uid: 37970603-40c8-4059-9209-51ca9efcef71
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":2,"vm":"37970603-40c8-4059-9209-51ca9efcef71","id":"473a086c6546","insert":1,"state":"ready","image":"http://127.0.0.1:18000/shared.iso","size":19,"source":"ca655221d89ac227","shared":1,"hot":true,"since":"2026-12-25T13:00:50.073015533Z","ended":"2026-12-25T13:00:50.361792864Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 6371f2c9-cdfd-4b08-ab7d-ee6f4b0a7480}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: stopped
    namespace: vms
    uid: 2b20539c-6d8d-4656-873f-f313e0549026
    annotations:
      kubevirt-redfish.io/stopped-run-strategy: Once
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 8e13e131-bc0f-431e-82f6-e123a177621b}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: 08623aab-2364-441c-9d51-2af32a7c32fc
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/member: prod-0
      vcp-cluster: prod
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: ef178208-00c0-4f3a-9aa7-485a3f557ab3
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/member: prod-0
      vcp-cluster: prod
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: e2019ead-66e4-49b1-bf39-86f5343e7a7e
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/member: prod-1
      vcp-cluster: prod
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: b153514f-55a9-45d8-b700-e01537b158fe
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/member: prod-1
      vcp-cluster: prod
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: d5f6dfe0-fb6f-4aa7-a20d-aded3c1649ab
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/member: prod-2
      vcp-cluster: prod
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: f82ecfcd-e825-4f77-9eda-643b1fa4e903
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/member: prod-2
      vcp-cluster: prod
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-646a6oiyaakxvkmktwqenlsa
    namespace: vms
    uid: fef950a1-df3f-462f-92ae-6330df66021a
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences:
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: media, uid: 61e74e79-2d45-4b82-a858-02745a8d95e1}
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso', secretRef: kubevirt-redfish-646a6oiyaakxvkmktwqenlsa}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 64Mi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-dtno562pb2rtym4y6ojrpvy3
    namespace: vms
    uid: 638b2da3-7b6c-44bd-b6c6-e7d5cd1a259f
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: USBStick/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences:
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: media, uid: 61e74e79-2d45-4b82-a858-02745a8d95e1}
  spec: {source: {http: {url: 'http://127.0.0.1:18001/b.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 64Mi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-npzyjp5h64czusrcwm5b44bn
    namespace: vms
    uid: 987da3a5-78a2-452a-b74a-386c4e724557
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences:
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: 124709f9-1cf7-4507-a2c1-faa80a9a8386}
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 64Mi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
    namespace: vms
    uid: d2c6561c-8a75-417d-b912-944531f0c303
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/shared: '{"v":1,"storage":"uxh5tbk64g65aoxk","users":[{"vm":"b3302c04-8a2b-4cc3-9fa4-0f72b98b93ea","device":"Cd","insert":1,"id":"9e876b732e39","since":"2026-12-25T13:00:50.044753037Z"},{"vm":"37970603-40c8-4059-9209-51ca9efcef71","device":"Cd","insert":1,"id":"473a086c6546","since":"2026-12-25T13:00:50.073015533Z"}]}'
      kubevirt-redfish.io/source: ca655221d89ac227
    ownerReferences:
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: shared-a, uid: b3302c04-8a2b-4cc3-9fa4-0f72b98b93ea}
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: shared-b, uid: 37970603-40c8-4059-9209-51ca9efcef71}
  spec: {source: {http: {url: 'http://127.0.0.1:18000/shared.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 64Mi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-uyqwf3gcyrxm2gnqh73w4ihf
    namespace: vms
    uid: 65c72418-5e45-4cd7-863c-2d39af1463ea
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences:
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending, uid: 61e8dd0b-806c-4c1f-bccb-a231e2fbbeac}
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 10Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-o6xpej6jlwqjztdmmsgul4by
    namespace: vms
    uid: 6b8b02f8-d7ba-4bce-a3aa-b89d523dd443
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences:
    - {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: importer, uid: 93db8057-f80b-4435-a308-4ae2471dfd62}
  spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: '73819750'}}, volumeName: pvc-6b8b02f8-d7ba-4bce-a3aa-b89d523dd443, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteMany], capacity: {storage: '73819750'}}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-accounts
    namespace: bmc
    uid: 7d7bbf36-7274-4ce7-8db1-7496a679fead
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
  type: Opaque
  stringData:
    disabled: '{"v":1,"hash":"$2a$10$cVpqPWVEu4hKAm2M3IJ2vO4Vbav618kONh4s74zqaxYuma5C.D2Zm","role":"ReadOnly","chassis":["*"],"disabled":true}'
    expired: '{"v":1,"hash":"$2a$10$nfjDB8dRx0E3LfhHPzOxuexc5/.NvHqhNcGJcB0jS93.mVe.iskRG","role":"Administrator","chassis":["*"],"mustChangePassword":true}'
    operator: '{"v":1,"hash":"$2a$10$LqGA1DKV5bdfx3KFbvr7.eDjmWEIZh4wUf0U8NATwr6QE255oXGnG","role":"Operator","chassis":["vms"]}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: 23045389-640f-4fd2-80ff-25c0740454be
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
  type: Opaque
  stringData:
    4d9d6da1-3d0a-43b5-bf6b-0884bea4f37e: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-jqzv3","hash":"$2a$10$DmLOZ9I4GpPu.NfAqlz4f.4F65CTYKhenWaxJlAuyyLWHJzccCCsO","source":"2q1RF+uH"}'
    b5af5e01-8735-40e4-980b-a203fa805e7f: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-ejos7","hash":"$2a$10$aNuBFdC8t0kp.ERb.wa7ee3Z4fasH4D5MoSMSqXIl3sX6OxW0rXIy","source":"RbyzBOs9"}'
    f9a8a139-79e3-471e-b9a9-c27c28c7d1c2: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-hb3yf","hash":"$2a$10$VKWy7xf9/TtUafUFbWpCRuGVB6rhYOuMejjHSsq6MIPM5Y5u2QQJq","source":"xDBjX2Oz"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: 9269e84d-f5cf-4571-93c0-d40858e2dc8b
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
  type: Opaque
  stringData:
    290b9ee20393d0cd: '{"v":1,"user":"operator","owner":"operator","token":"TtK5i2RTNNDTkF4k9F7+yfJCVJoRFSvFq9XR6C6sJ7Q=","proof":"S7VNSkzw5MTY/T0fu9yVIxLWTOeb4uoFu49iC09/tfU=","created":1798203658,"used":1798203658,"from":"127.0.0.1"}'
    2ac00f7d1b3d998f: '{"v":1,"user":"root@vms.manual","owner":"root@vms.manual#b1bfb0f7a2c05837de5cb219","token":"adDzd26312D7Zm/azc2UxrgQaij1MfOAXM5KsvX8m8E=","proof":"LDJbL7pypra+0a2DOo60TGM4zSuncxxvQvHqeM78fTY=","created":1798203658,"used":1798203658,"from":"127.0.0.1"}'
    7ec17abbc116258c: '{"v":1,"user":"admin","owner":"admin","token":"7EV1k7O5hCmu9JxzwIawzkdHysgbCt2qNTx/aGWpT8A=","proof":"M2tEdA75INiTFOXQlza3uCGGS/e4A8M243A32HxsX2c=","created":1798203657,"used":1798203657,"from":"127.0.0.1"}'
    timeout: 2h0m0s
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: 71f3e627-951c-446a-88eb-e93958bbc54d
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
  type: Opaque
  stringData:
    0b0ebfc705eb67b6: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"verify":true,"retry":"RetryForever","filter":{"types":["Alert","Other","StatusChange"],"registries":["ResourceEvent"],"resources":["ComputerSystem"],"messages":["ResourceEvent.ResourcePoweredOn"],"severities":["OK"],"origins":["/redfish/v1/Systems/vms.pending"]},"created":"2026-12-25T13:00:58.827566231Z"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 5c943f30-fd29-4626-9199-7582a3c1fe7a
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
  type: kubernetes.io/tls
  stringData:
    pending.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg/uZbdSqGGnOl8lz5\nW3Cuy2qEIMxS1g3H5cY19XUXh+ShRANCAAQTh74zUEr1veR1Acl3lUm4m07YYjUv\n+dr/TsMCpr9fh94WxdDqjFjQILuzwzdMrKuUi2el/j4JaoJurdNA2ul7\n-----END PRIVATE KEY-----\n"
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIIBUjCB+qADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMTB3Rlc3QgQ0Ew\nIBcNNzAwMTAxMDAwMDAwWhgPMjIwMDAxMDEwMDAwMDBaMBwxGjAYBgNVBAMTEWZp\ncnN0LmV4YW1wbGUuY29tMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEHUV465Hv\nlR69OYuUs+T5loo6Ees4UCMbSrge9Rqbh6d1DNVkhH/YxUbRqxoZMst6jynU1lBO\nkkV+5vu9YtK936M1MDMwEwYDVR0lBAwwCgYIKwYBBQUHAwEwHAYDVR0RBBUwE4IR\nZmlyc3QuZXhhbXBsZS5jb20wCgYIKoZIzj0EAwIDRwAwRAIgATzBvUZY+q5Gj12L\nhcS6XXZnM5FeHbRQFVuaqNk9LOACICR1z+Y7tzK6uNSIrGsm/8mxd/1pfOlprcdT\nHzZuWUAu\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgH0MC/Dk2xmijTUea\nWA5JyaY0YK9H5jIfAOpnHhqVyOKhRANCAAQdRXjrke+VHr05i5Sz5PmWijoR6zhQ\nIxtKuB71GpuHp3UM1WSEf9jFRtGrGhkyy3qPKdTWUE6SRX7m+71i0r3f\n-----END PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: e73ecef8-4a94-4f4e-9f85-d714854023e4
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/bmc-credentials: 'true'
      vcp-cluster: prod
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true, blockOwnerDeletion: true}
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: IYKRV32HK7YMV6AFY3AH373FBP
    username: prod-0-hb3yf
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: a665cf5e-4d7d-494b-a73c-865269e2f767
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/bmc-credentials: 'true'
      vcp-cluster: prod
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true, blockOwnerDeletion: true}
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: PCDUJANMDDPQ4D3IJ4HQZVTXEU
    username: prod-1-jqzv3
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: 8f67239e-772b-46b3-a4cb-fd1fc8d51a40
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      kubevirt-redfish.io/bmc-credentials: 'true'
      vcp-cluster: prod
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true, blockOwnerDeletion: true}
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: IPZCPXD77DBOXUXBSEKTXZYKS7
    username: prod-2-ejos7
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-646a6oiyaakxvkmktwqenlsa
    namespace: vms
    uid: babbf85a-650b-40ce-80c4-7236963530d9
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
    ownerReferences:
    - {apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-646a6oiyaakxvkmktwqenlsa, uid: fef950a1-df3f-462f-92ae-6330df66021a}
  type: Opaque
  stringData:
    accessKeyId: reader
    secretKey: image-password
- apiVersion: v1
  kind: Secret
  metadata:
    name: manual-bmc
    namespace: vms
    uid: e58a6c3e-60f9-4a55-a23a-2da213e917b6
    labels:
      kubevirt-redfish.io/bmc-credentials: 'true'
  type: kubevirt-redfish.io/bmc-credentials
  stringData:
    password: vm-password
    username: root
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: 85e91515-d25c-4ec8-bf4c-edeccc61ae19
    labels:
      app.kubernetes.io/managed-by: kubevirt-redfish
      vcp-cluster: prod
    ownerReferences:
    - {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16, controller: true}
  spec: {minAvailable: 2, unhealthyPodEvictionPolicy: IfHealthyBudget, selector: {matchLabels: {vcp-cluster: prod, kubevirt.io: virt-launcher}}}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: 77d31386-fcf7-4ed0-acb0-dcf50dc16f16
    resourceVersion: '286'
    generation: 1
    creationTimestamp: '2026-12-25T13:00:49Z'
    finalizers:
    - kubevirt-redfish.io/cleanup
  spec: {cpu: 12, memory: 32Gi, firmware: UEFISecureBoot, rootDisk: {size: 200Gi, storageClassName: standard, volumeMode: Block}, dataDisks: [{name: etcd, size: 40Gi, storageClassName: standard, volumeMode: Block}], acceptedRules: [pinned-disk], networks: [{name: machines, networkAttachmentDefinition: machines, macAddresses: ['02:00:5e:00:53:10', '02:00:5e:00:53:11', '02:00:5e:00:53:12']}], health: {stabilization: 1s, installTimeout: 1h, startTimeout: 10m}, bmc: {url: 'https://bmc.apps.hosting.example.com', resetProtection: Refuse, labels: {redfish-enabled: 'true'}}, template: {spec: {domain: {devices: {disks: [{name: etcd, dedicatedIOThread: true}]}}}, metadata: {annotations: {guest.kubevirt-redfish.io/content.etcd: os, guest.kubevirt-redfish.io/content.root: os}}}, architecture: amd64, deletionPolicy: Retain, placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 3, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 3, disruptionsAllowed: 1, members: [{name: prod-0, phase: Healthy, host: host-0, instance: b8745283-73ff-4bb1-9dae-a2c566f7049a, readySince: '2026-12-25T13:00:57Z', guestAgent: true, installed: true, macAddress: '02:00:5e:00:53:10', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-0', bmcSecretName: prod-0-bmc}, {name: prod-1, phase: Healthy, host: host-1, instance: 265a3e5f-86f1-482c-a418-6e947ea2da9a, readySince: '2026-12-25T13:00:57Z', guestAgent: true, installed: true, macAddress: '02:00:5e:00:53:11', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-1', bmcSecretName: prod-1-bmc}, {name: prod-2, phase: Healthy, host: host-1, instance: 0150096f-dbd4-4071-9134-3b85aed46c8d, readySince: '2026-12-25T13:00:57Z', guestAgent: true, installed: true, macAddress: '02:00:5e:00:53:12', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-2', bmcSecretName: prod-2-bmc}], conditions: [{type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:49Z', reason: Failed, message: "hosts (Failed): 0 of 3 members find a domain of kubernetes.io/hostname. With its launcher a member requests 1205m CPU and 32.38Gi of memory: host-0 lacks cpu (0 free, 1205m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 1205m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 1205m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed). Fix: add a host or make room on one, or change spec.cpu, spec.memory or spec.placement.\nstorage (Failed): Disk root: StorageProfile standard has no access mode for it, so that CDI makes no claim. Fix: set the disk's accessMode and volumeMode, or claimPropertySets of the StorageProfile.\nstorage (Failed): Disk etcd: StorageProfile standard has no access mode for it, so that CDI makes no claim. Fix: set the disk's accessMode and volumeMode, or claimPropertySets of the StorageProfile.\nnetwork (Failed): The NetworkAttachmentDefinition of network machines does not exist. Fix: create it, which needs Multus, or correct spec.networks."}, {type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:50Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:49Z', reason: SharedHost, message: more than one member is on host-1}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:58Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:58Z', reason: Healthy, message: 3 of 3 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:49Z', reason: AsExpected, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:50Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-25T13:00:57Z', reason: Findings, message: 'ControlPlane prod: shared-host: prod-1 and prod-2 are on host-1 now: with that host more than one member is lost.'}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: 6d129cd6-2262-4878-97f1-7ef562a4f323
    resourceVersion: '309'
    generation: 1
    creationTimestamp: '2026-12-25T13:01:08Z'
    finalizers:
    - kubevirt-redfish.io/cleanup
  spec: {hostSelector: {matchLabels: {spare: 'true'}}, order: FewestMembers, hold: {until: Rebooted}, timeouts: {hold: 4h, check: 2h, drain: 30m, return: 1h}, onFailure: Stop}
  status: {observedGeneration: 1, phase: Running, progress: 0/1, message: spare is drained and held until it has rebooted, hosts: [{name: spare, step: Holding, since: '2026-12-25T13:01:08.969654Z', bootID: '1'}]}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: unconnected
    uid: ed933885-cf30-4ba9-a676-5fb4ed207a88
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"kubevirt-redfish.io/revision":"r400e3c31fc79"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"bf485327-2f48-5977-bc99-29e4fc1163bc","serial":"bf485327-2f48-5977-bc99-29e4fc1163bc"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:3b:2e:5e:46:eb"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/target-health: '{"v":1,"problem":"the target''s Secret target cannot be read (NotFound)","since":"2026-12-25T13:01:14Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 0b7555ce-1973-4efd-979f-7edc343e88d7}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/revision: r400e3c31fc79}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:3b:2e:5e:46:eb', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: bf485327-2f48-5977-bc99-29e4fc1163bc, uuid: bf485327-2f48-5977-bc99-29e4fc1163bc}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: unconnected
    uid: ee5c79ae-cb10-4979-b050-2edb0ca53a7d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: unconnected
    uid: cb09a1be-ae08-407e-bc90-f649d65c9bb9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 0b7555ce-1973-4efd-979f-7edc343e88d7}]
  stringData:
    password: 5W5MLGHKSJUFZYR6TRJ4S5RXXX
    username: solo-0-ny2ql
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: unconnected
    uid: 07c8f959-ce24-416e-a422-820ba1806ca8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 0b7555ce-1973-4efd-979f-7edc343e88d7}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: unconnected
    uid: 0b7555ce-1973-4efd-979f-7edc343e88d7
    generation: 1
    creationTimestamp: '2026-12-25T13:01:13Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn, url: 'https://bmc.apps.hosting.example.com'}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 1h, stabilization: 1m, startTimeout: 10m, target: {interval: 10s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-25T13:01:15Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: solo-0 does not run, observedGeneration: 1, reason: NotRunning, status: 'False', type: Placed}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: member solo-0 of solo is off, observedGeneration: 1, reason: AwaitingInstaller, status: 'True', type: Installing}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: 0 of 1 members are healthy, observedGeneration: 1, reason: NotInstalled, status: 'False', type: Available}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: '', observedGeneration: 1, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2026-12-25T13:01:14Z', message: "hosts (Failed): 0 of 1 members find a domain of kubernetes.io/hostname. With its launcher a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed). Fix: add a host or make room on one, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members are only on the pod network, behind masquerade: all guests have the same address, and no segment for VIPs. Fix: add a network with a networkAttachmentDefinition to spec.networks, as the first.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 0, members: [{bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/unconnected.solo-0', bmcSecretName: solo-0-bmc, macAddress: '02:3b:2e:5e:46:eb', name: solo-0, phase: 'Off'}], observedGeneration: 1}
