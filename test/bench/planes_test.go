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
		if name == "without VMs" { // most commands refuse such a cluster
			continue
		}
		b.Run(name, func(b *testing.B) {
			small, large := shellFor(b, 100, shape), shellFor(b, 1000, shape)
			for _, line := range planeCommands {
				b.Run(line, func(b *testing.B) { checkCommandGrowth(b, small, large, strings.Fields(arguments.Replace(line))) })
			}
		})
	}
}

func checkCommandGrowth(b *testing.B, small, large harness.Shell, args []string) {
	b.Helper()
	cpu := func(shell harness.Shell) float64 {
		return runCommand(b, shell, string(harness.Product(b)), args...).cpu.Seconds()
	}
	spent := cpu(large)
	growth := spent / median([]float64{cpu(small), cpu(small), cpu(small)})
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(spent, "cpu-s")
	b.ReportMetric(growth, "x-a-tenth")
	require.LessOrEqual(b, growth, float64(maxCPUGrowth), "%.2f s of CPU", spent)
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
