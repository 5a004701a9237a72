package kubevirt

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Configure is part of [redfish.Machine].
func (h *handle) Configure(ctx context.Context, change redfish.Change) error {
	if err := h.permit(ctx, toConfigure); err != nil {
		return err
	}
	h, err := h.owning(ctx, false)
	if err != nil {
		return err
	}
	b, m := h.backend, h.machine
	var last error
	for range attempts {
		if m != nil && m.vm != nil && m.ahead() {
			m = b.after(ctx, m) // an instance that is starting must not be taken for the one that the override is for
		}
		if m == nil || m.vm == nil || m.vm.uid != h.vm.uid {
			return redfish.ErrNotFound
		}
		e, err := b.configuration(ctx, m, change)
		if err != nil {
			return err
		}
		err = b.actor.edit(ctx, m, e)
		if err == nil {
			return nil
		}
		again, told := b.judge(m, call{do: arrange}, err)
		if !again {
			return told
		}
		last = told
		m = b.after(ctx, m)
	}
	return last
}

// configuration is what a change takes, with what KubeVirt can do if that matters.
func (b *Backend) configuration(ctx context.Context, m *machine, change redfish.Change) (edit, error) {
	var can abilities
	if concernsBoot(change) {
		var err error
		if can, err = b.abilities(ctx, m); err != nil {
			_, told := b.judge(m, call{do: arrange}, err)
			return edit{}, told
		}
	}
	return configure(m, change, can)
}

// configured reports whether there is anything of ours in the template, or should be.
func (m *machine) configured() bool {
	return m.boot != nil || m.hasMedia()
}

// arranging is what the template lacks of what the next start is to find there: somebody, a tool that restores the
// definition it knows above all, has taken it out. It is put back before a start of ours only, so that nobody is
// fought with meanwhile.
func (b *Backend) arranging(ctx context.Context, m *machine) edit {
	if !m.configured() {
		return edit{}
	}
	can, err := b.abilities(ctx, m)
	if err != nil {
		b.Logger.Warn("what KubeVirt can do is not known: the boot orders are all that is put right before the start",
			"namespace", m.namespace, "system", m.enhanced(), "err", err)
		can = m.asItIs()
	}
	if b.losesAlways(ctx, m, can) {
		can.rebootPolicy = false
	}
	return layout(m, nil, m.wantedDrives(can), can)
}

// restore gives back what was changed for an override that has had its boot, and updates one that no longer suits the VM.
func (b *Backend) restore(ctx context.Context, m *machine) error {
	if !m.spent() && !m.terminates() && !m.diskFirstChanged() || !m.vm.deleted.IsZero() || b.worker.waits(restoring(m)) {
		return nil
	}
	return b.giveBack(ctx, m)
}

func restoring(m *machine) step {
	return step{key: m.key, kind: "restore", from: m.vm.annotations.Boot}
}

// spend writes that the override has had its boot, before a reset ends the instance that proves it, and returns the
// machine as it is then. A failure does not hold up the reset: the worker tries on.
func (b *Backend) spend(ctx context.Context, m *machine) *machine {
	ctx, cancel := context.WithTimeout(ctx, b.ShowTimeout)
	defer cancel()
	if err := b.giveBack(ctx, m); err != nil && overtaken(err) {
		return b.after(ctx, m)
	}
	return b.store.get(m.key)
}

// giveBack is restore without delay.
func (b *Backend) giveBack(ctx context.Context, m *machine) error {
	can, err := b.abilities(ctx, m)
	if err != nil {
		can = m.asItIs()
	}
	if !m.spent() && !m.overstays(can) && !m.diskFirstChanged() {
		return nil
	}
	err = b.actor.edit(ctx, m, layout(m, nil, m.wantedDrives(can), can))
	switch {
	case err == nil:
		b.patience.took(restoring(m))
		if m.spent() {
			b.Logger.Info("boot override has ended", "system", m.enhanced(), "namespace", m.namespace)
		}
		return nil
	case apierrors.IsNotFound(err):
		return nil
	default:
		b.known.wrong(err)
		return err //nolint:wrapcheck // only retried
	}
}

// asItIs are abilities with which our drives and the reboot policy stay as they are.
func (m *machine) asItIs() abilities {
	can := abilities{rebootPolicy: m.terminates()}
	for _, s := range m.vm.template.slots {
		can.emptyTray = can.emptyTray || s.hotpluggable || s.claim == ""
	}
	return can
}
