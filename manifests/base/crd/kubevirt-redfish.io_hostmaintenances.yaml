---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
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
          HostMaintenance drains nodes one at a time, holds each for maintenance and returns it to service, so that no control
          plane has more than one member down. Only one HostMaintenance works on a node at any time. Deleting it aborts it.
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
            description: HostMaintenanceSpec selects nodes and how to maintain them.
              Only hosts, hostSelector and order are immutable.
            properties:
              abort:
                description: Abort ends the maintenance and removes its cordon.
                type: boolean
              allowDowntime:
                description: AllowDowntime permits shutting down members of control
                  planes that have a single member, or no quorum.
                type: boolean
              deleteBarePods:
                description: |-
                  DeleteBarePods permits evicting pods that nothing would create again: those without a controller, and those of
                  VMIs that have no VM and would not migrate. Otherwise a node waits until such pods are gone.
                type: boolean
              hold:
                default:
                  until: Released
                description: |-
                  Hold sets how long a drained node stays cordoned. Annotating the HostMaintenance with
                  kubevirt-redfish.io/release=NODE ends any hold.
                properties:
                  duration:
                    description: Duration is a length of time, such as 90s or 1h30m.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  until:
                    default: Released
                    description: Until is Released (by annotation only), Elapsed (after
                      duration) or Rebooted (the node's boot ID changes).
                    enum:
                    - Released
                    - Elapsed
                    - Rebooted
                    type: string
                type: object
                x-kubernetes-validations:
                - message: duration must be set if and only if until is Elapsed
                  rule: (self.until == 'Elapsed') == has(self.duration)
              hostSelector:
                description: HostSelector selects nodes by label. It is evaluated
                  once, at the start.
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
                description: Hosts lists node names.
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
                description: |-
                  OnFailure is Stop or Skip. Skip goes on after a failed node, and moves blocked nodes behind those that can be
                  drained. A node left cordoned always stops the maintenance.
                enum:
                - Stop
                - Skip
                type: string
              order:
                default: Listed
                description: |-
                  Order is Listed (by name with hostSelector) or FewestMembers, which starts with spare nodes so that members move
                  to finished ones.
                enum:
                - Listed
                - FewestMembers
                type: string
                x-kubernetes-validations:
                - message: cannot be changed
                  rule: self == oldSelf
              paused:
                description: Paused finishes the current node and does not start the
                  next.
                type: boolean
              rebalance:
                description: Rebalance finishes by restarting, one at a time, members
                  that share a node while another node is free.
                type: boolean
              timeouts:
                default: {}
                description: Timeouts limits each step. A node that exceeds one fails.
                  0s means no limit.
                properties:
                  check:
                    default: 2h
                    description: |-
                      Check limits the wait until the node is safe to drain. With onFailure Skip, it runs only while all remaining
                      nodes are blocked, and then fails them all.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  drain:
                    default: 30m
                    description: Drain limits pod eviction. On timeout the node is
                      uncordoned.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  hold:
                    default: 0s
                    description: Hold limits the hold. On timeout the node stays cordoned.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  return:
                    default: 1h
                    description: Return limits the wait for a ready node and healthy
                      members.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                type: object
            type: object
            x-kubernetes-validations:
            - message: set exactly one of hosts and hostSelector
              rule: has(self.hosts) != has(self.hostSelector)
            - message: hosts cannot be changed
              rule: has(self.hosts) == has(oldSelf.hosts)
            - message: abort cannot be undone
              rule: '!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort'
          status:
            description: HostMaintenanceStatus records progress, from which a restarted
              controller resumes.
            properties:
              conditions:
                description: Conditions are Held, Complete and Failed.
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
              hosts:
                description: Hosts lists the nodes in processing order, which onFailure
                  Skip can change.
                items:
                  description: HostStatus is the progress of one node.
                  properties:
                    bootID:
                      description: BootID is the node's boot ID when the hold began.
                      type: string
                    members:
                      description: Members lists the members that ran on the node.
                      items:
                        description: DisplacedMember is a member of a control plane
                          that a maintenance restarts.
                        properties:
                          controlPlane:
                            description: ControlPlane is the name of its control plane.
                            type: string
                          instance:
                            description: Instance is the UID of the VMI to evict.
                            type: string
                          name:
                            description: Name of the VM.
                            type: string
                          namespace:
                            description: Namespace of the VM.
                            type: string
                          sick:
                            description: |-
                              Sick is true if the member was already unhealthy or stalled, or is evicted without regard to quorum. Its recovery
                              is not awaited.
                            type: boolean
                        required:
                        - controlPlane
                        - name
                        - namespace
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    message:
                      description: Message explains a failure.
                      type: string
                    name:
                      description: Name of the node.
                      type: string
                    since:
                      description: Since is when the step began.
                      format: date-time
                      type: string
                    step:
                      description: HostStep is Queued, Checking, Draining, Holding,
                        Returning, Done or Failed.
                      type: string
                    wasCordoned:
                      description: WasCordoned is true if the node was already cordoned.
                        That cordon is kept.
                      type: boolean
                  required:
                  - name
                  - step
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              message:
                description: Message describes the current action or wait.
                type: string
              observedGeneration:
                description: ObservedGeneration is the generation last reconciled.
                format: int64
                type: integer
              phase:
                description: MaintenancePhase is Running, Paused, Succeeded, Failed
                  or Aborted.
                type: string
              progress:
                description: Progress counts finished nodes, such as 1/3.
                type: string
              rebalanced:
                description: Rebalanced lists the members chosen for a final restart.
                items:
                  description: DisplacedMember is a member of a control plane that
                    a maintenance restarts.
                  properties:
                    controlPlane:
                      description: ControlPlane is the name of its control plane.
                      type: string
                    instance:
                      description: Instance is the UID of the VMI to evict.
                      type: string
                    name:
                      description: Name of the VM.
                      type: string
                    namespace:
                      description: Namespace of the VM.
                      type: string
                    sick:
                      description: |-
                        Sick is true if the member was already unhealthy or stalled, or is evicted without regard to quorum. Its recovery
                        is not awaited.
                      type: boolean
                  required:
                  - controlPlane
                  - name
                  - namespace
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              warnings:
                description: Warnings lists risks and possible delays.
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
