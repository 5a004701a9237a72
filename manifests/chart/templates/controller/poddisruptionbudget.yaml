{{- if and .Values.controller.enabled (gt (int .Values.controller.replicas) 1) }}
# Keeps one replica available during drains.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kubevirt-redfish-controller
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # crash-looping replicas must not block drains
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
{{- end }}
