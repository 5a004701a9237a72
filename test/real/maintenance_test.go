package real

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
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

func TestEtcdAcceptsWritesDuringMaintenance(t *testing.T) {
	members := installControlPlane(t, newCluster(t, gatesOn))
	var before []types.UID
	for _, m := range members {
		before = append(before, m.vmi().UID)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 3*timeout)
	defer cancel()
	t.Cleanup(func() { kubectl(t, "delete", "hostmaintenances", "--all", "--timeout", timeout.String()) })
	done := make(chan error, 1)
	var progress []byte
	go func() {
		var err error
		progress, err = exec.CommandContext(ctx, "kubevirt-redfish", "maintain", "--selector", "kubernetes.io/hostname", "--hold", "1s", "--follow").CombinedOutput()
		done <- err
	}()
	writes, slowest := 0, time.Duration(0)
	for ; len(done) == 0; writes++ {
		start := time.Now()
		require.NoError(t, etcdMajorityRuns(t.Context()), "before write %d", writes)
		require.NoError(t, etcdPut(t.Context(), fmt.Sprint("key", writes)), "write %d", writes)
		slowest = max(slowest, time.Since(start))
		time.Sleep(time.Second)
	}
	err := <-done
	require.NoError(t, err, "%s", progress)
	t.Logf("%d writes, the slowest took %s\n%s", writes, slowest.Round(time.Millisecond), progress)

	for i, m := range members {
		require.NotEqual(t, before[i], m.vmi().UID, "%s was not evicted", m.name)
		log := slices.Compact(m.bootLog()) // a slow guest can be asked to shut down more than once
		require.Equal(t, []string{"boot installer uefi", "installed", "boot system uefi", "shutdown", "boot system uefi"}, log)
		keys, err := etcdCount(t.Context(), etcdIPs[i])
		require.NoError(t, err)
		require.Equal(t, writes, keys, "keys on %s", m.name)
	}
}

func installControlPlane(t *testing.T, c *cluster) []*vm {
	t.Helper()
	var members []*vm
	for i, ip := range etcdIPs {
		members = append(members, &vm{t, c, c.namespace, fmt.Sprint("etcd-", i)})
		create(t, c.namespace, fmt.Sprintf(memberService, members[i].name, ip))
	}
	create(t, c.namespace, fmt.Sprintf(controlPlaneManifest, c.bmc))
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(kubectl(t, "-n", c.namespace, "get", "vcp/etcd", "-o", "yaml"))
		}
		kubectl(t, "-n", c.namespace, "delete", "services", "--all") // their addresses are fixed
	})
	kubectl(t, "-n", c.namespace, "wait", "vcp/etcd", "--for=condition=Provisioned", "--timeout", timeout.String())
	run(t, "kubevirt-redfish", "boot", "etcd", "-n", c.namespace, "--iso", c.httpISO, "--insecure", "--timeout", timeout.String())
	for _, m := range members {
		m.awaitAgent("system")
	}
	kubectl(t, "-n", c.namespace, "wait", "vmi", "--all", "--for=condition=Ready", "--timeout", timeout.String())
	return members
}
