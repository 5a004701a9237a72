{{- if .Values.controller.enabled }}
# Limits the controller to the VMs of control planes. Their specs can set any field of a template, and mutating webhooks
# change others, so the policy names what is denied.
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-vms" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [kubevirt.io], apiVersions: ["*"], resources: [virtualmachines], operations: [CREATE, UPDATE, DELETE]}
  variables:
    {{- include "kubevirt-redfish.ownershipVariables" . | nindent 4 }}
    {{- include "kubevirt-redfish.ownedVariable" . | nindent 4 }}
    - {name: member, expression: variables.generated || variables.owned}
    - {name: consents, expression: "'kubevirt-redfish.io/adopt' in variables.metadata.?annotations.orValue({})"}
    - {name: after, expression: "request.operation == 'DELETE' ? dyn({}) : dyn(object).spec"}
    - {name: before, expression: "request.operation == 'CREATE' ? dyn({}) : dyn(oldObject).spec"}
    - {name: volumes, expression: "variables.after.?template.?spec.?volumes.orValue([])"}
    - {name: oldVolumes, expression: "variables.before.?template.?spec.?volumes.orValue([])"}
    # These two hold the new value and the old one.
    - {name: accounts, expression: "[variables.after, variables.before].map(vm, vm.?template.?spec.?serviceAccountName.orValue(''))"}
    - name: sidecars
      expression: >-
        [variables.after, variables.before].map(vm, vm.?template.?metadata.?annotations[?'hooks.kubevirt.io/hookSidecars'].orValue(''))
    - name: privileged # the controller cannot label namespaces
      expression: namespaceObject.metadata.?labels[?'kubevirt-redfish.io/privileged-members'].orValue('') == 'true'
  validations:
    - message: the controller creates and deletes only the members of control planes
      expression: request.operation == 'UPDATE' || variables.member
    - message: the controller changes only members and VMs with the label vcp-cluster
      expression: variables.member || variables.plane != ''
    # It records their etcd health in an annotation.
    - message: the controller neither takes over a VM that does not consent to adoption nor changes its volumes
      expression: >-
        request.operation != 'UPDATE' || variables.member || variables.consents ||
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences &&
        object.metadata.?labels[?'app.kubernetes.io/managed-by'] == oldObject.metadata.?labels[?'app.kubernetes.io/managed-by'] &&
        !('kubevirt-redfish.io/adopt' in object.metadata.?annotations.orValue({})) &&
        variables.volumes == variables.oldVolumes
    - message: the controller adds no dataVolumeTemplates to a VM
      expression: >-
        variables.after.?dataVolumeTemplates.orValue([]).all(template,
        variables.before.?dataVolumeTemplates.orValue([]).exists(old, old.metadata.name == template.metadata.name))
    {{- /* cmd/cli/replace/privilege.go has the same list of privileged fields. */}}
    {{- $unless := "only in a namespace with the label kubevirt-redfish.io/privileged-members=true" }}
    - message: the controller adds a serviceAccount, hostDisk or containerPath volume {{ $unless }}
      expression: >-
        variables.privileged || variables.volumes.all(volume,
        !has(volume.serviceAccount) && !has(volume.hostDisk) && !has(volume.containerPath) || volume in variables.oldVolumes)
    - message: the controller sets serviceAccountName {{ $unless }}
      expression: variables.privileged || variables.accounts[0] == '' || variables.accounts[0] == variables.accounts[1]
    - message: the controller adds hook sidecars {{ $unless }}
      expression: variables.privileged || variables.sidecars[0] == '' || variables.sidecars[0] == variables.sidecars[1]
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-vms") }}
{{- end }}
