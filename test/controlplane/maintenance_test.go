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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

const noHold = "hold: {until: Elapsed, duration: 0s}"

// maintenance is a HostMaintenance.
type maintenance struct {
	*site
	name string
}

func (s *site) maintain(spec string, args ...any) maintenance {
	s.Helper()
	o := s.create("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: HostMaintenance, metadata: {generateName: m-}, spec: {%s}}", fmt.Sprintf(spec, args...))
	return maintenance{s, o.GetName()}
}

func (m maintenance) object() *v1alpha1.HostMaintenance {
	return get[v1alpha1.HostMaintenance](m.site, m.name)
}

func (m maintenance) tells(text string) {
	m.Helper()
	m.eventually(m.name+" tells "+text, func() bool { return strings.Contains(m.object().Status.Message, text) })
}

func (m maintenance) holds(host string) {
	m.Helper()
	m.tells(host + " is drained and held")
}

func (m maintenance) ends(phase v1alpha1.MaintenancePhase) v1alpha1.HostMaintenanceStatus {
	m.Helper()
	m.eventually(m.name+" ends", func() bool { return m.object().Status.Phase.Ended() })
	status := m.object().Status
	require.Equal(m, phase, status.Phase, status.Message)
	return status
}

// cordoned are the nodes that are so, or have our mark.
func (s *site) cordoned() (names []string) {
	var nodes corev1.NodeList
	s.list(&nodes)
	for _, n := range nodes.Items {
		if n.Spec.Unschedulable || n.Annotations[markers.CordonedBy] != "" {
			names = append(names, n.Name)
		}
	}
	return names
}

// asMaintainer is the site for commands that have the rights of manifests/rbac/maintainer.yaml alone.
func (s *site) asMaintainer() *site {
	s.create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: maintainer}}")
	s.kubectl("create", "clusterrolebinding", s.namespace, "--clusterrole=kubevirt-redfish-maintainer", "--serviceaccount="+s.namespace+":maintainer").succeeds()
	person := *s
	person.kubeconfig = s.newGate(s.namespace, "maintainer").kubeconfig
	return &person
}

func TestThreeHostsAreMaintainedWithNeverLessThanTwoMembers(t *testing.T) {
	s := newSite(t)
	person, other := s.asMaintainer(), s.declare("other", installedSpec)
	p := s.running("cp")
	other.healthy()
	downs, otherDowns := p.witness(), other.witness()
	require.Contains(t, person.run(1, "maintain", "--selector", "a=b"), "no node has the labels a=b")
	following := e2e.Run(t, nil, append([]string{"maintain", "--kubeconfig", person.kubeconfig, "--follow"}, hosts...)...)
	for _, host := range hosts {
		s.eventually(host+" is held", func() bool { return strings.Contains(following.Out.String(), host+" is drained and held") })
		require.Equal(t, []string{host}, s.cordoned())
		var pods corev1.PodList
		require.NoError(t, s.client.List(s.ctx(), &pods, client.MatchingFields{"spec.nodeName": host, "status.phase": "Running"}))
		require.Len(t, pods.Items, 1, "virt-handler stays")
		screen := person.run(0, "status")
		require.Regexp(t, `/cp +QuorumHeld +2/3 +cp +yes +no`, screen)
		require.Regexp(t, host+` +yes +maintenance-`, screen)
		require.Contains(t, person.run(1, "release", spare), "the host that is held is "+host)
		person.run(0, "release", host)
	}
	require.Zero(t, following.Exit(t))
	require.Contains(t, following.Out.String(), "there is no spare host")
	require.Contains(t, following.Out.String(), "3/3 all hosts are done")
	require.Len(t, strings.Fields(downs.String()+otherDowns.String()), 6)
	require.Empty(t, s.cordoned())
	t.Log("\n", following.Out, person.run(0, "status"))
}

func TestAMaintenanceGoesOnAfterAKillAtEveryStep(t *testing.T) {
	s := newSite(t)
	p := s.running("cp")
	downs := p.witness()
	s.gate.trap.Store(true)
	m := s.maintain("hosts: [node-1, node-2], " + noHold)
	kills := s.killAtEachWrite(func() bool {
		require.LessOrEqual(t, len(s.cordoned()), 1)
		return m.object().Status.Phase.Ended()
	})
	m.ends(v1alpha1.MaintenanceSucceeded)
	require.Greater(t, kills, 16)
	require.Len(t, strings.Fields(downs.String()), 2)
	require.Empty(t, s.cordoned())
	t.Log(kills, "kills")
}

func TestAMaintenanceOutlastsAnOutageOfTheAPIAndAChangeOfLeader(t *testing.T) {
	s := newSite(t)
	p := s.running("cp")
	p.witness()
	m := s.maintain("hosts: [node-1, node-2]")
	m.holds("node-1")
	s.gate.closed.Store(true)
	s.gate.CloseClientConnections()
	s.run(0, "release")
	s.staysFor(6*time.Second, "nothing happens when the maintenance retries after 5 s", func() bool { return slices.Equal(s.cordoned(), hosts[:1]) })
	s.gate.closed.Store(false)
	m.holds("node-2")

	require.Zero(t, s.controller.Terminate(t))
	s.eventually("status misses it", func() bool { return strings.Contains(s.run(0, "status"), "no controller") })
	leader := s.replica(e2e.FreeAddress(t))
	s.patch(m.object(), "spec: {hold: {until: Elapsed, duration: 1h}}")
	m.tells("held for 1h")
	require.NotContains(t, s.run(0, "status"), "no controller")
	follower := s.replica(s.guard)
	for _, member := range p.object().Status.Members {
		if member.Host == "node-3" {
			s.refused(member.Name, byGuard)
		}
	}
	require.Empty(t, follower.Log.Records("maintenance"))
	leader.Kill()
	s.run(0, "release")
	m.ends(v1alpha1.MaintenanceSucceeded)
	require.Zero(t, follower.Terminate(t))
	require.NotContains(t, follower.Log.String(), "leader election lost", "an orderly end is no error")
	require.Empty(t, s.cordoned())
}

func TestAHostThatDiesDuringItsHoldStopsAllMaintenance(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", toleratesSpare)
	downs, a, b := p.witness(), p.host(0), p.host(1)
	m := s.maintain("hosts: [%s, %s], onFailure: Skip, timeouts: {return: 2s}", a, b)
	m.holds(a)
	s.patch(s.node(a), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	s.kubectl("wait", "--for=condition=Ready=Unknown", "--timeout=3m", "node", a).succeeds()
	s.run(0, "release")
	require.Contains(t, m.ends(v1alpha1.MaintenanceFailed).Message, a+" is not ready; it stays cordoned")
	next := s.maintain("hosts: [%s], "+noHold, b)
	next.tells("waits for HostMaintenance " + m.name)
	require.Equal(t, []string{a}, s.cordoned())
	require.Equal(t, "cp-0\n", downs.String())

	s.patch(s.node(a), "metadata: {annotations: {%s: null}}", guest.KeyNodeDown)
	s.kubectl("wait", "--for=condition=Ready", "--timeout=3m", "node", a).succeeds()
	require.Contains(t, s.run(1, "abort"), "name one of")
	s.run(0, "abort", m.name)
	next.ends(v1alpha1.MaintenanceSucceeded)
	require.Empty(t, s.cordoned())
}

func TestForeignCordonsSurviveAndAbortLeavesNoneOfOurs(t *testing.T) {
	s := newSite(t)
	s.kubectl("cordon", "node-1").succeeds()
	m := s.maintain("hosts: [node-1, node-2]")
	m.holds("node-1")
	require.True(t, m.object().Status.Hosts[0].WasCordoned)
	require.Contains(t, m.object().Status.Warnings, "node-1 is cordoned by somebody else, and stays so")
	s.run(0, "release")
	m.holds("node-2")
	require.Equal(t, hosts[:2], s.cordoned())
	s.run(0, "abort")
	require.Equal(t, hosts[:1], s.cordoned())

	m = s.maintain("hosts: [node-3]")
	m.holds("node-3")
	s.remove(m.object())
	s.eventually("it is gone", func() bool { return m.object().Name == "" })
	require.Equal(t, hosts[:1], s.cordoned())
}

func TestOthersWhoDrainAreSeenAndWaitedFor(t *testing.T) {
	s := newSite(t)
	pool := s.create("{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfigPool, metadata: {name: worker}, spec: {maxUnavailable: 50%%}, status: {machineCount: 4}}")
	lease := s.create(`{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: medik8s-leases, name: node-node-1},
	  spec: {holderIdentity: node-maintenance, leaseDurationSeconds: 3600, renewTime: %q}}`, time.Now().UTC().Format(metav1.RFC3339Micro))
	t.Cleanup(func() { s.remove(pool); s.remove(lease) })
	m := s.maintain("hostSelector: {matchLabels: {kubernetes.io/hostname: node-1}}, hold: {until: Rebooted}")
	m.tells("node-maintenance is working on node-1")
	require.Contains(t, m.object().Status.Warnings[0], "MachineConfigPool worker cordons 2 hosts at once")
	require.Empty(t, s.cordoned())
	s.remove(lease)
	m.holds("node-1")
	s.eventually("a reboot ends the hold", func() bool {
		patch := client.RawPatch(types.MergePatchType, s.json("status: {nodeInfo: {bootID: "+s.namespace+"}}"))
		require.NoError(t, s.client.Status().Patch(s.ctx(), s.node("node-1"), patch))
		return m.object().Status.Phase == v1alpha1.MaintenanceSucceeded
	})
}

func TestAnOnlyMemberGoesDownWhenThatIsAllowed(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", "replicas: 1")
	host := p.host(0)
	s.refused("cp-0", "allowDowntime")
	m := s.maintain("hosts: [%s], "+noHold, host)
	m.tells("allowDowntime")
	s.patch(m.object(), "spec: {allowDowntime: true}")
	m.ends(v1alpha1.MaintenanceSucceeded)
	require.NotNil(t, p.becomes(0, v1alpha1.MemberHealthy).LastDisruption)
}

func TestMembersThatHadToShareAHostAreRebalanced(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", "placement: {antiAffinity: Preferred}")
	p.witness()
	m := s.maintain("hosts: [%s], rebalance: true", p.host(0))
	p.says(v1alpha1.Placed, "False", "SharedHost")
	m.tells("is drained and held")
	s.run(0, "release")
	require.Len(t, m.ends(v1alpha1.MaintenanceSucceeded).Rebalanced, 1)
	p.says(v1alpha1.Placed, "True", "Placed")
}
