one-time override is consumed:
- request: GET /Systems/vms.once
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: Cd, BootOrder: [Boot7B1B, Boot38D5, Boot529E]}}
- request: GET /Systems/vms.once/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true, UserName: reader, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: GET /Systems/vms.once/VirtualMedia/USBStick
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/b.iso', Inserted: true, UserName: null, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: GET /TaskService/Tasks/vms.once.8960e30ba281
  status: 200
  contains: {TaskState: Completed, StartTime: '2026-12-26T13:51:25Z', EndTime: '2026-12-26T13:51:26Z'}
- request: GET /TaskService/Tasks/vms.once.da8b5e5f55a6
  status: 200
  contains: {TaskState: Completed, StartTime: '2026-12-26T13:51:25Z', EndTime: '2026-12-26T13:51:26Z'}
- request: POST /Systems/vms.once/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
  status: 204
- request: GET /Systems/vms.once
  status: 200
  contains: {PowerState: 'On', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: None, BootOrder: [Boot7B1B, Boot38D5, Boot529E]}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/once
  status: 200
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}, {name: kubevirt-redfish-usb, disk: {bus: usb, readonly: true}}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 8eb76b9d-a629-4dc9-9846-c516c5f69f5b}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {name: kubevirt-redfish-cd, dataVolume: {name: kubevirt-redfish-pculdqkkoezaczjugqqbcpjf, hotpluggable: true}}, {name: kubevirt-redfish-usb, dataVolume: {name: kubevirt-redfish-gzgw6cal4hwcboq57t7g5ihk}}]}}}
shared import is deleted by the last eject:
- request: GET /Systems/vms.shared/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18000/shared.iso', Inserted: true, UserName: null, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: POST /Systems/vms.shared/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia
  body: {}
  status: 204
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-smlw3ysqdmurnrqnrmuf4tir
  status: 404
HTTP boot image is ejected with its override:
- request: GET /Systems/vms.http
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: UefiHttp, BootOrder: [Boot7B1B, Boot38D5, Boot529E], HttpBootUri: 'http://127.0.0.1:18001/agent.iso'}}
- request: GET /Systems/vms.http/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/agent.iso', Inserted: true, UserName: null, VerifyCertificate: true, Status: {State: Enabled, Health: OK}}
- request: PATCH /Systems/vms.http
  body: {Boot: {BootSourceOverrideEnabled: Disabled}}
  status: 200
- request: GET /Systems/vms.http/VirtualMedia/Cd
  status: 200
  contains: {Image: null, Inserted: false, UserName: null, VerifyCertificate: true, Status: {State: Disabled, Health: OK}}
- object: /apis/cdi.kubevirt.io/v1beta1/namespaces/vms/datavolumes/kubevirt-redfish-tf5tcfhex2zm5eoghgmae6q2
  status: 404
- request: GET /Systems/vms.http
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Disabled, BootSourceOverrideTarget: UefiHttp, BootOrder: [Boot7B1B, Boot38D5, Boot529E], HttpBootUri: 'http://127.0.0.1:18001/agent.iso'}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/http
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 3, disk: {bus: virtio}, name: root}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 7, masquerade: {}, name: net}]}, firmware: {uuid: 33c928a8-85bc-430e-8d10-f5e40d467db1, bootloader: {efi: {secureBoot: false}}}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
disk stays first until the annotation is removed:
- request: GET /Systems/vms.disk-first
  status: 200
  contains: {PowerState: 'Off', Boot: {BootSourceOverrideEnabled: Once, BootSourceOverrideTarget: Cd, BootOrder: [Boot7B1B, Boot38D5, Boot529E]}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/disk-first
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 1, disk: {bus: virtio}, name: root}, {bootOrder: 2, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: b1b9f7ab-93d0-4ab8-9c64-060359f07100}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-2qdc3ov23leehrt4ouo5zkjr}, name: kubevirt-redfish-cd}]}}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/disk-first
  body: {metadata: {annotations: {kubevirt-redfish.io/boot-disk-first: null}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/disk-first
  status: 200
  spec: {runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{bootOrder: 2, disk: {bus: virtio}, name: root}, {bootOrder: 1, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{bootOrder: 3, masquerade: {}, name: net}]}, firmware: {uuid: b1b9f7ab-93d0-4ab8-9c64-060359f07100}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-2qdc3ov23leehrt4ouo5zkjr}, name: kubevirt-redfish-cd}]}}}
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
  spec: {runStrategy: Once, template: {metadata: {}, spec: {architecture: amd64, domain: {chassis: {asset: rack-7}, devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: a7548d97-7718-498f-aa84-7f7416d5f215}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}]}}}
pending start follows its import:
- request: GET /Systems/vms.pending
  status: 200
  contains: {PowerState: PoweringOn}
- request: GET /TaskService/Tasks/vms.pending.3e06978539fe
  status: 200
  contains: {TaskState: Running, StartTime: '2026-12-26T13:51:54Z'}
- request: GET /TaskService/Tasks/vms.pending.71538376dc59
  status: 200
  contains: {TaskState: Running, StartTime: '2026-12-26T13:51:54Z'}
- finishDownload: true
- request: GET /Systems/vms.pending
  status: 200
  contains: {PowerState: 'On'}
- request: GET /TaskService/Tasks/vms.pending.3e06978539fe
  status: 200
  contains: {TaskState: Completed}
- request: GET /TaskService/Tasks/vms.pending.71538376dc59
  status: 200
  contains: {TaskState: Completed}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/pending
  status: 200
  spec: {runStrategy: Always, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: [{name: root, disk: {bus: virtio}, bootOrder: 3}, {bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}], interfaces: [{name: net, masquerade: {}, bootOrder: 7}]}, firmware: {uuid: 81f51b64-5c8a-4bca-968d-0dd5ddf67d70}, machine: {type: q35}, memory: {guest: 1Gi}, resources: {}}, networks: [{name: net, pod: {}}], volumes: [{name: root, containerDisk: {image: 'os:test'}}, {dataVolume: {hotpluggable: true, name: kubevirt-redfish-fk3jcyvahnzktbpxopnmhg32}, name: kubevirt-redfish-cd}]}}}
account:
- request: GET /AccountService/Accounts/operator
  status: 200
  contains: {RoleId: Operator, Enabled: true, Oem: {KubeVirt: {Chassis: [vms]}}}
- request: GET /Systems/vms.efi
  login: 'operator:operator-password'
  status: 200
  contains: {Id: vms.efi}
- request: GET /Systems/cp.prod-0
  login: 'operator:operator-password'
  status: 404
sessions:
- request: GET /SessionService
  status: 200
  contains: {SessionTimeout: 7200}
- request: GET /SessionService/Sessions/13f68f206dae7321
  token: maggd_4R8JLJQ2r2WNiVyWGecSX26E-H9659RBdYlag
  status: 200
  contains: {UserName: operator, CreatedTime: '2026-12-26T13:51:52Z', ClientOriginIPAddress: 127.0.0.1}
- request: GET /SessionService/Sessions/fda0ed1b5413a51c
  token: GhHz6l6PKflxJ6i9YxULxxV4r55roq-RzSKqR4koqQ8
  status: 200
  contains: {UserName: root@vms.labelled, CreatedTime: '2026-12-26T13:51:53Z', ClientOriginIPAddress: 127.0.0.1}
BMC credentials:
- request: GET /Systems/adopted.master
  login: 'master-7i4a7:OTNM7BOO6EB6W52TOWIXZWCAU6'
  status: 200
  contains: {Id: adopted.master}
- request: GET /Systems/vms.labelled
  login: 'master-7i4a7:OTNM7BOO6EB6W52TOWIXZWCAU6'
  status: 404
- request: GET /Systems/cp.prod-0
  login: 'prod-0-gcxav:QLPRSCIIVISK3EAUQBWQDUSR3K'
  status: 200
  contains: {Id: cp.prod-0}
- request: GET /Systems/vms.labelled
  login: 'prod-0-gcxav:QLPRSCIIVISK3EAUQBWQDUSR3K'
  status: 404
- request: GET /Systems/vms.labelled
  login: 'root:vm-password'
  status: 200
  contains: {Id: vms.labelled}
- request: GET /Systems/cp.prod-0
  login: 'root:vm-password'
  status: 404
subscription:
- request: GET /EventService/Subscriptions/e123a7d11b4bb1e1
  status: 200
  contains: {Destination: 'http://127.0.0.1:18001/events', Context: released, DeliveryRetryPolicy: RetryForever, MessageIds: [ResourceEvent.ResourcePoweredOn], OriginResources: [{'@odata.id': /redfish/v1/Systems/vms.pending}], SubordinateResources: true}
generated TLS key pair:
- request: GET /Managers/vms.once/NetworkProtocol/HTTPS/Certificates/1
  status: 200
  contains: {Fingerprint: '01:77:7F:F1:DF:F7:00:DD:AD:C2:EB:6B:4F:E1:A3:B2:68:13:FE:32:3F:03:70:D0:4D:4E:92:39:36:18:9B:F5'}
console reads its password from the environment:
- command: console cp.prod-2 --bmc-url $SERVER --username admin --insecure
  env: [KUBEVIRT_REDFISH_PASSWORD=admin-password]
  prints: cp.prod-2
