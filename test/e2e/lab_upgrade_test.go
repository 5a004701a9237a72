package e2e

import (
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// 0.2.0 is the oldest release with a chart. It is bound in all namespaces. Its values name only the installer's, but it also
// serves a control plane in another.
func TestLabUpgradeFromAReleaseNarrowsTheServerAndKeepsItsClients(t *testing.T) {
	yieldShippedRole(t)
	source, program := harness.Release(t, "0.2.0")
	r, other := newRelease(t), newEmptySpace(t)
	first := r.installRelease(t, source, program)
	running, session := r.runningVMIs(t), logIn(t, r.vm.Product, Admin, first.password)
	c := newConfinement(t, releaseNamespace, r.machines, other)
	require.Subset(t, c.admitted(t), []string{"a VM elsewhere", "a token Secret", "deleting a foreign PVC", "deleting a foreign pod", "another image", "a token for the guest"})

	t.Log("upgrade, with the control plane's namespace listed as the manual says")
	r.stopPods(t)
	r.upgradeToThisChart(t, "--set", "image.tag=next,namespaces={"+r.machines.Name+","+r.site.Name+"}")
	harness.Eventually(t, func() bool { return len(c.admitted(t)) == 0 }, "the server is confined")
	const server = "system:serviceaccount:" + releaseNamespace + ":kubevirt-redfish"
	require.True(t, allowed(t, server, watchVMsAccess(r.site.Name)), "members stay served until the new controller runs")
	r.runPods(t)
	require.Equal(t, first, r.credentials(t))
	r.login(t, first)
	// A token outranks the client's Basic credentials.
	require.Equal(t, http.StatusOK, session.status(t, r.vm.Product, "/redfish/v1/Systems/"+r.vm.id()))
	r.requirePlaneManaged(t, "3s")

	t.Log("the next upgrade leaves the control plane's namespace to the controller")
	r.stopPods(t)
	r.upgradeToThisChart(t, "--set", "image.tag=later")
	require.Equal(t, "kubevirt-redfish-members",
		kubectl(t, "get", "rolebindings", "-n", r.site.Name, "-o", `jsonpath={.items[?(@.subjects[0].name=="kubevirt-redfish")].metadata.name}`))
	r.runPods(t)
	require.Equal(t, first, r.credentials(t))
	r.requirePlaneManaged(t, "4s")
	require.Equal(t, running, r.runningVMIs(t))
}

// The last release confines the server already, and its server has generated the admin password.
func TestLabUpgradeFromTheLastReleaseKeepsItsClients(t *testing.T) {
	yieldShippedRole(t)
	source, program := harness.Release(t, harness.Baseline)
	r := newRelease(t)
	first := r.installRelease(t, source, program)
	running := r.runningVMIs(t)
	session := logIn(t, r.vm.Product, Admin, first.password)

	t.Log("upgrade")
	r.stopPods(t)
	r.upgradeToThisChart(t, "--set", "image.tag=next")
	r.runPods(t)
	require.Equal(t, first, r.credentials(t))
	r.login(t, first)
	require.Equal(t, http.StatusOK, session.status(t, r.vm.Product, "/redfish/v1/Systems/"+r.vm.id()))
	r.requirePlaneManaged(t, "3s")
	require.Equal(t, running, r.runningVMIs(t))
}

// The nodes keep the image that they have under a tag, so with the same tag the old program runs on.
func TestLabDoctorNoticesAnUpgradeThatLeftTheOldProgram(t *testing.T) {
	yieldShippedRole(t)
	source, program := harness.Release(t, harness.Baseline)
	r := newRelease(t)
	r.installRelease(t, source, program)

	r.stopPods(t)
	r.upgradeToThisChart(t)
	r.runPodsOf(t, program)
	require.Regexp(t, `^Warning +version: .*Deployment kubevirt-redfish runs \S+, Deployment kubevirt-redfish-controller runs \S+, and`, r.versionCheck(t))

	r.stopPods(t)
	r.upgradeToThisChart(t, "--set", "image.tag=next")
	r.runPods(t)
	require.Regexp(t, "^Passed ", r.versionCheck(t))
}

// versionCheck returns doctor's line about versions. All pods of a Deployment get the log of the one that runs.
func (r *release) versionCheck(t *testing.T) string {
	t.Helper()
	for _, p := range []*localPod{r.server, r.controller} {
		// Newer versions of Kubernetes give each pod its node's zone as a label, so they cannot be selected by all labels.
		selector := appsv1.DefaultDeploymentUniqueLabelKey + "=" + p.Pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
		kubectl(t, "annotate", "pods", "-n", releaseNamespace, "--selector", selector, "--overwrite",
			"lab.kubevirt-redfish.io/log="+text.Prefix(p.Log.String(), 32<<10))
	}
	var line string
	harness.Eventually(t, func() bool {
		doctor := harness.Product(t).Start(t, nil, "doctor", "--kubeconfig", lab.cluster.Kubeconfig, "-n", releaseNamespace)
		doctor.Exit(t)
		line = regexp.MustCompile(`(?m)^\w+ +version: .*`).FindString(doctor.Out.String())
		return !strings.Contains(line, "an image with the tag")
	}, "the nodes serve the logs")
	return line
}

// installRelease installs a release with a running VM and a control plane, and returns the generated login.
func (r *release) installRelease(t *testing.T, source string, program harness.Program) credentials {
	t.Helper()
	runHelm(t, releaseNamespace, append([]string{"install", releaseName, filepath.Join(source, "manifests/chart"), "--create-namespace"}, r.upgradeValues()...)...)
	r.vm = r.machines.createTestVM(t, "master-0", enabledVM())
	r.runPodsOf(t, program)
	first := r.credentials(t)
	r.login(t, first)
	r.createPlaneAsNamespaceAdmin(t)
	r.vm.reset(t, "On")
	r.vm.waitRunning(t)
	r.requirePlaneManaged(t, "2s")
	return first
}

// upgradeValues are the arguments for Helm that every release with a chart accepts.
func (r *release) upgradeValues() []string {
	return []string{
		"--set", "image.repository=" + imageRepository + ",expose.type=NodePort,expose.host=" + releaseHost,
		"--set", "namespaces={" + r.machines.Name + "},config.datavolume.sources.networks={127.0.0.1/32}",
	}
}

func (r *release) upgradeToThisChart(t *testing.T, args ...string) {
	t.Helper()
	restoreGuardService(t, releaseNamespace)
	runHelm(t, releaseNamespace, slices.Concat([]string{"upgrade", releaseName, chartDir}, r.upgradeValues(), args)...)
}

// admitted returns the names of the deniedServerRequests that are not denied.
func (c *confinement) admitted(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(deniedServerRequests)), func(name string) bool {
		return c.send(t, c.server, deniedServerRequests[name].apiRequest) != nil
	})
}
