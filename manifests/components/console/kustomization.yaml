# Turns consoles on, for VMs in all namespaces. List this directory under components in your overlay. For single namespaces,
# set console.enabled in the configuration and apply ../../rbac/console.yaml in each of them instead.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - bind-cluster.yaml
patches:
  - target: {kind: Deployment, name: kubevirt-redfish}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: KUBEVIRT_REDFISH_CONSOLE_ENABLED, value: "true"}}
