package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// overrideStep restores the template after a consumed override, after an installation or in a restored spec. It also updates
// an override that no longer suits the VM.
func overrideStep(m *model.Machine, in Input) Step {
	switch {
	case !m.VM.Deleted.IsZero():
		return Step{}
	case canEjectHTTPBootImage(m):
		// Clients never eject it. The VMI watch may not yet have delivered the guest that runs from it.
		call := Call{Verb: PatchTemplate, Patch: EjectHTTPBootImage(m, in.Caps, in.Now), TestsVersion: true}
		return Step{Calls: []Call{call}, ReadsLive: true, Log: Log{Message: "ejected the image of HttpBootUri"}}
	case m.IsRestoring():
		return Step{}
	}
	hasProgressed := m.IsOverrideConsumed() || m.CDFor(in.Caps) != m.Medium(redfish.MediaCd)
	isOutdated := hasProgressed || m.DiskFirstChanged() || m.IsBootRecordOutdated()
	if !isOutdated && !m.MustRemoveTerminate(in.Caps) {
		return Step{}
	}
	step := Step{Calls: patchCalls(Template(m, nil, m.DesiredDrives(in.Caps), in.Caps))}
	if m.IsOverrideConsumed() {
		step.Log.Message = "boot override has ended"
	}
	return step
}

// canEjectHTTPBootImage leaves a VM that is about to start to the template patch of its start, which cannot take the
// image from a new guest.
func canEjectHTTPBootImage(m *model.Machine) bool {
	if !m.IsHTTPBootImageUnused(m.Override()) {
		return false
	}
	return !m.Medium(redfish.MediaCd).Is(model.MediaReady) || !m.WillStart()
}

// efiStoreStep stores the Secure Boot state of a new EFI variable store. No request has asked for that, so VMs that are
// not exposed are left alone.
func efiStoreStep(m *model.Machine, _ Input) Step {
	current := m.CurrentEFIStore()
	isOurs := len(m.Chassis) > 0 && m.VM.Deleted.IsZero()
	if current == nil || !isOurs || m.RecordedEFIStore().Version > model.EFIStoreVersion {
		return Step{}
	}
	var patch Patch
	patch.SetAnnotation(m, markers.EFIStore, current.String())
	return Step{Calls: patchCalls(patch)}
}
