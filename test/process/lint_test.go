package process

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// policyFleet returns vmpolicy's test control planes: a correct one in namespace prod, and the documented recipes in
// ocp422 and ocp50.
func policyFleet(t *testing.T) string {
	t.Helper()
	var fleet []string
	for _, name := range []string{"correct", "recipe-4.22", "recipe-5.0"} {
		text, err := os.ReadFile(filepath.Join("..", "..", "vmpolicy", "testdata", name+".yaml"))
		require.NoError(t, err)
		for document := range strings.SplitSeq(string(text), "\n---\n") {
			copies := 1
			if strings.ContainsRune(document, '@') {
				copies = 3
			}
			for i := range copies {
				fleet = append(fleet, strings.ReplaceAll(document, "@", strconv.Itoa(i)))
			}
		}
	}
	return strings.Join(fleet, "\n---\n")
}

type lintResult struct {
	code     int
	out, err string
}

func runLint(t *testing.T, kubeconfig string, args ...string) lintResult {
	t.Helper()
	p := harness.Product(t).Start(t, nil, append([]string{"lint", "--kubeconfig", kubeconfig}, args...)...)
	return lintResult{p.Exit(t), p.Out.String(), p.Log.String()}
}

// lint is silent for a correct control plane, exits with 3 for the recipes' gaps, and exits with 1 if it cannot check.
func TestLintOnTheSimulator(t *testing.T) {
	t.Parallel()
	fleet := harness.File(t, policyFleet(t))
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	simulator := harness.Product(t).Start(t, nil, "simulate", "--listen", harness.FreeAddress(t), "--fleet", fleet, "--kubeconfig-out", kubeconfig)
	waitForOutput(t, simulator.Out, "serves at")

	require.Equal(t, lintResult{}, runLint(t, kubeconfig, "-n", "prod"))
	require.Equal(t, lintResult{}, runLint(t, kubeconfig, "--selector", "vcp-cluster=prod", "--boot-mode", "UEFISecureBoot"))

	newer := runLint(t, kubeconfig, "-n", "ocp50")
	require.Equal(t, 3, newer.code)
	require.Regexp(t, `^(warning: ControlPlane ocp50/ocp50: .*\n    fix: .*\n){4}kubevirt-redfish: 9 findings\n$`, newer.err)
	require.Equal(t, 18, strings.Count(newer.out, "\n"))
	require.Contains(t, newer.out, "VirtualMachine ocp50/control-plane-0: firmware: It sets no firmware, ")
	require.Contains(t, newer.out, "\n    fix: set spec.template.spec.domain.firmware.bootloader to ")

	const accept = "--accept=firmware,mac-address,termination-grace-period"
	warned := runLint(t, kubeconfig, "-n", "ocp50", accept)
	require.Equal(t, []any{0, ""}, []any{warned.code, warned.out})
	require.Contains(t, warned.err, "etcd-health: etcd is not verified")
	require.Equal(t, lintResult{3, "", warned.err + "kubevirt-redfish: 4 findings\n"}, runLint(t, kubeconfig, "-n", "ocp50", accept, "--strict"))
	require.Equal(t, lintResult{}, runLint(t, kubeconfig, "-n", "ocp50", accept+",etcd-health,priority-class,cpu-overcommit,descheduler", "--strict"))

	everywhere := runLint(t, kubeconfig, "--output", "json")
	require.Equal(t, 3, everywhere.code)
	var report struct {
		vmpolicy.Report
		Warnings []vmpolicy.Finding
	}
	require.NoError(t, json.Unmarshal([]byte(everywhere.out), &report))
	require.Equal(t, []int{3, 9}, []int{report.ControlPlanes, report.Machines})
	require.Len(t, report.Findings, 9+19)
	require.Len(t, report.Warnings, 4+4)

	require.Equal(t, lintResult{1, "", "kubevirt-redfish: no VirtualMachine found in namespace default\n"}, runLint(t, kubeconfig, "-n", "default"))
	require.Equal(t, lintResult{1, "", "kubevirt-redfish: namespace \"nowhere\" not found\n"}, runLint(t, kubeconfig, "-n", "nowhere"))
	require.Equal(t, lintResult{1, "", "kubevirt-redfish: no VirtualMachine matches a=b in any namespace\n"}, runLint(t, kubeconfig, "--selector=a=b"))
	simulator.Kill()
	unreachable := runLint(t, kubeconfig)
	require.Equal(t, 1, unreachable.code)
	require.Empty(t, unreachable.out)
	require.Regexp(t, `^kubevirt-redfish: failed to list virtualmachines: .*refused\n$`, unreachable.err)
}

func TestLintGivesTheExamplePoolNoAdviceForMembers(t *testing.T) {
	t.Parallel()
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	fleet := harness.File(t, fixture.WorkerPool())
	simulator := harness.Product(t).Start(t, nil, "simulate", "--listen", harness.FreeAddress(t), "--fleet", fleet, "--kubeconfig-out", kubeconfig)
	waitForOutput(t, simulator.Out, "serves at")
	const note = "kubevirt-redfish: nothing was checked: all selected VMs have the label role=worker, and the rules apply only to control planes\n"
	require.Equal(t, lintResult{err: note}, runLint(t, kubeconfig, "--strict"))
	require.Equal(t, lintResult{err: note}, runLint(t, kubeconfig, "--selector", "role=worker"))
}

// policyCluster simulates policyFleet and returns the kubeconfig of a user with these permissions; nil means all.
func policyCluster(t *testing.T, permissions []sim.Permission) (cluster *sim.Server, kubeconfig string) {
	t.Helper()
	fleet, err := sim.ParseFleet(strings.NewReader(policyFleet(t)))
	require.NoError(t, err)
	cluster = simcluster.Start(t, sim.Options{Fleet: fleet, Users: []sim.User{{Name: "pipeline", Token: "of-the-pipeline", Permissions: permissions}}})
	text, err := cluster.Kubeconfig()
	require.NoError(t, err)
	return cluster, harness.File(t, strings.ReplaceAll(string(text), cluster.RESTConfig().BearerToken, "of-the-pipeline"))
}

// A finding appears when an object is broken and disappears when it is fixed.
func TestLintFollowsTheCluster(t *testing.T) {
	t.Parallel()
	cluster, kubeconfig := policyCluster(t, nil)
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	virt := simcluster.Virt(t, cluster)
	patchPDB := func(patch string) {
		_, err := kube.PolicyV1().PodDisruptionBudgets("prod").Patch(t.Context(), "prod", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	patchVM := func(patch string) {
		_, err := virt.KubevirtV1().VirtualMachines("prod").Patch(t.Context(), "control-plane-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	requireFinding := func(text string) {
		t.Helper()
		found := runLint(t, kubeconfig, "-n", "prod")
		require.Equal(t, 3, found.code, found.err)
		require.Equal(t, 1, strings.Count(found.out, "fix:"), found.out)
		require.Contains(t, found.out, text)
	}
	patchPDB(`{"spec":{"minAvailable":null,"maxUnavailable":1}}`)
	requireFinding("PodDisruptionBudget prod/prod: disruption-budget: spec.maxUnavailable does not work")
	patchPDB(`{"spec":{"minAvailable":2,"maxUnavailable":null}}`)
	patchVM(`{"spec":{"template":{"metadata":{"labels":{"vcp-cluster":null}}}}}`)
	requireFinding("VirtualMachine prod/control-plane-1: template-labels: ")
	patchVM(`{"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"}},"spec":{"evictionStrategy":"LiveMigrate"}}}}`)
	requireFinding("VirtualMachine prod/control-plane-1: eviction-strategy: Eviction strategy LiveMigrate")
	patchVM(`{"spec":{"template":{"spec":{"evictionStrategy":"None"}}}}`)
	require.Equal(t, lintResult{}, runLint(t, kubeconfig, "-n", "prod"))
}

func TestLintRoleIsSufficientAndMinimal(t *testing.T) {
	t.Parallel()
	all := simcluster.Permissions(t, "lint")
	cluster, kubeconfig := policyCluster(t, all)
	lintWith := func(permissions []sim.Permission) lintResult {
		cluster.SetUsers(sim.User{Name: "pipeline", Token: "of-the-pipeline", Permissions: permissions})
		return runLint(t, kubeconfig, "-l", "vcp-cluster=prod")
	}
	require.Equal(t, lintResult{}, lintWith(all))
	cluster.SetUsers()
	unknown := runLint(t, kubeconfig)
	require.Equal(t, 1, unknown.code)
	require.Regexp(t, `^kubevirt-redfish: failed to list virtualmachines: .*credentials\n$`, unknown.err)
	skipped := map[string]string{
		"persistentvolumes": "node-local disks were not checked",
		"nodes":             "node topology and node-local disks were not checked",
		"kubevirts":         "migration on KubeVirt updates was not checked",
	}
	for i, permission := range all {
		for j, resource := range permission.Resources {
			if resource == "virtualizedcontrolplanes" { // the simulator has no such kind
				continue
			}
			permissions := slices.Clone(all)
			permissions[i].Resources = slices.Delete(slices.Clone(permission.Resources), j, j+1)
			got := lintWith(permissions)
			require.Empty(t, got.out, resource)
			require.Equal(t, 1, strings.Count(got.err, "\n"), got.err)
			if what, optional := skipped[resource]; optional {
				require.Equal(t, lintResult{0, "", "kubevirt-redfish: " + resource + " cannot be listed (Forbidden): " + what + "\n"}, got)
				continue
			}
			require.Equal(t, 1, got.code, resource)
			require.Regexp(t, `^kubevirt-redfish: failed to list `+resource+`: .*forbidden.* \(try --namespace\)\n$`, got.err)
		}
	}
}

// With a RoleBinding, only the cluster-wide checks are skipped.
func TestLintOfOneNamespace(t *testing.T) {
	t.Parallel()
	_, kubeconfig := policyCluster(t, simcluster.Permissions(t, "lint", "prod"))
	got := runLint(t, kubeconfig, "-n", "prod")
	require.Equal(t, []any{0, ""}, []any{got.code, got.out})
	require.Equal(t, 3, strings.Count(got.err, "cannot be listed"), got.err)
	require.Equal(t, 3, strings.Count(got.err, "\n"), got.err)
	var report struct{ Unchecked []string }
	require.NoError(t, json.Unmarshal([]byte(runLint(t, kubeconfig, "-n", "prod", "-o", "json").out), &report))
	require.Len(t, report.Unchecked, 3)
	require.Equal(t, 1, runLint(t, kubeconfig).code)
}
