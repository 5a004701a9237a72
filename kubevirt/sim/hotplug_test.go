package sim_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/containerizeddataimporter"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// cdromFixture is a VM with a root disk and an empty CD-ROM drive that boots first.
type cdromFixture struct {
	*vmFixture
	cdi containerizeddataimporter.Interface
}

func startWithCDROM(t *testing.T, o sim.Options, edits ...func(*kubevirtv1.VirtualMachine)) *cdromFixture {
	t.Helper()
	c := startCluster(t, o)
	createNamespace(t, c, "cp1")
	cdi, err := containerizeddataimporter.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	first, second := uint(1), uint(2)
	edits = append([]func(*kubevirtv1.VirtualMachine){withTemplate(addEmptyCDROM), withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.Devices.Disks[0].BootOrder, s.Domain.Devices.Disks[1].BootOrder = &second, &first
	})}, edits...)
	createVM(t, c, newVM("m", "Always", edits...))
	return &cdromFixture{&vmFixture{cluster: c, name: "m"}, cdi}
}

// createISO creates a DataVolume with a live image.
func (p *cdromFixture) createISO(t *testing.T, name string) {
	t.Helper()
	dv := dataVolume(name, "standard")
	dv.Spec.Source = &cdiv1beta1.DataVolumeSource{Blank: &cdiv1beta1.DataVolumeBlankImage{}}
	dv.Annotations = map[string]string{guest.KeyContent: "live"}
	_, err := p.cdi.CdiV1beta1().DataVolumes("cp1").Create(t.Context(), dv, metav1.CreateOptions{})
	require.NoError(t, err)
}

func isoVolume(name string) kubevirtv1.Volume {
	return kubevirtv1.Volume{Name: "tray", VolumeSource: kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: name, Hotpluggable: true}}}
}

// setMedia replaces all of the VM's volumes except the root disk.
func (p *cdromFixture) setMedia(t *testing.T, discs ...kubevirtv1.Volume) {
	t.Helper()
	volumes := append(p.currentVM(t).Spec.Template.Spec.Volumes[:1:1], discs...)
	b, err := json.Marshal(map[string]any{"spec": map[string]any{"template": map[string]any{"spec": map[string]any{"volumes": volumes}}}})
	require.NoError(t, err)
	_, err = p.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "m", types.MergePatchType, b, metav1.PatchOptions{})
	require.NoError(t, err)
}

// mediaPhase returns the phase of the CD-ROM's volume, or "" if it has no status.
func (p *cdromFixture) mediaPhase(t *testing.T) kubevirtv1.VolumePhase {
	t.Helper()
	for _, s := range p.vmi(t).Status.VolumeStatus {
		if s.Name == "tray" {
			return s.Phase
		}
	}
	return ""
}

func (p *cdromFixture) waitForPhase(t *testing.T, want kubevirtv1.VolumePhase) {
	t.Helper()
	waitFor(t, func() bool { return p.mediaPhase(t) == want }, "never became "+want)
}

func (p *cdromFixture) restartRequired(t *testing.T) bool {
	t.Helper()
	for _, c := range p.currentVM(t).Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineRestartRequired {
			return c.Status == corev1.ConditionTrue
		}
	}
	return false
}

// On the lab, a watch may miss some of them.
func TestHotplugDelayShowsEveryPhase(t *testing.T) {
	p := startWithCDROM(t, sim.Options{Delays: &sim.Delays{Hotplug: 10 * time.Millisecond}})
	p.waitRunning(t)
	p.createISO(t, "one")
	w, err := p.virt.KubevirtV1().VirtualMachineInstances("cp1").Watch(t.Context(), metav1.ListOptions{ResourceVersion: p.vmi(t).ResourceVersion})
	require.NoError(t, err)
	defer w.Stop()
	p.setMedia(t, isoVolume("one"))
	var phases []kubevirtv1.VolumePhase
	for e := range w.ResultChan() {
		for _, s := range e.Object.(*kubevirtv1.VirtualMachineInstance).Status.VolumeStatus {
			if s.Name == "tray" && (len(phases) == 0 || phases[len(phases)-1] != s.Phase) {
				phases = append(phases, s.Phase)
			}
		}
		if len(phases) > 0 && phases[len(phases)-1] == kubevirtv1.VolumeReady {
			break
		}
	}
	if phases[0] == kubevirtv1.VolumePending { // skipped if the import had already finished
		phases = phases[1:]
	}
	require.Equal(t, []kubevirtv1.VolumePhase{"Bound", "AttachedToNode", "MountedToPod", "Ready"}, phases)
}

// The lab's nodes do not set this condition.
func TestLockedTrayIsReportedAsASyncError(t *testing.T) {
	p := startWithCDROM(t, sim.Options{Delays: noDelays()}, withAnnotation(guest.KeyTrayLocked, "true"))
	p.waitRunning(t)
	p.createISO(t, "one")
	p.setMedia(t, isoVolume("one"))
	p.waitForPhase(t, kubevirtv1.VolumeReady)
	p.setMedia(t)
	waitFor(t, func() bool { return strings.Contains(p.syncError(t), "timed out waiting to open tray") })
	p.annotate(t, guest.KeyTrayLocked, "false")
	p.waitForPhase(t, "")
	require.Empty(t, p.syncError(t))
}

func TestRestartRequiredOutlastsARevertBeforeKubeVirt18(t *testing.T) {
	p := startWithCDROM(t, sim.Options{KubeVirt: "1.7", Gates: map[string]bool{"DeclarativeHotplugVolumes": true}, Delays: noDelays()})
	p.waitRunning(t)
	for _, order := range []string{"3", "2"} { // the change, and its revert
		patch := `[{"op":"replace","path":"/spec/template/spec/domain/devices/disks/0/bootOrder","value":` + order + `}]`
		vm, err := p.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "m", types.JSONPatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
		waitFor(t, func() bool { return p.currentVM(t).Status.DesiredGeneration == vm.Generation })
		require.True(t, p.restartRequired(t))
	}
}
