# Argo CD settings for VMs with a BMC and for control planes. See docs/guides/gitops.md.
# Set source and destination. Then apply on the server side, which keeps the other keys of argocd-cm:
# kubectl apply --server-side --field-manager=kubevirt-redfish -f argocd.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: machines, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/site.git
    targetRevision: main
    path: machines
  destination: {server: "https://kubernetes.default.svc", namespace: cp1}
  syncPolicy:
    automated: {selfHeal: true}
    syncOptions:
      # A sync applies the ignored fields as they were at its start, instead of as they are in Git.
      - RespectIgnoreDifferences=true
      # That still undoes a power-off during the sync, so skip the VMs that have not changed in Git.
      - ApplyOutOfSyncOnly=true
  ignoreDifferences:
    - group: kubevirt.io
      kind: VirtualMachine
      jsonPointers:
        - /spec/runStrategy
        - /spec/running
        # The server writes one annotation. Ignoring only that would leave a template without metadata OutOfSync.
        - /spec/template/metadata
        - /spec/template/spec/domain/rebootPolicy
        - /spec/template/spec/domain/firmware
        - /spec/template/spec/domain/features
        - /spec/template/spec/domain/chassis
        # A sync cannot preserve single items of a list.
        - /spec/template/spec/volumes
        - /spec/template/spec/domain/devices/disks
        - /spec/template/spec/domain/devices/interfaces
        # The server does not write these, but KubeVirt refuses them unless they match the lists above.
        - /spec/dataVolumeTemplates
        - /spec/template/spec/networks
---
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, namespace: argocd}
data:
  resource.customizations.health.kubevirt-redfish.io_VirtualizedControlPlane: |
    local status = obj.status or {}
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready = conditions.Ready
    local stalled = conditions.Stalled or {}
    local available = conditions.Available
    local degraded = conditions.Degraded or {}

    local function health(result, condition)
      return {status = result, message = condition.reason .. ": " .. condition.message}
    end

    if ready == nil or status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "Waiting for the controller"}
    elseif stalled.status == "True" then
      return health("Degraded", stalled)
    elseif available.reason == "Starting" then
      return health("Progressing", available)
    elseif available.reason == "Stopped" then
      return health("Suspended", available)
    elseif available.status ~= "True" and available.reason ~= "NotInstalled" then
      return health("Degraded", available)
    elseif degraded.status == "True" and ready.reason ~= "RollingOut" then
      return health("Degraded", degraded)
    elseif ready.status ~= "True" then
      return health("Progressing", ready)
    end
    return health("Healthy", available)
