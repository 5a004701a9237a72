# Generated from manifests/chart by make generate.
# The launcher pod of a member may lack the control plane's label, so this policy can tell only that it is a launcher.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-pods
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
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
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-budgets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
  matchConstraints:
    resourceRules:
      - {apiGroups: [policy], apiVersions: [v1], resources: [poddisruptionbudgets], operations: [CREATE, UPDATE, DELETE]}
  variables:
    - {name: metadata, expression: "request.operation == 'CREATE' ? dyn(object).metadata : dyn(oldObject).metadata"}
    - {name: plane, expression: "variables.metadata.?labels[?'vcp-cluster'].orValue('')"}
    - name: generated
      expression: variables.plane != '' && variables.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'kubevirt-redfish'
    - name: owned
      expression: variables.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'VirtualizedControlPlane')
  validations:
    - message: the controller writes only the PodDisruptionBudgets of control planes
      expression: variables.generated || variables.owned
    - message: the controller lets a PodDisruptionBudget select only the members of the control plane with its name
      expression: >-
        request.operation == 'DELETE' || request.operation == 'UPDATE' && object.spec.?selector == oldObject.spec.?selector ||
        object.spec.?selector.?matchLabels[?'vcp-cluster'].orValue('') == object.metadata.name
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-pods
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-pods
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-budgets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-budgets
  validationActions: [Deny]
