package kubevirt

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// insertVerdict is what becomes of an image that is to be inserted.
type insertVerdict string

const (
	insertImport    insertVerdict = "import"
	insertRunning   insertVerdict = "running"   // the same import runs
	insertUnchanged insertVerdict = "unchanged" // it is in the device; a new import only if it has changed
	insertConflict  insertVerdict = "conflict"  // another medium is in the device
)

// insertInto judges an insertion by what the device holds (decisions.md's table of states).
func insertInto(m *machine, device redfish.MediaID, image string) insertVerdict {
	i := m.medium(device)
	switch {
	case !i.is(mediaImporting) && !i.is(mediaReady):
		return insertImport
	case i.Image != image:
		return insertConflict
	case i.is(mediaImporting):
		return insertRunning
	case !m.holds(device): // somebody has deleted it
		return insertImport
	default:
		return insertUnchanged
	}
}

// insertion is an InsertMedia on its way.
type insertion struct {
	*handle
	device redfish.MediaID
	redfish.Medium
	settings *mediaSettings
	next     medium // what is written, but for its id and number
}

// InsertMedia is part of [redfish.Machine].
func (h *handle) InsertMedia(ctx context.Context, device redfish.MediaID, what redfish.Medium) (redfish.TaskID, error) {
	if err := h.permit(ctx, toConfigure); err != nil {
		return "", err
	}
	h, err := h.owning(ctx, false)
	if err != nil {
		return "", err
	}
	in := &insertion{handle: h, device: device, Medium: what, settings: h.backend.mediaFor(h.machine)}
	if why := in.settings.refuses(what.Image); why != "" {
		return "", &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: why}
	}
	if err := h.backend.canImport(h.namespace); err != nil {
		return "", err
	}
	verdict := insertInto(h.machine, device, what.Image)
	if task, over, err := in.settled(h.machine, verdict); over {
		return task, err
	}
	found, err := in.look(ctx)
	if err != nil {
		return "", err
	}
	if verdict == insertUnchanged && !changed(h.volume(device), found.Fingerprint()) && !in.distrusts(h.machine) {
		return "", nil
	}
	in.prepare(found)
	return in.write(ctx, verdict)
}

// canImport reports whether DataVolumes can be had at all.
func (b *Backend) canImport(namespace string) error {
	if b.store.readsVolumes(namespace) {
		return nil
	}
	if b.rights.denied(rightVolumes, namespace) {
		return &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: "The service lacks the right to list and watch DataVolumes."}
	}
	return &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: "The DataVolumes of the namespace cannot be read (yet). Is CDI installed on the cluster?"}
}

// settled are the verdicts that need no look at the source.
func (in *insertion) settled(m *machine, verdict insertVerdict) (task redfish.TaskID, over bool, err error) {
	switch verdict {
	case insertRunning:
		if in.distrusts(m) {
			return "", true, conflict("The image is being imported without verification; eject it first.")
		}
		return mediaTaskID(m, m.medium(in.device)), true, nil
	case insertConflict:
		return "", true, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "Another medium is inserted; eject it first."}
	default:
		return "", false, nil
	}
}

// look asks the source for what it says at once. A source that is not reached from here may be reached by the
// importer.
func (in *insertion) look(ctx context.Context) (imagesource.Found, error) {
	ctx, cancel := context.WithTimeout(ctx, in.backend.LookTimeout)
	defer cancel()
	found, err := in.settings.prober.Look(ctx, imagesource.Source{
		URL: in.Image, UserName: in.UserName, Password: in.Password, Unverified: in.unverified(), Roots: in.backend.roots(ctx, in.namespace, in.settings),
	})
	if definite := (*imagesource.Unusable)(nil); errors.As(err, &definite) {
		return found, &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: definite.Reason}
	}
	if in.settings.tooLarge(max(found.Size, found.PackedSize)) {
		return found, &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: tooLargeReason}
	}
	return found, nil
}

const tooLargeReason = "The image is larger than is allowed here (datavolume.max_size)."

func (s *mediaSettings) tooLarge(size int64) bool { return s.MaxSize > 0 && size > s.MaxSize }

// unverified is what this request says, else what the device was told before, else the configuration.
func (in *insertion) unverified() bool {
	if in.Verify != nil {
		return !*in.Verify
	}
	return !in.medium(in.device).verifiesNext(!in.settings.Unverified)
}

// distrusts reports whether the request asks for a verification that the image in the device has not had.
func (in *insertion) distrusts(m *machine) bool {
	return in.Verify != nil && *in.Verify && m.medium(in.device).Unverified && isHTTPS(in.Image)
}

// changed reports whether the source is known to have another image than the volume was filled with.
func changed(v *volumeRecord, now string) bool {
	return v != nil && v.source != "" && now != "" && v.source != now
}

func (in *insertion) prepare(found imagesource.Found) {
	in.next = medium{
		Version: mediumVersion, VM: in.vm.uid, State: mediaImporting, Image: in.Image, UserName: in.UserName, Unverified: in.unverified(),
		Size: found.Size, Source: found.Fingerprint(), Since: in.backend.Now().UTC(),
	}
	if found.Identified() && in.next.shareable() {
		if in.next.Shared = pickShare(in.next, in.backend.sharesIn(in.namespace, in.settings)); in.next.Shared > 0 {
			in.next.Version = sharedMediumVersion
		}
	}
}

// write notes the medium on the VM, from where the worker goes on. Credentials are stored before: the Secret belongs
// to the volume, which in that case is made now.
func (in *insertion) write(ctx context.Context, verdict insertVerdict) (redfish.TaskID, error) {
	b, m := in.backend, in.machine
	var last error
	for range attempts {
		if m == nil || m.vm == nil || m.vm.uid != in.vm.uid {
			return "", redfish.ErrNotFound
		}
		if err := mayChange(m, in.device); err != nil {
			return "", err
		}
		if why := m.barred(in.device); why != "" {
			return "", conflict(why)
		}
		if now := insertInto(m, in.device, in.Image); now != verdict {
			if task, over, err := in.settled(m, now); over {
				return task, err
			}
		}
		next := in.next
		next.ID, next.Insert, next.Verify = b.NewID(), m.nextInsert(in.device), m.medium(in.device).told()
		next.Earlier = m.medium(in.device).earlier()
		again, told := in.entrust(ctx, m, &next)
		if told == nil {
			err := b.setMedium(ctx, m, in.device, &next)
			if err == nil {
				return mediaTaskID(m, &next), nil
			}
			again, told = b.judge(m, call{}, err)
		}
		if !again {
			return "", told
		}
		last, m = told, b.after(ctx, m)
	}
	return "", last
}

const newerReason = "A newer version of the service looks after the machine's devices."

// mayChange reports whether the device can be given another medium.
func mayChange(m *machine, device redfish.MediaID) error {
	switch {
	case !m.vm.deleted.IsZero():
		return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "The machine is being deleted."}
	case m.medium(device).newer(), m.boot.foreign():
		return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: newerReason}
	default:
		return nil
	}
}

// entrust puts credentials where the importer finds them; without any it does nothing. Where volumes could not be made
// before, it makes this one, so that the client learns it at once. After some errors it is worth to decide again.
func (in *insertion) entrust(ctx context.Context, m *machine, next *medium) (again bool, err error) {
	b := in.backend
	if in.UserName == "" && !b.rights.denied(rightCreateVolumes, m.namespace) {
		return false, nil
	}
	*next = *next.alone() // a volume for others too may be there already
	made, err := b.createVolume(ctx, m, in.device, next, next.Size)
	if err == nil && in.UserName != "" {
		if err = b.createSecret(ctx, made, in.UserName, in.Password); err != nil {
			_ = b.removeVolume(ctx, m, made) // it would count as an import until the worker finds it
		}
	}
	switch {
	case err == nil:
		return false, nil
	case errors.As(err, new(setupError)):
		return false, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: err.Error()}
	case errors.Is(err, errFull):
		return false, &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: "As many images as may are being imported; try again later."}
	case refusedByRBAC(err):
		return false, &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: lackedRight(err), Err: err}
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err):
		return false, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "The cluster refuses the volume for the image: " + reasonOf(err), Err: err}
	default:
		again = apierrors.IsAlreadyExists(err) || overtaken(err)
		return again, &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: "The image was not inserted: the cluster's API did not make a volume for it.", Err: err}
	}
}

// setMedium writes what a device is to hold, with what follows for the template, in one call.
func (b *Backend) setMedium(ctx context.Context, m *machine, device redfish.MediaID, next *medium) error {
	e, err := b.mediaEdit(ctx, m, device, next)
	if err != nil || e.empty() {
		return err
	}
	return b.actor.edit(ctx, m, e)
}

// mediaEdit is the change of the VM that gives a device another medium. The template is left alone by what does not
// concern it. What KubeVirt can do must be known to put a medium in, not to take one out.
func (b *Backend) mediaEdit(ctx context.Context, m *machine, device redfish.MediaID, next *medium) (edit, error) {
	var e edit
	if was := m.medium(device); was.is(mediaReady) || next.is(mediaReady) {
		can, err := b.abilities(ctx, m)
		if err != nil && next.is(mediaReady) {
			return edit{}, err
		}
		if err != nil {
			can = m.asItIs()
		}
		boot := m.override()
		if device == redfish.MediaCd && next.is(mediaEmpty) {
			boot = boot.withoutRestart() // the client has taken over, and the guest may power itself off
		}
		e = layout(m, boot, m.withMedium(device, next).wantedDrives(can), can)
	}
	e.note(m, mediaMarkers[device], next.String())
	return e, nil
}
