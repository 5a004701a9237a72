# A scenario raises the generation, or removes the conditions, to tell the status of the new controller from the stored one.
members stay up to date:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  status: 200
  contains: {status: {observedGeneration: 10, healthyMembers: 3, conditions: {Ready: {reason: Reconciled}, Progressing: {reason: UpToDate}}}}
replacement holds drains back until the command has seen the new member in etcd:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/joining/virtualizedcontrolplanes/edge
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/joining/virtualizedcontrolplanes/edge
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/replacing: {member: edge-1}}}, status: {observedGeneration: 10, healthyMembers: 3, conditions: {Drainable: {reason: ReplacementInProgress}}}}
command ends the replacement of a member that has joined:
- command: replace edge-0 -n joined --target-kubeconfig $TARGET --yes
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/joined/virtualizedcontrolplanes/edge
  status: 200
  lacks: kubevirt-redfish.io/replacing
start of a stopped control plane keeps its time:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/starting/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/starting/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, startingSince: '2027-01-09T19:13:30Z', conditions: {Available: {reason: Starting}}}}
blocked change keeps its time, and an empty list of used members lets new ones get disks without a status:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/unused/virtualizedcontrolplanes/solo/status
  body: {status: {conditions: null}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/unused/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {blockedSince: '2027-01-09T19:13:07Z', conditions: {Ready: {reason: UserDataUnusable}}}}
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/unused/virtualizedcontrolplanes/solo
  body: {spec: {replicas: 3}, status: {members: null}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/unused/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {members: [{data: Blank}, {data: Blank}, {data: Blank}]}}
disk that was tried while no controller ran counts as used:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/tried/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {members: [{data: Used}]}}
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
