# Limits the server to the volumes of its media. Otherwise it could delete a disk, or copy a disk or a Secret into a volume.
{{ include "kubevirt-redfish.serverPolicy" "kubevirt-redfish-volumes" }}
  matchConstraints:
    resourceRules:
      - {apiGroups: [cdi.kubevirt.io], apiVersions: ["*"], resources: [datavolumes], operations: [CREATE, UPDATE, DELETE]}
      - {apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims], operations: [CREATE, UPDATE, DELETE]}
  variables:
    - {name: volume, expression: "request.operation == 'DELETE' ? dyn(oldObject) : dyn(object)"}
    - {name: annotations, expression: "variables.volume.metadata.?annotations.orValue({})"}
    - {name: created, expression: "request.operation == 'CREATE' ? request.resource.resource : ''"}
  validations:
    - message: the server creates, changes and deletes only the volumes of its media
      expression: variables.volume.metadata.name.matches({{ include "kubevirt-redfish.mediaNames" . }})
    - message: the server's DataVolumes are imported over HTTP or uploaded, with no Secret but their own
      expression: |-
        variables.created != 'datavolumes' ||
        variables.volume.spec.all(field, field in ['source', 'storage']) &&
        variables.volume.spec.source.all(field, field in ['http', 'upload']) &&
        variables.volume.spec.source.?http.orValue({}).all(field, field in ['url', 'certConfigMap', 'insecureSkipVerify', 'secretRef']) &&
        variables.volume.spec.source.?http.?secretRef.orValue(object.metadata.name) == object.metadata.name
    - message: the server's volumes are new, and have no data source
      expression: |-
        variables.created == '' ||
        (variables.created == 'datavolumes' ? variables.volume.spec.storage : variables.volume.spec).all(field,
          field in ['resources', 'storageClassName', 'accessModes', 'volumeMode'])
    # CDI and storage drivers also take sources from annotations.
    - message: the server's volumes have only its own annotations
      expression: |-
        variables.created == '' || variables.annotations.all(key, key.startsWith('kubevirt-redfish.io/') ||
          key in ['cdi.kubevirt.io/storage.deleteAfterCompletion', 'k8s.v1.cni.cncf.io/networks', 'volume.kubernetes.io/selected-node'])
    - message: the server changes only the owners and users of a volume
      expression: |-
        request.operation != 'UPDATE' || dyn(object).spec == dyn(oldObject).spec &&
        variables.annotations.all(key, key == 'kubevirt-redfish.io/shared' || dyn(oldObject).metadata.?annotations[?key] == variables.annotations[?key])
---
{{ include "kubevirt-redfish.policyBinding" (list . "kubevirt-redfish-volumes") }}
