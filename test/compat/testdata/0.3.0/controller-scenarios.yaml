interrupted replacement resumes:
- command: replace edge-1 -n replacing --yes --left-etcd
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/replacing/virtualizedcontrolplanes/edge
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/replacing: {member: edge-1, since: '2026-12-30T03:01:01Z', stage: Created, vm: c67bbed9-cae4-4d8b-aa37-4eb2f2c61dec, volumes: [d85ec080-0dde-44fd-8afa-61b45d6f0465, d835b804-c44c-40d7-8da4-58085915d2e4, db915efd-8255-4c72-8625-131f3533b484]}}}}
finished replacement is not repeated:
- command: replace prod-2 -n cp --yes --left-etcd
  prints: '2026-12-30T03:00:59Z'
consent leads to adoption:
- object: /apis/kubevirt.io/v1/namespaces/adopting/virtualmachines/server
  status: 200
  contains: {metadata: {labels: {app.kubernetes.io/managed-by: kubevirt-redfish, vcp-cluster: new}}}
requested restart is still due:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/adopted/virtualizedcontrolplanes/old
  status: 200
  contains: {status: {conditions: {Provisioned: {status: 'True'}, Progressing: {reason: RestartRequired}}}}
target cluster is remembered after its Secret is deleted:
- object: /apis/kubevirt.io/v1/namespaces/checked/virtualmachines/solo-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/target-health: {unknown: true, wasConnected: true, bootID: first-boot}}}}
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/checked/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {members: [{name: solo-0, phase: Unknown, installed: true, agentless: true}]}}
used disks keep their records:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/used-members: 'prod-0,prod-1,prod-2'}}, status: {members: [{name: prod-0, installed: true, data: Used}, {name: prod-1, installed: true, data: Used}, {name: prod-2, installed: true, data: Used}]}}
- object: /api/v1/namespaces/cp/persistentvolumeclaims/prod-0-root
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/disk: {v: 1, state: Installed, volume: pvc-f83ca2a6-3a3d-4e35-835d-19dd3c35c17c}}}}
- object: /api/v1/namespaces/cp/persistentvolumeclaims/prod-0-etcd
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/disk: {v: 1, state: Used, volume: pvc-b23213a2-6a28-4c29-8a04-14a48ab2c989}}}}
- object: /apis/kubevirt.io/v1/namespaces/cp/virtualmachines/prod-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-status: {v: 1, vm: bc4aa7eb-d9e4-4ebf-a583-d4e26f3d9e11, controlPlane: prod, members: [prod-0, prod-1, prod-2], established: true, vmi: e6ce9377-2a4d-4304-a736-1c4602689257, phase: Healthy}}}}
blank disks and a first installation are recognized:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/installing/virtualizedcontrolplanes/fresh/status
  body: {status: {members: null}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/installing/virtualizedcontrolplanes/fresh
  status: 200
  contains: {status: {members: [{name: fresh-0, phase: Installing, data: FirstInstallation}, {name: fresh-1, phase: 'Off', data: Blank}, {name: fresh-2, phase: 'Off', data: Blank}]}}
- object: /api/v1/namespaces/installing/persistentvolumeclaims/fresh-0-root
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/disk: {v: 1, state: Installing, for: 3b166c96-2679-4825-8dc5-eef588da3808, since: '2026-12-30T03:01:00Z'}}}}
- object: /api/v1/namespaces/installing/persistentvolumeclaims/fresh-1-root
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/disk: {v: 1, state: Blank, for: 7862b70c-4dd8-45d4-afa1-f949a0637b01}}}}
member stops waiting when its node is uncordoned:
- object: /apis/kubevirt.io/v1/namespaces/waiting/virtualmachines/late-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/awaits-host: 'true'}}}
- object: /api/v1/nodes/cordoned
  body: {spec: {unschedulable: null}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/waiting/virtualmachines/late-0
  status: 200
  contains: {status: {ready: true}}
  lacks: kubevirt-redfish.io/awaits-host
limit to namespaces ends with its flag:
- object: /apis/coordination.k8s.io/v1/namespaces/bmc/leases/kubevirt-redfish-target-health
  status: 200
  lacks: kubevirt-redfish.io/namespaces
override is in force:
- command: status
  prints: kernel-update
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
