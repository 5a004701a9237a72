# Generated from manifests/chart by make generate.
# The controller takes charge of any claim that a member runs on. Such a claim has no label before that, so this policy
# can limit only the fields that it changes.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-claims
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims], operations: [UPDATE, DELETE]}
  variables:
    - {name: changed, expression: "request.operation == 'DELETE' ? dyn(oldObject) : dyn(object)"}
    - {name: after, expression: "variables.changed.metadata.?annotations.orValue({})"}
    - {name: before, expression: "oldObject.metadata.?annotations.orValue({})"}
  validations:
    - message: the controller changes only the metadata and the size of claims
      expression: >-
        [variables.changed.spec, dyn(oldObject).spec].all(spec, spec.all(field,
        field == 'resources' || variables.changed.spec[?field] == dyn(oldObject).spec[?field]))
    - message: the controller expands and deletes only claims that it has assigned to a member
      expression: >-
        request.operation == 'UPDATE' && variables.changed.spec == dyn(oldObject).spec ||
        'kubevirt-redfish.io/member-disk' in variables.before
    # CDI overwrites a claim whose annotations ask for an import. Other domains are left to mutating webhooks.
    - message: the controller changes no annotation of Kubernetes, KubeVirt or CDI on a claim
      expression: >-
        [variables.after, variables.before].all(annotations, annotations.all(key,
        !key.matches('(kubernetes|k8s|kubevirt)[.]io/') || variables.after[?key] == variables.before[?key]))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-controller-datavolumes
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConditions:
    - name: controller # change this if you rename the service account
      expression: request.userInfo.username.matches('^system:serviceaccount:[^:]+:kubevirt-redfish-controller$')
  matchConstraints:
    resourceRules:
      - {apiGroups: [cdi.kubevirt.io], apiVersions: ["*"], resources: [datavolumes], operations: [CREATE, UPDATE, DELETE]}
  variables:
    - {name: metadata, expression: "request.operation == 'CREATE' ? dyn(object).metadata : dyn(oldObject).metadata"}
    - {name: plane, expression: "variables.metadata.?labels[?'vcp-cluster'].orValue('')"}
    - name: generated
      expression: variables.plane != '' && variables.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'kubevirt-redfish'
    - {name: spec, expression: "request.operation == 'CREATE' ? dyn(object).spec : dyn(oldObject).spec"}
    - {name: source, expression: "variables.spec.?source.orValue({})"}
    - {name: annotations, expression: "variables.metadata.?annotations.orValue({})"}
  validations:
    - message: the controller writes only DataVolumes with the labels of a control plane
      expression: variables.generated
    - message: the controller writes only DataVolumes whose source is blank, or that it has created for an image
      expression: variables.source.map(kind, kind) == ['blank'] || 'kubevirt-redfish.io/disk-request' in variables.annotations
    # source-policy.yaml checks the author for these. What a sourceRef names could change after that check.
    - message: the controller creates only DataVolumes with a source that rootDisk can have
      expression: >-
        request.operation != 'CREATE' ||
        size(variables.source) == 1 && variables.source.all(kind, kind in ['blank', 'http', 'registry', 's3', 'gcs', 'pvc', 'snapshot'])
    - message: the controller creates no DataVolume on an existing volume, with a data source, or for a service account
      expression: >-
        request.operation != 'CREATE' ||
        !variables.spec.exists(field, field in ['sourceRef', 'pvc', 'serviceAccountName']) &&
        !variables.spec.?storage.orValue({}).exists(field, field in ['dataSource', 'dataSourceRef', 'volumeName', 'selector'])
    # CDI copies them to the claim. Some name a source, and some make it take over an existing claim or volume. Its own
    # webhook adds the token once it has authorized a clone.
    - message: the controller creates no DataVolume with an annotation that gives it data
      expression: >-
        request.operation != 'CREATE' || !variables.annotations.exists(key, key != 'cdi.kubevirt.io/storage.clone.token' &&
        key.matches('^k8s[.]io/Clone|^cdi[.]kubevirt[.]io/.*(?i:import|clone|upload|populate|adoption|static)'))
    - message: the controller changes a DataVolume only to mark it as populated
      expression: >-
        request.operation != 'UPDATE' || dyn(object).spec == variables.spec &&
        ['labels', 'finalizers', 'ownerReferences'].all(field, dyn(object).metadata[?field] == variables.metadata[?field]) &&
        [object.metadata.?annotations.orValue({}), variables.annotations].all(annotations, annotations.all(key,
        key == 'cdi.kubevirt.io/storage.prePopulated' || object.metadata.?annotations[?key] == variables.annotations[?key]))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-claims
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-claims
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-controller-datavolumes
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-controller-datavolumes
  validationActions: [Deny]
