package bench

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var (
	siteVMs  = flag.Int("vms", 100, "BenchmarkCommands measures with this many VMs, a tenth of them and ten times as many")
	selector = flag.String("selector", "role=worker", "BenchmarkCommands selects the workers with these labels")
)

const (
	commandRoundTrip = 40 * time.Millisecond
	// maxCPUGrowth limits a command's CPU time with ten times the VMs.
	maxCPUGrowth = 12
	// maxSearch limits the time that finding the server adds, and that a forwarded port adds to that, in seconds.
	maxSearch = 0.25
)

// login is how a command logs in to the server.
type login string

const (
	noLogin      login = ""
	asAdmin      login = " as the administrator"
	ownPasswords login = " with the VMs' passwords"
)

// userCommand is a command line for a [site]. WORKERS stands for the flags that select the workers, and ISO for an image.
type userCommand struct {
	line  string
	login login
	// limit is that of its time relative to kubectl's, or 0.
	limit float64
}

func (c userCommand) String() string {
	return strings.ReplaceAll(strings.ReplaceAll(c.line, " WORKERS", ""), " --iso ISO", "") + string(c.login)
}

// args leaves it to the command to find the server.
func (c userCommand) args(s *site) []string {
	line := strings.NewReplacer("WORKERS", "-n workers -l "+*selector, "ISO", s.image).Replace(c.line)
	if c.login == asAdmin {
		return slices.Concat(strings.Fields(line), s.admin)
	}
	return strings.Fields(line)
}

func (c userCommand) run(t testing.TB, s *site, more ...string) commandCost {
	t.Helper()
	args := slices.Concat(c.args(s), more)
	if c.login != noLogin {
		args = append(args, s.given...)
	}
	return s.run(t, string(harness.Product(t)), args...)
}

// readingCommands change nothing, so they can be repeated.
var readingCommands = []userCommand{
	{"list WORKERS", asAdmin, 2},
	{"list WORKERS", ownPasswords, 4},
	{"power status WORKERS", asAdmin, 4},
	{"power status WORKERS", ownPasswords, 4},
	{"power status -A", asAdmin, 4},
	{"power status -A", ownPasswords, 4},
	{"snippets hosted WORKERS --reinstall", ownPasswords, 4},
	{"status", noLogin, 2.5},
	{"check-drain host-0", noLogin, 2.5},
	{"lint -n planes", noLogin, 0},
	{"boot WORKERS --iso ISO --dry-run --accept-risk DataOverwritten,GuestRunning", asAdmin, 0},
}

// changingCommands run once each, in this order.
var changingCommands = []userCommand{
	{"power on WORKERS", ownPasswords, 0},
	{"power restart WORKERS --all --force", asAdmin, 0},
	{"power off WORKERS --all --force", asAdmin, 0},
	{"boot WORKERS --iso ISO --accept-risk DataOverwritten", ownPasswords, 0},
	{"eject WORKERS --accept-risk InstallerNeedsImage", asAdmin, 0},
	{"power off -A --all --force", ownPasswords, 0},
	{"power on -A", asAdmin, 0},
}

// BenchmarkCommands times the commands for many VMs beside kubectl, through relays that add 40 ms to each round trip.
func BenchmarkCommands(b *testing.B) {
	previousCPU := map[userCommand]float64{}
	for _, vms := range []int{*siteVMs / 10, *siteVMs, *siteVMs * 10} {
		b.Run(fmt.Sprint(vms), func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			s := startSite(b, vms, commandRoundTrip)
			for _, c := range slices.Concat(readingCommands, changingCommands) {
				wall, cpu, kubectl := timeCommand(b, s, c)
				label := fmt.Sprintf("%d VMs, %s", vms, c)
				record(label+": s, s of CPU, s of kubectl", "%.2f, %.2f, %.2f", wall, cpu, kubectl)
				if vms == *siteVMs && c.limit > 0 {
					checkRatio(b, label+": time / kubectl", wall/kubectl, c.limit)
				}
				if previous := previousCPU[c]; previous > 0 {
					checkRatio(b, label+": CPU / that with a tenth", cpu/previous, maxCPUGrowth)
				}
				previousCPU[c] = cpu
			}
		})
	}
}

// timeCommand returns medians in seconds. It alternates the command with kubectl, after a run that fills their caches.
func timeCommand(b *testing.B, s *site, c userCommand) (wall, cpu, kubectl float64) {
	b.Helper()
	runKubectl := func() commandCost { return s.run(b, "kubectl", "get", "vm", "-n", "workers", "-l", *selector) }
	runKubectl()
	runs := 1
	if slices.Contains(readingCommands, c) {
		c.run(b, s)
		runs = 5
	}
	var walls, cpus, kubectls []float64
	for range runs {
		kubectls = append(kubectls, runKubectl().wall.Seconds())
		cost := c.run(b, s)
		walls, cpus = append(walls, cost.wall.Seconds()), append(cpus, cost.cpu.Seconds())
	}
	return median(walls), median(cpus), median(kubectls)
}

// BenchmarkFindingTheServer compares a command that is given the server's address and certificate with one that finds
// them, and that with one that has to forward a port.
func BenchmarkFindingTheServer(b *testing.B) {
	b.ReportMetric(0, "ns/op")
	s := startSite(b, *siteVMs, commandRoundTrip)
	c := userCommand{line: "power status WORKERS", login: ownPasswords}
	find := func(isInternal bool) time.Duration {
		s.isInternal.Store(isInternal)
		cost := s.run(b, string(harness.Product(b)), c.args(s)...)
		require.Equal(b, isInternal, cost.connections == 0, cost.stderr)
		return cost.wall
	}
	var finding, forwarding []float64
	for range 9 {
		given, found, forwarded := c.run(b, s).wall, find(false), find(true)
		finding, forwarding = append(finding, (found-given).Seconds()), append(forwarding, (forwarded-found).Seconds())
	}
	checkRatio(b, "s that finding the server adds", median(finding), maxSearch)
	checkRatio(b, "s that a forwarded port adds to that", median(forwarding), maxSearch)
}

// TestRequestsOfCommands counts what decides a command's time over a slow network. Only the requests to each VM's own
// URI grow with the VMs, and they share a connection.
func TestRequestsOfCommands(t *testing.T) {
	skipIfShort(t)
	const workers, members = 90, 90
	s := startSite(t, workers, 0)
	for _, tc := range []struct {
		userCommand
		api, redfish int
	}{
		{userCommand{line: "list WORKERS", login: asAdmin}, 2, 1},
		{userCommand{line: "list WORKERS", login: ownPasswords}, 12, workers},
		{userCommand{line: "power status WORKERS", login: asAdmin}, 2, workers},
		{userCommand{line: "power status WORKERS", login: ownPasswords}, 3, workers},
		{userCommand{line: "power status -n planes -l vcp-cluster", login: asAdmin}, 3, members},
		{userCommand{line: "power status -A", login: ownPasswords}, 3, members},
		{userCommand{line: "snippets hosted WORKERS --reinstall", login: ownPasswords}, 14, 1 + workers},
		{userCommand{line: "boot WORKERS --iso ISO --dry-run --accept-risk DataOverwritten,GuestRunning", login: asAdmin}, 2, 1 + 3*workers},
		{userCommand{line: "status"}, 14, 0},
	} {
		checkCounts(t, func() []count {
			cost := tc.run(t, s, "--verbose")
			countAt := func(r *harness.Relay) (n int) {
				for line := range strings.Lines(cost.stderr) {
					if strings.HasPrefix(line, "trace: ") && strings.Contains(line, " https://"+r.Address+"/") {
						n++
					}
				}
				return n
			}
			require.NotEmpty(t, cost.stdout)
			return []count{
				{fmt.Sprintf("API requests of %s", tc), tc.api, countAt(s.api)},
				{fmt.Sprintf("Redfish requests of %s", tc), tc.redfish, countAt(s.server)},
				{fmt.Sprintf("connections to the server of %s", tc), min(tc.redfish, 1), cost.connections},
			}
		})
	}
}
