# The part of CDI's role for a namespace's administrators that the team needs. The lab has no CDI operator to create it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cdi.kubevirt.io:admin
  labels: {rbac.authorization.k8s.io/aggregate-to-admin: "true"}
rules:
  - {apiGroups: [cdi.kubevirt.io], resources: [datavolumes], verbs: ["*"]}
