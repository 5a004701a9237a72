package e2e

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

// The lab is the hosting and the management cluster. The test stands in for its load balancer, its kubelets and Metal3.
func TestLabGuidesGrowAPoolOfWorkers(t *testing.T) {
	prepareForGuides(t)
	r := newReader(t)
	prepare, _, _ := splitAtSection(t, "openshift.md", "Create the members")
	r.saveValues(t, prepare)
	r.follow(t, prepare)
	r.addManagementContext(t)

	const page = "../../docs/installers/hosted.md"
	registrations := 0
	tutorial.Shell{Dir: r.Dir, Env: r.Env}.Follow(t, tutorial.Guide{
		Path:    page,
		Skip:    map[string]string{"hcp create": "needs HyperShift"},
		Replace: strings.NewReplacer("class fast", "class lab-local", "Class fast", "Class lab-local"),
		Before: map[string]func(){
			"kubevirt-redfish preflight": func() {
				kubectl(t, "patch", "service/probe", "-n", "clusters", "--subresource=status", "-p", "status: {loadBalancer: {ingress: [{ip: 192.0.2.20}]}}")
				endProbes(t, lab.kube, "clusters", slices.Repeat([]string{fastProbe}, 6))
			},
			"snippets hosted": func() {
				if registrations++; registrations == 2 {
					r.growPool(t)
				}
			},
		},
	})

	r.requireOtherMACsInAnotherNamespace(t)

	kubectl(t, "patch", "baremetalhost/worker-2", "-n", "clusters", "--type=merge", "-p", "spec: {online: true, consumerRef: {name: machine}}")
	steps := tutorial.Read(t, page)
	switchOff := steps[slices.IndexFunc(steps, func(s tutorial.Step) bool { return strings.Contains(s.Script, "patch baremetalhost") })]
	_, err := r.Output(t.Context(), "bash", "-c", switchOff.Script)
	require.Error(t, err, "a claimed host is not switched off")
	require.Equal(t, "true", kubectl(t, "get", "baremetalhost/worker-2", "-n", "clusters", "-o", "jsonpath={.spec.online}"))
}

func (r *reader) requireOtherMACsInAnotherNamespace(t *testing.T) {
	t.Helper()
	kubectl(t, "create", "namespace", "second")
	t.Cleanup(func() { kubectl(t, "delete", "namespace", "second") })
	r.run(t, "! kubectl apply -n second -f manifests/examples/worker-pool.yaml")
	r.run(t, strings.Replace(poolScript(t), guideNamespace, "second", 1))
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
	t.Cleanup(func() { kubectl(t, "delete", "namespace", "agents", "clusters", "--ignore-not-found") })
}

// growPool starts the registered workers as Metal3 would, and then creates another as the guide says.
func (r *reader) growPool(t *testing.T) {
	t.Helper()
	for key, login := range r.readSecrets(t, "agents/secrets.yaml") {
		vm := bmcAccess{Address: guideBMCAddress(strings.TrimSuffix(key.Name, "-bmc-secret")), Username: login["username"], Password: login["password"]}.connect(t)
		require.Less(t, vm.insert(t, vm.id(), serveSelfSigned(t, installerImage).URL+"/discovery.iso").Status, http.StatusMultipleChoices)
		vm.setOverride(t, "Once", "Cd")
		vm.reset(t, "On")
		vm.WaitPower(t, Admin, vm.id(), "On")
	}
	const example = "manifests/examples/worker-pool.yaml"
	first, _, _ := strings.Cut(r.read(t, example), "\n---\n")
	r.write(t, "added.yaml", strings.NewReplacer("worker-0", "worker-3", "MAC_PREFIX:00", "MAC_PREFIX:03").Replace(first))
	r.run(t, strings.NewReplacer(example, "added.yaml", "worker-0 worker-1 worker-2", "worker-3").Replace(poolScript(t)))
}
