used disks keep their records:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/identity-namespace: cp}}, status: {members: [{name: prod-0, installed: true, data: Used, disks: [{name: root, claimName: prod-0-root, uid: 5d31ddf6-ac72-45a5-8946-0561a72247f6, instance: 445887c5-051c-4e0c-80da-50faa2d80689}, {name: etcd, claimName: prod-0-etcd, uid: fd350741-9fbe-4399-bc49-b44eafe03572, instance: 445887c5-051c-4e0c-80da-50faa2d80689}]}, {name: prod-1, installed: true, data: Used, disks: [{name: root, claimName: prod-1-root, uid: ead2df50-45e4-4516-a81d-4a5d289e1749, instance: 64bbac99-9195-4d86-8621-c0664612e64f}, {name: etcd, claimName: prod-1-etcd, uid: 18ba5726-173d-430b-a50b-55a41cd7d615, instance: 64bbac99-9195-4d86-8621-c0664612e64f}]}, {name: prod-2, installed: true, data: Used, disks: [{name: root, claimName: prod-2-root, uid: 0743962c-06c0-459f-a5d7-932c322b56ff, instance: 0205865b-3b32-4b26-8ed6-fc7f35deefa4}, {name: etcd, claimName: prod-2-etcd, uid: a289140a-1ad8-4c4f-96fd-056a7ca72943, instance: 0205865b-3b32-4b26-8ed6-fc7f35deefa4}]}]}}
- object: /api/v1/namespaces/cp/persistentvolumeclaims/prod-0-root
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {v: 1, member: prod-0, disk: root, claim: prod-0-root, acceptedBy: ddfe664b-e693-4cfa-b09b-26f4b3b26c40}}}}
- object: /api/v1/namespaces/cp/persistentvolumeclaims/prod-0-etcd
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {v: 1, member: prod-0, disk: etcd, claim: prod-0-etcd, acceptedBy: ddfe664b-e693-4cfa-b09b-26f4b3b26c40}}}}
confirmed claim has superseded the first:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/restored/virtualizedcontrolplanes/solo/status
  body: {status: {members: null}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/restored/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {members: [{phase: Healthy, disks: [{claimName: solo-0-copy}]}]}}
- object: /api/v1/namespaces/restored/persistentvolumeclaims/solo-0-copy
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {v: 1, member: solo-0, disk: root, claim: solo-0-copy, acceptedBy: fd71a7df-1fbf-4a35-b014-a2748f20ed7a}}}}
- object: /api/v1/namespaces/restored/persistentvolumeclaims/solo-0-root
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {v: 1, member: solo-0, disk: root, claim: solo-0-root, acceptedBy: fd71a7df-1fbf-4a35-b014-a2748f20ed7a, superseded: true}}}}
deleted and unconfirmed claims stay so:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/damaged/virtualizedcontrolplanes/edge/status
  body: {status: {members: null}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/damaged/virtualizedcontrolplanes/edge
  status: 200
  contains: {status: {members: [{name: edge-0}, {disks: [{claimName: edge-1-root}]}, {phase: Healthy}]}}
- object: /api/v1/namespaces/damaged/persistentvolumeclaims/edge-1-root
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {v: 1, member: edge-1, disk: root, claim: edge-1-root, acceptedBy: 48b025a2-5c00-4bcb-b7cf-1972a6503087}}}}
- object: /api/v1/namespaces/damaged/persistentvolumeclaims/edge-1-copy
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {v: 1, member: edge-1, disk: root, claim: edge-1-copy}}}}
  lacks: acceptedBy
- object: /apis/kubevirt.io/v1/namespaces/damaged/virtualmachines/edge-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-status: {deletedClaim: edge-0-root}}}}
installers were stopped, rebooted and repeated while no controller ran:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/installing/virtualizedcontrolplanes/fresh
  status: 200
  contains: {status: {members: [{phase: 'Off', data: FirstInstallation}, {data: FirstInstallation}, {phase: Installing, data: FirstInstallation}]}}
override for all nodes is in force:
- command: status
  prints: cluster-upgrade
maintenance ends with the reboot:
- object: /api/v1/nodes/spare/status
  body: {status: {nodeInfo: {bootID: '2'}}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/hostmaintenances/firmware-update
  status: 200
  contains: {status: {phase: Succeeded}}
- object: /api/v1/nodes/spare
  status: 200
  spec: {}
  lacks: remediation.medik8s.io/exclude-from-remediation
