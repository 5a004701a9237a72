# Turns the built-in importer off, so that the server cannot create or delete pods and PVCs. List this directory under
# components in your overlay. See docs/reference/chart.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: ClusterRoleBinding, name: kubevirt-redfish-importer}
    patch: |
      {$patch: delete, apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: all}}
  - target: {kind: Deployment, name: kubevirt-redfish}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER, value: "false"}}
