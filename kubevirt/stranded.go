package kubevirt

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// awaited are the drives of ours for whose volumes the instance may still wait.
func (m *machine) awaited() []slot {
	if !m.live() || m.ending() || m.vmi.ran() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.vmi.hardware.slots), func(s slot) bool {
		return s.claim == "" || m.vmi.node != "" && !s.hotpluggable // its launcher runs, and has it
	})
}

// stranded reports whether the instance waits for a volume of ours that will not come: its import, which began with the
// start, has failed, or the medium was ejected. KubeVirt lets such an instance wait for ever.
func (m *machine) stranded() bool {
	return slices.ContainsFunc(m.awaited(), func(s slot) bool {
		i := m.medium(s.device)
		inserted := i.is(mediaReady) && s.claim == m.volumeInTemplate(s.device, i)
		if inserted {
			return s.hotpluggable && !i.Hot // see unpinStep
		}
		return !m.vm.template.holds(s.claim) && !slices.ContainsFunc(m.dataVolumes(), func(v *volumeRecord) bool {
			return v.name == s.claim && v.deleted.IsZero() && v.phase == volumeSucceeded
		})
	})
}

// lacksBootMedium reports whether the override asks for our CD, whose import has failed.
func (m *machine) lacksBootMedium() bool {
	return m.medium(redfish.MediaCd).is(mediaFailed) && m.bootsOurCD()
}

func (m *machine) bootsOurCD() bool {
	b := m.override()
	return b.armed() && b.aimsAt(redfish.BootDevice{ID: diskNames[redfish.MediaCd], Source: redfish.BootCd})
}

// rescueCall halts the machine of a stranded instance. Its start becomes a held power-on, which has failed where the
// medium was to be booted. The call tests that the VM has not changed at all: any reset or insertion comes first.
func rescueCall(m *machine, id string, now time.Time) call {
	c := call{do: setStrategy, to: halted, hold: newHold(m, id, redfish.ResetOn, now), edit: edit{spec: sameVersion(m)}}
	if m.vm.strategy != always {
		c.keep = m.vm.strategy
	}
	if boot := *m.override(); boot.Yields && boot.carriedBy(&m.vmi.hardware) {
		boot.Unused = m.vm.observed
		c.edit.note(m, markers.Boot, boot.String())
	}
	if m.lacksBootMedium() {
		c.hold = c.hold.ended(holdFailed, importFailed+m.medium(redfish.MediaCd).Message, now)
	}
	return c
}

// rescue ends a stranded instance. It looks at it first: by now it may run, and an eject never ends a guest.
func (b *Backend) rescue(ctx context.Context, m *machine) error {
	// With a request, or while it seems Halted, the VM has yet to show that its start was served.
	settled := len(m.vm.requests) == 0 && m.vm.strategy != halted && !m.hold.waiting() && m.vm.deleted.IsZero()
	if !settled || !m.stranded() || !b.store.readsVolumes(m.namespace) {
		return nil
	}
	found, _, err := lookFor[wireVMI, *vmiRecord](ctx, b.actor, instancePath(m.namespace), m.name)
	if err != nil || len(found) == 0 || found[0].version != m.vmi.version {
		return err // else the watch brings it back
	}
	c := rescueCall(m, b.NewID(), b.Now())
	if err := b.actor.act(ctx, m, c); err != nil {
		return fmt.Errorf("ending a start whose medium has gone: %w", err)
	}
	b.Logger.Warn("a start was ended, since its medium has gone", "system", m.enhanced(), "namespace", m.namespace, "again", c.hold.waiting())
	return nil
}
