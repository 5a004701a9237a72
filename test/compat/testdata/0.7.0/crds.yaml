kubevirt-redfish.io_hostmaintenances.yaml:
  spec: {group: kubevirt-redfish.io, names: {kind: HostMaintenance, listKind: HostMaintenanceList, plural: hostmaintenances, shortNames: [hm], singular: hostmaintenance}, scope: Cluster}
  fields:
    v1alpha1: {required: [spec], type: object}
    v1alpha1.apiVersion: {type: string}
    v1alpha1.kind: {type: string}
    v1alpha1.metadata: {type: object}
    v1alpha1.spec: {type: object}
    v1alpha1.spec.abort: {type: boolean}
    v1alpha1.spec.allowDowntime: {type: boolean}
    v1alpha1.spec.hold: {default: {until: Released}, type: object}
    v1alpha1.spec.hold.duration: {maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.hold.until: {default: Released, enum: [Released, Elapsed, Rebooted], type: string}
    v1alpha1.spec.hostSelector: {type: object, x-kubernetes-map-type: atomic}
    v1alpha1.spec.hostSelector.matchExpressions: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.hostSelector.matchExpressions[]: {required: [key, operator], type: object}
    v1alpha1.spec.hostSelector.matchExpressions[].key: {type: string}
    v1alpha1.spec.hostSelector.matchExpressions[].operator: {type: string}
    v1alpha1.spec.hostSelector.matchExpressions[].values: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.hostSelector.matchExpressions[].values[]: {type: string}
    v1alpha1.spec.hostSelector.matchLabels: {additionalProperties: {type: string}, type: object}
    v1alpha1.spec.hosts: {maxItems: 1000, minItems: 1, type: array, x-kubernetes-list-type: set}
    v1alpha1.spec.hosts[]: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.onFailure: {default: Stop, enum: [Stop, Skip], type: string}
    v1alpha1.spec.order: {default: Listed, enum: [Listed, FewestMembers], type: string}
    v1alpha1.spec.paused: {type: boolean}
    v1alpha1.spec.rebalance: {type: boolean}
    v1alpha1.spec.timeouts: {default: {}, type: object}
    v1alpha1.spec.timeouts.check: {default: 2h, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.timeouts.drain: {default: 30m, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.timeouts.hold: {default: 0s, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.timeouts.return: {default: 1h, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.status: {type: object}
    v1alpha1.status.conditions: {type: array, x-kubernetes-list-map-keys: [type], x-kubernetes-list-type: map}
    v1alpha1.status.conditions[]: {required: [lastTransitionTime, message, reason, status, type], type: object}
    v1alpha1.status.conditions[].lastTransitionTime: {format: date-time, type: string}
    v1alpha1.status.conditions[].message: {maxLength: 32768, type: string}
    v1alpha1.status.conditions[].observedGeneration: {format: int64, minimum: 0, type: integer}
    v1alpha1.status.conditions[].reason: {maxLength: 1024, minLength: 1, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', type: string}
    v1alpha1.status.conditions[].status: {enum: ['True', 'False', Unknown], type: string}
    v1alpha1.status.conditions[].type: {maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', type: string}
    v1alpha1.status.hosts: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.hosts[]: {required: [name, step], type: object}
    v1alpha1.status.hosts[].bootID: {type: string}
    v1alpha1.status.hosts[].members: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.hosts[].members[]: {required: [controlPlane, name, namespace], type: object}
    v1alpha1.status.hosts[].members[].controlPlane: {type: string}
    v1alpha1.status.hosts[].members[].instance: {type: string}
    v1alpha1.status.hosts[].members[].name: {type: string}
    v1alpha1.status.hosts[].members[].namespace: {type: string}
    v1alpha1.status.hosts[].members[].sick: {type: boolean}
    v1alpha1.status.hosts[].message: {type: string}
    v1alpha1.status.hosts[].name: {type: string}
    v1alpha1.status.hosts[].since: {format: date-time, type: string}
    v1alpha1.status.hosts[].step: {type: string}
    v1alpha1.status.hosts[].wasCordoned: {type: boolean}
    v1alpha1.status.message: {type: string}
    v1alpha1.status.observedGeneration: {format: int64, type: integer}
    v1alpha1.status.phase: {type: string}
    v1alpha1.status.progress: {type: string}
    v1alpha1.status.rebalanced: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.rebalanced[]: {required: [controlPlane, name, namespace], type: object}
    v1alpha1.status.rebalanced[].controlPlane: {type: string}
    v1alpha1.status.rebalanced[].instance: {type: string}
    v1alpha1.status.rebalanced[].name: {type: string}
    v1alpha1.status.rebalanced[].namespace: {type: string}
    v1alpha1.status.rebalanced[].sick: {type: boolean}
    v1alpha1.status.warnings: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.warnings[]: {type: string}
kubevirt-redfish.io_virtualizedcontrolplanes.yaml:
  spec: {group: kubevirt-redfish.io, names: {kind: VirtualizedControlPlane, listKind: VirtualizedControlPlaneList, plural: virtualizedcontrolplanes, shortNames: [vcp], singular: virtualizedcontrolplane}, scope: Namespaced}
  fields:
    v1alpha1: {required: [spec], type: object}
    v1alpha1.apiVersion: {type: string}
    v1alpha1.kind: {type: string}
    v1alpha1.metadata: {type: object}
    v1alpha1.spec: {type: object}
    v1alpha1.spec.acceptedRules: {type: array, x-kubernetes-list-type: set}
    v1alpha1.spec.acceptedRules[]: {enum: [members, disruption-budget, shared-host, shared-disk-host, live-migration, eviction-strategy, run-strategy, template-labels, readiness-probe, anti-affinity, firmware, mac-address, pinned-disk, termination-grace-period, priority-class, cpu-overcommit, etcd-health, descheduler], type: string}
    v1alpha1.spec.allowDowntime: {type: boolean}
    v1alpha1.spec.architecture: {default: amd64, enum: [amd64, arm64, s390x], type: string}
    v1alpha1.spec.bmc: {default: {}, type: object}
    v1alpha1.spec.bmc.labels: {additionalProperties: {type: string}, default: {redfish-enabled: 'true'}, type: object}
    v1alpha1.spec.bmc.resetProtection: {enum: ['Off', Warn, Refuse], type: string}
    v1alpha1.spec.bmc.secretNames: {maxItems: 5, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.bmc.secretNames[]: {maxLength: 253, minLength: 1, type: string}
    v1alpha1.spec.bmc.url: {maxLength: 300, pattern: '^https?://[-a-zA-Z0-9.:\[\]]+/?$', type: string}
    v1alpha1.spec.cluster: {type: object}
    v1alpha1.spec.cluster.apiVIPs: {maxItems: 2, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.apiVIPs[]: {maxLength: 45, type: string}
    v1alpha1.spec.cluster.domain: {maxLength: 230, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.cluster.ingressVIPs: {maxItems: 2, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.ingressVIPs[]: {maxLength: 45, type: string}
    v1alpha1.spec.cluster.loadBalancer: {enum: [ClusterManaged, UserManaged], type: string}
    v1alpha1.spec.cluster.machineNetworks: {maxItems: 2, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.machineNetworks[]: {format: cidr, maxLength: 49, type: string}
    v1alpha1.spec.cluster.staticAddresses: {required: [gateways, hosts, nameservers], type: object}
    v1alpha1.spec.cluster.staticAddresses.gateways: {maxItems: 18, minItems: 1, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.staticAddresses.gateways[]: {maxLength: 45, type: string}
    v1alpha1.spec.cluster.staticAddresses.hosts: {maxItems: 256, minItems: 1, type: array, x-kubernetes-list-map-keys: [name], x-kubernetes-list-type: map}
    v1alpha1.spec.cluster.staticAddresses.hosts[]: {required: [addresses, name], type: object}
    v1alpha1.spec.cluster.staticAddresses.hosts[].addresses: {maxItems: 2, minItems: 1, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.staticAddresses.hosts[].addresses[]: {maxLength: 45, type: string}
    v1alpha1.spec.cluster.staticAddresses.hosts[].name: {maxLength: 63, minLength: 1, type: string}
    v1alpha1.spec.cluster.staticAddresses.nameservers: {maxItems: 3, minItems: 1, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.staticAddresses.nameservers[]: {maxLength: 45, type: string}
    v1alpha1.spec.cluster.workerNetworks: {maxItems: 16, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.cluster.workerNetworks[]: {format: cidr, maxLength: 49, type: string}
    v1alpha1.spec.cpu: {default: 8, format: int32, maximum: 512, minimum: 1, type: integer}
    v1alpha1.spec.dataDisks: {maxItems: 8, type: array, x-kubernetes-list-map-keys: [name], x-kubernetes-list-type: map}
    v1alpha1.spec.dataDisks[]: {required: [name], type: object}
    v1alpha1.spec.dataDisks[].accessMode: {enum: [ReadWriteOnce, ReadWriteOncePod, ReadWriteMany], type: string}
    v1alpha1.spec.dataDisks[].name: {maxLength: 20, pattern: '^[a-z]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].size: {default: 120Gi, maxLength: 12, pattern: '^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$', type: string}
    v1alpha1.spec.dataDisks[].source: {maxProperties: 1, minProperties: 1, type: object}
    v1alpha1.spec.dataDisks[].source.gcs: {required: [url], type: object}
    v1alpha1.spec.dataDisks[].source.gcs.secretRef: {type: string}
    v1alpha1.spec.dataDisks[].source.gcs.url: {type: string}
    v1alpha1.spec.dataDisks[].source.http: {required: [url], type: object}
    v1alpha1.spec.dataDisks[].source.http.certConfigMap: {type: string}
    v1alpha1.spec.dataDisks[].source.http.checksum: {type: string}
    v1alpha1.spec.dataDisks[].source.http.extraHeaders: {type: array}
    v1alpha1.spec.dataDisks[].source.http.extraHeaders[]: {type: string}
    v1alpha1.spec.dataDisks[].source.http.insecureSkipVerify: {type: boolean}
    v1alpha1.spec.dataDisks[].source.http.secretExtraHeaders: {type: array}
    v1alpha1.spec.dataDisks[].source.http.secretExtraHeaders[]: {type: string}
    v1alpha1.spec.dataDisks[].source.http.secretRef: {type: string}
    v1alpha1.spec.dataDisks[].source.http.url: {type: string}
    v1alpha1.spec.dataDisks[].source.pvc: {required: [name], type: object}
    v1alpha1.spec.dataDisks[].source.pvc.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].source.pvc.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].source.registry: {type: object}
    v1alpha1.spec.dataDisks[].source.registry.certConfigMap: {type: string}
    v1alpha1.spec.dataDisks[].source.registry.imageStream: {type: string}
    v1alpha1.spec.dataDisks[].source.registry.platform: {type: object}
    v1alpha1.spec.dataDisks[].source.registry.platform.architecture: {type: string}
    v1alpha1.spec.dataDisks[].source.registry.pullMethod: {type: string}
    v1alpha1.spec.dataDisks[].source.registry.secretRef: {type: string}
    v1alpha1.spec.dataDisks[].source.registry.url: {type: string}
    v1alpha1.spec.dataDisks[].source.s3: {required: [url], type: object}
    v1alpha1.spec.dataDisks[].source.s3.certConfigMap: {type: string}
    v1alpha1.spec.dataDisks[].source.s3.secretRef: {type: string}
    v1alpha1.spec.dataDisks[].source.s3.url: {type: string}
    v1alpha1.spec.dataDisks[].source.snapshot: {required: [name], type: object}
    v1alpha1.spec.dataDisks[].source.snapshot.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].source.snapshot.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].sourceRef: {required: [name], type: object}
    v1alpha1.spec.dataDisks[].sourceRef.kind: {default: DataSource, enum: [DataSource], type: string}
    v1alpha1.spec.dataDisks[].sourceRef.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].sourceRef.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.dataDisks[].storageClassName: {maxLength: 253, type: string}
    v1alpha1.spec.dataDisks[].volumeMode: {enum: [Block, Filesystem], type: string}
    v1alpha1.spec.dedicatedCPUs: {type: boolean}
    v1alpha1.spec.deletionPolicy: {default: Retain, enum: [Retain, Delete], type: string}
    v1alpha1.spec.deletionProtection: {type: boolean}
    v1alpha1.spec.firmware: {default: UEFI, enum: [UEFI, UEFISecureBoot, BIOS], type: string}
    v1alpha1.spec.health: {default: {}, type: object}
    v1alpha1.spec.health.installTimeout: {default: 3h, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.health.restartAfter: {maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.health.stabilization: {default: 1m, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.health.startTimeout: {default: 10m, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.health.target: {required: [secretName], type: object}
    v1alpha1.spec.health.target.interval: {default: 10s, maxLength: 24, pattern: '^([0-9]{1,5}(ms|s|m|h))+$', type: string}
    v1alpha1.spec.health.target.secretName: {maxLength: 253, minLength: 1, type: string}
    v1alpha1.spec.hugepages: {enum: [2Mi, 1Gi], type: string}
    v1alpha1.spec.members: {maxItems: 5, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.members[]: {required: [name], type: object}
    v1alpha1.spec.members[].name: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].template: {type: object, x-kubernetes-preserve-unknown-fields: true}
    v1alpha1.spec.members[].volumes: {maxItems: 16, type: array, x-kubernetes-list-map-keys: [claimName], x-kubernetes-list-type: map}
    v1alpha1.spec.members[].volumes[]: {required: [claimName], type: object}
    v1alpha1.spec.members[].volumes[].accessMode: {enum: [ReadWriteOnce, ReadWriteOncePod, ReadWriteMany], type: string}
    v1alpha1.spec.members[].volumes[].claimName: {maxLength: 253, minLength: 1, type: string}
    v1alpha1.spec.members[].volumes[].size: {default: 120Gi, maxLength: 12, pattern: '^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$', type: string}
    v1alpha1.spec.members[].volumes[].source: {maxProperties: 1, minProperties: 1, type: object}
    v1alpha1.spec.members[].volumes[].source.gcs: {required: [url], type: object}
    v1alpha1.spec.members[].volumes[].source.gcs.secretRef: {type: string}
    v1alpha1.spec.members[].volumes[].source.gcs.url: {type: string}
    v1alpha1.spec.members[].volumes[].source.http: {required: [url], type: object}
    v1alpha1.spec.members[].volumes[].source.http.certConfigMap: {type: string}
    v1alpha1.spec.members[].volumes[].source.http.checksum: {type: string}
    v1alpha1.spec.members[].volumes[].source.http.extraHeaders: {type: array}
    v1alpha1.spec.members[].volumes[].source.http.extraHeaders[]: {type: string}
    v1alpha1.spec.members[].volumes[].source.http.insecureSkipVerify: {type: boolean}
    v1alpha1.spec.members[].volumes[].source.http.secretExtraHeaders: {type: array}
    v1alpha1.spec.members[].volumes[].source.http.secretExtraHeaders[]: {type: string}
    v1alpha1.spec.members[].volumes[].source.http.secretRef: {type: string}
    v1alpha1.spec.members[].volumes[].source.http.url: {type: string}
    v1alpha1.spec.members[].volumes[].source.pvc: {required: [name], type: object}
    v1alpha1.spec.members[].volumes[].source.pvc.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].volumes[].source.pvc.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].volumes[].source.registry: {type: object}
    v1alpha1.spec.members[].volumes[].source.registry.certConfigMap: {type: string}
    v1alpha1.spec.members[].volumes[].source.registry.imageStream: {type: string}
    v1alpha1.spec.members[].volumes[].source.registry.platform: {type: object}
    v1alpha1.spec.members[].volumes[].source.registry.platform.architecture: {type: string}
    v1alpha1.spec.members[].volumes[].source.registry.pullMethod: {type: string}
    v1alpha1.spec.members[].volumes[].source.registry.secretRef: {type: string}
    v1alpha1.spec.members[].volumes[].source.registry.url: {type: string}
    v1alpha1.spec.members[].volumes[].source.s3: {required: [url], type: object}
    v1alpha1.spec.members[].volumes[].source.s3.certConfigMap: {type: string}
    v1alpha1.spec.members[].volumes[].source.s3.secretRef: {type: string}
    v1alpha1.spec.members[].volumes[].source.s3.url: {type: string}
    v1alpha1.spec.members[].volumes[].source.snapshot: {required: [name], type: object}
    v1alpha1.spec.members[].volumes[].source.snapshot.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].volumes[].source.snapshot.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].volumes[].sourceRef: {required: [name], type: object}
    v1alpha1.spec.members[].volumes[].sourceRef.kind: {default: DataSource, enum: [DataSource], type: string}
    v1alpha1.spec.members[].volumes[].sourceRef.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].volumes[].sourceRef.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.members[].volumes[].storageClassName: {maxLength: 253, type: string}
    v1alpha1.spec.members[].volumes[].volumeMode: {enum: [Block, Filesystem], type: string}
    v1alpha1.spec.memory: {default: 16Gi, maxLength: 12, pattern: '^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$', type: string}
    v1alpha1.spec.networks: {default: [{name: default}], maxItems: 8, minItems: 1, type: array, x-kubernetes-list-map-keys: [name], x-kubernetes-list-type: map}
    v1alpha1.spec.networks[]: {required: [name], type: object}
    v1alpha1.spec.networks[].binding: {maxLength: 63, type: string}
    v1alpha1.spec.networks[].macAddresses: {maxItems: 5, type: array, x-kubernetes-list-type: set}
    v1alpha1.spec.networks[].macAddresses[]: {pattern: '^[0-9a-fA-F][02468aceACE](:[0-9a-fA-F]{2}){5}$', type: string}
    v1alpha1.spec.networks[].name: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.networks[].networkAttachmentDefinition: {maxLength: 317, pattern: '^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$', type: string}
    v1alpha1.spec.paused: {type: boolean}
    v1alpha1.spec.placement: {default: {}, type: object}
    v1alpha1.spec.placement.antiAffinity: {default: Required, enum: [Required, Preferred], type: string}
    v1alpha1.spec.placement.nodeSelector: {additionalProperties: {type: string}, type: object}
    v1alpha1.spec.placement.tolerations: {maxItems: 64, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.placement.tolerations[]: {type: object}
    v1alpha1.spec.placement.tolerations[].effect: {type: string}
    v1alpha1.spec.placement.tolerations[].key: {type: string}
    v1alpha1.spec.placement.tolerations[].operator: {type: string}
    v1alpha1.spec.placement.tolerations[].tolerationSeconds: {format: int64, type: integer}
    v1alpha1.spec.placement.tolerations[].value: {type: string}
    v1alpha1.spec.placement.topologyKey: {default: kubernetes.io/hostname, minLength: 1, type: string}
    v1alpha1.spec.placement.topologySpreadConstraints: {maxItems: 16, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.placement.topologySpreadConstraints[]: {required: [maxSkew, topologyKey, whenUnsatisfiable], type: object}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector: {type: object, x-kubernetes-map-type: atomic}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchExpressions: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchExpressions[]: {required: [key, operator], type: object}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchExpressions[].key: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchExpressions[].operator: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchExpressions[].values: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchExpressions[].values[]: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].labelSelector.matchLabels: {additionalProperties: {type: string}, type: object}
    v1alpha1.spec.placement.topologySpreadConstraints[].matchLabelKeys: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.placement.topologySpreadConstraints[].matchLabelKeys[]: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].maxSkew: {format: int32, type: integer}
    v1alpha1.spec.placement.topologySpreadConstraints[].minDomains: {format: int32, type: integer}
    v1alpha1.spec.placement.topologySpreadConstraints[].nodeAffinityPolicy: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].nodeTaintsPolicy: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].topologyKey: {type: string}
    v1alpha1.spec.placement.topologySpreadConstraints[].whenUnsatisfiable: {type: string}
    v1alpha1.spec.priorityClassName: {type: string}
    v1alpha1.spec.readiness: {type: object}
    v1alpha1.spec.readiness.disabled: {type: boolean}
    v1alpha1.spec.readiness.exec: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.readiness.exec[]: {type: string}
    v1alpha1.spec.readiness.failureThreshold: {format: int32, minimum: 1, type: integer}
    v1alpha1.spec.readiness.initialDelaySeconds: {format: int32, minimum: 1, type: integer}
    v1alpha1.spec.readiness.periodSeconds: {format: int32, minimum: 1, type: integer}
    v1alpha1.spec.readiness.successThreshold: {format: int32, minimum: 1, type: integer}
    v1alpha1.spec.readiness.timeoutSeconds: {format: int32, minimum: 1, type: integer}
    v1alpha1.spec.replicas: {default: 3, enum: [1, 3, 5], format: int32, type: integer}
    v1alpha1.spec.rootDisk: {default: {}, type: object}
    v1alpha1.spec.rootDisk.accessMode: {enum: [ReadWriteOnce, ReadWriteOncePod, ReadWriteMany], type: string}
    v1alpha1.spec.rootDisk.size: {default: 120Gi, maxLength: 12, pattern: '^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$', type: string}
    v1alpha1.spec.rootDisk.source: {maxProperties: 1, minProperties: 1, type: object}
    v1alpha1.spec.rootDisk.source.gcs: {required: [url], type: object}
    v1alpha1.spec.rootDisk.source.gcs.secretRef: {type: string}
    v1alpha1.spec.rootDisk.source.gcs.url: {type: string}
    v1alpha1.spec.rootDisk.source.http: {required: [url], type: object}
    v1alpha1.spec.rootDisk.source.http.certConfigMap: {type: string}
    v1alpha1.spec.rootDisk.source.http.checksum: {type: string}
    v1alpha1.spec.rootDisk.source.http.extraHeaders: {type: array}
    v1alpha1.spec.rootDisk.source.http.extraHeaders[]: {type: string}
    v1alpha1.spec.rootDisk.source.http.insecureSkipVerify: {type: boolean}
    v1alpha1.spec.rootDisk.source.http.secretExtraHeaders: {type: array}
    v1alpha1.spec.rootDisk.source.http.secretExtraHeaders[]: {type: string}
    v1alpha1.spec.rootDisk.source.http.secretRef: {type: string}
    v1alpha1.spec.rootDisk.source.http.url: {type: string}
    v1alpha1.spec.rootDisk.source.pvc: {required: [name], type: object}
    v1alpha1.spec.rootDisk.source.pvc.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.rootDisk.source.pvc.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.rootDisk.source.registry: {type: object}
    v1alpha1.spec.rootDisk.source.registry.certConfigMap: {type: string}
    v1alpha1.spec.rootDisk.source.registry.imageStream: {type: string}
    v1alpha1.spec.rootDisk.source.registry.platform: {type: object}
    v1alpha1.spec.rootDisk.source.registry.platform.architecture: {type: string}
    v1alpha1.spec.rootDisk.source.registry.pullMethod: {type: string}
    v1alpha1.spec.rootDisk.source.registry.secretRef: {type: string}
    v1alpha1.spec.rootDisk.source.registry.url: {type: string}
    v1alpha1.spec.rootDisk.source.s3: {required: [url], type: object}
    v1alpha1.spec.rootDisk.source.s3.certConfigMap: {type: string}
    v1alpha1.spec.rootDisk.source.s3.secretRef: {type: string}
    v1alpha1.spec.rootDisk.source.s3.url: {type: string}
    v1alpha1.spec.rootDisk.source.snapshot: {required: [name], type: object}
    v1alpha1.spec.rootDisk.source.snapshot.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.rootDisk.source.snapshot.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.rootDisk.sourceRef: {required: [name], type: object}
    v1alpha1.spec.rootDisk.sourceRef.kind: {default: DataSource, enum: [DataSource], type: string}
    v1alpha1.spec.rootDisk.sourceRef.name: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.spec.rootDisk.sourceRef.namespace: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    v1alpha1.spec.rootDisk.storageClassName: {maxLength: 253, type: string}
    v1alpha1.spec.rootDisk.volumeMode: {enum: [Block, Filesystem], type: string}
    v1alpha1.spec.start: {type: boolean}
    v1alpha1.spec.template: {type: object, x-kubernetes-preserve-unknown-fields: true}
    v1alpha1.spec.terminationGracePeriodSeconds: {default: 300, format: int64, minimum: 1, type: integer}
    v1alpha1.spec.userData: {required: [secretNames], type: object}
    v1alpha1.spec.userData.dataSource: {default: NoCloud, enum: [NoCloud, ConfigDrive], type: string}
    v1alpha1.spec.userData.secretNames: {maxItems: 5, minItems: 1, type: array, x-kubernetes-list-type: atomic}
    v1alpha1.spec.userData.secretNames[]: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', type: string}
    v1alpha1.status: {default: {}, type: object}
    v1alpha1.status.blockedSince: {format: date-time, type: string}
    v1alpha1.status.bmcCertificate: {type: string}
    v1alpha1.status.conditions: {type: array, x-kubernetes-list-map-keys: [type], x-kubernetes-list-type: map}
    v1alpha1.status.conditions[]: {required: [lastTransitionTime, message, reason, status, type], type: object}
    v1alpha1.status.conditions[].lastTransitionTime: {format: date-time, type: string}
    v1alpha1.status.conditions[].message: {maxLength: 32768, type: string}
    v1alpha1.status.conditions[].observedGeneration: {format: int64, minimum: 0, type: integer}
    v1alpha1.status.conditions[].reason: {maxLength: 1024, minLength: 1, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', type: string}
    v1alpha1.status.conditions[].status: {enum: ['True', 'False', Unknown], type: string}
    v1alpha1.status.conditions[].type: {maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', type: string}
    v1alpha1.status.disruptionsAllowed: {format: int32, type: integer}
    v1alpha1.status.healthyMembers: {format: int32, type: integer}
    v1alpha1.status.members: {type: array, x-kubernetes-list-map-keys: [name], x-kubernetes-list-type: map}
    v1alpha1.status.members[]: {required: [name, phase], type: object}
    v1alpha1.status.members[].addresses: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.members[].addresses[]: {type: string}
    v1alpha1.status.members[].agentless: {type: boolean}
    v1alpha1.status.members[].bmcAddress: {type: string}
    v1alpha1.status.members[].bmcSecretName: {type: string}
    v1alpha1.status.members[].cause: {type: string}
    v1alpha1.status.members[].data: {type: string}
    v1alpha1.status.members[].disks: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.members[].disks[]: {required: [claimName, name], type: object}
    v1alpha1.status.members[].disks[].claimName: {type: string}
    v1alpha1.status.members[].disks[].instance: {type: string}
    v1alpha1.status.members[].disks[].name: {type: string}
    v1alpha1.status.members[].disks[].uid: {type: string}
    v1alpha1.status.members[].guestAgent: {type: boolean}
    v1alpha1.status.members[].host: {type: string}
    v1alpha1.status.members[].hungSince: {format: date-time, type: string}
    v1alpha1.status.members[].installed: {type: boolean}
    v1alpha1.status.members[].installingSince: {format: date-time, type: string}
    v1alpha1.status.members[].instance: {type: string}
    v1alpha1.status.members[].knownAddresses: {type: array, x-kubernetes-list-type: atomic}
    v1alpha1.status.members[].knownAddresses[]: {type: string}
    v1alpha1.status.members[].lastDisruption: {format: date-time, type: string}
    v1alpha1.status.members[].macAddress: {type: string}
    v1alpha1.status.members[].message: {type: string}
    v1alpha1.status.members[].name: {type: string}
    v1alpha1.status.members[].phase: {type: string}
    v1alpha1.status.members[].readySince: {format: date-time, type: string}
    v1alpha1.status.members[].restartedInstance: {type: string}
    v1alpha1.status.members[].revision: {type: string}
    v1alpha1.status.members[].rootVolume: {type: string}
    v1alpha1.status.members[].transitSince: {format: date-time, type: string}
    v1alpha1.status.members[].userDataProblem: {type: string}
    v1alpha1.status.members[].vm: {type: string}
    v1alpha1.status.message: {type: string}
    v1alpha1.status.observedGeneration: {default: -1, format: int64, type: integer}
    v1alpha1.status.startingSince: {format: date-time, type: string}
