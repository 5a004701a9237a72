- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: f8d9069c-018c-4127-864a-bb45999ad2e6
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-0, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: ff281bd7-80c2-4c5a-8ad3-a5db80e37bd3
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-1, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: 0d418a4f-2223-4834-ad6d-e556c1abd9b1
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-2, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: 77ec0659-ee6c-410b-8c87-c9136f229d65
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: spare, kubevirt.io/schedulable: 'true', pool: spare, remediation.medik8s.io/exclude-from-remediation: 'true'}
    annotations:
      kubevirt-redfish.io/cordoned-by: firmware-update
      kubevirt-redfish.io/remediation-excluded-by: firmware-update
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: '1'}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: blocked
    uid: 52b7db87-d84d-452f-90d3-04124320d535
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rbe6bfc97aa0d"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"5f8c418e-ee7a-50be-b46f-98dcf921cfd3","serial":"5f8c418e-ee7a-50be-b46f-98dcf921cfd3"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:32:36:a0:3e:5c"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"4aa3050d-17d0-484d-b92c-e4c27ee16409","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"52b7db87-d84d-452f-90d3-04124320d535","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"760c4ed7-d3e3-4edd-a856-87c378118b3a","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"760c4ed7-d3e3-4edd-a856-87c378118b3a","otherNodes":{"members":3,"blocker":{"cause":"OtherVoterFailing","detail":"the control plane Node metal-0 in the target cluster is not a member of edge, but may vote in etcd: its node in the target cluster is not ready","remedy":"unless it will recover, remove it from etcd and delete its Node"},"warning":{"cause":"NonVoter","detail":"the control plane Node metal-1 in the target cluster is not a member of edge, and does not vote in etcd","remedy":"unless it is about to join, delete its Node"}},"since":"2027-01-04T19:27:43Z","secretVersion":"22"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rbe6bfc97aa0d}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:32:36:a0:3e:5c', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 5f8c418e-ee7a-50be-b46f-98dcf921cfd3, uuid: 5f8c418e-ee7a-50be-b46f-98dcf921cfd3}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: blocked
    uid: 7a99db37-5959-4602-bdc0-e8aa5df06417
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rdd5a9499b7bc"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"5950a7b0-89e9-5d36-985d-385cc36eeecc","serial":"5950a7b0-89e9-5d36-985d-385cc36eeecc"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:2f:2a:19:32:40"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"ef2911a6-aca0-4cca-89b1-5fedbd135a80","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"7a99db37-5959-4602-bdc0-e8aa5df06417","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"8e3c4f3a-4e16-4ebb-b637-dbd704b95447","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"8e3c4f3a-4e16-4ebb-b637-dbd704b95447","otherNodes":{"members":3,"blocker":{"cause":"OtherVoterFailing","detail":"the control plane Node metal-0 in the target cluster is not a member of edge, but may vote in etcd: its node in the target cluster is not ready","remedy":"unless it will recover, remove it from etcd and delete its Node"},"warning":{"cause":"NonVoter","detail":"the control plane Node metal-1 in the target cluster is not a member of edge, and does not vote in etcd","remedy":"unless it is about to join, delete its Node"}},"since":"2027-01-04T19:27:44Z","secretVersion":"22"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rdd5a9499b7bc}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:2f:2a:19:32:40', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 5950a7b0-89e9-5d36-985d-385cc36eeecc, uuid: 5950a7b0-89e9-5d36-985d-385cc36eeecc}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: blocked
    uid: 2453280a-7e76-4d7e-8d85-c55b856b1d4e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r0f6501c2c87b"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"911d2987-79c2-5e5f-ad5f-9e350a2c3f04","serial":"911d2987-79c2-5e5f-ad5f-9e350a2c3f04"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:0e:eb:ee:25:bc"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"19090da7-d5c6-4c1d-a4ea-80ba33171e7e","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"2453280a-7e76-4d7e-8d85-c55b856b1d4e","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"1f57c23d-9c38-4406-b47d-122588dcc839","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"1f57c23d-9c38-4406-b47d-122588dcc839","otherNodes":{"members":3,"blocker":{"cause":"OtherVoterFailing","detail":"the control plane Node metal-0 in the target cluster is not a member of edge, but may vote in etcd: its node in the target cluster is not ready","remedy":"unless it will recover, remove it from etcd and delete its Node"},"warning":{"cause":"NonVoter","detail":"the control plane Node metal-1 in the target cluster is not a member of edge, and does not vote in etcd","remedy":"unless it is about to join, delete its Node"}},"since":"2027-01-04T19:27:45Z","secretVersion":"22"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r0f6501c2c87b}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:0e:eb:ee:25:bc', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 911d2987-79c2-5e5f-ad5f-9e350a2c3f04, uuid: 911d2987-79c2-5e5f-ad5f-9e350a2c3f04}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: a4f111d0-86c2-4a2d-8a3f-a464e4cb2334
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r44f1eadbab5e"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:08:b2:08:ad:31"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"229bf3a9-b3df-4f42-8616-865f5ea70f42","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"a4f111d0-86c2-4a2d-8a3f-a464e4cb2334","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"f94276a3-1282-4911-bec7-7ceb4815dd66","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r44f1eadbab5e}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:08:b2:08:ad:31', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667, uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: 10239d3f-0dbe-4fec-9a73-7eaef76c2f6a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rb5ae5b5315f2"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:e7:8b:91:bd:ff"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"bd086726-08ca-41ca-81bf-521a8887e961","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"10239d3f-0dbe-4fec-9a73-7eaef76c2f6a","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"a5d62274-645d-45df-813c-51da36730904","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rb5ae5b5315f2}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:e7:8b:91:bd:ff', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4, uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: 642d21aa-6571-467b-99d3-37da67699354
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r932d75847784"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:c6:4d:b9:ec:6d"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"3b963aeb-cd8d-4082-9cb6-63c2e86e7d6e","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"642d21aa-6571-467b-99d3-37da67699354","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"acf2489b-306a-4eb8-8852-560b0af11900","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r932d75847784}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:c6:4d:b9:ec:6d', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: outvoted
    uid: f9b5ce76-110d-4cf4-a25f-5ec03337eab4
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"ra5db12a9949f"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"21c38e80-529b-5ec4-af69-390c9975542a","serial":"21c38e80-529b-5ec4-af69-390c9975542a"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:cb:38:74:fc:a8"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"2ee03be3-03b1-4470-8922-22542c764be8","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"f9b5ce76-110d-4cf4-a25f-5ec03337eab4","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"893a65a3-47d2-48a3-8575-185091cee247","phase":"Unknown","quorum":"Held"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"893a65a3-47d2-48a3-8575-185091cee247","problem":"its node in the target cluster is not ready; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE","parts":{"cause":"TargetNodeNotReady","detail":"its node in the target cluster is not ready","remedy":"the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE"},"inconclusive":true,"otherNodes":{"members":1,"working":2},"since":"2027-01-04T19:27:57Z","secretVersion":"19"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 4bad1241-3b60-4749-9b90-8bbe443d34a7}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: ef36de91-e9b3-4355-b878-f4804d4815ba}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: ra5db12a9949f}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:cb:38:74:fc:a8', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 21c38e80-529b-5ec4-af69-390c9975542a, uuid: 21c38e80-529b-5ec4-af69-390c9975542a}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: reduced
    uid: 3ea41700-00fb-4a89-90a3-8a2bf379f733
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r308f31c84eba"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"39da9a83-bc97-524e-8788-09c730b927ea","serial":"39da9a83-bc97-524e-8788-09c730b927ea"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:3f:9a:94:a3:ad"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"5ff93903-2ec5-486d-a581-6534bc923416","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"3ea41700-00fb-4a89-90a3-8a2bf379f733","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"3d6cc4fa-13cf-41da-941f-9c6dd21cd191","phase":"Healthy","quorum":"Unknown"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"3d6cc4fa-13cf-41da-941f-9c6dd21cd191","otherNodes":{"members":3},"since":"2027-01-04T19:27:43Z","secretVersion":"28"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r308f31c84eba}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:3f:9a:94:a3:ad', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 39da9a83-bc97-524e-8788-09c730b927ea, uuid: 39da9a83-bc97-524e-8788-09c730b927ea}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: reduced
    uid: bcc647da-acf6-446d-b9e2-bb2be080c284
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r8fcaee8dc135"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"6a37c38a-4a9a-5544-90e2-b71884b51ed7","serial":"6a37c38a-4a9a-5544-90e2-b71884b51ed7"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:36:04:f2:e2:f6"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"2ac5fdbf-5078-40c1-a4b5-fc740388aadc","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"bcc647da-acf6-446d-b9e2-bb2be080c284","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"phase":"Off","quorum":"Unknown"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"problem":"its node in the target cluster is not ready; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE","parts":{"cause":"TargetNodeNotReady","detail":"its node in the target cluster is not ready","remedy":"the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE"},"inconclusive":true,"otherNodes":{"members":3},"since":"2027-01-04T19:27:57Z","secretVersion":"28"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r8fcaee8dc135}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:36:04:f2:e2:f6', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 6a37c38a-4a9a-5544-90e2-b71884b51ed7, uuid: 6a37c38a-4a9a-5544-90e2-b71884b51ed7}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: reduced
    uid: 03994207-afec-431f-8fdf-fb0bfb9cb0a9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rc9d87e2b351c"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"4a6541fc-4387-5dcd-a86f-38e747c452e8","serial":"4a6541fc-4387-5dcd-a86f-38e747c452e8"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ae:40:ac:64:d5"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"dfb31fd7-f2a5-445e-8c3b-3b6b3d57213b","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"03994207-afec-431f-8fdf-fb0bfb9cb0a9","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"phase":"Off","quorum":"Unknown"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"problem":"its node in the target cluster is not ready; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE","parts":{"cause":"TargetNodeNotReady","detail":"its node in the target cluster is not ready","remedy":"the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE"},"inconclusive":true,"otherNodes":{"members":3},"since":"2027-01-04T19:27:57Z","secretVersion":"28"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rc9d87e2b351c}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:ae:40:ac:64:d5', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 4a6541fc-4387-5dcd-a86f-38e747c452e8, uuid: 4a6541fc-4387-5dcd-a86f-38e747c452e8}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: shrinking
    uid: a5eba369-e9a0-471b-995d-f270530cd01f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rbeb635f8f8d3"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"a6138dcd-e68b-5884-ad87-a7c06dd6bf9b","serial":"a6138dcd-e68b-5884-ad87-a7c06dd6bf9b"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:82:48:25:48:8f"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"3e6f2ecf-b4c1-477d-9157-c652ea5c819d","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"a5eba369-e9a0-471b-995d-f270530cd01f","controlPlane":"edge","members":["edge-0","edge-1","edge-2","edge-3","edge-4"],"established":true,"vmi":"0a451ec4-a585-4bdc-88ff-ecc0cdee86e3","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"0a451ec4-a585-4bdc-88ff-ecc0cdee86e3","otherNodes":{"members":5},"since":"2027-01-04T19:27:43Z","secretVersion":"25"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rbeb635f8f8d3}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:82:48:25:48:8f', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: a6138dcd-e68b-5884-ad87-a7c06dd6bf9b, uuid: a6138dcd-e68b-5884-ad87-a7c06dd6bf9b}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: shrinking
    uid: ecec86dc-d17d-4824-be35-e64587857922
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rb87f72b57473"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"78d630d7-1254-5453-a0f8-8780f3459ffa","serial":"78d630d7-1254-5453-a0f8-8780f3459ffa"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:47:10:6d:6e:ac"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"fa854c95-47ec-4609-a19f-70f3deeac732","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"ecec86dc-d17d-4824-be35-e64587857922","controlPlane":"edge","members":["edge-0","edge-1","edge-2","edge-3","edge-4"],"established":true,"vmi":"9c6c05dd-e132-4126-8372-7f1eb0c8a6b1","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"9c6c05dd-e132-4126-8372-7f1eb0c8a6b1","otherNodes":{"members":5},"since":"2027-01-04T19:27:44Z","secretVersion":"25"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rb87f72b57473}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:47:10:6d:6e:ac', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 78d630d7-1254-5453-a0f8-8780f3459ffa, uuid: 78d630d7-1254-5453-a0f8-8780f3459ffa}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: shrinking
    uid: 011543da-0bb3-4ac8-8dc6-1628a8dcbdc0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"ra97eeeca73e5"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"dab57510-3854-551c-8555-a31ddc3286d6","serial":"dab57510-3854-551c-8555-a31ddc3286d6"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:7e:5c:f6:d3:1c"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"f8ad189d-bcf2-427f-962c-73d63f3d5fc9","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"011543da-0bb3-4ac8-8dc6-1628a8dcbdc0","controlPlane":"edge","members":["edge-0","edge-1","edge-2","edge-3","edge-4"],"established":true,"vmi":"837a13b4-da19-4ece-806d-50b58a264ff4","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"837a13b4-da19-4ece-806d-50b58a264ff4","otherNodes":{"members":5},"since":"2027-01-04T19:27:45Z","secretVersion":"25"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: ra97eeeca73e5}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:7e:5c:f6:d3:1c', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: dab57510-3854-551c-8555-a31ddc3286d6, uuid: dab57510-3854-551c-8555-a31ddc3286d6}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-3
    namespace: shrinking
    uid: 1ffff341-35dc-48a8-9588-9f3fa9cb98da
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r223b8125ed9a"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"72091177-58f9-56b3-a914-b2bfae40d25a","serial":"72091177-58f9-56b3-a914-b2bfae40d25a"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:83:07:6a:d3:31"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-3-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"5209ad32-1853-4da6-91ad-a369ab27007a","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"1ffff341-35dc-48a8-9588-9f3fa9cb98da","controlPlane":"edge","members":["edge-0","edge-1","edge-2","edge-3","edge-4"],"established":true,"phase":"Off"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"problem":"its node in the target cluster is not ready","parts":{"cause":"TargetNodeNotReady","detail":"its node in the target cluster is not ready"},"otherNodes":{"members":5},"since":"2027-01-04T19:27:57Z","secretVersion":"25"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r223b8125ed9a}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:83:07:6a:d3:31', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 72091177-58f9-56b3-a914-b2bfae40d25a, uuid: 72091177-58f9-56b3-a914-b2bfae40d25a}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-3-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-4
    namespace: shrinking
    uid: 3efc9265-9624-4aeb-9fe6-f4569aa01295
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r8843260e8454"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"0202fbcf-4da9-5afe-b9ec-caba17b7a866","serial":"0202fbcf-4da9-5afe-b9ec-caba17b7a866"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:50:92:80:9f:8a"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-4-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"a8b614d3-8361-41f9-aac4-9cb77d7597c3","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"3efc9265-9624-4aeb-9fe6-f4569aa01295","controlPlane":"edge","members":["edge-0","edge-1","edge-2","edge-3","edge-4"],"established":true,"phase":"Off"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"problem":"its node in the target cluster is not ready","parts":{"cause":"TargetNodeNotReady","detail":"its node in the target cluster is not ready"},"otherNodes":{"members":5},"since":"2027-01-04T19:27:57Z","secretVersion":"25"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r8843260e8454}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:50:92:80:9f:8a', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 0202fbcf-4da9-5afe-b9ec-caba17b7a866, uuid: 0202fbcf-4da9-5afe-b9ec-caba17b7a866}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-4-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: continued
    namespace: vms
    uid: 0fc74e39-affb-482b-942c-807b97ea1111
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"0fc74e39-affb-482b-942c-807b97ea1111","id":"909ad72e145e","state":"done","medium":{"v":1,"id":"5b8732ab4f82","insert":1,"state":"empty","since":"2027-01-04T19:27:43.793430472Z"},"reset":"On","overwriteData":true,"blank":true,"since":"2027-01-04T19:27:43.793430472Z","applied":"2027-01-04T19:27:44.126371874Z","ended":"2027-01-04T19:27:44.126371874Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"0fc74e39-affb-482b-942c-807b97ea1111","vmi":"1d766e3c-a84a-4c53-abb3-c2df05e8b20c","since":"2027-01-04T19:27:50Z","again":true,"continued":true}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"0fc74e39-affb-482b-942c-807b97ea1111","id":"5b8732ab4f82","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-04T19:27:43.793430472Z","ended":"2027-01-04T19:27:44.126371874Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"0fc74e39-affb-482b-942c-807b97ea1111","id":"959b6f088269","reset":"On","state":"done","since":"2027-01-04T19:27:44Z","ended":"2027-01-04T19:27:44Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], logSerialConsole: false}, firmware: {uuid: cbaca29b-672d-4552-a0d8-866600eb042d}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-2pubb3gj2uxxqsq6xm4lqihx}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: ejected
    namespace: vms
    uid: e7d11cb6-c5a8-4df6-9163-d907009ce16a
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"e7d11cb6-c5a8-4df6-9163-d907009ce16a","id":"c8bf66bf7cd0","insert":1,"state":"empty","since":"2027-01-04T19:27:43.821844792Z","ended":"2027-01-04T19:27:44.192710007Z","ejected":"2027-01-04T19:27:52.209859397Z","ejectedFrom":"f3a51ecc-d7a1-4976-9d05-300b0bce15e7"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"e7d11cb6-c5a8-4df6-9163-d907009ce16a","id":"b9f687aa1b67","reset":"On","state":"done","since":"2027-01-04T19:27:43Z","ended":"2027-01-04T19:27:44Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":1,"is":2}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], logSerialConsole: false}, firmware: {uuid: 911340f4-4563-4ec4-8dfe-4bd4d748ff7d}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: interrupted
    namespace: vms
    uid: 268565b0-c64b-48a0-b3de-96cd59a09044
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"268565b0-c64b-48a0-b3de-96cd59a09044","id":"5a01529161fa","state":"done","medium":{"v":1,"id":"2c5c616ba3e9","insert":1,"state":"empty","since":"2027-01-04T19:27:43.612888746Z"},"reset":"On","overwriteData":true,"blank":true,"since":"2027-01-04T19:27:43.612888746Z","applied":"2027-01-04T19:27:43.9722346Z","ended":"2027-01-04T19:27:44Z"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"268565b0-c64b-48a0-b3de-96cd59a09044","id":"2c5c616ba3e9","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-04T19:27:43.612888746Z","ended":"2027-01-04T19:27:43.9722346Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"268565b0-c64b-48a0-b3de-96cd59a09044","id":"5cc299cb4c9e","reset":"On","state":"done","since":"2027-01-04T19:27:43Z","ended":"2027-01-04T19:27:43Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: blank, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 37e358dd-f53c-4284-99ce-4282c32cfe75}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-gnwt24zl4ijcjreniapuyak6}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: 5e667a82-d5de-409a-9654-6aeef201f56f
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":1154,"generation":1,"serial":"bootloader"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"5e667a82-d5de-409a-9654-6aeef201f56f","id":"d10a30e308aa","insert":1,"state":"importing","image":"http://127.0.0.1:18001/held.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-04T19:27:57.023318791Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"5e667a82-d5de-409a-9654-6aeef201f56f","id":"d091bb0dc82e","reset":"On","state":"waiting","since":"2027-01-04T19:27:57Z","strategy":"Halted"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: b77055a4-fbce-4637-b103-32fac2eda694}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: rebooted
    namespace: vms
    uid: daf0af6f-6d9c-482d-a697-92fb5e2c7161
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"daf0af6f-6d9c-482d-a697-92fb5e2c7161","id":"a46d1d5f0bcc","state":"done","medium":{"v":1,"id":"082928462ff2","insert":1,"state":"empty","since":"2027-01-04T19:27:43.725680974Z"},"reset":"On","overwriteData":true,"blank":true,"since":"2027-01-04T19:27:43.725680974Z","applied":"2027-01-04T19:27:44.109839927Z","ended":"2027-01-04T19:27:44.109839927Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vm":"daf0af6f-6d9c-482d-a697-92fb5e2c7161","vmi":"cbab69d5-9d3b-4a9b-bfef-dab8adc39940","since":"2027-01-04T19:27:50Z","again":true,"continued":true,"rebooted":true,"booted":"2027-01-04T19:27:50.869317294Z","repeated":"2027-01-04T19:27:55.225525097Z","image":"Started"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"daf0af6f-6d9c-482d-a697-92fb5e2c7161","id":"082928462ff2","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"installing":true,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-04T19:27:43.725680974Z","ended":"2027-01-04T19:27:44.109839927Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"daf0af6f-6d9c-482d-a697-92fb5e2c7161","id":"3478503e3036","reset":"ForceRestart","state":"waiting","since":"2027-01-04T19:27:56Z","strategy":"Halted","graceful":"cbab69d5-9d3b-4a9b-bfef-dab8adc39940","noStopRequest":true}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: blank, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","serial":"bootloader"}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: af6a4bdb-db9a-4aed-a19c-2fed048ace23}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-crjugicfnc5727x3idkkxxro}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: spent
    namespace: vms
    uid: cb906965-a7f8-4591-9788-b493b6d9cfe4
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"cb906965-a7f8-4591-9788-b493b6d9cfe4","id":"c9fa21eddd17","state":"done","medium":{"v":1,"id":"229fcd69764a","insert":1,"state":"empty","since":"2027-01-04T19:27:43.682523055Z"},"reset":"On","overwriteData":true,"blank":true,"since":"2027-01-04T19:27:43.682523055Z","applied":"2027-01-04T19:27:44.048459479Z","ended":"2027-01-04T19:27:44.048459479Z"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"cb906965-a7f8-4591-9788-b493b6d9cfe4","id":"229fcd69764a","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","once":true,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2027-01-04T19:27:43.682523055Z","ended":"2027-01-04T19:27:44.048459479Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"cb906965-a7f8-4591-9788-b493b6d9cfe4","id":"ea9260c6c493","reset":"On","state":"done","since":"2027-01-04T19:27:44Z","ended":"2027-01-04T19:27:44Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: blank}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {cdrom: {bus: sata}, name: kubevirt-redfish-cd}]}, firmware: {uuid: 558ef6eb-233a-4603-86eb-9c34890aa5e5}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-mfax5tvneusggzq76kese2qg}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: waiting
    uid: 60a30dce-c59a-4db7-94f1-3bd38f461588
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      harvesterhci.io/vmRunStrategy: Always
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"rbb1751cdd82e"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"68517102-35f0-5e7f-91b4-ce923df7e409","serial":"68517102-35f0-5e7f-91b4-ce923df7e409"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:4b:1c:99:3c:a9"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"f11d3f1c-9eff-41db-b145-8e0a3272332f","secureBoot":false}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"60a30dce-c59a-4db7-94f1-3bd38f461588","id":"5a76600201ce","insert":1,"state":"importing","image":"http://127.0.0.1:18001/held.iso","size":19,"source":"f8ff18f5091484c8","since":"2027-01-04T19:27:56.963407364Z"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"60a30dce-c59a-4db7-94f1-3bd38f461588","controlPlane":"solo","members":["solo-0"],"established":true,"phase":"Pending"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"60a30dce-c59a-4db7-94f1-3bd38f461588","id":"70d2dab3f695","reset":"On","state":"waiting","since":"2027-01-04T19:27:56Z","strategy":"Halted"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 6dc8dc44-178a-4e14-9d48-4c4d213b85a7}, {apiVersion: v1, kind: Namespace, name: waiting, uid: d684b51c-e135-4122-b9a9-50b02f258f78}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: rbb1751cdd82e}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:4b:1c:99:3c:a9', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 68517102-35f0-5e7f-91b4-ce923df7e409, uuid: 68517102-35f0-5e7f-91b4-ce923df7e409}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: continued
    namespace: vms
    uid: 1d766e3c-a84a-4c53-abb3-c2df05e8b20c
    labels: {kubevirt.io/nodeName: host-2}
    annotations:
      guest.kubevirt-redfish.io/booted-at: '2027-01-04T19:27:50.91040099Z'
      guest.kubevirt-redfish.io/booted-from: root
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/content.root: os
      guest.kubevirt-redfish.io/program: os
      kubevirt.io/vm-generation: '6'
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: continued, uid: 0fc74e39-affb-482b-942c-807b97ea1111}]
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{masquerade: {}, name: default}], logSerialConsole: false}, features: {acpi: {enabled: true}}, firmware: {uuid: cbaca29b-672d-4552-a0d8-866600eb042d}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-2pubb3gj2uxxqsq6xm4lqihx}, name: kubevirt-redfish-cd}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: ejected
    namespace: vms
    uid: f3a51ecc-d7a1-4976-9d05-300b0bce15e7
    labels: {kubevirt.io/nodeName: host-1}
    annotations:
      guest.kubevirt-redfish.io/booted-at: '2027-01-04T19:27:44.485458873Z'
      guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd
      guest.kubevirt-redfish.io/boots: '1'
      guest.kubevirt-redfish.io/content.root: os
      guest.kubevirt-redfish.io/program: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":1,"is":2}},"policy":""}'
      kubevirt.io/vm-generation: '3'
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: ejected, uid: e7d11cb6-c5a8-4df6-9163-d907009ce16a}]
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{masquerade: {}, name: default}], logSerialConsole: false}, features: {acpi: {enabled: true}}, firmware: {uuid: 911340f4-4563-4ec4-8dfe-4bd4d748ff7d}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 1, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: blocked
    uid: 5b96f3ca-106a-4bba-a80d-ab8941b02c98
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: blocked
    uid: f2798253-5c8a-4773-b9cc-e7289588f371
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: blocked
    uid: da36e038-2b38-402c-bc9c-9d1daeb1eaf4
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 186a5047-f632-4a44-84c6-17c5b23c85cc
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: b01d7d20-1bc5-4ee9-94a7-b9988f7ae2c2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: db0ea85e-26c3-4cf5-a3f1-10aede2a77c1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: outvoted
    uid: c3743b93-667b-4a43-8d9b-98645dd31226
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"4bad1241-3b60-4749-9b90-8bbe443d34a7"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: reduced
    uid: 72765448-4d76-405c-9039-49ebf4e18cc2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: reduced
    uid: 7746ebc2-0d86-49c3-a53c-55c631646648
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: reduced
    uid: 23ecd00b-4cf2-4c01-815e-17fc17d52a15
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: shrinking
    uid: 208abb43-1a76-4df7-8a0b-70fbbdc49651
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: shrinking
    uid: 1ddcbc13-5b64-4dd6-878d-6c2ec039c290
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: shrinking
    uid: 25e3c00d-82dd-41aa-a0f4-340469689357
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-3-root
    namespace: shrinking
    uid: 721e0b05-a941-4608-9b52-dd1bbba7fb41
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-3, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-4-root
    namespace: shrinking
    uid: 988cb8a5-78a3-4c33-8ed5-aff213e7da8f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-4, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-2pubb3gj2uxxqsq6xm4lqihx
    namespace: vms
    uid: 66a3ddf7-7322-41eb-8a72-9499b42d63d7
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: continued, uid: 0fc74e39-affb-482b-942c-807b97ea1111}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-crjugicfnc5727x3idkkxxro
    namespace: vms
    uid: ee7fb908-7854-4c28-8fa6-83018c994741
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: rebooted, uid: daf0af6f-6d9c-482d-a697-92fb5e2c7161}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-ejgjubwy2rvx57fprcmbulih
    namespace: vms
    uid: 817cc786-4a76-41a6-9584-d9188255b815
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending, uid: 5e667a82-d5de-409a-9654-6aeef201f56f}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/held.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-gnwt24zl4ijcjreniapuyak6
    namespace: vms
    uid: 61144206-e207-4f54-814f-4cc0fa38363e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: interrupted, uid: 268565b0-c64b-48a0-b3de-96cd59a09044}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-mfax5tvneusggzq76kese2qg
    namespace: vms
    uid: cbf0c28a-2df8-41b1-afde-45115a477de1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: spent, uid: cb906965-a7f8-4591-9788-b493b6d9cfe4}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-h4mcr7qgz3ttcgudfk2pvowy
    namespace: waiting
    uid: cc88cc1f-30a3-451b-9002-efd814d42bd9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: solo-0, uid: 60a30dce-c59a-4db7-94f1-3bd38f461588}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/held.iso'}}, storage: {resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: waiting
    uid: c7ca9a16-b38a-481a-a22f-01f60fdc40bf
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"6dc8dc44-178a-4e14-9d48-4c4d213b85a7"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: blocked
    uid: 4a1c07fe-3cb3-4bf0-adbb-309ce7ef5ae1
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-4a1c07fe-3cb3-4bf0-adbb-309ce7ef5ae1"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 5b96f3ca-106a-4bba-a80d-ab8941b02c98}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-4a1c07fe-3cb3-4bf0-adbb-309ce7ef5ae1}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: blocked
    uid: 37c5dec7-25a6-44ae-9cca-0e8115d09ed6
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-37c5dec7-25a6-44ae-9cca-0e8115d09ed6"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: f2798253-5c8a-4773-b9cc-e7289588f371}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-37c5dec7-25a6-44ae-9cca-0e8115d09ed6}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: blocked
    uid: 068c6c75-92a4-4f03-b2bd-04b2130acb68
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-068c6c75-92a4-4f03-b2bd-04b2130acb68"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: da36e038-2b38-402c-bc9c-9d1daeb1eaf4}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-068c6c75-92a4-4f03-b2bd-04b2130acb68}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-52b7d
    namespace: blocked
    uid: 4aa3050d-17d0-484d-b92c-e4c27ee16409
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-52b7d","acceptedBy":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: 52b7db87-d84d-452f-90d3-04124320d535}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-4aa3050d-17d0-484d-b92c-e4c27ee16409}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-7a99d
    namespace: blocked
    uid: ef2911a6-aca0-4cca-89b1-5fedbd135a80
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-7a99d","acceptedBy":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: 7a99db37-5959-4602-bdc0-e8aa5df06417}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-ef2911a6-aca0-4cca-89b1-5fedbd135a80}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-24532
    namespace: blocked
    uid: 19090da7-d5c6-4c1d-a4ea-80ba33171e7e
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-24532","acceptedBy":"fecdf653-2eff-4178-babd-6b4c76bc1fff"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 2453280a-7e76-4d7e-8d85-c55b856b1d4e}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-19090da7-d5c6-4c1d-a4ea-80ba33171e7e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-0-a4f11
    namespace: cp
    uid: 229bf3a9-b3df-4f42-8616-865f5ea70f42
    labels: {kubevirt-redfish.io/member: prod-0, persistent-state-for: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-prod-0-a4f11","acceptedBy":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-0, uid: a4f111d0-86c2-4a2d-8a3f-a464e4cb2334}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-229bf3a9-b3df-4f42-8616-865f5ea70f42}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-1-10239
    namespace: cp
    uid: bd086726-08ca-41ca-81bf-521a8887e961
    labels: {kubevirt-redfish.io/member: prod-1, persistent-state-for: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-prod-1-10239","acceptedBy":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-1, uid: 10239d3f-0dbe-4fec-9a73-7eaef76c2f6a}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-bd086726-08ca-41ca-81bf-521a8887e961}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-2-642d2
    namespace: cp
    uid: 3b963aeb-cd8d-4082-9cb6-63c2e86e7d6e
    labels: {kubevirt-redfish.io/member: prod-2, persistent-state-for: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-prod-2-642d2","acceptedBy":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-2, uid: 642d21aa-6571-467b-99d3-37da67699354}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-3b963aeb-cd8d-4082-9cb6-63c2e86e7d6e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-root
    namespace: cp
    uid: d2f49ed5-6bdc-422f-8387-13563474f7d4
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-d2f49ed5-6bdc-422f-8387-13563474f7d4"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-0","disk":"root","claim":"prod-0-root","acceptedBy":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-0-root, uid: 186a5047-f632-4a44-84c6-17c5b23c85cc}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-d2f49ed5-6bdc-422f-8387-13563474f7d4}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-root
    namespace: cp
    uid: f334b357-abf9-45dd-b339-710a4ed9a5b4
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-f334b357-abf9-45dd-b339-710a4ed9a5b4"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-1","disk":"root","claim":"prod-1-root","acceptedBy":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-1-root, uid: b01d7d20-1bc5-4ee9-94a7-b9988f7ae2c2}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-f334b357-abf9-45dd-b339-710a4ed9a5b4}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-root
    namespace: cp
    uid: 4d78dde8-38ee-426c-9f38-c45a7a1eb1e3
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-4d78dde8-38ee-426c-9f38-c45a7a1eb1e3"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"prod-2","disk":"root","claim":"prod-2-root","acceptedBy":"f23f430a-2f9e-4a08-b345-e02ba6216b94"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-2-root, uid: db0ea85e-26c3-4cf5-a3f1-10aede2a77c1}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-4d78dde8-38ee-426c-9f38-c45a7a1eb1e3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-f9b5c
    namespace: outvoted
    uid: 2ee03be3-03b1-4470-8922-22542c764be8
    labels: {kubevirt-redfish.io/member: solo-0, persistent-state-for: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-solo-0-f9b5c","acceptedBy":"4bad1241-3b60-4749-9b90-8bbe443d34a7"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: f9b5ce76-110d-4cf4-a25f-5ec03337eab4}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: ef36de91-e9b3-4355-b878-f4804d4815ba}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-2ee03be3-03b1-4470-8922-22542c764be8}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: outvoted
    uid: 0be4be29-857a-4965-b137-2f80b9496458
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-0be4be29-857a-4965-b137-2f80b9496458"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"4bad1241-3b60-4749-9b90-8bbe443d34a7"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: c3743b93-667b-4a43-8d9b-98645dd31226}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-0be4be29-857a-4965-b137-2f80b9496458}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: reduced
    uid: 3b021ea5-1041-4ec9-8872-4e875e3bbd64
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-3b021ea5-1041-4ec9-8872-4e875e3bbd64"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 72765448-4d76-405c-9039-49ebf4e18cc2}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-3b021ea5-1041-4ec9-8872-4e875e3bbd64}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: reduced
    uid: 2f19c4d8-88e1-4ce8-b19e-09cf84bcc3ff
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-2f19c4d8-88e1-4ce8-b19e-09cf84bcc3ff"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: 7746ebc2-0d86-49c3-a53c-55c631646648}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-2f19c4d8-88e1-4ce8-b19e-09cf84bcc3ff}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: reduced
    uid: 6617c1c5-7c7c-43ac-95de-88b201d00fa7
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6617c1c5-7c7c-43ac-95de-88b201d00fa7"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: 23ecd00b-4cf2-4c01-815e-17fc17d52a15}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-6617c1c5-7c7c-43ac-95de-88b201d00fa7}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-3ea41
    namespace: reduced
    uid: 5ff93903-2ec5-486d-a581-6534bc923416
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-3ea41","acceptedBy":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: 3ea41700-00fb-4a89-90a3-8a2bf379f733}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-5ff93903-2ec5-486d-a581-6534bc923416}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-bcc64
    namespace: reduced
    uid: 2ac5fdbf-5078-40c1-a4b5-fc740388aadc
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-bcc64","acceptedBy":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: bcc647da-acf6-446d-b9e2-bb2be080c284}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-2ac5fdbf-5078-40c1-a4b5-fc740388aadc}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-03994
    namespace: reduced
    uid: dfb31fd7-f2a5-445e-8c3b-3b6b3d57213b
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-03994","acceptedBy":"64d6236d-b1c8-436a-a2fa-495d9bea98e5"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 03994207-afec-431f-8fdf-fb0bfb9cb0a9}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-dfb31fd7-f2a5-445e-8c3b-3b6b3d57213b}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: shrinking
    uid: 3d6a7b29-2a6f-47d4-8335-039bb754b472
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-3d6a7b29-2a6f-47d4-8335-039bb754b472"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"root","claim":"edge-0-root","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 208abb43-1a76-4df7-8a0b-70fbbdc49651}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-3d6a7b29-2a6f-47d4-8335-039bb754b472}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: shrinking
    uid: 561d6959-e225-4794-886a-c4f888934719
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-561d6959-e225-4794-886a-c4f888934719"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"root","claim":"edge-1-root","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: 1ddcbc13-5b64-4dd6-878d-6c2ec039c290}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-561d6959-e225-4794-886a-c4f888934719}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: shrinking
    uid: 894dc03e-3b61-4185-b310-bd9a7b691272
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-894dc03e-3b61-4185-b310-bd9a7b691272"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"root","claim":"edge-2-root","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: 25e3c00d-82dd-41aa-a0f4-340469689357}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-894dc03e-3b61-4185-b310-bd9a7b691272}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-3-root
    namespace: shrinking
    uid: d5cc6936-5540-45bb-a6d5-1bd91b29ed87
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-3, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-d5cc6936-5540-45bb-a6d5-1bd91b29ed87"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-3","disk":"root","claim":"edge-3-root","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-3-root, uid: 721e0b05-a941-4608-9b52-dd1bbba7fb41}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-d5cc6936-5540-45bb-a6d5-1bd91b29ed87}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-4-root
    namespace: shrinking
    uid: 6f7f0c96-e4c2-4537-98ad-9fa2f7af9682
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-4, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6f7f0c96-e4c2-4537-98ad-9fa2f7af9682"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-4","disk":"root","claim":"edge-4-root","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-4-root, uid: 988cb8a5-78a3-4c33-8ed5-aff213e7da8f}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-6f7f0c96-e4c2-4537-98ad-9fa2f7af9682}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-a5eba
    namespace: shrinking
    uid: 3e6f2ecf-b4c1-477d-9157-c652ea5c819d
    labels: {kubevirt-redfish.io/member: edge-0, persistent-state-for: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-0-a5eba","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: a5eba369-e9a0-471b-995d-f270530cd01f}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-3e6f2ecf-b4c1-477d-9157-c652ea5c819d}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-ecec8
    namespace: shrinking
    uid: fa854c95-47ec-4609-a19f-70f3deeac732
    labels: {kubevirt-redfish.io/member: edge-1, persistent-state-for: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-1","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-1-ecec8","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: ecec86dc-d17d-4824-be35-e64587857922}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-fa854c95-47ec-4609-a19f-70f3deeac732}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-01154
    namespace: shrinking
    uid: f8ad189d-bcf2-427f-962c-73d63f3d5fc9
    labels: {kubevirt-redfish.io/member: edge-2, persistent-state-for: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-2","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-2-01154","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 011543da-0bb3-4ac8-8dc6-1628a8dcbdc0}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-f8ad189d-bcf2-427f-962c-73d63f3d5fc9}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-3-1ffff
    namespace: shrinking
    uid: 5209ad32-1853-4da6-91ad-a369ab27007a
    labels: {kubevirt-redfish.io/member: edge-3, persistent-state-for: edge-3, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-3","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-3-1ffff","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-3, uid: 1ffff341-35dc-48a8-9588-9f3fa9cb98da}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-5209ad32-1853-4da6-91ad-a369ab27007a}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-4-3efc9
    namespace: shrinking
    uid: a8b614d3-8361-41f9-aac4-9cb77d7597c3
    labels: {kubevirt-redfish.io/member: edge-4, persistent-state-for: edge-4, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"edge-4","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-edge-4-3efc9","acceptedBy":"f5dba2c6-b492-44e0-89db-86886d30758a"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-4, uid: 3efc9265-9624-4aeb-9fe6-f4569aa01295}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-a8b614d3-8361-41f9-aac4-9cb77d7597c3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-2pubb3gj2uxxqsq6xm4lqihx
    namespace: vms
    uid: 0cdaee4b-d4f0-4457-8e31-7a723a5c3969
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-2pubb3gj2uxxqsq6xm4lqihx, uid: 66a3ddf7-7322-41eb-8a72-9499b42d63d7}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-0cdaee4b-d4f0-4457-8e31-7a723a5c3969}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-crjugicfnc5727x3idkkxxro
    namespace: vms
    uid: fb990f20-9111-4340-b287-1afb616b5150
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-crjugicfnc5727x3idkkxxro, uid: ee7fb908-7854-4c28-8fa6-83018c994741}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-fb990f20-9111-4340-b287-1afb616b5150}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-ejgjubwy2rvx57fprcmbulih
    namespace: vms
    uid: 30f10e27-2d5f-4778-b7d9-385de551f983
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-ejgjubwy2rvx57fprcmbulih, uid: 817cc786-4a76-41a6-9584-d9188255b815}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-30f10e27-2d5f-4778-b7d9-385de551f983}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-gnwt24zl4ijcjreniapuyak6
    namespace: vms
    uid: 6a04be2d-9abc-4331-a8ad-db613b748753
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-gnwt24zl4ijcjreniapuyak6, uid: 61144206-e207-4f54-814f-4cc0fa38363e}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-6a04be2d-9abc-4331-a8ad-db613b748753}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-mfax5tvneusggzq76kese2qg
    namespace: vms
    uid: 65d80617-40bd-4312-82ee-7a39b7aaa955
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-mfax5tvneusggzq76kese2qg, uid: cbf0c28a-2df8-41b1-afde-45115a477de1}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-65d80617-40bd-4312-82ee-7a39b7aaa955}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-h4mcr7qgz3ttcgudfk2pvowy
    namespace: waiting
    uid: 03727f88-cedf-41a0-a840-5c73d173562f
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-h4mcr7qgz3ttcgudfk2pvowy, uid: cc88cc1f-30a3-451b-9002-efd814d42bd9}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-03727f88-cedf-41a0-a840-5c73d173562f}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-60a30
    namespace: waiting
    uid: f11d3f1c-9eff-41db-b145-8e0a3272332f
    labels: {kubevirt-redfish.io/member: solo-0, persistent-state-for: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"persistent-state-for-this-vm","claim":"persistent-state-for-solo-0-60a30","acceptedBy":"6dc8dc44-178a-4e14-9d48-4c4d213b85a7"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 60a30dce-c59a-4db7-94f1-3bd38f461588}, {apiVersion: v1, kind: Namespace, name: waiting, uid: d684b51c-e135-4122-b9a9-50b02f258f78}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-f11d3f1c-9eff-41db-b145-8e0a3272332f}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: waiting
    uid: 6756b884-3e4c-446e-a23a-22713cc2a538
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6756b884-3e4c-446e-a23a-22713cc2a538"}'
      kubevirt-redfish.io/disk-request: a9f6443704.e290ec77d8
      kubevirt-redfish.io/member-disk: '{"v":1,"member":"solo-0","disk":"root","claim":"solo-0-root","acceptedBy":"6dc8dc44-178a-4e14-9d48-4c4d213b85a7"}'
      volume.kubernetes.io/storage-provisioner: sim.kubevirt-redfish.io
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: c7ca9a16-b38a-481a-a22f-01f60fdc40bf}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-6756b884-3e4c-446e-a23a-22713cc2a538}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: blocked
    uid: 313ced1d-6f30-4860-a2c5-a862545cb3da
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  stringData:
    password: kvr_UJIONKEPB7JH7OUNQYT7M7IR72_ae605cf1
    username: edge-0-iq5sr
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: blocked
    uid: 5b38dd72-8ca8-4999-b8b8-37ce58491eb1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  stringData:
    password: kvr_C2VLL4EAN647MRQ2DRSLEJXS6N_c9c462fe
    username: edge-1-m6e7x
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: blocked
    uid: c06e05b5-adeb-4c8a-af1f-aa14b64f84a9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  stringData:
    password: kvr_IMDD2S3UP23PUANOPKKOXTWNBL_4b048e8f
    username: edge-2-4i5tc
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: blocked
    uid: ddc34283-4e1c-4304-aafd-033b86942790
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURTRENDQWpDZ0F3SUJBZ0lRRVAvbWQ5NzBIeXNkQlRwdXpET2YwREFOQmdrcWhraUc5dzBCQVFzRkFEQVMKTVJBd0RnWURWUVFLRXdkQlkyMWxJRU52TUNBWERUY3dNREV3TVRBd01EQXdNRm9ZRHpJd09EUXdNVEk1TVRZdwpNREF3V2pBU01SQXdEZ1lEVlFRS0V3ZEJZMjFsSUVOdk1JSUJJakFOQmdrcWhraUc5dzBCQVFFRkFBT0NBUThBCk1JSUJDZ0tDQVFFQXhjbDY5Uk9KZHhqTitNSlpuYkZyWXh5UW9vQURDc0o2VkRrdU15TlFJaXgvSGsxNU5rL3UKRnlCWDFNZSsrYUVwR21ZM1JJWTRmVXZFTHFUL3NydkFIc1RYd1ZWU3R0TWNZOHBjQUZtWFNxbzN4NE11VVRHLwpqQ1gzVmZ0ajByM0VNNU04SW1ZMXJ6QS9qcVRUTEpnMDByRCtEbXVEQUJjcVF2b1h3L1JWOHcxeVRSaTVCUG9ICkRGRC9BV1R0L1lnTXZrMWwyWXEveEk4VmJNVUlwakJvR1h4V3NTZXZRNWkyczFtazkveVp6dTBZc3AxdFRsekQKcU9QYTR5c0ZqQml0ZFhpd2Z4anh0djVuWHFPQ1A1cmhlS08wc1dMazBmZXRNcDFPVjVKU0pNQUp3NmMyWk1rbApVMldNcUFFcFJqZEUvdkhmSXVOZyt5R2FSUnFJMDdOWlJRSURBUUFCbzRHWE1JR1VNQTRHQTFVZER3RUIvd1FFCkF3SUNwREFUQmdOVkhTVUVEREFLQmdnckJnRUZCUWNEQVRBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWQKRGdRV0JCUVI1UUl6bWFjbXc3OFpJMUM0TVh3N1Ewd0oxakE5QmdOVkhSRUVOakEwZ2d0bGVHRnRjR3hsTG1OdgpiWUlOS2k1bGVHRnRjR3hsTG1OdmJZY0Vmd0FBQVljUUFBQUFBQUFBQUFBQUFBQUFBQUFBQVRBTkJna3Foa2lHCjl3MEJBUXNGQUFPQ0FRRUFDclJOZ2lpb1VEenhRZnRkMGZ3T2E2aVJSY1BhbXBaUkR0dWFGNjh5TkhvTldiT3UKTFV3YzA1ZU9XeFJxM2lBQkdTazJ4ZytGWE0zRERlVzRIaEFoQ0ZwdHE3amJWWis0Smo2SGVKRzltWVJhdEF4UgpZL2RFcGEwRDBFSGhEeHhWZzZVektPWEIzNTVuMElldEdFL2FXdnlUVjlTaURzNlFzYUM1N1E5cXExL21pdHg1CjJHRkJvYXBvbDlMNUZ4Q2M3N2J6dHpLOENwTHVqa0JpMjVWazZHQUZibDI3b3BMZnB5eGtNK3JYL1Q2TVhDUE8KNi9ZQmFjTlo3ZmYxLzU3RXRnNGk1bU5BNnViQ3B1YzRHaTlvWXFDTk5vaGZ0cjJsa0pyN1JFZERSNk9XMGxzTApyRjdyNGdVbktlQzdtWUlIMXp5cFk3bGFza29waUxGQWZlOTZLZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/blocked\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: d5b54f1c-d0ee-45bf-95c5-1c83d3335d3e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  stringData:
    011543da-0bb3-4ac8-8dc6-1628a8dcbdc0: '{"v":1,"namespace":"shrinking","name":"edge-2","username":"edge-2-malvs","hash":"$2a$10$Vz8nSFnCuv4tRJE.pH9i6uWCklIUXCDEKUZhypsrq5UIW.gMYUv8m","sha256":"f8WWP6kNTj0oQbzzNtGblgWnePAgbvYaxBSlmK4Sh+k=","source":"bS8b1zPK"}'
    03994207-afec-431f-8fdf-fb0bfb9cb0a9: '{"v":1,"namespace":"reduced","name":"edge-2","username":"edge-2-cmduv","hash":"$2a$10$z.5OAdvl5Ac04rRGK3T0ceMM.LY5MT7oLxCawyh9Afe/BTGr1U7ae","sha256":"zRqr5k54z7B+Q5y6AbaynUvvsAz8i6sDAQgyrG+Tx5w=","source":"XP5FAyCH"}'
    10239d3f-0dbe-4fec-9a73-7eaef76c2f6a: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-u7pfg","hash":"$2a$10$lKYEHLk0e7vVTMnNeYQI2.AvOaX4eB8yw9V6lHRrJOehUa0B/.wKq","sha256":"VIGcVlrHciXcKNiavBeBhT/mqgoGPsswunWNqp4pPsk=","source":"KWU8Uw2M"}'
    1ffff341-35dc-48a8-9588-9f3fa9cb98da: '{"v":1,"namespace":"shrinking","name":"edge-3","username":"edge-3-nqhvp","hash":"$2a$10$kb/2/ZUqV4OC6UNlDdDOn.s8Nrr6xp9FRXEATwkHbLxX.WAf82bw6","sha256":"gNSmwoidzLUAjQ7ozV5ETmrYSXfrQKadVuEqmmQIKe8=","source":"j8ivePLu"}'
    2453280a-7e76-4d7e-8d85-c55b856b1d4e: '{"v":1,"namespace":"blocked","name":"edge-2","username":"edge-2-4i5tc","hash":"$2a$10$buP.qwaFZH7yMdK1wDZdbOtzuma9w4eGV44s1SUF.ABrK1VXtrKxi","sha256":"64tJc8D0o1N4E322dcxNppLginSMMt5v4vtUFWNupFc=","source":"ywbax390"}'
    3ea41700-00fb-4a89-90a3-8a2bf379f733: '{"v":1,"namespace":"reduced","name":"edge-0","username":"edge-0-yshkn","hash":"$2a$10$zj9toRQH6DCv1dIOgZQ1c.3TsDrgRpkW6pnBxbVDE2A/HHJDGFGIK","sha256":"NeziBzop78wosoLRpAkoL7R/b1lxzCk5otDwp9a77zE=","source":"2Qqb0IJ9"}'
    3efc9265-9624-4aeb-9fe6-f4569aa01295: '{"v":1,"namespace":"shrinking","name":"edge-4","username":"edge-4-sebw3","hash":"$2a$10$772/kUWFQJxO5/.tdtTx8.GOijsJtcITk0.dqEZ7yioFnxjFE.q8e","sha256":"wpUrO1nytVuri0jksecjicFbhPxfPeFFI7DZC1iqR00=","source":"rYeQAG9/"}'
    52b7db87-d84d-452f-90d3-04124320d535: '{"v":1,"namespace":"blocked","name":"edge-0","username":"edge-0-iq5sr","hash":"$2a$10$LsBx9mnUUeKuoAN6mhFD6uSetxN68uH12sv3QG2MWbMQrOfeLUUf.","sha256":"joRT9fL4XjAk9AJrlVfypCcOA2J3qvhxcxG67aRTQpc=","source":"7HuKF1TM"}'
    60a30dce-c59a-4db7-94f1-3bd38f461588: '{"v":1,"namespace":"waiting","name":"solo-0","username":"solo-0-zneel","hash":"$2a$10$MpzYB9ls3pxMLUDa8ivVf.mnDPs2Pn36r3tLTJy26bPCcGeRmfP/2","sha256":"u40O1NuFK67i4KpvgzywaAIxrlv3rLLQE+5+VkVRhFg=","source":"AEb3CHPH"}'
    642d21aa-6571-467b-99d3-37da67699354: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-nxcy2","hash":"$2a$10$T4LFAB.UEJVVevs405fMVuKbPrBFDN5IRh9rCVn13ZlhcX/vWpHp6","sha256":"QazLGNDvxGaPo6tuQJoVB9LT2axcllUxsOumKNZmwEk=","source":"mgJn2/mj"}'
    7a99db37-5959-4602-bdc0-e8aa5df06417: '{"v":1,"namespace":"blocked","name":"edge-1","username":"edge-1-m6e7x","hash":"$2a$10$HTKS2KCrsNpcw1lB40PHOeTF59YxYeF.FAStCupqwRu.DZMpBCHpy","sha256":"tvnvwoxwkhBB+iPUUkkVXZpGklGYMir6KF3fKLW203w=","source":"8wPXuPdR"}'
    a4f111d0-86c2-4a2d-8a3f-a464e4cb2334: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-7ekgw","hash":"$2a$10$rCKwuZf1KRFIbKLQkeJK/eEhG5WDv44vlj4ssNT4Rqj3QY3PZLTre","sha256":"EVP0hWuLzGfeQuoC3c9arMsD18QpwFbx5bIrOwXs43Y=","source":"GlHbrEF7"}'
    a5eba369-e9a0-471b-995d-f270530cd01f: '{"v":1,"namespace":"shrinking","name":"edge-0","username":"edge-0-qlyxz","hash":"$2a$10$qZWbkhrOQbfEG1fh.n.4vOr4/Pa4V.wHFs.Axf1xF5G52Z92M0sjO","sha256":"wYeSlXV3zAxo/dAChRdtGs3FUw6l8CwdyViBaVbuqBc=","source":"08/NIy7e"}'
    bcc647da-acf6-446d-b9e2-bb2be080c284: '{"v":1,"namespace":"reduced","name":"edge-1","username":"edge-1-dvh44","hash":"$2a$10$jwm3z3drFDHPaAEVZ9q7DuEMH6z3RzuVm0Xsp9XwEQwI.Lo4uvF0i","sha256":"xy9ofki3xP8+eMvl+oqMF688CBvillc5kYfUtqDemdw=","source":"l6/Kcb2g"}'
    ecec86dc-d17d-4824-be35-e64587857922: '{"v":1,"namespace":"shrinking","name":"edge-1","username":"edge-1-fhx3r","hash":"$2a$10$Fec9k.zsdtfuzkVUsnFlHumfndyL9evJSFSm.xhI3pxphKGyQPmvK","sha256":"5lBwclMcyF6633fzlgUhxBm+ChT7GOQ/lxQra3rvGyA=","source":"ASJaQHoH"}'
    f9b5ce76-110d-4cf4-a25f-5ec03337eab4: '{"v":1,"namespace":"outvoted","name":"solo-0","username":"solo-0-azc44","hash":"$2a$10$BNteHdU/qqJxfXeir2d25.DnM1pEIEoDvWfER0gnV6LZ4GgbLMjTu","sha256":"Yh6eLN4PjPZs6GqfyIZcbh9X4PyBOTd2H/pY0bJs3eg=","source":"dsJ02VP+"}'
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-guard
    namespace: bmc
    uid: 83a51732-81d0-4fb3-8874-bf8dd547606b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  stringData:
    previous.crt: ''
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIIDLzCCAhegAwIBAgIIN6d6rYHEuB4wDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTkwOTA4NjIwHhcNMjcwMTA0MTgyNzQyWhcNMjgw\nMTA0MTgyNzQyWjAfMR0wGwYDVQQDDBRsb2NhbGhvc3RAMTc5OTA5MDg2MjCCASIw\nDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAN/NYakohyrs6x4oMIuZdjLiRnhn\nJCnJnoVDVQ5Aoy3bENYFZnY/FSUyHM5opCBizO5GF6pfJc8owloEiw6sKXWfMGA6\nvsznOCOJyUjpqfmO7z0uo9qENvbAJULdCJBIdAc9nkTSTcX0w9kkIxO9mtdHRcxW\n7pTD3iQM0Vqgjy0DJgZmUhhM5Vyex5zuJqUYJsBzABYoObKwhsfcvn/e7oaMhZBC\n0xQeBxQ9oJ/yK34cGSWw23NumMcqPFVEGn188OjCqP+ERMhf/UkjTqDO+/TbeW/T\n40AO1E7apAUIhBUjMUmd1w62ndBVEhSy2xa5FPPtjhioVQAOx60yTCfPP88CAwEA\nAaNsMGowDgYDVR0PAQH/BAQDAgWgMBMGA1UdJQQMMAoGCCsGAQUFBwMBMAwGA1Ud\nEwEB/wQCMAAwHwYDVR0jBBgwFoAUGkfHstmYxoYmRaygDoSfjjE/qWwwFAYDVR0R\nBA0wC4IJbG9jYWxob3N0MA0GCSqGSIb3DQEBCwUAA4IBAQBP5YYk1HYZrZvhzWgj\nZsnZIeOf1g7YlJwQxeyygGQljWiX0v98sVfTzX9j5xR9DoSr4o44G+HY80GIHixu\n3IKOY5dwJoQuMvKECIU5DGR0PJ0PFJfvIm5H89YsW6TWkeXCMjWtBw7gr2FMi5jy\nGBB3dmjTAsVMkr1qnAw486aKNLyaRpWABfy6YdhUViDEmwfgOuKKbOXITVcXNC/5\n9Ri6dDsi+krho/FblUyqFi7A+9itqD00b1xlFeCdfslrs72moNWJG81IMI8eM5Ec\n6Gx7ZuFvQtY8ny3tP4acN7M6uCtPnZI4opUwekGkyz/bxoC9TfUO69xha1OehfhQ\nvI0M\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDCDCCAfCgAwIBAgIICg2TpS2HW/QwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTkwOTA4NjIwHhcNMjcwMTA0MTgyNzQyWhcNMjgw\nMTA0MTgyNzQyWjAiMSAwHgYDVQQDDBdsb2NhbGhvc3QtY2FAMTc5OTA5MDg2MjCC\nASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBANqIz7fyRCcM8/j8gIH03lOq\nREDbNOvokhr9XEW8SrmuLurW/vGR7rsPLTvEPh0HiXa4DaeNZupmE4mgoYThHfkc\n9kdlNfl79cQBbdRlOp0eFodup9BFAVU0quSyQMAWtXvbjj+tGFEFirg4Ep5UGZ+U\nMnlkWURWQvfdLcj2PaUV65v8YhiHuOmCj9gVdGEIm/v9Zg0Lf1iZOrgOnOzG5sYu\n5JhDrJ5u5xMEah8WttKK1hc1x5sQ6cv4WCpdwXdY7XZCc3ayt/ZwAtVAH7ju/Bft\nC8X2dYoOQmE2VKK5QeHZXC9IXck9sHgaHWRirMtYcma+v0OIry1H0pjgvjiJlrMC\nAwEAAaNCMEAwDgYDVR0PAQH/BAQDAgKkMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O\nBBYEFBpHx7LZmMaGJkWsoA6En44xP6lsMA0GCSqGSIb3DQEBCwUAA4IBAQBng6ls\n/WSS+dMLRdspZTm0C9qDwqY14Q1GnoDSRXqp30oFiKjm7kAwUyAXJCuIirP7EAiU\nc3pMWXNHiQ09TjHli0oaX/emX/S1FEl9gaz4kjqIWVaP8LQTCPIY/06iYts8yMmc\nFWox4Y4SQnnQzMPqf7oDC4kSD2PiJ1G1UULcasLZaf0CnJUxOAmX6VROzCaxwoZh\nHihrh8GqRUuqZSeFaMq3Hb7Xyfwo1A5lFKHzFIrp7bekDOL3uoySGbE3zjSTI0Rb\n+NyttG6M10pSB9GKrpBW4SvJPQvfkHFZd9g3Xi7vJA+Ki0+YrI5YHmvZknRZFZOJ\nqBUGbYW9wTJjuqKJ\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN RSA PRIVATE KEY-----\nMIIEogIBAAKCAQEA381hqSiHKuzrHigwi5l2MuJGeGckKcmehUNVDkCjLdsQ1gVm\ndj8VJTIczmikIGLM7kYXql8lzyjCWgSLDqwpdZ8wYDq+zOc4I4nJSOmp+Y7vPS6j\n2oQ29sAlQt0IkEh0Bz2eRNJNxfTD2SQjE72a10dFzFbulMPeJAzRWqCPLQMmBmZS\nGEzlXJ7HnO4mpRgmwHMAFig5srCGx9y+f97uhoyFkELTFB4HFD2gn/IrfhwZJbDb\nc26Yxyo8VUQafXzw6MKo/4REyF/9SSNOoM779Nt5b9PjQA7UTtqkBQiEFSMxSZ3X\nDrad0FUSFLLbFrkU8+2OGKhVAA7HrTJMJ88/zwIDAQABAoIBAB8x8o3wnz6lfXRb\np8CdqHMZRTddMRY+C0GKDB4LdnNa2LLsV8bdriXcIVXIEjCNdQE1dfECiDOi+8wu\nW++0oabKhKS1K4lGJXYWq57lKxMlEEXX7XD1AvBMAiWax6nM35duyFPReJPCNVZc\nCiOjRyUAw0LjTygfUSR3QOs//BUK23rAduE+8hwb0dlF9T+4on3YZbb7iDDzcifx\nsv+fAgs0EhF51ch/Rlngpr+HaGjbo/5x8T3qwBortweV+3RCZOLR3SKEgNK23rW6\n83Ptlr1yNR+uWrgMgaTz0p42KWbfOeBFqn9JwKcYG0mILDxD5T7tIicyc3W227PT\nHqqcfkkCgYEA/OC4FuK/kuXEAjXS5M4VKKCX0QfvN0QCN8rja2gXWlR3/JBw1jgL\nldeN5DN3RhndMSAnxXDNr8GuxNkigMyvc9qO3I4SwMcfqKL8YfzkoJoQQ9WAnZxc\nYGXnnv5vSiQTvWf2WO2F2bV6J54EnoUPEXjJXvnuiU6rQgUW/hmApGsCgYEA4pDD\nHprO1RxsPszsYuOnYEBW1qEBhFalelvIkHTnSJSqbakWo7SrJlo5SemME5iJieLm\nRlsSoaVy6e1DntcdqUysztCC4YsN50hAuruYOkHalCGViauteRwNWKYPzpvD9nzd\nTi6F4Hg1yYuhNkBVpZPKup1Zg7jyQ91xBE3VSy0CgYAQvwDx4wo0vCqCyvWwWUVl\nb10eZpwc2NAcyb7NuhLx1G4tt5MBXKzHu4KV/iKD7eqL+kkn9hRo8zaTqp1yUhu8\nXFjhmjb7tTQPgtub0ZeCWzGAjH778QLdD2KLUOYlzsXP4TabJP+cLzxrqzc7GCyr\nR4huVbbKOP92W8fuA9pVCQKBgC2r1tllhYoqJ5vlPUWV9JiPf7HWVPLzcHog5GZS\nWokkBtMCQeEQO2wIxgGjRaxxlFAqYBcQpsnVCzwiqv3rCTymizNJjwieOlhEFWBP\nDpm3yrMPrhBJfjeqsvoKx6bzeWZHt2jaMfyU3urY7c982ob9KuHBdFj8QEHz8qNW\neUelAoGAALcs/yIKcDnBv1ZSyYUX0LU0U0wl465QO8/W3wZlHesjMRfuvY4NwslU\nEmwDlyN/rFRWZsxwgMqbObv8fqc9TUYbpZ5uMd37WZkeCZ0mY+7dncY6CKhDewLX\nk5w6JMOqRsn3BW36hx9JamR9w5DwGSkMh1DpfDdRuSumt59vo8Y=\n-----END RSA PRIVATE KEY-----\n"
  type: kubernetes.io/tls
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: 07dbf384-e3fb-448d-aaf8-94eae2386846
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  stringData:
    faad91206621c827: '{"v":1,"user":"admin","owner":"admin","token":"tcmpNZCBFtRU7zkeJCgxrJeXYyPNuGyhEA59yKEyO4Y=","proof":"HMo4h6VJqhEOiAkrFoNmPnSZDGW8ZD/5roiLPxZTrco=","created":1799090877,"used":1799090877,"from":"127.0.0.1"}'
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: 64e46142-455c-481c-880b-ff009fc773d6
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  stringData:
    82bfb2cdd813564c: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"retry":"RetryForever","filter":{"messages":["ResourceEvent.ResourcePoweredOn"],"origins":["/redfish/v1/Systems/vms.pending"]},"created":"2027-01-04T19:27:57.427653692Z"}'
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 9ec2d395-c9f7-4c90-ad35-5c489ca5b557
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  stringData:
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIICSzCCAfGgAwIBAgIUQeWZkbt5pgyV0lgqyjBjX9h/FS4wCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNzAxMDQxODI3NDNaFw0zNzAxMDExOTI3NDNaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARiFUvcIyRNMkKcC47jphKGlSba1OpZ\nYndOpomzvyAg7OzeQWPQHkT5X9tnnfbf0XGlJnhatxhlnsbtuX5gcqFCo4HcMIHZ\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBQTxqaNl5W6E8Ko7JzeC6H2EBkH8DCBhAYDVR0RBH0we4IJ\nbG9jYWxob3N0ghRrdWJldmlydC1yZWRmaXNoLmJtY4IYa3ViZXZpcnQtcmVkZmlz\naC5ibWMuc3ZjgiZrdWJldmlydC1yZWRmaXNoLmJtYy5zdmMuY2x1c3Rlci5sb2Nh\nbIcEfwAAAYcQAAAAAAAAAAAAAAAAAAAAATAKBggqhkjOPQQDAgNIADBFAiBIKbnv\nDmIijvbfYLfUHLcWLHKn4pP/RU3QRq0n5zLr6AIhALSbebcfzUxIF6JVKg7RduLk\nooCig35nFG6E2LZEyquc\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg1c26ZzCrGWXCvwgo\nZfuT1MZfV/MGiq2tf3BcwfEMox2hRANCAARiFUvcIyRNMkKcC47jphKGlSba1OpZ\nYndOpomzvyAg7OzeQWPQHkT5X9tnnfbf0XGlJnhatxhlnsbtuX5gcqFC\n-----END PRIVATE KEY-----\n"
  type: kubernetes.io/tls
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: 47b5ab32-03c6-400d-9982-f471d79fa9d5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  stringData:
    password: kvr_NTZK6YRKCSOCULVOWGGQQTFVJF_b8f0ff18
    username: prod-0-7ekgw
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: 188d6b13-a3ca-4e68-a061-3228f25d5fb5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  stringData:
    password: kvr_ZO7OMUOOMFV7Q7DGPBX2EAHBOO_531bfa29
    username: prod-1-u7pfg
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: 856ff6e2-7c38-4d5b-a633-7d05f6425d59
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  stringData:
    password: kvr_H42PBP6HHVCEA2ZZPQQ67IBSAF_b2516b3f
    username: prod-2-nxcy2
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: outvoted
    uid: bb5fd40f-5ba7-4568-8b64-c4936a9a8cde
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 4bad1241-3b60-4749-9b90-8bbe443d34a7}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: ef36de91-e9b3-4355-b878-f4804d4815ba}]
  stringData:
    password: kvr_QNAQCXR7SY7L3ULDYIAQDGIAVA_feb2d563
    username: solo-0-azc44
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: outvoted
    uid: 0c2e58b3-f089-4d1c-96bd-ebaf670e85f7
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURTRENDQWpDZ0F3SUJBZ0lRRVAvbWQ5NzBIeXNkQlRwdXpET2YwREFOQmdrcWhraUc5dzBCQVFzRkFEQVMKTVJBd0RnWURWUVFLRXdkQlkyMWxJRU52TUNBWERUY3dNREV3TVRBd01EQXdNRm9ZRHpJd09EUXdNVEk1TVRZdwpNREF3V2pBU01SQXdEZ1lEVlFRS0V3ZEJZMjFsSUVOdk1JSUJJakFOQmdrcWhraUc5dzBCQVFFRkFBT0NBUThBCk1JSUJDZ0tDQVFFQXhjbDY5Uk9KZHhqTitNSlpuYkZyWXh5UW9vQURDc0o2VkRrdU15TlFJaXgvSGsxNU5rL3UKRnlCWDFNZSsrYUVwR21ZM1JJWTRmVXZFTHFUL3NydkFIc1RYd1ZWU3R0TWNZOHBjQUZtWFNxbzN4NE11VVRHLwpqQ1gzVmZ0ajByM0VNNU04SW1ZMXJ6QS9qcVRUTEpnMDByRCtEbXVEQUJjcVF2b1h3L1JWOHcxeVRSaTVCUG9ICkRGRC9BV1R0L1lnTXZrMWwyWXEveEk4VmJNVUlwakJvR1h4V3NTZXZRNWkyczFtazkveVp6dTBZc3AxdFRsekQKcU9QYTR5c0ZqQml0ZFhpd2Z4anh0djVuWHFPQ1A1cmhlS08wc1dMazBmZXRNcDFPVjVKU0pNQUp3NmMyWk1rbApVMldNcUFFcFJqZEUvdkhmSXVOZyt5R2FSUnFJMDdOWlJRSURBUUFCbzRHWE1JR1VNQTRHQTFVZER3RUIvd1FFCkF3SUNwREFUQmdOVkhTVUVEREFLQmdnckJnRUZCUWNEQVRBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWQKRGdRV0JCUVI1UUl6bWFjbXc3OFpJMUM0TVh3N1Ewd0oxakE5QmdOVkhSRUVOakEwZ2d0bGVHRnRjR3hsTG1OdgpiWUlOS2k1bGVHRnRjR3hsTG1OdmJZY0Vmd0FBQVljUUFBQUFBQUFBQUFBQUFBQUFBQUFBQVRBTkJna3Foa2lHCjl3MEJBUXNGQUFPQ0FRRUFDclJOZ2lpb1VEenhRZnRkMGZ3T2E2aVJSY1BhbXBaUkR0dWFGNjh5TkhvTldiT3UKTFV3YzA1ZU9XeFJxM2lBQkdTazJ4ZytGWE0zRERlVzRIaEFoQ0ZwdHE3amJWWis0Smo2SGVKRzltWVJhdEF4UgpZL2RFcGEwRDBFSGhEeHhWZzZVektPWEIzNTVuMElldEdFL2FXdnlUVjlTaURzNlFzYUM1N1E5cXExL21pdHg1CjJHRkJvYXBvbDlMNUZ4Q2M3N2J6dHpLOENwTHVqa0JpMjVWazZHQUZibDI3b3BMZnB5eGtNK3JYL1Q2TVhDUE8KNi9ZQmFjTlo3ZmYxLzU3RXRnNGk1bU5BNnViQ3B1YzRHaTlvWXFDTk5vaGZ0cjJsa0pyN1JFZERSNk9XMGxzTApyRjdyNGdVbktlQzdtWUlIMXp5cFk3bGFza29waUxGQWZlOTZLZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/outvoted\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: reduced
    uid: 9937d382-7eca-45e9-a134-4265577181e8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  stringData:
    password: kvr_HFC5OFMR6SZTXDONVZQXMNLAAY_93f2acf0
    username: edge-0-yshkn
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: reduced
    uid: 4ec45d68-82d3-4df3-a40e-834a988f246f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  stringData:
    password: kvr_4CJKMB6EZNLEYM7GIVGXFAB3LQ_e829f6d2
    username: edge-1-dvh44
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: reduced
    uid: 82e5a372-4eba-4059-93a8-6927e33d9a25
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  stringData:
    password: kvr_DWIFOXQSYC5RQJEQK3SSM3U33R_95163e4f
    username: edge-2-cmduv
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: reduced
    uid: 5d033e28-1b85-4a33-b7d5-fab608d8956e
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURTRENDQWpDZ0F3SUJBZ0lRRVAvbWQ5NzBIeXNkQlRwdXpET2YwREFOQmdrcWhraUc5dzBCQVFzRkFEQVMKTVJBd0RnWURWUVFLRXdkQlkyMWxJRU52TUNBWERUY3dNREV3TVRBd01EQXdNRm9ZRHpJd09EUXdNVEk1TVRZdwpNREF3V2pBU01SQXdEZ1lEVlFRS0V3ZEJZMjFsSUVOdk1JSUJJakFOQmdrcWhraUc5dzBCQVFFRkFBT0NBUThBCk1JSUJDZ0tDQVFFQXhjbDY5Uk9KZHhqTitNSlpuYkZyWXh5UW9vQURDc0o2VkRrdU15TlFJaXgvSGsxNU5rL3UKRnlCWDFNZSsrYUVwR21ZM1JJWTRmVXZFTHFUL3NydkFIc1RYd1ZWU3R0TWNZOHBjQUZtWFNxbzN4NE11VVRHLwpqQ1gzVmZ0ajByM0VNNU04SW1ZMXJ6QS9qcVRUTEpnMDByRCtEbXVEQUJjcVF2b1h3L1JWOHcxeVRSaTVCUG9ICkRGRC9BV1R0L1lnTXZrMWwyWXEveEk4VmJNVUlwakJvR1h4V3NTZXZRNWkyczFtazkveVp6dTBZc3AxdFRsekQKcU9QYTR5c0ZqQml0ZFhpd2Z4anh0djVuWHFPQ1A1cmhlS08wc1dMazBmZXRNcDFPVjVKU0pNQUp3NmMyWk1rbApVMldNcUFFcFJqZEUvdkhmSXVOZyt5R2FSUnFJMDdOWlJRSURBUUFCbzRHWE1JR1VNQTRHQTFVZER3RUIvd1FFCkF3SUNwREFUQmdOVkhTVUVEREFLQmdnckJnRUZCUWNEQVRBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWQKRGdRV0JCUVI1UUl6bWFjbXc3OFpJMUM0TVh3N1Ewd0oxakE5QmdOVkhSRUVOakEwZ2d0bGVHRnRjR3hsTG1OdgpiWUlOS2k1bGVHRnRjR3hsTG1OdmJZY0Vmd0FBQVljUUFBQUFBQUFBQUFBQUFBQUFBQUFBQVRBTkJna3Foa2lHCjl3MEJBUXNGQUFPQ0FRRUFDclJOZ2lpb1VEenhRZnRkMGZ3T2E2aVJSY1BhbXBaUkR0dWFGNjh5TkhvTldiT3UKTFV3YzA1ZU9XeFJxM2lBQkdTazJ4ZytGWE0zRERlVzRIaEFoQ0ZwdHE3amJWWis0Smo2SGVKRzltWVJhdEF4UgpZL2RFcGEwRDBFSGhEeHhWZzZVektPWEIzNTVuMElldEdFL2FXdnlUVjlTaURzNlFzYUM1N1E5cXExL21pdHg1CjJHRkJvYXBvbDlMNUZ4Q2M3N2J6dHpLOENwTHVqa0JpMjVWazZHQUZibDI3b3BMZnB5eGtNK3JYL1Q2TVhDUE8KNi9ZQmFjTlo3ZmYxLzU3RXRnNGk1bU5BNnViQ3B1YzRHaTlvWXFDTk5vaGZ0cjJsa0pyN1JFZERSNk9XMGxzTApyRjdyNGdVbktlQzdtWUlIMXp5cFk3bGFza29waUxGQWZlOTZLZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/reduced\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: shrinking
    uid: 126e7b7a-acc9-4bb3-b47e-59b7dc5ac4a3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  stringData:
    password: kvr_FRGGMJAAYX5SWSMNDXMQ4X3GN4_aab257cc
    username: edge-0-qlyxz
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: shrinking
    uid: cfbd8a37-434a-4e11-b348-e3b44d61eca6
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  stringData:
    password: kvr_CVPORF7PI3L3T56SOQLTZOW6LO_6b30800f
    username: edge-1-fhx3r
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: shrinking
    uid: bca4b7df-e7a3-4354-92b5-99203913bf2d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  stringData:
    password: kvr_UBW3UYEYYOCSPIWAZTXLKNVTOB_c8ccbc34
    username: edge-2-malvs
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-3-bmc
    namespace: shrinking
    uid: 9de2af4e-f7ee-49ff-8d55-945a63971bd7
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  stringData:
    password: kvr_ELFAPPOEQ66W5SQNKAQPUMJ754_7199ea08
    username: edge-3-nqhvp
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-4-bmc
    namespace: shrinking
    uid: aca99eda-af52-4c57-84cd-9c6160041436
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  stringData:
    password: kvr_DZAJK2XPQZBIPW6OXGN5EB5IC2_ce7ad73d
    username: edge-4-sebw3
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: v1
  kind: Secret
  metadata:
    name: target
    namespace: shrinking
    uid: c9959801-239a-4bc4-a9dc-5c461deb8664
  stringData:
    kubeconfig: "apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURTRENDQWpDZ0F3SUJBZ0lRRVAvbWQ5NzBIeXNkQlRwdXpET2YwREFOQmdrcWhraUc5dzBCQVFzRkFEQVMKTVJBd0RnWURWUVFLRXdkQlkyMWxJRU52TUNBWERUY3dNREV3TVRBd01EQXdNRm9ZRHpJd09EUXdNVEk1TVRZdwpNREF3V2pBU01SQXdEZ1lEVlFRS0V3ZEJZMjFsSUVOdk1JSUJJakFOQmdrcWhraUc5dzBCQVFFRkFBT0NBUThBCk1JSUJDZ0tDQVFFQXhjbDY5Uk9KZHhqTitNSlpuYkZyWXh5UW9vQURDc0o2VkRrdU15TlFJaXgvSGsxNU5rL3UKRnlCWDFNZSsrYUVwR21ZM1JJWTRmVXZFTHFUL3NydkFIc1RYd1ZWU3R0TWNZOHBjQUZtWFNxbzN4NE11VVRHLwpqQ1gzVmZ0ajByM0VNNU04SW1ZMXJ6QS9qcVRUTEpnMDByRCtEbXVEQUJjcVF2b1h3L1JWOHcxeVRSaTVCUG9ICkRGRC9BV1R0L1lnTXZrMWwyWXEveEk4VmJNVUlwakJvR1h4V3NTZXZRNWkyczFtazkveVp6dTBZc3AxdFRsekQKcU9QYTR5c0ZqQml0ZFhpd2Z4anh0djVuWHFPQ1A1cmhlS08wc1dMazBmZXRNcDFPVjVKU0pNQUp3NmMyWk1rbApVMldNcUFFcFJqZEUvdkhmSXVOZyt5R2FSUnFJMDdOWlJRSURBUUFCbzRHWE1JR1VNQTRHQTFVZER3RUIvd1FFCkF3SUNwREFUQmdOVkhTVUVEREFLQmdnckJnRUZCUWNEQVRBUEJnTlZIUk1CQWY4RUJUQURBUUgvTUIwR0ExVWQKRGdRV0JCUVI1UUl6bWFjbXc3OFpJMUM0TVh3N1Ewd0oxakE5QmdOVkhSRUVOakEwZ2d0bGVHRnRjR3hsTG1OdgpiWUlOS2k1bGVHRnRjR3hsTG1OdmJZY0Vmd0FBQVljUUFBQUFBQUFBQUFBQUFBQUFBQUFBQVRBTkJna3Foa2lHCjl3MEJBUXNGQUFPQ0FRRUFDclJOZ2lpb1VEenhRZnRkMGZ3T2E2aVJSY1BhbXBaUkR0dWFGNjh5TkhvTldiT3UKTFV3YzA1ZU9XeFJxM2lBQkdTazJ4ZytGWE0zRERlVzRIaEFoQ0ZwdHE3amJWWis0Smo2SGVKRzltWVJhdEF4UgpZL2RFcGEwRDBFSGhEeHhWZzZVektPWEIzNTVuMElldEdFL2FXdnlUVjlTaURzNlFzYUM1N1E5cXExL21pdHg1CjJHRkJvYXBvbDlMNUZ4Q2M3N2J6dHpLOENwTHVqa0JpMjVWazZHQUZibDI3b3BMZnB5eGtNK3JYL1Q2TVhDUE8KNi9ZQmFjTlo3ZmYxLzU3RXRnNGk1bU5BNnViQ3B1YzRHaTlvWXFDTk5vaGZ0cjJsa0pyN1JFZERSNk9XMGxzTApyRjdyNGdVbktlQzdtWUlIMXp5cFk3bGFza29waUxGQWZlOTZLZz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K\n    server: https://127.0.0.1:18001/shrinking\n  name: test\ncontexts:\n- context:\n    cluster: test\n    user: test\n  name: test\ncurrent-context: test\nkind: Config\nusers:\n- name: test\n  user:\n    token: target-token\n"
  type: Opaque
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: waiting
    uid: 937335d1-7971-477e-817f-c0ce0fd50279
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 6dc8dc44-178a-4e14-9d48-4c4d213b85a7}, {apiVersion: v1, kind: Namespace, name: waiting, uid: d684b51c-e135-4122-b9a9-50b02f258f78}]
  stringData:
    password: kvr_LZJKCBGUSQBRDUMRY7A3PEBGDL_fc7edc0c
    username: solo-0-zneel
  immutable: true
  type: kubernetes.io/basic-auth
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-maintenance
    namespace: bmc
    uid: 0f50efea-398e-4ee8-bc19-c1e6eeaf6308
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  spec: {acquireTime: '2027-01-04T19:27:42.546382Z', holderIdentity: firmware-update}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: blocked
    uid: 6ce4441b-84e7-4cf3-b626-4fe5aa267d62
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: fecdf653-2eff-4178-babd-6b4c76bc1fff}, {apiVersion: v1, kind: Namespace, name: blocked, uid: dc613543-93dc-4c45-aaec-7c8a9db33174}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: 2b28a21f-2ef7-4fff-9f8e-44f85c98ab09
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: prod, uid: f23f430a-2f9e-4a08-b345-e02ba6216b94}, {apiVersion: v1, kind: Namespace, name: cp, uid: 988b3c88-81bf-4beb-b570-08cb360ed299}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: outvoted
    uid: 01b817a2-64c0-440b-b90c-4b522f5b5184
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 4bad1241-3b60-4749-9b90-8bbe443d34a7}, {apiVersion: v1, kind: Namespace, name: outvoted, uid: ef36de91-e9b3-4355-b878-f4804d4815ba}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: reduced
    uid: 8f9379a7-8afa-4632-8ea4-f39890abb3b9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5}, {apiVersion: v1, kind: Namespace, name: reduced, uid: 6f54255e-74f8-448c-8d3e-25f29d2d7642}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: shrinking
    uid: 78832d9c-5864-42c4-b499-943d767e5b15
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: f5dba2c6-b492-44e0-89db-86886d30758a}, {apiVersion: v1, kind: Namespace, name: shrinking, uid: 8fb9d76d-bb8e-401e-8919-37946916b271}]
  spec: {minAvailable: 4, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: waiting
    uid: 61cd5d1b-303d-40e9-84a5-9bfcc134d164
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: 6dc8dc44-178a-4e14-9d48-4c4d213b85a7}, {apiVersion: v1, kind: Namespace, name: waiting, uid: d684b51c-e135-4122-b9a9-50b02f258f78}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: shrinking
    uid: f5dba2c6-b492-44e0-89db-86886d30758a
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: shrinking
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2,edge-3,edge-4'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 5, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:49Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: edge-3 is not running, observedGeneration: 1, reason: NotRunning, status: 'False', type: Placed}, {lastTransitionTime: '2027-01-04T19:27:50Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-04T19:27:48Z', message: 3 of 5 members are healthy, observedGeneration: 1, reason: QuorumHeld, status: 'True', type: Available}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: member edge-3 of edge is off; member edge-4 of edge is off; evictions of healthy members are blocked, observedGeneration: 1, reason: MemberOff, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: member edge-3 of edge is off; power it on, observedGeneration: 1, reason: MemberUnavailable, status: 'False', type: Drainable}, {lastTransitionTime: '2027-01-04T19:27:49Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: '', observedGeneration: 1, reason: EtcdVerified, status: 'True', type: EtcdVerified}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: "hosts (Failed): Only 0 of 5 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 3, members: [{addresses: [10.244.167.77], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/shrinking.edge-0', bmcSecretName: edge-0-bmc, data: Used, disks: [{claimName: edge-0-root, instance: 0a451ec4-a585-4bdc-88ff-ecc0cdee86e3, name: root, uid: 3d6a7b29-2a6f-47d4-8335-039bb754b472}], guestAgent: true, host: host-2, installed: true, instance: 0a451ec4-a585-4bdc-88ff-ecc0cdee86e3, macAddress: '02:82:48:25:48:8f', name: edge-0, phase: Healthy, readySince: '2027-01-04T19:27:43Z', revision: rbeb635f8f8d3, rootVolume: 3d6a7b29-2a6f-47d4-8335-039bb754b472, vm: a5eba369-e9a0-471b-995d-f270530cd01f}, {addresses: [10.244.84.8], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/shrinking.edge-1', bmcSecretName: edge-1-bmc, data: Used, disks: [{claimName: edge-1-root, instance: 9c6c05dd-e132-4126-8372-7f1eb0c8a6b1, name: root, uid: 561d6959-e225-4794-886a-c4f888934719}], guestAgent: true, host: host-0, installed: true, instance: 9c6c05dd-e132-4126-8372-7f1eb0c8a6b1, macAddress: '02:47:10:6d:6e:ac', name: edge-1, phase: Healthy, readySince: '2027-01-04T19:27:44Z', revision: rb87f72b57473, rootVolume: 561d6959-e225-4794-886a-c4f888934719, vm: ecec86dc-d17d-4824-be35-e64587857922}, {addresses: [10.244.55.114], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/shrinking.edge-2', bmcSecretName: edge-2-bmc, data: Used, disks: [{claimName: edge-2-root, instance: 837a13b4-da19-4ece-806d-50b58a264ff4, name: root, uid: 894dc03e-3b61-4185-b310-bd9a7b691272}], guestAgent: true, host: host-1, installed: true, instance: 837a13b4-da19-4ece-806d-50b58a264ff4, macAddress: '02:7e:5c:f6:d3:1c', name: edge-2, phase: Healthy, readySince: '2027-01-04T19:27:46Z', revision: ra97eeeca73e5, rootVolume: 894dc03e-3b61-4185-b310-bd9a7b691272, vm: 011543da-0bb3-4ac8-8dc6-1628a8dcbdc0}, {bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/shrinking.edge-3', bmcSecretName: edge-3-bmc, cause: PoweredOff, data: Used, disks: [{claimName: edge-3-root, name: root, uid: d5cc6936-5540-45bb-a6d5-1bd91b29ed87}], installed: true, lastDisruption: '2027-01-04T19:27:56Z', macAddress: '02:83:07:6a:d3:31', name: edge-3, phase: 'Off', revision: r223b8125ed9a, rootVolume: d5cc6936-5540-45bb-a6d5-1bd91b29ed87, vm: 1ffff341-35dc-48a8-9588-9f3fa9cb98da}, {bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/shrinking.edge-4', bmcSecretName: edge-4-bmc, cause: PoweredOff, data: Used, disks: [{claimName: edge-4-root, name: root, uid: 6f7f0c96-e4c2-4537-98ad-9fa2f7af9682}], installed: true, lastDisruption: '2027-01-04T19:27:56Z', macAddress: '02:50:92:80:9f:8a', name: edge-4, phase: 'Off', revision: r8843260e8454, rootVolume: 6f7f0c96-e4c2-4537-98ad-9fa2f7af9682, vm: 3efc9265-9624-4aeb-9fe6-f4569aa01295}], message: member edge-3 of edge is off; power it on, observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: reduced
    uid: 64d6236d-b1c8-436a-a2fa-495d9bea98e5
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: reduced
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:46Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: edge-1 is not running, observedGeneration: 1, reason: NotRunning, status: 'False', type: Placed}, {lastTransitionTime: '2027-01-04T19:27:47Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-04T19:27:57Z', message: '1 of 3 members are healthy, but the target cluster has answered the last check', observedGeneration: 1, reason: Unknown, status: Unknown, type: Available}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: member edge-1 of edge is off; member edge-2 of edge is off; evictions of healthy members are blocked, observedGeneration: 1, reason: MemberOff, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: member edge-1 of edge is off; power it on, observedGeneration: 1, reason: MemberUnavailable, status: 'False', type: Drainable}, {lastTransitionTime: '2027-01-04T19:27:46Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-04T19:27:44Z', message: '', observedGeneration: 1, reason: EtcdVerified, status: 'True', type: EtcdVerified}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 1, members: [{addresses: [10.244.211.214], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/reduced.edge-0', bmcSecretName: edge-0-bmc, data: Used, disks: [{claimName: edge-0-root, instance: 3d6cc4fa-13cf-41da-941f-9c6dd21cd191, name: root, uid: 3b021ea5-1041-4ec9-8872-4e875e3bbd64}], guestAgent: true, host: host-2, installed: true, instance: 3d6cc4fa-13cf-41da-941f-9c6dd21cd191, macAddress: '02:3f:9a:94:a3:ad', name: edge-0, phase: Healthy, readySince: '2027-01-04T19:27:43Z', revision: r308f31c84eba, rootVolume: 3b021ea5-1041-4ec9-8872-4e875e3bbd64, vm: 3ea41700-00fb-4a89-90a3-8a2bf379f733}, {bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/reduced.edge-1', bmcSecretName: edge-1-bmc, cause: PoweredOff, data: Used, disks: [{claimName: edge-1-root, name: root, uid: 2f19c4d8-88e1-4ce8-b19e-09cf84bcc3ff}], installed: true, lastDisruption: '2027-01-04T19:27:56Z', macAddress: '02:36:04:f2:e2:f6', name: edge-1, phase: 'Off', revision: r8fcaee8dc135, rootVolume: 2f19c4d8-88e1-4ce8-b19e-09cf84bcc3ff, vm: bcc647da-acf6-446d-b9e2-bb2be080c284}, {bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/reduced.edge-2', bmcSecretName: edge-2-bmc, cause: PoweredOff, data: Used, disks: [{claimName: edge-2-root, name: root, uid: 6617c1c5-7c7c-43ac-95de-88b201d00fa7}], installed: true, lastDisruption: '2027-01-04T19:27:56Z', macAddress: '02:ae:40:ac:64:d5', name: edge-2, phase: 'Off', revision: rc9d87e2b351c, rootVolume: 6617c1c5-7c7c-43ac-95de-88b201d00fa7, vm: 03994207-afec-431f-8fdf-fb0bfb9cb0a9}], message: member edge-1 of edge is off; power it on, observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: waiting
    uid: 6dc8dc44-178a-4e14-9d48-4c4d213b85a7
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: waiting
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:43Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: solo-0 is not running, observedGeneration: 1, reason: NotRunning, status: 'False', type: Placed}, {lastTransitionTime: '2027-01-04T19:27:46Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: 0 of 1 members are healthy, observedGeneration: 1, reason: QuorumLost, status: 'False', type: Available}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: member solo-0 of solo is pending; evictions of healthy members are blocked, observedGeneration: 1, reason: MemberPending, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-04T19:27:56Z', message: '', observedGeneration: 1, reason: NoMemberBlocked, status: 'True', type: Drainable}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 1, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 0, members: [{bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/waiting.solo-0', bmcSecretName: solo-0-bmc, cause: Pending, data: Used, disks: [{claimName: solo-0-root, name: root, uid: 6756b884-3e4c-446e-a23a-22713cc2a538}], installed: true, lastDisruption: '2027-01-04T19:27:56Z', macAddress: '02:4b:1c:99:3c:a9', name: solo-0, phase: Pending, revision: rbb1751cdd82e, rootVolume: 6756b884-3e4c-446e-a23a-22713cc2a538, transitSince: '2027-01-04T19:27:56Z', vm: 60a30dce-c59a-4db7-94f1-3bd38f461588}], message: member solo-0 of solo is pending; evictions of healthy members are blocked, observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: f23f430a-2f9e-4a08-b345-e02ba6216b94
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: cp
      kubevirt-redfish.io/used-members: 'prod-0,prod-1,prod-2'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Refuse}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:47Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: more than one member is on host-1, observedGeneration: 1, reason: SharedHost, status: 'False', type: Placed}, {lastTransitionTime: '2027-01-04T19:27:48Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-04T19:27:47Z', message: 3 of 3 members are healthy, observedGeneration: 1, reason: Healthy, status: 'True', type: Available}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: '', observedGeneration: 1, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2027-01-04T19:27:48Z', message: '', observedGeneration: 1, reason: NoMemberBlocked, status: 'True', type: Drainable}, {lastTransitionTime: '2027-01-04T19:27:47Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-04T19:27:47Z', message: 'ControlPlane prod: shared-host: prod-1 and prod-2 run on host-1, so one node failure takes down several members.', observedGeneration: 1, reason: Findings, status: 'False', type: Compliant}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 1, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 1, healthyMembers: 3, members: [{addresses: [10.244.249.106], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-0', bmcSecretName: prod-0-bmc, data: Used, disks: [{claimName: prod-0-root, instance: f94276a3-1282-4911-bec7-7ceb4815dd66, name: root, uid: d2f49ed5-6bdc-422f-8387-13563474f7d4}], guestAgent: true, host: host-0, installed: true, instance: f94276a3-1282-4911-bec7-7ceb4815dd66, macAddress: '02:08:b2:08:ad:31', name: prod-0, phase: Healthy, readySince: '2027-01-04T19:27:44Z', revision: r44f1eadbab5e, rootVolume: d2f49ed5-6bdc-422f-8387-13563474f7d4, vm: a4f111d0-86c2-4a2d-8a3f-a464e4cb2334}, {addresses: [10.244.18.97], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-1', bmcSecretName: prod-1-bmc, data: Used, disks: [{claimName: prod-1-root, instance: a5d62274-645d-45df-813c-51da36730904, name: root, uid: f334b357-abf9-45dd-b339-710a4ed9a5b4}], guestAgent: true, host: host-1, installed: true, instance: a5d62274-645d-45df-813c-51da36730904, macAddress: '02:e7:8b:91:bd:ff', name: prod-1, phase: Healthy, readySince: '2027-01-04T19:27:46Z', revision: rb5ae5b5315f2, rootVolume: f334b357-abf9-45dd-b339-710a4ed9a5b4, vm: 10239d3f-0dbe-4fec-9a73-7eaef76c2f6a}, {addresses: [10.244.221.222], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-2', bmcSecretName: prod-2-bmc, data: Used, disks: [{claimName: prod-2-root, instance: acf2489b-306a-4eb8-8852-560b0af11900, name: root, uid: 4d78dde8-38ee-426c-9f38-c45a7a1eb1e3}], guestAgent: true, host: host-1, installed: true, instance: acf2489b-306a-4eb8-8852-560b0af11900, macAddress: '02:c6:4d:b9:ec:6d', name: prod-2, phase: Healthy, readySince: '2027-01-04T19:27:47Z', revision: r932d75847784, rootVolume: 4d78dde8-38ee-426c-9f38-c45a7a1eb1e3, vm: 642d21aa-6571-467b-99d3-37da67699354}], message: a preflight check has failed; see the PreflightPassed condition, observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: outvoted
    uid: 4bad1241-3b60-4749-9b90-8bbe443d34a7
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: outvoted
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:43Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: host-2, observedGeneration: 1, reason: Placed, status: 'True', type: Placed}, {lastTransitionTime: '2027-01-04T19:27:45Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: 0 of 1 members are healthy, observedGeneration: 1, reason: QuorumHeld, status: 'True', type: Available}, {lastTransitionTime: '2027-01-04T19:27:57Z', message: 'member solo-0 of solo is in an unknown state: its node in the target cluster is not ready; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE; evictions of healthy members are blocked', observedGeneration: 1, reason: MemberUnknown, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: solo has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance, observedGeneration: 1, reason: DowntimeNotAllowed, status: 'False', type: Drainable}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: '', observedGeneration: 1, reason: EtcdVerified, status: 'True', type: EtcdVerified}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 0, members: [{addresses: [10.244.13.14], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/outvoted.solo-0', bmcSecretName: solo-0-bmc, cause: TargetNodeNotReady, data: Used, disks: [{claimName: solo-0-root, instance: 893a65a3-47d2-48a3-8575-185091cee247, name: root, uid: 0be4be29-857a-4965-b137-2f80b9496458}], guestAgent: true, host: host-2, installed: true, instance: 893a65a3-47d2-48a3-8575-185091cee247, lastDisruption: '2027-01-04T19:27:57Z', macAddress: '02:cb:38:74:fc:a8', message: 'its node in the target cluster is not ready; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE', name: solo-0, phase: Unknown, revision: ra5db12a9949f, rootVolume: 0be4be29-857a-4965-b137-2f80b9496458, vm: f9b5ce76-110d-4cf4-a25f-5ec03337eab4}], message: 'member solo-0 of solo is in an unknown state: its node in the target cluster is not ready; the cluster still answers, so check its nodes, and its etcd for slow disks or an alarm such as NOSPACE; evictions of healthy members are blocked', observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: blocked
    uid: fecdf653-2eff-4178-babd-6b4c76bc1fff
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/identity-namespace: blocked
      kubevirt-redfish.io/used-members: 'edge-0,edge-1,edge-2'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:46Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2027-01-04T19:27:46Z', message: 'host-0, host-2, host-1', observedGeneration: 1, reason: Placed, status: 'True', type: Placed}, {lastTransitionTime: '2027-01-04T19:27:47Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2027-01-04T19:27:46Z', message: 3 of 3 members are healthy, observedGeneration: 1, reason: QuorumHeld, status: 'True', type: Available}, {lastTransitionTime: '2027-01-04T19:27:57Z', message: 'the control plane Node metal-0 in the target cluster is not a member of edge, but may vote in etcd: its node in the target cluster is not ready; unless it will recover, remove it from etcd and delete its Node', observedGeneration: 1, reason: EtcdVoterFailing, status: 'True', type: Degraded}, {lastTransitionTime: '2027-01-04T19:27:57Z', message: 'the control plane Node metal-0 in the target cluster is not a member of edge, but may vote in etcd: its node in the target cluster is not ready; unless it will recover, remove it from etcd and delete its Node', observedGeneration: 1, reason: EtcdVoterUnavailable, status: 'False', type: Drainable}, {lastTransitionTime: '2027-01-04T19:27:46Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2027-01-04T19:27:46Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2027-01-04T19:27:43Z', message: 'the control plane Node metal-1 in the target cluster is not a member of edge, and does not vote in etcd; unless it is about to join, delete its Node', observedGeneration: 1, reason: EtcdVerified, status: 'True', type: EtcdVerified}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare is not selected. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 3, members: [{addresses: [10.244.3.68], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/blocked.edge-0', bmcSecretName: edge-0-bmc, data: Used, disks: [{claimName: edge-0-root, instance: 760c4ed7-d3e3-4edd-a856-87c378118b3a, name: root, uid: 4a1c07fe-3cb3-4bf0-adbb-309ce7ef5ae1}], guestAgent: true, host: host-0, installed: true, instance: 760c4ed7-d3e3-4edd-a856-87c378118b3a, macAddress: '02:32:36:a0:3e:5c', name: edge-0, phase: Healthy, readySince: '2027-01-04T19:27:43Z', revision: rbe6bfc97aa0d, rootVolume: 4a1c07fe-3cb3-4bf0-adbb-309ce7ef5ae1, vm: 52b7db87-d84d-452f-90d3-04124320d535}, {addresses: [10.244.142.202], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/blocked.edge-1', bmcSecretName: edge-1-bmc, data: Used, disks: [{claimName: edge-1-root, instance: 8e3c4f3a-4e16-4ebb-b637-dbd704b95447, name: root, uid: 37c5dec7-25a6-44ae-9cca-0e8115d09ed6}], guestAgent: true, host: host-2, installed: true, instance: 8e3c4f3a-4e16-4ebb-b637-dbd704b95447, macAddress: '02:2f:2a:19:32:40', name: edge-1, phase: Healthy, readySince: '2027-01-04T19:27:44Z', revision: rdd5a9499b7bc, rootVolume: 37c5dec7-25a6-44ae-9cca-0e8115d09ed6, vm: 7a99db37-5959-4602-bdc0-e8aa5df06417}, {addresses: [10.244.86.9], bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/blocked.edge-2', bmcSecretName: edge-2-bmc, data: Used, disks: [{claimName: edge-2-root, instance: 1f57c23d-9c38-4406-b47d-122588dcc839, name: root, uid: 068c6c75-92a4-4f03-b2bd-04b2130acb68}], guestAgent: true, host: host-1, installed: true, instance: 1f57c23d-9c38-4406-b47d-122588dcc839, macAddress: '02:0e:eb:ee:25:bc', name: edge-2, phase: Healthy, readySince: '2027-01-04T19:27:46Z', revision: r0f6501c2c87b, rootVolume: 068c6c75-92a4-4f03-b2bd-04b2130acb68, vm: 2453280a-7e76-4d7e-8d85-c55b856b1d4e}], message: 'the control plane Node metal-0 in the target cluster is not a member of edge, but may vote in etcd: its node in the target cluster is not ready; unless it will recover, remove it from etcd and delete its Node', observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: ffdabccc-8814-4a7b-8993-5495709ace03
    generation: 1
    creationTimestamp: '2027-01-04T19:27:41Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/maintenance-uid: ffdabccc-8814-4a7b-8993-5495709ace03
  spec: {hold: {until: Rebooted}, hosts: [spare], onFailure: Stop, order: Listed, timeouts: {check: 2h, drain: 30m, hold: 0s, return: 1h}}
  status: {conditions: [{lastTransitionTime: '2027-01-04T19:27:42Z', message: spare is drained and held until it reboots, observedGeneration: 1, reason: Holding, status: 'True', type: Held}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: '', observedGeneration: 1, reason: Running, status: 'False', type: Complete}, {lastTransitionTime: '2027-01-04T19:27:42Z', message: '', observedGeneration: 1, reason: Running, status: 'False', type: Failed}], hosts: [{bootID: '1', name: spare, since: '2027-01-04T19:27:42.719876Z', step: Holding}], message: spare is drained and held until it reboots, observedGeneration: 1, phase: Running, progress: 0/1}
