- apiVersion: v1
  kind: Node
  metadata:
    name: edge
    uid: e148f0d1-b018-4709-bccb-be9f2393419f
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: edge, kubevirt.io/schedulable: 'true', pool: edge}
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: f8874656-62c2-4d72-8d28-a1b857313d9f
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-0, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: ff83c202-8889-4aeb-9f83-c65cdcb58e98
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-1, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: 71b67fbe-c192-44eb-bdd9-71a14161de68
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-2, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: e6861fc6-1052-4eb7-9b3b-0ab1e7d4748a
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: spare, kubevirt.io/schedulable: 'true', pool: spare, remediation.medik8s.io/exclude-from-remediation: 'true'}
    annotations:
      kubevirt-redfish.io/cordoned-by: firmware-update
      kubevirt-redfish.io/remediation-excluded-by: firmware-update
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: a14cde0f-4540-419f-b5a6-bf14886f98ac
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r44f1eadbab5e"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:08:b2:08:ad:31"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"8d6fb76d-7c25-4c7c-a54b-9a5b8a7e4552","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"a14cde0f-4540-419f-b5a6-bf14886f98ac","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"installed":true,"vmi":"a5f97228-c56a-4455-9eaa-c11e593b2e36","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r44f1eadbab5e}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:08:b2:08:ad:31', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667, uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: 52feb0a2-e3b2-4377-9afc-720aa6335b99
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rb5ae5b5315f2"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:e7:8b:91:bd:ff"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"c537a410-e8a2-4843-9eb2-8dfb654c70c5","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"52feb0a2-e3b2-4377-9afc-720aa6335b99","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"installed":true,"vmi":"38133680-4fa6-4dfa-a970-b027b9996a20","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rb5ae5b5315f2}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:e7:8b:91:bd:ff', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4, uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: 9831ff74-01ab-4690-b660-01c77b30b2dd
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r932d75847784"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:c6:4d:b9:ec:6d"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"ee22f11a-a317-4dbc-b19e-b4ed549d24da","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"9831ff74-01ab-4690-b660-01c77b30b2dd","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"installed":true,"vmi":"ae89ec89-501b-403a-a028-ccb26ef741da","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r932d75847784}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:c6:4d:b9:ec:6d', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: failing
    uid: 3b38c547-e5bb-48f1-94b2-b5b553d2a283
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r7f5f4546331f"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"73eb9d6e-9b60-5749-a5e4-9d186232a115","serial":"73eb9d6e-9b60-5749-a5e4-9d186232a115"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:f3:10:eb:53:e9"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"b415aac4-5ef4-45cd-adba-68914132a302","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"3b38c547-e5bb-48f1-94b2-b5b553d2a283","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"ac5012fc-151e-4ca3-b615-7f6337953e36","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"ac5012fc-151e-4ca3-b615-7f6337953e36","bootID":"b0395162","otherNodes":{"members":3},"since":"2027-01-09T19:13:41Z","secretVersion":"1143"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r7f5f4546331f}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:f3:10:eb:53:e9', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 73eb9d6e-9b60-5749-a5e4-9d186232a115, uuid: 73eb9d6e-9b60-5749-a5e4-9d186232a115}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: failing
    uid: c38737ca-2412-4bba-b7de-204cd0e4e423
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r91edc0a89c91"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"6e6e37df-52e2-59a3-8a85-da243e8aa25e","serial":"6e6e37df-52e2-59a3-8a85-da243e8aa25e"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:6f:7e:06:1f:da"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"22244823-0ac2-49fe-8ada-80cdb09df962","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"c38737ca-2412-4bba-b7de-204cd0e4e423","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"2e0f9af9-e912-4412-be24-09fbd85da9c5","phase":"Healthy","maintenance":"The target cluster is updating and may restart the member."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"2e0f9af9-e912-4412-be24-09fbd85da9c5","updating":"its node in the target cluster is Degraded, because the machine-config operator has failed to update it","machineConfig":"Degraded","bootID":"a101f07e","otherNodes":{"members":3},"since":"2027-01-09T19:13:41Z","secretVersion":"1143"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r91edc0a89c91}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:6f:7e:06:1f:da', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 6e6e37df-52e2-59a3-8a85-da243e8aa25e, uuid: 6e6e37df-52e2-59a3-8a85-da243e8aa25e}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: failing
    uid: 25941b2b-7d97-4026-9db8-7b9185107833
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r021635bbcaf4"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"932f3806-0797-513b-9621-955d2d7d1d37","serial":"932f3806-0797-513b-9621-955d2d7d1d37"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ba:c2:d5:a2:3b"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"73c1ffea-d080-4186-ab4b-cd963e2c17c5","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"25941b2b-7d97-4026-9db8-7b9185107833","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"6e8916eb-a42e-4c6f-88c1-965bd73ca02a","phase":"Unhealthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"6e8916eb-a42e-4c6f-88c1-965bd73ca02a","parts":{"cause":"EtcdMemberUnavailable","detail":"target cluster reports its etcd member as unavailable"},"bootID":"99eb004e","otherNodes":{"members":3},"since":"2027-01-09T19:13:47Z","secretVersion":"1143","problem":"target cluster reports its etcd member as unavailable"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r021635bbcaf4}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:ba:c2:d5:a2:3b', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 932f3806-0797-513b-9621-955d2d7d1d37, uuid: 932f3806-0797-513b-9621-955d2d7d1d37}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: joined
    uid: 83aec3e4-d393-418b-a418-a960376ce1a4
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rf11eadaa569b"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"58bf45fe-a468-5f1b-87e0-48f93adbff5b","serial":"58bf45fe-a468-5f1b-87e0-48f93adbff5b"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:eb:0c:6b:05:84"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"dd74c54a-33b8-4f5f-8c20-219e4e88b3a3","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"83aec3e4-d393-418b-a418-a960376ce1a4","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"a2f2b828-f70f-4476-8cf8-d995b10faa41","phase":"Healthy"}'
      kubevirt-redfish.io/replaced: '2027-01-09T19:13:44Z'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rf11eadaa569b}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:eb:0c:6b:05:84', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 58bf45fe-a468-5f1b-87e0-48f93adbff5b, uuid: 58bf45fe-a468-5f1b-87e0-48f93adbff5b}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: joined
    uid: dff9560e-ceaa-45ce-bc09-d411a4e89bff
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r3b61233b7d2d"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"30dd95e3-e988-5794-9b13-26f7259dd680","serial":"30dd95e3-e988-5794-9b13-26f7259dd680"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:6c:ae:7b:07:3b"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"4db5cf6f-f2fc-4cf7-abad-7aa4dcc2cf4e","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"dff9560e-ceaa-45ce-bc09-d411a4e89bff","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"8be531cb-fb2a-4872-ad3a-93c023994659","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r3b61233b7d2d}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:6c:ae:7b:07:3b', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 30dd95e3-e988-5794-9b13-26f7259dd680, uuid: 30dd95e3-e988-5794-9b13-26f7259dd680}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: joined
    uid: 586c1ce4-5833-4a64-b49e-3badc3ba94db
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r1994bfa0510c"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"54a21ca4-3bb1-58f1-aed6-6a5b2646dd53","serial":"54a21ca4-3bb1-58f1-aed6-6a5b2646dd53"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ba:7a:22:2d:79"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"a37bf563-ed4a-4cdf-ad83-8d5edc9311d6","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"586c1ce4-5833-4a64-b49e-3badc3ba94db","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"e2a3c816-d28c-44ef-87a2-c3dda3dd698c","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r1994bfa0510c}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:ba:7a:22:2d:79', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 54a21ca4-3bb1-58f1-aed6-6a5b2646dd53, uuid: 54a21ca4-3bb1-58f1-aed6-6a5b2646dd53}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: joining
    uid: d2defe89-a174-4f85-92f4-498cb7baa7c3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"racc0137b9677"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"98bdee27-d246-5cdc-a7f9-d590c47a365f","serial":"98bdee27-d246-5cdc-a7f9-d590c47a365f"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:1b:c2:ae:de:60"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"4d208ef0-151b-43b1-b7e1-93b6e086bdc0","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"d2defe89-a174-4f85-92f4-498cb7baa7c3","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"34f08447-9bbd-40b7-b590-82ec3f5a7195","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: racc0137b9677}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:1b:c2:ae:de:60', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 98bdee27-d246-5cdc-a7f9-d590c47a365f, uuid: 98bdee27-d246-5cdc-a7f9-d590c47a365f}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: joining
    uid: cb1371dd-a6bf-4920-a4d9-538678755c83
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r455ad29fab93"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"63610f1b-099e-58a1-853b-a01fdc0aa187","serial":"63610f1b-099e-58a1-853b-a01fdc0aa187"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ab:a3:13:6f:99"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"7696fcdd-9a98-403a-8107-0b2db5bd54a2","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"cb1371dd-a6bf-4920-a4d9-538678755c83","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"5160bcc1-0a1c-45a2-bef4-35002218e3f3","phase":"Healthy","maintenance":"The member is being replaced."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r455ad29fab93}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:ab:a3:13:6f:99', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 63610f1b-099e-58a1-853b-a01fdc0aa187, uuid: 63610f1b-099e-58a1-853b-a01fdc0aa187}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: joining
    uid: f9a6f4fd-8372-49c6-9ce9-2b382c0b0d0b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rae4d0e255470"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"3c111b21-2c0c-5ef2-b18e-043405fdabc7","serial":"3c111b21-2c0c-5ef2-b18e-043405fdabc7"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:35:23:82:44:8d"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"1e1f8263-531d-4cfe-a39b-89debf1e5ab6","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"f9a6f4fd-8372-49c6-9ce9-2b382c0b0d0b","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"5484a8b8-5f58-4be3-8f6b-ef4d566ccd9c","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rae4d0e255470}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:35:23:82:44:8d', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 3c111b21-2c0c-5ef2-b18e-043405fdabc7, uuid: 3c111b21-2c0c-5ef2-b18e-043405fdabc7}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: outnumbered
    uid: 2c4a7e9f-4a1c-4231-99e5-4ba40603107b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rc62a23704a30"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"7758b70f-551f-5b17-b930-87e993e11462","serial":"7758b70f-551f-5b17-b930-87e993e11462"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:e9:ed:f6:95:ed"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"2d842f9f-424b-4f89-8e7b-90329a56b65d","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"2c4a7e9f-4a1c-4231-99e5-4ba40603107b","controlPlane":"solo","members":["solo-0"],"established":true,"otherVoters":{"working":3,"failing":1},"defaultProtection":true,"installed":true,"vmi":"6fc612fb-60b9-4e09-be5c-0a36e3027872","phase":"Healthy","maintenance":"The target cluster is updating and may restart the member."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"6fc612fb-60b9-4e09-be5c-0a36e3027872","updating":"the machine-config operator is updating its node in the target cluster","machineConfig":"Working","bootID":"2e45cafa","otherNodes":{"members":1,"working":3,"failing":1,"blocker":{"cause":"OtherVoterFailing","detail":"the control plane Node metal-3 in the target cluster is not a member of solo, but may vote in etcd: its node in the target cluster is not ready","remedy":"unless it will recover, remove it from etcd and delete its Node"}},"since":"2027-01-09T19:13:22Z","secretVersion":"609"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 828a3322-b02b-4cbf-89a1-a321f1594f41}, {apiVersion: v1, kind: Namespace, name: outnumbered, uid: 5ea5829c-458a-4db1-9653-2b84123a155e}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rc62a23704a30}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:e9:ed:f6:95:ed', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 7758b70f-551f-5b17-b930-87e993e11462, uuid: 7758b70f-551f-5b17-b930-87e993e11462}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: outvoted
    uid: 372f8835-21bd-43e8-9eac-ba0985a223b0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"ra5db12a9949f"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"21c38e80-529b-5ec4-af69-390c9975542a","serial":"21c38e80-529b-5ec4-af69-390c9975542a"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:cb:38:74:fc:a8"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"0682aa3c-1d71-4eab-ae2d-73348fa31702","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"372f8835-21bd-43e8-9eac-ba0985a223b0","controlPlane":"solo","members":["solo-0"],"established":true,"otherVoters":{"working":3,"failing":1,"unknown":1},"defaultProtection":true,"installed":true,"vmi":"b8e42244-7301-472e-96dd-6e4ca7d3bb13","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"b8e42244-7301-472e-96dd-6e4ca7d3bb13","bootID":"102321b7","otherNodes":{"members":1,"working":3,"failing":1,"unknown":1,"blocker":{"cause":"OtherVoterFailing","detail":"the control plane Node metal-3 in the target cluster is not a member of solo, but may vote in etcd: its node in the target cluster is not ready","remedy":"unless it will recover, remove it from etcd and delete its Node"}},"since":"2027-01-09T19:13:25Z","secretVersion":"695"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 49a50702-11a3-49be-bc01-d1725859b88d}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: 41716d61-7c80-4540-a8a1-c5b9c8c40b7b}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: ra5db12a9949f}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:cb:38:74:fc:a8', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 21c38e80-529b-5ec4-af69-390c9975542a, uuid: 21c38e80-529b-5ec4-af69-390c9975542a}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: replacing
    uid: f9f3f7da-c64b-4458-b210-8696aca0d2a0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r56a5f72b32f0"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"ad14b195-01ec-5515-b831-8e820d7a3cb2","serial":"ad14b195-01ec-5515-b831-8e820d7a3cb2"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:09:1e:78:a1:2e"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"bd12eddc-6972-45e0-94fe-8ac1120ad434","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"f9f3f7da-c64b-4458-b210-8696aca0d2a0","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"011f1ae1-0d89-4de5-a31c-e2b725e7ef28","phase":"Healthy"}'
      kubevirt-redfish.io/replaced: '2027-01-09T19:13:45Z'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r56a5f72b32f0}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:09:1e:78:a1:2e', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: ad14b195-01ec-5515-b831-8e820d7a3cb2, uuid: ad14b195-01ec-5515-b831-8e820d7a3cb2}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: replacing
    uid: 426e6eb3-5334-4bf5-8b90-f748d381da36
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r98cf56a6b4bc"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"388bd37b-596a-5efe-a0d9-5573d21f53fc","serial":"388bd37b-596a-5efe-a0d9-5573d21f53fc"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ae:d3:b2:2c:cf"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"3275dbd9-9953-4ebb-810a-a9fbbff13766","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"426e6eb3-5334-4bf5-8b90-f748d381da36","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"replacing":true,"phase":"Off","maintenance":"The member is being replaced."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r98cf56a6b4bc}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:ae:d3:b2:2c:cf', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 388bd37b-596a-5efe-a0d9-5573d21f53fc, uuid: 388bd37b-596a-5efe-a0d9-5573d21f53fc}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: replacing
    uid: 10154b77-e7d2-4b31-8d6e-8a820924ae74
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r8505f8d3e3ec"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"ce1d3751-b353-5690-afd3-5e754e742a8f","serial":"ce1d3751-b353-5690-afd3-5e754e742a8f"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:01:f8:2a:2c:9e"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"787999eb-fe76-468c-8d26-0e019d04dbb9","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"10154b77-e7d2-4b31-8d6e-8a820924ae74","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"defaultProtection":true,"installed":true,"vmi":"d390ece2-82b4-4082-bd8b-03e97a35ebe3","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r8505f8d3e3ec}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:01:f8:2a:2c:9e', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: ce1d3751-b353-5690-afd3-5e754e742a8f, uuid: ce1d3751-b353-5690-afd3-5e754e742a8f}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: starting
    uid: 62987b11-8d7e-4e0a-af75-0325b3e3c8e8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r33da9ce42ee7"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"eabde45f-36ec-5e15-9a75-eccaa3843dbb","serial":"eabde45f-36ec-5e15-9a75-eccaa3843dbb"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:f3:b2:61:11:fe"}]}},"nodeSelector":{"pool":"edge"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/awaits-host: 'true'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"0071c6b5-c6f1-44b5-bda1-906a5daad2f8","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"62987b11-8d7e-4e0a-af75-0325b3e3c8e8","controlPlane":"solo","members":["solo-0"],"established":true,"defaultProtection":true,"installed":true,"vmi":"db721bed-f5e9-4bde-91b3-d0cb23526159","phase":"Pending","maintenance":"The member waits for a node that is cordoned."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: a72c768b-4429-45bd-9eb0-466e952ef003}, {apiVersion: v1, kind: Namespace, name: starting, uid: fc5e8f6d-ab8b-49ab-9363-84bc2d8ef12a}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r33da9ce42ee7}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:f3:b2:61:11:fe', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: eabde45f-36ec-5e15-9a75-eccaa3843dbb, uuid: eabde45f-36ec-5e15-9a75-eccaa3843dbb}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: edge}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: tried
    uid: 1bf3babb-2dd1-4e06-8586-4a24b1ce94c6
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"kubevirt-redfish.io/revision":"rba459e3572da"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"555db1c0-db1e-5497-bc24-b82035734546","serial":"555db1c0-db1e-5497-bc24-b82035734546"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:bb:ae:13:6f:d3"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"1bf3babb-2dd1-4e06-8586-4a24b1ce94c6","id":"bc39f750a9c1","state":"done","medium":{"v":1,"id":"9ee557c79ffa","insert":2,"state":"empty","since":"2027-01-09T19:14:50.738668965Z"},"reset":"ForceRestart","overwriteData":true,"since":"2027-01-09T19:14:50.738668965Z","applied":"2027-01-09T19:14:51.114616669Z","ended":"2027-01-09T19:14:51.114616669Z"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"66cc4f17-788a-4615-96b6-72f86d761604","secureBoot":false}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"1bf3babb-2dd1-4e06-8586-4a24b1ce94c6","vmi":"7243c353-3f40-4538-b298-a63dc6b23c3d","since":"2027-01-09T19:14:51Z","again":true,"diskTried":true,"booted":"2027-01-09T19:14:51.36715779Z","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"1bf3babb-2dd1-4e06-8586-4a24b1ce94c6","id":"9ee557c79ffa","insert":2,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"claims":["solo-0-root"],"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-09T19:14:50.738668965Z","ended":"2027-01-09T19:14:51.114616669Z"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"1bf3babb-2dd1-4e06-8586-4a24b1ce94c6","controlPlane":"solo","members":["solo-0"],"defaultProtection":true,"vmi":"df3c6668-9e4f-4408-a1e8-5debd4187038","phase":"Installing","unused":{"claims":{"solo-0-root":"f3a02ee8-dd2b-4c6f-b5bc-8155ab45a6a5"},"since":"2027-01-09T19:13:32Z","until":"2027-01-09T22:13:32Z"}}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"1bf3babb-2dd1-4e06-8586-4a24b1ce94c6","id":"8c43324d3c4f","reset":"On","state":"done","since":"2027-01-09T19:14:51Z","ended":"2027-01-09T19:14:51Z","forced":"2027-01-09T19:14:51Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: bdbe7d9c-6bef-459b-917b-53bc2ebba9b8}, {apiVersion: v1, kind: Namespace, name: tried, uid: 80584176-94b2-47d7-86af-fcd236497a89}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: rba459e3572da}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:bb:ae:13:6f:d3', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 555db1c0-db1e-5497-bc24-b82035734546, uuid: 555db1c0-db1e-5497-bc24-b82035734546}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-5jihi4s6g2n55wni4qyo2y7u}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: unused
    uid: 2a4acdd3-87f6-4a8a-9f72-5ab42da6e90d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"kubevirt-redfish.io/revision":"rfcf1232037c5"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"5da1930b-5d7c-515a-af4e-fc25979bcb04","serial":"5da1930b-5d7c-515a-af4e-fc25979bcb04"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"control-plane-user-data","disk":{"bus":"virtio"}}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:f2:e4:93:58:84"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}},{"name":"control-plane-user-data","cloudInitNoCloud":{"secretRef":{"name":"missing"},"networkDataSecretRef":{"name":"missing"}}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"2a4acdd3-87f6-4a8a-9f72-5ab42da6e90d","controlPlane":"solo","members":["solo-0"],"defaultProtection":true,"phase":"Off","unused":{"claims":{"solo-0-root":"1ac03100-9940-47c6-b9cf-5e7776473bf3"},"image":true}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: f0c0251a-0e20-4f36-9f17-d546e8af2d5e}, {apiVersion: v1, kind: Namespace, name: unused, uid: 208749c8-495a-41a1-a14f-ef446d3ef4fb}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: rfcf1232037c5}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}, {disk: {bus: virtio}, name: control-plane-user-data}], interfaces: [{macAddress: '02:f2:e4:93:58:84', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 5da1930b-5d7c-515a-af4e-fc25979bcb04, uuid: 5da1930b-5d7c-515a-af4e-fc25979bcb04}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}, {cloudInitNoCloud: {networkDataSecretRef: {name: missing}, secretRef: {name: missing}}, name: control-plane-user-data}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: accepted
    namespace: vms
    uid: 3fe30f95-7a7e-4dfa-9875-ff6992ab0018
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"3fe30f95-7a7e-4dfa-9875-ff6992ab0018","id":"2aa29ddfeefa","state":"importing","medium":{"v":1,"vm":"3fe30f95-7a7e-4dfa-9875-ff6992ab0018","id":"075705a72608","insert":1,"state":"importing","image":"http://127.0.0.1:18001/held.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-09T19:14:58.302670261Z"},"reset":"ForceRestart","overwriteData":true,"acceptedRisks":["DataOverwritten","GuestRunning"],"pvcs":["accepted-root"],"previous":{"on":true},"since":"2027-01-09T19:14:58.302670261Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: 5cf0dea9-1029-40e4-98b1-18cfaa043c4c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: accepted-root}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: attached
    namespace: vms
    uid: 4504577c-2ba0-4375-b715-68b47e0ce89c
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"4504577c-2ba0-4375-b715-68b47e0ce89c","id":"907ca27b5c94","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"unused":true,"insertMedia":true,"claims":["attached-root"],"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-09T19:13:11.484798117Z","ended":"2027-01-09T19:13:11.9917395Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {dataVolumeTemplates: [{metadata: {name: attached-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}], runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], hostDevices: [{deviceName: example.com/nvme, name: drive}]}, firmware: {uuid: 688db8a0-9407-461b-8c6c-00609a7c5460}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{dataVolume: {name: attached-root}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-ekjwyhllqxlzhqxkqxdseaqq}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: blank
    namespace: vms
    uid: 9c71713d-eaf9-456e-b4e8-449d18d46fad
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"9c71713d-eaf9-456e-b4e8-449d18d46fad","id":"c54c17c059bc","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"unused":true,"insertMedia":true,"claims":["blank-root"],"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-09T19:13:07.558771911Z","ended":"2027-01-09T19:13:08.090733276Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {dataVolumeTemplates: [{metadata: {name: blank-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}], runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {uuid: 02345508-163e-46ea-8c91-3757464ee9ee}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{dataVolume: {name: blank-root}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-kscc4jrxarvaqfmmqenevkve}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: builtin
    namespace: vms
    uid: d102ec76-749f-4fe1-ac5e-a6c3a40e35d0
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"d102ec76-749f-4fe1-ac5e-a6c3a40e35d0","id":"b3f6d802a4b1","insert":1,"state":"importing","image":"https://127.0.0.1:18001/held.iso","unverified":true,"unused":true,"insertMedia":true,"claims":[],"size":19,"source":"f8ff18f5091484c8","since":"2027-01-09T19:14:57.176306191Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: 81fba343-be9e-4ebb-9646-0b1835f00421}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: console
    namespace: vms
    uid: 99dafe0b-7de9-45f4-abfa-57231c530d54
    annotations:
      kubevirt-redfish.io/indicator-led: Lit
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: f4a1cbfc-993d-4144-ad11-b7efdfe590eb}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: copy
    namespace: vms
    uid: c77d487a-4e18-41ec-9aea-384871383cdf
    annotations:
      kubevirt-redfish.io/bmc-credentials: login
      kubevirt-redfish.io/bmc-credentials-owner: '{"v":1,"vm":"original","secret":"login"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: d1250f8f-21e8-4b7e-9cee-3519fa5810b1}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: enabled
    namespace: vms
    uid: b2f42220-eb65-4c96-bb18-94c9a9b17c3e
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"b2f42220-eb65-4c96-bb18-94c9a9b17c3e","id":"4e3af40c69a0","insert":1,"state":"empty","enabled":true,"since":"2027-01-09T19:13:07.999533114Z","ended":"2027-01-09T19:13:08.566947152Z","ejected":"2027-01-09T19:13:09.034688598Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {uuid: 781ddf32-5696-4e54-9ab0-fb26fcc1499f}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: enabled-root}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: extended
    namespace: vms
    uid: a5e87ec4-22d6-40ab-b9b2-0d77ecab7c62
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"a5e87ec4-22d6-40ab-b9b2-0d77ecab7c62","id":"224f1ad3302c","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"insertMedia":true,"claims":["extended-root"],"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-09T19:13:07.926650131Z","ended":"2027-01-09T19:13:08.336436579Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}, {disk: {bus: virtio}, name: data}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 830c57b8-56b6-4eb0-bd58-95d0353efa0b}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: extended-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-hvvampsu4jl3q3dwynkqjsgu}, name: kubevirt-redfish-cd}, {name: data, persistentVolumeClaim: {claimName: extended-data}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: grown
    namespace: vms
    uid: 5563b732-0553-4f66-a867-77b06703f707
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"5563b732-0553-4f66-a867-77b06703f707","id":"ab46d10ccff7","state":"importing","medium":{"v":1,"vm":"5563b732-0553-4f66-a867-77b06703f707","id":"c0624151eb52","insert":1,"state":"importing","image":"http://127.0.0.1:18001/held.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-09T19:14:57.351830917Z"},"reset":"On","overwriteData":true,"pvcs":["grown-root"],"previous":{"strategy":"Halted"},"since":"2027-01-09T19:14:57.351830917Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {disk: {bus: virtio}, name: data}]}, firmware: {uuid: 4c369230-14e4-49b0-9812-d24b51b4602e}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: grown-root}}, {name: data, persistentVolumeClaim: {claimName: grown-data}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: inserted
    namespace: vms
    uid: 99a4c37f-dd62-4803-bcf6-99ebe5ace39f
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"99a4c37f-dd62-4803-bcf6-99ebe5ace39f","id":"fd3580a8bafd","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"unused":true,"insertMedia":true,"claims":["inserted-root"],"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-09T19:13:07.999374263Z","ended":"2027-01-09T19:13:08.499521402Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {uuid: 33323264-cb61-4f23-b13e-9d2d74bdc357}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: inserted-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-ndvahtzckpdjghrpbhcqv6zc}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: original
    namespace: vms
    uid: 02b94a8d-a228-4620-976b-895bc35c2ebc
    annotations:
      kubevirt-redfish.io/bmc-credentials: login
      kubevirt-redfish.io/bmc-credentials-owner: '{"v":1,"vm":"original","secret":"login"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: 5f03f371-4347-46a4-8612-877cef688ccd}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: 22d21a84-9ee1-4967-b4ce-6124d8b53615
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":76,"generation":1,"serial":"bootloader"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"22d21a84-9ee1-4967-b4ce-6124d8b53615","id":"2be88e2ea46d","insert":1,"state":"importing","image":"http://127.0.0.1:18001/held.iso","unused":true,"insertMedia":true,"claims":[],"size":19,"source":"f8ff18f5091484c8","since":"2027-01-09T19:14:55.110470592Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"22d21a84-9ee1-4967-b4ce-6124d8b53615","id":"6cdd81ca723c","reset":"On","state":"waiting","since":"2027-01-09T19:14:55Z","strategy":"Halted"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: ffeb559e-2adb-4303-aba8-0cc1160e0554}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: refused
    namespace: vms
    uid: 8b26b158-0b46-47e3-8d23-e65ce3fb850e
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":613,"generation":1,"serial":"bootloader"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"8b26b158-0b46-47e3-8d23-e65ce3fb850e","id":"37f4f019693f","insert":1,"state":"failed","image":"http://127.0.0.1:18001/late.iso","unused":true,"insertMedia":true,"claims":[],"since":"2027-01-09T19:13:10.814639379Z","ended":"2027-01-09T19:13:19.649115785Z","message":"The source requires authentication.","remedy":"SetImageLogin"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"8b26b158-0b46-47e3-8d23-e65ce3fb850e","id":"9ca439123f1f","reset":"On","state":"failed","since":"2027-01-09T19:13:19Z","ended":"2027-01-09T19:13:19Z","message":"The import of the image failed: The source requires authentication.","remedy":"SetImageLogin"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 1eee5db4-65fb-480a-a5f9-e39b97b81f4b}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: unaccepted
    namespace: vms
    uid: a00632c1-e491-4fb9-acb9-2160b8b19b68
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"a00632c1-e491-4fb9-acb9-2160b8b19b68","id":"feb7c5de2f04","state":"importing","medium":{"v":1,"vm":"a00632c1-e491-4fb9-acb9-2160b8b19b68","id":"310182862455","insert":1,"state":"importing","image":"http://127.0.0.1:18001/held.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-09T19:15:01.442134993Z"},"reset":"ForceRestart","overwriteData":true,"acceptedRisks":["DataOverwritten","GuestRunning"],"pvcs":["unaccepted-root"],"previous":{"on":true},"since":"2027-01-09T19:15:01.442134993Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: 3c6b5800-a2cb-49ab-9635-b33b6f40167a}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: unaccepted-root}}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: unbooted
    namespace: vms
    uid: 44a65044-31af-40b5-b5be-4b7b3d917dc5
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"44a65044-31af-40b5-b5be-4b7b3d917dc5","id":"ed908de9dd91","state":"failed","medium":{"v":1,"id":"90cddacdcb00","insert":1,"state":"empty","since":"2027-01-09T19:13:18.96655572Z"},"reset":"On","overwriteData":true,"blank":true,"since":"2027-01-09T19:13:18.96655572Z","ended":"2027-01-09T19:13:19.649553249Z","message":"The import of the image failed: The source requires authentication.","remedy":"SetImageLogin"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {uuid: e3f92be8-d0fb-4c4d-b2ed-784eb230b811}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: worker
    namespace: vms
    uid: ea57bb33-998f-4f7e-82e6-620db2b99bea
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","restart":"4816fb93-f87b-40f8-9ce6-6692f4d166f9","restartGeneration":3,"serial":"bootloader"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"ea57bb33-998f-4f7e-82e6-620db2b99bea","vmi":"4816fb93-f87b-40f8-9ce6-6692f4d166f9","since":"2027-01-09T19:13:09Z","booted":"2027-01-09T19:13:09.616866658Z","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"ea57bb33-998f-4f7e-82e6-620db2b99bea","id":"4d936a759fd2","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"insertMedia":true,"claims":["worker-root"],"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-09T19:13:08.055949436Z","ended":"2027-01-09T19:13:08.620508302Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 8e19099f-0514-40eb-b567-6f46f4a5963b}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: worker-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-e2ppcjgbgbo2d4izyuodp4az}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: solo-0
    namespace: tried
    uid: 7243c353-3f40-4538-b298-a63dc6b23c3d
    labels: {kubevirt.io/nodeName: host-0, vcp-cluster: solo}
    annotations:
      descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true'
      guest.kubevirt-redfish.io/booted-at: '2027-01-09T19:14:51.364663387Z'
      guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/program: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":""}'
      kubevirt-redfish.io/revision: rba459e3572da
      kubevirt.io/vm-generation: '8'
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 1bf3babb-2dd1-4e06-8586-4a24b1ce94c6}]
  spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:bb:ae:13:6f:d3', masquerade: {}, name: default}]}, features: {acpi: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 555db1c0-db1e-5497-bc24-b82035734546, uuid: 555db1c0-db1e-5497-bc24-b82035734546}, machine: {type: q35}, memory: {guest: 16Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 16Gi}}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-5jihi4s6g2n55wni4qyo2y7u}, name: kubevirt-redfish-cd}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: unaccepted
    namespace: vms
    uid: dd558b89-a259-410b-8100-7fda00a08164
    labels: {kubevirt.io/nodeName: host-2}
    annotations:
      guest.kubevirt-redfish.io/booted-at: '2027-01-09T19:14:58.539975879Z'
      guest.kubevirt-redfish.io/booted-from: root
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/program: os
      kubevirt.io/vm-generation: '1'
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: unaccepted, uid: a00632c1-e491-4fb9-acb9-2160b8b19b68}]
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{masquerade: {}, name: default}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 3c6b5800-a2cb-49ab-9635-b33b6f40167a}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: unaccepted-root}}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: worker
    namespace: vms
    uid: 4816fb93-f87b-40f8-9ce6-6692f4d166f9
    labels: {kubevirt.io/nodeName: host-1}
    annotations:
      guest.kubevirt-redfish.io/booted-at: '2027-01-09T19:13:09.613402275Z'
      guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/program: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":"","serial":"bootloader"}'
      kubevirt.io/vm-generation: '3'
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: worker, uid: ea57bb33-998f-4f7e-82e6-620db2b99bea}]
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{masquerade: {}, name: default}]}, features: {acpi: {enabled: true}}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 8e19099f-0514-40eb-b567-6f46f4a5963b}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{name: root, persistentVolumeClaim: {claimName: worker-root}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-e2ppcjgbgbo2d4izyuodp4az}, name: kubevirt-redfish-cd}]}
  status: {phase: Running}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 126f6b58-bbea-442e-a102-5e67ca6fa40d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: 2c31f03c-16df-4299-9aa9-503d4065ff09
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: 3e8766e8-c16e-467a-aa1d-973b696b4895
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: failing
    uid: 21cc1304-1987-4bf7-92e1-29a24092a7f0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: failing
    uid: 984cb9dd-6b15-44dd-ad3f-85c6e73ff0f2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: failing
    uid: d3f848a2-35cc-48d0-ba90-9874ba0d9546
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: joined
    uid: 495f8506-bd93-4fe2-bada-815139fcc9af
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: joined
    uid: 5af5b48a-a3ec-428c-961c-76c6893a8278
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: joined
    uid: 97fc3fc3-d17f-4d1b-82b0-c9fff07752d5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: joining
    uid: 411fdee2-79ea-4365-a555-ee9341a08872
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: joining
    uid: ce802916-5944-4a0e-9e9a-15f2f8d2b9fe
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: joining
    uid: 6d7e6ed3-f257-47b5-a761-be3302fb1078
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: outnumbered
    uid: 5cc303d7-0ed0-4a34-875a-c01403440d72
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"828a3322-b02b-4cbf-89a1-a321f1594f41"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: outvoted
    uid: 5ae1a3bf-6848-4281-aa1e-2b8a53f47875
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"49a50702-11a3-49be-bc01-d1725859b88d"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: replacing
    uid: 98ac1462-ab23-4c64-ac5a-c38bccacab5e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: replacing
    uid: 511d2a62-04ea-4b92-a8bd-3e1b24620e29
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: replacing
    uid: 25914ed6-a610-42cd-bc64-45f3f76e5fc4
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: starting
    uid: d9709446-2131-44ab-b81f-537794a8455d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a72c768b-4429-45bd-9eb0-466e952ef003"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-5jihi4s6g2n55wni4qyo2y7u
    namespace: tried
    uid: 8af5956a-6dc0-4684-84cf-f23a9534e554
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/2
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: 1bf3babb-2dd1-4e06-8586-4a24b1ce94c6}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: tried
    uid: f9b7582e-d928-4e38-8fbe-7896afa5a011
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"bdbe7d9c-6bef-459b-917b-53bc2ebba9b8"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: unused
    uid: e001e734-2dac-4412-a87d-63723e0437cf
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      cdi.kubevirt.io/storage.prePopulated: solo-0-root
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f0c0251a-0e20-4f36-9f17-d546e8af2d5e"}'
      kubevirt-redfish.io/disk-request: 3c4dd348b9.e290ec77d8
  spec: {source: {http: {url: 'http://127.0.0.1:18001/os.iso'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: attached-root
    namespace: vms
    uid: 1c1d2278-c13c-416a-9aaa-474fa9c87de6
    labels: {kubevirt.io/created-by: 4504577c-2ba0-4375-b715-68b47e0ce89c}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: attached, uid: 4504577c-2ba0-4375-b715-68b47e0ce89c}]
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: blank-root
    namespace: vms
    uid: c6597bcc-ad32-496f-b631-6d1bd3213eb0
    labels: {kubevirt.io/created-by: 9c71713d-eaf9-456e-b4e8-449d18d46fad}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: blank, uid: 9c71713d-eaf9-456e-b4e8-449d18d46fad}]
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-d3swgmbzoyt6da4sriuqvtvx
    namespace: vms
    uid: c4019b90-ec20-4ab9-b5a7-b47a2becbec0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: grown, uid: 5563b732-0553-4f66-a867-77b06703f707}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/held.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-e2ppcjgbgbo2d4izyuodp4az
    namespace: vms
    uid: 9ff5148f-8037-4a19-ac94-543c53c1ed04
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: worker, uid: ea57bb33-998f-4f7e-82e6-620db2b99bea}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-ekjwyhllqxlzhqxkqxdseaqq
    namespace: vms
    uid: 2185e5ce-9745-4401-bcab-3f64f041491a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: attached, uid: 4504577c-2ba0-4375-b715-68b47e0ce89c}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-hvvampsu4jl3q3dwynkqjsgu
    namespace: vms
    uid: e4d3779c-237b-4613-93b3-c6b52a1a0516
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: extended, uid: a5e87ec4-22d6-40ab-b9b2-0d77ecab7c62}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-kbcoenpvbgjxzaabmo7qhwyk
    namespace: vms
    uid: d9b9c7ac-86fc-407c-adbc-de7e7ccda0bc
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: accepted, uid: 3fe30f95-7a7e-4dfa-9875-ff6992ab0018}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/held.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-kscc4jrxarvaqfmmqenevkve
    namespace: vms
    uid: ee1ff4ec-e6da-4cf8-a121-5a008f9c2ca9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: blank, uid: 9c71713d-eaf9-456e-b4e8-449d18d46fad}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-ndvahtzckpdjghrpbhcqv6zc
    namespace: vms
    uid: d8eea725-86be-4363-99e7-6427956996e8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: inserted, uid: 99a4c37f-dd62-4803-bcf6-99ebe5ace39f}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-zkrntfq6oq26lljgocvyaiv5
    namespace: vms
    uid: 99791bdf-6e6b-4926-8aff-b40eba86523c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: unaccepted, uid: a00632c1-e491-4fb9-acb9-2160b8b19b68}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/held.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-zndxf6j7mno5gueilmngtq6y
    namespace: vms
    uid: b2d42aa0-cadf-4e34-9400-ecb18d93e320
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending, uid: 22d21a84-9ee1-4967-b4ce-6124d8b53615}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/held.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-0-a14cd
    namespace: cp
    uid: 8d6fb76d-7c25-4c7c-a54b-9a5b8a7e4552
    labels: {kubevirt-redfish.io/member: prod-0, persistent-state-for: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-prod-0-a14cd","acceptedBy":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-0, uid: a14cde0f-4540-419f-b5a6-bf14886f98ac}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-8d6fb76d-7c25-4c7c-a54b-9a5b8a7e4552}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-1-52feb
    namespace: cp
    uid: c537a410-e8a2-4843-9eb2-8dfb654c70c5
    labels: {kubevirt-redfish.io/member: prod-1, persistent-state-for: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-prod-1-52feb","acceptedBy":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-1, uid: 52feb0a2-e3b2-4377-9afc-720aa6335b99}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-c537a410-e8a2-4843-9eb2-8dfb654c70c5}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-2-9831f
    namespace: cp
    uid: ee22f11a-a317-4dbc-b19e-b4ed549d24da
    labels: {kubevirt-redfish.io/member: prod-2, persistent-state-for: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-prod-2-9831f","acceptedBy":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-2, uid: 9831ff74-01ab-4690-b660-01c77b30b2dd}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-ee22f11a-a317-4dbc-b19e-b4ed549d24da}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 08c08249-bae2-47a8-805f-a6502704f8c9
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-08c08249-bae2-47a8-805f-a6502704f8c9"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"root","claim":"prod-0-root","acceptedBy":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-0-root, uid: 126f6b58-bbea-442e-a102-5e67ca6fa40d}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-08c08249-bae2-47a8-805f-a6502704f8c9}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-root
    namespace: cp
    uid: 1f7a9e8a-3a0d-4801-9349-b1a146b84163
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-1f7a9e8a-3a0d-4801-9349-b1a146b84163"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"root","claim":"prod-1-root","acceptedBy":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-1-root, uid: 2c31f03c-16df-4299-9aa9-503d4065ff09}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-1f7a9e8a-3a0d-4801-9349-b1a146b84163}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-root
    namespace: cp
    uid: 8d23e309-11d6-4bce-9cc2-3aa8b4d33129
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-8d23e309-11d6-4bce-9cc2-3aa8b4d33129"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"root","claim":"prod-2-root","acceptedBy":"a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-2-root, uid: 3e8766e8-c16e-467a-aa1d-973b696b4895}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-8d23e309-11d6-4bce-9cc2-3aa8b4d33129}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: failing
    uid: 09a05e48-16c8-4831-af26-91d0f741b751
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-09a05e48-16c8-4831-af26-91d0f741b751"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 21cc1304-1987-4bf7-92e1-29a24092a7f0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-09a05e48-16c8-4831-af26-91d0f741b751}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: failing
    uid: ec157727-1d3a-4664-aa64-0699f64bb484
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-ec157727-1d3a-4664-aa64-0699f64bb484"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: 984cb9dd-6b15-44dd-ad3f-85c6e73ff0f2}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-ec157727-1d3a-4664-aa64-0699f64bb484}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: failing
    uid: 7c011c2f-0fec-4046-b53b-a421aa492fd9
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-7c011c2f-0fec-4046-b53b-a421aa492fd9"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: d3f848a2-35cc-48d0-ba90-9874ba0d9546}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-7c011c2f-0fec-4046-b53b-a421aa492fd9}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-3b38c
    namespace: failing
    uid: b415aac4-5ef4-45cd-adba-68914132a302
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-3b38c","acceptedBy":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: 3b38c547-e5bb-48f1-94b2-b5b553d2a283}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-b415aac4-5ef4-45cd-adba-68914132a302}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-c3873
    namespace: failing
    uid: 22244823-0ac2-49fe-8ada-80cdb09df962
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-c3873","acceptedBy":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: c38737ca-2412-4bba-b7de-204cd0e4e423}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-22244823-0ac2-49fe-8ada-80cdb09df962}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-25941
    namespace: failing
    uid: 73c1ffea-d080-4186-ab4b-cd963e2c17c5
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-25941","acceptedBy":"a50cd287-71be-429e-b362-d97ff2ed08b0"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 25941b2b-7d97-4026-9db8-7b9185107833}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-73c1ffea-d080-4186-ab4b-cd963e2c17c5}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: joined
    uid: 00710d20-cd72-41ac-9881-e46d074e0d54
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-00710d20-cd72-41ac-9881-e46d074e0d54"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 495f8506-bd93-4fe2-bada-815139fcc9af}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-00710d20-cd72-41ac-9881-e46d074e0d54}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: joined
    uid: 1605b41f-3668-49bf-a73b-d4947754c117
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-1605b41f-3668-49bf-a73b-d4947754c117"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: 5af5b48a-a3ec-428c-961c-76c6893a8278}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-1605b41f-3668-49bf-a73b-d4947754c117}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: joined
    uid: 415f1ec1-c0de-4359-a4ab-87b1fefd0ebb
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-415f1ec1-c0de-4359-a4ab-87b1fefd0ebb"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: 97fc3fc3-d17f-4d1b-82b0-c9fff07752d5}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-415f1ec1-c0de-4359-a4ab-87b1fefd0ebb}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-83aec
    namespace: joined
    uid: dd74c54a-33b8-4f5f-8c20-219e4e88b3a3
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-83aec","acceptedBy":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: 83aec3e4-d393-418b-a418-a960376ce1a4}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-dd74c54a-33b8-4f5f-8c20-219e4e88b3a3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-dff95
    namespace: joined
    uid: 4db5cf6f-f2fc-4cf7-abad-7aa4dcc2cf4e
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-dff95","acceptedBy":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: dff9560e-ceaa-45ce-bc09-d411a4e89bff}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-4db5cf6f-f2fc-4cf7-abad-7aa4dcc2cf4e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-586c1
    namespace: joined
    uid: a37bf563-ed4a-4cdf-ad83-8d5edc9311d6
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-586c1","acceptedBy":"9e4c3207-5652-451b-9ec9-49d2c87e8631"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 586c1ce4-5833-4a64-b49e-3badc3ba94db}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-a37bf563-ed4a-4cdf-ad83-8d5edc9311d6}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: joining
    uid: f84d3a5d-999d-41d8-8945-c97e8f84c963
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-f84d3a5d-999d-41d8-8945-c97e8f84c963"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 411fdee2-79ea-4365-a555-ee9341a08872}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-f84d3a5d-999d-41d8-8945-c97e8f84c963}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: joining
    uid: a9bde643-56bf-4553-adda-baafc83293f5
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-a9bde643-56bf-4553-adda-baafc83293f5"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: ce802916-5944-4a0e-9e9a-15f2f8d2b9fe}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-a9bde643-56bf-4553-adda-baafc83293f5}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: joining
    uid: 179e841b-df27-4723-863b-8004b5d5b32c
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-179e841b-df27-4723-863b-8004b5d5b32c"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: 6d7e6ed3-f257-47b5-a761-be3302fb1078}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-179e841b-df27-4723-863b-8004b5d5b32c}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-d2def
    namespace: joining
    uid: 4d208ef0-151b-43b1-b7e1-93b6e086bdc0
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-d2def","acceptedBy":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: d2defe89-a174-4f85-92f4-498cb7baa7c3}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-4d208ef0-151b-43b1-b7e1-93b6e086bdc0}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-cb137
    namespace: joining
    uid: 7696fcdd-9a98-403a-8107-0b2db5bd54a2
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-cb137","acceptedBy":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: cb1371dd-a6bf-4920-a4d9-538678755c83}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-7696fcdd-9a98-403a-8107-0b2db5bd54a2}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-f9a6f
    namespace: joining
    uid: 1e1f8263-531d-4cfe-a39b-89debf1e5ab6
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-f9a6f","acceptedBy":"2ff6930a-010a-498b-abb6-73132bfb583a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: f9a6f4fd-8372-49c6-9ce9-2b382c0b0d0b}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-1e1f8263-531d-4cfe-a39b-89debf1e5ab6}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-2c4a7
    namespace: outnumbered
    uid: 2d842f9f-424b-4f89-8e7b-90329a56b65d
    labels: {kubevirt-redfish.io/member: solo-0, persistent-state-for: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-solo-0-2c4a7","acceptedBy":"828a3322-b02b-4cbf-89a1-a321f1594f41"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 2c4a7e9f-4a1c-4231-99e5-4ba40603107b}, {apiVersion: v1, kind: Namespace, name: outnumbered, uid: 5ea5829c-458a-4db1-9653-2b84123a155e}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-2d842f9f-424b-4f89-8e7b-90329a56b65d}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: outnumbered
    uid: fe68c9df-a935-4413-b182-2ada197388c3
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-fe68c9df-a935-4413-b182-2ada197388c3"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"828a3322-b02b-4cbf-89a1-a321f1594f41"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: 5cc303d7-0ed0-4a34-875a-c01403440d72}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-fe68c9df-a935-4413-b182-2ada197388c3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-372f8
    namespace: outvoted
    uid: 0682aa3c-1d71-4eab-ae2d-73348fa31702
    labels: {kubevirt-redfish.io/member: solo-0, persistent-state-for: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-solo-0-372f8","acceptedBy":"49a50702-11a3-49be-bc01-d1725859b88d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 372f8835-21bd-43e8-9eac-ba0985a223b0}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: 41716d61-7c80-4540-a8a1-c5b9c8c40b7b}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-0682aa3c-1d71-4eab-ae2d-73348fa31702}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: outvoted
    uid: 8e96070b-94bd-439c-8ad1-8eac4d6b6913
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-8e96070b-94bd-439c-8ad1-8eac4d6b6913"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"49a50702-11a3-49be-bc01-d1725859b88d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: 5ae1a3bf-6848-4281-aa1e-2b8a53f47875}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-8e96070b-94bd-439c-8ad1-8eac4d6b6913}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: replacing
    uid: d65a5d71-0585-4dd8-b23a-e38b403ad47e
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-d65a5d71-0585-4dd8-b23a-e38b403ad47e"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 98ac1462-ab23-4c64-ac5a-c38bccacab5e}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-d65a5d71-0585-4dd8-b23a-e38b403ad47e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: replacing
    uid: 6bd504cb-66ef-48db-9d9f-2075064a13e3
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6bd504cb-66ef-48db-9d9f-2075064a13e3"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: 511d2a62-04ea-4b92-a8bd-3e1b24620e29}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-6bd504cb-66ef-48db-9d9f-2075064a13e3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: replacing
    uid: 2ccc5669-9e3b-4616-a092-9c1ec159a5c4
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-2ccc5669-9e3b-4616-a092-9c1ec159a5c4"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: 25914ed6-a610-42cd-bc64-45f3f76e5fc4}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-2ccc5669-9e3b-4616-a092-9c1ec159a5c4}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-f9f3f
    namespace: replacing
    uid: bd12eddc-6972-45e0-94fe-8ac1120ad434
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-f9f3f","acceptedBy":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: f9f3f7da-c64b-4458-b210-8696aca0d2a0}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-bd12eddc-6972-45e0-94fe-8ac1120ad434}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-426e6
    namespace: replacing
    uid: 3275dbd9-9953-4ebb-810a-a9fbbff13766
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-426e6","acceptedBy":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: 426e6eb3-5334-4bf5-8b90-f748d381da36}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-3275dbd9-9953-4ebb-810a-a9fbbff13766}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-10154
    namespace: replacing
    uid: 787999eb-fe76-468c-8d26-0e019d04dbb9
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-10154","acceptedBy":"7b3ab453-9250-4fd0-92f5-58a6a914268d"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 10154b77-e7d2-4b31-8d6e-8a820924ae74}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-787999eb-fe76-468c-8d26-0e019d04dbb9}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-62987
    namespace: starting
    uid: 0071c6b5-c6f1-44b5-bda1-906a5daad2f8
    labels: {kubevirt-redfish.io/member: solo-0, persistent-state-for: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-solo-0-62987","acceptedBy":"a72c768b-4429-45bd-9eb0-466e952ef003"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 62987b11-8d7e-4e0a-af75-0325b3e3c8e8}, {apiVersion: v1, kind: Namespace, name: starting, uid: fc5e8f6d-ab8b-49ab-9363-84bc2d8ef12a}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-0071c6b5-c6f1-44b5-bda1-906a5daad2f8}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: starting
    uid: 916bc032-0a42-4a4d-ae87-7e9022242f0e
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-916bc032-0a42-4a4d-ae87-7e9022242f0e"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"a72c768b-4429-45bd-9eb0-466e952ef003"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: d9709446-2131-44ab-b81f-537794a8455d}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-916bc032-0a42-4a4d-ae87-7e9022242f0e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-5jihi4s6g2n55wni4qyo2y7u
    namespace: tried
    uid: d9935d05-df12-4df4-8ac5-34b172e53e38
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/2
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-5jihi4s6g2n55wni4qyo2y7u, uid: 8af5956a-6dc0-4684-84cf-f23a9534e554}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-d9935d05-df12-4df4-8ac5-34b172e53e38}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-1bf3b
    namespace: tried
    uid: 66cc4f17-788a-4615-96b6-72f86d761604
    labels: {kubevirt-redfish.io/member: solo-0, persistent-state-for: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-solo-0-1bf3b","acceptedBy":"bdbe7d9c-6bef-459b-917b-53bc2ebba9b8"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 1bf3babb-2dd1-4e06-8586-4a24b1ce94c6}, {apiVersion: v1, kind: Namespace, name: tried, uid: 80584176-94b2-47d7-86af-fcd236497a89}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-66cc4f17-788a-4615-96b6-72f86d761604}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: tried
    uid: f3a02ee8-dd2b-4c6f-b5bc-8155ab45a6a5
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installing","for":"1bf3babb-2dd1-4e06-8586-4a24b1ce94c6","since":"2027-01-09T19:13:32Z"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"bdbe7d9c-6bef-459b-917b-53bc2ebba9b8"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: f9b7582e-d928-4e38-8fbe-7896afa5a011}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-f3a02ee8-dd2b-4c6f-b5bc-8155ab45a6a5}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: unused
    uid: 1ac03100-9940-47c6-b9cf-5e7776473bf3
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2a4acdd3-87f6-4a8a-9f72-5ab42da6e90d"}'
      kubevirt-redfish.io/disk-request: 3c4dd348b9.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"f0c0251a-0e20-4f36-9f17-d546e8af2d5e"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: e001e734-2dac-4412-a87d-63723e0437cf}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-1ac03100-9940-47c6-b9cf-5e7776473bf3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: accepted-root
    namespace: vms
    uid: 87198135-b6f2-4036-a31b-2523169c7578
    annotations:
      guest.kubevirt-redfish.io/content: os
      volume.kubernetes.io/selected-node: host-0
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-87198135-b6f2-4036-a31b-2523169c7578}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: attached-root
    namespace: vms
    uid: cd544808-2daa-488b-b886-1943fb8b8ef7
    labels: {app: containerized-data-importer, kubevirt.io/created-by: 4504577c-2ba0-4375-b715-68b47e0ce89c}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: attached-root, uid: 1c1d2278-c13c-416a-9aaa-474fa9c87de6}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-cd544808-2daa-488b-b886-1943fb8b8ef7}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: blank-root
    namespace: vms
    uid: 2826359f-42e7-44d0-b9fd-8e492bdeb4e0
    labels: {app: containerized-data-importer, kubevirt.io/created-by: 9c71713d-eaf9-456e-b4e8-449d18d46fad}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: blank-root, uid: c6597bcc-ad32-496f-b631-6d1bd3213eb0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-2826359f-42e7-44d0-b9fd-8e492bdeb4e0}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: enabled-root
    namespace: vms
    uid: 904ea8f8-6513-4512-9c5c-7438c5bd16f5
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-904ea8f8-6513-4512-9c5c-7438c5bd16f5}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: extended-data
    namespace: vms
    uid: 3a5c3ced-b0f5-4878-ac47-6f570e20541e
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-3a5c3ced-b0f5-4878-ac47-6f570e20541e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: extended-root
    namespace: vms
    uid: 4490c18c-86ff-4dd2-a5e0-b90155ec0c44
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/selected-node: host-1
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-4490c18c-86ff-4dd2-a5e0-b90155ec0c44}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: grown-data
    namespace: vms
    uid: 02910eba-a785-4f95-ae4e-6619e2750d8e
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-02910eba-a785-4f95-ae4e-6619e2750d8e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: grown-root
    namespace: vms
    uid: bbe9ddbe-4659-4332-9ad2-69cf42cee96b
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-bbe9ddbe-4659-4332-9ad2-69cf42cee96b}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: inserted-root
    namespace: vms
    uid: 394eebbf-7f50-4f1e-9018-31f763d15be8
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-394eebbf-7f50-4f1e-9018-31f763d15be8}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-3vvtqa3sa6mfbxde6su5e5fw
    namespace: vms
    uid: 8caca96f-d09f-40aa-af52-d6fd7f4f18b2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      kubevirt-redfish.io/source-size: '19'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: builtin, uid: d102ec76-749f-4fe1-ac5e-a6c3a40e35d0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1181116006'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-8caca96f-d09f-40aa-af52-d6fd7f4f18b2}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1181116006'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-d3swgmbzoyt6da4sriuqvtvx
    namespace: vms
    uid: 725dbcdf-e456-4c29-8a1e-831acbb9123b
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-d3swgmbzoyt6da4sriuqvtvx, uid: c4019b90-ec20-4ab9-b5a7-b47a2becbec0}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-725dbcdf-e456-4c29-8a1e-831acbb9123b}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-e2ppcjgbgbo2d4izyuodp4az
    namespace: vms
    uid: 346cf751-7038-4145-bece-e83a139e760c
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-e2ppcjgbgbo2d4izyuodp4az, uid: 9ff5148f-8037-4a19-ac94-543c53c1ed04}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-346cf751-7038-4145-bece-e83a139e760c}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-ekjwyhllqxlzhqxkqxdseaqq
    namespace: vms
    uid: c18496b1-0639-4187-a506-3fd2736a8049
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-ekjwyhllqxlzhqxkqxdseaqq, uid: 2185e5ce-9745-4401-bcab-3f64f041491a}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-c18496b1-0639-4187-a506-3fd2736a8049}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-hvvampsu4jl3q3dwynkqjsgu
    namespace: vms
    uid: 0e4de53f-3dd4-4da9-af5d-fd3f01f960a9
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-hvvampsu4jl3q3dwynkqjsgu, uid: e4d3779c-237b-4613-93b3-c6b52a1a0516}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-0e4de53f-3dd4-4da9-af5d-fd3f01f960a9}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-kbcoenpvbgjxzaabmo7qhwyk
    namespace: vms
    uid: 1bab01eb-3756-4422-a680-cb0bd8e0d891
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-kbcoenpvbgjxzaabmo7qhwyk, uid: d9b9c7ac-86fc-407c-adbc-de7e7ccda0bc}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-1bab01eb-3756-4422-a680-cb0bd8e0d891}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-kscc4jrxarvaqfmmqenevkve
    namespace: vms
    uid: b206eeef-38fa-4de1-aa92-08e8328e7330
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-kscc4jrxarvaqfmmqenevkve, uid: ee1ff4ec-e6da-4cf8-a121-5a008f9c2ca9}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-b206eeef-38fa-4de1-aa92-08e8328e7330}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-ndvahtzckpdjghrpbhcqv6zc
    namespace: vms
    uid: 146cb674-89e1-4b5b-9a34-570ab402464e
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-ndvahtzckpdjghrpbhcqv6zc, uid: d8eea725-86be-4363-99e7-6427956996e8}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-146cb674-89e1-4b5b-9a34-570ab402464e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-zkrntfq6oq26lljgocvyaiv5
    namespace: vms
    uid: b9bfc85d-46a4-4407-9aed-f489613c864f
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-zkrntfq6oq26lljgocvyaiv5, uid: 99791bdf-6e6b-4926-8aff-b40eba86523c}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-b9bfc85d-46a4-4407-9aed-f489613c864f}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-zndxf6j7mno5gueilmngtq6y
    namespace: vms
    uid: 86170cfe-ab28-4840-84b8-587cc1c3f3cd
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-zndxf6j7mno5gueilmngtq6y, uid: b2d42aa0-cadf-4e34-9400-ecb18d93e320}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-86170cfe-ab28-4840-84b8-587cc1c3f3cd}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: unaccepted-root
    namespace: vms
    uid: f06a086f-d679-4895-9986-3ff2cb9378f9
    deletionTimestamp: '2027-01-09T19:15:01Z'
    annotations:
      guest.kubevirt-redfish.io/content: os
      volume.kubernetes.io/selected-node: host-2
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-f06a086f-d679-4895-9986-3ff2cb9378f9}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: worker-root
    namespace: vms
    uid: 9aa38738-3f03-431e-95ac-de8cfaf4332f
    annotations:
      guest.kubevirt-redfish.io/content: data
      volume.kubernetes.io/selected-node: host-1
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard, volumeName: pvc-9aa38738-3f03-431e-95ac-de8cfaf4332f}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, phase: Bound}
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: e746aa76-265c-4e54-b570-812fb477b470
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    10154b77-e7d2-4b31-8d6e-8a820924ae74: '{"v":1,"namespace":"replacing","name":"edge-2","username":"edge-2-d5r2m","hash":"$2a$10$NI6KLwZDsy8kBdQF0jmM5uqzyWKPJhltoq5Q2PX.ORooqg6BQkk7S","sha256":"rfwP8PSTOuZWjeS8tuK61uOuRoG8WsREMooZcobkKm4=","source":"51VWnMkj"}'
    1bf3babb-2dd1-4e06-8586-4a24b1ce94c6: '{"v":1,"namespace":"tried","name":"solo-0","username":"solo-0-xag24","hash":"$2a$10$dMEHG./t6es/z3ocO0k88OVefBzhazlk7rHWPxn9n.0EEypE2oHJO","sha256":"tO8HcOIIyjZOzNogSi+f3GLHXwPVbPx8v6yulCmsXpo=","source":"FpeEQ0BG"}'
    25941b2b-7d97-4026-9db8-7b9185107833: '{"v":1,"namespace":"failing","name":"edge-2","username":"edge-2-hbrtk","hash":"$2a$10$vz6DJDqgNfsWmUMyUCMJT.XFX/TcHL1f99.Geusz2DWZ3G6mltL2i","sha256":"5r6NjDVMxWdEPu0jQoeJVvuR7/oh8VjhJsbp8VD8448=","source":"ID2eB3W2"}'
    2a4acdd3-87f6-4a8a-9f72-5ab42da6e90d: '{"v":1,"namespace":"unused","name":"solo-0","username":"solo-0-nniob","hash":"$2a$10$CcCHgLQHp3OIiAAbTvkpyen.zKopgpqiUGQL51bezZPOk8Ob/8uK6","sha256":"eeXYaUMcJJn+NcM44vkOeGcQyYYS5QhivRlmcWe733c=","source":"ynJ4pb6Y"}'
    2c4a7e9f-4a1c-4231-99e5-4ba40603107b: '{"v":1,"namespace":"outnumbered","name":"solo-0","username":"solo-0-qrxyz","hash":"$2a$10$PZ3.rtW/1L.0c1pDD0Rt8OTtv04Upn/x2k6O3bXyxeAOejyV8qcLu","sha256":"DWrBDclxnQtRYwtWC7jENYG7VqT74YNqkleL4nCvTQM=","source":"lqtXw0uW"}'
    372f8835-21bd-43e8-9eac-ba0985a223b0: '{"v":1,"namespace":"outvoted","name":"solo-0","username":"solo-0-kcc5v","hash":"$2a$10$IR3jNNPxX4t6EuGpARC7Zecw5/vkXcbX5w33gpETGfE9L4AqKvK7.","sha256":"FSr7EQuQAIzN/0Kar+Ps/dsd7y7VP9XkM8oWI+op3Kg=","source":"7UVb1ynf"}'
    3b38c547-e5bb-48f1-94b2-b5b553d2a283: '{"v":1,"namespace":"failing","name":"edge-0","username":"edge-0-pn6mx","hash":"$2a$10$Oj/.2HBRK/KIGljshsjPLOkMlUNKk6P8SQNECVz9gC9edGJ2U7PS6","sha256":"UP4xV9EjIjhWHFN9yzQgDNy0bSxXdrw7YMr2pa9o8jc=","source":"YSJy754g"}'
    426e6eb3-5334-4bf5-8b90-f748d381da36: '{"v":1,"namespace":"replacing","name":"edge-1","username":"edge-1-k5jtc","hash":"$2a$10$/As6UBK9uf/ga8I5BOoo6OdA4Ybxy0Q.MpPAn4WA8C1LyHvI9c.D.","sha256":"WUg3Zs/c/l1xDJnc4VTI5J6I+DO+XqLWZe5GTxkD6+s=","source":"pf8jmmTe"}'
    52feb0a2-e3b2-4377-9afc-720aa6335b99: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-6wve4","hash":"$2a$10$J1b1x0LgL1fvhsdyE7.Cl.XiZSDzSq.SsrHpFL0ZIcooFF6JlM/7O","sha256":"pCEfnRBp88MieKd1npop4s3eqCPNnqeO10OjWzPqEEQ=","source":"3oL7LYwc"}'
    586c1ce4-5833-4a64-b49e-3badc3ba94db: '{"v":1,"namespace":"joined","name":"edge-2","username":"edge-2-t5d4c","hash":"$2a$10$xujKQ8jGpE31GXpxSoluMOOIttm6lBtjXIKsxh5llR2f5tDKmBw5S","sha256":"AB84oWzq5VD2R8oTe9f1pbcvlfRPtU/0OvVzsXUw4wE=","source":"cH4wBrpr"}'
    62987b11-8d7e-4e0a-af75-0325b3e3c8e8: '{"v":1,"namespace":"starting","name":"solo-0","username":"solo-0-rf4ks","hash":"$2a$10$6Z2gx9SUHlXA4MLGgCZCI.OyjWCR0iGAbNOkyG18WyLUa4jUPh10u","sha256":"49/1vrZ3nqZhNn50nQOrbDTDR92w61jMAPCHbowFepo=","source":"BsD5skga"}'
    83aec3e4-d393-418b-a418-a960376ce1a4: '{"v":1,"namespace":"joined","name":"edge-0","username":"edge-0-biifn","hash":"$2a$10$sVp8vxjn4RHqUTRXC2ZEPuNCD/S.0nUVzz8pD/HVXeZP9h8RiGtza","sha256":"6NZV/8qC/J1VdkTZ6vjJwNNylssJ8/UW3cDoIdqnkhs=","source":"iwGNMxpV"}'
    9831ff74-01ab-4690-b660-01c77b30b2dd: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-kj5mh","hash":"$2a$10$rNoHaU8kE4enMPR.AKkDnemP59axmf7yxvA9kKQoR/WPU00hZDB5.","sha256":"6drx6Eo9PJGRxsj6CNxY0uDqPB39GCxaz5I/NqBgP8Y=","source":"T6/XfKaG"}'
    a14cde0f-4540-419f-b5a6-bf14886f98ac: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-rm3wr","hash":"$2a$10$SQg3deDw0zOBbkwh5XcybOyF6l57surELBhX6NJfE/.J.B./UaU3O","sha256":"qWjJI3yZ0iFxqjFtQj9GNQAtJtnY+IhMfF+Fad31Y6A=","source":"/aHivqn4"}'
    c38737ca-2412-4bba-b7de-204cd0e4e423: '{"v":1,"namespace":"failing","name":"edge-1","username":"edge-1-mkabj","hash":"$2a$10$lyAOZy7FU7HQpH6.y44fs.YRl4EQDo2AWNAETV/tRFQZRGgvbEr7e","sha256":"X1FJnY6RsCW02PXL+K07nGOu7clu7jJJOeBW1alVjn8=","source":"fLjm0yxf"}'
    cb1371dd-a6bf-4920-a4d9-538678755c83: '{"v":1,"namespace":"joining","name":"edge-1","username":"edge-1-thfso","hash":"$2a$10$YG6zuGBl9yWPEsYEjNUHpuLBf7gDjVsdBohYonYEImVRq9OdWI6Aq","sha256":"+Lw47tmgS3IkNARTt+3KqTgoWsysg04avhkYNrbpCcM=","source":"Is/G9Avx"}'
    d2defe89-a174-4f85-92f4-498cb7baa7c3: '{"v":1,"namespace":"joining","name":"edge-0","username":"edge-0-2s4rg","hash":"$2a$10$TUEWGKxv0myw9UZMlMjgvuk2vWp6so.ko8otLwqbh1LR2k.1UkDgS","sha256":"AzzZP04b9/ShmzbyBa0gR84/rNHun2CbTY9DFiWPjXg=","source":"MQPPE5Nx"}'
    dff9560e-ceaa-45ce-bc09-d411a4e89bff: '{"v":1,"namespace":"joined","name":"edge-1","username":"edge-1-2bv4w","hash":"$2a$10$GOdaXw1vVUhEC4ASZu9S6eepWkD1Zs4y78g8OMNveH4JrpNQxZN8G","sha256":"jyMq0yDR4i76obKJKosPLXldcerSbJtjY55THAJoUbM=","source":"ofHACxir"}'
    f9a6f4fd-8372-49c6-9ce9-2b382c0b0d0b: '{"v":1,"namespace":"joining","name":"edge-2","username":"edge-2-5klez","hash":"$2a$10$dTZ4OsUNM9zLbkW4Zb/GF.m5CJEHpZhtCAtXLWyFN63IKvczn/d7O","sha256":"kxbp1Z6W7IF76T9cCDl9qX/eM9mAbZeVmTTEj4oe80E=","source":"Qosrjbob"}'
    f9f3f7da-c64b-4458-b210-8696aca0d2a0: '{"v":1,"namespace":"replacing","name":"edge-0","username":"edge-0-6rvsv","hash":"$2a$10$qtHn/5JCpKMzu2eqLk0N7.7qJPSZKJ71y/84zkzOX1DwFxvGVlTPi","sha256":"QDtcN4U2WA6XEVZxsscdENpWjfIyW2z0Luq1JhwzJUs=","source":"otb1FVo2"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-guard
    namespace: bmc
    uid: c4fd23de-16df-4452-9316-13ce9eb2fa7c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData:
    previous.crt: ''
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIIDLzCCAhegAwIBAgIICU7K4lxqZk0wDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTk1MjE5ODYwHhcNMjcwMTA5MTgxMzA1WhcNMjgw\nMTA5MTgxMzA1WjAfMR0wGwYDVQQDDBRsb2NhbGhvc3RAMTc5OTUyMTk4NzCCASIw\nDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBALfi7OYOgmcu8JCloaOkQmSk+gDl\n/OCNmGPlRDsuiIaYmaBba9sQvewjPgssc3hP5os80ko4rVUZQT+5Gs4HCgp2PS3n\nVWOqrn1dyNql3hkShukgnLO0VDWy6ocKg2f6L5m3Z/hhtd4dEmWn/rWPaSz0AluP\nSp9Dj2BELd0PEx6Z5iS+f1OSDiyPejKUN9ugwPFbYSlHkxHjMapZMbHgQQnvU1OV\nhh2G4uITi+fPCg9DEp3LPaT5vYPRSCXsCeUw40RMAhkbvbaItkvfgXiYLyUmjw+j\nHvFoqUliLD1b4Dm5RyP78lLZR75wNOsrlviYyd6/hvsNXJOi1S3JaV5uN1ECAwEA\nAaNsMGowDgYDVR0PAQH/BAQDAgWgMBMGA1UdJQQMMAoGCCsGAQUFBwMBMAwGA1Ud\nEwEB/wQCMAAwHwYDVR0jBBgwFoAU/MNm2gr3eGUOmuTHdNLgRNei3ekwFAYDVR0R\nBA0wC4IJbG9jYWxob3N0MA0GCSqGSIb3DQEBCwUAA4IBAQATniDjMZW4XuUfgoKo\n0bgoZd0OuFAGkA6vdUisj6vOugBn5z7/F+YyAkoR1D4bQ0MlhpMXNI2P5/qLVoKV\nzF6F0yK9mLqdE3zOHQ+/TubgiQ4JL8SdbVqGijMe6Uufyt8ub9oON6anj8ZnGF2Q\noo0I+AL4+IVgfXTq67tsql+QNKdBEcJHRjPfJE0XrIVpG41vh9ltX8YxviZdo5ir\nM5URriZFIs4WInoKCH91GFus7YRzCY8rxbq6kkmxUfhEF9goitb5mf5qT4iHCrjP\nQjF2um7cJ8dlBNDkPhesgb64AZhJ2y7J9jvW5Oj9EiwmtDcuqxMB5Y5JJuHWuZvy\nKga4\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDCDCCAfCgAwIBAgIIBZ7QcWlwbjswDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTk1MjE5ODYwHhcNMjcwMTA5MTgxMzA1WhcNMjgw\nMTA5MTgxMzA1WjAiMSAwHgYDVQQDDBdsb2NhbGhvc3QtY2FAMTc5OTUyMTk4NjCC\nASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKvVp0e69bOsOMXLYKrf4Kbl\nioOg5VBwq3EIev49bk5QlqtWWHm0nOtiHRt57INc1P0E/Tfv+7hZmrCBTtti/Zbn\ntEc2L2UpTZhd5B9fndWJoCaa25dm8BR9T6M26anidT/AMQCQ4wVqSDDR6cUOEODJ\ng/3OTHSJzrkyqEw6mEhRzkuYoBacyzHfQd3oC0gekMJgmaIlax3ConHTlKvtPn4R\nB4lhewYBQyKoDUZmGkqkry3O+Pks7vZZbQVQhwBbN8MB65c0XSZ/QGBe8TxpogiS\nE7qCvbv6zFiNMHWV+8JxfQHaJY4EE58a0CxaFT2XyhsIJMqViMnFKb8MMhruTNEC\nAwEAAaNCMEAwDgYDVR0PAQH/BAQDAgKkMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O\nBBYEFPzDZtoK93hlDprkx3TS4ETXot3pMA0GCSqGSIb3DQEBCwUAA4IBAQCfp+PT\n3ihwq2MbODBoEWVKP15ZhznXyGYM16Lt5ii/g5LjKbakrLDgkuP8eVBImxOaFOWd\n0AABdPVauGw/Lp4XCpy6l6OzUNHwoXyHB7tBVoFuQSlrZGJoxDK+81dS5lhSVcMf\nGul05vFATEhNgdN4OvtaF/2nrGZW7D1oYXBr0WH3h5BIp+TrhPAr5BIPTR67zQQ5\ndNxSHVBwcORUrCRXyEv+quO02OYBQlxlWRTm7VBrA9ZRVqTCSxw+ptGoUO6fd35b\nNodwukbkGiHvv5aR8TLHG/MDEaazc2L+mSLLcRGZ1zMiwCFSs2P0C6cq5U+6S1Vg\nxbd+wUFPdioINoc7\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN RSA PRIVATE KEY-----\nMIIEowIBAAKCAQEAt+Ls5g6CZy7wkKWho6RCZKT6AOX84I2YY+VEOy6IhpiZoFtr\n2xC97CM+CyxzeE/mizzSSjitVRlBP7kazgcKCnY9LedVY6qufV3I2qXeGRKG6SCc\ns7RUNbLqhwqDZ/ovmbdn+GG13h0SZaf+tY9pLPQCW49Kn0OPYEQt3Q8THpnmJL5/\nU5IOLI96MpQ326DA8VthKUeTEeMxqlkxseBBCe9TU5WGHYbi4hOL588KD0MSncs9\npPm9g9FIJewJ5TDjREwCGRu9toi2S9+BeJgvJSaPD6Me8WipSWIsPVvgOblHI/vy\nUtlHvnA06yuW+JjJ3r+G+w1ck6LVLclpXm43UQIDAQABAoIBAAZMkrrqwlLQi9MY\nqWnWpaOW9y1ys2/pyc+aOfUhCfI6ZgDVQOOXNjpRlr2BP09exVH9umJqgJ2KqO6K\n470tBo4HMN9Srl0kqqeGv+ulhO8s8EwqHtQVGFFimKAZnxi/vEOywbADgNxj+I5c\n69/CUuMEVNRYG0FLaiztCPkqnAgPRLCLWq9toP30MNFmOoVuDgvlbLbiLsefXRmg\nl9aF5jBjqrQrU1JB8wlu8qofCr3jys8NR0hJuwYHSlSyuaGhUhGxIkBSnJZWIyl3\npFMczTIKXqJl3vCkT6bqSACaI5GBhN1fYMuwRwQgy2chn8E2lfklHRt8sQCsjzmL\ndJxy1DUCgYEA0f6fDqlZ83jzaaGzM6HKMA2LOp5h8XkpF8ohUJ95N2uyEKvmLPbt\ndBW7lW5H0vEn/z0wkeKhOfkKXEsFC/CSqQ8VfKvDqa119I0153Z3uaEuI8oXKMe0\njlY1gGGDCxElAGHBOK5Yh1WvyGq88wZ3ON/1ydZmZevjS0CGbUOEwP8CgYEA4CwM\nJIRTMiAlf5ClRfJjkXczoVGqQmcbZrvgl59gAB7iBlnpj+7r2AFerfFojnkn4a1z\nhSbrdumAS4dPopN4D6w9BwdNQWz++PsfE9JVVZrTgo9+zzhFWPUBsOOy9HGMmBNH\nIqhfJWUCnYsl5sliFjbhqBfKJK6j1zpiGPdIt68CgYBO+JhMZTekrkmr4dmIg0GM\nDKvdYY6nxs7DWYppzW9Cfke6qUqogjwOOdYPfieYloRaImLPmhDTwmo5ByVgthoR\nZdDIz7eHaepAC5LH9u9Tad/2KZvIBEJMfPMl0oX7dXkayahmbnpwerLehfWE11ui\nkebW/sAHeExEEoH7OTcFdQKBgEkjVdrcKWCjSFi0Upfdm0qsf3XUdR4xEamVBpOx\nddrUOJ4l26QQKXZSDBfoOVqygKaKtrPsnMoxKKB7xymdv4Ati8OtSDFeZFnLZLpM\n13aUiwl/07m7/DQny6NwxsQl/97l+0F9eX1z1USdT4Jaldv1j+4NxO/u4pmn/LV0\niI8VAoGBAIQecD7VB+WgL8Z0O7oel/cPSlo4pXEimr7c/NTur5S14Ogl/Mqxze7h\naaBU2NnPlV04zuV7CklONnkVgRDReJPqoPQooYvmypYDacvPdoU4WSu1e3Z84iYi\nEBx3Ywyerqsutsfu/8tgdiHDIKACz2gqhqRYldIDcdjZUrP8ZJY4\n-----END RSA PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: a4f4e162-96a8-4573-8da0-0aa7827db11b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    4518896f96ffeb8e: '{"v":1,"user":"admin","owner":"admin","token":"JOkPL0gv2EBZgghDVy0DKFdHD9Elf4NGcPhtHgv1Bh4=","proof":"1c5ti3eKTVMAk4nXfwSa51zDFB8R/5O9gINmA8tqfPw=","created":1799522095,"used":1799522095,"from":"127.0.0.1"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: b3b0f907-6d94-4d74-8b3c-9e7ff03f2e4d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    920541d5365c6dc9: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"retry":"RetryForever","filter":{"messages":["ResourceEvent.ResourcePoweredOn"],"origins":["/redfish/v1/Systems/vms.pending"]},"created":"2027-01-09T19:14:55.279275275Z"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 800d5e1e-2b32-47f5-83ac-0c924c311702
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData:
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgkaMFuTGlXap/W0Lj\n6Jr3YqH8n+NzdYUKcqg3OVcEItqhRANCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDne\n-----END PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: dd3d8e78-8c5e-406f-95c3-4762b410efff
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_VYDW3KZ7OTYZ54HRCFOXKEQIYB_a31b816b
    username: prod-0-rm3wr
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: e21fec8d-a97b-46c0-ac67-fd0ee55d1c3e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_LHUQ7Q3ZBUYKB6DGXFFWCUKGLC_89ed7c45
    username: prod-1-6wve4
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: d42afa59-705d-4198-ae96-b5bcbf8c7640
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_D5H4JWEEW62U6NWQEOCPK5XHHY_88320033
    username: prod-2-kj5mh
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: failing
    uid: 3fdbfe02-bba7-49fb-a0da-a134d929fe45
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_SNE3D2F74MKNOGWGCTQVP4A345_23352221
    username: edge-0-pn6mx
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: failing
    uid: 82939021-4788-45f9-9367-de740180196b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_B3NABPQCRHUU7QGZ2GVDTGZAFL_192b88da
    username: edge-1-mkabj
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: failing
    uid: b9ba63e1-ff6b-4fa9-8b44-a6684bd79719
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_FKZARETDLMG4W3AZJZDVFQQO5N_e097832a
    username: edge-2-hbrtk
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: failing
    uid: 6cd83d3a-32a7-47a0-bd7d-67473e13dacc
  type: Opaque
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoakNDQVN5Z0F3SUJBZ0lVWWhRYkJTS1JtcmtZcEg3R2RsNWlFeWFYY29vd0NnWUlLb1pJemowRUF3SXcKRHpFTk1Bc0dBMVVFQXd3RWMzUjFZakFnRncweU56QXhNRGt4T1RFek1EQmFHQTh5TVRJMk1USXhOakU1TVRNdwpNRm93RHpFTk1Bc0dBMVVFQXd3RWMzUjFZakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTzNqClQ3bXZGQ3A2REd6OElqLzUzMDc5WGJXSGNUcWE0eEFUMVRlMkZyaU5pUnhRc2RwNmt0ZldvRmlYL1RIc0JOMVkKZGdZT2FqYnR4cUg1a1N2MjJocWpaREJpTUIwR0ExVWREZ1FXQkJSZWVxZTZlbHBRUi9lYytJeHNvYW5FL1ZyMApmakFmQmdOVkhTTUVHREFXZ0JSZWVxZTZlbHBRUi9lYytJeHNvYW5FL1ZyMGZqQVBCZ05WSFJNQkFmOEVCVEFECkFRSC9NQThHQTFVZEVRUUlNQWFIQkg4QUFBRXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBSktFbVNmRlFIV0kKMFpYUVBMZ3NlUFh6eUp6T2dzRnZOZFJGbFg2WkZnclBBaUJSMjczOHMzYVNyRDFJdEhicGVTS0xPR0F6cDdHQgpoQmJPMnAySjZGM09Jdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/failing\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: joined
    uid: f48ccc19-b902-43c4-a75b-001841d9d091
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_JHJ6L3QZAZAXHL3ATH4AD4XRKY_3f858380
    username: edge-0-biifn
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: joined
    uid: dd1af663-6619-4ace-9f98-cc0ec2aef79b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_VX2VQZUYQTGFEKWCV5YCNXJPBU_86de858b
    username: edge-1-2bv4w
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: joined
    uid: 5cc19ddb-36ac-4b33-a19c-274f90a3e100
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_PSQR53QF4IEIIMTYS5MKDUFXOY_112f03d8
    username: edge-2-t5d4c
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: joining
    uid: 52822b2d-40a9-4381-a563-71f326833e36
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_VYXPY3MTVR7DCQP7KHUPCLRAGS_ad523ea5
    username: edge-0-2s4rg
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: joining
    uid: 3c57be72-6dbb-470a-b28a-ae25474df4a5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_IIZ3D3I6MH3LXK5BNPY3WTHFRH_562fa972
    username: edge-1-thfso
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: joining
    uid: e684f892-f200-48dd-86d2-b4ae886275d9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_63JLNGMMBOMLDTV66FMDWQQKOX_e8a2c854
    username: edge-2-5klez
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: outnumbered
    uid: cdbfedd6-7952-4408-810a-55fc92a46000
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 828a3322-b02b-4cbf-89a1-a321f1594f41}, {apiVersion: v1, kind: Namespace, name: outnumbered, uid: 5ea5829c-458a-4db1-9653-2b84123a155e}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_VMSGESRJCUNMTFMLIUGGR4ANTQ_dec559ec
    username: solo-0-qrxyz
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: outnumbered
    uid: 158fd536-39f2-47b0-b1cf-9b0a0ef46b3a
  type: Opaque
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoakNDQVN5Z0F3SUJBZ0lVWWhRYkJTS1JtcmtZcEg3R2RsNWlFeWFYY29vd0NnWUlLb1pJemowRUF3SXcKRHpFTk1Bc0dBMVVFQXd3RWMzUjFZakFnRncweU56QXhNRGt4T1RFek1EQmFHQTh5TVRJMk1USXhOakU1TVRNdwpNRm93RHpFTk1Bc0dBMVVFQXd3RWMzUjFZakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTzNqClQ3bXZGQ3A2REd6OElqLzUzMDc5WGJXSGNUcWE0eEFUMVRlMkZyaU5pUnhRc2RwNmt0ZldvRmlYL1RIc0JOMVkKZGdZT2FqYnR4cUg1a1N2MjJocWpaREJpTUIwR0ExVWREZ1FXQkJSZWVxZTZlbHBRUi9lYytJeHNvYW5FL1ZyMApmakFmQmdOVkhTTUVHREFXZ0JSZWVxZTZlbHBRUi9lYytJeHNvYW5FL1ZyMGZqQVBCZ05WSFJNQkFmOEVCVEFECkFRSC9NQThHQTFVZEVRUUlNQWFIQkg4QUFBRXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBSktFbVNmRlFIV0kKMFpYUVBMZ3NlUFh6eUp6T2dzRnZOZFJGbFg2WkZnclBBaUJSMjczOHMzYVNyRDFJdEhicGVTS0xPR0F6cDdHQgpoQmJPMnAySjZGM09Jdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/outnumbered\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: outvoted
    uid: d06f6b57-91a3-457a-b50a-a8b020b12694
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 49a50702-11a3-49be-bc01-d1725859b88d}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: 41716d61-7c80-4540-a8a1-c5b9c8c40b7b}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_7HR6VKZNPF6GAYR6CFISMNHVAS_1123b4df
    username: solo-0-kcc5v
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: outvoted
    uid: 99e7e33b-055e-476f-b7cb-71fcc6951082
  type: Opaque
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJoakNDQVN5Z0F3SUJBZ0lVWWhRYkJTS1JtcmtZcEg3R2RsNWlFeWFYY29vd0NnWUlLb1pJemowRUF3SXcKRHpFTk1Bc0dBMVVFQXd3RWMzUjFZakFnRncweU56QXhNRGt4T1RFek1EQmFHQTh5TVRJMk1USXhOakU1TVRNdwpNRm93RHpFTk1Bc0dBMVVFQXd3RWMzUjFZakJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCTzNqClQ3bXZGQ3A2REd6OElqLzUzMDc5WGJXSGNUcWE0eEFUMVRlMkZyaU5pUnhRc2RwNmt0ZldvRmlYL1RIc0JOMVkKZGdZT2FqYnR4cUg1a1N2MjJocWpaREJpTUIwR0ExVWREZ1FXQkJSZWVxZTZlbHBRUi9lYytJeHNvYW5FL1ZyMApmakFmQmdOVkhTTUVHREFXZ0JSZWVxZTZlbHBRUi9lYytJeHNvYW5FL1ZyMGZqQVBCZ05WSFJNQkFmOEVCVEFECkFRSC9NQThHQTFVZEVRUUlNQWFIQkg4QUFBRXdDZ1lJS29aSXpqMEVBd0lEU0FBd1JRSWhBSktFbVNmRlFIV0kKMFpYUVBMZ3NlUFh6eUp6T2dzRnZOZFJGbFg2WkZnclBBaUJSMjczOHMzYVNyRDFJdEhicGVTS0xPR0F6cDdHQgpoQmJPMnAySjZGM09Jdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/outvoted\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: replacing
    uid: 96905618-a45a-48d8-8fa1-b58c4cba4b6b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_AORK2ZGGLQKGIB3YEOTDRTMFL6_827cb22b
    username: edge-0-6rvsv
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: replacing
    uid: 7660f02b-485f-4c61-b842-44a905c13ffc
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_JOUBOWWIAVUYGQFFTNQWSJWZXL_d4c17e21
    username: edge-1-k5jtc
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: replacing
    uid: d18a26a3-0d9f-4192-9071-5b0ed9cbf39e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_3JM6YXPUNMVKNWBKTDZYIHU43I_fe59d27c
    username: edge-2-d5r2m
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: starting
    uid: bffa0c22-053e-4fbf-ac5e-b59bb9b7ed3e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: a72c768b-4429-45bd-9eb0-466e952ef003}, {apiVersion: v1, kind: Namespace, name: starting, uid: fc5e8f6d-ab8b-49ab-9363-84bc2d8ef12a}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_LP2UHEPHJKHSC7XQQLBZNSO5BF_998b5097
    username: solo-0-rf4ks
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: tried
    uid: a630e1c6-056a-4b19-bac0-62b7d555cc0d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: bdbe7d9c-6bef-459b-917b-53bc2ebba9b8}, {apiVersion: v1, kind: Namespace, name: tried, uid: 80584176-94b2-47d7-86af-fcd236497a89}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_OHLBRN4OMWBGA3KU7LKS2WF2OY_ca688eec
    username: solo-0-xag24
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: unused
    uid: d2e92005-8dbf-48a2-89c9-71409fe3a224
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: f0c0251a-0e20-4f36-9f17-d546e8af2d5e}, {apiVersion: v1, kind: Namespace, name: unused, uid: 208749c8-495a-41a1-a14f-ef446d3ef4fb}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: kvr_ALDHZF6YSW4TDZOH42CT4ALNAF_e416cad1
    username: solo-0-nniob
- apiVersion: v1
  kind: Secret
  metadata:
    name: login
    namespace: vms
    uid: 7a15211c-773a-4e8d-bd55-796488c2b2fb
    labels: {kubevirt-redfish.io/bmc-credentials: 'true'}
  type: kubernetes.io/basic-auth
  stringData:
    username: root
    password: vm-password
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:09Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:09Z', message: User "admin" set indicator="Lit", metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:09.190304287Z","request":"PATCH /redfish/v1/Systems/vms.console properties=\"IndicatorLED\" indicator=\"Lit\"","status":200,"user":"admin","owner":"admin","from":"127.0.0.1"}'}, name: console.18f92fb70331421f, namespace: vms, uid: 388d9446-6961-43a7-a709-270e5d802065}, reason: RedfishSettingsChanged, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:09Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:09Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:09.363271697Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:09.362926904Z","at":"2027-01-09T19:13:09.363271697Z","takesOver":true}'}, name: console.18f92fb70d808811, namespace: vms, uid: 0582007c-5a75-4030-a3b9-b12642d37dc6}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:09Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:09Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:09.863804852Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:09.362926904Z","at":"2027-01-09T19:13:09.863804852Z","takesOver":true,"closed":true}'}, name: console.18f92fb72b560fb4, namespace: vms, uid: 3caf6c27-0870-462f-9482-b8e4b8b684f4}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:10Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:10Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:10.791032777Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:10.790926537Z","at":"2027-01-09T19:13:10.791032777Z","takesOver":true}'}, name: console.18f92fb7629a6fc9, namespace: vms, uid: f62506db-f65c-4711-944d-b3959effe0ed}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:11Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:11Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:11.322920374Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:10.790926537Z","at":"2027-01-09T19:13:11.322920374Z","takesOver":true,"closed":true}'}, name: console.18f92fb7824e65b6, namespace: vms, uid: c8456e65-5b4c-4345-862f-a48d9b317389}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:12Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:12Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:12.271976567Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:12.271895893Z","at":"2027-01-09T19:13:12.271976567Z","takesOver":true}'}, name: console.18f92fb7badfd877, namespace: vms, uid: a2cf5b67-deeb-42a0-9a6e-b3c47ef41490}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:12Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:12Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:12.790749463Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:12.271895893Z","at":"2027-01-09T19:13:12.790749463Z","takesOver":true,"closed":true}'}, name: console.18f92fb7d9cbb117, namespace: vms, uid: 72f9d9fd-1038-44f0-a1bc-c00ba4ea7325}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:13Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:13Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:13.738611593Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:13.738513658Z","at":"2027-01-09T19:13:13.738611593Z","takesOver":true}'}, name: console.18f92fb8124aeb89, namespace: vms, uid: 5de3f7f8-8fe9-4b11-90d0-42357e3f991e}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:14Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:14Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:14.248718976Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:13.738513658Z","at":"2027-01-09T19:13:14.248718976Z","takesOver":true,"closed":true}'}, name: console.18f92fb830b28a80, namespace: vms, uid: 2c25eb45-48e5-497b-ad22-9fbad7ee5cd9}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:15Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:15Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:15.235461695Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:15.235350098Z","at":"2027-01-09T19:13:15.235461695Z","takesOver":true}'}, name: console.18f92fb86b830a3f, namespace: vms, uid: 8753eac8-f90b-4698-9edd-3c19c520d9e4}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:15Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:15Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:15.747298725Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:15.235350098Z","at":"2027-01-09T19:13:15.747298725Z","takesOver":true,"closed":true}'}, name: console.18f92fb88a050da5, namespace: vms, uid: 2ab15d9a-d814-4c7a-a829-8cfb4dcf8fca}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:16Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:16Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:16.694803473Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:16.694490709Z","at":"2027-01-09T19:13:16.694803473Z","takesOver":true}'}, name: console.18f92fb8c27ed411, namespace: vms, uid: eb8d642e-57e1-4394-a57a-da9318ac7167}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:17Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:17Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:17.20535352Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:16.694490709Z","at":"2027-01-09T19:13:17.20535352Z","takesOver":true,"closed":true}'}, name: console.18f92fb8e0ed3430, namespace: vms, uid: bb41fd97-5650-43e6-9d98-31a7d87f6640}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:18Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:18Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:18.14290443Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:18.138643086Z","at":"2027-01-09T19:13:18.14290443Z","takesOver":true}'}, name: console.18f92fb918cf186e, namespace: vms, uid: 857c86aa-c073-4168-8778-da554ac58cb3}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:18Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:18Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:18.653339106Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:18.138643086Z","at":"2027-01-09T19:13:18.653339106Z","takesOver":true,"closed":true}'}, name: console.18f92fb9373bb5e2, namespace: vms, uid: de4587db-97dd-4611-93be-be8704fcf20f}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:19Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:19Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:19.698264253Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:19.698137104Z","at":"2027-01-09T19:13:19.698264253Z","takesOver":true}'}, name: console.18f92fb9758400bd, namespace: vms, uid: 16bdb840-ade1-4a2d-acc5-3b373c196015}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:20Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:20Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:20.203712025Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:19.698137104Z","at":"2027-01-09T19:13:20.203712025Z","takesOver":true,"closed":true}'}, name: console.18f92fb993a48619, namespace: vms, uid: dc0d6d36-97df-413d-bdd3-7d875fb4ca08}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:21Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:21Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:21.144912355Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:21.144819887Z","at":"2027-01-09T19:13:21.144912355Z","takesOver":true}'}, name: console.18f92fb9cbbe19e3, namespace: vms, uid: f266bc49-8469-472e-8180-fdb82441d7ee}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:21Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:21Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:21.709294244Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:21.144819887Z","at":"2027-01-09T19:13:21.709294244Z","takesOver":true,"closed":true}'}, name: console.18f92fb9ed61e2a4, namespace: vms, uid: 798be6c8-e48a-47a5-917a-261fd062e70a}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:22Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:22Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:22.663893971Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:22.663635993Z","at":"2027-01-09T19:13:22.663893971Z","takesOver":true}'}, name: console.18f92fba2647ebd3, namespace: vms, uid: adaf52bb-ba81-4455-84d9-cdb95133658b}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:23Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:23Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:23.170646952Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:22.663635993Z","at":"2027-01-09T19:13:23.170646952Z","takesOver":true,"closed":true}'}, name: console.18f92fba447c5ba8, namespace: vms, uid: b0e3f781-b029-4ed2-94ac-e4b1af79fb1c}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:24Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:24Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:24.094429889Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:24.094367926Z","at":"2027-01-09T19:13:24.094429889Z","takesOver":true}'}, name: console.18f92fba7b8c2ac1, namespace: vms, uid: 50de12ae-712b-4698-954d-f3ae142f6aad}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:24Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:24Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:24.610781488Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:24.094367926Z","at":"2027-01-09T19:13:24.610781488Z","takesOver":true,"closed":true}'}, name: console.18f92fba9a531130, namespace: vms, uid: 546614e7-af0d-4892-848e-74fc48a783d8}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:25Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:25Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:25.531987289Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:25.531895476Z","at":"2027-01-09T19:13:25.531987289Z","takesOver":true}'}, name: console.18f92fbad13b8d59, namespace: vms, uid: 9c08fa42-2b71-4e54-b357-6ce2e1805de7}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:26Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:26Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:26.065769012Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:25.531895476Z","at":"2027-01-09T19:13:26.065769012Z","takesOver":true,"closed":true}'}, name: console.18f92fbaf10c6a34, namespace: vms, uid: 18f99e3b-9412-4a22-8fd3-eca87080e7ed}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:27Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:27Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:27.086564974Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:27.086484585Z","at":"2027-01-09T19:13:27.086564974Z","takesOver":true}'}, name: console.18f92fbb2de4866e, namespace: vms, uid: f07bacda-0e18-49c5-a85f-626f38ebf63a}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:27Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:27Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:27.597271442Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:27.086484585Z","at":"2027-01-09T19:13:27.597271442Z","takesOver":true,"closed":true}'}, name: console.18f92fbb4c554992, namespace: vms, uid: 228a2015-e662-4755-bcc5-7e7604c80c08}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:28Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:28Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:28.517112668Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:28.517006121Z","at":"2027-01-09T19:13:28.517112668Z","takesOver":true}'}, name: console.18f92fbb8328f35c, namespace: vms, uid: fb6710cc-821f-4915-bbc0-2ad1206c1da2}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:29Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:29Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:29.026688475Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:28.517006121Z","at":"2027-01-09T19:13:29.026688475Z","takesOver":true,"closed":true}'}, name: console.18f92fbba18875db, namespace: vms, uid: b784cc5d-c979-4f8f-8ca3-d7051621dc21}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:29Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:29Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:29.926587248Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:29.926511896Z","at":"2027-01-09T19:13:29.926587248Z","takesOver":true}'}, name: console.18f92fbbd72bd370, namespace: vms, uid: 0ee1970e-9b8e-4df1-93f8-63d577aa895f}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:30Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:30Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:30.432198876Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:29.926511896Z","at":"2027-01-09T19:13:30.432198876Z","takesOver":true,"closed":true}'}, name: console.18f92fbbf54ed8dc, namespace: vms, uid: 062c5aa7-97e3-413a-8dff-6731f8d4a08c}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:31Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:31Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:31.358483878Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:31.358399436Z","at":"2027-01-09T19:13:31.358483878Z","takesOver":true}'}, name: console.18f92fbc2c84d5a6, namespace: vms, uid: a42bdba0-6943-4fde-aa8e-3a1aa2509db2}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:31Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:31Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:31.861184523Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:31.358399436Z","at":"2027-01-09T19:13:31.861184523Z","takesOver":true,"closed":true}'}, name: console.18f92fbc4a7b700b, namespace: vms, uid: da7a7cd9-1064-4706-9aa9-264e95ed1e51}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:32Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:32Z', message: User "admin" opened the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:32.773275232Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:32.773159478Z","at":"2027-01-09T19:13:32.773275232Z","takesOver":true}'}, name: console.18f92fbc80d8d660, namespace: vms, uid: f2a91479-fa21-4c4c-96eb-f33afab53064}, reason: RedfishConsoleOpened, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- {apiVersion: v1, count: 1, firstTimestamp: '2027-01-09T19:13:33Z', involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: 99dafe0b-7de9-45f4-abfa-57231c530d54}, kind: Event, lastTimestamp: '2027-01-09T19:13:33Z', message: User "admin" closed the SerialConsole, metadata: {annotations: {kubevirt-redfish.io/audit: '{"v":1,"at":"2027-01-09T19:13:33.278388687Z","request":"GET /redfish/v1/Systems/vms.console/Oem/KubeVirt/SerialConsole closed=\"The client has disconnected.\"","status":101,"user":"admin","owner":"admin","from":"127.0.0.1","console":"SerialConsole"}', kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"admin","since":"2027-01-09T19:13:32.773159478Z","at":"2027-01-09T19:13:33.278388687Z","takesOver":true,"closed":true}'}, name: console.18f92fbc9ef441cf, namespace: vms, uid: d04f7211-a7ba-4f7c-be6b-e13c3e942b0f}, reason: RedfishConsoleClosed, reportingComponent: kubevirt-redfish, reportingInstance: '', source: {component: kubevirt-redfish}, type: Normal}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-maintenance
    namespace: bmc
    uid: 17812ff2-ff23-4fa1-932a-f6d6bdf66ac3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  spec: {acquireTime: '2027-01-09T19:13:07.643837Z', holderIdentity: firmware-update}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: cc900184-848c-4aad-86b7-278471650d44
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: prod, uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131}, {apiVersion: v1, kind: Namespace, name: cp, uid: d6da869f-8e78-4a0c-9708-b0ba27dc61b0}]
  spec: {minAvailable: 3, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: failing
    uid: 7b8d3f91-71e3-4e10-a74a-a0838f7f7b53
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a50cd287-71be-429e-b362-d97ff2ed08b0}, {apiVersion: v1, kind: Namespace, name: failing, uid: 5f323ead-5d6d-4f42-80ba-a5fc1e8b2936}]
  spec: {minAvailable: 3, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: joined
    uid: 449fb659-f23d-4c52-9ac5-7992a2677c55
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631}, {apiVersion: v1, kind: Namespace, name: joined, uid: 1a44cb76-f822-43a0-ad80-1353e2feaf93}]
  spec: {minAvailable: 3, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: joining
    uid: ec515f6f-a048-439a-adc0-1d59d57355e2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 2ff6930a-010a-498b-abb6-73132bfb583a}, {apiVersion: v1, kind: Namespace, name: joining, uid: 24f82369-88f0-4230-84d2-fcad17dad8ca}]
  spec: {minAvailable: 3, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: outnumbered
    uid: 7825f58a-f2bf-415d-bc9e-8f3519e2d5c3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 828a3322-b02b-4cbf-89a1-a321f1594f41}, {apiVersion: v1, kind: Namespace, name: outnumbered, uid: 5ea5829c-458a-4db1-9653-2b84123a155e}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: outvoted
    uid: d3f23a65-45fb-41c2-934e-a3fd7d75bc1f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 49a50702-11a3-49be-bc01-d1725859b88d}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: 41716d61-7c80-4540-a8a1-c5b9c8c40b7b}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: replacing
    uid: f26a99e9-4438-4d1e-bca3-c48baaf60521
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d}, {apiVersion: v1, kind: Namespace, name: replacing, uid: cd24fc88-fbee-47de-ad87-c0e6612dbfc4}]
  spec: {minAvailable: 3, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: starting
    uid: 02d7cf9d-25d6-4075-bbd7-8d2c02af09e2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: a72c768b-4429-45bd-9eb0-466e952ef003}, {apiVersion: v1, kind: Namespace, name: starting, uid: fc5e8f6d-ab8b-49ab-9363-84bc2d8ef12a}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: tried
    uid: 65acd5b5-aa98-41e5-807b-adcf435444a3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: bdbe7d9c-6bef-459b-917b-53bc2ebba9b8}, {apiVersion: v1, kind: Namespace, name: tried, uid: 80584176-94b2-47d7-86af-fcd236497a89}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: unused
    uid: db8e3300-fcd9-46ec-b6ca-f52498957b31
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: f0c0251a-0e20-4f36-9f17-d546e8af2d5e}, {apiVersion: v1, kind: Namespace, name: unused, uid: 208749c8-495a-41a1-a14f-ef446d3ef4fb}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: a87eeb9e-cd6d-4df5-8b6f-3ecdefb6d131
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: cp
      kubevirt-redfish.io/used-members: 'prod-0,prod-1,prod-2'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Refuse}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 1, "healthyMembers": 3, "disruptionsAllowed": 0, "message": "prod is not connected to its target cluster, so nothing shows whether etcd can spare a member; run `kubevirt-redfish connect prod -n cp --target-kubeconfig FILE`, or add etcd-health to its spec.acceptedRules to rely on the guests alone", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "prod-0", "phase": "Healthy", "host": "host-0", "instance": "a5f97228-c56a-4455-9eaa-c11e593b2e36", "readySince": "2027-01-09T19:13:11Z", "guestAgent": true, "vm": "a14cde0f-4540-419f-b5a6-bf14886f98ac", "revision": "r44f1eadbab5e", "data": "Used", "disks": [{"name": "root", "claimName": "prod-0-root", "uid": "08c08249-bae2-47a8-805f-a6502704f8c9", "instance": "a5f97228-c56a-4455-9eaa-c11e593b2e36"}], "rootVolume": "08c08249-bae2-47a8-805f-a6502704f8c9", "installed": true, "addresses": ["10.244.15.220"], "macAddress": "02:08:b2:08:ad:31", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/cp.prod-0", "bmcSecretName": "prod-0-bmc"}, {"name": "prod-1", "phase": "Healthy", "host": "host-1", "instance": "38133680-4fa6-4dfa-a970-b027b9996a20", "readySince": "2027-01-09T19:13:20Z", "guestAgent": true, "vm": "52feb0a2-e3b2-4377-9afc-720aa6335b99", "revision": "rb5ae5b5315f2", "data": "Used", "disks": [{"name": "root", "claimName": "prod-1-root", "uid": "1f7a9e8a-3a0d-4801-9349-b1a146b84163", "instance": "38133680-4fa6-4dfa-a970-b027b9996a20"}], "rootVolume": "1f7a9e8a-3a0d-4801-9349-b1a146b84163", "installed": true, "addresses": ["10.244.231.248"], "macAddress": "02:e7:8b:91:bd:ff", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/cp.prod-1", "bmcSecretName": "prod-1-bmc"}, {"name": "prod-2", "phase": "Healthy", "host": "host-1", "instance": "ae89ec89-501b-403a-a028-ccb26ef741da", "readySince": "2027-01-09T19:13:26Z", "guestAgent": true, "vm": "9831ff74-01ab-4690-b660-01c77b30b2dd", "revision": "r932d75847784", "data": "Used", "disks": [{"name": "root", "claimName": "prod-2-root", "uid": "8d23e309-11d6-4bce-9cc2-3aa8b4d33129", "instance": "ae89ec89-501b-403a-a028-ccb26ef741da"}], "rootVolume": "8d23e309-11d6-4bce-9cc2-3aa8b4d33129", "installed": true, "addresses": ["10.244.220.217"], "macAddress": "02:c6:4d:b9:ec:6d", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/cp.prod-2", "bmcSecretName": "prod-2-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "SharedHost", "message": "more than one member is on host-1"}, {"type": "Installing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:24Z", "reason": "Healthy", "message": "3 of 3 members are healthy"}, {"type": "Degraded", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "AsExpected", "message": ""}, {"type": "Drainable", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "TargetClusterNotConnected", "message": "prod is not connected to its target cluster, so nothing shows whether etcd can spare a member; run `kubevirt-redfish connect prod -n cp --target-kubeconfig FILE`, or add etcd-health to its spec.acceptedRules to rely on the guests alone"}, {"type": "Progressing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "Findings", "message": "ControlPlane prod: shared-host: prod-1 and prod-2 run on host-1, so one node failure takes down several members."}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "EtcdNotVerified", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "FailoverReady", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:24Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: prod-0, prod-1, prod-2"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:12Z", "reason": "PassedWithWarnings", "message": "hosts (Warning): There is no spare node for a member to move to during a drain or an outage. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: failing
    uid: a50cd287-71be-429e-b362-d97ff2ed08b0
    generation: 2
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: failing
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 2, "healthyMembers": 2, "disruptionsAllowed": 0, "message": "member edge-1 of edge is healthy, but its node in the target cluster is Degraded, because the machine-config operator has failed to update it; repair the error that the MachineConfigPool master, or arbiter, reports there", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "edge-0", "phase": "Healthy", "host": "host-2", "instance": "ac5012fc-151e-4ca3-b615-7f6337953e36", "readySince": "2027-01-09T19:13:41Z", "guestAgent": true, "vm": "3b38c547-e5bb-48f1-94b2-b5b553d2a283", "revision": "r7f5f4546331f", "data": "Used", "disks": [{"name": "root", "claimName": "edge-0-root", "uid": "09a05e48-16c8-4831-af26-91d0f741b751", "instance": "ac5012fc-151e-4ca3-b615-7f6337953e36"}], "rootVolume": "09a05e48-16c8-4831-af26-91d0f741b751", "installed": true, "lastDisruption": "2027-01-09T19:13:41Z", "addresses": ["10.244.249.237"], "macAddress": "02:f3:10:eb:53:e9", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/failing.edge-0", "bmcSecretName": "edge-0-bmc"}, {"name": "edge-1", "phase": "Healthy", "host": "host-1", "instance": "2e0f9af9-e912-4412-be24-09fbd85da9c5", "readySince": "2027-01-09T19:13:41Z", "guestAgent": true, "vm": "c38737ca-2412-4bba-b7de-204cd0e4e423", "revision": "r91edc0a89c91", "data": "Used", "disks": [{"name": "root", "claimName": "edge-1-root", "uid": "ec157727-1d3a-4664-aa64-0699f64bb484", "instance": "2e0f9af9-e912-4412-be24-09fbd85da9c5"}], "rootVolume": "ec157727-1d3a-4664-aa64-0699f64bb484", "installed": true, "lastDisruption": "2027-01-09T19:13:41Z", "addresses": ["10.244.149.145"], "macAddress": "02:6f:7e:06:1f:da", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/failing.edge-1", "bmcSecretName": "edge-1-bmc"}, {"name": "edge-2", "phase": "Unhealthy", "cause": "EtcdMemberUnavailable", "message": "target cluster reports its etcd member as unavailable", "host": "host-0", "instance": "6e8916eb-a42e-4c6f-88c1-965bd73ca02a", "guestAgent": true, "vm": "25941b2b-7d97-4026-9db8-7b9185107833", "revision": "r021635bbcaf4", "data": "Used", "disks": [{"name": "root", "claimName": "edge-2-root", "uid": "7c011c2f-0fec-4046-b53b-a421aa492fd9", "instance": "6e8916eb-a42e-4c6f-88c1-965bd73ca02a"}], "rootVolume": "7c011c2f-0fec-4046-b53b-a421aa492fd9", "installed": true, "lastDisruption": "2027-01-09T19:13:48Z", "addresses": ["10.244.242.80"], "macAddress": "02:ba:c2:d5:a2:3b", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/failing.edge-2", "bmcSecretName": "edge-2-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "Placed", "message": "host-2, host-1, host-0"}, {"type": "Installing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:43Z", "reason": "QuorumHeld", "message": "2 of 3 members are healthy"}, {"type": "Degraded", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:48Z", "reason": "MemberUnhealthy", "message": "member edge-2 of edge is unhealthy: target cluster reports its etcd member as unavailable; evictions of healthy members are blocked"}, {"type": "Drainable", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:47Z", "reason": "TargetClusterUpdating", "message": "member edge-1 of edge is healthy, but its node in the target cluster is Degraded, because the machine-config operator has failed to update it; repair the error that the MachineConfigPool master, or arbiter, reports there"}, {"type": "Progressing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:41Z", "reason": "EtcdVerified", "message": ""}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "PassedWithWarnings", "message": "hosts (Warning): There is no spare node for a member to move to during a drain or an outage. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:26Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: edge-0, edge-1, edge-2"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: outvoted
    uid: 49a50702-11a3-49be-bc01-d1725859b88d
    generation: 2
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: outvoted
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 2, "healthyMembers": 1, "disruptionsAllowed": 0, "message": "the control plane Node metal-3 in the target cluster is not a member of solo, but may vote in etcd: its node in the target cluster is not ready; unless it will recover, remove it from etcd and delete its Node", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "solo-0", "phase": "Healthy", "host": "host-2", "instance": "b8e42244-7301-472e-96dd-6e4ca7d3bb13", "readySince": "2027-01-09T19:13:25Z", "guestAgent": true, "vm": "372f8835-21bd-43e8-9eac-ba0985a223b0", "revision": "ra5db12a9949f", "data": "Used", "disks": [{"name": "root", "claimName": "solo-0-root", "uid": "8e96070b-94bd-439c-8ad1-8eac4d6b6913", "instance": "b8e42244-7301-472e-96dd-6e4ca7d3bb13"}], "rootVolume": "8e96070b-94bd-439c-8ad1-8eac4d6b6913", "installed": true, "addresses": ["10.244.151.58"], "macAddress": "02:cb:38:74:fc:a8", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/outvoted.solo-0", "bmcSecretName": "solo-0-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Placed", "message": "host-2"}, {"type": "Installing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "QuorumHeld", "message": "1 of 1 members are healthy"}, {"type": "Degraded", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "EtcdVoterFailing", "message": "the control plane Node metal-3 in the target cluster is not a member of solo, but may vote in etcd: its node in the target cluster is not ready; unless it will recover, remove it from etcd and delete its Node"}, {"type": "Drainable", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "DowntimeNotAllowed", "message": "solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance"}, {"type": "Progressing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:28Z", "reason": "EtcdVerified", "message": ""}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "PassedWithWarnings", "message": "network (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.\n3 domains of kubernetes.io/hostname have room for a member. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:28Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: solo-0"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: outnumbered
    uid: 828a3322-b02b-4cbf-89a1-a321f1594f41
    generation: 2
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: outnumbered
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 2, "healthyMembers": 1, "disruptionsAllowed": 0, "message": "member solo-0 of solo is healthy, but the machine-config operator is updating its node in the target cluster; wait until the target cluster has finished its update", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "solo-0", "phase": "Healthy", "host": "host-2", "instance": "6fc612fb-60b9-4e09-be5c-0a36e3027872", "readySince": "2027-01-09T19:13:22Z", "guestAgent": true, "vm": "2c4a7e9f-4a1c-4231-99e5-4ba40603107b", "revision": "rc62a23704a30", "data": "Used", "disks": [{"name": "root", "claimName": "solo-0-root", "uid": "fe68c9df-a935-4413-b182-2ada197388c3", "instance": "6fc612fb-60b9-4e09-be5c-0a36e3027872"}], "rootVolume": "fe68c9df-a935-4413-b182-2ada197388c3", "installed": true, "addresses": ["10.244.100.28"], "macAddress": "02:e9:ed:f6:95:ed", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/outnumbered.solo-0", "bmcSecretName": "solo-0-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "Placed", "message": "host-2"}, {"type": "Installing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "QuorumHeld", "message": "1 of 1 members are healthy"}, {"type": "Degraded", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "EtcdVoterFailing", "message": "the control plane Node metal-3 in the target cluster is not a member of solo, but may vote in etcd: its node in the target cluster is not ready; unless it will recover, remove it from etcd and delete its Node"}, {"type": "Drainable", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "TargetClusterUpdating", "message": "member solo-0 of solo is healthy, but the machine-config operator is updating its node in the target cluster; wait until the target cluster has finished its update"}, {"type": "Progressing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:15Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:23Z", "reason": "EtcdVerified", "message": ""}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:11Z", "reason": "PassedWithWarnings", "message": "network (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.\n3 domains of kubernetes.io/hostname have room for a member. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:31Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: solo-0"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: replacing
    uid: 7b3ab453-9250-4fd0-92f5-58a6a914268d
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: replacing
      kubevirt-redfish.io/replacing: '{"v":2,"member":"edge-1","since":"2027-01-09T19:14:26Z","stage":"Deleting","vm":"426e6eb3-5334-4bf5-8b90-f748d381da36","volumes":["511d2a62-04ea-4b92-a8bd-3e1b24620e29","6bd504cb-66ef-48db-9d9f-2075064a13e3","3275dbd9-9953-4ebb-810a-a9fbbff13766"],"target":{"etcdMember":"8211276e87c81","nodes":["a7300c5f-084f-4b7f-a3cd-65e2d92182ba"]},"finished":["edge-0"]}'
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {acceptedRules: [etcd-health], architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 1, "healthyMembers": 2, "disruptionsAllowed": 0, "message": "member edge-1 of edge is off; power it on", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "edge-0", "phase": "Healthy", "host": "host-0", "instance": "011f1ae1-0d89-4de5-a31c-e2b725e7ef28", "readySince": "2027-01-09T19:14:16Z", "guestAgent": true, "vm": "f9f3f7da-c64b-4458-b210-8696aca0d2a0", "revision": "r56a5f72b32f0", "data": "Used", "disks": [{"name": "root", "claimName": "edge-0-root", "uid": "d65a5d71-0585-4dd8-b23a-e38b403ad47e", "instance": "011f1ae1-0d89-4de5-a31c-e2b725e7ef28"}], "rootVolume": "d65a5d71-0585-4dd8-b23a-e38b403ad47e", "installed": true, "lastDisruption": "2027-01-09T19:13:54Z", "addresses": ["10.244.41.201"], "macAddress": "02:09:1e:78:a1:2e", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/replacing.edge-0", "bmcSecretName": "edge-0-bmc"}, {"name": "edge-1", "phase": "Off", "cause": "PoweredOff", "vm": "426e6eb3-5334-4bf5-8b90-f748d381da36", "revision": "r98cf56a6b4bc", "data": "Used", "disks": [{"name": "root", "claimName": "edge-1-root", "uid": "6bd504cb-66ef-48db-9d9f-2075064a13e3"}], "rootVolume": "6bd504cb-66ef-48db-9d9f-2075064a13e3", "installed": true, "lastDisruption": "2027-01-09T19:14:29Z", "macAddress": "02:ae:d3:b2:2c:cf", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/replacing.edge-1", "bmcSecretName": "edge-1-bmc"}, {"name": "edge-2", "phase": "Healthy", "host": "host-2", "instance": "d390ece2-82b4-4082-bd8b-03e97a35ebe3", "readySince": "2027-01-09T19:13:31Z", "guestAgent": true, "vm": "10154b77-e7d2-4b31-8d6e-8a820924ae74", "revision": "r8505f8d3e3ec", "data": "Used", "disks": [{"name": "root", "claimName": "edge-2-root", "uid": "2ccc5669-9e3b-4616-a092-9c1ec159a5c4", "instance": "d390ece2-82b4-4082-bd8b-03e97a35ebe3"}], "rootVolume": "2ccc5669-9e3b-4616-a092-9c1ec159a5c4", "installed": true, "addresses": ["10.244.210.141"], "macAddress": "02:01:f8:2a:2c:9e", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/replacing.edge-2", "bmcSecretName": "edge-2-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:16Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:16Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:16Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:33Z", "reason": "NotRunning", "message": "edge-1 is not running"}, {"type": "Installing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:18Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:29Z", "reason": "QuorumHeld", "message": "2 of 3 members are healthy"}, {"type": "Degraded", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:29Z", "reason": "MemberOff", "message": "member edge-1 of edge is off; evictions of healthy members are blocked"}, {"type": "Drainable", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:54Z", "reason": "MemberUnavailable", "message": "member edge-1 of edge is off; power it on"}, {"type": "Progressing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:16Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:35Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "EtcdNotVerified", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:13Z", "reason": "PassedWithWarnings", "message": "hosts (Warning): There is no spare node for a member to move to during a drain or an outage. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:21Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: edge-0, edge-2"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: starting
    uid: a72c768b-4429-45bd-9eb0-466e952ef003
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: starting
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: edge}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 1, "healthyMembers": 0, "disruptionsAllowed": 0, "message": "member solo-0 of solo is pending: it needs edge, which is cordoned; when the work there is done, run `kubectl uncordon edge`; evictions of healthy members are blocked", "startingSince": "2027-01-09T19:13:30Z", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "solo-0", "phase": "Pending", "cause": "NodeUnderMaintenance", "message": "it needs edge, which is cordoned; when the work there is done, run `kubectl uncordon edge`", "instance": "db721bed-f5e9-4bde-91b3-d0cb23526159", "vm": "62987b11-8d7e-4e0a-af75-0325b3e3c8e8", "revision": "r33da9ce42ee7", "data": "Used", "disks": [{"name": "root", "claimName": "solo-0-root", "uid": "916bc032-0a42-4a4d-ae87-7e9022242f0e", "instance": "db721bed-f5e9-4bde-91b3-d0cb23526159"}], "rootVolume": "916bc032-0a42-4a4d-ae87-7e9022242f0e", "installed": true, "lastDisruption": "2027-01-09T19:13:28Z", "macAddress": "02:f3:b2:61:11:fe", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/starting.solo-0", "bmcSecretName": "solo-0-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:28Z", "reason": "AwaitingHost", "message": "solo-0 is waiting for a cordoned node, which is expected without a spare node"}, {"type": "Installing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:28Z", "reason": "Starting", "message": "the control plane is starting; 0 of 1 members are healthy"}, {"type": "Degraded", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:35Z", "reason": "HostMaintenance", "message": "member solo-0 of solo is pending: it needs edge, which is cordoned; when the work there is done, run `kubectl uncordon edge`; evictions of healthy members are blocked"}, {"type": "Drainable", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:28Z", "reason": "NoMemberBlocked", "message": ""}, {"type": "Progressing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "EtcdNotVerified", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:12Z", "reason": "PassedWithWarnings", "message": "hosts (Warning): There is no spare node for a member to move to during a drain or an outage. Including overhead, a member requests 805m CPU and 16.35Gi of memory: edge has 320 CPU and 1280Gi free; host-0 is not selected; host-1 is not selected; host-2 is not selected; spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members."}, {"type": "FailoverReady", "status": "Unknown", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:35Z", "reason": "NoMemberRunning", "message": "no member is on a node"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: joined
    uid: 9e4c3207-5652-451b-9ec9-49d2c87e8631
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: joined
      kubevirt-redfish.io/replacing: '{"v":2,"member":"edge-0","since":"2027-01-09T19:13:44Z","stage":"Joined","vm":"22d17eb9-461d-4027-909d-0766da4c189b","volumes":["87a46191-d5ed-4381-a217-299478793e75","61398fbc-c0bb-493a-921e-229c1880621f","fa3685ec-89ec-4da0-bde4-7fdd62a9de1b"],"target":{"etcdMember":"df2dae1378b31","nodes":["7f07967d-0b25-45e7-ba3a-f8fb24c79566"]}}'
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {acceptedRules: [etcd-health], architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 1, "healthyMembers": 3, "disruptionsAllowed": 0, "message": "`kubevirt-redfish replace` is replacing members of edge; if it is no longer running, run it again, or abandon it with `kubectl annotate vcp -n joined edge kubevirt-redfish.io/replacing-`", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "edge-0", "phase": "Healthy", "host": "host-2", "instance": "a2f2b828-f70f-4476-8cf8-d995b10faa41", "readySince": "2027-01-09T19:14:15Z", "guestAgent": true, "vm": "83aec3e4-d393-418b-a418-a960376ce1a4", "revision": "rf11eadaa569b", "data": "Used", "disks": [{"name": "root", "claimName": "edge-0-root", "uid": "00710d20-cd72-41ac-9881-e46d074e0d54", "instance": "a2f2b828-f70f-4476-8cf8-d995b10faa41"}], "rootVolume": "00710d20-cd72-41ac-9881-e46d074e0d54", "installed": true, "lastDisruption": "2027-01-09T19:13:53Z", "addresses": ["10.244.89.79"], "macAddress": "02:eb:0c:6b:05:84", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/joined.edge-0", "bmcSecretName": "edge-0-bmc"}, {"name": "edge-1", "phase": "Healthy", "host": "host-0", "instance": "8be531cb-fb2a-4872-ad3a-93c023994659", "readySince": "2027-01-09T19:13:24Z", "guestAgent": true, "vm": "dff9560e-ceaa-45ce-bc09-d411a4e89bff", "revision": "r3b61233b7d2d", "data": "Used", "disks": [{"name": "root", "claimName": "edge-1-root", "uid": "1605b41f-3668-49bf-a73b-d4947754c117", "instance": "8be531cb-fb2a-4872-ad3a-93c023994659"}], "rootVolume": "1605b41f-3668-49bf-a73b-d4947754c117", "installed": true, "addresses": ["10.244.144.224"], "macAddress": "02:6c:ae:7b:07:3b", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/joined.edge-1", "bmcSecretName": "edge-1-bmc"}, {"name": "edge-2", "phase": "Healthy", "host": "host-1", "instance": "e2a3c816-d28c-44ef-87a2-c3dda3dd698c", "readySince": "2027-01-09T19:13:31Z", "guestAgent": true, "vm": "586c1ce4-5833-4a64-b49e-3badc3ba94db", "revision": "r1994bfa0510c", "data": "Used", "disks": [{"name": "root", "claimName": "edge-2-root", "uid": "415f1ec1-c0de-4359-a4ab-87b1fefd0ebb", "instance": "e2a3c816-d28c-44ef-87a2-c3dda3dd698c"}], "rootVolume": "415f1ec1-c0de-4359-a4ab-87b1fefd0ebb", "installed": true, "addresses": ["10.244.66.83"], "macAddress": "02:ba:7a:22:2d:79", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/joined.edge-2", "bmcSecretName": "edge-2-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:15Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:15Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:15Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:15Z", "reason": "Placed", "message": "host-2, host-0, host-1"}, {"type": "Installing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:17Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:29Z", "reason": "Healthy", "message": "3 of 3 members are healthy"}, {"type": "Degraded", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:14Z", "reason": "AsExpected", "message": ""}, {"type": "Drainable", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:53Z", "reason": "ReplacementInProgress", "message": "`kubevirt-redfish replace` is replacing members of edge; if it is no longer running, run it again, or abandon it with `kubectl annotate vcp -n joined edge kubevirt-redfish.io/replacing-`"}, {"type": "Progressing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:15Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:14:15Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:06Z", "reason": "EtcdNotVerified", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:17Z", "reason": "PassedWithWarnings", "message": "hosts (Warning): There is no spare node for a member to move to during a drain or an outage. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:22Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: edge-0, edge-1, edge-2"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: joining
    uid: 2ff6930a-010a-498b-abb6-73132bfb583a
    generation: 2
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: joining
      kubevirt-redfish.io/replacing: '{"v":2,"member":"edge-1","since":"2027-01-09T19:13:47Z","stage":"Created","vm":"b4c48d5b-9ba9-4d50-8440-f76735f76516","volumes":["f49d1ec7-0b32-4a52-bfcc-0c23790142c0","a118423c-619b-4b45-b97a-ea6da025bbfe","a151beb2-fbbb-4a50-a28a-7430592ad6e8"],"target":{"etcdMember":"e8067ca83c288","nodes":["62b6458c-f762-4f2b-97f8-305b23e23bde"]},"again":true}'
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {acceptedRules: [etcd-health], architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 2, "healthyMembers": 3, "disruptionsAllowed": 0, "message": "`kubevirt-redfish replace` is replacing members of edge; if it is no longer running, run it again, or abandon it with `kubectl annotate vcp -n joining edge kubevirt-redfish.io/replacing-`", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "edge-0", "phase": "Healthy", "host": "host-0", "instance": "34f08447-9bbd-40b7-b590-82ec3f5a7195", "readySince": "2027-01-09T19:13:16Z", "guestAgent": true, "vm": "d2defe89-a174-4f85-92f4-498cb7baa7c3", "revision": "racc0137b9677", "data": "Used", "disks": [{"name": "root", "claimName": "edge-0-root", "uid": "f84d3a5d-999d-41d8-8945-c97e8f84c963", "instance": "34f08447-9bbd-40b7-b590-82ec3f5a7195"}], "rootVolume": "f84d3a5d-999d-41d8-8945-c97e8f84c963", "installed": true, "addresses": ["10.244.194.29"], "macAddress": "02:1b:c2:ae:de:60", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/joining.edge-0", "bmcSecretName": "edge-0-bmc"}, {"name": "edge-1", "phase": "Healthy", "host": "host-2", "instance": "5160bcc1-0a1c-45a2-bef4-35002218e3f3", "readySince": "2027-01-09T19:14:20Z", "guestAgent": true, "vm": "cb1371dd-a6bf-4920-a4d9-538678755c83", "revision": "r455ad29fab93", "data": "Used", "disks": [{"name": "root", "claimName": "edge-1-root", "uid": "a9bde643-56bf-4553-adda-baafc83293f5", "instance": "5160bcc1-0a1c-45a2-bef4-35002218e3f3"}], "rootVolume": "a9bde643-56bf-4553-adda-baafc83293f5", "installed": true, "lastDisruption": "2027-01-09T19:13:52Z", "addresses": ["10.244.66.79"], "macAddress": "02:ab:a3:13:6f:99", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/joining.edge-1", "bmcSecretName": "edge-1-bmc"}, {"name": "edge-2", "phase": "Healthy", "host": "host-1", "instance": "5484a8b8-5f58-4be3-8f6b-ef4d566ccd9c", "readySince": "2027-01-09T19:13:31Z", "guestAgent": true, "vm": "f9a6f4fd-8372-49c6-9ce9-2b382c0b0d0b", "revision": "rae4d0e255470", "data": "Used", "disks": [{"name": "root", "claimName": "edge-2-root", "uid": "179e841b-df27-4723-863b-8004b5d5b32c", "instance": "5484a8b8-5f58-4be3-8f6b-ef4d566ccd9c"}], "rootVolume": "179e841b-df27-4723-863b-8004b5d5b32c", "installed": true, "addresses": ["10.244.32.220"], "macAddress": "02:35:23:82:44:8d", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/joining.edge-2", "bmcSecretName": "edge-2-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:13Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:13Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:13Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:20Z", "reason": "Placed", "message": "host-0, host-2, host-1"}, {"type": "Installing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:21Z", "reason": "Installed", "message": ""}, {"type": "Available", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:29Z", "reason": "Healthy", "message": "3 of 3 members are healthy"}, {"type": "Degraded", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:11Z", "reason": "AsExpected", "message": ""}, {"type": "Drainable", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:52Z", "reason": "ReplacementInProgress", "message": "`kubevirt-redfish replace` is replacing members of edge; if it is no longer running, run it again, or abandon it with `kubectl annotate vcp -n joining edge kubevirt-redfish.io/replacing-`"}, {"type": "Progressing", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:13Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:14:13Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "EtcdNotVerified", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:20Z", "reason": "PassedWithWarnings", "message": "hosts (Warning): There is no spare node for a member to move to during a drain or an outage. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2027-01-09T19:13:22Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: edge-0, edge-1, edge-2"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: unused
    uid: f0c0251a-0e20-4f36-9f17-d546e8af2d5e
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/used-members: ''
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi, source: {http: {url: 'http://127.0.0.1:18001/os.iso'}}}, terminationGracePeriodSeconds: 300, userData: {dataSource: NoCloud, secretNames: [missing]}}
  status: {"observedGeneration": 1, "healthyMembers": 0, "disruptionsAllowed": 0, "message": "solo-0 cannot start: its user data Secret missing does not exist", "blockedSince": "2027-01-09T19:13:07Z", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "solo-0", "phase": "Off", "cause": "PoweredOff", "vm": "2a4acdd3-87f6-4a8a-9f72-5ab42da6e90d", "revision": "rfcf1232037c5", "data": "Blank", "disks": [{"name": "root", "claimName": "solo-0-root", "uid": "1ac03100-9940-47c6-b9cf-5e7776473bf3"}], "rootVolume": "1ac03100-9940-47c6-b9cf-5e7776473bf3", "userDataProblem": "its user data Secret missing does not exist", "macAddress": "02:f2:e4:93:58:84", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/unused.solo-0", "bmcSecretName": "solo-0-bmc"}], "conditions": [{"type": "Ready", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "UserDataUnusable", "message": "solo-0 cannot start: its user data Secret missing does not exist"}, {"type": "Reconciling", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "UserDataUnusable", "message": "solo-0 cannot start: its user data Secret missing does not exist"}, {"type": "Stalled", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "UserDataUnusable", "message": ""}, {"type": "Provisioned", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "UserDataUnusable", "message": "solo-0 cannot start: its user data Secret missing does not exist"}, {"type": "Placed", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "NotRunning", "message": "solo-0 is not running"}, {"type": "Installing", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "AwaitingInstaller", "message": "member solo-0 of solo is off; a member from an image needs no installer, and is installed once it has been healthy"}, {"type": "Available", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "NotInstalled", "message": "0 of 1 members are healthy"}, {"type": "Degraded", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "AsExpected", "message": ""}, {"type": "Drainable", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "NoMemberBlocked", "message": ""}, {"type": "Progressing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:25Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:25Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "AwaitingInstallation", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:18Z", "reason": "PassedWithWarnings", "message": "user-data (Warning): Member solo-0 cannot start: its user data Secret missing does not exist. Fix: put that member's user data into the Secret, or correct spec.UserData.secretNames.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.\n3 domains of kubernetes.io/hostname have room for a member. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected."}, {"type": "FailoverReady", "status": "Unknown", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:25Z", "reason": "NoMemberRunning", "message": "no member is on a node"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: tried
    uid: bdbe7d9c-6bef-459b-917b-53bc2ebba9b8
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/used-members: ''
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, terminationGracePeriodSeconds: 300}
  status: {"observedGeneration": 1, "healthyMembers": 0, "disruptionsAllowed": 0, "message": "member solo-0 of solo is installing: booted from CD or network; wait until the installation has finished", "bmcCertificate": "-----BEGIN CERTIFICATE-----\nMIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDkxODEzMDJaFw0zNzAxMDYxOTEzMDJaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARQOEMuoqxt6J6ncMSAaSuyFeeYj+5D\n1mRd29G18mzz2dwa0FVrh+htZwGLdduQKopuDzm9RpBI4vhMQgZKsDneo4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBSu01Wca8vYab86yKz4IAl8xatnbjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0kAMEYCIQCjDt5AnRqsGst7mNuRVgPJS6/Go7SL7arc\nwUVMgzTTcQIhAMf4Dwdhk8lIOPtZwLcNzVamQqsplZ8C4Ce58SlasWlK\n-----END CERTIFICATE-----\n", "members": [{"name": "solo-0", "phase": "Installing", "cause": "InstallerRunning", "message": "booted from CD or network", "host": "host-0", "instance": "df3c6668-9e4f-4408-a1e8-5debd4187038", "vm": "1bf3babb-2dd1-4e06-8586-4a24b1ce94c6", "revision": "rba459e3572da", "data": "FirstInstallation", "disks": [{"name": "root", "claimName": "solo-0-root", "uid": "f3a02ee8-dd2b-4c6f-b5bc-8155ab45a6a5", "instance": "df3c6668-9e4f-4408-a1e8-5debd4187038"}], "rootVolume": "f3a02ee8-dd2b-4c6f-b5bc-8155ab45a6a5", "installingSince": "2027-01-09T19:13:32Z", "addresses": ["10.244.149.30"], "macAddress": "02:bb:ae:13:6f:d3", "bmcAddress": "redfish-virtualmedia+https://127.0.0.1:18001/redfish/v1/Systems/tried.solo-0", "bmcSecretName": "solo-0-bmc"}], "conditions": [{"type": "Ready", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:26Z", "reason": "Reconciled", "message": ""}, {"type": "Reconciling", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:26Z", "reason": "Reconciled", "message": ""}, {"type": "Stalled", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "Reconciled", "message": ""}, {"type": "Provisioned", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:26Z", "reason": "Provisioned", "message": ""}, {"type": "Placed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "Placed", "message": "host-0"}, {"type": "Installing", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "Installing", "message": "member solo-0 of solo is installing: booted from CD or network"}, {"type": "Available", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "NotInstalled", "message": "0 of 1 members are healthy"}, {"type": "Degraded", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "AsExpected", "message": ""}, {"type": "Drainable", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "MemberInstalling", "message": "member solo-0 of solo is installing: booted from CD or network; wait until the installation has finished"}, {"type": "Progressing", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:26Z", "reason": "UpToDate", "message": ""}, {"type": "Compliant", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:26Z", "reason": "NoFindings", "message": ""}, {"type": "EtcdVerified", "status": "False", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:07Z", "reason": "AwaitingInstallation", "message": "etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`"}, {"type": "PreflightPassed", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:20Z", "reason": "PassedWithWarnings", "message": "network (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.\n3 domains of kubernetes.io/hostname have room for a member. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 has 320 CPU and 1280Gi free; host-1 has 320 CPU and 1280Gi free; host-2 has 320 CPU and 1280Gi free; edge is not selected; spare is not selected."}, {"type": "FailoverReady", "status": "True", "observedGeneration": 1, "lastTransitionTime": "2027-01-09T19:13:34Z", "reason": "RoomAvailable", "message": "each of these members could start on another node: solo-0"}]}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: 98f26bd1-3eb9-4688-8a2a-5a0306af1d5f
    generation: 1
    creationTimestamp: '2027-01-09T19:13:05Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/maintenance-uid: 98f26bd1-3eb9-4688-8a2a-5a0306af1d5f
  spec: {hold: {until: Rebooted}, hosts: [spare], onFailure: Stop, order: Listed, timeouts: {check: 2h, drain: 30m, hold: 0s, return: 1h}}
  status: {conditions: [{lastTransitionTime: '2027-01-09T19:13:10Z', message: spare is drained and held until it reboots, observedGeneration: 1, reason: Holding, status: 'True', type: Held}, {lastTransitionTime: '2027-01-09T19:13:06Z', message: '', observedGeneration: 1, reason: Running, status: 'False', type: Complete}, {lastTransitionTime: '2027-01-09T19:13:06Z', message: '', observedGeneration: 1, reason: Running, status: 'False', type: Failed}], hosts: [{bootID: '1', name: spare, since: '2027-01-09T19:13:10.976058Z', step: Holding}], message: spare is drained and held until it reboots, observedGeneration: 1, phase: Running, progress: 0/1, warnings: ['edge was cordoned by another client, such as kubectl, so no maintenance will uncordon it']}
