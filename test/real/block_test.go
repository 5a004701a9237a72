package real

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// blockClass has ReadWriteMany Block volumes, like the default classes of OpenShift Virtualization and Harvester.
const blockClass = "lab-block"

// The gates are off, as on those platforms. The lab's nodes could not hotplug a Block volume.
func TestISOInstallsFromABlockVolume(t *testing.T) {
	c := newCluster(t, gatesOff)
	for name, tc := range map[string]struct {
		boot      func(*vm)
		populator string // the kind of the PVC's data source
	}{
		"CDI import":        {func(v *vm) { v.bootOnce(object{"Image": c.httpISO}) }, "VolumeImportSource"},
		"CDI upload":        {func(v *vm) { v.command("boot", "--iso", installerISO()) }, "VolumeUploadSource"},
		"built-in importer": {func(v *vm) { v.bootOnce(object{"Image": c.httpsISO, "VerifyCertificate": false}) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			v := c.newVM(t, vmOptions{diskClass: blockClass})
			tc.boot(v)
			v.requireNewSystem(oneInstallation...)
			require.Equal(t, "Block", v.discClaim("{.spec.volumeMode}"))
			require.Equal(t, tc.populator, v.discClaim("{.spec.dataSourceRef.kind}"))

			disc := v.discClaim("{.spec.volumeName}")
			disk := kubectl(t, "-n", v.namespace, "get", "pvc", v.name, "-o", "jsonpath={.spec.volumeName}")
			require.True(t, hasLoopDevice(t, disc))
			v.resetUntil("ForceOff", "Off")
			v.eject()
			await(t, "the disc's loop device to be detached", func() bool { return hasLoopDevice(t, disc) }, func(attached bool) bool { return !attached })
			require.True(t, hasLoopDevice(t, disk))
		})
	}
}

// discClaim evaluates a JSONPath on the PVC of the VMI's disc.
func (v *vm) discClaim(path string) string {
	v.t.Helper()
	var claims []string
	for _, volume := range v.vmi().Status.VolumeStatus {
		if volume.Name != "root" && volume.PersistentVolumeClaimInfo != nil {
			claims = append(claims, volume.PersistentVolumeClaimInfo.ClaimName)
		}
	}
	require.Len(v.t, claims, 1)
	return kubectl(v.t, "-n", v.namespace, "get", "pvc", claims[0], "-o", "jsonpath="+path)
}

func hasLoopDevice(t *testing.T, volume string) bool {
	t.Helper()
	files, err := filepath.Glob("/sys/block/loop*/loop/backing_file")
	require.NoError(t, err)
	return slices.ContainsFunc(files, func(file string) bool {
		backing, err := os.ReadFile(file)
		return err == nil && strings.Contains(string(backing), volume)
	})
}
