package media

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func (s *Settings) isSharingEnabled() bool {
	return s.Share && (s.AccessMode == "" || s.AccessMode == "ReadWriteMany")
}

func (s *Settings) storageFingerprint() string {
	sum := sha256.Sum256([]byte(strings.Join([]string{s.StorageClass, s.AccessMode, s.VolumeMode, s.CertConfigMap}, "/") + s.Network))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:10]))
}

// shareStates returns a lookup for the shared volumes of a namespace.
func (r *Reconciler) shareStates(namespace string, s *Settings) func(name string) plan.ShareState {
	return func(name string) plan.ShareState {
		if !s.isSharingEnabled() || !r.Permissions.ShouldTry(kubeapi.PatchDataVolumes, namespace) || !r.Permissions.ShouldTry(kubeapi.WatchPVCs, namespace) {
			return plan.ShareClosed
		}
		v, pvc := r.Store.Volume(model.Key{Namespace: namespace, Name: name})
		return shareStateOf(v, pvc, s, r.Now())
	}
}

// chooseSharedName gives a shareable medium a shared volume, if one can be used.
func (r *Reconciler) chooseSharedName(namespace string, s *Settings, medium *model.Medium) {
	medium.Shared = plan.ChooseSharedName(*medium, r.shareStates(namespace, s))
	if medium.Shared > 0 {
		medium.Version = model.SharedMediumVersion
	}
}

// asShared returns the medium with a shared volume for the image that was found, or nil if it cannot have one.
func (r *Reconciler) asShared(m *model.Machine, medium *model.Medium, found imagesource.Found) *model.Medium {
	shared := *medium
	shared.Size = found.Size
	shared.Fingerprint = found.Fingerprint()
	if !found.Identified() || !shared.IsShareable() {
		return nil
	}
	r.chooseSharedName(m.Namespace, r.settingsFor(m), &shared)
	if shared.Shared == 0 {
		return nil
	}
	return &shared
}

// maxShareUsers bounds the size of a shared DataVolume, and the work that each change of it causes.
const maxShareUsers = 100

func shareStateOf(v *model.Volume, pvc store.PVCState, s *Settings, now time.Time) plan.ShareState {
	if v == nil {
		return plan.ShareAbsent
	}
	failure, _ := v.ImportError()
	switch {
	case v.Share == nil, !v.Share.IsKnownFormat(), len(v.Share.Owners) == 0, v.Share.Storage != s.storageFingerprint(), !v.Deleted.IsZero(), failure.Exists():
		return plan.ShareClosed
	case len(v.Share.Users) >= maxShareUsers:
		return plan.ShareClosed
	case v.Phase != model.VolumeSucceeded && !v.WaitsForConsumer() && !now.Before(v.Created.Add(s.Timeout)):
		return plan.ShareClosed
	case pvc.ReadWriteMany:
		return plan.ShareOpen
	case pvc != store.PVCState{}:
		return plan.ShareUnsupported
	case now.Before(v.Created.Add(plan.StorageClassTimeout)):
		return plan.SharePending
	default:
		return plan.ShareClosed
	}
}

// joinShare adds the insertion to the users of the image's shared volume.
func (r *Reconciler) joinShare(ctx context.Context, m *model.Machine, device redfish.MediaID) error {
	medium := m.Medium(device)
	v, _ := r.Store.Volume(m.Sibling(medium.SharedName()))
	if v == nil || v.Share == nil {
		return nil // deleted meanwhile
	}
	return r.patchDataVolume(ctx, v, plan.JoinOps(v, m, m.VolumeUser(device, medium)))
}

func (r *Reconciler) patchDataVolume(ctx context.Context, v *model.Volume, ops []plan.Operation) error {
	var patched model.WireDataVolume
	if err := kubeapi.Send(ctx, r.Raw.Patch(types.JSONPatchType).AbsPath(kubeapi.DataVolumePath(v.Namespace), v.Name), ops, &patched); err != nil {
		return err
	}
	v, err := patched.Convert()
	if err == nil {
		r.Store.SetVolumeFromResponse(v)
	}
	return err
}
