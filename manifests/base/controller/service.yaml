# Generated from manifests/chart by make generate.
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish-guard
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  selector: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
  ports:
    - {name: guard, port: 443, targetPort: guard}
