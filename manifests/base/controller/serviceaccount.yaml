# Generated from manifests/chart by make generate.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
