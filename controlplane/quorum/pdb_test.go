package quorum_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// observeEdited returns the fixture's control plane half an hour after its start.
func observeEdited(edits ...edit) *quorum.Group {
	o := fixture.ControlPlane("cp1")
	for _, change := range edits {
		change(o)
	}
	return quorum.Observe(o, fixture.Started.Add(30*time.Minute))
}

var (
	withDeadEtcd = withVerdict(`,"problem":"etcd is down"`)

	withLastEvicted edit = func(o *quorum.Objects) {
		o.Launchers[2].DeletionTimestamp = &metav1.Time{Time: fixture.Started.Add(29 * time.Minute)}
	}
	withLastPending  edit = func(o *quorum.Objects) { o.VMIs, o.Launchers = o.VMIs[:2], o.Launchers[:2] }
	withoutAgent     edit = func(o *quorum.Objects) { o.VMIs[0].Status.Conditions = nil }
	withDeletedClaim edit = func(o *quorum.Objects) {
		o.Claims["prod-0-root"].DeletionTimestamp = &metav1.Time{Time: fixture.Started}
	}
	withStrictPDB  edit = func(o *quorum.Objects) { o.PDBs[0].Spec.MinAvailable.IntVal = 3 }
	withoutConsent edit = func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = nil }
	outOfScope     edit = func(o *quorum.Objects) { o.OutOfScope = true }

	asSingleMember edit = func(o *quorum.Objects) {
		o.Plane.Spec.Replicas, o.Plane.Spec.AllowDowntime = 1, true
		o.VMs, o.VMIs, o.Launchers = o.VMs[:1], o.VMIs[:1], o.Launchers[:1]
	}
	withReplacement edit = func(o *quorum.Objects) {
		record := fmt.Sprintf(`{"v":1,"member":"prod-0","stage":"Deleting","vm":%q}`, o.VMs[0].UID)
		o.Plane.Annotations = map[string]string{markers.Replacing: record}
	}
)

func TestPDBRequiresAllMembersWhileItCannotSeeWhyTheGuardRefuses(t *testing.T) {
	stabilizing := func(o *quorum.Objects) {
		o.Launchers[0].Status.Conditions[0].LastTransitionTime = metav1.NewTime(fixture.Started.Add(30*time.Minute - time.Second))
	}
	overridden := func(o *quorum.Objects) {
		o.Nodes["host-0"].Annotations = map[string]string{markers.Override: `{"controlPlanes":["cp1/prod"],"until":"2030-01-01T00:00:00Z"}`}
	}
	leaving := func(o *quorum.Objects) {
		o.Plane.Spec.Replicas, o.Plane.Spec.AllowDowntime = 1, true
		o.VMs[1].Annotations[markers.LeftEtcd], o.VMs[2].Annotations[markers.LeftEtcd] = "true", "true"
	}
	for name, c := range map[string]struct {
		want  int
		edits []edit
	}{
		"sound":                                 {2, nil},
		"one evicted":                           {2, []edit{withLastEvicted}},
		"one pending":                           {2, []edit{withLastPending}},
		"one off":                               {2, []edit{withLastPending, withStrategy(kubevirtv1.RunStrategyHalted, 2)}},
		"all shutting down":                     {2, []edit{withoutConsent, withStrategy(kubevirtv1.RunStrategyHalted, 0, 1, 2)}},
		"the repair has happened":               {2, []edit{withStrictPDB}},
		"two have left etcd":                    {2, []edit{leaving}},
		"the only refusal is overridden":        {2, []edit{withDeletedClaim, overridden}},
		"single member that may go down":        {0, []edit{asSingleMember}},
		"single member whose PVC is deleted":    {1, []edit{asSingleMember, withDeletedClaim}},
		"dead etcd behind a ready pod":          {3, []edit{withDeadEtcd}},
		"dead etcd, and another member pending": {3, []edit{withDeadEtcd, withLastPending}},
		"dead etcd, and its node overridden":    {3, []edit{withDeadEtcd, overridden}},
		"target unreachable":                    {3, []edit{withVerdict(`,"problem":"unreachable","unknown":true`)}},
		"failing voter that is no member":       {3, []edit{withVerdict(`,"otherNodes":{"blocker":{"cause":"OtherVoterFailing","detail":"down"}}`)}},
		"update in the target cluster":          {3, []edit{withVerdict(`,"updating":"its node is cordoned"`)}},
		"not connected":                         {3, []edit{withoutConsent}},
		"no agent":                              {3, []edit{withoutAgent}},
		"stabilizing":                           {3, []edit{stabilizing}},
		"being replaced":                        {3, []edit{withReplacement}},
		"PVC is deleted":                        {3, []edit{withDeletedClaim}},
		"PVC is deleted, and another evicted":   {3, []edit{withDeletedClaim, withLastEvicted}},
		"would stay off":                        {3, []edit{withStrategy(kubevirtv1.RunStrategyManual, 0)}},
		"migrating with two pods":               {4, []edit{func(o *quorum.Objects) { o.Launchers = append(o.Launchers, o.Launchers[0]) }}},
	} {
		require.Equal(t, c.want, observeEdited(c.edits...).MinAvailable(), name)
	}
}

func TestRaisedPDBBlocksOnlyWhereNoControllerLowersIt(t *testing.T) {
	orphaned := func(o *quorum.Objects) { o.PDBs[0].OwnerReferences = nil }
	for name, c := range map[string]struct {
		want  problem.Cause
		edits []edit
	}{
		"managed":               {"", []edit{withStrictPDB}},
		"outside the list":      {problem.PDBUnsatisfiable, []edit{withStrictPDB, outOfScope}},
		"somebody else's":       {problem.PDBUnsatisfiable, []edit{withStrictPDB, orphaned}},
		"without control plane": {problem.PDBUnsatisfiable, []edit{withStrictPDB, func(o *quorum.Objects) { o.Plane = nil }}},
	} {
		require.Equal(t, c.want, observeEdited(c.edits...).CheckNode("host-0").Cause, name)
	}
}

func TestMemberThatMayGoIsTakenPastTheRaisedPDB(t *testing.T) {
	for name, c := range map[string]struct {
		want  bool
		edits []edit
	}{
		"ordinary":                           {false, nil},
		"raised":                             {true, []edit{withDeadEtcd, withStrictPDB}},
		"about to be raised":                 {true, []edit{withDeadEtcd}},
		"about to be lowered":                {true, []edit{withStrictPDB}},
		"lowered, but not yet in its status": {true, []edit{func(o *quorum.Objects) { o.PDBs[0].Status.DesiredHealthy = 3 }}},
	} {
		g := observeEdited(c.edits...)
		require.Zero(t, g.CheckRestart(g.Members[0]), name)
		require.Equal(t, c.want, g.PDBBlocks(g.Members[0]), name)
	}
}
