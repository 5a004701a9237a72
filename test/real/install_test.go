package real

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// The firmwares, as the guest names them.
const (
	bios       = "bios"
	uefi       = "uefi"
	secureBoot = "secureboot"
)

type imageSource int

const (
	plainHTTP       imageSource = iota
	unverifiedHTTPS             // CDI 1.65 always verifies, so this takes the product's own importer
	httpsWithCA
)

type installation struct {
	firmware      string
	source        imageSource
	runStrategy   kubevirtv1.VirtualMachineRunStrategy
	startedBefore bool // with nothing to boot
	persistentEFI bool
}

func TestISOInstallsOnceWithGatesOn(t *testing.T) {
	testInstallations(t, gatesOn, map[string]installation{
		"BIOS HTTP":                    {firmware: bios, source: plainHTTP},
		"UEFI unverified HTTPS Manual": {firmware: uefi, source: unverifiedHTTPS, runStrategy: kubevirtv1.RunStrategyManual},
		"UEFI persistent HTTP":         {firmware: uefi, source: plainHTTP, persistentEFI: true},
		// KubeVirt starts such a VM when it is created.
		"BIOS CA bundle RerunOnFailure": {firmware: bios, source: httpsWithCA, runStrategy: kubevirtv1.RunStrategyRerunOnFailure, startedBefore: true},
	})
}

func TestISOInstallsOnceWithGatesOff(t *testing.T) {
	testInstallations(t, gatesOff, map[string]installation{
		"UEFI HTTP":                            {firmware: uefi, source: plainHTTP},
		"BIOS unverified HTTPS started before": {firmware: bios, source: unverifiedHTTPS, startedBefore: true},
		"UEFI persistent CA bundle":            {firmware: uefi, source: httpsWithCA, persistentEFI: true},
	})
}

func testInstallations(t *testing.T, disabled gates, cases map[string]installation) {
	c := newCluster(t, disabled)
	for _, namespace := range []string{c.namespace, c.caNamespace} {
		kubectl(t, "-n", namespace, "apply", "-f", "../../manifests/rbac/console.yaml")
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			v, media := tc.prepare(t, c)
			v.bootOnce(media)
			installer := await(t, "the first VMI", v.vmi, (*kubevirtv1.VirtualMachineInstance).IsRunning).UID

			want := []string{"boot installer " + tc.firmware, "installed", "boot system " + tc.firmware}
			require.Equal(t, want, await(t, "the second boot", v.bootLog, func(log []string) bool { return len(log) >= len(want) }))
			v.awaitAgent("system")

			require.Equal(t, want, v.bootLog())
			diskFirst := disabled == gatesOff && !tc.startedBefore
			require.Equal(t, diskFirst, v.vmi().UID == installer, "the reboot needs a new VMI unless the blank disk came first")
			system := v.system()
			require.Equal(t, "On", system.PowerState)
			require.Equal(t, "Disabled", system.Boot.BootSourceOverrideEnabled)
			if tc.runStrategy != "" {
				require.EqualValues(t, tc.runStrategy, v.runStrategy())
			}
			v.requireNoInstallerAfterDiskFailure(tc.firmware)
		})
	}
}

// nothingToBoot matches what SeaBIOS and OVMF print when they have tried every device.
var nothingToBoot = regexp.MustCompile(`No bootable (device|option)`)

// requireNoInstallerAfterDiskFailure has the installed system erase itself and reboot, with the ISO still inserted. Its VMI may
// be older than the end of the installation, and then has the ISO behind the disk.
func (v *vm) requireNoInstallerAfterDiskFailure(firmware string) {
	v.t.Helper()
	want := v.bootLog()
	v.t.Logf("the installed system's VMI has the ISO in its boot order: %t", triesImage(&v.vmi().Spec))
	v.awaitSpentImage()
	if firmware == bios { // the server has SeaBIOS write to the serial console only during an installation
		kubectl(v.t, "-n", v.namespace, "patch", "vm", v.name, "--type=merge",
			"-p", `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":{"bios":{"useSerial":true}}}}}}}}`)
	}
	v.openSerial().send("dd if=/dev/zero of=/dev/vda bs=1M count=64 conv=fsync && reboot -f\r")

	v.requireNothingBootsAfter(want)
	require.False(v.t, triesImage(&v.vmi().Spec) && hasImage(&v.vmi().Spec))
	require.Equal(v.t, firmware == bios, hasImage(&v.vmi().Spec), "OVMF finds even an ISO without a bootOrder")
	require.True(v.t, v.cd().Inserted)
}

func hasImage(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return slices.ContainsFunc(spec.Volumes, func(volume kubevirtv1.Volume) bool { return volume.Name == markers.CdDisk })
}

// requireNothingBootsAfter waits until the firmware of the last VMI has given up, with only these boots before.
func (v *vm) requireNothingBootsAfter(boots []string) {
	v.t.Helper()
	await(v.t, "the firmware to give up", func() string {
		log := slices.DeleteFunc(v.bootLog(), func(line string) bool { return line == "erased" || line == "shutdown" })
		require.Equal(v.t, boots, log, "something has booted")
		return v.lastConsole()
	}, nothingToBoot.MatchString)
}

// lastConsole returns the end of the last VMI's serial console.
func (v *vm) lastConsole() string {
	v.t.Helper()
	logs := append([]string{""}, v.serialLogs()...)
	return consoleTail(cursorMove.ReplaceAllString(logs[len(logs)-1], ""))
}

// prepare returns a VM that is off, and the parameters of InsertMedia.
func (tc installation) prepare(t *testing.T, c *cluster) (*vm, object) {
	t.Helper()
	options := vmOptions{runStrategy: tc.runStrategy, domain: firmwareYAML(bios, "shell")}
	media := object{"Image": c.httpsISO}
	if tc.firmware == uefi {
		options.domain = fmt.Sprintf("firmware: {serial: shell, bootloader: {efi: {secureBoot: false, persistent: %t}}}", tc.persistentEFI)
	}
	switch tc.source {
	case plainHTTP:
		media["Image"] = c.httpISO
	case httpsWithCA:
		options.namespace = c.caNamespace
	}
	v := c.newVM(t, options)
	v.call(http.MethodPatch, "VirtualMedia/Cd", object{"VerifyCertificate": tc.source != unverifiedHTTPS})
	if tc.startedBefore {
		v.resetUntil("On", "On")
		v.resetUntil("ForceOff", "Off")
	}
	return v, media
}
