- apiVersion: v1
  kind: Node
  metadata:
    name: cordoned
    uid: f577b9a7-72be-44aa-83e3-31af7ebf439e
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: cordoned, kubevirt.io/schedulable: 'true', pool: cordoned}
  spec: {unschedulable: true}
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-0
    uid: f8683b33-b8a3-40f7-994b-044f4988e333
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-0, kubevirt.io/schedulable: 'true', pool: hosts}
    annotations:
      kubevirt-redfish.io/override: '{"controlPlanes":["cp/prod"],"user":"admin","reason":"kernel-update","until":"2026-12-30T05:01:13Z"}'
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-1
    uid: 32572389-e111-43fc-b3b4-3d322a83dcd2
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-1, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: host-2
    uid: dde976eb-bfa9-4185-ac13-31db1683900a
    labels: {kubernetes.io/arch: amd64, kubernetes.io/hostname: host-2, kubevirt.io/schedulable: 'true', pool: hosts}
  status: {conditions: [{status: 'True', type: Ready}]}
- apiVersion: v1
  kind: Node
  metadata:
    name: spare
    uid: d9973610-5cb4-40a8-9361-b4e5b7efacae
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
    uid: e6b29c98-4103-4c7e-8d47-276e3189f631
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'false', vcp-cluster: old}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"old"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r881b0d0e693c"}},"spec":{"domain":{"resources":{},"cpu":{"cores":4},"memory":{"guest":"16Gi"},"machine":{"type":"q35"},"firmware":{"uuid":"e7363e9f-c4b9-4402-9b2d-ac5d583f4670"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}],"interfaces":[{"name":"net","bridge":{},"macAddress":"02:00:5e:00:53:27"}]}},"nodeSelector":{"pool":"hosts"},"volumes":[{"name":"root","dataVolume":{"name":"master-os"}}],"networks":[{"name":"net","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"legacy","original":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"e6b29c98-4103-4c7e-8d47-276e3189f631","controlPlane":"old","members":["master"],"established":true,"vmi":"b2bac2b2-4773-481b-86d2-68b6fa7ce382","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: old, uid: 71ee6559-4573-431d-bebe-1abb015ff912}, {apiVersion: v1, kind: Namespace, name: adopted, uid: 8c19e552-0547-4ae7-b3e8-9b52341e0b4c}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r881b0d0e693c}, labels: {vcp-cluster: old}}, spec: {architecture: amd64, domain: {cpu: {cores: 4}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bridge: {}, macAddress: '02:00:5e:00:53:27', name: net}]}, firmware: {uuid: e7363e9f-c4b9-4402-9b2d-ac5d583f4670}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, networks: [{multus: {networkName: machines}, name: net}], nodeSelector: {pool: hosts}, volumes: [{dataVolume: {name: master-os}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: server
    namespace: adopting
    uid: 7efcbdac-8aba-4396-a851-fcc4dcae8d97
    labels: {vcp-cluster: new}
    annotations:
      kubevirt-redfish.io/adopt: 60c94296-b7b1-431e-b596-5c5d3019774c
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r1d1e0ecb0204}, labels: {vcp-cluster: new}}, spec: {architecture: amd64, domain: {cpu: {cores: 4}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bridge: {}, macAddress: '02:00:5e:00:53:28', name: net}]}, firmware: {uuid: cacc8005-947e-4ec5-8e3a-d8b4badd8487}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, networks: [{multus: {networkName: machines}, name: net}], nodeSelector: {pool: hosts}, volumes: [{dataVolume: {name: server-os}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: solo-0
    namespace: checked
    uid: 9703b7fa-a4ab-4182-9a82-19ecb87d62b5
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"solo"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"solo"},"annotations":{"guest.kubevirt-redfish.io/agent":"false","guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r2d532482a40e"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"faac6311-d430-5e20-bf84-f83e44a44ac5","serial":"faac6311-d430-5e20-bf84-f83e44a44ac5"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:e8:e6:47:fd:cb"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"solo"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"solo-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"902faa11-33ab-439b-bc84-c793c291d983","secureBoot":false}'
      kubevirt-redfish.io/healthy-vmi: 7320ca6c-297f-4f77-a5d4-666753732e7b
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"9703b7fa-a4ab-4182-9a82-19ecb87d62b5","controlPlane":"solo","members":["solo-0"],"established":true,"vmi":"7320ca6c-297f-4f77-a5d4-666753732e7b","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt-redfish.io/target-health: '{"v":1,"instance":"7320ca6c-297f-4f77-a5d4-666753732e7b","bootID":"first-boot","since":"2026-12-30T03:00:58Z","secretVersion":"1035"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: e9abd6d3-943e-4c83-beed-68e556e69963}, {apiVersion: v1, kind: Namespace, name: checked, uid: ad5da2d3-e0de-4882-8734-c5b0f4699f85}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/agent: 'false', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r2d532482a40e}, labels: {vcp-cluster: solo}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:e8:e6:47:fd:cb', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: faac6311-d430-5e20-bf84-f83e44a44ac5, uuid: faac6311-d430-5e20-bf84-f83e44a44ac5}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: solo-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-0
    namespace: cp
    uid: bc4aa7eb-d9e4-4ebf-a583-d4e26f3d9e11
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r986b5c5a0f1d"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"99764dcc-5d14-5557-a1a0-dc96dff86667","serial":"99764dcc-5d14-5557-a1a0-dc96dff86667"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:10"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}},{"name":"etcd","dataVolume":{"name":"prod-0-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"1429c754-fcf5-46c0-90c9-76ed6d7202f6","secureBoot":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"bc4aa7eb-d9e4-4ebf-a583-d4e26f3d9e11","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"e6ce9377-2a4d-4304-a736-1c4602689257","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r986b5c5a0f1d}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 12, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {dedicatedIOThread: true, disk: {bus: virtio}, name: etcd, serial: etcd}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bridge: {}, macAddress: '02:00:5e:00:53:10', name: machines}]}, features: {acpi: {}, smm: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: true}}, serial: 99764dcc-5d14-5557-a1a0-dc96dff86667, uuid: 99764dcc-5d14-5557-a1a0-dc96dff86667}, machine: {type: q35}, memory: {guest: 32Gi}, resources: {requests: {cpu: '12'}}}, evictionStrategy: None, networks: [{multus: {networkName: machines}, name: machines}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-0-root}, name: root}, {dataVolume: {name: prod-0-etcd}, name: etcd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-1
    namespace: cp
    uid: 6f1789aa-3b9b-463b-aa7c-edca216e1269
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r31f50ef4002a"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"65f01060-b9fa-5325-81bf-38bfc8f69af4","serial":"65f01060-b9fa-5325-81bf-38bfc8f69af4"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:11"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-1-root"}},{"name":"etcd","dataVolume":{"name":"prod-1-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"31e0aad5-c1c1-4ea2-aaa8-f051b448bfb1","secureBoot":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"6f1789aa-3b9b-463b-aa7c-edca216e1269","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"b1868f26-2b4d-4625-a61b-792242c6e22a","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r31f50ef4002a}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 12, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {dedicatedIOThread: true, disk: {bus: virtio}, name: etcd, serial: etcd}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bridge: {}, macAddress: '02:00:5e:00:53:11', name: machines}]}, features: {acpi: {}, smm: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: true}}, serial: 65f01060-b9fa-5325-81bf-38bfc8f69af4, uuid: 65f01060-b9fa-5325-81bf-38bfc8f69af4}, machine: {type: q35}, memory: {guest: 32Gi}, resources: {requests: {cpu: '12'}}}, evictionStrategy: None, networks: [{multus: {networkName: machines}, name: machines}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-1-root}, name: root}, {dataVolume: {name: prod-1-etcd}, name: etcd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: prod-2
    namespace: cp
    uid: 9455ec97-aafb-4ec8-ab69-1f13e9a2f558
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"prod"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r79057c68d532"}},"spec":{"domain":{"resources":{"requests":{"cpu":"12"}},"cpu":{"cores":12,"sockets":1,"threads":1},"memory":{"guest":"32Gi"},"firmware":{"uuid":"5cfc5237-e50c-5d57-85b3-e3f88a242a41","serial":"5cfc5237-e50c-5d57-85b3-e3f88a242a41"},"features":{"acpi":{},"smm":{"enabled":true}},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"},{"name":"etcd","disk":{"bus":"virtio"},"serial":"etcd","dedicatedIOThread":true}],"interfaces":[{"name":"machines","bridge":{},"macAddress":"02:00:5e:00:53:12"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"prod"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"prod-2-root"}},{"name":"etcd","dataVolume":{"name":"prod-2-etcd"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"machines","multus":{"networkName":"machines"}}],"architecture":"amd64"}}}},"firmware":"UEFISecureBoot"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"86ad1e61-0930-49cd-ab95-fe23ff0900f7","secureBoot":true}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"9455ec97-aafb-4ec8-ab69-1f13e9a2f558","controlPlane":"prod","members":["prod-0","prod-1","prod-2"],"established":true,"vmi":"be2e916b-bba8-4089-97ca-60251f9ee4d6","phase":"Healthy"}'
      kubevirt-redfish.io/replaced: '2026-12-30T03:00:59Z'
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r79057c68d532}, labels: {vcp-cluster: prod}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 12, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {dedicatedIOThread: true, disk: {bus: virtio}, name: etcd, serial: etcd}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bridge: {}, macAddress: '02:00:5e:00:53:12', name: machines}]}, features: {acpi: {}, smm: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: true}}, serial: 5cfc5237-e50c-5d57-85b3-e3f88a242a41, uuid: 5cfc5237-e50c-5d57-85b3-e3f88a242a41}, machine: {type: q35}, memory: {guest: 32Gi}, resources: {requests: {cpu: '12'}}}, evictionStrategy: None, networks: [{multus: {networkName: machines}, name: machines}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: prod-2-root}, name: root}, {dataVolume: {name: prod-2-etcd}, name: etcd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: fresh-0
    namespace: installing
    uid: 3b166c96-2679-4825-8dc5-eef588da3808
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"fresh"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"fresh"},"annotations":{"kubevirt-redfish.io/revision":"r8e934f3dc343"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"f743683b-3213-58d1-bd8f-203a7eef19fe","serial":"f743683b-3213-58d1-bd8f-203a7eef19fe"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:97:ba:bf:88:d7"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"fresh"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"fresh-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"3b166c96-2679-4825-8dc5-eef588da3808","id":"a88e62e17016","state":"done","medium":{"v":1,"id":"44ff54337c53","insert":1,"state":"empty","since":"2026-12-30T03:00:59.274277652Z"},"reset":"On","since":"2026-12-30T03:00:59.274277652Z","applied":"2026-12-30T03:00:59.933898006Z","ended":"2026-12-30T03:01:00Z"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"b8a6ea1e-1bdd-44bf-97e4-e3023df1bea7","secureBoot":false}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"ca6f7832-4908-4b6c-86d4-cc7dcf8bc60a"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"3b166c96-2679-4825-8dc5-eef588da3808","id":"44ff54337c53","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-30T03:00:59.274277652Z","ended":"2026-12-30T03:00:59.876031141Z"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"3b166c96-2679-4825-8dc5-eef588da3808","controlPlane":"fresh","members":["fresh-0","fresh-1","fresh-2"],"vmi":"ca6f7832-4908-4b6c-86d4-cc7dcf8bc60a","phase":"Installing","unused":{"claims":{"fresh-0-root":"f780cac8-247e-415b-962a-212705b5976c"},"until":"2026-12-30T06:01:00Z"}}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"3b166c96-2679-4825-8dc5-eef588da3808","id":"b383e2aa5e4e","reset":"On","state":"done","since":"2026-12-30T03:00:59Z","ended":"2026-12-30T03:00:59Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r8e934f3dc343}, labels: {vcp-cluster: fresh}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:97:ba:bf:88:d7', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: f743683b-3213-58d1-bd8f-203a7eef19fe, uuid: f743683b-3213-58d1-bd8f-203a7eef19fe}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: fresh-0-root}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-ovn6r6hacrn6m4gubzbihkbr}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: fresh-1
    namespace: installing
    uid: 7862b70c-4dd8-45d4-afa1-f949a0637b01
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"fresh"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"fresh"},"annotations":{"kubevirt-redfish.io/revision":"r71ff7bc309b2"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"4e1b8f69-d830-58fc-943a-c9b2e52fa7b5","serial":"4e1b8f69-d830-58fc-943a-c9b2e52fa7b5"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:6d:42:b5:5d:f4"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"fresh"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"fresh-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"7862b70c-4dd8-45d4-afa1-f949a0637b01","controlPlane":"fresh","members":["fresh-0","fresh-1","fresh-2"],"phase":"Off","unused":{"claims":{"fresh-1-root":"ee8bf648-5b8a-4471-81e4-d6b322df27a7"}}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r71ff7bc309b2}, labels: {vcp-cluster: fresh}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:6d:42:b5:5d:f4', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 4e1b8f69-d830-58fc-943a-c9b2e52fa7b5, uuid: 4e1b8f69-d830-58fc-943a-c9b2e52fa7b5}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: fresh-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: fresh-2
    namespace: installing
    uid: 4e90c2f5-e068-446a-b6b4-7214a61307fa
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"fresh"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"fresh"},"annotations":{"kubevirt-redfish.io/revision":"r349ac7737751"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db","serial":"23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:fd:ae:10:57:6a"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"fresh"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"fresh-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"4e90c2f5-e068-446a-b6b4-7214a61307fa","controlPlane":"fresh","members":["fresh-0","fresh-1","fresh-2"],"phase":"Off","unused":{"claims":{"fresh-2-root":"b105f634-d735-47c4-9934-62922f1d2801"}}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', kubevirt-redfish.io/revision: r349ac7737751}, labels: {vcp-cluster: fresh}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:fd:ae:10:57:6a', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db, uuid: 23c13dbe-b6ce-5e8e-82f7-2f7a547ff0db}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: fresh-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-0
    namespace: replacing
    uid: 38809240-af11-4c3b-8bd2-6113b711f709
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r56a5f72b32f0"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"ad14b195-01ec-5515-b831-8e820d7a3cb2","serial":"ad14b195-01ec-5515-b831-8e820d7a3cb2"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:09:1e:78:a1:2e"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"80454240-402e-4dc7-9fbf-b34a68d9bc3e","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"38809240-af11-4c3b-8bd2-6113b711f709","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"fce1fa80-fdfb-41f4-9308-e4a0efd8b4c9","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r56a5f72b32f0}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:09:1e:78:a1:2e', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: ad14b195-01ec-5515-b831-8e820d7a3cb2, uuid: ad14b195-01ec-5515-b831-8e820d7a3cb2}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-1
    namespace: replacing
    uid: c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r98cf56a6b4bc"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"388bd37b-596a-5efe-a0d9-5573d21f53fc","serial":"388bd37b-596a-5efe-a0d9-5573d21f53fc"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:ae:d3:b2:2c:cf"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-1-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"db915efd-8255-4c72-8625-131f3533b484","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"phase":"Off","maintenance":"The member is being replaced."}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  spec: {runStrategy: Halted, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r98cf56a6b4bc}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:ae:d3:b2:2c:cf', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 388bd37b-596a-5efe-a0d9-5573d21f53fc, uuid: 388bd37b-596a-5efe-a0d9-5573d21f53fc}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-1-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: edge-2
    namespace: replacing
    uid: 6a0d2ce2-08ae-4d4e-8e0d-ae91db61bc69
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"edge"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"edge"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r8505f8d3e3ec"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"ce1d3751-b353-5690-afd3-5e754e742a8f","serial":"ce1d3751-b353-5690-afd3-5e754e742a8f"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:01:f8:2a:2c:9e"}]}},"nodeSelector":{"pool":"hosts"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"edge"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"edge-2-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"890f00f0-a9ff-4677-88b2-d9ac39000b4b","secureBoot":false}'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"6a0d2ce2-08ae-4d4e-8e0d-ae91db61bc69","controlPlane":"edge","members":["edge-0","edge-1","edge-2"],"established":true,"vmi":"da41523e-c000-457a-9f64-11e7bb848079","phase":"Healthy"}'
      kubevirt-redfish.io/reset-protection: Warn
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r8505f8d3e3ec}, labels: {vcp-cluster: edge}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:01:f8:2a:2c:9e', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: ce1d3751-b353-5690-afd3-5e754e742a8f, uuid: ce1d3751-b353-5690-afd3-5e754e742a8f}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: edge-2-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-cancelled
    namespace: vms
    uid: 3ff3164b-fa8a-4c8f-86e4-a9ecb4d74a1b
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"3ff3164b-fa8a-4c8f-86e4-a9ecb4d74a1b","id":"fe56c581da3a","state":"cancelled","medium":{"v":1,"id":"d89dc3a12e41","insert":1,"state":"empty","since":"2026-12-30T03:00:49.615578937Z"},"reset":"On","since":"2026-12-30T03:00:49.615578937Z","ended":"2026-12-30T03:00:49.661822379Z","message":"Cancelled by a client."}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 0eded2b2-84e0-4779-836e-4429fbd4a055}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-cancelling
    namespace: vms
    uid: 19d0b85a-a779-496e-90e1-fd4c9718a7d5
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","instance":"e99a5bfc-3394-43de-b1c9-62f6e79d84c4","since":651,"generation":3,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"19d0b85a-a779-496e-90e1-fd4c9718a7d5","id":"f0dcfb9a501b","state":"cancelling","medium":{"v":1,"vm":"19d0b85a-a779-496e-90e1-fd4c9718a7d5","id":"c50f315aa4d3","insert":2,"state":"importing","image":"http://127.0.0.1:18001/b.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:40.553710881Z"},"reset":"GracefulRestart","previous":{"on":true,"cd":"{\"v\":1,\"vm\":\"19d0b85a-a779-496e-90e1-fd4c9718a7d5\",\"id\":\"c04ac1fdbf5b\",\"insert\":1,\"state\":\"ready\",\"image\":\"http://127.0.0.1:18001/a.iso\",\"size\":19,\"source\":\"f8ff18f5091484c8\",\"since\":\"2026-12-30T03:00:39.913940846Z\",\"ended\":\"2026-12-30T03:00:40.365144567Z\"}","override":"{\"v\":1,\"enabled\":\"Continuous\",\"target\":\"Hdd\",\"disks\":{\"root\":{\"was\":3,\"is\":1}},\"nics\":{\"net\":{\"was\":7,\"is\":2}}}"},"since":"2026-12-30T03:00:40.553710881Z","applied":"2026-12-30T03:00:40.961640072Z","message":"Cancelled by a client."}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"19d0b85a-a779-496e-90e1-fd4c9718a7d5","id":"c50f315aa4d3","insert":2,"state":"ready","image":"http://127.0.0.1:18001/b.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:40.553710881Z","ended":"2026-12-30T03:00:40.951623714Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"19d0b85a-a779-496e-90e1-fd4c9718a7d5","id":"cd8945121147","reset":"On","state":"waiting","since":"2026-12-30T03:00:40Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true', kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: 26c95987-2b9d-4653-b33d-ac12d2454a73}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {name: kubevirt-redfish-2oobe6qrg2rrt6y3nnnofehy}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-done
    namespace: vms
    uid: f63402a5-6d58-430c-9ee8-0636391885f0
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"f63402a5-6d58-430c-9ee8-0636391885f0","id":"02c72420aeb2","state":"done","medium":{"v":1,"id":"bd6514b4bd6e","insert":1,"state":"empty","since":"2026-12-30T03:00:37.991401068Z"},"reset":"On","since":"2026-12-30T03:00:37.991401068Z","applied":"2026-12-30T03:00:38.474227843Z","ended":"2026-12-30T03:00:38.474227843Z"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"f63402a5-6d58-430c-9ee8-0636391885f0","id":"bd6514b4bd6e","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-30T03:00:37.991401068Z","ended":"2026-12-30T03:00:38.44799763Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"f63402a5-6d58-430c-9ee8-0636391885f0","id":"29617bb0fcad","reset":"On","state":"done","since":"2026-12-30T03:00:38Z","ended":"2026-12-30T03:00:38Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: e229ebcc-42c4-459f-99e7-04897103b66c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-jdrmtkrf7p6yrdxsuh37laoo}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-failed
    namespace: vms
    uid: ef5bfd8c-b29f-4b5a-bc0b-4154b54576ef
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"ef5bfd8c-b29f-4b5a-bc0b-4154b54576ef","id":"4e4b0ee73265","state":"failed","medium":{"v":1,"id":"cfa58162c4e0","insert":1,"state":"empty","since":"2026-12-30T03:00:39.132167475Z"},"reset":"On","since":"2026-12-30T03:00:39.132167475Z","ended":"2026-12-30T03:00:49.590478145Z","message":"The import of the image failed: The import is not progressing: Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 9144183a-fa9b-497d-8da7-b0f388a251c8}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-importing
    namespace: vms
    uid: 2751db38-70d8-4c65-9808-bf9281a0cc23
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"2751db38-70d8-4c65-9808-bf9281a0cc23","id":"d16300e2016f","state":"importing","medium":{"v":1,"vm":"2751db38-70d8-4c65-9808-bf9281a0cc23","id":"b1439555e607","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:01:52.312641231Z"},"reset":"On","since":"2026-12-30T03:01:52.312641231Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 1b917a71-6a25-4c4c-8a97-79f9517101ea}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-importing-running
    namespace: vms
    uid: 61b13a5b-e1ac-4996-9901-bffafdd00705
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"61b13a5b-e1ac-4996-9901-bffafdd00705","id":"1ec5a8c5c1f4","state":"importing","medium":{"v":1,"vm":"61b13a5b-e1ac-4996-9901-bffafdd00705","id":"f409f9afc591","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:01:52.42530517Z"},"reset":"ForceRestart","previous":{"on":true},"since":"2026-12-30T03:01:52.42530517Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 75831efb-b5b5-4e2f-bda0-42db07cb2915}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-starting
    namespace: vms
    uid: 1617de92-588f-406c-a980-b5d86cb81fc9
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","instance":"a358a76e-1b96-4158-a357-60f85c778ac9","since":466,"generation":1,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"1617de92-588f-406c-a980-b5d86cb81fc9","id":"76e7d371fffa","state":"starting","medium":{"v":1,"vm":"1617de92-588f-406c-a980-b5d86cb81fc9","id":"c93312adc553","insert":1,"state":"importing","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:39.187095079Z"},"reset":"GracefulRestart","previous":{"on":true},"since":"2026-12-30T03:00:39.187095079Z","applied":"2026-12-30T03:00:39.762296976Z"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"1617de92-588f-406c-a980-b5d86cb81fc9","id":"c93312adc553","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:39.187095079Z","ended":"2026-12-30T03:00:39.726144229Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"1617de92-588f-406c-a980-b5d86cb81fc9","id":"9a84f8493ead","reset":"On","state":"waiting","since":"2026-12-30T03:00:39Z"}'
      kubevirt-redfish.io/stopped-run-strategy: Manual
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true', kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: 4435658c-64aa-4f64-9739-fa936a5be55f}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {name: kubevirt-redfish-yvnatjfponiwdtupqqdf4h44}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-stopping
    namespace: vms
    uid: 1fd41dd3-7f9a-4726-81aa-326c63bc1d08
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","instance":"1ba0340f-28b6-4159-9ee5-5a4d1e9dd995","since":254,"generation":1,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"1fd41dd3-7f9a-4726-81aa-326c63bc1d08","id":"5eebb4ac2dd0","state":"stopping","medium":{"v":1,"vm":"1fd41dd3-7f9a-4726-81aa-326c63bc1d08","id":"4e8430567c27","insert":1,"state":"importing","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:38.194937893Z"},"reset":"ForceRestart","previous":{"on":true},"since":"2026-12-30T03:00:38.194937893Z","applied":"2026-12-30T03:00:38.653574544Z"}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"1fd41dd3-7f9a-4726-81aa-326c63bc1d08","id":"4e8430567c27","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:38.194937893Z","ended":"2026-12-30T03:00:38.642119785Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true', kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: 1b171022-39f5-4d7a-8c1e-494f6006c92f}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {name: kubevirt-redfish-i3iwejs54ovjhf7ls7cnz6cq}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: action-upload
    namespace: vms
    uid: ddcebf99-d0be-42b0-812e-a8d5e0db5390
    annotations:
      kubevirt-redfish.io/boot-action: '{"v":1,"vm":"ddcebf99-d0be-42b0-812e-a8d5e0db5390","id":"57844ce2458e","state":"importing","medium":{"v":2,"vm":"ddcebf99-d0be-42b0-812e-a8d5e0db5390","id":"8d8d26cbf6ea","insert":1,"state":"importing","image":"upload:agent.iso","size":40960,"source":"aaaaaaaaaaaaaaaaaaaaaaaaaa","shared":1,"since":"2026-12-30T03:01:52.465504333Z"},"reset":"On","since":"2026-12-30T03:01:52.465504333Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 08b015d5-eb78-4c4a-9c94-482a62019759}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: audited
    namespace: vms
    uid: ec9b41d4-4f69-458e-9663-f08bba2c7c4d
    annotations:
      kubevirt-redfish.io/indicator-led: Lit
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7913f73a-24c3-4d6d-8e4d-2c8ea6c29b5d}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: claim-0
    namespace: vms
    uid: 460dcedd-971e-4eeb-8a10-adb23a485281
    labels: {vcp-cluster: claim}
    annotations:
      kubevirt-redfish.io/reset-claim: 20a37e05-442b-4ccb-9513-f88cdcf52e3d 2026-12-30T03:00:39.314112187Z
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 1ebf16a2-b1bc-43f3-a16c-8bb84b21e318}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: claim-1
    namespace: vms
    uid: b17a4f99-ddae-4844-b043-c3ab98e68be1
    labels: {vcp-cluster: claim}
    annotations:
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 06a88fe8-0012-4f6f-8f20-22d59495bdae}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: claim-2
    namespace: vms
    uid: 8e4e21c0-c0e1-412b-aa1f-128533981a3a
    labels: {vcp-cluster: claim}
    annotations:
      kubevirt-redfish.io/reset-protection: Refuse
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: ef3bbea1-9b69-483f-be2b-f0c118943491}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: console
    namespace: vms
    uid: d44fbcb1-e228-46c9-aa9a-80c75beee570
    annotations:
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: bd3fe0d2-78d6-4f8d-872d-a1d243b81ffb}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: continuous
    namespace: vms
    uid: 77583359-c20c-4746-8be7-0ccc8a4c0338
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, firmware: {uuid: 7b15d9a0-e389-4ca4-b90a-de59d840810d}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: copied
    namespace: vms
    uid: c5cd3214-a4b4-41db-ba81-342916c205f9
    annotations:
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, firmware: {uuid: 7b15d9a0-e389-4ca4-b90a-de59d840810d}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: disk-first
    namespace: vms
    uid: 064c6c63-07e4-4f61-a93f-8e53ba0d5ed5
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":556,"generation":2,"yields":true,"diskFirst":true,"disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":3}}}'
      kubevirt-redfish.io/boot-disk-first: 'true'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"064c6c63-07e4-4f61-a93f-8e53ba0d5ed5","id":"f79db36c7977","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-30T03:00:39.717585311Z","ended":"2026-12-30T03:00:40.093161793Z"}'
      kubevirt-redfish.io/run-strategy: Manual
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":3}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: 1eee99dd-fa03-41ad-b4d4-44ed4915c98e}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-c2mhed33ed2slbidjllszb4f}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: efi
    namespace: vms
    uid: 2ee33985-34c8-4236-bb40-3a4d15e9409f
    annotations:
      kubevirt-redfish.io/efi-store: '{"v":1,"pvc":"983ea2aa-a514-4018-95e2-ea38f5f2ce08","secureBoot":true}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, features: {acpi: {}, smm: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, uuid: 4142ef27-9dbd-40c7-a37a-04a332d786f1}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold
    namespace: vms
    uid: ebc337cf-cf21-4e38-b782-7cffdfaaaaa7
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"ed27dcff-464f-45b1-8647-6cf2994aac45","since":"2026-12-30T03:00:39.62040459Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"ed27dcff-464f-45b1-8647-6cf2994aac45"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 2, masquerade: {}, name: net}]}, firmware: {uuid: e3c70e0e-e958-4cda-9950-b7bc96463ab4}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold-ended
    namespace: vms
    uid: 4834bce3-d454-4d49-a797-91acc46970ed
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"2ad23ad1-f492-4529-b5ab-c4dca1c25cbe","since":"2026-12-30T03:00:40.723321443Z"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"2ad23ad1-f492-4529-b5ab-c4dca1c25cbe"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 2, masquerade: {}, name: net}]}, firmware: {uuid: 74a4e6af-b376-4ee9-a7b5-ef65949456ba}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold-expired
    namespace: vms
    uid: 61a9dd89-a958-49e3-8e4b-57ab0a0ad1fd
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"8d841f42-8615-446f-91d3-1991059282d8","since":"2026-12-30T03:00:39.030296962Z","off":"2026-12-30T03:00:39.244654269Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 2, masquerade: {}, name: net}]}, firmware: {uuid: 3ed9889d-dfba-435a-9822-f48d689c22d5}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold-off
    namespace: vms
    uid: ae252be3-668a-4ec7-a771-6ff40161ff77
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"c6b57c12-127c-4f78-a71c-8693c3408a3b","since":"2026-12-30T03:01:53.127302545Z","off":"2026-12-30T03:01:53.21352901Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 2, masquerade: {}, name: net}]}, firmware: {uuid: 50e99d9f-eb6c-4382-9d25-e7fe2e1b414c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: hold-running
    namespace: vms
    uid: da11772c-a773-4902-94b0-c89da652a2af
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Continuous","target":"Hdd","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'
      kubevirt-redfish.io/hold-off: '{"v":1,"vmi":"694a2449-5c95-485d-a941-ac597b022513","since":"2026-12-30T03:00:40.23804692Z","running":true}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"694a2449-5c95-485d-a941-ac597b022513"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live, kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":1}},"nics":{"net":{"was":7,"is":2}}}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 2, masquerade: {}, name: net}]}, firmware: {uuid: 8985e592-fe3e-4da2-9d9f-635b31d06fc3}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: http
    namespace: vms
    uid: 8d107dfa-135c-49f8-a14c-df4b4dae9ce0
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","http":true,"uri":"http://127.0.0.1:18001/agent.iso","since":347,"generation":1,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"8d107dfa-135c-49f8-a14c-df4b4dae9ce0","id":"832cbccf06d7","insert":1,"state":"ready","image":"http://127.0.0.1:18001/agent.iso","httpBoot":true,"size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-30T03:00:39.121015017Z","ended":"2026-12-30T03:00:39.590488483Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {bootloader: {efi: {secureBoot: false}}, uuid: ce2deb78-6912-4b9b-9158-bb5a1b125ef4}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-cg4z7kbyevmwmmofw76tgjai}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: importer
    namespace: vms
    uid: c64a7015-57bb-4dbc-b0b1-8826f323fe7c
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"c64a7015-57bb-4dbc-b0b1-8826f323fe7c","id":"1e24f002da33","insert":1,"state":"importing","image":"https://127.0.0.1:18001/slow.iso","unverified":true,"size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:01:52.627450807Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: ecd2740e-42fe-4be2-a2f7-6fab9e51f9ee}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: installer
    namespace: vms
    uid: a935a0ad-e4bf-4411-bf04-2c365a8bad9c
    annotations:
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"74b34497-389d-4640-b768-701adf41038a"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7e517b97-c1ce-4f30-9d9a-5a4aa781855e}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: installer-disk
    namespace: vms
    uid: 74c37842-abb5-48ed-b369-dc36e882e06d
    annotations:
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"00e47640-ca1a-4273-84d5-e4daa42e5640","disk":true}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"74c37842-abb5-48ed-b369-dc36e882e06d","id":"4f8909c2feda","insert":1,"state":"empty","since":"2026-12-30T03:00:39.48774039Z","ended":"2026-12-30T03:00:39.97927502Z","ejected":"2026-12-30T03:00:43.931470029Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: a25abf91-6a0e-4f89-a867-b0c8cce19c82}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: installer-repeated
    namespace: vms
    uid: cef5b469-82eb-4c0f-a72c-a3a7b45e5ecb
    annotations:
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"3c1735a1-cddf-4837-b007-bb195c64e8df","repeated":"2026-12-30T03:00:42.587232234Z"}'
      kubevirt-redfish.io/run-strategy: Manual
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, macAddress: '02:00:5e:00:53:30', masquerade: {}, name: net}]}, firmware: {uuid: 0d12788a-572b-4a30-b06c-bb6616a7bd49}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{dataVolume: {name: installer-repeated-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: labelled
    namespace: vms
    uid: 7807b9e1-f6a0-4963-afd6-b02e96988f43
    annotations:
      kubevirt-redfish.io/bmc-credentials: labelled-bmc
      kubevirt-redfish.io/indicator-led: Blinking
      kubevirt-redfish.io/stopped-run-strategy: Once
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {chassis: {asset: rack-7}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: d7e570a5-c8d0-4a37-93fb-1f7fd8974f42}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: once
    namespace: vms
    uid: bfc84aab-ac67-4121-94e3-db1801fc6c46
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Once","target":"Cd","since":191,"generation":3,"disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"bfc84aab-ac67-4121-94e3-db1801fc6c46","id":"38086f55a113","insert":1,"state":"ready","image":"http://127.0.0.1:18001/a.iso","user":"reader","size":19,"source":"f8ff18f5091484c8","hot":true,"since":"2026-12-30T03:00:37.769232265Z","ended":"2026-12-30T03:00:38.151509171Z"}'
      kubevirt-redfish.io/media-usb: '{"v":1,"vm":"bfc84aab-ac67-4121-94e3-db1801fc6c46","id":"12619e3c04be","insert":1,"state":"ready","image":"http://127.0.0.1:18001/b.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:00:37.869201068Z","ended":"2026-12-30T03:00:38.221326162Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"policy":""}'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}, {disk: {bus: usb, readonly: true}, name: kubevirt-redfish-usb}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: fd9f0ed4-6c0c-4279-afbe-3a5af36996b2}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-i3kc2d7c73ck4xxtg7jlxkow}, name: kubevirt-redfish-cd}, {dataVolume: {name: kubevirt-redfish-2breq3njz25yzauoien55gjh}, name: kubevirt-redfish-usb}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending
    namespace: vms
    uid: b1b58ebe-1880-47e1-a482-7d1bd0bd45c2
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"b1b58ebe-1880-47e1-a482-7d1bd0bd45c2","id":"3f0d527ce0cd","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:01:51.961121688Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"b1b58ebe-1880-47e1-a482-7d1bd0bd45c2","id":"0bb460f2c6e5","reset":"On","state":"waiting","since":"2026-12-30T03:01:52Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 14111ac0-430e-4df8-b76f-bcd4c2fb33f1}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-manual
    namespace: vms
    uid: c71a3875-a914-4d5a-a913-050da1ae603a
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"c71a3875-a914-4d5a-a913-050da1ae603a","id":"b87e529571a7","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:01:52.076560906Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"c71a3875-a914-4d5a-a913-050da1ae603a","id":"3f09fcdecd09","reset":"On","state":"waiting","since":"2026-12-30T03:01:52Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 52f0dbc1-1aa8-4941-badf-06e42dfe4933}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-restart
    namespace: vms
    uid: 905a738f-f4ff-4b54-92b4-d8046a7c8e90
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":1,"vm":"905a738f-f4ff-4b54-92b4-d8046a7c8e90","id":"e70f848c20b2","insert":1,"state":"importing","image":"http://127.0.0.1:18001/slow.iso","size":19,"source":"f8ff18f5091484c8","since":"2026-12-30T03:01:52.165369579Z"}'
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"905a738f-f4ff-4b54-92b4-d8046a7c8e90","id":"df3253991f2c","reset":"ForceRestart","state":"waiting","since":"2026-12-30T03:01:52Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: c85e2792-0ec3-46ec-87ba-045abb1cf49c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-shutdown
    namespace: vms
    uid: aafeef67-52d2-4365-bb72-ac34368ec873
    annotations:
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"aafeef67-52d2-4365-bb72-ac34368ec873","id":"0dae98f73a4a","reset":"On","state":"waiting","since":"2026-12-30T03:00:40Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 0c821a71-f597-4f87-be49-9a01e2ee8f39}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: pending-shutdown-manual
    namespace: vms
    uid: 8eb09737-ee76-44cc-ac6c-03fb67322df2
    annotations:
      kubevirt-redfish.io/power-on: '{"v":1,"vm":"8eb09737-ee76-44cc-ac6c-03fb67322df2","id":"73701d5a7cb0","reset":"On","state":"waiting","since":"2026-12-30T03:00:40Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7309a52b-8e58-406d-93f4-d1b5dcad441c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: restart
    namespace: vms
    uid: 54dee0eb-c42b-4f1d-b050-49dcb714cda1
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","restart":"69ed6e80-6afb-4ee1-888a-b82da496e0a7"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"69ed6e80-6afb-4ee1-888a-b82da496e0a7"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: f968b0e4-8063-4adf-bb41-49cbc2f38876}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: restart-due
    namespace: vms
    uid: 15594323-816c-4892-8704-7a3af9758974
    annotations:
      kubevirt-redfish.io/boot: '{"v":1,"enabled":"Disabled","target":"None","restart":"4e47bde5-3558-4873-823c-22c8414b4347"}'
      kubevirt-redfish.io/installer-boot: '{"v":1,"vmi":"4e47bde5-3558-4873-823c-22c8414b4347"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: ba98c037-e114-48d4-9fd9-0c7210492a9c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: shared
    namespace: vms
    uid: 75977896-58bb-4ef9-83eb-bd973ae412ca
    annotations:
      kubevirt-redfish.io/media-cd: '{"v":2,"vm":"75977896-58bb-4ef9-83eb-bd973ae412ca","id":"d35fcb615426","insert":1,"state":"ready","image":"http://127.0.0.1:18000/shared.iso","size":19,"source":"ca655221d89ac227","shared":1,"hot":true,"since":"2026-12-30T03:00:38.461676411Z","ended":"2026-12-30T03:00:38.855803486Z"}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: b98ade94-4b1f-4611-9919-ef08b76fc785}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir}, name: kubevirt-redfish-cd}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachine
  metadata:
    name: late-0
    namespace: waiting
    uid: 488ad388-5693-4cf6-b1f2-4ed89a4ae0ec
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, redfish-enabled: 'true', vcp-cluster: late}
    annotations:
      kubevirt-redfish.io/applied: '{"v":1,"machine":{"metadata":{"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","redfish-enabled":"true","vcp-cluster":"late"}},"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"late"},"annotations":{"guest.kubevirt-redfish.io/content.root":"os","kubevirt-redfish.io/revision":"r9b708043877b"}},"spec":{"domain":{"resources":{},"cpu":{"cores":8,"sockets":1,"threads":1},"memory":{"guest":"16Gi"},"firmware":{"uuid":"985628b8-9fa7-50e2-b594-c44ed51d3d4e","serial":"985628b8-9fa7-50e2-b594-c44ed51d3d4e"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"},"serial":"root"}],"interfaces":[{"name":"default","masquerade":{},"macAddress":"02:f9:40:1a:a7:65"}]}},"nodeSelector":{"pool":"cordoned"},"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"labelSelector":{"matchLabels":{"kubevirt.io":"virt-launcher","vcp-cluster":"late"}},"topologyKey":"kubernetes.io/hostname"}]}},"evictionStrategy":"None","terminationGracePeriodSeconds":300,"volumes":[{"name":"root","dataVolume":{"name":"late-0-root"}}],"readinessProbe":{"guestAgentPing":{},"initialDelaySeconds":120,"timeoutSeconds":10,"periodSeconds":20,"successThreshold":3,"failureThreshold":3},"networks":[{"name":"default","pod":{}}],"architecture":"amd64"}}}},"firmware":"UEFI"}'
      kubevirt-redfish.io/awaits-host: 'true'
      kubevirt-redfish.io/member-status: '{"v":1,"vm":"488ad388-5693-4cf6-b1f2-4ed89a4ae0ec","controlPlane":"late","members":["late-0"],"vmi":"b81c14bf-7aba-4b3f-8e59-b5eff3aa0b36","phase":"Pending","maintenance":"The member waits for a node that is cordoned.","unused":{"claims":{"late-0-root":"3f593c8b-4aeb-42d8-baae-2dace8ae8077"},"until":"2026-12-30T06:00:51Z"}}'
      kubevirt.io/latest-observed-api-version: v1
      kubevirt.io/storage-observed-api-version: v1
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: late, uid: 30c1c1db-4c19-4189-b9a2-cd4782093edb}, {apiVersion: v1, kind: Namespace, name: waiting, uid: 78a24d6c-c79f-497e-a5f5-723f2f0b56b3}]
  spec: {runStrategy: Always, template: {metadata: {annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true', guest.kubevirt-redfish.io/content.root: os, kubevirt-redfish.io/revision: r9b708043877b}, labels: {vcp-cluster: late}}, spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: late}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:f9:40:1a:a7:65', masquerade: {}, name: default}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: 985628b8-9fa7-50e2-b594-c44ed51d3d4e, uuid: 985628b8-9fa7-50e2-b594-c44ed51d3d4e}, machine: {type: q35}, memory: {guest: 16Gi}, resources: {}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: cordoned}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: late-0-root}, name: root}]}}}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: fresh-0
    namespace: installing
    uid: ca6f7832-4908-4b6c-86d4-cc7dcf8bc60a
    labels: {vcp-cluster: fresh}
    annotations:
      descheduler.alpha.kubernetes.io/prefer-no-eviction: 'true'
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":1,"is":2}},"policy":""}'
      kubevirt-redfish.io/revision: r8e934f3dc343
  spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, topologyKey: kubernetes.io/hostname}]}}, architecture: amd64, domain: {cpu: {cores: 8, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root, serial: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{macAddress: '02:97:ba:bf:88:d7', masquerade: {}, name: default}]}, features: {acpi: {enabled: true}}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, serial: f743683b-3213-58d1-bd8f-203a7eef19fe, uuid: f743683b-3213-58d1-bd8f-203a7eef19fe}, machine: {type: q35}, memory: {guest: 16Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 16Gi}}}, evictionStrategy: None, networks: [{name: default, pod: {}}], nodeSelector: {pool: hosts}, readinessProbe: {failureThreshold: 3, guestAgentPing: {}, initialDelaySeconds: 120, periodSeconds: 20, successThreshold: 3, timeoutSeconds: 10}, terminationGracePeriodSeconds: 300, tolerations: [{effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}, {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}], volumes: [{dataVolume: {name: fresh-0-root}, name: root}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-ovn6r6hacrn6m4gubzbihkbr}, name: kubevirt-redfish-cd}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: action-cancelling
    namespace: vms
    uid: e99a5bfc-3394-43de-b1c9-62f6e79d84c4
    deletionTimestamp: '2026-12-30T03:00:40Z'
    annotations:
      guest.kubevirt-redfish.io/ignore-acpi: 'true'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 26c95987-2b9d-4653-b33d-ac12d2454a73}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: action-starting
    namespace: vms
    uid: a358a76e-1b96-4158-a357-60f85c778ac9
    deletionTimestamp: '2026-12-30T03:00:39Z'
    annotations:
      guest.kubevirt-redfish.io/ignore-acpi: 'true'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 4435658c-64aa-4f64-9739-fa936a5be55f}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: action-stopping
    namespace: vms
    uid: 1ba0340f-28b6-4159-9ee5-5a4d1e9dd995
    deletionTimestamp: '2026-12-30T03:00:38Z'
    annotations:
      guest.kubevirt-redfish.io/ignore-acpi: 'true'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 1b171022-39f5-4d7a-8c1e-494f6006c92f}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold
    namespace: vms
    uid: ed27dcff-464f-45b1-8647-6cf2994aac45
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: e3c70e0e-e958-4cda-9950-b7bc96463ab4}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold-ended
    namespace: vms
    uid: 2ad23ad1-f492-4529-b5ab-c4dca1c25cbe
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 74a4e6af-b376-4ee9-a7b5-ef65949456ba}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Succeeded}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold-expired
    namespace: vms
    uid: 8d841f42-8615-446f-91d3-1991059282d8
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 3ed9889d-dfba-435a-9822-f48d689c22d5}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Succeeded}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold-off
    namespace: vms
    uid: c6b57c12-127c-4f78-a71c-8693c3408a3b
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 50e99d9f-eb6c-4382-9d25-e7fe2e1b414c}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Succeeded}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: hold-running
    namespace: vms
    uid: 694a2449-5c95-485d-a941-ac597b022513
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 8985e592-fe3e-4da2-9d9f-635b31d06fc3}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: installer
    namespace: vms
    uid: 74b34497-389d-4640-b768-701adf41038a
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 7e517b97-c1ce-4f30-9d9a-5a4aa781855e}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: installer-disk
    namespace: vms
    uid: 00e47640-ca1a-4273-84d5-e4daa42e5640
    annotations:
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":3}},"serial":"bootloader"}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: a25abf91-6a0e-4f89-a867-b0c8cce19c82}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: installer-repeated
    namespace: vms
    uid: 3c1735a1-cddf-4837-b007-bb195c64e8df
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"serial":"bootloader"}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, macAddress: '02:00:5e:00:53:30', masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {bootloader: {bios: {useSerial: true}}, uuid: 0d12788a-572b-4a30-b06c-bb6616a7bd49}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{dataVolume: {name: installer-repeated-root}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: pending-shutdown
    namespace: vms
    uid: eaf07771-d4d0-4e9c-bf77-aeb3cba46ed4
    deletionTimestamp: '2026-12-30T03:00:39Z'
    annotations:
      guest.kubevirt-redfish.io/ignore-acpi: 'true'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 0c821a71-f597-4f87-be49-9a01e2ee8f39}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: pending-shutdown-manual
    namespace: vms
    uid: 3dde27ee-d80f-45cb-b4e2-91fc3287de0c
    deletionTimestamp: '2026-12-30T03:00:40Z'
    annotations:
      guest.kubevirt-redfish.io/ignore-acpi: 'true'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: 7309a52b-8e58-406d-93f4-d1b5dcad441c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: restart
    namespace: vms
    uid: 69ed6e80-6afb-4ee1-888a-b82da496e0a7
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: f968b0e4-8063-4adf-bb41-49cbc2f38876}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Running}
- apiVersion: kubevirt.io/v1
  kind: VirtualMachineInstance
  metadata:
    name: restart-due
    namespace: vms
    uid: 4e47bde5-3558-4873-823c-22c8414b4347
    annotations:
      guest.kubevirt-redfish.io/content.net: live
      kubevirt-redfish.io/boot-record: '{"v":1,"enabled":"Once","target":"Pxe","disks":{"root":{"was":3,"is":2}},"nics":{"net":{"was":7,"is":1}},"policy":""}'
  spec: {architecture: amd64, domain: {cpu: {cores: 1, model: host-model, sockets: 1, threads: 1}, devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 1, masquerade: {}, name: net}]}, features: {acpi: {enabled: true}}, firmware: {uuid: ba98c037-e114-48d4-9fd9-0c7210492a9c}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Terminate, resources: {requests: {memory: 1Gi}}}, evictionStrategy: None, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: master-os
    namespace: adopted
    uid: c17a63a9-e6ff-4754-bc65-d12f11e9830b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: master, vcp-cluster: old}
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: server-os
    namespace: adopting
    uid: 006ad9b9-96fc-45fc-98c0-7788f847d718
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: server, vcp-cluster: new}
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: solo-0-root
    namespace: checked
    uid: 4dfe7473-f05d-4113-b155-2b2c7c3baf65
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"e9abd6d3-943e-4c83-beed-68e556e69963"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: 21852c7d-9d66-45a8-9973-417f12b88d03
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2f8768cb-2547-4c1f-930b-e3df3e1e9cdd"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-0-root
    namespace: cp
    uid: 8609060b-2930-4b3c-9768-ea9f1fa9ea7c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2f8768cb-2547-4c1f-930b-e3df3e1e9cdd"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: 4d84fe5f-93e4-4626-b687-53b0e0d3a020
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2f8768cb-2547-4c1f-930b-e3df3e1e9cdd"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-1-root
    namespace: cp
    uid: 60dbbd3d-9202-497b-984f-89333bafebd2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2f8768cb-2547-4c1f-930b-e3df3e1e9cdd"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: dde0a4cc-ea9a-41d7-99fa-eecb6009c60a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2f8768cb-2547-4c1f-930b-e3df3e1e9cdd"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: prod-2-root
    namespace: cp
    uid: aa3c1e50-d050-473e-bb0e-345b80da7e80
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"2f8768cb-2547-4c1f-930b-e3df3e1e9cdd"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: fresh-0-root
    namespace: installing
    uid: f6f28faa-ff4d-4872-aa91-1c3fb82eee03
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-0, vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"656b34b9-3a33-428d-805b-d575d9761123"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: fresh-1-root
    namespace: installing
    uid: 98cba00f-3481-4eb3-82d3-1961257772e9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-1, vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"656b34b9-3a33-428d-805b-d575d9761123"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: fresh-2-root
    namespace: installing
    uid: 3619ee74-def8-4788-86de-fc7eb473303a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-2, vcp-cluster: fresh}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"656b34b9-3a33-428d-805b-d575d9761123"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-ovn6r6hacrn6m4gubzbihkbr
    namespace: installing
    uid: a444a00e-cd59-49c7-848f-baed29e10f22
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: fresh-0, uid: 3b166c96-2679-4825-8dc5-eef588da3808}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-0-root
    namespace: replacing
    uid: 04ddcf90-dff6-48bf-9672-80ee606c7a61
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a1c9891b-32ca-4c1d-8f39-3eafc6388b0b"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-1-root
    namespace: replacing
    uid: d85ec080-0dde-44fd-8afa-61b45d6f0465
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a1c9891b-32ca-4c1d-8f39-3eafc6388b0b"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: edge-2-root
    namespace: replacing
    uid: ad1746e0-68ff-472e-b8b4-7f04499c188e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"a1c9891b-32ca-4c1d-8f39-3eafc6388b0b"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: installer-repeated-root
    namespace: vms
    uid: 704dd1f5-ac13-478c-860c-1e534a5a62e3
    annotations:
      guest.kubevirt-redfish.io/content: os
  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-2breq3njz25yzauoien55gjh
    namespace: vms
    uid: 4a0b89b2-a024-49fc-a2bb-62d4c2c3905b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: USBStick/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: bfc84aab-ac67-4121-94e3-db1801fc6c46}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/b.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-2oobe6qrg2rrt6y3nnnofehy
    namespace: vms
    uid: 8a18b362-9558-4ff1-bb77-91c495c4d28b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/2
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-cancelling, uid: 19d0b85a-a779-496e-90e1-fd4c9718a7d5}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/b.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-3of5jntbzbhdrmsvc4dlo4pc
    namespace: vms
    uid: 3c1799b2-733d-4341-9e2b-f058931871cb
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-cancelling, uid: 19d0b85a-a779-496e-90e1-fd4c9718a7d5}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-7luv77ykydfbrfjv5yg5szm6
    namespace: vms
    uid: 5db6a7aa-36c1-499a-9b48-e32b6b0fbd2e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending-restart, uid: 905a738f-f4ff-4b54-92b4-d8046a7c8e90}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-c2mhed33ed2slbidjllszb4f
    namespace: vms
    uid: c17ed7fe-8532-4baf-b1ad-a07410c67491
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: disk-first, uid: 064c6c63-07e4-4f61-a93f-8e53ba0d5ed5}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-cg4z7kbyevmwmmofw76tgjai
    namespace: vms
    uid: 2b465314-39a8-4e17-82df-227a9091fc7d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: http, uid: 8d107dfa-135c-49f8-a14c-df4b4dae9ce0}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/agent.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-gvo4zifwd3vp7eb4a4tjnqxr
    namespace: vms
    uid: b61c214c-c4bc-4156-9822-44e0c7179d92
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/shared: '{"v":1,"storage":"uxh5tbk64g65aoxk","users":[{"vm":"ddcebf99-d0be-42b0-812e-a8d5e0db5390","device":"Cd","insert":1,"id":"8d8d26cbf6ea","since":"2026-12-30T03:01:52.465504333Z"}]}'
      kubevirt-redfish.io/source: aaaaaaaaaaaaaaaaaaaaaaaaaa
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-upload, uid: ddcebf99-d0be-42b0-812e-a8d5e0db5390}]
  spec: {source: {upload: {}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: UploadReady}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-ha6o3yigcjrons3rmvfhqcdm
    namespace: vms
    uid: 824b1fc2-b819-40d8-863f-a6cb803d5b82
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-importing-running, uid: 61b13a5b-e1ac-4996-9901-bffafdd00705}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-i3iwejs54ovjhf7ls7cnz6cq
    namespace: vms
    uid: 56a74425-7ffa-4e1a-9acb-ea889c9a8682
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-stopping, uid: 1fd41dd3-7f9a-4726-81aa-326c63bc1d08}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-i3kc2d7c73ck4xxtg7jlxkow
    namespace: vms
    uid: c76cdce3-67be-4527-9493-2636779e8a34
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: once, uid: bfc84aab-ac67-4121-94e3-db1801fc6c46}]
  spec: {source: {http: {secretRef: kubevirt-redfish-i3kc2d7c73ck4xxtg7jlxkow, url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-jdrmtkrf7p6yrdxsuh37laoo
    namespace: vms
    uid: 9e6b1fa4-818c-4e59-bdb0-964c7141337c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-done, uid: f63402a5-6d58-430c-9ee8-0636391885f0}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-m56qsfwyhxcyi4r52zzl66fn
    namespace: vms
    uid: c19a3703-6594-41bf-9612-5fbd6ac074b8
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-importing, uid: 2751db38-70d8-4c65-9808-bf9281a0cc23}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
    namespace: vms
    uid: bad9be07-8629-4455-9d7a-c3a62e1e1109
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/shared: '{"v":1,"storage":"uxh5tbk64g65aoxk","users":[{"vm":"75977896-58bb-4ef9-83eb-bd973ae412ca","device":"Cd","insert":1,"id":"d35fcb615426","since":"2026-12-30T03:00:38.461676411Z"}]}'
      kubevirt-redfish.io/source: ca655221d89ac227
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: shared, uid: 75977896-58bb-4ef9-83eb-bd973ae412ca}]
  spec: {source: {http: {url: 'http://127.0.0.1:18000/shared.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-whf5sffg2ykwddsiexzmkqty
    namespace: vms
    uid: 327a8064-d11d-44de-b395-406447814194
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending, uid: b1b58ebe-1880-47e1-a482-7d1bd0bd45c2}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-yvnatjfponiwdtupqqdf4h44
    namespace: vms
    uid: 7701a85c-8d21-40e7-b9d2-6d60e0ac8e75
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: action-starting, uid: 1617de92-588f-406c-a980-b5d86cb81fc9}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/a.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: kubevirt-redfish-z3vu4tjborsnjhtvkrhcpytx
    namespace: vms
    uid: 50751c30-6ac4-4b39-8be8-d2b61734e5b3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: pending-manual, uid: c71a3875-a914-4d5a-a913-050da1ae603a}]
  spec: {source: {http: {url: 'http://127.0.0.1:18001/slow.iso'}}, storage: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
  status: {phase: ImportInProgress}
- apiVersion: cdi.kubevirt.io/v1beta1
  kind: DataVolume
  metadata:
    name: late-0-root
    namespace: waiting
    uid: a9a2f6df-743f-4052-95d8-cbe420dcc80c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: late-0, vcp-cluster: late}
    annotations:
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"30c1c1db-4c19-4189-b9a2-cd4782093edb"}'
  spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}}
  status: {phase: Succeeded}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: master-os
    namespace: adopted
    uid: f0ae4092-dbed-407d-a1b6-ac6b77d2c878
    labels: {app: containerized-data-importer}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-f0ae4092-dbed-407d-a1b6-ac6b77d2c878"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: master-os, uid: c17a63a9-e6ff-4754-bc65-d12f11e9830b}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}, volumeMode: Filesystem, volumeName: pvc-f0ae4092-dbed-407d-a1b6-ac6b77d2c878}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 120Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-os
    namespace: adopting
    uid: fc7ba58e-bc2e-4b2b-bd46-a3005274ffb4
    labels: {app: containerized-data-importer}
    annotations:
      guest.kubevirt-redfish.io/content: blank
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: server-os, uid: 006ad9b9-96fc-45fc-98c0-7788f847d718}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}, volumeMode: Filesystem, volumeName: pvc-fc7ba58e-bc2e-4b2b-bd46-a3005274ffb4}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 120Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-solo-0-9703b
    namespace: checked
    uid: 902faa11-33ab-439b-bc84-c793c291d983
    labels: {persistent-state-for: solo-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: solo-0, uid: 9703b7fa-a4ab-4182-9a82-19ecb87d62b5}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-902faa11-33ab-439b-bc84-c793c291d983}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: solo-0-root
    namespace: checked
    uid: 6279a083-52b6-43d5-8d9e-f903b5a8edc3
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: solo-0, vcp-cluster: solo}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-6279a083-52b6-43d5-8d9e-f903b5a8edc3"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: solo-0-root, uid: 4dfe7473-f05d-4113-b155-2b2c7c3baf65}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-6279a083-52b6-43d5-8d9e-f903b5a8edc3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-0-bc4aa
    namespace: cp
    uid: 1429c754-fcf5-46c0-90c9-76ed6d7202f6
    labels: {persistent-state-for: prod-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-0, uid: bc4aa7eb-d9e4-4ebf-a583-d4e26f3d9e11}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-1429c754-fcf5-46c0-90c9-76ed6d7202f6}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-1-6f178
    namespace: cp
    uid: 31e0aad5-c1c1-4ea2-aaa8-f051b448bfb1
    labels: {persistent-state-for: prod-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-1, uid: 6f1789aa-3b9b-463b-aa7c-edca216e1269}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-31e0aad5-c1c1-4ea2-aaa8-f051b448bfb1}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-prod-2-9455e
    namespace: cp
    uid: 86ad1e61-0930-49cd-ab95-fe23ff0900f7
    labels: {persistent-state-for: prod-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: prod-2, uid: 9455ec97-aafb-4ec8-ab69-1f13e9a2f558}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-86ad1e61-0930-49cd-ab95-fe23ff0900f7}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-etcd
    namespace: cp
    uid: b23213a2-6a28-4c29-8a04-14a48ab2c989
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-b23213a2-6a28-4c29-8a04-14a48ab2c989"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-0-etcd, uid: 21852c7d-9d66-45a8-9973-417f12b88d03}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block, volumeName: pvc-b23213a2-6a28-4c29-8a04-14a48ab2c989}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-0-root
    namespace: cp
    uid: f83ca2a6-3a3d-4e35-835d-19dd3c35c17c
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-0, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-f83ca2a6-3a3d-4e35-835d-19dd3c35c17c"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-0-root, uid: 8609060b-2930-4b3c-9768-ea9f1fa9ea7c}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block, volumeName: pvc-f83ca2a6-3a3d-4e35-835d-19dd3c35c17c}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 200Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-etcd
    namespace: cp
    uid: ae4e69b9-0d3a-4375-9fe5-338b9a79b0fe
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-ae4e69b9-0d3a-4375-9fe5-338b9a79b0fe"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-1-etcd, uid: 4d84fe5f-93e4-4626-b687-53b0e0d3a020}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block, volumeName: pvc-ae4e69b9-0d3a-4375-9fe5-338b9a79b0fe}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-1-root
    namespace: cp
    uid: 8aa8d81f-a732-4f9e-867e-80f1487c9a88
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-1, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-8aa8d81f-a732-4f9e-867e-80f1487c9a88"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-1-root, uid: 60dbbd3d-9202-497b-984f-89333bafebd2}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block, volumeName: pvc-8aa8d81f-a732-4f9e-867e-80f1487c9a88}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 200Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-etcd
    namespace: cp
    uid: 88b3028f-cf66-4cd2-90ad-01bafd6608e2
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Used","volume":"pvc-88b3028f-cf66-4cd2-90ad-01bafd6608e2"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-2-etcd, uid: dde0a4cc-ea9a-41d7-99fa-eecb6009c60a}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 40Gi}}, storageClassName: standard, volumeMode: Block, volumeName: pvc-88b3028f-cf66-4cd2-90ad-01bafd6608e2}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: prod-2-root
    namespace: cp
    uid: cf99b59a-ebe7-4c31-86de-41748caa8560
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: prod-2, vcp-cluster: prod}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-cf99b59a-ebe7-4c31-86de-41748caa8560"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: prod-2-root, uid: aa3c1e50-d050-473e-bb0e-345b80da7e80}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 200Gi}}, storageClassName: standard, volumeMode: Block, volumeName: pvc-cf99b59a-ebe7-4c31-86de-41748caa8560}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 200Gi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: fresh-0-root
    namespace: installing
    uid: f780cac8-247e-415b-962a-212705b5976c
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-0, vcp-cluster: fresh}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installing","for":"3b166c96-2679-4825-8dc5-eef588da3808","since":"2026-12-30T03:01:00Z"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: fresh-0-root, uid: f6f28faa-ff4d-4872-aa91-1c3fb82eee03}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-f780cac8-247e-415b-962a-212705b5976c}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: fresh-1-root
    namespace: installing
    uid: ee8bf648-5b8a-4471-81e4-d6b322df27a7
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-1, vcp-cluster: fresh}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"7862b70c-4dd8-45d4-afa1-f949a0637b01"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: fresh-1-root, uid: 98cba00f-3481-4eb3-82d3-1961257772e9}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-ee8bf648-5b8a-4471-81e4-d6b322df27a7}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: fresh-2-root
    namespace: installing
    uid: b105f634-d735-47c4-9934-62922f1d2801
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: fresh-2, vcp-cluster: fresh}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Blank","for":"4e90c2f5-e068-446a-b6b4-7214a61307fa"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: fresh-2-root, uid: 3619ee74-def8-4788-86de-fc7eb473303a}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-b105f634-d735-47c4-9934-62922f1d2801}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-ovn6r6hacrn6m4gubzbihkbr
    namespace: installing
    uid: b2c918b2-9381-4905-806e-1068af79170d
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      guest.kubevirt-redfish.io/content: live
      guest.kubevirt-redfish.io/content-sha256: ff9f34dd3bb22adcfd3dff46a7d77978b0f0446fc10f8193076bc5c77fd1b26b
      guest.kubevirt-redfish.io/content-size: '19'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: kubevirt-redfish-ovn6r6hacrn6m4gubzbihkbr, uid: a444a00e-cd59-49c7-848f-baed29e10f22}]
  spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: '1142278537'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-b2c918b2-9381-4905-806e-1068af79170d}
  status: {accessModes: [ReadWriteMany], capacity: {storage: '1142278537'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-fresh-0-3b166
    namespace: installing
    uid: b8a6ea1e-1bdd-44bf-97e4-e3023df1bea7
    labels: {persistent-state-for: fresh-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: fresh-0, uid: 3b166c96-2679-4825-8dc5-eef588da3808}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-b8a6ea1e-1bdd-44bf-97e4-e3023df1bea7}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-0-root
    namespace: replacing
    uid: a1054dde-e62a-4a9e-ac4c-4597b366320e
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-0, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-a1054dde-e62a-4a9e-ac4c-4597b366320e"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-0-root, uid: 04ddcf90-dff6-48bf-9672-80ee606c7a61}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-a1054dde-e62a-4a9e-ac4c-4597b366320e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-1-root
    namespace: replacing
    uid: d835b804-c44c-40d7-8da4-58085915d2e4
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-1, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-d835b804-c44c-40d7-8da4-58085915d2e4"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-1-root, uid: d85ec080-0dde-44fd-8afa-61b45d6f0465}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-d835b804-c44c-40d7-8da4-58085915d2e4}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: edge-2-root
    namespace: replacing
    uid: 564f4df4-e249-4745-bab3-79adb33b19f3
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: edge-2, vcp-cluster: edge}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installed","volume":"pvc-564f4df4-e249-4745-bab3-79adb33b19f3"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: edge-2-root, uid: ad1746e0-68ff-472e-b8b4-7f04499c188e}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-564f4df4-e249-4745-bab3-79adb33b19f3}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-0-38809
    namespace: replacing
    uid: 80454240-402e-4dc7-9fbf-b34a68d9bc3e
    labels: {persistent-state-for: edge-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-0, uid: 38809240-af11-4c3b-8bd2-6113b711f709}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-80454240-402e-4dc7-9fbf-b34a68d9bc3e}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-1-c67bb
    namespace: replacing
    uid: db915efd-8255-4c72-8625-131f3533b484
    labels: {persistent-state-for: edge-1}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-1, uid: c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-db915efd-8255-4c72-8625-131f3533b484}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-edge-2-6a0d2
    namespace: replacing
    uid: 890f00f0-a9ff-4677-88b2-d9ac39000b4b
    labels: {persistent-state-for: edge-2}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: edge-2, uid: 6a0d2ce2-08ae-4d4e-8e0d-ae91db61bc69}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-890f00f0-a9ff-4677-88b2-d9ac39000b4b}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: kubevirt-redfish-i5diltmsw37hf2ua5ife5voe
    namespace: vms
    uid: 84b1b727-3fe5-490e-9f33-af13424b4ec9
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      cdi.kubevirt.io/storage.deleteAfterCompletion: 'false'
      kubevirt-redfish.io/medium: Cd/1
      kubevirt-redfish.io/source: f8ff18f5091484c8
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: importer, uid: c64a7015-57bb-4dbc-b0b1-8826f323fe7c}]
  spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: '1181116006'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-84b1b727-3fe5-490e-9f33-af13424b4ec9}
  status: {accessModes: [ReadWriteMany], capacity: {storage: '1181116006'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-efi-2ee33
    namespace: vms
    uid: 983ea2aa-a514-4018-95e2-ea38f5f2ce08
    labels: {persistent-state-for: efi}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: efi, uid: 2ee33985-34c8-4236-bb40-3a4d15e9409f}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-983ea2aa-a514-4018-95e2-ea38f5f2ce08}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: late-0-root
    namespace: waiting
    uid: 3f593c8b-4aeb-42d8-baae-2dace8ae8077
    labels: {app: containerized-data-importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/member: late-0, vcp-cluster: late}
    annotations:
      guest.kubevirt-redfish.io/content: blank
      kubevirt-redfish.io/disk: '{"v":1,"state":"Installing","for":"488ad388-5693-4cf6-b1f2-4ed89a4ae0ec","since":"2026-12-30T03:00:51Z"}'
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, blockOwnerDeletion: true, controller: true, kind: DataVolume, name: late-0-root, uid: a9a2f6df-743f-4052-95d8-cbe420dcc80c}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: '137073424341'}}, storageClassName: standard, volumeMode: Filesystem, volumeName: pvc-3f593c8b-4aeb-42d8-baae-2dace8ae8077}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: '137073424341'}, phase: Bound}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: persistent-state-for-late-0-488ad
    namespace: waiting
    uid: 366e7938-5708-49e8-953b-5978753c7a80
    labels: {persistent-state-for: late-0}
    ownerReferences: [{apiVersion: kubevirt.io/v1, blockOwnerDeletion: true, controller: true, kind: VirtualMachine, name: late-0, uid: 488ad388-5693-4cf6-b1f2-4ed89a4ae0ec}]
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}, volumeName: pvc-366e7938-5708-49e8-953b-5978753c7a80}
  status: {accessModes: [ReadWriteOnce], capacity: {storage: 10Mi}, phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    name: kubevirt-redfish-i5diltmsw37hf2ua5ife5voe
    namespace: vms
    uid: 9342fd9c-4f85-49d1-a760-d62553f79c36
    labels: {app.kubernetes.io/component: importer, app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/claim: 84b1b727-3fe5-490e-9f33-af13424b4ec9, kubevirt-redfish.io/import-for: c64a7015-57bb-4dbc-b0b1-8826f323fe7c, sidecar.istio.io/inject: 'false'}
    annotations:
      linkerd.io/inject: disabled
      sidecar.istio.io/inject: 'false'
    ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: importer, uid: c64a7015-57bb-4dbc-b0b1-8826f323fe7c}]
  spec: {affinity: {}, automountServiceAccountToken: false, containers: [{args: [import, --to, /disk/disk.img, --message-to, /dev/termination-log], env: [{name: IMPORT_LIMIT, value: '1073741824'}, {name: IMPORT_SOURCES, value: '{"Schemes":null,"Hosts":null,"Networks":["127.0.0.1/32"],"Loopback":false,"Key":"datavolume.sources"}'}, {name: IMPORT_URL, value: 'https://127.0.0.1:18001/slow.iso'}], image: 'importer:test', name: importer, resources: {limits: {cpu: '1', memory: 256Mi}, requests: {cpu: 50m, memory: 64Mi}}, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}, terminationMessagePath: /dev/termination-log, volumeMounts: [{mountPath: /disk, name: image}]}], enableServiceLinks: false, nodeSelector: {kubevirt.io/schedulable: 'true', pool: hosts}, restartPolicy: OnFailure, securityContext: {fsGroup: 107, runAsGroup: 107, runAsNonRoot: true, runAsUser: 107, seccompProfile: {type: RuntimeDefault}}, volumes: [{name: image, persistentVolumeClaim: {claimName: kubevirt-redfish-i5diltmsw37hf2ua5ife5voe}}]}
  status: {phase: Pending}
- apiVersion: v1
  kind: Secret
  metadata:
    name: master-bmc
    namespace: adopted
    uid: 0898d482-210f-4d71-91f5-faeae17eb6ef
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: old}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: old, uid: 71ee6559-4573-431d-bebe-1abb015ff912}, {apiVersion: v1, kind: Namespace, name: adopted, uid: 8c19e552-0547-4ae7-b3e8-9b52341e0b4c}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: IBDM7YM2FYSS4FP2S3DPLQ5YKZ
    username: master-ygit5
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-accounts
    namespace: bmc
    uid: c95544aa-ae42-4d5e-8ae6-9d309b6966e1
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    operator: '{"v":1,"hash":"$2a$10$NUSUeb9IpLPbooJYfdZG7efHcVr4FUX3rONyrDECN8LGt8iH/d7xy","role":"Operator","chassis":["vms"]}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-admin
    namespace: bmc
    uid: d4dd82ea-f626-420b-9972-147c4e2f6781
    labels: {app.kubernetes.io/component: server, app.kubernetes.io/name: kubevirt-redfish}
    annotations:
      kubevirt-redfish.io/password-source: server
  type: kubernetes.io/basic-auth
  stringData:
    password: ZWWVOWDSNCEXQKHQGCQ5ODT73L
    username: admin
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-bmc-credentials
    namespace: bmc
    uid: 5d5c13f2-b053-4f58-b7f7-078c87a78de6
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    38809240-af11-4c3b-8bd2-6113b711f709: '{"v":1,"namespace":"replacing","name":"edge-0","username":"edge-0-jpoxj","hash":"$2a$10$us1rNoTp/4F16f/HmZh5meQeXioYxrGnsR1vsaBgJOFGUq16av9FC","source":"IxjLX/KI"}'
    3b166c96-2679-4825-8dc5-eef588da3808: '{"v":1,"namespace":"installing","name":"fresh-0","username":"fresh-0-y54ch","hash":"$2a$10$SAkuYqw4RroCn34WYN9tj.mV4y2KnzmjiTLylC7LvBkGFHzmnWEwy","source":"1NvGGtrA"}'
    488ad388-5693-4cf6-b1f2-4ed89a4ae0ec: '{"v":1,"namespace":"waiting","name":"late-0","username":"late-0-f23ly","hash":"$2a$10$U/.S7qBl/Nkp0q89rk3bbeoyK5wJiqMuokymoOoG4bGoeaUTSwgWu","source":"RNF2fP9h"}'
    4e90c2f5-e068-446a-b6b4-7214a61307fa: '{"v":1,"namespace":"installing","name":"fresh-2","username":"fresh-2-c2uma","hash":"$2a$10$/alUUdZDK8yfL4fr6p8zWutkhXNMfW.CB1/8qNrk6GIv1PJ6ZOk/u","source":"Snohe/YG"}'
    6a0d2ce2-08ae-4d4e-8e0d-ae91db61bc69: '{"v":1,"namespace":"replacing","name":"edge-2","username":"edge-2-vrl5j","hash":"$2a$10$Hhz53aU9FicvihCIO3FK0emFWQUMLBCsr8FaEiJyYdrOAVg1K0pvq","source":"Q7TNQRUp"}'
    6f1789aa-3b9b-463b-aa7c-edca216e1269: '{"v":1,"namespace":"cp","name":"prod-1","username":"prod-1-xu3rg","hash":"$2a$10$qdUMYYiUsf74Z30lNUYprOOC0SsCmRhz6D/aruTOMh/KUXF8ecBjy","source":"JDhT2KNi"}'
    7862b70c-4dd8-45d4-afa1-f949a0637b01: '{"v":1,"namespace":"installing","name":"fresh-1","username":"fresh-1-3un25","hash":"$2a$10$KaMWYmsQ.RJ5iAB5jxp8tOGc7CvSECyPkN0xXF5NmPJYpNWvicl.G","source":"tukBPSHs"}'
    9455ec97-aafb-4ec8-ab69-1f13e9a2f558: '{"v":1,"namespace":"cp","name":"prod-2","username":"prod-2-5bvow","hash":"$2a$10$1M6KQTQJwiFBenmS.59yWeKSsvl/7F3xWWispZ8auL9F0lQn0hshq","source":"1MS2XRev"}'
    9703b7fa-a4ab-4182-9a82-19ecb87d62b5: '{"v":1,"namespace":"checked","name":"solo-0","username":"solo-0-2lwip","hash":"$2a$10$nR8EcR7F.G2LRp.cFOxLRuPTIv35YjwkxLfjo9/j5AkSFDoC8o6ba","source":"u9BSyePZ"}'
    bc4aa7eb-d9e4-4ebf-a583-d4e26f3d9e11: '{"v":1,"namespace":"cp","name":"prod-0","username":"prod-0-xaw6s","hash":"$2a$10$5LiMX4GSsOI3EJ1BOcsh1uIiI8G6iljG/1a1hFdn8X1rJug2SX26i","source":"zy5Bl85N"}'
    c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec: '{"v":1,"namespace":"replacing","name":"edge-1","username":"edge-1-wuaje","hash":"$2a$10$qIqBQa94/PQnedEV5selaOTnDSk.HQ.PyDG5MyxDWEH3nqA.3nyWy","source":"ln5ci/C4"}'
    e6b29c98-4103-4c7e-8d47-276e3189f631: '{"v":1,"namespace":"adopted","name":"master","username":"master-ygit5","hash":"$2a$10$Gq8Y0kRomjpFWk8hkBHB0Ouv.aCCELCrQA9bPlfyJfnHIgfrxlDqS","source":"TJFpx+IB","controlPlane":"old"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-guard
    namespace: bmc
    uid: 58fae6ec-0bb2-4948-96de-32299ac12a2c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData:
    previous.crt: ''
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIIDLzCCAhegAwIBAgIIZEDKA5hRr9YwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTg1OTk2NTMwHhcNMjYxMjMwMDIwMDUwWhcNMjcx\nMjMwMDIwMDUwWjAfMR0wGwYDVQQDDBRsb2NhbGhvc3RAMTc5ODU5OTY1NDCCASIw\nDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAPTcn10ECzvHXb0ntUECOOMaicyt\nNPfwgTU6GJjoG3XI4lxK+ZHkutulfVHD8ZgSuUv9pWbxqPQAuexQT/RIRF35Q4/O\nBR1enYHBM2Lgy3MrqTWpWlCaJBfOxtJJQ8gZnJdmQVAog83FMr5wh8lHQikAB4pU\n9e9p0FBehAfcqJCFf0+jL2JfyyqPcXZwZ50PUVcFaebnGOHYu86/O7/MP45ACqiv\n5qzp7+GMo5Kou4LN7aCtd1Cx2bcX2AQyzbgvdhsSTxwGQFewbnCWFwQCEoiurT8u\n/q9IIP22mSvsgGPjatBZoGFJ65t4zPdXEQU7GCtayAz07OnA/VTxvcVzCjcCAwEA\nAaNsMGowDgYDVR0PAQH/BAQDAgWgMBMGA1UdJQQMMAoGCCsGAQUFBwMBMAwGA1Ud\nEwEB/wQCMAAwHwYDVR0jBBgwFoAUH2W7xBZU2lwx4H7SlrhAoB9plnEwFAYDVR0R\nBA0wC4IJbG9jYWxob3N0MA0GCSqGSIb3DQEBCwUAA4IBAQBYmZECpF/pLi1wDKlH\nqkOtJmmfg5kMDnDaBZrgIC/c+JCdxGeo+9uWOvqtbWcx4Ok/damnCyLjeyDiaBu4\nuLi7X1U8WsmVaIbWeiA6JlyD0bisDAXgvLRTrA3qlEnDLDDhR8NKXUTFX0BIf4ld\nIh1FZxygT7iWffMHYIXcD/RA8pwvPigmnE03k7DEehPXE7Ur3cVppStSrYOQtsBf\n8MhC7LPflfUWm8qcM8TKmmTAtTcYoZvj+woVd0TIdvkL9+vJAFqATUkQYQfsGfrb\nYxlliLjx3Kr/g45CXbau2dpZDS0ybdoEO57HkdqrT2/PcEDPrpZXGR5o1QF3rsRw\ni4Ee\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDCDCCAfCgAwIBAgIIeW25JFKL+BkwDQYJKoZIhvcNAQELBQAwIjEgMB4GA1UE\nAwwXbG9jYWxob3N0LWNhQDE3OTg1OTk2NTMwHhcNMjYxMjMwMDIwMDUwWhcNMjcx\nMjMwMDIwMDUwWjAiMSAwHgYDVQQDDBdsb2NhbGhvc3QtY2FAMTc5ODU5OTY1MzCC\nASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBALtosWhaneHbiiue7EhgNbxS\nBTdoo9oez6pye1lOLgE+xbbgaS8TUi83TK5uCiiFgmypgoArzAPQ0LImHpic40l1\nc3JekpB5kTS2dmFF4jIEgkZji0VIairjLZqIwYSvN2eePefALYOPx3hGPuijdb4N\n7GwVRtG1lQI/t7ULDaYOj04YAH9xorz1XTF1cbeZNyOIKRmmfzRmgxdKeMKpDfpG\nUdMffZ3V7ruAjG1YpgpW6C8fNwvsIsc1uDW/ep2xjd9eE/fcg5QkhGoJ4vcmjhw+\ni7rMMfqOghvr6TzZpWUz8ElrutiWpBuNfiIQtA9+vTl2MGWgFMSEQfPMUnFppE8C\nAwEAAaNCMEAwDgYDVR0PAQH/BAQDAgKkMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0O\nBBYEFB9lu8QWVNpcMeB+0pa4QKAfaZZxMA0GCSqGSIb3DQEBCwUAA4IBAQCMjCSB\nCi/rGn9RnzbYz3AmjE1cwtowsWaf8cQFAuW36FcdcI2iVC8Zs5YnHbQG8xGlMGgb\nQtSgkRIp13NueLrUD8zKJpimAc2M/mW2MI9ryRQFfX7FinEsJmNPyc9jOCObnzJD\nLcWlt/ArB8wLptu45UIwodTKeWhYm6pUzRwM0BnVS6spPvJeyxN6PTs1R/atEQUF\n15Pv1MoAMvW5wI7/EiMb0Pf1RVB6NqRAwuSGbMMl9KMYNLG9nAO/bpiBF+DPz6Ee\nhGiJtwWo32cD2TetNyknNzR38MXPmXulzVc5PjnQZfqVl30KvxhS6G4gOGRFT7X5\nT3YXJ00U4TVcMSju\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN RSA PRIVATE KEY-----\nMIIEogIBAAKCAQEA9NyfXQQLO8ddvSe1QQI44xqJzK009/CBNToYmOgbdcjiXEr5\nkeS626V9UcPxmBK5S/2lZvGo9AC57FBP9EhEXflDj84FHV6dgcEzYuDLcyupNala\nUJokF87G0klDyBmcl2ZBUCiDzcUyvnCHyUdCKQAHilT172nQUF6EB9yokIV/T6Mv\nYl/LKo9xdnBnnQ9RVwVp5ucY4di7zr87v8w/jkAKqK/mrOnv4Yyjkqi7gs3toK13\nULHZtxfYBDLNuC92GxJPHAZAV7BucJYXBAISiK6tPy7+r0gg/baZK+yAY+Nq0Fmg\nYUnrm3jM91cRBTsYK1rIDPTs6cD9VPG9xXMKNwIDAQABAoIBAAr2yAH7uN8L3cQm\n/4QyK8brfMkX5lvFvptaBxjtp7Ed9hjI2KTyN3W3UsWy/uHe0MI40MurvXNzht+w\nduwKwljs3NwXDv6SKn5RXtIqG6IEDfcTprIePMh+H0PyOOFAWFUlJH6I2eIAVvXV\nBxd5o9o/IJdOl5aJR+UZXlMVy8xwv2cyFcrowZIts5SRHQL6XfLG3DGO9Ta8Wnn0\nBcxob7QsENkBG7wnXRSIvbkkogjmnBNWOlEWbYlCBQgiUFkWTrSTC8zdrSEK/1w1\n4NibbkPDAfOpW7DNiicKKueELD/q8rxOzwnRa3tLsYnAVYhkshoS6dH+twe77PVk\noFTn8D0CgYEA+gZ79HWk0RwUVhOm5GHcDvcyVW7jVR8jwXPK1rZPxq2q9taItzbQ\nkY2dB+i7HRPutk4Lz7yMXgQ1gm5Dl/bL+zYWTeL+QoSKtJkeheY+QaB0j0/VptJQ\nGe/6o++X2q3IWMKybWsXCd1VFzf5pFfOmvWkJKnxs0QzIQpJNN4QYpMCgYEA+raM\n/o53JqQSAZVpdOqPK8RiEM/ZpgoEpsEnc1mjMjR7Vymc75SJXJePn6/UTejRbz88\n9/DnGOKviVkZb0wrtZ2wYV3kLkQyYke4uo479DjEgF5J6jwJyM1pb4b/6n2aE2IY\nfbaxcCPYAHjBxGAcZ66fv1rD+bSmceCGn4oPjE0CgYA9ZSw5Ck5vnuKLhIXd3P3p\nmt/8RJ+EPoJMNb/gW6JZWjn6JRIrU0WCCHFACPExobxjfeS+nUEmsQfmwGbOwSaz\nyENP2uautNdOo67wGGq/OMSGkIcZUNmklN5KNUJny3a//QdNgReGL5h+fBtMNNei\nC6HD8wtMBvo7KchyN/l0CwKBgBKLzoJGJ6pEGNDlLJfpgg3KyTZVKdSOiSmMwE5Y\nIypjl3wrJ+DRLBgdXhKB/0KEJnoEQ45T08STgEi4vpjtGY6ly5ZoS6jggpmilJe4\nTdcTG/YjA3TAXDjueQ42/ldqUyt75jPmf9m7zQ674BmWwoMo98g//p9KLcXexhan\nL99BAoGAPgloe9MsLvuDr0henyS4h0YFVwuh8Dw7Q6xf3y4pm6fB1vt5n9WUIGwp\n1hdDHdAzq13qC1W15IOe1FKVg6R5E8TIcsadn6HbbURME7UqH8Vge1BP8HsJ2ybG\nbN+tw3MfyShqnAWfESigMrbkMmFxvPBdD+9heD/mRcDxurJTOKE=\n-----END RSA PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-sessions
    namespace: bmc
    uid: 133a6f14-f2c5-445f-92ea-8a39b7f0f644
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    3aedde223f52c9bb: '{"v":1,"user":"root@vms.labelled","owner":"root@vms.labelled#befce353b3b7cca1f56885cc","token":"F0CJtwYvBdILOkyn6G2hLYz77v4iyUAY/jBpiuDcGvo=","proof":"RAnX+HB3hcUJ7uQkZeHskJFg3cQaZWXZ2qbnPcQwuKQ=","created":1798599678,"used":1798599678,"from":"127.0.0.1"}'
    c838b98638422cd2: '{"v":1,"user":"operator","owner":"operator","token":"rewjhcEP55DVLKiemBNeg5OOzj9e7s/Rqk6b3qgOvJk=","proof":"rwxSFpXro/7PsoBCgK81qssRQhtwvZUKk+zdeiDvJXE=","created":1798599676,"used":1798599676,"from":"127.0.0.1"}'
    timeout: 2h0m0s
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-subscriptions
    namespace: bmc
    uid: ab05d2bf-597c-4a0a-a9a0-db1deafefc2f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: Opaque
  stringData:
    a16210494fd1e8f9: '{"v":1,"user":"admin","destination":"http://127.0.0.1:18001/events","context":"released","headers":{"X-Subscriber":"released"},"retry":"RetryForever","filter":{"messages":["ResourceEvent.ResourcePoweredOn"],"origins":["/redfish/v1/Systems/vms.pending"],"subordinates":true},"created":"2026-12-30T03:01:18.818606119Z"}'
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-tls
    namespace: bmc
    uid: 9bd9f9c5-ea30-464d-a2f9-70ff92578a95
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  type: kubernetes.io/tls
  stringData:
    tls.crt: "-----BEGIN CERTIFICATE-----\nMIICZTCCAgugAwIBAgIUUUW5Vaalid/5L//bwcEsv9pC9WwwCgYIKoZIzj0EAwIw\nNjEZMBcGA1UEChMQa3ViZXZpcnQtcmVkZmlzaDEZMBcGA1UEAxMQa3ViZXZpcnQt\ncmVkZmlzaDAeFw0yNjEyMzAwMjAwMzZaFw0zNjEyMjcwMzAwMzZaMDYxGTAXBgNV\nBAoTEGt1YmV2aXJ0LXJlZGZpc2gxGTAXBgNVBAMTEGt1YmV2aXJ0LXJlZGZpc2gw\nWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQy5m1d560Se4VtypoFvsm8ggmj/2Cz\n8733nzq5HrzIqlnBcHRVheolK96nLE1/ZV5CqfeYGwJSojjYpXrLtOlao4H2MIHz\nMA4GA1UdDwEB/wQEAwIHgDATBgNVHSUEDDAKBggrBgEFBQcDATAMBgNVHRMBAf8E\nAjAAMB0GA1UdDgQWBBTV1oETPYvgxLMgshCAAGxhbr3XxjCBngYDVR0RBIGWMIGT\ngglsb2NhbGhvc3SCFGt1YmV2aXJ0LXJlZGZpc2guYm1jghhrdWJldmlydC1yZWRm\naXNoLmJtYy5zdmOCJmt1YmV2aXJ0LXJlZGZpc2guYm1jLnN2Yy5jbHVzdGVyLmxv\nY2FshwTAAAIChxD9AAAAAAAAAAAAAAAAAAAChwR/AAABhxAAAAAAAAAAAAAAAAAA\nAAABMAoGCCqGSM49BAMCA0gAMEUCICts4E/vD8pvX8PgfoobJfoBU0oObXfJlyA7\nNX67kc+UAiEAq1CJHWG8aaREpSLuVk1OSev+qr0MXYM5/gJuWxdBaYQ=\n-----END CERTIFICATE-----\n"
    tls.key: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQguyuL61fhpj/OqXo0\ntIEJpKwdWfBQxZdUoPGXuSnG46+hRANCAAQy5m1d560Se4VtypoFvsm8ggmj/2Cz\n8733nzq5HrzIqlnBcHRVheolK96nLE1/ZV5CqfeYGwJSojjYpXrLtOla\n-----END PRIVATE KEY-----\n"
- apiVersion: v1
  kind: Secret
  metadata:
    name: solo-0-bmc
    namespace: checked
    uid: 93e852ae-619e-466b-be9a-0cd47841b920
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: solo, uid: e9abd6d3-943e-4c83-beed-68e556e69963}, {apiVersion: v1, kind: Namespace, name: checked, uid: ad5da2d3-e0de-4882-8734-c5b0f4699f85}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: 7LINLQCN3E662KUQV7POV6CXRJ
    username: solo-0-2lwip
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-0-bmc
    namespace: cp
    uid: f9dc6070-f816-4004-b53f-faffc004fcb3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: J2ZSK4CAUAZYQ3XWOQ4FWRNVIL
    username: prod-0-xaw6s
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-1-bmc
    namespace: cp
    uid: 8d8c6c3b-cbe3-4e90-9695-8cea7e119e8d
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: TMBJDPRT7AQ4WXHR2NKD66UAFH
    username: prod-1-xu3rg
- apiVersion: v1
  kind: Secret
  metadata:
    name: prod-2-bmc
    namespace: cp
    uid: d3d4f15b-828e-4576-8c68-02a1b88bace0
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: 5UZYJV4YRDLCMIO4TGPSVJNM6C
    username: prod-2-5bvow
- apiVersion: v1
  kind: Secret
  metadata:
    name: fresh-0-bmc
    namespace: installing
    uid: dce05e8d-b08d-47d0-bbf1-9f118524e72f
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: R2G6CPS3DLFLCFOAKU236CPIFM
    username: fresh-0-y54ch
- apiVersion: v1
  kind: Secret
  metadata:
    name: fresh-1-bmc
    namespace: installing
    uid: 64f125d4-44f3-41b7-b8f9-b68f3bd8af8b
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: D5P5QOUBG7NIEQKGW6GYSOFVOD
    username: fresh-1-3un25
- apiVersion: v1
  kind: Secret
  metadata:
    name: fresh-2-bmc
    namespace: installing
    uid: 300ca91b-1cbd-43e9-ace2-699f1bbf4f61
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: NVJTBLITAGX5J353E6P25ZAONY
    username: fresh-2-c2uma
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-0-bmc
    namespace: replacing
    uid: 38dd8977-3584-4dc3-a2ef-44d4f8986604
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: 663MFUVKRE7UBXM43OW7USMBYK
    username: edge-0-jpoxj
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-1-bmc
    namespace: replacing
    uid: 98f78973-1f1c-41ab-8bb6-c403556f19a6
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: OIZLVFCLSPJLR2V7HDEFSZQTKK
    username: edge-1-wuaje
- apiVersion: v1
  kind: Secret
  metadata:
    name: edge-2-bmc
    namespace: replacing
    uid: 615ecb58-d8bd-4cbb-add2-742475b9e8dc
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: 46GL2MAGVPUSSQ5BJCH3FA4HOW
    username: edge-2-vrl5j
- apiVersion: v1
  kind: Secret
  metadata:
    name: kubevirt-redfish-i3kc2d7c73ck4xxtg7jlxkow
    namespace: vms
    uid: 2e6af8f9-d787-4818-a468-f83c5bdf93a2
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    ownerReferences: [{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, name: kubevirt-redfish-i3kc2d7c73ck4xxtg7jlxkow, uid: c76cdce3-67be-4527-9493-2636779e8a34}]
  type: Opaque
  stringData:
    accessKeyId: reader
    secretKey: image-password
- apiVersion: v1
  kind: Secret
  metadata:
    name: labelled-bmc
    namespace: vms
    uid: e0549931-d2c8-4939-bc25-fc79783d963a
    labels: {kubevirt-redfish.io/bmc-credentials: 'true'}
  type: kubevirt-redfish.io/bmc-credentials
  stringData:
    password: vm-password
    username: root
- apiVersion: v1
  kind: Secret
  metadata:
    name: late-0-bmc
    namespace: waiting
    uid: d8d8c936-b4f4-4187-a34a-92e1c6a0cca3
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, kubevirt-redfish.io/bmc-credentials: 'true', vcp-cluster: late}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, blockOwnerDeletion: true, controller: true, kind: VirtualizedControlPlane, name: late, uid: 30c1c1db-4c19-4189-b9a2-cd4782093edb}, {apiVersion: v1, kind: Namespace, name: waiting, uid: 78a24d6c-c79f-497e-a5f5-723f2f0b56b3}]
  immutable: true
  type: kubernetes.io/basic-auth
  stringData:
    password: B46Y33OOUDYGYOSALD2QZTIH6Y
    username: late-0-f23ly
- apiVersion: v1
  kind: Event
  metadata:
    name: audited.18f5e8d776a11019
    namespace: vms
    uid: 2d00ec16-53e2-4cfc-a793-575473ec512e
    annotations:
      kubevirt-redfish.io/audit: '{"v":1,"at":"2026-12-30T03:00:38.310260761Z","request":"PATCH /redfish/v1/Systems/vms.audited properties=\"IndicatorLED\" indicator=\"Lit\"","status":200,"user":"admin","owner":"admin","from":"127.0.0.1"}'
  count: 1
  firstTimestamp: '2026-12-30T03:00:38Z'
  involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: audited, namespace: vms, uid: ec9b41d4-4f69-458e-9663-f08bba2c7c4d}
  lastTimestamp: '2026-12-30T03:00:38Z'
  message: User "admin" set indicator="Lit"
  reason: RedfishSettingsChanged
  reportingComponent: kubevirt-redfish
  reportingInstance: ''
  source: {component: kubevirt-redfish}
  type: Normal
- apiVersion: v1
  kind: Event
  metadata:
    name: console.18f5e8e8cdb6f777
    namespace: vms
    uid: 66b60144-f824-4a2f-9ca4-fdeb1db44375
    annotations:
      kubevirt-redfish.io/console: '{"v":1,"console":"SerialConsole","user":"operator","since":"2026-12-30T03:01:52.785659646Z","at":"2026-12-30T03:01:52.785758071Z","takesOver":true}'
  count: 1
  firstTimestamp: '2026-12-30T03:01:52Z'
  involvedObject: {apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: console, namespace: vms, uid: d44fbcb1-e228-46c9-aa9a-80c75beee570}
  lastTimestamp: '2026-12-30T03:01:52Z'
  message: User "operator" opened the SerialConsole
  reason: RedfishConsoleOpened
  reportingComponent: kubevirt-redfish
  reportingInstance: ''
  source: {component: kubevirt-redfish}
  type: Normal
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-evictions
    namespace: bmc
    uid: 3559e0fe-6cf0-4168-8707-47c92513f045
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
    annotations:
      kubevirt-redfish.io/admissions: '{"e6ce9377-2a4d-4304-a736-1c4602689257":"2026-12-30T03:01:12.904752562Z"}'
  spec: {}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-maintenance
    namespace: bmc
    uid: 55476f0a-d8bb-4ecb-a081-9c86e7a37e25
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish}
  spec: {acquireTime: '2026-12-30T03:00:50.693945Z', holderIdentity: firmware-update}
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    name: kubevirt-redfish-target-health
    namespace: bmc
    uid: 9f482dd1-5a4f-406b-8dbc-309d774f8f88
    annotations:
      kubevirt-redfish.io/namespaces: adopted,adopting,checked,cp,installing,replacing,waiting
      kubevirt-redfish.io/stale: ''
  spec: {leaseDurationSeconds: 120, renewTime: '2026-12-30T03:01:11.185152Z'}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: old
    namespace: adopted
    uid: a5a497e1-8e0b-41fc-aedd-d5fd06138c33
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: old}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: old, uid: 71ee6559-4573-431d-bebe-1abb015ff912}, {apiVersion: v1, kind: Namespace, name: adopted, uid: 8c19e552-0547-4ae7-b3e8-9b52341e0b4c}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: old}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: solo
    namespace: checked
    uid: 51853df6-c033-4cde-9bd7-3504fb2efb4a
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: solo}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: solo, uid: e9abd6d3-943e-4c83-beed-68e556e69963}, {apiVersion: v1, kind: Namespace, name: checked, uid: ad5da2d3-e0de-4882-8734-c5b0f4699f85}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: solo}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: prod
    namespace: cp
    uid: 9a14f85e-3407-4d38-9c8a-f509e4aec51e
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: prod}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: prod, uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd}, {apiVersion: v1, kind: Namespace, name: cp, uid: 16fd70d9-2338-48e7-a599-d7ca42502296}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: prod}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: fresh
    namespace: installing
    uid: a80a88b4-e11e-4227-bb84-067a42e1e21c
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: fresh}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: fresh, uid: 656b34b9-3a33-428d-805b-d575d9761123}, {apiVersion: v1, kind: Namespace, name: installing, uid: 402dab31-005e-4a11-bf94-63487e03178a}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: fresh}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: edge
    namespace: replacing
    uid: d0586827-1073-4e03-973c-59406f1d2491
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: edge}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: edge, uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b}, {apiVersion: v1, kind: Namespace, name: replacing, uid: 8487b59e-0c34-4175-9a06-a3a804a354b8}]
  spec: {minAvailable: 2, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: edge}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: late
    namespace: waiting
    uid: 72e4ae2d-7da0-428d-bbae-3324234ed5de
    labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: late}
    ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, controller: true, kind: VirtualizedControlPlane, name: late, uid: 30c1c1db-4c19-4189-b9a2-cd4782093edb}, {apiVersion: v1, kind: Namespace, name: waiting, uid: 78a24d6c-c79f-497e-a5f5-723f2f0b56b3}]
  spec: {minAvailable: 1, selector: {matchLabels: {kubevirt.io: virt-launcher, vcp-cluster: late}}, unhealthyPodEvictionPolicy: IfHealthyBudget}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: late
    namespace: waiting
    uid: 30c1c1db-4c19-4189-b9a2-cd4782093edb
    generation: 1
    creationTimestamp: '2026-12-30T03:00:36Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: cordoned}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:00:51Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'late-0 is waiting for a cordoned node, which is expected without a spare node', observedGeneration: 1, reason: AwaitingHost, status: 'False', type: Placed}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'member late-0 of late is pending: no node is available', observedGeneration: 1, reason: AwaitingInstaller, status: 'True', type: Installing}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 0 of 1 members are healthy, observedGeneration: 1, reason: NotInstalled, status: 'False', type: Available}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: '', observedGeneration: 1, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 1, reason: AwaitingInstallation, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: cordoned is cordoned; host-0 is not selected; host-1 is not selected; host-2 is not selected; spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 0, members: [{bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/waiting.late-0', bmcSecretName: late-0-bmc, data: FirstInstallation, disks: [{claimName: late-0-root, name: root, uid: 3f593c8b-4aeb-42d8-baae-2dace8ae8077}], instance: b81c14bf-7aba-4b3f-8e59-b5eff3aa0b36, macAddress: '02:f9:40:1a:a7:65', message: no node is available, name: late-0, phase: Pending, revision: r9b708043877b, rootVolume: 3f593c8b-4aeb-42d8-baae-2dace8ae8077, vm: 488ad388-5693-4cf6-b1f2-4ed89a4ae0ec}], observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: old
    namespace: adopted
    uid: 71ee6559-4573-431d-bebe-1abb015ff912
    generation: 5
    creationTimestamp: '2026-12-30T03:01:01Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/restart: b2bac2b2-4773-481b-86d2-68b6fa7ce382
      kubevirt-redfish.io/used-members: master
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'false'}, resetProtection: Warn}, cpu: 4, deletionPolicy: Retain, firmware: BIOS, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, members: [{name: master, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{disk: {bus: virtio}, name: root}], interfaces: [{macAddress: '02:00:5e:00:53:27', name: net}]}, firmware: {uuid: e7363e9f-c4b9-4402-9b2d-ac5d583f4670}, machine: {type: q35}}, volumes: [{dataVolume: {name: master-os}, name: root}]}}, volumes: [{accessMode: ReadWriteOnce, claimName: master-os, size: 120Gi, volumeMode: Filesystem}]}], memory: 16Gi, networks: [{binding: bridge, name: net, networkAttachmentDefinition: machines}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {accessMode: ReadWriteOnce, size: 120Gi, volumeMode: Filesystem}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:01:02Z', message: '', observedGeneration: 3, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-30T03:01:01Z', message: host-1, observedGeneration: 3, reason: Placed, status: 'True', type: Placed}, {lastTransitionTime: '2026-12-30T03:01:01Z', message: '', observedGeneration: 3, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2026-12-30T03:01:03Z', message: 1 of 1 members are healthy, observedGeneration: 3, reason: Healthy, status: 'True', type: Available}, {lastTransitionTime: '2026-12-30T03:01:03Z', message: '', observedGeneration: 3, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2026-12-30T03:01:02Z', message: '', observedGeneration: 3, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-30T03:01:01Z', message: "VirtualMachine master: eviction-strategy: It sets no eviction strategy, so the cluster default applies.\nVirtualMachine master: readiness-probe: It has no readiness probe and its target cluster is not connected, so nothing checks the guest.\nVirtualMachine master: firmware: It sets no firmware, so it boots with KubeVirt's default, BIOS, but installers document bootMode UEFI.\nVirtualMachine master: termination-grace-period: It sets no termination grace period: a drain forces the guest off 30 s after requesting shutdown.", observedGeneration: 3, reason: Findings, status: 'False', type: Compliant}, {lastTransitionTime: '2026-12-30T03:01:01Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 3, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2026-12-30T03:01:03Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 405m CPU and 16.32Gi of memory: cordoned is not selected; host-0 lacks cpu (0 free, 405m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.32Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 405m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.32Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 405m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.32Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Failed): The NetworkAttachmentDefinition of network net does not exist. Fix: create it (requires Multus), or correct spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 400m CPU for 4 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.", observedGeneration: 3, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 1, members: [{bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/adopted.master', bmcSecretName: master-bmc, data: Used, disks: [{claimName: master-os, name: root, uid: f0ae4092-dbed-407d-a1b6-ac6b77d2c878}], guestAgent: true, host: host-1, installed: true, instance: b2bac2b2-4773-481b-86d2-68b6fa7ce382, macAddress: '02:00:5e:00:53:27', name: master, phase: Healthy, readySince: '2026-12-30T03:00:36Z', revision: r881b0d0e693c, rootVolume: f0ae4092-dbed-407d-a1b6-ac6b77d2c878, vm: e6b29c98-4103-4c7e-8d47-276e3189f631}], observedGeneration: 3}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: new
    namespace: adopting
    uid: 60c94296-b7b1-431e-b596-5c5d3019774c
    generation: 1
    creationTimestamp: '2026-12-30T03:01:14Z'
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'false'}, resetProtection: Warn}, cpu: 4, deletionPolicy: Retain, firmware: BIOS, health: {installTimeout: 3h, stabilization: 1m, startTimeout: 10m}, members: [{name: server, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{disk: {bus: virtio}, name: root}], interfaces: [{macAddress: '02:00:5e:00:53:28', name: net}]}, firmware: {uuid: cacc8005-947e-4ec5-8e3a-d8b4badd8487}, machine: {type: q35}}, volumes: [{dataVolume: {name: server-os}, name: root}]}}, volumes: [{accessMode: ReadWriteOnce, claimName: server-os, size: 120Gi, volumeMode: Filesystem}]}], memory: 16Gi, networks: [{binding: bridge, name: net, networkAttachmentDefinition: machines}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {accessMode: ReadWriteOnce, size: 120Gi, volumeMode: Filesystem}, terminationGracePeriodSeconds: 300}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: prod
    namespace: cp
    uid: 2f8768cb-2547-4c1f-930b-e3df3e1e9cdd
    generation: 1
    creationTimestamp: '2026-12-30T03:00:36Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/used-members: prod-0,prod-1,prod-2
  spec: {acceptedRules: [pinned-disk], architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Refuse, url: 'https://bmc.apps.hosting.example.com'}, cpu: 12, dataDisks: [{name: etcd, size: 40Gi, storageClassName: standard, volumeMode: Block}], deletionPolicy: Retain, deletionProtection: true, firmware: UEFISecureBoot, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 32Gi, networks: [{macAddresses: ['02:00:5e:00:53:10', '02:00:5e:00:53:11', '02:00:5e:00:53:12'], name: machines, networkAttachmentDefinition: machines}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 200Gi, storageClassName: standard, volumeMode: Block}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}, spec: {domain: {devices: {disks: [{dedicatedIOThread: true, name: etcd}]}, resources: {requests: {cpu: '12'}}}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:01:07Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: more than one member is on host-1, observedGeneration: 1, reason: SharedHost, status: 'False', type: Placed}, {lastTransitionTime: '2026-12-30T03:01:08Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2026-12-30T03:00:56Z', message: 3 of 3 members are healthy, observedGeneration: 1, reason: Healthy, status: 'True', type: Available}, {lastTransitionTime: '2026-12-30T03:01:06Z', message: '', observedGeneration: 1, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2026-12-30T03:01:07Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-30T03:01:07Z', message: 'ControlPlane prod: shared-host: prod-1 and prod-2 run on host-1, so one node failure takes down several members.', observedGeneration: 1, reason: Findings, status: 'False', type: Compliant}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 1, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2026-12-30T03:00:52Z', message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 12005m CPU and 32.38Gi of memory: cordoned is not selected; host-0 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 12005m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 32.38Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Failed): The NetworkAttachmentDefinition of network machines does not exist. Fix: create it (requires Multus), or correct spec.networks.\nstorage (Warning): Disk root: StorageProfile standard does not list its modes, so its PVCs may never bind. Fix: use an accessMode and volumeMode that the storage supports.\nstorage (Warning): Disk etcd: StorageProfile standard does not list its modes, so its PVCs may never bind. Fix: use an accessMode and volumeMode that the storage supports.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 1, healthyMembers: 3, members: [{bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-0', bmcSecretName: prod-0-bmc, data: Used, disks: [{claimName: prod-0-root, name: root, uid: f83ca2a6-3a3d-4e35-835d-19dd3c35c17c}, {claimName: prod-0-etcd, name: etcd, uid: b23213a2-6a28-4c29-8a04-14a48ab2c989}], guestAgent: true, host: host-0, installed: true, instance: e6ce9377-2a4d-4304-a736-1c4602689257, macAddress: '02:00:5e:00:53:10', name: prod-0, phase: Healthy, readySince: '2026-12-30T03:00:52Z', revision: r986b5c5a0f1d, rootVolume: f83ca2a6-3a3d-4e35-835d-19dd3c35c17c, vm: bc4aa7eb-d9e4-4ebf-a583-d4e26f3d9e11}, {bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-1', bmcSecretName: prod-1-bmc, data: Used, disks: [{claimName: prod-1-root, name: root, uid: 8aa8d81f-a732-4f9e-867e-80f1487c9a88}, {claimName: prod-1-etcd, name: etcd, uid: ae4e69b9-0d3a-4375-9fe5-338b9a79b0fe}], guestAgent: true, host: host-1, installed: true, instance: b1868f26-2b4d-4625-a61b-792242c6e22a, macAddress: '02:00:5e:00:53:11', name: prod-1, phase: Healthy, readySince: '2026-12-30T03:00:54Z', revision: r31f50ef4002a, rootVolume: 8aa8d81f-a732-4f9e-867e-80f1487c9a88, vm: 6f1789aa-3b9b-463b-aa7c-edca216e1269}, {bmcAddress: 'redfish-virtualmedia+https://bmc.apps.hosting.example.com/redfish/v1/Systems/cp.prod-2', bmcSecretName: prod-2-bmc, data: Used, disks: [{claimName: prod-2-root, name: root, uid: cf99b59a-ebe7-4c31-86de-41748caa8560}, {claimName: prod-2-etcd, name: etcd, uid: 88b3028f-cf66-4cd2-90ad-01bafd6608e2}], guestAgent: true, host: host-1, installed: true, instance: be2e916b-bba8-4089-97ca-60251f9ee4d6, lastDisruption: '2026-12-30T03:01:02Z', macAddress: '02:00:5e:00:53:12', name: prod-2, phase: Healthy, readySince: '2026-12-30T03:01:07Z', revision: r79057c68d532, rootVolume: cf99b59a-ebe7-4c31-86de-41748caa8560, vm: 9455ec97-aafb-4ec8-ab69-1f13e9a2f558}], observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: edge
    namespace: replacing
    uid: a1c9891b-32ca-4c1d-8f39-3eafc6388b0b
    generation: 2
    creationTimestamp: '2026-12-30T03:00:36Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/replacing: '{"v":1,"member":"edge-1","since":"2026-12-30T03:01:01Z","stage":"Deleting","vm":"c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec","volumes":["d85ec080-0dde-44fd-8afa-61b45d6f0465","d835b804-c44c-40d7-8da4-58085915d2e4","db915efd-8255-4c72-8625-131f3533b484"]}'
      kubevirt-redfish.io/used-members: edge-0,edge-1,edge-2
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:00:59Z', message: '', observedGeneration: 2, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-30T03:01:04Z', message: edge-1 is not running, observedGeneration: 2, reason: NotRunning, status: 'False', type: Placed}, {lastTransitionTime: '2026-12-30T03:00:59Z', message: '', observedGeneration: 2, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2026-12-30T03:00:55Z', message: 2 of 3 members are healthy, observedGeneration: 2, reason: QuorumHeld, status: 'True', type: Available}, {lastTransitionTime: '2026-12-30T03:01:03Z', message: member edge-1 of edge is off; evictions of healthy members are blocked, observedGeneration: 2, reason: MemberOff, status: 'True', type: Degraded}, {lastTransitionTime: '2026-12-30T03:00:59Z', message: '', observedGeneration: 2, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-30T03:00:59Z', message: '', observedGeneration: 2, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 2, reason: EtcdNotVerified, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: cordoned is not selected; host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 2, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 2, members: [{addresses: [10.244.69.94], bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/replacing.edge-0', bmcSecretName: edge-0-bmc, data: Used, disks: [{claimName: edge-0-root, name: root, uid: a1054dde-e62a-4a9e-ac4c-4597b366320e}], guestAgent: true, host: host-0, installed: true, instance: fce1fa80-fdfb-41f4-9308-e4a0efd8b4c9, macAddress: '02:09:1e:78:a1:2e', name: edge-0, phase: Healthy, readySince: '2026-12-30T03:00:53Z', revision: r56a5f72b32f0, rootVolume: a1054dde-e62a-4a9e-ac4c-4597b366320e, vm: 38809240-af11-4c3b-8bd2-6113b711f709}, {bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/replacing.edge-1', bmcSecretName: edge-1-bmc, data: Used, disks: [{claimName: edge-1-root, name: root, uid: d835b804-c44c-40d7-8da4-58085915d2e4}], installed: true, lastDisruption: '2026-12-30T03:01:03Z', macAddress: '02:ae:d3:b2:2c:cf', name: edge-1, phase: 'Off', revision: r98cf56a6b4bc, rootVolume: d835b804-c44c-40d7-8da4-58085915d2e4, vm: c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec}, {addresses: [10.244.203.84], bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/replacing.edge-2', bmcSecretName: edge-2-bmc, data: Used, disks: [{claimName: edge-2-root, name: root, uid: 564f4df4-e249-4745-bab3-79adb33b19f3}], guestAgent: true, host: host-2, installed: true, instance: da41523e-c000-457a-9f64-11e7bb848079, macAddress: '02:01:f8:2a:2c:9e', name: edge-2, phase: Healthy, readySince: '2026-12-30T03:00:56Z', revision: r8505f8d3e3ec, rootVolume: 564f4df4-e249-4745-bab3-79adb33b19f3, vm: 6a0d2ce2-08ae-4d4e-8e0d-ae91db61bc69}], observedGeneration: 2}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: solo
    namespace: checked
    uid: e9abd6d3-943e-4c83-beed-68e556e69963
    generation: 1
    creationTimestamp: '2026-12-30T03:00:36Z'
    finalizers: [kubevirt-redfish.io/cleanup]
    annotations:
      kubevirt-redfish.io/used-members: solo-0
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 3s, target: {interval: 1s, secretName: target}}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 1, rootDisk: {size: 120Gi}, start: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/agent: 'false', guest.kubevirt-redfish.io/content.root: os}}}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:00:51Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: host-1, observedGeneration: 1, reason: Placed, status: 'True', type: Placed}, {lastTransitionTime: '2026-12-30T03:00:59Z', message: '', observedGeneration: 1, reason: Installed, status: 'False', type: Installing}, {lastTransitionTime: '2026-12-30T03:00:59Z', message: 1 of 1 members are healthy, observedGeneration: 1, reason: Healthy, status: 'True', type: Available}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: '', observedGeneration: 1, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2026-12-30T03:00:58Z', message: '', observedGeneration: 1, reason: EtcdVerified, status: 'True', type: EtcdVerified}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: "hosts (Failed): Only 0 of 1 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: cordoned is not selected; host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.\ndowntime (Warning): A single member cannot be evicted, so it stops every drain and automatic node upgrade that reaches its node. Fix: set spec.allowDowntime, or use 3 members.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 1, members: [{addresses: [10.244.51.10], agentless: true, bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/checked.solo-0', bmcSecretName: solo-0-bmc, data: Used, disks: [{claimName: solo-0-root, name: root, uid: 6279a083-52b6-43d5-8d9e-f903b5a8edc3}], host: host-1, installed: true, instance: 7320ca6c-297f-4f77-a5d4-666753732e7b, macAddress: '02:e8:e6:47:fd:cb', name: solo-0, phase: Healthy, readySince: '2026-12-30T03:00:58Z', revision: r2d532482a40e, rootVolume: 6279a083-52b6-43d5-8d9e-f903b5a8edc3, vm: 9703b7fa-a4ab-4182-9a82-19ecb87d62b5}], observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: VirtualizedControlPlane
  metadata:
    name: fresh
    namespace: installing
    uid: 656b34b9-3a33-428d-805b-d575d9761123
    generation: 1
    creationTimestamp: '2026-12-30T03:00:36Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {architecture: amd64, bmc: {labels: {redfish-enabled: 'true'}, resetProtection: Warn}, cpu: 8, deletionPolicy: Retain, firmware: UEFI, health: {installTimeout: 3h, stabilization: 1s, startTimeout: 10m}, memory: 16Gi, networks: [{name: default}], placement: {antiAffinity: Required, nodeSelector: {pool: hosts}, topologyKey: kubernetes.io/hostname}, replicas: 3, rootDisk: {size: 120Gi}, terminationGracePeriodSeconds: 300}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:00:56Z', message: '', observedGeneration: 1, reason: Provisioned, status: 'True', type: Provisioned}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: fresh-1 is not running, observedGeneration: 1, reason: NotRunning, status: 'False', type: Placed}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'member fresh-0 of fresh is installing: booted from CD or network', observedGeneration: 1, reason: Installing, status: 'True', type: Installing}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 0 of 3 members are healthy, observedGeneration: 1, reason: NotInstalled, status: 'False', type: Available}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: '', observedGeneration: 1, reason: AsExpected, status: 'False', type: Degraded}, {lastTransitionTime: '2026-12-30T03:00:56Z', message: '', observedGeneration: 1, reason: UpToDate, status: 'False', type: Progressing}, {lastTransitionTime: '2026-12-30T03:00:56Z', message: '', observedGeneration: 1, reason: NoFindings, status: 'True', type: Compliant}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: 'etcd is not verified; once the cluster is installed, run `kubevirt-redfish connect`', observedGeneration: 1, reason: AwaitingInstallation, status: 'False', type: EtcdVerified}, {lastTransitionTime: '2026-12-30T03:00:51Z', message: "hosts (Failed): Only 0 of 3 members fit in separate domains of kubernetes.io/hostname. Including overhead, a member requests 805m CPU and 16.35Gi of memory: cordoned is not selected; host-0 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-1 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); host-2 lacks cpu (0 free, 805m needed), devices.kubevirt.io/kvm (0 free, 1 needed), memory (0 free, 16.35Gi needed), pods (0 free, 1 needed); spare cannot run VMs. Fix: add a node, free up resources, or change spec.cpu, spec.memory or spec.placement.\nnetwork (Warning): Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs. Fix: put a network with a networkAttachmentDefinition first in spec.networks.\npriority-class (Warning): The default PriorityClass kubevirt-redfish-control-plane does not exist: pods with a higher priority can preempt several members at once. Fix: apply manifests/base, or set spec.priorityClassName.\ncpu-overcommit (Warning): A member requests 800m CPU for 8 vCPUs: on a busy node etcd can miss heartbeats and lose its leader. Fix: set spec.dedicatedCPUs or spec.template.spec.domain.resources.requests.cpu, or add cpu-overcommit to spec.acceptedRules.", observedGeneration: 1, reason: Failed, status: 'False', type: PreflightPassed}], disruptionsAllowed: 0, healthyMembers: 0, members: [{addresses: [10.244.245.226], bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/installing.fresh-0', bmcSecretName: fresh-0-bmc, data: FirstInstallation, disks: [{claimName: fresh-0-root, name: root, uid: f780cac8-247e-415b-962a-212705b5976c}], host: host-0, installingSince: '2026-12-30T03:01:00Z', instance: ca6f7832-4908-4b6c-86d4-cc7dcf8bc60a, macAddress: '02:97:ba:bf:88:d7', message: booted from CD or network, name: fresh-0, phase: Installing, revision: r8e934f3dc343, rootVolume: f780cac8-247e-415b-962a-212705b5976c, vm: 3b166c96-2679-4825-8dc5-eef588da3808}, {bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/installing.fresh-1', bmcSecretName: fresh-1-bmc, data: Blank, disks: [{claimName: fresh-1-root, name: root, uid: ee8bf648-5b8a-4471-81e4-d6b322df27a7}], macAddress: '02:6d:42:b5:5d:f4', name: fresh-1, phase: 'Off', revision: r71ff7bc309b2, rootVolume: ee8bf648-5b8a-4471-81e4-d6b322df27a7, vm: 7862b70c-4dd8-45d4-afa1-f949a0637b01}, {bmcAddress: 'redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/installing.fresh-2', bmcSecretName: fresh-2-bmc, data: Blank, disks: [{claimName: fresh-2-root, name: root, uid: b105f634-d735-47c4-9934-62922f1d2801}], macAddress: '02:fd:ae:10:57:6a', name: fresh-2, phase: 'Off', revision: r349ac7737751, rootVolume: b105f634-d735-47c4-9934-62922f1d2801, vm: 4e90c2f5-e068-446a-b6b4-7214a61307fa}], observedGeneration: 1}
- apiVersion: kubevirt-redfish.io/v1alpha1
  kind: HostMaintenance
  metadata:
    name: firmware-update
    uid: 23e894f7-c790-41b9-a993-c1f353d194d6
    generation: 1
    creationTimestamp: '2026-12-30T03:00:36Z'
    finalizers: [kubevirt-redfish.io/cleanup]
  spec: {hold: {until: Rebooted}, hostSelector: {matchLabels: {spare: 'true'}}, onFailure: Stop, order: Listed, timeouts: {check: 2h, drain: 30m, hold: 4h0m0s, return: 1h}}
  status: {conditions: [{lastTransitionTime: '2026-12-30T03:00:51Z', message: spare is drained and held until it reboots, observedGeneration: 1, reason: Holding, status: 'True', type: Held}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: '', observedGeneration: 1, reason: Running, status: 'False', type: Complete}, {lastTransitionTime: '2026-12-30T03:00:50Z', message: '', observedGeneration: 1, reason: Running, status: 'False', type: Failed}], hosts: [{bootID: '1', name: spare, since: '2026-12-30T03:00:51.119432Z', step: Holding}], message: spare is drained and held until it reboots, observedGeneration: 1, phase: Running, progress: 0/1, warnings: [cordoned was cordoned externally and stays cordoned]}
