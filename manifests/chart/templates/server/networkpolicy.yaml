{{- if include "kubevirt-redfish.hasNetworkPolicies" . }}
# Redfish is open to any client. Metrics are limited to pods.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  policyTypes: [Ingress]
  ingress:
    - ports: [{protocol: TCP, port: 8443}]
    - ports: [{protocol: TCP, port: 8080}]
      from: [{namespaceSelector: {}}]
{{- end }}
