pending start follows its import:
- request: GET /TaskService/Tasks/vms.pending.6cdd81ca723c
  status: 200
  contains: {TaskState: Running}
- finishDownload: true
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.pending.6cdd81ca723c
  status: 200
  contains: {TaskState: Completed}
image that was inserted beside blank disks boots without an override:
- request: POST /Systems/vms.blank/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/blank
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
unused image leaves the boot order, because the VM has got a device that may hold data:
- request: GET /Systems/vms.attached/BootOptions/Boot529E
  status: 200
  contains: {Alias: Cd, BootOptionEnabled: false}
image that was inserted beside used disks does not boot:
- request: POST /Systems/vms.inserted/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/inserted
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: none}}, status: {phase: Running}}
drive that a client has enabled boots its next image:
- request: POST /Systems/vms.enabled/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia
  body: {Image: 'http://127.0.0.1:18001/a.iso'}
- request: GET /Systems/vms.enabled/VirtualMedia/Cd
  status: 200
  contains: {Inserted: true, Status: {State: Enabled}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/enabled
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/media-cd: {state: ready}}}}
- request: POST /Systems/vms.enabled/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/enabled
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
worker returns to its discovery ISO after a reboot:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/worker
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: reboot}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/worker
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
  lacks: 4816fb93-f87b-40f8-9ce6-6692f4d166f9
installation does not go on with a disk that was added later:
- request: POST /Systems/vms.extended/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/extended
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: none}}, status: {phase: Running}}
BootImage goes on with the risks that it has accepted:
- request: GET /TaskService/Tasks/vms.accepted.2aa29ddfeefa
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/accepted
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
BootImage fails for a risk that has arisen since the request:
- request: GET /TaskService/TaskMonitors/vms.unaccepted.feb7c5de2f04
  status: 409
  has: '"RemedyId":"AcceptRisks"'
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/unaccepted
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
BootImage fails for a disk that was added since the request:
- request: GET /TaskService/Tasks/vms.grown.ab46d10ccff7
  status: 200
  contains: {TaskState: Exception}
  has: grown-data
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/grown
  status: 404
failed import, start and BootImage keep their remedies:
- request: GET /TaskService/TaskMonitors/vms.refused.37f4f019693f
  status: 409
  has: '"RemedyId":"SetImageLogin"'
- request: GET /TaskService/TaskMonitors/vms.refused.9ca439123f1f
  status: 409
  has: '"RemedyId":"SetImageLogin"'
- request: GET /TaskService/TaskMonitors/vms.unbooted.ed908de9dd91
  status: 409
  has: '"RemedyId":"SetImageLogin"'
built-in importer gets the size that was measured:
- object: /api/v1/namespaces/vms/pods/kubevirt-redfish-3vvtqa3sa6mfbxde6su5e5fw
  status: 200
  has: '{"name":"IMPORT_SIZE","value":"19"}'
copy of a VM does not accept its original's login:
- request: GET /Systems/vms.original
  login: root:vm-password
  status: 200
- request: GET /Systems/vms.copy
  login: root:vm-password
  status: 404
- request: GET /Systems/vms.copy
  status: 200
entries about consoles do not count towards the 32 changes in the audit log:
- request: GET /Managers/vms.console/LogServices/Audit/Entries
  status: 200
  contains: {Members@odata.count: 35}
disk that was tried between two installers may hold data:
- request: GET /Systems/tried.solo-0
  status: 200
  contains: {Oem: {KubeVirt: {Member: {MayHoldData: true}}}}
# The verdicts are read here, because a controller would replace them with its first poll.
default protection refuses a reset beside an installed member that has failed:
- command: status -n failing -o json
  prints: '"cause": "EtcdMemberUnavailable"'
- command: status -n failing -o json
  prints: '"drainCause": "TargetNodeDegraded"'
- request: POST /Systems/failing.edge-0/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
  status: 409
default protection refuses a reset beside a member that is being replaced:
- request: POST /Systems/replacing.edge-0/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
  status: 409
other voters that fail or are unknown leave none to spare:
- request: POST /Systems/outvoted.solo-0/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
  status: 409
member that OpenShift updates holds drains back, and other voters that work can spare it:
- command: status -n outnumbered -o json
  prints: '"drainCause": "TargetUpdating"'
- request: POST /Systems/outnumbered.solo-0/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
replacement skips the finished member, and knows the etcd member and the Node of the next:
- command: replace edge-0 edge-1 -n replacing --target-kubeconfig $TARGET --dry-run
  prints: 'etcd member 8211276e87c81'
- command: replace edge-0 edge-1 -n replacing --target-kubeconfig $TARGET --dry-run
  prints: Node edge-1
replacement that began with --again resumes with it:
- command: replace edge-1 -n joining --again --target-kubeconfig $TARGET --dry-run
  prints: '2027-01-09T19:13:47Z'
member that has joined lets the next one begin:
- command: replace edge-1 -n joined --target-kubeconfig $TARGET --dry-run
  prints: 'etcd member 63065a35f3423'
installer gets the certificate in the status:
- command: snippets ipi prod -n cp --reinstall
  prints: MIICZjCCAgugAwIBAgIUVs1K7igHVfbZjp6NCHMq0VbMTYwwCgYIKoZIzj0EAwIw
session:
- request: GET /SessionService/Sessions/4518896f96ffeb8e
  token: bTWQq7B2fPE3--tHD6DwsWh8Kkbgt-UaSgLBFbP_X3c
  status: 200
  contains: {UserName: admin}
