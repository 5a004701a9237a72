# Limits the controller to some namespaces. List this directory under components in your overlay, apply
# ../../rbac/controller-namespace.yaml in each namespace, and name them in a patch of your overlay:
#
#   patches:
#     - target: {kind: Deployment, name: kubevirt-redfish-controller}
#       patch: '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--namespaces=cp1,cp2"}]'
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # The cluster-wide role begins with the rules of kubevirt-redfish-controller-namespace.
  - target: {kind: ClusterRole, name: kubevirt-redfish-controller}
    patch: |
      - {op: remove, path: /rules/0} # control planes
      - {op: remove, path: /rules/0} # their status
      - {op: remove, path: /rules/0} # VMs
      - {op: remove, path: /rules/0} # VMIs
      - {op: remove, path: /rules/0} # DataVolumes
      - {op: remove, path: /rules/0} # PodDisruptionBudgets
      - {op: remove, path: /rules/0} # PersistentVolumeClaims
      - {op: remove, path: /rules/0} # Secrets
      - {op: remove, path: /rules/0} # pods
      - {op: remove, path: /rules/0} # the launchers' SCC
      - {op: test, path: /rules/0/verbs, value: [get, list, watch]}
