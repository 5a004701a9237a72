package quorum_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

type edit = func(*quorum.Objects)

func TestWhatObjectsSayOfAMember(t *testing.T) {
	now := fixture.Started.Add(5 * time.Minute)
	recently := metav1.NewTime(now.Add(-40 * time.Second))
	noAgent := func(o *quorum.Objects) { o.Instances[0].Status.Conditions = nil }
	fresh := func(o *quorum.Objects) { o.Plane.Status.Members = nil }
	halted := func(o *quorum.Objects) { o.Machines[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) }
	ended := func(o *quorum.Objects) { o.Instances[0].Status.Phase = kubevirtv1.Succeeded }
	cdFirst := func(o *quorum.Objects) { o.Instances[0].Spec.Domain.Devices.Disks[0].BootOrder = new(uint(3)) }
	disc := func(o *quorum.Objects) {
		o.Instances[0].Spec.Volumes = append(o.Instances[0].Spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk})
		o.Machines[0].Spec.Template.Spec.Volumes = o.Instances[0].Spec.Volumes
	}
	verdict := func(instance, problem string) edit {
		return func(o *quorum.Objects) {
			o.Plane.Spec.Health.Target = &v1alpha1.Target{}
			o.Machines[0].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v":1,"instance":%q,"problem":"%s"}`, instance, problem)
		}
	}
	for name, c := range map[string]struct {
		want  string
		edits []edit
	}{
		"all is well":       {"healthy since 4m0s", nil},
		"the status is new": {"healthy since 4m0s", []edit{fresh}},
		"no agent yet":      {"starting since 5m0s: guest agent not connected", []edit{noAgent}},
		"none for long":     {"unhealthy: guest agent not connected", []edit{noAgent, func(o *quorum.Objects) { o.Plane.Spec.Health.StartTimeout = "5m" }}},
		"none any more": {"unhealthy: guest agent not connected", []edit{noAgent, func(o *quorum.Objects) {
			o.Plane.Status.Members[0].Phase, o.Plane.Status.Members[0].Instance = v1alpha1.MemberHealthy, o.Instances[0].UID
		}}},
		"the agent has flapped": {"starting since 40s: it is ready, and has to stay so for 1m0s", []edit{func(o *quorum.Objects) { o.Instances[0].Status.Conditions[0].LastProbeTime = recently }}},
		"the probe has flapped": {"starting since 40s: it is ready, and has to stay so for 1m0s", []edit{func(o *quorum.Objects) { o.Launchers[0].Status.Conditions[0].LastTransitionTime = recently }}},
		"the pod is another's":  {"starting since 5m0s: its readiness probe does not pass", []edit{func(o *quorum.Objects) { o.Instances[0].UID = "next" }}},
		"paused": {"starting since 5m0s: it is paused", []edit{func(o *quorum.Objects) {
			o.Instances[0].Status.Conditions = append(o.Instances[0].Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "Paused", Status: "True"})
		}}},
		"never healthy":                   {"installing since 5m0s: guest agent not connected", []edit{fresh, noAgent}},
		"never, for too long":             {"stalled since 1m0s: guest agent not connected", []edit{fresh, noAgent, func(o *quorum.Objects) { o.Plane.Spec.Health.InstallTimeout = "4m" }}},
		"an empty tray first":             {"healthy since 4m0s", []edit{cdFirst}},
		"a live ISO with an agent":        {"installing since 5m0s: it has booted from CD or network", []edit{cdFirst, disc}},
		"one behind a blank disk":         {"installing since 5m0s: it may run from the disc in its drive; eject that when it is installed", []edit{fresh, disc}},
		"a disc for long":                 {"healthy since 4m0s", []edit{fresh, disc, func(o *quorum.Objects) { o.Plane.Spec.Health.InstallTimeout = "4m" }}},
		"a disc, and the target knows it": {"healthy since 4m0s", []edit{fresh, disc, verdict("cp1-prod-0-instance", "")}},
		"a disc that an earlier instance has booted": {"healthy since 4m0s", []edit{disc, func(o *quorum.Objects) {
			o.Plane.Status.Members[0] = v1alpha1.MemberStatus{Name: "prod-0", InstallingSince: &metav1.Time{Time: fixture.Started.Add(-time.Minute)}}
		}}},
		"the network first": {"installing since 5m0s: it has booted from CD or network", []edit{cdFirst, func(o *quorum.Objects) { o.Instances[0].Spec.Domain.Devices.Interfaces[0].BootOrder = new(uint(1)) }}},
		"two pods":          {"migrating", []edit{func(o *quorum.Objects) { o.Launchers = append(o.Launchers, o.Launchers[0]) }}},
		"the pod of a migration": {"healthy since 4m0s", []edit{func(o *quorum.Objects) {
			o.Launchers = append(o.Launchers, o.Launchers[0])
			o.Launchers[0].Status.Phase = corev1.PodSucceeded
		}}},
		"evicted": {"stopping", []edit{func(o *quorum.Objects) { o.Launchers[0].DeletionTimestamp = &recently }}},
		"to be restarted": {"stopping", []edit{func(o *quorum.Objects) {
			o.Machines[0].Status.StateChangeRequests = []kubevirtv1.VirtualMachineStateChangeRequest{{Action: "Stop"}}
		}}},
		"halted":                   {"stopping", []edit{halted}},
		"halted and ended":         {"off", []edit{halted, ended}},
		"ended":                    {"pending", []edit{ended}},
		"no VM":                    {"missing", []edit{ended, func(o *quorum.Objects) { o.Machines = o.Machines[1:] }}},
		"no host":                  {"lost: its host host-0 is not ready", []edit{func(o *quorum.Objects) { o.Hosts["host-0"].Status.Conditions[0].Status = "Unknown" }}},
		"a good verdict":           {"healthy since 4m0s", []edit{verdict("cp1-prod-0-instance", "")}},
		"of the instance before":   {"starting since 5m0s: the target cluster has not been asked about it yet", []edit{verdict("earlier", "")}},
		"a verdict for a terminal": {"starting since 5m0s: a [2J b", []edit{verdict("cp1-prod-0-instance", `a\u001b[2J\nb`)}},
		"declared, and has left":   {"healthy since 4m0s", []edit{func(o *quorum.Objects) { o.Machines[0].Annotations[markers.LeftEtcd] = "true" }}},
	} {
		o := fixture.ControlPlane("cp1")
		for _, change := range c.edits {
			change(o)
		}
		g := quorum.Observe(o, now)
		require.Equal(t, c.want, strings.TrimPrefix(g.Describe(g.Members[0], now), "member prod-0 of prod is "), name)
	}
}

func TestThatAMemberHadLeftEtcdCountsForOneSpec(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas, o.Machines[2].Annotations[markers.TargetHealth] = 1, `{"v":1,"left":1}`
	require.Equal(t, 2, quorum.Observe(o, fixture.Started).Size())
	o.Plane.Generation++
	require.Equal(t, 3, quorum.Observe(o, fixture.Started).Size())
}

func TestBudgetsThatCanNeverBeMetAreSeen(t *testing.T) {
	for _, least := range []*intstr.IntOrString{nil, new(intstr.FromString("60%")), new(intstr.FromInt(3))} {
		o := fixture.ControlPlane("cp1")
		require.Empty(t, quorum.Observe(o, fixture.Started).Obstacle)
		o.Budgets[0].Spec.MinAvailable = least
		require.Contains(t, quorum.Observe(o, fixture.Started).Obstacle, "prod can never be met")
	}
}

func TestACloneThatIsOffIsNoMember(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Machines = append(o.Machines, o.Machines[0])
	o.Machines[3].Name = "prod-0-clone" // with the label, and even the owner
	require.Len(t, quorum.Observe(o, fixture.Started).Members, 3)
}
