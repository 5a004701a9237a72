package real

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// memberService gives a member a fixed address.
const memberService = `
apiVersion: v1
kind: Service
metadata: {name: %[1]s}
spec:
  clusterIP: %[2]s
  selector: {vm.kubevirt.io/name: %[1]s}
  publishNotReadyAddresses: true
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}, {name: api, port: 6443}, {name: kubelet, port: 10250}, {name: shell, port: 80}]
`

// What a member's guest reports.
var (
	restart        = []string{"shutdown", "boot system uefi"}
	reinstallation = []string{"shutdown", "boot installer uefi", "installed", "boot system uefi"}
)

// controlPlane is a VirtualizedControlPlane with three members.
type controlPlane struct {
	*cluster
	name string
}

// apply creates the objects of a manifest, and gives the members these addresses.
func (p *controlPlane) apply(t *testing.T, manifest string, ips []string) {
	t.Helper()
	for i, ip := range ips {
		create(t, p.namespace, fmt.Sprintf(memberService, p.member(t, i).name, ip))
	}
	kubectl(t, "-n", p.namespace, "apply", "-f", harness.File(t, manifest))
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(kubectl(t, "-n", p.namespace, "get", "vcp,datavolumes", "-o", "yaml"))
		}
		kubectl(t, "-n", p.namespace, "delete", "services", "--all") // their addresses are fixed
	})
}

// install creates the control plane from a manifest with a placeholder for the BMC's URL, and waits until it is healthy.
func (p *controlPlane) install(t *testing.T, manifest string, ips []string, iso string) {
	t.Helper()
	p.apply(t, fmt.Sprintf(manifest, p.bmc), ips)
	require.NoError(t, p.wait(t.Context(), t, "condition=Provisioned"))
	shell.Run(t, "kubevirt-redfish", "boot", p.name, "-n", p.namespace, "--iso", iso, "--insecure", "--timeout", timeout.String())
	require.NoError(t, p.wait(t.Context(), t, "jsonpath={.status.healthyMembers}=3"))
	for i := range ips {
		require.Equal(t, []string{"boot installer uefi", "installed", "boot system uefi"}, p.member(t, i).bootLog())
	}
}

// test stops at the first failed subtest, since the next would start from a broken control plane.
func (p *controlPlane) test(t *testing.T, name string, subtest func(*testing.T)) {
	require.True(t, t.Run(name, subtest))
}

func (p *controlPlane) member(t *testing.T, index int) *vm {
	return &vm{t, p.cluster, p.namespace, fmt.Sprint(p.name, "-", index)}
}

func (p *controlPlane) wait(ctx context.Context, t *testing.T, condition string) error {
	return execute(ctx, t, "kubectl", "-n", p.namespace, "wait", "vcp", p.name, "--for", condition, "--timeout", (3 * timeout).String())
}

// during calls write every second, until operation has returned and all members are healthy. Each member's guest must
// then have reported the lines in want.
func (p *controlPlane) during(t *testing.T, want [3][]string, operation func(context.Context) error, write func()) {
	var logged [3]int
	for i := range logged {
		logged[i] = len(p.member(t, i).bootLog())
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*timeout)
	var running sync.WaitGroup
	defer func() { cancel(); running.Wait() }()
	done := make(chan error, 1)
	running.Go(func() {
		err := operation(ctx)
		if err == nil {
			err = p.wait(ctx, t, "jsonpath={.status.healthyMembers}=3")
		}
		done <- err
	})
	for ; len(done) == 0; time.Sleep(time.Second) {
		write()
	}
	require.NoError(t, <-done)

	for i := range logged {
		m := p.member(t, i)
		log := slices.Compact(m.bootLog()[logged[i]:]) // a slow guest can be asked to shut down more than once
		require.Equal(t, strings.Join(want[i], ", "), strings.Join(log, ", "), m.name)
	}
}

// drainAndUncordon does what a pool does for each node that it updates.
func drainAndUncordon(ctx context.Context, t *testing.T, node string) error {
	if err := execute(ctx, t, "kubectl", "drain", node, "--ignore-daemonsets", "--delete-emptydir-data"); err != nil {
		return err
	}
	return execute(ctx, t, "kubectl", "uncordon", node)
}

// execute logs a program's output. Unlike [harness.Shell.Run], it works on any goroutine.
func execute(ctx context.Context, t *testing.T, program string, args ...string) error {
	cmd := shell.Command(ctx, program, args...)
	out, err := cmd.CombinedOutput()
	t.Logf("%s\n%s", cmd, out)
	if err != nil {
		return fmt.Errorf("%s: %w", cmd, err)
	}
	return nil
}
