{{- if and .Values.controller.enabled (include "kubevirt-redfish.hasNetworkPolicies" .) }}
# Only API servers should reach the guard: add their addresses as "from" in the first rule. Metrics are limited to pods.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kubevirt-redfish-controller
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
  policyTypes: [Ingress]
  ingress:
    - ports: [{protocol: TCP, port: 9443}]
      {{- with .Values.controller.apiServerCIDRs }}
      from:
        {{- range . }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
      {{- end }}
    - ports: [{protocol: TCP, port: 8080}]
      from: [{namespaceSelector: {}}]
{{- end }}
