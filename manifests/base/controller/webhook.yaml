# Generated from manifests/chart by make generate.
# The guard of evictions and deletions. The controller writes caBundle. It fails open, leaving the PDBs and finalizers.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: kubevirt-redfish-guard
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
webhooks:
  - name: guard.kubevirt-redfish.io
    clientConfig:
      service: {namespace: kubevirt-redfish, name: kubevirt-redfish-guard}
    rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods/eviction], operations: [CREATE]}
      - {apiGroups: [""], apiVersions: [v1], resources: [namespaces, pods], operations: [DELETE]}
      - {apiGroups: [apiextensions.k8s.io], apiVersions: [v1], resources: [customresourcedefinitions], operations: [DELETE]}
      - {apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], resources: [rolebindings], operations: [DELETE]}
    matchConditions:
      - name: launcher # an Eviction does not carry its pod's labels
        expression: request.kind.kind != 'Eviction' || request.name.startsWith('virt-launcher-')
      - name: running-launcher
        expression: >-
          request.kind.kind != 'Pod' || oldObject.metadata.name.startsWith('virt-launcher-') &&
          !has(oldObject.metadata.deletionTimestamp) && oldObject.status.phase == 'Running'
      - name: not-infrastructure # Kubernetes, KubeVirt, fencing and the controller never wait for this webhook to delete a pod
        expression: >-
          request.kind.kind != 'Pod' || !(
          ['system:node:', 'system:kube-', 'system:serviceaccount:kube-system:'].exists(prefix, request.userInfo.username.startsWith(prefix)) ||
          request.userInfo.username.matches('^system:serviceaccount:[^:]+:(kubevirt-apiserver|kubevirt-controller|kubevirt-redfish|kubevirt-redfish-controller)$'))
      - name: own-crd
        expression: request.resource.resource != 'customresourcedefinitions' || oldObject.metadata.name.endsWith('.kubevirt-redfish.io')
      - name: own-binding # a limited controller needs it to finalize the control planes of a deleted namespace
        expression: request.resource.resource != 'rolebindings' || oldObject.metadata.name == 'kubevirt-redfish-controller-namespace'
    failurePolicy: Ignore
    timeoutSeconds: 10
    sideEffects: NoneOnDryRun
    admissionReviewVersions: [v1]
