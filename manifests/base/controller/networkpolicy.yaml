# The guard is for the API servers, whose addresses differ by cluster: name them in a "from" of the first rule; metrics are for pods of the cluster alone.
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
