one-time override is consumed:
- request: GET /Systems/vms.once/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true, UserName: reader}
- request: GET /Managers/vms.once/LogServices/Audit/Entries
  status: 200
  contains: {Members: [{Username: admin}, {Username: admin}]}
- request: POST /Systems/vms.once/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/once
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /Systems/vms.once
  status: 200
  contains: {Boot: {BootSourceOverrideEnabled: Disabled}}
pending starts and actions follow their imports:
- request: GET /TaskService/Tasks/vms.pending.c2df9472448f
  status: 200
  contains: {TaskState: Running}
- request: GET /TaskService/Tasks/vms.pending-manual.1622cd2fc62c
  status: 200
  contains: {TaskState: Running}
- request: GET /TaskService/Tasks/vms.pending-forced.f52876e138d0
  status: 200
  contains: {TaskState: Running}
- request: GET /TaskService/Tasks/vms.action-importing.926dca160504
  status: 200
  contains: {TaskState: Running}
- finishDownload: true
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.pending.c2df9472448f
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending
  status: 200
  contains: {spec: {runStrategy: Always}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-manual
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.pending-manual.1622cd2fc62c
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending-manual
  status: 200
  contains: {spec: {runStrategy: Manual}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-forced
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.pending-forced.f52876e138d0
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending-forced
  status: 200
  contains: {spec: {runStrategy: Always}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-importing
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-importing.926dca160504
  status: 200
  contains: {TaskState: Completed}
pending start follows a shutdown:
- request: GET /TaskService/Tasks/vms.pending-shutdown.5d86c8b536ff
  status: 200
  contains: {TaskState: Running}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-shutdown
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: shutdown}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-shutdown
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: c0a1d130-b21c-4652-8bfa-8962c3c975b1
- request: GET /TaskService/Tasks/vms.pending-shutdown.5d86c8b536ff
  status: 200
  contains: {TaskState: Completed}
installer is restarted after its reboot under Manual:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/restart
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: reboot}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/restart
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 2be91ed5-de37-41ee-bd36-f42569b093a8
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/restart
  status: 200
  contains: {spec: {runStrategy: Manual}}
  lacks: kubevirt-redfish.io/installer-boot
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
  lacks: 86e54bc8-aab5-4b58-98bf-cbd61fdf293b
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold
  status: 200
  contains: {spec: {runStrategy: Always}}
  lacks: kubevirt-redfish.io/hold-off
first boot without rebootPolicy is remembered:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer-booted
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/installer-boot: {v: 1, vm: ac2744b3-267e-49ad-bc67-4b248b9d8e92, vmi: 8df4cc01-dfa1-40b2-8536-be8031a3821f, since: '2027-01-01T10:54:34Z', booted: '2027-01-01T10:54:34.222481202Z'}}}}
- request: POST /Systems/vms.installer-booted/Actions/ComputerSystem.Reset
  body: {ResetType: ForceRestart}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/installer-booted
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 8df4cc01-dfa1-40b2-8536-be8031a3821f
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer-booted
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
image that was passed over leaves the disk blank:
- request: GET /Systems/vms.passed-over
  status: 200
  contains: {Oem: {KubeVirt: {ImageBoot: {State: PassedOver}}}}
  lacks: DataOverwritten
image was started:
- request: GET /Systems/vms.image-started
  status: 200
  contains: {Oem: {KubeVirt: {ImageBoot: {State: Started}}}}
manufacturer and model:
- request: GET /Systems/vms.labelled
  status: 200
  contains: {Manufacturer: Example, Model: Rack 7}
members with a deleted or lost disk:
- request: GET /Systems/damaged.edge-0
  status: 200
  contains: {Status: {Health: Critical}}
- request: GET /Systems/damaged.edge-1
  status: 200
  contains: {Status: {Health: Critical}}
generated passwords:
- request: GET /Systems/vms.labelled
  login: fence:kvr_PSUGWGJU5WHPJH333WTETXHHPR_166d2278
  status: 200
- request: GET /Systems/vms.labelled
  login: operator:kvr_JUCAOXDZ4JH2RFJWYKZ43LBFAN_7f115861
  status: 200
- request: GET /Systems/cp.prod-0
  login: prod-0-llvst:kvr_L2JPVGPHQMHUC5WTOFKISSS42H_d6fb33b5
  status: 200
- request: GET /Systems/vms.labelled
  login: prod-0-llvst:kvr_L2JPVGPHQMHUC5WTOFKISSS42H_d6fb33b5
  status: 404
sessions:
- request: GET /SessionService/Sessions/5db16ed96d8c2b5a
  token: krEWAakbigCUz2Dc8QZyLvAH63yXnejguVz_0dBZKNc
  status: 200
  contains: {UserName: fence}
- request: GET /SessionService/Sessions/3e2b48a724e4815a
  token: SYLXyfQAGy3spn8NokveqSzexH8CusrZvvUl_4NDDq8
  status: 200
  contains: {UserName: operator}
