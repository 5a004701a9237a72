package kubevirt

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// owning is h with the marks of the earlier product taken over, however new they are: the client asks us, not it. A
// reset takes the place of a power-on that waits.
func (h *handle) owning(ctx context.Context, reset bool) (*handle, error) {
	b, fresh := h.backend, *h
	var last error = &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "Somebody goes on marking the machine as the earlier product did."}
	for range attempts {
		m := fresh.machine
		switch {
		case m == nil || m.vm == nil || m.vm.uid != h.vm.uid:
			return nil, redfish.ErrNotFound
		case m.inherits.IsZero(), !m.vm.deleted.IsZero():
			return &fresh, nil
		}
		left := m.inheritance()
		if reset {
			left.hold = nil
		}
		err := b.takeOver(ctx, m, left)
		if err == nil {
			fresh.machine = b.store.get(m.key)
			continue
		}
		again, told := b.judge(m, call{do: annotate}, err)
		if !again {
			return nil, told
		}
		last, fresh.machine = told, b.after(ctx, m)
	}
	return nil, last
}

// takeOver takes over what has not changed for a while.
func (w *worker) takeOver(ctx context.Context, m *machine) error {
	b := w.backend
	if left := m.inherits.Add(b.TakeOverAfter).Sub(b.Now()); left > 0 {
		w.queue.AddAfter(m.key, left)
		return nil
	}
	s := step{key: m.key, kind: "take over"}
	if !m.vm.deleted.IsZero() || w.waits(s) {
		return nil
	}
	err := b.takeOver(ctx, m, m.inheritance())
	switch {
	case err == nil:
		b.patience.took(s)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		return fmt.Errorf("taking over from the earlier product: %w", err)
	}
}

// takeOver puts our own notes in the place of the earlier product's marks, in one call that leaves the VM's spec as it
// is. What that lacks follows from the notes.
func (b *Backend) takeOver(ctx context.Context, m *machine, left inheritance) error {
	var e edit
	if left.boot != nil {
		left.boot.Yields = b.inheritsYielding(ctx, m, left.boot)
		e.note(m, markers.Boot, left.boot.String())
	}
	if left.cd != nil {
		left.cd.Unverified = !left.cd.verifiesNext(!b.media.Load().Unverified)
		if err := b.canImport(m.namespace); err != nil && left.cd.State == mediaImporting {
			left.fail(err.Error(), b.Now())
		}
		e.note(m, markers.MediaCd, left.cd.String())
	}
	if left.hold != nil {
		e.note(m, markers.PowerOn, left.hold.String())
	}
	// The same marks may have been taken over before, and written again by a product that is still there.
	ops := slices.Concat(sameVersion(m), e.operations(m), m.vm.earlier.removal())
	if err := b.actor.patch(ctx, m, "", ops); err != nil {
		return err
	}
	b.Logger.Info("taken over from the earlier product", "system", m.enhanced(), "namespace", m.namespace,
		"boot", left.boot != nil, "medium", left.cd != nil, "power", left.hold != nil)
	if len(left.dropped) > 0 {
		b.Logger.Warn("marks of the earlier product that mean nothing have been removed", "system", m.enhanced(), "namespace", m.namespace, "marks", left.dropped)
	}
	return nil
}

// inheritsYielding reports whether an override of the earlier product, which puts the CD first in any case, is to come
// behind the disk: its guest would boot the installer again. It does not while that cannot be found out.
func (b *Backend) inheritsYielding(ctx context.Context, m *machine, boot *bootIntent) bool {
	efi, _ := m.firmware()
	if !m.yields(boot, abilities{}, efi) {
		return false
	}
	can, err := b.abilities(ctx, m)
	return err == nil && m.yields(boot, can, efi)
}

// discard removes the claim that the earlier product has made for an image, with what fills it, and then the note of
// it. What it did not make, or what the cluster does not let the service remove, is left.
func (b *Backend) discard(ctx context.Context, m *machine, device redfish.MediaID) error {
	next := *m.medium(device)
	err := b.discardClaim(ctx, m, next.Earlier)
	switch {
	case err == nil, apierrors.IsNotFound(err), apierrors.IsConflict(err): // it has gone, and another has its name
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		if refusedByRBAC(err) {
			b.rights.lacks(rightDiscard, m.namespace)
		}
		b.Logger.Warn("a volume of the earlier product is left", "system", m.enhanced(), "namespace", m.namespace, "claim", next.Earlier, "err", err)
	default:
		return err
	}
	next.Earlier = ""
	return b.setMedium(ctx, m, device, &next)
}

func (b *Backend) discardClaim(ctx context.Context, m *machine, name string) error {
	claims := b.actor.kube.CoreV1().PersistentVolumeClaims(m.namespace)
	claim, err := claims.Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err //nolint:wrapcheck // the caller looks at its kind
	}
	if owner, labelled := claim.Labels[markers.EarlierOwner]; labelled && owner != m.name || !labelled && !earlierClaim(m.name, name) {
		return nil
	}
	if err := b.discardFillers(ctx, m, claim); err != nil {
		return err
	}
	return claims.Delete(ctx, name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &claim.UID}}) //nolint:wrapcheck // likewise
}

// discardFillers removes what fills a claim: a pod that the earlier product has made for the machine, or the source that
// CDI populates it from. Other pods may use the claim too; it goes when they have ended.
func (b *Backend) discardFillers(ctx context.Context, m *machine, claim *corev1.PersistentVolumeClaim) error {
	pods := b.actor.kube.CoreV1().Pods(m.namespace)
	list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: markers.EarlierOwner})
	if err != nil {
		return err //nolint:wrapcheck // the caller looks at its kind
	}
	uses := func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim.Name
	}
	for i := range list.Items {
		pod := &list.Items[i]
		if pod.Labels[markers.EarlierOwner] != m.name || !slices.ContainsFunc(pod.Spec.Volumes, uses) {
			continue
		}
		err := pods.Delete(ctx, pod.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}})
		if err != nil && !apierrors.IsNotFound(err) {
			return err //nolint:wrapcheck // likewise
		}
	}
	source := "/apis/cdi.kubevirt.io/v1beta1/namespaces/" + m.namespace + "/volumeimportsources/" + claim.Name + "-populator"
	_, err = answer(b.actor.raw.Delete().AbsPath(source).Do(ctx))
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
