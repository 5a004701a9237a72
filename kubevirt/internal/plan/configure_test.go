package plan

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// This also holds for a change that arms no override.
func TestPartialChangeKeepsOtherBootProperties(t *testing.T) {
	d := newFakeVM(t, strings.Fields("root=disk net=nic iso=cd"))
	requireBoot := func(enabled redfish.BootOverrideEnabled, target redfish.BootSource, efi bool) {
		t.Helper()
		boot := render.Boot(d.machine())
		next, _ := d.machine().Firmware()
		require.Equal(t, []any{enabled, target, efi}, []any{boot.Enabled, boot.Target, next})
	}
	requireBoot(redfish.BootDisabled, redfish.BootNone, true)
	for _, enabled := range []redfish.BootOverrideEnabled{redfish.BootOnce, redfish.BootContinuous, redfish.BootDisabled} {
		for _, target := range []redfish.BootSource{redfish.BootPxe, redfish.BootHdd, redfish.BootCd, redfish.BootNone} {
			d.configure(modeltest.BootOverride(enabled, target))
			requireBoot(enabled, target, true)
		}
	}
	d.configure(modeltest.BootOverride(redfish.BootContinuous, redfish.BootPxe))
	cd, once, efi := redfish.BootCd, redfish.BootOnce, false
	d.configure(redfish.Change{Target: &cd})
	requireBoot(redfish.BootContinuous, redfish.BootCd, true)
	d.configure(redfish.Change{Enabled: &once})
	requireBoot(redfish.BootOnce, redfish.BootCd, true)
	d.configure(redfish.Change{UEFI: &efi})
	requireBoot(redfish.BootOnce, redfish.BootCd, false)
	require.Equal(t, "iso:1 root:2 Terminate", d.format())
}

// Unlike the other targets, BootNext can select the second NIC or disk.
func TestBootNextPutsItsDeviceFirst(t *testing.T) {
	d := newFakeVM(t, strings.Fields("root=disk:1 data=disk:2 net=nic:3 other=nic:4"))
	original := d.format()
	d.configure(redfish.Change{Next: &redfish.BootDevice{ID: "other", Source: redfish.BootPxe}})
	require.Equal(t, original, d.format(), "BootNext applies only with its target")
	d.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootNext))
	require.Equal(t, "other:1 root:2 data:3 net:4 Terminate", d.format())
	d.configure(redfish.Change{Next: &redfish.BootDevice{ID: "data", Source: redfish.BootHdd}})
	require.Equal(t, "data:1 root:2 net:3 other:4 Terminate", d.format())
	d.configure(modeltest.BootOverride(redfish.BootDisabled, redfish.BootNone))
	require.Equal(t, original, d.format())
	require.Equal(t, "data", render.Boot(d.machine()).Next.ID)
	d.configure(redfish.Change{Next: &redfish.BootDevice{}})
	require.Empty(t, d.machine().VM.Annotations.Boot)
}

func TestInvalidChangesAreRejected(t *testing.T) {
	yes, no := true, false
	once := redfish.BootOnce
	target := func(s redfish.BootSource) redfish.Change { return redfish.Change{Target: &s, Enabled: &once} }
	tests := map[string]struct {
		vm      string
		change  redfish.Change
		wantErr error
	}{
		"network without a NIC":         {"root=disk", target(redfish.BootPxe), redfish.ErrInvalid},
		"disk without a disk":           {"init=cloudinit iso=cd", target(redfish.BootHdd), redfish.ErrInvalid},
		"unknown target":                {"root=disk", target("Floppy"), redfish.ErrInvalid},
		"BootNext without a device":     {"root=disk", target(redfish.BootNext), redfish.ErrInvalid},
		"BootNext is not a boot option": {"root=disk net=nic", bootNext(once, redfish.BootPxe, "net"), redfish.ErrInvalid},
		"continuous BootNext":           {"root=disk", bootNext(redfish.BootContinuous, redfish.BootHdd, "root"), redfish.ErrInvalid},
		"secure boot with BIOS":         {"root=disk bios", redfish.Change{SecureBoot: &yes}, redfish.ErrInvalid},
		"secure boot and BIOS together": {"root=disk", redfish.Change{SecureBoot: &yes, UEFI: &no}, redfish.ErrInvalid},
		"order with an unknown device":  {"root=disk:1 net=nic:2", redfish.Change{Order: []string{"root", "data"}}, redfish.ErrInvalid},
		"order with a duplicate":        {"root=disk:1 net=nic:2", redfish.Change{Order: []string{"root", "root"}}, redfish.ErrInvalid},
		"incomplete order":              {"root=disk:1 net=nic:2", redfish.Change{Order: []string{"net"}}, redfish.ErrInvalid},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			d := newFakeVM(t, strings.Fields(tc.vm))
			patch, err := Configure(d.machine(), tc.change, d.caps)
			require.ErrorIs(t, err, tc.wantErr)
			require.True(t, patch.IsEmpty())
		})
	}
}

func TestDeletedOrNewerVMIsNotConfigured(t *testing.T) {
	d := newFakeVM(t, strings.Fields("root=disk net=nic"))
	deleted := d.machine()
	deleted.VM.Deleted = modeltest.Noon
	newer := d.machine()
	newer.VM.Annotations.Boot, newer.Boot = `{"v":2}`, model.ParseBootState(`{"v":2}`)
	for name, m := range map[string]*model.Machine{"deleted": deleted, "newer": newer} {
		_, err := Configure(m, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe), d.caps)
		require.ErrorIs(t, err, redfish.ErrConflict, name)
	}
	require.True(t, Template(newer, nil, []model.DesiredDrive{{Device: redfish.MediaCd, Volume: "x"}}, d.caps).IsEmpty())
}

// VMs and VMIs arrive on separate watches, in any order.
func TestStaleVMIDoesNotConsumeANewOverride(t *testing.T) {
	d := newFakeVM(t, strings.Fields("root=disk:1 iso=cd Always"))
	d.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	d.boot()
	first := d.vmi // booted from the CD
	d.syncTemplate()
	d.boot()
	d.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)) // set while the second VMI runs
	stale := d.machine()
	stale.VMI = first
	require.False(t, stale.IsOverrideConsumed(), "the replica's VMI watch lags")
	d.boot()
	require.True(t, d.machine().IsOverrideConsumed())
}

// Where a VM cannot behave like a physical machine, a condition says so and the health stays OK.
func TestConditionsReportTheFallback(t *testing.T) {
	conditions := func(d *fakeVM) string {
		m := d.machine()
		require.Equal(t, redfish.HealthOK, renderSystem(m, nil).Status.Health)
		var texts []string
		for _, c := range renderSystem(m, nil).Status.Conditions {
			// The fake VM is Halted while it boots, and what a new VMI loses has its own tests.
			isAboutLostState := strings.Contains(c.Message, "EFI boot entries") || strings.Contains(c.Message, "MAC address")
			if !strings.Contains(c.Message, "shutting down") && !isAboutLostState {
				texts = append(texts, c.Message)
			}
		}
		return strings.Join(texts, " ")
	}
	d := newFakeVM(t, strings.Fields("root=disk:1 iso=cd no-gates started"))
	require.Empty(t, conditions(d))
	d.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	require.Contains(t, conditions(d), "The installer runs again")
	d.boot()
	require.Contains(t, conditions(d), "boots from Cd again", "before the template is restored")
	d.syncTemplate()
	require.Contains(t, conditions(d), "boots from Cd again", "the template is restored, but the VMI is unchanged")
	d.boot()
	require.Empty(t, conditions(d))

	manual := newFakeVM(t, strings.Fields("root=disk:1 iso=cd Manual powers-off"))
	manual.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	require.Contains(t, conditions(manual), "The installer runs again")

	terminating := newFakeVM(t, strings.Fields("root=disk:1 iso=cd"))
	terminating.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	require.Empty(t, conditions(terminating), "Terminate needs no fallback")
	terminating.boot()
	terminating.syncTemplate()
	require.Empty(t, conditions(terminating))

	blank := newFakeVM(t, strings.Fields("root=blank:1 iso=cd no-gates"))
	blank.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	require.Empty(t, conditions(blank), "the disk boots first once it is installed")
}

func TestDiskFirstFallbackEndsIfTheVMRunsBeforeTheInsert(t *testing.T) {
	d := newFakeVM(t, strings.Fields("root=blank:1 net=nic:2 no-gates"))
	d.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	d.boot() // the guest may be installed over the network
	d.runStep([]string{"+cd"})
	require.Equal(t, "CD:1 root:2 net:3", d.format())
}

func TestDiskFirstFallbackAppliesToGuestsThatPowerOff(t *testing.T) {
	for vm, want := range map[string]string{"root=blank Manual powers-off": "root:1 CD:2", "root=disk Manual powers-off": "CD:1 root:2"} {
		d := newFakeVM(t, strings.Fields(vm))
		d.runStep([]string{"+cd"})
		d.configure(modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
		require.Equal(t, want, d.format(), vm)
	}
}

func TestBootNextThatRepeatsOnRebootIsReported(t *testing.T) {
	for kind, vm := range map[redfish.BootSource]string{redfish.BootHdd: "a=disk:1 b=disk:2 Manual", redfish.BootPxe: "a=nic:1 b=nic:2 Manual powers-off"} {
		d := newFakeVM(t, strings.Fields(vm))
		d.configure(bootNext(redfish.BootOnce, kind, "b"))
		d.boot()
		d.syncTemplate()
		require.NotEmpty(t, renderSystem(d.machine(), nil).Status.Conditions, vm)
	}
}

func TestTargetSelectsAllDevicesOfItsKind(t *testing.T) {
	for devices, want := range map[string]map[string]int64{
		"root=disk:1 a=nic b=nic":           {"a": 1, "b": 2, "root": 3},
		"root=disk:1 a=nic b=nic:3 c=nic:2": {"c": 1, "b": 2, "root": 3},
	} {
		d := newFakeVM(t, strings.Fields(devices))
		patch, err := Configure(d.machine(), modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe), d.caps)
		require.NoError(t, err)
		d.apply(patch)
		require.Equal(t, want, d.bootOrders(), devices)
	}
}

// Another replica's watch may still deliver versions of a VMI that a live read has found deleted.
func TestDeletedVMIDoesNotConsumeANewOverride(t *testing.T) {
	d := newFakeVM(t, strings.Fields("root=disk:1 iso=cd"))
	m := d.machine()
	m.VMIVersion = m.VM.ResourceVersion + 5
	boot, err := configureBoot(m, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd), model.Capabilities{})
	require.NoError(t, err)
	require.Equal(t, m.VMIVersion, boot.Since)
}
