package member_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

type edit = func(*member.Objects)

const (
	root       = "prod-0-root"
	blank      = `{"v":1,"state":"Blank","for":"cp1-prod-0"}`
	released   = `{"v":1,"state":"Blank","for":"cp1-prod-0-root"}`
	installing = `{"v":1,"state":"Installing","for":"cp1-prod-0","since":"2026-01-01T00:00:00Z"}`
	used       = `{"v":1,"state":"Used"}`
	installed  = `{"v":1,"state":"Installed"}`
)

var now = fixture.Started.Add(30 * time.Minute)

// stoppedMember has never run, and has no status.
func stoppedMember(record string, edits ...edit) *member.Objects {
	plane := fixture.ControlPlane("cp1")
	plane.Plane.Status.Members = nil
	plane.Claims[root].Annotations = map[string]string{member.RecordAnnotation: record}
	o := &member.Objects{Name: "prod-0", Plane: plane.Plane, VM: &plane.VMs[0], Claims: plane.Claims}
	for _, change := range edits {
		change(o)
	}
	return o
}

func hasRun(o *member.Objects)   { o.VM.Status.ObservedGeneration = 1 }
func runs(o *member.Objects)     { o.VMI = &fixture.ControlPlane("cp1").VMIs[0] }
func noVM(o *member.Objects)     { o.VM = nil }
func timedOut(o *member.Objects) { o.Plane.Spec.Health.InstallTimeout = "30m" }

func recorded(fields string) edit {
	return func(o *member.Objects) {
		o.VM.Annotations[record.InstallationAnnotation] = `{"v":1,"vm":"cp1-prod-0",` + fields + `}`
	}
}

func restored(o *member.Objects) {
	o.Plane.UID, o.VM.UID, o.Claims[root].UID = "a", "b", "c"
}

func oldStatus(status v1alpha1.MemberStatus) edit {
	status.Name = "prod-0"
	return func(o *member.Objects) { o.Plane.Status.Members = []v1alpha1.MemberStatus{status} }
}

func TestOnlyEvidenceMakesADiskBlank(t *testing.T) {
	old := oldStatus(v1alpha1.MemberStatus{})
	unmanaged := func(o *member.Objects) { o.Plane = nil }
	for name, c := range map[string]struct {
		record string
		edits  []edit
		want   v1alpha1.MemberData
		// next is the record that the controller writes, if any.
		next string
	}{
		"just created":                        {member.BlankRecord("cp1"), nil, v1alpha1.DataBlank, blank},
		"never started":                       {blank, nil, v1alpha1.DataBlank, ""},
		"first guest":                         {blank, []edit{runs}, v1alpha1.DataFirstInstallation, installing},
		"stopped during the installation":     {installing, []edit{hasRun}, v1alpha1.DataFirstInstallation, ""},
		"installation timed out":              {installing, []edit{runs, timedOut}, v1alpha1.DataUsed, `{"v":1,"state":"Used","since":"2026-01-01T00:00:00Z"}`},
		"ran while the controller was down":   {blank, []edit{hasRun}, v1alpha1.DataUsed, used},
		"first installer":                     {blank, []edit{runs, recorded(`"vmi":"cp1-prod-0-instance","image":"Started"`)}, v1alpha1.DataFirstInstallation, installing},
		"guest after an unwatched installer":  {blank, []edit{runs, recorded(`"vmi":"earlier"`)}, v1alpha1.DataUsed, used},
		"unwatched boot from the disk":        {blank, []edit{runs, recorded(`"vmi":"cp1-prod-0-instance","disk":true`)}, v1alpha1.DataUsed, used},
		"unwatched second attempt":            {blank, []edit{runs, recorded(`"vmi":"cp1-prod-0-instance","again":true`)}, v1alpha1.DataUsed, used},
		"guest after a watched installer":     {installing, []edit{runs, recorded(`"vmi":"earlier","image":"Started"`)}, v1alpha1.DataFirstInstallation, ""},
		"installer of another VM":             {blank, []edit{runs, recorded(`"vmi":"earlier","vm":"original"`)}, v1alpha1.DataFirstInstallation, installing},
		"VM deleted without a witness":        {blank, []edit{noVM}, v1alpha1.DataUsed, used},
		"VM deleted before it ever ran":       {released, []edit{noVM}, v1alpha1.DataBlank, ""},
		"new VM on a released disk":           {released, nil, v1alpha1.DataBlank, blank},
		"restored while blank":                {blank, []edit{restored}, v1alpha1.DataUsed, used},
		"restored during the installation":    {installing, []edit{restored}, v1alpha1.DataUsed, used},
		"restored after the installation":     {installed, []edit{restored}, v1alpha1.DataUsed, ""},
		"no record":                           {"", nil, v1alpha1.DataUsed, used},
		"malformed record":                    {`{"v":1,"state":`, nil, v1alpha1.DataUsed, used},
		"unknown state":                       {`{"v":1,"state":"Empty","for":"cp1-prod-0"}`, nil, v1alpha1.DataUsed, used},
		"record of a newer version":           {`{"v":2,"state":"Blank","for":"cp1-prod-0"}`, nil, v1alpha1.DataUsed, ""},
		"newer version with other types":      {`{"v":2,"state":{}}`, nil, v1alpha1.DataUsed, ""},
		"earlier release, never started":      {"", []edit{old}, v1alpha1.DataBlank, blank},
		"earlier release, has run":            {"", []edit{old, hasRun}, v1alpha1.DataUsed, used},
		"earlier release, installed":          {"", []edit{oldStatus(v1alpha1.MemberStatus{Installed: true})}, v1alpha1.DataUsed, installed},
		"earlier release, being installed":    {"", []edit{runs, oldStatus(v1alpha1.MemberStatus{InstallingSince: &metav1.Time{Time: fixture.Started}})}, v1alpha1.DataFirstInstallation, installing},
		"earlier release, restored":           {"", []edit{old, func(o *member.Objects) { o.Claims[root].Annotations["cdi.kubevirt.io/storage.populatedFor"] = root }}, v1alpha1.DataUsed, used},
		"earlier release, retained":           {"", []edit{old, func(o *member.Objects) { o.Plane.CreationTimestamp.Time, o.VM.CreationTimestamp.Time = now, now }}, v1alpha1.DataUsed, used},
		"worker on the disk of a past member": {installed, []edit{unmanaged}, v1alpha1.DataUsed, ""},
	} {
		e := member.Assess(stoppedMember(c.record, c.edits...), now)
		require.Equal(t, c.want, e.Data, name)
		require.Equal(t, c.next, e.NextRecord(&e.Disks[0], false), name)
	}
}

func TestUnknownClaimsMayHoldData(t *testing.T) {
	e := member.Assess(stoppedMember(blank, func(o *member.Objects) { o.Claims = nil }), now)
	require.Equal(t, v1alpha1.DataUsed, e.Data)
}

func TestClaimsThatHaveYetToBeCreatedAreNotLost(t *testing.T) {
	noClaims := func(o *member.Objects) { o.Claims = map[string]*corev1.PersistentVolumeClaim{} }
	terminating := func(o *member.Objects) { o.Claims[root].DeletionTimestamp = &metav1.Time{Time: now} }
	for name, edits := range map[string][]edit{
		"no VM":                               {noClaims, noVM},
		"started before CDI created it":       {noClaims, runs},
		"leftover of a deleted control plane": {terminating, noVM},
	} {
		e := member.Assess(stoppedMember(installed, edits...), now)
		require.Equal(t, v1alpha1.DataBlank, e.Data, name)
		require.Nil(t, e.Faulty(), name)
		require.Empty(t, e.Token, name)
	}
}

func FuzzRecordNeverMakesARestoredDiskBlank(f *testing.F) {
	for _, record := range []string{blank, released, installing, used, installed, "", "null", `{"v":1,"state":"Blank"}`} {
		f.Add(record)
	}
	f.Fuzz(func(t *testing.T, record string) {
		o := stoppedMember(record)
		o.Plane.UID, o.VM.UID, o.Claims[root].UID = uuid.NewUUID(), uuid.NewUUID(), uuid.NewUUID()
		require.Equal(t, v1alpha1.DataUsed, member.Assess(o, now).Data)
	})
}

func TestLosingTheStatusDoesNotHideAReplacedDisk(t *testing.T) {
	withEtcdDisk := func(annotations map[string]string) edit {
		return func(o *member.Objects) {
			o.Plane.Spec.DataDisks = []v1alpha1.DataDisk{{Name: "etcd", Disk: v1alpha1.Disk{Size: "1Gi"}}}
			vm, err := vmpolicy.Machine(o.Plane, 0, vmpolicy.Capabilities{})
			require.NoError(t, err)
			o.VM.Spec = vm.Spec
			o.Claims["prod-0-etcd"] = &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{UID: "etcd", Annotations: annotations}}
		}
	}
	for name, c := range map[string]struct {
		edits []edit
		want  member.Fault
	}{
		"its own disk":                   {[]edit{withEtcdDisk(map[string]string{member.RecordAnnotation: used})}, ""},
		"a disk without a record":        {[]edit{withEtcdDisk(nil)}, member.Replaced},
		"a blank disk":                   {[]edit{withEtcdDisk(map[string]string{member.RecordAnnotation: member.BlankRecord("earlier")})}, member.Replaced},
		"a backup of a replaced disk":    {[]edit{withEtcdDisk(map[string]string{"cdi.kubevirt.io/storage.populatedFor": "prod-0-etcd"})}, member.Replaced},
		"an upgrade that is not through": {[]edit{withEtcdDisk(nil), oldStatus(v1alpha1.MemberStatus{Installed: true})}, ""},
	} {
		o := stoppedMember(installed, c.edits...)
		for range 2 { // the second time with the status from the first
			e := member.Assess(o, now)
			require.Equal(t, c.want, e.Disks[1].Fault, name)
			o.Plane.Status.Members = []v1alpha1.MemberStatus{{Name: o.Name}}
			e.Remember(&o.Plane.Status.Members[0], o.VM)
		}
	}
}

func TestCopiedRecordProvesNothingWithoutTheData(t *testing.T) {
	for name, c := range map[string]struct {
		spec corev1.PersistentVolumeClaimSpec
		want member.Fault
	}{
		"the retained volume": {corev1.PersistentVolumeClaimSpec{VolumeName: "pv"}, ""},
		"a snapshot":          {corev1.PersistentVolumeClaimSpec{VolumeName: "new", DataSource: &corev1.TypedLocalObjectReference{Kind: "VolumeSnapshot"}}, member.Restored},
		"an empty volume":     {corev1.PersistentVolumeClaimSpec{VolumeName: "new"}, member.Replaced},
	} {
		o := stoppedMember(`{"v":1,"state":"Installed","volume":"pv"}`, ranOn("earlier"))
		o.Claims[root].Spec = c.spec
		require.Equal(t, c.want, member.Assess(o, now).Disks[0].Fault, name)
	}
}

func ranOn(claim types.UID) edit {
	return oldStatus(v1alpha1.MemberStatus{Data: v1alpha1.DataUsed, Disks: []v1alpha1.MemberDisk{{Name: "root", ClaimName: root, UID: claim}}})
}

func TestNoConfirmationIsOfferedForADiskThatTheControllerCannotCreate(t *testing.T) {
	o := stoppedMember(installed, ranOn("earlier"))
	o.VM.Spec.Template.Spec.Volumes[0].DataVolume.Name = "restored"
	e := member.Assess(o, now)
	require.Equal(t, member.Missing, e.Disks[0].Fault)
	require.Empty(t, e.Token)
	require.False(t, e.NeedsCreation("restored"))
}
