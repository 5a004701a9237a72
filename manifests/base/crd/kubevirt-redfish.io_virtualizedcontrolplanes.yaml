---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: virtualizedcontrolplanes.kubevirt-redfish.io
spec:
  group: kubevirt-redfish.io
  names:
    kind: VirtualizedControlPlane
    listKind: VirtualizedControlPlaneList
    plural: virtualizedcontrolplanes
    shortNames:
    - vcp
    singular: virtualizedcontrolplane
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.replicas
      name: Replicas
      type: integer
    - jsonPath: .status.healthyMembers
      name: Healthy
      type: integer
    - jsonPath: .status.disruptionsAllowed
      name: Disruptions
      type: integer
    - jsonPath: .status.conditions[?(@.type=="Provisioned")].status
      name: Provisioned
      type: string
    - jsonPath: .status.conditions[?(@.type=="Available")].reason
      name: State
      type: string
    - jsonPath: .status.conditions[?(@.type=="PreflightPassed")].reason
      name: Preflight
      type: string
    - jsonPath: .status.conditions[?(@.type=="Placed")].message
      name: Hosts
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          VirtualizedControlPlane is the control-plane VMs of one target cluster, NAME-0, NAME-1 and so on, with their disks,
          their disruption budget and the credentials of their BMCs.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: |-
              VirtualizedControlPlaneSpec says what the members are. A change that needs their restart is rolled out one member at a
              time, while all others are healthy.
            properties:
              acceptedRules:
                description: AcceptedRules are rules of `kubevirt-redfish lint`, as
                  pinned-disk, that the condition Compliant leaves out.
                items:
                  enum:
                  - members
                  - disruption-budget
                  - shared-host
                  - shared-disk-host
                  - live-migration
                  - eviction-strategy
                  - run-strategy
                  - template-labels
                  - readiness-probe
                  - anti-affinity
                  - firmware
                  - mac-address
                  - pinned-disk
                  - termination-grace-period
                  type: string
                type: array
                x-kubernetes-list-type: set
              architecture:
                default: amd64
                description: Architecture of members and their hosts.
                enum:
                - amd64
                - arm64
                - s390x
                type: string
                x-kubernetes-validations:
                - message: cannot be changed
                  rule: self == oldSelf
              bmc:
                default: {}
                description: BMC says how Redfish clients reach the members.
                properties:
                  labels:
                    additionalProperties:
                      type: string
                    default:
                      redfish-enabled: "true"
                    description: Labels are put on the VMs, for the vm_selector of
                      a chassis.
                    type: object
                  resetProtection:
                    default: Warn
                    description: |-
                      ResetProtection says what the BMC does when a client powers a ready member off, restarts or pauses it while another
                      one is down: nothing, log a warning, or refuse with 409.
                    enum:
                    - "Off"
                    - Warn
                    - Refuse
                    type: string
                  secretNames:
                    description: |-
                      SecretNames name Secrets of this namespace with username and password, labelled kubevirt-redfish.io/bmc-credentials=true:
                      one for all members, or one for each. Without them each member gets a Secret MEMBER-bmc with a random password.
                    items:
                      maxLength: 253
                      minLength: 1
                      type: string
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  url:
                    description: URL is where installers reach the Redfish service,
                      as https://bmc.apps.example.com; the controller's --bmc-url
                      without.
                    maxLength: 300
                    pattern: ^https?://[-a-zA-Z0-9.:\[\]]+/?$
                    type: string
                type: object
              cluster:
                description: Cluster is what preflight checks, and snippets say, of
                  the target cluster. It changes no VM.
                properties:
                  apiVIPs:
                    description: APIVIPs are the addresses of api and api-int.
                    items:
                      description: IP is an address of IPv4 or IPv6.
                      maxLength: 45
                      type: string
                      x-kubernetes-validations:
                      - message: is no IP address
                        rule: isIP(self)
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                  domain:
                    description: 'Domain is the target''s name with its base domain:
                      api, api-int and *.apps are looked up below it.'
                    maxLength: 230
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  ingressVIPs:
                    description: IngressVIPs are the addresses of *.apps.
                    items:
                      description: IP is an address of IPv4 or IPv6.
                      maxLength: 45
                      type: string
                      x-kubernetes-validations:
                      - message: is no IP address
                        rule: isIP(self)
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              cpu:
                default: 8
                description: CPU is the number of cores of each member.
                format: int32
                maximum: 512
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: is too large
                  rule: self <= 1000000
              dataDisks:
                description: DataDisks are more blank disks, as one for etcd. The
                  guest finds each as /dev/disk/by-id/virtio-NAME.
                items:
                  description: DataDisk is a disk beside the root disk.
                  properties:
                    accessMode:
                      description: AccessMode is that of the class's StorageProfile
                        unless it is set.
                      enum:
                      - ReadWriteOnce
                      - ReadWriteOncePod
                      - ReadWriteMany
                      type: string
                    name:
                      description: Name is the disk's serial number too.
                      maxLength: 20
                      pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: is the name of another disk
                        rule: self != 'root' && !self.startsWith('kubevirt-redfish')
                    size:
                      default: 120Gi
                      description: Size is an amount of bytes with its unit, as 16Gi.
                      maxLength: 12
                      pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                      type: string
                    storageClassName:
                      description: StorageClassName is the cluster's default unless
                        it is set.
                      maxLength: 253
                      type: string
                    volumeMode:
                      description: VolumeMode is that of the class's StorageProfile
                        unless it is set.
                      enum:
                      - Block
                      - Filesystem
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: cannot be changed; to have more room, expand the members'
                      claims
                    rule: self == oldSelf
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              dedicatedCPUs:
                description: DedicatedCPUs pins each core to one of the host, which
                  needs its CPU manager.
                type: boolean
              deletionPolicy:
                default: Retain
                description: |-
                  DeletionPolicy says what becomes of the disks of members that are deleted, with this object or by scaling down. A later
                  member of the same name uses retained disks again.
                enum:
                - Retain
                - Delete
                type: string
              firmware:
                default: UEFI
                description: Firmware is written when a member is made and when this
                  field changes; in between Redfish clients may choose another.
                enum:
                - UEFI
                - UEFISecureBoot
                - BIOS
                type: string
              health:
                default: {}
                description: Health says when a member counts, so that another one
                  may be disturbed.
                properties:
                  installTimeout:
                    default: 1h
                    description: InstallTimeout is how long a member that is being
                      installed keeps its host from being drained.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  stabilization:
                    default: 1m
                    description: Stabilization is how long a member has to be ready,
                      with its guest agent connected.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  startTimeout:
                    default: 10m
                    description: StartTimeout is how long a guest may run without
                      being ready before that is reported.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  target:
                    description: Target has the target cluster asked as well, about
                      its API server and each member's etcd.
                    properties:
                      interval:
                        default: 10s
                        description: Interval is the time between two looks, a second
                          at least.
                        maxLength: 24
                        pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                        type: string
                      secretName:
                        description: SecretName names a Secret of this namespace whose
                          key kubeconfig is that of a user who may only read.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - secretName
                    type: object
                type: object
              hugepages:
                description: Hugepages is the size of the host's huge pages that back
                  the memory; ordinary pages without.
                enum:
                - 2Mi
                - 1Gi
                type: string
              memory:
                default: 16Gi
                description: Memory is what each guest sees.
                maxLength: 12
                pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                type: string
              networks:
                default:
                - name: default
                description: Networks give each member an interface. Installers know
                  a member by the first one.
                items:
                  description: Network is an interface of each member.
                  properties:
                    binding:
                      description: |-
                        Binding is bridge, masquerade, sriov or the name of a binding plugin, as l2bridge. The default is bridge, on the pod
                        network masquerade.
                      maxLength: 63
                      type: string
                    macAddresses:
                      description: |-
                        MACAddresses are those of the members, in their order. Without them each follows from the namespace and the names of
                        member and network.
                      items:
                        pattern: ^[0-9a-fA-F][02468aceACE](:[0-9a-fA-F]{2}){5}$
                        type: string
                      maxItems: 5
                      type: array
                      x-kubernetes-list-type: set
                    name:
                      description: Name of the interface in the VM.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    networkAttachmentDefinition:
                      description: NetworkAttachmentDefinition is NAME or NAMESPACE/NAME;
                        the pod network without.
                      maxLength: 317
                      pattern: ^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: masquerade is for the pod network
                    rule: '!has(self.binding) || self.binding != ''masquerade'' ||
                      !has(self.networkAttachmentDefinition)'
                  - message: sriov needs a networkAttachmentDefinition
                    rule: '!has(self.binding) || self.binding != ''sriov'' || has(self.networkAttachmentDefinition)'
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: 'there is one pod network: the others need a networkAttachmentDefinition'
                  rule: size(self.filter(n, !has(n.networkAttachmentDefinition)))
                    <= 1
              placement:
                default: {}
                description: Placement says on which hosts members run.
                properties:
                  antiAffinity:
                    default: Required
                    description: |-
                      AntiAffinity Required never puts two members into one domain: without a spare one a drained member waits for its host.
                      Preferred starts it beside another member then, and the loss of that host takes both.
                    enum:
                    - Required
                    - Preferred
                    type: string
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: NodeSelector is labels that their hosts have.
                    type: object
                  tolerations:
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: tolerationSeconds is out of range
                      rule: self.all(t, !has(t.tolerationSeconds) || t.tolerationSeconds
                        >= 0 && t.tolerationSeconds <= 1000000000)
                  topologyKey:
                    default: kubernetes.io/hostname
                    description: TopologyKey is the label of nodes whose values are
                      the domains.
                    minLength: 1
                    type: string
                  topologySpreadConstraints:
                    description: TopologySpreadConstraints without a labelSelector
                      select the members.
                    items:
                      description: TopologySpreadConstraint specifies how to spread
                        matching pods among the given topology.
                      properties:
                        labelSelector:
                          description: |-
                            LabelSelector is used to find matching pods.
                            Pods that match this label selector are counted to determine the number of pods
                            in their corresponding topology domain.
                          properties:
                            matchExpressions:
                              description: matchExpressions is a list of label selector
                                requirements. The requirements are ANDed.
                              items:
                                description: |-
                                  A label selector requirement is a selector that contains values, a key, and an operator that
                                  relates the key and values.
                                properties:
                                  key:
                                    description: key is the label key that the selector
                                      applies to.
                                    type: string
                                  operator:
                                    description: |-
                                      operator represents a key's relationship to a set of values.
                                      Valid operators are In, NotIn, Exists and DoesNotExist.
                                    type: string
                                  values:
                                    description: |-
                                      values is an array of string values. If the operator is In or NotIn,
                                      the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                      the values array must be empty. This array is replaced during a strategic
                                      merge patch.
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - key
                                - operator
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            matchLabels:
                              additionalProperties:
                                type: string
                              description: |-
                                matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                map is equivalent to an element of matchExpressions, whose key field is "key", the
                                operator is "In", and the values array contains only "value". The requirements are ANDed.
                              type: object
                          type: object
                          x-kubernetes-map-type: atomic
                        matchLabelKeys:
                          description: |-
                            MatchLabelKeys is a set of pod label keys to select the pods over which
                            spreading will be calculated. The keys are used to lookup values from the
                            incoming pod labels, those key-value labels are ANDed with labelSelector
                            to select the group of existing pods over which spreading will be calculated
                            for the incoming pod. The same key is forbidden to exist in both MatchLabelKeys and LabelSelector.
                            MatchLabelKeys cannot be set when LabelSelector isn't set.
                            Keys that don't exist in the incoming pod labels will
                            be ignored. A null or empty list means only match against labelSelector.

                            This is a beta field and requires the MatchLabelKeysInPodTopologySpread feature gate to be enabled (enabled by default).
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        maxSkew:
                          description: |-
                            MaxSkew describes the degree to which pods may be unevenly distributed.
                            When `whenUnsatisfiable=DoNotSchedule`, it is the maximum permitted difference
                            between the number of matching pods in the target topology and the global minimum.
                            The global minimum is the minimum number of matching pods in an eligible domain
                            or zero if the number of eligible domains is less than MinDomains.
                            For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the same
                            labelSelector spread as 2/2/1:
                            In this case, the global minimum is 1.
                            | zone1 | zone2 | zone3 |
                            |  P P  |  P P  |   P   |
                            - if MaxSkew is 1, incoming pod can only be scheduled to zone3 to become 2/2/2;
                            scheduling it onto zone1(zone2) would make the ActualSkew(3-1) on zone1(zone2)
                            violate MaxSkew(1).
                            - if MaxSkew is 2, incoming pod can be scheduled onto any zone.
                            When `whenUnsatisfiable=ScheduleAnyway`, it is used to give higher precedence
                            to topologies that satisfy it.
                            It's a required field. Default value is 1 and 0 is not allowed.
                          format: int32
                          type: integer
                        minDomains:
                          description: |-
                            MinDomains indicates a minimum number of eligible domains.
                            When the number of eligible domains with matching topology keys is less than minDomains,
                            Pod Topology Spread treats "global minimum" as 0, and then the calculation of Skew is performed.
                            And when the number of eligible domains with matching topology keys equals or greater than minDomains,
                            this value has no effect on scheduling.
                            As a result, when the number of eligible domains is less than minDomains,
                            scheduler won't schedule more than maxSkew Pods to those domains.
                            If value is nil, the constraint behaves as if MinDomains is equal to 1.
                            Valid values are integers greater than 0.
                            When value is not nil, WhenUnsatisfiable must be DoNotSchedule.

                            For example, in a 3-zone cluster, MaxSkew is set to 2, MinDomains is set to 5 and pods with the same
                            labelSelector spread as 2/2/2:
                            | zone1 | zone2 | zone3 |
                            |  P P  |  P P  |  P P  |
                            The number of domains is less than 5(MinDomains), so "global minimum" is treated as 0.
                            In this situation, new pod with the same labelSelector cannot be scheduled,
                            because computed skew will be 3(3 - 0) if new Pod is scheduled to any of the three zones,
                            it will violate MaxSkew.
                          format: int32
                          type: integer
                        nodeAffinityPolicy:
                          description: |-
                            NodeAffinityPolicy indicates how we will treat Pod's nodeAffinity/nodeSelector
                            when calculating pod topology spread skew. Options are:
                            - Honor: only nodes matching nodeAffinity/nodeSelector are included in the calculations.
                            - Ignore: nodeAffinity/nodeSelector are ignored. All nodes are included in the calculations.

                            If this value is nil, the behavior is equivalent to the Honor policy.
                          type: string
                        nodeTaintsPolicy:
                          description: |-
                            NodeTaintsPolicy indicates how we will treat node taints when calculating
                            pod topology spread skew. Options are:
                            - Honor: nodes without taints, along with tainted nodes for which the incoming pod
                            has a toleration, are included.
                            - Ignore: node taints are ignored. All nodes are included.

                            If this value is nil, the behavior is equivalent to the Ignore policy.
                          type: string
                        topologyKey:
                          description: |-
                            TopologyKey is the key of node labels. Nodes that have a label with this key
                            and identical values are considered to be in the same topology.
                            We consider each <key, value> as a "bucket", and try to put balanced number
                            of pods into each bucket.
                            We define a domain as a particular instance of a topology.
                            Also, we define an eligible domain as a domain whose nodes meet the requirements of
                            nodeAffinityPolicy and nodeTaintsPolicy.
                            e.g. If TopologyKey is "kubernetes.io/hostname", each Node is a domain of that topology.
                            And, if TopologyKey is "topology.kubernetes.io/zone", each zone is a domain of that topology.
                            It's a required field.
                          type: string
                        whenUnsatisfiable:
                          description: |-
                            WhenUnsatisfiable indicates how to deal with a pod if it doesn't satisfy
                            the spread constraint.
                            - DoNotSchedule (default) tells the scheduler not to schedule it.
                            - ScheduleAnyway tells the scheduler to schedule the pod in any location,
                              but giving higher precedence to topologies that would help reduce the
                              skew.
                            A constraint is considered "Unsatisfiable" for an incoming pod
                            if and only if every possible node assignment for that pod would violate
                            "MaxSkew" on some topology.
                            For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the same
                            labelSelector spread as 3/1/1:
                            | zone1 | zone2 | zone3 |
                            | P P P |   P   |   P   |
                            If WhenUnsatisfiable is set to DoNotSchedule, incoming pod can only be scheduled
                            to zone2(zone3) to become 3/2/1(3/1/2) as ActualSkew(2-1) on zone2(zone3) satisfies
                            MaxSkew(1). In other words, the cluster can still be imbalanced, but scheduler
                            won't make it *more* imbalanced.
                            It's a required field.
                          type: string
                      required:
                      - maxSkew
                      - topologyKey
                      - whenUnsatisfiable
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - message: maxSkew and minDomains are between 1 and 1000
                      rule: self.all(c, c.maxSkew > 0 && c.maxSkew <= 1000 && (!has(c.minDomains)
                        || c.minDomains > 0 && c.minDomains <= 1000))
                type: object
              priorityClassName:
                description: PriorityClassName is that of the members' pods.
                type: string
              readiness:
                description: Readiness is the probe of each guest, through its agent.
                  The disruption budget counts the members that pass it.
                properties:
                  exec:
                    description: Exec is a command that the agent runs in the guest,
                      as a check of etcd. Without it the agent is pinged.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  failureThreshold:
                    description: FailureThreshold is 3 unless it is set.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  initialDelaySeconds:
                    description: InitialDelaySeconds is 120 unless it is set.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  periodSeconds:
                    description: PeriodSeconds is 20 unless it is set.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  successThreshold:
                    description: SuccessThreshold is 3 unless it is set.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  timeoutSeconds:
                    description: TimeoutSeconds is 10 unless it is set.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                type: object
              replicas:
                default: 3
                description: |-
                  Replicas is the number of members. When it is lowered, a VM is deleted only once it has left etcd: the target says so
                  (health.target), or the VM's annotation kubevirt-redfish.io/left-etcd is "true".
                enum:
                - 1
                - 3
                - 5
                format: int32
                type: integer
                x-kubernetes-validations:
                - message: is too large
                  rule: self <= 1000000
              rootDisk:
                default: {}
                description: RootDisk is the blank disk that the installer writes,
                  /dev/vda.
                properties:
                  accessMode:
                    description: AccessMode is that of the class's StorageProfile
                      unless it is set.
                    enum:
                    - ReadWriteOnce
                    - ReadWriteOncePod
                    - ReadWriteMany
                    type: string
                  size:
                    default: 120Gi
                    description: Size is an amount of bytes with its unit, as 16Gi.
                    maxLength: 12
                    pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                    type: string
                  storageClassName:
                    description: StorageClassName is the cluster's default unless
                      it is set.
                    maxLength: 253
                    type: string
                  volumeMode:
                    description: VolumeMode is that of the class's StorageProfile
                      unless it is set.
                    enum:
                    - Block
                    - Filesystem
                    type: string
                type: object
                x-kubernetes-validations:
                - message: cannot be changed; to have more room, expand the members'
                    claims
                  rule: self == oldSelf
              start:
                description: Start powers members on when they are made. Without it
                  they wait for a Redfish client, as installers expect.
                type: boolean
              template:
                description: |-
                  Template is a strategic merge patch over spec.template of each VM, for all that has no field here. Disks, interfaces,
                  volumes and networks are merged by their names.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              terminationGracePeriodSeconds:
                default: 300
                description: TerminationGracePeriodSeconds is how long a guest may
                  take to shut down.
                format: int64
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: is too large
                  rule: self <= 1000000
            type: object
            x-kubernetes-validations:
            - message: macAddresses needs an address for each member
              rule: self.networks.all(n, !has(n.macAddresses) || size(n.macAddresses)
                >= self.replicas)
            - message: bmc.secretNames needs one Secret for all members, or one for
                each
              rule: '!has(self.bmc.secretNames) || size(self.bmc.secretNames) == 1
                || size(self.bmc.secretNames) >= self.replicas'
            - message: arm64 has the firmware UEFI alone
              rule: self.architecture != 'arm64' || self.firmware == 'UEFI'
            - message: 's390x has no UEFI: set firmware to BIOS'
              rule: self.architecture != 's390x' || self.firmware == 'BIOS'
          status:
            description: VirtualizedControlPlaneStatus is what the controller has
              seen last.
            properties:
              conditions:
                description: Conditions are PreflightPassed, Provisioned, Placed,
                  Installing, Available, Degraded, Progressing and Compliant.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              disruptionsAllowed:
                description: DisruptionsAllowed is 1 while a healthy member may be
                  evicted, else 0.
                format: int32
                type: integer
              healthyMembers:
                description: HealthyMembers is how many members have the phase Healthy.
                format: int32
                type: integer
              members:
                items:
                  description: MemberStatus is one VM.
                  properties:
                    addresses:
                      description: Addresses are the IP addresses of its interfaces.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    bmcAddress:
                      description: 'BMCAddress is as Metal3 takes it: redfish-virtualmedia+https://HOST/redfish/v1/Systems/NAMESPACE.NAME.'
                      type: string
                    bmcSecretName:
                      description: BMCSecretName names the Secret of this namespace
                        with its username and password.
                      type: string
                    guestAgent:
                      description: GuestAgent is true while that is connected.
                      type: boolean
                    host:
                      description: Host is the node that it runs on.
                      type: string
                    installed:
                      description: Installed is true once it has been healthy from
                        its disk, until it boots an installer again.
                      type: boolean
                    installingSince:
                      description: InstallingSince is when installTimeout began to
                        run.
                      format: date-time
                      type: string
                    instance:
                      description: Instance is the UID of its VirtualMachineInstance.
                      type: string
                    lastDisruption:
                      description: LastDisruption is when it last stopped being healthy.
                      format: date-time
                      type: string
                    macAddress:
                      description: 'MACAddress is that of its first interface: the
                        installers'' bootMACAddress.'
                      type: string
                    message:
                      description: Message says what keeps it from being healthy.
                      type: string
                    name:
                      description: Name of the VM.
                      type: string
                    phase:
                      description: |-
                        MemberPhase is what a member does: Missing, Off, Pending, Installing, Stalled, Starting, Healthy, Unhealthy, Migrating,
                        Stopping, Lost or Leaving.
                      type: string
                    readySince:
                      description: ReadySince is since when it passes all checks.
                      format: date-time
                      type: string
                  required:
                  - name
                  - phase
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              observedGeneration:
                description: ObservedGeneration is that of the spec which this is
                  about.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'the name becomes part of host names: at most 40 letters, digits
            and dashes'
          rule: self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
