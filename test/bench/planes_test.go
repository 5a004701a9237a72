package bench

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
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
	"status -o json",
	"status cp1 -n fleet",
	"check-drain host-0",
	"maintain NODES --dry-run",
	"override host-0 --control-plane fleet/cp1 --reason benchmark",
	"lint -A",
	"doctor",
	"preflight -f FILE",
}

// BenchmarkCommandsInOneNamespace compares their CPU time for 1,000 control planes with that for 100.
func BenchmarkCommandsInOneNamespace(b *testing.B) {
	plane := planes.ControlPlane(1).Plane
	plane.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("VirtualizedControlPlane"))
	manifest, err := json.Marshal(plane)
	require.NoError(b, err)
	var nodes []string
	for n := range planes.Nodes {
		nodes = append(nodes, fixture.Node(n).Name)
	}
	arguments := strings.NewReplacer("NODES", strings.Join(nodes, " "), "FILE", harness.File(b, string(manifest)))
	for name, shape := range planes.Shapes {
		b.Run(name, func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			small, large := shellFor(b, 100, shape), shellFor(b, 1000, shape)
			for _, line := range planeCommands {
				args := strings.Fields(arguments.Replace(line))
				cpu := func(shell harness.Shell) float64 {
					return runCommand(b, shell, string(harness.Product(b)), args...).cpu.Seconds()
				}
				label, cpuOfLarge := fmt.Sprintf("1,000 control planes, %s, %s", name, line), cpu(large)
				record(label+": s of CPU", "%.2f", cpuOfLarge)
				checkRatio(b, label+": CPU / that with a tenth", cpuOfLarge/median([]float64{cpu(small), cpu(small), cpu(small)}), maxCPUGrowth)
			}
		})
	}
}

// shellFor returns a shell whose cluster has so many control planes, and the objects by which doctor finds the installation.
func shellFor(b *testing.B, count int, shape planes.Shape) harness.Shell {
	b.Helper()
	in := fixture.NewInstallation("bmc", nil)
	objects := append(planes.Objects(count, shape), &in.Binding)
	api := harness.NewServer(b, planes.API(b, append(objects, in.Namespaced()...)))
	api.Start()
	return harness.Isolated(b, "KUBECONFIG="+harness.KubeconfigFile(b, &rest.Config{Host: api.URL}))
}
