# Generated from manifests/chart by make generate.
# CDI before 1.66 cannot import over HTTPS without verification. The service then runs an importer pod in the VM's namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-importer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [create, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch, create, delete]
  # On OpenShift: run the pod as KubeVirt's user, 107.
  - apiGroups: [security.openshift.io]
    resources: [securitycontextconstraints]
    resourceNames: [nonroot-v2]
    verbs: [use]
---
# Permission to create any pod would give the service every Secret, service account and node. This limits it to unprivileged
# pods that reach only their own PVC and Secret. It does not restrict their image.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kubevirt-redfish-importer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
  matchConditions:
    - name: server # change this if you rename the namespace or the service account
      expression: request.userInfo.username == 'system:serviceaccount:kubevirt-redfish:kubevirt-redfish'
  variables:
    - {name: c, expression: "object.spec.containers[0]"}
  validations:
    - message: an importer pod has the name of its PVC and one container
      expression: >-
        object.metadata.name.matches('^kubevirt-redfish-[a-z2-7]{24}$') &&
        size(object.spec.containers) == 1 && !has(object.spec.initContainers)
    - message: an importer pod has no privileges on its node
      expression: >-
        !object.spec.?hostNetwork.orValue(false) && !object.spec.?hostPID.orValue(false) && !object.spec.?hostIPC.orValue(false) &&
        !has(variables.c.ports) && object.spec.securityContext.runAsNonRoot && variables.c.securityContext.?runAsNonRoot.orValue(true) &&
        !variables.c.securityContext.allowPrivilegeEscalation && !has(variables.c.securityContext.capabilities.add)
    - message: an importer pod mounts only its own PVC
      expression: >-
        object.spec.volumes.all(v, has(v.persistentVolumeClaim) && (v.name != 'image' || v.persistentVolumeClaim.claimName == object.metadata.name)) &&
        variables.c.?volumeMounts.orValue([]).all(m, m.name == 'image') && variables.c.?volumeDevices.orValue([]).all(d, d.name == 'image')
    - message: an importer pod reads only its own Secret
      expression: >-
        !has(variables.c.envFrom) &&
        variables.c.?env.orValue([]).all(e, e.?valueFrom.?secretKeyRef.?name.orValue(object.metadata.name) == object.metadata.name)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kubevirt-redfish-importer
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
spec:
  policyName: kubevirt-redfish-importer
  validationActions: [Deny]
