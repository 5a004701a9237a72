# Generated from manifests/chart by make generate.
# CDI before 1.66 cannot import over HTTPS without verification. The service then runs an importer pod in the VM's namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-importer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
  annotations: # the parameter of the policy kubevirt-redfish-importer-image
    kubevirt-redfish.io/importer-image: kubevirt-redfish:0.8.0
rules:
  # Harvester leaves the PVCs of a VM to the garbage collector, which takes a patch of their owner.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [create, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch, create, delete]
  # On OpenShift: run the pod as KubeVirt's user, 107.
  - apiGroups: [security.openshift.io]
    resources: [securitycontextconstraints]
    resourceNames: [nonroot-v2]
    verbs: [use]
