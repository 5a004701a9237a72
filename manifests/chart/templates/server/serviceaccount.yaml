apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
  {{- with .Values.server.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
