# Generated from manifests/chart by make generate.
# RBAC cannot select by label or type, so this policy limits the controller to its own Secrets. Kubernetes would fill one
# of the type service-account-token with any account's token.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-secrets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE, UPDATE, DELETE]}
  variables:
    - {name: metadata, expression: "request.operation == 'CREATE' ? dyn(object).metadata : dyn(oldObject).metadata"}
    - {name: plane, expression: "variables.metadata.?labels[?'vcp-cluster'].orValue('')"}
    - name: generated
      expression: variables.plane != '' && variables.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'kubevirt-redfish'
    - name: internal
      expression: >-
        request.namespace == request.userInfo.username.split(':')[2] &&
        variables.metadata.name in ['kubevirt-redfish-guard', 'kubevirt-redfish-bmc-credentials']
  validations:
    - message: the controller changes only the Secrets that it generated
      expression: request.operation == 'CREATE' || variables.internal || variables.generated
    - message: the controller creates only its own two Secrets, and those of members, which are labelled and named MEMBER-bmc
      expression: request.operation != 'CREATE' || variables.internal || variables.generated && object.metadata.name.endsWith('-bmc')
    - message: the controller creates a member's Secret with the type basic-auth, and its own as Opaque or tls
      expression: >-
        request.operation != 'CREATE' ||
        object.type in (variables.internal ? ['Opaque', 'kubernetes.io/tls'] : ['kubernetes.io/basic-auth'])
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-secrets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-secrets
  validationActions: [Deny]
