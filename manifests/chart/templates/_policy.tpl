{{/* Parts that the admission policies share. They name no namespace, because kustomize cannot change one inside CEL. */}}

{{/* The start of a policy for the server's requests. The argument is its name. */}}
{{- define "kubevirt-redfish.serverPolicy" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: server
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish$')
{{- end }}

{{/* The binding of a policy. The argument is a list of the root context and the policy's name. */}}
{{- define "kubevirt-redfish.policyBinding" -}}
{{- $auditOnly := has (last .) ((first .).Values.rbac.auditOnlyPolicies | default list) -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ last . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: {{ last . }}
  validationActions: {{ $auditOnly | ternary "[Warn, Audit]" "[Deny]" }}
{{- end }}

{{/* The names of the server's DataVolumes, PVCs, importer pods and their Secrets, as a CEL string. */}}
{{- define "kubevirt-redfish.mediaNames" -}}
'^kubevirt-redfish-[a-z2-7]{24}$'
{{- end }}
