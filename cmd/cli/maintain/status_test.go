package maintain

import (
	"context"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func create(t *testing.T, c runner, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		require.NoError(t, c.Client.Create(t.Context(), o))
	}
}

// newStatusRunner has cp1/prod with a single member on host-0, and a spare node. Lists fail with the error of
// failList. The guard does not answer.
func newStatusRunner(t *testing.T, failList func(namespace string) error) runner {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas, o.VMs = 1, o.VMs[:1]
	o.PDBs[0].Spec.MinAvailable.IntVal = 1
	c, _ := newRestartRunner(o)
	c.Now = func() time.Time { return fixture.Started.Add(time.Hour) }
	create(t, c, fixture.Node(0), fixture.Node(1))
	c.Client = interceptor.NewClient(c.Client, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if err := failList((&client.ListOptions{}).ApplyOptions(options).Namespace); err != nil {
				return err
			}
			return c.List(ctx, list, options...)
		},
	})
	return c
}

func never(string) error { return nil }

func onlyCP1(namespace string) error {
	if namespace == "cp1" {
		return nil
	}
	return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("denied"))
}

func TestStatusNamesHeldChangesAndGivesNoStaleAdvice(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Status.Conditions = []metav1.Condition{{Type: v1alpha1.Progressing, Reason: v1alpha1.ReasonConfirmationRequired}}
	c, out := newRestartRunner(o)
	dead := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "host-0"}, Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: corev1.TaintNodeOutOfService}}}}
	create(t, c, dead, fixture.Node(1), fixture.Node(2))
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	c.PrintReport(r)
	require.Contains(t, out.String(), "warning: cp1/prod: changes are on hold (ConfirmationRequired); see `kubectl describe vcp -n cp1 prod`")
	require.Contains(t, out.String(), "host-0 is not ready; it is marked out of service")
	require.NotContains(t, out.String(), "kubectl taint")
}

func TestStatusSaysWhatHasFailedOrHasNoEffect(t *testing.T) {
	for provisioned, want := range map[metav1.Condition]bool{
		{Reason: v1alpha1.ReasonProvisioned, Message: "PersistentVolumeClaim prod-0-root is smaller than 200Gi"}: true,
		{Reason: v1alpha1.ReasonImportFailed, Message: "failed to populate DataVolume prod-0-root"}:              true,
		{Reason: v1alpha1.ReasonProvisioned}:                          false,
		{Reason: v1alpha1.ReasonCreating, Message: "creating prod-0"}: false,
	} {
		o := fixture.ControlPlane("cp1")
		provisioned.Type = v1alpha1.Provisioned
		o.Plane.Status.Conditions = []metav1.Condition{provisioned}
		c, _ := newRestartRunner(o)
		r, err := c.Status(t.Context(), Scope{})
		require.NoError(t, err)
		require.Equal(t, want, slices.Contains(r.Warnings, "cp1/prod: "+provisioned.Message), provisioned)
	}
}

func TestStatusNamesAStalledChangeAndWhatOnlyProgressingSaysAboutDisks(t *testing.T) {
	for want, condition := range map[string]metav1.Condition{
		"changes are on hold (NoFreeHost); see `kubectl describe vcp -n cp1 prod`": {Type: v1alpha1.Stalled, Status: "True", Reason: v1alpha1.ReasonNoFreeHost},
		"yet to grow": {Type: v1alpha1.Progressing, Reason: v1alpha1.ReasonExpandingDisks, Message: "yet to grow"},
		"EFI state":   {Type: v1alpha1.Progressing, Reason: v1alpha1.ReasonUpToDate, Message: "EFI state"},
	} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Status.Conditions = []metav1.Condition{condition}
		c, _ := newRestartRunner(o)
		r, err := c.Status(t.Context(), Scope{})
		require.NoError(t, err)
		require.Contains(t, r.Warnings, "cp1/prod: "+want)
	}
}

func TestStatusShowsAnUnfinishedReplacement(t *testing.T) {
	for record, want := range map[string]string{
		`{"v": 1, "member": "prod-0", "since": "2026-01-01T00:00:00Z", "stage": "Booted", "vm": "old"}`: "cp1/prod: member prod-0 is being replaced since 2026-01-01T00:00:00Z (stage Booted)",
		`{"v": 2}`: "cp1/prod: the annotation kubevirt-redfish.io/replacing is malformed",
	} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Annotations = map[string]string{markers.Replacing: record}
		c, out := newRestartRunner(o)
		r, err := c.Status(t.Context(), Scope{})
		require.NoError(t, err)
		c.PrintReport(r)
		require.Contains(t, out.String(), "warning: "+want)
	}
}

func TestJSONIsStable(t *testing.T) {
	const (
		planes = `"controlPlanes": [{"namespace": "cp1", "name": "prod", "state": "Healthy", "healthyMembers": 1, "size": 1,
			"podDisruptionBudgets": ["prod"], "guarded": false, "disruptionAllowed": false, "etcdVerified": false,
			"drainBlocker": "prod has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance",
			"drainCause": "NoMemberToSpare",
			"members": [{"name": "prod-0", "node": "host-0", "phase": "Healthy", "since": "2026-01-01T00:01:00Z"}]}]`
		blockers = `"blockers": ["in namespace cp1, prod has no member to spare and would go down; set allowDowntime in its spec or in a HostMaintenance"]`
	)
	c := newStatusRunner(t, never)
	create(t, c, &v1alpha1.HostMaintenance{
		ObjectMeta: metav1.ObjectMeta{Name: "kernel"}, Status: v1alpha1.HostMaintenanceStatus{Phase: "Paused", Progress: "0/1", Message: "paused"},
	})
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	d, err := c.Check(t.Context(), []string{"host-0"})
	require.NoError(t, err)
	r.Warnings, d.Warnings = r.Warnings[:0], d.Warnings[:0]
	text, err := json.Marshal([]any{r, d})
	require.NoError(t, err)
	require.JSONEq(t, `[{`+planes+`, "nodes": [
			{"name": "host-0", "ready": true, "cordoned": false, "members": ["cp1/prod-0"], "safeToDrain": false, `+blockers+`},
			{"name": "host-1", "ready": true, "cordoned": false, "members": [], "safeToDrain": true, "blockers": []}],
		"maintenances": [{"name": "kernel", "phase": "Paused", "progress": "0/1", "message": "paused"}], "warnings": []},
		{"nodes": ["host-0"], "safe": false, `+blockers+`, `+planes+`, "warnings": []}]`, string(text))
}

func TestSoundClusterHasNoWarning(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	cluster := maintenance.Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
	require.Empty(t, cluster.Warnings([]string{"host-0", "host-1", "host-2"}))
}

func TestLongReasonsArePrintedOnceBelowTheTables(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	c, out := newRestartRunner(o)
	c.Now = func() time.Time { return fixture.Started.Add(time.Hour) }
	create(t, c, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "host-0"}}, fixture.Node(1), fixture.Node(2))
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	c.PrintReport(r)
	tables, below, _ := strings.Cut(out.String(), "problem: cp1/prod-0: its node host-0 is not ready")
	require.NotRegexp(t, `(?m)^.{101}`, tables)
	require.Contains(t, below, "\nblocked: host-1, host-2: in namespace cp1, member prod-0 of prod is lost")
	require.Contains(t, below, "\nwarning: host-0 is not ready")
	require.Equal(t, 1, strings.Count(below, "kubectl taint"), below)

	out.Reset()
	d, err := c.Check(t.Context(), []string{"host-1"})
	require.NoError(t, err)
	c.PrintCheck(d)
	require.Equal(t, 1, strings.Count(out.String(), "kubectl taint"), out.String())
}

func TestSentenceThatMembersOrConditionsShareIsPrintedOnce(t *testing.T) {
	const shared, disks = "the target cluster has not been watched for long enough", "no disk can grow"
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader"}
	o.Plane.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.Provisioned, Reason: v1alpha1.ReasonProvisioned, Message: disks},
		{Type: v1alpha1.Progressing, Reason: v1alpha1.ReasonUpToDate, Message: disks},
	}
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.TargetHealth] = quorum.Verdict{
			Version: quorum.VerdictVersion, VMIUID: o.VMIs[i].UID, Inconclusive: true,
			Problem: problem.New(problem.TargetNotWatchedYet, shared, "wait"),
		}.Encode()
	}
	c, out := newRestartRunner(o)
	create(t, c, fixture.Node(0), fixture.Node(1), fixture.Node(2))
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	c.PrintReport(r)
	require.Contains(t, out.String(), "problem: cp1/prod-0, cp1/prod-1, cp1/prod-2: "+shared)
	require.Equal(t, 1, strings.Count(out.String(), shared), out.String())
	require.Equal(t, 1, strings.Count(out.String(), disks), out.String())
	require.Contains(t, r.Nodes[0].Blockers[0], shared, "JSON stays complete")
}

func TestMissingLeaderLeaseDoesNotProveThatNoControllerRuns(t *testing.T) {
	c, out := newRestartRunner(fixture.ControlPlane("cp1"))
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	c.PrintReport(r)
	require.Contains(t, out.String(), "no controller holds the leader Lease; unless one runs with --leader-elect=false, maintenance is stalled")
}

func TestCheckReliesOnlyOnProtectionThatIsInstalled(t *testing.T) {
	for name, c := range map[string]struct {
		edit           func(*quorum.Objects)
		guardReachable *bool
		safe           bool
	}{
		"guard":                       {func(o *quorum.Objects) { o.PDBs = nil }, new(true), true},
		"PDB":                         {func(*quorum.Objects) {}, new(false), true},
		"unreachable guard":           {func(o *quorum.Objects) { o.PDBs = nil }, new(false), false},
		"guard of unknown state":      {func(o *quorum.Objects) { o.PDBs = nil }, nil, false},
		"guard that is not asked for": {func(o *quorum.Objects) { o.PDBs, o.Plane = nil, nil }, new(true), false},
		"PDB that allows two":         {func(o *quorum.Objects) { o.PDBs[0].Spec.MinAvailable.IntVal = 1 }, new(false), false},
		"PDB that misses a pod":       {func(o *quorum.Objects) { o.Launchers[1].Labels = nil }, new(false), false},
		"PDB without a probe":         {func(o *quorum.Objects) { o.VMIs[1].Spec.ReadinessProbe = nil }, new(false), false},
	} {
		o := fixture.ControlPlane("cp1")
		o.VMIs[1].Status.NodeName, o.Launchers[1].Spec.NodeName = "host-0", "host-0"
		c.edit(o)
		cluster := &maintenance.Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
		require.Equal(t, c.safe, len(drainBlockers(cluster, []string{"host-0"}, c.guardReachable)) == 0, name)
		require.Empty(t, drainBlockers(cluster, []string{"host-2"}, new(true)), name)
	}
}

func TestCheckApprovesNoEvictionThatThePDBDeniesWhileTheGuardIsDown(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.PDBs[0].Spec.MinAvailable.IntVal = 3
	cluster := &maintenance.Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
	require.Empty(t, drainBlockers(cluster, []string{"host-0"}, new(true)))
	blockers := drainBlockers(cluster, []string{"host-0"}, new(false))
	require.Len(t, blockers, 1)
	require.Equal(t, problem.PDBDenies, blockers[0].Cause)
}

func TestCheckNamesARaisedPDBBesideItsCauseWhileTheGuardIsDown(t *testing.T) {
	causes := func(minAvailable int32, guardReachable *bool) (all []problem.Cause) {
		o := fixture.ControlPlane("cp1")
		o.Plane.Spec.AcceptedRules = nil
		o.PDBs[0].Spec.MinAvailable.IntVal = minAvailable
		cluster := &maintenance.Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
		for _, blocker := range drainBlockers(cluster, []string{"host-0"}, guardReachable) {
			all = append(all, blocker.Cause)
		}
		return all
	}
	require.Equal(t, []problem.Cause{problem.TargetNotConnected, problem.PDBDenies}, causes(3, new(false)))
	require.Equal(t, []problem.Cause{problem.TargetNotConnected}, causes(3, new(true)))
	require.Equal(t, []problem.Cause{problem.TargetNotConnected}, causes(3, nil))
	require.Equal(t, []problem.Cause{problem.TargetNotConnected}, causes(2, new(false)))
}

func TestScopeHidesOtherControlPlanesButNotTheirBlockers(t *testing.T) {
	c := newStatusRunner(t, never)
	create(t, c, fixture.Node(2), fixture.Node(3))
	create(t, c, fixture.Namespaced(fixture.ControlPlane("cp2"))...)
	r, err := c.Status(t.Context(), Scope{Namespace: "cp2"})
	require.NoError(t, err)
	require.Len(t, r.ControlPlanes, 1)
	require.Len(t, r.Nodes, 3)
	require.Contains(t, r.Nodes[0].Blockers[0], "in namespace cp1")

	_, err = c.Status(t.Context(), Scope{Name: "test"})
	require.EqualError(t, err, `control plane "test" not found in any namespace`)
}

func TestTenantIsToldWhatIsUnknown(t *testing.T) {
	c := newStatusRunner(t, onlyCP1)
	_, err := c.Status(t.Context(), Scope{})
	require.ErrorContains(t, err, "name yours with --namespace")

	plane := readRestartedPlane(t, c)
	plane.Spec.AllowDowntime = true
	require.NoError(t, c.Client.Update(t.Context(), plane))
	r, err := c.Status(t.Context(), Scope{Namespace: "cp1"})
	require.NoError(t, err)
	require.Equal(t, 1, r.ControlPlanes[0].HealthyMembers)
	require.Nil(t, r.ControlPlanes[0].Guarded)
	require.Nil(t, r.ControlPlanes[0].DisruptionAllowed)
	require.Nil(t, r.Nodes)
	require.Nil(t, r.Maintenances)
	require.Equal(t, namespaceOnlyWarning, r.Warnings[0])
}

func TestWatchShowsChangesAndOutlastsAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		outage := &url.Error{Op: "Get", Err: syscall.ECONNREFUSED}
		c := newStatusRunner(t, func(string) error {
			if minute := int(time.Since(start).Minutes()); minute == 1 || minute == 3 {
				return outage
			}
			return nil
		})
		time.AfterFunc(9*time.Second, func() { _ = c.Client.Create(t.Context(), fixture.Node(2)) })
		ctx, cancel := context.WithTimeout(t.Context(), 200*time.Second)
		defer cancel()
		var shown []time.Duration
		err := c.Watch(ctx, Scope{}, func(*Report) error { shown = append(shown, time.Since(start)); return nil })
		require.Equal(t, []time.Duration{0, 10 * time.Second, 2 * time.Minute}, shown)
		require.ErrorIs(t, err, outage, "it ended during the second outage")
		require.ErrorIs(t, c.Watch(t.Context(), Scope{}, nil), outage, "a first read is not retried")
	})
}

func TestStatusAsksToConnectAgainIfPermissionsAreMissing(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader"}
	o.VMs[0].Annotations[markers.TargetHealth] = `{"v": 1, "limited": true}`
	c, out := newRestartRunner(o)
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	c.PrintReport(r)
	require.Regexp(t, "warning: cp1/prod: etcd is not verified: .*`kubevirt-redfish connect prod -n cp1", out.String())
}

func TestControlPlaneThatIsOffAllowsADrain(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs, o.Launchers = nil, nil
	c, _ := newRestartRunner(o)
	create(t, c, fixture.Node(0))
	r, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	require.Zero(t, r.ControlPlanes[0].HealthyMembers)
	require.True(t, *r.ControlPlanes[0].DisruptionAllowed, "it is the decision of the guard, which needs no healthy member")
	require.True(t, r.Nodes[0].SafeToDrain)
}
