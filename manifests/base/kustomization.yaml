# The BMC server, the controllers and the CRDs. To install only the BMC server, use the server directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - server
  - crd/kubevirt-redfish.io_hostmaintenances.yaml
  - crd/kubevirt-redfish.io_virtualizedcontrolplanes.yaml
  - controller/serviceaccount.yaml
  - controller/rbac.yaml
  - controller/user-roles.yaml
  - controller/secret-policy.yaml
  - controller/claim-policy.yaml
  - controller/source-policy.yaml
  - controller/deletion-policy.yaml
  - controller/pod-policy.yaml
  - controller/vm-policy.yaml
  - controller/cluster-policy.yaml
  - controller/preflight.yaml
  - controller/priorityclass.yaml
  - controller/deployment.yaml
  - controller/poddisruptionbudget.yaml
  - controller/service.yaml
  - controller/webhook.yaml
  - controller/networkpolicy.yaml
patches:
  # Deleting a CRD deletes its objects, so deployment tools must leave it.
  - target: {kind: CustomResourceDefinition}
    patch: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: all
        annotations:
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
          helm.sh/resource-policy: keep
          kustomize.toolkit.fluxcd.io/prune: disabled
images:
  # Set your image in an overlay, with an entry like this one. If you change newName here, an overlay must match that name.
  - {name: kubevirt-redfish, newName: kubevirt-redfish}
