# Generated from manifests/chart by make generate.
# CDI checks the controller's permissions when it creates a DataVolume. This policy checks those of whoever sets the source
# of a root disk, so that a control plane gives them nothing that a DataVolume of their own would not.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-disk-sources
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [kubevirt-redfish.io], apiVersions: [v1alpha1], resources: [virtualizedcontrolplanes], operations: [CREATE, UPDATE]}
  variables:
    - {name: after, expression: "dyn(object).spec.?rootDisk.orValue({})"}
    - {name: before, expression: "request.operation == 'CREATE' ? dyn({}) : dyn(oldObject).spec.?rootDisk.orValue({})"}
    - name: isNew
      expression: "['source', 'sourceRef'].exists(field, field in variables.after && variables.after[?field] != variables.before[?field])"
    - name: cloned
      expression: variables.after.?source.?pvc.or(variables.after.?source.?snapshot).or(variables.after.?sourceRef).orValue({})
    - {name: origin, expression: "variables.cloned[?'namespace'].orValue(request.namespace)"}
  validations:
    - message: setting the source of rootDisk needs the permission to create DataVolumes in the control plane's namespace
      reason: Forbidden
      expression: >-
        !variables.isNew || authorizer.group('cdi.kubevirt.io').resource('datavolumes').namespace(request.namespace).check('create').allowed()
    # CDI also accepts some permissions on pods instead, which differ between claims and snapshots.
    - message: cloning rootDisk from another namespace needs the permission to create datavolumes/source there
      reason: Forbidden
      expression: >-
        !variables.isNew || variables.origin == request.namespace ||
        authorizer.group('cdi.kubevirt.io').resource('datavolumes').subresource('source').namespace(variables.origin).check('create').allowed()
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-disk-sources
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-disk-sources
  validationActions: [Deny]
