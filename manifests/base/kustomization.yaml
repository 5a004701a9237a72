# The BMC server, the controllers and the CRDs. To install only the BMC server, use the server directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - server
  - crd/kubevirt-redfish.io_hostmaintenances.yaml
  - crd/kubevirt-redfish.io_virtualizedcontrolplanes.yaml
  - controller/rbac.yaml
  - controller/preflight.yaml
  - controller/priorityclass.yaml
  - controller/deployment.yaml
  - controller/poddisruptionbudget.yaml
  - controller/service.yaml
  - controller/webhook.yaml
  - controller/networkpolicy.yaml
images:
  # Your registry.
  - {name: kubevirt-redfish, newName: registry.example.com/kubevirt-redfish, newTag: latest}
