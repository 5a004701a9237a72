{{- if gt (int .Values.server.replicas) 1 }}
# Keeps one replica available during drains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # crash-looping replicas must not block drains
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
{{- end }}
