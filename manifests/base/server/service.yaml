# Generated from manifests/chart by make generate.
# External clients also need a passthrough Route, a LoadBalancer or a NodePort.
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  selector: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  # Replicas see each other's writes within a second. Affinity lets a client read its own writes immediately, even across
  # connections.
  sessionAffinity: ClientIP
  ports:
    - {name: redfish, port: 8443, targetPort: redfish}
