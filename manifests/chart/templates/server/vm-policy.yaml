# Limits the server to the fields of a VM that a BMC needs. With others it could attach any Secret, disk, network, host
# device or service account token to a guest, or run a sidecar.
{{ include "kubevirt-redfish.serverPolicy" "kubevirt-redfish-vms" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [kubevirt.io], apiVersions: ["*"], resources: [virtualmachines, virtualmachines/status], operations: [UPDATE]}
  variables:
    # The parts of the VM, before and after the change.
    - name: parts
      expression: |-
        [dyn(oldObject), dyn(object)].map(vm, {
          'metadata': vm.metadata,
          'labels': vm.metadata.?labels.orValue({}),
          'annotations': vm.metadata.?annotations.orValue({}),
          'spec': vm.spec,
          'template.metadata': vm.spec.template.?metadata.orValue({}),
          'template.labels': vm.spec.template.?metadata.?labels.orValue({}),
          'template.annotations': vm.spec.template.?metadata.?annotations.orValue({}),
          'template.spec': vm.spec.template.spec,
          'domain': vm.spec.template.spec.domain,
          'chassis': vm.spec.template.spec.domain.?chassis.orValue({}),
          'cpu': vm.spec.template.spec.domain.?cpu.orValue({}),
          'devices': vm.spec.template.spec.domain.?devices.orValue({}),
          'features': vm.spec.template.spec.domain.?features.orValue({}),
          'firmware': vm.spec.template.spec.domain.?firmware.orValue({}),
          'status': vm.?status.orValue({})
        })
    - {name: before, expression: "variables.parts[0]"}
    - {name: after, expression: "variables.parts[1]"}
    # What the server writes in each part. That includes the fields that hold other parts, and the lists that have a
    # validation below. The names with redfish but without kubevirt-redfish.io are the legacy implementation's.
    - name: written
      expression: |-
        {
          'metadata': ['labels', 'annotations'],
          'labels': ['redfish.boot.once', 'importing.redfish/cdrom0', 'power-after-import.redfish'],
          'annotations': [
            'kubevirt-redfish.io/boot', 'kubevirt-redfish.io/boot-action', 'kubevirt-redfish.io/efi-store', 'kubevirt-redfish.io/hold-off',
            'kubevirt-redfish.io/indicator-led', 'kubevirt-redfish.io/installer-boot', 'kubevirt-redfish.io/media-cd',
            'kubevirt-redfish.io/media-usb', 'kubevirt-redfish.io/namesakes', 'kubevirt-redfish.io/power-on', 'kubevirt-redfish.io/reset-claim',
            'kubevirt-redfish.io/stopped-run-strategy', 'kubevirt-redfish.io/bmc-credentials-owner', 'harvesterhci.io/vmRunStrategy',
            'redfish.boot.source.override.enabled', 'redfish.boot.source.override.target', 'redfish.boot.source.override.mode',
            'redfish.boot.once.original-config', 'redfish.boot.once.vmi-uid', 'redfish.boot.once.original-reboot-policy',
            'virtual-media.redfish/cdrom0', 'import-failed.redfish/cdrom0'],
          'spec': ['runStrategy', 'running', 'template', 'dataVolumeTemplates'],
          'template.metadata': ['labels', 'annotations'],
          'template.annotations': ['kubevirt-redfish.io/boot-record'],
          'template.spec': ['domain', 'volumes'],
          'domain': ['chassis', 'cpu', 'devices', 'features', 'firmware', 'rebootPolicy'],
          'chassis': ['asset'],
          'devices': ['disks', 'interfaces'],
          'features': ['smm'],
          'firmware': ['bootloader'],
          'status': ['stateChangeRequests'],
          'interface': ['bootOrder']
        }
    # Harvester recomputes the memory of such a VM.
    - {name: passthrough, expression: "variables.before['devices'].exists(field, field in ['gpus', 'hostDevices'])"}
    # What the API server and the webhooks of KubeVirt, kubemacpool and Harvester change during anybody's update. Since 1.10,
    # KubeVirt fills in a missing serial number and UUID.
    - name: mutated
      expression: |-
        {
          'metadata': ['generation', 'managedFields'],
          'annotations': ['kubemacpool.io/transaction-timestamp'],
          'template.metadata': ['creationTimestamp'],
          'template.spec': ['affinity', 'architecture', 'terminationGracePeriodSeconds'],
          'domain': variables.passthrough ? ['machine', 'memory', 'resources'] : ['machine'],
          'cpu': ['cores', 'maxSockets', 'sockets', 'threads'],
          'features': ['acpi'],
          'firmware': ['serial', 'uuid'].filter(field, variables.before['firmware'][?field].orValue('') == ''),
          'interface': ['macAddress', 'binding', 'bridge', 'masquerade']
        }
    # What other webhooks change, from the chart's value rbac.vmWebhookFields.
    - name: admitted
      expression: |-
        {{ .Values.rbac.vmWebhookFields | default list | toJson }}
    # For each part, the changed fields that are in none of these.
    - name: denied
      expression: |-
        variables.after.map(part,
          (variables.before[part].map(field, field) + variables.after[part].filter(field, !(field in variables.before[part]))).filter(field,
            variables.before[part][?field] != variables.after[part][?field] &&
            !(field in variables.written[?part].orValue([])) && !(field in variables.mutated[?part].orValue([]))
          ).map(field, part + '.' + string(field)).filter(name, !(name in variables.admitted)).join(', '))
    - {name: drives, expression: "['kubevirt-redfish-cd', 'kubevirt-redfish-usb']"}
    - {name: volumes, expression: "variables.parts.map(vm, vm['template.spec'].?volumes.orValue([]))"}
    - {name: disks, expression: "variables.parts.map(vm, vm['devices'].?disks.orValue([]))"}
    - {name: interfaces, expression: "variables.parts.map(vm, vm['devices'].?interfaces.orValue([]))"}
    - name: templates
      expression: |-
        variables.parts.map(vm, vm['spec'].?dataVolumeTemplates.orValue([]).map(dv,
          [dv.spec, dv.metadata.name, dv.metadata.?labels.orValue({}), dv.metadata.?annotations.orValue({})]))
  validations:
    - message: the server changes only the power, boot and media settings of a VM
      messageExpression: |-
        'the server changes only the power, boot and media settings of a VM, not ' + variables.denied.filter(names, names != '').join(', ') +
        '. If a mutating webhook has changed that, list it in the Helm value rbac.vmWebhookFields'
      expression: variables.denied.all(names, names == '')
    # A restore or a clone leaves a volume of another name in a drive, which the server may rewrite as a dataVolume.
    - message: the server attaches only the volumes of its media
      expression: |-
        variables.volumes[1].all(volume, volume in variables.volumes[0] ||
          volume.name in variables.drives && volume.all(field, field in ['name', 'dataVolume']) && (
            volume.dataVolume.name.matches({{ include "kubevirt-redfish.mediaNames" . }}) ||
            variables.volumes[0].exists(old, old.name == volume.name &&
              volume.dataVolume.name in [old.?dataVolume.?name.orValue(''), old.?persistentVolumeClaim.?claimName.orValue('')])))
    - message: the server detaches only media
      expression: variables.volumes[0].all(volume, volume in variables.volumes[1] || volume.name in variables.drives + ['cdrom0'])
    # The server also lists a disk that KubeVirt would otherwise add by itself. Comparing names first keeps many disks within
    # the cost limit.
    - message: the server changes only the boot order of a VM's disks
      expression: |-
        variables.disks[1].all(disk, disk.name in variables.drives ||
          variables.disks[0].exists(old, old.name == disk.name &&
            [old, disk].all(one, one.all(field, field == 'bootOrder' || old[?field] == disk[?field]))) ||
          variables.disks[0].all(old, old.name != disk.name) && disk.all(field, field in ['name', 'bootOrder']))
    - message: the server changes only the boot order of a VM's interfaces
      expression: |-
        variables.interfaces[1].all(nic, variables.interfaces[0].exists(old, old.name == nic.name && [old, nic].all(one, one.all(field,
          old[?field] == nic[?field] || field in variables.written['interface'] || field in variables.mutated['interface']))))
    # KubeVirt's webhook rewrites the rest of their metadata.
    - message: the server does not change a VM's dataVolumeTemplates
      expression: variables.templates[0] == variables.templates[1]
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-vms") }}
