package preflight

import (
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// rehearsalName is fixed, so that a run finds what a killed one has left.
	rehearsalName = "preflight-rehearsal"
	// rehearsalLabel tells a rehearsal from a user's control plane of that name.
	rehearsalLabel = markers.Prefix + "rehearsal"
)

func isRehearsal(plane *v1alpha1.VirtualizedControlPlane) bool {
	return plane.Labels[rehearsalLabel] == "true"
}

// rehearsalPlane returns a control plane with one member like those of original, with small, blank disks and no network.
// It copies only the fields that it names, because others can refer to a member's disks, Secrets, addresses or devices.
func rehearsalPlane(original *v1alpha1.VirtualizedControlPlane) *v1alpha1.VirtualizedControlPlane {
	like := original.Spec.DeepCopy()
	spec := v1alpha1.VirtualizedControlPlaneSpec{
		Replicas: 1, CPU: like.CPU, DedicatedCPUs: like.DedicatedCPUs, Memory: like.Memory, Hugepages: like.Hugepages,
		Architecture: like.Architecture, Firmware: like.Firmware, PriorityClassName: like.PriorityClassName,
		RootDisk:  smallDisk(like.RootDisk),
		Placement: v1alpha1.Placement{NodeSelector: like.Placement.NodeSelector, Tolerations: like.Placement.Tolerations},
		BMC:       v1alpha1.BMC{URL: like.BMC.URL, Labels: like.BMC.Labels},
		Template:  rehearsalTemplate(like.Template),
		// If the command is killed, the VM must not hold up a drain for long.
		AllowDowntime: true, Health: v1alpha1.Health{InstallTimeout: "10m"}, TerminationGracePeriodSeconds: 1,
		DeletionPolicy: v1alpha1.DeleteDisks,
	}
	for _, disk := range like.DataDisks {
		spec.DataDisks = append(spec.DataDisks, v1alpha1.DataDisk{Name: disk.Name, Disk: smallDisk(disk.Disk)})
	}
	return &v1alpha1.VirtualizedControlPlane{
		ObjectMeta: metav1.ObjectMeta{Namespace: original.Namespace, Name: rehearsalName, Labels: map[string]string{rehearsalLabel: "true"}},
		Spec:       spec,
	}
}

func smallDisk(like v1alpha1.Disk) v1alpha1.Disk {
	return v1alpha1.Disk{Size: "1Gi", StorageClassName: like.StorageClassName, AccessMode: like.AccessMode, VolumeMode: like.VolumeMode}
}

// rehearsedFields are those of spec.template.spec that decide where a member runs and how it boots. Pod anti-affinity is
// not among them, because it would keep members off the rehearsal's node.
var rehearsedFields = []string{
	"nodeSelector", "tolerations", "schedulerName", "affinity.nodeAffinity",
	"domain.cpu", "domain.memory", "domain.resources", "domain.machine", "domain.features", "domain.clock", "domain.firmware.bootloader",
	"domain.devices.autoattachSerialConsole", "domain.devices.logSerialConsole", "domain.devices.tpm", "domain.devices.rng",
}

// withoutNetwork is a template that removes the interface which a control plane must have.
const withoutNetwork = `{"spec": {"networks": null, "domain": {"devices": {"interfaces": null, "autoattachPodInterface": false}}}}`

// rehearsalTemplate ignores errors, because the check template reports an invalid one.
func rehearsalTemplate(original *runtime.RawExtension) *runtime.RawExtension {
	var from, to map[string]any
	_ = json.Unmarshal([]byte(withoutNetwork), &to)
	if original != nil {
		_ = json.Unmarshal(original.Raw, &from)
	}
	for _, field := range rehearsedFields {
		path := strings.Split("spec."+field, ".")
		if value, found, _ := unstructured.NestedFieldNoCopy(from, path...); found {
			_ = unstructured.SetNestedField(to, value, path...)
		}
	}
	raw, _ := json.Marshal(to)
	return &runtime.RawExtension{Raw: raw}
}
