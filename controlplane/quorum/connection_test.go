package quorum_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var (
	withConsent    edit = func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = []string{"etcd-health"} }
	showsOnlyNodes      = withVerdict(`,"nodesOnly":true`)
)

func TestInstalledControlPlaneWhoseEtcdIsNotVerifiedHoldsDrainsAndRolloutsBack(t *testing.T) {
	execProbe := func(o *quorum.Objects) {
		for i := range o.VMIs {
			o.VMIs[i].Spec.ReadinessProbe = &kubevirtv1.Probe{Handler: kubevirtv1.Handler{Exec: &corev1.ExecAction{Command: []string{"etcdctl"}}}}
		}
	}
	paused := func(o *quorum.Objects) {
		o.VMIs[0].Status.Conditions = append(o.VMIs[0].Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "Paused", Status: "True"})
	}
	const held = problem.TargetNotConnected
	for name, c := range map[string]struct {
		want  problem.Cause
		edits []edit
	}{
		"no target":                             {held, nil},
		"the Secret has never been":             {held, []edit{withVerdict(`,"notConnected":true,"problem":"no Secret"`)}},
		"exec probe":                            {held, []edit{execProbe}},
		"paused":                                {held, []edit{paused}},
		"outside the list":                      {held, []edit{outOfScope}},
		"two members on the node":               {held, []edit{func(o *quorum.Objects) { o.VMIs[1].Status.NodeName = "host-0" }}},
		"another rule is accepted":              {held, []edit{func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = []string{"pinned-disk"} }}},
		"the rule is accepted":                  {"", []edit{withConsent}},
		"connected":                             {"", []edit{withVerdict("")}},
		"the target shows only nodes":           {problem.TargetShowsNoEtcd, []edit{showsOnlyNodes}},
		"only nodes, which is accepted":         {"", []edit{showsOnlyNodes, withConsent}},
		"only nodes, and it hangs":              {"", []edit{withVerdict(`,"nodesOnly":true,"problem":"down"`), withoutAgent}},
		"only nodes, and its agent has stopped": {problem.TargetShowsNoEtcd, []edit{showsOnlyNodes, withoutAgent}},
		"only nodes, and a single member":       {"", []edit{showsOnlyNodes, asSingleMember}},
		"permissions are missing":               {problem.TargetConnectionLimited, []edit{withVerdict(`,"limited":true`)}},
		"the member hangs":                      {"", []edit{withoutAgent}},
		"single member":                         {"", []edit{asSingleMember}},
		"shutting down":                         {"", []edit{withStrategy(kubevirtv1.RunStrategyHalted, 0, 1, 2)}},
		"unmanaged":                             {"", []edit{func(o *quorum.Objects) { o.Plane = nil }}},
	} {
		g := observeEdited(append([]edit{withoutConsent}, c.edits...)...)
		require.Equal(t, c.want, g.CheckRestart(g.Members[0]).Cause, name)
		require.Equal(t, c.want, g.CheckRollout(g.Members[0]).Cause, name)
		require.Equal(t, c.want, g.CheckNode("host-0").Cause, name)
	}
}

func TestMissingConnectionNamesTheRemediesThatWork(t *testing.T) {
	reason, p := observeEdited(withoutConsent).CheckNodes()
	require.Equal(t, v1alpha1.ReasonTargetClusterNotConnected, reason)
	require.Contains(t, p.Remedy, "kubevirt-redfish connect prod -n cp1")
	require.Contains(t, p.Remedy, "etcd-health to its spec.acceptedRules")
	require.NotContains(t, p.Remedy, "managedNamespaces")

	_, p = observeEdited(withoutConsent, outOfScope).CheckNodes()
	require.Contains(t, p.Remedy, "cp1 to the chart value managedNamespaces")
	require.Contains(t, p.Remedy, "etcd-health to its spec.acceptedRules")
}

func TestConnectionWithoutEvidenceNamesTheRemediesThatWork(t *testing.T) {
	g := observeEdited(withoutConsent, showsOnlyNodes)
	reason, p := g.CheckNodes()
	require.Equal(t, v1alpha1.ReasonNoEvidenceAboutEtcd, reason)
	require.Contains(t, p.Remedy, "etcd-health to its spec.acceptedRules")
	require.NotContains(t, p.Remedy, "connect")
	require.Equal(t, 3, g.MinAvailable())

	_, p = observeEdited(withoutConsent, withVerdict(`,"limited":true`)).CheckNodes()
	require.Contains(t, p.Remedy, "kubevirt-redfish connect prod -n cp1")
}

// allStalled gives the members guests without an agent, which have never been healthy.
func allStalled(o *quorum.Objects) {
	o.Plane.Status.Members, o.Plane.Spec.Health.InstallTimeout = nil, "20m"
	for i := range o.VMIs {
		o.VMIs[i].Status.Conditions = nil
	}
}

func unanswered(o *quorum.Objects) {
	o.Plane.Spec.Health.Target = &v1alpha1.Target{}
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.TargetHealth] = quorum.Verdict{
			Version: quorum.VerdictVersion, VMIUID: o.VMIs[i].UID, Unknown: true, Problem: problem.New(problem.TargetQueryFailed, "timeout", ""),
		}.Encode()
	}
}

func TestMissedCheckAsksNeitherToConnectNorToAccept(t *testing.T) {
	expired := func(o *quorum.Objects) { o.VerdictsExpire = fixture.Started }
	for name, c := range map[string]struct {
		want  problem.Cause
		edits []edit
	}{
		"installed":           {problem.TargetQueryFailed, []edit{unanswered}},
		"stalled":             {problem.TargetQueryFailed, []edit{unanswered, allStalled}},
		"installed, too old":  {problem.TargetCheckExpired, []edit{withVerdict(""), expired}},
		"stalled and too old": {problem.TargetCheckExpired, []edit{withVerdict(""), expired, allStalled}},
	} {
		p := observeEdited(append(c.edits, withoutConsent)...).CheckNode("host-0")
		require.Equal(t, c.want, p.Cause, name)
		require.NotEmpty(t, p.Remedy, name)
		require.NotRegexp(t, "redfish connect|etcd-health", p.Remedy, name)
	}
}

func TestStalledMembersThatMayBeAClusterHoldDrainsButNoRollout(t *testing.T) {
	inInstaller := func(members ...int) edit {
		return func(o *quorum.Objects) {
			for _, i := range members {
				iso := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}
				o.VMIs[i].Spec.Volumes = append(o.VMIs[i].Spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: iso})
				o.VMIs[i].Spec.Domain.Devices.Disks[0].BootOrder = new(uint(3))
			}
		}
	}
	// timedOut gives the first member's disk the record of an installation that began at that time.
	timedOut := func(state member.State, since time.Time) edit {
		return func(o *quorum.Objects) {
			record := fmt.Sprintf(`{"v":1,"state":%q,"for":%q,"since":%q}`, state, o.VMs[0].UID, since.Format(time.RFC3339))
			o.Claims["prod-0-root"].Annotations = map[string]string{member.RecordAnnotation: record}
		}
	}
	othersOff := func(o *quorum.Objects) {
		withStrategy(kubevirtv1.RunStrategyHalted, 1, 2)(o)
		o.VMIs, o.Launchers = o.VMIs[:1], o.Launchers[:1]
		o.Plane.Status.Members = []v1alpha1.MemberStatus{{Name: "prod-1", Installed: true}, {Name: "prod-2", Installed: true}}
	}
	restartOf := func(i int) edit {
		return func(o *quorum.Objects) {
			o.Plane.Annotations = map[string]string{markers.Restart: string(o.VMIs[i].UID)}
		}
	}
	const held = problem.TargetNotConnected
	for name, c := range map[string]struct {
		want  problem.Cause
		edits []edit
	}{
		"booted their disks":              {held, nil},
		"the rule is accepted":            {"", []edit{withConsent}},
		"it runs an installer":            {"", []edit{inInstaller(0)}},
		"another runs an installer":       {held, []edit{inInstaller(1)}},
		"a majority runs an installer":    {"", []edit{inInstaller(1, 2)}},
		"started on a blank disk":         {"", []edit{timedOut(member.Installing, fixture.Started)}},
		"the timeout has been recorded":   {"", []edit{timedOut(member.Used, fixture.Started)}},
		"an earlier VMI has had the disk": {held, []edit{timedOut(member.Used, fixture.Started.Add(-time.Minute))}},
		"the others are off":              {"", []edit{othersOff}},
		"its restart was requested":       {"", []edit{restartOf(0)}},
		"the restart of another":          {held, []edit{restartOf(1)}},
		"it has a new template":           {"", []edit{func(o *quorum.Objects) { o.VMIs[0].Annotations[markers.Revision] = "old" }}},
	} {
		g := observeEdited(append([]edit{withoutConsent, allStalled}, c.edits...)...)
		require.Equal(t, v1alpha1.MemberStalled, g.Members[0].Phase, name)
		require.Equal(t, c.want, g.CheckNode("host-0").Cause, name)
		require.Zero(t, g.CheckRollout(g.Members[0]), name)
	}
}
