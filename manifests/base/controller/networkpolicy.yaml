# Generated from manifests/chart by make generate.
# Only API servers should reach the guard: add their addresses as "from" in the first rule. Metrics are limited to pods.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
  policyTypes: [Ingress]
  ingress:
    - ports: [{protocol: TCP, port: 9443}]
    - ports: [{protocol: TCP, port: 8080}]
      from: [{namespaceSelector: {}}]
