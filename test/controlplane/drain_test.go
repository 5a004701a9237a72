package controlplane

import (
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func (p plane) memberOn(host string) string {
	p.Helper()
	for _, m := range p.object().Status.Members {
		if m.Host == host {
			return m.Name
		}
	}
	require.FailNow(p, p.name+" has no member on "+host)
	return ""
}

func TestDrainsTakeTurnsAcrossControlPlanes(t *testing.T) {
	e := newEnv(t)
	west := e.createPlane("west", installedSpec)
	east := e.createHealthyPlane("east")
	west.waitHealthy()
	east.watchDisruptions()
	west.watchDisruptions()
	a, b := hosts[0], hosts[1]
	e.kubectl("cordon", a, b).succeeds()
	require.NoError(t, e.evict(east.memberOn(a)))
	require.ErrorContains(t, e.evict(west.memberOn(b)), "the drain of "+b+" waits for its turn")

	second := e.drain(b)
	e.drain(a).succeeds()
	e.kubectl("uncordon", a).succeeds()
	second.succeeds()
}

// causeDeadlock leaves one member of each of two control planes waiting for a cordoned node. It returns their names.
func (e *env) causeDeadlock(east, west plane) (evicted, crashed string) {
	e.Helper()
	evicted, crashed = east.memberOn(hosts[0]), west.memberOn(hosts[1])
	waiting := west.memberOn(hosts[0])
	e.kubectl("cordon", hosts[0], hosts[1]).succeeds()
	require.NoError(e, e.evict(evicted))
	e.remove(e.vmi(crashed))
	e.waitDenied(waiting, "member "+crashed+" of west is ")
	return evicted, crashed
}

func (e *env) taintLikeNodeMaintenance(host string) (untaint func()) {
	return e.taint(host, "medik8s.io/drain")
}

// taint returns a function that removes the taint.
func (e *env) taint(host, key string) (untaint func()) {
	e.kubectl("taint", "node", host, key+":NoSchedule").succeeds()
	untaint = sync.OnceFunc(func() { e.kubectl("taint", "node", host, key+":NoSchedule-").succeeds() })
	e.Cleanup(untaint)
	return untaint
}

func TestControllerEndsADeadlockOfDrains(t *testing.T) {
	e := newEnv(t)
	west := e.createPlane("west", installedSpec)
	east := e.createHealthyPlane("east")
	west.waitHealthy()
	east.watchDisruptions()
	west.watchDisruptions()
	a, b := hosts[0], hosts[1]
	e.taintLikeNodeMaintenance(a)
	untaintB := e.taintLikeNodeMaintenance(b)
	evicted, _ := e.causeDeadlock(east, west)

	first, second := e.drain(b), e.drain(a)
	first.succeeds()
	require.Equal(t, a, e.vmi(evicted).Status.NodeName)
	var events corev1.EventList
	e.list(&events, client.MatchingFields{"reason": "DrainDeadlock", "type": "Warning"})
	require.Len(t, events.Items, 1)
	untaintB()
	e.kubectl("uncordon", b).succeeds()
	second.succeeds()

	require.NotEqual(t, a, e.vmi(evicted).Status.NodeName, "the member that ended the deadlock has left before the drain finished")
	east.waitCondition(v1alpha1.Placed, "False", "AwaitingHost") // its next pod has no tolerations
}

func TestDeadlockNamesTheNodeToUncordonIfAMemberCouldStartOnADrainedNode(t *testing.T) {
	e := newEnv(t)
	e.kubectl("cordon", spare).succeeds()
	west := e.createPlane("west", installedSpec, toleratesSpare)
	east := e.createHealthyPlane("east", toleratesSpare)
	west.waitHealthy()
	waiting := west.memberOn(hosts[0])
	evicted, crashed := e.causeDeadlock(east, west)
	advice := "the drains of " + hosts[0] + " and " + hosts[1] + " wait for each other; uncordon " + hosts[0]
	e.waitDenied(waiting, advice)
	require.Contains(t, e.run(0, "status"), advice)
	e.consistently("no member starts", func() bool { return e.vmi(evicted).Status.NodeName+e.vmi(crashed).Status.NodeName == "" })
}

func TestPDBHoldsForGuestsWithoutAgentWhileTheControllerIsDown(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", installedSpec, guestSpec(guest.KeyAgent, "false"), "health: {installTimeout: 2s}")
	for i := range 3 {
		p.waitPhase(i, v1alpha1.MemberStalled)
	}
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	e.controller.Kill()
	for _, member := range []string{"cp-0", "cp-1", "cp-2"} {
		require.ErrorContains(t, e.evict(member), deniedByPDB)
	}
}

func TestOverrideLetsADrainPassGuardAndPDB(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	host, name := p.host(0), e.namespace+"/cp"
	e.patch(e.vm("cp-2"), "spec: {runStrategy: Halted}")
	e.waitDenied("cp-0", "member cp-2 of cp is off")
	require.Contains(t, e.run(1, "override", host, "--control-plane", "cp", "--reason", "typo"), "NAMESPACE/NAME")

	require.Contains(t, e.run(0, "override", host, "--control-plane", name, "--reason", "kernel update"), "cp-0 can now be evicted although member cp-2 of cp is off")
	e.waitDenied("cp-0", deniedByPDB) // the guard bypasses the PDB only during a drain
	e.waitDenied("cp-1", "member cp-2 of cp is off")
	require.Contains(t, e.run(0, "check-drain", host), "are not protected: override by ")
	e.drain(host).succeeds()
	e.eventually("the eviction is on record", func() bool {
		var events corev1.EventList
		e.list(&events, client.MatchingFields{"reason": "EvictionOverridden"})
		return len(events.Items) > 0 && strings.Contains(events.Items[0].Message, "kernel update; evicted by ")
	})
	require.Equal(t, 1, strings.Count(e.controller.Log.String(), `"outcome":"overridden"`), "the guard's own deletion is no second eviction")
	e.run(0, "override", host, "--remove")
	require.NotContains(t, e.run(0, "status"), "override")

	e.kubectl("uncordon", host).succeeds()
	host = p.waitPhase(0, v1alpha1.MemberHealthy).Host
	e.run(0, "override", host, "--control-plane", name, "--reason", "firmware update")
	e.maintain("hosts: [%s], "+noHold, host).waitEnded(v1alpha1.MaintenanceSucceeded)
}

func TestOverrideLeavesThePDBToTheOtherMembers(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	e.patch(e.vm("cp-2"), "spec: {runStrategy: Halted}")
	p.waitPhase(2, v1alpha1.MemberOff)
	e.run(0, "override", p.host(0), "--control-plane", e.namespace+"/cp", "--reason", "kernel update")
	p.patchSpec("health: {stabilization: 1s}") // its status proves a reconcile after the override
	p.waitCondition(v1alpha1.Available, "True", "QuorumHeld")

	e.controller.Kill()
	require.EqualValues(t, 2, p.pdb().Spec.MinAvailable.IntVal)
	e.waitDenied("cp-1", deniedByPDB)
}

func TestSingleMemberWithAllowDowntimeDoesNotBlockDrains(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "{replicas: 1, allowDowntime: true}")
	require.NotContains(t, e.run(0, "check-drain", p.host(0)), "blocked")
	e.controller.Kill()
	e.drain(p.host(0)).succeeds()
}

func TestStatusReportsAnUnreachableGuard(t *testing.T) {
	e := newEnv(t)
	e.createHealthyPlane("cp")
	maintainer := e.asMaintainer()
	require.Regexp(t, `3/3 +yes +yes`, maintainer.run(0, "status"))
	require.Contains(t, maintainer.run(0, "check-drain", hosts[0]), "no dry-run eviction was requested")
	e.lab.RouteWebhooks(e, harness.FreeAddress(t))
	e.eventually("status warns", func() bool { return strings.Contains(maintainer.run(0, "status"), "does not reach the eviction guard") })
	require.Regexp(t, `3/3 +yes +no`, maintainer.run(0, "status"))
}
