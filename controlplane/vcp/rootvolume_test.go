package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

func TestInstalledBelongsToTheRootClaim(t *testing.T) {
	recreateClaim := func(s *testEnv) {
		require.NoError(s, s.client.Delete(s.Context(), newClaim("prod-0-root", "first")))
		s.settle()
		require.NoError(s, s.client.Create(s.Context(), newClaim("prod-0-root", "second")))
	}
	for name, c := range map[string]struct {
		change func(*testEnv)
		want   v1alpha1.MemberPhase
	}{
		"a new blank disk": {recreateClaim, v1alpha1.MemberInstalling},
		"a restore in place": {func(s *testEnv) {
			modify(s, "prod-0-root", func(v *cdiv1.DataVolume) {
				v.Annotations = map[string]string{cdiv1.AnnPrePopulated: v.Name}
			})
			recreateClaim(s)
		}, v1alpha1.MemberHealthy},
		"a restore to another volume": {func(s *testEnv) {
			require.NoError(s, s.client.Create(s.Context(), newClaim("restored", "second")))
			modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.Spec.Template.Spec.Volumes[0].DataVolume.Name = "restored" })
		}, v1alpha1.MemberHealthy},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			insertISO(s, "prod-0")
			s.settle()
			require.True(t, s.plane().Status.Members[0].Installed, "a status without rootVolume stays installed")
			c.change(s)
			s.settle()
			m := s.plane().Status.Members[0]
			require.Equal(t, c.want, m.Phase)
			require.Equal(t, c.want == v1alpha1.MemberHealthy, m.Installed)
			require.EqualValues(t, "second", m.RootVolume)
		})
	}
}

// insertISO loads the drive that a blank disk falls through to.
func insertISO(s *testEnv, member string) {
	iso := kubevirtv1.Volume{Name: markers.CdDisk}
	modify(s, member, func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.Template.Spec.Volumes = append(vm.Spec.Template.Spec.Volumes, iso)
	})
	modify(s, member, func(vmi *kubevirtv1.VirtualMachineInstance) { vmi.Spec.Volumes = append(vmi.Spec.Volumes, iso) })
}
