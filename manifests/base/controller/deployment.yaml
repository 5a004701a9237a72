# Generated from manifests/chart by make generate.
# Both replicas serve the eviction guard. The leader also runs the controllers.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
    spec:
      serviceAccountName: kubevirt-redfish-controller
      priorityClassName: kubevirt-redfish-controller
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
      containers:
        - name: controller
          image: kubevirt-redfish:0.8.0
          args: [controller] # add --bmc-url=https://HOST for installers outside the cluster
          env:
            - {name: SSL_CERT_DIR, value: /app/trusted-ca}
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
            limits:
              memory: 1Gi
            requests:
              cpu: 50m
              memory: 128Mi
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: trusted-ca, mountPath: /app/trusted-ca, readOnly: true}
            - {name: bmc-certificate, mountPath: /app/bmc-certificate, readOnly: true}
      volumes:
        - name: trusted-ca
          configMap: {name: kubevirt-redfish-trusted-ca}
        # The server's certificate without its key, for the status of control planes. The server may have yet to generate it.
        - name: bmc-certificate
          secret:
            secretName: kubevirt-redfish-tls
            items: [{key: tls.crt, path: tls.crt}]
            optional: true
