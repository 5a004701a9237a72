package real

import (
	"fmt"
	"image"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

const closeTakenOver = 4409

// vncOnlyRole gets a request for a screenshot past the API server, but not past virt-api.
const vncOnlyRole = `
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: vnc-only}
rules: [{apiGroups: [subresources.kubevirt.io], resources: [virtualmachineinstances/vnc], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: vnc-only}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: vnc-only}
subjects: [{kind: ServiceAccount, name: kubevirt-redfish, namespace: kubevirt-redfish}]
`

// consoles is a VM with the URIs that its ComputerSystem advertises.
type consoles struct {
	*vm
	serial, graphical, screenshot string
}

// The steps share one VM and run in order, because emulated boots are slow.
func TestConsoles(t *testing.T) {
	v := newCluster(t, gatesOn).newVM(t, vmOptions{domain: "firmware: {serial: shell}"})
	system := v.system()
	c := consoles{v, system.SerialConsole.WebSocket.ConsoleURI, system.Oem.KubeVirt.GraphicalConsoleURI, system.Oem.KubeVirt.ScreenshotURI}
	v.resetUntil("On", "On") // with nothing to boot

	require.True(t, t.Run("the missing role is named", c.testMissingRole))
	kubectl(t, "-n", v.namespace, "apply", "-f", "../../manifests/rbac/console.yaml")
	require.True(t, t.Run("the firmware is on the screen", c.testFirmware))
	require.True(t, t.Run("a second client takes over", c.testTakeover))
	v.resetUntil("ForceOff", "Off")
	t.Run("consoles follow an installation", c.testInstallation)
}

func (c consoles) open(t *testing.T, uri string) *socket {
	t.Helper()
	return c.cluster.dialBMC(t, c.cluster.bmc+uri)
}

func (c consoles) testMissingRole(t *testing.T) {
	for uri, subresource := range map[string]string{c.serial: "console", c.graphical: "vnc", c.screenshot: "vnc"} {
		require.Contains(t, c.open(t, uri).awaitClose(websocket.CloseInternalServerErr), "virtualmachineinstances/"+subresource, uri)
	}

	create(t, c.namespace, vncOnlyRole)
	startVNC(c.open(t, c.graphical))
	require.Contains(t, c.open(t, c.screenshot).awaitClose(websocket.CloseInternalServerErr), "vnc/screenshot")
	kubectl(t, "-n", c.namespace, "delete", "rolebinding", "vnc-only")
}

func awaitLines(t testing.TB, read func() image.Image, lines ...string) {
	t.Helper()
	await(t, fmt.Sprintf("%q on the screen", lines), func() bool { return showsLines(read(), lines...) }, func(shown bool) bool { return shown })
}

func (c consoles) testFirmware(t *testing.T) {
	seaBIOS := []string{"SeaBIOS (version ", "Boot failed: not a bootable disk", "No bootable device."}
	client := startVNC(c.open(t, c.graphical))
	awaitLines(t, client.readScreen, seaBIOS...)

	screenshot := c.open(t, c.screenshot).readScreenshot()
	require.True(t, showsLines(screenshot, seaBIOS...))
	require.False(t, showsLines(screenshot, "No bootable driver."), "showsLines tells texts apart")
	require.True(t, showsLines(client.readScreen(), seaBIOS...), "a screenshot leaves the VNC client connected")
}

func (c consoles) testTakeover(t *testing.T) {
	replicas := strings.Fields(kubectl(t, "-n", "kubevirt-redfish", "get", "pods", "-l", "app.kubernetes.io/component=server", "-o",
		`jsonpath={range .items[*]}https://{.status.podIP}:8443 {end}`))
	require.Len(t, replicas, 2)
	connect := func(replica int) *vnc { return startVNC(c.cluster.dialBMC(t, replicas[replica]+c.graphical)) }

	first, sameReplica, otherReplica := connect(0), connect(0), connect(1)
	virtctl := startVNC(c.dialKubeVirt(t, "vnc"))
	for _, replaced := range []*vnc{first, sameReplica, otherReplica} {
		replaced.awaitClose(closeTakenOver)
	}
	awaitLines(t, virtctl.readScreen, "No bootable device.") // no replica has taken it back
}

func (c consoles) testInstallation(t *testing.T) {
	v := *c.vm
	v.t = t
	serial, graphical, screenshots := c.open(t, c.serial), c.open(t, c.graphical), c.open(t, c.screenshot)
	v.bootOnce(object{"Image": v.cluster.httpISO})
	installer := await(t, "the first VMI", v.vmi, (*kubevirtv1.VirtualMachineInstance).IsRunning).UID
	startVNC(graphical)
	serial.awaitText("GUEST boot installer")

	graphical.awaitClose(websocket.CloseServiceRestart) // the installer reboots
	reconnected := startVNC(c.open(t, c.graphical))
	serial.awaitText("GUEST boot system")
	require.NotEqual(t, installer, v.vmi().UID)
	fromDisk := []string{"Booting from Hard Disk...", "GRUB loading."}
	awaitLines(t, reconnected.readScreen, fromDisk...)
	for shown := false; !shown; { // the installer's screens come first
		shown = showsLines(screenshots.readScreenshot(), fromDisk...)
	}

	serial.awaitText("GUEST shell")
	serial.awaitText("# ")
	requireShell(serial)
	virtctl := c.dialKubeVirt(t, "console")
	serial.awaitClose(closeTakenOver)
	requireShell(virtctl)
}

// requireShell types a product, whose result an echo of the input does not contain.
func requireShell(serial *socket) {
	serial.t.Helper()
	a, b := 1000+rand.N(1000), 1000+rand.N(1000)
	serial.send(fmt.Sprintf("echo product=$((%d * %d))\r", a, b))
	serial.awaitText(fmt.Sprintf("product=%d\r\n", a*b))
}
