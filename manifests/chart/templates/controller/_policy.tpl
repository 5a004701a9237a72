{{/*
The start of a policy for the controller's requests. The argument is its name. The match names no namespace, so that
kustomize can change it, and cannot fail for other users.
*/}}
{{- define "kubevirt-redfish.controllerPolicy" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ . }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
{{- end }}

{{/* Variables that describe a request's object as it was before the request, or else as it is created. */}}
{{- define "kubevirt-redfish.ownershipVariables" -}}
- {name: metadata, expression: "request.operation == 'CREATE' ? dyn(object).metadata : dyn(oldObject).metadata"}
- {name: plane, expression: "variables.metadata.?labels[?'vcp-cluster'].orValue('')"}
- name: generated
  expression: variables.plane != '' && variables.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'kubevirt-redfish'
{{- end }}

{{/* A further variable, for the kinds that the controller labels again if they lose their labels. */}}
{{- define "kubevirt-redfish.ownedVariable" -}}
- name: owned
  expression: variables.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'VirtualizedControlPlane')
{{- end }}
