package e2e

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// copyFlows run on the simulator, with feature gates on and off, and on the lab.
var copyFlows = map[string]func(*testing.T, *copier){
	"a restored PVC is not deleted, and a new image boots":      runRestoreWithMedium,
	"a restored override is undone":                             runRestoreWithOverride,
	"a live image survives a backup, and is deleted in the end": runBackupOfLiveImage,
	"a clone keeps its medium until that is ejected":            runCloneWithMedium,
	"a copy starts without the volume of its source":            runCopyOfManifest,
	"a recreated VM imports its boot image again":               runRecreationWithLiveImage,
	"an installer that starts from a copied spec runs once":     runCopyThatStartsAtOnce,
}

func TestCopies(t *testing.T) {
	t.Parallel()
	for name, run := range copyFlows {
		for gates, set := range bothGates {
			t.Run(name+"/"+gates, func(t *testing.T) {
				t.Parallel()
				run(t, simulatedCopier(t, sim.Options{Gates: set}, portableVM()))
			})
		}
	}
}

func TestLabCopies(t *testing.T) {
	t.Parallel()
	for name, run := range copyFlows {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := NewSpace(t, ShippedRole)
			run(t, newCopier(t, s.serveTestVM(t, "node", portableVM()), s.cluster.Config))
		})
	}
}

func runRestoreWithMedium(t *testing.T, c *copier) {
	c.insertNew(t)
	c.restore(t, c.snapshot(t))
	c.reset(t, "On")
	c.requireEndsOnDisk(t)
	c.requireInstallable(t)
	c.powerOff(t)
	c.eject(t, c.id())
	c.waitNoMediaVolumes(t)
	require.Len(t, c.pvcNames(t), 1, "KubeVirt's copy of the image remains")
}

func runRestoreWithOverride(t *testing.T, c *copier) {
	original := c.bootOrders(t)
	c.setOverride(t, "Once", "Pxe")
	snapshot := c.snapshot(t)
	install := func() {
		c.reset(t, "On")
		require.Equal(t, "default", c.waitBooted(t).Annotations[guest.KeyBootedFrom])
		c.requireEndsOnDisk(t)
	}
	install()
	c.restore(t, snapshot)
	require.Contains(t, c.overrideState(t), "Disabled None")
	harness.Eventually(t, func() bool { return c.bootOrders(t) == original }, "the override is undone")
	require.Equal(t, c.original.ObjectMeta, c.vm(t).Spec.Template.ObjectMeta)
	c.setOverride(t, "Once", "Pxe")
	install()
}

// bootLiveImage boots an image as Metal3 does for a live-ISO host.
func (c *copier) bootLiveImage(t *testing.T) (image string) {
	t.Helper()
	image = c.insertNew(t)
	c.setOverride(t, "Continuous", "Cd")
	c.reset(t, "On")
	c.requireImageBoots(t, image)
	return image
}

func runBackupOfLiveImage(t *testing.T, c *copier) {
	image := c.bootLiveImage(t)
	volume := c.restoreFromBackup(t)
	c.waitOwned(t, volume)
	c.requireImageBoots(t, image)
	require.Equal(t, volume, cdVolume(&c.vmi(t).Spec))
	require.Contains(t, c.cdSummary(t), "true "+image)
	c.delete(t)
	c.waitNoMediaVolumes(t)
}

func runCloneWithMedium(t *testing.T, c *copier) {
	image := c.insertNew(t)
	c.clone(t, true)
	require.Contains(t, c.cdSummary(t), "true "+image)
	verify := c.Do(t, Admin, http.MethodPatch, cdURI(c.id()), map[string]any{"VerifyCertificate": true})
	require.Less(t, verify.Status, http.StatusMultipleChoices, verify.Text)
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "On")
	vmi := c.waitBooted(t)
	require.Equal(t, markers.CdDisk, vmi.Annotations[guest.KeyBootedFrom])
	c.requireEndsOnDisk(t)
	c.requireInstallable(t)
	require.Contains(t, c.pvcNames(t), cdVolume(&vmi.Spec), "the server did not create the clone's copy")
}

func runCopyOfManifest(t *testing.T, c *copier) {
	c.insertNew(t)
	manifest := c.export(t, true)
	c.create(t, "copy", manifest)
	c.waitCd(t, c.id(), "Disabled")
	require.Contains(t, c.cdSummary(t), "belongs to another VM")
	c.startWithoutServer(t)
	c.requireEndsOnDisk(t)
	c.eject(t, c.id())
	require.Contains(t, c.pvcNames(t), cdVolume(&manifest.Spec.Template.Spec))
}

func runRecreationWithLiveImage(t *testing.T, c *copier) {
	image := c.bootLiveImage(t)
	manifest := c.export(t, true)
	c.delete(t)
	c.create(t, c.name, manifest)
	c.requireImageBoots(t, image)
}

// The VMI gets the override before the server can undo it.
func runCopyThatStartsAtOnce(t *testing.T, c *copier) {
	c.setOverride(t, "Once", "Pxe")
	manifest := c.export(t, false)
	manifest.Spec.RunStrategy = new(virtv1.RunStrategyAlways)
	c.create(t, "copy", manifest)
	c.requireEndsOnDisk(t)
}

// Without rebootPolicy, a disk that is known to be blank boots before the installer. A copy's template still calls the
// disk blank.
func TestInstallerBootsOverADiskThatCameWithTheVM(t *testing.T) {
	t.Parallel()
	for name, copyVM := range map[string]func(*testing.T, *copier){
		"clone": func(t *testing.T, c *copier) { c.clone(t, true) },
		"VM recreated around its disk": func(t *testing.T, c *copier) {
			manifest := c.export(t, false)
			orphan := metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationOrphan)}
			require.NoError(t, c.virt.KubevirtV1().VirtualMachines(c.namespace).Delete(t.Context(), c.name, orphan))
			pvc, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).Get(t.Context(), "node-root", metav1.GetOptions{})
			require.NoError(t, err)
			harness.Eventually(t, func() bool { return time.Now().Unix() > pvc.CreationTimestamp.Unix() }, "timestamps can differ")
			c.create(t, "copy", manifest)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := simulatedCopier(t, sim.Options{Gates: bothGates["gates off"]}, uefiVM())
			c.publish(waitingInstaller)
			c.insertNew(t)
			c.setOverride(t, "Once", "Cd")
			c.reset(t, "On")
			c.waitInstalled(t)
			c.powerOff(t)
			c.eject(t, c.id())
			copyVM(t, c)
			c.requireInstallable(t)
		})
	}
}

// Storage migrations leave updateVolumesStrategy set. KubeVirt then hotplugs nothing, and takes another disc for the
// target of a migration.
func TestDiscChangeIsNoVolumeMigration(t *testing.T) {
	t.Parallel()
	for gates, set := range bothGates {
		for _, resets := range [][]string{{"ForceRestart"}, {"GracefulRestart"}, {"ForceOff", "On"}} {
			t.Run(gates+"/"+strings.Join(resets, ","), func(t *testing.T) {
				t.Parallel()
				c := simulatedCopier(t, sim.Options{Gates: set}, portableVM())
				c.bootLiveImage(t)
				old := c.vmi(t).UID
				c.update(t, func(vm *virtv1.VirtualMachine) {
					vm.Spec.UpdateVolumesStrategy = new(virtv1.UpdateVolumesStrategyMigration)
				})
				image := c.insertNew(t)
				require.Contains(t, c.cdSummary(t), "updateVolumesStrategy Migration")
				require.Empty(t, cdVolume(&c.vm(t).Spec.Template.Spec))
				for _, resetType := range resets {
					c.reset(t, resetType)
				}
				harness.Eventually(t, func() bool { vmi := c.vmi(t); return vmi != nil && vmi.UID != old }, "the VMI is replaced")
				c.requireImageBoots(t, image)
				require.Nil(t, c.vm(t).Status.VolumeUpdateState)
			})
		}
	}
}

func TestRevertedOverrideAndMediumHaveConditions(t *testing.T) {
	t.Parallel()
	const missing = "is not in the VM's spec"
	c := simulatedCopier(t, sim.Options{}, portableVM())
	image := c.insertNew(t)
	c.setOverride(t, "Once", "Cd")
	require.NotContains(t, c.conditions(t)+c.cdSummary(t), missing)
	c.update(t, func(vm *virtv1.VirtualMachine) { vm.Spec.Template = &c.original })
	c.waitSeen(t)
	require.Contains(t, c.conditions(t), missing)
	require.Contains(t, c.cdSummary(t), missing)
	c.reset(t, "On")
	c.requireImageBoots(t, image)
	require.NotContains(t, c.conditions(t)+c.cdSummary(t), missing)
}

func TestSampleVMCanBeRecreated(t *testing.T) {
	t.Parallel()
	p, cluster := startFastCluster(t, sim.Options{})
	c := newCopier(t, &testVM{Product: p, namespace: "cp1", name: "node-0", virt: simcluster.Virt(t, cluster)}, cluster.RESTConfig())
	manifest := c.export(t, false)
	c.delete(t)
	c.create(t, c.name, manifest)
	c.waitBooted(t)
}

func TestWithheldMediumIsAttachedOnceTheVMIIsGone(t *testing.T) {
	t.Parallel()
	c := simulatedCopier(t, sim.Options{}, portableVM())
	c.bootLiveImage(t)
	c.update(t, func(vm *virtv1.VirtualMachine) {
		vm.Spec.UpdateVolumesStrategy = new(virtv1.UpdateVolumesStrategyMigration)
	})
	image := c.insertNew(t)
	c.powerOff(t)
	harness.Eventually(t, func() bool { return cdVolume(&c.vm(t).Spec.Template.Spec) != "" }, "the medium is attached")
	c.startWithoutServer(t)
	c.requireImageBoots(t, image)
}

func TestMediaSuitTheVM(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change func(*virtv1.VirtualMachineInstanceSpec)
		device string
		check  func(*virtv1.VirtualMachineInstanceSpec) bool
	}{
		"arm64 has no USB": {
			func(spec *virtv1.VirtualMachineInstanceSpec) { spec.Architecture = "arm64" }, "USBStick",
			func(spec *virtv1.VirtualMachineInstanceSpec) bool {
				return spec.Domain.Devices.Disks[1].Disk.Bus == virtv1.DiskBusSCSI
			},
		},
		"disableHotplug needs a plain volume": {
			func(spec *virtv1.VirtualMachineInstanceSpec) { spec.Domain.Devices.DisableHotplug = true }, "Cd",
			func(spec *virtv1.VirtualMachineInstanceSpec) bool { return !spec.Volumes[1].DataVolume.Hotpluggable },
		},
		"a memory dump gets no disk": {
			func(spec *virtv1.VirtualMachineInstanceSpec) {
				claim := virtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: corev1.PersistentVolumeClaimVolumeSource{ClaimName: "dump"}, Hotpluggable: true}
				source := virtv1.VolumeSource{MemoryDump: &virtv1.MemoryDumpVolumeSource{PersistentVolumeClaimVolumeSource: claim}}
				spec.Volumes = append(spec.Volumes, virtv1.Volume{Name: "dump", VolumeSource: source})
			}, "Cd",
			func(spec *virtv1.VirtualMachineInstanceSpec) bool {
				return !slices.ContainsFunc(spec.Domain.Devices.Disks, func(d virtv1.Disk) bool { return d.Name == "dump" })
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := simulatedCopier(t, sim.Options{}, portableVM(func(vm *virtv1.VirtualMachine) { tc.change(&vm.Spec.Template.Spec) }))
			volumes := len(c.vm(t).Spec.Template.Spec.Volumes)
			insert := "/redfish/v1/Systems/" + c.id() + "/VirtualMedia/" + tc.device + "/Actions/VirtualMedia.InsertMedia"
			a := c.Do(t, Admin, http.MethodPost, insert, map[string]any{"Image": c.image()})
			require.Equal(t, http.StatusAccepted, a.Status, a.Text)
			harness.Eventually(t, func() bool { return len(c.vm(t).Spec.Template.Spec.Volumes) > volumes }, "the medium is attached")
			require.True(t, tc.check(&c.vm(t).Spec.Template.Spec), c.vm(t).Spec.Template.Spec)
		})
	}
}

func TestIneffectiveOverrideHasACondition(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*virtv1.DomainSpec){
		"firmware.kernelBoot": func(d *virtv1.DomainSpec) {
			d.Firmware.KernelBoot = &virtv1.KernelBoot{Container: &virtv1.KernelBootContainer{Image: "lab.invalid/kernel:1", KernelPath: "/vmlinuz"}}
		},
		"cannot boot from interface default": func(d *virtv1.DomainSpec) { d.Devices.Interfaces[0].State = virtv1.InterfaceStateLinkDown },
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			c := simulatedCopier(t, sim.Options{}, portableVM(func(vm *virtv1.VirtualMachine) { change(&vm.Spec.Template.Spec.Domain) }))
			c.setOverride(t, "Continuous", "Hdd")
			require.NotContains(t, c.conditions(t), want)
			c.setOverride(t, "Once", "Pxe")
			require.Contains(t, c.conditions(t), want)
		})
	}
}
