{{- if .Values.controller.enabled }}
# Permissions for the PreflightPassed condition, in addition to rbac.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-preflight
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [nodes, pods, services, persistentvolumes, persistentvolumeclaims, resourcequotas, limitranges]
    verbs: [list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses, csidrivers]
    verbs: [list]
  - apiGroups: [kubevirt.io]
    resources: [kubevirts, virtualmachines, virtualmachineinstances]
    verbs: [list]
  - apiGroups: [cdi.kubevirt.io]
    resources: [cdis, cdiconfigs, storageprofiles]
    verbs: [list]
  - apiGroups: [k8s.cni.cncf.io]
    resources: [network-attachment-definitions]
    verbs: [get]
  - apiGroups: [metallb.io]
    resources: [ipaddresspools]
    verbs: [list]
  - apiGroups: [scheduling.k8s.io]
    resources: [priorityclasses]
    verbs: [get]
  - apiGroups: [kubevirt-redfish.io]
    resources: [virtualizedcontrolplanes]
    verbs: [list]
  # The command learns from the controller's Lease which namespaces it manages.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-preflight
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-preflight}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: {{ toYaml .Release.Namespace }}}
{{- end }}
