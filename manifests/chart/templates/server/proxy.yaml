{{- if include "kubevirt-redfish.hasProxy" . }}
# A Secret, because a proxy's URL may hold a password.
apiVersion: v1
kind: Secret
metadata:
  name: kubevirt-redfish-proxy
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
data:
  HTTP_PROXY: {{ .Values.proxy.httpProxy | default "" | b64enc | quote }}
  HTTPS_PROXY: {{ .Values.proxy.httpsProxy | default "" | b64enc | quote }}
{{- end }}
