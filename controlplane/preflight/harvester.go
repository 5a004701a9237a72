package preflight

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (f *Facts) checkHarvester() (r Report) {
	if !kube.IsHarvester(f.cluster.classes) {
		return nil
	}
	const pinned = "Members have %s, so Harvester refuses to upgrade, or stops them regardless of quorum."
	if len(f.member().Domain.Devices.HostDevices) > 0 {
		r = append(r, Failed.Because(pinned, "host devices").WithFix("remove hostDevices from spec.template"))
	}
	if len(f.member().NodeSelector) > 0 {
		r = append(r, Failed.Because(pinned, "a node selector").
			WithFix("use node affinity instead, in the manifest and in an existing control plane").withCommand(f.nodeAffinityCommand()))
	}
	var skipped []string
	for i := range f.vms {
		if hasDataVolumeDisk(&f.vms[i]) {
			skipped = append(skipped, f.vms[i].Name)
		}
	}
	if skipped != nil {
		r = append(r, Warning.Because("Harvester's backups skip the dataVolume disks of %s.", joinTruncated(skipped)).
			WithFix(fmt.Sprintf("the controller converts them at a restart: kubevirt-redfish rolling-restart %s -n %s", f.plane.Name, f.plane.Namespace)))
	}
	return r.orPassed("Harvester can back up the members and upgrade their nodes.")
}

func hasDataVolumeDisk(vm *kubevirtv1.VirtualMachine) bool {
	spec := member.TemplateOf(vm)
	return spec != nil && slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool {
		return v.DataVolume != nil && slices.Contains(vmpolicy.DiskClaims(vm), v.DataVolume.Name)
	})
}

// nodeAffinityCommand returns a command that moves the node selector into the required node affinity.
func (f *Facts) nodeAffinityCommand() string {
	spec := f.member().DeepCopy()
	affinity := cmp.Or(cmp.Or(spec.Affinity, &corev1.Affinity{}).NodeAffinity, &corev1.NodeAffinity{})
	required := cmp.Or(affinity.RequiredDuringSchedulingIgnoredDuringExecution, &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{}}})
	for i := range required.NodeSelectorTerms {
		term := &required.NodeSelectorTerms[i]
		for _, key := range slices.Sorted(maps.Keys(spec.NodeSelector)) {
			requirement := corev1.NodeSelectorRequirement{Key: key, Operator: corev1.NodeSelectorOpIn, Values: []string{spec.NodeSelector[key]}}
			term.MatchExpressions = append(term.MatchExpressions, requirement)
		}
	}
	affinity.RequiredDuringSchedulingIgnoredDuringExecution = required
	return patchCommand("vcp", client.ObjectKeyFromObject(f.plane), object{
		"placement": object{"nodeSelector": nil},
		"template":  object{"spec": object{"nodeSelector": nil, "affinity": object{"nodeAffinity": affinity}}},
	})
}
