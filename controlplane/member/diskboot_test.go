package member_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func runsLater(o *member.Objects) {
	runs(o)
	o.VMI.CreationTimestamp.Time = fixture.Started.Add(time.Minute)
}

func hasDisc(o *member.Objects) {
	iso := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}
	o.VMI.Spec.Volumes = append(o.VMI.Spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: iso})
}

func bootsDiscFirst(o *member.Objects) {
	hasDisc(o)
	o.VMI.Spec.Domain.Devices.Disks[0].BootOrder = new(uint(9))
}

func TestFirstInstallationEndsWhenItsDiskHasBooted(t *testing.T) {
	const (
		thisVMI     = `"vmi":"cp1-prod-0-instance"`
		stoppedSeen = `"vmi":"earlier","end":"Stopped","image":"Started"`
	)
	hasImage := func(o *member.Objects) { o.Plane.Spec.RootDisk.Source = &v1alpha1.DiskSource{} }
	ejected := func(o *member.Objects) {
		o.VM.Annotations[markers.MediaCd] = `{"v":1,"ejectedFrom":"cp1-prod-0-instance"}`
	}
	once := func(o *member.Objects) {
		o.VMI.Annotations = map[string]string{record.BootRecordAnnotation: `{"v":1,"enabled":"Once","target":"Cd"}`}
	}
	for name, c := range map[string]struct {
		edits []edit
		want  v1alpha1.MemberData
		// next is the record that the controller writes, if any.
		next string
	}{
		"started without an ISO":                {[]edit{runs}, v1alpha1.DataFirstInstallation, ""},
		"ISO first":                             {[]edit{runs, bootsDiscFirst}, v1alpha1.DataFirstInstallation, ""},
		"ISO first again":                       {[]edit{runsLater, bootsDiscFirst, recorded(stoppedSeen)}, v1alpha1.DataFirstInstallation, ""},
		"log shows the ISO":                     {[]edit{runs, hasDisc, recorded(thisVMI + `,"image":"Started"`)}, v1alpha1.DataFirstInstallation, ""},
		"log shows the ISO after an eviction":   {[]edit{runsLater, hasDisc, recorded(thisVMI + `,"continued":true,"image":"Started"`)}, v1alpha1.DataFirstInstallation, ""},
		"log shows an ejected ISO":              {[]edit{runs, ejected, recorded(thisVMI + `,"image":"Started"`)}, v1alpha1.DataFirstInstallation, ""},
		"stopped in the installer":              {[]edit{hasRun, recorded(stoppedSeen)}, v1alpha1.DataFirstInstallation, ""},
		"stopped in the firmware":               {[]edit{hasRun, recorded(`"vmi":"earlier","end":"Stopped","image":"PassedOver"`)}, v1alpha1.DataFirstInstallation, ""},
		"image that waits for a node":           {[]edit{awaitsNode, hasImage}, v1alpha1.DataBlank, ""},
		"log has shown nothing yet":             {[]edit{runs, hasDisc, recorded(thisVMI)}, v1alpha1.DataUsed, ""},
		"one-time boot is not recorded yet":     {[]edit{runs, hasDisc, once}, v1alpha1.DataUsed, ""},
		"stopped, and the log showed nothing":   {[]edit{hasRun, recorded(`"vmi":"earlier","end":"Stopped"`)}, v1alpha1.DataUsed, used},
		"log shows the disk":                    {[]edit{runs, hasDisc, recorded(thisVMI + `,"disk":true`)}, v1alpha1.DataUsed, used},
		"installer's reboot replaced the VMI":   {[]edit{runsLater, hasDisc, recorded(`"vmi":"earlier","end":"Restarted","image":"Started"`)}, v1alpha1.DataUsed, used},
		"started after a power-off and eject":   {[]edit{runsLater, recorded(stoppedSeen)}, v1alpha1.DataUsed, used},
		"started after an unrecorded installer": {[]edit{runsLater}, v1alpha1.DataUsed, used},
		"unrecorded installer was ejected":      {[]edit{runs, ejected}, v1alpha1.DataUsed, used},
		"ISO behind the disk, no override":      {[]edit{runs, hasDisc}, v1alpha1.DataUsed, used},
		"controller missed the disk's VMI":      {[]edit{hasRun, recorded(stoppedSeen + `,"diskTried":true`)}, v1alpha1.DataUsed, used},
		"image runs":                            {[]edit{runs, hasImage}, v1alpha1.DataUsed, used},
		"image has run":                         {[]edit{hasRun, hasImage}, v1alpha1.DataUsed, used},
	} {
		t.Run(name, func(t *testing.T) {
			e := member.Assess(stoppedMember(installing, c.edits...), now)
			require.Equal(t, c.want, e.Data)
			require.Equal(t, c.next, e.NextRecord(&e.Disks[0], false))
		})
	}
}
