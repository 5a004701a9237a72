{{- with .Values.tls.clientCA }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubevirt-redfish-client-ca
  namespace: {{ toYaml $.Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
data:
  ca.crt: {{ toJson . }}
{{- end }}
