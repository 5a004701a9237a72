package render

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// The agreement tests give the server and the controller the same Kubernetes objects, and compare their answers. The
// commands and the web UI show what the server publishes.

var afterStabilization = fixture.Started.Add(5 * time.Minute)

// asServerSees decodes the objects as the server's watches do. vmi may be nil.
func asServerSees(t *testing.T, vm *kubevirtv1.VirtualMachine, vmi *kubevirtv1.VirtualMachineInstance) *model.Machine {
	t.Helper()
	m := &model.Machine{Key: model.Key{Namespace: vm.Namespace, Name: vm.Name}}
	vm.ResourceVersion = "2"
	m.SetVM(modeltest.Decode[model.WireVM, *model.VM](t, modeltest.ToJSON(t, vm)))
	if vmi != nil {
		vmi.ResourceVersion = "1"
		m.SetVMI(modeltest.Decode[model.WireVMI, *model.VMI](t, modeltest.ToJSON(t, vmi)))
	}
	return m
}

func asControllerSees(o *quorum.Objects) *quorum.Member {
	return quorum.Observe(o, afterStabilization).Members[0]
}

func overwritesData(s *redfish.System, action risk.Action) bool {
	return slices.ContainsFunc(s.KubeVirt.Report.Risks, func(r risk.Risk) bool {
		return r.ID == risk.DataOverwritten && slices.Contains(r.Actions, action)
	})
}

func claimVolume(name string) kubevirtv1.VolumeSource {
	source := corev1.PersistentVolumeClaimVolumeSource{ClaimName: name}
	return kubevirtv1.VolumeSource{PersistentVolumeClaim: &kubevirtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: source}}
}

// testDrives are the disks and CD-ROMs that setDevices knows.
var testDrives = map[string]struct {
	name   string
	isCD   bool
	volume kubevirtv1.VolumeSource
}{
	"root":        {"root", false, claimVolume("prod-0-root")},
	"seed":        {"seed", false, kubevirtv1.VolumeSource{CloudInitNoCloud: &kubevirtv1.CloudInitNoCloudSource{}}},
	"image":       {markers.CdDisk, true, claimVolume("image")},
	"ejected":     {markers.CdDisk, true, kubevirtv1.VolumeSource{}},
	"old":         {"old", true, claimVolume("old")},
	"tray":        {"tray", true, kubevirtv1.VolumeSource{}},
	"placeholder": {"placeholder", true, kubevirtv1.VolumeSource{EmptyDisk: &kubevirtv1.EmptyDiskSource{}}},
	"seedcd":      {"seedcd", true, kubevirtv1.VolumeSource{CloudInitNoCloud: &kubevirtv1.CloudInitNoCloudSource{}}},
	"answers":     {"answers", true, kubevirtv1.VolumeSource{Sysprep: &kubevirtv1.SysprepSource{}}},
}

// setDevices takes testDrives and the interfaces nic and down. Each is followed by its bootOrder, if it has one.
func setDevices(spec *kubevirtv1.VirtualMachineInstanceSpec, list string) {
	spec.Volumes = nil
	spec.Domain.Devices = kubevirtv1.Devices{}
	devices := &spec.Domain.Devices
	for device := range strings.FieldsSeq(list) {
		name, number, _ := strings.Cut(device, ":")
		var order *uint
		if n, err := strconv.Atoi(number); err == nil {
			order = new(uint(n))
		}
		drive, isDrive := testDrives[name]
		if !isDrive {
			nic := kubevirtv1.Interface{Name: name, BootOrder: order}
			if name == "down" {
				nic.State = kubevirtv1.InterfaceStateLinkDown
			}
			devices.Interfaces = append(devices.Interfaces, nic)
			continue
		}
		disk := kubevirtv1.Disk{Name: drive.name, BootOrder: order}
		if drive.isCD {
			disk.CDRom = &kubevirtv1.CDRomTarget{}
		}
		devices.Disks = append(devices.Disks, disk)
		if drive.volume != (kubevirtv1.VolumeSource{}) {
			spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: drive.name, VolumeSource: drive.volume})
		}
	}
}
