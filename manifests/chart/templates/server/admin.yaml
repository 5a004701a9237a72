{{- if include "kubevirt-redfish.generatesPassword" . }}
{{- /*
The server generates the password, so that it is in no rendering and in no revision of the release. The annotation says so.
A Secret without it is from a chart that rendered the password. Helm would remove the key if this one did not too.
*/}}
{{- $annotation := "kubevirt-redfish.io/password-source" }}
{{- $current := lookup "v1" "Secret" .Release.Namespace "kubevirt-redfish-admin" }}
{{- $rendered := and (not (dig "metadata" "annotations" $annotation "" $current)) ($current.data).password }}
apiVersion: v1
kind: Secret
metadata:
  name: kubevirt-redfish-admin
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  {{- if not $rendered }}
  annotations: { {{- $annotation }}: server}
  {{- end }}
type: kubernetes.io/basic-auth
data:
  username: {{ b64enc "admin" }}
  {{- with $rendered }}
  password: {{ quote . }}
  {{- end }}
{{- end }}
