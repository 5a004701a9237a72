package e2e

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"maps"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

// generatedSecret matches a generated password or its hash.
var generatedSecret = regexp.MustCompile(`(kvr_|\$generated\$)\w+`)

var skipLogs = map[string]string{"kubectl logs": "the lab's kubelet serves no logs of the server"}

// Each guide continues with the installation that the previous one has left. test/neighbours follows gitops.md.
func TestLabGuidesOperateAnInstallation(t *testing.T) {
	o := newOperatorDesk(t)
	o.follow(t, tutorial.Guide{Path: "guides/install.md", Skip: map[string]string{"make push": "needs a registry"}})
	require.Empty(t, installationProblems(t))
	o.followExpose(t)
	o.followUsers(t)
	o.followTroubleshooting(t)
	o.followMonitor(t)
	o.followBackUp(t)
	o.followAddCluster(t)
	o.followHarden(t)

	instances := []string{"get", "vmi", "-n", guideNamespace, "-o", "jsonpath={.items[*].metadata.uid}"}
	running := kubectl(t, instances...)
	require.Len(t, strings.Fields(running), 1+len(guideMembers))
	o.setValues(t, o.values(t).Replace(t, "0.8.0", "0.9.0"))
	revision := kubectl(t, "get", "secret", "-n", "kubevirt-redfish", "-l", "owner=helm,status=deployed", "-o", "jsonpath={..labels.version}")
	o.follow(t, tutorial.Guide{
		Path: "guides/upgrade.md", Replace: strings.NewReplacer("REVISION", revision),
		Before: map[string]func(){"kubevirt-redfish doctor": func() { o.requireEverySetting(t) }},
	})
	require.Equal(t, running, kubectl(t, instances...), "no VM has restarted")
}

// legacyInstallation is one of the ways in which the legacy implementation gets installed.
type legacyInstallation struct {
	namespace, deployment, account string
	// container and config are shown by the guide's first step.
	container, config string
	// changes are pairs of old and new text for OpenShift's manifests.
	changes []string
	// release is set if Helm has installed the objects.
	release string
}

func TestLabGuidesMigrateALegacyInstallation(t *testing.T) {
	ansible := legacyInstallation{
		namespace: legacyName, deployment: legacyName, account: "kubevirt-redfish-sa", container: legacyName, config: "secret/kubevirt-redfish-config",
		changes: []string{"kubevirt-redfish-secret", "kubevirt-redfish-config", "kubevirt-redfish-binding", "kubevirt-redfish-rolebinding"},
	}
	namespaced := ansible
	namespaced.namespace = guideNamespace
	namespaced.changes = slices.Concat(ansible.changes, []string{"kind: ClusterRole", "kind: Role"})
	for name, legacy := range map[string]legacyInstallation{
		"manifests":    {namespace: legacyName, deployment: legacyName, account: legacyName, container: legacyName, config: "secret/kubevirt-redfish-secret"},
		"Ansible role": ansible,
		"Ansible role with a Role in the namespace of the VMs": namespaced,
		"Helm chart with a ConfigMap and other names": {
			namespace: legacyName, deployment: "bmc-kubevirt-redfish", account: legacyName, container: "server", config: "configmap/bmc-config", release: "bmc",
			changes: []string{
				"kind: Secret", "kind: ConfigMap", "type: Opaque\nstringData:", "data:",
				"secret: {secretName: kubevirt-redfish-secret}", "configMap: {name: bmc-config}", "kubevirt-redfish-secret", "bmc-config",
				"volumes:\n", "volumes:\n        - {name: other, secret: {secretName: other, optional: true}}\n",
				"- name: kubevirt-redfish\n", "- name: server\n",
				"volumeimportsources]\n    verbs: [get, list, watch,", "volumeimportsources]\n    verbs: [get, list,",
			},
		},
	} {
		t.Run(name, func(t *testing.T) { newOperatorDesk(t).followMigrate(t, legacy) })
	}
}

func (o *operatorDesk) followMigrate(t *testing.T, legacy legacyInstallation) {
	t.Helper()
	t.Cleanup(func() {
		kubectl(t, "delete", "clusterrole,clusterrolebinding", "kubevirt-redfish-watch", "kubevirt-redfish-logs", "--ignore-not-found")
	})
	o.run(t, "kubectl label vm vm-1 -n cp1 redfish-enabled=true")
	o.installLegacy(t, legacy)
	servesTheVM := func(service string) {
		o.run(t, "curl -fsS -u 'admin:correct horse' http://"+o.server.behind(t, service)+"/redfish/v1/Systems/cp1.vm-1")
	}
	o.follow(t, tutorial.Guide{Path: "guides/migrate.md", Replace: legacy.adaptations(t), Before: map[string]func(){
		"kubectl create clusterrole": func() { servesTheVM(legacy.deployment) },
		"grep -q": func() {
			for _, permission := range []string{"watch datavolumes.cdi.kubevirt.io", "list pods", "get pods --subresource=log"} {
				o.run(t, "kubectl auth can-i "+permission+" -A --as system:serviceaccount:"+legacy.namespace+":"+legacy.account)
			}
			image := kubectl(t, "get", "deployment", legacy.deployment, "-n", legacy.namespace, "-o", "jsonpath={..image}")
			require.Equal(t, "registry.example.com/kubevirt-redfish:0.8.0", image)
			o.legacy = nil
		},
	}})
	servesTheVM(markers.Product)
	if legacy.namespace == markers.Product && legacy.release == "" { // the chart's objects have taken the legacy names
		deployment := []string{"get", "deployment", markers.Product, "-n", markers.Product, "-o", "jsonpath={.metadata.uid}"}
		before := kubectl(t, deployment...)
		o.repeat(t, "source "+o.shell.Variables+"\n"+scriptOf(t, "guides/migrate.md", "merged.yaml"))
		require.Equal(t, before, kubectl(t, deployment...), "a second run deletes nothing")
	}

	// An object of the chart may have the name of a legacy one.
	remaining := kubectl(t, "get", "-f", filepath.Join(o.Dir, legacyObjects), "-n", legacy.namespace, "--ignore-not-found", "-o",
		`jsonpath={range .items[*]}{.kind}/{.metadata.name}:{.metadata.annotations.meta\.helm\.sh/release-name} {end}`)
	for object := range strings.FieldsSeq(remaining) {
		require.True(t, strings.HasSuffix(object, ":"+markers.Product), "%s is left over", object)
	}
}

// legacyObjects is the file with the objects of a legacy installation, in a chart that only Helm's case uses.
const legacyObjects = "legacy/templates/all.yaml"

func (o *operatorDesk) installLegacy(t *testing.T, legacy legacyInstallation) {
	t.Helper()
	_, installation, _ := strings.Cut(documentedInstallation, "---\n") // without the Namespace
	objects := strings.NewReplacer(
		"name: "+string(LegacyRole), "name: "+string(ShippedRole),
		"openshift-install", guideNamespace,
		"kind: Deployment\nmetadata:\n  name: "+legacyName, "kind: Deployment\nmetadata:\n  name: "+legacy.deployment,
		"kind: Service\nmetadata:\n  name: "+legacyName, "kind: Service\nmetadata:\n  name: "+legacy.deployment,
		"kind: ServiceAccount\nmetadata:\n  name: "+legacyName, "kind: ServiceAccount\nmetadata:\n  name: "+legacy.account,
		"kind: ServiceAccount, name: "+legacyName, "kind: ServiceAccount, name: "+legacy.account,
		"serviceAccountName: "+legacyName, "serviceAccountName: "+legacy.account,
		"namespace: "+legacyName, "namespace: "+legacy.namespace,
	).Replace(documentedRole + "---\n" + installation)
	for change := range slices.Chunk(legacy.changes, 2) {
		require.Contains(t, objects, change[0])
		objects = strings.ReplaceAll(objects, change[0], change[1])
	}
	o.write(t, legacyObjects, objects)
	o.legacy = &legacy
	t.Cleanup(func() {
		kubectl(t, "delete", "-f", filepath.Join(o.Dir, legacyObjects), "-n", legacy.namespace, "--ignore-not-found")
	})

	kubectl(t, "create", "namespace", legacyName)
	if legacy.release == "" {
		o.run(t, "kubectl create -f "+legacyObjects+" -n "+legacy.namespace)
		return
	}
	o.write(t, "legacy/Chart.yaml", "{apiVersion: v2, name: legacy, version: 0.2.1}")
	o.run(t, "helm install "+legacy.release+" legacy -n "+legacy.namespace)
}

// adaptations returns what the guide tells the reader of such an installation to change in its commands, and
// what differs in their output.
func (l legacyInstallation) adaptations(t *testing.T) *strings.Replacer {
	t.Helper()
	changes := []string{
		"NAMESPACE=" + legacyName, "NAMESPACE=" + l.namespace,
		"DEPLOYMENT=" + legacyName, "DEPLOYMENT=" + l.deployment,
		"kubevirt-redfish kubevirt-redfish secret/kubevirt-redfish-secret", l.container + " " + l.account + " " + l.config,
		`deployment "` + legacyName, `deployment "` + l.deployment,
	}
	if l.release != "" {
		page := readGuide(t, "../guides/migrate.md")
		deletion := regexp.MustCompile(`kubectl delete -n (.*\\\n)*.*`).FindString(page)
		uninstallation := regexp.MustCompile("helm uninstall [^`]*").FindString(page)
		changes = append(changes, deletion, strings.Replace(uninstallation, "RELEASE", l.release, 1))
	}
	return strings.NewReplacer(changes...)
}

func (o *operatorDesk) followExpose(t *testing.T) {
	t.Helper()
	certificate, key := pki.SelfSigned(t, &x509.Certificate{
		Subject: pkix.Name{CommonName: guideHost}, DNSNames: []string{guideHost}, NotBefore: time.Now(), NotAfter: time.Now().AddDate(1, 0, 0),
	})
	o.write(t, "tls.key", string(key))
	o.write(t, "tls.crt", string(certificate))
	o.write(t, "ca.crt", string(certificate))
	o.follow(t, tutorial.Guide{
		Path: "guides/expose.md",
		Skip: map[string]string{"ServersTransport": "test/neighbours runs Traefik"},
		Before: map[string]func(){"export PASSWORD": func() {
			o.write(t, "stored.crt", readSecret(t, markers.Product, "kubevirt-redfish-tls")["tls.crt"])
			o.retry(t, "curl -f --cacert stored.crt https://"+guideHost+"/redfish")
			o.repeat(t, scriptOf(t, "guides/expose.md", "delete secret"))
			require.Equal(t, o.read(t, "stored.crt"), readSecret(t, markers.Product, "kubevirt-redfish-tls")["tls.crt"], "a second run keeps it")
		}},
	})
	o.setValues(t, o.values(t).Off(t, "own-certificate")) // the next guides show the generated certificate
}

func (o *operatorDesk) followUsers(t *testing.T) {
	t.Helper()
	useOwnHash := func() {
		o.run(t, "kubevirt-redfish hash-password < password > hash")
		values := o.values(t)
		o.setValues(t, values.Replace(t, generatedSecret.FindString(string(values)), strings.TrimSpace(o.read(t, "hash"))))
	}
	awaitLogin := func() {
		bmcAccess{Address: guideBMCAddress("vm-1"), Username: "vm-1", Password: readSecret(t, guideNamespace, "vm-1-bmc")["password"]}.connect(t)
	}
	o.follow(t, tutorial.Guide{Path: "guides/users.md", Before: map[string]func(){"upgrade": useOwnHash, "vm-1:$BMC_PASSWORD": awaitLogin}})
}

func (o *operatorDesk) followTroubleshooting(t *testing.T) {
	t.Helper()
	o.run(t, "kubectl label vm vm-1 -n cp1 redfish-enabled-")
	applyFix := func() {
		o.run(t, "kubectl label vm vm-1 -n cp1 redfish-enabled=true")
		o.asAdmin(t, "vm-1")
	}
	o.follow(t, tutorial.Guide{Path: "troubleshooting.md", Skip: skipLogs, Before: map[string]func(){"list -n cp1\n": applyFix}})
}

func (o *operatorDesk) followMonitor(t *testing.T) {
	t.Helper()
	o.retry(t, "kubectl get events -n cp1 | grep RedfishReset") // of the power-on in troubleshooting.md
	forwardPort := func() { relay(t, "127.0.0.1:8080", o.server.PodIP+":8080") }
	o.follow(t, tutorial.Guide{Path: "guides/monitor.md", Skip: skipLogs, Before: map[string]func(){"localhost:8080": forwardPort}})
}

// followBackUp loses the installation and the control plane's objects, and requires every login to come back.
func (o *operatorDesk) followBackUp(t *testing.T) {
	t.Helper()
	o.run(t, `sed 's/name: demo/name: prod/' manifests/examples/lab.yaml | kubectl create -n cp1 -f -
		kubectl wait vcp/prod -n cp1 --for=jsonpath='{.status.healthyMembers}'=3 --timeout=5m`)
	secrets := func() []map[string]string {
		return []map[string]string{
			readSecret(t, markers.Product, "kubevirt-redfish-admin"),
			readSecret(t, markers.Product, "kubevirt-redfish-tls"),
			readSecret(t, guideNamespace, "prod-0-bmc"),
		}
	}
	before := secrets()
	o.follow(t, tutorial.Guide{
		Path: "guides/back-up.md",
		Skip: map[string]string{"velero ": "test/neighbours runs Velero"},
		Before: map[string]func(){
			"kubectl create namespace": func() {
				o.run(t, "helm uninstall kubevirt-redfish -n kubevirt-redfish; kubectl delete namespace kubevirt-redfish")
				o.repeat(t, scriptOf(t, "guides/back-up.md", "helm get values")) // must not empty the only backup
			},
			"velero backup": func() { o.retry(t, "kubevirt-redfish power off prod -n cp1 --all") },
			"velero restore": func() {
				o.run(t, "kubectl delete vcp prod -n cp1 --cascade=orphan; kubectl delete secret,pdb -n cp1 -l vcp-cluster")
			},
			// The server loads passwords in batches, so one may lag behind the condition by a fraction of a second.
			"power on prod": func() { o.retry(t, "kubevirt-redfish power status prod -n cp1") },
		},
	})
	require.Equal(t, before, secrets())
}

func (o *operatorDesk) followAddCluster(t *testing.T) {
	t.Helper()
	t.Cleanup(func() { kubectl(t, "delete", "namespace", "cp2", "--ignore-not-found", "--wait=false") })
	o.setValues(t, o.values(t).Replace(t, "managedNamespaces: [cp1]", "managedNamespaces: [cp1, cp2]"))
	o.follow(t, tutorial.Guide{Path: "guides/add-cluster.md"})
	o.run(t, `kubectl create -n cp2 -f manifests/examples/minimal.yaml
		kubectl wait vcp/prod -n cp2 --for=condition=Provisioned --timeout=5m
		kubectl create configmap iso-ca -n cp2 --from-file=ca.crt`)
}

// followHarden also returns to the certificate of expose.md, whose Secret was lost in back-up.md.
func (o *operatorDesk) followHarden(t *testing.T) {
	t.Helper()
	o.run(t, "kubectl create secret tls bmc-tls -n kubevirt-redfish --cert=tls.crt --key=tls.key")
	o.setValues(t, o.values(t).On(t, "own-certificate"))
	o.follow(t, tutorial.Guide{Path: "guides/harden.md"})
	require.Empty(t, installationProblems(t))

	const mayReadSecrets = "kubectl auth can-i get secrets -n cp2 --as system:serviceaccount:kubevirt-redfish:kubevirt-redfish"
	o.run(t, mayReadSecrets)
	o.applyValues(t, o.values(t).On(t, "no-secrets").Replace(t, "namespaces: [cp1]", "namespaces: [cp2]").Replace(t, "[cp1, cp2]", "[cp1]"))
	o.retry(t, "! "+mayReadSecrets)
	require.Empty(t, installationProblems(t))
}

// requireEverySetting asks the running server for what each of the guides has set up.
func (o *operatorDesk) requireEverySetting(t *testing.T) {
	t.Helper()
	const (
		// Every request shows that the address and the certificate of expose.md are in use.
		curl      = `curl -sS --cacert ca.crt --fail-with-body `
		root      = " https://" + guideHost + "/redfish/v1"
		system    = root + "/Systems/cp1.vm-1"
		installer = `-u "installer:$(cat password)"`
	)
	admin := "-u admin:" + readSecret(t, markers.Product, "kubevirt-redfish-admin")["password"]
	for setting, script := range map[string]string{
		"users":             curl + installer + system,
		"a VM's password":   curl + "-u vm-1:" + readSecret(t, guideNamespace, "vm-1-bmc")["password"] + system,
		"tokens":            curl + `-H "Authorization: Bearer $(kubectl create token ci -n cp1 --audience kubevirt-redfish)"` + system,
		"another namespace": curl + admin + root + "/Chassis/cp2",
		"monitoring":        "kubectl get servicemonitor kubevirt-redfish -n kubevirt-redfish",
		"tls-1.3":           "! " + curl + "--tls-max 1.2" + root,
		"no consoles":       curl + admin + system + " | jq -e '.GraphicalConsole.ServiceEnabled != true'",
		"iso-sources": "(! " + curl + admin + system + `/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia --json '{"Image": "http://other.example.com/a.iso"}') |
			grep -i 'allow'`,
	} {
		t.Run(setting, func(t *testing.T) { o.run(t, script) })
	}
	require.Contains(t, readSecret(t, markers.Product, "kubevirt-redfish-secret")["config.yaml"], "cert_config_map: iso-ca")
}

// operatorDesk is a reader who keeps a values.yaml. It also does the work of the kubelet and of OpenShift's router.
type operatorDesk struct {
	*reader
	shell tutorial.Shell
	// legacy is set while such an installation has the server's Deployment.
	legacy *legacyInstallation
	// These are nil while they do not run.
	server, controller *localPod
	router             net.Listener
}

func newOperatorDesk(t *testing.T) *operatorDesk {
	t.Helper()
	prepareForGuides(t)
	r := newReader(t)
	kubectl(t, "apply", "-f", "testdata/guide-operate.yaml")

	// The reader's helm adds a flag that only install and upgrade accept.
	plainHelm, err := harness.Helm()
	require.NoError(t, err)
	r.run(t, fmt.Sprintf(`ln -sf %q "${PATH%%%%:*}/helm"`, plainHelm))
	return &operatorDesk{reader: r, shell: tutorial.Shell{Dir: r.Dir, Env: r.Env, Variables: filepath.Join(t.TempDir(), "variables")}}
}

// follow runs a page under docs. Before each command that reads values.yaml, it turns sections on and off as the page
// says. The pods restart whenever Helm changes the installation.
func (o *operatorDesk) follow(t *testing.T, g tutorial.Guide) {
	t.Helper()
	page := readGuide(t, "../"+g.Path)
	preparations := examplevalues.Preparations(page)
	hooks := map[string]func(){"": func() { o.start(t) }}
	script := strings.Join(codeBlocks(page, "sh"), "")
	for _, command := range regexp.MustCompile(`helm (install|upgrade|rollback|uninstall)`).FindAllString(script, -1) {
		hooks[command] = func() { o.stop(t) }
	}
	if len(preparations) > 0 {
		hooks[examplevalues.Applies] = func() {
			o.setValues(t, o.values(t).Follow(t, preparations[0]))
			preparations = preparations[1:]
		}
	}
	maps.Copy(hooks, g.Before) // hooks run in the order of their keys
	g.Path, g.Before, g.Ignore = "../../docs/"+g.Path, hooks, generatedSecret
	o.shell.Follow(t, g)
	require.Empty(t, preparations, "a command of %s has not run", g.Path)
	o.start(t)
}

// applyValues runs the manual's helm command for a change that no page shows being applied.
func (o *operatorDesk) applyValues(t *testing.T, values examplevalues.File) {
	t.Helper()
	o.setValues(t, values)
	o.stop(t)
	o.run(t, installCommand.FindString(readGuide(t, "../guides/install.md")))
	o.start(t)
}

// retry runs a shell command until it succeeds.
func (o *operatorDesk) retry(t *testing.T, command string) {
	t.Helper()
	o.run(t, "until "+command+"; do sleep 0.2; done")
}

// start runs a pod of each Deployment that is installed.
func (o *operatorDesk) start(t *testing.T) {
	t.Helper()
	if o.server != nil {
		return
	}
	namespace, name := markers.Product, "kubevirt-redfish"
	if o.legacy != nil {
		namespace, name = o.legacy.namespace, o.legacy.deployment
	}
	deployments := kubectl(t, "get", "deployments", "-n", namespace, "-o", "name")
	if deployments == "" {
		return
	}
	o.server = newLocalPod(t, namespace, name).run(t)
	o.router = relay(t, "127.0.0.1:443", o.server.behind(t, name))
	if strings.Contains(deployments, "kubevirt-redfish-controller") {
		o.controller = newLocalPod(t, markers.Product, "kubevirt-redfish-controller")
		lab.cluster.RouteWebhooks(t, o.controller.behind(t, guardName))
		o.controller.run(t)
	}
}

// stop also returns the webhook to what Helm has applied.
func (o *operatorDesk) stop(t *testing.T) {
	t.Helper()
	if o.server != nil {
		require.NoError(t, o.router.Close())
		o.server.Kill()
	}
	if o.controller != nil {
		o.controller.Kill()
		kubectl(t, "delete", "leases", "--all", "-n", markers.Product) // saves waiting for their expiry
		restoreGuardService(t, markers.Product)
	}
	o.server, o.controller, o.router = nil, nil, nil
}

// relay forwards connections from one address to another until the listener is closed.
func relay(t *testing.T, from, to string) net.Listener {
	t.Helper()
	listener := listen(t, from)
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go forward(t.Context(), client, to)
		}
	}()
	return listener
}
