package media

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const lostVolumeReason = "The image's volume no longer exists or belongs to another VM. Insert the image again, or eject it."

// CheckAttachedVolumes handles the volumes that came with a copied or restored spec. The VM becomes an owner of those that this
// service created. Those that would keep it from starting are taken out of their drives.
func (r *Reconciler) CheckAttachedVolumes(ctx context.Context, m *model.Machine) error {
	isBound := func(pvc string) bool { return r.Store.IsPVCBound(m.Sibling(pvc)) }
	var errs []error
	for _, device := range model.MediaDevices {
		if name := plan.VolumeInDoubt(m, device, isBound); name != "" {
			errs = append(errs, r.checkVolume(ctx, m, device, m.Sibling(name)))
		}
	}
	return errors.Join(errs...)
}

func (r *Reconciler) checkVolume(ctx context.Context, m *model.Machine, device redfish.MediaID, k model.Key) error {
	v, err := r.ReadVolume(ctx, k)
	if err != nil {
		return err
	}
	if v == nil {
		return r.checkPVC(ctx, m, device, k)
	}
	_, pvc := r.Store.Volume(k)
	switch plan.JudgeVolume(m, v, pvc.ReadWriteMany) {
	case plan.VolumeNeedsOwner:
		return r.addOwner(ctx, m, v)
	case plan.VolumeLost:
		return r.dropVolume(ctx, m, device)
	default:
		return nil
	}
}

// arrivalTime is how long a volume may follow its VM, as when one command applies both.
const arrivalTime = 5 * time.Second

// checkPVC handles a volume that is no DataVolume.
func (r *Reconciler) checkPVC(ctx context.Context, m *model.Machine, device redfish.MediaID, k model.Key) error {
	if wait := m.VM.Created.Add(arrivalTime).Sub(r.Now()); wait > 0 {
		r.RequeueAfter(m.Key, wait)
		return nil
	}
	gone, err := r.IsPVCGone(ctx, k)
	if err != nil || !gone {
		return err
	}
	return r.dropVolume(ctx, m, device)
}

func (r *Reconciler) addOwner(ctx context.Context, m *model.Machine, v *model.Volume) error {
	if !r.Permissions.ShouldTry(kubeapi.PatchDataVolumes, m.Namespace) {
		return nil
	}
	err := r.patchDataVolume(ctx, v, plan.AddOwnerOps(m, v))
	if r.Permissions.Observe(kubeapi.PatchDataVolumes, m.Namespace, err) || err == nil {
		return nil
	}
	return fmt.Errorf("failed to become an owner of a restored volume: %w", err)
}

// dropVolume replaces a medium whose volume is lost. It reads the VMI live first, because a running guest keeps its disc.
func (r *Reconciler) dropVolume(ctx context.Context, m *model.Machine, device redfish.MediaID) error {
	medium := m.Medium(device)
	name := m.AttachedVolumeName(device, medium)
	if plan.MustKeepLostVolume(m, device, name) {
		return nil
	}
	write := apply.Write{Key: m.Key, Kind: "drop volume", Input: name}
	if delay := r.Backoff.Delay(write); delay > 0 {
		r.RequeueAfter(m.Key, delay)
		return nil
	}
	r.Backoff.Record(write) // also on failure, since the live read may queue the VM again
	live, err := r.ReadLive(ctx, m)
	if err != nil || !live.HasVersionsOf(m) {
		return err // the store queues a changed VM again
	}
	r.Logger.Warn("the volume of a virtual medium is lost", "system", m.EnhancedID(), "namespace", m.Namespace, "device", string(device), "claim", name)
	switch {
	case plan.ShouldImportAgain(m, device):
		return r.SetMedium(ctx, m, device, r.reinserted(m, device))
	case device == redfish.MediaCd && m.Override().BootsVirtualCD():
		return r.failImport(ctx, m, device, remedy.Without(lostVolumeReason))
	default: // a pending start goes on without the medium
		return r.SetMedium(ctx, m, device, medium.AsFailed(remedy.Without(lostVolumeReason), r.Now()))
	}
}

// reinserted returns a new insertion of the device's image.
func (r *Reconciler) reinserted(m *model.Machine, device redfish.MediaID) *model.Medium {
	next := *m.Medium(device).AsExclusive()
	next.ID, next.Insertion, next.State = r.NewID(), m.NextInsertion(device), model.MediaImporting
	next.Since, next.Ended, next.Deferred = r.Now().UTC(), time.Time{}, time.Time{}
	if next.Unverified && model.IsHTTPS(next.Image) { // the built-in importer insists on the size, which may have changed since
		next.Size = 0
	}
	return &next
}
