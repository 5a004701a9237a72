{{- if include "kubevirt-redfish.controllerBindsServer" . }}
# With --server-role, the controller binds the server in the namespace of each control plane.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-server-binding
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [kubevirt-redfish-members]
    verbs: [bind]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [kubevirt-redfish-members]
    verbs: [list, watch, delete]
  # RBAC can limit neither the name nor the subjects of a new binding. The policy below does.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubevirt-redfish-server-binding
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubevirt-redfish-server-binding}
subjects:
  - {kind: ServiceAccount, name: kubevirt-redfish-controller, namespace: {{ toYaml .Release.Namespace }}}
---
{{ include "kubevirt-redfish.controllerPolicy" "kubevirt-redfish-controller-bindings" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [rbac.authorization.k8s.io], apiVersions: [v1], resources: [rolebindings], operations: [CREATE, DELETE]}
  variables:
    - {name: binding, expression: "request.operation == 'DELETE' ? oldObject : object"}
    - {name: ownNamespace, expression: "request.userInfo.username.split(':')[2]"}
  validations:
    - message: the controller creates and deletes only its own RoleBinding kubevirt-redfish-members
      expression: >-
        variables.binding.metadata.name == 'kubevirt-redfish-members' &&
        variables.binding.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'kubevirt-redfish'
    - message: the controller binds only the ClusterRole kubevirt-redfish-members
      expression: request.operation == 'DELETE' || object.roleRef.kind == 'ClusterRole' && object.roleRef.name == 'kubevirt-redfish-members'
    - message: the controller binds only the server's service account
      expression: >-
        request.operation == 'DELETE' || object.?subjects.orValue([]).all(s,
        s.kind == 'ServiceAccount' && s.name == 'kubevirt-redfish' && s.?namespace.orValue('') == variables.ownNamespace)
    - message: the controller does not bind the server in the namespaces of Kubernetes
      expression: request.operation == 'DELETE' || !(request.namespace in ['kube-system', 'kube-public', 'kube-node-lease'])
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-controller-bindings") }}
{{- end }}
