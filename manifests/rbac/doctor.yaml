# Generated from manifests/chart by make generate.
# Permissions for `kubevirt-redfish doctor`. Bind both roles:
# kubectl create clusterrolebinding NAME --clusterrole kubevirt-redfish-doctor --group GROUP
# kubectl create rolebinding NAME -n kubevirt-redfish --role kubevirt-redfish-doctor --group GROUP
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-doctor
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list]}
  - {apiGroups: [""], resources: [namespaces, configmaps], verbs: [get]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get]}
  - {apiGroups: [kubevirt-redfish.io], resources: [virtualizedcontrolplanes], verbs: [list]}
  - {apiGroups: [kubevirt.io], resources: [kubevirts, virtualmachines], verbs: [list]}
  - {apiGroups: [cdi.kubevirt.io], resources: [cdis, cdiconfigs, storageprofiles], verbs: [list]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [list]}
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [get]}
  # Whether something fences dead nodes.
  - {apiGroups: [remediation.medik8s.io], resources: [nodehealthchecks], verbs: [list]}
  - {apiGroups: [machine.openshift.io], resources: [machinehealthchecks], verbs: [list]}
  # Tells the installation from other Deployments of its name.
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterrolebindings], resourceNames: [kubevirt-redfish-identity, kubevirt-redfish-binding], verbs: [get]}
  # Shows in which namespaces to look for permissions that are broader than needed.
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [list]}
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingadmissionpolicies, validatingadmissionpolicybindings], verbs: [list]}
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], resourceNames: [kubevirt-redfish-guard], verbs: [get]}
  # A dry run that shows whether the API server reaches the eviction guard. No such pod exists.
  - {apiGroups: [""], resources: [pods/eviction], resourceNames: [virt-launcher-guard-probe], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubevirt-redfish-doctor
  namespace: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # These hold the users' passwords and the server's private key.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames:
      - kubevirt-redfish-secret
      - kubevirt-redfish-tls
    verbs: [get]
  - {apiGroups: [""], resources: [pods, services], verbs: [list]}
  # The pods log their version when they start.
  - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list]}
  - {apiGroups: [route.openshift.io], resources: [routes], verbs: [list]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [get]}
