# CA certificates that the server trusts besides its image's, for image sources and proxies. OpenShift fills this ConfigMap
# with the cluster's bundle; elsewhere add PEM files to it. The server reads them when it starts.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubevirt-redfish-trusted-ca
  namespace: kubevirt-redfish
  labels:
    app.kubernetes.io/name: kubevirt-redfish
    app.kubernetes.io/component: server
    config.openshift.io/inject-trusted-cabundle: "true"
