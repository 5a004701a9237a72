package chart

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	// firstFlag precedes --server-role, which the controller has by default.
	firstFlag = controller + " " + container + ".args[1]"
	hosts     = configFile + " .server.tls.hosts[*]"
	// adminRule selects the server's permissions on the Secret that the chart renders for the admin.
	adminRule = `Role/kubevirt-redfish-own .rules[?(@.resourceNames[0]=="kubevirt-redfish-admin")].verbs`
	pem       = `"-----BEGIN CERTIFICATE-----\n{{ x }}: #\n"`
)

func env(deployment, name string) string {
	return deployment + " " + container + `.env[?(@.name=="` + name + `")].value`
}

func volume(deployment, name, field string) string {
	return deployment + " " + pod + `.volumes[?(@.name=="` + name + `")].` + field
}

// renderings maps queries for [objects.get] to their results.
var renderings = map[string]struct {
	values string
	want   map[string]string
}{
	"defaults": {"", map[string]string{
		server + " " + container + ".image":                     "registry.example.com/bmc:" + version.Number(),
		controller + " " + container + ".args":                  `["controller","--server-role=kubevirt-redfish-members"]`,
		configFile + " .system_id_convention":                   "enhanced",
		configFile + " .authentication.users":                   `[{"chassis":["*"],"password":{"file":"/app/admin/password"},"role":"Administrator","username":"admin"}]`,
		volume(server, "admin", "secret.secretName"):            "kubevirt-redfish-admin",
		server + " " + container + ".volumeMounts[*].mountPath": "/app/config /app/trusted-ca /app/admin",
		"ClusterRoleBinding/kubevirt-redfish-reviews":           "absent",
		"ConfigMap/kubevirt-redfish-trusted-ca .data":           "",       // OpenShift's
		"PriorityClass/kubevirt-redfish-control-plane":          "absent", // must outlive the release
		"Namespace/bmc": "absent",
		"ValidatingWebhookConfiguration/kubevirt-redfish-guard .webhooks[0].clientConfig":                              `{"service":{"name":"kubevirt-redfish-guard","namespace":"bmc"}}`,
		`CustomResourceDefinition/hostmaintenances.kubevirt-redfish.io .metadata.annotations.helm\.sh/resource-policy`: "keep",
	}},
	"generated password": {"", map[string]string{
		server + " " + container + ".args": `["serve","--admin-password-secret=kubevirt-redfish-admin"]`, adminRule: `["get","list","watch","update"]`,
	}},
	"a user's Secret is never written": {"admin: {existingSecret: kubevirt-redfish-admin}", map[string]string{server + " " + container + ".args": "", adminRule: ""}},
	"namespaces and config are merged": {`
namespaces: [a, b]
config:
  system_id_convention: legacy
  chassis: [{name: b, namespace: b, vm_selector: {names: [one]}}]
  authentication: {users: [{username: u, password: "0123: #{{x}}", chassis: [a]}], kubernetes: {enabled: true}}
  datavolume: {max_imports: 1000000}
  server: {tls: {hosts: [other.example.com]}}
expose: {host: bmc.example.com}`, map[string]string{
		configFile + " .chassis[*].vm_selector":                     `{"names":["one"]} {"labels":{"redfish-enabled":"true"}}`,
		configFile + " .authentication.users[*].username":           "admin u",
		configFile + " .authentication.users[1].password":           "0123: #{{x}}",
		configFile + " .system_id_convention":                       "legacy",
		hosts:                                                       "bmc.example.com other.example.com",
		"ClusterRoleBinding/kubevirt-redfish-reviews .roleRef.name": "kubevirt-redfish-reviews",
	}},
	"existing admin Secret": {"admin: {existingSecret: mine}", map[string]string{
		"Secret/kubevirt-redfish-admin": "absent", volume(server, "admin", "secret.secretName"): "mine",
	}},
	"no admin": {"{admin: {enabled: false}, config: {authentication: {users: [{username: admin, password: secret, chassis: ['*']}]}}}", map[string]string{
		"Secret/kubevirt-redfish-admin": "absent", volume(server, "admin", "name"): "", configFile + " .authentication.users[*].password": "secret",
	}},
	"existing configuration": {"{existingConfigSecret: mine, tls: {existingSecret: pair}}", map[string]string{
		"Secret/kubevirt-redfish-admin": "absent", configFile: "absent", volume(server, "config", "secret.secretName"): "mine",
		volume(server, "tls", "secret.secretName"): "pair", env(server, "KUBEVIRT_REDFISH_SERVER_TLS_KEY_FILE"): "/app/tls/tls.key",
	}},
	"Route": {"expose: {type: Route, host: bmc.example.com, annotations: {a: 'yes'}}", map[string]string{
		"Route/kubevirt-redfish .spec['host', 'tls']": `bmc.example.com {"termination":"passthrough"}`, "Route/kubevirt-redfish .metadata.annotations": `{"a":"yes"}`,
		firstFlag: "--bmc-url=https://bmc.example.com", hosts: "bmc.example.com", service + " .spec.type": "", service + " .metadata.annotations": "",
	}},
	"edge Route": {"{expose: {type: Route, host: bmc.example.com}, config: {server: {tls: {enabled: false}}}}", map[string]string{
		"Route/kubevirt-redfish .spec.tls.termination": "edge", firstFlag: "--bmc-url=https://bmc.example.com",
	}},
	"Ingress": {"expose: {type: Ingress, host: bmc.example.com, ingressClassName: nginx, annotations: {a: b}}", map[string]string{
		"Ingress/kubevirt-redfish .metadata.annotations.a": "b", service + " .metadata.annotations.a": "b",
		`Ingress/kubevirt-redfish .metadata.annotations.nginx\.ingress\.kubernetes\.io/backend-protocol`: "HTTPS",
		"Ingress/kubevirt-redfish .spec.tls":    `[{"hosts":["bmc.example.com"],"secretName":"kubevirt-redfish-tls"}]`,
		service + " .spec.ports[0].appProtocol": "https", firstFlag: "--bmc-url=https://bmc.example.com",
	}},
	"Ingress with a plain backend": {"{expose: {type: Ingress, host: bmc.example.com}, tls: {existingSecret: pair}, config: {server: {tls: {enabled: 'off'}}}}", map[string]string{
		"Ingress/kubevirt-redfish .metadata.annotations": "{}", "Ingress/kubevirt-redfish .spec.tls[0].secretName": "pair", volume(server, "tls", "name"): "",
	}},
	"LoadBalancer": {"expose: {type: LoadBalancer, host: '2001:db8::1', annotations: {a: b}, loadBalancerSourceRanges: [192.0.2.0/24]}", map[string]string{
		service + " .spec['type', 'loadBalancerSourceRanges']": `LoadBalancer ["192.0.2.0/24"]`, service + " .metadata.annotations.a": "b",
		firstFlag: "--bmc-url=https://[2001:db8::1]:8443", hosts: "2001:db8::1",
	}},
	"NodePort": {"expose: {type: NodePort, host: 192.0.2.1, nodePort: 31000}", map[string]string{
		service + " .spec.ports[0].nodePort": "31000", firstFlag: "--bmc-url=https://192.0.2.1:31000",
	}},
	"plain HTTP in the cluster": {"config: {server: {tls: {enabled: false}}}", map[string]string{firstFlag: "--bmc-url=http://kubevirt-redfish.bmc.svc:8443"}},
	"BMC URL":                   {"{expose: {type: NodePort, host: a.example.com}, controller: {bmcURL: 'https://b.example.com'}}", map[string]string{firstFlag: "--bmc-url=https://b.example.com"}},
	"cert-manager": {"{tls: {certManager: {issuerRef: {name: ca}}}, expose: {type: Route, host: bmc.example.com}, config: {server: {tls: {hosts: [192.0.2.1]}}}}", map[string]string{
		"Certificate/kubevirt-redfish .spec['dnsNames', 'ipAddresses', 'secretName']": `["bmc.example.com"] ["192.0.2.1"] kubevirt-redfish-certificate`,
		volume(server, "tls", "secret.secretName"):                                    "kubevirt-redfish-certificate", env(server, "KUBEVIRT_REDFISH_SERVER_TLS_CERT_FILE"): "/app/tls/tls.crt",
	}},
	"the controller gets the generated certificate without its key": {"", map[string]string{
		volume(controller, "bmc-certificate", "secret"): `{"items":[{"key":"tls.crt","path":"tls.crt"}],"optional":true,"secretName":"kubevirt-redfish-tls"}`,
	}},
	"the controller gets the certificate of cert-manager": {"tls: {certManager: {issuerRef: {name: ca}}}", map[string]string{
		volume(controller, "bmc-certificate", "secret.secretName"): "kubevirt-redfish-certificate",
	}},
	"cert-manager without a host": {"tls: {certManager: {issuerRef: {name: ca}}}", map[string]string{"Certificate/kubevirt-redfish .spec.dnsNames[0]": "kubevirt-redfish.bmc.svc"}},
	"CAs": {"{tls: {clientCA: " + pem + "}, trustedCA: {bundle: " + pem + "}}", map[string]string{
		`ConfigMap/kubevirt-redfish-client-ca .data.ca\.crt`: "-----BEGIN CERTIFICATE-----\n{{ x }}: #\n", env(server, "KUBEVIRT_REDFISH_SERVER_TLS_CLIENT_CA_FILE"): "/app/client-ca/ca.crt",
		`ConfigMap/kubevirt-redfish-trusted-ca .data.ca\.crt`:                                                  "-----BEGIN CERTIFICATE-----\n{{ x }}: #\n",
		`ConfigMap/kubevirt-redfish-trusted-ca .metadata.labels.config\.openshift\.io/inject-trusted-cabundle`: "",
	}},
	"existing CAs": {"trustedCA: {existingConfigMap: mine}", map[string]string{
		"ConfigMap/kubevirt-redfish-trusted-ca": "absent", volume(server, "trusted-ca", "configMap.name"): "mine", volume(controller, "trusted-ca", "configMap.name"): "mine",
	}},
	"proxy": {"proxy: {httpsProxy: 'http://u:p@proxy', noProxy: ['*.example.com']}", map[string]string{
		"Secret/kubevirt-redfish-proxy .data": `{"HTTPS_PROXY":"aHR0cDovL3U6cEBwcm94eQ==","HTTP_PROXY":""}`,
		env(server, "NO_PROXY"):               "$(KUBERNETES_SERVICE_HOST),.svc,.cluster.local,*.example.com", env(controller, "NO_PROXY"): "",
	}},
	"proxy exceptions as in a cluster's NO_PROXY": {"proxy: {httpsProxy: 'http://proxy', noProxy: '.example.com, 10.0.0.0/8,'}", map[string]string{
		env(server, "NO_PROXY"): "$(KUBERNETES_SERVICE_HOST),.svc,.cluster.local,.example.com,10.0.0.0/8",
	}},
	"proxy for the controller": {"proxy: {httpsProxy: 'http://proxy', controller: true}", map[string]string{
		controller + " " + container + ".env[*].valueFrom.secretKeyRef.key": "HTTP_PROXY HTTPS_PROXY",
	}},
	"RBAC per namespace": {"{rbac: {clusterWide: false, aggregate: false, vmCredentialNamespaces: [a]}, namespaces: [a], config: {chassis: [{name: x, namespace: a}, {name: z, namespace: b}]}}", map[string]string{
		"ClusterRoleBinding/kubevirt-redfish-binding": "absent", "ClusterRoleBinding/kubevirt-redfish-importer": "absent", "ClusterRole/kubevirt-redfish-edit": "absent",
		"RoleBinding/kubevirt-redfish@a .roleRef.name": "kubevirt-redfish-role", "RoleBinding/kubevirt-redfish-importer@b .subjects[0].namespace": "bmc",
		"Role/kubevirt-redfish-bmc-credentials@a .rules[*].verbs": `["get"]`, "Role/kubevirt-redfish-bmc-credentials@b": "absent",
	}},
	"consoles": {"{console: {enabled: true}, config: {console: {max_connections: 5}}}", map[string]string{
		configFile + " .console": `{"enabled":true,"max_connections":5}`, env(server, "KUBEVIRT_REDFISH_CONSOLE_ENABLED"): "",
	}},
	"server alone, with one replica": {"{controller: {enabled: false}, server: {replicas: 1}}", map[string]string{
		server + " " + pod + ".priorityClassName": "kubevirt-redfish", "PriorityClass/kubevirt-redfish .preemptionPolicy": "Never",
		controller: "absent", "PodDisruptionBudget/kubevirt-redfish": "absent", "PodDisruptionBudget/kubevirt-redfish-controller": "absent",
		"ValidatingWebhookConfiguration/kubevirt-redfish-guard": "absent", "CustomResourceDefinition/hostmaintenances.kubevirt-redfish.io": "absent",
	}},
	"pods": {`
image: {digest: "sha256:` + strings.Repeat("a", 64) + `", pullPolicy: Always, pullSecrets: [pull]}
logLevel: debug
server: {resources: {limits: {memory: 1Gi}}, nodeSelector: {infra: "true"}}
controller: {replicas: 1, tolerations: [{operator: Exists}], apiServerCIDRs: ["2001:db8::/64"]}`, map[string]string{
		controller + " " + container + "['image', 'imagePullPolicy']":              "registry.example.com/bmc@sha256:" + strings.Repeat("a", 64) + " Always",
		server + " " + pod + "['imagePullSecrets', 'nodeSelector', 'tolerations']": `[{"name":"pull"}] {"infra":"true"}`,
		server + " " + container + ".resources.limits.memory":                      "1Gi", controller + " " + pod + ".tolerations": `[{"operator":"Exists"}]`,
		env(controller, "LOG_LEVEL"): "debug", "PodDisruptionBudget/kubevirt-redfish-controller": "absent",
		"NetworkPolicy/kubevirt-redfish-controller .spec.ingress[0].from": `[{"ipBlock":{"cidr":"2001:db8::/64"}}]`,
	}},
	"pod annotations": {`
existingConfigSecret: own
server: {podAnnotations: {k8s.v1.cni.cncf.io/networks: '[{"name": "bmc"}]', inject: "false"}}
controller: {podAnnotations: {inject: "true"}}`, map[string]string{
		server + ` .spec.template.metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks`: `[{"name": "bmc"}]`,
		server + " .spec.template.metadata.annotations.inject":                          "false",
		controller + " .spec.template.metadata.annotations.inject":                      "true",
	}},
	"what clusters require": {`
networkPolicy: {enabled: false}
server:
  podLabels: {team: "007", example.com/tier: ""}
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: infra, operator: Exists}]}]}}}
  priorityClassName: "1e3"
  extraEnv: [{name: GODEBUG, value: fips140=on}, {name: HTTPS_PROXY, valueFrom: {secretKeyRef: {name: s, key: k}}}]
  serviceAccountAnnotations: {a: "true"}
controller:
  podLabels: {team: b}
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
  priorityClassName: system-cluster-critical
  extraEnv: [{name: GOGC, value: "50"}]
  serviceAccountAnnotations: {b: c}`, map[string]string{
		server + " .spec.template.metadata.labels":  `{"app.kubernetes.io/component":"server","app.kubernetes.io/name":"kubevirt-redfish","example.com/tier":"","team":"007"}`,
		server + " .spec.selector.matchLabels.team": "", controller + " .spec.template.metadata.labels.team": "b",
		server + " " + pod + ".affinity..key": "infra", controller + " " + pod + ".affinity..topologyKey": "zone",
		server + " " + pod + ".priorityClassName": "1e3", controller + " " + pod + ".priorityClassName": "system-cluster-critical",
		"PriorityClass/kubevirt-redfish": "absent", "PriorityClass/kubevirt-redfish-controller": "absent",
		env(server, "GODEBUG"): "fips140=on", env(server, "HTTPS_PROXY") + "From.secretKeyRef.name": "s", env(controller, "GOGC"): "50", env(controller, "GODEBUG"): "",
		"ServiceAccount/kubevirt-redfish .metadata.annotations": `{"a":"true"}`, "ServiceAccount/kubevirt-redfish-controller .metadata.annotations": `{"b":"c"}`,
		"NetworkPolicy/kubevirt-redfish": "absent", "NetworkPolicy/kubevirt-redfish-controller": "absent",
	}},
	"the chart's own priority classes stay when they are named": {"{server: {priorityClassName: kubevirt-redfish-controller}, controller: {priorityClassName: kubevirt-redfish}}", map[string]string{
		"PriorityClass/kubevirt-redfish .kind": "PriorityClass", "PriorityClass/kubevirt-redfish-controller .kind": "PriorityClass",
	}},
	"importer off": {"importer: {enabled: false}", map[string]string{env(server, "KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER"): "false"}},
	"importer image": {"importer: {image: 'mirror.example.com/bmc:1'}", map[string]string{
		env(server, "KUBEVIRT_REDFISH_DATAVOLUME_IMPORTER_IMAGE"): "mirror.example.com/bmc:1", env(server, "KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER"): "",
	}},
	"the controller binds the server": {"namespaces: [a]", map[string]string{firstFlag: "--server-role=kubevirt-redfish-members"}},
	"limited controller":              {"{namespaces: [a], controller: {namespaces: [b, c]}}", map[string]string{controller + " " + container + ".args[1:]": "--namespaces=b,c"}},
	"TLS version":                     {"config: {server: {tls: {min_version: 1.3}}}", map[string]string{firstFlag: "--tls-min-version=1.3"}},
	"cipher suites": {"config: {server: {tls: {cipher_suites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]}}}", map[string]string{
		firstFlag: "--tls-cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
	}},
	"Service port": {"expose: {port: 443}", map[string]string{
		service + " .spec.ports[0]['port', 'targetPort']": "443 redfish", firstFlag: "--bmc-url=https://kubevirt-redfish.bmc.svc:443",
		"NetworkPolicy/kubevirt-redfish .spec.ingress[0].ports[0].port": "8443", // the pod's
	}},
	"LoadBalancer port": {"expose: {type: LoadBalancer, host: bmc.example.com, port: 443}", map[string]string{firstFlag: "--bmc-url=https://bmc.example.com:443"}},
	"values that --reuse-values leaves unset": {`
{networkPolicy: null, importer: null, expose: {port: null},
 server: {podLabels: null, affinity: null, priorityClassName: null, extraEnv: null, serviceAccountAnnotations: null},
 controller: {podLabels: null, affinity: null, priorityClassName: null, extraEnv: null, serviceAccountAnnotations: null, namespaces: null}}`, map[string]string{
		service + " .spec.ports[0].port": "8443", firstFlag: "--server-role=kubevirt-redfish-members", "NetworkPolicy/kubevirt-redfish .kind": "NetworkPolicy",
		server + " " + pod + ".priorityClassName": "kubevirt-redfish", controller + " " + pod + ".priorityClassName": "kubevirt-redfish-controller",
	}},
	"names that look like numbers or booleans": {`
namespaces: ["0123", "no", "1e3"]
image: {tag: "1.10", pullSecrets: ["007"]}
admin: {existingSecret: "true"}
expose: {type: Ingress, host: "null", ingressClassName: "on"}
tls: {existingSecret: "1.5"}
trustedCA: {existingConfigMap: "y"}
rbac: {clusterWide: false, vmCredentialNamespaces: ["0x1f"]}`, map[string]string{
		configFile + " .chassis[*].namespace": "0123 no 1e3", "RoleBinding/kubevirt-redfish@0123 .metadata.namespace": "0123",
		server + " " + container + ".image": "registry.example.com/bmc:1.10",
	}},
}

func TestValuesRenderValidObjectsAndConfiguration(t *testing.T) {
	render(t, "") // skips without Helm
	for name, tt := range renderings {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := render(t, tt.values)
			for query, want := range tt.want {
				require.Equal(t, want, all.get(t, query), query)
			}
			requireValidTypes(t, all)
			if text := all.configText(t); text != nil {
				harness.Product(t).Start(t, nil, "config", "check", harness.File(t, string(text))).Finish(t, 0)
			}
		})
	}
}

// requireValidTypes decodes the built-in kinds strictly.
func requireValidTypes(t *testing.T, all objects) {
	t.Helper()
	for key, o := range all {
		version, _ := o["apiVersion"].(string)
		kind, _ := o["kind"].(string)
		if typed, err := scheme.Scheme.New(schema.FromAPIVersionAndKind(version, kind)); err == nil {
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o, typed, true), key)
		}
	}
}

func TestBadValuesAreRefused(t *testing.T) {
	for values, want := range map[string]string{
		"image: {repository: ''}":                                                               "set image.repository",
		"image: {repository: 'registry.example.com/bmc:v1'}":                                    "put a tag in image.tag",
		"image: {tag: 1.10}":                                                                    "tag",
		"namespace: [a]":                                                                        "namespace",
		"namespaces: [a, a]":                                                                    "namespaces",
		"namespaces: ['a b']":                                                                   "namespaces",
		"rbac: {clusterWide: 'false'}":                                                          "clusterWide",
		"expose: {type: route}":                                                                 "type",
		"expose: {type: Route}":                                                                 "needs a DNS name in expose.host",
		"expose: {type: Ingress, host: 192.0.2.1}":                                              "needs a DNS name in expose.host",
		"expose: {host: 'https://bmc.example.com'}":                                             "host",
		"expose: {host: 'bmc.example.com:8443'}":                                                "host",
		"controller: {bmcURL: 'https://bmc.example.com/redfish'}":                               "bmcURL",
		"tls: {existingSecret: a, certManager: {issuerRef: {name: b}}}":                         "only one of",
		"tls: {certManager: {issuerRef: {kind: Issuer}}}":                                       "name",
		"tls: {clientCA: ca.crt}":                                                               "clientCA",
		"{tls: {clientCA: " + pem + "}, expose: {type: Ingress, host: a}}":                      "does not work with an Ingress",
		"{tls: {clientCA: " + pem + "}, config: {server: {tls: {enabled: false}}}}":             "have no effect",
		"trustedCA: {existingConfigMap: a, bundle: " + pem + "}":                                "only one of",
		"config: {server: {port: 443}}":                                                         "cannot change",
		"config: {chassis: [{name: a, namespace: a, vm_selectr: {}}]}":                          "vm_selectr",
		"config: {authentication: {users: [{username: u, password: 0123, chassis: ['*']}]}}":    "password",
		"config: {authentication: {users: [{username: admin, password: x, chassis: ['*']}]}}":   "has a user admin",
		"config: {authentication: {users: [{username: u, password: x, chassis: [elsewhere]}]}}": `unknown chassis "elsewhere"`,
		"config: {console: {enabled: true}}":                                                    "set console.enabled instead",
		"console: {enabled: 'false'}":                                                           "enabled",
		"config: {datavolume: {builtin_importer: false}}":                                       "set importer.enabled instead",
		"expose: {port: 0}":                                                                     "port",
		"server: {podLabels: {app.kubernetes.io/component: x}}":                                 "server.podLabels cannot set",
		"controller: {podLabels: {app.kubernetes.io/name: x}}":                                  "controller.podLabels cannot set",
		"server: {podLabels: {a: 'b c'}}":                                                       "podLabels",
		"server: {affinity: {nodeAfinity: {}}}":                                                 "nodeAfinity",
		"server: {extraEnv: [{name: GOGC, value: 50}]}":                                         "extraEnv",
		"server: {extraEnv: [{name: CONFIG_PATH, value: a}]}":                                   "server.extraEnv sets CONFIG_PATH",
		"controller: {extraEnv: [{name: A}, {name: A}]}":                                        "controller.extraEnv sets A",
		"server: {extraEnv: [{name: KUBEVIRT_REDFISH_CONSOLE_ENABLED, value: 'true'}]}":         "use the value console.enabled",
		"{networkPolicy: {enabled: false}, controller: {apiServerCIDRs: [192.0.2.0/24]}}":       "has no effect",
		"server: {extraEnv: [{name: KUBEVIRT_REDFISH_SERVER_TLS_MIN_VERSION, value: '1.2'}]}":   "use the value config.server.tls.min_version",
		"rbac: {auditOnlyPolicies: [kubevirt-redfish-protected-namespaces]}":                    "auditOnlyPolicies",
		"rbac: {auditOnlyPolicies: [kubevirt-redfish-volume]}":                                  "kubevirt-redfish-volumes",
		"rbac: {vmWebhookFields: [template.spec.volumes]}":                                      "cannot admit",
		"rbac: {vmWebhookFields: [template.spec.networks]}":                                     "cannot admit",
		"rbac: {vmWebhookFields: [devices.disks]}":                                              "cannot admit",
		"rbac: {vmWebhookFields: [devices.gpus]}":                                               "cannot admit",
		"rbac: {vmWebhookFields: [template.labels.sidecar.istio.io/inject]}":                    "cannot admit",
		"rbac: {vmWebhookFields: [status.volumeRequests]}":                                      "cannot admit",
		"rbac: {vmWebhookFields: [template.annotations.k8s.v1.cni.cncf.io/networks]}":           "cannot admit",
		"rbac: {vmWebhookFields: [spec.template.spec.tolerations]}":                             "as the server's refusal does",
		"rbac: {vmWebhookFields: ['labels.*']}":                                                 "as the server's refusal does",
		"admin: {enabled: false}":                                                               "needs a user",
		"{existingConfigSecret: a, config: {system_id_convention: legacy}}":                     "have no effect",

		"config: {server: {tls: {min_version: 1.3, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]}}}": "apply only to TLS 1.2",
	} {
		t.Run(values, func(t *testing.T) {
			t.Parallel()
			args := templateArgs(setImage)
			if strings.Contains(values, "repository") {
				args = templateArgs()
			}
			_, log, err := helm(t, values, args...)
			require.Error(t, err)
			require.Contains(t, log, want)
		})
	}
}

func TestPodsRestartOnlyForSettingsThatTheyDoNotReload(t *testing.T) {
	const template = server + " .spec.template"
	before := render(t, "").get(t, template)
	for values, restarts := range map[string]bool{
		"namespaces: [a]": false,
		"{console: {enabled: true}, config: {console: {max_connections: 5}}}":             false,
		"config: {authentication: {users: [{username: u, password: x, chassis: ['*']}]}}": false,
		"config: {datavolume: {storage_class: a}, events: {destinations: {hosts: [a]}}}":  false,
		"expose: {host: bmc.example.com}":                                                 true,
		"config: {system_id_convention: legacy}":                                          true,
		"config: {authentication: {kubernetes: {enabled: true}}}":                         true,
		"config: {datavolume: {vm_update_timeout: 1m}}":                                   true,
		"trustedCA: {bundle: " + pem + "}":                                                true,
	} {
		require.Equal(t, restarts, render(t, values).get(t, template) != before, values)
	}
	require.NotEqual(t, render(t, "proxy: {httpProxy: a}").get(t, template), render(t, "proxy: {httpProxy: b}").get(t, template))
}
