package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// HTTPBootStep is what a change of the boot settings means for the virtual CD. The zero value leaves it alone.
type HTTPBootStep struct {
	// Insert is the URI whose image the CD must hold.
	Insert string
	// Rearmed is true if the override was not armed for UefiHttp before, so the URI may have new content.
	Rearmed bool
	// SetsURI is true if Insert comes from the change, and not from an earlier one.
	SetsURI bool
	Eject   bool
}

// NextHTTPBootStep returns the step for a change, or why UefiHttp is not possible.
func NextHTTPBootStep(m *model.Machine, change redfish.Change) (HTTPBootStep, error) {
	old := m.Override()
	cd := m.Medium(redfish.MediaCd)
	next := requestedOverride(old, change)
	setsOverride := change.Enabled != nil || change.Target != nil || change.HTTPBootURI != nil
	efi, _ := requestedFirmware(m.FirmwareSource(), nil, change)
	setsOverrideOrMode := setsOverride || change.UEFI != nil
	switch {
	case setsOverrideOrMode && next.BootsHTTP() && !efi:
		return HTTPBootStep{}, &redfish.Refusal{Kind: redfish.ErrBootMode, Reason: "The target UefiHttp requires the boot mode UEFI. Use the target Cd with BIOS."}
	case !setsOverride:
		return HTTPBootStep{}, nil
	case !next.BootsHTTP(), next.HTTPURI == "" && old.BootsHTTP():
		cleared := next.HTTPURI == "" && old.HTTPURI != ""
		return HTTPBootStep{Eject: cleared && cd.IsHTTPBootImage() || m.IsHTTPBootImageUnused(next)}, nil
	default:
		return armedHTTPBootStep(cd, old, change)
	}
}

// armedHTTPBootStep returns the step for an override that is armed for UefiHttp.
func armedHTTPBootStep(cd *model.Medium, old *model.BootState, change redfish.Change) (HTTPBootStep, error) {
	switch next := requestedOverride(old, change); {
	case !cd.IsInserted(), cd.IsHTTPBootImage():
		return HTTPBootStep{Insert: next.HTTPURI, Rearmed: !old.BootsHTTP(), SetsURI: change.HTTPBootURI != nil, Eject: next.HTTPURI == "" && cd.IsHTTPBootImage()}, nil
	case cd.Image != next.HTTPURI:
		return HTTPBootStep{}, Conflict("The target UefiHttp uses the virtual CD, which holds another image; eject it first.")
	default:
		return HTTPBootStep{}, nil // the client has inserted the image itself, and will eject it
	}
}

// ConfigureWithCD is [Configure] with cd as the medium of the virtual CD, in one patch. The patch tests the medium even
// if it stays, so that a concurrent request or ejection cannot leave UefiHttp without its image.
func ConfigureWithCD(m *model.Machine, change redfish.Change, cd *model.Medium, caps model.Capabilities) (Patch, error) {
	if cd == m.Medium(redfish.MediaCd) {
		patch, err := Configure(m, change, caps)
		if patch.IsEmpty() || !m.VM.HasAnnotations {
			return patch, err
		}
		if cd.IsHTTPBootImage() || requestedOverride(m.Override(), change).BootsHTTP() {
			patch.Spec = append(patch.Spec, testAnnotation(markers.MediaCd, m.VM.Annotations.MediaCd))
		}
		return patch, err
	}
	if err := CheckMutable(m, redfish.MediaCd); err != nil {
		return Patch{}, err
	}
	patch, err := Configure(m.WithMedium(redfish.MediaCd, cd), change, caps)
	if err != nil {
		return Patch{}, err
	}
	return patch.withCD(m, cd), nil
}

// EjectHTTPBootImage returns the patch that ejects the image of HttpBootUri and brings the template up to date.
func EjectHTTPBootImage(m *model.Machine, caps model.Capabilities, now time.Time) Patch {
	cd := m.Medium(redfish.MediaCd).AsEjected(now)
	return Template(m, nil, m.WithMedium(redfish.MediaCd, cd).DesiredDrives(caps), caps).withCD(m, cd)
}

// withCD adds the medium, which was chosen for the cached boot annotation.
func (p Patch) withCD(m *model.Machine, cd *model.Medium) Patch {
	p = p.TestingSpec(m)
	p.SetAnnotation(m, markers.MediaCd, cd.String())
	return p
}
