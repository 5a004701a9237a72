package quorum_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// migratingPlane returns a control plane whose first member KubeVirt would migrate. Each node has one of its members.
func migratingPlane() *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	vmi := &o.VMIs[0]
	vmi.Spec.EvictionStrategy = new(kubevirtv1.EvictionStrategyLiveMigrate)
	vmi.Status.Conditions = append(vmi.Status.Conditions,
		kubevirtv1.VirtualMachineInstanceCondition{Type: kubevirtv1.VirtualMachineInstanceIsMigratable, Status: corev1.ConditionTrue})
	o.Launchers[0].Spec.Affinity = vmi.Spec.Affinity
	return o
}

func TestMigrationNeedsANodeThatTakesTheMember(t *testing.T) {
	spare := func(o *quorum.Objects) { o.Nodes["host-3"] = fixture.Node(3) }
	pinned := func(o *quorum.Objects) {
		o.Launchers[0].Spec.NodeSelector = map[string]string{corev1.LabelHostname: "host-0"}
	}
	zones := func(ofSpare string) edit {
		return func(o *quorum.Objects) {
			o.Launchers[0].Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0].TopologyKey = "zone"
			for name, node := range o.Nodes {
				node.Labels["zone"] = name
			}
			o.Nodes["host-3"].Labels["zone"] = ofSpare
		}
	}
	for name, c := range map[string]struct {
		edits   []edit
		blocked bool
	}{
		"every node has a member": {nil, true},
		"members may share nodes": {[]edit{func(o *quorum.Objects) { o.Launchers[0].Spec.Affinity = nil }}, false},
		"a free node":             {[]edit{spare}, false},
		"it is cordoned":          {[]edit{spare, func(o *quorum.Objects) { o.Nodes["host-3"].Spec.Unschedulable = true }}, true},
		"it is not ready":         {[]edit{spare, func(o *quorum.Objects) { o.Nodes["host-3"].Status.Conditions = nil }}, true},
		"it is not selected":      {[]edit{spare, pinned}, true},
		"it is in a free zone":    {[]edit{spare, zones("other")}, false},
		"it is in a peer's zone":  {[]edit{spare, zones("host-1")}, true},
		"it is in its own zone":   {[]edit{spare, zones("host-0")}, true},
		"the scheduler knows better": {[]edit{spare, func(o *quorum.Objects) {
			target := o.Launchers[0].DeepCopy()
			target.Spec.NodeName = ""
			target.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Reason: corev1.PodReasonUnschedulable}}
			o.Launchers = append(o.Launchers, *target)
		}}, true},
		"the last migration named a node": {[]edit{spare, pinned, func(o *quorum.Objects) {
			o.Launchers[0].Labels[kubevirtv1.MigrationJobLabel] = "migration"
		}}, false},
	} {
		o := migratingPlane()
		for _, change := range c.edits {
			change(o)
		}
		g := quorum.Observe(o, observedAt)
		reason, p := g.CheckNodes()
		require.Equal(t, c.blocked, reason == "EvictionStrategy", name)
		require.Equal(t, c.blocked, p.Cause == "NoMigrationTarget", name)
		require.Equal(t, p, g.CheckNode("host-0"), name)
		require.Zero(t, g.CheckNode("host-1"), name)
	}
}

func TestDrainThatKubeVirtRefusesTakesNoOtherMemberDown(t *testing.T) {
	o := migratingPlane()
	o.Nodes["host-0"].Spec.Unschedulable = true
	stuck, sound := quorum.Observe(o, observedAt), quorum.Observe(fixture.ControlPlane("cp2"), observedAt)
	drains := quorum.Drains{Groups: []*quorum.Group{sound, stuck}, Nodes: o.Nodes}

	require.Contains(t, drains.Check(sound, sound.Members[0]).String(), "waits for its turn: in namespace cp1, member prod-0 of prod has the eviction strategy")
	require.Zero(t, drains.Check(stuck, stuck.Members[0]), "a drain that deletes pods gets past KubeVirt")
}
