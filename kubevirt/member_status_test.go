package kubevirt

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// reportOf returns what the controller says about a member with blank disks.
func (b *Backend) reportOf(t *testing.T, name string) record.MemberReport {
	t.Helper()
	m := b.waitFor(t, name, (*model.Machine).HasVM)
	claims := map[string]string{}
	for _, claim := range m.VM.Template.UserPVCs() {
		poll.Until(t, func() bool {
			claims[claim], _, _ = b.client.ReadClaimUID(t.Context(), m.Sibling(claim))
			return claims[claim] != ""
		}, poll.Timeout, 5*time.Millisecond)
	}
	return record.MemberReport{VM: m.VM.UID, ControlPlane: m.ControlPlane(), Phase: record.MemberOff, Unused: &record.UnusedDisks{Claims: claims}}
}

// setReport returns the machine with the report.
func (s *testCluster) setReport(t *testing.T, b *Backend, name string, report record.MemberReport) *model.Machine {
	t.Helper()
	patch := fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q}}}`, record.MemberAnnotation, report)
	_, err := s.vmClient("cp1").Patch(t.Context(), name, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
	m, err := b.systemNamed(t, name).readLive(t.Context())
	require.NoError(t, err)
	return m
}

func TestMemberIsBlankOnlyOnTheReportedClaims(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.createMember(t, newControlPlane("cp1"), 0)
	b, _ := s.startReplicaWith(t, loopbackMedia, func(o *Options) { o.ShowTimeout = time.Millisecond })
	mayHoldData := func(m *model.Machine) bool {
		reason, err := b.dataReason(t.Context(), m)
		require.NoError(t, err)
		return reason.MayHoldData()
	}
	require.True(t, mayHoldData(b.systemNamed(t, "prod-0").Machine), "there is no report")
	require.ErrorContains(t, b.bootActions.CheckData(t.Context(), b.systemNamed(t, "prod-0").Machine, false), "the controller has no record")

	report := b.reportOf(t, "prod-0")
	report.Unused.Claims["prod-0-root"] = "previous"
	require.True(t, mayHoldData(s.setReport(t, b, "prod-0", report)), "the claim has been replaced")
	report.Unused.Claims["prod-0-root"] = ""
	early := s.setReport(t, b, "prod-0", report)
	require.True(t, mayHoldData(early), "the controller has not seen the claim")
	blank := s.setReport(t, b, "prod-0", b.reportOf(t, "prod-0"))
	require.False(t, mayHoldData(blank))
	require.False(t, mayHoldData(early), "the controller has caught up")

	remove := s.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "list", Deny: true})
	require.True(t, mayHoldData(blank), "the claims cannot be checked")
	remove()
	s.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "list", Status: http.StatusInternalServerError})
	_, err := b.dataReason(t.Context(), blank)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
}

// forceOffWarning returns the warning that a standard ForceOff of m would get.
func (b *Backend) forceOffWarning(t *testing.T, m *model.Machine) string {
	t.Helper()
	s := &system{Snapshot: store.Snapshot{Machine: m}, backend: b}
	admitted, err := s.admit(t.Context(), m, newResetRequest(redfish.ResetForceOff, nil))
	require.NoError(t, err)
	return admitted.warning
}

func TestResetWarningRestsOnLiveReads(t *testing.T) {
	t.Parallel()
	s, b := startProtectedMembers(t, "Off")
	reset := func(resetType redfish.ResetType) string {
		_, warning, err := b.systemNamed(t, "prod-0").Reset(t.Context(), resetType, nil)
		require.NoError(t, err)
		return warning
	}
	member := b.systemNamed(t, "prod-0").Machine
	require.Empty(t, b.forceOffWarning(t, member))

	remove := s.Faults().Add(sim.Rule{Resource: "virtualmachines", Verb: "list", Status: http.StatusInternalServerError})
	require.Contains(t, b.forceOffWarning(t, member), "unknown")
	remove()

	b.waitForCapabilities(t) // after a conflict, the detection would read the halted VM into the cache
	s.Faults().Add(sim.Rule{WatchLag: time.Hour})
	_, err := s.vmClient("cp1").Patch(t.Context(), "prod-1", types.MergePatchType, []byte(`{"spec": {"runStrategy": "Halted"}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	require.Empty(t, reset(redfish.ResetOn))
	require.Empty(t, b.systemNamed(t, "prod-0").Describe().KubeVirt.Member.DisruptionWarning, "the cache lags")
	require.Contains(t, reset(redfish.ResetForceOff), "no quorum without this member")
}

func TestVMThatOnlyHasTheLabelCountsForItselfButNotForTheMembers(t *testing.T) {
	t.Parallel()
	s, b := startProtectedMembers(t, "Off")
	b.resetVM(t, "prod-2", redfish.ResetForceOff)
	report := b.reportOf(t, "prod-2")
	report.Members, report.Established = []string{"prod-2", "prod-3", "prod-4"}, true
	s.setReport(t, b, "prod-2", report) // none of these members runs, but prod-0 and prod-1 do
	member := b.waitFor(t, "prod-2", func(m *model.Machine) bool { return m.VM.OptionalFields().Member != nil })
	require.Equal(t, model.Quorum{State: record.QuorumLost, Members: 3}, member.Quorum)

	const want = "it needs 3 of its 4 members, and no other is known to be healthy"
	other := b.systemNamed(t, "prod-0")
	require.Contains(t, other.Describe().KubeVirt.Member.DisruptionWarning, want)
	require.Contains(t, b.forceOffWarning(t, other.Machine), want)
}

func TestQuorumFollowsVMsThatJoinAndLeave(t *testing.T) {
	b := newOfflineBackend()
	set := func(i int, plane string) *model.VM {
		vm := modeltest.VM("cp1", fmt.Sprint("node-", i), 1, markers.Cluster, plane)
		b.store.SetVM(vm.Key, vm)
		return vm
	}
	members := func() int { return int(b.store.Get(modeltest.Node0).Quorum.Members) }
	set(0, "prod")
	set(1, "prod")
	require.Equal(t, 2, members())
	before := b.store.Get(modeltest.Node0)
	set(1, "prod")
	elsewhere := modeltest.VM("cp2", "node-2", 1, markers.Cluster, "prod")
	b.store.SetVM(elsewhere.Key, elsewhere)
	require.Same(t, before, b.store.Get(modeltest.Node0), "its cached response stays valid")
	set(1, "other")
	require.Equal(t, 1, members())
	b.store.SetVM(set(1, "prod").Key, nil)
	require.Equal(t, 1, members())

	for i := 1; i < model.MaxMembers+3; i++ {
		set(i, "prod")
	}
	require.Zero(t, members())
	for i := 1; i <= 3; i++ {
		set(i, "")
	}
	require.Equal(t, model.MaxMembers, members())
}

func TestOnlyMembersHaveAnEventAtTheStartAndEndOfAnOutage(t *testing.T) {
	b := newOfflineBackend()
	for _, vm := range []*model.VM{modeltest.VM("cp1", "node-0", 1, markers.Cluster, "prod"), modeltest.VM("cp1", "web", 1)} {
		b.store.SetVM(vm.Key, vm)
	}
	transitions := make(chan store.Transition, 8)
	b.store.Subscribe(transitions)
	for _, since := range []time.Time{modeltest.Noon, {}} {
		b.store.SetStale("cp1", "virtualmachines", since)
		b.store.SetStale("cp1", "virtualmachineinstances", since)
		require.Len(t, transitions, 1)
		require.Equal(t, []redfish.VMEvent{{Member: true}}, stripEvents(b.transitionEvents(<-transitions)))
	}
}
