- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: d55d1de7-3cfe-4067-b100-994170654ea6
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-0, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: 814296bb-1ee9-4c2a-8dd1-13f2cda5ba3e
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-1, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: 13536dbc-7689-433f-af99-0463eb15f33f
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-2, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: 9148828b-e5fe-4848-9a21-418490e8a75e
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: spare, kubevirt.io/schedulable: 'true', remediation.medik8s.io/exclude-from-remediation: 'true', spare: 'true'}
    annotations:
      kubevirt-redfish.io/cordoned-by: firmware-update
      kubevirt-redfish.io/remediation-excluded-by: firmware-update
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: tainted
    uid: bdeb4e39-857d-44dd-8647-bc2e51ad6b28
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: tainted, kubevirt.io/schedulable: 'true', pool: tainted}
  spec: {taints: [{effect: NoSchedule, key: kubevirt.io/drain}]}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: connected
    uid: de55a85d-27c9-4b7d-851d-1adc44f2cf53
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r12956b32501d"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"990b9cff-9519-5a9c-8efe-89d7f6afa4b9","serial":"990b9cff-9519-5a9c-8efe-89d7f6afa4b9"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:9d:d4:a7:10:62"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"8122abe5-8245-465c-8256-6a2cabc9e1b5","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"de55a85d-27c9-4b7d-851d-1adc44f2cf53","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"3a36c218-4ea4-4ea1-b6cc-17b121766d42","phase":"Unknown"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"3a36c218-4ea4-4ea1-b6cc-17b121766d42","problem":"the target cluster has no control plane nodes; each member needs a node with the role control-plane, which the controllers of k0s lack by default","inconclusive":true,"limited":true,"nodesOnly":true,"since":"2027-01-03T15:59:42Z","secretVersion":"578"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 9393aa24-3566-40e3-8c77-66a6347f2e23, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: connected, uid: b8de23d5-66ff-4114-8fa8-35849d7126d5}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r12956b32501d}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 990b9cff-9519-5a9c-8efe-89d7f6afa4b9, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 990b9cff-9519-5a9c-8efe-89d7f6afa4b9}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:9d:d4:a7:10:62'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: 85592374-0440-42ec-9663-91472bd91326
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"kubevirt-redfish.io/revision":"r0b3529379377"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd"},{"name":"control-plane-user-data","disk":{"bus":"virtio"}}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:08:b2:08:ad:31"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}},{"name":"etcd","dataVolume":{"name":"prod-0-etcd"}},{"name":"control-plane-user-data","cloudInitNoCloud":{"secretRef":{"name":"init-0"},"networkDataSecretRef":{"name":"init-0"}}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"4d407976-1542-49d0-8e27-4341a7548cc0","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"85592374-0440-42ec-9663-91472bd91326","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"a1a4e73f-9006-4e5d-b1dd-918610d8ef9b","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r0b3529379377}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}, {name: control-plane-user-data, disk: {bus: virtio}}], interfaces: [{name: default, masquerade: {}, macAddress: '02:08:b2:08:ad:31'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-0-root}}, {name: etcd, dataVolume: {name: prod-0-etcd}}, {name: control-plane-user-data, cloudInitNoCloud: {secretRef: {name: init-0}, networkDataSecretRef: {name: init-0}}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: 5abd83e5-3944-456d-a31a-ce7b57efaeb3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"kubevirt-redfish.io/revision":"r998206d589ae"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd"},{"name":"control-plane-user-data","disk":{"bus":"virtio"}}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:e7:8b:91:bd:ff"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}},{"name":"etcd","dataVolume":{"name":"prod-1-etcd"}},{"name":"control-plane-user-data","cloudInitNoCloud":{"secretRef":{"name":"init-1"},"networkDataSecretRef":{"name":"init-1"}}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"2ed0e307-62fb-4abb-bf76-257a7bccfe81","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"5abd83e5-3944-456d-a31a-ce7b57efaeb3","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"a956e736-9cba-438e-aad8-ad55163b3400","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r998206d589ae}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}, {name: control-plane-user-data, disk: {bus: virtio}}], interfaces: [{name: default, masquerade: {}, macAddress: '02:e7:8b:91:bd:ff'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-1-root}}, {name: etcd, dataVolume: {name: prod-1-etcd}}, {name: control-plane-user-data, cloudInitNoCloud: {secretRef: {name: init-1}, networkDataSecretRef: {name: init-1}}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: a8256531-eb91-4e7d-a108-4dfdda108aba
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"kubevirt-redfish.io/revision":"r52736505c904"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd"},{"name":"control-plane-user-data","disk":{"bus":"virtio"}}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:c6:4d:b9:ec:6d"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}},{"name":"etcd","dataVolume":{"name":"prod-2-etcd"}},{"name":"control-plane-user-data","cloudInitNoCloud":{"secretRef":{"name":"init-2"},"networkDataSecretRef":{"name":"init-2"}}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"a0efa61a-8028-4858-a9a3-87e1fbb42bd5","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"a8256531-eb91-4e7d-a108-4dfdda108aba","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"3702ccbc-24cf-4823-9c41-ebd4bbb526b1","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r52736505c904}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}, {name: control-plane-user-data, disk: {bus: virtio}}], interfaces: [{name: default, masquerade: {}, macAddress: '02:c6:4d:b9:ec:6d'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-2-root}}, {name: etcd, dataVolume: {name: prod-2-etcd}}, {name: control-plane-user-data, cloudInitNoCloud: {secretRef: {name: init-2}, networkDataSecretRef: {name: init-2}}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: hung
    uid: fedcdeb5-df1b-4544-9088-f8c9f4043130
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"radca1f1f3aca"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"44c4bed4-fe77-5c28-8d49-b4e5f4c064e4","serial":"44c4bed4-fe77-5c28-8d49-b4e5f4c064e4"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:17:6e:82:95:b0"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"7bdaf6d6-e7c7-4992-9348-f22141dde6bc","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"fedcdeb5-df1b-4544-9088-f8c9f4043130","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"79e2ec57-1cfd-47a3-98ba-a8acce9356aa","phase":"Unhealthy","maintenance":"The member hangs, and is about to be restarted."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 208285e2-12d9-46f9-8b16-25372e671a95, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: hung, uid: 2c7e5a86-dc75-4f64-8e78-8da7162f48a9}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: radca1f1f3aca}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 44c4bed4-fe77-5c28-8d49-b4e5f4c064e4, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 44c4bed4-fe77-5c28-8d49-b4e5f4c064e4}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:17:6e:82:95:b0'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: image
    uid: f7e81ef6-d096-4e5d-9e35-98f7d6fe9a2f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"kubevirt-redfish.io/revision":"r90cfa06b6c51"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"3ec3e955-4c64-555b-b4f6-2f44f935dd7a","serial":"3ec3e955-4c64-555b-b4f6-2f44f935dd7a"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"control-plane-user-data","disk":{"bus":"virtio"}}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:74:b5:7c:69:b9"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}},{"name":"control-plane-user-data","cloudInitConfigDrive":{"secretRef":{"name":"init"},"networkDataSecretRef":{"name":"init"}}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"a4151218-2756-4328-9f50-89196d20f743","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"f7e81ef6-d096-4e5d-9e35-98f7d6fe9a2f","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"bc80430c-ae9e-4960-8200-078a1b5cb0c2","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 3c684399-750b-48d1-a22e-2d42d2f8f0ea, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: image, uid: 7c29e6e6-a147-44ee-b624-2b2a44babb17}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r90cfa06b6c51}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 3ec3e955-4c64-555b-b4f6-2f44f935dd7a, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 3ec3e955-4c64-555b-b4f6-2f44f935dd7a}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}, {name: control-plane-user-data, disk: {bus: virtio}}], interfaces: [{name: default, masquerade: {}, macAddress: '02:74:b5:7c:69:b9'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}, {name: control-plane-user-data, cloudInitConfigDrive: {secretRef: {name: init}, networkDataSecretRef: {name: init}}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: url-0
    namespace: importing
    uid: 576544b6-ba7b-4fcc-b1b0-938738a71d2e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: url}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"url"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"url"},"annotations":{"kubevirt-redfish.io/revision":"rc49f3ccaf9ab"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"41c3a54f-4331-5e57-a1de-e61e26d9631a","serial":"41c3a54f-4331-5e57-a1de-e61e26d9631a"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:83:45:a4:ff:80"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"url"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"url-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"576544b6-ba7b-4fcc-b1b0-938738a71d2e","controlPlane":"url","members":["url-0"],"phase":"Off","unused":{"claims":{"url-0-root":"edf3877c-e7ac-45f0-8e6a-909c0e714bf7"},"image":true}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: url, uid: 6c788c97-5937-4a13-95b2-66aee97b1a2b, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: importing, uid: 495bd6b8-ddb5-42bd-bd45-48d10e2d9a1c}]
  spec: {runStrategy: Halted, template: {metadata: {labels: {vcp-cluster: url}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: rc49f3ccaf9ab}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 41c3a54f-4331-5e57-a1de-e61e26d9631a, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 41c3a54f-4331-5e57-a1de-e61e26d9631a}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:83:45:a4:ff:80'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: url}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: url-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: moving
    uid: eeeef482-70ba-4773-b615-ed887f4da6df
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r38a87214a2aa"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"dbf25879-75f7-5cae-ab09-d2b38979aad2","serial":"dbf25879-75f7-5cae-ab09-d2b38979aad2"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:9c:9c:8a:06:b5"}]}},"nodeSelector":{"pool":"tainted"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"c4d0e631-c291-4e63-9894-0a9c1e841e72","secureBoot":false}'
      kubevirt-redfish.io/failed-move: '3d57b65f-f17f-4e39-be0e-b5e9df12e46c failed to evict solo-0 for the drain of tainted: failed to delete pod virt-launcher-solo-0-prht6: denied by the policy no-evictions'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"eeeef482-70ba-4773-b615-ed887f4da6df","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"cee557d6-aca5-4d24-bd41-07f1c4479ab5","phase":"Healthy","maintenance":"Node tainted is cordoned."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 46600892-4626-48bd-921f-e1ece8bad2a0, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: moving, uid: 3135d907-4171-4ec6-92a2-f7ede4f9923c}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r38a87214a2aa}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: dbf25879-75f7-5cae-ab09-d2b38979aad2, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: dbf25879-75f7-5cae-ab09-d2b38979aad2}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:9c:9c:8a:06:b5'}]}}, nodeSelector: {pool: tainted}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: preflight-rehearsal-0
    namespace: rehearsal
    uid: 7460f666-fb6d-4925-9d4c-42280a5f70c0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: preflight-rehearsal}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"preflight-rehearsal"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"preflight-rehearsal"},"annotations":{"kubevirt-redfish.io/revision":"rad4766724092"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"0c043473-2beb-5646-9fd0-5e7bf58bc18a","serial":"0c043473-2beb-5646-9fd0-5e7bf58bc18a"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"autoattachPodInterface":false}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"preflight-rehearsal"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":1,"volumes":[{"name":"root","dataVolume":{"name":"preflight-rehearsal-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"7460f666-fb6d-4925-9d4c-42280a5f70c0","controlPlane":"preflight-rehearsal","members":["preflight-rehearsal-0"],"phase":"Off","unused":{"claims":{"preflight-rehearsal-0-root":"1cb3b6ec-c8ac-4df8-bc77-d6f0332c0b16"}}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: preflight-rehearsal, uid: 4f4133fc-e7c5-4a18-8fdb-8c854b99634f, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: rehearsal, uid: c793696a-fc74-4bc8-9f85-cd3050584737}]
  spec: {runStrategy: Halted, template: {metadata: {labels: {vcp-cluster: preflight-rehearsal}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: rad4766724092}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 0c043473-2beb-5646-9fd0-5e7bf58bc18a, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 0c043473-2beb-5646-9fd0-5e7bf58bc18a}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], autoattachPodInterface: false}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: preflight-rehearsal}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 1, volumes: [{name: root, dataVolume: {name: preflight-rehearsal-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: restored
    uid: e49165e2-83aa-458d-855c-e51eb85f9e09
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r50658e0f2988"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"0c81d0e2-918d-589a-b240-839b29ad400f","serial":"0c81d0e2-918d-589a-b240-839b29ad400f"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:70:2f:16:4b:5a"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"42dbd777-a0ab-4ff4-ae5d-6311d081a2ee","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"e49165e2-83aa-458d-855c-e51eb85f9e09","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"85459190-4020-403f-ad50-60dc523c7a56","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 3cede36b-8dc3-460d-a655-bdc692b8efc5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: restored, uid: 372408c2-fb92-4b4f-bdbf-6aa3db802376}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r50658e0f2988}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 0c81d0e2-918d-589a-b240-839b29ad400f, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 0c81d0e2-918d-589a-b240-839b29ad400f}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:70:2f:16:4b:5a'}]}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, terminationGracePeriodSeconds: 300, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], volumes: [{name: root, persistentVolumeClaim: {claimName: solo-0-copy}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: stabilizing
    uid: 71e990bf-7e6b-4c6e-a051-c59a3d863d08
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r7ea600cf83b7"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"e906637e-4687-5071-9892-434d744a9708","serial":"e906637e-4687-5071-9892-434d744a9708"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:fc:eb:62:52:95"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"056ca75c-b136-4deb-8398-67fc79027bae","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"71e990bf-7e6b-4c6e-a051-c59a3d863d08","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"7ddedd19-a640-46fb-bb2b-3ab9e354ccd7","phase":"Starting","stabilizing":true}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 68b8dc68-5133-45e4-b98d-0ca13bb66cce, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: stabilizing, uid: e2b2553f-5dfb-4e80-b936-ae1731eed59f}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r7ea600cf83b7}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: e906637e-4687-5071-9892-434d744a9708, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: e906637e-4687-5071-9892-434d744a9708}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:fc:eb:62:52:95'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: unstarted
    uid: 0a4f6beb-34cd-4791-a73a-e98b44caf0ec
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"kubevirt-redfish.io/revision":"rf2f8fdca8e75"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"16337caa-fc75-5847-a7d1-1b37e57a0e1b","serial":"16337caa-fc75-5847-a7d1-1b37e57a0e1b"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:94:24:b0:0c:93"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"0a4f6beb-34cd-4791-a73a-e98b44caf0ec","controlPlane":"solo","members":["solo-0"],"phase":"Off","unused":{"claims":{"solo-0-root":"b02d997f-3b19-4d46-b034-f0e6c4979233"},"image":true}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 42a0bb0f-709f-4c7f-a7ca-9d6c0fd16313, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: unstarted, uid: 4ef8aee3-2cb0-460f-9517-29d88560cd81}]
  spec: {runStrategy: Halted, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: rf2f8fdca8e75}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 16337caa-fc75-5847-a7d1-1b37e57a0e1b, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 16337caa-fc75-5847-a7d1-1b37e57a0e1b}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:94:24:b0:0c:93'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-importing
    namespace: vms
    uid: 481711b7-c6cb-4391-9866-93a0fdb592a0
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"481711b7-c6cb-4391-9866-93a0fdb592a0","id":"a21f56f7954b","state":"importing","medium":{"v":1,"vm":"481711b7-c6cb-4391-9866-93a0fdb592a0","id":"dd7a7f3ad3a6","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-03T15:59:45.464709246Z"},"reset":"On","blank":true,"previous":{"strategy":"Halted"},"since":"2027-01-03T15:59:45.464709246Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: c1948142-70d2-40ef-a7ea-495bec2997b2}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1}]}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-installing
    namespace: vms
    uid: 9a14e739-3bb5-4dca-9931-3cab08d17334
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"9a14e739-3bb5-4dca-9931-3cab08d17334","id":"bb9079afb97c","state":"done","medium":{"v":1,"id":"2d0397d97df4","insert":1,"state":"empty","since":"2027-01-03T15:59:45.50541768Z"},"reset":"On","blank":true,"since":"2027-01-03T15:59:45.50541768Z","applied":"2027-01-03T15:59:45.847783561Z","ended":"2027-01-03T15:59:46Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"9a14e739-3bb5-4dca-9931-3cab08d17334","vmi":"81d529e2-ef69-41fa-a3e2-fe9aeee184ca","since":"2027-01-03T15:59:46Z","booted":"2027-01-03T15:59:46.03444191Z","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"9a14e739-3bb5-4dca-9931-3cab08d17334","id":"2d0397d97df4","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-03T15:59:45.50541768Z","ended":"2027-01-03T15:59:45.847783561Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"9a14e739-3bb5-4dca-9931-3cab08d17334","id":"8fd927b29527","reset":"On","state":"done","since":"2027-01-03T15:59:45Z","ended":"2027-01-03T15:59:45Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {uuid: 0d67a025-42b3-47b3-8f43-0ca99fd9f7e5}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-p3jlabm4hvtw4ecdbaqvguzh}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold
    namespace: vms
    uid: 7cc874f9-e070-4efe-b973-f5105c02a545
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd"}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"b810cc18-575a-4431-b4dd-afee18070cc3","since":"2027-01-03T16:00:41.127814258Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"7cc874f9-e070-4efe-b973-f5105c02a545","vmi":"b810cc18-575a-4431-b4dd-afee18070cc3","since":"2027-01-03T15:59:45Z","booted":"2027-01-03T15:59:45.00448761Z","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"7cc874f9-e070-4efe-b973-f5105c02a545","id":"e88516386a57","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-03T15:59:44.501718491Z","ended":"2027-01-03T15:59:44.823697584Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"7cc874f9-e070-4efe-b973-f5105c02a545","id":"9819578f75dd","reset":"On","state":"done","since":"2027-01-03T15:59:44Z","ended":"2027-01-03T15:59:44Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {uuid: 0e53f7e9-a585-47b2-9e45-ed437990772f}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-wlykrgdvxd3ng5qf3ejhu7tu}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: once
    namespace: vms
    uid: 34b3d536-b84d-4d53-8bcb-491a3e443871
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":710,"generation":1,"disks":{"root":{"was":1,"is":2}},"policy":"","serial":"bootloader"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"34b3d536-b84d-4d53-8bcb-491a3e443871","id":"06c137cb807e","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-03T15:59:44.419580201Z","ended":"2027-01-03T15:59:44.771059491Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":"","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 7de0fa2e-a2cc-4990-98fc-7841e9f03879}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-4lnrwxdqwgyrs73uhh6oi6jv}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: 8edb0f87-94c5-4635-aa66-88d4e72e7f91
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":766,"generation":1,"serial":"bootloader"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"8edb0f87-94c5-4635-aa66-88d4e72e7f91","id":"c4844f514d1d","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-03T15:59:45.388860159Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"8edb0f87-94c5-4635-aa66-88d4e72e7f91","id":"a9684c97bfcc","reset":"On","state":"waiting","since":"2027-01-03T15:59:45Z","strategy":"Halted"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: d56d3a7d-a771-4400-b06f-21f4d9f131e1}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: solo-0
    namespace: hung
    uid: 79e2ec57-1cfd-47a3-98ba-a8acce9356aa
    labels: {kubevirt.io/nodeName: host-1, vcp-cluster: solo}
    annotations:
      descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true'
      guest.kubevirt-redfish.io/booted-at: '2027-01-03T15:59:39.526121158Z'
      guest.kubevirt-redfish.io/booted-from: root
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/content.root: os
      guest.kubevirt-redfish.io/program: os
      guest.kubevirt-redfish.io/ready: 'false'
      kubevirt-redfish.io/revision: radca1f1f3aca
      kubevirt.io/vm-generation: '1'
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: fedcdeb5-df1b-4544-9088-f8c9f4043130, controller: true, blockOwnerDeletion: true}]
  spec: {domain: {resources: {requests: {memory: 16Gi}}, cpu: {cores: 8, sockets: 1, threads: 1, model: host-model}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 44c4bed4-fe77-5c28-8d49-b4e5f4c064e4, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 44c4bed4-fe77-5c28-8d49-b4e5f4c064e4}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:17:6e:82:95:b0'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: solo-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: action-installing
    namespace: vms
    uid: 81d529e2-ef69-41fa-a3e2-fe9aeee184ca
    labels: {kubevirt.io/nodeName: host-1}
    annotations:
      guest.kubevirt-redfish.io/booted-at: '2027-01-03T15:59:46.033212595Z'
      guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/program: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":"","serial":"bootloader"}'
      kubevirt.io/vm-generation: '3'
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-installing, uid: 9a14e739-3bb5-4dca-9931-3cab08d17334, controller: true, blockOwnerDeletion: true}]
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 0d67a025-42b3-47b3-8f43-0ca99fd9f7e5, bootloader: {bios: {useSerial: true}}}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 1}], interfaces: [{name: default, masquerade: {}}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, containerDisk: {image: 'os:test'}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-p3jlabm4hvtw4ecdbaqvguzh, hotpluggable: true}}], networks: [{name: default, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold
    namespace: vms
    uid: b810cc18-575a-4431-b4dd-afee18070cc3
    labels: {kubevirt.io/nodeName: host-1}
    annotations:
      guest.kubevirt-redfish.io/booted-at: '2027-01-03T15:59:45.002892639Z'
      guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/program: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":"","serial":"bootloader"}'
      kubevirt.io/vm-generation: '4'
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: hold, uid: 7cc874f9-e070-4efe-b973-f5105c02a545, controller: true, blockOwnerDeletion: true}]
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 0e53f7e9-a585-47b2-9e45-ed437990772f, bootloader: {bios: {useSerial: true}}}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 1}], interfaces: [{name: default, masquerade: {}}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, containerDisk: {image: 'os:test'}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-wlykrgdvxd3ng5qf3ejhu7tu, hotpluggable: true}}], networks: [{name: default, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: connected
    uid: a1f0a2c9-393e-4734-8c77-8cc726b34c46
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"9393aa24-3566-40e3-8c77-66a6347f2e23"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: 64c52a43-48ff-4119-ba03-dcc4a0bde973
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      kubevirt-redfish.io/disk-request: a9f6443704.ea63106d2c
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 248a2009-5591-4f87-ba83-eee727aef3e7
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      cdi.kubevirt.io/storage.prePopulated: prod-0-root
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: 4f71f335-68b8-4f24-a244-7f4d9236b07a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      kubevirt-redfish.io/disk-request: a9f6443704.ea63106d2c
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: c729eacd-eaf4-455b-9755-6c4dfcb20629
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      cdi.kubevirt.io/storage.prePopulated: prod-1-root
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: 10b596bc-8e7d-44cf-a7a2-bdbd630eb4f0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      kubevirt-redfish.io/disk-request: a9f6443704.ea63106d2c
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: df222e9a-c8b7-497c-b2af-7d27074bd610
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      cdi.kubevirt.io/storage.prePopulated: prod-2-root
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: hung
    uid: 16420885-f4c0-498f-aff1-b34b89be7755
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"208285e2-12d9-46f9-8b16-25372e671a95"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: image
    uid: 75922200-cc08-4a52-a13a-8586a57f7c49
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      cdi.kubevirt.io/storage.prePopulated: solo-0-root
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"3c684399-750b-48d1-a22e-2d42d2f8f0ea"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: url-0-root
    namespace: importing
    uid: caf7e807-e572-4e44-8a68-65ef1b506f24
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: url-0, vcp-cluster: url}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"6c788c97-5937-4a13-95b2-66aee97b1a2b"}'
      kubevirt-redfish.io/disk-request: 1653150424.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:1/os.img'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: moving
    uid: 3d3a0ab1-1c9a-4b15-8494-e22189249ce1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"46600892-4626-48bd-921f-e1ece8bad2a0"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: preflight-rehearsal-0-root
    namespace: rehearsal
    uid: bcaff990-d4a8-4a1c-a807-ede1b9ce2ed3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: preflight-rehearsal-0, vcp-cluster: preflight-rehearsal}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"4f4133fc-e7c5-4a18-8fdb-8c854b99634f"}'
      kubevirt-redfish.io/disk-request: a9f6443704.c3c0f7cfc6
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: restored
    uid: 8b901230-88c2-4b64-8815-0488ba1cfd1f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"3cede36b-8dc3-460d-a655-bdc692b8efc5"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: stabilizing
    uid: a9a5eff5-00eb-4f58-96f9-6bb1d65b4c94
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"68b8dc68-5133-45e4-b98d-0ca13bb66cce"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: unstarted
    uid: 48683f0a-92b3-48e3-9ea9-9f7a2ea98992
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      cdi.kubevirt.io/storage.prePopulated: solo-0-root
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"42a0bb0f-709f-4c7f-a7ca-9d6c0fd16313"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-4lnrwxdqwgyrs73uhh6oi6jv
    namespace: vms
    uid: 0c26a1c1-065e-45f2-8984-3cf0948f11ec
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: 34b3d536-b84d-4d53-8bcb-491a3e443871}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-la5m3plwwxsaegmt4oikgtyu
    namespace: vms
    uid: 80d34267-c83c-46a0-99bc-07618a7c808c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-importing, uid: 481711b7-c6cb-4391-9866-93a0fdb592a0}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-lonbwpuxjjwvtbgse2dvzycp
    namespace: vms
    uid: 113a814a-9162-4c2c-9893-3ac06e5cdfed
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending, uid: 8edb0f87-94c5-4635-aa66-88d4e72e7f91}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-p3jlabm4hvtw4ecdbaqvguzh
    namespace: vms
    uid: 5c3ca8a3-aaba-4cb5-95db-ad0af5f41297
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-installing, uid: 9a14e739-3bb5-4dca-9931-3cab08d17334}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-wlykrgdvxd3ng5qf3ejhu7tu
    namespace: vms
    uid: ff64c11c-2b10-413e-aac5-b7e97df11a4f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: hold, uid: 7cc874f9-e070-4efe-b973-f5105c02a545}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-de55a
    namespace: connected
    uid: 8122abe5-8245-465c-8256-6a2cabc9e1b5
    labels: {persistent-state-for: solo-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: de55a85d-27c9-4b7d-851d-1adc44f2cf53, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-8122abe5-8245-465c-8256-6a2cabc9e1b5}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: connected
    uid: 516f35cd-0a96-46e6-98b0-77be758854f9
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-516f35cd-0a96-46e6-98b0-77be758854f9"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"9393aa24-3566-40e3-8c77-66a6347f2e23"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: a1f0a2c9-393e-4734-8c77-8cc726b34c46, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-516f35cd-0a96-46e6-98b0-77be758854f9, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-0-85592
    namespace: cp
    uid: 4d407976-1542-49d0-8e27-4341a7548cc0
    labels: {persistent-state-for: prod-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-0, uid: 85592374-0440-42ec-9663-91472bd91326, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-4d407976-1542-49d0-8e27-4341a7548cc0}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-1-5abd8
    namespace: cp
    uid: 2ed0e307-62fb-4abb-bf76-257a7bccfe81
    labels: {persistent-state-for: prod-1}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-1, uid: 5abd83e5-3944-456d-a31a-ce7b57efaeb3, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-2ed0e307-62fb-4abb-bf76-257a7bccfe81}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-2-a8256
    namespace: cp
    uid: a0efa61a-8028-4858-a9a3-87e1fbb42bd5
    labels: {persistent-state-for: prod-2}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-2, uid: a8256531-eb91-4e7d-a108-4dfdda108aba, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-a0efa61a-8028-4858-a9a3-87e1fbb42bd5}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: 00c5966b-25fa-4376-a5e2-09ac82ac4c9c
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-00c5966b-25fa-4376-a5e2-09ac82ac4c9c"}'
      kubevirt-redfish.io/disk-request: a9f6443704.ea63106d2c
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"etcd","claim":"prod-0-etcd","acceptedBy":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-0-etcd, uid: 64c52a43-48ff-4119-ba03-dcc4a0bde973, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '45691141447'}}, volumeName: pvc-00c5966b-25fa-4376-a5e2-09ac82ac4c9c, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '45691141447'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 2a8af171-a4a8-4324-a4d0-dcf9acc0976c
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: os
      guest.kubevirt-redfish.io/content-sha256: db07042f3e9ceaa0098b17889da56f618440dbf00a1427d7718b31f3cf5b75e8
      guest.kubevirt-redfish.io/content-size: '17'
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-2a8af171-a4a8-4324-a4d0-dcf9acc0976c"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"root","claim":"prod-0-root","acceptedBy":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-0-root, uid: 248a2009-5591-4f87-ba83-eee727aef3e7, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-2a8af171-a4a8-4324-a4d0-dcf9acc0976c, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: 4e56929f-7684-4a7c-b2d8-ac752714e711
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-4e56929f-7684-4a7c-b2d8-ac752714e711"}'
      kubevirt-redfish.io/disk-request: a9f6443704.ea63106d2c
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"etcd","claim":"prod-1-etcd","acceptedBy":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-1-etcd, uid: 4f71f335-68b8-4f24-a244-7f4d9236b07a, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '45691141447'}}, volumeName: pvc-4e56929f-7684-4a7c-b2d8-ac752714e711, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '45691141447'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-root
    namespace: cp
    uid: 18e8c4f1-8a98-49a1-ab56-f5d6783687fe
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: os
      guest.kubevirt-redfish.io/content-sha256: db07042f3e9ceaa0098b17889da56f618440dbf00a1427d7718b31f3cf5b75e8
      guest.kubevirt-redfish.io/content-size: '17'
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-18e8c4f1-8a98-49a1-ab56-f5d6783687fe"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"root","claim":"prod-1-root","acceptedBy":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-1-root, uid: c729eacd-eaf4-455b-9755-6c4dfcb20629, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-18e8c4f1-8a98-49a1-ab56-f5d6783687fe, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: af9175ca-b186-45cc-badf-aa8f2ab7db39
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-af9175ca-b186-45cc-badf-aa8f2ab7db39"}'
      kubevirt-redfish.io/disk-request: a9f6443704.ea63106d2c
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"etcd","claim":"prod-2-etcd","acceptedBy":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-2-etcd, uid: 10b596bc-8e7d-44cf-a7a2-bdbd630eb4f0, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '45691141447'}}, volumeName: pvc-af9175ca-b186-45cc-badf-aa8f2ab7db39, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '45691141447'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-root
    namespace: cp
    uid: 4a21c0ba-b8e9-4c3f-89cc-24c5cd79fbbd
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: os
      guest.kubevirt-redfish.io/content-sha256: db07042f3e9ceaa0098b17889da56f618440dbf00a1427d7718b31f3cf5b75e8
      guest.kubevirt-redfish.io/content-size: '17'
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-4a21c0ba-b8e9-4c3f-89cc-24c5cd79fbbd"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"root","claim":"prod-2-root","acceptedBy":"bcce3d51-081e-4b05-9320-02d480e37c74"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-2-root, uid: df222e9a-c8b7-497c-b2af-7d27074bd610, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-4a21c0ba-b8e9-4c3f-89cc-24c5cd79fbbd, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-fedcd
    namespace: hung
    uid: 7bdaf6d6-e7c7-4992-9348-f22141dde6bc
    labels: {persistent-state-for: solo-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: fedcdeb5-df1b-4544-9088-f8c9f4043130, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-7bdaf6d6-e7c7-4992-9348-f22141dde6bc}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: hung
    uid: 16e3ebda-16dc-47a3-9c2c-db7ab93ef455
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-16e3ebda-16dc-47a3-9c2c-db7ab93ef455"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"208285e2-12d9-46f9-8b16-25372e671a95"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: 16420885-f4c0-498f-aff1-b34b89be7755, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-16e3ebda-16dc-47a3-9c2c-db7ab93ef455, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-f7e81
    namespace: image
    uid: a4151218-2756-4328-9f50-89196d20f743
    labels: {persistent-state-for: solo-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: f7e81ef6-d096-4e5d-9e35-98f7d6fe9a2f, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-a4151218-2756-4328-9f50-89196d20f743}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: image
    uid: 4c21b47f-8581-40ff-8150-f9ea5339e89d
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: os
      guest.kubevirt-redfish.io/content-sha256: db07042f3e9ceaa0098b17889da56f618440dbf00a1427d7718b31f3cf5b75e8
      guest.kubevirt-redfish.io/content-size: '17'
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-4c21b47f-8581-40ff-8150-f9ea5339e89d"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"3c684399-750b-48d1-a22e-2d42d2f8f0ea"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: 75922200-cc08-4a52-a13a-8586a57f7c49, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-4c21b47f-8581-40ff-8150-f9ea5339e89d, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: url-0-root
    namespace: importing
    uid: edf3877c-e7ac-45f0-8e6a-909c0e714bf7
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: url-0, vcp-cluster: url}
    annotations:
      cdi.kubevirt.io/storage.contentType: kubevirt
      cdi.kubevirt.io/storage.import.source: http
      cdi.kubevirt.io/storage.pod.phase: Running
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"576544b6-ba7b-4fcc-b1b0-938738a71d2e"}'
      kubevirt-redfish.io/disk-request: 1653150424.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"url-0","disk":"root","claim":"url-0-root","acceptedBy":"6c788c97-5937-4a13-95b2-66aee97b1a2b"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: url-0-root, uid: caf7e807-e572-4e44-8a68-65ef1b506f24, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-edf3877c-e7ac-45f0-8e6a-909c0e714bf7, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-eeeef
    namespace: moving
    uid: c4d0e631-c291-4e63-9894-0a9c1e841e72
    labels: {persistent-state-for: solo-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: eeeef482-70ba-4773-b615-ed887f4da6df, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-c4d0e631-c291-4e63-9894-0a9c1e841e72}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: moving
    uid: 251b658e-ab47-4d2e-b6c9-674965fceebe
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-251b658e-ab47-4d2e-b6c9-674965fceebe"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"46600892-4626-48bd-921f-e1ece8bad2a0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: 3d3a0ab1-1c9a-4b15-8494-e22189249ce1, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-251b658e-ab47-4d2e-b6c9-674965fceebe, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: preflight-rehearsal-0-root
    namespace: rehearsal
    uid: 1cb3b6ec-c8ac-4df8-bc77-d6f0332c0b16
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: preflight-rehearsal-0, vcp-cluster: preflight-rehearsal}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"7460f666-fb6d-4925-9d4c-42280a5f70c0"}'
      kubevirt-redfish.io/disk-request: a9f6443704.c3c0f7cfc6
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"preflight-rehearsal-0","disk":"root","claim":"preflight-rehearsal-0-root","acceptedBy":"4f4133fc-e7c5-4a18-8fdb-8c854b99634f"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: preflight-rehearsal-0-root, uid: bcaff990-d4a8-4a1c-a807-ede1b9ce2ed3, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, volumeName: pvc-1cb3b6ec-c8ac-4df8-bc77-d6f0332c0b16, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-e4916
    namespace: restored
    uid: 42dbd777-a0ab-4ff4-ae5d-6311d081a2ee
    labels: {persistent-state-for: solo-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: e49165e2-83aa-458d-855c-e51eb85f9e09, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-42dbd777-a0ab-4ff4-ae5d-6311d081a2ee}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-copy
    namespace: restored
    uid: a799ed09-3a99-4f8c-b478-f1e22ee5b49b
    labels: {kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-a799ed09-3a99-4f8c-b478-f1e22ee5b49b"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-copy","acceptedBy":"3cede36b-8dc3-460d-a655-bdc692b8efc5","confirmedBy":"3cede36b-8dc3-460d-a655-bdc692b8efc5"}'
      volume.kubernetes.io/selected-node: host-0
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}, volumeName: pvc-a799ed09-3a99-4f8c-b478-f1e22ee5b49b, storageClassName: standard}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 120Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: restored
    uid: 6391c883-d5cd-415f-a9c7-67d4e237ce5f
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6391c883-d5cd-415f-a9c7-67d4e237ce5f"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"3cede36b-8dc3-460d-a655-bdc692b8efc5","superseded":true}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: 8b901230-88c2-4b64-8815-0488ba1cfd1f, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-6391c883-d5cd-415f-a9c7-67d4e237ce5f, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-71e99
    namespace: stabilizing
    uid: 056ca75c-b136-4deb-8398-67fc79027bae
    labels: {persistent-state-for: solo-0}
    annotations:
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: 71e990bf-7e6b-4c6e-a051-c59a3d863d08, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-056ca75c-b136-4deb-8398-67fc79027bae}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: stabilizing
    uid: 6e4a2db6-43b3-4afe-b239-e29e9a9a2c93
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6e4a2db6-43b3-4afe-b239-e29e9a9a2c93"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"68b8dc68-5133-45e4-b98d-0ca13bb66cce"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: a9a5eff5-00eb-4f58-96f9-6bb1d65b4c94, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-6e4a2db6-43b3-4afe-b239-e29e9a9a2c93, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: unstarted
    uid: b02d997f-3b19-4d46-b034-f0e6c4979233
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: os
      guest.kubevirt-redfish.io/content-sha256: db07042f3e9ceaa0098b17889da56f618440dbf00a1427d7718b31f3cf5b75e8
      guest.kubevirt-redfish.io/content-size: '17'
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"0a4f6beb-34cd-4791-a73a-e98b44caf0ec"}'
      kubevirt-redfish.io/disk-request: 7cf485621f.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"42a0bb0f-709f-4c7f-a7ca-9d6c0fd16313"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: 48683f0a-92b3-48e3-9ea9-9f7a2ea98992, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-b02d997f-3b19-4d46-b034-f0e6c4979233, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-4lnrwxdqwgyrs73uhh6oi6jv
    namespace: vms
    uid: d02235d2-0b9f-4db0-9c13-910514540061
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-4lnrwxdqwgyrs73uhh6oi6jv, uid: 0c26a1c1-065e-45f2-8984-3cf0948f11ec, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, volumeName: pvc-d02235d2-0b9f-4db0-9c13-910514540061, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-la5m3plwwxsaegmt4oikgtyu
    namespace: vms
    uid: d07f2a34-5a73-4166-aad7-0d8bb1162d9d
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-la5m3plwwxsaegmt4oikgtyu, uid: 80d34267-c83c-46a0-99bc-07618a7c808c, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, volumeName: pvc-d07f2a34-5a73-4166-aad7-0d8bb1162d9d, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-lonbwpuxjjwvtbgse2dvzycp
    namespace: vms
    uid: e4b551b2-54d1-4f28-a133-a3809cec3ba7
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-lonbwpuxjjwvtbgse2dvzycp, uid: 113a814a-9162-4c2c-9893-3ac06e5cdfed, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, volumeName: pvc-e4b551b2-54d1-4f28-a133-a3809cec3ba7, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-p3jlabm4hvtw4ecdbaqvguzh
    namespace: vms
    uid: 95df1afa-fa4a-4d06-8159-ace8bcd19e98
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-p3jlabm4hvtw4ecdbaqvguzh, uid: 5c3ca8a3-aaba-4cb5-95db-ad0af5f41297, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, volumeName: pvc-95df1afa-fa4a-4d06-8159-ace8bcd19e98, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-wlykrgdvxd3ng5qf3ejhu7tu
    namespace: vms
    uid: 950e917a-0cee-49da-b6b5-a7b2f16e31a7
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-wlykrgdvxd3ng5qf3ejhu7tu, uid: ff64c11c-2b10-413e-aac5-b7e97df11a4f, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, volumeName: pvc-950e917a-0cee-49da-b6b5-a7b2f16e31a7, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-admin
    namespace: bmc
    uid: b20760c0-15b2-4468-aa3b-ac9146f04885
    annotations:
      kubevirt-redfish.io/password-source: server
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_2OHN4N7WFEQB7P7PGYXPA64SGX_6fc683e8, username: admin}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: 8ed70fd6-6699-46da-ae8c-e663641ecd15
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {0a4f6beb-34cd-4791-a73a-e98b44caf0ec: '{"v":1,"namespace":"unstarted","name":"solo-0","username":"solo-0-hndyx","hash":"$2a$10$Vkxfydexr0rgbwejEy11x.m16kwxZij6YY77bUBL.qcwp6QWvAw/q","sha256":"ywMuaU0ZVd2gVKipzFPlsMUTzF4mYVB1JJxy1xF7rWQ=","source":"qvbsG9nb"}', 576544b6-ba7b-4fcc-b1b0-938738a71d2e: '{"v":1,"namespace":"importing","name":"url-0","username":"url-0-pytky","hash":"$2a$10$/D.lrLHlW2QmJFCDi85IP.95GTaN/eRqSbSEUDxNExeYo64GbAbMO","sha256":"4MuxJT66IU0+7xbupCrC/sGE/1l/sVnHZ0j96TpvD9k=","source":"vJnfzuIP"}', 5abd83e5-3944-456d-a31a-ce7b57efaeb3: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-7ztaz","hash":"$2a$10$FzujGa.Lx3d4O4jwkyEDj.l4gkKk92tqPU5o6eKkH/FswAjnlOddG","sha256":"zWdJ7r2DB9JOInxKCjUOG4SQR/YucsTpdXp9Oe0vmbA=","source":"0donITh5"}', 71e990bf-7e6b-4c6e-a051-c59a3d863d08: '{"v":1,"namespace":"stabilizing","name":"solo-0","username":"solo-0-ylujj","hash":"$2a$10$uTeteIg/CnJ9mpVtGGrFZOLvrTXqVnPf5tCSXxnTTzWhgW4I/XQaW","sha256":"1qCNIH7w2x2W78SX/TZs2rnV6+XtDX2ZfrAGx0DE7ns=","source":"D2Sqm7cg"}', 7460f666-fb6d-4925-9d4c-42280a5f70c0: '{"v":1,"namespace":"rehearsal","name":"preflight-rehearsal-0","username":"preflight-rehearsal-0-rbdl2","hash":"$2a$10$HgDygfVyZtpgpJXfAvJBbuvGLuT9n1Mm2S82eSjjFLcsSO4h2mNO6","sha256":"BsjCUEnSikVvGwPHGicRPpeHEyVYMeQUUgB9pWyyIyU=","source":"UhVhAGl3"}', 85592374-0440-42ec-9663-91472bd91326: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-d73hr","hash":"$2a$10$89az8nVXUjmCxnMlRcJCTe2aMeRcNtVSZhMiHq18AWVNBuhbqA/yi","sha256":"jvsO6nzjhCkX/UYI6G2WYuB0x0SS5i7lI3scFC8et3I=","source":"YHOPomo4"}', a8256531-eb91-4e7d-a108-4dfdda108aba: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-c7fqf","hash":"$2a$10$Nl8HJyzFDuqbppApGEnH8eDYnydbN2stdbD0fo/Mj2a9yFNRc/c.G","sha256":"+CRqssIGqXWCg+LRO1uDzRl1bReMBQdQhPpnHWY93bE=","source":"MEv75U9e"}', de55a85d-27c9-4b7d-851d-1adc44f2cf53: '{"v":1,"namespace":"connected","name":"solo-0","username":"solo-0-hrkxt","hash":"$2a$10$16tEhEZnFn3Euxdhh2gesuNsN2ak7jO/FNrhnrIe2z/i4eX3AQDcO","sha256":"dOTh0LTfIgvwto0Mn6qVZBogyASnHBpxEIxpcNaAYMM=","source":"/5XzWmbb"}', e49165e2-83aa-458d-855c-e51eb85f9e09: '{"v":1,"namespace":"restored","name":"solo-0","username":"solo-0-hem27","hash":"$2a$10$w5tAi21cLkO89rXQpXiW1.Je6zm2wD40p9WErSHOz0WUh0izgqm3W","sha256":"JNvbCZ4DrDJYU9n7OxVnjoKIf3CCF4HRd/fBviDDgSU=","source":"X/tsLTGy"}', eeeef482-70ba-4773-b615-ed887f4da6df: '{"v":1,"namespace":"moving","name":"solo-0","username":"solo-0-smjq6","hash":"$2a$10$KxnD5yelc8tFMfmjiFnBO.U9y4SzG1lrzqIdRDCqj353c3tfF6EhG","sha256":"IToRDgVY6AufHrHiQ1T/8Rp2MsgX+DkqGSzSX9xCcqc=","source":"yheihSBQ"}', f7e81ef6-d096-4e5d-9e35-98f7d6fe9a2f: '{"v":1,"namespace":"image","name":"solo-0","username":"solo-0-s66i5","hash":"$2a$10$bTd.pxl.EVQdjKIhks83o.1NH5zuhGayawxDEqYkXIMCUOaAKc9Na","sha256":"igWjR5LN8aqrHNVjEW2AbqUrWyOuZfnp64dxEd5Bi6Q=","source":"fs4aspb8"}', fedcdeb5-df1b-4544-9088-f8c9f4043130: '{"v":1,"namespace":"hung","name":"solo-0","username":"solo-0-o5d7l","hash":"$2a$10$7kOJkwJRFUpM2XsCFBUHAOJNoED53Z16XxFCJKuUcwNpVa.5Jc2dm","sha256":"/LffsbMufF8UIdr9Eh18Teo9uf7tCIMoZeioTNkwOGg=","source":"9JV1rsJX"}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-guard
    namespace: bmc
    uid: b09ad604-fa6c-4433-a143-5becc4e3e2ff
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData: {previous.crt: '', tls.crt: "-----BEGIN CERTIFICATE-----\nMIIDLzCCAhegAwIBAgIIfc/sokxzv6gwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTg5OTE5NzYwHhcNMjcwMTAzMTQ1OTM2WhcNMjgw\nMTAzMTQ1OTM2WjAfMR0wGwYDVQQDDBRsb2NhbGhvc3RAMTc5ODk5MTk3NjCCASIw\nDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBALN83gcU0Zl1WCggrc8n+G0Kx8Vx\nvf9+FrurC43bfgqidaQbG98vLLGYB1XCWrVpCaXxhul4S62K1pbeOaj6uDstFmqd\nDT6wODWEy8exj18AMaBio6BerOnnCjxEX+u1VVq04CgX3xp0nkKVFSRzS40IZwbR\nuzSIMTLd6vAnVz1DxsCmoaEAaqkO7a+groUNVnL+19mS2v70+44QdEy8phIg9jAW\n9IQqcbrZqeGBp0Ic+jEHTRgDSg7Ei7bk8Zp688eBQs5uzIfh6/VAq5TyhIGcCwCK\n0yvKAxBi8gwUs30eJw7hay4ghHxX7Lz+PrbX6EEyNsQXMGxxjYvMzyw6HlkCAwEA\nAaNsMGowDgYDVR0PAQH/BAQDAgWgMBMGA1UdJQQMMAoGCCsGAQUFBwMBMAwGA1Ud\nEwEB/wQCMAAwHwYDVR0jBBgwFoAUkDmhlrYCwHCWzG0nhaHko4twbG4wFAYDVR0R\nBA0wC4IJbG9jYWxob3N0MA0GCSqGSIb3DQEBCwUAA4IBAQBnLrhpRhBTErHijfpI\nNbsGvN3cJqZ29klCpZlFEn8eP0/Dt6OcMNcduPfsmCO4KzJitH83bxEj9JS0zyQp\nw87Ci8LFz8bu8Ry1CMiv8+OQddraIgZQnwT0Sxja5QhcH4b5wR5vcMoGaN5CeK2L\nuq8VkEXyN6zuxyIqWTieGAKv46qsLpdMqNL1Xq1ZMAFrT3UwZGX3UZb5XOsMF0Fo\nV2lELUQSE/zd7W3Xm+tQMaJ8zeAKOvuHgbOpCB8HZSRh45brFgjduGLMLrANEt+e\n7aca86FcI+5W58EgUPj6oNPC7JFeUusOxsfGMmAYWAWArsdijctz5+jw3teWE3mo\nK6QD\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDCDCCAfCgAwIBAgIIVfI9NuLXJM0wDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTg5OTE5NzYwHhcNMjcwMTAzMTQ1OTM2WhcNMjgw\nMTAzMTQ1OTM2WjAiMSAwHgYDVQQDDBdsb2NhbGhvc3QtY2FAMTc5ODk5MTk3NjCC\nASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBALvF2boHcajWUmOTH+x8K9CU\nmUZe14MC5buhdPuOUgxG7UugdUnq8SxxZ1I7EHXOyuwkqX6ByhA9gur2JWIgziVE\niKyj0T0qXFcmG9ptthh2aBVlgjYrYDHbox71nqyTq8TVaW0KqUG1RB4Lz6VcjwVA\nz56tBCM/5SOduxft3n/CKqjJg+05su0mtx5JrV3zj+jkTKyqM3Ghhxz03cFV0IOC\nKg7y2HTgwR/+uLcEDoQzcQ0+2OPAQI4gUmJ4HJur0bGhRuELsh+FqQYCOuUi8+J0\nqy2NuntBLi+k8upEumvLFAYR392lWx51gAyBWUSdbm9vKmphJHdRdMy5cxHpdG8C\nAwEAAaNCMEAwDgYDVR0PAQH/BAQDAgKkMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O\nBBYEFJA5oZa2AsBwlsxtJ4Wh5KOLcGxuMA0GCSqGSIb3DQEBCwUAA4IBAQAUI1mZ\nmsoJWuvd1HKtpCJlH1XWeDBsTYuYIHWILtZ8+WQgY0al5pRi79cSQ7j+RGRyK1IQ\nT2BO8ahEPIm3OIeX5dcjZGz+2dWx6Ie3I94SwFdsERDEHW+gT9u6xy4stCMfPsCs\n9Q6xqkhE1E/74GwwsFd8D/zz6yPb6nD71jCfQbS+qAisNW9Un4lw1aAWDvjrjeCZ\nHTqR9HbpB2jZhutd7G2QltuK2YKosFlsehKIKHQB72wXYL0ChG8fZSsPL7JLzmIO\nJJ3btK/ZzkSCer97woAn4g3Cusx4HDiy/IUYvNrGmSg6CvqOnAybTRf+PW1vaSMB\nQ0BVnXg57C3He2C0\n-----END CERTIFICATE-----\n", tls.key: "-----BEGIN RSA PRIVATE KEY-----\nMIIEpAIBAAKCAQEAs3zeBxTRmXVYKCCtzyf4bQrHxXG9/34Wu6sLjdt+CqJ1pBsb\n3y8ssZgHVcJatWkJpfGG6XhLrYrWlt45qPq4Oy0Wap0NPrA4NYTLx7GPXwAxoGKj\noF6s6ecKPERf67VVWrTgKBffGnSeQpUVJHNLjQhnBtG7NIgxMt3q8CdXPUPGwKah\noQBqqQ7tr6CuhQ1Wcv7X2ZLa/vT7jhB0TLymEiD2MBb0hCpxutmp4YGnQhz6MQdN\nGANKDsSLtuTxmnrzx4FCzm7Mh+Hr9UCrlPKEgZwLAIrTK8oDEGLyDBSzfR4nDuFr\nLiCEfFfsvP4+ttfoQTI2xBcwbHGNi8zPLDoeWQIDAQABAoIBAAZVjvJaB5GZBLeZ\n0Ph2v9DSqL0s5+3MfISP+JQ/iEGw0mJXEJM+SMoAWatASiTieZQxI2KO5mt6nbBs\n/u+Z4DGPxEhBQEvo5SWXs6dZpVEkInGMuZs5wXQZvWXmFdUtgj8gE1Rm5Jk8P1o4\nhP/9z6SWWihxSLWFuZLC0SfmLjEmaX/EVBR7X8Ze3cQqFL1utuA1D/hxFyTwUmAM\nZGB0zGWeAqv5d3zqE1gDmY8L5HKWSaJNK8sLB3JhnnclE74TsETWUXqEjVHDJpRx\nkt45Qohi/TufyaYwdLKyYY0zPVAUsrleV9Ri305+NlYNRusiTfroaqeIIfyjDDFu\nRZ6yqLcCgYEAxhb9hSFg6Sx40aM28fbd0DTljEfFmfzqkm+ZuGnIMPtTdKWGKSn7\n38PSbPpleLXxAGtCI67UsdVF1Z0DT6TGuXOHPFl2br3cvx4/ocAJUt0zuWa0M5MJ\npbWzyFV5KdrjmjgB66ChpvmoFRjyXM2ZSQ9JYh1GihnGl/Lbxjkg2h8CgYEA5/Wz\n+b7UjTqxlOWGBxCGO1WzS88UHu6CGh8ZLM3GoYCS/pm7mO3eLtp+60rAg/HUeMaV\nwkhPLK8S614YuvCCZiOBMbK/miJL1EevQwFf1xWQVlRX4BMDArQOFhNsT1JZO2KN\nYja7UNexNTvu2VMEm/+YaOwXc0Q4KLyyfchl6IcCgYEAt8NKKr+9RHLCHlBYP31x\nZp47uLg4QtMS1Qf8xcw0L+RnFlYbsIJHK91gj0J28dVvHqFh+PJOVC7ymukO0kqd\nJBtdgInJyZAOganRA/+/ZoTYYA077IBiObznbFiGj2KFNGLyvSEF9X2zBOdgpuEA\na3tn60IXVzP0PK/KXAhRRqcCgYEAovPhM5n0CCMrjcaQmXXqVtSl2KPpJrG3hFJE\nhU0qNVr16RZmy9CPPasRbopdJFRHR3F607mopWN4jxDTnsBHWymmIRvJrqZZTw/s\n982HXrovY/ZspWW1v7huDOQoOrFHLojVeiGpBeoA+7zW1qWTn2O31j3FW5yZN0UY\nv3SA4xECgYAJ/5zO16wn6ESDh2v/JKTyu+AqYt9etbtfCEoQUYtCNmIOJJO+Jhrj\nY8Y4yn017lNOJjCIhnykG960l2P7EBBv/j6oN7wTUHeJSI9KeqZtUjJMfw7whBM6\n3dRYGXX4y2H3jdh5+V19OocDR/D1z5mEeZQqLObiyaOqDWA1y4tMkA==\n-----END RSA PRIVATE KEY-----\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: ba3900bd-6b29-4241-a9e8-2a5596eae746
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {67a6b262c80e2e5a: '{"v":1,"user":"admin","owner":"admin","token":"JKVsUIVGSw6jSbsoZJiW2WvnikB2Vo0S6ZOLBU2d43w=","proof":"7sbgVxCNm1MloZCpeoBkb03EmXNEsP21B2y9REWG4HM=","created":1798992041,"used":1798992041,"from":"127.0.0.1"}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: cd7af966-1a69-48f7-84a4-b3ae6af1b181
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {ca08c78834b4082a: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"retry":"RetryForever","filter":{"messages":["ResourceEvent.ResourcePoweredOn"],"origins":["/redfish/v1/Systems/vms.pending"]},"created":"2027-01-03T16:00:41.171232653Z"}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 3a02b8d6-3ead-47aa-9d10-afc7e3253e45
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData: {tls.crt: "-----BEGIN CERTIFICATE-----\nMIICSzCCAfGgAwIBAgIUT7huN1yttwMgw37jp7uhd/LrKGEwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDMxNDU5MzZaFw0zNjEyMzExNTU5MzZaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATzRyGctj98IzZe+GcAFjj38ehAb+p/\nGS4g1gCZyaHOWJYMyuA4s4wJReejo4nMwb56GjpkYJb874vCwPEFO5Szo4HcMIHZ\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSFe4wgId3f6T7ofGeQzdxnHWpHoDCBhAYDVR0RBH0we4IJ\nbG9jYWxob3N0ghRrdWJldmlydC1yZWRmaXNoLmJtY4IYa3ViZXZpcnQtcmVkZmlz\naC5ibWMuc3ZjgiZrdWJldmlydC1yZWRmaXNoLmJtYy5zdmMuY2x1c3Rlci5sb2Nh\nbIcEfwAAAYcQAAAAAAAAAAAAAAAAAAAAATAKBggqhkjOPQQDAgNIADBFAiBlMvzV\nPXuVvuS/pABbHmWthEGG7YdG5gTCobbHK2YoHwIhAK6Q6PIQhUmu9f0pIHJKpjFS\noa+Xc7MVEaNXZmTL59qX\n-----END CERTIFICATE-----\n", tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgn/XEYYx2bLIoVgsf\nuS4U3Ye+HMFLMH7+kEuCUO7BndqhRANCAATzRyGctj98IzZe+GcAFjj38ehAb+p/\nGS4g1gCZyaHOWJYMyuA4s4wJReejo4nMwb56GjpkYJb874vCwPEFO5Sz\n-----END PRIVATE KEY-----\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: connected
    uid: 2abf5cb4-5ead-43d4-b277-81cd196ed62e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 9393aa24-3566-40e3-8c77-66a6347f2e23, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: connected, uid: b8de23d5-66ff-4114-8fa8-35849d7126d5}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_HJADP7IKNVW3GH3PGCBHCN4S5N_d23ff934, username: solo-0-hrkxt}
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: connected
    uid: e83b975a-59b5-49dc-b792-0e1d237f6472
  type: Opaque
  stringData: {kubeconfig: '{"apiVersion": "v1", "kind": "Config", "current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}], "clusters": [{"name": "c", "cluster": {"server": "https://127.0.0.1:1", "certificate-authority-data": "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJpRENDQVM2Z0F3SUJBZ0lVUnNJajBOWWcwUFNCZlIvQUVocGIvTHhGcytBd0NnWUlLb1pJemowRUF3SXcKRVRFUE1BMEdBMVVFQXd3R2RHRnlaMlYwTUI0WERUSTNNREV3TXpFMU5Ua3pOVm9YRFRJM01ESXdNakUxTlRregpOVm93RVRFUE1BMEdBMVVFQXd3R2RHRnlaMlYwTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFCkJFSysreDZVZnRzMVJjWm9mM21EWXdvWlBwdXh0VFVTRC9FbnRzYTBjL0dEcFF4UzJ0RHlSc0FHeFlDSzRPMDEKeUJsbFJtQk5lVjVPV2hnczBrdVduS05rTUdJd0hRWURWUjBPQkJZRUZJYnZ0akwyMEtoZWlrb05OVnZFSndZQwpBMjFRTUI4R0ExVWRJd1FZTUJhQUZJYnZ0akwyMEtoZWlrb05OVnZFSndZQ0EyMVFNQThHQTFVZEV3RUIvd1FGCk1BTUJBZjh3RHdZRFZSMFJCQWd3Qm9jRWZ3QUFBVEFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBeGllcDZERW0KZlN1bTZlRW1RSHpwNmN2eGNHaEtHekI5U2xrMGt1azRvd1VDSUdFd1B6UHB5a0xZdGpTeDdINDl5VFRpNEJ4dwpEa2t2Umlka0xPUkxSZEttCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K"}}], "users": [{"name": "c", "user": {"token": "target-token"}}]}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: init-0
    namespace: cp
    uid: bf6de68f-7bf4-4482-bf13-c492cbb73009
  type: Opaque
  stringData: {userdata: "#cloud-config\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: init-1
    namespace: cp
    uid: e176696a-7aaa-451f-9ba4-93d72aa0fb7f
  type: Opaque
  stringData: {userdata: "#cloud-config\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: init-2
    namespace: cp
    uid: c0c515bf-292c-4a93-bc5d-5b3d72ac9d21
  type: Opaque
  stringData: {userdata: "#cloud-config\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: ea2f68ce-0628-43cd-b487-ea4ac51483ee
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_2WJ4ODPEVSWAFU6OIZHWNQR7L4_88bf221c, username: prod-0-d73hr}
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: a48bc77d-20ce-4211-9fad-947b5f117733
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_KJJ573JSTIGZBS5MM6CLP6MLMW_8e91a545, username: prod-1-7ztaz}
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: f7d1953e-6106-4a6c-8ed4-61477b5fe5c5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_HCKG6ADYEXDL256K4JRFTVCV2P_28c4ac84, username: prod-2-c7fqf}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: hung
    uid: 8602fa31-6d07-4f53-aac2-85f4a8fcb52e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 208285e2-12d9-46f9-8b16-25372e671a95, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: hung, uid: 2c7e5a86-dc75-4f64-8e78-8da7162f48a9}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_TXABLUATFWDGJY5ML4NHHXKXET_f027f922, username: solo-0-o5d7l}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: image
    uid: 896990e6-d286-48ea-86d0-23465e423b17
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 3c684399-750b-48d1-a22e-2d42d2f8f0ea, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: image, uid: 7c29e6e6-a147-44ee-b624-2b2a44babb17}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_5OQOOD3JQNHC5ZYA33ZJL42OGH_11ca1cb3, username: solo-0-s66i5}
- apiVersion: v1
  kind: Secret
  metadata:
    name: url-0-bmc
    namespace: importing
    uid: 32305686-3c2e-4182-a060-d55d6e47ae07
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: url}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: url, uid: 6c788c97-5937-4a13-95b2-66aee97b1a2b, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: importing, uid: 495bd6b8-ddb5-42bd-bd45-48d10e2d9a1c}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_D2CO2BML52EARUFHXFHGOZBKSX_70a5a6ea, username: url-0-pytky}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: moving
    uid: b36648ff-bcec-471c-bd15-fedda56f13ea
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 46600892-4626-48bd-921f-e1ece8bad2a0, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: moving, uid: 3135d907-4171-4ec6-92a2-f7ede4f9923c}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_VNEMWFFOMEMW2UM6MS3RFI4H24_d50db49a, username: solo-0-smjq6}
- apiVersion: v1
  kind: Secret
  metadata:
    name: preflight-rehearsal-0-bmc
    namespace: rehearsal
    uid: af7e22b5-3b5b-4d4f-bfb7-84d322b6c2e7
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: preflight-rehearsal}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: preflight-rehearsal, uid: 4f4133fc-e7c5-4a18-8fdb-8c854b99634f, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: rehearsal, uid: c793696a-fc74-4bc8-9f85-cd3050584737}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_RVTV5CAL2NVCISJHJJC2HHQFUD_3ab87ff0, username: preflight-rehearsal-0-rbdl2}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: restored
    uid: a32e1ee8-ae8b-4d72-8329-2c1edd5d73fb
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 3cede36b-8dc3-460d-a655-bdc692b8efc5, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: restored, uid: 372408c2-fb92-4b4f-bdbf-6aa3db802376}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_Z76IT5J4CN6KJDGM52VEPYFYB6_77c50b28, username: solo-0-hem27}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: stabilizing
    uid: aad12d03-a60e-4465-8ee1-192bd0e6fecd
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 68b8dc68-5133-45e4-b98d-0ca13bb66cce, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: stabilizing, uid: e2b2553f-5dfb-4e80-b936-ae1731eed59f}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_U3IHI2NHERGJ2UDJLRJCVSDQUF_e3e9c26c, username: solo-0-ylujj}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: unstarted
    uid: d411f5d4-1d05-4fa3-936a-de6f33f83950
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 42a0bb0f-709f-4c7f-a7ca-9d6c0fd16313, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: unstarted, uid: 4ef8aee3-2cb0-460f-9517-29d88560cd81}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_7X44HBCYYKZESGCCSDUM2SCC4Z_c98250e5, username: solo-0-hndyx}
- apiVersion: v1
  kind: Event
  metadata:
    name: once.18f74dada991ba11
    namespace: vms
    uid: 8bb352e9-c60d-410f-976c-51835593f9b5
    annotations:
      kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-03T15:59:44.427383313Z","request":"POST /redfish/v1/Systems/vms.once/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia image=\"http://127.0.0.1:18001\"","status":202,"user":"admin","owner":"admin","from":"127.0.0.1"}'
  count: 1
  firstTimestamp: '2027-01-03T15:59:44Z'
  involvedObject: {kind: VirtualMachine, namespace: vms, name: once, uid: 34b3d536-b84d-4d53-8bcb-491a3e443871, apiVersion: kubevirt.io/v1}
  lastTimestamp: '2027-01-03T15:59:44Z'
  message: 'User "admin" inserted an image from "http://127.0.0.1:18001" into Cd'
  reason: RedfishMediaInserted
  reportingComponent: kubevirt-redfish
  source: {component: kubevirt-redfish}
  type: Normal
- apiVersion: v1
  kind: Event
  metadata:
    name: once.18f74dadad1331da
    namespace: vms
    uid: 34634f86-b243-445d-95cf-35dbbf7c8d7c
    annotations:
      kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-03T15:59:44.48619977Z","request":"PATCH /redfish/v1/Systems/vms.once properties=\"Boot/BootSourceOverrideEnabled Boot/BootSourceOverrideTarget\" override=\"Once\" target=\"Cd\"","status":200,"user":"admin","owner":"admin","from":"127.0.0.1"}'
  count: 1
  firstTimestamp: '2027-01-03T15:59:44Z'
  involvedObject: {kind: VirtualMachine, namespace: vms, name: once, uid: 34b3d536-b84d-4d53-8bcb-491a3e443871, apiVersion: kubevirt.io/v1}
  lastTimestamp: '2027-01-03T15:59:44Z'
  message: User "admin" set override="Once" target="Cd"
  reason: RedfishSettingsChanged
  reportingComponent: kubevirt-redfish
  source: {component: kubevirt-redfish}
  type: Normal
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-maintenance
    namespace: bmc
    uid: f836013a-cb8b-435c-b8c9-63e4b0d441d8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  spec: {holderIdentity: firmware-update, acquireTime: '2027-01-03T15:59:41.835866Z'}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: connected
    uid: 42422c1d-944d-42b4-a574-95339c09c3db
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 9393aa24-3566-40e3-8c77-66a6347f2e23, controller: true}, {apiVersion: v1, kind: Namespace, name: connected, uid: b8de23d5-66ff-4114-8fa8-35849d7126d5}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: 9c9eb5a8-fedd-4416-ab26-9ca6b92b1e88
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: bcce3d51-081e-4b05-9320-02d480e37c74, controller: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 7c93be75-6727-49d4-8348-f5db54b4e041}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: hung
    uid: cd055371-830c-46e5-9e67-8dd461611925
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 208285e2-12d9-46f9-8b16-25372e671a95, controller: true}, {apiVersion: v1, kind: Namespace, name: hung, uid: 2c7e5a86-dc75-4f64-8e78-8da7162f48a9}]
  spec: {minAvailable: 0, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: AlwaysAllow}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: image
    uid: 16e8480a-8500-4f62-959f-d96b33e0f0c4
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 3c684399-750b-48d1-a22e-2d42d2f8f0ea, controller: true}, {apiVersion: v1, kind: Namespace, name: image, uid: 7c29e6e6-a147-44ee-b624-2b2a44babb17}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: ref
    namespace: importing
    uid: 7557600d-dcbb-4674-879d-906cb340727d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: ref}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: ref, uid: ddfc974d-c116-4847-af7a-e967d234ad36, controller: true}, {apiVersion: v1, kind: Namespace, name: importing, uid: 495bd6b8-ddb5-42bd-bd45-48d10e2d9a1c}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: ref}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: url
    namespace: importing
    uid: 1fc87750-8dd9-409a-9772-92d37508b1f2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: url}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: url, uid: 6c788c97-5937-4a13-95b2-66aee97b1a2b, controller: true}, {apiVersion: v1, kind: Namespace, name: importing, uid: 495bd6b8-ddb5-42bd-bd45-48d10e2d9a1c}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: url}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: moving
    uid: 35409fe3-df97-462d-bee7-2242dd070be8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 46600892-4626-48bd-921f-e1ece8bad2a0, controller: true}, {apiVersion: v1, kind: Namespace, name: moving, uid: 3135d907-4171-4ec6-92a2-f7ede4f9923c}]
  spec: {minAvailable: 0, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: AlwaysAllow}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: preflight-rehearsal
    namespace: rehearsal
    uid: dca502ec-3015-49b7-b78f-e54d532bbe50
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: preflight-rehearsal}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: preflight-rehearsal, uid: 4f4133fc-e7c5-4a18-8fdb-8c854b99634f, controller: true}, {apiVersion: v1, kind: Namespace, name: rehearsal, uid: c793696a-fc74-4bc8-9f85-cd3050584737}]
  spec: {minAvailable: 0, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: preflight-rehearsal}}, unhealthyPodEvictionPolicy: AlwaysAllow}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: restored
    uid: 9dedc026-e77a-4abd-b0db-ad1115f30e5e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 3cede36b-8dc3-460d-a655-bdc692b8efc5, controller: true}, {apiVersion: v1, kind: Namespace, name: restored, uid: 372408c2-fb92-4b4f-bdbf-6aa3db802376}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: stabilizing
    uid: 68c4dc7d-be19-438d-94c6-4ecf24269101
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 68b8dc68-5133-45e4-b98d-0ca13bb66cce, controller: true}, {apiVersion: v1, kind: Namespace, name: stabilizing, uid: e2b2553f-5dfb-4e80-b936-ae1731eed59f}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: unstarted
    uid: c4a25281-3510-451a-9889-4bf9ce6a0a01
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: 42a0bb0f-709f-4c7f-a7ca-9d6c0fd16313, controller: true}, {apiVersion: v1, kind: Namespace, name: unstarted, uid: 4ef8aee3-2cb0-460f-9517-29d88560cd81}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: connected
    uid: 9393aa24-3566-40e3-8c77-66a6347f2e23
    generation: 2
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: connected
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-03T15:59:37Z', message: '', observedGeneration: 2, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-03T15:59:38Z', message: host-1, observedGeneration: 2, reason: Placed, status: 'True', type: Placed}, {lastTransitionTime: '2027-01-03T15:59:38Z', message: '', observedGeneration: 2, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-03T15:59:42Z', message: 'member solo-0 of solo is in an unknown state: the target cluster has no control plane nodes; each member needs a node with the role control-plane, which the controllers of k0s lack by default', observedGeneration: 2, reason: Unknown, status: Unknown, type: Available}, {lastTransitionTime: '2027-01-03T15:59:42Z', message: 'member solo-0 of solo is in an unknown state: the target cluster has no control plane nodes; each member needs a node with the role control-plane, which the controllers of k0s lack by default; evictions of healthy members are blocked', observedGeneration: 2, reason: MemberUnknown, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-03T15:59:38Z', message: solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance, observedGeneration: 2, reason: DowntimeNotAllowed, status: 'False', type: Drainable}, {lastTransitionTime: '2027-01-03T15:59:37Z', message: '', observedGeneration: 2, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-03T15:59:37Z', message: '', observedGeneration: 2, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-03T15:59:36Z', message: 'etcd is not verified: the connection lacks permissions in the target cluster; run `kubevirt-redfish connect` again', observedGeneration: 2, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2027-01-03T15:59:36Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.", observedGeneration: 2, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 0, members: [{name: solo-0, phase: Unknown, message: 'the target cluster has no control plane nodes; each member needs a node with the role control-plane, which the controllers of k0s lack by default', host: host-1, instance: 3a36c218-4ea4-4ea1-b6cc-17b121766d42, guestAgent: true, vm: de55a85d-27c9-4b7d-851d-1adc44f2cf53, revision: r12956b32501d, data: Used, disks: [{name: root, claimName: solo-0-root, uid: 516f35cd-0a96-46e6-98b0-77be758854f9, instance: 3a36c218-4ea4-4ea1-b6cc-17b121766d42}], rootVolume: 516f35cd-0a96-46e6-98b0-77be758854f9, installed: true, lastDisruption: '2027-01-03T15:59:42Z', addresses: [10.244.76.191], macAddress: '02:9d:d4:a7:10:62', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/connected.solo-0', bmcSecretName: solo-0-bmc}], observedGeneration: 2}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: bcce3d51-081e-4b05-9320-02d480e37c74
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: cp
      kubevirt-redfish.io/used-members: 'prod-0,prod-1,prod-2'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Refuse}, cpu: 8, dataDisks: [{name: etcd, size: 40Gi}], deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, restartAfter: 10m, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi, source: {http: {url: 'http://127.0.0.1:18001/os.img'}}}, start: true, terminationGracePeriodSeconds: 300, userData: {dataSource: NoCloud, secretNames: [init-0, init-1, init-2]}}
  status: {observedGeneration: 1, healthyMembers: 3, disruptionsAllowed: 1, members: [{name: prod-0, phase: Healthy, host: host-0, instance: a1a4e73f-9006-4e5d-b1dd-918610d8ef9b, readySince: '2027-01-03T15:59:37Z', guestAgent: true, vm: 85592374-0440-42ec-9663-91472bd91326, revision: r0b3529379377, data: Used, disks: [{name: root, claimName: prod-0-root, uid: 2a8af171-a4a8-4324-a4d0-dcf9acc0976c, instance: a1a4e73f-9006-4e5d-b1dd-918610d8ef9b}, {name: etcd, claimName: prod-0-etcd, uid: 00c5966b-25fa-4376-a5e2-09ac82ac4c9c, instance: a1a4e73f-9006-4e5d-b1dd-918610d8ef9b}], rootVolume: 2a8af171-a4a8-4324-a4d0-dcf9acc0976c, installed: true, addresses: [10.244.90.71], macAddress: '02:08:b2:08:ad:31', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/cp.prod-0', bmcSecretName: prod-0-bmc}, {name: prod-1, phase: Healthy, host: host-1, instance: a956e736-9cba-438e-aad8-ad55163b3400, readySince: '2027-01-03T15:59:38Z', guestAgent: true, vm: 5abd83e5-3944-456d-a31a-ce7b57efaeb3, revision: r998206d589ae, data: Used, disks: [{name: root, claimName: prod-1-root, uid: 18e8c4f1-8a98-49a1-ab56-f5d6783687fe, instance: a956e736-9cba-438e-aad8-ad55163b3400}, {name: etcd, claimName: prod-1-etcd, uid: 4e56929f-7684-4a7c-b2d8-ac752714e711, instance: a956e736-9cba-438e-aad8-ad55163b3400}], rootVolume: 18e8c4f1-8a98-49a1-ab56-f5d6783687fe, installed: true, addresses: [10.244.11.239], macAddress: '02:e7:8b:91:bd:ff', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/cp.prod-1', bmcSecretName: prod-1-bmc}, {name: prod-2, phase: Healthy, host: host-1, instance: 3702ccbc-24cf-4823-9c41-ebd4bbb526b1, readySince: '2027-01-03T15:59:39Z', guestAgent: true, vm: a8256531-eb91-4e7d-a108-4dfdda108aba, revision: r52736505c904, data: Used, disks: [{name: root, claimName: prod-2-root, uid: 4a21c0ba-b8e9-4c3f-89cc-24c5cd79fbbd, instance: 3702ccbc-24cf-4823-9c41-ebd4bbb526b1}, {name: etcd, claimName: prod-2-etcd, uid: af9175ca-b186-45cc-badf-aa8f2ab7db39, instance: 3702ccbc-24cf-4823-9c41-ebd4bbb526b1}], rootVolume: 4a21c0ba-b8e9-4c3f-89cc-24c5cd79fbbd, installed: true, addresses: [10.244.37.11], macAddress: '02:c6:4d:b9:ec:6d', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/cp.prod-2', bmcSecretName: prod-2-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:40Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: SharedHost, message: more than one member is on host-1}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:40Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:40Z', reason: Healthy, message: 3 of 3 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:40Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:40Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:40Z', reason: Findings, message: 'ControlPlane prod: shared-host: prod-1 and prod-2 run on host-1, so one node failure takes down several members.'}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: Failed, message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: hung
    uid: 208285e2-12d9-46f9-8b16-25372e671a95
    generation: 2
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: hung
      kubevirt-redfish.io/used-members: solo-0
  spec: {allowDowntime: true, architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, restartAfter: 1h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-03T15:59:37Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 2, reason: Failed, status: 'False', type: PreflightPassed}, {lastTransitionTime: '2027-01-03T16:00:41Z', message: '', observedGeneration: 2, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-03T15:59:40Z', message: host-1, observedGeneration: 2, reason: Placed, status: 'True', type: Placed}, {lastTransitionTime: '2027-01-03T15:59:41Z', message: '', observedGeneration: 2, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-03T15:59:41Z', message: 0 of 1 members are healthy, observedGeneration: 2, reason: QuorumLost, status: 'False', type: Available}, {lastTransitionTime: '2027-01-03T15:59:41Z', message: 'member solo-0 of solo is unhealthy: readiness probe is failing; evictions of healthy members are blocked', observedGeneration: 2, reason: MemberUnhealthy, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-03T15:59:41Z', message: '', observedGeneration: 2, reason: NoMemberBlocked, status: 'True', type: Drainable}, {lastTransitionTime: '2027-01-03T16:00:41Z', message: 'member solo-0 of solo is unhealthy: readiness probe is failing', observedGeneration: 2, reason: RollingOut, status: 'True', type: Progressing}, {lastTransitionTime: '2027-01-03T15:59:39Z', message: '', observedGeneration: 2, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-03T15:59:38Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 2, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}], disruptionsAllowed: 0, healthyMembers: 0, members: [{name: solo-0, phase: Unhealthy, message: readiness probe is failing, host: host-1, instance: 79e2ec57-1cfd-47a3-98ba-a8acce9356aa, guestAgent: true, vm: fedcdeb5-df1b-4544-9088-f8c9f4043130, revision: radca1f1f3aca, data: Used, disks: [{name: root, claimName: solo-0-root, uid: 16e3ebda-16dc-47a3-9c2c-db7ab93ef455, instance: 79e2ec57-1cfd-47a3-98ba-a8acce9356aa}], rootVolume: 16e3ebda-16dc-47a3-9c2c-db7ab93ef455, installed: true, lastDisruption: '2027-01-03T15:59:41Z', hungSince: '2027-01-03T15:59:41Z', restartedInstance: 79e2ec57-1cfd-47a3-98ba-a8acce9356aa, addresses: [10.244.135.200], macAddress: '02:17:6e:82:95:b0', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/hung.solo-0', bmcSecretName: solo-0-bmc}], observedGeneration: 2}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: image
    uid: 3c684399-750b-48d1-a22e-2d42d2f8f0ea
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: image
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi, source: {http: {url: 'http://127.0.0.1:18001/os.img'}}}, start: true, terminationGracePeriodSeconds: 300, userData: {dataSource: ConfigDrive, secretNames: [init]}}
  status: {observedGeneration: 1, healthyMembers: 1, disruptionsAllowed: 0, members: [{name: solo-0, phase: Healthy, host: host-2, instance: bc80430c-ae9e-4960-8200-078a1b5cb0c2, readySince: '2027-01-03T15:59:38Z', guestAgent: true, vm: f7e81ef6-d096-4e5d-9e35-98f7d6fe9a2f, revision: r90cfa06b6c51, data: Used, disks: [{name: root, claimName: solo-0-root, uid: 4c21b47f-8581-40ff-8150-f9ea5339e89d, instance: bc80430c-ae9e-4960-8200-078a1b5cb0c2}], rootVolume: 4c21b47f-8581-40ff-8150-f9ea5339e89d, installed: true, userDataProblem: its user data Secret init does not exist, addresses: [10.244.39.224], macAddress: '02:74:b5:7c:69:b9', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/image.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: Provisioned, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:42Z', reason: UserDataUnusable, message: 'solo-0 cannot start: its user data Secret init does not exist'}, {type: Placed, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: Placed, message: host-2}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:39Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:39Z', reason: Healthy, message: 1 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: DowntimeNotAllowed, message: solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: ref
    namespace: importing
    uid: ddfc974d-c116-4847-af7a-e967d234ad36
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi, sourceRef: {kind: DataSource, name: os}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 0, disruptionsAllowed: 0, members: [{name: ref-0, phase: Missing, data: Blank}], conditions: [{type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}, {type: Provisioned, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: RequestFailed, message: 'PriorityClass kubevirt-redfish-control-plane: no matches for kind "PriorityClass" in version "scheduling.k8s.io/v1"'}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: NotRunning, message: ref-0 is not running}, {type: Installing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: AwaitingInstaller, message: 'member ref-0 of ref is missing; a member from an image needs no installer, and is installed once it has been healthy'}, {type: Available, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: NotInstalled, message: 0 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: Creating, message: ref-0 is being created}, {type: Compliant, status: Unknown, observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: MembersMissing, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: AwaitingInstallation, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: url
    namespace: importing
    uid: 6c788c97-5937-4a13-95b2-66aee97b1a2b
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi, source: {http: {url: 'http://127.0.0.1:1/os.img'}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 0, disruptionsAllowed: 0, members: [{name: url-0, phase: 'Off', vm: 576544b6-ba7b-4fcc-b1b0-938738a71d2e, revision: rc49f3ccaf9ab, data: Blank, disks: [{name: root, claimName: url-0-root, uid: edf3877c-e7ac-45f0-8e6a-909c0e714bf7}], rootVolume: edf3877c-e7ac-45f0-8e6a-909c0e714bf7, macAddress: '02:83:45:a4:ff:80', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/importing.url-0', bmcSecretName: url-0-bmc}], conditions: [{type: Provisioned, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: ImportFailed, message: 'failed to populate DataVolume url-0-root: Unable to connect to http data source: HTTP request errored: Get "http://127.0.0.1:1/os.img": read tcp 127.0.0.1:49282->127.0.0.1:1: read: connection reset by peer'}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NotRunning, message: url-0 is not running}, {type: Installing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AwaitingInstaller, message: 'member url-0 of url is off; a member from an image needs no installer, and is installed once it has been healthy'}, {type: Available, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NotInstalled, message: 0 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AwaitingInstallation, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: moving
    uid: 46600892-4626-48bd-921f-e1ece8bad2a0
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: moving
      kubevirt-redfish.io/used-members: solo-0
  spec: {allowDowntime: true, architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: tainted}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 1, disruptionsAllowed: 1, members: [{name: solo-0, phase: Healthy, host: tainted, instance: cee557d6-aca5-4d24-bd41-07f1c4479ab5, readySince: '2027-01-03T15:59:37Z', guestAgent: true, vm: eeeef482-70ba-4773-b615-ed887f4da6df, revision: r38a87214a2aa, data: Used, disks: [{name: root, claimName: solo-0-root, uid: 251b658e-ab47-4d2e-b6c9-674965fceebe, instance: cee557d6-aca5-4d24-bd41-07f1c4479ab5}], rootVolume: 251b658e-ab47-4d2e-b6c9-674965fceebe, installed: true, addresses: [10.244.173.174], macAddress: '02:9c:9c:8a:06:b5', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/moving.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: Provisioned, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:46Z', reason: RequestFailed, message: 'failed to evict solo-0 for the drain of tainted: failed to delete pod virt-launcher-solo-0-prht6: denied by the policy no-evictions'}, {type: Placed, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: Placed, message: tainted}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: Healthy, message: 1 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 is not selected; host-1 is not selected; host-2 is not selected; spare is not selected; tainted lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed). Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: preflight-rehearsal
    namespace: rehearsal
    uid: 4f4133fc-e7c5-4a18-8fdb-8c854b99634f
    generation: 1
    creationTimestamp: '2027-01-03T15:59:43Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    labels: {kubevirt-redfish.io/rehearsal: 'true'}
  spec: {allowDowntime: true, architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Delete, firmware: UEFI, health: {installTimeout: 10m, stabilization: 1m, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 1Gi}, template: {spec: {domain: {devices: {autoattachPodInterface: false, interfaces: null}}, networks: null}}, terminationGracePeriodSeconds: 1}
  status: {observedGeneration: 1, healthyMembers: 0, disruptionsAllowed: 0, members: [{name: preflight-rehearsal-0, phase: 'Off', vm: 7460f666-fb6d-4925-9d4c-42280a5f70c0, revision: rad4766724092, data: Blank, disks: [{name: root, claimName: preflight-rehearsal-0-root, uid: 1cb3b6ec-c8ac-4df8-bc77-d6f0332c0b16}], rootVolume: 1cb3b6ec-c8ac-4df8-bc77-d6f0332c0b16, bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/rehearsal.preflight-rehearsal-0', bmcSecretName: preflight-rehearsal-0-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:44Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: NotRunning, message: preflight-rehearsal-0 is not running}, {type: Installing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: AwaitingInstaller, message: member preflight-rehearsal-0 of preflight-rehearsal is off}, {type: Available, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: NotInstalled, message: 0 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: Findings, message: "VirtualMachine preflight-rehearsal-0: mac-address: It lists no network interface. The default one gets a new MAC address on every start, and installers identify machines by it.\nVirtualMachine preflight-rehearsal-0: termination-grace-period: Its termination grace period is short: a drain forces the guest off 1 s after requesting shutdown."}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: AwaitingInstallation, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: restored
    uid: 3cede36b-8dc3-460d-a655-bdc692b8efc5
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/confirm: 4d5d9eb60f
      kubevirt-redfish.io/identity-namespace: restored
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 1, disruptionsAllowed: 0, members: [{name: solo-0, phase: Healthy, host: host-0, instance: 85459190-4020-403f-ad50-60dc523c7a56, readySince: '2027-01-03T15:59:43Z', guestAgent: true, vm: e49165e2-83aa-458d-855c-e51eb85f9e09, revision: r50658e0f2988, data: Used, disks: [{name: root, claimName: solo-0-copy, uid: a799ed09-3a99-4f8c-b478-f1e22ee5b49b, instance: 85459190-4020-403f-ad50-60dc523c7a56}], rootVolume: a799ed09-3a99-4f8c-b478-f1e22ee5b49b, installed: true, lastDisruption: '2027-01-03T15:59:42Z', addresses: [10.244.156.133], macAddress: '02:70:2f:16:4b:5a', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/restored.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: Provisioned, message: ''}, {type: Placed, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:42Z', reason: Placed, message: host-0}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:39Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: Healthy, message: 1 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:44Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: DowntimeNotAllowed, message: solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:43Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:38Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: stabilizing
    uid: 68b8dc68-5133-45e4-b98d-0ca13bb66cce
    generation: 2
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: stabilizing
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1h, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 2, healthyMembers: 0, disruptionsAllowed: 0, members: [{name: solo-0, phase: Starting, message: waiting for the 1h0m0s stabilization period, host: host-2, instance: 7ddedd19-a640-46fb-bb2b-3ab9e354ccd7, readySince: '2027-01-03T15:59:43Z', guestAgent: true, vm: 71e990bf-7e6b-4c6e-a051-c59a3d863d08, revision: r7ea600cf83b7, data: Used, disks: [{name: root, claimName: solo-0-root, uid: 6e4a2db6-43b3-4afe-b239-e29e9a9a2c93, instance: 7ddedd19-a640-46fb-bb2b-3ab9e354ccd7}], rootVolume: 6e4a2db6-43b3-4afe-b239-e29e9a9a2c93, installed: true, lastDisruption: '2027-01-03T15:59:42Z', addresses: [10.244.17.250], macAddress: '02:fc:eb:62:52:95', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/stabilizing.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: PreflightPassed, status: 'False', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:37Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}, {type: Provisioned, status: 'True', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:39Z', reason: Provisioned, message: ''}, {type: Placed, status: 'True', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:42Z', reason: Placed, message: host-2}, {type: Installing, status: 'False', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:41Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:43Z', reason: QuorumHeld, message: '0 of 1 members are healthy, and 1 in the stabilization period'}, {type: Degraded, status: 'True', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:42Z', reason: MemberStarting, message: 'member solo-0 of solo is starting: waiting for the 1h0m0s stabilization period; evictions of healthy members are blocked'}, {type: Drainable, status: 'False', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:42Z', reason: DowntimeNotAllowed, message: solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance}, {type: Progressing, status: 'False', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:39Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:39Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 2, lastTransitionTime: '2027-01-03T15:59:38Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: unstarted
    uid: 42a0bb0f-709f-4c7f-a7ca-9d6c0fd16313
    generation: 1
    creationTimestamp: '2027-01-03T15:59:35Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi, source: {http: {url: 'http://127.0.0.1:18001/os.img'}}}, terminationGracePeriodSeconds: 300}
  status: {observedGeneration: 1, healthyMembers: 0, disruptionsAllowed: 0, members: [{name: solo-0, phase: 'Off', vm: 0a4f6beb-34cd-4791-a73a-e98b44caf0ec, revision: rf2f8fdca8e75, data: Blank, disks: [{name: root, claimName: solo-0-root, uid: b02d997f-3b19-4d46-b034-f0e6c4979233}], rootVolume: b02d997f-3b19-4d46-b034-f0e6c4979233, macAddress: '02:94:24:b0:0c:93', bmcAddress: 'redfish-virtualmedia+https://127.0.0.1:18443/redfish/v1/Systems/unstarted.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NotRunning, message: solo-0 is not running}, {type: Installing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AwaitingInstaller, message: 'member solo-0 of solo is off; a member from an image needs no installer, and is installed once it has been healthy'}, {type: Available, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NotInstalled, message: 0 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:36Z', reason: AwaitingInstallation, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:37Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected; tainted is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: 7b83075d-9750-4543-9470-f3696b478e35
    generation: 1
    creationTimestamp: '2027-01-03T15:59:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/maintenance-uid: 7b83075d-9750-4543-9470-f3696b478e35
  spec: {hold: {until: Rebooted}, hosts: [spare], onFailure: Stop, order: Listed, timeouts: {check: 2h, drain: 30m, hold: 0s, return: 1h}}
  status: {observedGeneration: 1, phase: Running, progress: 0/1, message: spare is drained and held until it reboots, warnings: [tainted has the taint kubevirt.io/drain; members that do not tolerate it are evicted as quorum allows], hosts: [{name: spare, step: Holding, since: '2027-01-03T15:59:41.984023Z', bootID: '1'}], conditions: [{type: Held, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:41Z', reason: Holding, message: spare is drained and held until it reboots}, {type: Complete, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:41Z', reason: Running, message: ''}, {type: Failed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-03T15:59:41Z', reason: Running, message: ''}]}
