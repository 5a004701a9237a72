package bench

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	planes "github.com/kubevirt-redfish/kubevirt-redfish/test/fleet"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// planeCommands read all control planes, or all objects in their namespace. NODES stands for all nodes, and FILE for the manifest
// of one control plane.
var planeCommands = []string{
	"status",
	"status cp1 -n fleet",
	"check-drain host-0",
	"maintain NODES --dry-run",
	"override --control-plane fleet/cp1 --reason benchmark",
	"lint -A",
	"doctor",
	"preflight -f FILE",
}

// BenchmarkCommandsInOneNamespace compares their CPU time for 1,000 control planes with that for 100.
func BenchmarkCommandsInOneNamespace(b *testing.B) {
	var nodes []string
	for n := range planes.Nodes {
		nodes = append(nodes, fixture.Node(n).Name)
	}
	arguments := strings.NewReplacer("NODES", strings.Join(nodes, " "), "FILE", manifestOf(b, 1))
	for name, shape := range planes.Shapes {
		if name == "without VMs" { // most commands refuse such a cluster
			continue
		}
		b.Run(name, func(b *testing.B) {
			shells := map[int]harness.Shell{100: shellFor(b, 100, shape), 1000: shellFor(b, 1000, shape)}
			for _, line := range planeCommands {
				args := strings.Fields(arguments.Replace(line))
				b.Run(line, func(b *testing.B) {
					product := string(harness.Product(b))
					checkCommandGrowth(b, func(count int) commandCost { return runCommand(b, shells[count], product, args...) })
				})
			}
		})
	}
}

// checkCommandGrowth runs a command for 100 and 1,000 control planes.
func checkCommandGrowth(b *testing.B, run func(count int) commandCost) {
	b.Helper()
	spent := run(1000).cpu.Seconds()
	growth := spent / median([]float64{run(100).cpu.Seconds(), run(100).cpu.Seconds(), run(100).cpu.Seconds()})
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(spent, "cpu-s")
	b.ReportMetric(growth, "x-a-tenth")
	require.LessOrEqual(b, growth, float64(maxCPUGrowth), "%.2f s of CPU", spent)
}

// BenchmarkPreflightOfALargeFile checks 1,000 new control planes together, and compares that with 100.
func BenchmarkPreflightOfALargeFile(b *testing.B) {
	shell := shellFor(b, 0, planes.Healthy)
	checkCommandGrowth(b, func(count int) commandCost {
		return runCommand(b, shell, string(harness.Product(b)), "preflight", "-f", manifestOf(b, count))
	})
}

// manifestOf returns a file with the first control planes of the fleet.
func manifestOf(b *testing.B, count int) (path string) {
	b.Helper()
	var documents []string
	for n := range count {
		plane := planes.ControlPlane(n).Plane
		plane.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("VirtualizedControlPlane"))
		plane.Status = v1alpha1.VirtualizedControlPlaneStatus{}
		document, err := json.Marshal(plane)
		require.NoError(b, err)
		documents = append(documents, string(document))
	}
	return harness.File(b, strings.Join(documents, "\n---\n"))
}

// shellFor returns a shell whose cluster has so many control planes, and the objects by which doctor finds the installation.
func shellFor(b *testing.B, count int, shape planes.Shape) harness.Shell {
	b.Helper()
	in := fixture.NewInstallation("bmc", nil)
	in.Deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: in.Deployment.Spec.Template.Labels}
	objects := append(planes.Objects(count, shape), &in.Binding)
	api := harness.NewServer(b, planes.API(b, append(objects, in.Namespaced()...)))
	api.Start()
	return harness.Isolated(b, "KUBECONFIG="+harness.KubeconfigFile(b, &rest.Config{Host: api.URL}))
}
