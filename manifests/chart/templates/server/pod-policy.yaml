# Permission to create any pod would give the server every Secret, service account and node. This limits it to unprivileged
# importer pods that reach only their own PVC and Secret.
#
# The policy sees a pod after defaulting and mutating admission, so its lists also have what Kubernetes and OpenShift add.
# They must admit the previous release's pods, whose servers still run during an upgrade.
{{ include "kubevirt-redfish.serverPolicy" "kubevirt-redfish-importer" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
  variables:
    - {name: c, expression: "object.spec.containers[0]"}
    # imagePullSecrets come from the service account, which a policy cannot read. Only the kubelet sees their contents.
    - name: unknownFields
      expression: |-
        dyn(object.spec).filter(field, !(field in [
          'containers', 'volumes', 'securityContext', 'restartPolicy', 'terminationGracePeriodSeconds', 'activeDeadlineSeconds',
          'serviceAccount', 'serviceAccountName', 'automountServiceAccountToken', 'imagePullSecrets', 'hostUsers',
          'enableServiceLinks', 'dnsPolicy', 'dnsConfig', 'priority', 'priorityClassName', 'preemptionPolicy',
          'nodeSelector', 'affinity', 'tolerations', 'topologySpreadConstraints', 'schedulerName', 'schedulingGates']))
    # Services and NetworkPolicies select by label, so those that other workloads use have fixed values.
    - name: unknownLabels
      expression: |-
        object.metadata.?labels.orValue({}).filter(key, !(
          key in ['kubevirt-redfish.io/claim', 'kubevirt-redfish.io/import-for'] || key.startsWith('multiarch.openshift.io/') ||
          key + '=' + object.metadata.labels[key] in [
            'app.kubernetes.io/managed-by=kubevirt-redfish', 'app.kubernetes.io/component=importer', 'sidecar.istio.io/inject=false']))
    # The network can be in any namespace, as datavolume.importer_network can.
    - name: unknownAnnotations
      expression: |-
        object.metadata.?annotations.orValue({}).filter(key, !(key in [
          'k8s.v1.cni.cncf.io/networks', 'sidecar.istio.io/inject', 'linkerd.io/inject', 'kubernetes.io/limit-ranger',
          'openshift.io/scc', 'security.openshift.io/validated-scc-subject-type'] ||
          object.metadata.annotations[key] == 'runtime/default' && key in ['seccomp.security.alpha.kubernetes.io/pod',
            'container.seccomp.security.alpha.kubernetes.io/importer', 'container.apparmor.security.beta.kubernetes.io/importer']))
  validations:
    # The label subjects the pod to the next policy.
    - message: an importer pod has the name of its PVC, the importer's label and one container
      expression: |-
        object.metadata.name.matches({{ include "kubevirt-redfish.mediaNames" . }}) &&
        'kubevirt-redfish.io/claim' in object.metadata.?labels.orValue({}) &&
        size(object.spec.containers) == 1
    - message: an importer pod has only known fields
      messageExpression: "'an importer pod may not have the field ' + string(variables.unknownFields[0])"
      expression: size(variables.unknownFields) == 0
    - message: an importer pod has only known labels
      messageExpression: "'an importer pod may not have the label ' + string(variables.unknownLabels[0])"
      expression: size(variables.unknownLabels) == 0
    - message: an importer pod has only known annotations
      messageExpression: "'an importer pod may not have the annotation ' + string(variables.unknownAnnotations[0])"
      expression: size(variables.unknownAnnotations) == 0
    - message: an importer pod runs only the import command
      expression: |-
        variables.c.args[0] == 'import' && dyn(variables.c).all(field, field in ['name', 'image', 'imagePullPolicy', 'args', 'env',
          'resources', 'resizePolicy', 'securityContext', 'terminationMessagePath', 'terminationMessagePolicy', 'volumeMounts',
          'volumeDevices'])
    - message: an importer pod has no privileges on its node
      expression: |-
        object.spec.securityContext.runAsNonRoot && has(object.spec.securityContext.seccompProfile) &&
        !variables.c.securityContext.allowPrivilegeEscalation && 'ALL' in variables.c.securityContext.capabilities.drop &&
        [dyn(object.spec.securityContext), dyn(variables.c.securityContext)].all(context, context.all(field,
          field in ['runAsUser', 'runAsGroup', 'fsGroup', 'supplementalGroups', 'fsGroupChangePolicy', 'seLinuxChangePolicy',
            'readOnlyRootFilesystem'] ||
          field in ['allowPrivilegeEscalation', 'privileged'] && !context[field] ||
          field in ['seccompProfile', 'appArmorProfile'] && context[field].type == 'RuntimeDefault' ||
          field == 'runAsNonRoot' && context[field] ||
          field == 'procMount' && context[field] == 'Default' ||
          field == 'capabilities' && context[field].all(part, part == 'drop') ||
          field == 'seLinuxOptions' && context[field].all(part, part == 'level')))
    # A LimitRange that forbids a device adds it with the amount 0.
    - message: an importer pod uses only CPU, memory and ephemeral storage
      expression: |-
        dyn(variables.c.resources).all(field, field in ['requests', 'limits'] && dyn(variables.c.resources)[field].all(name,
          name in ['cpu', 'memory', 'ephemeral-storage'] || dyn(variables.c.resources)[field][name] == '0'))
    - message: an importer pod has the default service account, and no priority class of Kubernetes, KubeVirt or a control plane
      expression: |-
        object.spec.?serviceAccountName.orValue('default') == 'default' &&
        !object.spec.?priorityClassName.orValue('').matches('^(system|kubevirt|openshift)-')
    # Its other volumes are only for the scheduler.
    - message: an importer pod mounts only its own PVC
      expression: |-
        object.spec.volumes.all(v, has(v.persistentVolumeClaim) && (v.name != 'image' || v.persistentVolumeClaim.claimName == object.metadata.name)) &&
        variables.c.?volumeMounts.orValue([]).all(m, m.name == 'image' && m.mountPath == '/disk') &&
        variables.c.?volumeDevices.orValue([]).all(d, d.name == 'image' && d.devicePath == '/dev/import')
    - message: an importer pod reads only its own Secret
      expression: variables.c.?env.orValue([]).all(e, e.?valueFrom.?secretKeyRef.?name.orValue(object.metadata.name) == object.metadata.name)
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-importer") }}
---
# The image is a parameter, which kustomize can change as it changes the Deployment's. Any tag will do, since old and new
# servers run together during an upgrade. The API server caches ClusterRoles anyway, and a fault in reading the parameter
# can affect only pods with the label.
{{ include "kubevirt-redfish.serverPolicy" "kubevirt-redfish-importer-image" }}
  paramKind: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    objectSelector:
      matchExpressions: [{key: kubevirt-redfish.io/claim, operator: Exists}]
  variables:
    - name: repositories
      expression: |-
        [string(params.metadata.annotations['kubevirt-redfish.io/importer-image']), string(object.spec.containers[0].image)]
          .map(image, image.find('^([^/]*/)*[^:@]*'))
  validations:
    - message: an importer pod runs only the importer's image
      messageExpression: |-
        'an importer pod runs only an image of ' + variables.repositories[0] + '; to change that, set the chart value importer.image'
      expression: variables.repositories[0] == variables.repositories[1]
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-importer-image") }}
  paramRef: {name: kubevirt-redfish-importer, parameterNotFoundAction: Deny}
---
# ForceOff deletes a launcher pod if KubeVirt refuses to stop its VM.
{{ include "kubevirt-redfish.serverPolicy" "kubevirt-redfish-pod-deletion" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE]}
  validations:
    - message: the server deletes only importer pods and the launcher pods of VMs
      expression: |-
        oldObject.metadata.name.matches({{ include "kubevirt-redfish.mediaNames" . }}) ||
        oldObject.metadata.name.startsWith('virt-launcher-') &&
        oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'VirtualMachineInstance')
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-pod-deletion") }}
