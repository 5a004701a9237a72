{{- if eq .Values.expose.type "Route" }}
apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  {{- with .Values.expose.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  host: {{ toYaml .Values.expose.host }}
  to: {kind: Service, name: kubevirt-redfish}
  port: {targetPort: redfish}
  tls: {termination: {{ eq (include "kubevirt-redfish.scheme" .) "https" | ternary "passthrough" "edge" }}}
{{- end }}
