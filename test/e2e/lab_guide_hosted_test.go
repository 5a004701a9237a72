package e2e

import (
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

const (
	workersGuide = "../../docs/guides/workers.md"
	hostedGuide  = "../../docs/installers/hosted.md"
)

// The lab is the hosting and the management cluster. The test stands in for its load balancer, its kubelets and Metal3.
func TestLabGuidesGrowAPoolOfWorkers(t *testing.T) {
	prepareForGuides(t)
	r := newReader(t)
	prepare, _, _ := splitAtSection(t, "openshift.md", "Create the members")
	r.saveValues(t, prepare)
	r.follow(t, prepare)
	r.addManagementContext(t)
	serveGuideImages(t)

	r.followWorkers(t)
	r.followHosted(t)
	r.requireOnlyTheNewWorkerAdded(t)
	r.requireLostDirectoryRestored(t)
	r.requireOtherMACsInAnotherNamespace(t)
}

// followWorkers leaves a pool whose VMs have never been started.
func (r *reader) followWorkers(t *testing.T) {
	t.Helper()
	workers := []string{"worker-0", "worker-1", "worker-2"}
	awaitWorkers := func() {
		for _, name := range workers {
			r.asAdmin(t, name)
		}
	}
	tutorial.Shell{Dir: r.Dir, Env: r.Env}.Follow(t, tutorial.Guide{
		Path:    workersGuide,
		Replace: labAdaptations,
		Before: map[string]func(){
			"kubevirt-redfish boot": awaitWorkers,
			"kubevirt-redfish eject": func() {
				for _, name := range workers {
					vm := r.asAdmin(t, name)
					vm.finishInstall(t, "reboot")
					harness.Eventually(t, func() bool {
						return strings.Contains(vm.vm(t).Annotations[record.InstallationAnnotation], `"disk":true`)
					}, "the server has seen "+name+" boot from its disk")
				}
			},
			"generic worker-3-bmc": func() { r.requireSecondRunHarmless(t) },
			"kubectl delete": func() {
				r.asAdmin(t, "worker-3")
				r.run(t, "kubevirt-redfish boot vm/worker-3 -n cp1 --iso http://images.example.com/worker.iso")
			},
			// Metal3 is the other way to install the workers, so it starts from a new pool.
			"snippets baremetalhost": func() {
				kubectl(t, "wait", "--for=delete", "pvc/worker-3-root", "-n", guideNamespace, "--timeout", harness.Timeout.String())
				r.run(t, "kubectl delete -n cp1 --cascade=foreground vm/worker-{0,1,2} secret/worker-{0,1,2}-bmc")
				r.run(t, scriptWith(t, workersGuide, "for vm in"))
				awaitWorkers()
			},
		},
	})
}

// requireSecondRunHarmless repeats the steps that have created and installed the workers.
func (r *reader) requireSecondRunHarmless(t *testing.T) {
	t.Helper()
	state := func() []string {
		return []string{
			kubectl(t, "get", "vm", "-n", guideNamespace, "-o", "jsonpath={.items[*].spec.runStrategy}"),
			kubectl(t, "get", "vmi", "-n", guideNamespace, "-o", "jsonpath={.items[*].metadata['uid', 'deletionTimestamp']}"),
			kubectl(t, "get", "secret/worker-0-bmc", "-n", guideNamespace, "-o", "jsonpath={.data}"),
		}
	}
	before := state()
	require.Equal(t, "Always Always Always", before[0])
	for _, part := range []string{"for vm in", "kubevirt-redfish boot", "kubevirt-redfish eject"} {
		r.repeat(t, labAdaptations.Replace(scriptWith(t, workersGuide, part)))
		require.Equal(t, before, state(), "after the step with %q", part)
	}
}

func (r *reader) followHosted(t *testing.T) {
	t.Helper()
	tutorial.Shell{Dir: r.Dir, Env: r.Env}.Follow(t, tutorial.Guide{
		Path:    hostedGuide,
		Skip:    map[string]string{"hcp create": "needs HyperShift"},
		Replace: strings.NewReplacer("class fast", "class lab-local", "Class fast", "Class lab-local"),
		Before: map[string]func(){
			"kubevirt-redfish preflight": func() {
				kubectl(t, "patch", "service/probe", "-n", "clusters", "--subresource=status", "-p", "status: {loadBalancer: {ingress: [{ip: 192.0.2.20}]}}")
				endProbes(t, lab.kube, "clusters", slices.Repeat([]string{fastProbe}, 6))
			},
		},
	})

	kubectl(t, "patch", "baremetalhost/worker-2", "-n", "clusters", "--type=merge", "-p", "spec: {online: true, consumerRef: {name: machine}}")
	_, err := r.Output(t.Context(), "bash", "-c", scriptWith(t, hostedGuide, "patch baremetalhost"))
	require.Error(t, err, "a claimed host is not switched off")
	require.Equal(t, "true", kubectl(t, "get", "baremetalhost/worker-2", "-n", "clusters", "-o", "jsonpath={.spec.online}"))
}

// scriptWith returns the first step of a guide whose commands contain part.
func scriptWith(t *testing.T, guide, part string) string {
	t.Helper()
	steps := tutorial.Read(t, guide)
	i := slices.IndexFunc(steps, func(s tutorial.Step) bool { return strings.Contains(s.Script, part) })
	require.NotEqual(t, -1, i, "%s has no command with %q", guide, part)
	return steps[i].Script
}

// requireOnlyTheNewWorkerAdded repeats each registration for a pool that is in use and has grown.
func (r *reader) requireOnlyTheNewWorkerAdded(t *testing.T) {
	t.Helper()
	r.startRegisteredWorkers(t)
	r.run(t, scriptWith(t, workersGuide, "generic worker-3-bmc"))
	r.asAdmin(t, "worker-3")
	for guide, command := range map[string]string{workersGuide: "snippets baremetalhost", hostedGuide: "snippets hosted"} {
		output := r.run(t, "exec >&2; "+scriptWith(t, guide, command))
		require.Contains(t, output, `baremetalhost.metal3.io/worker-0 unchanged
baremetalhost.metal3.io/worker-1 unchanged
baremetalhost.metal3.io/worker-2 unchanged
baremetalhost.metal3.io/worker-3 created
`)
	}
}

func (r *reader) requireLostDirectoryRestored(t *testing.T) {
	t.Helper()
	const flags = "--dir pool --reinstall --member worker-0,worker-1,worker-2,worker-3"
	script := strings.Replace(scriptWith(t, workersGuide, "snippets baremetalhost"), "--dir pool", flags, 1)
	output := r.run(t, "exec >&2; rm -r pool; "+script)
	require.Len(t, regexp.MustCompile(`(?m)^baremetalhost\S+ unchanged$`).FindAllString(output, -1), 4, output)
}

func (r *reader) requireOtherMACsInAnotherNamespace(t *testing.T) {
	t.Helper()
	kubectl(t, "create", "namespace", "second")
	t.Cleanup(func() { kubectl(t, "delete", "namespace", "second") })
	r.run(t, "! kubectl create -n second -f manifests/examples/worker-pool.yaml")
	r.run(t, strings.Replace(scriptWith(t, workersGuide, "for vm in"), guideNamespace, "second", 1))
	macs := strings.Fields(kubectl(t, "get", "vm", "-A", "-l", "role=worker", "-o", "jsonpath={..macAddress}"))
	require.Len(t, slices.Compact(slices.Sorted(slices.Values(macs))), 4+3)
}

// addManagementContext gives the reader a kubeconfig with a second name for the lab.
func (r *reader) addManagementContext(t *testing.T) {
	t.Helper()
	r.write(t, "kubeconfig", kubectl(t, "config", "view", "--flatten"))
	r.Shell = r.With("KUBECONFIG=" + filepath.Join(r.Dir, "kubeconfig"))
	current := strings.Fields(kubectl(t, "config", "view", "--minify", "-o", "jsonpath={.contexts[0].context['cluster', 'user']}"))
	r.run(t, "kubectl config set-context management --cluster "+current[0]+" --user "+current[1])
	kubectl(t, "create", "namespace", "agents")
	kubectl(t, "create", "namespace", "metal3")
	t.Cleanup(func() { kubectl(t, "delete", "namespace", "agents", "metal3", "clusters", "--ignore-not-found") })
}

// startRegisteredWorkers does what Metal3 would, with the logins that it has been given.
func (r *reader) startRegisteredWorkers(t *testing.T) {
	t.Helper()
	for key, login := range r.readSecrets(t, "agents/secrets.yaml") {
		vm := bmcAccess{Address: guideBMCAddress(strings.TrimSuffix(key.Name, "-bmc-secret")), Username: login["username"], Password: login["password"]}.connect(t)
		require.Less(t, vm.insert(t, vm.id(), serveSelfSigned(t, installerImage).URL+"/discovery.iso").Status, http.StatusMultipleChoices)
		vm.setOverride(t, "Once", "Cd")
		vm.reset(t, "On")
		vm.WaitPower(t, Admin, vm.id(), "On")
	}
}
