package kubevirt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const blankVM = `{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine","metadata":{"name":"new"},"spec":{"runStrategy":"Halted",
"dataVolumeTemplates":[{"metadata":{"name":"new-root"},"spec":{"source":{"blank":{}},"storage":{"resources":{"requests":{"storage":"1Gi"}}}}}],
"template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}]}},
"volumes":[{"name":"root","dataVolume":{"name":"new-root"}}]}}}}`

// create posts an object in JSON.
func (b *Backend) create(t *testing.T, path, object string) {
	t.Helper()
	require.NoError(t, b.client.Raw.Post().AbsPath(path).SetHeader("Content-Type", "application/json").Body([]byte(object)).Do(t.Context()).Error())
}

func TestDiskIsBlankUntilAGuestCouldWriteToIt(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{KubeVirt: "1.8", Delays: quick()})
	b, stop := s.runWith(t, fromHere)
	b.create(t, kubeapi.VMPath("cp1"), blankVM)
	b.reaches(t, "new", isDown)
	powerCycle := func() {
		b.resets(t, "new", redfish.ResetOn)
		b.reaches(t, "new", func(m *model.Machine) bool { return hasRun(m) && m.VM.HasVMI })
		b.resets(t, "new", redfish.ResetForceOff)
		b.reaches(t, "new", func(m *model.Machine) bool { return isDown(m) && !m.VM.HasVMI })
	}
	firstDevice := func() redfish.BootSource {
		b.insert(t, "new", images.URL+"/a.iso")
		require.NoError(t, b.machineNamed(t, "new").Configure(t.Context(), modeltest.Override(redfish.BootOnce, redfish.BootCd)))
		return b.reaches(t, "new", holds(model.MediaReady)).VM.Template.BootSequence()[0].Source
	}
	powerCycle()
	powerCycle()
	b.reaches(t, "new", func(m *model.Machine) bool { return m.Override().Unused == m.VM.ObservedGeneration })
	stop()
	b, _ = s.runWith(t, fromHere)
	require.Equal(t, redfish.BootHdd, firstDevice(), "there was nothing to boot")
	powerCycle()
	require.Equal(t, redfish.BootCd, firstDevice(), "the CD has booted")
}

func TestDiskFirstAnnotationAppliesToAnArmedOverride(t *testing.T) {
	t.Parallel()
	b, _ := simulatedWith(t, sim.Options{KubeVirt: "1.8", Delays: quick()}).runWith(t, fromHere)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootCd))
	b.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/boot-disk-first":"true"}}}`)
	m := b.bootFromCD(t, redfish.BootOnce)
	require.Equal(t, []redfish.BootDevice{{ID: "root", Source: redfish.BootHdd}, {ID: model.DiskNames[redfish.MediaCd], Source: redfish.BootCd}}, m.VMI.Hardware.BootSequence())
	require.Equal(t, redfish.BootDisabled, render.Boot(m).Enabled)
}

func TestTemplateFollowsTheDiskFirstAnnotation(t *testing.T) {
	t.Parallel()
	b, _ := simulatedWith(t, sim.Options{KubeVirt: "1.8", Delays: quick()}).run(t)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	for _, step := range []struct {
		value string
		first redfish.BootSource
	}{{`"true"`, redfish.BootHdd}, {"null", redfish.BootPxe}} {
		b.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/boot-disk-first":`+step.value+`}}}`)
		b.becomes(t, func(m *model.Machine) bool { return m.VM.Template.BootSequence()[0].Source == step.first })
	}
}
