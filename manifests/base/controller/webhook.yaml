# The eviction guard. The controller writes caBundle. It fails open, leaving only the PDBs.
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
    matchConditions: # an Eviction does not carry its pod's labels
      - {name: launcher, expression: "request.name.startsWith('virt-launcher-')"}
    failurePolicy: Ignore
    timeoutSeconds: 10
    sideEffects: NoneOnDryRun
    admissionReviewVersions: [v1]
