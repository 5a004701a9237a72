# Generated from manifests/chart by make generate.
# RBAC cannot limit a patch to some fields, so this policy limits the controller to the tolerations of launcher pods.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-pods
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [UPDATE]}
  matchConditions:
    - name: controller # change this if you rename the namespace or the service account
      expression: request.userInfo.username == 'system:serviceaccount:kubevirt-redfish:kubevirt-redfish-controller'
  variables:
    - {name: after, expression: "dyn(object)"}
    - {name: before, expression: "dyn(oldObject)"}
  validations:
    - message: the controller changes only the tolerations of launcher pods that have no node
      expression: >-
        request.name.startsWith('virt-launcher-') && !has(oldObject.spec.nodeName) &&
        ['labels', 'annotations', 'finalizers', 'ownerReferences'].all(field, variables.after.metadata[?field] == variables.before.metadata[?field]) &&
        [variables.after, variables.before].all(pod, pod.spec.all(field,
        field == 'tolerations' || variables.after.spec[?field] == variables.before.spec[?field]))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-pods
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-pods
  validationActions: [Deny]
