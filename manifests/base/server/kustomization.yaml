# The BMC server, for VMs in all namespaces. To restrict it, add ../../components/server-namespaces to your overlay.
# Set the image as ../kustomization.yaml does.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - serviceaccount.yaml
  - machines.yaml
  - importer-role.yaml
  - console-role.yaml
  - secret-policy.yaml
  - volume-policy.yaml
  - vm-policy.yaml
  - pod-policy.yaml
  - bind-cluster.yaml
  - own.yaml
  - identity.yaml
  - trusted-ca.yaml
  - priorityclass.yaml
  - deployment.yaml
  - service.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml
configurations:
  - images.kustomizeconfig
