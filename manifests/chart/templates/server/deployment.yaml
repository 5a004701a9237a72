{{- $configSecret := .Values.existingConfigSecret | default "kubevirt-redfish-secret" }}
{{- $adminSecret := include "kubevirt-redfish.adminSecret" . }}
{{- $tlsSecret := and (eq (include "kubevirt-redfish.scheme" .) "https") (include "kubevirt-redfish.tlsSecret" .) }}
{{- $proxy := include "kubevirt-redfish.hasProxy" . }}
# Each replica serves all VMs. The configuration is key config.yaml of the Secret {{ $configSecret }}, and is reloaded
# when it changes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  replicas: {{ int .Values.server.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  template:
    metadata:
      labels: {{ include "kubevirt-redfish.podLabels" (list "server" .Values.server.podLabels) }}
      {{- if or (not .Values.existingConfigSecret) $proxy .Values.trustedCA.bundle .Values.server.podAnnotations }}
      annotations: # restarts the pods when a setting changes that they do not reload
        checksum/startup: {{ list (include "kubevirt-redfish.startupConfig" .) .Values.proxy .Values.trustedCA | toJson | sha256sum | quote }}
        {{- with .Values.server.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
    spec:
      serviceAccountName: kubevirt-redfish
      priorityClassName: {{ (include "kubevirt-redfish.priorityClasses" . | fromJson).server | toYaml }}
      {{- include "kubevirt-redfish.podSettings" (list . .Values.server) | nindent 6 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
      containers:
        - name: kubevirt-redfish
          {{- include "kubevirt-redfish.image" . | nindent 10 }}
          {{- if include "kubevirt-redfish.generatesPassword" . }}
          args: [serve, --admin-password-secret={{ $adminSecret }}]
          {{- end }}
          env:
            - {name: CONFIG_PATH, value: /app/config/config.yaml}
            {{- include "kubevirt-redfish.env" . | nindent 12 }}
            {{- if $tlsSecret }}
            - {name: KUBEVIRT_REDFISH_SERVER_TLS_CERT_FILE, value: /app/tls/tls.crt}
            - {name: KUBEVIRT_REDFISH_SERVER_TLS_KEY_FILE, value: /app/tls/tls.key}
            {{- end }}
            {{- if .Values.tls.clientCA }}
            - {name: KUBEVIRT_REDFISH_SERVER_TLS_CLIENT_CA_FILE, value: /app/client-ca/ca.crt}
            {{- end }}
            {{- if $proxy }}
            {{- include "kubevirt-redfish.proxyEnv" . | nindent 12 }}
            {{- end }}
            {{- if and (.Values.console).enabled .Values.existingConfigSecret }}
            - {name: KUBEVIRT_REDFISH_CONSOLE_ENABLED, value: "true"}
            {{- end }}
            {{- if not (include "kubevirt-redfish.hasImporter" .) }}
            - {name: KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER, value: "false"}
            {{- end }}
            {{- with (.Values.importer).image }}
            - {name: KUBEVIRT_REDFISH_DATAVOLUME_IMPORTER_IMAGE, value: {{ quote . }}}
            {{- end }}
            {{- range .Values.server.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          envFrom: # HTTP_PROXY, HTTPS_PROXY and NO_PROXY
            - configMapRef: {name: kubevirt-redfish-proxy, optional: true}
          ports:
            - {name: redfish, containerPort: 8443}
            - {name: metrics, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
          resources: # 5,000 VMs need about 110 MiB
            {{- .Values.server.resources | default dict | toYaml | nindent 12 }}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: config, mountPath: /app/config, readOnly: true}
            - {name: trusted-ca, mountPath: /app/trusted-ca, readOnly: true}
            {{- if $adminSecret }}
            - {name: admin, mountPath: /app/admin, readOnly: true}
            {{- end }}
            {{- if $tlsSecret }}
            - {name: tls, mountPath: /app/tls, readOnly: true}
            {{- end }}
            {{- if .Values.tls.clientCA }}
            - {name: client-ca, mountPath: /app/client-ca, readOnly: true}
            {{- end }}
      volumes:
        - name: config
          secret: {secretName: {{ toYaml $configSecret }}}
        {{- include "kubevirt-redfish.trustedCAVolume" . | nindent 8 }}
        {{- with $adminSecret }}
        - name: admin
          secret: {secretName: {{ toYaml . }}}
        {{- end }}
        {{- with $tlsSecret }}
        - name: tls
          secret: {secretName: {{ toYaml . }}}
        {{- end }}
        {{- if .Values.tls.clientCA }}
        - name: client-ca
          configMap: {name: kubevirt-redfish-client-ca}
        {{- end }}
