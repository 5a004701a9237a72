package plan

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestEFIVariablesArePersistentAgainAfterATimeWithBIOS(t *testing.T) {
	d := defined(t, []string{"root=disk"})
	d.write([]byte(strings.Replace(string(d.doc), `"efi":{}`, `"efi":{"persistent":true}`, 1)))
	d.change(redfish.Change{UEFI: new(false)})
	d.change(modeltest.Override(redfish.BootOnce, redfish.BootHdd))
	d.boot()
	d.change(redfish.Change{UEFI: new(true)})
	require.True(t, d.machine().VM.Template.Present.Persistent)
	require.Empty(t, d.machine().VM.Annotations.Boot)
}

// A disk of unknown content may hang a BIOS, by a partition table without boot code.
func TestTheFallbackGoesByTheFirmwareOfTheNextStart(t *testing.T) {
	d := defined(t, strings.Fields("root=disk no-gates"))
	d.step([]string{"+cd"})
	change := modeltest.Override(redfish.BootOnce, redfish.BootCd)
	change.UEFI = new(false)
	d.change(change)
	require.Equal(t, "CD:1 root:2", d.brief())
	d.change(redfish.Change{UEFI: new(true)})
	require.Equal(t, "root:1 CD:2", d.brief())
}

func TestTheFallbackEndsWhenTheMachineRunsBeforeItHasAMedium(t *testing.T) {
	d := defined(t, strings.Fields("root=blank:1 net=nic:2 no-gates"))
	d.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
	d.boot() // and is installed from the network
	d.step([]string{"+cd"})
	require.Equal(t, "CD:1 root:2 net:3", d.brief())
}

func TestTheFallbackServesRunStrategiesWithoutANextInstance(t *testing.T) {
	for vm, want := range map[string]string{"root=blank Manual powers-off": "root:1 CD:2", "root=disk Manual powers-off": "CD:1 root:2"} {
		d := defined(t, strings.Fields(vm))
		d.step([]string{"+cd"})
		d.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
		require.Equal(t, want, d.brief(), vm)
	}
}

func TestAGuestThatRebootsIntoBootNextAgainSaysSo(t *testing.T) {
	for kind, vm := range map[redfish.BootSource]string{redfish.BootHdd: "a=disk:1 b=disk:2 Manual", redfish.BootPxe: "a=nic:1 b=nic:2 Manual powers-off"} {
		d := defined(t, strings.Fields(vm))
		d.change(bootNext(redfish.BootOnce, kind, "b"))
		d.boot()
		d.lay()
		require.NotEmpty(t, described(d.machine(), nil).Status.Conditions, vm)
	}
}
