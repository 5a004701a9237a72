# Generated from manifests/chart by make generate.
# RBAC cannot restrict create by name or type. A Secret of another type could be filled with any service account's token, and
# one of another name could take the place of a Secret that something else expects. So could a Lease.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-secrets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: server
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish$')
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE]}
      - {apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases], operations: [CREATE]}
  variables:
    - {name: isSecret, expression: "request.resource.resource == 'secrets'"}
    - {name: inOwnNamespace, expression: "request.namespace == request.userInfo.username.split(':')[2]"}
  validations:
    - message: the server creates only Secrets of the types Opaque and kubernetes.io/tls
      expression: "!variables.isSecret || dyn(object).type in ['Opaque', 'kubernetes.io/tls']"
    - message: the server creates only the Secrets of its media, and in its own namespace those of its state
      expression: |-
        !variables.isSecret || object.metadata.name.matches('^kubevirt-redfish-[a-z2-7]{24}$') ||
        variables.inOwnNamespace && object.metadata.name.matches('^kubevirt-redfish-(tls|sessions|accounts|subscriptions)$')
    - message: the server creates only the Lease kubevirt-redfish-events
      expression: variables.isSecret || object.metadata.name == 'kubevirt-redfish-events'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-secrets
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-secrets
  validationActions: [Deny]
