{{- if or .Values.rbac.tokenReviews (regexMatch "^(?i:true|yes|on|[yt1])$" (toString (((.Values.config).authentication).kubernetes).enabled)) }}
# Lets the server authenticate and authorize clients through the API server (authentication.kubernetes). It does not allow
# impersonation.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-reviews
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-reviews
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-reviews}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish, namespace: {{ toYaml .Release.Namespace }}}
{{- end }}
