## The Helm values of an installation. Copy this file, keep the copy, and pass it to every "helm upgrade".
##
## The file has every setting that the guides need, in sections such as [users]. A section ends at the next empty line.
## To turn a section on, remove the "#" and one space from the start of all its lines. To turn it off, put them back.
## Lines that start with "##" are explanations, and stay as they are.
##
## Change a setting where it stands. If you add a key a second time, Helm silently ignores the first.
## "helm show values manifests/chart" describes all other settings.

## [image] The container image that you have pushed. "make push" prints both values.
image:
  repository: registry.example.com/kubevirt-redfish
  tag: "0.8.0"

## [pull-secret] If your registry needs a login: a pull Secret in the namespace kubevirt-redfish.
#   pullSecrets: [registry-login]

## [namespaces] The namespaces of your VMs and control planes. They must exist.
## The server and the controller get permission to change VMs and to read Secrets in these namespaces only.
managedNamespaces: [cp1]

## [consoles] Lets everyone who may power a VM also use its screen and serial console.
## "kubectl get kubevirts -A" shows KubeVirt's namespace. On OpenShift it is openshift-cnv.
console:
  enabled: true
  kubevirtNamespace: kubevirt

## How clients outside the cluster reach the server. The port is that of the Service.
expose:
  port: 8443

## [address] The server's DNS name. The type is Route on OpenShift, and Ingress, LoadBalancer or NodePort elsewhere.
#   type: Route
#   host: redfish.example.com

## [ingress-class] With the type Ingress: the ingress controller to use, if it is not the cluster's default.
#   ingressClassName: nginx

## [traefik] With the type Ingress and Traefik: connect to the server over HTTPS, and verify its certificate with
## the ServersTransport "bmc" in the namespace kubevirt-redfish.
#   annotations:
#     traefik.ingress.kubernetes.io/service.serversscheme: https
#     traefik.ingress.kubernetes.io/service.serverstransport: kubevirt-redfish-bmc@kubernetescrd

## [client-networks] With the type LoadBalancer: admit only these networks, and let the server see each client's address.
#   loadBalancerSourceRanges: [198.51.100.0/24]
#   externalTrafficPolicy: Local

## The server's certificate is self-signed, unless you turn on one of the next two sections.
## To require certificates from clients too, put their CA into clientCA, as PEM text.
tls:
  clientCA: ""

## [own-certificate] A Secret of type kubernetes.io/tls in the namespace kubevirt-redfish.
#   existingSecret: bmc-tls

## [cert-manager] The issuer from which cert-manager gets the certificate.
#   certManager: {issuerRef: {name: my-ca, kind: ClusterIssuer}}

## Metrics, alerts and the Grafana dashboard. Nothing is created until you turn on the next section.
monitoring:
  dashboard: {enabled: true}

## [monitoring] Set the labels by which your Prometheus selects ServiceMonitors and PrometheusRules.
#   enabled: true
#   labels: {release: kube-prometheus-stack}

## [no-prometheus-operator] Leaves out the objects that only the Prometheus Operator understands.
#   serviceMonitor: {enabled: false}
#   prometheusRule: {enabled: false}

## The controller, which creates control planes and makes drains wait for their quorum.
controller:
  replicas: 2

## [server-only] Leaves the controller out, if you need only the BMC.
#   enabled: false

## [no-secrets] Namespaces in which the server manages VMs, but may not read Secrets. Remove them from
## managedNamespaces, and enter them in both lists: the first is the controller's, and the second is the server's.
#   namespaces: [cp1]
# namespaces: [cp1]

## [fixed-permissions] Never lets the server into a namespace that this file does not name.
# rbac: {clusterWide: false}

## [no-importer] Takes away the server's permission to create and delete pods and PVCs.
# importer: {enabled: false}

## [no-admin] Leaves out the user admin, if you bring your own administrator.
# admin: {enabled: false}

## The rest of this file becomes the server's configuration.
config:
  authentication:
    kubernetes:
      audiences: [kubevirt-redfish]

## [tokens] Lets clients log in with a Kubernetes token that was issued for the audience above.
#       enabled: true

## [users] Replace the hash with the output of "kubevirt-redfish hash-password". Repeat the entry for each user.
## An Operator controls VMs, and a ReadOnly user only sees them. Under chassis, list the user's namespaces.
#     users:
#       - role: Operator
#         username: installer
#         password: {hash: "$generated$035ac639cd6b0fb442cca3bf9d986af0538d2cf926ecae888ecca779b4848adc"}
#         chassis: [cp1]

  datavolume:
    iso_download_timeout: 30m

## [insecure-iso] The hosts or networks from which ISOs are downloaded without verifying the web server's certificate.
## Enter only Ironic's address. In OpenShift, Ironic serves its ISOs with a certificate that no known CA has signed.
#     insecure_hosts: [192.0.2.0/24]

## [iso-ca] A ConfigMap with the CA of your ISO server. It must exist in each namespace with VMs.
#     cert_config_map: iso-ca

## [iso-sources] The only web servers from which ISOs may be downloaded.
#     sources: {hosts: [images.example.com]}

  server:
    tls:
      enabled: true

## [tls-1.3] Refuses clients that speak only TLS 1.2.
#       min_version: "1.3"

## [trusted-proxies] With the type Ingress: the network of the ingress controller's pods.
## The server believes these pods when they report a client's address.
#     trusted_proxies: [10.128.2.0/23]
