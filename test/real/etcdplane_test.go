package real

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The guests start etcd because of these MAC addresses, and expect each other at the Services: see test/lab/real/guest/init.
const etcdManifest = `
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
  acceptedRules: [etcd-health] # the guests run etcd, but no Kubernetes to connect
  bmc: {url: %q}
`

// The subtests share one installation, and each verifies the writes of the earlier ones too.
func TestEtcdKeepsEveryAcknowledgedWrite(t *testing.T) {
	p := &etcdPlane{controlPlane: controlPlane{newCluster(t, gatesOn), "etcd"}}
	p.install(t, etcdManifest, etcdIPs, p.httpISO)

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
	p.test(t, "shutdown and start", p.shutDownAndStart)
	p.test(t, "replace", func(t *testing.T) {
		p.writeDuring(t, [3][]string{reinstallation}, func(ctx context.Context) error {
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

// etcdPlane is a control plane whose guests run only etcd.
type etcdPlane struct {
	controlPlane
	// acknowledged are the keys that etcd has accepted.
	acknowledged []string
}

// writeDuring requires etcd to accept every write of [controlPlane.during]. Then each member must have exactly those keys.
func (p *etcdPlane) writeDuring(t *testing.T, want [3][]string, operation func(context.Context) error) {
	before, slowest := len(p.acknowledged), time.Duration(0)
	p.during(t, want, operation, func() {
		start, key := time.Now(), fmt.Sprintf("key%06d", len(p.acknowledged))
		require.NoError(t, etcdMajorityRuns(t.Context()), "before %s", key)
		require.NoError(t, etcdPut(t.Context(), key), key)
		p.acknowledged, slowest = append(p.acknowledged, key), max(slowest, time.Since(start))
	})
	t.Logf("%d writes, the slowest took %s", len(p.acknowledged)-before, slowest.Round(time.Millisecond))
	for i, ip := range etcdIPs {
		keys, err := etcdKeys(t.Context(), ip)
		require.NoError(t, err)
		require.Equal(t, p.acknowledged, keys, "keys on member %d", i)
	}
}

// shutDownAndStart follows the guide to shutting down a hosting cluster, and writes for as long as etcd answers. A write
// without an answer may have been applied, so each member must have at least the acknowledged keys.
func (p *etcdPlane) shutDownAndStart(t *testing.T) {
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
		require.Equal(t, restart, slices.Compact(p.member(t, i).bootLog()[logged[i]:]))
	}
	p.acknowledged = keys
}
