{{- if and .Values.monitoring.enabled .Values.monitoring.dashboard.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubevirt-redfish-dashboard
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{ merge (dict "app.kubernetes.io/name" "kubevirt-redfish") (.Values.monitoring.dashboard.labels | default dict) | toJson }}
data:
  kubevirt-redfish.json: |
    {{- .Files.Get "files/monitoring/dashboard.json" | trim | nindent 4 }}
{{- end }}
