---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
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
    - jsonPath: .status.conditions[?(@.type=="Drainable")].status
      name: Drainable
      type: string
    - jsonPath: .status.conditions[?(@.type=="Provisioned")].status
      name: Provisioned
      type: string
    - jsonPath: .status.conditions[?(@.type=="Available")].reason
      name: State
      type: string
    - jsonPath: .status.conditions[?(@.type=="PreflightPassed")].reason
      name: Preflight
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Placed")].message
      name: Hosts
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Progressing")].reason
      name: Progressing
      priority: 1
      type: string
    - jsonPath: .status.message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          VirtualizedControlPlane manages the control plane VMs (members) of one target cluster, named NAME-0, NAME-1 and so
          on, with their disks, PodDisruptionBudget and BMC credentials.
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
              VirtualizedControlPlaneSpec describes the members. A change that needs a restart is rolled out one member at a time,
              while all others are healthy.
            properties:
              acceptedRules:
                description: |-
                  AcceptedRules lists `kubevirt-redfish lint` rules, such as pinned-disk, that lint and the Compliant condition ignore.
                  With etcd-health, drains and rollouts go on although etcd is not verified, and can then end its quorum.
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
                  - priority-class
                  - cpu-overcommit
                  - etcd-health
                  - descheduler
                  type: string
                type: array
                x-kubernetes-list-type: set
              allowDowntime:
                description: AllowDowntime lets drains and rollouts take down a control
                  plane that has a single member.
                type: boolean
              architecture:
                default: amd64
                description: Architecture of the members and their nodes.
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
                description: BMC configures Redfish access to the members.
                properties:
                  labels:
                    additionalProperties:
                      type: string
                    default:
                      redfish-enabled: "true"
                    description: Labels are added to the VMs, to match a chassis vm_selector.
                    type: object
                  resetProtection:
                    description: |-
                      ResetProtection applies when a Redfish client powers off, restarts or pauses a member. If it is not set, the reset
                      of a healthy or stabilizing member gets 409 if that leaves no quorum while another voter is evicted, restarting or
                      has failed, or was powered off while it waited for a drained node.
                      Refuse responds 409 for a ready member whenever another voter is down, Warn only logs that, and Off does neither.
                      A request that accepts the risk QuorumLoss always passes.
                    enum:
                    - "Off"
                    - Warn
                    - Refuse
                    type: string
                  secretNames:
                    description: |-
                      SecretNames lists one Secret for all members, or one for each. They must be in this namespace, have the keys
                      username and password, and be labelled kubevirt-redfish.io/bmc-credentials=true. By default each member gets a
                      generated Secret MEMBER-bmc.
                    items:
                      maxLength: 253
                      minLength: 1
                      type: string
                    maxItems: 5
                    type: array
                    x-kubernetes-list-type: atomic
                  url:
                    description: |-
                      URL is where installers reach the Redfish service, such as https://bmc.apps.example.com. It defaults to the
                      controller's --bmc-url.
                    maxLength: 300
                    pattern: ^https?://[-a-zA-Z0-9.:\[\]]+/?$
                    type: string
                type: object
              cluster:
                description: Cluster describes the target cluster for preflight and
                  snippets. It does not affect the VMs.
                properties:
                  apiVIPs:
                    description: APIVIPs are the addresses of api and api-int.
                    items:
                      description: IP is an IPv4 or IPv6 address.
                      maxLength: 45
                      type: string
                      x-kubernetes-validations:
                      - message: must be an IP address
                        rule: isIP(self)
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                  domain:
                    description: Domain is CLUSTER.BASEDOMAIN. Preflight resolves
                      api, api-int and *.apps under it.
                    maxLength: 230
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  ingressVIPs:
                    description: IngressVIPs are the addresses of *.apps.
                    items:
                      description: IP is an IPv4 or IPv6 address.
                      maxLength: 45
                      type: string
                      x-kubernetes-validations:
                      - message: must be an IP address
                        rule: isIP(self)
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                  loadBalancer:
                    description: LoadBalancer says who serves the VIPs. The default
                      is ClusterManaged.
                    enum:
                    - ClusterManaged
                    - UserManaged
                    type: string
                  machineNetworks:
                    description: MachineNetworks are the members' subnets, at most
                      one for each IP family.
                    items:
                      description: CIDR is an IPv4 or IPv6 address with a prefix length,
                        such as 192.0.2.0/24.
                      format: cidr
                      maxLength: 49
                      type: string
                    maxItems: 2
                    type: array
                    x-kubernetes-list-type: atomic
                  staticAddresses:
                    description: StaticAddresses replaces DHCP in the installer's
                      configuration.
                    properties:
                      gateways:
                        description: Gateways lists the default gateway of each subnet.
                          A link-local address serves the IPv6 subnets that have no
                          other.
                        items:
                          description: IP is an IPv4 or IPv6 address.
                          maxLength: 45
                          type: string
                          x-kubernetes-validations:
                          - message: must be an IP address
                            rule: isIP(self)
                        maxItems: 18
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      hosts:
                        description: Hosts lists every member, and the worker VMs
                          that do not use DHCP.
                        items:
                          description: HostAddresses are the static addresses of one
                            VM.
                          properties:
                            addresses:
                              description: Addresses has one address for each IP family.
                                The prefix length comes from machineNetworks or workerNetworks.
                              items:
                                description: IP is an IPv4 or IPv6 address.
                                maxLength: 45
                                type: string
                                x-kubernetes-validations:
                                - message: must be an IP address
                                  rule: isIP(self)
                              maxItems: 2
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            name:
                              description: Name of the VirtualMachine.
                              maxLength: 63
                              minLength: 1
                              type: string
                          required:
                          - addresses
                          - name
                          type: object
                        maxItems: 256
                        minItems: 1
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      nameservers:
                        description: Nameservers are the DNS servers of all hosts.
                        items:
                          description: IP is an IPv4 or IPv6 address.
                          maxLength: 45
                          type: string
                          x-kubernetes-validations:
                          - message: must be an IP address
                            rule: isIP(self)
                        maxItems: 3
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                    required:
                    - gateways
                    - hosts
                    - nameservers
                    type: object
                  workerNetworks:
                    description: WorkerNetworks are the workers' subnets. They default
                      to machineNetworks.
                    items:
                      description: CIDR is an IPv4 or IPv6 address with a prefix length,
                        such as 192.0.2.0/24.
                      format: cidr
                      maxLength: 49
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - message: staticAddresses requires machineNetworks
                  rule: '!has(self.staticAddresses) || has(self.machineNetworks)'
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
                description: DataDisks are additional blank disks, for example for
                  etcd. Each appears as /dev/disk/by-id/virtio-NAME.
                items:
                  description: DataDisk is an additional disk.
                  properties:
                    accessMode:
                      description: AccessMode defaults to ReadWriteOnce, which rules
                        out live migration.
                      enum:
                      - ReadWriteOnce
                      - ReadWriteOncePod
                      - ReadWriteMany
                      type: string
                    name:
                      description: Name is also the disk's serial number.
                      maxLength: 20
                      pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: root and kubevirt-redfish* are reserved
                        rule: self != 'root' && !self.startsWith('kubevirt-redfish')
                    size:
                      default: 120Gi
                      description: |-
                        Size can be raised, which expands the members' PVCs if their storage class allows it. A lower size
                        applies only to new disks.
                      maxLength: 12
                      pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                      type: string
                      x-kubernetes-validations:
                      - message: must end in M, Mi, G, Gi, T or Ti, for example 16Gi
                        rule: self.matches('[MGT]i?$')
                    source:
                      description: Source is the image that a new disk starts from,
                        as in a DataVolume. Only rootDisk takes one.
                      maxProperties: 1
                      minProperties: 1
                      properties:
                        gcs:
                          description: GCS downloads an image from Google Cloud Storage.
                          properties:
                            secretRef:
                              description: SecretRef provides the secret reference
                                needed to access the GCS source
                              type: string
                            url:
                              description: URL is the url of the GCS source
                              type: string
                          required:
                          - url
                          type: object
                        http:
                          description: HTTP downloads a raw or qcow2 image, which
                            may be compressed.
                          properties:
                            certConfigMap:
                              description: CertConfigMap is a configmap reference,
                                containing a Certificate Authority(CA) public key,
                                and a base64 encoded pem certificate
                              type: string
                            checksum:
                              description: |-
                                Checksum is the expected checksum of the file. Format: "algorithm:hash", e.g., "sha256:1234abcd..." or "md5:5678efgh..."
                                Supported algorithms: md5, sha1, sha256, sha512
                                If specified, the importer will verify the downloaded content matches this checksum
                              type: string
                            extraHeaders:
                              description: ExtraHeaders is a list of strings containing
                                extra headers to include with HTTP transfer requests
                              items:
                                type: string
                              type: array
                            insecureSkipVerify:
                              description: InsecureSkipVerify is a flag to skip certificate
                                verification for the HTTP endpoint
                              type: boolean
                            secretExtraHeaders:
                              description: SecretExtraHeaders is a list of Secret
                                references, each containing an extra HTTP header that
                                may include sensitive information
                              items:
                                type: string
                              type: array
                            secretRef:
                              description: SecretRef A Secret reference, the secret
                                should contain accessKeyId (user name) base64 encoded,
                                and secretKey (password) also base64 encoded
                              type: string
                            url:
                              description: URL is the URL of the http(s) endpoint
                              type: string
                          required:
                          - url
                          type: object
                        pvc:
                          description: PVC clones a PersistentVolumeClaim.
                          properties:
                            name:
                              description: Name of the object.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              type: string
                            namespace:
                              description: Namespace defaults to the control plane's.
                                Whoever names another must be allowed to clone from
                                it.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - name
                          type: object
                        registry:
                          description: Registry pulls a container disk.
                          properties:
                            certConfigMap:
                              description: CertConfigMap provides a reference to the
                                Registry certs
                              type: string
                            imageStream:
                              description: ImageStream is the name of image stream
                                for import
                              type: string
                            platform:
                              description: Platform describes the minimum runtime
                                requirements of the image
                              properties:
                                architecture:
                                  description: Architecture specifies the image target
                                    CPU architecture
                                  type: string
                              type: object
                            pullMethod:
                              description: PullMethod can be either "pod" (default
                                import), or "node" (node docker cache based import)
                              type: string
                            secretRef:
                              description: SecretRef provides the secret reference
                                needed to access the Registry source
                              type: string
                            url:
                              description: 'URL is the url of the registry source
                                (starting with the scheme: docker, oci-archive)'
                              type: string
                          type: object
                        s3:
                          description: S3 downloads an image from S3.
                          properties:
                            certConfigMap:
                              description: CertConfigMap is a configmap reference,
                                containing a Certificate Authority(CA) public key,
                                and a base64 encoded pem certificate
                              type: string
                            secretRef:
                              description: SecretRef provides the secret reference
                                needed to access the S3 source
                              type: string
                            url:
                              description: URL is the url of the S3 source
                              type: string
                          required:
                          - url
                          type: object
                        snapshot:
                          description: Snapshot clones a VolumeSnapshot.
                          properties:
                            name:
                              description: Name of the object.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              type: string
                            namespace:
                              description: Namespace defaults to the control plane's.
                                Whoever names another must be allowed to clone from
                                it.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                    sourceRef:
                      description: SourceRef names a DataSource instead of a source.
                        Only rootDisk takes one.
                      properties:
                        kind:
                          default: DataSource
                          description: Kind is always DataSource.
                          enum:
                          - DataSource
                          type: string
                        name:
                          description: Name of the object.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                        namespace:
                          description: Namespace defaults to the control plane's.
                            Whoever names another must be allowed to clone from it.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                      required:
                      - name
                      type: object
                    storageClassName:
                      description: StorageClassName defaults to the cluster's default
                        class.
                      maxLength: 253
                      type: string
                    volumeMode:
                      description: VolumeMode defaults from the class's StorageProfile.
                      enum:
                      - Block
                      - Filesystem
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: only rootDisk takes a source
                    rule: '!has(self.source) && !has(self.sourceRef)'
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              dedicatedCPUs:
                description: DedicatedCPUs pins each core to a node CPU. It requires
                  the CPU manager.
                type: boolean
              deletionPolicy:
                default: Retain
                description: |-
                  DeletionPolicy applies on deletion or scale-down, to the disks that this control plane has created, taken over
                  from one of the same name, or had confirmed in their place, and to blank DataVolumes in members. Any other claim,
                  such as one from template, is kept. A later member of the same name reuses retained disks.
                enum:
                - Retain
                - Delete
                type: string
              deletionProtection:
                description: |-
                  DeletionProtection refuses the deletion of this object and of its namespace, also while the controller is down. If
                  this object is deleted anyway, its members keep running.
                type: boolean
              firmware:
                default: UEFI
                description: Firmware is applied at creation and when this field changes.
                  Redfish clients may change it in between.
                enum:
                - UEFI
                - UEFISecureBoot
                - BIOS
                type: string
              health:
                default: {}
                description: Health defines when a member is healthy, so that another
                  may be disrupted.
                properties:
                  installTimeout:
                    default: 3h
                    description: InstallTimeout is how long an installing member may
                      block a drain.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  restartAfter:
                    description: |-
                      RestartAfter restarts a member that has failed its guest agent or readiness checks for this long, while all others
                      are healthy. If the target cluster is connected, it must also report the member as down. The member is restarted
                      once, until it has been healthy again. By default, and with 0s, no member is restarted.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  stabilization:
                    default: 1m
                    description: Stabilization is how long a member must pass all
                      checks before it is healthy.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  startTimeout:
                    default: 10m
                    description: |-
                      StartTimeout is how long a guest may take to become ready before it is reported. It also applies to a member that is
                      pending, migrating, or still stopping after its grace period.
                    maxLength: 24
                    pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                    type: string
                  target:
                    description: Target also checks the target cluster's API server
                      and each member's etcd.
                    properties:
                      interval:
                        default: 10s
                        description: Interval is the time between checks, at least
                          1s.
                        maxLength: 24
                        pattern: ^([0-9]{1,5}(ms|s|m|h))+$
                        type: string
                      secretName:
                        description: SecretName names a Secret in this namespace with
                          a read-only kubeconfig under the key kubeconfig.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - secretName
                    type: object
                type: object
              hugepages:
                description: Hugepages backs guest memory with huge pages of this
                  size.
                enum:
                - 2Mi
                - 1Gi
                type: string
              members:
                description: |-
                  Members gives the first VMs names of your own, instead of NAME-0, NAME-1 and so on. `kubevirt-redfish adopt` also
                  records here how to recreate an adopted VM. The names of the VMs and of their PVCs are fixed once the control plane
                  exists. You can still resize the VMs, change their templates and scale.
                items:
                  description: Member is one VM.
                  properties:
                    name:
                      description: Name of the VirtualMachine.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    template:
                      description: |-
                        Template is a strategic merge patch for this VM, applied before spec.template. For an adopted VM it holds the UUID,
                        MAC addresses, disks and other settings that no field expresses.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: |-
                        Volumes lists the PVCs of an adopted VM's disks, boot disk first. They replace rootDisk, except for its
                        source. A missing one is created only after a confirmation or a replacement.
                      items:
                        description: MemberVolume is the storage behind a disk in
                          a member's template.
                        properties:
                          accessMode:
                            description: AccessMode defaults to ReadWriteOnce, which
                              rules out live migration.
                            enum:
                            - ReadWriteOnce
                            - ReadWriteOncePod
                            - ReadWriteMany
                            type: string
                          claimName:
                            description: ClaimName names the PersistentVolumeClaim,
                              and its DataVolume if it has one.
                            maxLength: 253
                            minLength: 1
                            type: string
                          size:
                            default: 120Gi
                            description: |-
                              Size can be raised, which expands the members' PVCs if their storage class allows it. A lower size
                              applies only to new disks.
                            maxLength: 12
                            pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                            type: string
                            x-kubernetes-validations:
                            - message: must end in M, Mi, G, Gi, T or Ti, for example
                                16Gi
                              rule: self.matches('[MGT]i?$')
                          source:
                            description: Source is the image that a new disk starts
                              from, as in a DataVolume. Only rootDisk takes one.
                            maxProperties: 1
                            minProperties: 1
                            properties:
                              gcs:
                                description: GCS downloads an image from Google Cloud
                                  Storage.
                                properties:
                                  secretRef:
                                    description: SecretRef provides the secret reference
                                      needed to access the GCS source
                                    type: string
                                  url:
                                    description: URL is the url of the GCS source
                                    type: string
                                required:
                                - url
                                type: object
                              http:
                                description: HTTP downloads a raw or qcow2 image,
                                  which may be compressed.
                                properties:
                                  certConfigMap:
                                    description: CertConfigMap is a configmap reference,
                                      containing a Certificate Authority(CA) public
                                      key, and a base64 encoded pem certificate
                                    type: string
                                  checksum:
                                    description: |-
                                      Checksum is the expected checksum of the file. Format: "algorithm:hash", e.g., "sha256:1234abcd..." or "md5:5678efgh..."
                                      Supported algorithms: md5, sha1, sha256, sha512
                                      If specified, the importer will verify the downloaded content matches this checksum
                                    type: string
                                  extraHeaders:
                                    description: ExtraHeaders is a list of strings
                                      containing extra headers to include with HTTP
                                      transfer requests
                                    items:
                                      type: string
                                    type: array
                                  insecureSkipVerify:
                                    description: InsecureSkipVerify is a flag to skip
                                      certificate verification for the HTTP endpoint
                                    type: boolean
                                  secretExtraHeaders:
                                    description: SecretExtraHeaders is a list of Secret
                                      references, each containing an extra HTTP header
                                      that may include sensitive information
                                    items:
                                      type: string
                                    type: array
                                  secretRef:
                                    description: SecretRef A Secret reference, the
                                      secret should contain accessKeyId (user name)
                                      base64 encoded, and secretKey (password) also
                                      base64 encoded
                                    type: string
                                  url:
                                    description: URL is the URL of the http(s) endpoint
                                    type: string
                                required:
                                - url
                                type: object
                              pvc:
                                description: PVC clones a PersistentVolumeClaim.
                                properties:
                                  name:
                                    description: Name of the object.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                    type: string
                                  namespace:
                                    description: Namespace defaults to the control
                                      plane's. Whoever names another must be allowed
                                      to clone from it.
                                    maxLength: 63
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    type: string
                                required:
                                - name
                                type: object
                              registry:
                                description: Registry pulls a container disk.
                                properties:
                                  certConfigMap:
                                    description: CertConfigMap provides a reference
                                      to the Registry certs
                                    type: string
                                  imageStream:
                                    description: ImageStream is the name of image
                                      stream for import
                                    type: string
                                  platform:
                                    description: Platform describes the minimum runtime
                                      requirements of the image
                                    properties:
                                      architecture:
                                        description: Architecture specifies the image
                                          target CPU architecture
                                        type: string
                                    type: object
                                  pullMethod:
                                    description: PullMethod can be either "pod" (default
                                      import), or "node" (node docker cache based
                                      import)
                                    type: string
                                  secretRef:
                                    description: SecretRef provides the secret reference
                                      needed to access the Registry source
                                    type: string
                                  url:
                                    description: 'URL is the url of the registry source
                                      (starting with the scheme: docker, oci-archive)'
                                    type: string
                                type: object
                              s3:
                                description: S3 downloads an image from S3.
                                properties:
                                  certConfigMap:
                                    description: CertConfigMap is a configmap reference,
                                      containing a Certificate Authority(CA) public
                                      key, and a base64 encoded pem certificate
                                    type: string
                                  secretRef:
                                    description: SecretRef provides the secret reference
                                      needed to access the S3 source
                                    type: string
                                  url:
                                    description: URL is the url of the S3 source
                                    type: string
                                required:
                                - url
                                type: object
                              snapshot:
                                description: Snapshot clones a VolumeSnapshot.
                                properties:
                                  name:
                                    description: Name of the object.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                    type: string
                                  namespace:
                                    description: Namespace defaults to the control
                                      plane's. Whoever names another must be allowed
                                      to clone from it.
                                    maxLength: 63
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    type: string
                                required:
                                - name
                                type: object
                            type: object
                          sourceRef:
                            description: SourceRef names a DataSource instead of a
                              source. Only rootDisk takes one.
                            properties:
                              kind:
                                default: DataSource
                                description: Kind is always DataSource.
                                enum:
                                - DataSource
                                type: string
                              name:
                                description: Name of the object.
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                type: string
                              namespace:
                                description: Namespace defaults to the control plane's.
                                  Whoever names another must be allowed to clone from
                                  it.
                                maxLength: 63
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                            required:
                            - name
                            type: object
                          storageClassName:
                            description: StorageClassName defaults to the cluster's
                              default class.
                            maxLength: 253
                            type: string
                          volumeMode:
                            description: VolumeMode defaults from the class's StorageProfile.
                            enum:
                            - Block
                            - Filesystem
                            type: string
                        required:
                        - claimName
                        type: object
                        x-kubernetes-validations:
                        - message: only rootDisk takes a source
                          rule: '!has(self.source) && !has(self.sourceRef)'
                      maxItems: 16
                      type: array
                      x-kubernetes-list-map-keys:
                      - claimName
                      x-kubernetes-list-type: map
                  required:
                  - name
                  type: object
                maxItems: 5
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: names must be unique
                  rule: self.all(m, self.exists_one(other, other.name == m.name))
                - message: names cannot be changed
                  rule: self.map(m, m.name) == oldSelf.map(m, m.name)
                - message: the claims of volumes cannot be changed
                  rule: 'self.map(m, has(m.volumes) ? m.volumes.map(v, v.claimName)
                    : []) == oldSelf.map(m, has(m.volumes) ? m.volumes.map(v, v.claimName)
                    : [])'
              memory:
                default: 16Gi
                description: Memory is the guest memory of each member, such as 16Gi.
                maxLength: 12
                pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                type: string
                x-kubernetes-validations:
                - message: must end in M, Mi, G, Gi, T or Ti, for example 16Gi
                  rule: self.matches('[MGT]i?$')
              networks:
                default:
                - name: default
                description: Networks lists each member's interfaces. Installers identify
                  a member by the first.
                items:
                  description: Network is an interface of each member.
                  properties:
                    binding:
                      description: |-
                        Binding is bridge, masquerade, sriov or a binding plugin such as l2bridge. It defaults to masquerade on the pod
                        network and bridge elsewhere.
                      maxLength: 63
                      type: string
                    macAddresses:
                      description: |-
                        MACAddresses lists one address per member, in order. By default they are derived from the namespace, member and
                        network names.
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
                      description: NetworkAttachmentDefinition is NAME or NAMESPACE/NAME.
                        Omit it for the pod network.
                      maxLength: 317
                      pattern: ^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: masquerade requires the pod network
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
                - message: only one pod network is allowed; the others need a networkAttachmentDefinition
                  rule: size(self.filter(n, !has(n.networkAttachmentDefinition)))
                    <= 1
              paused:
                description: |-
                  Paused stops the controller from creating, changing, restarting and deleting VMs and disks. The status, the
                  PodDisruptionBudget, credentials and drains are not affected.
                type: boolean
              placement:
                default: {}
                description: Placement controls which nodes members run on.
                properties:
                  antiAffinity:
                    default: Required
                    description: |-
                      AntiAffinity Required never puts two members in one topology domain, so without a spare domain an evicted member
                      waits for its node. Preferred lets it share a node, whose failure then takes down both.
                    enum:
                    - Required
                    - Preferred
                    type: string
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: NodeSelector lists required node labels.
                    type: object
                  tolerations:
                    description: |-
                      Tolerations are added to the default ones, which keep members on a not-ready or unreachable node without a time
                      limit. A toleration of one of these taints replaces its default.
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
                    - message: tolerationSeconds must be between 0 and 1000000000
                      rule: self.all(t, !has(t.tolerationSeconds) || t.tolerationSeconds
                        >= 0 && t.tolerationSeconds <= 1000000000)
                  topologyKey:
                    default: kubernetes.io/hostname
                    description: TopologyKey is the node label that defines the domains.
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
                    - message: maxSkew and minDomains must be between 1 and 1000
                      rule: self.all(c, c.maxSkew > 0 && c.maxSkew <= 1000 && (!has(c.minDomains)
                        || c.minDomains > 0 && c.minDomains <= 1000))
                type: object
              priorityClassName:
                description: PriorityClassName is set on the members' pods. It defaults
                  to kubevirt-redfish-control-plane if that class exists.
                type: string
              readiness:
                description: Readiness configures the guest agent probe. The PodDisruptionBudget
                  counts members that pass it.
                properties:
                  disabled:
                    description: Disabled removes the probe, for guests without a
                      guest agent. Health then rests on health.target alone.
                    type: boolean
                  exec:
                    description: Exec is a command to run in the guest, such as an
                      etcd check. By default the agent is pinged.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  failureThreshold:
                    description: FailureThreshold defaults to 3.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  initialDelaySeconds:
                    description: InitialDelaySeconds defaults to 120.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  periodSeconds:
                    description: PeriodSeconds defaults to 20.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  successThreshold:
                    description: SuccessThreshold defaults to 3.
                    format: int32
                    minimum: 1
                    type: integer
                    x-kubernetes-validations:
                    - message: is too large
                      rule: self <= 1000000
                  timeoutSeconds:
                    description: TimeoutSeconds defaults to 10.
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
                  Replicas is the number of members. On scale-down a VM is deleted only after it has left etcd, as detected by
                  health.target or confirmed by the VM annotation kubevirt-redfish.io/left-etcd=true.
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
                description: RootDisk is the boot disk, /dev/vda. Without a source
                  it is blank, for an installer to write.
                properties:
                  accessMode:
                    description: AccessMode defaults to ReadWriteOnce, which rules
                      out live migration.
                    enum:
                    - ReadWriteOnce
                    - ReadWriteOncePod
                    - ReadWriteMany
                    type: string
                  size:
                    default: 120Gi
                    description: |-
                      Size can be raised, which expands the members' PVCs if their storage class allows it. A lower size
                      applies only to new disks.
                    maxLength: 12
                    pattern: ^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$
                    type: string
                    x-kubernetes-validations:
                    - message: must end in M, Mi, G, Gi, T or Ti, for example 16Gi
                      rule: self.matches('[MGT]i?$')
                  source:
                    description: Source is the image that a new disk starts from,
                      as in a DataVolume. Only rootDisk takes one.
                    maxProperties: 1
                    minProperties: 1
                    properties:
                      gcs:
                        description: GCS downloads an image from Google Cloud Storage.
                        properties:
                          secretRef:
                            description: SecretRef provides the secret reference needed
                              to access the GCS source
                            type: string
                          url:
                            description: URL is the url of the GCS source
                            type: string
                        required:
                        - url
                        type: object
                      http:
                        description: HTTP downloads a raw or qcow2 image, which may
                          be compressed.
                        properties:
                          certConfigMap:
                            description: CertConfigMap is a configmap reference, containing
                              a Certificate Authority(CA) public key, and a base64
                              encoded pem certificate
                            type: string
                          checksum:
                            description: |-
                              Checksum is the expected checksum of the file. Format: "algorithm:hash", e.g., "sha256:1234abcd..." or "md5:5678efgh..."
                              Supported algorithms: md5, sha1, sha256, sha512
                              If specified, the importer will verify the downloaded content matches this checksum
                            type: string
                          extraHeaders:
                            description: ExtraHeaders is a list of strings containing
                              extra headers to include with HTTP transfer requests
                            items:
                              type: string
                            type: array
                          insecureSkipVerify:
                            description: InsecureSkipVerify is a flag to skip certificate
                              verification for the HTTP endpoint
                            type: boolean
                          secretExtraHeaders:
                            description: SecretExtraHeaders is a list of Secret references,
                              each containing an extra HTTP header that may include
                              sensitive information
                            items:
                              type: string
                            type: array
                          secretRef:
                            description: SecretRef A Secret reference, the secret
                              should contain accessKeyId (user name) base64 encoded,
                              and secretKey (password) also base64 encoded
                            type: string
                          url:
                            description: URL is the URL of the http(s) endpoint
                            type: string
                        required:
                        - url
                        type: object
                      pvc:
                        description: PVC clones a PersistentVolumeClaim.
                        properties:
                          name:
                            description: Name of the object.
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            type: string
                          namespace:
                            description: Namespace defaults to the control plane's.
                              Whoever names another must be allowed to clone from
                              it.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                        required:
                        - name
                        type: object
                      registry:
                        description: Registry pulls a container disk.
                        properties:
                          certConfigMap:
                            description: CertConfigMap provides a reference to the
                              Registry certs
                            type: string
                          imageStream:
                            description: ImageStream is the name of image stream for
                              import
                            type: string
                          platform:
                            description: Platform describes the minimum runtime requirements
                              of the image
                            properties:
                              architecture:
                                description: Architecture specifies the image target
                                  CPU architecture
                                type: string
                            type: object
                          pullMethod:
                            description: PullMethod can be either "pod" (default import),
                              or "node" (node docker cache based import)
                            type: string
                          secretRef:
                            description: SecretRef provides the secret reference needed
                              to access the Registry source
                            type: string
                          url:
                            description: 'URL is the url of the registry source (starting
                              with the scheme: docker, oci-archive)'
                            type: string
                        type: object
                      s3:
                        description: S3 downloads an image from S3.
                        properties:
                          certConfigMap:
                            description: CertConfigMap is a configmap reference, containing
                              a Certificate Authority(CA) public key, and a base64
                              encoded pem certificate
                            type: string
                          secretRef:
                            description: SecretRef provides the secret reference needed
                              to access the S3 source
                            type: string
                          url:
                            description: URL is the url of the S3 source
                            type: string
                        required:
                        - url
                        type: object
                      snapshot:
                        description: Snapshot clones a VolumeSnapshot.
                        properties:
                          name:
                            description: Name of the object.
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            type: string
                          namespace:
                            description: Namespace defaults to the control plane's.
                              Whoever names another must be allowed to clone from
                              it.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                        required:
                        - name
                        type: object
                    type: object
                  sourceRef:
                    description: SourceRef names a DataSource instead of a source.
                      Only rootDisk takes one.
                    properties:
                      kind:
                        default: DataSource
                        description: Kind is always DataSource.
                        enum:
                        - DataSource
                        type: string
                      name:
                        description: Name of the object.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                      namespace:
                        description: Namespace defaults to the control plane's. Whoever
                          names another must be allowed to clone from it.
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  storageClassName:
                    description: StorageClassName defaults to the cluster's default
                      class.
                    maxLength: 253
                    type: string
                  volumeMode:
                    description: VolumeMode defaults from the class's StorageProfile.
                    enum:
                    - Block
                    - Filesystem
                    type: string
                type: object
                x-kubernetes-validations:
                - message: set either source or sourceRef
                  rule: '!has(self.source) || !has(self.sourceRef)'
                - message: source.http.url must start with http:// or https://
                  rule: '!has(self.source) || !has(self.source.http) || self.source.http.url.startsWith(''http://'')
                    || self.source.http.url.startsWith(''https://'')'
              start:
                description: |-
                  Start creates members powered on. It has no effect on existing VMs. By default they wait for a Redfish client, as
                  installers expect.
                type: boolean
              template:
                description: |-
                  Template is a strategic merge patch for each VM's spec.template, for settings that have no field here. Disks,
                  interfaces, volumes and networks merge by name.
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
              userData:
                description: UserData gives the guests cloud-init or Ignition data
                  from Secrets.
                properties:
                  dataSource:
                    default: NoCloud
                    description: 'DataSource is the format of the disk that holds
                      the data: NoCloud for cloud-init and Talos, ConfigDrive for
                      Ignition.'
                    enum:
                    - NoCloud
                    - ConfigDrive
                    type: string
                  secretNames:
                    description: |-
                      SecretNames lists one Secret for all members, or one for each. They must be in this namespace and have the key
                      userdata. The key networkdata is optional.
                    items:
                      maxLength: 253
                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                      type: string
                    maxItems: 5
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - secretNames
                type: object
            type: object
            x-kubernetes-validations:
            - message: macAddresses needs an address for each member
              rule: self.networks.all(n, !has(n.macAddresses) || size(n.macAddresses)
                >= self.replicas)
            - message: bmc.secretNames needs one Secret for all members, or one for
                each
              rule: '!has(self.bmc.secretNames) || size(self.bmc.secretNames) == 1
                || size(self.bmc.secretNames) >= self.replicas'
            - message: userData.secretNames needs one Secret for all members, or one
                for each
              rule: '!has(self.userData) || size(self.userData.secretNames) == 1 ||
                size(self.userData.secretNames) >= self.replicas'
            - message: arm64 requires firmware UEFI
              rule: self.architecture != 'arm64' || self.firmware == 'UEFI'
            - message: s390x requires firmware BIOS
              rule: self.architecture != 's390x' || self.firmware == 'BIOS'
            - message: the field members cannot be added or removed after creation,
                because the names of the VMs cannot be changed
              rule: has(self.members) == has(oldSelf.members)
          status:
            default: {}
            description: VirtualizedControlPlaneStatus is the last observed state.
            properties:
              blockedSince:
                description: BlockedSince is when health.startTimeout started for
                  a change that cannot go on. After that time, Stalled is true.
                format: date-time
                type: string
              bmcCertificate:
                description: |-
                  BMCCertificate is the server's current TLS certificate in PEM, with which clients can verify the members' BMCs. It is
                  absent if the controller has not been given the certificate.
                type: string
              conditions:
                description: |-
                  Conditions are Ready, Reconciling, Stalled, PreflightPassed, Provisioned, Placed, FailoverReady, Installing, Available,
                  Degraded, Drainable, Progressing, Compliant and EtcdVerified.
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
                description: DisruptionsAllowed is 1 while a member is healthy and
                  none would block a drain, else 0.
                format: int32
                type: integer
              healthyMembers:
                description: HealthyMembers counts members in phase Healthy.
                format: int32
                type: integer
              members:
                description: Members has the state of each member.
                items:
                  description: MemberStatus is the state of one VM.
                  properties:
                    addresses:
                      description: Addresses are the IP addresses of its interfaces.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    agentless:
                      description: Agentless is true if the guest has never run a
                        guest agent, so that its health rests on the target cluster
                        alone.
                      type: boolean
                    bmcAddress:
                      description: |-
                        BMCAddress is in Metal3 format: redfish-virtualmedia+https://HOST/redfish/v1/Systems/NAMESPACE.NAME. Like BMCSecretName,
                        it may appear a moment after a new member, and is there once Provisioned is true.
                      type: string
                    bmcSecretName:
                      description: BMCSecretName names the Secret in this namespace
                        with its BMC credentials.
                      type: string
                    cause:
                      description: Cause identifies why the member is not healthy,
                        for example AgentDisconnected.
                      type: string
                    data:
                      description: Data is what its disks may contain.
                      type: string
                    disks:
                      description: Disks are the PVCs that it must come back with.
                      items:
                        description: MemberDisk identifies the PersistentVolumeClaim
                          of one disk.
                        properties:
                          claimName:
                            description: ClaimName names its PersistentVolumeClaim.
                            type: string
                          instance:
                            description: Instance is the UID of the VirtualMachineInstance
                              that runs on the PVC.
                            type: string
                          name:
                            description: Name of the disk in the VM.
                            type: string
                          uid:
                            description: UID of the PVC. It is empty if the PVC was
                              already missing when the member was first observed.
                            type: string
                        required:
                        - claimName
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    guestAgent:
                      description: GuestAgent is true while the guest agent is connected.
                      type: boolean
                    host:
                      description: Host is the node that it runs on.
                      type: string
                    hungSince:
                      description: 'HungSince is when health.restartAfter started:
                        since then it has been unhealthy and has failed its guest
                        checks.'
                      format: date-time
                      type: string
                    installed:
                      description: Installed is true from its first healthy boot from
                        disk until it boots an installer again or gets a blank root
                        disk.
                      type: boolean
                    installingSince:
                      description: InstallingSince is when installTimeout started.
                      format: date-time
                      type: string
                    instance:
                      description: Instance is the UID of its VirtualMachineInstance.
                      type: string
                    knownAddresses:
                      description: KnownAddresses are the addresses that it should
                        keep across a restart. A rollout stops if it has none of them.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    lastDisruption:
                      description: LastDisruption is when it last stopped being healthy.
                      format: date-time
                      type: string
                    macAddress:
                      description: MACAddress belongs to the first interface. Use
                        it as the installer's bootMACAddress.
                      type: string
                    message:
                      description: Message explains why the member is not healthy.
                      type: string
                    name:
                      description: Name of the VM.
                      type: string
                    phase:
                      description: |-
                        MemberPhase is Missing, Off, Pending, Installing, Stalled, Starting, Healthy, Unhealthy, Unknown, Migrating, Stopping,
                        Lost or Leaving.
                      type: string
                    readySince:
                      description: ReadySince is when it began to pass all checks.
                      format: date-time
                      type: string
                    restartedInstance:
                      description: |-
                        RestartedInstance is the UID of the VirtualMachineInstance that health.restartAfter has chosen to restart. No other
                        is chosen until the member has been healthy again.
                      type: string
                    revision:
                      description: Revision is the template revision of that VirtualMachine.
                      type: string
                    rootVolume:
                      description: RootVolume is the UID of the PersistentVolumeClaim
                        that Installed refers to.
                      type: string
                    transitSince:
                      description: TransitSince is when health.startTimeout started
                        for a pending, stopping or migrating member, unless its pod
                        shows that.
                      format: date-time
                      type: string
                    userDataProblem:
                      description: UserDataProblem is why the Secret with its user
                        data would keep it from starting.
                      type: string
                    vm:
                      description: VM is the UID of its VirtualMachine. It outlasts
                        the VM's deletion.
                      type: string
                  required:
                  - name
                  - phase
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              message:
                description: |-
                  Message is one line about the most urgent thing: lost quorum, then a drain that waits, then a member that has failed, and
                  then a change that waits. A command in it stands last.
                type: string
              observedGeneration:
                default: -1
                description: |-
                  ObservedGeneration is the generation last reconciled. It is -1 until the controller has seen the object, so that Helm
                  and Flux do not take a new one for ready.
                format: int64
                type: integer
              quorum:
                description: Quorum is what was last known about etcd's quorum, as
                  the reason of Available says it.
                type: string
              rollout:
                description: Rollout is what the controller remembers between two
                  steps of a change. Programs should read the conditions instead.
                properties:
                  importFailed:
                    description: ImportFailed is true while CDI fails to populate
                      a disk.
                    type: boolean
                  memberDrained:
                    description: MemberDrained is true while a drain explains why
                      a member is down, and until that member has recovered.
                    type: boolean
                  settled:
                    description: Settled is true if the controller had done what the
                      spec asks. What happens to the members after that is no change.
                    type: boolean
                  state:
                    description: RolloutState is Idle, Busy or Restarting.
                    type: string
                required:
                - state
                type: object
              startingSince:
                description: StartingSince is when the stopped control plane was powered
                  on. It is set while Available has the reason Starting.
                format: date-time
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'the name is used in hostnames: use at most 40 lowercase letters,
            digits and dashes'
          rule: self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      status: {}
