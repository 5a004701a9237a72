{{- if .Values.controller.enabled }}
# RBAC cannot limit a patch to some fields, so this policy limits the controller to the metadata of claims.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-claims
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims], operations: [UPDATE]}
  matchConditions:
    - name: controller # change this if you rename the namespace or the service account
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:kubevirt-redfish-controller'
  validations:
    - message: the controller changes only the metadata of claims
      expression: object.spec == oldObject.spec
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-claims
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-claims
  validationActions: [Deny]
{{- end }}
