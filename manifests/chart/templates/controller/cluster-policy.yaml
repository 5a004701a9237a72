{{- if .Values.controller.enabled }}
# RBAC can limit neither a patch to some fields nor a creation to some names. These policies do.
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-nodes" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [nodes], operations: [UPDATE]}
  variables:
    - {name: after, expression: "dyn(object)"}
    - {name: before, expression: "dyn(oldObject)"}
    - {name: both, expression: "[variables.after, variables.before]"}
  validations:
    - message: the controller only cordons and uncordons nodes
      expression: >-
        variables.both.all(node, node.spec.all(field,
        field == 'unschedulable' || variables.after.spec[?field] == variables.before.spec[?field]))
    - message: the controller changes only the label that excludes a node from remediation
      expression: >-
        variables.both.all(node, node.metadata.?labels.orValue({}).all(key,
        key == 'remediation.medik8s.io/exclude-from-remediation' ||
        variables.after.metadata.?labels[?key] == variables.before.metadata.?labels[?key]))
    - message: the controller changes only its own annotations of a node
      expression: >-
        variables.both.all(node, node.metadata.?annotations.orValue({}).all(key,
        key in ['kubevirt-redfish.io/cordoned-by', 'kubevirt-redfish.io/remediation-excluded-by'] ||
        variables.after.metadata.?annotations[?key] == variables.before.metadata.?annotations[?key]))
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-nodes") }}
---
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-webhook" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [admissionregistration.k8s.io], apiVersions: [v1], resources: [validatingwebhookconfigurations], operations: [UPDATE]}
  variables:
    - {name: after, expression: "dyn(object).webhooks[0]"}
    - {name: before, expression: "dyn(oldObject).webhooks[0]"}
  validations:
    # A webhook is sent the objects that it matches, such as Secrets, and can deny every request for them.
    - message: the controller changes only the caBundle of its webhook
      expression: >-
        size(object.?webhooks.orValue([])) == 1 &&
        [variables.after, variables.before].all(webhook, webhook.all(field,
        field == 'clientConfig' || variables.after[?field] == variables.before[?field])) &&
        ['service', 'url'].all(field, variables.after.clientConfig[?field] == variables.before.clientConfig[?field])
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-webhook") }}
---
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-specs" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [kubevirt-redfish.io], apiVersions: ["*"], resources: [virtualizedcontrolplanes, hostmaintenances], operations: [UPDATE]}
  validations:
    - message: the controller does not change the spec of a control plane or a maintenance
      expression: object.spec == oldObject.spec
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-specs") }}
---
# The garbage collector deletes an object whose owner does not exist.
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-owners" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [nodes, persistentvolumeclaims], operations: [UPDATE]}
      - {apiGroups: [admissionregistration.k8s.io], apiVersions: [v1], resources: [validatingwebhookconfigurations], operations: [UPDATE]}
      - {apiGroups: [kubevirt-redfish.io], apiVersions: ["*"], resources: [virtualizedcontrolplanes, hostmaintenances], operations: [UPDATE]}
  validations:
    # A further owner can only make a claim last longer. A first one could have it collected.
    - message: the controller changes the owners only of a control plane's objects, and may add one to a claim that has some
      expression: >-
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences ||
        request.resource.resource == 'persistentvolumeclaims' && has(oldObject.metadata.ownerReferences) &&
        oldObject.metadata.ownerReferences.all(owner, owner in object.metadata.?ownerReferences.orValue([]))
    - message: the controller changes only its own finalizer
      expression: >-
        object.metadata.?finalizers.orValue([]).filter(name, name != 'kubevirt-redfish.io/cleanup') ==
        oldObject.metadata.?finalizers.orValue([]).filter(name, name != 'kubevirt-redfish.io/cleanup')
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-owners") }}
---
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-priority" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [scheduling.k8s.io], apiVersions: [v1], resources: [priorityclasses], operations: [CREATE]}
  validations:
    - message: the controller creates only the PriorityClass kubevirt-redfish-control-plane, which neither preempts nor is the default
      expression: >-
        object.metadata.name == 'kubevirt-redfish-control-plane' && object.preemptionPolicy == 'Never' && !object.?globalDefault.orValue(false)
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-priority") }}
---
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-leases" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases], operations: [CREATE]}
  validations:
    - message: the controller creates only its own Leases
      expression: object.metadata.name.matches('^kubevirt-redfish-(controller|maintenance|evictions|target-health)$')
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-leases") }}
{{- end }}
