# Clients outside of the cluster need more: a Route with TLS passthrough, a LoadBalancer, or a NodePort.
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
spec:
  selector: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  # A replica shows what another one has done within a second. With the same replica for all of its requests, a client reads what it
  # has written at once, also over several connections.
  sessionAffinity: ClientIP
  ports:
    - {name: redfish, port: 8443, targetPort: redfish}
