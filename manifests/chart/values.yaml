image:
  # Required: the repository to which you pushed the image.
  repository: ""
  # If empty, the chart's appVersion.
  tag: ""
  # sha256:..., used instead of the tag.
  digest: ""
  # Always, IfNotPresent or Never. If empty, the default of Kubernetes.
  pullPolicy: ""
  # Names of image pull Secrets in the release's namespace.
  pullSecrets: []

# The namespaces of your VMs and control planes, which must exist. Each counts as an entry of namespaces,
# controller.namespaces and rbac.vmCredentialNamespaces, so the controller is then limited to the listed ones.
managedNamespaces: []

# Each namespace becomes a chassis of the same name, with the VMs that have the label redfish-enabled=true.
namespaces: []

admin:
  # Add the user admin, who administers all chassis and the server.
  enabled: true
  # A Secret with the key password. If empty, the server generates a password in the Secret kubevirt-redfish-admin.
  existingSecret: ""

# Merged into config.yaml. Its chassis, users and server.tls.hosts are added to the chart's. A chassis replaces the
# generated one of the same name.
config: {}

# A Secret with the key config.yaml, used instead of the configuration and the user that the chart generates.
existingConfigSecret: ""

console:
  # Let Operators and Administrators open the screen and serial console of their VMs. Sets console.enabled in the
  # configuration, and binds the role kubevirt-redfish-console wherever the server may manage VMs.
  enabled: false
  # KubeVirt's namespace, which kubectl get kubevirts -A shows. The server may then list the pods there, so that serial
  # consoles resume after a restart of KubeVirt. Not needed if the server is bound in all namespaces.
  kubevirtNamespace: ""

importer:
  # Let the server run importer pods, for HTTPS without verification before CDI 1.66. If false, it cannot create or
  # delete pods and PVCs.
  enabled: true
  # The image of those pods. If empty, config.datavolume.importer_image or else the server's.
  image: ""

expose:
  # None, Route, Ingress, LoadBalancer or NodePort.
  type: None
  # The DNS name or IP address that clients use. It goes into the certificate and the controller's BMC URL.
  # Required for Route and Ingress.
  host: ""
  # Annotations of the Route, or else of the Service. An Ingress gets them too.
  annotations: {}
  # For Ingress. If empty, the cluster's default class.
  ingressClassName: ""
  # The Service's port, which clients use inside the cluster and with a LoadBalancer.
  port: 8443
  # For NodePort.
  nodePort: 30443
  # For LoadBalancer and NodePort: Cluster or Local. Local preserves client addresses for logs and lockouts.
  externalTrafficPolicy: Cluster
  # For LoadBalancer: the CIDRs of allowed clients. If empty, all.
  loadBalancerSourceRanges: []

# Without existingSecret or certManager, the server generates a self-signed certificate.
tls:
  # A Secret of type kubernetes.io/tls.
  existingSecret: ""
  certManager:
    # The name, kind and group of a cert-manager issuer, such as {name: my-ca, kind: ClusterIssuer}.
    issuerRef: {}
  # PEM certificates. If set, clients must present a certificate from one of these CAs.
  clientCA: ""

# The server's proxy for image sources and event receivers.
proxy:
  # URL of the proxy for http.
  httpProxy: ""
  # URL of the proxy for https.
  httpsProxy: ""
  # Hosts, domains and CIDRs to reach directly, besides the API server and Services: a list, or one string with commas.
  noProxy: []
  # Let the controller use the proxy too, for its health checks of target clusters.
  controller: false

# CAs to trust besides the public ones. If neither is set, OpenShift provides its cluster-wide bundle.
trustedCA:
  # PEM certificates.
  bundle: ""
  # A ConfigMap of PEM files.
  existingConfigMap: ""

rbac:
  # Where the server may manage VMs. true: in all namespaces. false: in those that these values name. auto: also in
  # those of control planes, or in all with existingConfigSecret. Helm's notes say what it chose.
  clusterWide: auto
  # Let the roles view, edit and admin read or manage VirtualizedControlPlanes.
  aggregate: true
  # Let the server review Kubernetes tokens. config.authentication.kubernetes.enabled implies it.
  tokenReviews: false
  # Namespaces in which the server may get Secrets, for per-VM credentials.
  vmCredentialNamespaces: []
  # Fields of a VM that one of your mutating webhooks changes when the server updates it, named as in the server's refusal,
  # such as template.spec.tolerations. The server may then change them too. See docs/design/security.md.
  vmWebhookFields: []
  # Admission policies that only warn and audit, for a cluster whose mutating webhooks make one deny the real requests.
  # See docs/design/security.md.
  auditOnlyPolicies: []

networkPolicy:
  # Create the NetworkPolicies that limit connections to the server and the controller.
  enabled: true

# debug, info, warn or error. If empty, info. With warn or error, the log has no audit entries.
logLevel: ""

server:
  # With one replica there is no PodDisruptionBudget.
  replicas: 2
  # 5,000 VMs need about 110 MiB.
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 512Mi}
  # Annotations of the pods, such as k8s.v1.cni.cncf.io/networks for a management network.
  podAnnotations: {}
  # Labels of the pods, besides app.kubernetes.io/name and app.kubernetes.io/component.
  podLabels: {}
  # Annotations of the ServiceAccount.
  serviceAccountAnnotations: {}
  # More environment variables, as env in a container.
  extraEnv: []
  # An existing PriorityClass. If empty, the chart creates kubevirt-redfish, which is high and preempts no pod.
  priorityClassName: ""
  # As in a pod.
  affinity: {}
  # As in a pod.
  nodeSelector: {}
  # As in a pod.
  tolerations: []

controller:
  # Install the controller and the CRDs, for control planes and node maintenance.
  enabled: true
  # The only namespaces whose control planes it manages and whose Secrets it may read. They must exist. If empty, all.
  # Control planes elsewhere are still guarded against drains.
  namespaces: []
  # Where installers reach the server, as https://HOST[:PORT]. If empty, it follows from expose.
  bmcURL: ""
  # If set, the NetworkPolicy lets only these CIDRs reach the eviction guard, which fails open for any other caller. With an
  # overlay network, as on RKE2, an API server on another node calls from that node's pod-network address. Cilium by default,
  # and OVN-Kubernetes, do not match nodes by CIDR. Check with `doctor` against each API server: one that shares a node with a
  # replica can pass alone.
  apiServerCIDRs: []
  # With one replica there is no PodDisruptionBudget, and the eviction guard is down while its pod moves.
  replicas: 2
  # As in a container.
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 1Gi}
  # Annotations of the pods.
  podAnnotations: {}
  # Labels of the pods, besides app.kubernetes.io/name and app.kubernetes.io/component.
  podLabels: {}
  # Annotations of the ServiceAccount.
  serviceAccountAnnotations: {}
  # More environment variables, as env in a container.
  extraEnv: []
  # An existing PriorityClass. If empty, the chart creates kubevirt-redfish-controller, which is high and preempts no pod.
  priorityClassName: ""
  # As in a pod.
  affinity: {}
  # As in a pod.
  nodeSelector: {}
  # As in a pod.
  tolerations: []

monitoring:
  # Create Services for the metrics ports, and the objects below.
  enabled: false
  # Labels of the ServiceMonitors and PrometheusRules, if your Prometheus selects them by label.
  labels: {}
  serviceMonitor:
    # Needs the Prometheus Operator.
    enabled: true
    # Time between scrapes.
    interval: 30s
  prometheusRule:
    # The alerts. Needs the Prometheus Operator; without it, load the rules in files/monitoring.
    enabled: true
  dashboard:
    # A ConfigMap with the Grafana dashboard.
    enabled: true
    # The labels that Grafana's sidecar looks for.
    labels: {grafana_dashboard: "1"}
