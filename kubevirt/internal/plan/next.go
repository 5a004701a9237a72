package plan

import (
	"iter"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Rule names a rule of the life cycle.
type Rule string

// The rules.
const (
	AdoptLegacyRule   Rule = "adopt legacy state"
	BootActionRule    Rule = "boot an image"
	CleanupRule       Rule = "media clean-up"
	MediaRule         Rule = "virtual media"
	LostVolumeRule    Rule = "lost volume"
	StuckStartRule    Rule = "stuck start"
	PendingStartRule  Rule = "pending start"
	OverrideRule      Rule = "boot override"
	InstallerEndRule  Rule = "end of an installer"
	StaleStrategyRule Rule = "stale run strategy"
	EFIStoreRule      Rule = "EFI store"
	LoginOwnerRule    Rule = "owner of the login"
	NamesakeRule      Rule = "older VM of the same name"
)

type rule struct {
	name Rule
	step func(*model.Machine, Input) Step
}

// rules is all that the server does for a VM in the background, in order of priority. docs/design/architecture.md has the
// diagram.
var rules = []rule{
	{AdoptLegacyRule, adoptLegacyStep},
	{BootActionRule, bootActionStep},
	{CleanupRule, cleanupStep},
	{MediaRule, mediaStep},
	{LostVolumeRule, lostVolumeStep},
	{StuckStartRule, stuckStartStep},
	{PendingStartRule, pendingStartStep},
	{OverrideRule, overrideStep},
	{InstallerEndRule, installerEndStep},
	{StaleStrategyRule, staleStrategyStep},
	{EFIStoreRule, efiStoreStep},
	{LoginOwnerRule, loginOwnerStep},
	{NamesakeRule, namesakeStep},
}

// HasWork reports whether any rule may apply to the VM. It is cheap, and false for most VMs.
func HasWork(m *model.Machine) bool {
	a := &m.VM.Annotations
	hasPowerRecord := m.PendingStart.IsWaiting() || m.HasStaleStrategy() || a.Hold != ""
	hasInstaller := a.InstallerBoot != "" || m.Installation().Target != model.NoInstaller
	hasDeviceState := m.HasBootOrMedia() || m.StatePVC != nil
	hasOwnState := hasPowerRecord || hasInstaller || hasDeviceState
	lacksRecord := needsLoginOwner(m) || hasUnrecordedNamesake(m)
	return hasOwnState || lacksRecord || !m.LegacySince.IsZero()
}

// Input is what the rules depend on besides the machine.
type Input struct {
	MediaInput
	// CapsErr is why the detection of KubeVirt's capabilities has failed, or nil. Caps then leaves the template unchanged.
	CapsErr error
	// VolumesSynced is false while the namespace's DataVolumes cannot be read.
	VolumesSynced bool
	// IsBound looks up a PVC of the VM's namespace in the cache.
	IsBound func(pvc string) bool
	Allowed PowerPermissions
	// TaskID is for a pending start that a step stores.
	TaskID string
	// TemplatePatch returns what must be applied before a start. It may make a dry run, so it is called only then.
	TemplatePatch func() Patch
	Legacy        LegacyInput
}

// planner returns a planner for the server's own power-on.
func (in Input) planner(m *model.Machine) resetPlanner {
	return resetPlanner{m: m, resetType: redfish.ResetOn, ResetInput: ResetInput{Allowed: in.Allowed, Now: in.Now, TaskID: in.TaskID}}
}

// Step is what a rule does next. The zero value does nothing.
type Step struct {
	Rule Rule
	// Due, unless zero, is when to ask again even without a change.
	Due time.Time

	// Calls write to the VM. Media, Cleanup and CheckVolumes stand for work on other objects too, which package media does.
	Calls        []Call
	Media        *MediaStep
	Cleanup      bool
	CheckVolumes bool

	// ReadsLive is true for a step that relies on the VMI, which no patch can test. It is taken only if a live read
	// finds the VM and the VMI unchanged.
	ReadsLive bool
	// BootsImage is true for the step that applies a [model.BootAction]. Its consent and reset protection are checked
	// again first.
	BootsImage bool
	// OnRefusal, unless nil, returns the step to take if the cluster refuses this one for good.
	OnRefusal func(why remedy.Failure) Step
	// Log is written when the calls have succeeded, unless it is empty.
	Log Log
}

// Log is a log record about the VM.
type Log struct {
	Message, Reason string
	IsWarning       bool
}

// IsEmpty reports whether there is nothing to do now.
func (s Step) IsEmpty() bool {
	isMediaWork := s.Media != nil || s.Cleanup || s.CheckVolumes
	return len(s.Calls) == 0 && !isMediaWork
}

// Next returns the step of each rule that has one, or a time to ask again, in order of priority. All are planned for m,
// so once one has changed the VM, the rest are void.
func Next(m *model.Machine, in Input) iter.Seq[Step] {
	return func(yield func(Step) bool) {
		for _, r := range rules {
			step := r.plan(m, in)
			if (!step.IsEmpty() || !step.Due.IsZero()) && !yield(step) {
				return
			}
		}
	}
}

// Again returns the step of one rule.
func Again(name Rule, m *model.Machine, in Input) Step {
	return rules[slices.IndexFunc(rules, func(r rule) bool { return r.name == name })].plan(m, in)
}

func (r rule) plan(m *model.Machine, in Input) Step {
	if !m.LegacySince.IsZero() && r.name != AdoptLegacyRule { // the legacy implementation may still manage the VM
		return Step{}
	}
	step := r.step(m, in)
	step.Rule = r.name
	return step
}

// mediaStep waits during a restore, which replaces the template and its volumes.
func mediaStep(m *model.Machine, in Input) Step {
	next := MediaStep{Verb: MediaWait}
	switch {
	case !m.HasMedia(), m.IsRestoring():
	case in.VolumesSynced:
		next = NextMediaStep(m, in.MediaInput)
	default:
		next = UnreadableStep(m, in.Now, in.Timeout)
	}
	if next.Verb == MediaWait && m.MediaFailure.Reason == "" { // otherwise waiting is a step that clears the failure
		return Step{Due: next.RequeueAt}
	}
	return Step{Media: &next, Due: next.RequeueAt}
}

// cleanupStep has the [CleanupSteps] taken, or the failures cleared of those that are no longer needed.
func cleanupStep(m *model.Machine, in Input) Step {
	if !m.HasMedia() || m.IsRestoring() || !in.VolumesSynced {
		return Step{}
	}
	steps, due := CleanupSteps(m, in.Now)
	return Step{Cleanup: len(steps) > 0 || len(m.CleanupFailures) > 0, Due: due}
}

// lostVolumeStep has the volumes checked that came with a copied or restored spec.
func lostVolumeStep(m *model.Machine, in Input) Step {
	isInDoubt := func(device redfish.MediaID) bool { return VolumeInDoubt(m, device, in.IsBound) != "" }
	return Step{CheckVolumes: m.HasMedia() && in.VolumesSynced && slices.ContainsFunc(model.MediaDevices, isInDoubt)}
}
