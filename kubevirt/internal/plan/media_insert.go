package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// InsertCase is how an InsertMedia request relates to the device's current medium.
type InsertCase string

const (
	InsertImport    InsertCase = "import"
	InsertRunning   InsertCase = "running"   // the same image is being imported
	InsertUnchanged InsertCase = "unchanged" // the same image is inserted; import it only if it has changed
	InsertConflict  InsertCase = "conflict"  // another image is inserted
)

func ClassifyInsert(m *model.Machine, device redfish.MediaID, image string) InsertCase {
	medium := m.Medium(device)
	switch {
	case !medium.IsInserted():
		return InsertImport
	case medium.Image != image:
		return InsertConflict
	case medium.IsCopied(): // nothing tells whether the image has changed since
		return InsertImport
	case medium.IsHTTPBootImage(): // the client's own medium is not ejected when the override ends
		return InsertImport
	case medium.Is(model.MediaImporting):
		return InsertRunning
	case !m.HasVolume(device): // the volume was deleted
		return InsertImport
	default:
		return InsertUnchanged
	}
}

// CheckMutable returns an error if the device's medium must not be changed.
func CheckMutable(m *model.Machine, device redfish.MediaID) error {
	switch {
	case !m.VM.Deleted.IsZero():
		return Conflict("The VM is being deleted.")
	case m.Medium(device).IsNewerFormat(), m.Boot.IsNewerFormat():
		return Conflict(model.NewerFormatReason)
	default:
		return nil
	}
}

// SetMedium returns the patch that writes a device's medium. It changes the template only to attach or detach a volume,
// or if an eject changes what the boot override selects.
func SetMedium(m *model.Machine, device redfish.MediaID, next *model.Medium, caps model.Capabilities) (patch Patch) {
	after := m.WithMedium(device, next)
	if cancelsSelectedImport(m, device, next) {
		patch = Template(after, nil, after.DesiredDrives(caps), caps) // for m, the import still counts as an image
	} else if ChangesDrive(m, device, next) {
		patch = Template(m, nil, after.DesiredDrives(caps), caps)
	}
	patch.SetAnnotation(m, model.MediaAnnotations[device], next.String())
	return patch
}

// ChangesDrive reports whether [SetMedium] depends on KubeVirt's capabilities.
func ChangesDrive(m *model.Machine, device redfish.MediaID, next *model.Medium) bool {
	return m.Medium(device).Is(model.MediaReady) || next.Is(model.MediaReady) || cancelsSelectedImport(m, device, next)
}

// cancelsSelectedImport reports whether the boot override loses its image, and so stands for the VM's own CD-ROMs again.
func cancelsSelectedImport(m *model.Machine, device redfish.MediaID, next *model.Medium) bool {
	cancelsImport := m.Medium(device).Is(model.MediaImporting) && next.Is(model.MediaEmpty)
	return cancelsImport && device == redfish.MediaCd && m.Override().BootsVirtualCD()
}

// FailStart adds to the patch that fails an import the failure of the start that waits for it, so that the VM does not
// start without its medium. If none waits, the patch tests that none has begun to.
func FailStart(m *model.Machine, patch Patch, why remedy.Failure, now time.Time) Patch {
	if start := m.PendingStart; start.IsWaiting() && !start.IsNewerFormat() {
		patch.SetAnnotation(m, markers.PowerOn, start.WithOutcome(record.StartFailed, model.ImportFailed(why), now).String())
	} else {
		patch.Spec = append(patch.Spec, testAnnotation(markers.PowerOn, m.VM.Annotations.PowerOn))
	}
	return patch
}

// AttachedMedium returns the device's medium as it is once its volume is in the template.
func AttachedMedium(m *model.Machine, device redfish.MediaID, hotpluggable bool, now time.Time) *model.Medium {
	next, v := m.Medium(device).AsAttached(hotpluggable, now), m.Volume(device)
	if v == nil || v.Share == nil {
		next = next.AsExclusive()
	}
	if v != nil && v.WaitsForConsumer() && next.Deferred.IsZero() {
		next.Deferred = next.Ended
	}
	next.Withheld = m.WithMedium(device, next).IsWithheldFrom(device)
	return next
}
