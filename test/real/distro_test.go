package real

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/rand"
)

const (
	distroScripts = "../lab/real/distro/"
	// grub.cfg and preseed.cfg have this address too.
	mirrorAddress  = bridgeIP + ":6280"
	installTimeout = 30 * time.Minute
)

var distroSelected = os.Getenv("LAB_DISTRO") != ""

var (
	// deadEnd matches the title of an installer's dialog, and the places where a failed boot waits for a person.
	deadEnd        = regexp.MustCompile(`\[(!!?|\?)\] \w+|No bootable option|UEFI Interactive Shell|Minimal BASH-like|Dropping to a shell|Kernel panic|emergency mode`)
	screenControls = regexp.MustCompile(`(\x1b\[[0-9;?=]*[A-Za-z]|\x1b[()].|[^\n!-~])+`)
)

func TestDebianBootsAfterItsInstallerAndAfterAPowerCycle(t *testing.T) {
	if !distroSelected {
		t.Skip("needs Debian's installer: make test-distro")
	}
	c := newCluster(t, gatesOff)
	token := serveMirror(t)
	// Debian boots only through its EFI boot entry. boot warns about a VM that would lose it.
	v := c.newVM(t, vmOptions{
		diskImage: c.iso("system"), diskSize: "2Gi", memory: "1Gi",
		domain: "firmware: {bootloader: {efi: {secureBoot: false, persistent: true}}}",
	})
	v.command("power", "on")
	want := []string{"boot system uefi"}
	v.followConsole(want, timeout)
	v.command("power", "off", "--force")

	require.NotContains(t, v.command("boot", "--accept-risk", "DataOverwritten", "--iso", filepath.Join(labState, "distro/debian.iso")), "EFI boot entries")
	want = append(want, "boot debian-installer", "installed", "boot debian "+token+" 1")
	v.followConsole(want, installTimeout)
	require.Equal(t, "Disabled", v.system().Boot.BootSourceOverrideEnabled)

	// The ISO stays inserted, so a wrong boot order would run the installer again.
	v.command("power", "off")
	v.command("power", "on")
	v.followConsole(append(want, "boot debian "+token+" 2"), timeout)

	logs := v.serialLogs()
	require.Len(t, logs, 4, "one VMI each for the earlier system, the installer and Debian's two boots")
	require.Contains(t, logs[2], "reboot: Power down", "Debian has shut down by itself")
	require.Regexp(t, `BdsDxe: starting Boot\w+ "debian"`, logs[3], "Debian's boot entry has outlasted two VMIs")
}

// serveMirror serves the results of build.sh, and returns the token that the installer writes to the disk.
func serveMirror(t *testing.T) string {
	t.Helper()
	token := rand.String(12)
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir(filepath.Join(labState, "distro"))))
	mux.HandleFunc("/token", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, token) })
	serveAt(t, mirrorAddress, mux)
	return token
}

// command runs a command of the product on the VM, and returns its output.
func (v *vm) command(args ...string) string {
	v.t.Helper()
	output := shell.Run(v.t, "kubevirt-redfish", v.commandLine(args...)...)
	v.t.Log(output)
	return output
}

func (v *vm) commandLine(args ...string) []string {
	v.t.Helper()
	return slices.Concat(args, []string{"vm/" + v.name, "-n", v.namespace, "--timeout", timeout.String()}, v.cluster.loginFlags(v.t))
}

// followConsole waits until the boot log is want. It fails with the end of the console as soon as that cannot happen.
func (v *vm) followConsole(want []string, limit time.Duration) {
	v.t.Helper()
	for deadline := time.Now().Add(limit); ; time.Sleep(2 * time.Second) {
		// The earlier system may notice the power button before its power is cut.
		log := slices.DeleteFunc(v.bootLog(), func(line string) bool { return line == "shutdown" })
		tail := consoleTail(strings.Join(v.serialLogs(), ""))
		require.True(v.t, slices.Equal(log, want[:min(len(log), len(want))]), "the guest reports %q, not %q\n%s", log, want, tail)
		if len(log) == len(want) {
			return
		}
		require.Empty(v.t, deadEnd.FindString(tail), "the guest waits for a person\n%s", tail)
		require.True(v.t, time.Now().Before(deadline), "timed out waiting for %q\n%s", want[len(log)], tail)
	}
}

// consoleTail returns the last few screens as plain text.
func consoleTail(console string) string {
	text := screenControls.ReplaceAllString(console[max(0, len(console)-12<<10):], " ")
	return strings.Join(slices.Compact(strings.Split(text, "\n")), "\n")
}
