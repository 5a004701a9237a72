{{/* Parts that the pods of the server and the controller share. */}}

{{- define "kubevirt-redfish.image" -}}
{{- with .Values.image }}
  {{- $repository := required "set image.repository to the repository to which you pushed the image" .repository }}
  {{- if not (regexMatch "^([A-Za-z0-9.-]+(:[0-9]+)?/)?[a-z0-9][a-z0-9._/-]*$" $repository) }}
    {{- fail (printf "image.repository %q must be like registry.example.com/kubevirt-redfish; put a tag in image.tag, or a digest in image.digest" $repository) }}
  {{- end }}
  {{- $suffix := empty .digest | ternary (printf ":%s" (.tag | default $.Chart.AppVersion)) (printf "@%s" .digest) -}}
image: {{ print $repository $suffix | toYaml }}
  {{- with .pullPolicy }}
imagePullPolicy: {{ . }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The argument is a list of the root context and the values of the server or the controller. */}}
{{- define "kubevirt-redfish.podSettings" -}}
securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
{{- with (first .).Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ toYaml . }}
  {{- end }}
{{- end }}
{{- with (last .).nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with (last .).affinity }}
affinity: {{ toJson . }}
{{- end }}
{{- with (last .).tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* The argument is a list of the component's name and its podLabels. */}}
{{- define "kubevirt-redfish.podLabels" -}}
{app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: {{ first . }}
{{- range $key, $value := last . }}, {{ toJson $key }}: {{ toJson $value }}{{ end }}}
{{- end }}

{{/* A JSON object with the PriorityClass of each installed component. The chart creates those that have its own names. */}}
{{- define "kubevirt-redfish.priorityClasses" -}}
{{- $classes := dict "server" (.Values.server.priorityClassName | default "kubevirt-redfish") }}
{{- if .Values.controller.enabled }}
  {{- $_ := set $classes "controller" (.Values.controller.priorityClassName | default "kubevirt-redfish-controller") }}
{{- end }}
{{- toJson $classes }}
{{- end }}

{{- define "kubevirt-redfish.hasNetworkPolicies" -}}
{{- if ne (toString (.Values.networkPolicy).enabled) "false" }}true{{ end }}
{{- end }}

{{- define "kubevirt-redfish.env" -}}
- {name: SSL_CERT_DIR, value: /app/trusted-ca}
{{- with .Values.logLevel }}
- {name: LOG_LEVEL, value: {{ . }}}
{{- end }}
{{- end }}

{{/* A JSON list of the controller's flags that differ from their defaults. */}}
{{- define "kubevirt-redfish.controllerFlags" -}}
{{- $flags := list }}
{{- $tls := ((.Values.config).server).tls | default dict }}
{{- with include "kubevirt-redfish.bmcURL" . }}{{ $flags = append $flags (print "--bmc-url=" .) }}{{ end }}
{{- with $tls.min_version }}{{ $flags = append $flags (print "--tls-min-version=" (toString .)) }}{{ end }}
{{- with $tls.cipher_suites }}{{ $flags = append $flags (print "--tls-cipher-suites=" (join "," .)) }}{{ end }}
{{- if include "kubevirt-redfish.controllerBindsServer" . }}{{ $flags = append $flags "--server-role=kubevirt-redfish-members" }}{{ end }}
{{- with include "kubevirt-redfish.controllerNamespaces" . | fromJsonArray }}{{ $flags = append $flags (print "--namespaces=" (join "," .)) }}{{ end }}
{{- toJson $flags }}
{{- end }}

{{- define "kubevirt-redfish.hasProxy" -}}
{{- if or .Values.proxy.httpProxy .Values.proxy.httpsProxy }}true{{ end }}
{{- end }}

{{/* The kubelet expands $(KUBERNETES_SERVICE_HOST) to the API server's address. */}}
{{- define "kubevirt-redfish.proxyEnv" -}}
{{- range list "HTTP_PROXY" "HTTPS_PROXY" -}}
- name: {{ . }}
  valueFrom: {secretKeyRef: {name: kubevirt-redfish-proxy, key: {{ . }}}}
{{ end -}}
- name: NO_PROXY
  value: {{ concat (list "$(KUBERNETES_SERVICE_HOST)" ".svc" ".cluster.local") (.Values.proxy.noProxy | join "," | replace " " "," | splitList "," | compact) | join "," | toJson }}
{{- end }}

{{- define "kubevirt-redfish.trustedCAVolume" -}}
- name: trusted-ca
  configMap: {name: {{ .Values.trustedCA.existingConfigMap | default "kubevirt-redfish-trusted-ca" | toYaml }}}
{{- end }}
