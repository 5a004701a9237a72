# Removes the server's access to VMs in all namespaces. List this directory last under components in your overlay, and apply
# ../../rbac/bind-namespace.yaml in each namespace that the server serves. See docs/reference/chart.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: ClusterRoleBinding, name: kubevirt-redfish-(binding|importer|console)}
    patch: |
      {$patch: delete, apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: all}}
