# Generated from manifests/chart by make generate.
# These two policies enforce spec.deletionProtection, also while the controller is down. An API server skips a policy until it
# has discovered the kind of its parameters, so the one for the control plane itself is separate and has none.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-protected-control-planes
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [kubevirt-redfish.io], apiVersions: [v1alpha1], resources: [virtualizedcontrolplanes], operations: [DELETE]}
  variables:
    - {name: isProtected, expression: "oldObject.?spec.?deletionProtection.orValue(false)"}
    # A terminating namespace must be able to finish. Its VMs are deleted either way.
    - {name: isTooLate, expression: "has(oldObject.metadata.deletionTimestamp) || has(namespaceObject.metadata.deletionTimestamp)"}
  validations:
    - expression: "!variables.isProtected || variables.isTooLate"
      reason: Forbidden
      # The request has no name if a whole collection is deleted.
      messageExpression: "'VirtualizedControlPlane ' + oldObject.metadata.name + ' has spec.deletionProtection set; set it to false first'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-protected-namespaces
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  failurePolicy: Ignore # with Fail, no namespace could be deleted while the CRD is missing
  paramKind: {apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [namespaces], operations: [DELETE]}
  variables:
    # A terminating control plane counts too: its members keep running, and would lose their disks.
    - {name: isProtected, expression: "params.?spec.?deletionProtection.orValue(false)"}
    - {name: isTooLate, expression: "has(oldObject.metadata.deletionTimestamp)"}
    # In the message itself, params would get a type warning if the CRD is as new as the policy.
    - {name: plane, expression: params.metadata.name}
  validations:
    - expression: "!variables.isProtected || variables.isTooLate"
      reason: Forbidden
      messageExpression: >-
        'VirtualizedControlPlane ' + variables.plane +
        ' has spec.deletionProtection set, and would be deleted with its disks; set it to false first'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-protected-control-planes
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  policyName: kubevirt-redfish-protected-control-planes
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-protected-namespaces
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
spec:
  policyName: kubevirt-redfish-protected-namespaces
  # The API server evaluates the policy once for each control plane in the namespace that is being deleted.
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  validationActions: [Deny]
