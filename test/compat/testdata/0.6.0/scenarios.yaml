pending start follows its import:
- request: GET /TaskService/Tasks/vms.pending.d091bb0dc82e
  status: 200
  contains: {TaskState: Running}
- finishDownload: true
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/pending
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
- request: GET /TaskService/Tasks/vms.pending.d091bb0dc82e
  status: 200
  contains: {TaskState: Completed}
image of an interrupted installation boots again:
- request: POST /Systems/vms.interrupted/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/interrupted
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: kubevirt-redfish-cd}}, status: {phase: Running}}
image of a finished installation stays inserted, and does not boot:
- request: POST /Systems/vms.spent/Actions/ComputerSystem.Reset
  body: {ResetType: 'On'}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/spent
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: none}}, status: {phase: Running}}
- request: GET /Systems/vms.spent/VirtualMedia/Cd
  status: 200
  contains: {Image: 'http://127.0.0.1:18001/a.iso', Inserted: true}
reboot of the installer has ended the installation, so the pending restart does not boot the image:
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachineinstances/rebooted
  status: 200
  contains: {metadata: {annotations: {guest.kubevirt-redfish.io/booted-from: none}}, status: {phase: Running}}
guest that has only continued an installation is not taken for an installer:
- request: GET /Systems/vms.continued
  status: 200
  contains: {PowerState: 'On'}
  lacks: InstallerInterrupted
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/continued
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/installer-boot: {vmi: 1d766e3c-a84a-4c53-abb3-c2df05e8b20c, continued: true}}}}
guest that has lost its disc may still be an installer, so it gets a hold:
- request: PATCH /Systems/vms.ejected
  body: {Boot: {BootSourceOverrideEnabled: Continuous, BootSourceOverrideTarget: Hdd}}
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/ejected
  status: 200
  contains: {spec: {runStrategy: Manual}}
target cluster corrects the count of quorum:
- request: GET /Systems/outvoted.solo-0
  status: 200
  contains: {Oem: {KubeVirt: {Member: {Phase: Unknown, Quorum: Held}}}}
- request: GET /Systems/reduced.edge-0
  status: 200
  contains: {Oem: {KubeVirt: {Member: {Phase: Healthy, Quorum: Unknown}}}}
# The verdicts are read here, because a controller would replace them with its first poll.
verdict has its cause, and its other voters hold quorum:
- command: status -n outvoted -o json
  prints: '"cause": "TargetNodeNotReady"'
- command: status -n outvoted -o json
  prints: '"state": "QuorumHeld"'
verdict has a failing voter, and a Node that does not vote:
- command: status -n blocked -o json
  prints: '"drainCause": "OtherVoterFailing"'
- command: status -n blocked
  prints: metal-1
verdict has counted the members that then leave:
- object: /apis/kubevirt.io/v1/namespaces/shrinking/virtualmachines/edge-3
  body: {metadata: {annotations: {kubevirt-redfish.io/left-etcd: 'true'}}}
  status: 200
- object: /apis/kubevirt.io/v1/namespaces/shrinking/virtualmachines/edge-4
  body: {metadata: {annotations: {kubevirt-redfish.io/left-etcd: 'true'}}}
  status: 200
- object: /apis/kubevirt-redfish.io/v1alpha1/namespaces/shrinking/virtualizedcontrolplanes/edge
  body: {spec: {replicas: 3}}
  status: 200
- command: status -n shrinking -o json
  prints: '"drainCause": "OtherVotersNotChecked"'
session:
- request: GET /SessionService/Sessions/faad91206621c827
  token: i0cCNYEkD-cRuAqQLC-9CmZYAz4ZFUbkOPDcLcbS22w
  status: 200
  contains: {UserName: admin}
