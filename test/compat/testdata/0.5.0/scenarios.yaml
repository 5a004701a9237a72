one-time override is consumed:
- request: GET /Systems/vms.once/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true}
- request: POST /Systems/vms.once/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/once
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /Systems/vms.once
  status: 200
  contains: {Boot: {BootSourceOverrideEnabled: Disabled}}
pending start and action follow their imports:
- request: GET /TaskService/Tasks/vms.pending.a9684c97bfcc
  status: 200
  contains: {TaskState: Running}
- request: GET /TaskService/Tasks/vms.action-importing.a21f56f7954b
  status: 200
  contains: {TaskState: Running}
- finishDownload: true
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.pending.a9684c97bfcc
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-importing
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-importing.a21f56f7954b
  status: 200
  contains: {TaskState: Completed}
installer of a finished action reboots into the disk:
- request: GET /TaskService/Tasks/vms.action-installing.bb9079afb97c
  status: 200
  contains: {TaskState: Completed}
- request: GET /Systems/vms.action-installing
  status: 200
  contains: {Oem: {KubeVirt: {ImageBoot: {State: Started}}}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-installing
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: reboot}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-installing
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 81d529e2-ef69-41fa-a3e2-fe9aeee184ca
- request: GET /Systems/vms.action-installing/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true}
hold lets the installer power off:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold
  status: 200
  contains: {spec: {runStrategy: Manual}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/hold
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: shutdown}}}
  status: 200
- request: GET /Systems/vms.hold
  status: 200
  contains: {PowerState: 'Off'}
- request: POST /Systems/vms.hold/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/hold
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: b810cc18-575a-4431-b4dd-afee18070cc3
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold
  status: 200
  contains: {spec: {runStrategy: Always}}
  lacks: kubevirt-redfish.io/hold-off
member with an unused image has no data, and can boot:
- request: GET /Systems/unstarted.solo-0
  status: 200
  contains: {Oem: {KubeVirt: {Member: {MayHoldData: false}, NextBoot: [disk root]}}}
stabilizing member holds quorum:
- request: GET /Systems/stabilizing.solo-0
  status: 200
  contains: {Oem: {KubeVirt: {Member: {Phase: Starting, Quorum: Held}}}}
session:
- request: GET /SessionService/Sessions/67a6b262c80e2e5a
  token: pqTIIZOBEEgPYmv3HYCvNHvK9jV4m-QUjQVjHrog4vw
  status: 200
  contains: {UserName: admin}
