package real

import (
	"image"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func debianISO(name string) string { return filepath.Join(labState, "image/debian-isos", name) }

// requireBootFails runs boot, which must fail with the text.
func (v *vm) requireBootFails(iso, text string) {
	v.t.Helper()
	out, err := shell.Command(v.t.Context(), "kubevirt-redfish", v.commandLine("boot", "--iso", iso)...).CombinedOutput()
	v.t.Logf("%s", out)
	require.Error(v.t, err)
	require.Contains(v.t, string(out), text)
}

// requireBoots runs boot, and waits for the image to show itself.
func (v *vm) requireBoots(iso string, awaitImage func(*vm)) {
	v.t.Helper()
	require.Contains(v.t, v.command("boot", "--iso", iso), "started with the image")
	awaitImage(v)
}

// cursorMove matches what SeaBIOS inserts into a word if its timer fires after a boot loader has drawn a character, but
// before the loader has advanced the cursor. The firmware's own messages do both in one call.
var cursorMove = regexp.MustCompile(`\x1b\[\d+;\d+H`)

func printing(text string) func(*vm) {
	return func(v *vm) {
		isPrinted := func() bool {
			return strings.Contains(cursorMove.ReplaceAllString(strings.Join(v.serialLogs(), ""), ""), text)
		}
		await(v.t, text, isPrinted, func(found bool) bool { return found })
	}
}

// awaitBlueScreen recognizes memtest86+, which prints nothing on the serial console. Both firmwares have a black screen.
func awaitBlueScreen(v *vm) {
	screen := v.cluster.dialBMC(v.t, v.cluster.bmc+v.system().Oem.KubeVirt.ScreenshotURI)
	await(v.t, "a blue screen", func() int { return percentBlue(screen.readScreenshot()) }, func(percent int) bool { return percent >= 10 })
}

func percentBlue(screen image.Image) int {
	size, blue := screen.Bounds().Size(), 0
	for i := range size.X * size.Y {
		if r, g, b, _ := screen.At(i%size.X, i/size.X).RGBA(); r == 0 && g == 0 && b > 0x8000 {
			blue++
		}
	}
	return 100 * blue / (size.X * size.Y)
}

const (
	biosOnly = "The image boots only with BIOS, but the VM has UEFI."
	unsigned = `The firmware did not boot the image, and reported "Access Denied`
)

func TestSmallDebianImagesBootOrTheUserIsToldWhyNot(t *testing.T) {
	c := newCluster(t, gatesOff)
	kubectl(t, "-n", c.namespace, "apply", "-f", "../../manifests/rbac/console.yaml")
	const server = "http://" + mirrorAddress + "/"
	serveAt(t, mirrorAddress, http.FileServer(http.Dir(debianISO(""))))
	for name, tc := range map[string]struct {
		awaitImage func(*vm)
		// failures has the reasons by firmware.
		failures map[string]string
	}{
		"ipxe.iso":              {printing("iPXE initialising"), map[string]string{secureBoot: unsigned}},
		"grub-rescue-cdrom.iso": {printing("Welcome to GRUB"), map[string]string{uefi: biosOnly, secureBoot: biosOnly}},
		"memtest86+x64.iso":     {awaitBlueScreen, map[string]string{secureBoot: unsigned}},
	} {
		for _, firmware := range []string{bios, uefi, secureBoot} {
			t.Run(name+" "+firmware, func(t *testing.T) {
				t.Parallel()
				v := c.newVM(t, vmOptions{domain: firmwareYAML(firmware, "none")})
				// memtest86+ can take over before SeaBIOS has ended the line of its announcement, which the log then lacks.
				if name == "memtest86+x64.iso" && firmware == bios {
					require.Regexp(t, "started with the image|could not be confirmed", v.command("boot", "--iso", server+name))
					tc.awaitImage(v)
					return
				}
				switch failure := tc.failures[firmware]; failure {
				case "":
					v.requireBoots(server+name, tc.awaitImage)
				case biosOnly:
					v.requireBootFails(server+name, failure)
					v.requireBootFails(debianISO(name), failure)
					require.Empty(t, v.vmi().UID)
				default:
					v.requireBootFails(server+name, failure)
				}
			})
		}
	}
}

func TestUnsignedImageBootsWithTheSameCommandOnceSecureBootIsOff(t *testing.T) {
	v := newCluster(t, gatesOn).newVM(t, vmOptions{domain: firmwareYAML(secureBoot, "none")})
	v.requireBootFails(debianISO("ipxe.iso"), unsigned)
	kubectl(t, "-n", v.namespace, "patch", "vm", v.name, "--type=merge", "-p",
		"spec: {template: {spec: {domain: {firmware: {bootloader: {efi: {secureBoot: false}}}}}}}")
	v.requireBoots(debianISO("ipxe.iso"), printing("iPXE initialising"))
}
