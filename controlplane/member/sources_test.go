package member_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// losses each take away one source of [member.Assess], in an order in which any of them can be combined.
var losses = []struct {
	name  string
	apply edit
}{
	{"status", func(o *member.Objects) { o.Plane.Status.Members = nil }},
	{"used-members", func(o *member.Objects) { o.Plane.Annotations = nil }},
	{"claim's record", forgetOnClaims(member.RecordAnnotation)},
	{"claim's assignment", forgetOnClaims(member.AssignmentAnnotation)},
	{"claim's labels", func(o *member.Objects) {
		for _, claim := range o.Claims {
			claim.Labels = nil
		}
	}},
	{"VM's status", func(o *member.Objects) { o.VM.Status.ObservedGeneration, o.VM.Status.Created = 0, false }},
	{"server's record", func(o *member.Objects) { delete(o.VM.Annotations, record.InstallationAnnotation) }},
	{"UIDs", restored},
	{"VMI", func(o *member.Objects) { o.VMI = nil }},
	{"VM", noVM},
}

func forgetOnClaims(annotation string) edit {
	return func(o *member.Objects) {
		for _, claim := range o.Claims {
			delete(claim.Annotations, annotation)
		}
	}
}

// forEachLoss calls check for a used member with every combination of losses.
func forEachLoss(claimRecord string, check func(o *member.Objects, lost string)) {
	for combination := range 1 << len(losses) {
		o := stoppedMember(claimRecord, hasRun, runs, ranOn("cp1-prod-0-root"), recorded(`"vmi":"earlier"`))
		o.Plane.Annotations = map[string]string{member.UsedAnnotation: o.Name}
		assign(o, member.Assess(o, now))
		var lost []string
		for i, loss := range losses {
			if combination&(1<<i) != 0 {
				loss.apply(o)
				lost = append(lost, loss.name)
			}
		}
		check(o, strings.Join(lost, ", "))
	}
}

func TestNoLossOfSourcesMakesAUsedDiskBlank(t *testing.T) {
	for _, claimRecord := range []string{used, installed} {
		forEachLoss(claimRecord, func(o *member.Objects, lost string) {
			require.Equal(t, v1alpha1.DataUsed, member.Assess(o, now).Data, "%s without %s", claimRecord, lost)
		})
	}
}

func TestMissingClaimIsAFaultWhileTheControlPlaneRemembersTheMember(t *testing.T) {
	forEachLoss(installed, func(o *member.Objects, lost string) {
		if strings.HasPrefix(lost, "status, used-members") {
			return
		}
		delete(o.Claims, root)
		e := member.Assess(o, now)
		require.Equal(t, fmt.Sprint(v1alpha1.DataUsed, member.Missing), fmt.Sprint(e.Data, e.Disks[0].Fault), "without %s", lost)
		require.False(t, e.NeedsCreation(root), "without %s", lost)
	})
}

// assign writes the assignments as the controller does.
func assign(o *member.Objects, e *member.Evidence) {
	for i := range e.Disks {
		d := &e.Disks[i]
		if next := e.NextAssignment(d); next != "" {
			d.Claim.Labels = map[string]string{markers.Cluster: o.Plane.Name, markers.Member: o.Name}
			metav1.SetMetaDataAnnotation(&d.Claim.ObjectMeta, member.AssignmentAnnotation, next)
		}
		for claim, next := range e.Superseded(d) {
			claim.Annotations[member.AssignmentAnnotation] = next
		}
	}
}

// reconcile writes all records until they stay the same.
func reconcile(o *member.Objects) {
	for range 3 {
		e := member.Assess(o, now)
		for i := range e.Disks {
			if next := e.NextRecord(&e.Disks[i], false); next != "" {
				metav1.SetMetaDataAnnotation(&e.Disks[i].Claim.ObjectMeta, member.RecordAnnotation, next)
			}
		}
		assign(o, e)
		o.Plane.Status.Members = []v1alpha1.MemberStatus{{Name: o.Name, Installed: e.Installed}}
		e.Remember(&o.Plane.Status.Members[0], o.VM)
	}
}

// installedMember runs on its original claim, which the controller has recorded.
func installedMember() *member.Objects {
	o := stoppedMember(`{"v":1,"state":"Installed","volume":"pv"}`, hasRun, runs)
	o.Claims[root].Spec.VolumeName = "pv"
	o.Plane.Annotations = map[string]string{member.UsedAnnotation: o.Name}
	reconcile(o)
	return o
}

// useClaim adds a claim, and has the VM and the VMI name it.
func useClaim(o *member.Objects, claim *corev1.PersistentVolumeClaim, name string) {
	claim.Name, claim.UID, claim.Spec.VolumeName = name, "new", "new-pv"
	o.Claims[name] = claim
	o.VM.Spec.Template.Spec.Volumes[0].DataVolume.Name, o.VMI.Spec.Volumes[0].DataVolume.Name = name, name
}

func restoreAs(name string) edit {
	return func(o *member.Objects) {
		claim := o.Claims[root].DeepCopy()
		claim.Spec.DataSource = &corev1.TypedLocalObjectReference{Kind: "VolumeSnapshot"}
		useClaim(o, claim, name)
		o.VMI.UID = "restarted"
	}
}

func startMigration(o *member.Objects) {
	useClaim(o, &corev1.PersistentVolumeClaim{}, "destination")
	o.VMI.Status.MigratedVolumes = []kubevirtv1.StorageMigratedVolumeInfo{{
		VolumeName: "root", SourcePVCInfo: &kubevirtv1.PersistentVolumeClaimInfo{ClaimName: root},
		DestinationPVCInfo: &kubevirtv1.PersistentVolumeClaimInfo{ClaimName: "destination"},
	}}
}

func endMigration(o *member.Objects) { o.VMI.Status.MigratedVolumes = nil }

func restart(o *member.Objects) { o.VMI.UID, o.VMI.Status.MigratedVolumes = "restarted", nil }

func confirm(o *member.Objects) { o.Plane.Annotations[markers.Confirm] = member.Assess(o, now).Token }

func TestLosingOneSourceHidesNoFault(t *testing.T) {
	for name, steps := range map[string][]edit{
		"restored":          {restoreAs("restored")},
		"restored in place": {restoreAs(root)},
		"restarted on the destination of a migration": {startMigration, reconcile, restart},
		"restarted on the destination, and the source deleted": {startMigration, reconcile, restart, reconcile, func(o *member.Objects) {
			delete(o.Claims, root)
		}},
		"back on a claim that a restore swapped out": {restoreAs("restored"), confirm, reconcile, func(o *member.Objects) {
			o.VM.Spec.Template.Spec.Volumes[0].DataVolume.Name, o.VMI.Spec.Volumes[0].DataVolume.Name, o.VMI.UID = root, root, "third"
		}},
		"deleted": {func(o *member.Objects) { delete(o.Claims, root) }},
	} {
		for _, loss := range losses {
			for _, noticed := range []bool{false, true} {
				o := installedMember()
				for _, step := range steps {
					step(o)
				}
				if noticed {
					reconcile(o)
				}
				if loss.name == "UIDs" || loss.name == "VM" && !noticed { // a backup is no single source, and the fault is in the VM
					continue
				}
				loss.apply(o)
				reconcile(o)
				e := member.Assess(o, now)
				require.Equal(t, v1alpha1.DataUsed, e.Data, "%s, without %s", name, loss.name)
				require.NotEmpty(t, e.Disks[0].Fault, "%s, without %s, noticed before: %t", name, loss.name, noticed)
			}
		}
	}
}

func TestNewVMGetsTheClaimThatTheMemberLastRanOn(t *testing.T) {
	for name, c := range map[string]struct {
		steps []edit
		want  string
	}{
		"confirmed restore":     {[]edit{restoreAs("restored"), confirm}, "restored"},
		"unconfirmed restore":   {[]edit{restoreAs("restored")}, "restored"},
		"pending migration":     {[]edit{startMigration}, root},
		"interrupted migration": {[]edit{startMigration, reconcile, func(o *member.Objects) { o.VMI = nil }}, root},
		"finished migration":    {[]edit{startMigration, reconcile, endMigration}, "destination"},
	} {
		for _, keepsStatus := range []bool{true, false} {
			o := installedMember()
			for _, step := range append(c.steps, reconcile) {
				step(o)
			}
			if o.VM, o.VMI = nil, nil; !keepsStatus {
				o.Plane.Status.Members = nil
			}
			vm, err := vmpolicy.Machine(o.Plane, 0, vmpolicy.Capabilities{})
			require.NoError(t, err)
			e := member.Assess(o, now)
			e.UseLastClaims(vm)
			require.Equal(t, c.want, vmpolicy.RootClaim(vm), name)
			require.False(t, e.NeedsCreation(root), name)
		}
	}
}

func TestDestinationOfAMigrationIsRecordedOnlyAfterItsSuccess(t *testing.T) {
	o := installedMember()
	startMigration(o)
	reconcile(o)
	require.Empty(t, o.Claims["destination"].Annotations)
	require.Equal(t, "destination", member.Assess(o, now).Copying().Destination)

	endMigration(o)
	reconcile(o)
	require.Contains(t, o.Claims["destination"].Annotations[member.RecordAnnotation], "Installed")
	require.Empty(t, member.Assess(o, now).Token)
	require.True(t, member.AssignmentOf(o.Claims[root]).Superseded)
}

func TestGoingBackToTheOriginalClaimUndoesAnUnconfirmedRestore(t *testing.T) {
	o := installedMember()
	restoreAs("restored")(o)
	reconcile(o)
	o.VM.Spec.Template.Spec.Volumes[0].DataVolume.Name, o.VMI = root, nil
	reconcile(o)
	require.Empty(t, member.Assess(o, now).Disks[0].Fault)
	require.True(t, member.AssignmentOf(o.Claims["restored"]).Superseded)
}

func TestAssignmentOfANewerVersionIsKept(t *testing.T) {
	o := installedMember()
	const newer = `{"v":2,"member":{}}`
	o.Claims[root].Annotations[member.AssignmentAnnotation] = newer
	reconcile(o)
	require.JSONEq(t, newer, o.Claims[root].Annotations[member.AssignmentAnnotation])
}
