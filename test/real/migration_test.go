package real

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// filesystemDiscs is for the gates on, because the lab's nodes cannot hotplug a Block volume.
const filesystemDiscs = "datavolume: {storage_class: lab-rwx}"

func TestMigrationKeepsPowerDiscOverrideAndConsolesWithGatesOff(t *testing.T) {
	testMigrations(t, newCluster(t, gatesOff))
}

func TestMigrationKeepsPowerDiscOverrideAndConsolesWithGatesOn(t *testing.T) {
	testMigrations(t, newClusterWithConfig(t, gatesOn, filesystemDiscs))
}

// The disc of testMigrations is never hotplugged, because it is inserted into a running VM without a drive.
func TestMigrationKeepsAHotpluggedDisc(t *testing.T) {
	c := newClusterWithConfig(t, gatesOn, filesystemDiscs)
	v := c.newMigratableVM(t)
	v.bootOnce(object{"Image": c.httpISO})
	v.awaitAgent("installer")
	require.True(t, slices.ContainsFunc(v.vmi().Status.VolumeStatus, func(s kubevirtv1.VolumeStatus) bool { return s.HotplugVolume != nil }))
	requireInstallerDisc(v.migrate(bmcState{power: "On", override: "Disabled None", image: c.httpISO, inserted: true}))
	v.eject()
	v.awaitGuest("disc none")
}

// newMigratableVM has a bootable disk, and consoles that the server may open.
func (c *cluster) newMigratableVM(t *testing.T) *vm {
	t.Helper()
	kubectl(t, "-n", c.namespace, "apply", "-f", "../../manifests/rbac/console.yaml")
	// The default CPU model migrates only with KubeVirt's node labeller.
	domain := firmwareYAML(bios, "stay-shell") + "\n        cpu: {model: qemu64}"
	return c.newVM(t, vmOptions{diskImage: c.iso("system"), diskClass: blockClass, domain: domain})
}

// The steps share one VM and run in order, because emulated boots are slow.
func testMigrations(t *testing.T, c *cluster) {
	v := c.newMigratableVM(t)
	v.reset("On")
	v.awaitAgent("system")

	step := func(name string, test func(*vm)) {
		require.True(t, t.Run(name, func(t *testing.T) { test(&vm{t, c, v.namespace, v.name}) }))
	}
	step("during an import", migrateDuringImport)
	step("while the installer runs", migrateInstaller)
	step("while the run strategy is held", migrateHeldInstaller)
}

func migrateDuringImport(v *vm) {
	image := serveStalledISO(v.t)
	task := v.insert(object{"Image": image.url})
	v.override("Once", "Cd")
	await(v.t, "half of the download", image.stalled.Load, func(stalled bool) bool { return stalled })

	v.migrate(bmcState{power: "On", override: "Once Cd", image: image.url, inserted: true})
	require.False(v.t, taskEnded(task()))
	image.resume()
	v.awaitImport(task)
}

// migrateInstaller boots with the override and the disc that the first migration has kept.
func migrateInstaller(v *vm) {
	v.reset("ForceRestart")
	v.awaitAgent("installer")
	want := bmcState{power: "On", override: "Disabled None", image: v.cd().Image, inserted: true}
	requireInstallerDisc(v.migrate(want))

	// Now neither the launcher pod's log nor the server's memory has the installer's boot.
	restartServer(v.t)
	v.openSerial().send("reboot -f\r")
	v.requireInstallations(1)
}

// migrateHeldInstaller follows Ironic, which selects the disk and then has its agent power off.
func migrateHeldInstaller(v *vm) {
	v.override("Once", "Cd")
	v.reset("ForceRestart")
	v.awaitAgent("installer")
	v.override("Continuous", "Hdd")
	require.Equal(v.t, "Manual", v.runStrategy())

	serial := v.migrate(bmcState{power: "On", override: "Continuous Hdd", image: v.cd().Image, inserted: true})
	requireInstallerDisc(serial)
	require.Equal(v.t, "Manual", v.runStrategy())

	serial.send("poweroff -f\r")
	await(v.t, "PowerState Off", v.system, func(r resource) bool { return r.PowerState == "Off" })
	v.reset("On")
	v.requireInstallations(2)
	require.Equal(v.t, "Always", v.runStrategy())
}

// bmcState is what a migration must not change.
type bmcState struct {
	power, override, image string
	inserted               bool
}

func (v *vm) bmcState() bmcState {
	system, cd := v.system(), v.cd()
	return bmcState{system.PowerState, system.Boot.BootSourceOverrideEnabled + " " + system.Boot.BootSourceOverrideTarget, cd.Image, cd.Inserted}
}

// migrate moves the guest to another node with both consoles open, and requires want throughout. It returns the serial console.
func (v *vm) migrate(want bmcState) *socket {
	v.t.Helper()
	screenURL := v.cluster.bmc + v.system().Oem.KubeVirt.GraphicalConsoleURI
	screen := startVNC(v.cluster.dialBMC(v.t, screenURL))
	serial := v.openSerial()
	serial.send("echo Before the migration > /dev/tty0\r")
	awaitLines(v.t, screen.readScreen, "Before the migration")
	before := v.vmi()

	migrations := v.cluster.virt.KubevirtV1().VirtualMachineInstanceMigrations(v.namespace)
	migration, err := migrations.Create(v.t.Context(), &kubevirtv1.VirtualMachineInstanceMigration{
		ObjectMeta: metav1.ObjectMeta{GenerateName: v.name + "-"},
		Spec:       kubevirtv1.VirtualMachineInstanceMigrationSpec{VMIName: v.name},
	}, metav1.CreateOptions{})
	require.NoError(v.t, err)
	ended := await(v.t, "the migration", func() *kubevirtv1.VirtualMachineInstanceMigration {
		require.Equal(v.t, want, v.bmcState())
		current, err := migrations.Get(v.t.Context(), migration.Name, metav1.GetOptions{})
		require.NoError(v.t, err)
		return current
	}, (*kubevirtv1.VirtualMachineInstanceMigration).IsFinal)
	require.Equal(v.t, kubevirtv1.MigrationSucceeded, ended.Status.Phase)

	awaitShell(serial)
	screen.awaitClose(websocket.CloseServiceRestart) // RFB needs a handshake with the new QEMU
	screen = startVNC(v.cluster.dialBMC(v.t, screenURL))
	serial.send("echo After the migration > /dev/tty0\r")
	awaitLines(v.t, screen.readScreen, "Before the migration", "After the migration")
	require.Equal(v.t, want, v.bmcState())
	after := v.vmi()
	require.Equal(v.t, before.UID, after.UID)
	require.NotEqual(v.t, before.Status.NodeName, after.Status.NodeName)
	return serial
}

func (v *vm) openSerial() *socket {
	v.t.Helper()
	serial := v.cluster.dialBMC(v.t, v.cluster.bmc+v.system().SerialConsole.WebSocket.ConsoleURI)
	awaitShell(serial)
	return serial
}

// awaitShell repeats its command, because the server discards input until it has attached to the guest.
func awaitShell(serial *socket) {
	serial.t.Helper()
	token := rand.String(8)
	await(serial.t, "the shell", func() string {
		serial.send("echo ready''-" + token + "\r")
		for {
			message, err := serial.next(time.After(time.Second))
			if errors.Is(err, os.ErrDeadlineExceeded) {
				return serial.unread.String()
			}
			require.NoError(serial.t, err)
			serial.unread.Write(message)
		}
	}, func(output string) bool { return strings.Contains(output, "ready-"+token) })
}

// requireInstallerDisc has the guest read the start of its disc, past its page cache.
func requireInstallerDisc(serial *socket) {
	serial.t.Helper()
	image, err := os.ReadFile(installerISO())
	require.NoError(serial.t, err)
	serial.send("echo digest''=$(dd if=/dev/sr0 bs=1M count=1 iflag=direct | sha256sum)\r")
	serial.awaitText("digest=")
	require.Equal(serial.t, fmt.Sprintf("%x", sha256.Sum256(image[:1<<20])), string(serial.take(2*sha256.Size)))
}

// requireInstallations waits for the system that the nth installer has written, and requires that nothing else has booted.
func (v *vm) requireInstallations(n int) {
	v.t.Helper()
	want := append([]string{"boot system bios"}, slices.Repeat(oneInstallation, n)...)
	boots := func() []string {
		return slices.DeleteFunc(v.bootLog(), func(line string) bool { return line == "shutdown" })
	}
	require.Equal(v.t, want, await(v.t, "the last boot", boots, func(log []string) bool { return len(log) >= len(want) }))
	require.Contains(v.t, v.guestLog(), fmt.Sprint("generation ", n))
}

func (v *vm) runStrategy() string {
	v.t.Helper()
	return kubectl(v.t, "-n", v.namespace, "get", "vm", v.name, "-o", "jsonpath={.spec.runStrategy}")
}

// stalledISO is the installer on a server that withholds its second half until resume is called.
type stalledISO struct {
	url     string
	stalled atomic.Bool
	resume  func()
	resumed <-chan struct{}
	image   *bytes.Reader
}

func serveStalledISO(t testing.TB) *stalledISO {
	t.Helper()
	image, err := os.ReadFile(installerISO())
	require.NoError(t, err)
	ctx, resume := context.WithCancel(t.Context())
	s := &stalledISO{resume: resume, resumed: ctx.Done(), image: bytes.NewReader(image)}
	s.url = serveAt(t, bridgeIP+":0", s) + "/installer.iso"
	return s
}

func (s *stalledISO) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "", time.Time{}, io.NewSectionReader(s, 0, s.image.Size()))
}

func (s *stalledISO) ReadAt(p []byte, offset int64) (int, error) {
	if offset > s.image.Size()/2 {
		s.stalled.Store(true)
		<-s.resumed
	}
	return s.image.ReadAt(p, offset)
}
