package e2e

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// policyFleet is the control planes of package vmpolicy's tests: a correct one in namespace prod, those of the documented
// recipes in ocp422 and ocp50.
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

// linted is what a run of lint leaves behind.
type linted struct {
	code     int
	out, err string
}

func lint(t *testing.T, kubeconfig string, args ...string) linted {
	t.Helper()
	p := Run(t, nil, append([]string{"lint", "--kubeconfig", kubeconfig}, args...)...)
	return linted{p.Exit(t), p.Out.String(), p.Log.String()}
}

// Without a fault lint says nothing; the documented recipes have the gaps of the documentation; what cannot be checked is
// another exit code, and one line.
func TestLintOnTheSimulator(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	fleet, kubeconfig := filepath.Join(folder, "fleet.yaml"), filepath.Join(folder, "kubeconfig")
	write(t, fleet, policyFleet(t))
	simulator := Run(t, nil, "simulate", "--listen", "127.0.0.1:0", "--fleet", fleet, "--kubeconfig-out", kubeconfig)
	poll.Until(t, func() bool { return strings.Contains(simulator.Out.String(), "serves at") }, patience, 10*time.Millisecond)

	require.Equal(t, linted{}, lint(t, kubeconfig, "-n", "prod"))
	require.Equal(t, linted{}, lint(t, kubeconfig, "--selector", "vcp-cluster=prod", "--boot-mode", "UEFISecureBoot"))

	newer := lint(t, kubeconfig, "-n", "ocp50")
	require.Equal(t, 3, newer.code)
	require.Equal(t, "kubevirt-redfish: 9 findings\n", newer.err)
	require.Equal(t, 18, strings.Count(newer.out, "\n"))
	require.Contains(t, newer.out, "VirtualMachine ocp50/control-plane-0: firmware: It names no firmware, ")
	require.Contains(t, newer.out, "\n    fix: set spec.template.spec.domain.firmware.bootloader to ")
	require.Equal(t, 0, lint(t, kubeconfig, "-n", "ocp50", "--accept", "firmware,mac-address,termination-grace-period").code)

	everywhere := lint(t, kubeconfig, "--output", "json")
	require.Equal(t, 3, everywhere.code)
	var report vmpolicy.Report
	require.NoError(t, json.Unmarshal([]byte(everywhere.out), &report))
	require.Equal(t, []int{3, 9}, []int{report.ControlPlanes, report.Machines})
	require.Len(t, report.Findings, 9+19)

	require.Equal(t, linted{1, "", "kubevirt-redfish: there is no VirtualMachine in namespace nowhere\n"}, lint(t, kubeconfig, "-n", "nowhere"))
	require.Equal(t, linted{1, "", "kubevirt-redfish: there is no VirtualMachine with a=b in any namespace\n"}, lint(t, kubeconfig, "--selector=a=b"))
	simulator.Kill()
	away := lint(t, kubeconfig)
	require.Equal(t, 1, away.code)
	require.Empty(t, away.out)
	require.Regexp(t, `^kubevirt-redfish: list virtualmachines: .*refused\n$`, away.err)
}

// policyCluster is a simulated cluster with these control planes, and the kubeconfig of a user with the rights; nil are all.
func policyCluster(t *testing.T, rights []sim.Right) (cluster *sim.Server, kubeconfig string) {
	t.Helper()
	fleet, err := sim.ParseFleet(strings.NewReader(policyFleet(t)))
	require.NoError(t, err)
	cluster, err = sim.Start(t.Context(), sim.Options{Fleet: fleet, Users: []sim.User{{Name: "pipeline", Token: "of-the-pipeline", Rights: rights}}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	text, err := cluster.Kubeconfig()
	require.NoError(t, err)
	kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	write(t, kubeconfig, string(bytes.ReplaceAll(text, []byte(cluster.RESTConfig().BearerToken), []byte("of-the-pipeline"))))
	return cluster, kubeconfig
}

// What somebody spoils on the cluster is found, and nothing when it is put right again.
func TestLintFollowsTheCluster(t *testing.T) {
	t.Parallel()
	cluster, kubeconfig := policyCluster(t, nil)
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	virt := virtOf(t, cluster)
	budget := func(patch string) {
		_, err := kube.PolicyV1().PodDisruptionBudgets("prod").Patch(t.Context(), "prod", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	machine := func(patch string) {
		_, err := virt.KubevirtV1().VirtualMachines("prod").Patch(t.Context(), "control-plane-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	finds := func(text string) {
		t.Helper()
		found := lint(t, kubeconfig, "-n", "prod")
		require.Equal(t, 3, found.code, found.err)
		require.Equal(t, 1, strings.Count(found.out, "fix:"), found.out)
		require.Contains(t, found.out, text)
	}
	budget(`{"spec":{"minAvailable":null,"maxUnavailable":1}}`)
	finds("PodDisruptionBudget prod/prod: disruption-budget: spec.maxUnavailable cannot")
	budget(`{"spec":{"minAvailable":2,"maxUnavailable":null}}`)
	machine(`{"spec":{"template":{"metadata":{"labels":{"vcp-cluster":null}}}}}`)
	finds("VirtualMachine prod/control-plane-1: template-labels: ")
	machine(`{"spec":{"template":{"metadata":{"labels":{"vcp-cluster":"prod"}},"spec":{"evictionStrategy":"LiveMigrate"}}}}`)
	finds("VirtualMachine prod/control-plane-1: eviction-strategy: The eviction strategy LiveMigrate")
	machine(`{"spec":{"template":{"spec":{"evictionStrategy":"None"}}}}`)
	require.Equal(t, linted{}, lint(t, kubeconfig, "-n", "prod"))
}

// The rights of our manifest suffice, each of them is needed, and none of them changes anything. What is missing is said.
func TestLintNeedsItsRightsAlone(t *testing.T) {
	t.Parallel()
	all := rightsOf(t, "lint")
	cluster, kubeconfig := policyCluster(t, all)
	has := func(rights []sim.Right) linted {
		cluster.SetUsers(sim.User{Name: "pipeline", Token: "of-the-pipeline", Rights: rights})
		return lint(t, kubeconfig, "-l", "vcp-cluster=prod")
	}
	require.Equal(t, linted{}, has(all))
	require.Equal(t, linted{1, "", "kubevirt-redfish: list virtualmachines: Unauthorized\n"}, func() linted {
		cluster.SetUsers()
		return lint(t, kubeconfig)
	}())
	without := map[string]string{
		"persistentvolumes": "which disks a single host can use is not known",
		"nodes":             "which topologies the hosts have, and which disks a single one can use, is not known",
		"kubevirts":         "whether updates of KubeVirt migrate members is not known",
	}
	for i, right := range all {
		for j, resource := range right.Resources {
			rights := slices.Clone(all)
			rights[i].Resources = slices.Delete(slices.Clone(right.Resources), j, j+1)
			got := has(rights)
			require.Empty(t, got.out, resource)
			require.Equal(t, 1, strings.Count(got.err, "\n"), got.err)
			if what, optional := without[resource]; optional {
				require.Equal(t, linted{0, "", "kubevirt-redfish: " + resource + " cannot be listed (Forbidden): " + what + "\n"}, got)
				continue
			}
			require.Equal(t, 1, got.code, resource)
			require.Regexp(t, `^kubevirt-redfish: list `+resource+`: .*forbidden.* \(--namespace limits it to one\)\n$`, got.err)
		}
	}
}

// Bound in one namespace the rights suffice for that, but for what belongs to the whole cluster.
func TestLintOfOneNamespace(t *testing.T) {
	t.Parallel()
	_, kubeconfig := policyCluster(t, rightsOf(t, "lint", "prod"))
	got := lint(t, kubeconfig, "-n", "prod")
	require.Equal(t, []any{0, ""}, []any{got.code, got.out})
	require.Equal(t, 3, strings.Count(got.err, "cannot be listed"), got.err)
	require.Equal(t, 3, strings.Count(got.err, "\n"), got.err)
	var report struct{ Unchecked []string }
	require.NoError(t, json.Unmarshal([]byte(lint(t, kubeconfig, "-n", "prod", "-o", "json").out), &report))
	require.Len(t, report.Unchecked, 3)
	require.Equal(t, 1, lint(t, kubeconfig).code)
}
