{{- if .Values.controller.enabled }}
# RBAC cannot select by label or type, so this policy limits the controller to its own Secrets. Kubernetes would fill one
# of the type service-account-token with any account's token.
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-secrets" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE, UPDATE, DELETE]}
  variables:
    {{- include "kubevirt-redfish.ownershipVariables" . | nindent 4 }}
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
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-secrets") }}
{{- end }}
