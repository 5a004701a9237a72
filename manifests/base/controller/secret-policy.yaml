# Generated from manifests/chart by make generate.
# RBAC cannot select by label, so this policy limits the controller to changing and deleting its own Secrets.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-secrets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [UPDATE, DELETE]}
  matchConditions:
    - name: controller # change this if you rename the namespace or the service account
      expression: request.userInfo.username == 'system:serviceaccount:kubevirt-redfish:kubevirt-redfish-controller'
  variables:
    - {name: labels, expression: "oldObject.metadata.?labels.orValue({})"}
  validations:
    - message: the controller changes only the Secrets that it generated
      expression: >-
        'vcp-cluster' in variables.labels && variables.labels[?'app.kubernetes.io/managed-by'].orValue('') == 'kubevirt-redfish' ||
        request.namespace == 'kubevirt-redfish' && oldObject.metadata.name in ['kubevirt-redfish-guard', 'kubevirt-redfish-bmc-credentials']
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-secrets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-secrets
  validationActions: [Deny]
