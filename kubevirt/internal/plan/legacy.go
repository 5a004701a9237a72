package plan

import (
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// LegacyInput is what the adoption of legacy state depends on.
type LegacyInput struct {
	// TakeOverAfter is how long the markers must have been unchanged.
	TakeOverAfter time.Duration
	// SkipsVerification reports whether the configuration skips TLS verification for an image. Nil skips none.
	SkipsVerification func(image string) bool
	// ImportBlocker is why no image can be imported, or "".
	ImportBlocker string
}

func adoptLegacyStep(m *model.Machine, in Input) Step {
	if m.LegacySince.IsZero() || !m.VM.Deleted.IsZero() {
		return Step{}
	}
	if due := m.LegacySince.Add(in.Legacy.TakeOverAfter); in.Now.Before(due) {
		return Step{Due: due}
	}
	return AdoptLegacy(m, m.LegacyState(), in)
}

// AdoptLegacy replaces the legacy markers with this service's annotations in one patch. Later steps update the spec.
func AdoptLegacy(m *model.Machine, legacy model.LegacyState, in Input) Step {
	patch := Patch{Spec: RemoveMarkersOps(m.VM.LegacyMarkers)}
	if legacy.Boot != nil {
		// A legacy override always puts the CD first, which would boot the installer twice without rebootPolicy.
		efi, _ := m.Firmware()
		legacy.Boot.AfterDisk = in.CapsErr == nil && m.ShouldBootAfterDisk(legacy.Boot, in.Caps, efi)
		patch.SetAnnotation(m, markers.Boot, legacy.Boot.String())
	}
	if legacy.CD != nil {
		isExempt := in.Legacy.SkipsVerification != nil && in.Legacy.SkipsVerification(legacy.CD.Image)
		legacy.CD.Unverified = !legacy.CD.ShouldVerify(!isExempt)
		if in.Legacy.ImportBlocker != "" && legacy.CD.State == model.MediaImporting {
			legacy.FailImport(in.Legacy.ImportBlocker, in.Now)
		}
		patch.SetAnnotation(m, markers.MediaCd, legacy.CD.String())
	}
	log := Log{Message: "adopted legacy state"}
	if len(legacy.Dropped) > 0 {
		log.Reason = "removed invalid or obsolete legacy labels and annotations: " + strings.Join(legacy.Dropped, ", ")
		log.IsWarning = true
	}
	// A running legacy implementation may have written the same markers again after an earlier adoption.
	call := Call{Verb: PatchTemplate, Patch: patch, PendingStart: legacy.PendingStart, TestsVersion: true}
	return Step{Rule: AdoptLegacyRule, Calls: []Call{call}, Log: log}
}
