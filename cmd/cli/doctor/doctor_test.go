package doctor

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

const (
	mountedConfig = "volumeMounts: [{name: c, mountPath: /app/config}, {name: t, mountPath: /app/tls}]"
	configVolumes = "{name: c, secret: {secretName: kubevirt-redfish-secret}}, {name: t, secret: {secretName: given}}"
	bindSite      = "{roleRef: {kind: ClusterRole, name: kubevirt-redfish-role}, subjects: [{kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}]}"
	loadBalanced  = "{spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: [{ip: 192.0.2.7}]}}}"
	toServer      = "rules: [{host: " + host + ", http: {paths: [{backend: {service: {name: kubevirt-redfish}}}]}}]"
)

func (o objects) and(more objects) objects {
	all := maps.Clone(o)
	maps.Copy(all, more)
	return all
}

var (
	serverOnly   = objects{controllerKey: gone, webhookKey: gone, planeCRDKey: gone}
	perNamespace = objects{vmBindingKey: gone, "RoleBinding site/vms": bindSite}
	oldCDI       = objects{"CDI /cdi": "status: {observedVersion: v1.65.0}", cdiCRDKey: skipsVerificationFor("imageio")}
	noImporter   = oldCDI.and(objects{"ClusterRoleBinding /kubevirt-redfish-importer": gone})
	givenFiles   = objects{tlsKey: gone, "Secret ~/given": keyPair("our CA", year, host), serverKey: serverWith(mountedConfig+`, env: [
  {name: KUBEVIRT_REDFISH_SERVER_TLS_CERT_FILE, value: /app/tls/tls.crt}, {name: KUBEVIRT_REDFISH_SERVER_TLS_KEY_FILE, value: tls/tls.key}]`, configVolumes)}
	edgeRoute    = objects{tlsKey: gone, configKey: configWith("server: {tls: {enabled: false}}"), routeKey: "spec: {tls: {termination: edge}}"}
	passwordFile = objects{
		configKey: configWith("authentication: {users: [{username: admin, password: {file: /app/tls/password}, chassis: [site]}]}"),
		serverKey: serverWith(mountedConfig, configVolumes), "Secret ~/given": data("password", []byte(password)),
	}
	generating        = objects{serverKey: serverWith(mountedConfig+", args: [serve, --admin-password-secret=admin]", configVolumes)}
	bindingController = objects{
		controllerKey: controllerWith("--bmc-url=https://" + host + ", --server-role=" + membersRole),
		"ClusterRole /binder": `rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [create, list, watch, delete]},
  {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [bind], resourceNames: [` + membersRole + `]}]`,
		"ClusterRoleBinding /binder":       bindingTo(controllerName, "binder"),
		policyKind + " /" + bindingsPolicy: "{}",
		policyKind + "Binding /any-name":   "spec: {policyName: " + bindingsPolicy + ", validationActions: [Audit, Deny]}",
	}
	withCA       = objects{configKey: configWith("datavolume: {cert_config_map: ca}")}
	consolesOn   = objects{configKey: configWith("console: {enabled: true}")}
	withConsoles = consolesOn.and(objects{"RoleBinding site/console": strings.Replace(bindSite, "-role", "-console", 1)})
)

func ingressWith(secret string) objects {
	return objects{routeKey: gone, "Ingress ~/in": "spec: {tls: [{hosts: [" + host + "], secretName: " + secret + "}], " + toServer + "}"}
}

func installedPlane(spec string) objects {
	const members = "[{name: prod-0, installed: true}, {name: prod-1, installed: true}, {name: prod-2, installed: true}]"
	return objects{"VirtualizedControlPlane site/prod": "{metadata: {uid: prod}, spec: {replicas: 3, " + spec + "}, status: {members: " + members + "}}"}
}

// checkedPlane has a target cluster, and a verdict with these JSON fields.
func checkedPlane(fields string) objects {
	return installedPlane("health: {target: {secretName: s}}").and(objects{
		"VirtualMachine site/prod-0": `metadata: {labels: {vcp-cluster: prod}, annotations: {kubevirt-redfish.io/target-health: '{"v":1,` + fields + `}'},
		  ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: prod, uid: prod, controller: true}]}`,
	})
}

// stalledPlane has no installed member, and this reason in its condition EtcdVerified.
func stalledPlane(reason string) objects {
	status := "{conditions: [{type: EtcdVerified, status: 'False', reason: " + reason + "}]}"
	return objects{"VirtualizedControlPlane site/prod": "{metadata: {uid: prod}, spec: {replicas: 3}, status: " + status + "}"}
}

func problems(r report) report { return r.With(failed, warning, preflight.NotChecked) }

func checksOf(r report) []preflight.Check {
	return distinct(r, func(r result) preflight.Check { return r.Check })
}

func TestSoundInstallationsPass(t *testing.T) {
	ca, _ := certificatePEM("our CA", year)
	for name, changes := range map[string]objects{
		"base":                      {},
		"connected control plane":   installedPlane("health: {target: {secretName: s}}"),
		"a missed check":            checkedPlane(`"unknown":true,"problem":"timeout"`),
		"failed installation":       stalledPlane("AwaitingInstallation"),
		"etcd-health is accepted":   installedPlane("acceptedRules: [etcd-health]"),
		"server only":               serverOnly,
		"per-namespace RBAC":        perNamespace,
		"consoles":                  withConsoles,
		"built-in importer":         oldCDI.and(objects{configKey: configWith("datavolume: {insecure_hosts: [192.0.2.0/24]}")}),
		"mounted key pair":          givenFiles,
		"password file":             passwordFile,
		"edge Route":                edgeRoute,
		"Ingress":                   ingressWith("kubevirt-redfish-tls"),
		"Ingress with its own key":  ingressWith("edge").and(objects{"Secret ~/edge": keyPair("our CA", year, host), tlsKey: keyPair("our CA", year, serviceHost)}),
		"LoadBalancer with a name":  {routeKey: gone, serviceKey: loadBalanced},
		"not exposed":               {routeKey: gone, controllerKey: controllerWith("--leader-elect")},
		"another Service's Route":   {"Route ~/other": "spec: {host: other.example.com, to: {name: other}}"},
		"only control planes":       {configKey: configWith("chassis: null")},
		"CA bundle":                 withCA.and(objects{"ConfigMap site/ca": fmt.Sprintf("data: {ca.crt: %q}", ca)}),
		"empty profile":             {"StorageProfile /fast": "status: null"},
		"own modes without profile": {"StorageProfile /fast": gone, configKey: configWith("datavolume: {access_mode: ReadWriteOnce}")},
		"importer off":              noImporter.and(objects{configKey: configWith("datavolume: {builtin_importer: false}")}),
		"another importer tag":      oldCDI.and(objects{configKey: configWith("datavolume: {importer_image: 'kubevirt-redfish:v2'}")}),
		"generated password":        generating.and(objects{"RoleBinding ~/admin": bindingTo(serverName, "secrets"), "ClusterRole /secrets": allows("", "secrets", "'*'")}),
		"limited controller":        narrow(),
		"controller binds server":   bindingController,
		"Service port":              {routeKey: gone, serviceKey: "spec: {ports: [{port: 443}]}", controllerKey: controllerWith("--bmc-url=https://" + serviceHost)},
		"CDI without a schema":      noImporter.and(objects{cdiCRDKey: "spec: {versions: [{name: v1beta1, schema: {openAPIV3Schema: {x-kubernetes-preserve-unknown-fields: true}}}]}"}),
		"new CDI, no importer":      noImporter.and(objects{cdiCRDKey: sound[cdiCRDKey]}),
		"downstream CDI version":    {"CDI /cdi": "status: {observedVersion: 4.22.0}"},
		"-config and a subPath": {configKey: gone, "ConfigMap ~/c": fmt.Sprintf("data: {k: %q}", configText("{}")), serverKey: serverWith(
			"args: [-config, /etc/r.yaml], volumeMounts: [{name: c, mountPath: /etc/r.yaml, subPath: p}]", "{name: c, configMap: {name: c, items: [{key: k, path: p}]}}")},
		"projected volume": {serverKey: serverWith("volumeMounts: [{name: c, mountPath: /etc/kubevirt-redfish}]",
			"{name: c, projected: {sources: [{configMap: {name: other}}, {secret: {name: kubevirt-redfish-secret}}]}}")},
	} {
		t.Run(name, func(t *testing.T) { require.Empty(t, problems(newCluster(changes).run(t))) })
	}
	require.Equal(t, []preflight.Check{
		"server", "controller", "version", "crds", "configuration", "chassis", "system-ids", "mac-address", "server-rbac", "controller-rbac", "server-scope", "controller-scope",
		"policies", "kubevirt", "cdi", "storage", "exposure", "bmc-url", "certificate", "guard", "fencing", "unverified-https",
	}, checksOf(newCluster().runAll(t)))
}

func TestLegacyInstallationOnlyWarnsOfPermissionsWithFallbacks(t *testing.T) {
	var documented struct {
		Rules []any `json:"rules"`
	}
	require.NoError(t, yaml.Unmarshal(must(os.ReadFile("../../../test/e2e/testdata/documented-clusterrole.yaml")), &documented))
	found := problems(newCluster(serverOnly, edgeRoute, noImporter, objects{
		"ClusterRole /kubevirt-redfish-role": string(must(yaml.Marshal(documented))), "Role ~/kubevirt-redfish-own": gone, "ClusterRole /kubevirt-redfish-identity": gone,
	}).run(t))
	require.Equal(t, found, found.With(warning))
	require.Equal(t, []preflight.Check{"server-rbac"}, checksOf(found))
}

func TestPermissionToReadTheSerialLogIsRequiredOnlyWithoutRebootPolicy(t *testing.T) {
	const (
		allButPods = "{apiGroups: [kubevirt.io, subresources.kubevirt.io, cdi.kubevirt.io], resources: ['*'], verbs: ['*']}, " +
			"{apiGroups: ['', events.k8s.io], resources: [secrets, configmaps, events, persistentvolumeclaims], verbs: ['*']}"
		gateOn = "spec: {configuration: {developerConfiguration: {featureGates: [RebootPolicy]}}}"
	)
	for missing, granted := range map[string]string{"pods/log": "pods", "pods": "pods/log"} {
		role := objects{"ClusterRole /kubevirt-redfish-role": "rules: [" + allButPods + ", {apiGroups: [''], resources: [" + granted + "], verbs: ['*']}]"}
		for kubeVirt, want := range map[string]preflight.Status{
			"{status: {observedKubeVirtVersion: v1.7.0}}":                 failed,
			"{status: {observedKubeVirtVersion: v1.8.0}}":                 failed,
			"{status: {observedKubeVirtVersion: v1.8.0}, " + gateOn + "}": warning,
			"{status: {observedKubeVirtVersion: v1.9.0}}":                 warning,
		} {
			t.Run(missing+" "+kubeVirt, func(t *testing.T) {
				all := newCluster(role, noImporter, objects{kubeVirtKey: kubeVirt}).run(t)
				found := slices.DeleteFunc(all, func(r result) bool { return r.Check != "server-rbac" })
				require.Len(t, found, 1)
				require.Equal(t, want, found[0].Status, found)
				require.Equal(t, want == failed, strings.Contains(found[0].Reason, "an installer on a used disk runs again"))
				require.Regexp(t, `^kubectl patch clusterrole kubevirt-redfish-role .*"`+missing+`"`, found[0].Fix)
			})
		}
	}
}

// fault is a change that must cause one problem. says matches its reason and fix.
type fault struct {
	changes objects
	status  preflight.Status
	says    string
}

func waitingPod(reason string) objects {
	return objects{serverKey: "status: {availableReplicas: 0}", "Pod ~/p": `{metadata: {labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}},
  status: {containerStatuses: [{name: c, image: "img:1", state: {waiting: {reason: ` + reason + `}}}]}}`}
}

func vmRoleWith(rules string) objects {
	return objects{"ClusterRole /kubevirt-redfish-role": "rules: [{apiGroups: [kubevirt.io, ''], resources: ['*'], verbs: ['*']}, " + rules + "]"}
}

var faults = map[preflight.Check]map[string]fault{
	"server": {
		"absent":         {objects{serverKey: gone}, failed, "does not exist.*--namespace"},
		"scaled to zero": {objects{serverKey: "spec: {replicas: 0}"}, failed, "kubectl scale deployment kubevirt-redfish -n kubevirt-redfish"},
		"image":          {waitingPod("ImagePullBackOff"), failed, "0 of 2.*push the image img:1"},
		"crash":          {waitingPod("CrashLoopBackOff"), failed, "kubectl logs p -n kubevirt-redfish -c c --previous"},
		"one replica":    {objects{serverKey: "status: {availableReplicas: 1}"}, warning, "1 of 2"},
		"stuck rollout":  {objects{serverKey: "status: {replicas: 3, updatedReplicas: 1}"}, warning, "rollout has not finished"},
	},
	"controller": {
		"unavailable": {objects{controllerKey: "status: {availableReplicas: 0}"}, failed, "kubevirt-redfish-controller has 0 of 2"},
		"absent":      {objects{controllerKey: gone, "VirtualizedControlPlane site/prod": "{}"}, failed, "site/prod.*controller.enabled"},
		"unmanaged":   {narrow().and(objects{"VirtualizedControlPlane other/prod": "{}"}), warning, "does not manage the control planes in namespace other"},
	},
	"connections": {
		"installed":                    {installedPlane(""), warning, "in namespace site, prod is not connected.*connect prod -n site.*acceptedRules"},
		"the Secret has never existed": {checkedPlane(`"notConnected":true`), warning, "prod is not connected"},
		"only nodes":                   {checkedPlane(`"nodesOnly":true`), warning, "prod reports only on its API server and nodes.*kubectl patch vcp prod -n site"},
		"permissions are missing":      {checkedPlane(`"limited":true`), warning, "prod lacks permissions.*connect prod -n site"},
		"members without an agent":     {stalledPlane("EtcdNotVerified"), warning, "prod is not connected"},
	},
	"reset-protection": {
		"stored default": {installedPlane("acceptedRules: [etcd-health], bmc: {resetProtection: Warn}"), warning, `site/prod.*kubectl patch vcp prod -n site.*"resetProtection":null`},
	},
	"policies": {
		"absent":              {objects{policyKind + " /" + importerRole: gone}, warning, "do not exist.*: kubevirt-redfish-importer\\. with Helm"},
		"unbound":             {objects{policyKind + "Binding /" + importerRole: gone}, warning, "no binding with the action Deny: kubevirt-redfish-importer\\."},
		"audit only":          {objects{policyKind + "Binding /" + importerRole: "spec: {validationActions: [Warn, Audit]}"}, warning, "rbac.auditOnlyPolicies"},
		"of an optional role": {objects{"ClusterRole /kubevirt-redfish-maintainer": "{}"}, warning, "do not exist.*: kubevirt-redfish-maintainer"},
		"for deletions":       {objects{policyKind + " /kubevirt-redfish-protected-namespaces": gone}, warning, "do not exist.*: kubevirt-redfish-protected-namespaces"},
		"for bindings":        {bindingController.and(objects{policyKind + " /" + bindingsPolicy: gone}), warning, bindingsPolicy},
		"another account": {objects{
			serverKey: "spec: {template: {spec: {serviceAccountName: mine}}}", "ClusterRole /all": allows("'*'", "'*'", "'*'"), "ClusterRoleBinding /all": bindingTo("mine", "all"),
		}, warning, "uses the ServiceAccount mine"},
	},
	"crds": {
		"absent":   {objects{planeCRDKey: gone}, failed, "kubectl apply .* manifests/base/crd/kubevirt-redfish.io_virtualizedcontrolplanes.yaml"},
		"outdated": {objects{planeCRDKey: "spec: {versions: [{name: v1alpha1}]}"}, warning, "virtualizedcontrolplanes.*drops new fields"},
		"deleted":  {objects{planeCRDKey: `metadata: {deletionTimestamp: "2029-01-01T00:00:00Z"}`}, failed, "being deleted"},
	},
	"configuration": {
		"absent":               {objects{configKey: gone}, failed, "key config.yaml of Secret kubevirt-redfish-secret, does not exist"},
		"invalid":              {objects{configKey: configWith("server: {port: 0}")}, failed, `server.port \(line 1\): must be`},
		"unknown key":          {objects{configKey: configWith(`"a\eb": 1`)}, warning, "a b .*unknown key"},
		"password as an alias": {objects{configKey: data("config.yaml", []byte("password: *"+password))}, failed, "YAML.*config check"},
		"password as a key": {
			objects{configKey: configWith("authentication: {users: [{username: a, password: a, " + password + ": 1, chassis: [site]}]}")}, failed, "authentication.*line 1",
		},
		"all chassis without a role": {
			objects{configKey: configWith("authentication: {users: [{username: root, password: " + password + ", chassis: ['*']}]}")},
			warning, `users\[0\].role.*the user root is an Operator.*Administrator`,
		},
		"empty password file": {passwordFile.and(objects{"Secret ~/given": data("password", []byte("\n"))}), failed, "user admin.*key password of Secret given"},
		"override": {objects{"Secret ~/env": data("port", []byte(password)), serverKey: serverWith(
			mountedConfig+", env: [{name: KUBEVIRT_REDFISH_SERVER_PORT, valueFrom: {secretKeyRef: {name: env, key: port}}}]", configVolumes)}, failed, "KUBEVIRT_REDFISH_SERVER_PORT"},
	},
	"chassis": {
		"no namespace": {objects{"Namespace /site": gone, "VirtualMachine site/a": gone}, failed, "kubectl create namespace site"},
		"no label":     {objects{"VirtualMachine site/a": "metadata: {labels: null}"}, warning, "kubectl label vm NAME -n site redfish-enabled=true"},
		"wrong name":   {objects{configKey: configWith("chassis: [{name: site, namespace: site, vm_selector: {names: [b]}}]")}, warning, "none of the VMs.*vm_selector"},
		"none":         {serverOnly.and(objects{configKey: configWith("chassis: null")}), warning, "exposes no VM"},
	},
	"server-rbac": {
		"no binding": {objects{vmBindingKey: gone}, failed, "in namespace site: list, watch, patch virtualmachines.kubevirt.io;.*" +
			"kubectl create rolebinding kubevirt-redfish-role-manual -n site --clusterrole=kubevirt-redfish-role --serviceaccount=kubevirt-redfish:kubevirt-redfish"},
		"a control plane's namespace": {perNamespace.and(objects{"VirtualizedControlPlane other/prod": "{}"}), failed, "in namespace other"},
		"with a fallback": {
			vmRoleWith("{apiGroups: [cdi.kubevirt.io], resources: ['*'], verbs: ['*']}"), warning,
			`update virtualmachines.subresources.kubevirt.io/start.*kubectl patch clusterrole kubevirt-redfish-role --type=json -p '\[.*"virtualmachines/start"`,
		},
		"no virtual media":   {vmRoleWith("{apiGroups: [subresources.kubevirt.io], resources: ['*'], verbs: ['*']}"), failed, "create, patch, delete datavolumes"},
		"member credentials": {objects{"RoleBinding ~/kubevirt-redfish-own": gone}, failed, "--role=kubevirt-redfish-own"},
		"no own role":        {serverOnly.and(objects{"Role ~/kubevirt-redfish-own": gone}), warning, "manifests/base/server/own.yaml"},
		"admin Secret":       {generating, warning, "get, list, watch, update secrets admin.*helm upgrade"},
		"token reviews":      {objects{configKey: configWith("authentication: {kubernetes: {enabled: true}}")}, failed, "tokenreviews.*manifests/rbac/reviews.yaml"},
		"consoles": {consolesOn, failed, "in namespace site: get virtualmachineinstances.subresources.kubevirt.io/console;.*" +
			"kubectl create rolebinding kubevirt-redfish-console-manual -n site --clusterrole=kubevirt-redfish-console"},
		"consoles by variable": {objects{"ConfigMap ~/kubevirt-redfish-proxy": `data: {KUBEVIRT_REDFISH_CONSOLE_ENABLED: "true"}`}, failed, "kubevirt-redfish-console"},
		"no screenshots": {withConsoles.and(objects{"ClusterRole /kubevirt-redfish-console": `rules: [{apiGroups: [subresources.kubevirt.io], verbs: [get],
  resources: [virtualmachineinstances/console, virtualmachineinstances/vnc]}]`}), failed, "site: get virtualmachineinstances.subresources.kubevirt.io/vnc/screenshot.*kubectl patch clusterrole"},
	},
	"controller-rbac": {
		"no binding":       {objects{"ClusterRoleBinding /kubevirt-redfish-controller": gone}, failed, "cluster-wide.*kubectl create clusterrolebinding"},
		"empty role":       {objects{"Role ~/kubevirt-redfish-controller": "rules: [{apiGroups: [''], resources: ['*'], verbs: ['*']}]"}, failed, "leases.*kubectl patch role .* -n kubevirt-redfish"},
		"listed namespace": {narrow().and(objects{"RoleBinding site/controller": gone}), failed, "in namespace site.*create rolebinding kubevirt-redfish-controller-namespace -n site.*kubectl apply"},
		"narrow role only": {narrow().and(objects{controllerKey: controllerWith("--bmc-url=https://" + host)}), failed, "has no --namespaces.*controller-namespace.yaml in each of them$"},
		"absent namespace": {narrow().and(objects{controllerKey: controllerWith("--bmc-url=https://" + host + ", '--namespaces=site,typo'")}), warning, "Namespace typo"},
		"server binding":   {bindingController.and(objects{"ClusterRoleBinding /binder": gone}), failed, "bind clusterroles.*helm upgrade"},
		"preflight":        {objects{"ClusterRoleBinding /kubevirt-redfish-preflight": gone}, warning, "resourcequotas"},
	},
	"kubevirt": {
		"absent": {objects{kubeVirtKey: gone}, failed, "not deployed"},
		"gate and log off": {objects{kubeVirtKey: `spec: {configuration: {virtualMachineOptions: {disableSerialConsoleLog: {}},
  developerConfiguration: {disabledFeatureGates: [RebootPolicy]}}}`}, warning, "kubectl patch kubevirt .*disableSerialConsoleLog"},
		"unsupported": {objects{kubeVirtKey: `{status: {observedKubeVirtVersion: v1.6.2},
  spec: {configuration: {developerConfiguration: {featureGates: [RebootPolicy, DeclarativeHotplugVolumes]}}}}`}, warning, "1.7 or later"},
	},
	"cdi": {
		"absent":      {objects{"CDI /cdi": gone, cdiCRDKey: gone}, failed, "not deployed"},
		"unsupported": {objects{"CDI /cdi": "status: {observedVersion: v1.63.1}"}, warning, "1.64 or later"},
	},
	"storage": {
		"no default":      {objects{"StorageClass /fast": "metadata: {annotations: null}"}, failed, "no default.*one of: fast"},
		"chassis's class": {objects{configKey: configWith("chassis: [{name: site, namespace: site, datavolume: {storage_class: slow}}]")}, failed, `"slow" does not exist`},
		"override":        {objects{"ConfigMap ~/kubevirt-redfish-proxy": "data: {KUBEVIRT_REDFISH_DATAVOLUME_STORAGE_CLASS: slow}"}, failed, `"slow" does not exist`},
		"shared Longhorn": {objects{
			"StorageClass /fast": "{provisioner: driver.longhorn.io, parameters: {migratable: 'true'}}", configKey: configWith("datavolume: {share_imports: true}"),
		}, warning, "share_imports"},
		"other modes": {objects{configKey: configWith("datavolume: {access_mode: ReadWriteMany}")}, warning, "may never bind"},
	},
	"exposure": {
		"no Service":         {objects{serviceKey: gone}, failed, "No Service"},
		"edge to TLS":        {objects{routeKey: "spec: {tls: {termination: edge}}"}, failed, "plain HTTP.*passthrough"},
		"passthrough to TCP": {objects{configKey: edgeRoute[configKey]}, failed, "sends TLS"},
		"plain NodePort":     {edgeRoute.and(objects{serviceKey: "spec: {type: NodePort}"}), warning, "without TLS"},
		"no address":         {objects{serviceKey: "spec: {type: LoadBalancer}"}, warning, "has no address"},
	},
	"bmc-url": {
		"in-cluster": {objects{controllerKey: controllerWith("--leader-elect")}, warning, serviceHost + `.*kubectl patch deployment.*"--bmc-url=https://` + host + `"`},
		"NodePort": {
			objects{controllerKey: controllerWith("--leader-elect"), routeKey: gone, serviceKey: "spec: {type: NodePort, ports: [{nodePort: 30443}]}"}, warning, "https://HOST:30443",
		},
		"port":    {objects{controllerKey: controllerWith("--leader-elect"), routeKey: gone, serviceKey: "spec: {ports: [{port: 443}]}"}, failed, "no port 8443.*" + serviceHost + ":443"},
		"invalid": {objects{controllerKey: controllerWith("--bmc-url, 'https://a:" + password + "@b'")}, failed, "form"},
		"scheme":  {edgeRoute.and(objects{controllerKey: controllerWith("--leader-elect"), routeKey: gone}), failed, "--bmc-url=http://" + serviceHost + ":8443"},
	},
	"certificate": {
		"tls.hosts": {objects{configKey: configWith("server: {tls: {hosts: [new.example.com]}}")}, failed, `new.example.com \(server.tls.hosts\).*kubectl delete secret`},
		"Route":     {objects{routeKey: "spec: {host: new.example.com}"}, failed, `\(Route kubevirt-redfish\).*add new.example.com to server.tls.hosts`},
		"bmc-url":   {objects{controllerKey: controllerWith("--bmc-url, 'https://192.0.2.9:8443'")}, failed, "192.0.2.9 .the controller's --bmc-url"},
		"address":   {objects{serviceKey: loadBalanced}, warning, "192.0.2.7 .LoadBalancer"},
		"passthrough Ingress": {objects{tlsKey: keyPair("our CA", year, serviceHost), routeKey: gone}.and(serverOnly).and(objects{
			"Ingress ~/in": `{metadata: {annotations: {nginx.ingress.kubernetes.io/ssl-passthrough: "true"}}, spec: {` + toServer + "}}",
		}), failed, "Ingress in.*have a certificate issued"},
		"shared with Ingress": {ingressWith("kubevirt-redfish-tls").and(objects{tlsKey: keyPair("our CA", year, serviceHost)}), failed, "Ingress in"},
		"Ingress's own":       {ingressWith("edge").and(objects{"Secret ~/edge": keyPair("our CA", year, serviceHost)}), failed, "Secret edge does not cover"},
		"expired":             {givenFiles.and(objects{"Secret ~/given": keyPair("our CA", -time.Hour, host)}), failed, "expired on 2029-12-31.*in Secret given"},
		"expiring":            {objects{tlsKey: keyPair("our CA", 10*24*time.Hour, host)}, warning, "expires on 2030-01-11.*renewed"},
		"not yet valid":       {objects{tlsKey: keyPair("our CA", 3*year, host)}, failed, "not valid before"},
		"unrelated CA":        {objects{tlsKey: withUnrelatedCA(host)}, warning, "unable to verify.*Certificate 2 of the chain"},
		"no key":              {objects{tlsKey: data("tls.key", []byte(password))}, failed, "private key"},
		"cipher suites":       {objects{configKey: configWith("server: {tls: {cipher_suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]}}")}, failed, "must include TLS_ECDHE_ECDSA"},
		"not stored":          {objects{tlsKey: gone}, warning, "at each start"},
	},
	"guard": {
		"absent":          {objects{webhookKey: gone}, failed, "does not exist.*webhook.yaml"},
		"no caBundle":     {objects{webhookKey: webhookWith("")}, failed, "no caBundle"},
		"wrong namespace": {objects{webhookKey: webhookWith(`{"op": "add", "path": "/clientConfig/service/namespace", "value": "old"}`)}, failed, "namespace old.*kubectl patch"},
		"outdated": {
			objects{webhookKey: webhookWith(`{"op": "add", "path": "/clientConfig/caBundle", "value": "Y2E="}, {"op": "remove", "path": "/rules/1"}`)},
			failed, "no rule for .*pods",
		},
	},
	"ca-bundles": {
		"absent": {withCA, failed, "kubectl create configmap ca -n site"},
		"no PEM": {withCA.and(objects{"ConfigMap site/ca": "data: {ca.crt: text}"}), failed, "no PEM.*kubectl replace"},
	},
	"iso-verification": {
		"off for all servers": {objects{configKey: configWith("datavolume: {allow_insecure_tls: true}")}, warning, "allow_insecure_tls.*insecure_hosts"},
	},
	"unverified-https": {
		"configured":     {noImporter.and(objects{configKey: configWith("datavolume: {insecure_hosts: [192.0.2.0/24]}")}), failed, "insecure_hosts.*--clusterrole=kubevirt-redfish-importer"},
		"importer off":   {oldCDI.and(objects{configKey: configWith("datavolume: {insecure_hosts: [192.0.2.0/24], builtin_importer: false}")}), failed, "which is off"},
		"importer_image": {oldCDI.and(objects{configKey: configWith("datavolume: {importer_image: 'mirror:5000/bmc:v1'}")}), warning, "denied.*importer.image=mirror:5000/bmc:v1"},
		"server's image": {oldCDI.and(objects{
			configKey: configWith("datavolume: {insecure_hosts: [192.0.2.0/24]}"), serverKey: serverWith(mountedConfig+", image: mirror/kubevirt-redfish", configVolumes),
		}), failed, "they run mirror/kubevirt-redfish.*only the repository kubevirt-redfish"},
		"on request": {noImporter, warning, "VerifyCertificate"},
		"pull secret": {oldCDI.and(objects{
			configKey: configWith("datavolume: {insecure_hosts: [192.0.2.0/24]}"), serverKey: "spec: {template: {spec: {imagePullSecrets: [{name: s}]}}}",
		}), warning, "datavolume.importer_image"},
	},
}

func TestEachFaultChangesOnlyItsOwnCheck(t *testing.T) {
	for check, cases := range faults {
		for name, f := range cases {
			t.Run(string(check)+"/"+name, func(t *testing.T) {
				r := newCluster(f.changes).run(t)
				found := r.With(failed, warning)
				require.Len(t, found, 1)
				require.Equal(t, []any{check, f.status}, []any{found[0].Check, found[0].Status}, found)
				require.Regexp(t, f.says, found[0].Reason+" "+found[0].Fix)
				for _, skipped := range r.With(preflight.NotChecked) {
					require.Equal(t, failed, f.status)
					require.Equal(t, `It depends on the result of "`+string(check)+`".`, skipped.Reason)
				}
			})
		}
	}
}

// The configuration check only warns about it.
func TestInvalidNameOfACABundleFails(t *testing.T) {
	found := newCluster(objects{configKey: configWith("datavolume: {cert_config_map: 'a; b'}")}).run(t).With(failed)
	require.Len(t, found, 1)
	require.Contains(t, found[0].Reason, `"a; b" is not the name`)
}

func TestFileOutsideSecretsAndConfigMapsIsNotChecked(t *testing.T) {
	for name, changes := range map[string]objects{
		"configuration file": {serverKey: serverWith(mountedConfig, "{name: c, emptyDir: {}}")},
		"password file":      {configKey: passwordFile[configKey]},
		"cert_file":          {configKey: configWith("server: {tls: {cert_file: /a, key_file: /b}}")},
	} {
		found := problems(newCluster(changes).run(t))
		require.Regexp(t, "NotChecked .*"+name+".* not in a mounted", fmt.Sprint(found[0]))
	}
}

func TestUnreachableGuardFails(t *testing.T) {
	c := newCluster()
	c.fail["Eviction"] = apierrors.NewNotFound(schema.GroupResource{Resource: "pods"}, "probe")
	found := problems(c.run(t))
	require.Len(t, found, 1)
	require.Regexp(t, "guard Failed .*did not reach.*NetworkPolicy", fmt.Sprint(found[0]))
}

// needs lists the checks that cannot pass without reading a kind.
var needs = map[string][]preflight.Check{
	"Deployment": {
		"server", "controller", "version", "crds", "configuration", "chassis", "system-ids", "mac-address", "server-rbac", "controller-rbac", "server-scope", "controller-scope",
		"policies", "storage", "exposure", "bmc-url", "certificate", "guard", "connections", "fencing",
		"ca-bundles", "iso-verification", "unverified-https",
	},
	"Secret":                  {"configuration", "chassis", "system-ids", "mac-address", "server-rbac", "server-scope", "storage", "exposure", "bmc-url", "certificate", "ca-bundles", "iso-verification", "unverified-https"},
	"SubjectAccessReview":     {"server-rbac", "controller-rbac", "server-scope", "controller-scope"},
	"RoleBinding":             {"server-scope", "controller-scope"},
	policyKind:                {"policies"},
	"VirtualizedControlPlane": {"server-rbac", "server-scope", "controller-scope", "storage", "connections", "reset-protection"},
	"VirtualMachine":          {"chassis", "system-ids", "mac-address"},
	"Route":                   {"exposure", "bmc-url", "certificate"},
	"KubeVirt":                {"kubevirt"},
	"CDI":                     {"cdi"},
	"Pod":                     {"version"},
	"StorageProfile":          {"storage"},
	"Eviction":                {"guard"},
	webhookKind:               {"guard"},
	crdKind:                   {"crds", "unverified-https"},
}

func TestDeniedRequestIsNotCheckedAndOtherFailuresAreErrors(t *testing.T) {
	for kind, checks := range needs {
		t.Run(kind, func(t *testing.T) {
			c := newCluster(narrow())
			c.fail[kind] = errForbidden
			r := c.runAll(t)
			require.Empty(t, r.With(failed, warning))
			require.Equal(t, checks, checksOf(r.With(preflight.NotChecked)))

			c.fail[kind] = apierrors.NewServiceUnavailable("outage")
			_, err := runChecks(t.Context(), c.client(t), defaultNamespace)
			require.ErrorContains(t, err, "outage")
		})
	}
}

func TestInstallationIsFoundUnlessThereAreSeveral(t *testing.T) {
	other := objects{"Deployment other/kubevirt-redfish": "{" + available + ", spec: {template: {spec: {containers: [{name: c}]}}}}"}
	require.Contains(t, newCluster(other, objects{serverKey: gone}).run(t)[0].Reason, "Deployment other/kubevirt-redfish has")

	unbound := objects{"ClusterRoleBinding /kubevirt-redfish-identity": gone, vmBindingKey: gone}
	_, err := runChecks(t.Context(), newCluster(other, unbound).client(t), "")
	require.ErrorContains(t, err, "choose one with --namespace")
	for _, namespace := range []string{defaultNamespace, ""} { // the binding tells them apart
		r, err := runChecks(t.Context(), newCluster(narrow(), other).client(t), namespace)
		require.NoError(t, err)
		require.Empty(t, problems(r))
	}
}

func TestClusterWideBindingNeedsNoReviewPerNamespace(t *testing.T) {
	c := newCluster()
	c.run(t)
	var namespaces []any
	for _, namespace := range c.reviews.Range {
		namespaces = append(namespaces, namespace)
	}
	require.NotEmpty(t, namespaces)
	require.False(t, slices.Contains(namespaces, "site"))
}
