package kubevirt

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// mediaVerb names a step of virtual media.
type mediaVerb string

const (
	mediaWait mediaVerb = "wait"
	// mediaMeasure asks the source for the size of its image, then does as mediaCreate.
	mediaMeasure mediaVerb = "measure"
	// mediaCreate makes the DataVolume, which begins the import.
	mediaCreate mediaVerb = "create"
	// mediaJoin makes the machine one more user of a DataVolume that has its image, or will have.
	mediaJoin mediaVerb = "join"
	// mediaFill starts the importer of ours for a claim, mediaEnd takes it away when it is done, or for another try.
	mediaFill mediaVerb = "fill"
	mediaEnd  mediaVerb = "end"
	// mediaAttach puts the volume into the VM's template.
	mediaAttach mediaVerb = "attach"
	// mediaMove imports the image again, because its volume is on a node where the VM cannot run.
	mediaMove mediaVerb = "move"
	// mediaTidy takes out of the template what must not be there.
	mediaTidy mediaVerb = "tidy"
	// mediaGiveUp ends an import as failed.
	mediaGiveUp mediaVerb = "give up"
	// mediaDiscard deletes what the earlier product has made for an image that is no longer in the template.
	mediaDiscard mediaVerb = "discard"
	// mediaRemove deletes a DataVolume that nothing needs any more; one that others use is left to them.
	mediaRemove mediaVerb = "remove"
)

// mediaAction is a step of virtual media.
type mediaAction struct {
	do     mediaVerb
	device redfish.MediaID
	// why, of a device that is given up.
	why string
	// hot, of a volume that is attached.
	hot bool
	// shared, of a volume that is made for others too.
	shared bool
	// volume is what is removed, or whose importer ends.
	volume *volumeRecord
	// again is when there may be something to do although nothing changes; zero when there is not.
	again time.Time
}

// mediaMoment is what a step depends on besides the machine.
type mediaMoment struct {
	now time.Time
	// timeout of an import.
	timeout time.Duration
	// full says that as many imports run in the namespace as may.
	full bool
	// refuses is why a source is not allowed, empty when it is.
	refuses func(image string) string
	can     abilities
	// share is how it stands with a volume for several machines.
	share func(name string) shareState
	// nodeOf returns the node to which a PVC may be local, or "".
	nodeOf func(claim string) string
}

const (
	// orphanAge is how old a volume must be before it is taken for one that no machine knows: by then what the VM
	// says of it has been seen, or was never written.
	orphanAge = 2 * time.Minute
	// noStorageFor is how long a volume may be without a valid claim: CDI may yet come to know the storage class.
	noStorageFor = 30 * time.Second
	// fullAgain is how soon a machine looks again for room among the imports of its namespace.
	fullAgain = time.Second
)

// mediaStep is the next step of a machine's virtual media. It is a pure function: the table of its test is the
// specification. What must not be in the template goes first, but last when a step has failed, so that it does not
// hold up what can be done; then volumes that nothing needs, then each device takes its step.
func mediaStep(m *machine, at mediaMoment) mediaAction {
	next := mediaAction{do: mediaWait}
	if m.vm == nil || !m.vm.deleted.IsZero() || !m.hasMedia() {
		return next
	}
	stray := m.strayDrive(at.can)
	if stray && m.stuck.why == "" {
		return mediaAction{do: mediaTidy}
	}
	for _, v := range m.dataVolumes() {
		orphan, again := m.orphaned(v, at.now)
		switch {
		case orphan:
			return mediaAction{do: mediaRemove, device: v.device, volume: v}
		case m.idlePod(v):
			return mediaAction{do: mediaEnd, device: v.device, volume: v}
		}
		next.again = sooner(next.again, again)
	}
	for _, device := range mediaDevices {
		a := deviceStep(m, device, at)
		if a.do != mediaWait {
			a.device = device
			return a
		}
		next.again = sooner(next.again, a.again)
	}
	if stray {
		next.do = mediaTidy
	}
	return next
}

func sooner(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// strayDrive reports whether the template has a drive of ours as it must not be: empty or hotpluggable where KubeVirt
// no longer admits that, since it would refuse every other change, with a volume that is not the device's medium,
// since somebody has changed the annotation alone and the volume will go, or empty after somebody has removed it.
func (m *machine) strayDrive(can abilities) bool {
	if m.boot.foreign() {
		return false
	}
	if i := m.medium(redfish.MediaCd); !i.newer() && !i.adopted() && m.vm.template.hasEarlier(i) {
		return true
	}
	for i := range m.vm.template.slots {
		s := &m.vm.template.slots[i]
		held := m.medium(s.device)
		if held.newer() {
			continue
		}
		if !m.mayHave(s.device) {
			return true
		}
		if !can.emptyTray && s.disk >= 0 && (s.claim == "" || s.hotpluggable) {
			return true
		}
		if s.claim != "" && (!held.is(mediaReady) || s.claim != m.volumeInTemplate(s.device, held)) {
			return true
		}
	}
	return false
}

// orphaned reports whether nothing needs the volume, nor has it in the template. What is known of the VM may be older than the volume: a medium
// that has not been seen yet has a higher number than the one that is known.
func (m *machine) orphaned(v *volumeRecord, now time.Time) (orphan bool, again time.Time) {
	if v.share != nil {
		return m.leaves(v, now)
	}
	i := m.medium(v.device)
	switch {
	case v.ownerUID != m.vm.uid, !v.deleted.IsZero(), i.newer(), m.vm.template.holds(v.name), m.vmiUses(v.name):
		return false, time.Time{}
	case i == nil, v.insert > i.Insert:
		old := v.created.Add(orphanAge)
		return !now.Before(old), old
	case v.insert < i.Insert, v.name != volumeName(m.vm.uid, v.device, i): // two inserted at once, the other got in
		return true, time.Time{}
	default:
		return i.State == mediaFailed || i.State == mediaEmpty || i.State == mediaReady && i.Shared > 0, time.Time{}
	}
}

// idlePod reports whether the pod that fills a claim of ours has to go: the claim is filled, goes or is a new one, or the node
// has given the pod up, so that another has to be made.
func (m *machine) idlePod(v *volumeRecord) bool {
	if v.pod == nil || !v.pod.deleted.IsZero() || v.ownerUID != m.vm.uid {
		return false
	}
	return m.hasFilled(v) || !v.deleted.IsZero() || v.pod.claim != v.uid || v.pod.phase == podFailed && !v.pod.hopeless
}

// holds reports whether one of our drives has the volume.
func (h *hardware) holds(volume string) bool {
	return slices.ContainsFunc(h.slots, func(s slot) bool { return s.claim == volume })
}

func deviceStep(m *machine, device redfish.MediaID, at mediaMoment) mediaAction {
	i, v := m.medium(device), m.volume(device)
	switch {
	case i.newer():
		return mediaAction{do: mediaWait}
	case m.outlived(i):
		return mediaAction{do: mediaDiscard}
	case i.is(mediaReady):
		return readyStep(m, device, at)
	case !i.is(mediaImporting):
		return mediaAction{do: mediaWait}
	}
	if why := at.refuses(i.Image); why != "" { // annotations are written by others, and the configuration changes
		return mediaAction{do: mediaGiveUp, why: why}
	}
	if v == nil {
		return beginStep(m, i, at)
	}
	return fillStep(m, device, v, at)
}

// fillStep is for an import that has its volume.
func fillStep(m *machine, device redfish.MediaID, v *volumeRecord, at mediaMoment) mediaAction {
	switch {
	case !v.deleted.IsZero():
		return deletedStep(v, at)
	case v.phase == volumeSucceeded:
		anyNode := (!m.live() || m.ending()) && at.nodeOf(v.name) == ""
		return attachStep(m, v, at, canBeHot(device, at.can) && (anyNode || m.hasTray(device)))
	case v.waitsForConsumer():
		// The running machine takes it now if it has a tray, a machine that is off with its next start.
		return attachStep(m, v, at, canBeHot(device, at.can) && m.hasTray(device))
	case v.ours && v.pod == nil && at.now.Before(v.created.Add(at.timeout)):
		return mediaAction{do: mediaFill}
	default:
		return importStep(v, v.created, at)
	}
}

// deletedStep is for a volume that somebody deletes. When it has gone it is made anew.
func deletedStep(v *volumeRecord, at mediaMoment) mediaAction {
	end := v.created.Add(at.timeout)
	if !at.now.Before(end) {
		return mediaAction{do: mediaGiveUp, why: "Somebody has deleted the volume of the image, and it does not go."}
	}
	return mediaAction{do: mediaWait, again: end}
}

// outlived reports whether what the earlier product has made for a medium is no longer in the template or the VMI.
func (m *machine) outlived(i *medium) bool {
	return i.earlier() != "" && !i.adopted() && !m.vm.template.hasEarlier(i) && !(m.live() && m.vmi.hardware.hasEarlier(i))
}

// stuckFor is how long steps have to fail before an import that has lasted too long is given up for it: one that
// ended while nobody was there to see it gets another chance.
const stuckFor = time.Minute

// attachStep is for a volume that can be put into the template.
func attachStep(m *machine, v *volumeRecord, at mediaMoment, hot bool) mediaAction {
	why, end := m.stuck.why, v.created.Add(at.timeout)
	if tried := m.stuck.since.Add(min(stuckFor, at.timeout)); tried.After(end) {
		end = tried
	}
	barred := m.barred(v.device)
	if barred != "" {
		why, end = barred, v.created.Add(at.timeout)
	}
	switch {
	case why == "":
		return mediaAction{do: mediaAttach, hot: hot}
	case !at.now.Before(end):
		return mediaAction{do: mediaGiveUp, why: "The image could not be put into the machine: " + why}
	case barred != "":
		return mediaAction{do: mediaWait, again: end}
	default:
		return mediaAction{do: mediaAttach, hot: hot, again: end}
	}
}

// beginStep is for an import that has no volume yet.
func beginStep(m *machine, i *medium, at mediaMoment) mediaAction {
	share := shareClosed
	if i.Shared > 0 {
		share = at.share(i.sharedName())
	}
	switch end := i.Since.Add(at.timeout); {
	case !at.now.Before(end) && m.stuck.why != "":
		return mediaAction{do: mediaGiveUp, why: "The import could not begin: " + m.stuck.why}
	case !at.now.Before(end):
		return mediaAction{do: mediaGiveUp, why: "The import could not begin within " + at.timeout.String() + "."}
	case i.UserName != "": // made with its Secret before the medium was written, but perhaps not seen yet
		return lostStep(i, at)
	case share == shareOpen:
		return mediaAction{do: mediaJoin, again: at.now.Add(shareAgain)}
	case share == shareForming:
		return mediaAction{do: mediaWait, again: sooner(at.now.Add(shareAgain), end)}
	case at.full:
		return mediaAction{do: mediaWait, again: sooner(at.now.Add(fullAgain), end)}
	case i.Size == 0:
		return mediaAction{do: mediaMeasure}
	case share == shareAbsent:
		return mediaAction{do: mediaCreate, shared: true, again: at.now.Add(shareAgain)}
	default:
		return mediaAction{do: mediaCreate}
	}
}

// lostStep is for a volume that should be there: only the request knew the password with which it was made.
func lostStep(i *medium, at mediaMoment) mediaAction {
	if seen := i.Since.Add(orphanAge); at.now.Before(seen) {
		return mediaAction{do: mediaWait, again: seen}
	}
	return mediaAction{do: mediaGiveUp, why: "The volume of the image is gone, and with it the credentials of its source."}
}

// importStep is for a volume that is being filled, or should be.
func importStep(v *volumeRecord, begun time.Time, at mediaMoment) mediaAction {
	why, since := v.problem(begun, at.now)
	end := begun.Add(at.timeout)
	if v.noStorage() {
		if since.IsZero() {
			since = v.created
		}
		end = sooner(end, since.Add(noStorageFor))
	}
	switch {
	case v.hopeless():
		return mediaAction{do: mediaGiveUp, why: why}
	case at.now.Before(end):
		return mediaAction{do: mediaWait, again: end}
	case why == "":
		return mediaAction{do: mediaGiveUp, why: "The import did not end within " + at.timeout.String() + "."}
	default:
		return mediaAction{do: mediaGiveUp, why: "The import was given up after " + end.Sub(begun).Round(time.Second).String() + ". " + why}
	}
}

// readyStep is for a volume that is in the template. It may be filled only now, when the machine starts.
func readyStep(m *machine, device redfish.MediaID, at mediaMoment) mediaAction {
	i, v := m.medium(device), m.volume(device)
	switch {
	case v == nil, !v.deleted.IsZero(), m.boot.foreign():
		return mediaAction{do: mediaWait}
	case v.phase == volumeSucceeded:
		return unpinStep(m, device, v, at)
	case v.waitsForConsumer() && i.Hot && !m.live():
		return mediaAction{do: mediaAttach} // the machine that took it has ended before; a plain volume can wait
	}
	if begun := m.importStart(device, v); !begun.IsZero() {
		return importStep(v, begun, at)
	}
	return mediaAction{do: mediaWait}
}

// unreadableStep times out imports while the namespace's DataVolumes cannot be read.
func unreadableStep(m *machine, now time.Time, timeout time.Duration) mediaAction {
	next := mediaAction{do: mediaWait}
	for _, device := range mediaDevices {
		if i := m.medium(device); m.importingInto(device) && !i.newer() {
			if next.again = sooner(next.again, i.Since.Add(timeout)); !now.Before(next.again) {
				return mediaAction{do: mediaGiveUp, device: device, why: "The service cannot list and watch the DataVolumes of the namespace."}
			}
		}
	}
	return next
}

// canBeHot reports whether the device's volume can be put in and taken out while a machine runs that has its drive.
// One that runs without gets it with its next start only, and KubeVirt must not try to put the volume in before.
func canBeHot(device redfish.MediaID, can abilities) bool {
	return device == redfish.MediaCd && can.emptyTray
}

// hasTray reports whether a running machine has the device's drive, so that a medium can be put in now.
func (m *machine) hasTray(device redfish.MediaID) bool {
	return m.live() && !m.ending() && m.vmi.hardware.slot(device) != nil
}
