package controlplane

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestBlockingTenantIsReportedSparesItsNeighbourAndCanBeOverriddenForAnUpgrade(t *testing.T) {
	e := newEnv(t)
	tenant := e.createPlane("tenant", installedSpec)
	sound := e.createHealthyPlane("sound")
	tenant.waitHealthy()
	sound.waitCondition(v1alpha1.Drainable, "True", "NoMemberBlocked")
	soundDisruptions := sound.watchDisruptions()
	tenant.watchDisruptions()
	host := tenant.host(0)

	e.patch(e.vm("tenant-0"), "spec: {runStrategy: RerunOnFailure}")
	cause := tenant.waitCondition(v1alpha1.Drainable, "False", "MemberCannotRestart")
	require.Contains(t, e.run(0, "status"), cause)
	require.Contains(t, e.run(3, "check-drain", host), cause)
	drain := e.drain(host)
	e.waitOutput(drain, "denied the request: "+cause)
	e.waitOutput(drain, "waits for its turn: in namespace "+e.namespace+", "+cause)
	require.Empty(t, soundDisruptions.String())

	e.run(0, "override", "--control-plane", e.namespace+"/tenant", "--reason", "upgrade")
	drain.succeeds()
	e.kubectl("uncordon", host).succeeds()
	tenant.waitPhase(0, v1alpha1.MemberOff)
	e.patch(e.vm("tenant-0"), "spec: {runStrategy: Always}")
	e.drain(tenant.host(1)).succeeds()

	e.run(0, "override", "--control-plane", e.namespace+"/tenant", "--remove")
	require.NotContains(t, e.run(0, "status"), "override")
}

func TestMemberReturnsToANodeWhoseDrainIsStuckAndLeavesBeforeItFinishes(t *testing.T) {
	e := newEnv(t)
	tenant := e.createPlane("tenant", installedSpec)
	sound := e.createHealthyPlane("sound")
	tenant.waitHealthy()
	host := tenant.host(0)
	crashed := sound.memberOn(host)
	e.patch(e.vm("tenant-0"), "spec: {runStrategy: RerunOnFailure}")
	tenant.waitCondition(v1alpha1.Drainable, "False", "MemberCannotRestart")
	e.kubectl("cordon", host).succeeds()
	e.remove(e.vmi(crashed))
	sound.waitCondition(v1alpha1.Placed, "False", "AwaitingHost")
	drain := e.drain(host)
	sound.waitHealthy()

	e.patch(e.vm("tenant-0"), "spec: {runStrategy: Always}")
	drain.succeeds()
	e.eventually(crashed+" waits for the node again", func() bool { return e.vmi(crashed).Status.NodeName == "" })
}

// createSharingVMs starts three unmanaged members, of which the first two prefer the first node.
func (e *env) createSharingVMs(guarded bool) {
	for i, host := range []string{hosts[0], hosts[0], hosts[1]} {
		e.create(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: m%d, labels: {vcp-cluster: m}, annotations: {%s: "%t", %s: 1s}},
		  spec: {runStrategy: Always, template: {metadata: {labels: {vcp-cluster: m}, annotations: {%sroot: os}}, spec: {
		    evictionStrategy: None, readinessProbe: {guestAgentPing: {}},
		    affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
		      {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}}]}},
		    domain: {memory: {guest: 1Gi}, devices: {disks: [{name: root, disk: {}}]}}, volumes: [{name: root, containerDisk: {image: os}}]}}}}`,
			i, markers.Guard, guarded, markers.Stabilization, guest.KeyContentOf, host)
	}
	e.eventually("the members are healthy", func() bool { return strings.Contains(e.run(0, "status"), "3/3") })
}

// fewestReadyDuring returns how many members were ready at worst while the drain ran.
func (e *env) fewestReadyDuring(drain *kubectl) int {
	fewest := 3
	poll.Until(e, func() bool {
		var vmis kubevirtv1.VirtualMachineInstanceList
		e.list(&vmis)
		fewest = min(fewest, len(slices.DeleteFunc(vmis.Items, func(vmi kubevirtv1.VirtualMachineInstance) bool { return upSince(&vmi).IsZero() })))
		return drain.HasExited()
	}, 2*harness.Timeout, 50*time.Millisecond, "the drain ends")
	return fewest
}

func TestDrainCheckAgreesWithWhatKubectlDrainThenDoes(t *testing.T) {
	harness.ParallelOnLabs(t)
	for _, c := range []struct{ guard, pdb bool }{{false, false}, {true, false}, {false, true}, {true, true}} {
		t.Run(fmt.Sprintf("guard=%t,pdb=%t", c.guard, c.pdb), func(t *testing.T) {
			e := newEnv(t)
			e.createSharingVMs(c.guard)
			var pods corev1.PodList
			e.list(&pods, client.MatchingFields{"spec.nodeName": hosts[0]})
			require.Len(t, pods.Items, 2)
			if c.pdb {
				e.create("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: m}, spec: {minAvailable: 2, selector: {matchLabels: {vcp-cluster: m}}}}")
				e.eventually("the PDB counts all members", func() bool { return get[policyv1.PodDisruptionBudget](e, "m").Status.CurrentHealthy == 3 })
			}
			wantStatus, wantReady := 3, 1
			if c.guard || c.pdb {
				wantStatus, wantReady = 0, 2
			}
			e.run(wantStatus, "check-drain", hosts[0])
			drain := e.drain(hosts[0])
			require.Equal(t, wantReady, e.fewestReadyDuring(drain))
			drain.succeeds()
		})
	}
}

func TestStoppedControlPlaneBlocksNoDrainAndStartsTogether(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	p := e.createHealthyPlane("cp", fmt.Sprintf("bmc: {url: %q, resetProtection: Refuse}", b.URL))
	power := func(status int, action ...string) string {
		return e.run(status, slices.Concat([]string{"power"}, action, []string{"cp", "-n", e.namespace, "--insecure"})...)
	}
	e.eventually("the members are protected", func() bool { return e.vm("cp-2").Annotations[markers.ResetProtection] != "" })
	b.waitSystem("cp-0", `"HealthyMembers":3`)

	power(0, "off", "--all")
	p.waitCondition(v1alpha1.Available, "False", "Stopped")
	p.waitCondition(v1alpha1.Degraded, "False", "AsExpected")
	e.run(0, append([]string{"check-drain"}, hosts...)...)
	e.kubectl(append([]string{"drain", "--ignore-daemonsets", "--delete-emptydir-data", "--disable-eviction"}, hosts...)...).succeeds()
	e.kubectl(append([]string{"uncordon"}, hosts...)...).succeeds()
	power(0, "on")
	p.waitHealthy()
}
