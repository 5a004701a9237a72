{{- if and (include "kubevirt-redfish.adminSecret" .) (not .Values.admin.existingSecret) }}
{{- $current := lookup "v1" "Secret" .Release.Namespace "kubevirt-redfish-admin" }}
apiVersion: v1
kind: Secret
metadata:
  name: kubevirt-redfish-admin
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
type: kubernetes.io/basic-auth
data:
  username: {{ b64enc "admin" }}
  password: {{ ($current.data).password | default (randAlphaNum 32 | b64enc) | quote }}
{{- end }}
