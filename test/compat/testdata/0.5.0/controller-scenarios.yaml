# A scenario raises the generation to tell the status of the new controller from the stored one.
members from images stay up to date:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/cp/virtualizedcontrolplanes/prod
  status: 200
  contains: {status: {observedGeneration: 10, healthyMembers: 3, conditions: {Provisioned: {reason: Provisioned}, Progressing: {reason: UpToDate}}}}
unfinished import is kept although CDI has dropped insecureSkipVerify, until the source changes:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/importing/virtualizedcontrolplanes/url
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/importing/virtualizedcontrolplanes/url
  status: 200
  contains: {status: {observedGeneration: 10, members: [{disks: [{uid: edf3877c-e7ac-45f0-8e6a-909c0e714bf7}]}]}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/importing/datavolumes/url-0-root
  status: 200
  contains: {metadata: {uid: caf7e807-e572-4e44-8a68-65ef1b506f24}}
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/importing/virtualizedcontrolplanes/url
  body: {metadata: {generation: 11}, spec: {rootDisk: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}}}}
  status: 200
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/importing/datavolumes/url-0-root
  status: 200
  contains: {spec: {source: {http: {url: 'http://127.0.0.1:18001/os.img'}}}}
  lacks: caf7e807-e572-4e44-8a68-65ef1b506f24
unused image stays unused:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/unstarted/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/unstarted/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, members: [{data: Blank}]}}
- object: /apis/kubevirt.io/v1/namespaces/unstarted/virtualmachines/solo-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-status: {unused: {image: true}}}}}
user data is still missing:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/image/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/image/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, conditions: {Provisioned: {reason: UserDataUnusable}}}}
hung member gets the restart that was chosen:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/hung/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/hung/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, members: [{phase: Unhealthy, restartedInstance: 79e2ec57-1cfd-47a3-98ba-a8acce9356aa}]}}
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/hung/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 11}, spec: {health: {restartAfter: 1s}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/hung/virtualmachineinstances/solo-0
  status: 200
  contains: {status: {phase: Running}}
  lacks: 79e2ec57-1cfd-47a3-98ba-a8acce9356aa
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/hung/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {members: [{phase: Healthy}]}}
  lacks: restartedInstance
failed move is reported until the drain ends:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/moving/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/moving/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, conditions: {Provisioned: {reason: RequestFailed}}}}
- object: /apis/kubevirt.io/v1/namespaces/moving/virtualmachines/solo-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/failed-move: '3d57b65f-f17f-4e39-be0e-b5e9df12e46c failed to evict solo-0 for the drain of tainted: failed to delete pod virt-launcher-solo-0-prht6: denied by the policy no-evictions'}}}
- object: /api/v1/nodes/tainted
  body: {spec: {taints: null}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/moving/virtualmachines/solo-0
  status: 200
  lacks: kubevirt-redfish.io/failed-move
inconclusive verdict shows that the target has answered:
- object: /apis/kubevirt.io/v1/namespaces/connected/virtualmachines/solo-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/target-health: {unknown: true, wasConnected: true}}}}
confirmed claim keeps its confirmation:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/restored/virtualizedcontrolplanes/solo
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/restored/virtualizedcontrolplanes/solo
  status: 200
  contains: {status: {observedGeneration: 10, members: [{phase: Healthy, disks: [{claimName: solo-0-copy}]}]}}
- object: /api/v1/namespaces/restored/persistentvolumeclaims/solo-0-copy
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/member-disk: {confirmedBy: 3cede36b-8dc3-460d-a655-bdc692b8efc5}}}}
killed rehearsal is still managed:
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/rehearsal/virtualizedcontrolplanes/preflight-rehearsal
  body: {metadata: {generation: 10}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/rehearsal/virtualizedcontrolplanes/preflight-rehearsal
  status: 200
  contains: {status: {observedGeneration: 10, members: [{data: Blank}], conditions: {Progressing: {reason: UpToDate}}}}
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
