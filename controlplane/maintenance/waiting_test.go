package maintenance

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestOnlyAControlPlaneThatIsInTheWayHasAWait(t *testing.T) {
	const isOff = "the maintenance of host-0 waits: member prod-1 of prod is off; power it on"
	queue := func(s *state) { s.Status.Hosts[0].Step = v1alpha1.HostQueued }
	restart := func(s *state) { s.Groups[0].Members[1].Phase = v1alpha1.MemberStarting }
	for name, c := range map[string]struct {
		edit func(*state)
		want string
	}{
		"the next node":                  {func(*state) {}, isOff},
		"a queued node":                  {queue, isOff},
		"a restart before the next node": {restart, "the maintenance of host-0 waits: member prod-1 of prod is starting; wait until it is healthy"},
		"a restart before a queued node": {func(s *state) { queue(s); restart(s) }, ""},
		"a node that is done":            {func(s *state) { s.Status.Hosts[0].Step = v1alpha1.HostDone }, ""},
		"a node without its members":     {func(s *state) { s.Status.Hosts[0].Name = "host-3" }, ""},
		"a paused maintenance":           {func(s *state) { s.Status.Phase = v1alpha1.MaintenancePaused }, ""},
		"an aborted maintenance":         {func(s *state) { s.Spec.Abort = true }, ""},
		"a node with another blocker":    {func(s *state) { s.Groups[0].Members[1].Phase = v1alpha1.MemberHealthy; delete(s.Nodes, "host-0") }, ""},
		"downtime that is allowed":       {func(s *state) { s.Spec.AllowDowntime = true; s.Groups[0].Members = s.Groups[0].Members[:1] }, ""},
		"a node that is also cordoned": {
			func(s *state) { s.Nodes["host-0"].Spec.Unschedulable = true }, "the drain of host-0 waits: member prod-1 of prod is off; power it on",
		},
	} {
		s := blockedState(v1alpha1.StopOnFailure)
		c.edit(s)
		var got string
		for _, w := range Waits(s.Groups[0], s.Nodes, Requests(*s.HostMaintenance)) {
			got += w.String()
		}
		require.Equal(t, c.want, got, name)
	}
}

func TestEachBlockerGetsAnEventAboutItselfThatIsSeldomRepeated(t *testing.T) {
	s := blockedState(v1alpha1.SkipOnFailure, "host-2")
	neighbour := quorum.Observe(fixture.ControlPlane("cp2"), s.now)
	neighbour.Members[2].Phase = v1alpha1.MemberOff
	s.Groups = append(s.Groups, neighbour, quorum.Observe(fixture.ControlPlane("cp3"), s.now))
	recorder := events.NewFakeRecorder(10)
	r := &Reconciler{Client: fake.NewClientBuilder().WithScheme(hosting.Scheme()).Build(), Recorder: recorder}
	eventsAfter := func(d time.Duration) (all []string) {
		s.now = s.now.Add(d)
		r.notifyBlockers(t.Context(), s)
		for len(recorder.Events) > 0 {
			all = append(all, <-recorder.Events)
		}
		return all
	}
	want := []string{
		"Warning MaintenanceBlocked the maintenance of host-0 waits: member prod-1 of prod is off; power it on",
		"Warning MaintenanceBlocked the maintenance of host-0 waits: member prod-2 of prod is off; power it on",
	}
	require.Equal(t, want, eventsAfter(0))
	require.Empty(t, eventsAfter(29*time.Minute))
	require.Equal(t, want, eventsAfter(time.Minute))
}
