package real

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests are about OVMF's search of all drives, which follows when no boot entry works.

func TestFinishedInstallerNeedsNoReplicaWithGatesOn(t *testing.T) { testFinishedInstaller(t, gatesOn) }
func TestFinishedInstallerNeedsNoReplicaWithGatesOff(t *testing.T) {
	testFinishedInstaller(t, gatesOff)
}

func testFinishedInstaller(t *testing.T, disabled gates) {
	c := newCluster(t, disabled)
	c.readLogsOnlyIn(t, c.caNamespace)
	var vms []*vm
	for _, namespace := range []string{c.namespace, c.caNamespace} {
		kubectl(t, "-n", namespace, "apply", "-f", "../../manifests/rbac/console.yaml")
		v := c.newVM(t, vmOptions{namespace: namespace, domain: firmwareYAML(uefi, "shell")})
		v.bootOnce(object{"Image": c.httpISO})
		vms = append(vms, v)
	}
	boots := []string{"boot installer uefi", "installed", "boot system uefi"}
	for _, v := range vms {
		v.requireNewSystem(boots...)
		v.awaitSpentImage()
		v.openSerial().send("dd if=/dev/zero of=/dev/vda bs=1M count=64 conv=fsync && echo GU''EST erased\r")
		v.awaitGuest("erased")
		if disabled == gatesOn && v.namespace == c.namespace { // without the log, a hotplugged disc may have to wait for this
			v.resetUntil("ForceOff", "Off")
		}
		await(t, "the image to leave the drive", v.cd, func(cd resource) bool { return cd.Status.Conditions.mention("does not get the disc") })
		kubectl(t, "-n", v.namespace, "wait", "vm/"+v.name, "--for=jsonpath={.spec.template.spec.volumes[-1:].name}=root", "--timeout", timeout.String())
	}

	stopServer(t)
	for _, v := range vms {
		earlier := len(v.serialLogs())
		kubectl(t, "-n", v.namespace, "delete", "pods", "-l", "kubevirt.io=virt-launcher", "--grace-period=1", "--wait=false")
		kubectl(t, "-n", v.namespace, "patch", "vm", v.name, "--type=merge", "-p", `{"spec":{"runStrategy":"Always"}}`)
		await(t, "the next VMI", v.serialLogs, func(logs []string) bool { return len(logs) > earlier })
		v.requireNothingBootsAfter(boots)
	}
}

// readLogsOnlyIn takes the permission for pod logs from the server in every other namespace, until it is deployed again.
func (c *cluster) readLogsOnlyIn(t *testing.T, namespace string) {
	t.Helper()
	const role = "clusterrole/kubevirt-redfish-role"
	resources := strings.Split(kubectl(t, "get", role, "-o", `jsonpath={range .rules[*]}{.resources[0]}{" "}{end}`), " ")
	kubectl(t, "patch", role, "--type=json", "-p", `[{"op":"remove","path":"/rules/`+strconv.Itoa(slices.Index(resources, "pods/log"))+`"}]`)
	kubectl(t, "-n", namespace, "create", "role", "logs", "--verb=get", "--resource=pods/log")
	kubectl(t, "-n", namespace, "create", "rolebinding", "logs", "--role=logs", "--serviceaccount=kubevirt-redfish:kubevirt-redfish")
	restartServer(t)
}

// stopServer leaves no replica until the test ends.
func stopServer(t *testing.T) {
	t.Helper()
	scale := func(replicas string) {
		kubectl(t, "-n", "kubevirt-redfish", "scale", "deployment/kubevirt-redfish", "--replicas", replicas)
	}
	t.Cleanup(func() {
		scale("2")
		kubectl(t, "-n", "kubevirt-redfish", "rollout", "status", "deployment/kubevirt-redfish", "--timeout", timeout.String())
	})
	scale("0")
	await(t, "the end of the server's pods", func() string {
		return kubectl(t, "-n", "kubevirt-redfish", "get", "pods", "-l", "app.kubernetes.io/component=server", "-o", "name")
	}, func(pods string) bool { return pods == "" })
}

func TestOnlyTheSearchEjectsAnImageWithGatesOn(t *testing.T)  { testSearch(t, newCluster(t, gatesOn)) }
func TestOnlyTheSearchEjectsAnImageWithGatesOff(t *testing.T) { testSearch(t, newCluster(t, gatesOff)) }

// The disk holds data and does not boot, and no override selects the image.
func testSearch(t *testing.T, c *cluster) {
	program, err := os.ReadFile(filepath.Join(labState, "image/isos/netboot/installer.efi"))
	require.NoError(t, err)
	serveTFTP(t, program)
	prepare := func(t *testing.T, device string) *vm {
		v := c.newVM(t, vmOptions{bootFile: "installer.efi", domain: firmwareYAML(uefi, "stay")})
		v.resetUntil("On", "On")
		v.resetUntil("ForceOff", "Off")
		task := v.call(http.MethodPost, "VirtualMedia/"+device+"/Actions/VirtualMedia.InsertMedia", object{"Image": c.httpISO})
		v.awaitImport(func() resource { return v.call(http.MethodGet, task.Path, nil) })
		return v
	}

	t.Run("a network boot", func(t *testing.T) {
		t.Parallel()
		v := prepare(t, "Cd")
		v.putInterfaceBehindDisk()
		v.resetUntil("On", "On")
		first := v.vmi().UID
		await(t, "the network boot", v.bootLog, func(log []string) bool { return len(log) > 0 || !v.cd().Inserted })
		require.True(t, v.cd().Inserted)
		require.Equal(t, first, v.vmi().UID)
		require.Regexp(t, `starting Boot\w+ "UEFI PXEv4`, strings.Join(v.serialLogs(), ""))
	})
	t.Run("a wait for a boot server", func(t *testing.T) { // the firmware is silent for much longer than the server waits
		t.Parallel()
		v := prepare(t, "Cd")
		v.putInterfaceBehindDisk()
		kubectl(t, "-n", v.namespace, "patch", "vm", v.name, "--type=json", "-p",
			`[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/dhcpOptions"}]`)
		v.resetUntil("On", "On")
		first := v.vmi().UID
		await(t, "the end of the first network entry", v.serialLogs, func(logs []string) bool {
			return len(logs) > 1 && strings.Contains(logs[len(logs)-1], "UEFI PXEv4") || !v.cd().Inserted
		})
		require.True(t, v.cd().Inserted)
		require.Equal(t, first, v.vmi().UID)
	})
	for _, device := range []string{"Cd", "USBStick"} {
		t.Run(device, func(t *testing.T) {
			t.Parallel()
			v := prepare(t, device)
			v.resetUntil("On", "On")
			first := v.vmi().UID
			await(t, "the eject", func() resource { return v.call(http.MethodGet, "VirtualMedia/"+device, nil) }, func(r resource) bool { return !r.Inserted })
			await(t, "the next VMI", func() bool { return v.vmi().IsRunning() && v.vmi().UID != first }, func(runs bool) bool { return runs })
			await(t, "the firmware to give up", v.lastConsole, nothingToBoot.MatchString)
		})
	}
}

func (v *vm) putInterfaceBehindDisk() {
	v.t.Helper()
	kubectl(v.t, "-n", v.namespace, "patch", "vm", v.name, "--type=json", "-p", `[
		{"op":"add","path":"/spec/template/spec/domain/devices/disks/0/bootOrder","value":1},
		{"op":"add","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder","value":2}]`)
}
