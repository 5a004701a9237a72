# Passthrough, so that clients verify the server's own certificate and can present theirs.
apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  host: redfish.example.com
  to: {kind: Service, name: kubevirt-redfish}
  port: {targetPort: redfish}
  tls: {termination: passthrough}
