package controlplane

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	deniedByGuard = `admission webhook "guard.kubevirt-redfish.io" denied the request: `
	deniedByPDB   = "would violate the pod's disruption budget"
)

func (e *env) drain(host string) *kubectl {
	return e.kubectl("drain", host, "--ignore-daemonsets", "--delete-emptydir-data")
}

// waitDenied waits until a dry-run eviction of the member gets 429 with the reason.
func (e *env) waitDenied(member, reason string) {
	e.Helper()
	e.eventually(member+" is denied: "+reason, func() bool {
		err := e.evict(member, "All")
		return apierrors.IsTooManyRequests(err) && strings.Contains(err.Error(), reason)
	})
}

// waitAdmitted waits until the guard allows the member's eviction. A dry run does not get past a PDB that requires all members.
func (e *env) waitAdmitted(member string) {
	e.Helper()
	e.eventually("the guard admits "+member, func() bool {
		err := e.evict(member, "All")
		return err == nil || strings.Contains(err.Error(), deniedByPDB)
	})
}

func (e *env) waitEvictable(member string) {
	e.Helper()
	e.eventually(member+" can be evicted", func() bool { return e.evict(member, "All") == nil })
}

func (e *env) waitOutput(k *kubectl, text string) {
	e.Helper()
	e.eventually("kubectl shows "+text, func() bool { return strings.Contains(k.Text(), text) })
}

func TestPDBAllowsOneEvictionWhileGuardIsDown(t *testing.T) {
	e := newEnv(t)
	other := e.createPlane("other", installedSpec)
	p := e.createHealthyPlane("cp")
	other.waitHealthy()
	pdb := p.pdb()
	require.Equal(t, intstr.FromInt(2), *pdb.Spec.MinAvailable)
	require.Equal(t, []int32{1, 3}, []int32{pdb.Status.DisruptionsAllowed, pdb.Status.ExpectedPods})

	e.controller.Kill()
	e.kubectl("cordon", p.host(0)).succeeds()
	require.NoError(t, e.evict("cp-0"))
	require.ErrorContains(t, e.evict("cp-1"), deniedByPDB)
	require.NoError(t, e.evict("other-1", "All"), "control planes share nodes, not PDBs")

	began := time.Now()
	e.startController()
	require.ErrorContains(t, e.evict("cp-1"), deniedByGuard+"member cp-0 of cp is ", "the first response must be correct")
	t.Logf("the guard has caught up %s after the start of its process", time.Since(began))
}

func TestPendingMemberBlocksOtherDrains(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	disruptions, a, b := p.watchDisruptions(), p.host(0), p.host(1)
	e.drain(a).succeeds()
	p.waitCondition(v1alpha1.Placed, "False", "AwaitingHost")
	p.waitCondition(v1alpha1.Degraded, "True", "HostMaintenance")
	p.waitCondition(v1alpha1.Available, "True", "QuorumHeld")
	require.Equal(t, "true", e.vm("cp-0").Annotations[markers.AwaitsHost])
	require.Regexp(t, "(?s)cp-0.*it needs "+a+", which is cordoned.*member cp-0 of cp is pending", e.run(3, "check-drain", b))

	second := e.drain(b)
	e.eventually("kubectl shows why the drain waits", func() bool {
		return strings.Contains(e.kubectl("get", "vcp").succeeds(), "the drain of "+b+" waits: member cp-0 of cp is pending") &&
			strings.Contains(e.kubectl("describe", "vcp").succeeds(), "from "+b+" (NodeUnderMaintenance)")
	})
	e.waitOutput(second, deniedByGuard+"member cp-0 of cp is pending (for ")
	e.kubectl("uncordon", a).succeeds()
	second.succeeds()
	e.eventually("both have been down", func() bool { return disruptions.String() == "cp-0\ncp-1\n" })
	require.Equal(t, a, p.host(0))
}

func TestConcurrentDrainsAreSerialized(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", toleratesSpare)
	disruptions, before := p.watchDisruptions(), []string{p.host(0), p.host(1), p.host(2)}
	require.Contains(t, e.run(3, "check-drain", before[0], before[1]), "would be down at once")
	a, b := e.drain(before[0]), e.drain(before[1])
	require.Contains(t, a.succeeds()+b.succeeds(), deniedByGuard)
	e.eventually("both have been down", func() bool { return len(strings.Fields(disruptions.String())) == 2 })
	require.NotContains(t, before, e.vmi(strings.Fields(disruptions.String())[0]).Status.NodeName, "the first has moved to the spare node")
}

// Without a probe a pod is ready before its guest is up, and the PDB counts it.
func TestDrainWaitsForGuestEvenIfPodIsReady(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "health: {stabilization: 1s}")
	e.remove(p.object(), client.PropagationPolicy(metav1.DeletePropagationOrphan)) // now unmanaged
	e.eventually("the VMs are orphaned", func() bool { return p.object().Name == "" })
	e.patch(e.vm("cp-0"), "spec: {template: {metadata: {annotations: {%s: 'false'}}, spec: {readinessProbe: null}}}", guest.KeyAgent)
	old := e.vmi("cp-0").UID
	require.NoError(t, e.evict("cp-0"))
	e.eventually("it runs again", func() bool { vmi := e.vmi("cp-0"); return vmi.UID != old && vmi.IsRunning() })
	e.waitEvictable("cp-1") // the guard is not enabled yet

	e.patch(e.vm("cp-2"), "metadata: {annotations: {%s: 'true', %s: 1h}}", markers.Guard, markers.Stabilization)
	e.waitDenied("cp-1", "guest agent not connected")
	drain := e.drain(e.vmi("cp-1").Status.NodeName)
	e.waitOutput(drain, deniedByGuard+"member cp-0 of cp is starting (for ")
	e.annotateGuest("cp-0", guest.KeyAgent, "true")
	e.waitDenied("cp-1", "waiting for the 1h0m0s stabilization period")
	e.patch(e.vm("cp-2"), "metadata: {annotations: {%s: 1s}}", markers.Stabilization)
	drain.succeeds()
}

func TestOnlyUnhealthyEtcdMemberCanBeEvicted(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createHealthyPlane("cp", "health: {target: {secretName: reader, interval: 1s}}")

	p.patchSpec("{replicas: 5, start: false}")
	p.waitPhase(4, v1alpha1.MemberOff)
	p.patchSpec("replicas: 3")
	e.eventually("members outside etcd are deleted", func() bool { return len(p.object().Status.Members) == 3 })

	target.Report(harness.OpenShiftState{UnhealthyEtcd: "cp-1"})
	p.waitCondition(v1alpha1.Degraded, "True", "MemberUnhealthy")
	e.waitDenied("cp-0", "member cp-1 of cp is unhealthy: target cluster reports its etcd member as unavailable")
	e.waitAdmitted("cp-1")

	target.Close()
	e.waitDenied("cp-1", "target API server is unreachable")
}

func TestSecondPDBIsReported(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	foreign := e.create("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: theirs}, spec: {minAvailable: 2, selector: {matchLabels: {vcp-cluster: cp}}}}")
	require.Contains(t, p.waitCondition(v1alpha1.Compliant, "False", "Findings"), "with two PDBs every eviction fails")
	require.Zero(t, p.object().Status.DisruptionsAllowed)
	e.waitDenied("cp-0", "cp and theirs")
	require.Contains(t, e.run(3, "check-drain", p.host(0)), "cp and theirs")
	e.remove(foreign)
	require.Contains(t, e.run(0, "check-drain", p.host(0)), "can be drained now")
}

func TestInstallationBlocksDrainOnlyUntilTimeout(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", installedSpec, guestSpec(guest.KeyAgent, "false"))
	for i := range 3 {
		p.waitPhase(i, v1alpha1.MemberInstalling)
	}
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	p.waitCondition(v1alpha1.Installing, "True", "Installing")
	p.waitCondition(v1alpha1.Degraded, "False", "AsExpected")
	drain := e.drain(p.host(0))
	e.waitOutput(drain, "member cp-0 of cp is installing (for ")

	p.patchSpec("health: {startTimeout: 1s}")
	require.Contains(t, p.waitCondition(v1alpha1.Installing, "True", "GuestAgentNotConnected"), "guest agent not connected")
	p.patchSpec("health: {installTimeout: 2s}")
	p.waitCondition(v1alpha1.Degraded, "True", "MemberStalled")
	e.waitEvents("MemberStalled")
	drain.succeeds()
	e.waitDenied("cp-1", "member cp-0 of cp is pending")
}

func TestCordonDoesNotDisruptMembers(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	disruptions := p.watchDisruptions()
	for _, verb := range []string{"cordon", "uncordon"} {
		e.kubectl(verb, p.host(0)).succeeds()
		e.consistently("no member is disrupted", func() bool { return disruptions.String() == "" && p.object().Status.DisruptionsAllowed == 1 })
	}
	require.NotRegexp(t, "eviction|DELETE|nodes", e.proxy.writes.String())
}

func TestLostNodeBlocksMaintenanceUntilItRecovers(t *testing.T) {
	e := newEnv(t)
	b, p := e.startBMC(), e.createHealthyPlane("cp", toleratesSpare)
	before := p.waitPhase(0, v1alpha1.MemberHealthy)
	e.patch(e.node(before.Host), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	p.waitCondition(v1alpha1.Degraded, "True", "MemberLost")
	e.eventually("the BMC shows it", func() bool { return strings.Contains(b.mustRequest("cp-0", "GET", ""), "UnavailableOffline") })
	e.waitDenied("cp-1", "member cp-0 of cp is lost")
	b.reset("cp-0", "ForceOff")
	b.reset("cp-0", "On")
	m := e.maintain("hosts: [%s], hold: {until: Elapsed, duration: 0s}", p.host(1))
	m.waitMessage("member cp-0 of cp is lost")
	e.consistently("the VMI is not replaced", func() bool { return e.vmi("cp-0").UID == before.Instance })
	require.NotRegexp(t, "eviction|DELETE|nodes", e.proxy.writes.String())

	e.patch(e.node(before.Host), "metadata: {annotations: {%s: null}}", guest.KeyNodeDown)
	m.waitEnded(v1alpha1.MaintenanceSucceeded)
	p.waitHealthy()
}

func TestResetDirectlyAfterAnEvictionIsRefusedByDefault(t *testing.T) {
	e := newEnv(t)
	e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)
	b := e.startBMC()
	b.waitSystem("cp-1", `"HealthyMembers":3`)
	member := b.member("cp-1")
	e.kubectl("cordon", p.host(0)).succeeds()
	e.waitEvictable("cp-0")
	e.controller.Kill()

	require.NoError(t, e.evict("cp-0"))
	refusal := member.Do(t, resetAction, harness.Raw(`{"ResetType": "ForceOff"}`))
	require.Equal(t, http.StatusConflict, refusal.Status, refusal.Text)
	require.Contains(t, refusal.Text, "Oem.KubeVirt.AcceptedRisks")
	accepted := member.Do(t, resetAction, harness.Raw(`{"ResetType": "ForceOff", "Oem": {"KubeVirt": {"AcceptedRisks": ["QuorumLoss"]}}}`))
	require.Equal(t, http.StatusOK, accepted.Status, accepted.Text)
}

func TestResetProtectionRejectsSecondReset(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "bmc: {resetProtection: Refuse}")
	b := e.startBMC() // started last, so its cache has the current annotations
	b.waitSystem("cp-0", `"HealthyMembers":3`)
	b.reset("cp-0", "ForceOff")
	status, _ := b.request("cp-1", resetAction, `{"ResetType": "ForceRestart"}`)
	require.Equal(t, http.StatusConflict, status)
	p.patchSpec("bmc: {resetProtection: Warn}")
	e.eventually("it is allowed", func() bool {
		status, body := b.request("cp-1", resetAction, `{"ResetType": "ForceOff"}`)
		return status == http.StatusOK && strings.Contains(body, "no quorum without this member")
	})
}
