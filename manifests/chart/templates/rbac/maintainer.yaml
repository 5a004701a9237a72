# Permissions for `kubevirt-redfish status`, `check-drain`, `maintain`, `release`, `abort` and `rolling-restart`:
# kubectl create clusterrolebinding NAME --clusterrole kubevirt-redfish-maintainer --group GROUP
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-maintainer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - {apiGroups: [kubevirt-redfish.io], resources: [hostmaintenances], verbs: [get, list, watch, create, patch, delete]}
  # The verb restart grants nothing. It makes the policy below restrict patch.
  - {apiGroups: [kubevirt-redfish.io], resources: [virtualizedcontrolplanes], verbs: [get, list, watch, patch, restart]}
  - {apiGroups: [kubevirt.io], resources: [virtualmachines, virtualmachineinstances], verbs: [list]}
  - {apiGroups: [""], resources: [nodes, pods], verbs: [list]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list]}
  - {apiGroups: [machineconfiguration.openshift.io], resources: [machineconfigpools], verbs: [list]}
  # Whether --namespace is misspelt.
  - {apiGroups: [""], resources: [namespaces], verbs: [get]}
  # Which namespace has the controller's Leases.
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], resourceNames: [kubevirt-redfish-guard], verbs: [get]}
  # Whether an ISO ties a member to its node.
  - {apiGroups: [""], resources: [persistentvolumeclaims, persistentvolumes], verbs: [get, list]}
  # A dry run that shows whether the API server reaches the eviction guard. No such pod exists.
  - {apiGroups: [""], resources: [pods/eviction], resourceNames: [virt-launcher-guard-probe], verbs: [create]}
---
# A control plane's spec can mount any Secret of its namespace in a VM, and RBAC cannot restrict a patch to one annotation.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-maintainer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [kubevirt-redfish.io], apiVersions: [v1alpha1], resources: [virtualizedcontrolplanes], operations: [UPDATE]}
  matchConditions:
    - name: maintainer
      expression: authorizer.requestResource.check('restart').allowed() && !authorizer.requestResource.check('update').allowed()
  variables:
    - {name: after, expression: "dyn(object.metadata)"}
    - {name: before, expression: "dyn(oldObject.metadata)"}
  validations:
    - message: a maintainer may only request a restart; other changes need the update permission
      expression: >-
        object.spec == oldObject.spec &&
        ['labels', 'finalizers', 'ownerReferences'].all(field, variables.after[?field] == variables.before[?field]) &&
        [variables.after, variables.before].all(m, m.?annotations.orValue({}).all(key,
          key == 'kubevirt-redfish.io/restart' || variables.after.?annotations[?key] == variables.before.?annotations[?key]))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-maintainer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-maintainer
  validationActions: [Deny]
