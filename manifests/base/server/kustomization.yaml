# The BMC server for the machines of all namespaces. For some alone put ../../rbac/bind-namespace.yaml and importer.yaml into each
# of them in place of bind-cluster.yaml. Whoever uses this folder names the image, as ../kustomization.yaml does.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - serviceaccount.yaml
  - machines.yaml
  - importer-role.yaml
  - bind-cluster.yaml
  - own.yaml
  - identity.yaml
  - trusted-ca.yaml
  - deployment.yaml
  - service.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml
