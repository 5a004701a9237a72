package kubevirt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// measureTimeout bounds the look at a source that did not answer within the request.
const measureTimeout = 30 * time.Second

// nextMediaStep is what the machine's virtual media need now. What it puts into the template depends on what KubeVirt
// can do, and waits until that is known.
func (b *Backend) nextMediaStep(ctx context.Context, m *machine) (mediaAction, error) {
	if !m.hasMedia() || !m.inherits.IsZero() {
		return mediaAction{do: mediaWait}, nil
	}
	if !b.store.readsVolumes(m.namespace) {
		return unreadableStep(m, b.Now(), b.media.Load().Timeout), nil
	}
	can, err := b.abilities(ctx, m)
	if err != nil {
		can = m.asItIs()
	}
	s := b.mediaFor(m)
	a := mediaStep(m, mediaMoment{
		now: b.Now(), timeout: s.Timeout, full: b.full(m.namespace, s), refuses: s.refuses, can: can, share: b.sharesIn(m.namespace, s),
		nodeOf: func(claim string) string { return b.store.nodeOf(key{m.namespace, claim}) },
	})
	if err != nil && (a.do == mediaAttach || a.do == mediaTidy) {
		return mediaAction{do: mediaWait}, b.noted(m, err)
	}
	return a, nil
}

// noted remembers with the machine whether a step of its virtual media failed, and why. One that somebody has overtaken
// has not failed.
func (b *Backend) noted(m *machine, err error) error {
	var now stuck
	if err != nil && !overtaken(err) {
		now = stuck{why: "the cluster's API does not carry it out", since: b.Now()}
		switch status := apierrors.APIStatus(nil); {
		case errors.As(err, &status):
			now.why = shortened(imagesource.Scrub(status.Status().Message))
		case errors.Is(err, errFull):
			now.why = errFull.Error()
		case errors.Is(err, errPodsUnread):
			now.why = errPodsUnread.Error()
		}
	}
	b.store.setStuck(m.key, now)
	return err
}

// full reports whether as many imports run in the namespace as may.
func (b *Backend) full(namespace string, s *mediaSettings) bool {
	return s.Limit > 0 && b.store.imports(namespace) >= s.Limit
}

// stepMedia does a step of the machine's virtual media. Each is one call that is made once however many replicas
// try: a volume's name belongs to one insertion, a deletion names the volume's UID, and a change of the VM tests
// what it was decided on.
func (b *Backend) stepMedia(ctx context.Context, m *machine, a mediaAction) error {
	return b.noted(m, b.takeStep(ctx, m, a))
}

func (b *Backend) takeStep(ctx context.Context, m *machine, a mediaAction) error {
	var err error
	switch i := m.medium(a.device); a.do {
	case mediaWait, mediaMeasure:
		return nil
	case mediaCreate:
		if !a.shared {
			m = m.withMedium(a.device, i.alone())
		}
		return b.beginImport(ctx, m, a.device, i.Size)
	case mediaJoin:
		err = b.join(ctx, m, a.device)
	case mediaFill:
		err = b.beginFilling(ctx, m, a.device)
	case mediaEnd:
		err = b.endFilling(ctx, a.volume.pod)
	case mediaAttach:
		err = b.attach(ctx, m, a)
	case mediaMove:
		err = b.setMedium(ctx, m, a.device, b.movedMedium(m, a.device))
	case mediaTidy:
		err = b.tidy(ctx, m)
	case mediaGiveUp:
		return b.giveUp(ctx, m, a.device, a.why)
	case mediaRemove:
		err = b.removeVolume(ctx, m, a.volume)
	case mediaDiscard:
		err = b.discard(ctx, m, a.device)
	}
	return b.finishStep(ctx, m, a, err)
}

// attach puts the device's volume into the VM's template.
func (b *Backend) attach(ctx context.Context, m *machine, a mediaAction) error {
	next, v := m.medium(a.device).attached(a.hot, b.Now()), m.volume(a.device)
	if v == nil || v.share == nil {
		next = next.alone()
	}
	if v != nil && v.waitsForConsumer() && next.Deferred.IsZero() {
		next.Deferred = next.Ended
	}
	return b.setMedium(ctx, m, a.device, next)
}

// permission returns the permission of a step that is postponed when it is denied, or "".
func (a mediaAction) permission() right {
	switch a.do {
	case mediaRemove:
		return a.volume.deletion()
	case mediaJoin:
		return rightShareVolumes // meanwhile the VM gets a volume of its own
	case mediaEnd:
		return rightKill
	default:
		return ""
	}
}

// tidy brings our drives to what they are to be.
func (b *Backend) tidy(ctx context.Context, m *machine) error {
	can, err := b.abilities(ctx, m)
	if err != nil {
		return err
	}
	return b.actor.edit(ctx, m, layout(m, nil, m.wantedDrives(can), can))
}

// finishStep handles the result of a step. It returns the errors after which the step is retried.
func (b *Backend) finishStep(ctx context.Context, m *machine, a mediaAction, err error) error {
	switch r := a.permission(); {
	case r != "" && b.rights.observe(r, m.namespace, err):
		b.worker.queue.AddAfter(m.key, denialRetry)
		return nil
	case err == nil:
		b.patience.took(a.step(m))
		b.Logger.Info("virtual media", "system", m.enhanced(), "namespace", m.namespace, "device", string(a.device), "step", string(a.do))
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case overtaken(err):
		return err
	case errors.As(err, new(setupError)):
		return b.giveUp(ctx, m, a.device, err.Error())
	case !b.known.wrong(err) && a.do == mediaAttach && (apierrors.IsInvalid(err) || apierrors.IsForbidden(err)):
		return b.giveUp(ctx, m, a.device, "KubeVirt refuses the medium: "+reasonOf(err))
	default:
		return fmt.Errorf("virtual media, %s: %w", a.do, err)
	}
}

// measure finds out the size of the image, for as long as that takes, and begins its import.
func (b *Backend) measure(ctx context.Context, m *machine, device redfish.MediaID) error {
	s, i := b.mediaFor(m), m.medium(device)
	looking, cancel := context.WithTimeout(ctx, measureTimeout)
	defer cancel()
	found, err := s.prober.Look(looking, imagesource.Source{URL: i.Image, Unverified: i.Unverified, Roots: b.roots(looking, m.namespace, s)})
	switch definite := (*imagesource.Unusable)(nil); {
	case errors.As(err, &definite):
		return b.giveUp(ctx, m, device, definite.Reason)
	case s.tooLarge(found.PackedSize):
		return b.giveUp(ctx, m, device, tooLargeReason)
	case ctx.Err() != nil:
		return nil // the process ends; another one goes on
	}
	if now := b.store.get(m.key); now == nil || now.medium(device) == nil || now.medium(device).ID != i.ID || !now.medium(device).is(mediaImporting) {
		return nil // it was ejected meanwhile
	}
	measured := *i.alone()
	measured.Source = cmp.Or(found.Fingerprint(), i.Source) // for the volume, by which a new image at the URL is told
	return b.noted(m, b.beginImport(ctx, m.withMedium(device, &measured), device, found.Size))
}

// beginImport makes the volume.
func (b *Backend) beginImport(ctx context.Context, m *machine, device redfish.MediaID, size int64) error {
	if b.media.Load().tooLarge(size) { // by what the annotation says
		return b.giveUp(ctx, m, device, tooLargeReason)
	}
	_, err := b.createVolume(ctx, m, device, m.medium(device), size)
	switch {
	case err == nil:
		b.patience.took(mediaAction{do: mediaCreate, device: device}.step(m))
		b.Logger.Info("virtual media", "system", m.enhanced(), "namespace", m.namespace, "device", string(device), "step", string(mediaCreate))
		return nil
	case apierrors.IsAlreadyExists(err):
		return nil // another replica was faster, or it is still being deleted; the watch tells
	case refusedByRBAC(err):
		return b.giveUp(ctx, m, device, "The service lacks the right to create DataVolumes.")
	case errors.As(err, new(setupError)):
		return b.giveUp(ctx, m, device, err.Error())
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return b.giveUp(ctx, m, device, "The cluster refuses the volume for the image: "+reasonOf(err))
	default:
		return fmt.Errorf("making a volume: %w", err)
	}
}

const importFailed = "The import of the image failed: "

// giveUp ends an import as failed, and with it a power-on that waits for it: the machine is not started without its
// medium.
func (b *Backend) giveUp(ctx context.Context, m *machine, device redfish.MediaID, why string) error {
	now := b.Now()
	why = imagesource.Scrub(why)
	e, err := b.mediaEdit(ctx, m, device, m.medium(device).failed(why, now))
	if err != nil {
		return err
	}
	held := m.hold.waiting() && m.hold.Version <= powerOnVersion
	if held {
		e.note(m, markers.PowerOn, m.hold.ended(holdFailed, importFailed+why, now).String())
	}
	err = b.actor.edit(ctx, m, e)
	switch {
	case err == nil:
		b.patience.took(mediaAction{do: mediaGiveUp, device: device}.step(m))
		b.Logger.Warn("virtual media: the import failed", "system", m.enhanced(), "namespace", m.namespace, "device", string(device), "reason", why)
		if held {
			b.holdFailed(m, "the import of the image failed")
		}
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		return fmt.Errorf("ending an import: %w", err)
	}
}
