# If the TARGET cluster is OpenShift, `kubevirt-redfish connect` applies this there after ../target-reader.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-reader, namespace: openshift-etcd}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-reader, namespace: openshift-etcd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-reader}
subjects: [{kind: ServiceAccount, name: quorum-reader, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: quorum-reader, namespace: openshift-etcd-operator}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [openshift-cluster-etcd-operator-lock], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: quorum-reader, namespace: openshift-etcd-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorum-reader}
subjects: [{kind: ServiceAccount, name: quorum-reader, namespace: kube-system}]
