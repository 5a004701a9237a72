- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: 0c8fb9bc-9e10-4eac-8003-7ccadf758a2f
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-0, kubevirt.io/schedulable: 'true', pool: hosts}
    annotations:
      kubevirt-redfish.io/control-plane-overrides: '[{"controlPlanes":["damaged/edge"],"user":"admin","reason":"cluster-upgrade","until":"2027-01-01T18:55:09Z"}]'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: ccf91e85-ab03-4a81-a35c-810b3fc752bc
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-1, kubevirt.io/schedulable: 'true', pool: hosts}
    annotations:
      kubevirt-redfish.io/control-plane-overrides: '[{"controlPlanes":["damaged/edge"],"user":"admin","reason":"cluster-upgrade","until":"2027-01-01T18:55:09Z"}]'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: 91bf839e-94ab-49c3-b5ed-109aff057f52
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-2, kubevirt.io/schedulable: 'true', pool: hosts}
    annotations:
      kubevirt-redfish.io/control-plane-overrides: '[{"controlPlanes":["damaged/edge"],"user":"admin","reason":"cluster-upgrade","until":"2027-01-01T18:55:09Z"}]'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: d3ac4db8-9628-41b7-8ffe-6f27707409e3
    labels: {remediation.medik8s.io/exclude-from-remediation: 'true', spare: 'true'}
    annotations:
      kubevirt-redfish.io/control-plane-overrides: '[{"controlPlanes":["damaged/edge"],"user":"admin","reason":"cluster-upgrade","until":"2027-01-01T18:55:09Z"}]'
      kubevirt-redfish.io/cordoned-by: firmware-update
      kubevirt-redfish.io/remediation-excluded-by: firmware-update
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: cf414e41-575f-45c7-bb85-0a20eeabb164
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r986b5c5a0f1d"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:10"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}},{"name":"etcd","dataVolume":{"name":"prod-0-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"8fe3b7b9-02af-47bd-8faf-82af0eb00ed2","secureBoot":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"cf414e41-575f-45c7-bb85-0a20eeabb164","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"445887c5-051c-4e0c-80da-50faa2d80689","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r986b5c5a0f1d}}, spec: {domain: {resources: {requests: {cpu: '12'}}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:10'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-0-root}}, {name: etcd, dataVolume: {name: prod-0-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: 2f3d6b9b-c32b-436e-abfd-f59d1e780d8d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r31f50ef4002a"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:11"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}},{"name":"etcd","dataVolume":{"name":"prod-1-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"f90eca8b-dc19-4e0f-98e4-7d06274b01eb","secureBoot":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"2f3d6b9b-c32b-436e-abfd-f59d1e780d8d","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"64bbac99-9195-4d86-8621-c0664612e64f","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r31f50ef4002a}}, spec: {domain: {resources: {requests: {cpu: '12'}}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:11'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-1-root}}, {name: etcd, dataVolume: {name: prod-1-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: 85afc21a-1670-4f02-98bd-74c6b4590e5c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r79057c68d532"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:12"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}},{"name":"etcd","dataVolume":{"name":"prod-2-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"930c58e9-8fdd-4172-99e9-4d23ba92c4d9","secureBoot":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"85afc21a-1670-4f02-98bd-74c6b4590e5c","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"0205865b-3b32-4b26-8ed6-fc7f35deefa4","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: prod}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r79057c68d532}}, spec: {domain: {resources: {requests: {cpu: '12'}}, cpu: {cores: 12, sockets: 1, threads: 1}, memory: {guest: 32Gi}, machine: {type: q35}, firmware: {uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, bootloader: {efi: {secureBoot: true, persistent: true}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, features: {acpi: {}, smm: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: etcd, disk: {bus: virtio}, serial: etcd, dedicatedIOThread: true}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: machines, bridge: {}, macAddress: '02:00:5e:00:53:12'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: prod-2-root}}, {name: etcd, dataVolume: {name: prod-2-etcd}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: machines, multus: {networkName: machines}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: damaged
    uid: 33ae09e1-58d9-4b0d-86f1-02d672c8a5cd
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r2d7c4b8a563d"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"f998877a-6099-5e58-a50f-957d558f4c31","serial":"f998877a-6099-5e58-a50f-957d558f4c31"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:57:83:4a:1f:f4"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"5e6cdb76-6267-4abd-afd9-93047bfd6a06","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"33ae09e1-58d9-4b0d-86f1-02d672c8a5cd","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"17aa44c8-edd2-42d4-a57d-4a21eb4b4b4b","phase":"Healthy","deletedClaim":"edge-0-root"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: edge}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r2d7c4b8a563d}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: f998877a-6099-5e58-a50f-957d558f4c31, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: f998877a-6099-5e58-a50f-957d558f4c31}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:57:83:4a:1f:f4'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: edge-0-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: damaged
    uid: 4172e885-fe1f-4270-a1d3-c6f49a12b84a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r7baa9e3e0cb0"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"8983cef3-9a40-5c4d-a5fb-3a1ad5978b93","serial":"8983cef3-9a40-5c4d-a5fb-3a1ad5978b93"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:1c:2c:e2:88:37"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"ca4b0dd9-344c-47e4-954a-9fd8d4e035df","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"4172e885-fe1f-4270-a1d3-c6f49a12b84a","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"6a1bd7e3-00bc-4007-9e71-add6f18a2f77","phase":"Starting","lostDisk":"PersistentVolumeClaim edge-1-copy is not the one that the member ran on (edge-1-root)"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: edge}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r7baa9e3e0cb0}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 8983cef3-9a40-5c4d-a5fb-3a1ad5978b93, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 8983cef3-9a40-5c4d-a5fb-3a1ad5978b93}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:1c:2c:e2:88:37'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, persistentVolumeClaim: {claimName: edge-1-copy}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: damaged
    uid: df36c872-ec9e-41ca-a89b-6564a1c4708a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"ra1dca678fa21"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"da1beb4d-8129-50de-ac4f-56d4cd567a34","serial":"da1beb4d-8129-50de-ac4f-56d4cd567a34"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:b3:37:33:b0:30"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"f73f2e4f-d545-4f64-83ed-0d746ff1c415","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"df36c872-ec9e-41ca-a89b-6564a1c4708a","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"8f65ab33-17d7-457c-9ae8-bd424dfb0b9c","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: edge}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: ra1dca678fa21}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: da1beb4d-8129-50de-ac4f-56d4cd567a34, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: da1beb4d-8129-50de-ac4f-56d4cd567a34}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:b3:37:33:b0:30'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: edge-2-root}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: fresh-0
    namespace: installing
    uid: c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: fresh}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"fresh"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"fresh"},"annotations":{"kubevirt-redfish.io/revision":"r8e934f3dc343"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"f743683b-3213-58d1-bd8f-203a7eef19fe","serial":"f743683b-3213-58d1-bd8f-203a7eef19fe"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:97:ba:bf:88:d7"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"fresh"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"fresh-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc","id":"cc5078c6f790","state":"done","medium":{"v":1,"id":"1ef6423ccc2f","insert":1,"state":"empty","since":"2027-01-01T10:55:04.423894803Z"},"reset":"On","since":"2027-01-01T10:55:04.423894803Z","applied":"2027-01-01T10:55:05.553452836Z","ended":"2027-01-01T10:55:06Z"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"83b053d3-3c6f-4162-95a8-ac20c187d49b","secureBoot":false}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc","vmi":"16b296ba-4407-42f2-8789-3dcaecf7cbef","since":"2027-01-01T10:55:06Z","end":"Stopped","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc","id":"1ef6423ccc2f","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","hot":true,"since":"2027-01-01T10:55:04.423894803Z","ended":"2027-01-01T10:55:05.553452836Z"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc","controlPlane":"fresh","members":["fresh-0","fresh-1","fresh-2"],"vmi":"16b296ba-4407-42f2-8789-3dcaecf7cbef","phase":"Installing","unused":{"claims":{"fresh-0-root":"efdb30f9-34c5-4153-8280-f0773f2b41c7"},"until":"2027-01-01T13:55:06Z"}}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc","id":"1ee8245894e6","reset":"On","state":"done","since":"2027-01-01T10:55:05Z","ended":"2027-01-01T10:55:05Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  spec: {runStrategy: Halted, template: {metadata: {labels: {vcp-cluster: fresh}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r8e934f3dc343}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: f743683b-3213-58d1-bd8f-203a7eef19fe, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: f743683b-3213-58d1-bd8f-203a7eef19fe}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:97:ba:bf:88:d7'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: fresh-0-root}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-luynisekizjnq27dpdmnvisz, hotpluggable: true}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: fresh-1
    namespace: installing
    uid: 0bef1822-3fa9-4357-872a-986766035a73
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: fresh}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"fresh"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"fresh"},"annotations":{"kubevirt-redfish.io/revision":"r71ff7bc309b2"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"4e1b8f69-d830-58fc-943a-c9b2e52fa7b5","serial":"4e1b8f69-d830-58fc-943a-c9b2e52fa7b5"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:6d:42:b5:5d:f4"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"fresh"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"fresh-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"0bef1822-3fa9-4357-872a-986766035a73","id":"b94c9ac7eb88","state":"done","medium":{"v":1,"id":"17d37973c939","insert":1,"state":"empty","since":"2027-01-01T10:55:05.068971961Z"},"reset":"On","since":"2027-01-01T10:55:05.068971961Z","applied":"2027-01-01T10:55:06.447769906Z","ended":"2027-01-01T10:55:07Z"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"a2355f3b-711d-4fa9-b4d0-68a22d166def","secureBoot":false}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"0bef1822-3fa9-4357-872a-986766035a73","vmi":"f5f78bf2-b5fe-4828-9cb6-d3517518466d","since":"2027-01-01T10:55:07Z","end":"Restarted","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"0bef1822-3fa9-4357-872a-986766035a73","id":"17d37973c939","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","hot":true,"since":"2027-01-01T10:55:05.068971961Z","ended":"2027-01-01T10:55:06.447769906Z"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"0bef1822-3fa9-4357-872a-986766035a73","controlPlane":"fresh","members":["fresh-0","fresh-1","fresh-2"],"vmi":"f5f78bf2-b5fe-4828-9cb6-d3517518466d","phase":"Installing","unused":{"claims":{"fresh-1-root":"bc888405-bd24-4085-b8c4-e4a63c0d6f8a"},"until":"2027-01-01T13:55:06Z"}}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"0bef1822-3fa9-4357-872a-986766035a73","id":"c17ca69e33d3","reset":"On","state":"done","since":"2027-01-01T10:55:06Z","ended":"2027-01-01T10:55:06Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r71ff7bc309b2}, labels: {vcp-cluster: fresh}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: default, masquerade: {}, macAddress: '02:6d:42:b5:5d:f4'}]}, firmware: {uuid: 4e1b8f69-d830-58fc-943a-c9b2e52fa7b5, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 4e1b8f69-d830-58fc-943a-c9b2e52fa7b5}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, terminationGracePeriodSeconds: 300, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], volumes: [{name: root, dataVolume: {name: fresh-1-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-m536ntvltffv42bj2xb6jsit}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: fresh-2
    namespace: installing
    uid: 9ebf7068-f962-4d2e-8a90-608ae1c9756b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: fresh}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"fresh"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"fresh"},"annotations":{"kubevirt-redfish.io/revision":"r349ac7737751"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db","serial":"23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:fd:ae:10:57:6a"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"fresh"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"fresh-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"9ebf7068-f962-4d2e-8a90-608ae1c9756b","id":"01c722e80cbc","state":"done","medium":{"v":1,"id":"726b1f5150e9","insert":1,"state":"empty","since":"2027-01-01T10:55:05.735432602Z"},"reset":"On","since":"2027-01-01T10:55:05.735432602Z","applied":"2027-01-01T10:55:07.924366887Z","ended":"2027-01-01T10:55:08Z"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"38c5f5c0-0b8a-4019-8ff8-a233d574f9fb","secureBoot":false}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"9ebf7068-f962-4d2e-8a90-608ae1c9756b","vmi":"eb8da78b-6ed8-46b6-a818-ba48a3deeeef","since":"2027-01-01T10:55:13Z","again":true,"image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"9ebf7068-f962-4d2e-8a90-608ae1c9756b","id":"726b1f5150e9","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","hot":true,"since":"2027-01-01T10:55:05.735432602Z","ended":"2027-01-01T10:55:07.924366887Z"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"9ebf7068-f962-4d2e-8a90-608ae1c9756b","controlPlane":"fresh","members":["fresh-0","fresh-1","fresh-2"],"vmi":"7b46fb8a-fc7e-42d1-bb6f-79c354ef4a94","phase":"Installing","unused":{"claims":{"fresh-2-root":"05b47099-56b2-4fe2-aa17-a44620e660b9"},"until":"2027-01-01T13:55:08Z"}}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"9ebf7068-f962-4d2e-8a90-608ae1c9756b","id":"3899ecf2fddf","reset":"On","state":"done","since":"2027-01-01T10:55:07Z","ended":"2027-01-01T10:55:08Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r349ac7737751}, labels: {vcp-cluster: fresh}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: default, masquerade: {}, macAddress: '02:fd:ae:10:57:6a'}]}, firmware: {uuid: 23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, terminationGracePeriodSeconds: 300, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], volumes: [{name: root, dataVolume: {name: fresh-2-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-wxw4dasu57sicbrxigkxzndu}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: restored
    uid: dcc4b700-6173-46ba-a8d1-eb48866745e0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r50658e0f2988"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"0c81d0e2-918d-589a-b240-839b29ad400f","serial":"0c81d0e2-918d-589a-b240-839b29ad400f"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:70:2f:16:4b:5a"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"c127cde5-7cfc-45b3-94d6-ed5b82fb85a0","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"dcc4b700-6173-46ba-a8d1-eb48866745e0","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"88d04e3f-cd40-4b5a-ae07-f9e5d649dcc6","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: fd71a7df-1fbf-4a35-b014-a2748f20ed7a, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: restored, uid: c603a5c5-9cab-4033-bd6b-c21093b9fd19}]
  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: solo}, annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r50658e0f2988}}, spec: {domain: {resources: {}, cpu: {cores: 8, sockets: 1, threads: 1}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 0c81d0e2-918d-589a-b240-839b29ad400f, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 0c81d0e2-918d-589a-b240-839b29ad400f}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 1, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 2}], interfaces: [{name: default, masquerade: {}, macAddress: '02:70:2f:16:4b:5a'}]}}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, persistentVolumeClaim: {claimName: solo-0-copy}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-importing
    namespace: vms
    uid: f621ada2-d776-4976-8863-209bb53683b2
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"f621ada2-d776-4976-8863-209bb53683b2","id":"926dca160504","state":"importing","medium":{"v":1,"vm":"f621ada2-d776-4976-8863-209bb53683b2","id":"7534f6a536ee","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","since":"2027-01-01T10:55:18.954251583Z"},"reset":"On","blank":true,"previous":{"strategy":"Halted"},"since":"2027-01-01T10:55:18.954251583Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 96867c98-cd66-430c-ac13-18f74eca42c0}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, volumes: [{name: root, dataVolume: {name: action-importing-root}}], networks: [{name: net, pod: {}}], architecture: amd64}}, dataVolumeTemplates: [{metadata: {name: action-importing-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}]}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold
    namespace: vms
    uid: 20003e8d-7425-4c6b-9351-08e3ce283080
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"86e54bc8-aab5-4b58-98bf-cbd61fdf293b","since":"2027-01-01T10:54:50.880617015Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"20003e8d-7425-4c6b-9351-08e3ce283080","vmi":"86e54bc8-aab5-4b58-98bf-cbd61fdf293b","since":"2027-01-01T10:54:47Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 2, masquerade: {}, name: net}]}, firmware: {uuid: 78ac0c68-3ad7-4ffa-9fe5-85062405196f}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: image-started
    namespace: vms
    uid: c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3","id":"80aeff94e4d4","state":"done","medium":{"v":1,"id":"256507b8aecf","insert":1,"state":"empty","since":"2027-01-01T10:54:49.023644581Z"},"reset":"On","blank":true,"since":"2027-01-01T10:54:49.023644581Z","applied":"2027-01-01T10:54:51.531510909Z","ended":"2027-01-01T10:54:52Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3","vmi":"b7ab8b11-448f-4403-951e-973b90845e38","since":"2027-01-01T10:54:52Z","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3","id":"256507b8aecf","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","hot":true,"since":"2027-01-01T10:54:49.023644581Z","ended":"2027-01-01T10:54:51.531510909Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3","id":"e882560565d7","reset":"On","state":"done","since":"2027-01-01T10:54:51Z","ended":"2027-01-01T10:54:51Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {dataVolumeTemplates: [{metadata: {name: image-started-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}], runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: f2e4a64f-3483-471e-b0c7-451af8f5c199, bootloader: {efi: {secureBoot: false}}}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{name: root, dataVolume: {name: image-started-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-4s5zpdg2chvgt76a2nrhlux5}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: installer-booted
    namespace: vms
    uid: ac2744b3-267e-49ad-bc67-4b248b9d8e92
    annotations:
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"ac2744b3-267e-49ad-bc67-4b248b9d8e92","vmi":"8df4cc01-dfa1-40b2-8536-be8031a3821f","since":"2027-01-01T10:54:34Z","booted":"2027-01-01T10:54:34.222481202Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: f4cf9ba7-e949-41cd-b8e9-ba44e86816d6, bootloader: {efi: {secureBoot: false}}}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: labelled
    namespace: vms
    uid: 467c56dc-74fa-4293-afab-9fafe766c42e
    annotations:
      kubevirt-redfish.io/manufacturer: Example
      kubevirt-redfish.io/model: Rack 7
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: d6cdc561-a047-4f29-8f17-a4edc48b2053}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: once
    namespace: vms
    uid: 8cac386d-8711-4da1-9c0a-c0a0140be980
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":244,"generation":1,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"8cac386d-8711-4da1-9c0a-c0a0140be980","id":"5bf72615c010","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","user":"reader","hot":true,"since":"2027-01-01T10:54:40.571762514Z","ended":"2027-01-01T10:54:51.991237886Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: a9e18c31-a7e3-491a-aa95-f509312ab0f3}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: passed-over
    namespace: vms
    uid: cb73d82d-d091-44a0-b68d-fa9603ea644b
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"cb73d82d-d091-44a0-b68d-fa9603ea644b","id":"6b8c2c0bbac9","state":"done","medium":{"v":1,"id":"0abccd98b186","insert":1,"state":"empty","since":"2027-01-01T10:54:47.630597437Z"},"reset":"On","blank":true,"since":"2027-01-01T10:54:47.630597437Z","applied":"2027-01-01T10:54:49.656602096Z","ended":"2027-01-01T10:54:50Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"cb73d82d-d091-44a0-b68d-fa9603ea644b","vmi":"8df22a01-0f0b-41f2-8450-12d17edc2439","since":"2027-01-01T10:54:50Z","image":"PassedOver","reason":"Not Found","blankAt":3}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"cb73d82d-d091-44a0-b68d-fa9603ea644b","id":"0abccd98b186","insert":1,"state":"ready","image":"http://127.0.0.1:18001/data.iso","hot":true,"since":"2027-01-01T10:54:47.630597437Z","ended":"2027-01-01T10:54:49.656602096Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"cb73d82d-d091-44a0-b68d-fa9603ea644b","id":"ea6eed9cff14","reset":"On","state":"done","since":"2027-01-01T10:54:49Z","ended":"2027-01-01T10:54:50Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {dataVolumeTemplates: [{metadata: {name: passed-over-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}], runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 05238801-dad8-49c8-b2fd-cc071cdad853, bootloader: {efi: {secureBoot: false}}}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{name: root, dataVolume: {name: passed-over-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-htirhdsl6rdciv6mvffaeqq4}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: 0d98c1ff-42c8-4980-8adf-544541ef56d8
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"0d98c1ff-42c8-4980-8adf-544541ef56d8","id":"67b00d0dbd14","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","since":"2027-01-01T10:55:20.149008581Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"0d98c1ff-42c8-4980-8adf-544541ef56d8","id":"c2df9472448f","reset":"On","state":"waiting","since":"2027-01-01T10:55:20Z","strategy":"Halted"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 7d8c9cf7-a527-4e6b-8024-0c0db224829c}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-forced
    namespace: vms
    uid: 3dd0d9b3-b8be-4392-8768-fc274bdec961
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"3dd0d9b3-b8be-4392-8768-fc274bdec961","id":"0a97dbdd35be","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","since":"2027-01-01T10:55:24.621506117Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"3dd0d9b3-b8be-4392-8768-fc274bdec961","id":"f52876e138d0","reset":"ForceRestart","state":"waiting","since":"2027-01-01T10:55:25Z","strategy":"Halted","forced":"2027-01-01T10:55:25Z","notBefore":"2027-01-01T10:55:30.26625117Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 0302b96e-8c47-44a4-b818-fb362dec30ac}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-manual
    namespace: vms
    uid: 993c57e4-eea7-4f34-945f-62a4768edcbf
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"993c57e4-eea7-4f34-945f-62a4768edcbf","id":"8a0e349cebca","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","since":"2027-01-01T10:55:22.877573865Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"993c57e4-eea7-4f34-945f-62a4768edcbf","id":"1622cd2fc62c","reset":"On","state":"waiting","since":"2027-01-01T10:55:23Z","strategy":"Manual","lastRun":"2027-01-01T10:54:25Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 7527d513-a93b-4982-9a04-652c81da5224}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
  status: {conditions: [{type: Ready, status: 'False', lastProbeTime: null, lastTransitionTime: '2027-01-01T10:54:25Z', reason: VMINotExists, message: VMI does not exist}]}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-shutdown
    namespace: vms
    uid: 68e5a957-c18a-4c4c-b859-727c165b1078
    annotations:
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"68e5a957-c18a-4c4c-b859-727c165b1078","id":"5d86c8b536ff","reset":"On","state":"waiting","since":"2027-01-01T10:55:21Z","strategy":"Halted","graceful":"c0a1d130-b21c-4652-8bfa-8962c3c975b1","noStopRequest":true}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true'}}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 5dd72c96-7b99-4f86-b3c7-64ea4a484b3c}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: restart
    namespace: vms
    uid: 3d80fa6f-c5ce-4d7d-acbe-8345dc423b23
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","restart":"2be91ed5-de37-41ee-bd36-f42569b093a8","restartGeneration":2}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"3d80fa6f-c5ce-4d7d-acbe-8345dc423b23","vmi":"2be91ed5-de37-41ee-bd36-f42569b093a8","since":"2027-01-01T10:54:45Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 1e6546a4-29be-4fec-b020-cab9f668bebc}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: fresh-2
    namespace: installing
    uid: eb8da78b-6ed8-46b6-a818-ba48a3deeeef
    labels: {vcp-cluster: fresh}
    annotations:
      descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true'
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":""}'
      kubevirt-redfish.io/revision: r349ac7737751
  spec: {domain: {resources: {requests: {memory: 16Gi}}, cpu: {cores: 8, sockets: 1, threads: 1, model: host-model}, memory: {guest: 16Gi}, machine: {type: q35}, firmware: {uuid: 23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db, bootloader: {efi: {secureBoot: false, persistent: true}}, serial: 23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2, serial: root}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 1}], interfaces: [{name: default, masquerade: {}, macAddress: '02:fd:ae:10:57:6a'}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}], evictionStrategy: None, terminationGracePeriodSeconds: 300, volumes: [{name: root, dataVolume: {name: fresh-2-root}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-wxw4dasu57sicbrxigkxzndu, hotpluggable: true}}], readinessProbe: {guestAgentPing: {}, initialDelaySeconds: 120, timeoutSeconds: 10, periodSeconds: 20, successThreshold: 3, failureThreshold: 3}, networks: [{name: default, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold
    namespace: vms
    uid: 86e54bc8-aab5-4b58-98bf-cbd61fdf293b
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 78ac0c68-3ad7-4ffa-9fe5-85062405196f}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}], interfaces: [{name: net, masquerade: {}, bootOrder: 1}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: image-started
    namespace: vms
    uid: b7ab8b11-448f-4403-951e-973b90845e38
    annotations:
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: f2e4a64f-3483-471e-b0c7-451af8f5c199, bootloader: {efi: {secureBoot: false}}}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 1}], interfaces: [{name: net, masquerade: {}, bootOrder: 3}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, dataVolume: {name: image-started-root}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-4s5zpdg2chvgt76a2nrhlux5, hotpluggable: true}}], networks: [{name: net, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: installer-booted
    namespace: vms
    uid: 8df4cc01-dfa1-40b2-8536-be8031a3821f
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}}}'
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: f4cf9ba7-e949-41cd-b8e9-ba44e86816d6, bootloader: {efi: {secureBoot: false}}}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}], interfaces: [{name: net, masquerade: {}, bootOrder: 1}]}}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: passed-over
    namespace: vms
    uid: 8df22a01-0f0b-41f2-8450-12d17edc2439
    annotations:
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt.io/vm-generation: '3'
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 05238801-dad8-49c8-b2fd-cc071cdad853, bootloader: {efi: {secureBoot: false}}}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}, {name: kubevirt-redfish-cd, cdrom: {bus: sata}, bootOrder: 1}], interfaces: [{name: net, masquerade: {}, bootOrder: 3}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, dataVolume: {name: passed-over-root}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-htirhdsl6rdciv6mvffaeqq4, hotpluggable: true}}], networks: [{name: net, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: pending-shutdown
    namespace: vms
    uid: c0a1d130-b21c-4652-8bfa-8962c3c975b1
    deletionTimestamp: '2027-01-01T10:55:20Z'
    annotations:
      guest.kubevirt-redfish.io/ignore-acpi: 'true'
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 5dd72c96-7b99-4f86-b3c7-64ea4a484b3c}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, nodeSelector: {pool: hosts}, evictionStrategy: None, terminationGracePeriodSeconds: 3600, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: restart
    namespace: vms
    uid: 2be91ed5-de37-41ee-bd36-f42569b093a8
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
      kubevirt.io/vm-generation: '2'
  spec: {domain: {resources: {requests: {memory: 1Gi}}, cpu: {cores: 1, sockets: 1, threads: 1, model: host-model}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 1e6546a4-29be-4fec-b020-cab9f668bebc}, features: {acpi: {enabled: true}}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 2}], interfaces: [{name: net, masquerade: {}, bootOrder: 1}]}, rebootPolicy: Terminate}, nodeSelector: {pool: hosts}, evictionStrategy: None, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}
  status: {phase: Running}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: 75432181-59f6-44be-bade-c6623e1d698c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 27eb5dc2-e59b-4b82-856c-8ac13ca3c43b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: 340a73c5-a938-4ccb-b088-d82d9761a938
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: 32a50473-3617-4aec-9838-ff22c6a7357a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: ecb7c4e8-dd98-41fa-8527-436ccf485118
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: 028aca15-1fe3-4757-9be5-8e68166aa6d5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: damaged
    uid: 491331d4-d6c0-472f-95af-08ad9ba127dd
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"48b025a2-5c00-4bcb-b7cf-1972a6503087"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: damaged
    uid: e16a5e4f-6178-478a-b13f-399c335ca462
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"48b025a2-5c00-4bcb-b7cf-1972a6503087"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: damaged
    uid: 4a09a044-1634-4ed0-8e05-3f20b5582e48
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"48b025a2-5c00-4bcb-b7cf-1972a6503087"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: fresh-0-root
    namespace: installing
    uid: 819c1d09-d68f-47ce-af5b-78140f31a940
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-0, vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"6faf6237-48e2-4c1a-abe2-b6595aedb480"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: fresh-1-root
    namespace: installing
    uid: 0625dd64-2654-497a-96a9-340cd9f74f16
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-1, vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"6faf6237-48e2-4c1a-abe2-b6595aedb480"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: fresh-2-root
    namespace: installing
    uid: f4c40b58-af30-4787-a9fb-f53201a23031
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-2, vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"6faf6237-48e2-4c1a-abe2-b6595aedb480"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-luynisekizjnq27dpdmnvisz
    namespace: installing
    uid: f6283506-2421-4cba-8504-be83ff30b82b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-0, uid: c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 10Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-m536ntvltffv42bj2xb6jsit
    namespace: installing
    uid: 5a85cb5f-8891-4b13-b96d-a83474af909d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-1, uid: 0bef1822-3fa9-4357-872a-986766035a73}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 10Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-wxw4dasu57sicbrxigkxzndu
    namespace: installing
    uid: 5073be51-b3f0-432a-953f-586a7058cf1a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-2, uid: 9ebf7068-f962-4d2e-8a90-608ae1c9756b}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 10Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: restored
    uid: b0e98898-3015-4e75-9686-2b190751bf90
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"fd71a7df-1fbf-4a35-b014-a2748f20ed7a"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: action-importing-root
    namespace: vms
    uid: 904c0f43-8125-41de-a8ab-e71ab5f764c3
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-importing, uid: f621ada2-d776-4976-8863-209bb53683b2, controller: true, blockOwnerDeletion: true}]
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: image-started-root
    namespace: vms
    uid: 75a7a57d-eef2-42c6-9164-9ccb4a0f21b8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: image-started, uid: c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3, controller: true, blockOwnerDeletion: true}]
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-4s5zpdg2chvgt76a2nrhlux5
    namespace: vms
    uid: 516d1345-36a7-400e-a7d9-a5e6fd4f6db1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: image-started, uid: c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 10Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-htirhdsl6rdciv6mvffaeqq4
    namespace: vms
    uid: 3402472e-8759-403e-94a0-9b377f8b4be2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: passed-over, uid: cb73d82d-d091-44a0-b68d-fa9603ea644b}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/data.iso'}}, storage: {resources: {requests: {storage: 10Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc
    namespace: vms
    uid: 726d0ff1-89a1-4846-9eb8-aea858dcb578
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: 8cac386d-8711-4da1-9c0a-c0a0140be980}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso', secretRef: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc}}, storage: {resources: {requests: {storage: 10Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: passed-over-root
    namespace: vms
    uid: bc8c0529-a059-4b5c-8139-ff01593d1bba
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: passed-over, uid: cb73d82d-d091-44a0-b68d-fa9603ea644b, controller: true, blockOwnerDeletion: true}]
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-0-cf414
    namespace: cp
    uid: 8fe3b7b9-02af-47bd-8faf-82af0eb00ed2
    labels: {persistent-state-for: prod-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-0, uid: cf414e41-575f-45c7-bb85-0a20eeabb164, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-8fe3b7b9-02af-47bd-8faf-82af0eb00ed2}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-1-2f3d6
    namespace: cp
    uid: f90eca8b-dc19-4e0f-98e4-7d06274b01eb
    labels: {persistent-state-for: prod-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-1, uid: 2f3d6b9b-c32b-436e-abfd-f59d1e780d8d, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-f90eca8b-dc19-4e0f-98e4-7d06274b01eb}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-2-85afc
    namespace: cp
    uid: 930c58e9-8fdd-4172-99e9-4d23ba92c4d9
    labels: {persistent-state-for: prod-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: prod-2, uid: 85afc21a-1670-4f02-98bd-74c6b4590e5c, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-930c58e9-8fdd-4172-99e9-4d23ba92c4d9}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: fd350741-9fbe-4399-bc49-b44eafe03572
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-fd350741-9fbe-4399-bc49-b44eafe03572"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"etcd","claim":"prod-0-etcd","acceptedBy":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-0-etcd, uid: 75432181-59f6-44be-bade-c6623e1d698c, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, volumeName: pvc-fd350741-9fbe-4399-bc49-b44eafe03572, storageClassName: standard, volumeMode: Block}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 5d31ddf6-ac72-45a5-8946-0561a72247f6
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-5d31ddf6-ac72-45a5-8946-0561a72247f6"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"root","claim":"prod-0-root","acceptedBy":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-0-root, uid: 27eb5dc2-e59b-4b82-856c-8ac13ca3c43b, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, volumeName: pvc-5d31ddf6-ac72-45a5-8946-0561a72247f6, storageClassName: standard, volumeMode: Block}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 200Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: 18ba5726-173d-430b-a50b-55a41cd7d615
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-18ba5726-173d-430b-a50b-55a41cd7d615"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"etcd","claim":"prod-1-etcd","acceptedBy":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-1-etcd, uid: 340a73c5-a938-4ccb-b088-d82d9761a938, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, volumeName: pvc-18ba5726-173d-430b-a50b-55a41cd7d615, storageClassName: standard, volumeMode: Block}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-root
    namespace: cp
    uid: ead2df50-45e4-4516-a81d-4a5d289e1749
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-ead2df50-45e4-4516-a81d-4a5d289e1749"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"root","claim":"prod-1-root","acceptedBy":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-1-root, uid: 32a50473-3617-4aec-9838-ff22c6a7357a, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, volumeName: pvc-ead2df50-45e4-4516-a81d-4a5d289e1749, storageClassName: standard, volumeMode: Block}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 200Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: a289140a-1ad8-4c4f-96fd-056a7ca72943
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-a289140a-1ad8-4c4f-96fd-056a7ca72943"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"etcd","claim":"prod-2-etcd","acceptedBy":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-2-etcd, uid: ecb7c4e8-dd98-41fa-8527-436ccf485118, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, volumeName: pvc-a289140a-1ad8-4c4f-96fd-056a7ca72943, storageClassName: standard, volumeMode: Block}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-root
    namespace: cp
    uid: 0743962c-06c0-459f-a5d7-932c322b56ff
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-0743962c-06c0-459f-a5d7-932c322b56ff"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"root","claim":"prod-2-root","acceptedBy":"ddfe664b-e693-4cfa-b09b-26f4b3b26c40"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: prod-2-root, uid: 028aca15-1fe3-4757-9be5-8e68166aa6d5, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, volumeName: pvc-0743962c-06c0-459f-a5d7-932c322b56ff, storageClassName: standard, volumeMode: Block}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 200Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: damaged
    uid: c8d7627a-f5a5-4f02-91ec-81aa84cb1a61
    deletionTimestamp: '2027-01-01T10:55:03Z'
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-c8d7627a-f5a5-4f02-91ec-81aa84cb1a61"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"48b025a2-5c00-4bcb-b7cf-1972a6503087"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: edge-0-root, uid: 491331d4-d6c0-472f-95af-08ad9ba127dd, controller: true, blockOwnerDeletion: true}]
    finalizers: [kubernetes.io/pvc-protection]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-c8d7627a-f5a5-4f02-91ec-81aa84cb1a61, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-copy
    namespace: damaged
    uid: 46346709-d01d-4d3f-9c84-781a4283d236
    labels: {kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-copy"}'
      volume.kubernetes.io/selected-node: host-0
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}, volumeName: pvc-46346709-d01d-4d3f-9c84-781a4283d236, storageClassName: standard}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 120Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: damaged
    uid: 33a8449b-5a17-4354-bb97-924a588064bd
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-33a8449b-5a17-4354-bb97-924a588064bd"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"48b025a2-5c00-4bcb-b7cf-1972a6503087"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: edge-1-root, uid: e16a5e4f-6178-478a-b13f-399c335ca462, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-33a8449b-5a17-4354-bb97-924a588064bd, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: damaged
    uid: b0ad79b5-4ae5-4c19-814f-85ed9dcfc381
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-b0ad79b5-4ae5-4c19-814f-85ed9dcfc381"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"48b025a2-5c00-4bcb-b7cf-1972a6503087"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: edge-2-root, uid: 4a09a044-1634-4ed0-8e05-3f20b5582e48, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-b0ad79b5-4ae5-4c19-814f-85ed9dcfc381, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-33ae0
    namespace: damaged
    uid: 5e6cdb76-6267-4abd-afd9-93047bfd6a06
    labels: {persistent-state-for: edge-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: edge-0, uid: 33ae09e1-58d9-4b0d-86f1-02d672c8a5cd, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-5e6cdb76-6267-4abd-afd9-93047bfd6a06}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-4172e
    namespace: damaged
    uid: ca4b0dd9-344c-47e4-954a-9fd8d4e035df
    labels: {persistent-state-for: edge-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: edge-1, uid: 4172e885-fe1f-4270-a1d3-c6f49a12b84a, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-ca4b0dd9-344c-47e4-954a-9fd8d4e035df}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-df36c
    namespace: damaged
    uid: f73f2e4f-d545-4f64-83ed-0d746ff1c415
    labels: {persistent-state-for: edge-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: edge-2, uid: df36c872-ec9e-41ca-a89b-6564a1c4708a, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-f73f2e4f-d545-4f64-83ed-0d746ff1c415}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: fresh-0-root
    namespace: installing
    uid: efdb30f9-34c5-4153-8280-f0773f2b41c7
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-0, vcp-cluster: fresh}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installing","for":"c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc","since":"2027-01-01T10:55:06Z"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"fresh-0","disk":"root","claim":"fresh-0-root","acceptedBy":"6faf6237-48e2-4c1a-abe2-b6595aedb480"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: fresh-0-root, uid: 819c1d09-d68f-47ce-af5b-78140f31a940, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-efdb30f9-34c5-4153-8280-f0773f2b41c7, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: fresh-1-root
    namespace: installing
    uid: bc888405-bd24-4085-b8c4-e4a63c0d6f8a
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-1, vcp-cluster: fresh}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installing","for":"0bef1822-3fa9-4357-872a-986766035a73","since":"2027-01-01T10:55:06Z"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"fresh-1","disk":"root","claim":"fresh-1-root","acceptedBy":"6faf6237-48e2-4c1a-abe2-b6595aedb480"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: fresh-1-root, uid: 0625dd64-2654-497a-96a9-340cd9f74f16, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-bc888405-bd24-4085-b8c4-e4a63c0d6f8a, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: fresh-2-root
    namespace: installing
    uid: 05b47099-56b2-4fe2-aa17-a44620e660b9
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-2, vcp-cluster: fresh}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installing","for":"9ebf7068-f962-4d2e-8a90-608ae1c9756b","since":"2027-01-01T10:55:08Z"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"fresh-2","disk":"root","claim":"fresh-2-root","acceptedBy":"6faf6237-48e2-4c1a-abe2-b6595aedb480"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: fresh-2-root, uid: f4c40b58-af30-4787-a9fb-f53201a23031, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-05b47099-56b2-4fe2-aa17-a44620e660b9, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-luynisekizjnq27dpdmnvisz
    namespace: installing
    uid: 2bf685b2-b32d-4028-a6fb-fdba552b1f49
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-luynisekizjnq27dpdmnvisz, uid: f6283506-2421-4cba-8504-be83ff30b82b, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '11422785362'}}, volumeName: pvc-2bf685b2-b32d-4028-a6fb-fdba552b1f49, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '11422785362'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-m536ntvltffv42bj2xb6jsit
    namespace: installing
    uid: bea0ad61-dbc1-4512-a754-6ef042794ddf
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-m536ntvltffv42bj2xb6jsit, uid: 5a85cb5f-8891-4b13-b96d-a83474af909d, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '11422785362'}}, volumeName: pvc-bea0ad61-dbc1-4512-a754-6ef042794ddf, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '11422785362'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-wxw4dasu57sicbrxigkxzndu
    namespace: installing
    uid: 4d7c1eb6-96c6-4404-b9fb-847ca2ca63ad
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-wxw4dasu57sicbrxigkxzndu, uid: 5073be51-b3f0-432a-953f-586a7058cf1a, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '11422785362'}}, volumeName: pvc-4d7c1eb6-96c6-4404-b9fb-847ca2ca63ad, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '11422785362'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-fresh-0-c5218
    namespace: installing
    uid: 83b053d3-3c6f-4162-95a8-ac20c187d49b
    labels: {persistent-state-for: fresh-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-0, uid: c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-83b053d3-3c6f-4162-95a8-ac20c187d49b}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-fresh-1-0bef1
    namespace: installing
    uid: a2355f3b-711d-4fa9-b4d0-68a22d166def
    labels: {persistent-state-for: fresh-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-1, uid: 0bef1822-3fa9-4357-872a-986766035a73, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-a2355f3b-711d-4fa9-b4d0-68a22d166def}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-fresh-2-9ebf7
    namespace: installing
    uid: 38c5f5c0-0b8a-4019-8ff8-a233d574f9fb
    labels: {persistent-state-for: fresh-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-2, uid: 9ebf7068-f962-4d2e-8a90-608ae1c9756b, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-38c5f5c0-0b8a-4019-8ff8-a233d574f9fb}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-dcc4b
    namespace: restored
    uid: c127cde5-7cfc-45b3-94d6-ed5b82fb85a0
    labels: {persistent-state-for: solo-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: dcc4b700-6173-46ba-a8d1-eb48866745e0, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-c127cde5-7cfc-45b3-94d6-ed5b82fb85a0}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-copy
    namespace: restored
    uid: b683df17-f484-42ef-82ce-7c689bf74744
    labels: {kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-b683df17-f484-42ef-82ce-7c689bf74744"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-copy","acceptedBy":"fd71a7df-1fbf-4a35-b014-a2748f20ed7a"}'
      volume.kubernetes.io/selected-node: host-0
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}, volumeName: pvc-b683df17-f484-42ef-82ce-7c689bf74744, storageClassName: standard}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 120Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: restored
    uid: bc4c32be-1c94-4df9-a5b5-46abf78c82fd
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-bc4c32be-1c94-4df9-a5b5-46abf78c82fd"}'
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"fd71a7df-1fbf-4a35-b014-a2748f20ed7a","superseded":true}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: solo-0-root, uid: b0e98898-3015-4e75-9686-2b190751bf90, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, volumeName: pvc-bc4c32be-1c94-4df9-a5b5-46abf78c82fd, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: action-importing-root
    namespace: vms
    uid: 6296a312-812a-4de1-af3e-79adf7d76a03
    labels: {app: containerized-data-importer, kubevirt.io/created-by: f621ada2-d776-4976-8863-209bb53683b2}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: action-importing-root, uid: 904c0f43-8125-41de-a8ab-e71ab5f764c3, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-6296a312-812a-4de1-af3e-79adf7d76a03, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: image-started-root
    namespace: vms
    uid: 3989b15f-162f-4d7e-8b5a-26be0a2e32fc
    labels: {app: containerized-data-importer, kubevirt.io/created-by: c77ed7b7-43d2-4b02-8ad7-2dd4c3def5f3}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: image-started-root, uid: 75a7a57d-eef2-42c6-9164-9ccb4a0f21b8, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-3989b15f-162f-4d7e-8b5a-26be0a2e32fc, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-4s5zpdg2chvgt76a2nrhlux5
    namespace: vms
    uid: 59d385ac-7b67-4b6b-8b62-e1470c06de7a
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-4s5zpdg2chvgt76a2nrhlux5, uid: 516d1345-36a7-400e-a7d9-a5e6fd4f6db1, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '11422785362'}}, volumeName: pvc-59d385ac-7b67-4b6b-8b62-e1470c06de7a, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '11422785362'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-htirhdsl6rdciv6mvffaeqq4
    namespace: vms
    uid: 60b90fb7-5078-4619-855d-321fee0e150a
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: data
      guest.kubevirt-redfish.io/content-sha256: 035a66c96347f8bc02fbcfa0688747f213a2a016a5cff71c5ba156354252ccec
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-htirhdsl6rdciv6mvffaeqq4, uid: 3402472e-8759-403e-94a0-9b377f8b4be2, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '11422785362'}}, volumeName: pvc-60b90fb7-5078-4619-855d-321fee0e150a, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '11422785362'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc
    namespace: vms
    uid: f0c18d28-0be0-4b4c-ab8a-44fe2c446f9e
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: ''
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc, uid: 726d0ff1-89a1-4846-9eb8-aea858dcb578, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '11422785362'}}, volumeName: pvc-f0c18d28-0be0-4b4c-ab8a-44fe2c446f9e, storageClassName: standard, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: '11422785362'}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: passed-over-root
    namespace: vms
    uid: 4280ecf2-48e5-4ade-9db7-0bab77f5e020
    labels: {app: containerized-data-importer, kubevirt.io/created-by: cb73d82d-d091-44a0-b68d-fa9603ea644b}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: passed-over-root, uid: bc8c0529-a059-4b5c-8139-ff01593d1bba, controller: true, blockOwnerDeletion: true}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: pvc-4280ecf2-48e5-4ade-9db7-0bab77f5e020, volumeMode: Filesystem}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-accounts
    namespace: bmc
    uid: 98a62ead-0bdf-421b-97af-af81772ffb14
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {operator: '{"v":1,"hash":"$2a$10$v0G0W0S1sntzjR8LotR99.4GcEdoWNBBUcpP//.4ZppBSziVcNpAi","role":"Operator","chassis":["vms"],"sha256":"Mwdmhtzjml3OVnrA8+zztj8ncIfIz0muZzXEhmUXQxY="}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-admin
    namespace: bmc
    uid: 2af58e12-d1e1-4799-aa73-c487e5a47a83
    annotations:
      kubevirt-redfish.io/password-source: server
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_EF7UYZ4BFB7QERX37ZAVHX4KEB_73998d56, username: admin}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: 51f28d0b-79a1-49bb-a411-978a8cfd3c94
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {0bef1822-3fa9-4357-872a-986766035a73: '{"v":1,"namespace":"installing","name":"fresh-1","username":"fresh-1-sfhsg","hash":"$2a$10$89ozWQEC54XKpzkVhEApV.c0zkP4FRc3z4i0U2bQWaiXDKPCK5FAe","sha256":"ja6g9Jq0kwtROrYwm0KrTuDRp7IxzOm77ijMY4R/eHU=","source":"mpazn6Kk"}', 2f3d6b9b-c32b-436e-abfd-f59d1e780d8d: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-u4e5e","hash":"$2a$10$Ppe9yv4wne/glg3fXajfoehhWbigDBbvGOsr8EiHgefz4VX1uHBT.","sha256":"cct3Um8aKwGBEzwHUTiOzoPb/t++wmYAVy52aeCxN5o=","source":"gtHYD/0n"}', 33ae09e1-58d9-4b0d-86f1-02d672c8a5cd: '{"v":1,"namespace":"damaged","name":"edge-0","username":"edge-0-tcktw","hash":"$2a$10$IL1.UsJJJnxRPRkt6vyezOfVC/SspdeAcRNi0.Eq8Olt6fLnrDlfu","sha256":"kRNZioDoMe1ISVb8k5tlJDCjVf6ozb9ppVhrMYsIJgI=","source":"u54lztK3"}', 4172e885-fe1f-4270-a1d3-c6f49a12b84a: '{"v":1,"namespace":"damaged","name":"edge-1","username":"edge-1-zrile","hash":"$2a$10$QbjEJbIIAUweXsupaDVnq.gEppotZCCucFYuvZC6KruFiUZhsWyyC","sha256":"DhJ8CQn+ul/LFGd8Zm9FH33Or3zyFu7ITCPmB35Qkzo=","source":"irMTuFYH"}', 85afc21a-1670-4f02-98bd-74c6b4590e5c: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-keqzd","hash":"$2a$10$TVcFUSBu29Y.vxIgH5EE9u2GtT8H/NIjZUyfQjwB5OpCaUY4lFPGW","sha256":"G84wSOX7yvaprkHjzkhhO+518m65sTE9cIOHtggoOZg=","source":"HaIprm1q"}', 9ebf7068-f962-4d2e-8a90-608ae1c9756b: '{"v":1,"namespace":"installing","name":"fresh-2","username":"fresh-2-bd3ns","hash":"$2a$10$WZ1X3XkhesvY699DlSlHdu1fiwqBGtoU0C/Si2sZScFtpcJV2rV7u","sha256":"K+6TSMqJyAxwwSLUAeaEIjXJfjAlXS1f/Sc66BvYaNk=","source":"CTwYgLwP"}', c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc: '{"v":1,"namespace":"installing","name":"fresh-0","username":"fresh-0-oqboc","hash":"$2a$10$utZmk5J115YvsuiTX3IYOuhT6ybFJvvN8fHl9ensFWwttgk4cNzNW","sha256":"ZLDVLq2LrbrXfx3NLr8yFucoBt8EPQUgoQoXgHwoNcI=","source":"rWssYX48"}', cf414e41-575f-45c7-bb85-0a20eeabb164: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-llvst","hash":"$2a$10$GPZUlCrxoDNb3ymOMvxB1.B8SVHaw1UP/7fcH6VSswHcn6CV9jMa2","sha256":"f74pMZR3wbJ7jLudvxATlSn7wxQ5xagXUfWWQPgE+W0=","source":"NNImtPL4"}', dcc4b700-6173-46ba-a8d1-eb48866745e0: '{"v":1,"namespace":"restored","name":"solo-0","username":"solo-0-vqbny","hash":"$2a$10$L.C07K.bT97aA1Qh.1zgZOunUrjhyFDnOw2PvlzGmqqjz7ykiaf.e","sha256":"ERl7R1FuyRkV0VQcd5UrlLsYTVfi9N7dODGRnqapOn0=","source":"KwaE4UOV"}', df36c872-ec9e-41ca-a89b-6564a1c4708a: '{"v":1,"namespace":"damaged","name":"edge-2","username":"edge-2-ke6nk","hash":"$2a$10$5JcEHNarGw7MMQZuww9QDu77.aO6G33LPvD99Fj6VWQUFRUnkdwGW","sha256":"q1rX50zcQ/IvBPeCvD8bXhgZUpT/WfMbpKozROsMKy8=","source":"0F0lS3FC"}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-guard
    namespace: bmc
    uid: a0473dc0-97c2-42a6-a8f4-b8f54c90dcaa
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData: {previous.crt: '', tls.crt: "-----BEGIN CERTIFICATE-----\nMIIDKjCCAhKgAwIBAgIIaWUNXRqcegIwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXMTI3LjAuMC4xLWNhQDE3OTg4MDA4NzMwHhcNMjcwMTAxMDk1NDMyWhcNMjgw\nMTAxMDk1NDMyWjAfMR0wGwYDVQQDDBQxMjcuMC4wLjFAMTc5ODgwMDg3NTCCASIw\nDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBANLIHGXJyoIuQPpf3d1YPrN/hUzf\nY/SVRIT+4G7JKrLizXpaS1vMCCp4Lg10hySgr/9m/17Nd/EJNdGt7LeTSQoEZTpb\nAOYftKQFpPnR5W63pb1mJtoGvr74og3suoofYs+32zhtgqDQmVb6+uCYP9GHhq91\nR+mzyrdrf9gPhSZ2U0ls2WaB5nA+mXg2OLtaiWgdWLiU1BMPhH9PfgySq8TK4MUf\nFh0UKyiX8Qw1aqfAP5CfiCJILQ7eLNYeHpqrOivAwGLbn+xMGjNKFqrP2UgdhUU9\nNrpezwKTfWFukK77oZCcsBqArPxUukSazq4qDmvcKGrtQP4TBiBGkKDK9P8CAwEA\nAaNnMGUwDgYDVR0PAQH/BAQDAgWgMBMGA1UdJQQMMAoGCCsGAQUFBwMBMAwGA1Ud\nEwEB/wQCMAAwHwYDVR0jBBgwFoAUFWqgDuSXgUbthTdEapBiTxKjMjYwDwYDVR0R\nBAgwBocEfwAAATANBgkqhkiG9w0BAQsFAAOCAQEAIoXTCVtpjUuIj8aZDSKGI88v\n2CvsHuhwIuaG1dM3jgHBhKsnnw4toXEvsV9uGOcSOLgVDiUnXzdRLSQyjSH3+Ixd\nQEUm7SmVbpHPPNYVjLsj1hdNiNHjDoPYNpHwGwU+YSUZvHkNUuV5YyVWf/swevBV\n/U5ttttAvAMv9GMze9hBjIV5F8fLhimzus1RmwayITQce2lHonNDugUIUbFrhIqw\nD/6EPr3SQ1efb6z4qB35PCNITfyB6pMe4L8k5kgc6wc7OPv7Mn4SLo89Y7PUmbMN\nTws1MnORAB9jTbbnkS2mlxjXPY8sS+qTs+7ScTep+oGQKd3LYyvNqSmLNezbTg==\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDCDCCAfCgAwIBAgIIaqLTDTeWJNwwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXMTI3LjAuMC4xLWNhQDE3OTg4MDA4NzMwHhcNMjcwMTAxMDk1NDMyWhcNMjgw\nMTAxMDk1NDMyWjAiMSAwHgYDVQQDDBcxMjcuMC4wLjEtY2FAMTc5ODgwMDg3MzCC\nASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAPlGifdBUkuKQQk1EcWup9wP\nSLi0ElK4OJ8CeTGk7TJ5ql69l/IhnJJnV+gbyAUIgd9ozygdsDMjrUj1gFcibSfY\n/o1G9eeK5URr4Rso/P3ngbMb/EVwB4VY2iKAq3OX3insSNNnSvNf6akWqUFwbbe5\n/HG8DDwBnjhnIPXN4GwYtE7Vo3cl1+PDAkZgacgXtS0t+473PyKByOdT3hd0JtjK\nH5BsDctpgj5+8glvHzIKYLhqmO2ZkJcqqUu2szRHzzdLPvQc1VjLgKussrXiQ62Q\nHb0Dq2LqqClRjjfYnzRmu6dv7m319rxw19VpiDF7lZiNsaG5c6iBAAZHxaJWZO8C\nAwEAAaNCMEAwDgYDVR0PAQH/BAQDAgKkMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O\nBBYEFBVqoA7kl4FG7YU3RGqQYk8SozI2MA0GCSqGSIb3DQEBCwUAA4IBAQA3AofB\ne6BhKcPF3TBRG2H/PrhTC0RFHcdgEMbVtB2T3wEPNGLcWfiPzBGJuwAgp0Kufvuc\noQYBBR+63DVfcnTO64s2cbWEdGwtpQYQIC3hAcH1vfLU2pTCSCpP0zbDcSp6zyKI\n4ZE98tENmVC8pNomPSbxuUzP/UQpZK21VKgSYcsvIBhSNdz2BnZMbVmgo2rY2ODt\no2fHjvIDtlo/QDz9OGXziPM9uVk8IoJ42QSVoO4ZDMMvv04UijS4qaINuGgAG9WP\n6DW8M92VqBoDhOIkSwHHtSBPEFAPCDS33jMqkKVyiJlsUv1EytUz3m0tiBb2ivNI\n7Sgw0fly8V0g90u+\n-----END CERTIFICATE-----\n", tls.key: "-----BEGIN RSA PRIVATE KEY-----\nMIIEowIBAAKCAQEA0sgcZcnKgi5A+l/d3Vg+s3+FTN9j9JVEhP7gbskqsuLNelpL\nW8wIKnguDXSHJKCv/2b/Xs138Qk10a3st5NJCgRlOlsA5h+0pAWk+dHlbrelvWYm\n2ga+vviiDey6ih9iz7fbOG2CoNCZVvr64Jg/0YeGr3VH6bPKt2t/2A+FJnZTSWzZ\nZoHmcD6ZeDY4u1qJaB1YuJTUEw+Ef09+DJKrxMrgxR8WHRQrKJfxDDVqp8A/kJ+I\nIkgtDt4s1h4emqs6K8DAYtuf7EwaM0oWqs/ZSB2FRT02ul7PApN9YW6QrvuhkJyw\nGoCs/FS6RJrOrioOa9woau1A/hMGIEaQoMr0/wIDAQABAoIBAFqhRmyR1mwhHTlK\njSgGMHeXpiZGi0D4CY0x1ihsgNqH4JfySSLAWOaB5DNO3mjmWqZzj+wgZqkSL7zn\njrfkMWyINUphJMLN8Srxbl0oXgE8H5yPVrc6XTvZxjw8hHytQBxWToE1vQwOhVA7\n/DEj5ZTfNA8vW2tmLgytwTuSeMrvH69MVuNoJ5rI6ub0dfOVVmBQY3W5dDYOHFJt\nc09NcvNMC8/cxP3ShN1HWULJfIiS/VUJsHtxqklJDDzU8H/DASPJ5wKLW9uitvIK\nHXBnmVRdTGT5LkPaoeqJtbLl3jyAj9ntGAN+VMp/yQBQBQLRIgYd/nedfxa431dW\nG9vShaECgYEA3mkqgun56yYJsHLZGG7/HMD7Kvrp1MjCg6v/zLlit0COB+Qv0DYf\nzjOzKRQggOpBF387aSuxT76/HA/OSn1d/dcUTAP12s3ECRiWZtURjOUalTRTZdlk\ndf5ybB7Y65onsjy4i26yYGsr0IIUXucifw7lclIiJ00CPcZp978YvJECgYEA8p1X\nJj1PT4ZFP10lji/27dB4rUpIb+Hi8a9wBMoAESUevT5bdLhBD0ZF8B0MydDVXOL3\nucjrNcWcnMgCUsShMrY8FjZEXbwJyHlGHry5OO/D7YwPtyjUk0Z4OYJdF0O8Au2f\n04VBiXRrX3F2IrZ3d7/g7ga7r6lFa1R/YrWvoI8CgYAAu6gANnU0aTOu+THt+q+s\nkJZDVgBfSyoY9QAq1JGWuQe+zum5bfQ84b69a+uPgTYlta2kcxhqgt5uYT70z+T3\naTYP6hNtXTBAN2yHejxMkpS72ShNNaI3IVePM6rTW/a1h620B/Fej/vc/BDFH03l\nzU7ESbEDICXZvkWrI14ZgQKBgQC/lkJg3x+HVCfQ7tSeYQAlMnBpn/Rt7bpSUtEp\n5v6Ai4intttv46T00/CcucQEhxZGYLFxk9kyQFf5cvRquf311vTCMZ5xSvGKz0Hx\nOeUmsihNqUIryGF937NG7sxmd8W7pjyFQ4DKdBXqa+X3aZIUDYEpVkXWZNx98l8Z\n6xHCvwKBgCY/V1LjJPqlFs8flZYr/PLLWTkazipJOmVyBNw4FRscX/LplqTYjZST\nkAEfUTczIZ/inKWOPmW3I4A7PR4X6a5uXz2tQG9FdBuzabp7Xh0qDRfv2QL9O9KR\nJ4oquaTpRNgHPlsUGvvGPZR/nmij8vqtAQ0JPWRwrQB0Y4YUf4Rm\n-----END RSA PRIVATE KEY-----\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: 42b5460c-44a5-4340-9a00-1cc9289b5ca8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {3e2b48a724e4815a: '{"v":1,"user":"operator","owner":"operator","token":"cbFVb7nEUBg4Z3j5Q1jL+1NDugejTs0az47xr5ZZurw=","proof":"7VCReO5MC4yK4P5SBELq4sGUXKGuy+9+h5K9yD31kz0=","created":1798800913,"used":1798800913,"from":"127.0.0.1"}', 5db16ed96d8c2b5a: '{"v":1,"user":"fence","owner":"fence","token":"M0zmbSYUTIattL5uO62Ramc/rujA5kok1H9q5ZIfAG4=","proof":"kTT5ZrqHbqu9HkWHDaNZi10w/ZKnS74nnU0UDSHBENw=","created":1798800913,"used":1798800913,"from":"127.0.0.1"}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: 3cc5813c-e690-4268-a49a-e9f11ea11b24
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData: {ba4ef8d0d5f6e6c3: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"retry":"RetryForever","filter":{"messages":["ResourceEvent.ResourcePoweredOn"],"origins":["/redfish/v1/Systems/vms.pending"]},"created":"2027-01-01T10:55:13.769366627Z"}'}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 1e7adb23-6775-4609-8b31-37984e9a2e1a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData: {tls.crt: "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIURFBhv/fGUg0HjO8FJGP/wnRZdqowCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDEwOTU0MjdaFw0zNjEyMjkxMDU0MjdaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAT+WfHFSFunjl143DrHBfat6ZdnTsVS\nAaFHuHSVy7DS1tT8W2FXjIQdlYQoxASHjK5UTKHH4doLj/uu/WzC0cqYo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBTUYnSTzAoVSJZznWW25XCoD41BxjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCkjFkIjMGnOk40yFOYiZHUeYauKz3BpDLS\nvXw2G9qy1AIhAPANYNf+S60cANWIBZpD5V5jddvj5kyc8YyD8UqnTxbN\n-----END CERTIFICATE-----\n", tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQga658I5xnH3N5an1c\nAOyqcYtQKXo9U75/vNA4Wg1COgKhRANCAAT+WfHFSFunjl143DrHBfat6ZdnTsVS\nAaFHuHSVy7DS1tT8W2FXjIQdlYQoxASHjK5UTKHH4doLj/uu/WzC0cqY\n-----END PRIVATE KEY-----\n"}
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: 345961b1-fa94-4b37-9dc2-f4cc58a22f11
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_L2JPVGPHQMHUC5WTOFKISSS42H_d6fb33b5, username: prod-0-llvst}
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: 050b75c0-5f0b-445a-9228-f975342e7c11
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_F5LH2CGZ2W55YCCWOKNB5XYKRK_d9b8af14, username: prod-1-u4e5e}
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: 24c6e990-ccbf-45ab-be42-f7c166ef2f7c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_PWR475XG4ZU6AYHMIP7H77EZLK_8259466d, username: prod-2-keqzd}
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: damaged
    uid: d2b0c8e2-eacb-4d6d-90eb-6d5f6bcf2e45
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_XMBY6B4JV2HXIETJBPA2X63ODX_411f5d79, username: edge-0-tcktw}
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: damaged
    uid: 06c3d6e3-e906-425f-8618-ad549aabd9c8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_ILP35CQDB3SHJ4CKYOW5AHBRUV_e9878a72, username: edge-1-zrile}
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: damaged
    uid: d25bc17e-5700-489e-9f9d-f6ab7f321cda
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_E25WYEZ2Z76TKQYAE7MDGVO2CV_cfcdbb99, username: edge-2-ke6nk}
- apiVersion: v1
  kind: Secret
  metadata:
    name: fresh-0-bmc
    namespace: installing
    uid: 2d964d35-bb8c-4e6f-8673-46c6c447f57a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_KAWGDCVTUBKEGJ5QIVBVHASJLN_73a96bd6, username: fresh-0-oqboc}
- apiVersion: v1
  kind: Secret
  metadata:
    name: fresh-1-bmc
    namespace: installing
    uid: ae98a831-0310-4216-96e6-18d6717f622f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_CYHAEK6YIS6QSCYQYEEHXTABRQ_efcaeac6, username: fresh-1-sfhsg}
- apiVersion: v1
  kind: Secret
  metadata:
    name: fresh-2-bmc
    namespace: installing
    uid: 979061b7-e3b7-4f33-b5b1-a81398115f42
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_33VZRA4WQZSVL3572442DKZM4E_ca312cef, username: fresh-2-bd3ns}
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: restored
    uid: 775aea36-36be-444f-8a64-74474dbf7a9d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: fd71a7df-1fbf-4a35-b014-a2748f20ed7a, controller: true, blockOwnerDeletion: true}, {apiVersion: v1, kind: Namespace, name: restored, uid: c603a5c5-9cab-4033-bd6b-c21093b9fd19}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData: {password: kvr_CSM65MZCML6AGD6Y2LAGKQFRXL_9a732ef7, username: solo-0-vqbny}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc
    namespace: vms
    uid: 0bf05dbd-ab8e-4fd1-965c-861e53aa7a77
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-tt7rikjqr3ygi37hih2k3vwc, uid: 726d0ff1-89a1-4846-9eb8-aea858dcb578}]
  type: Opaque
  stringData: {accessKeyId: reader, secretKey: image-password}
- apiVersion: v1
  kind: Event
  metadata:
    name: once.18f69fdf4866d1b3
    namespace: vms
    uid: f9c1fdb5-f341-420d-a223-4c52874da3ac
    annotations:
      kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-01T10:54:42.522313139Z","request":"POST /redfish/v1/Systems/vms.once/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia image=\"http://127.0.0.1:18001\"","status":202,"user":"admin","owner":"admin","from":"127.0.0.1"}'
  count: 1
  firstTimestamp: '2027-01-01T10:54:42Z'
  involvedObject: {kind: VirtualMachine, namespace: vms, name: once, uid: 8cac386d-8711-4da1-9c0a-c0a0140be980, apiVersion: kubevirt.io/v1}
  lastTimestamp: '2027-01-01T10:54:42Z'
  message: 'User "admin" inserted an image from "http://127.0.0.1:18001" into Cd'
  reason: RedfishMediaInserted
  reportingComponent: kubevirt-redfish
  source: {component: kubevirt-redfish}
  type: Normal
- apiVersion: v1
  kind: Event
  metadata:
    name: once.18f69fdf7d7ddd16
    namespace: vms
    uid: 1826aeb1-addf-4b04-b3cd-25d287a2d86b
    annotations:
      kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-01T10:54:43.41301583Z","request":"PATCH /redfish/v1/Systems/vms.once properties=\"Boot/BootSourceOverrideEnabled Boot/BootSourceOverrideTarget\" override=\"Once\" target=\"Cd\"","status":200,"user":"admin","owner":"admin","from":"127.0.0.1"}'
  count: 1
  firstTimestamp: '2027-01-01T10:54:43Z'
  involvedObject: {kind: VirtualMachine, namespace: vms, name: once, uid: 8cac386d-8711-4da1-9c0a-c0a0140be980, apiVersion: kubevirt.io/v1}
  lastTimestamp: '2027-01-01T10:54:43Z'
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
    uid: 4364c78e-4915-461b-a48f-4f7b1952d4d0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  spec: {holderIdentity: firmware-update, acquireTime: '2027-01-01T10:54:33.974471Z'}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: 60f9bab6-a64b-4900-9307-d411a8e2820b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40, controller: true}, {apiVersion: v1, kind: Namespace, name: cp, uid: 6e74d599-219f-4385-a900-71f810eec83c}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: damaged
    uid: 8f7fca38-0c27-4a03-8c0a-c2822079bdde
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: edge, uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087, controller: true}, {apiVersion: v1, kind: Namespace, name: damaged, uid: a4152401-ee4e-4f12-a011-4d8a74aa7296}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: fresh
    namespace: installing
    uid: ae44bd9f-b28e-4829-b9c2-8e0982dd911c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: fresh, uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480, controller: true}, {apiVersion: v1, kind: Namespace, name: installing, uid: 511aa257-dc35-4f04-8ae5-a268d1e74f21}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: restored
    uid: 49f3ac21-e91c-474a-ad22-647df5a0e7f7
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: solo, uid: fd71a7df-1fbf-4a35-b014-a2748f20ed7a, controller: true}, {apiVersion: v1, kind: Namespace, name: restored, uid: c603a5c5-9cab-4033-bd6b-c21093b9fd19}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: ddfe664b-e693-4cfa-b09b-26f4b3b26c40
    generation: 1
    creationTimestamp: '2027-01-01T10:54:25Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: cp
      kubevirt-redfish.io/used-members: 'prod-0,prod-1,prod-2'
  spec: {replicas: 3, cpu: 12, memory: 32Gi, architecture: amd64, firmware: UEFISecureBoot, rootDisk: {size: 200Gi, storageClassName: standard, volumeMode: Block}, dataDisks: [{name: etcd, size: 40Gi, storageClassName: standard, volumeMode: Block}], networks: [{name: machines, networkAttachmentDefinition: machines, macAddresses: ['02:00:5e:00:53:10', '02:00:5e:00:53:11', '02:00:5e:00:53:12']}], placement: {nodeSelector: {pool: hosts}, antiAffinity: Required, topologyKey: kubernetes.io/hostname}, terminationGracePeriodSeconds: 300, health: {stabilization: 1s, startTimeout: 10m, installTimeout: 3h}, bmc: {url: 'https://bmc.apps.hosting.example.com', labels: {redfish-enabled: 'true'}, resetProtection: Refuse}, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{dedicatedIOThread: true, name: etcd}]}, resources: {requests: {cpu: '12'}}}}}, start: true, deletionPolicy: Retain, deletionProtection: true, acceptedRules: [pinned-disk]}
  status: {observedGeneration: 1, healthyMembers: 3, disruptionsAllowed: 1, members: [{name: prod-0, phase: Healthy, host: host-0, instance: 445887c5-051c-4e0c-80da-50faa2d80689, readySince: '2027-01-01T10:54:37Z', guestAgent: true, vm: cf414e41-575f-45c7-bb85-0a20eeabb164, revision: r986b5c5a0f1d, data: Used, disks: [{name: root, claimName: prod-0-root, uid: 5d31ddf6-ac72-45a5-8946-0561a72247f6, instance: 445887c5-051c-4e0c-80da-50faa2d80689}, {name: etcd, claimName: prod-0-etcd, uid: fd350741-9fbe-4399-bc49-b44eafe03572, instance: 445887c5-051c-4e0c-80da-50faa2d80689}], rootVolume: 5d31ddf6-ac72-45a5-8946-0561a72247f6, installed: true, macAddress: '02:00:5e:00:53:10', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-0', bmcSecretName: prod-0-bmc}, {name: prod-1, phase: Healthy, host: host-1, instance: 64bbac99-9195-4d86-8621-c0664612e64f, readySince: '2027-01-01T10:54:44Z', guestAgent: true, vm: 2f3d6b9b-c32b-436e-abfd-f59d1e780d8d, revision: r31f50ef4002a, data: Used, disks: [{name: root, claimName: prod-1-root, uid: ead2df50-45e4-4516-a81d-4a5d289e1749, instance: 64bbac99-9195-4d86-8621-c0664612e64f}, {name: etcd, claimName: prod-1-etcd, uid: 18ba5726-173d-430b-a50b-55a41cd7d615, instance: 64bbac99-9195-4d86-8621-c0664612e64f}], rootVolume: ead2df50-45e4-4516-a81d-4a5d289e1749, installed: true, macAddress: '02:00:5e:00:53:11', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-1', bmcSecretName: prod-1-bmc}, {name: prod-2, phase: Healthy, host: host-1, instance: 0205865b-3b32-4b26-8ed6-fc7f35deefa4, readySince: '2027-01-01T10:54:52Z', guestAgent: true, vm: 85afc21a-1670-4f02-98bd-74c6b4590e5c, revision: r79057c68d532, data: Used, disks: [{name: root, claimName: prod-2-root, uid: 0743962c-06c0-459f-a5d7-932c322b56ff, instance: 0205865b-3b32-4b26-8ed6-fc7f35deefa4}, {name: etcd, claimName: prod-2-etcd, uid: a289140a-1ad8-4c4f-96fd-056a7ca72943, instance: 0205865b-3b32-4b26-8ed6-fc7f35deefa4}], rootVolume: 0743962c-06c0-459f-a5d7-932c322b56ff, installed: true, macAddress: '02:00:5e:00:53:12', bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-2', bmcSecretName: prod-2-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:54Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: SharedHost, message: more than one member is on host-1}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:54Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:47Z', reason: Healthy, message: 3 of 3 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:54Z', reason: NoMemberBlocked, message: ''}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:54Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:54Z', reason: Findings, message: 'ControlPlane prod: shared-host: prod-1 and prod-2 run on host-1, so one node failure takes down several members.'}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:42Z', reason: Failed, message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 12005m CPU and 32.38Gi of memory: host-0 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Failed): The NetworkAttachmentDefinition of network machines does not exist. Fix: create it (requires Multus), or correct spec.networks.\nstorage (Warning): Disk root: StorageProfile standard does not list its modes, so its PVCs may never bind. Fix: use an accessMode and volumeMode that the storage supports.\nstorage (Warning): Disk etcd: StorageProfile standard does not list its modes, so its PVCs may never bind. Fix: use an accessMode and volumeMode that the storage supports.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: fresh
    namespace: installing
    uid: 6faf6237-48e2-4c1a-abe2-b6595aedb480
    generation: 1
    creationTimestamp: '2027-01-01T10:54:25Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {replicas: 3, cpu: 8, memory: 16Gi, architecture: amd64, firmware: UEFI, rootDisk: {size: 120Gi}, networks: [{name: default}], placement: {nodeSelector: {pool: hosts}, antiAffinity: Required, topologyKey: kubernetes.io/hostname}, terminationGracePeriodSeconds: 300, health: {stabilization: 1s, startTimeout: 10m, installTimeout: 3h}, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, deletionPolicy: Retain}
  status: {observedGeneration: 1, healthyMembers: 0, disruptionsAllowed: 0, members: [{name: fresh-0, phase: Installing, message: booted from CD or network, host: host-0, instance: 16b296ba-4407-42f2-8789-3dcaecf7cbef, vm: c5218bc1-f664-4fc7-81fb-fb69ee7ec5dc, revision: r8e934f3dc343, data: FirstInstallation, disks: [{name: root, claimName: fresh-0-root, uid: efdb30f9-34c5-4153-8280-f0773f2b41c7, instance: 16b296ba-4407-42f2-8789-3dcaecf7cbef}], rootVolume: efdb30f9-34c5-4153-8280-f0773f2b41c7, installingSince: '2027-01-01T10:55:06Z', addresses: [10.244.231.128], macAddress: '02:97:ba:bf:88:d7', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/installing.fresh-0', bmcSecretName: fresh-0-bmc}, {name: fresh-1, phase: Installing, message: booted from CD or network, host: host-2, instance: f5f78bf2-b5fe-4828-9cb6-d3517518466d, vm: 0bef1822-3fa9-4357-872a-986766035a73, revision: r71ff7bc309b2, data: FirstInstallation, disks: [{name: root, claimName: fresh-1-root, uid: bc888405-bd24-4085-b8c4-e4a63c0d6f8a, instance: f5f78bf2-b5fe-4828-9cb6-d3517518466d}], rootVolume: bc888405-bd24-4085-b8c4-e4a63c0d6f8a, installingSince: '2027-01-01T10:55:07Z', addresses: [10.244.191.112], macAddress: '02:6d:42:b5:5d:f4', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/installing.fresh-1', bmcSecretName: fresh-1-bmc}, {name: fresh-2, phase: Installing, message: booted from CD or network, host: host-2, instance: 7b46fb8a-fc7e-42d1-bb6f-79c354ef4a94, vm: 9ebf7068-f962-4d2e-8a90-608ae1c9756b, revision: r349ac7737751, data: FirstInstallation, disks: [{name: root, claimName: fresh-2-root, uid: 05b47099-56b2-4fe2-aa17-a44620e660b9, instance: 7b46fb8a-fc7e-42d1-bb6f-79c354ef4a94}], rootVolume: 05b47099-56b2-4fe2-aa17-a44620e660b9, installingSince: '2027-01-01T10:55:08Z', addresses: [10.244.235.82], macAddress: '02:fd:ae:10:57:6a', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/installing.fresh-2', bmcSecretName: fresh-2-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:56Z', reason: Provisioned, message: ''}, {type: Placed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: SharedHost, message: more than one member is on host-2}, {type: Installing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: Installing, message: 'member fresh-0 of fresh is installing: booted from CD or network; member fresh-1 of fresh is installing: booted from CD or network; member fresh-2 of fresh is installing: booted from CD or network'}, {type: Available, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: NotInstalled, message: 0 of 3 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:06Z', reason: MemberInstalling, message: 'member fresh-0 of fresh is installing: booted from CD or network; wait until the installation has finished'}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:56Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:08Z', reason: Findings, message: 'ControlPlane fresh: shared-host: fresh-1 and fresh-2 run on host-2, so one node failure takes down several members.'}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: AwaitingInstallation, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:40Z', reason: Failed, message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: damaged
    uid: 48b025a2-5c00-4bcb-b7cf-1972a6503087
    generation: 1
    creationTimestamp: '2027-01-01T10:54:25Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: damaged
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {replicas: 3, cpu: 8, memory: 16Gi, architecture: amd64, firmware: UEFI, rootDisk: {size: 120Gi}, networks: [{name: default}], placement: {nodeSelector: {pool: hosts}, antiAffinity: Required, topologyKey: kubernetes.io/hostname}, terminationGracePeriodSeconds: 300, health: {stabilization: 1s, startTimeout: 10m, installTimeout: 3h}, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, start: true, deletionPolicy: Retain}
  status: {observedGeneration: 1, healthyMembers: 2, disruptionsAllowed: 0, members: [{name: edge-0, phase: Healthy, message: 'its PersistentVolumeClaim edge-0-root is being deleted, so its data is lost when the member stops', host: host-2, instance: 17aa44c8-edd2-42d4-a57d-4a21eb4b4b4b, readySince: '2027-01-01T10:54:35Z', guestAgent: true, vm: 33ae09e1-58d9-4b0d-86f1-02d672c8a5cd, revision: r2d7c4b8a563d, data: Used, disks: [{name: root, claimName: edge-0-root, uid: c8d7627a-f5a5-4f02-91ec-81aa84cb1a61, instance: 17aa44c8-edd2-42d4-a57d-4a21eb4b4b4b}], rootVolume: c8d7627a-f5a5-4f02-91ec-81aa84cb1a61, installed: true, addresses: [10.244.246.10], macAddress: '02:57:83:4a:1f:f4', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/damaged.edge-0', bmcSecretName: edge-0-bmc}, {name: edge-1, phase: Starting, message: 'its PersistentVolumeClaim edge-1-copy is not the one that the member ran on (edge-1-root); restore the disk, replace the member, or confirm the disk as the Progressing condition describes', host: host-0, instance: 6a1bd7e3-00bc-4007-9e71-add6f18a2f77, guestAgent: true, vm: 4172e885-fe1f-4270-a1d3-c6f49a12b84a, revision: r7baa9e3e0cb0, data: Used, disks: [{name: root, claimName: edge-1-root, uid: 33a8449b-5a17-4354-bb97-924a588064bd, instance: a179e38f-b95c-4824-9c39-cbff7c926db5}], rootVolume: 33a8449b-5a17-4354-bb97-924a588064bd, installed: true, lastDisruption: '2027-01-01T10:55:01Z', addresses: [10.244.228.228], macAddress: '02:1c:2c:e2:88:37', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/damaged.edge-1', bmcSecretName: edge-1-bmc}, {name: edge-2, phase: Healthy, host: host-1, instance: 8f65ab33-17d7-457c-9ae8-bd424dfb0b9c, readySince: '2027-01-01T10:54:48Z', guestAgent: true, vm: df36c872-ec9e-41ca-a89b-6564a1c4708a, revision: ra1dca678fa21, data: Used, disks: [{name: root, claimName: edge-2-root, uid: b0ad79b5-4ae5-4c19-814f-85ed9dcfc381, instance: 8f65ab33-17d7-457c-9ae8-bd424dfb0b9c}], rootVolume: b0ad79b5-4ae5-4c19-814f-85ed9dcfc381, installed: true, addresses: [10.244.199.215], macAddress: '02:b3:37:33:b0:30', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/damaged.edge-2', bmcSecretName: edge-2-bmc}], conditions: [{type: Provisioned, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:02Z', reason: AwaitingDisks, message: 'edge-0: PersistentVolumeClaim edge-0-root is being deleted, so its data is lost when the member stops; edge-1: PersistentVolumeClaim edge-1-copy is not the one that the member ran on (edge-1-root)'}, {type: Placed, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:02Z', reason: Placed, message: 'host-2, host-0, host-1'}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:56Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:43Z', reason: QuorumHeld, message: 2 of 3 members are healthy}, {type: Degraded, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:01Z', reason: DiskLost, message: 'edge-0: PersistentVolumeClaim edge-0-root is being deleted, so its data is lost when the member stops; edge-1: PersistentVolumeClaim edge-1-copy is not the one that the member ran on (edge-1-root); restore the disk, or run `kubevirt-redfish replace`'}, {type: Drainable, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:01Z', reason: MemberRestarting, message: 'member edge-1 of edge is starting: its PersistentVolumeClaim edge-1-copy is not the one that the member ran on (edge-1-root); restore the disk, replace the member, or confirm the disk as the Progressing condition describes'}, {type: Progressing, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:02Z', reason: ConfirmationRequired, message: "members that may contain data lack their VMs or disks; restore those, or confirm with\nkubectl annotate vcp -n damaged edge --overwrite kubevirt-redfish.io/confirm=baa51d36e7\nedge-1 keeps its disk, although PersistentVolumeClaim edge-1-copy is not the one that the member ran on (edge-1-root)"}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:56Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:40Z', reason: Failed, message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: restored
    uid: fd71a7df-1fbf-4a35-b014-a2748f20ed7a
    generation: 1
    creationTimestamp: '2027-01-01T10:54:25Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/confirm: 764efb797c
      kubevirt-redfish.io/identity-namespace: restored
      kubevirt-redfish.io/used-members: solo-0
  spec: {replicas: 1, cpu: 8, memory: 16Gi, architecture: amd64, firmware: UEFI, rootDisk: {size: 120Gi}, networks: [{name: default}], placement: {nodeSelector: {pool: hosts}, antiAffinity: Required, topologyKey: kubernetes.io/hostname}, terminationGracePeriodSeconds: 300, health: {stabilization: 1s, startTimeout: 10m, installTimeout: 3h}, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, start: true, deletionPolicy: Retain}
  status: {observedGeneration: 1, healthyMembers: 1, disruptionsAllowed: 0, members: [{name: solo-0, phase: Healthy, host: host-0, instance: 88d04e3f-cd40-4b5a-ae07-f9e5d649dcc6, readySince: '2027-01-01T10:55:01Z', guestAgent: true, vm: dcc4b700-6173-46ba-a8d1-eb48866745e0, revision: r50658e0f2988, data: Used, disks: [{name: root, claimName: solo-0-copy, uid: b683df17-f484-42ef-82ce-7c689bf74744, instance: 88d04e3f-cd40-4b5a-ae07-f9e5d649dcc6}], rootVolume: b683df17-f484-42ef-82ce-7c689bf74744, installed: true, lastDisruption: '2027-01-01T10:55:00Z', addresses: [10.244.172.30], macAddress: '02:70:2f:16:4b:5a', bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/restored.solo-0', bmcSecretName: solo-0-bmc}], conditions: [{type: Provisioned, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:03Z', reason: Provisioned, message: ''}, {type: Placed, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:01Z', reason: Placed, message: host-0}, {type: Installing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:41Z', reason: Installed, message: ''}, {type: Available, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:03Z', reason: Healthy, message: 1 of 1 members are healthy}, {type: Degraded, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:03Z', reason: AsExpected, message: ''}, {type: Drainable, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:01Z', reason: DowntimeNotAllowed, message: solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance}, {type: Progressing, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:55:03Z', reason: UpToDate, message: ''}, {type: Compliant, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:41Z', reason: NoFindings, message: ''}, {type: EtcdVerified, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: EtcdNotVerified, message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`'}, {type: PreflightPassed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:39Z', reason: Failed, message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: 8d13e53b-6726-461a-a076-9352e1b13684
    generation: 1
    creationTimestamp: '2027-01-01T10:54:25Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/maintenance-uid: 8d13e53b-6726-461a-a076-9352e1b13684
  spec: {hostSelector: {matchLabels: {spare: 'true'}}, order: Listed, hold: {until: Rebooted}, timeouts: {check: 2h, drain: 30m, hold: 4h0m0s, return: 1h}, onFailure: Stop}
  status: {observedGeneration: 1, phase: Running, progress: 0/1, message: spare is drained and held until it reboots, hosts: [{name: spare, step: Holding, since: '2027-01-01T10:54:38.461303Z', bootID: '1'}], conditions: [{type: Held, status: 'True', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:38Z', reason: Holding, message: spare is drained and held until it reboots}, {type: Complete, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: Running, message: ''}, {type: Failed, status: 'False', observedGeneration: 1, lastTransitionTime: '2027-01-01T10:54:32Z', reason: Running, message: ''}]}
