interrupted replacement resumes:
- command: replace edge-1 -n replacing --yes --left-etcd
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/replacing/virtualizedcontrolplanes/edge
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/replacing: {member: edge-1, since: '2026-12-26T13:51:44Z', stage: Created, vm: 23c53670-9d91-4022-9a32-041d0a8c3c3a, volumes: [5ac2e658-0eaa-40e5-8833-c4c1f94d6bc3, fec28f9a-2486-4d2b-88db-b2ee7b162f74, c832668d-2066-4168-a273-423c2ab223ce]}}}}
finished replacement is not repeated:
- command: replace prod-2 -n cp --yes --left-etcd
  prints: '2026-12-26T13:51:33Z'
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
