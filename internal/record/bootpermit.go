package record

// InstallationPhase is how far the installation from the image in the virtual CD is. It can outlast any number of VMIs.
type InstallationPhase uint8

// In these phases the image is in the boot order although no installation needs it there.
const (
	// ImageUntracked is an image that 0.6.0 or the legacy implementation has inserted, or that KubeVirt.BootImage has booted
	// as the VM's only system. Nothing tells how far it has come.
	ImageUntracked InstallationPhase = iota
	// ImageUntrackedRunning is such an image after a member has booted it. The controller must not take it for the installed system.
	ImageUntrackedRunning
	// ImageHarmless was inserted into a VM that had nothing to overwrite.
	ImageHarmless
)

// In these phases the image is in the boot order only while its installation is unfinished.
const (
	// ImageUnselected could overwrite data, and no client has selected it yet.
	ImageUnselected InstallationPhase = iota + ImageHarmless + 1
	// InstallationAwaited is behind disks that are blank, and no VMI has had it yet.
	InstallationAwaited
	// InstallationRunning stays behind the disks, and so boots again after an eviction, a crash or a power cut.
	InstallationRunning
	// InstallationUnwatched has had a VMI that no reboot ends, and whose serial console log cannot be read. Nothing will show how
	// that went, so no later VMI gets the image, and the controller takes nothing for installed.
	InstallationUnwatched
	// InstallationFinished leaves the image inserted.
	InstallationFinished
)

// IsRestricted reports whether the image may start unselected only during its installation.
func (p InstallationPhase) IsRestricted() bool { return p >= ImageUnselected }

// IsInstalling reports whether an installation has begun, and nothing has shown that it has finished.
func (p InstallationPhase) IsInstalling() bool { return phaseFlags[p].Installing }

// IsLeftOut reports whether the image must not start unless a client selects it, not even in the active VMI.
func (p InstallationPhase) IsLeftOut() bool { return p.IsRestricted() && !p.IsInstalling() }

// BootPermit is the part of the annotation markers.MediaCd that says whether its image may start without being selected.
type BootPermit struct {
	Phase InstallationPhase
	// Enabled is true if a client has enabled the drive's boot option. That keeps the image in the boot order in every phase,
	// until the next eject.
	Enabled bool
	// FromInsertMedia is false for the image of KubeVirt.BootImage. Any other may be a discovery ISO, in which a worker waits.
	FromInsertMedia bool
	// Claims are the PVCs that the installation may overwrite. It is nil for an image of 0.6.0 or earlier.
	Claims []string
}

// StoredPermit is a [BootPermit] as the annotation has it, with flags in place of the phase.
type StoredPermit struct {
	storedPhase
	Enabled         bool     `json:"enabled,omitempty"`
	FromInsertMedia bool     `json:"insertMedia,omitempty"`
	Claims          []string `json:"claims,omitzero"`
}

type storedPhase struct {
	// Once is false for a restricted phase too if the drive is enabled.
	Once       bool `json:"once,omitempty"`
	Installing bool `json:"installing,omitempty"`
	Unused     bool `json:"unused,omitempty"`
	Unwatched  bool `json:"unwatched,omitempty"`
}

var phaseFlags = [...]storedPhase{
	ImageUntracked:        {},
	ImageUntrackedRunning: {Installing: true},
	ImageHarmless:         {Unused: true},
	ImageUnselected:       {Once: true, Unused: true},
	InstallationAwaited:   {Once: true, Installing: true, Unused: true},
	InstallationRunning:   {Once: true, Installing: true},
	InstallationUnwatched: {Once: true, Installing: true, Unwatched: true},
	InstallationFinished:  {Once: true},
}

// Stored returns the form to encode.
func (p BootPermit) Stored() StoredPermit {
	flags := phaseFlags[p.Phase]
	flags.Once = flags.Once && !p.Enabled
	return StoredPermit{storedPhase: flags, Enabled: p.Enabled, FromInsertMedia: p.FromInsertMedia, Claims: p.Claims}
}

// Permit takes flags that no release writes together for an image that nobody has selected.
func (s StoredPermit) Permit() BootPermit {
	p := BootPermit{Phase: ImageUnselected, Enabled: s.Enabled && !s.Once, FromInsertMedia: s.FromInsertMedia, Claims: s.Claims}
	s.Once = s.Once || s.Enabled
	for phase, flags := range phaseFlags {
		if flags == s.storedPhase {
			p.Phase = InstallationPhase(phase)
		}
	}
	return p
}

// PhaseOf returns the phase in the value of the annotation markers.MediaCd, or [ImageUntracked] if that is absent or invalid.
func PhaseOf(annotation string) InstallationPhase {
	var stored StoredPermit
	if Decode(annotation, &stored) != nil {
		return ImageUntracked
	}
	return stored.Permit().Phase
}
