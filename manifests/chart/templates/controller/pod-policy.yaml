{{- if .Values.controller.enabled }}
# The launcher pod of a member may lack the control plane's label, so this policy can tell only that it is a launcher.
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-pods" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [UPDATE, DELETE]}
  variables:
    - {name: after, expression: "dyn(object)"}
    - {name: before, expression: "dyn(oldObject)"}
  validations:
    - message: the controller deletes only launcher pods
      expression: request.operation != 'DELETE' || oldObject.metadata.?labels[?'kubevirt.io'].orValue('') == 'virt-launcher'
    - message: the controller changes only the tolerations of launcher pods that have no node, and the label vcp-cluster
      expression: >-
        request.operation != 'UPDATE' || request.name.startsWith('virt-launcher-') &&
        ['annotations', 'finalizers', 'ownerReferences'].all(field, variables.after.metadata[?field] == variables.before.metadata[?field]) &&
        [object, oldObject].all(pod, pod.metadata.?labels.orValue({}).all(key,
        key == 'vcp-cluster' || object.metadata.?labels[?key] == oldObject.metadata.?labels[?key])) &&
        [variables.after, variables.before].all(pod, pod.spec.all(field,
        field == 'tolerations' && !has(oldObject.spec.nodeName) || variables.after.spec[?field] == variables.before.spec[?field]))
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-pods") }}
---
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-budgets" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [policy], apiVersions: [v1], resources: [poddisruptionbudgets], operations: [CREATE, UPDATE, DELETE]}
  variables:
    {{- include "kubevirt-redfish.ownershipVariables" . | nindent 4 }}
    {{- include "kubevirt-redfish.ownedVariable" . | nindent 4 }}
  validations:
    - message: the controller writes only the PodDisruptionBudgets of control planes
      expression: variables.generated || variables.owned
    - message: the controller lets a PodDisruptionBudget select only the members of the control plane with its name
      expression: >-
        request.operation == 'DELETE' || request.operation == 'UPDATE' && object.spec.?selector == oldObject.spec.?selector ||
        object.spec.?selector.?matchLabels[?'vcp-cluster'].orValue('') == object.metadata.name
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-budgets") }}
{{- end }}
