package maintenance

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// blockedState has checked host-0 for an hour, and has queued the other nodes. A member that is off blocks host-0 and
// host-2, and host-3 and host-4 are empty.
func blockedState(policy v1alpha1.FailurePolicy, queued ...string) *state {
	s := stateAt(v1alpha1.HostChecking)
	s.Spec.OnFailure = policy
	s.Groups[0].Members[1].Phase = v1alpha1.MemberOff
	s.Groups[0].Members[1].Node = ""
	s.Nodes["host-3"] = fixture.Node(3)
	s.Nodes["host-4"] = fixture.Node(4)
	for _, name := range queued {
		s.Status.Hosts = append(s.Status.Hosts, v1alpha1.HostStatus{Name: name, Step: v1alpha1.HostQueued})
	}
	return s
}

func describeSteps(hosts []v1alpha1.HostStatus) string {
	var steps []string
	for _, h := range hosts {
		steps = append(steps, h.Name+"="+string(h.Step))
	}
	return strings.Join(steps, " ")
}

func TestSkipMovesBlockedNodesBehindTheFreeOnes(t *testing.T) {
	s := blockedState(v1alpha1.SkipOnFailure, "host-4", "host-2", "host-3")
	s.Status.Hosts = append([]v1alpha1.HostStatus{{Name: "host-1", Step: v1alpha1.HostDone}}, s.Status.Hosts...)
	s.Spec.Timeouts.Check = "1m" // it has passed, as in an object that an earlier release has left waiting
	d := s.decide()
	require.Equal(t, record, d.verb)
	require.Equal(t, "host-1=Done host-4=Checking host-3=Queued host-0=Queued host-2=Queued", describeSteps(d.status.Hosts))
	require.Equal(t, "host-4 is next, because host-0 cannot be drained yet: in namespace cp1, member prod-1 of prod is off; power it on", d.reason)
	require.Equal(t, s.now, d.status.Hosts[1].Since.Time)
}

func TestStopKeepsTheOrder(t *testing.T) {
	require.Empty(t, blockedState(v1alpha1.StopOnFailure, "host-3").decide().verb)
}

func TestBlockedNodesWaitQuietlyAndFailAfterOneTimeout(t *testing.T) {
	s := blockedState(v1alpha1.SkipOnFailure, "host-2", "gone")
	s.Spec.Timeouts.Check = "2h"
	wait := s.decide()
	require.Empty(t, wait.verb)
	require.Contains(t, wait.reason, "all 3 remaining nodes are blocked; host-0 cannot be drained yet")
	s.now = s.now.Add(59 * time.Minute)
	require.Equal(t, wait, s.decide(), "a change would be a write")

	s.now = s.now.Add(time.Minute)
	d := s.decide()
	require.Equal(t, "host-0=Failed host-2=Failed gone=Failed", describeSteps(d.status.Hosts))
	require.Equal(t, "timed out after 2h: gone cannot be drained yet: node gone not found", d.status.Hosts[2].Message)
	s.Status = *d.status
	require.Equal(t, "all nodes are done except host-0, host-2, gone", s.decide().reason)
}
