package controlplane

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// setDefaultEvictionStrategy returns once new VMIs get the strategy.
func (e *env) setDefaultEvictionStrategy(strategy string) {
	e.Helper()
	e.lab.Kubectl(e, "patch", "kubevirt", "kubevirt", "-n", "kubevirt", "--type=merge", "-p", "spec: {configuration: {evictionStrategy: "+strategy+"}}")
	e.eventually("new VMIs have the strategy "+strategy, func() bool {
		vmi, err := e.tryCreate(`{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, metadata: {name: probe},
		  spec: {domain: {devices: {}, memory: {guest: 1Gi}}}}`, client.DryRunAll)
		require.NoError(e, err)
		return vmi.Object["spec"].(map[string]any)["evictionStrategy"] == strategy
	})
}

// createMigratingMasters starts guarded VMs that have LiveMigrate from the cluster's default, and fill the three nodes.
func (e *env) createMigratingMasters() {
	e.Helper()
	e.Cleanup(func() { e.setDefaultEvictionStrategy("None") })
	e.setDefaultEvictionStrategy("LiveMigrate")
	e.createMasters(markers.Cluster+": hand", "hand")
	e.kubectl("annotate", "vm", "--all", markers.Guard+"=true").succeeds()
	e.waitVerdict("master-0", "but no other node")
}

// waitVerdict waits until check-drain gives the reason for the member's node, and requires the other views to agree.
func (e *env) waitVerdict(member, reason string) {
	e.Helper()
	host := e.vmi(member).Status.NodeName
	blocker := "member " + member + " of hand has the eviction strategy LiveMigrate, " + reason
	e.eventually("check-drain says: "+blocker, func() bool {
		check := e.start("check-drain", host)
		return check.Exit(e) == 3 && strings.Contains(check.Text(), blocker)
	})
	require.Contains(e, e.run(0, "maintain", host, "--dry-run"), blocker)
	require.Contains(e, e.run(0, "status", "-o", "json"), blocker)
}

// migrationTarget returns the pod to which the member is being migrated, or an empty one.
func (e *env) migrationTarget() corev1.Pod {
	var pods corev1.PodList
	e.list(&pods, client.HasLabels{kubevirtv1.MigrationJobLabel})
	return append(pods.Items, corev1.Pod{})[0]
}

func (e *env) taintSpare() {
	e.patch(e.node(spare), "spec: {taints: [{key: %s, effect: NoSchedule}]}", harness.SpareTaint)
}

// The lab completes no migration, so the outcome is whether its target gets a node.
func TestVerdictOnAMemberThatMigratesIsTheOutcome(t *testing.T) {
	e := newEnv(t)
	e.createMigratingMasters()
	// A migration's target needs this label, which the lab's nodes lack.
	const acceptsCPU = kubevirtv1.SupportedHostModelMigrationCPU + "Skylake-Server"
	t.Cleanup(func() { e.kubectl("label", "nodes", "--all", acceptsCPU+"-").succeeds() })
	e.kubectl("label", "nodes", "--all", acceptsCPU+"=true").succeeds()
	host := e.vmi("master-0").Status.NodeName
	waiting := e.maintain("hosts: [%s]", host)
	waiting.waitMessage("cannot be drained yet: in namespace " + e.namespace + ", member master-0 of hand has the eviction strategy")
	require.Empty(t, e.cordoned())
	e.remove(waiting.object())
	e.eventually("the maintenance is deleted", func() bool { return waiting.object().Name == "" })

	t.Cleanup(e.taintSpare)
	e.patch(e.node(spare), "spec: {taints: null}")
	require.Contains(t, e.run(0, "check-drain", host), "can be drained now")
	e.run(3, "check-drain", host, spare)
	e.taintSpare()

	require.True(t, apierrors.IsTooManyRequests(e.evict("master-0")))
	e.eventually("the target has no node", func() bool {
		return slices.ContainsFunc(e.migrationTarget().Status.Conditions, func(c corev1.PodCondition) bool { return c.Reason == corev1.PodReasonUnschedulable })
	})
	e.waitVerdict("master-0", "but no other node")
	e.patch(e.node(spare), "spec: {taints: null}")
	e.eventually("the target is on the free node", func() bool { return e.migrationTarget().Spec.NodeName == spare })
}

func TestVerdictOnAMemberThatCannotMigrateIsTheOutcome(t *testing.T) {
	e := newEnv(t)
	e.createMigratingMasters()
	vmi := e.vmi("master-0")
	host := vmi.Status.NodeName
	// The lab's nodes report every VMI as migratable.
	vmi.Status.Conditions = slices.DeleteFunc(vmi.Status.Conditions, func(c kubevirtv1.VirtualMachineInstanceCondition) bool {
		return c.Type == kubevirtv1.VirtualMachineInstanceIsMigratable
	})
	conditions, err := json.Marshal(vmi.Status.Conditions)
	require.NoError(t, err)
	e.kubectl("patch", "vmi", vmi.Name, "--type=merge", "-p", `{"status": {"conditions": `+string(conditions)+"}}",
		"--as=system:serviceaccount:kubevirt:kubevirt-controller").succeeds() // KubeVirt drops the changes of others
	e.waitVerdict("master-0", "but cannot be live-migrated")

	drain := e.drain(host)
	e.waitOutput(drain, "is not live-migratable")
	require.Nil(t, e.launcher("master-0").DeletionTimestamp)
	drain.Kill()

	override := e.run(0, "override", host, "--control-plane", e.namespace+"/hand", "--reason", "test")
	require.Contains(t, override, "master-0 can now be evicted although member master-0 of hand has the eviction strategy")
	e.run(0, "check-drain", host)
	e.drain(host).succeeds()
	e.eventually("the member has left", func() bool { return e.vmi("master-0").UID != vmi.UID })
}
