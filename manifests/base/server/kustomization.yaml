# The BMC server, for VMs in all namespaces. To restrict it, drop bind-cluster.yaml and apply ../../rbac/bind-namespace.yaml
# and importer.yaml in each namespace. Set the image as ../kustomization.yaml does.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - serviceaccount.yaml
  - machines.yaml
  - importer-role.yaml
  - console-role.yaml
  - bind-cluster.yaml
  - own.yaml
  - identity.yaml
  - trusted-ca.yaml
  - priorityclass.yaml
  - deployment.yaml
  - service.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml
