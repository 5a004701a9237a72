# A scenario raises the generation to tell the status of the new controller from the stored one.
members stay up to date, and keep their persistent state:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  status: 200
  contains: {status: {observedGeneration: 10, healthyMembers: 3, conditions: {Provisioned: {reason: Provisioned}, Progressing: {reason: UpToDate}}}}
- object: /api/v1/namespaces/cp/persistentvolumeclaims/persistent-state-for-prod-0-a4f11
  status: 200
  contains:
    metadata:
      annotations: {kubevirt-redfish.io/member-disk: {member: prod-0, disk: persistent-state-for-this-vm}}
      ownerReferences: [{kind: VirtualMachine}, {kind: Namespace}]
start timeout of a pending member does not begin again:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/waiting/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/waiting/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, members: [{phase: Pending, cause: Pending, transitSince: '2027-01-04T19:27:56Z'}]}}
verdict shows that the target has answered:
- object: /apis/kubevirt.io/v1/namespaces/outvoted/virtualmachines/solo-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/target-health: {unknown: true, wasConnected: true}}}}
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
