{{- if not .Values.existingConfigSecret }}
apiVersion: v1
kind: Secret
metadata:
  name: kubevirt-redfish-secret
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
data:
  config.yaml: {{ include "kubevirt-redfish.config" . | printf "%s\n" | b64enc | quote }}
{{- end }}
