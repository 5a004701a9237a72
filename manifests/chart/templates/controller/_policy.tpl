{{/*
The start of an admission policy for the controller, up to its resource rules, after the policy's binding. It takes the
last word of their name. The match names no namespace, so that kustomize can change it, and cannot fail for other users.
*/}}
{{- define "kubevirt-redfish.controllerPolicy" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-{{ . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-{{ . }}
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-{{ . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
{{- end }}
