package real

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// silentBootTime is how long a guest has to run without kernel output before the product takes a reset for its reboot.
const silentBootTime = time.Minute

// diskWriter copies an image onto a VM's disk, which neither KubeVirt nor the product can see.
const diskWriter = `
apiVersion: v1
kind: Pod
metadata: {name: %[1]s}
spec:
  restartPolicy: Never
  securityContext: {runAsUser: 107}
  containers:
    - name: write
      image: debian
      command: [bash, -o, pipefail, -c, "busybox wget -qO- %[2]s | dd of=/disk/disk.img bs=1M conv=notrunc"]
      volumeMounts: [{name: disk, mountPath: /disk}]
  volumes: [{name: disk, persistentVolumeClaim: {claimName: %[1]s}}]
`

func TestUsedDiskIsReinstalledOnceWithGatesOff(t *testing.T) {
	c := newCluster(t, gatesOff)
	t.Run("BIOS declared blank without an agent", func(t *testing.T) {
		t.Parallel()
		v := c.newVM(t, vmOptions{domain: firmwareYAML(bios, "noagent")})
		create(t, v.namespace, fmt.Sprintf(diskWriter, v.name, c.iso("system")))
		kubectl(t, "-n", v.namespace, "wait", "pod/"+v.name, "--for=jsonpath={.status.phase}=Succeeded", "--timeout", timeout.String())
		v.reset("On")
		v.awaitGuest("disc none")
		v.resetUntil("ForceOff", "Off")

		v.bootOnce(object{"Image": c.httpISO})
		v.requireNewSystem("boot system bios", "boot installer bios", "installed", "boot system bios")
	})
	t.Run("UEFI", func(t *testing.T) {
		t.Parallel()
		v := c.newVM(t, vmOptions{diskImage: c.iso("system"), domain: firmwareYAML(uefi, "")})
		v.bootOnce(object{"Image": c.httpISO})
		v.requireNewSystem("boot installer uefi", "installed", "boot system uefi")
	})
}

// The installer keeps running like a live ISO until the test reboots it. The cases run one by one, because each restarts the server.
func TestLiveISORunsUntilItRebootsWithGatesOff(t *testing.T) {
	c := newCluster(t, gatesOff)
	for name, tc := range map[string]struct {
		firmware, iso, words string
		tpm                  bool
		firmwareStarts       int // before the installer's kernel
	}{
		"BIOS reset by GRUB":        {firmware: bios, iso: "installer", words: "reset", firmwareStarts: 2},
		"UEFI silent installer":     {firmware: uefi, iso: "installer", words: "silent", firmwareStarts: 1},
		"Secure Boot reset by shim": {firmware: secureBoot, iso: "fallback", tpm: true, firmwareStarts: 2},
	} {
		t.Run(name, func(t *testing.T) {
			v := c.newVM(t, vmOptions{diskImage: c.iso("system"), domain: firmwareYAML(tc.firmware, "stay-"+tc.words), tpm: tc.tpm})
			v.bootOnce(object{"Image": c.iso(tc.iso)})
			v.awaitAgent("installer")
			longEnough := time.After(silentBootTime)
			installer := v.vmi().UID
			restartServer(t)
			want := []string{"boot installer " + tc.firmware, "installed", "boot system " + tc.firmware}
			if tc.words == "silent" {
				want = want[2:]
				<-longEnough
			}
			require.Equal(t, installer, v.vmi().UID)
			require.Nil(t, v.vmi().DeletionTimestamp)
			require.Len(t, v.serialLogs(), 1, "the installer runs in the first VMI")
			require.Equal(t, tc.firmwareStarts, strings.Count(v.serialLogs()[0], bootMarker(tc.firmware)))

			// The guest agent runs reboot, so to the product this is the guest's own reboot.
			require.NoError(t, c.virt.KubevirtV1().VirtualMachineInstances(v.namespace).SoftReboot(t.Context(), v.name))
			v.requireNewSystem(want...)
		})
	}
}

// bootMarker is what the firmware prints when it starts a boot loader.
func bootMarker(firmware string) string {
	if firmware == bios {
		return "Booting from "
	}
	return "BdsDxe: starting "
}

// restartServer replaces all pods of the product at once, so that none can pass on what it knows.
func restartServer(t testing.TB) {
	t.Helper()
	kubectl(t, "-n", "kubevirt-redfish", "delete", "pods", "--all", "--timeout", timeout.String())
	kubectl(t, "-n", "kubevirt-redfish", "wait", "pods", "--all", "--for=condition=Ready", "--timeout", timeout.String())
}

// requireNewSystem requires these boots, and that the last is of a system that one installer has written over the disk's image.
func (v *vm) requireNewSystem(want ...string) {
	v.t.Helper()
	require.Equal(v.t, want, await(v.t, "the last boot", v.bootLog, func(log []string) bool {
		return len(log) >= len(want) || !slices.Equal(log, want[:len(log)])
	}))
	require.Contains(v.t, v.guestLog(), "generation 1")
	system := v.system()
	require.Equal(v.t, "On", system.PowerState)
	require.Equal(v.t, "Disabled", system.Boot.BootSourceOverrideEnabled)
}
