package quorum_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// The guest does not run on this claim, so it is not among the disks whose faults are tracked.
func TestMemberIsNotRestartedOntoAClaimThatIsBeingDeleted(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	next := &o.VMs[0].Spec.Template.Spec
	source := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "added"}}
	next.Volumes = append(next.Volumes, kubevirtv1.Volume{Name: "data", VolumeSource: source})
	next.Domain.Devices.Disks = append(next.Domain.Devices.Disks, kubevirtv1.Disk{Name: "data"})
	blocker := func() string {
		g := quorum.Observe(o, fixture.Started.Add(time.Hour))
		return g.CheckRestart(g.Members[0]).String()
	}
	const want = "its next start needs PersistentVolumeClaim added, which is missing or being deleted"
	require.Contains(t, blocker(), want)

	o.Claims["added"] = &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "added"}}
	require.Empty(t, blocker())

	o.Claims["added"].DeletionTimestamp = new(metav1.NewTime(fixture.Started))
	require.Contains(t, blocker(), want)
}

func TestRemedyForAHangNamesNoRestartThatWouldLoseTheDisk(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Status.Conditions = nil
	blocker := func() string {
		g := quorum.Observe(o, fixture.Started.Add(time.Hour))
		return g.CheckRestart(g.Members[1]).String()
	}
	require.Contains(t, blocker(), "restart it with")

	o.Claims["prod-0-root"].DeletionTimestamp = new(metav1.NewTime(fixture.Started))
	require.NotContains(t, blocker(), "restart it with")
	require.Contains(t, blocker(), "prod-0-root is being deleted")
	require.Contains(t, blocker(), "kubevirt-redfish replace -n cp1 prod-0")
}

func TestUnmanagedMemberWhoseDiskIsBeingDeletedCanBeGivenUpWithAnOverride(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane = nil
	o.Claims["prod-0-root"].DeletionTimestamp = new(metav1.NewTime(fixture.Started))
	g := quorum.Observe(o, fixture.Started.Add(time.Hour))
	require.Contains(t, g.CheckRestart(g.Members[0]).String(), "give it up with `kubevirt-redfish override host-0 --control-plane cp1/prod --reason TEXT`")
}

// replace refuses the only member.
func TestSingleMemberWhoseDiskIsBeingDeletedIsNotSentToReplace(t *testing.T) {
	g := observeEdited(asSingleMember, withDeletedClaim)
	require.Contains(t, g.CheckNode("host-0").Remedy, "give it up with `kubevirt-redfish override host-0 --control-plane cp1/prod")

	g = observeEdited(asSingleMember, withDeletedClaim, func(o *quorum.Objects) { o.VMIs, o.Launchers = nil, nil })
	require.True(t, g.Members[0].HealthProblem.Exists())
	require.NotContains(t, g.Members[0].HealthProblem.Remedy, "replace")
}
