---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  name: hostmaintenances.kubevirt-redfish.io
spec:
  group: kubevirt-redfish.io
  names:
    kind: HostMaintenance
    listKind: HostMaintenanceList
    plural: hostmaintenances
    shortNames:
    - hm
    singular: hostmaintenance
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.progress
      name: Done
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          HostMaintenance drains hosts one after another, holds each for the work on it and gives it back, so that no control plane
          has more than one member down. Of all these objects one has a host at a time. Deleting one aborts it.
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
            description: HostMaintenanceSpec says which hosts, and how. All but the
              hosts and their order may be changed while it runs.
            properties:
              abort:
                description: Abort ends it and takes its cordon away.
                type: boolean
              allowDowntime:
                description: AllowDowntime lets control planes of one member go down
                  with their host.
                type: boolean
              hold:
                default:
                  until: Released
                description: |-
                  Hold says how long a drained host stays cordoned. The annotation kubevirt-redfish.io/release of this object, with the
                  host's name, ends each kind of hold.
                properties:
                  duration:
                    description: Duration is a span of time, as 90s or 1h30m.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  until:
                    default: Released
                    description: Until is Released (by the annotation alone), Elapsed
                      (duration) or Rebooted (the node has another boot ID).
                    enum:
                    - Released
                    - Elapsed
                    - Rebooted
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'until: Elapsed and duration go together'
                  rule: (self.until == 'Elapsed') == has(self.duration)
              hostSelector:
                description: HostSelector selects nodes, once, at the beginning.
                properties:
                  matchExpressions:
                    description: matchExpressions is a list of label selector requirements.
                      The requirements are ANDed.
                    items:
                      description: |-
                        A label selector requirement is a selector that contains values, a key, and an operator that
                        relates the key and values.
                      properties:
                        key:
                          description: key is the label key that the selector applies
                            to.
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
                x-kubernetes-validations:
                - message: cannot be changed
                  rule: self == oldSelf
              hosts:
                description: Hosts are names of nodes.
                items:
                  maxLength: 253
                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                  type: string
                maxItems: 1000
                minItems: 1
                type: array
                x-kubernetes-list-type: set
                x-kubernetes-validations:
                - message: cannot be changed
                  rule: self == oldSelf
              onFailure:
                default: Stop
                description: OnFailure says whether the hosts after a failed one are
                  done. One that stays cordoned stops it in any case.
                enum:
                - Stop
                - Skip
                type: string
              order:
                default: Listed
                description: |-
                  Order is Listed (selected hosts: by name) or FewestMembers, which does spare hosts first, so that members move to hosts
                  that are done.
                enum:
                - Listed
                - FewestMembers
                type: string
                x-kubernetes-validations:
                - message: cannot be changed
                  rule: self == oldSelf
              paused:
                description: Paused begins no other host; the one that is begun is
                  finished.
                type: boolean
              rebalance:
                description: Rebalance restarts, at the end and one at a time, members
                  that share a host while another host is free.
                type: boolean
              timeouts:
                default: {}
                description: Timeouts are how long each step of a host may take before
                  the host has failed; 0s is for ever.
                properties:
                  check:
                    default: 2h
                    description: Check is for control planes to be able to spare the
                      host.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  drain:
                    default: 30m
                    description: Drain is for its pods to go. After it the host is
                      uncordoned.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  hold:
                    default: 0s
                    description: Hold is for the hold to end. After it the host stays
                      cordoned.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  return:
                    default: 1h
                    description: Return is for the host to be ready and its members
                      to be healthy.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                type: object
            type: object
            x-kubernetes-validations:
            - message: needs either hosts or hostSelector
              rule: has(self.hosts) != has(self.hostSelector)
            - message: the hosts cannot be changed
              rule: has(self.hosts) == has(oldSelf.hosts)
            - message: abort cannot be taken back
              rule: '!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort'
          status:
            description: HostMaintenanceStatus is all that a controller needs to go
              on.
            properties:
              hosts:
                description: Hosts are in the order in which they are done.
                items:
                  description: HostStatus is how far one host is.
                  properties:
                    bootID:
                      description: BootID is the node's at the beginning of the hold.
                      type: string
                    members:
                      description: Members are those that ran on it.
                      items:
                        description: DisplacedMember is a member of a control plane
                          that a maintenance restarts.
                        properties:
                          controlPlane:
                            type: string
                          instance:
                            description: Instance is the UID of the VirtualMachineInstance
                              that has to go.
                            type: string
                          name:
                            type: string
                          namespace:
                            type: string
                          sick:
                            description: 'Sick is true of one that was so before:
                              it is not waited for.'
                            type: boolean
                        required:
                        - controlPlane
                        - name
                        - namespace
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    message:
                      description: Message says why it has failed.
                      type: string
                    name:
                      type: string
                    since:
                      description: Since is when the step began.
                      format: date-time
                      type: string
                    step:
                      description: HostStep is Queued, Checking, Draining, Holding,
                        Returning, or one of the ends Done and Failed.
                      type: string
                    wasCordoned:
                      description: WasCordoned is true when somebody else had cordoned
                        it. That cordon stays.
                      type: boolean
                  required:
                  - name
                  - step
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: Message says what it does or waits for.
                type: string
              observedGeneration:
                description: ObservedGeneration is that of the spec which this is
                  about.
                format: int64
                type: integer
              phase:
                description: MaintenancePhase is Running, Paused, or one of the ends
                  Succeeded, Failed and Aborted.
                type: string
              progress:
                description: Progress is the hosts that are done, of all, as 1/3.
                type: string
              rebalanced:
                description: Rebalanced are the members that were chosen for a restart
                  at the end.
                items:
                  description: DisplacedMember is a member of a control plane that
                    a maintenance restarts.
                  properties:
                    controlPlane:
                      type: string
                    instance:
                      description: Instance is the UID of the VirtualMachineInstance
                        that has to go.
                      type: string
                    name:
                      type: string
                    namespace:
                      type: string
                    sick:
                      description: 'Sick is true of one that was so before: it is
                        not waited for.'
                      type: boolean
                  required:
                  - controlPlane
                  - name
                  - namespace
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              warnings:
                description: Warnings are about what may get in its way.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
