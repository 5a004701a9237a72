package vcp

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// observeRootVolumes sets s.roots. If a claim has been replaced by a blank one, it
// observes the group again without that member's status, which describes the old disk.
func (s *scope) observeRootVolumes(ctx context.Context) error {
	s.roots = make(map[string]types.UID, len(s.group.Members))
	var blank []string
	for _, m := range s.group.Members {
		previous := s.previousStatus(m.Name).RootVolume
		key := client.ObjectKey{Namespace: s.Plane.Namespace, Name: vmpolicy.RootClaim(cmp.Or(m.VM, s.desired[m.Name]))}
		var claim corev1.PersistentVolumeClaim
		if err := s.Client.Get(ctx, key, &claim, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
			return err
		}
		s.roots[m.Name] = cmp.Or(claim.UID, previous) // the claim is missing for a while during a restore
		if previous != "" && s.roots[m.Name] != previous && s.startsBlank(m.Name, key.Name) {
			blank = append(blank, m.Name)
		}
	}
	if len(blank) > 0 {
		objects := *s.Objects
		objects.Plane = s.Plane.DeepCopy()
		status := &objects.Plane.Status
		status.Members = slices.DeleteFunc(status.Members, func(m v1alpha1.MemberStatus) bool { return slices.Contains(blank, m.Name) })
		s.group = quorum.Observe(&objects, s.now)
	}
	return nil
}

// startsBlank reports whether a new root claim is empty. A restore uses another name, or marks the DataVolume as
// populated.
func (s *scope) startsBlank(member, claim string) bool {
	for i := range s.volumes {
		if v := &s.volumes[i]; v.Name == claim {
			return v.Spec.Source != nil && v.Spec.Source.Blank != nil && v.Annotations[cdiv1.AnnPrePopulated] == ""
		}
	}
	index := vmpolicy.IndexOf(s.Plane, member) // the cache may not have the DataVolume yet
	return index >= 0 && slices.ContainsFunc(vmpolicy.DataVolumes(s.Plane, index), func(v *cdiv1.DataVolume) bool { return v.Name == claim })
}
