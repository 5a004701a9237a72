apiVersion: v1
kind: Namespace
metadata:
  name: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish}
