package controlplane

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// waitMinAvailable waits until evictions go by that value.
func (p plane) waitMinAvailable(want int32) {
	p.Helper()
	p.eventually(fmt.Sprint("the PDB requires ", want), func() bool {
		pdb := p.pdb()
		return pdb.Spec.MinAvailable.IntVal == want && pdb.Status.ObservedGeneration == pdb.Generation
	})
}

func TestPDBKeepsRefusingWhileTheControllerIsDown(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)
	p.waitCondition(v1alpha1.EtcdVerified, "True", "EtcdVerified")
	p.waitCondition(v1alpha1.Drainable, "True", "NoMemberBlocked")
	disruptions := p.watchDisruptions()

	target.Report(harness.OpenShiftState{UnhealthyEtcd: "cp-2"})
	p.waitPhase(2, v1alpha1.MemberUnhealthy)
	p.waitMinAvailable(3)
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	p.waitCondition(v1alpha1.Compliant, "True", "NoFindings")
	require.Empty(t, e.run(0, "lint", "--namespace", e.namespace, "--accept", "cpu-overcommit"))
	drain := e.drain(p.host(0))
	e.waitOutput(drain, deniedByGuard)

	e.controller.Kill()
	e.waitOutput(drain, deniedByPDB)
	require.Empty(t, disruptions.String())

	target.Report(harness.OpenShiftState{})
	e.startController()
	drain.succeeds()
	p.waitMinAvailable(2)
}

func TestPDBKeepsAMemberWhosePVCIsBeingDeleted(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", toleratesSpare)
	e.remove(get[corev1.PersistentVolumeClaim](e, "cp-0-root"))
	p.waitMinAvailable(3)
	e.controller.Kill()
	require.ErrorContains(t, e.evict("cp-0"), deniedByPDB)
	require.ErrorContains(t, e.evict("cp-1"), deniedByPDB)
	require.Contains(t, e.run(3, "check-drain", p.host(1)), "PodDisruptionBudget cp requires 3 ready pods")
	require.Regexp(t, p.host(1)+` +yes +- +1 +no`, e.run(0, "status"))

	e.startController()
	require.Contains(t, e.run(0, "check-drain", p.host(1)), "can be drained now")
	e.drain(p.host(1)).succeeds()
}

func TestUnhealthyMemberLeavesPastTheRaisedPDB(t *testing.T) {
	for name, takeDown := range map[string]func(plane){
		"drain":   func(p plane) { p.drain(p.host(0)).succeeds() },
		"rollout": func(p plane) { p.run(0, "rolling-restart", "cp", "--member", "cp-0", "-n", p.namespace) },
		"maintenance without the guard": func(p plane) {
			p.lab.RouteWebhooks(p.env, harness.FreeAddress(p.env))
			p.maintain("hosts: [%s], hold: {until: Elapsed, duration: 0s}", p.host(0)).waitEnded(v1alpha1.MaintenanceSucceeded)
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEnv(t)
			p := e.createHealthyPlane("cp")
			old := e.vmi("cp-0").UID
			e.annotateGuest("cp-0", guest.KeyAgent, "false")
			p.waitPhase(0, v1alpha1.MemberUnhealthy)
			p.waitMinAvailable(3)
			takeDown(p)
			e.eventually("it has been restarted", func() bool { return e.vmi("cp-0").UID != old })
		})
	}
}

func TestOrdinaryDrainNeverSeesTheRaisedPDB(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	p.waitMinAvailable(2)
	generation := p.pdb().Generation
	first, second := p.host(0), p.host(1)
	e.drain(first).succeeds()
	p.waitCondition(v1alpha1.Placed, "False", "AwaitingHost")
	require.Equal(t, generation, p.pdb().Generation, "the PDB notices a member without a guest by itself")

	ctx, stop := context.WithTimeout(e.ctx(), harness.Timeout)
	defer stop()
	changes, err := e.client.Watch(ctx, &policyv1.PodDisruptionBudgetList{}, client.InNamespace(e.namespace))
	require.NoError(t, err)
	next := e.drain(second)
	e.waitOutput(next, deniedByGuard)
	e.kubectl("uncordon", first).succeeds()
	require.NotRegexp(t, "virt-launcher.*"+deniedByPDB, next.succeeds()) // the product's own pods on that node have PDBs too
	for change := range changes.ResultChan() {
		if pdb, ok := change.Object.(*policyv1.PodDisruptionBudget); ok && pdb.Spec.MinAvailable.IntVal == 3 {
			return
		}
	}
	t.Fatal("the PDB was not raised while the first member was starting")
}

func TestControlPlaneThatIsNotConnectedHoldsDrainsAndRollouts(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "acceptedRules: null")
	disruptions := p.watchDisruptions()
	remedy := "kubevirt-redfish connect cp -n " + e.namespace
	require.Contains(t, p.waitCondition(v1alpha1.Drainable, "False", "TargetClusterNotConnected"), remedy)
	require.Contains(t, e.run(3, "check-drain", p.host(0)), remedy)
	p.patchSpec("cpu: 3")
	require.Contains(t, p.waitCondition(v1alpha1.Progressing, "True", "RollingOut"), remedy)
	p.patchSpec("cpu: 2")
	drain := e.drain(p.host(0))
	e.waitOutput(drain, remedy)
	p.waitMinAvailable(3)
	require.Empty(t, disruptions.String())

	e.startOpenShift()
	p.patchSpec(checksOpenShift)
	drain.succeeds()
}

func TestOrphanedPDBGetsItsOrdinaryValue(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "acceptedRules: null")
	p.waitMinAvailable(3)
	host := p.host(0)
	e.remove(p.object(), client.PropagationPolicy(metav1.DeletePropagationOrphan))
	e.eventually("the control plane is gone", func() bool { return p.object().Name == "" })
	p.waitMinAvailable(2)
	e.drain(host).succeeds()
}

// These are the commands of the guide for maintenance.
func TestAdministratorGetsANodeBackWithoutTheController(t *testing.T) {
	for name, command := range map[string]func(host string) []string{
		"lower the PDB": func(string) []string {
			return []string{"patch", "pdb", "cp", "--type", "merge", "-p", `{"spec":{"minAvailable":2}}`}
		},
		"delete the pod": func(host string) []string {
			return []string{"delete", "pod", "-l", "vcp-cluster=cp", "--field-selector", "spec.nodeName=" + host}
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEnv(t)
			p := e.createHealthyPlane("cp", "acceptedRules: null")
			p.waitMinAvailable(3)
			e.controller.Kill()
			drain := e.drain(p.host(0))
			e.waitOutput(drain, deniedByPDB)
			e.kubectl(command(p.host(0))...).succeeds()
			drain.succeeds()

			e.startController()
			p.waitMinAvailable(3)
		})
	}
}

func TestPodThatHasLostItsLabelIsPutBackUnderThePDB(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "acceptedRules: null")
	p.waitMinAvailable(3)
	e.kubectl("label", "pods", "-l", "vcp-cluster=cp", "--field-selector", "spec.nodeName="+p.host(0), "vcp-cluster-").succeeds()
	e.eventually("all pods have the label", func() bool {
		var pods corev1.PodList
		e.list(&pods, client.MatchingLabels{markers.Cluster: "cp"})
		return len(pods.Items) == 3
	})
	e.controller.Kill()
	require.ErrorContains(t, e.evict("cp-0"), deniedByPDB)
}
