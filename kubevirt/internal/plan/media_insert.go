package plan

import (
	"time"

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
