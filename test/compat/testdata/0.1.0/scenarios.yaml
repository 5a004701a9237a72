one-time override is consumed:
- request: GET /Systems/vms.once
  status: 200
  contains: {UUID: fa13b637-b04e-4b5a-afb5-07c251366cc3, PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: Cd, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.once/BootOptions}, BootOrder: [Boot7B1B, Boot529E]}}
- request: POST /Systems/vms.once/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- request: GET /Systems/vms.once
  status: 200
  contains: {UUID: fa13b637-b04e-4b5a-afb5-07c251366cc3, PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.once/BootOptions}, BootOrder: [Boot7B1B, Boot529E]}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/once
  status: 200
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}}]}, firmware: {uuid: fa13b637-b04e-4b5a-afb5-07c251366cc3}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-npzyjp5h64czusrcwm5b44bn, hotpluggable: true}}]}}}
BootNext is consumed:
- request: GET /Systems/vms.boot-next
  status: 200
  contains: {UUID: 18b7d6cb-b132-4a37-bb1b-eee920b2cbab, PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: UefiBootNext, BootSourceOverrideMode: Legacy, BootNext: Boot38D5, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.boot-next/BootOptions}, BootOrder: [Boot7B1B, Boot38D5]}}
- request: POST /Systems/vms.boot-next/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- request: GET /Systems/vms.boot-next
  status: 200
  contains: {UUID: 18b7d6cb-b132-4a37-bb1b-eee920b2cbab, PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.boot-next/BootOptions}, BootOrder: [Boot7B1B, Boot38D5]}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/boot-next
  status: 200
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 18b7d6cb-b132-4a37-bb1b-eee920b2cbab}, machine: {type: q35}, memory: {guest: 1Gi}, rebootPolicy: Reboot, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
continuous override is disabled:
- request: GET /Systems/vms.continuous
  status: 200
  contains: {UUID: 7319481a-0bdf-49eb-a8cb-77b974a3612e, PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Pxe, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.continuous/BootOptions}, BootOrder: [Boot7B1B, Boot38D5]}}
- request: PATCH /Systems/vms.continuous
  body: {Boot: {BootSourceOverrideTarget: None, BootSourceOverrideEnabled: Disabled}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/continuous
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 7319481a-0bdf-49eb-a8cb-77b974a3612e}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
persistent EFI is restored:
- request: GET /Systems/vms.bios
  status: 200
  contains: {UUID: 45fa0439-8ed8-4f0b-9158-d952219f8033, PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.bios/BootOptions}, BootOrder: [Boot7B1B, Boot38D5]}}
- request: PATCH /Systems/vms.bios
  body: {Boot: {BootSourceOverrideMode: UEFI}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/bios
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {bootloader: {efi: {persistent: true, secureBoot: false}}, uuid: 45fa0439-8ed8-4f0b-9158-d952219f8033}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
run strategy is restored:
- request: POST /Systems/vms.stopped/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/stopped
  status: 200
  spec: {runStrategy: Once, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 8e13e131-bc0f-431e-82f6-e123a177621b}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
annotated run strategy is used:
- request: POST /Systems/vms.manual/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/manual
  status: 200
  spec: {runStrategy: Manual, template: {metadata: {}, spec: {domain: {resources: {}, memory: {guest: 1Gi}, machine: {type: q35}, firmware: {uuid: 1550a4c6-4689-4ba9-ab8d-152784278ed1}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}}, volumes: [{name: root, containerDisk: {image: 'os:test'}}], networks: [{name: net, pod: {}}], architecture: amd64}}}
media is ejected:
- request: GET /Systems/vms.media
  status: 200
  contains: {UUID: c3b60209-e2ce-43be-b7f8-5774a197da56, PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.media/BootOptions}, BootOrder: [Boot7B1B, Boot529E, Boot38D5]}}
- request: GET /Systems/vms.media/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', ImageName: a.iso, Inserted: true, ConnectedVia: URI, UserName: reader, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: GET /Systems/vms.media/VirtualMedia/USBStick
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/b.iso', ImageName: b.iso, Inserted: true, ConnectedVia: URI, UserName: null, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: GET /TaskService/Tasks/vms.media.4251d6492168
  status: 200
  contains: {TaskState: Completed, TaskStatus: OK, StartTime: '2026-12-25T13:00:50Z', EndTime: '2026-12-25T13:00:50Z'}
- request: GET /TaskService/Tasks/vms.media.82d33c2112c4
  status: 200
  contains: {TaskState: Completed, TaskStatus: OK, StartTime: '2026-12-25T13:00:49Z', EndTime: '2026-12-25T13:00:50Z'}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-646a6oiyaakxvkmktwqenlsa
  status: 200
  contains: {metadata: {uid: fef950a1-df3f-462f-92ae-6330df66021a, ownerReferences: [{name: media}]}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-dtno562pb2rtym4y6ojrpvy3
  status: 200
  contains: {metadata: {uid: 638b2da3-7b6c-44bd-b6c6-e7d5cd1a259f, ownerReferences: [{name: media}]}}
- request: POST /Systems/vms.media/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- request: POST /Systems/vms.media/VirtualMedia/USBStick/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- request: GET /Systems/vms.media/VirtualMedia/Cd
  status: 200
  contains: {Image: null, ImageName: null, Inserted: false, ConnectedVia: NotConnected, UserName: null, VerifyCertificate: true, Status: {State: Disabled, Health: OK}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/media
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 4, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: c3b60209-e2ce-43be-b7f8-5774a197da56}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-646a6oiyaakxvkmktwqenlsa
  status: 404
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-dtno562pb2rtym4y6ojrpvy3
  status: 404
shared import is deleted by the last eject:
- request: GET /Systems/vms.shared-a/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18000/shared.iso', ImageName: shared.iso, Inserted: true, ConnectedVia: URI, UserName: null, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: POST /Systems/vms.shared-a/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/shared-a
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 3b04671f-e4a2-4500-93fd-62cc75be1253}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
  status: 200
  contains: {metadata: {uid: d2c6561c-8a75-417d-b912-944531f0c303, ownerReferences: [{name: shared-b}]}}
- request: GET /Systems/vms.shared-b/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18000/shared.iso', ImageName: shared.iso, Inserted: true, ConnectedVia: URI, UserName: null, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: POST /Systems/vms.shared-b/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/shared-b
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 6371f2c9-cdfd-4b08-ab7d-ee6f4b0a7480}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
  status: 404
importer PVC is ejected:
- request: GET /Systems/vms.importer/VirtualMedia/Cd
  status: 200
  contains: {Image: 'https://127.0.0.1:18002/a.iso', ImageName: a.iso, Inserted: true, ConnectedVia: URI, UserName: null, VerifyCertificate: false, Status: {State: Enabled, Health: OK}}
- object: /api/v1/namespaces/vms/persistentvolumeclaims/kubevirt-redfish-o6xpej6jlwqjztdmmsgul4by
  status: 200
  contains: {metadata: {uid: 6b8b02f8-d7ba-4bce-a3aa-b89d523dd443, ownerReferences: [{name: importer}]}}
- request: POST /Systems/vms.importer/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- request: GET /Systems/vms.importer/VirtualMedia/Cd
  status: 200
  contains: {Image: null, ImageName: null, Inserted: false, ConnectedVia: NotConnected, UserName: null, VerifyCertificate: false, Status: {State: Disabled, Health: OK}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/importer
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 1714fa35-426d-44f6-8d88-674ee1002521}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
- object: /api/v1/namespaces/vms/persistentvolumeclaims/kubevirt-redfish-o6xpej6jlwqjztdmmsgul4by
  status: 404
failed and cancelled imports are reported:
- request: GET /Systems/vms.failed
  status: 200
  contains: {UUID: 7a1be771-4d32-4f53-9ecb-1a88b677d977, PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.failed/BootOptions}, BootOrder: [Boot7B1B, Boot38D5]}}
- request: GET /Systems/vms.failed/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/gone.iso', ImageName: gone.iso, Inserted: false, ConnectedVia: NotConnected, UserName: null, VerifyCertificate: true, Status: {State: Disabled, Health: Critical, Conditions: [{MessageId: ResourceEvent.1.4.ResourceStatusChangedCritical, Severity: Critical}]}}
- request: GET /Systems/vms.failed/VirtualMedia/USBStick
  status: 200
  contains: {Image: null, ImageName: null, Inserted: false, ConnectedVia: NotConnected, UserName: null, VerifyCertificate: true, Status: {State: Disabled, Health: OK}}
- request: GET /TaskService/Tasks/vms.failed.33577248590d
  status: 200
  contains: {TaskState: Exception, TaskStatus: Critical, StartTime: '2026-12-25T13:00:50Z', EndTime: '2026-12-25T13:00:52Z'}
- request: GET /TaskService/Tasks/vms.failed.ddd5d2e5db2f
  status: 200
  contains: {TaskState: Completed, TaskStatus: OK, StartTime: '2026-12-25T13:00:50Z', EndTime: '2026-12-25T13:00:52Z'}
- request: GET /TaskService/Tasks/vms.failed.e1bb4eb2ca3d
  status: 200
  contains: {TaskState: Cancelled, TaskStatus: Warning, StartTime: '2026-12-25T13:00:50Z', EndTime: '2026-12-25T13:00:51Z'}
pending start follows its import:
- request: GET /Systems/vms.pending
  status: 200
  contains: {UUID: 2747aec6-0ca7-451a-ba11-5619a4206040, PowerState: PoweringOn, Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.pending/BootOptions}, BootOrder: [Boot7B1B, Boot38D5]}}
- request: GET /Systems/vms.pending/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/slow.iso', ImageName: slow.iso, Inserted: true, ConnectedVia: URI, UserName: null, VerifyCertificate: true, Status: {State: Starting, Health: OK}}
- request: GET /TaskService/Tasks/vms.pending.f64a79d4b2b2
  status: 200
  contains: {TaskState: Running, TaskStatus: OK, StartTime: '2026-12-25T13:00:51Z'}
- request: GET /TaskService/Tasks/vms.pending.f81ceca9755b
  status: 200
  contains: {TaskState: Running, TaskStatus: OK, StartTime: '2026-12-25T13:00:51Z'}
- finishDownload: true
- request: GET /Systems/vms.pending
  status: 200
  contains: {UUID: 2747aec6-0ca7-451a-ba11-5619a4206040, PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootSourceOverrideMode: Legacy, BootNext: null, BootOptions: {'@odata.id': /redfish/v1/Systems/vms.pending/BootOptions}, BootOrder: [Boot7B1B, Boot38D5, Boot529E]}}
- request: GET /TaskService/Tasks/vms.pending.f64a79d4b2b2
  status: 200
  contains: {TaskState: Completed}
- request: GET /TaskService/Tasks/vms.pending.f81ceca9755b
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending
  status: 200
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 2747aec6-0ca7-451a-ba11-5619a4206040}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-uyqwf3gcyrxm2gnqh73w4ihf}, name: kubevirt-redfish-cd}]}}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-uyqwf3gcyrxm2gnqh73w4ihf
  status: 200
  contains: {metadata: {uid: 65c72418-5e45-4cd7-863c-2d39af1463ea, ownerReferences: [{name: pending}]}}
accounts:
- request: GET /AccountService/Accounts/operator
  status: 200
  contains: {Id: operator, UserName: operator, Password: null, RoleId: Operator, Enabled: true, Locked: false, PasswordChangeRequired: false, AccountTypes: [Redfish], Oem: {KubeVirt: {Chassis: [vms]}}}
- request: GET /AccountService/Accounts/disabled
  status: 200
  contains: {Id: disabled, UserName: disabled, Password: null, RoleId: ReadOnly, Enabled: false, Locked: false, PasswordChangeRequired: false, AccountTypes: [Redfish], Oem: {KubeVirt: {Chassis: ['*']}}}
- request: GET /AccountService/Accounts/expired
  status: 200
  contains: {Id: expired, UserName: expired, Password: null, RoleId: Administrator, Enabled: true, Locked: false, PasswordChangeRequired: true, AccountTypes: [Redfish], Oem: {KubeVirt: {Chassis: ['*']}}}
- request: GET /Systems/vms.once
  login: operator:operator-password
  status: 200
  contains: {Id: vms.once}
- request: GET /Systems/vms.once
  login: disabled:disabled-password
  status: 401
- request: GET /Systems/vms.once
  login: expired:expired-password
  status: 403
- request: GET /Systems/cp.prod-0
  login: operator:operator-password
  status: 404
sessions:
- request: GET /SessionService
  status: 200
  contains: {SessionTimeout: 7200}
- request: GET /SessionService/Sessions/7ec17abbc116258c
  token: PM1CM_0ntbVJCcNaUVp3yCBYezW3z4-8jHKenWzRAbE
  status: 200
  contains: {UserName: admin, CreatedTime: '2026-12-25T13:00:57Z', ClientOriginIPAddress: 127.0.0.1}
- request: GET /SessionService/Sessions/290b9ee20393d0cd
  token: g5EfVaaowAq05fbAE2SDGVED1dP-A0YfO6u2gQS_4xw
  status: 200
  contains: {UserName: operator, CreatedTime: '2026-12-25T13:00:58Z', ClientOriginIPAddress: 127.0.0.1}
- request: GET /SessionService/Sessions/2ac00f7d1b3d998f
  token: 3acPOQtVT0hLR9qlhbOz3hK48nV35ipxjZBYbw4FIco
  status: 200
  contains: {UserName: root@vms.manual, CreatedTime: '2026-12-25T13:00:58Z', ClientOriginIPAddress: 127.0.0.1}
BMC credentials:
- request: GET /Systems/cp.prod-0
  login: prod-0-hb3yf:IYKRV32HK7YMV6AFY3AH373FBP
  status: 200
  contains: {Id: cp.prod-0}
- request: GET /Systems/vms.manual
  login: prod-0-hb3yf:IYKRV32HK7YMV6AFY3AH373FBP
  status: 404
- request: GET /Systems/cp.prod-0
  login: root:vm-password
  status: 404
- request: GET /Systems/vms.manual
  login: root:vm-password
  status: 200
  contains: {Id: vms.manual}
subscription:
- request: GET /EventService/Subscriptions/0b0ebfc705eb67b6
  status: 200
  contains: {Id: 0b0ebfc705eb67b6, Destination: 'http://127.0.0.1:18001/events', Context: released, Protocol: Redfish, SubscriptionType: RedfishEvent, EventFormatType: Event, HttpHeaders: [], Status: {State: Enabled, Health: OK}, VerifyCertificate: true, DeliveryRetryPolicy: RetryForever, EventTypes: [Alert, Other, StatusChange], RegistryPrefixes: [ResourceEvent], ResourceTypes: [ComputerSystem], MessageIds: [ResourceEvent.ResourcePoweredOn], Severities: [OK], OriginResources: [{'@odata.id': /redfish/v1/Systems/vms.pending}]}
TLS key pair and pending CSR:
- request: GET /Managers/vms.once/NetworkProtocol/HTTPS/Certificates/1
  status: 200
  contains: {Subject: {CommonName: first.example.com, DisplayString: CN=first.example.com, AlternativeNames: [first.example.com]}, Fingerprint: '6E:FF:26:69:8E:DC:DC:81:F2:C6:2F:50:10:C3:55:B5:53:13:78:28:69:0A:11:55:1B:DD:8C:E5:FB:1A:C0:DC'}
- request: POST /CertificateService/Actions/CertificateService.ReplaceCertificate
  body: {CertificateUri: {'@odata.id': /redfish/v1/Managers/vms.once/NetworkProtocol/HTTPS/Certificates/1}, CertificateType: PEM, CertificateString: "-----BEGIN CERTIFICATE-----\nMIIBVTCB/KADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMTB3Rlc3QgQ0Ew\nIBcNNzAwMTAxMDAwMDAwWhgPMjIwMDAxMDEwMDAwMDBaMB0xGzAZBgNVBAMTEnNl\nY29uZC5leGFtcGxlLmNvbTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOHvjNQ\nSvW95HUByXeVSbibTthiNS/52v9OwwKmv1+H3hbF0OqMWNAgu7PDN0ysq5SLZ6X+\nPglqgm6t00Da6XujNjA0MBMGA1UdJQQMMAoGCCsGAQUFBwMBMB0GA1UdEQQWMBSC\nEnNlY29uZC5leGFtcGxlLmNvbTAKBggqhkjOPQQDAgNIADBFAiEA/p6ofCbo1UO4\ngjZwJHCDZRCtdcnNWcrElYQd0275wIMCIGJu68R5sMt9+pGsjtVuBWs03t92pPsp\n9xIEs05B8fT4\n-----END CERTIFICATE-----\n"}
  status: 204
- request: GET /Managers/vms.once/NetworkProtocol/HTTPS/Certificates/1
  status: 200
  contains: {Subject: {CommonName: second.example.com, DisplayString: CN=second.example.com, AlternativeNames: [second.example.com]}, Fingerprint: '0E:C4:08:34:B0:25:13:A6:81:B1:27:D8:D0:6A:86:ED:F9:7E:98:F5:1C:09:D4:5C:05:05:03:BE:C1:47:09:79'}
