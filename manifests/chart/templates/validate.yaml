{{- /* Combinations of values that values.schema.json cannot refuse with a useful message. This file renders nothing. */}}
{{- $expose := .Values.expose }}
{{- $tls := .Values.tls }}
{{- $users := ((.Values.config).authentication).users | default list }}

{{- if and (has $expose.type (list "Route" "Ingress")) (or (not $expose.host) (include "kubevirt-redfish.isIP" $expose.host)) }}
  {{- fail (printf "expose.type %s needs a DNS name in expose.host" $expose.type) }}
{{- end }}

{{- if and $tls.existingSecret $tls.certManager.issuerRef }}
  {{- fail "set only one of tls.existingSecret and tls.certManager.issuerRef" }}
{{- end }}
{{- if and (eq (include "kubevirt-redfish.scheme" .) "http") (or $tls.clientCA (and (include "kubevirt-redfish.tlsSecret" .) (ne $expose.type "Ingress"))) }}
  {{- fail "the tls values have no effect, because config.server.tls.enabled is false" }}
{{- end }}
{{- if and $tls.clientCA (eq $expose.type "Ingress") }}
  {{- fail "tls.clientCA does not work with an Ingress, which terminates TLS; use a Route, a LoadBalancer or a NodePort" }}
{{- end }}
{{- with ((.Values.config).server).tls }}
  {{- if and .cipher_suites (eq (toString .min_version) "1.3") }}
    {{- fail "config.server.tls.cipher_suites apply only to TLS 1.2: remove them, or lower min_version" }}
  {{- end }}
{{- end }}
{{- if and .Values.trustedCA.bundle .Values.trustedCA.existingConfigMap }}
  {{- fail "set only one of trustedCA.bundle and trustedCA.existingConfigMap" }}
{{- end }}

{{- if or (ne (((.Values.config).server).port | default 8443 | toString) "8443") (ne (((.Values.config).metrics).listen | default ":8080") ":8080") }}
  {{- fail "config.server.port and config.metrics.listen cannot change: the pods use 8443 and 8080; expose.port sets the port of the Service" }}
{{- end }}
{{- if hasKey ((.Values.config).console | default dict) "enabled" }}
  {{- fail "set console.enabled instead of config.console.enabled: it also grants the permissions for consoles" }}
{{- end }}
{{- if hasKey ((.Values.config).datavolume | default dict) "builtin_importer" }}
  {{- fail "set importer.enabled instead of config.datavolume.builtin_importer: it also decides the importer's permissions" }}
{{- end }}
{{- if .Values.existingConfigSecret }}
  {{- if or .Values.config .Values.admin.existingSecret }}
    {{- fail "existingConfigSecret holds the whole configuration, so config and admin.existingSecret have no effect" }}
  {{- end }}
{{- else if .Values.admin.enabled }}
  {{- range $users }}
    {{- if eq (toString .username) "admin" }}
      {{- fail "config.authentication.users has a user admin: rename it, or set admin.enabled to false" }}
    {{- end }}
  {{- end }}
{{- else if not $users }}
  {{- fail "admin.enabled is false, so config.authentication.users needs a user" }}
{{- end }}

{{- if and .Values.controller.apiServerCIDRs (not (include "kubevirt-redfish.hasNetworkPolicies" .)) }}
  {{- fail "controller.apiServerCIDRs has no effect, because networkPolicy.enabled is false" }}
{{- end }}

{{- /* The parts are those of server/vm-policy.yaml. With the fields below, the server could give a guest more than its media. */}}
{{- $parts := list "metadata" "spec" "template.metadata" "template.spec" "domain" "chassis" "cpu" "features" "firmware" }}
{{- $attaching := list
  `devices\..*` `domain\.devices` `firmware\.(acpi|kernelBoot)` `status\..*` `spec\.(dataVolumeTemplates|instancetype|preference|template)`
  `template\.spec\.(accessCredentials|domain|networks|resourceClaims|serviceAccountName|utilityVolumes|virtualMachineState|volumes)`
  `template\.(labels|annotations)\.(sidecar\.)?istio\.io/.*`
  `template\.annotations\.(hooks\.kubevirt\.io|.*cni\.cncf\.io|.*multus-cni\.io)/.*` `annotations\.harvesterhci\.io/volumeClaimTemplates` }}
{{- range .Values.rbac.vmWebhookFields }}
  {{- if regexMatch (printf "^(%s)$" (join "|" $attaching)) . }}
    {{- fail (printf "rbac.vmWebhookFields cannot admit %s, because it can attach volumes, networks, devices or sidecars; exclude the server's account from that webhook instead" .) }}
  {{- end }}
  {{- if not (regexMatch (printf `^((%s)\.[A-Za-z]+|(template\.)?(labels|annotations)\.[\w./-]+)$` (join "|" $parts)) .) }}
    {{- fail (printf "rbac.vmWebhookFields has %q: name the field as the server's refusal does, such as template.spec.tolerations or labels.team" .) }}
  {{- end }}
{{- end }}

{{- /* The chart derives other objects from these settings, so a variable must not override them. */}}
{{- $valueOf := dict
  "KUBEVIRT_REDFISH_CONSOLE_ENABLED" "console.enabled"
  "KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER" "importer.enabled"
  "KUBEVIRT_REDFISH_DATAVOLUME_IMPORTER_IMAGE" "importer.image"
  "KUBEVIRT_REDFISH_METRICS_LISTEN" "config.metrics.listen"
  "KUBEVIRT_REDFISH_SERVER_PORT" "expose.port"
  "KUBEVIRT_REDFISH_SERVER_TLS_ENABLED" "config.server.tls.enabled"
  "KUBEVIRT_REDFISH_SERVER_TLS_MIN_VERSION" "config.server.tls.min_version" }}
{{- range .Values.server.extraEnv }}
  {{- if hasKey $valueOf .name }}
    {{- fail (printf "server.extraEnv cannot set %s: use the value %s" .name (get $valueOf .name)) }}
  {{- end }}
{{- end }}
{{- range $component := list "server" "controller" }}
  {{- $values := get $.Values $component }}
  {{- range $label := list "app.kubernetes.io/name" "app.kubernetes.io/component" }}
    {{- if hasKey ($values.podLabels | default dict) $label }}
      {{- fail (printf "%s.podLabels cannot set %s: the selectors use it" $component $label) }}
    {{- end }}
  {{- end }}
  {{- /* Server-side apply refuses a repeated name, and a client-side patch may drop both entries. */}}
  {{- $deployment := include (printf "%s/%s/deployment.yaml" $.Template.BasePath $component) $ | fromYaml }}
  {{- range dig "spec" "template" "spec" "containers" list $deployment }}
    {{- $names := list }}
    {{- range .env }}
      {{- if has .name $names }}
        {{- fail (printf "%s.extraEnv sets %s, which the chart or another entry already sets" $component .name) }}
      {{- end }}
      {{- $names = append $names .name }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* The server would refuse the file and keep serving the previous one. */}}
{{- $known := list "*" }}
{{- range include "kubevirt-redfish.chassis" . | fromJsonArray }}{{ $known = append $known .name }}{{ end }}
{{- range $user := $users }}
  {{- range kindIs "string" .chassis | ternary (splitList "," (toString .chassis | nospace)) .chassis }}
    {{- if not (has . $known) }}
      {{- fail (printf "config.authentication.users grants %s the unknown chassis %q" $user.username .) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Helm would overwrite or delete the only copy of a configuration or a password. */}}
{{- with lookup "v1" "Secret" .Release.Namespace "kubevirt-redfish-secret" }}
  {{- if not (or $.Values.existingConfigSecret (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .)) }}
    {{- fail "the Secret kubevirt-redfish-secret exists: set existingConfigSecret=kubevirt-redfish-secret to use it, or delete it" }}
  {{- end }}
{{- end }}
{{- range $name := list "kubevirt-redfish-secret" "kubevirt-redfish-admin" }}
  {{- if has $name (list $.Values.existingConfigSecret $.Values.admin.existingSecret) }}
    {{- if lookup "v1" "Secret" $.Release.Namespace $name | dig "metadata" "annotations" "meta.helm.sh/release-name" "" | eq $.Release.Name }}
      {{- fail (printf "Helm would delete the Secret %s, which this release created: copy it to another name, and use that" $name) }}
    {{- end }}
  {{- end }}
{{- end }}
