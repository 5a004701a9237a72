package real

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The guests start etcd because of these MAC addresses, and expect each other at the Services: see test/lab/real/guest/init.
const (
	controlPlaneManifest = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: etcd}
spec:
  cpu: 1
  memory: 1Gi
  rootDisk: {size: 1Gi}
  networks: [{name: pod, macAddresses: ["02:e7:cd:00:00:01", "02:e7:cd:00:00:02", "02:e7:cd:00:00:03"]}]
  readiness:
    exec: [/bin/wget, -qO-, "http://127.0.0.1:2379/health"]
    initialDelaySeconds: 1
    periodSeconds: 10
    timeoutSeconds: 10
    failureThreshold: 6
  health: {stabilization: 5s}
  bmc: {url: %q}
`
	memberService = `
apiVersion: v1
kind: Service
metadata: {name: %[1]s}
spec:
  clusterIP: %[2]s
  selector: {vm.kubevirt.io/name: %[1]s}
  publishNotReadyAddresses: true
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
`
)

// The subtests share one installation, and each verifies the writes of the earlier ones too.
func TestEtcdKeepsEveryAcknowledgedWrite(t *testing.T) {
	p := &controlPlane{cluster: newCluster(t, gatesOn)}
	p.install(t)
	restart := []string{"shutdown", "boot system uefi"}

	p.test(t, "maintenance", func(t *testing.T) {
		t.Cleanup(func() { kubectl(t, "delete", "hostmaintenances", "--all", "--timeout", timeout.String()) })
		p.writeDuring(t, [3][]string{restart, restart, restart}, func(ctx context.Context) error {
			return execute(ctx, t, "kubevirt-redfish", "maintain", "--selector", "kubernetes.io/hostname", "--hold", "1s", "--follow")
		})
	})
	p.test(t, "two concurrent drains", func(t *testing.T) {
		a, b := p.member(t, 0).vmi().Status.NodeName, p.member(t, 1).vmi().Status.NodeName
		t.Cleanup(func() { kubectl(t, "uncordon", a, b) })
		p.writeDuring(t, [3][]string{restart, restart}, func(ctx context.Context) error {
			other := make(chan error, 1)
			go func() { other <- drainAndUncordon(ctx, t, a) }()
			return errors.Join(drainAndUncordon(ctx, t, b), <-other)
		})
	})
	p.test(t, "rollout", func(t *testing.T) {
		kubectl(t, "-n", p.namespace, "patch", "vcp/etcd", "--type=merge", "-p", "spec: {memory: 1088Mi}")
		p.writeDuring(t, [3][]string{restart, restart, restart}, func(ctx context.Context) error { return p.wait(ctx, t, "condition=Progressing=False") })
		for i := range etcdIPs {
			require.Equal(t, "1088Mi", p.member(t, i).vmi().Spec.Domain.Memory.Guest.String())
		}
	})
	p.test(t, "shutdown and start", func(t *testing.T) { p.shutDownAndStart(t, restart) })
	p.test(t, "replace", func(t *testing.T) {
		p.writeDuring(t, [3][]string{{"shutdown", "boot installer uefi", "installed", "boot system uefi"}}, func(ctx context.Context) error {
			if err := etcdRemoveAndAdd(ctx, 0); err != nil {
				return err
			}
			return execute(ctx, t, "kubevirt-redfish", "replace", "etcd-0", "-n", p.namespace, "--left-etcd", "--yes", "--iso", p.httpISO, "--insecure")
		})
		joined, err := etcdMemberAt(t.Context(), 0)
		require.NoError(t, err)
		require.Equal(t, "m1", joined.Name)
	})
}

// controlPlane is the VirtualizedControlPlane etcd.
type controlPlane struct {
	*cluster
	// acknowledged are the keys that etcd has accepted.
	acknowledged []string
}

// test stops at the first failed subtest, since the next would start from a broken control plane.
func (p *controlPlane) test(t *testing.T, name string, subtest func(*testing.T)) {
	require.True(t, t.Run(name, subtest))
}

func (p *controlPlane) member(t *testing.T, index int) *vm {
	return &vm{t, p.cluster, p.namespace, fmt.Sprint("etcd-", index)}
}

func (p *controlPlane) wait(ctx context.Context, t *testing.T, condition string) error {
	return execute(ctx, t, "kubectl", "-n", p.namespace, "wait", "vcp/etcd", "--for", condition, "--timeout", (3 * timeout).String())
}

// writeDuring requires etcd to accept a write every second until operation has returned and all members are healthy.
// Then each member must have exactly the acknowledged keys, and its guest must have reported the lines in want.
func (p *controlPlane) writeDuring(t *testing.T, want [3][]string, operation func(context.Context) error) {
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
	writes, slowest := 0, time.Duration(0)
	for ; len(done) == 0; writes++ {
		start, key := time.Now(), fmt.Sprintf("key%06d", len(p.acknowledged))
		require.NoError(t, etcdMajorityRuns(t.Context()), "before %s", key)
		require.NoError(t, etcdPut(t.Context(), key), key)
		p.acknowledged, slowest = append(p.acknowledged, key), max(slowest, time.Since(start))
		time.Sleep(time.Second)
	}
	require.NoError(t, <-done)
	t.Logf("%d writes, the slowest took %s", writes, slowest.Round(time.Millisecond))

	for i, ip := range etcdIPs {
		m := p.member(t, i)
		log := slices.Compact(m.bootLog()[logged[i]:]) // a slow guest can be asked to shut down more than once
		require.Equal(t, strings.Join(want[i], ", "), strings.Join(log, ", "), m.name)
		keys, err := etcdKeys(t.Context(), ip)
		require.NoError(t, err)
		require.Equal(t, p.acknowledged, keys, "keys on %s", m.name)
	}
}

// shutDownAndStart follows the guide to shutting down a hosting cluster, and writes for as long as etcd answers. A write
// without an answer may have been applied, so each member must have at least the acknowledged keys.
func (p *controlPlane) shutDownAndStart(t *testing.T, want []string) {
	var logged [3]int
	for i := range logged {
		logged[i] = len(p.member(t, i).bootLog())
	}
	power := func(action ...string) error {
		return execute(t.Context(), t, "kubevirt-redfish", slices.Concat([]string{"power"}, action, []string{"etcd", "-n", p.namespace, "--insecure"})...)
	}
	// On a busy machine the guests may stop before they have answered any later write.
	first := fmt.Sprintf("key%06d", len(p.acknowledged))
	require.NoError(t, etcdPut(t.Context(), first))
	p.acknowledged = append(p.acknowledged, first)
	stopped := make(chan error, 1)
	go func() { stopped <- power("off", "--all") }()
	before := len(p.acknowledged)
	for key := fmt.Sprintf("key%06d", before); etcdPut(t.Context(), key) == nil; key = fmt.Sprintf("key%06d", len(p.acknowledged)) {
		p.acknowledged = append(p.acknowledged, key)
	}
	require.NoError(t, <-stopped)
	t.Logf("%d writes during the shutdown", len(p.acknowledged)-before)
	require.NoError(t, p.wait(t.Context(), t, `jsonpath={.status.conditions[?(@.type=="Available")].reason}=Stopped`))
	require.NoError(t, p.wait(t.Context(), t, "condition=Drainable"))

	require.NoError(t, power("on"))
	require.NoError(t, p.wait(t.Context(), t, "jsonpath={.status.healthyMembers}=3"))
	var keys []string
	for i, ip := range etcdIPs {
		var err error
		keys, err = etcdKeys(t.Context(), ip)
		require.NoError(t, err)
		require.Subset(t, keys, p.acknowledged, "keys on member %d", i)
		require.Equal(t, want, slices.Compact(p.member(t, i).bootLog()[logged[i]:]))
	}
	p.acknowledged = keys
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

func (p *controlPlane) install(t *testing.T) {
	t.Helper()
	for i, ip := range etcdIPs {
		create(t, p.namespace, fmt.Sprintf(memberService, p.member(t, i).name, ip))
	}
	create(t, p.namespace, fmt.Sprintf(controlPlaneManifest, p.bmc))
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(kubectl(t, "-n", p.namespace, "get", "vcp/etcd", "-o", "yaml"))
		}
		kubectl(t, "-n", p.namespace, "delete", "services", "--all") // their addresses are fixed
	})
	require.NoError(t, p.wait(t.Context(), t, "condition=Provisioned"))
	shell.Run(t, "kubevirt-redfish", "boot", "etcd", "-n", p.namespace, "--iso", p.httpISO, "--insecure", "--timeout", timeout.String())
	require.NoError(t, p.wait(t.Context(), t, "jsonpath={.status.healthyMembers}=3"))
	for i := range etcdIPs {
		require.Equal(t, []string{"boot installer uefi", "installed", "boot system uefi"}, p.member(t, i).bootLog())
	}
}
