# The installation that OpenShift 4.22 documents for the legacy implementation, except for its ClusterRole, which is in
# documented-clusterrole.yaml, and its edge Route, which the labs cannot serve. The password is "correct horse".
apiVersion: v1
kind: Namespace
metadata:
  name: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-binding
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-role}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}
---
apiVersion: v1
kind: Secret
metadata:
  name: kubevirt-redfish-secret
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: config}
type: Opaque
stringData:
  config.yaml: |
    server:
      host: "0.0.0.0"
      port: 8443
      tls:
        enabled: false
    system_id_convention: "enhanced"
    chassis:
      - name: "control-plane"
        namespace: "openshift-install"
        service_account: "kubevirt-redfish"
        vm_selector:
          labels:
            redfish-enabled: "true"
    authentication:
      users:
        - username: "admin"
          password:
            hash: "$2y$05$.EKga5emb5C7sWs6pVEvV.1fGa1PPg2BEP8rok0FjREqGlJJLVQKC"
          chassis: ["control-plane"]
    datavolume:
      storage_class: "lab-rwo"
      storage_size: "3Gi"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  template:
    metadata:
      labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
    spec:
      serviceAccountName: kubevirt-redfish
      securityContext: {runAsNonRoot: true}
      containers:
        - name: kubevirt-redfish
          image: registry.example.com/legacy:v4.22
          imagePullPolicy: Always
          env:
            - {name: CONFIG_PATH, value: /app/config/config.yaml}
            - {name: LOG_LEVEL, value: info}
          ports:
            - {name: http, containerPort: 8443, protocol: TCP}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {cpu: 500m, memory: 2Gi}
          livenessProbe:
            httpGet: {path: /redfish/v1/, port: 8443, scheme: HTTP}
            initialDelaySeconds: 30
            periodSeconds: 10
          readinessProbe:
            httpGet: {path: /redfish/v1/, port: 8443, scheme: HTTP}
            initialDelaySeconds: 5
            periodSeconds: 5
          securityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: config-volume, mountPath: /app/config, readOnly: true}
      volumes:
        - name: config-volume
          secret: {secretName: kubevirt-redfish-secret}
---
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  type: ClusterIP
  selector: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  ports:
    - {name: http, port: 8443, targetPort: 8443}
