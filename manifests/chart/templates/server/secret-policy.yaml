# RBAC cannot restrict create by name or type. A Secret of another type could be filled with any service account's token, and
# one of another name could take the place of a Secret that something else expects. So could a Lease.
{{ include "kubevirt-redfish.serverPolicy" "kubevirt-redfish-secrets" }}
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
        !variables.isSecret || object.metadata.name.matches({{ include "kubevirt-redfish.mediaNames" . }}) ||
        variables.inOwnNamespace && object.metadata.name.matches('^kubevirt-redfish-(tls|sessions|accounts|subscriptions)$')
    - message: the server creates only the Lease kubevirt-redfish-events
      expression: variables.isSecret || object.metadata.name == 'kubevirt-redfish-events'
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-secrets") }}
