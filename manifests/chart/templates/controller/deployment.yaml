{{- if .Values.controller.enabled }}
{{- $proxy := and .Values.proxy.controller (include "kubevirt-redfish.hasProxy" .) }}
{{- $hasTLS := eq (include "kubevirt-redfish.scheme" .) "https" }}
# Both replicas serve the eviction guard. The leader also runs the controllers.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubevirt-redfish-controller
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  replicas: {{ int .Values.controller.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
  template:
    metadata:
      labels: {{ include "kubevirt-redfish.podLabels" (list "controller" .Values.controller.podLabels) }}
      {{- if or $proxy .Values.trustedCA.bundle .Values.controller.podAnnotations }}
      annotations: # restarts the pods when a setting changes that they do not reload
        checksum/startup: {{ list (and $proxy .Values.proxy) .Values.trustedCA | toJson | sha256sum | quote }}
        {{- with .Values.controller.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
    spec:
      serviceAccountName: kubevirt-redfish-controller
      priorityClassName: {{ (include "kubevirt-redfish.priorityClasses" . | fromJson).controller | toYaml }}
      {{- include "kubevirt-redfish.podSettings" (list . .Values.controller) | nindent 6 }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
      containers:
        - name: controller
          {{- include "kubevirt-redfish.image" . | nindent 10 }}
          {{- with include "kubevirt-redfish.controllerFlags" . | fromJsonArray }}
          args: [controller{{ range . }}, {{ quote . }}{{ end }}]
          {{- else }}
          args: [controller] # add --bmc-url=https://HOST for installers outside the cluster
          {{- end }}
          env:
            {{- include "kubevirt-redfish.env" . | nindent 12 }}
            {{- if $proxy }}
            {{- include "kubevirt-redfish.proxyEnv" . | nindent 12 }}
            {{- end }}
            {{- range .Values.controller.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: guard, containerPort: 9443}
            - {name: metrics, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
          lifecycle: # keep serving until the endpoint is removed: the webhook fails open
            preStop: {sleep: {seconds: 5}}
          resources:
            {{- .Values.controller.resources | default dict | toYaml | nindent 12 }}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: trusted-ca, mountPath: /app/trusted-ca, readOnly: true}
            {{- if $hasTLS }}
            - {name: bmc-certificate, mountPath: /app/bmc-certificate, readOnly: true}
            {{- end }}
      volumes:
        {{- include "kubevirt-redfish.trustedCAVolume" . | nindent 8 }}
        {{- if $hasTLS }}
        # The server's certificate without its key, for the status of control planes. The server may have yet to generate it.
        - name: bmc-certificate
          secret:
            secretName: {{ include "kubevirt-redfish.tlsSecret" . | default "kubevirt-redfish-tls" | toYaml }}
            items: [{key: tls.crt, path: tls.crt}]
            optional: true
        {{- end }}
{{- end }}
