one-time override is consumed:
- request: GET /Systems/vms.once
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: Cd}}
- request: GET /Systems/vms.once/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true, UserName: reader}
- request: GET /Systems/vms.once/VirtualMedia/USBStick
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/b.iso', Inserted: true}
- request: GET /TaskService/Tasks/vms.once.38086f55a113
  status: 200
  contains: {TaskState: Completed}
- request: GET /TaskService/Tasks/vms.once.12619e3c04be
  status: 200
  contains: {TaskState: Completed}
- request: POST /Systems/vms.once/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/once
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /Systems/vms.once
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/once
  status: 200
  contains: {spec: {runStrategy: Always, template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}, {name: kubevirt-redfish-cd, bootOrder: 8}, {name: kubevirt-redfish-usb}], interfaces: [{bootOrder: 7}]}}}}}}
  lacks: Terminate
continuous override is disabled:
- request: GET /Systems/vms.continuous
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Pxe}}
- request: PATCH /Systems/vms.continuous
  body: {Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/continuous
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7b15d9a0-e389-4ca4-b90a-de59d840810d}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/boot-record
boot record undoes the override in a copy of the spec:
- request: GET /Systems/vms.copied
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- request: POST /Systems/vms.copied/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/copied
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/copied
  status: 200
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7b15d9a0-e389-4ca4-b90a-de59d840810d}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/boot-record
shared import is deleted by the last eject:
- request: GET /Systems/vms.shared/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18000/shared.iso', Inserted: true}
- request: POST /Systems/vms.shared/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
  status: 404
HTTP boot image is ejected with its override:
- request: GET /Systems/vms.http
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: UefiHttp}}
- request: GET /Systems/vms.http/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/agent.iso', Inserted: true}
- request: PATCH /Systems/vms.http
  body: {Boot: {BootSourceOverrideEnabled: Disabled}}
  status: 200
- request: GET /Systems/vms.http/VirtualMedia/Cd
  status: 200
  contains: {Image: null, Inserted: false}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-cg4z7kbyevmwmmofw76tgjai
  status: 404
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/http
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}, {name: kubevirt-redfish-cd, bootOrder: 8}], interfaces: [{bootOrder: 7}]}}}}}}
disk stays first until the annotation is removed:
- request: GET /Systems/vms.disk-first
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: Cd}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/disk-first
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 1}, {name: kubevirt-redfish-cd, bootOrder: 2}], interfaces: [{bootOrder: 3}]}}}}}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/disk-first
  body: {metadata: {annotations: {kubevirt-redfish.io/boot-disk-first: null}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/disk-first
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 2}, {name: kubevirt-redfish-cd, bootOrder: 1}], interfaces: [{bootOrder: 3}]}}}}}}
eject ends the built-in importer:
- request: GET /TaskService/Tasks/vms.importer.1e24f002da33
  status: 200
  contains: {TaskState: Running}
- request: POST /Systems/vms.importer/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- object: /api/v1/namespaces/vms/pods/kubevirt-redfish-i5diltmsw37hf2ua5ife5voe
  status: 404
- object: /api/v1/namespaces/vms/persistentvolumeclaims/kubevirt-redfish-i5diltmsw37hf2ua5ife5voe
  status: 404
EFI store outweighs the spec:
- request: GET /Systems/vms.efi/SecureBoot
  status: 200
  contains: {SecureBootEnable: true}
- request: PATCH /Systems/vms.efi/SecureBoot
  body: {SecureBootEnable: false}
  status: 409
indicator, asset tag and run strategy:
- request: GET /Systems/vms.labelled
  status: 200
  contains: {IndicatorLED: Blinking, AssetTag: rack-7, PowerState: 'Off'}
- request: POST /Systems/vms.labelled/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/labelled
  status: 200
  contains: {spec: {runStrategy: Once}}
  lacks: kubevirt-redfish.io/stopped-run-strategy
pending starts and actions follow their imports:
- request: GET /Systems/vms.pending
  status: 200
  contains: {PowerState: PoweringOn}
- request: GET /TaskService/Tasks/vms.pending.0bb460f2c6e5
  status: 200
  contains: {TaskState: Running}
- request: GET /Systems/vms.pending-manual
  status: 200
  contains: {PowerState: PoweringOn}
- request: GET /TaskService/Tasks/vms.pending-manual.3f09fcdecd09
  status: 200
  contains: {TaskState: Running}
- request: GET /Systems/vms.pending-restart
  status: 200
  contains: {PowerState: PoweringOn}
- request: GET /TaskService/Tasks/vms.pending-restart.df3253991f2c
  status: 200
  contains: {TaskState: Running}
- request: GET /Systems/vms.action-importing
  status: 200
  contains: {PowerState: 'Off'}
- request: GET /TaskService/Tasks/vms.action-importing.d16300e2016f
  status: 200
  contains: {TaskState: Running}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-importing-running
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-importing-running.1ec5a8c5c1f4
  status: 200
  contains: {TaskState: Running}
- finishDownload: true
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /Systems/vms.pending
  status: 200
  contains: {PowerState: 'On'}
- request: GET /TaskService/Tasks/vms.pending.3f0d527ce0cd
  status: 200
  contains: {TaskState: Completed}
- request: GET /TaskService/Tasks/vms.pending.0bb460f2c6e5
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending
  status: 200
  contains: {spec: {runStrategy: Always}}
  lacks: kubevirt-redfish.io/stopped-run-strategy
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-manual
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /Systems/vms.pending-manual
  status: 200
  contains: {PowerState: 'On'}
- request: GET /TaskService/Tasks/vms.pending-manual.b87e529571a7
  status: 200
  contains: {TaskState: Completed}
- request: GET /TaskService/Tasks/vms.pending-manual.3f09fcdecd09
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending-manual
  status: 200
  contains: {spec: {runStrategy: Manual}}
  lacks: kubevirt-redfish.io/stopped-run-strategy
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-restart
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
- request: GET /Systems/vms.pending-restart
  status: 200
  contains: {PowerState: 'On'}
- request: GET /TaskService/Tasks/vms.pending-restart.e70f848c20b2
  status: 200
  contains: {TaskState: Completed}
- request: GET /TaskService/Tasks/vms.pending-restart.df3253991f2c
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending-restart
  status: 200
  contains: {spec: {runStrategy: Manual}}
  lacks: kubevirt-redfish.io/stopped-run-strategy
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-importing
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-importing.d16300e2016f
  status: 200
  contains: {TaskState: Completed}
- request: GET /Systems/vms.action-importing
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-importing
  status: 200
  contains: {spec: {runStrategy: Always}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-importing
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}, {name: kubevirt-redfish-cd, bootOrder: 8}], interfaces: [{bootOrder: 7}]}}}}}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-importing-running
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-importing-running.1ec5a8c5c1f4
  status: 200
  contains: {TaskState: Completed}
- request: GET /Systems/vms.action-importing-running
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-importing-running
  status: 200
  contains: {spec: {runStrategy: Always}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-importing-running
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}, {name: kubevirt-redfish-cd, bootOrder: 8}], interfaces: [{bootOrder: 7}]}}}}}}
pending start follows a shutdown under Always:
- request: GET /TaskService/Tasks/vms.pending-shutdown.0dae98f73a4a
  status: 200
  contains: {TaskState: Running}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-shutdown
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: shutdown}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-shutdown
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: eaf07771-d4d0-4e9c-bf77-aeb3cba46ed4
- request: GET /Systems/vms.pending-shutdown
  status: 200
  contains: {PowerState: 'On'}
- request: GET /TaskService/Tasks/vms.pending-shutdown.0dae98f73a4a
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending-shutdown
  status: 200
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 0c821a71-f597-4f87-be49-9a01e2ee8f39}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/stopped-run-strategy
pending start follows a shutdown under Manual:
- request: GET /TaskService/Tasks/vms.pending-shutdown-manual.73701d5a7cb0
  status: 200
  contains: {TaskState: Running}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-shutdown-manual
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: shutdown}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending-shutdown-manual
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 3dde27ee-d80f-45cb-b4e2-91fc3287de0c
- request: GET /Systems/vms.pending-shutdown-manual
  status: 200
  contains: {PowerState: 'On'}
- request: GET /TaskService/Tasks/vms.pending-shutdown-manual.73701d5a7cb0
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending-shutdown-manual
  status: 200
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: 'true'}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7309a52b-8e58-406d-93f4-d1b5dcad441c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, terminationGracePeriodSeconds: 3600, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/stopped-run-strategy
stopping action cuts the power and boots its image:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-stopping
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-stopping.5eebb4ac2dd0
  status: 200
  contains: {TaskState: Completed}
- request: GET /Systems/vms.action-stopping
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-stopping
  status: 200
  contains: {spec: {runStrategy: Always}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-stopping
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}, {name: kubevirt-redfish-cd, bootOrder: 8}], interfaces: [{bootOrder: 7}]}}}}}}
starting action boots its image after the shutdown:
- request: GET /TaskService/Tasks/vms.action-starting.76e7d371fffa
  status: 200
  contains: {TaskState: Running}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-starting
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: shutdown}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-starting
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.action-starting.76e7d371fffa
  status: 200
  contains: {TaskState: Completed}
- request: GET /Systems/vms.action-starting
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-starting
  status: 200
  contains: {spec: {runStrategy: Manual}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-starting
  status: 200
  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}, {name: kubevirt-redfish-cd, bootOrder: 8}], interfaces: [{bootOrder: 7}]}}}}}}
cancelling action is undone:
- request: GET /TaskService/Tasks/vms.action-cancelling.f0dcfb9a501b
  status: 200
  contains: {TaskState: Cancelled}
- request: GET /Systems/vms.action-cancelling/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-cancelling
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: shutdown}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/action-cancelling
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: e99a5bfc-3394-43de-b1c9-62f6e79d84c4
- request: GET /Systems/vms.action-cancelling
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-cancelling
  status: 200
  contains: {spec: {runStrategy: Always}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-2oobe6qrg2rrt6y3nnnofehy
  status: 404
action that waits for an upload is cancelled:
- request: GET /TaskService/Tasks/vms.action-upload.57844ce2458e
  status: 200
  contains: {TaskState: Running, Oem: {KubeVirt: {UploadVolume: kubevirt-redfish-gvo4zifwd3vp7eb4a4tjnqxr}}}
- request: DELETE /TaskService/TaskMonitors/vms.action-upload.57844ce2458e
  status: 204
- request: GET /TaskService/Tasks/vms.action-upload.57844ce2458e
  status: 200
  contains: {TaskState: Cancelled}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-gvo4zifwd3vp7eb4a4tjnqxr
  status: 404
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-upload
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 08b015d5-eb78-4c4a-9c94-482a62019759}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
finished actions keep their outcomes:
- request: GET /TaskService/Tasks/vms.action-done.02c72420aeb2
  status: 200
  contains: {TaskState: Completed}
- request: GET /Systems/vms.action-done/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true}
- request: GET /Systems/vms.action-done
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- request: GET /TaskService/Tasks/vms.action-failed.4e4b0ee73265
  status: 200
  contains: {TaskState: Exception}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-failed
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 9144183a-fa9b-497d-8da7-b0f388a251c8}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
- request: GET /TaskService/Tasks/vms.action-cancelled.fe56c581da3a
  status: 200
  contains: {TaskState: Cancelled}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/action-cancelled
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 0eded2b2-84e0-4779-836e-4429fbd4a055}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
installer is held when the client selects the disk:
- request: PATCH /Systems/vms.installer
  body: {Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer
  status: 200
  contains: {spec: {runStrategy: Manual}}
- request: POST /Systems/vms.installer/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
- request: GET /Systems/vms.installer
  status: 200
  contains: {PowerState: 'Off'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer
  status: 200
  contains: {spec: {runStrategy: Halted}}
  lacks: kubevirt-redfish.io/hold-off
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
guest that runs from its disk is not held:
- request: PATCH /Systems/vms.installer-disk
  body: {Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer-disk
  status: 200
  contains: {spec: {runStrategy: Always}}
  lacks: kubevirt-redfish.io/hold-off
- request: POST /Systems/vms.installer-disk/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer-disk
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
repeated installer is left running, with a warning:
- request: GET /Systems/vms.installer-repeated
  status: 200
  contains: {PowerState: 'On', Status: {Conditions: [{Severity: Warning}]}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/installer-repeated
  status: 200
  contains: {metadata: {uid: 3c1735a1-cddf-4837-b007-bb195c64e8df}}
- request: POST /Systems/vms.installer-repeated/Actions/ComputerSystem.Reset
  body: {ResetType: ForceRestart}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/installer-repeated
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 3c1735a1-cddf-4837-b007-bb195c64e8df
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/installer-repeated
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
  lacks: ed27dcff-464f-45b1-8647-6cf2994aac45
- request: GET /Systems/vms.hold
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- request: PATCH /Systems/vms.hold
  body: {Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold
  status: 200
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: e3c70e0e-e958-4cda-9950-b7bc96463ab4}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/hold-off
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
hold restores spec.running:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-running
  status: 200
  contains: {spec: {runStrategy: Manual}}
- request: POST /Systems/vms.hold-running/Actions/ComputerSystem.Reset
  body: {ResetType: ForceRestart}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/hold-running
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 694a2449-5c95-485d-a941-ac597b022513
- request: GET /Systems/vms.hold-running
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- request: PATCH /Systems/vms.hold-running
  body: {Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-running
  status: 200
  spec: {running: true, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 8985e592-fe3e-4da2-9d9f-635b31d06fc3}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/hold-off
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-running
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
hold of an installer that ended while no replica ran:
- request: POST /Systems/vms.hold-ended/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/hold-ended
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 2ad23ad1-f492-4529-b5ab-c4dca1c25cbe
- request: GET /Systems/vms.hold-ended
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- request: PATCH /Systems/vms.hold-ended
  body: {Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-ended
  status: 200
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 74a4e6af-b376-4ee9-a7b5-ef65949456ba}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/hold-off
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-ended
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
hold of an ended installer ends with the start:
- request: POST /Systems/vms.hold-off/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/hold-off
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: c6b57c12-127c-4f78-a71c-8693c3408a3b
- request: GET /Systems/vms.hold-off
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- request: PATCH /Systems/vms.hold-off
  body: {Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-off
  status: 200
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 50e99d9f-eb6c-4382-9d25-e7fe2e1b414c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/hold-off
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-off
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
expired hold starts the VM:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/hold-expired
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 8d841f42-8615-446f-91d3-1991059282d8
- request: GET /Systems/vms.hold-expired
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- request: PATCH /Systems/vms.hold-expired
  body: {Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-expired
  status: 200
  spec: {runStrategy: Always, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 3ed9889d-dfba-435a-9822-f48d689c22d5}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/hold-off
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/hold-expired
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
installer is restarted after its reboot under Manual:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/restart
  body: {metadata: {annotations: {guest.kubevirt-redfish.io/do: reboot}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/restart
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 69ed6e80-6afb-4ee1-888a-b82da496e0a7
- request: GET /Systems/vms.restart
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/restart
  status: 200
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: f968b0e4-8063-4adf-bb41-49cbc2f38876}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/boot"
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/restart
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
restart that became due while no replica ran:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/restart-due
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: root}}, status: {phase: Running}}
  lacks: 4e47bde5-3558-4873-823c-22c8414b4347
- request: GET /Systems/vms.restart-due
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/restart-due
  status: 200
  spec: {runStrategy: Manual, template: {metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: ba98c037-e114-48d4-9fd9-0c7210492a9c}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], nodeSelector: {pool: hosts}, volumes: [{containerDisk: {image: 'os:test'}, name: root}]}}}
  lacks: kubevirt-redfish.io/boot"
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/restart-due
  status: 200
  lacks: kubevirt-redfish.io/installer-boot
expired reset claim protects nobody:
- request: POST /Systems/vms.claim-1/Actions/ComputerSystem.Reset
  body: {ResetType: ForceOff}
- request: GET /Systems/vms.claim-1
  status: 200
  contains: {PowerState: 'Off'}
member status:
- request: GET /Systems/cp.prod-2
  status: 200
  contains: {Oem: {KubeVirt: {Member: {Phase: Healthy, Healthy: true, Members: 3, HealthyMembers: 3, Quorum: Held, MayHoldData: true}}}}
- request: POST /Systems/cp.prod-2/Actions/Oem/KubeVirt.BootImage
  body: {Image: 'upload:agent.iso', UploadSizeBytes: 40960, UploadId: bbbbbbbbbbbbbbbbbbbbbbbbbb, ResetType: ForceRestart, DryRun: true}
  status: 409
- request: GET /Systems/installing.fresh-0
  status: 200
  contains: {Oem: {KubeVirt: {Member: {Phase: Installing, Quorum: NotEstablished, MayHoldData: false}}}}
- request: GET /Systems/installing.fresh-1
  status: 200
  contains: {Oem: {KubeVirt: {Member: {Phase: 'Off', MayHoldData: false}}}}
- request: POST /Systems/installing.fresh-1/Actions/Oem/KubeVirt.BootImage
  body: {Image: 'upload:agent.iso', UploadSizeBytes: 40960, UploadId: bbbbbbbbbbbbbbbbbbbbbbbbbb, ResetType: ForceRestart, DryRun: true}
audit log:
- request: GET /Managers/vms.audited/LogServices/Audit/Entries
  status: 200
  contains: {Members: [{Created: '2026-12-30T03:00:38Z', Username: admin, OriginAddress: 'https://127.0.0.1'}]}
console is in use:
- request: GET /Systems/vms.console/Oem/KubeVirt/SerialConsole?takeOver=false
  status: 409
- request: GET /Systems/vms.console/Oem/KubeVirt/GraphicalConsole?takeOver=false
  status: 426
account:
- request: GET /AccountService/Accounts/operator
  status: 200
  contains: {RoleId: Operator, Enabled: true, Oem: {KubeVirt: {Chassis: [vms]}}}
- request: GET /Systems/vms.efi
  login: operator:operator-password
  status: 200
  contains: {Id: vms.efi}
- request: GET /Systems/cp.prod-0
  login: operator:operator-password
  status: 404
sessions:
- request: GET /SessionService
  status: 200
  contains: {SessionTimeout: 7200}
- request: GET /SessionService/Sessions/c838b98638422cd2
  token: Z5K_o1zOuc7_kMevIIPQRNCKX5Q-ax0-voojsW40Erg
  status: 200
  contains: {UserName: operator, CreatedTime: '2026-12-30T03:01:16Z', ClientOriginIPAddress: 127.0.0.1}
- request: GET /SessionService/Sessions/3aedde223f52c9bb
  token: zNPkT_beA7zNbOWN5qmWq58-GXhXdLR8VIEfZnqUjpg
  status: 200
  contains: {UserName: root@vms.labelled, CreatedTime: '2026-12-30T03:01:18Z', ClientOriginIPAddress: 127.0.0.1}
BMC credentials:
- request: GET /Systems/adopted.master
  login: master-ygit5:IBDM7YM2FYSS4FP2S3DPLQ5YKZ
  status: 200
  contains: {Id: adopted.master}
- request: GET /Systems/vms.labelled
  login: master-ygit5:IBDM7YM2FYSS4FP2S3DPLQ5YKZ
  status: 404
- request: GET /Systems/cp.prod-0
  login: prod-0-xaw6s:J2ZSK4CAUAZYQ3XWOQ4FWRNVIL
  status: 200
  contains: {Id: cp.prod-0}
- request: GET /Systems/vms.labelled
  login: prod-0-xaw6s:J2ZSK4CAUAZYQ3XWOQ4FWRNVIL
  status: 404
- request: GET /Systems/vms.labelled
  login: root:vm-password
  status: 200
  contains: {Id: vms.labelled}
- request: GET /Systems/cp.prod-0
  login: root:vm-password
  status: 404
subscription:
- request: GET /EventService/Subscriptions/a16210494fd1e8f9
  status: 200
  contains: {Destination: 'http://127.0.0.1:18001/events', Context: released, DeliveryRetryPolicy: RetryForever, MessageIds: [ResourceEvent.ResourcePoweredOn], OriginResources: [{'@odata.id': /redfish/v1/Systems/vms.pending}], SubordinateResources: true}
generated TLS key pair:
- request: GET /Managers/vms.once/NetworkProtocol/HTTPS/Certificates/1
  status: 200
  contains: {Fingerprint: 'F9:36:89:27:4D:7A:F8:7D:3C:3D:A7:DF:29:1D:AB:D2:C2:18:CF:B7:7A:BD:7C:4C:37:2F:AD:0C:B2:8A:E6:BD'}
