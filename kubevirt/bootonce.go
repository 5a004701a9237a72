package kubevirt

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// wantsTerminate reports whether the override needs rebootPolicy Terminate. A guest's reboot then ends the VMI, and the
// next VMI has the boot order of that moment. Either KubeVirt or this service must start that VMI.
func (m *machine) wantsTerminate(b *bootIntent, can abilities) bool {
	switch {
	case !can.rebootPolicy, !b.armed():
		return false
	case m.startsAlways():
		return b.Enabled == redfish.BootOnce || !b.ofDisk()
	default:
		return b.bootsInstallerOnce() && m.restartable()
	}
}

// bootsInstallerOnce reports whether the override is for one boot from a CD or the network.
func (b *bootIntent) bootsInstallerOnce() bool { return b.Enabled == redfish.BootOnce && !b.ofDisk() }

// restartable reports whether the service starts the VM after a reboot, because its run strategy does not. KubeVirt
// cannot tell a reboot from a power-off, so the run-strategy annotation opts out guests that power themselves off.
func (m *machine) restartable() bool {
	return !m.startsAlways() && !slices.Contains([]strategy{manual, rerunOnFailure, once}, m.vm.annotations.RunStrategy)
}

// deletedVMI stands for the UID of a VMI that was deleted before its override was consumed.
const deletedVMI = "deleted"

// consumedOverride returns the boot intent after the one boot of its override.
func (m *machine) consumedOverride() *bootIntent {
	next, uid, booted := m.boot.disarmed(), deletedVMI, &m.vm.template
	if m.vmi != nil {
		uid, booted = m.vmi.uid, &m.vmi.hardware
	}
	next.Unused = 0
	if m.boot.bootsInstallerOnce() && booted.rebootPolicy == rebootPolicyTerminate && !m.restartObsolete(uid) {
		next.Restart = uid
	}
	return next
}

// restartObsolete reports whether the end of the VMI with that UID must not be followed by a start.
func (m *machine) restartObsolete(uid string) bool {
	superseded := m.vmi != nil && m.vmi.uid != uid || !m.live() && m.wanted()
	return superseded || m.stopped || m.vm.strategy == halted || !m.restartable()
}

// restartDue reports whether the VMI that carried a one-time override has ended without a stop request.
func (m *machine) restartDue() bool {
	uid := m.override().Restart
	return uid != "" && !m.live() && !m.restartObsolete(uid)
}

// restartDecided reports whether the restart that is stored on the VM is due or obsolete.
func (m *machine) restartDecided() bool {
	if m == nil || m.vm == nil || m.boot == nil || m.boot.Restart == "" || m.hold.waiting() {
		return false
	}
	return !m.live() || m.restartObsolete(m.boot.Restart)
}

func (b *bootIntent) withoutRestart() *bootIntent {
	next := *b
	next.Restart = ""
	return &next
}

// removeRestart returns the patch that removes the pending restart.
func (m *machine) removeRestart() edit {
	next := m.override().withoutRestart()
	if can := m.asItIs(); m.spent() {
		return layout(m, next, m.wantedDrives(can), can)
	}
	var e edit
	e.note(m, markers.Boot, next.String())
	return e
}

// reconcileRestart replaces a due restart with a pending start in one patch, or removes an obsolete restart. It decides
// on a live read, because the VMI watch may not yet have delivered the VMI that another replica named.
func (b *Backend) reconcileRestart(ctx context.Context, m *machine) error {
	s := step{key: m.key, kind: "restart", from: m.vm.annotations.Boot}
	if !m.restartDecided() || b.worker.waits(s) {
		return nil
	}
	b.patience.took(s)   // also on failure: the live read queues the VM again
	b.store.doubt(m.key) // so that the read cannot bring back a VMI that is deleted meanwhile
	if err := b.look(ctx, m); err != nil {
		return err
	}
	if m = b.store.get(m.key); !m.restartDecided() {
		return nil
	}
	e := m.removeRestart()
	if m.restartDue() {
		e.note(m, markers.PowerOn, newHold(m, b.NewID(), redfish.ResetOn, b.Now()).String())
	}
	if err := b.actor.edit(ctx, m, e); err != nil {
		return fmt.Errorf("failed to update the restart after a one-time boot: %w", err)
	}
	return nil
}

// losesAlways reports whether the override relies on run strategy Always while an admission webhook, such as
// Harvester's, gives the VM another one when it starts.
func (b *Backend) losesAlways(ctx context.Context, m *machine, can abilities) bool {
	if boot := m.override(); m.vm.strategy != halted || boot.bootsInstallerOnce() || !m.wantsTerminate(boot, can) {
		return false
	}
	started, err := b.actor.dryRun(ctx, m, strategyOps(m, always))
	return err == nil && started.Spec.RunStrategy != "" && started.Spec.RunStrategy != always
}
