// Package simcluster runs the simulator in the test's process. It is apart from the harness, which imports no product code.
package simcluster

import (
	_ "embed"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

//go:embed odd.yaml
var oddFleetYAML string

// OddFleet returns the default fleet in namespace cp1, plus VMs in unusual states and shapes in cp2.
func OddFleet(t testing.TB) sim.Fleet {
	t.Helper()
	fleet, err := sim.ParseFleet(strings.NewReader(oddFleetYAML))
	require.NoError(t, err)
	return sim.DefaultFleet().Add(fleet)
}

// Start runs a simulator until the test ends.
func Start(t testing.TB, options sim.Options) *sim.Server {
	t.Helper()
	cluster, err := sim.Start(t.Context(), options)
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	return cluster
}

// Kubeconfig writes the administrator's kubeconfig and returns its path.
func Kubeconfig(t testing.TB, cluster *sim.Server) string {
	t.Helper()
	text, err := cluster.Kubeconfig()
	require.NoError(t, err)
	return harness.File(t, string(text))
}

// Virt returns the administrator's KubeVirt client.
func Virt(t testing.TB, cluster *sim.Server) kubevirtclient.Interface {
	t.Helper()
	client, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	return client
}

// VMIUID returns the UID of a VMI, which must exist.
func VMIUID(t testing.TB, client kubevirtclient.Interface, namespace, name string) types.UID {
	t.Helper()
	vmi, err := client.KubevirtV1().VirtualMachineInstances(namespace).Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	return vmi.UID
}

// DropWatches ends the watches that are open. Call it until the server notices: they open after it has become ready, and
// one that has just passed the fault rules is not open yet.
func DropWatches(cluster *sim.Server) {
	for _, resource := range []string{"virtualmachines", "virtualmachineinstances", "persistentvolumeclaims"} {
		cluster.Faults().DropWatches(resource)
	}
}

// Manifest returns a shipped manifest from rbac or base/server.
func Manifest(name string) string {
	text, err := manifests.Files.ReadFile("rbac/" + name + ".yaml")
	if err != nil {
		text, err = manifests.Files.ReadFile("base/server/" + name + ".yaml")
	}
	if err != nil {
		panic(err) // embedded
	}
	return string(text)
}

// Permissions returns a manifest's RBAC rules, limited to namespaces if any are given.
func Permissions(t *testing.T, name string, namespaces ...string) (permissions []sim.Permission) {
	t.Helper()
	first, _, _ := strings.Cut(Manifest(name), "\n---\n")
	var role rbacv1.ClusterRole
	require.NoError(t, yaml.Unmarshal([]byte(first), &role))
	for _, rule := range role.Rules {
		permissions = append(permissions, sim.Permission{Groups: rule.APIGroups, Resources: rule.Resources, Verbs: rule.Verbs, Namespaces: namespaces})
	}
	return permissions
}
