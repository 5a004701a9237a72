{{- if .Values.tls.certManager.issuerRef }}
{{- /* A public CA refuses the Service's names, so they are only the default. */}}
{{- $service := printf "kubevirt-redfish.%s.svc" .Release.Namespace }}
{{- $names := list }}
{{- $addresses := list }}
{{- range include "kubevirt-redfish.hosts" . | fromJsonArray | default (list $service (print $service ".cluster.local")) }}
  {{- if include "kubevirt-redfish.isIP" . }}{{ $addresses = append $addresses . }}{{ else }}{{ $names = append $names . }}{{ end }}
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  secretName: {{ include "kubevirt-redfish.tlsSecret" . }}
  issuerRef: {{ toJson .Values.tls.certManager.issuerRef }}
  usages: [digital signature, key encipherment, server auth]
  {{- with $names }}
  dnsNames: {{ toJson . }}
  {{- end }}
  {{- with $addresses }}
  ipAddresses: {{ toJson . }}
  {{- end }}
{{- end }}
