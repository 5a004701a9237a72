package kubevirt

import (
	"maps"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// configure is what a change of the configuration takes; empty when everything is as asked. It is a pure function:
// the tables of its tests are the specification.
func configure(m *machine, change redfish.Change, can abilities) (edit, error) {
	switch {
	case !m.vm.deleted.IsZero():
		return edit{}, conflict("The machine is being deleted.")
	case m.boot.foreign():
		return edit{}, conflict("A newer version of the service has configured the machine's boot.")
	}
	firmware, err := configureFirmware(m, change)
	if err != nil {
		return edit{}, err
	}
	boot, err := configureBoot(m, change, can)
	if err != nil {
		return edit{}, err
	}
	if efi, _ := m.firmware(); change.UEFI != nil && *change.UEFI != efi {
		boot.Persistent, boot.Restart = efi && m.firmwareSource().written.persistent, ""
		if m.vmi == nil && boot.armed() { // else an instance may carry it as it is
			boot.Yields = m.yields(boot, can, *change.UEFI)
		}
	}
	if change.Order != nil {
		if boot, err = reorder(m, boot, change.Order); err != nil {
			return edit{}, err
		}
	}
	e := edit{spec: firmware}
	if concernsBoot(change) { // also one that repeats what is so: somebody may have taken it out of the template
		devices := layout(m, boot, m.wantedDrives(can), can)
		e.spec, e.notes = append(e.spec, devices.spec...), devices.notes
	}
	return e, nil
}

// concernsBoot reports whether the change is one of the override, its mode or the order.
func concernsBoot(change redfish.Change) bool {
	return change.Enabled != nil || change.Target != nil || change.Next != nil || change.UEFI != nil || change.Order != nil
}

func conflict(reason string) error {
	return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: reason}
}

func invalid(reason string) error { return &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: reason} }

// configureBoot is the override as it is to be; the present one when nothing changes, so that one that is about to
// be carried out is not armed anew.
func configureBoot(m *machine, change redfish.Change, can abilities) (*bootIntent, error) {
	was := m.override()
	is := *was
	if change.Enabled != nil {
		is.Enabled = *change.Enabled
	}
	if change.Target != nil {
		is.Target = *change.Target
		if !slices.Contains(m.targets(), is.Target) {
			return nil, invalid("The machine has nothing to boot " + string(is.Target) + " from.")
		}
	}
	if change.Next != nil {
		is.Next = bootChoice(*change.Next)
	}
	if is.Enabled == was.Enabled && is.Target == was.Target && (is.Next == was.Next || is.Target != redfish.BootNext) {
		return &is, nil
	}
	if err := checkNext(m, &is); err != nil {
		return nil, err
	}
	armed := is.disarmed()
	armed.Enabled, armed.Target, armed.Next = is.Enabled, is.Target, is.Next
	if armed.armed() && armed.Enabled == redfish.BootOnce {
		armed.Since, armed.Generation = max(m.vm.version, m.newest), m.vm.generation
		if m.vmi != nil {
			armed.Instance = m.vmi.uid
		}
		efi, _ := m.firmware()
		armed.Yields = m.yields(armed, can, efi)
	}
	return armed, nil
}

// checkNext refuses an override by BootNext that cannot be carried out (ComputerSystem.Boot.BootNext).
func checkNext(m *machine, b *bootIntent) error {
	switch {
	case !b.armed() || b.Target != redfish.BootNext:
		return nil
	case b.Enabled != redfish.BootOnce:
		return invalid("UefiBootNext holds for one boot: BootSourceOverrideEnabled has to be Once.")
	case len(m.bootOrder().firstBy(b)) == 0:
		return invalid("UefiBootNext needs one of BootOrder in BootNext.")
	default:
		return nil
	}
}

// reorder gives the user's devices, and our CD among them, another order for good.
func reorder(m *machine, b *bootIntent, ids []string) (*bootIntent, error) {
	now := m.bootOrder()
	var want bootDevices
	for _, id := range ids {
		i := slices.IndexFunc(now, func(d *bootDevice) bool { return d.name == id && !slices.Contains(want, d) })
		if i < 0 {
			return nil, invalid("The boot order names " + id + ", which is no boot option, or names it twice.")
		}
		want = append(want, now[i])
	}
	switch {
	case len(want) != len(now):
		return nil, invalid("The boot order does not name all boot options.")
	case slices.Equal(want, now):
		return b, nil
	}
	is := *b.withoutRestart()
	is.Disks, is.NICs = maps.Clone(b.Disks), maps.Clone(b.NICs)
	users := func(d *bootDevice) bool { return !d.ours }
	if rank := slices.IndexFunc(want, func(d *bootDevice) bool { return d.ours }); rank >= 0 {
		is.Rank = &rank
		if rank == len(want)-1 {
			is.Rank = nil
		}
	}
	is.rebase(now.having(users), want.having(users))
	return &is, nil
}

// rebase makes the numbers of the devices in their order now those of the devices in the order wanted.
func (b *bootIntent) rebase(now, want bootDevices) {
	if slices.Equal(now, want) {
		return
	}
	numbers := now.numbers()
	for i, d := range want {
		r := rewritten{Was: numbers[i], Is: d.order, Added: d.implicit && d.index >= 0}
		switch {
		case d.kind == redfish.BootPxe && b.NICs == nil:
			b.NICs = map[string]rewritten{d.name: r}
		case d.kind == redfish.BootPxe:
			b.NICs[d.name] = r
		case b.Disks == nil:
			b.Disks = map[string]rewritten{d.name: r}
		default:
			b.Disks[d.name] = r
		}
	}
}
