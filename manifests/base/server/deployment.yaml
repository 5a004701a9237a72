# Generated from manifests/chart by make generate.
# Each replica serves all VMs. The configuration is key config.yaml of the Secret kubevirt-redfish-secret, and is reloaded
# when it changes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  template:
    metadata:
      labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
    spec:
      serviceAccountName: kubevirt-redfish
      priorityClassName: kubevirt-redfish
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
      containers:
        - name: kubevirt-redfish
          image: kubevirt-redfish:0.8.0
          env:
            - {name: CONFIG_PATH, value: /app/config/config.yaml}
            - {name: SSL_CERT_DIR, value: /app/trusted-ca}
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
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: config, mountPath: /app/config, readOnly: true}
            - {name: trusted-ca, mountPath: /app/trusted-ca, readOnly: true}
      volumes:
        - name: config
          secret: {secretName: kubevirt-redfish-secret}
        - name: trusted-ca
          configMap: {name: kubevirt-redfish-trusted-ca}
