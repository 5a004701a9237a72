# Read-only access for health checks. `kubevirt-redfish connect` applies this in the TARGET cluster.
apiVersion: v1
kind: ServiceAccount
metadata: {name: quorum-reader, namespace: kube-system}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata:
  name: quorum-reader
  namespace: kube-system
  annotations: {kubernetes.io/service-account.name: quorum-reader}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: quorum-reader}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [list]}
  # OpenShift. Other clusters need the first rule to return 404 instead of 403.
  - {apiGroups: [operator.openshift.io], resources: [etcds], resourceNames: [cluster], verbs: [get]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [etcd-endpoints], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: quorum-reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: quorum-reader}
subjects: [{kind: ServiceAccount, name: quorum-reader, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-reader, namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list]} # kubeadm's etcd pods
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list]} # the API servers' heartbeats
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-reader, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-reader}
subjects: [{kind: ServiceAccount, name: quorum-reader, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-reader, namespace: kube-node-lease}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list]} # the kubelets' heartbeats
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-reader, namespace: kube-node-lease}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-reader}
subjects: [{kind: ServiceAccount, name: quorum-reader, namespace: kube-system}]
