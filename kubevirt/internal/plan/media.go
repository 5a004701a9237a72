package plan

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// MediaVerb is the kind of a [MediaStep].
type MediaVerb string

const (
	MediaWait MediaVerb = "wait"
	// MediaProbe asks the image server for the size, then continues as MediaCreate.
	MediaProbe MediaVerb = "probe"
	// MediaCreate creates the volume, which starts the import.
	MediaCreate MediaVerb = "create"
	// MediaJoin adds the VM to the users of a shared volume.
	MediaJoin MediaVerb = "join"
	// MediaStartImporter and MediaStopImporter create and delete the pod of the built-in importer.
	MediaStartImporter MediaVerb = "start importer"
	MediaStopImporter  MediaVerb = "stop importer"
	// MediaAttach adds the volume to the VM's template.
	MediaAttach MediaVerb = "attach"
	// MediaMove imports the image again, because its volume is on a node where the VM cannot run.
	MediaMove MediaVerb = "move"
	// MediaSyncDrives corrects the drives in the template.
	MediaSyncDrives MediaVerb = "sync drives"
	// MediaFail marks an import as failed.
	MediaFail MediaVerb = "fail"
	// MediaDeleteLegacy deletes an unused PVC of the legacy implementation.
	MediaDeleteLegacy MediaVerb = "delete legacy PVC"
	// MediaRelease deletes an unused volume, or leaves a shared volume to its other users.
	MediaRelease MediaVerb = "release"
)

// MediaStep is one step of reconciling a VM's virtual media.
type MediaStep struct {
	Verb   MediaVerb
	Device redfish.MediaID
	// Staged is true for a step that applies to [model.Machine.Staged].
	Staged bool
	// Failure is for MediaFail.
	Failure remedy.Failure
	// Hotpluggable is for MediaAttach.
	Hotpluggable bool
	// Shared is for MediaCreate.
	Shared bool
	// Volume is for MediaRelease and MediaStopImporter.
	Volume *model.Volume
	// RequeueAt, unless zero, is when to reconcile again even without a change.
	RequeueAt time.Time
}

// NeedsCapabilities reports whether the step is right only for KubeVirt's true capabilities.
func (s MediaStep) NeedsCapabilities() bool {
	return s.Verb == MediaAttach || s.Verb == MediaSyncDrives
}

// MediaInput is what a step depends on besides the machine.
type MediaInput struct {
	Now time.Time
	// Timeout limits an import.
	Timeout time.Duration
	// AtImportLimit is true if the namespace has the maximum number of running imports.
	AtImportLimit bool
	// CheckURL returns why an image URL is not allowed, or "".
	CheckURL   func(image string) string
	Caps       model.Capabilities
	ShareState func(name string) ShareState
	// NodeOf returns the node to which a PVC may be local, or "".
	NodeOf func(pvc string) string
}

const (
	// StorageClassTimeout is how long CDI is given to find a usable storage class.
	StorageClassTimeout = 30 * time.Second
	// limitPollInterval is how often a queued import checks the namespace's import limit.
	limitPollInterval = time.Second
)

// NextMediaStep returns the next step for a VM's virtual media, apart from [CleanupSteps]. The table testdata/media.txt
// specifies both.
//
// Invalid drives come first, then each device. After a failure, invalid drives come last so that they do not block the rest.
func NextMediaStep(m *model.Machine, in MediaInput) MediaStep {
	next := MediaStep{Verb: MediaWait}
	if m.VM == nil || !m.VM.Deleted.IsZero() || !m.HasMedia() {
		return next
	}
	invalidDrive := HasInvalidDrive(m, in.Caps)
	if invalidDrive && m.MediaFailure.Reason == "" {
		return MediaStep{Verb: MediaSyncDrives}
	}
	for _, step := range importSteps(m, in) {
		if step.Verb != MediaWait {
			return step
		}
		next.RequeueAt = earliest(next.RequeueAt, step.RequeueAt)
	}
	if invalidDrive {
		next.Verb = MediaSyncDrives
	}
	return next
}

// importSteps returns the step of each device, and that of a staged medium until [bootActionStep] takes over.
func importSteps(m *model.Machine, in MediaInput) []MediaStep {
	var steps []MediaStep
	for _, device := range model.MediaDevices {
		step := deviceStep(m, device, in)
		step.Device = device
		steps = append(steps, step)
	}
	staged := m.Staged()
	if staged == nil {
		return steps
	}
	step := deviceStep(staged, redfish.MediaCd, in)
	if step.Verb == MediaAttach {
		return steps
	}
	step.Device = redfish.MediaCd
	step.Staged = true
	return append(steps, step)
}

func earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

func deviceStep(m *model.Machine, device redfish.MediaID, in MediaInput) MediaStep {
	medium, v := m.Medium(device), m.Volume(device)
	switch {
	case medium.IsNewerFormat():
		return MediaStep{Verb: MediaWait}
	case medium.Is(model.MediaReady):
		return readyStep(m, device, in)
	case !medium.Is(model.MediaImporting):
		return MediaStep{Verb: MediaWait}
	}
	if reason := in.CheckURL(medium.Image); reason != "" && !medium.IsUpload() { // the annotation is untrusted, and the policy may have changed
		return MediaStep{Verb: MediaFail, Failure: remedy.Without(reason)}
	}
	if v == nil {
		return createStep(m, medium, in)
	}
	return volumeStep(m, device, v, in)
}

// volumeStep handles an import whose volume exists.
func volumeStep(m *model.Machine, device redfish.MediaID, v *model.Volume, in MediaInput) MediaStep {
	switch {
	case !v.Deleted.IsZero():
		return terminatingStep(v, in)
	case v.Phase == model.VolumeSucceeded:
		anyNode := (!m.IsActive() || m.IsStopping()) && in.NodeOf(v.Name) == ""
		return attachStep(m, v, in, canHotplug(m, device, in.Caps) && (anyNode || m.HasTray(device)))
	case v.WaitsForConsumer():
		return unboundStep(m, device, v, in)
	case v.BuiltIn && v.Pod == nil && in.Now.Before(v.Created.Add(in.Timeout)):
		return MediaStep{Verb: MediaStartImporter}
	default:
		return timeoutStep(v, v.Created, in)
	}
}

// unboundStep handles a volume whose import waits for a consumer.
func unboundStep(m *model.Machine, device redfish.MediaID, v *model.Volume, in MediaInput) MediaStep {
	if m.IsStaged() && m.HasRunningGuest() { // it is being bound on the guest's node
		return timeoutStep(v, v.Created, in)
	}
	// A running VMI with a tray consumes the volume now. Otherwise the next start does.
	return attachStep(m, v, in, canHotplug(m, device, in.Caps) && m.HasTray(device))
}

// terminatingStep waits until a deleted volume is gone, so that it can be recreated.
func terminatingStep(v *model.Volume, in MediaInput) MediaStep {
	deadline := v.Created.Add(in.Timeout)
	if !in.Now.Before(deadline) {
		return MediaStep{Verb: MediaFail, Failure: remedy.Without("The image's volume was deleted and is stuck terminating.")}
	}
	return MediaStep{Verb: MediaWait, RequeueAt: deadline}
}

// minRetryPeriod is how long attaching is retried even after the timeout, for imports that completed while the service
// was down.
const minRetryPeriod = time.Minute

// attachStep handles a volume that is ready to be added to the template. While the VM's state rules that out, it waits.
// After a failed attempt it tries again. Both end with a failure once the import's time is up.
func attachStep(m *model.Machine, v *model.Volume, in MediaInput, hotpluggable bool) MediaStep {
	const failed = "The image could not be attached to the VM: "
	deadline := v.Created.Add(in.Timeout)
	if blocker := m.AttachBlocker(); blocker != "" {
		if !in.Now.Before(deadline) {
			return MediaStep{Verb: MediaFail, Failure: remedy.Without(failed + blocker)}
		}
		return MediaStep{Verb: MediaWait, RequeueAt: deadline}
	}
	failure := m.MediaFailure
	if failure.Reason == "" {
		return MediaStep{Verb: MediaAttach, Hotpluggable: hotpluggable}
	}
	if retryUntil := failure.Since.Add(min(minRetryPeriod, in.Timeout)); retryUntil.After(deadline) {
		deadline = retryUntil
	}
	if !in.Now.Before(deadline) {
		return MediaStep{Verb: MediaFail, Failure: remedy.Without(failed + failure.Reason)}
	}
	return MediaStep{Verb: MediaAttach, Hotpluggable: hotpluggable, RequeueAt: deadline}
}

// createStep handles an import that has no volume yet.
func createStep(m *model.Machine, medium *model.Medium, in MediaInput) MediaStep {
	share := ShareClosed
	if medium.Shared > 0 {
		share = in.ShareState(medium.SharedName())
	}
	switch deadline := medium.Since.Add(in.Timeout); {
	case !in.Now.Before(deadline) && m.MediaFailure.Reason != "":
		return MediaStep{Verb: MediaFail, Failure: remedy.Without("The import could not start: " + m.MediaFailure.Reason)}
	case !in.Now.Before(deadline):
		return MediaStep{Verb: MediaFail, Failure: remedy.Without("The import could not start within " + in.Timeout.String() + ".")}
	case medium.UserName != "": // the request created the volume, but the watch may be behind
		return missingVolumeStep(medium, in)
	case share == ShareOpen:
		return MediaStep{Verb: MediaJoin, RequeueAt: in.Now.Add(sharePollInterval)}
	case share == SharePending:
		return MediaStep{Verb: MediaWait, RequeueAt: earliest(in.Now.Add(sharePollInterval), deadline)}
	case in.AtImportLimit:
		return MediaStep{Verb: MediaWait, RequeueAt: earliest(in.Now.Add(limitPollInterval), deadline)}
	case medium.Size == 0:
		return MediaStep{Verb: MediaProbe}
	case share == ShareAbsent:
		return MediaStep{Verb: MediaCreate, Shared: true, RequeueAt: in.Now.Add(sharePollInterval)}
	default:
		return MediaStep{Verb: MediaCreate}
	}
}

// missingVolumeStep handles a volume that cannot be recreated, because only the request knew the password.
func missingVolumeStep(medium *model.Medium, in MediaInput) MediaStep {
	if deadline := medium.Since.Add(model.OrphanAge); in.Now.Before(deadline) {
		return MediaStep{Verb: MediaWait, RequeueAt: deadline}
	}
	return MediaStep{Verb: MediaFail, Failure: remedy.Without("The image's volume was deleted together with its credentials. Insert the image again.")}
}

// timeoutStep waits for a running import, and fails it on a permanent error or a timeout.
func timeoutStep(v *model.Volume, started time.Time, in MediaInput) MediaStep {
	problem, since := v.Problem(started, in.Now)
	deadline := started.Add(in.Timeout)
	if v.HasNoStorageClass() {
		if since.IsZero() {
			since = v.Created
		}
		deadline = earliest(deadline, since.Add(StorageClassTimeout))
	}
	switch {
	case v.HasFailedPermanently():
		return MediaStep{Verb: MediaFail, Failure: problem}
	case in.Now.Before(deadline):
		return MediaStep{Verb: MediaWait, RequeueAt: deadline}
	case !problem.Exists():
		return MediaStep{Verb: MediaFail, Failure: remedy.Without("The import did not finish within " + in.Timeout.String() + ".")}
	default:
		return MediaStep{Verb: MediaFail, Failure: problem.WithPrefix("The import timed out after " + deadline.Sub(started).Round(time.Second).String() + ". ")}
	}
}

// readyStep handles an attached volume. Its import may not start until the VM does.
func readyStep(m *model.Machine, device redfish.MediaID, in MediaInput) MediaStep {
	medium, v := m.Medium(device), m.Volume(device)
	switch {
	case v == nil, !v.Deleted.IsZero(), m.Boot.IsNewerFormat():
		return MediaStep{Verb: MediaWait}
	case mustAttachAgain(m, device, v):
		return MediaStep{Verb: MediaAttach} // as a plain volume
	case v.Phase == model.VolumeSucceeded:
		return unpinStep(m, device, v, in)
	case v.WaitsForConsumer() && medium.Hotpluggable && !m.IsActive():
		return MediaStep{Verb: MediaAttach} // its VMI is gone; the next one can wait for a plain volume
	}
	if started := m.ImportStart(device, v); !started.IsZero() {
		return timeoutStep(v, started, in)
	}
	return MediaStep{Verb: MediaWait}
}

// mustAttachAgain reports whether a withheld volume can now go into the template, or a hotpluggable one would block the
// start.
func mustAttachAgain(m *model.Machine, device redfish.MediaID, v *model.Volume) bool {
	medium := m.Medium(device)
	if medium.Withheld {
		return !m.IsWithheldFrom(device)
	}
	if !medium.Hotpluggable || m.HotplugBlocker() == "" {
		return false
	}
	return !m.IsActive() || m.WaitsFor(v.Name)
}

// UnreadableStep times out imports while the namespace's DataVolumes cannot be read.
func UnreadableStep(m *model.Machine, now time.Time, timeout time.Duration) MediaStep {
	next := MediaStep{Verb: MediaWait}
	for _, device := range model.MediaDevices {
		if medium := m.Medium(device); m.IsImportingInto(device) && !medium.IsNewerFormat() {
			if next.RequeueAt = earliest(next.RequeueAt, medium.Since.Add(timeout)); !now.Before(next.RequeueAt) {
				return MediaStep{Verb: MediaFail, Device: device, Failure: remedy.Without("The service cannot list and watch the DataVolumes of the namespace.")}
			}
		}
	}
	return next
}

func canHotplug(m *model.Machine, device redfish.MediaID, caps model.Capabilities) bool {
	return device == redfish.MediaCd && caps.EmptyTray && m.HotplugBlocker() == ""
}
