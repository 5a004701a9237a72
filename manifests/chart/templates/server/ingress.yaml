{{- if eq .Values.expose.type "Ingress" }}
{{- $annotations := dict }}
{{- $secret := include "kubevirt-redfish.tlsSecret" . }}
{{- if eq (include "kubevirt-redfish.scheme" .) "https" }}
  {{- $annotations = dict "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS" "haproxy.org/server-ssl" "true" }}
  {{- $secret = $secret | default "kubevirt-redfish-tls" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  annotations: {{ mergeOverwrite $annotations (.Values.expose.annotations | default dict) | toJson }}
spec:
  {{- with .Values.expose.ingressClassName }}
  ingressClassName: {{ toYaml . }}
  {{- end }}
  tls:
    - hosts: [{{ toYaml .Values.expose.host }}]
      {{- with $secret }}
      secretName: {{ toYaml . }}
      {{- end }}
  rules:
    - host: {{ toYaml .Values.expose.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: kubevirt-redfish, port: {name: redfish}}
{{- end }}
