package member_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// bootsFromItsSecondDisk makes it an adopted member with the disks data and os, of which only the named one has a claim.
func bootsFromItsSecondDisk(existing string) edit {
	return func(o *member.Objects) {
		size := v1alpha1.Disk{Size: "1Gi"}
		o.Plane.Spec.RootDisk.Source = &v1alpha1.DiskSource{}
		o.Plane.Spec.Members = []v1alpha1.Member{{Name: o.Name, Volumes: []v1alpha1.MemberVolume{{ClaimName: "os", Disk: size}, {ClaimName: "data", Disk: size}}}}
		spec := &o.VM.Spec.Template.Spec
		spec.Domain.Devices.Disks = []kubevirtv1.Disk{{Name: "data"}, {Name: "os", BootOrder: new(uint(1))}}
		spec.Volumes = nil
		for _, name := range []string{"data", "os"} {
			source := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: name}}
			spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: name, VolumeSource: source})
		}
		o.Claims[root].Name = existing
		o.Claims = map[string]*corev1.PersistentVolumeClaim{existing: o.Claims[root]}
	}
}

func TestConfirmationNamesTheDiskThatGetsTheImage(t *testing.T) {
	for existing, want := range map[string]string{
		"data": "gets a new disk from the image, without its data, because PersistentVolumeClaim os does not exist",
		"os":   "gets a blank disk, because PersistentVolumeClaim data does not exist",
	} {
		e := member.Assess(stoppedMember(used, bootsFromItsSecondDisk(existing)), now)
		require.Equal(t, []string{want}, e.Consequences())
	}
}

func TestMemberHasNotRunWhileItLacksTheDiskThatGetsTheImage(t *testing.T) {
	o := stoppedMember(blank, bootsFromItsSecondDisk("data"), hasRun, seenBlank)
	require.Equal(t, v1alpha1.DataBlank, member.Assess(o, now).Data)
}
