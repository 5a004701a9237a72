- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: b99747e8-7268-438d-8810-0bdb2cda1c3c
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-0, kubevirt.io/schedulable: 'true'}
    annotations:
      kubevirt-redfish.io/override: '{"controlPlanes":["cp/prod"],"user":"admin","reason":"kernel-update","until":"2026-12-26T15:51:44Z"}'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: 17e5130b-25b8-480e-a7ef-66a1b71bab13
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-1, kubevirt.io/schedulable: 'true'}
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: e248badf-0959-4f2d-a4fc-080a01010084
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-2, kubevirt.io/schedulable: 'true'}
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: 1afc3518-d915-4e54-a118-60aa2ee82a3c
    labels: {remediation.medik8s.io/exclude-from-remediation: 'true', spare: 'true'}
    annotations:
      kubevirt-redfish.io/cordoned-by: firmware-update
      kubevirt-redfish.io/remediation-excluded-by: firmware-update
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: master
    namespace: adopted
    uid: 0da01254-5a1f-4843-9605-dd0e660821f1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'false', vcp-cluster: old}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"old"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r4ab7e4cdf6ac"}},"spec":{"domain":{"resources":{},"cpu":{"cores":4},"memory":{"guest":"16Gi"},"machine":{"type":"q35"},"firmware":{"uuid":"e7363e9f-c4b9-4402-9b2d-ac5d583f4670"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}],"interfaces":[{"name":"net","bridge":{},"macAddress":"02:00:5e:00:53:27"}]}},"volumes":[{"name":"root","dataVolume":{"name":"master-os"}}],"networks":[{"name":"net","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"legacy","original":true}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: old, uid: c3265a85-2913-46fe-91cf-6f8922bed7d2, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: adopted, uid: c310b6ff-6153-4318-a13d-f1a80e46446b}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r4ab7e4cdf6ac}, labels: {vcp-cluster: old}}, spec: {domain: {resources: {}, cpu: {cores: 4}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: e7363e9f-c4b9-4402-9b2d-ac5d583f4670}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, bridge: {}, macAddress: '02:00:5e:00:53:27'}]}}, volumes: [{name: root, dataVolume: {name: master-os}}], networks: [{name: net, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: server
    namespace: adopting
    uid: 78de2847-72bd-477d-a210-7af11d78e00f
    labels: {vcp-cluster: new}
    annotations:
      kubevirt-redfish.io/adopt: acae60b6-5e23-4caa-a3dc-d67ff0af8fcd
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r244933a4dd40}, labels: {vcp-cluster: new}}, spec: {domain: {resources: {}, cpu: {cores: 4}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: cacc8005-947e-4ec5-8e3a-d8b4badd8487}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, bridge: {}, macAddress: '02:00:5e:00:53:28'}]}}, volumes: [{name: root, dataVolume: {name: server-os}}], networks: [{name: net, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: checked
    uid: ebcd69e1-0052-4a77-8cdc-f8eef598653b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/agent":"false","guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"re0573d911265"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"faac6311-d430-5e20-bf84-f83e44a44ac5","serial":"faac6311-d430-5e20-bf84-f83e44a44ac5"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:e8:e6:47:fd:cb"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"4a8e7826-563b-48d2-b62d-aec1a77b862b","secureBoot":false}'
      kubevirt-redfish.io/healthy-vmi: d0f7c548-682c-436b-8382-945c36e75da8
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"d0f7c548-682c-436b-8382-945c36e75da8","bootID":"first-boot","since":"2026-12-26T13:51:28Z","secretVersion":"170"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 0d3dba4e-9e8a-486d-83ba-acabe364ad2d, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: checked, uid: dc66b7a2-1c1b-4e04-b278-e1a38b7492a9}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {guest.kubevirt-redfish.io/agent: 'false', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: re0573d911265}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: faac6311-d430-5e20-bf84-f83e44a44ac5, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: faac6311-d430-5e20-bf84-f83e44a44ac5}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:e8:e6:47:fd:cb'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: 53266aa2-702a-4af9-be4b-90f84aed0468
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r4f244984b742"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:10"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}},{"name":"etcd","dataVolume":{"name":"prod-0-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"b2c0de55-b40b-4747-bdc9-12ae28c3538d","secureBoot":true}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r4f244984b742}}, spec: {domain: {resources: {requests: {cpu: '12'}}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:10'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-0-root}}, {name: etcd, dataVolume: {name: prod-0-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: b0c2fef3-164a-4081-84b2-2482183a0c35
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r1220bb8dc1a2"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:11"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}},{"name":"etcd","dataVolume":{"name":"prod-1-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"e4f69e25-0669-4a8a-93b9-b849950aee2e","secureBoot":true}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r1220bb8dc1a2}}, spec: {domain: {resources: {requests: {cpu: '12'}}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:11'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-1-root}}, {name: etcd, dataVolume: {name: prod-1-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: 34303d90-6fc5-4bc3-9ee0-7d49c99c0fd5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r70f9561613c4"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:12"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}},{"name":"etcd","dataVolume":{"name":"prod-2-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"55cc84f5-9fb9-4b81-aad0-9bb569778f8c","secureBoot":true}'
      kubevirt-redfish.io/replaced: '2026-12-26T13:51:33Z'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r70f9561613c4}}, spec: {domain: {resources: {requests: {cpu: '12'}}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:12'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-2-root}}, {name: etcd, dataVolume: {name: prod-2-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: replacing
    uid: 8af227e0-f806-40e5-8573-78c2a639e64e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"ra3444edeac47"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"ad14b195-01ec-5515-b831-8e820d7a3cb2","serial":"ad14b195-01ec-5515-b831-8e820d7a3cb2"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:09:1e:78:a1:2e"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"25425fa4-cb68-4344-91c6-555094d1e988","secureBoot":false}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: edge}, annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: ra3444edeac47}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: ad14b195-01ec-5515-b831-8e820d7a3cb2, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: ad14b195-01ec-5515-b831-8e820d7a3cb2}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:09:1e:78:a1:2e'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: edge-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: replacing
    uid: 23c53670-9d91-4022-9a32-041d0a8c3c3a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"recc0994b8189"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"388bd37b-596a-5efe-a0d9-5573d21f53fc","serial":"388bd37b-596a-5efe-a0d9-5573d21f53fc"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ae:d3:b2:2c:cf"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"c832668d-2066-4168-a273-423c2ab223ce","secureBoot":false}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  spec: {runStrategy: Halted, template: {metadata: {labels: {vcp-cluster: edge}, annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: recc0994b8189}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 388bd37b-596a-5efe-a0d9-5573d21f53fc, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 388bd37b-596a-5efe-a0d9-5573d21f53fc}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:ae:d3:b2:2c:cf'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: edge-1-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: replacing
    uid: 4880125b-f29f-432b-a6a1-320c5cb5a44c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r0e3ea7542635"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"ce1d3751-b353-5690-afd3-5e754e742a8f","serial":"ce1d3751-b353-5690-afd3-5e754e742a8f"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:01:f8:2a:2c:9e"}]}},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"2e3d0777-8a74-42fe-bbe7-02ed4d55013b","secureBoot":false}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: edge}, annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r0e3ea7542635}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: ce1d3751-b353-5690-afd3-5e754e742a8f, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: ce1d3751-b353-5690-afd3-5e754e742a8f}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:01:f8:2a:2c:9e'}]}}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: edge-2-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: disk-first
    namespace: vms
    uid: 68e61037-3498-4274-b748-07f29f1b5a20
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":105,"generation":2,"yields":true,"diskFirst":true,"disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":3}}}'
      kubevirt-redfish.io/boot-disk-first: 'true'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"68e61037-3498-4274-b748-07f29f1b5a20","id":"dbede45862c3","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-26T13:51:27.035504228Z","ended":"2026-12-26T13:51:27.358282772Z"}'
      kubevirt-redfish.io/run-strategy: Manual
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: b1b9f7ab-93d0-4ab8-9c64-060359f07100}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-2qdc3ov23leehrt4ouo5zkjr}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: efi
    namespace: vms
    uid: b73c179a-069c-42e0-9fbb-df270f5274ad
    annotations:
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"eeaff91c-eb5a-4079-8537-5aad92851943","secureBoot":true}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, features: {acpi: {}, smm: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, uuid: f69affb2-a8a5-474d-87ae-5091f0d16fba}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: http
    namespace: vms
    uid: 079e31f3-cd42-47fc-9445-ee50c4d50c8c
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","http":true,"uri":"http://127.0.0.1:18001/agent.iso","since":81,"generation":1,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"079e31f3-cd42-47fc-9445-ee50c4d50c8c","id":"ceaef3f419ca","insert":1,"state":"ready","image":"http://127.0.0.1:18001/agent.iso","httpBoot":true,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-26T13:51:26.58712696Z","ended":"2026-12-26T13:51:26.91923184Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: 33c928a8-85bc-430e-8d10-f5e40d467db1, bootloader: {efi: {secureBoot: false}}}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-tf5tcfhex2zm5eoghgmae6q2}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: labelled
    namespace: vms
    uid: a64c07ca-5473-4922-81e1-5e657dfb005a
    annotations:
      kubevirt-redfish.io/bmc-credentials: labelled-bmc
      kubevirt-redfish.io/indicator-led: Blinking
      kubevirt-redfish.io/stopped-run-strategy: Once
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {chassis: {asset: rack-7}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: a7548d97-7718-498f-aa84-7f7416d5f215}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: once
    namespace: vms
    uid: 2cd33083-e1c5-4826-b811-91f1a81c6b81
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":66,"generation":3,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"2cd33083-e1c5-4826-b811-91f1a81c6b81","id":"8960e30ba281","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","user":"reader","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-26T13:51:25.802699656Z","ended":"2026-12-26T13:51:26.115383526Z"}'
      kubevirt-redfish.io/media-usb: '{"v":1,"vm":"2cd33083-e1c5-4826-b811-91f1a81c6b81","id":"da8b5e5f55a6","insert":1,"state":"ready","image":"http://127.0.0.1:18001/b.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-26T13:51:25.845231513Z","ended":"2026-12-26T13:51:26.166495762Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}, {disk: {bus: usb, readonly: true}, name: kubevirt-redfish-usb}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: 8eb76b9d-a629-4dc9-9846-c516c5f69f5b}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-pculdqkkoezaczjugqqbcpjf}, name: kubevirt-redfish-cd}, {dataVolume: {name: kubevirt-redfish-gzgw6cal4hwcboq57t7g5ihk}, name: kubevirt-redfish-usb}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: f77031e2-7f8e-4445-b4f5-ca47e0acdfe9
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"f77031e2-7f8e-4445-b4f5-ca47e0acdfe9","id":"3e06978539fe","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","since":"2026-12-26T13:51:54.171227525Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"f77031e2-7f8e-4445-b4f5-ca47e0acdfe9","id":"71538376dc59","reset":"On","state":"waiting","since":"2026-12-26T13:51:54Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 81f51b64-5c8a-4bca-968d-0dd5ddf67d70}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: shared
    namespace: vms
    uid: 93b74be4-3ea1-452a-ac14-8c8d10e2dfca
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":2,"vm":"93b74be4-3ea1-452a-ac14-8c8d10e2dfca","id":"d25192dcc2bd","insert":1,"state":"ready","image":"http://127.0.0.1:18000/shared.iso","size":19,"source":"ca655221d89ac227","shared":1,"hot":true,"since":"2026-12-26T13:51:26.246518948Z","ended":"2026-12-26T13:51:26.560659215Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 3f0b8a32-c325-4e55-bb53-2ec5b9c39034}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir}, name: kubevirt-redfish-cd}]}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: master-os
    namespace: adopted
    uid: 643ec720-c754-41b1-8907-8ec757e851d0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: master, vcp-cluster: old}
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: server-os
    namespace: adopting
    uid: b9721313-545b-469f-a191-067916c87ef1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: server, vcp-cluster: new}
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: checked
    uid: 6a2d94ce-b6f8-4fb9-a10c-993c167eb025
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: 48edbabd-05c2-4917-bcf6-d05b0d2c0b26
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 57cebf0b-fbc2-4678-9bb1-f161c1527737
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: 000a62b4-49fb-4514-9220-158bb1dfee3d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: feeada25-06c0-4cb3-9ada-830f3499aec8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: c48f7d2f-18bb-4d00-8f34-5732c34ae53c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: ca5c932f-488f-435b-a98e-cf248a7455bc
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: replacing
    uid: e133ddb6-2951-4772-b16c-307f6f6baa7b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: replacing
    uid: 5ac2e658-0eaa-40e5-8833-c4c1f94d6bc3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: replacing
    uid: bb11dc72-7702-45e4-9427-48a17581b8ef
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-2qdc3ov23leehrt4ouo5zkjr
    namespace: vms
    uid: 7d08829d-3833-4b4d-a3a7-706a4ab1a40b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: disk-first, uid: 68e61037-3498-4274-b748-07f29f1b5a20}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-fk3jcyvahnzktbpxopnmhg32
    namespace: vms
    uid: 0d3d479f-41b3-4ffb-91e2-67eb368996c3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending, uid: f77031e2-7f8e-4445-b4f5-ca47e0acdfe9}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 10Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-gzgw6cal4hwcboq57t7g5ihk
    namespace: vms
    uid: 8ead76ad-cc29-4a30-bbd7-5cc72382f42e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: USBStick/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: 2cd33083-e1c5-4826-b811-91f1a81c6b81}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/b.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-pculdqkkoezaczjugqqbcpjf
    namespace: vms
    uid: 59ad058d-81bf-48c1-ab38-5379d22e39e5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: 2cd33083-e1c5-4826-b811-91f1a81c6b81}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso', secretRef: kubevirt-redfish-pculdqkkoezaczjugqqbcpjf}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
    namespace: vms
    uid: e048e67d-bcd3-4ea0-a979-86f35d6e3312
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/shared: '{"v":1,"storage":"uxh5tbk64g65aoxk","users":[{"vm":"93b74be4-3ea1-452a-ac14-8c8d10e2dfca","device":"Cd","insert":1,"id":"d25192dcc2bd","since":"2026-12-26T13:51:26.246518948Z"}]}'
      kubevirt-redfish.io/source: ca655221d89ac227
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: shared, uid: 93b74be4-3ea1-452a-ac14-8c8d10e2dfca}]
  spec: {source: {http: {url: 'http://127.0.0.1:18000/shared.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-tf5tcfhex2zm5eoghgmae6q2
    namespace: vms
    uid: 909e64ce-a4c7-414a-ade1-dd392d66cd65
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: http, uid: 079e31f3-cd42-47fc-9445-ee50c4d50c8c}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/agent.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-ebcd6
    namespace: checked
    uid: 4a8e7826-563b-48d2-b62d-aec1a77b862b
    labels: {persistent-state-for: solo-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: ebcd69e1-0052-4a77-8cdc-f8eef598653b, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-4a8e7826-563b-48d2-b62d-aec1a77b862b}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-0-53266
    namespace: cp
    uid: b2c0de55-b40b-4747-bdc9-12ae28c3538d
    labels: {persistent-state-for: prod-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-0, uid: 53266aa2-702a-4af9-be4b-90f84aed0468, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-b2c0de55-b40b-4747-bdc9-12ae28c3538d}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-1-b0c2f
    namespace: cp
    uid: e4f69e25-0669-4a8a-93b9-b849950aee2e
    labels: {persistent-state-for: prod-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-1, uid: b0c2fef3-164a-4081-84b2-2482183a0c35, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-e4f69e25-0669-4a8a-93b9-b849950aee2e}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-2-34303
    namespace: cp
    uid: 55cc84f5-9fb9-4b81-aad0-9bb569778f8c
    labels: {persistent-state-for: prod-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-2, uid: 34303d90-6fc5-4bc3-9ee0-7d49c99c0fd5, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-55cc84f5-9fb9-4b81-aad0-9bb569778f8c}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-8af22
    namespace: replacing
    uid: 25425fa4-cb68-4344-91c6-555094d1e988
    labels: {persistent-state-for: edge-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: edge-0, uid: 8af227e0-f806-40e5-8573-78c2a639e64e, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-25425fa4-cb68-4344-91c6-555094d1e988}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-23c53
    namespace: replacing
    uid: c832668d-2066-4168-a273-423c2ab223ce
    labels: {persistent-state-for: edge-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: edge-1, uid: 23c53670-9d91-4022-9a32-041d0a8c3c3a, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-c832668d-2066-4168-a273-423c2ab223ce}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-48801
    namespace: replacing
    uid: 2e3d0777-8a74-42fe-bbe7-02ed4d55013b
    labels: {persistent-state-for: edge-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: edge-2, uid: 4880125b-f29f-432b-a6a1-320c5cb5a44c, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-2e3d0777-8a74-42fe-bbe7-02ed4d55013b}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-efi-b73c1
    namespace: vms
    uid: eeaff91c-eb5a-4079-8537-5aad92851943
    labels: {persistent-state-for: efi}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: efi, uid: b73c179a-069c-42e0-9fbb-df270f5274ad, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-eeaff91c-eb5a-4079-8537-5aad92851943}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: Secret
  metadata:
    name: master-bmc
    namespace: adopted
    uid: 1f2da65d-0483-4cf2-be8a-6e5ed036d445
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: old}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: old, uid: c3265a85-2913-46fe-91cf-6f8922bed7d2, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: adopted, uid: c310b6ff-6153-4318-a13d-f1a80e46446b}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: OTNM7BOO6EB6W52TOWIXZWCAU6
    username: master-7i4a7
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-accounts
    namespace: bmc
    uid: 2c2aa056-edc0-4342-8146-b0c0f5331864
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    operator: '{"v":1,"hash":"$2a$10$oIlegqgLBfi82J6MZzaxXepKccl33cgpyxG2IYHDTdHBOcxPt0OU2","role":"Operator","chassis":["vms"]}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: 5afd2bed-01eb-46c6-a59a-7d2908249752
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    0da01254-5a1f-4843-9605-dd0e660821f1: '{"v":1,"namespace":"adopted","name":"master","username":"master-7i4a7","hash":"$2a$10$pkVNwurdhYcBuzHFoJZBUe0C.auaKcArh/uLMlgK.ITYdEL23g6Cu","source":"Nzt6JWSE","controlPlane":"old"}'
    23c53670-9d91-4022-9a32-041d0a8c3c3a: '{"v":1,"namespace":"replacing","name":"edge-1","username":"edge-1-jbt5l","hash":"$2a$10$CTmmHE7xXOmU3fyTGfzrdufcDUYGffU9t1BLzGcJ8dpDypkhFsViK","source":"DmOZF/QK"}'
    34303d90-6fc5-4bc3-9ee0-7d49c99c0fd5: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-4pixi","hash":"$2a$10$w5vpEzTnz1Y4CEK8u.k/7O6Miw/MA.Fi2tBCdSC9.ODsDdguXF1f2","source":"hpPzz6vt"}'
    4880125b-f29f-432b-a6a1-320c5cb5a44c: '{"v":1,"namespace":"replacing","name":"edge-2","username":"edge-2-6y332","hash":"$2a$10$9yrwDpUdHYNoSwegb3Th0.gR4S849ZUHlCZFnuL5QPa/pmFkhHHxe","source":"5TEqnhnT"}'
    53266aa2-702a-4af9-be4b-90f84aed0468: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-gcxav","hash":"$2a$10$DFwuiijgSkLXcgfSAoF0uuy59tkZavcfI3G/BJUU8TA74J74JFf72","source":"5kFYGB+n"}'
    8af227e0-f806-40e5-8573-78c2a639e64e: '{"v":1,"namespace":"replacing","name":"edge-0","username":"edge-0-e2xyf","hash":"$2a$10$9vJSzB9rFzp5OKaEMibCw.OfSmObvb8WDzpGQR5ZbobBtZVywjCfq","source":"HGq2RACG"}'
    b0c2fef3-164a-4081-84b2-2482183a0c35: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-e3slo","hash":"$2a$10$9h6G1THh/5FHSX8c9r5MJuwStzzqWNIpFdL1V35.iAyife3QOlGzC","source":"WE3qu+UN"}'
    ebcd69e1-0052-4a77-8cdc-f8eef598653b: '{"v":1,"namespace":"checked","name":"solo-0","username":"solo-0-mq5e4","hash":"$2a$10$JiwFe9udFM7aLXQ251FwBuKSWUFjiyc4LXPvBjzv8fbnU5aDPU/lK","source":"1oZ6ex8j"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-guard
    namespace: bmc
    uid: 5dd51f0d-2048-4740-9d92-29f5b66a8cab
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData:
    previous.crt: ''
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIIDKjCCAhKgAwIBAgIIbV7s4cQrvhkwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXMTI3LjAuMC4xLWNhQDE3OTgyOTMwODgwHhcNMjYxMjI2MTI1MTI3WhcNMjcx\nMjI2MTI1MTI3WjAfMR0wGwYDVQQDDBQxMjcuMC4wLjFAMTc5ODI5MzA4ODCCASIw\nDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBANG5EjivIBy6TFKVXAU0gkqOAvA/\n3CvxInCgDRM9TykR8O4H9/OKTXh/Gm4XSSUbmWSL3bdewwXNpw2TBv9GfHz8E8sK\njDHi28B6WS/LcqGic2L9aPgBwVjQiLtcYM3xT8UpW2ognk8gQvpwMiVvkAbZeWg6\nKqTVCtVX5tQD/BgozV6tFh74i0fE+jm9RtQawqSzvspkI+4uiy7RomFBzCvbfFPU\nWKKlWukpM12UnLmAAD/GTBGHFlGUtyn0NL1EG0wMbTnkjeKZOYzUb6Xm35Whkm2M\n4OSSUuhg7r5JZdz3FpDM4F7FzBy7SLLcOPPbDie8Ib1yqD7Xeg0tjo4kkdcCAwEA\nAaNnMGUwDgYDVR0PAQH/BAQDAgWgMBMGA1UdJQQMMAoGCCsGAQUFBwMBMAwGA1Ud\nEwEB/wQCMAAwHwYDVR0jBBgwFoAUCZNcgI3JviN+nXvmk5l1lEO3ejYwDwYDVR0R\nBAgwBocEfwAAATANBgkqhkiG9w0BAQsFAAOCAQEAlqsR+HeMMHUEl3q68Vmuq63u\nJyMOJWCm6fYFG5XVVmf9btkuDpsBfONfQDgSzJLRJpQ/wLW4ZN5huElRO6QqmpL2\nT0Vc88Ig2CGf4A1xmLNIJUrY3B89ysEHGuyGTgA18GI9Nt+BH63EqthkpiAPB8st\n+9WSMaLhhFNmOL2LZlGyCe+8WecA8bmsVBGJROBFPpmLuLyCPRiRihYzYGJ41bjR\nVzA8LZMMr0WRzmNlDIRfaiSznM5TEG+D0GSxPoWxyGUdE6hSzG6qcHIF6caC/YXM\n33k87OpJP2SC3Fj1XzjVA8SjUgbGt5oXWcSzW1+HB2oR5wCui+GWU302daf/Xw==\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDCDCCAfCgAwIBAgIIIkuL1G2eAKowDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXMTI3LjAuMC4xLWNhQDE3OTgyOTMwODgwHhcNMjYxMjI2MTI1MTI3WhcNMjcx\nMjI2MTI1MTI3WjAiMSAwHgYDVQQDDBcxMjcuMC4wLjEtY2FAMTc5ODI5MzA4ODCC\nASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBALOfEwKxkaIPI1vX4HPjU3us\nkiOhM2xmIYcxPIRXbqlyTnMttFThbYol6UyJ9rcCGdLr6XIaaLSnsbL5nSfKk+a/\n5Ctzw3JETg5m6pCQCv+GzRCm8veTEV6ckNArk72PNKcrenmdV0NUob3CXy2RyUgu\nflqwdHy8/xtCO9ApWbQt6Pglw5oVjTWydMphi+GLSPdzGXbil3mghEfIHJoCJrsh\nC8UOxRfEByV38Xo6uVFeG4VlBL0R31mPLiXKnw8xsiWERvTYWrdJ9YxODPSlVTgR\n/csesZ3/6UEhwkLFwQFSDTyfqzHUJQd6NMZ/kQWMOl+hk1Hzd6yqRYZawdG8K2MC\nAwEAAaNCMEAwDgYDVR0PAQH/BAQDAgKkMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O\nBBYEFAmTXICNyb4jfp175pOZdZRDt3o2MA0GCSqGSIb3DQEBCwUAA4IBAQAh7URQ\nLr6B1NEHwP7xTTmHEPNtrIt9/QSH2QokVJcG5ijHXoyW8vaVQ40/g01U9Fi/UfHb\nkVbts0lzuvh+UbEWM7DqAnddDhHcU4J1MsbrWHHljkPGp+20ZwrFURjWT1K+7/PN\nhtrBEWfx5bBNjSUYrqgnezS8cM3IeAIs6kg0nBlTqo3dIqAVWlfIe3sT96+pjeUX\niYjwEW1lyvjBkO3mqRMNgNwXKcZPWxCed8msK4WMP6h978MoalOvJgMc4MwqLN4M\nsgz4omSYTZZ8czSjNOf0HdyOvfubswm/AptyBn8T4zVU3xs/MngR31TWaFuIvmEa\nr/h64zUv6jS3AKD+\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN RSA PRIVATE KEY-----\nMIIEowIBAAKCAQEA0bkSOK8gHLpMUpVcBTSCSo4C8D/cK/EicKANEz1PKRHw7gf3\n84pNeH8abhdJJRuZZIvdt17DBc2nDZMG/0Z8fPwTywqMMeLbwHpZL8tyoaJzYv1o\n+AHBWNCIu1xgzfFPxSlbaiCeTyBC+nAyJW+QBtl5aDoqpNUK1Vfm1AP8GCjNXq0W\nHviLR8T6Ob1G1BrCpLO+ymQj7i6LLtGiYUHMK9t8U9RYoqVa6SkzXZScuYAAP8ZM\nEYcWUZS3KfQ0vUQbTAxtOeSN4pk5jNRvpebflaGSbYzg5JJS6GDuvkll3PcWkMzg\nXsXMHLtIstw489sOJ7whvXKoPtd6DS2OjiSR1wIDAQABAoIBAAspBZK1owhUU55r\na0+tmSddgkOFqnI+LT6ADeIRt6YwWblY/DVeDTxVyzLDk3VhkBqdJMnOxaMH7BVZ\nVxx7hEFkaqs53vcCov4NpLRZ57o5OlmwsYbNFRxkUHpj8pTS/BM6Xa56mOIODfJk\nyQ5b7vamWQMWYVGPMrniqRpsMdyZKpMjsotcZInhHQoRLpNMeUWB7Kwoksur1sfQ\nSuhepYB2+FGVXLaxMY4PtIVHoY45WN2lZyiAe67DVLRVl8tr4ePO/83tmKeL2ZeZ\nijBvv0gvl4hJoQ9ogjFYpGS+a71spv/nmmuL6YatnZA3SLnmfh8ekhqy/6q3bGTK\nUjjcXZkCgYEA31Jb1lRPVEw01ZCY69J3tB6piRVHWg4X46/LURtKsx02WK4Qssq3\nzxm5T0U7w2SR1UTzytZOM1YZil7BbIK9/UIacWIlqUC3EpX2f0FYeWFh+WYunydS\n7LqXJ2J+hboVMczXX/cOzMuiMCTCMiHJI+XL4UJskNr3lDhqQwuJw9kCgYEA8GlN\nMstvtZYbLaO7AkLai7ecTyxEd6TN1w0rClolyvuZOhGeoUBtQLLA2chl2o23XUym\nLrsoIwKZtr8QkOFS5P03tdHYBzt7qyuirhK23bZeOnSL2jxFHghKVHzyzx4edVUc\nIB+bUXywsj2pNRbC0c4zjEBdmZhHdtO4LFYdZS8CgYEAluB4pWwekHBP/b2MYz61\nmt5gYfobU69T2oMpVOmgZTSmQ/GN3I1y85uIhBLdVpw6nqDQKMjy2mIgLUjpWxtV\nqqYfYV0S3q+XQBpLCByo3pC5dZrggqw5rTA+8N/tZQGcUiH3nKE4wYoOUIJ1JROI\nZhVZ0h1jZdZaECyxNgy0jbkCgYAb9cM6sxpM3iZPConHW4sbUMFnG9jiqVIfPrLQ\nw2c90kEh1cbDLkEGk0OGkJ336x92RGHXcYDbgYPrExGUKACCDUkbZkpfnPVnFO4Y\nnKiT5I/U8JULTpMjSQeMB/QdTn1wW/OncMWZlozeTfmN6RXDXN31485+/IzjLwBu\nd513lQKBgGgDGBvesU8Lx/rdPFzbTxK0A47DO+9O5KsPetTu8v5U2hJSQXZfW9OZ\nMwOMbwGEcuVKOZv0x6lyH3CTs4JNB9XWd4R/9NIkEMfUb9we8MHLmZAmn8Gg9rP0\nPzqUa2PZMJ7nhRrnhtAOOPYOf8p03RcU7HpIk1dWUVdPxtGd4enx\n-----END RSA PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: 9c501bae-bcc0-410c-8943-a121502f2337
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    13f68f206dae7321: '{"v":1,"user":"operator","owner":"operator","token":"wgT3LXIOAL9eJhIHuETtIWZM2ST9RUDOlUJGc+i1psY=","proof":"oaUFBj9ix7JWd3R5AKEaqnVT82JJY5O3uJeJN5KqOLI=","created":1798293112,"used":1798293112,"from":"127.0.0.1"}'
    fda0ed1b5413a51c: '{"v":1,"user":"root@vms.labelled","owner":"root@vms.labelled#c836408795cb7c72f55a94aa","token":"2AaA+SJoDVjPkmQzp26heTylepO+Fi6Rssm/nrFwips=","proof":"KKTsJ+TrGtrNL2CUjjfrdK8MSChEyr6lgcLsXCrv57U=","created":1798293113,"used":1798293113,"from":"127.0.0.1"}'
    timeout: 2h0m0s
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: 136178c1-4080-40b0-986e-0865a94537ea
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    e123a7d11b4bb1e1: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"retry":"RetryForever","filter":{"messages":["ResourceEvent.ResourcePoweredOn"],"origins":["/redfish/v1/Systems/vms.pending"],"subordinates":true},"created":"2026-12-26T13:51:53.356865683Z"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 286117ac-a74d-4400-9925-a6323d295c60
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData:
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIURtOQtgKyx1OabnPRcnncEBzH00QwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNjEyMjYxMjUxMjVaFw0zNjEyMjMxMzUxMjVaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAT0F6l7o6sW+8QW9WgHm4hNnSnI1/Fy\n0e1p/iOqBmUBSV1kITGA0+aoqBidv+HHCieBxvBTadhVK9FBwmJAKMrro4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBRRGW5kRje9xbQL+6dvjC0RfJzajjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQC+OxrDBC2fGu22iJnmxW2ozn/wPMTSQOWY\nHJ4oEtV7mQIhAMpo93jVbBCb+qIzZ6jcRUv9yxj3p4zHoUAyinFFe/Br\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgYVZ2UB4YenKq7Cg7\nr4EbbSzuaXaVLW8wS8KpZIXCvxyhRANCAAT0F6l7o6sW+8QW9WgHm4hNnSnI1/Fy\n0e1p/iOqBmUBSV1kITGA0+aoqBidv+HHCieBxvBTadhVK9FBwmJAKMrr\n-----END PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: checked
    uid: e478b9b3-1285-479e-b920-726d3d043512
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 0d3dba4e-9e8a-486d-83ba-acabe364ad2d, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: checked, uid: dc66b7a2-1c1b-4e04-b278-e1a38b7492a9}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: 32AOWTVZX7NB5U3JXUO7OQ7NXI
    username: solo-0-mq5e4
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: fbcc812c-28fa-48ca-be4a-7a60f35671c1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: QLPRSCIIVISK3EAUQBWQDUSR3K
    username: prod-0-gcxav
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: 5320ed0a-9eed-42b9-bf16-23e9e9559a8e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: JYR5ATCEPLWUVJIYBD5MLPA2MK
    username: prod-1-e3slo
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: 8b6e1565-3d82-4957-8b9c-6df2270bfbdb
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: IKJY43BO47R7Z5VZO6PMVQLD7S
    username: prod-2-4pixi
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: replacing
    uid: 4acf0a4a-caff-49e5-9b59-da29ec0da571
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: FP5UHJW7ZDISDL75M2FYJDNTSE
    username: edge-0-e2xyf
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: replacing
    uid: d1826a84-e162-41e4-8933-1c3447ca1582
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: 2NGGLT4WRBYAM7PAHCOYA4JKQ4
    username: edge-1-jbt5l
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: replacing
    uid: a127f73e-e745-4187-87fc-46414fc182ab
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: EJTN3B57PQZMTENBQR74QKRXA7
    username: edge-2-6y332
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-pculdqkkoezaczjugqqbcpjf
    namespace: vms
    uid: 45ed1d5b-d3e6-4499-b7de-ade3d55cbb98
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-pculdqkkoezaczjugqqbcpjf, uid: 59ad058d-81bf-48c1-ab38-5379d22e39e5}]
  type: Opaque
  stringData:
    accessKeyId: reader
    secretKey: image-password
- apiVersion: v1
  kind: Secret
  metadata:
    name: labelled-bmc
    namespace: vms
    uid: e8d6dbd8-ae66-4ce7-8a79-6f38ac683599
    labels: {kubevirt-redfish.io/bmc-credentials: 'true'}
  type: kubevirt-redfish.io/bmc-credentials
  stringData:
    password: vm-password
    username: root
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-events
    namespace: bmc
    uid: 3463f2ff-7b7c-470d-9761-3771d36de815
  spec: {holderIdentity: '', leaseDurationSeconds: 1, acquireTime: '2026-12-26T13:52:25.256077Z', renewTime: '2026-12-26T13:52:25.256077Z', leaseTransitions: 0}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-evictions
    namespace: bmc
    uid: b6e962c7-b44e-4d54-8605-1c615e34c788
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      kubevirt-redfish.io/admissions: '{"f79f9965-0062-4aea-b03c-ef7fe6da0a16":"2026-12-26T13:51:49.049996275Z"}'
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-maintenance
    namespace: bmc
    uid: 8d16f75c-a90e-400a-908a-e1b43c4849bb
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  spec: {holderIdentity: firmware-update, acquireTime: '2026-12-26T13:51:43.866305Z'}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-target-health
    namespace: bmc
    uid: 3815e943-638f-4782-9b48-5c57c429623b
    annotations:
      kubevirt-redfish.io/stale: ''
  spec: {leaseDurationSeconds: 120, renewTime: '2026-12-26T13:51:28.927017Z'}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: old
    namespace: adopted
    uid: a33f6233-798c-4b77-8a94-e40a1c263947
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: old}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: old, uid: c3265a85-2913-46fe-91cf-6f8922bed7d2, controller: true}, {apiVersion: v1, kind: Namespace, name: adopted, uid: c310b6ff-6153-4318-a13d-f1a80e46446b}]
  spec: {minAvailable: 0, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: old}}, unhealthyPodEvictionPolicy: AlwaysAllow}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: checked
    uid: 7c50a0f6-7e89-4322-9fe0-2d8096a58424
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 0d3dba4e-9e8a-486d-83ba-acabe364ad2d, controller: true}, {apiVersion: v1, kind: Namespace, name: checked, uid: dc66b7a2-1c1b-4e04-b278-e1a38b7492a9}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: c4779eb1-7203-4b6e-9267-d940bf683f04
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcfd4912-4065-4e62-ac46-dd118b4350f3, controller: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 95f30abf-1585-433c-b6bf-dfaeba5fdb36}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: replacing
    uid: 8729d5ec-9680-46f7-aa4e-9dfab8aa7907
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 443beaab-55df-4e31-afec-108a3a4e08e5, controller: true}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 6142fa39-4edd-48fa-b9a4-7a9ea44ece2d}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: old
    namespace: adopted
    uid: c3265a85-2913-46fe-91cf-6f8922bed7d2
    generation: 3
    creationTimestamp: '2026-12-26T13:51:30Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/restart: d7376daf-03c3-4918-a00a-0b116dd8ba81
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'false'}, resetProtection: Warn}, cpu: 4, deletionPolicy: Retain, firmware: BIOS, health: {installTimeout: 1h, stabilization: 1s, startTimeout: 10m}, members: [{name: master, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{disk: {bus: virtio}, name: root}], interfaces: [{macAddress: '02:00:5e:00:53:27', name: net}]}, firmware: {uuid: e7363e9f-c4b9-4402-9b2d-ac5d583f4670}, machine: {type: q35}}, volumes: [{dataVolume: {name: master-os}, name: root}]}}, volumes: [{accessMode: ReadWriteOnce, claimName: master-os, size: 120Gi, volumeMode: Filesystem}]}], memory: 16Gi, networks: [{binding: bridge, name: net, networkAttachmentDefinition: machines}], placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {accessMode: ReadWriteOnce, size: 120Gi, volumeMode: Filesystem}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 2, healthyMembers: 1, disruptionsAllowed: 1, members: [{name: master, phase: Healthy, host: host-1, instance: d7376daf-03c3-4918-a00a-0b116dd8ba81, readySince: '2026-12-26T13:51:24Z', guestAgent: true, rootVolume: 4e73d29e-7b7d-45bb-8a53-70b0e6a35a7f, installed: true, macAddress: '02:00:5e:00:53:27', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/adopted.master', bmcSecretName: master-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:31Z', reason: Provisioned, message: ''}, {type: Placed, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: Placed, message: host-1}, {type: Installing, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:33Z', reason: Healthy, message: 1 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:33Z', reason: AsExpected, message: ''}, {type: Progressing, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:32Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: Findings, message: "VirtualMachine master: eviction-strategy: It sets no eviction strategy, so the cluster default applies.\nVirtualMachine master: readiness-probe: It has no readiness probe and its target cluster is not connected, so nothing checks the guest.\nVirtualMachine master: firmware: It sets no firmware, so it boots with KubeVirt's default, BIOS, but installers document bootMode UEFI.\nVirtualMachine master: termination-grace-period: It sets no termination grace period: a drain forces the guest off 30 s after requesting shutdown."}, {type: EtcdVerified, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:32Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 405m CPU and 16.32Gi of memory: host-0 lacks cpu (0 free, 405m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.32Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 405m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.32Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 405m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.32Gi needed), pods (0 free, 1 needed). Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Failed): The NetworkAttachmentDefinition of network net does not exist. Fix: create it (requires Multus), or correct spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 400m CPU for 4 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: new
    namespace: adopting
    uid: acae60b6-5e23-4caa-a3dc-d67ff0af8fcd
    generation: 1
    creationTimestamp: '2026-12-26T13:51:51Z'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'false'}, resetProtection: Warn}, cpu: 4, deletionPolicy: Retain, firmware: BIOS, health: {installTimeout: 1h, stabilization: 1m, startTimeout: 10m}, members: [{name: server, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{disk: {bus: virtio}, name: root}], interfaces: [{macAddress: '02:00:5e:00:53:28', name: net}]}, firmware: {uuid: cacc8005-947e-4ec5-8e3a-d8b4badd8487}, machine: {type: q35}}, volumes: [{dataVolume: {name: server-os}, name: root}]}}, volumes: [{accessMode: ReadWriteOnce, claimName: server-os, size: 120Gi, volumeMode: Filesystem}]}], memory: 16Gi, networks: [{binding: bridge, name: net, networkAttachmentDefinition: machines}], placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {accessMode: ReadWriteOnce, size: 120Gi, volumeMode: Filesystem}, terminationGracePeriodSeconds: 300}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: checked
    uid: 0d3dba4e-9e8a-486d-83ba-acabe364ad2d
    generation: 1
    creationTimestamp: '2026-12-26T13:51:28Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 1h, stabilization: 1s, startTimeout: 3s, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/agent: 'false', guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 1, disruptionsAllowed: 0, members: [{name: solo-0, phase: Healthy, host: host-1, instance: d0f7c548-682c-436b-8382-945c36e75da8, readySince: '2026-12-26T13:51:29Z', agentless: true, rootVolume: 287b781d-f347-4c95-a282-1caf5c018e87, installed: true, addresses: [10.244.225.234], macAddress: '02:e8:e6:47:fd:cb', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/checked.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:29Z', reason: Provisioned, message: ''}, {type: Placed, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:29Z', reason: Placed, message: host-1}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:32Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:32Z', reason: Healthy, message: 1 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: AsExpected, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: EtcdVerified, message: ''}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed). Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: bcfd4912-4065-4e62-ac46-dd118b4350f3
    generation: 1
    creationTimestamp: '2026-12-26T13:51:28Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {acceptedRules: [pinned-disk], architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Refuse, url: 'https://bmc.apps.hosting.example.com'}, cluster: {apiVIPs: [192.0.2.10], domain: prod.example.com, ingressVIPs: [192.0.2.11], machineNetworks: [192.0.2.0/24], staticAddresses: {gateways: [192.0.2.1], hosts: [{addresses: [192.0.2.20], name: prod-0}, {addresses: [192.0.2.21], name: prod-1}, {addresses: [192.0.2.22], name: prod-2}], nameservers: [192.0.2.2]}}, cpu: 12, dataDisks: [{name: etcd, size: 40Gi, storageClassName: standard, volumeMode: Block}], deletionPolicy: Retain, deletionProtection: true, firmware: UEFISecureBoot, health: {installTimeout: 1h, stabilization: 1s, startTimeout: 10m}, memory: 32Gi, networks: [{macAddresses: ['02:00:5e:00:53:10', '02:00:5e:00:53:11', '02:00:5e:00:53:12'], name: machines, networkAttachmentDefinition: machines}], placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 200Gi, storageClassName: standard, volumeMode: Block}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{dedicatedIOThread: true, name: etcd}]}, resources: {requests: {cpu: '12'}}}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 3, disruptionsAllowed: 1, members: [{name: prod-0, phase: Healthy, host: host-0, instance: f79f9965-0062-4aea-b03c-ef7fe6da0a16, readySince: '2026-12-26T13:51:29Z', guestAgent: true, rootVolume: 4bdf8531-e68f-432c-bbae-e7117ba436f9, installed: true, macAddress: '02:00:5e:00:53:10', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-0', bmcSecretName: prod-0-bmc}, {name: prod-1, phase: Healthy, host: host-1, instance: 876072ca-aa57-4b41-8735-7f0604d5e9fe, readySince: '2026-12-26T13:51:30Z', guestAgent: true, rootVolume: b24040ec-1c83-4deb-ae66-be568284c42f, installed: true, macAddress: '02:00:5e:00:53:11', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-1', bmcSecretName: prod-1-bmc}, {name: prod-2, phase: Healthy, host: host-1, instance: eb0aaa5c-1c8b-41e8-81b7-3a9cc013ffc5, readySince: '2026-12-26T13:51:40Z', guestAgent: true, rootVolume: 789328da-e028-499b-a479-46edff01c226, installed: true, lastDisruption: '2026-12-26T13:51:35Z', macAddress: '02:00:5e:00:53:12', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-2', bmcSecretName: prod-2-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:39Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: SharedHost, message: more than one member is on host-1}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:41Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:31Z', reason: Healthy, message: 3 of 3 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:37Z', reason: AsExpected, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:39Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:39Z', reason: Findings, message: 'ControlPlane prod: shared-host: prod-1 and prod-2 run on host-1, so one node failure takes down several members.'}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:28Z', reason: Failed, message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 12005m CPU and 32.38Gi of memory: host-0 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed). Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Failed): The NetworkAttachmentDefinition of network machines does not exist. Fix: create it (requires Multus), or correct spec.networks.\ndns (Failed): api.prod.example.com is not in DNS. Fix: point the name to its VIPs in DNS, or correct spec.cluster.\ndns (Failed): *.apps.prod.example.com is not in DNS. Fix: point the name to its VIPs in DNS, or correct spec.cluster.\nstorage (Warning): Disk root: StorageProfile standard does not list its modes, so its PVCs may never bind. Fix: use an accessMode and volumeMode that the storage supports.\nstorage (Warning): Disk etcd: StorageProfile standard does not list its modes, so its PVCs may never bind. Fix: use an accessMode and volumeMode that the storage supports.\ndns (Warning): api-int.prod.example.com is not in DNS, so the target cluster must resolve it internally, as OpenShift does on platform baremetal. Fix: point the name to its VIPs in DNS, or correct spec.cluster.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: replacing
    uid: 443beaab-55df-4e31-afec-108a3a4e08e5
    generation: 2
    creationTimestamp: '2026-12-26T13:51:28Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/replacing: '{"v":1,"member":"edge-1","since":"2026-12-26T13:51:44Z","stage":"Deleting","vm":"23c53670-9d91-4022-9a32-041d0a8c3c3a","volumes":["5ac2e658-0eaa-40e5-8833-c4c1f94d6bc3","fec28f9a-2486-4d2b-88db-b2ee7b162f74","c832668d-2066-4168-a273-423c2ab223ce"]}'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 1h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 2, healthyMembers: 2, disruptionsAllowed: 0, members: [{name: edge-0, phase: Healthy, host: host-0, instance: 61171199-9355-4051-88db-0808d945e94a, readySince: '2026-12-26T13:51:29Z', guestAgent: true, rootVolume: 98096c55-fc77-4b39-a56b-a1b67ab9cbb2, installed: true, addresses: [10.244.253.120], macAddress: '02:09:1e:78:a1:2e', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/replacing.edge-0', bmcSecretName: edge-0-bmc}, {name: edge-1, phase: 'Off', rootVolume: fec28f9a-2486-4d2b-88db-b2ee7b162f74, installed: true, lastDisruption: '2026-12-26T13:51:46Z', macAddress: '02:ae:d3:b2:2c:cf', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/replacing.edge-1', bmcSecretName: edge-1-bmc}, {name: edge-2, phase: Healthy, host: host-2, instance: 5acffaab-0abd-4877-a6da-48c9add1cd73, readySince: '2026-12-26T13:51:30Z', guestAgent: true, rootVolume: a9cca36a-6483-449e-b870-2234952a96eb, installed: true, addresses: [10.244.203.123], macAddress: '02:01:f8:2a:2c:9e', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/replacing.edge-2', bmcSecretName: edge-2-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:46Z', reason: NotRunning, message: edge-1 is not running}, {type: Installing, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:31Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: QuorumHeld, message: 2 of 3 members are healthy}, {type: Degraded, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:46Z', reason: MemberOff, message: member edge-1 of edge is off; evictions of healthy members are blocked}, {type: Progressing, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:30Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:28Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 2, lastTransitionTime: '2026-12-26T13:51:28Z', reason: Failed, message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed). Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: 681a608f-2829-4e05-a4e7-046a4bb38ad1
    generation: 1
    creationTimestamp: '2026-12-26T13:51:43Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {hold: {until: Rebooted}, hostSelector: {matchLabels: {spare: 'true'}}, onFailure: Stop, order: Listed, timeouts: {check: 2h, drain: 30m, hold: 4h0m0s, return: 1h}}
  status: {observedGeneration: 1, phase: Running, progress: 0/1, message: spare is drained and held until it reboots, hosts: [{name: spare, step: Holding, since: '2026-12-26T13:51:43.900953Z', bootID: '1'}], conditions: [{type: Held, status: 'True', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:43Z', reason: Holding, message: spare is drained and held until it reboots}, {type: Complete, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:43Z', reason: Running, message: ''}, {type: Failed, status: 'False', observedGeneration: 1, lastTransitionTime: '2026-12-26T13:51:43Z', reason: Running, message: ''}]}
