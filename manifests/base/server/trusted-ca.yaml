# Generated from manifests/chart by make generate.
# CA certificates to trust besides the image's, for image sources, proxies and target clusters. OpenShift fills this ConfigMap
# with the cluster's bundle; elsewhere add PEM files to it. The server and the controller read them when they start.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubevirt-redfish-trusted-ca
  namespace: kubevirt-redfish
  labels:
    app.kubernetes.io/name: kubevirt-redfish
    app.kubernetes.io/component: server
    config.openshift.io/inject-trusted-cabundle: "true"
