package controlplane

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	commandRoundTrip = 40 * time.Millisecond
	// commandSites and their copies make 33 control planes, which have about 100 VMs, and then ten times as many.
	commandSites, fewCopies, manyCopies = 11, 2, 29
	// maxCPUGrowth limits a command's CPU time with ten times the control planes.
	maxCPUGrowth = 12
)

// planeCommands read all control planes. limit is that of the time relative to kubectl's, with about 100 VMs, or 0.
var planeCommands = []struct {
	line  string
	limit float64
}{
	{"status", 2.5},
	{"check-drain NODE", 2.5},
	{"maintain --dry-run -l kubernetes.io/hostname", 0},
	{"lint -A", 0},
}

// BenchmarkCommands times the commands beside kubectl, through a relay. Unlike on the simulator, the control planes have a
// controller, and dry-run evictions reach its guard. `make bench-commands` gives it a lab of its own.
func BenchmarkCommands(b *testing.B) {
	b.ReportMetric(0, "ns/op")
	e := newEnv(b)
	node := e.createSites(commandSites).host(0)
	shell := harness.Isolated(b, "KUBECONFIG="+e.distantKubeconfig())

	cpuWithFew := map[string]time.Duration{}
	for _, copies := range []int{fewCopies, manyCopies} {
		e.copySites(commandSites, copies)
		for _, c := range planeCommands {
			cost := timeBesideKubectl(b, shell, strings.Fields(strings.ReplaceAll(c.line, "NODE", node)))
			ratio := cost.wall.Seconds() / cost.kubectl.Seconds()
			b.Logf("%d control planes, %s: %.2f s, %.2f s of CPU, %.1f times kubectl's %.2f s",
				commandSites*(1+copies), c.line, cost.wall.Seconds(), cost.cpu.Seconds(), ratio, cost.kubectl.Seconds())
			if copies == fewCopies {
				cpuWithFew[c.line] = cost.cpu
			}
			if isLimited := copies == fewCopies && c.limit > 0; isLimited && ratio > c.limit {
				b.Errorf("%s takes more than %.1f times as long as kubectl", c.line, c.limit)
			}
			if cost.cpu > maxCPUGrowth*cpuWithFew[c.line] {
				b.Errorf("the CPU time of %s has grown more than %d times", c.line, maxCPUGrowth)
			}
		}
	}
}

// distantKubeconfig returns the path of the administrator's, with a relay in front of the API server.
func (e *env) distantKubeconfig() string {
	config, err := clientcmd.LoadFromFile(e.lab.Kubeconfig)
	require.NoError(e, err)
	for _, cluster := range config.Clusters {
		cluster.Server = "https://" + harness.StartRelay(e, strings.TrimPrefix(cluster.Server, "https://"), commandRoundTrip).Address
	}
	text, err := clientcmd.Write(*config)
	require.NoError(e, err)
	return harness.File(e, string(text))
}

// commandCost holds medians.
type commandCost struct{ wall, cpu, kubectl time.Duration }

// timeBesideKubectl alternates the command with kubectl. The median leaves out the first run, which fills their caches.
func timeBesideKubectl(b *testing.B, shell harness.Shell, args []string) commandCost {
	run := func(program string, args ...string) (wall, cpu time.Duration) {
		command := shell.Command(b.Context(), program, args...)
		started := time.Now()
		output, err := command.CombinedOutput()
		require.NoError(b, err, "%v\n%.2000s", args, output)
		return time.Since(started), command.ProcessState.UserTime() + command.ProcessState.SystemTime()
	}
	var walls, cpus, kubectls []time.Duration
	for range 9 {
		kubectl, _ := run(harness.Kubectl(b), "get", "vm", "-A")
		wall, cpu := run(string(harness.Product(b)), args...)
		walls = append(walls, wall)
		cpus = append(cpus, cpu)
		kubectls = append(kubectls, kubectl)
	}
	median := func(all []time.Duration) time.Duration { return slices.Sorted(slices.Values(all))[len(all)/2] }
	return commandCost{wall: median(walls), cpu: median(cpus), kubectl: median(kubectls)}
}
