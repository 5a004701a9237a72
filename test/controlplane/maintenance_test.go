package controlplane

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const noHold = "hold: {until: Elapsed, duration: 0s}"

// maintenance is a HostMaintenance.
type maintenance struct {
	*env
	name string
}

func (e *env) maintain(spec string, args ...any) maintenance {
	e.Helper()
	o := e.create("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: HostMaintenance, metadata: {generateName: m-}, spec: {%s}}", fmt.Sprintf(spec, args...))
	return maintenance{e, o.GetName()}
}

func (m maintenance) object() *v1alpha1.HostMaintenance {
	return get[v1alpha1.HostMaintenance](m.env, m.name)
}

func (m maintenance) waitMessage(text string) {
	m.Helper()
	m.eventually(m.name+" reports "+text, func() bool { return strings.Contains(m.object().Status.Message, text) })
}

func (m maintenance) waitHeld(host string) {
	m.Helper()
	m.waitMessage(host + " is drained and held")
}

func (m maintenance) waitEnded(phase v1alpha1.MaintenancePhase) v1alpha1.HostMaintenanceStatus {
	m.Helper()
	m.eventually(m.name+" ends", func() bool { return m.object().Status.Phase.Ended() })
	status := m.object().Status
	require.Equal(m, phase, status.Phase, status.Message)
	return status
}

// cordoned returns the nodes that are unschedulable or have the cordoned-by annotation.
func (e *env) cordoned() (names []string) {
	var nodes corev1.NodeList
	e.list(&nodes)
	for _, n := range nodes.Items {
		if n.Spec.Unschedulable || n.Annotations[markers.CordonedBy] != "" {
			names = append(names, n.Name)
		}
	}
	return names
}

// asMaintainer returns an env whose commands have only the permissions of manifests/rbac/maintainer.yaml.
func (e *env) asMaintainer() *env {
	e.create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: maintainer}}")
	e.kubectl("create", "clusterrolebinding", e.namespace, "--clusterrole=kubevirt-redfish-maintainer", "--serviceaccount="+e.namespace+":maintainer").succeeds()
	maintainer := *e
	maintainer.kubeconfig = e.newProxy(e.namespace, "maintainer").kubeconfig
	return &maintainer
}

func TestThreeHostsAreMaintainedWithNeverLessThanTwoMembers(t *testing.T) {
	e := newEnv(t)
	maintainer, other := e.asMaintainer(), e.createPlane("other", installedSpec)
	p := e.createHealthyPlane("cp")
	other.waitHealthy()
	disruptions, otherDisruptions := p.watchDisruptions(), other.watchDisruptions()
	require.Contains(t, maintainer.run(1, "maintain", "--selector", "a=b"), "no node matches selector a=b")
	following := harness.Product(t).Start(t, nil, append([]string{"maintain", "--kubeconfig", maintainer.kubeconfig, "--follow"}, hosts...)...)
	for _, host := range hosts {
		e.eventually(host+" is held", func() bool { return strings.Contains(following.Out.String(), host+" is drained and held") })
		require.Equal(t, []string{host}, e.cordoned())
		var pods corev1.PodList
		require.NoError(t, e.client.List(e.ctx(), &pods, client.MatchingFields{"spec.nodeName": host, "status.phase": "Running"}))
		require.Len(t, pods.Items, 1, "virt-handler stays")
		output := maintainer.run(0, "status")
		require.Regexp(t, `/cp +QuorumHeld +2/3 +yes +yes +no`, output)
		require.Regexp(t, host+` +yes +maintenance-`, output)
		require.Contains(t, maintainer.run(1, "release", spare), "the held node is "+host)
		maintainer.run(0, "release", host)
	}
	require.Zero(t, following.Exit(t))
	require.NotContains(t, following.Out.String(), "warning", "a sound cluster has none")
	require.Contains(t, following.Out.String(), "3/3 all nodes are done")
	require.Len(t, strings.Fields(disruptions.String()+otherDisruptions.String()), 6)
	require.Empty(t, e.cordoned())
	t.Log("\n", following.Out, maintainer.run(0, "status"))
}

func TestMaintenanceResumesAfterCrashAtEveryStep(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	disruptions := p.watchDisruptions()
	e.proxy.failAfterWrite.Store(true)
	m := e.maintain("hosts: [node-1, node-2], " + noHold)
	kills := e.killAtEachWrite(func() bool {
		require.LessOrEqual(t, len(e.cordoned()), 1)
		return m.object().Status.Phase.Ended()
	})
	m.waitEnded(v1alpha1.MaintenanceSucceeded)
	require.Greater(t, kills, 16)
	require.Len(t, strings.Fields(disruptions.String()), 2)
	require.Empty(t, e.cordoned())
	t.Log(kills, "kills")
}

func TestAMaintenanceOutlastsAnOutageOfTheAPIAndAChangeOfLeader(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	p.watchDisruptions()
	m := e.maintain("hosts: [node-1, node-2]")
	m.waitHeld("node-1")
	e.proxy.down.Store(true)
	e.proxy.CloseClientConnections()
	e.run(0, "release")
	harness.Consistently(e, 6*time.Second, func() bool { return slices.Equal(e.cordoned(), hosts[:1]) }, "nothing happens when the maintenance retries after 5 s")
	e.proxy.down.Store(false)
	m.waitHeld("node-2")

	require.Zero(t, e.controller.Terminate(t))
	e.eventually("status reports the missing controller", func() bool { return strings.Contains(e.run(0, "status"), "no controller") })
	leader := e.startReplica(harness.FreeAddress(t))
	e.patch(m.object(), "spec: {hold: {until: Elapsed, duration: 1h}}")
	m.waitMessage("held for 1h")
	require.NotContains(t, e.run(0, "status"), "no controller")
	follower := e.startReplica(e.guard)
	for _, member := range p.object().Status.Members {
		if member.Host == "node-3" {
			e.waitDenied(member.Name, deniedByGuard)
		}
	}
	require.Empty(t, follower.Log.Records("maintenance"))
	leader.Kill()
	e.run(0, "release")
	m.waitEnded(v1alpha1.MaintenanceSucceeded)
	require.Zero(t, follower.Terminate(t))
	require.NotContains(t, follower.Log.String(), "leader election lost", "a clean shutdown must not log an error")
	require.Empty(t, e.cordoned())
}

func TestNodeFailureDuringHoldBlocksAllMaintenance(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", toleratesSpare)
	disruptions, a, b := p.watchDisruptions(), p.host(0), p.host(1)
	m := e.maintain("hosts: [%s, %s], onFailure: Skip, timeouts: {return: 2s}", a, b)
	m.waitHeld(a)
	e.patch(e.node(a), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	e.kubectl("wait", "--for=condition=Ready=Unknown", "--timeout=3m", "node", a).succeeds()
	e.run(0, "release")
	require.Contains(t, m.waitEnded(v1alpha1.MaintenanceFailed).Message, a+" is not ready; it stays cordoned")
	next := e.maintain("hosts: [%s], "+noHold, b)
	next.waitMessage("waiting for HostMaintenance " + m.name)
	require.Equal(t, []string{a}, e.cordoned())
	require.Equal(t, "cp-0\n", disruptions.String())

	e.patch(e.node(a), "metadata: {annotations: {%s: null}}", guest.KeyNodeDown)
	e.kubectl("wait", "--for=condition=Ready", "--timeout=3m", "node", a).succeeds()
	require.Contains(t, e.run(1, "abort"), "name one of")
	e.run(0, "abort", m.name)
	next.waitEnded(v1alpha1.MaintenanceSucceeded)
	require.Empty(t, e.cordoned())
}

func TestAbortRemovesOnlyOwnCordons(t *testing.T) {
	e := newEnv(t)
	e.kubectl("cordon", "node-1").succeeds()
	m := e.maintain("hosts: [node-1, node-2]")
	m.waitHeld("node-1")
	require.True(t, m.object().Status.Hosts[0].WasCordoned)
	require.Contains(t, m.object().Status.Warnings, "node-1 was cordoned by another client, such as kubectl, so no maintenance will uncordon it")
	e.run(0, "release")
	m.waitHeld("node-2")
	require.Equal(t, hosts[:2], e.cordoned())
	e.run(0, "abort")
	require.Equal(t, hosts[:1], e.cordoned())

	m = e.maintain("hosts: [node-3]")
	m.waitHeld("node-3")
	e.remove(m.object())
	e.eventually("the maintenance is deleted", func() bool { return m.object().Name == "" })
	require.Equal(t, hosts[:1], e.cordoned())
}

func TestMaintenanceWaitsForOtherOperators(t *testing.T) {
	e := newEnv(t)
	pool := e.create("{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfigPool, metadata: {name: worker}, spec: {maxUnavailable: 50%%}, status: {machineCount: 4}}")
	lease := e.create(`{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: medik8s-leases, name: node-node-1},
	  spec: {holderIdentity: node-maintenance, leaseDurationSeconds: 3600, renewTime: %q}}`, time.Now().UTC().Format(metav1.RFC3339Micro))
	t.Cleanup(func() { e.remove(pool); e.remove(lease) })
	m := e.maintain("hostSelector: {matchLabels: {kubernetes.io/hostname: node-1}}, hold: {until: Rebooted}")
	m.waitMessage("node-maintenance is working on node-1")
	require.Contains(t, m.object().Status.Warnings[0], "MachineConfigPool worker cordons 2 nodes at once")
	require.Empty(t, e.cordoned())
	e.remove(lease)
	m.waitHeld("node-1")
	e.eventually("a reboot ends the hold", func() bool {
		patch := client.RawPatch(types.MergePatchType, e.json("status: {nodeInfo: {bootID: "+e.namespace+"}}"))
		require.NoError(t, e.client.Status().Patch(e.ctx(), e.node("node-1"), patch))
		return m.object().Status.Phase == v1alpha1.MaintenanceSucceeded
	})
}

func TestSingleMemberRequiresAllowDowntime(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "replicas: 1")
	host := p.host(0)
	e.waitDenied("cp-0", "allowDowntime")
	m := e.maintain("hosts: [%s], "+noHold, host)
	m.waitMessage("allowDowntime")
	e.patch(m.object(), "spec: {allowDowntime: true}")
	m.waitEnded(v1alpha1.MaintenanceSucceeded)
	require.NotNil(t, p.waitPhase(0, v1alpha1.MemberHealthy).LastDisruption)
}

func TestMembersThatHadToShareAHostAreRebalanced(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "placement: {antiAffinity: Preferred}")
	p.watchDisruptions()
	m := e.maintain("hosts: [%s], rebalance: true", p.host(0))
	p.waitCondition(v1alpha1.Placed, "False", "SharedHost")
	m.waitMessage("is drained and held")
	e.run(0, "release")
	require.Len(t, m.waitEnded(v1alpha1.MaintenanceSucceeded).Rebalanced, 1)
	p.waitCondition(v1alpha1.Placed, "True", "Placed")
}
