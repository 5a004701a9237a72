{{- if include "kubevirt-redfish.controllerBindsServer" . }}
{{- $roles := list "machines" }}
{{- if include "kubevirt-redfish.hasImporter" . }}{{ $roles = append $roles "importer-role" }}{{ end }}
{{- if (.Values.console).enabled }}{{ $roles = append $roles "console-role" }}{{ end }}
# All of the server's roles for a namespace. The controller binds it in each namespace that has a control plane.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-members
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  {{- range $roles }}
  {{- (include (printf "%s/server/%s.yaml" $.Template.BasePath .) $ | fromYaml).rules | toYaml | nindent 2 }}
  {{- end }}
{{- end }}
