package preflight

import (
	"slices"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkNames returns a result for the objects that already have a name that the control plane needs.
func (f *Facts) checkNames() (r Report) {
	if pdb := f.namespace.pdbs[f.plane.Name]; pdb != nil && vmpolicy.IsForeign(f.plane, pdb) {
		// The controller creates the VMs regardless.
		r = append(r, nameTaken("PodDisruptionBudget", f.plane.Name).WithFix(fixName).unrelatedToStart())
	}
	var absent []string
	for _, vm := range f.members {
		i := slices.IndexFunc(f.namesakes, func(other kubevirtv1.VirtualMachine) bool { return other.Name == vm.Name })
		switch {
		case f.isReplaced(vm.Name):
			r = append(r, f.checkNamesOfNewDisks(vm)...)
		case i >= 0 && vmpolicy.IsForeign(f.plane, &f.namesakes[i]):
			taken := nameTaken("VirtualMachine", vm.Name).WithFix(fixName + ", or make it from the existing VMs with kubevirt-redfish adopt")
			r = append(r, f.about(vm, taken))
		case i < 0 && f.existingVM(vm.Name) == nil && f.isStarting(vm):
			absent = append(absent, vm.Name)
		}
	}
	return append(r, f.checkDisksOf(absent)...)
}

// checkNamesOfNewDisks is for a member that is replaced. That needs no confirmation, because its used disks are deleted.
func (f *Facts) checkNamesOfNewDisks(vm *kubevirtv1.VirtualMachine) (r Report) {
	for _, disk := range vmpolicy.DataVolumesOf(f.plane, vm) {
		if f.isForeignClaim(vm.Name, disk.Name) {
			r = append(r, nameTaken("PersistentVolumeClaim", disk.Name).WithFix("delete the claim if nothing needs its data, or give the disk another name"))
		}
	}
	return r
}

const fixName = "give the control plane another name"

func nameTaken(kind, name string) Result {
	return Failed.Because("%s %s already exists and does not belong to this control plane.", kind, name)
}

// checkDisksOf takes members without a VM. They get none on a foreign claim, and only with a confirmation on one that an
// earlier control plane has left.
func (f *Facts) checkDisksOf(absent []string) (all Report) {
	var held, heldClaims []string
	for _, name := range absent {
		objects := f.namespace.withClaims(&member.Objects{Name: name, Plane: f.plane})
		evidence := member.Assess(objects, time.Time{}) // no disk becomes blank with time
		if foreign := f.findForeignClaim(name, evidence); foreign != "" {
			all = append(all, nameTaken("PersistentVolumeClaim", foreign).WithFix(fixName+", or delete the claim if nothing needs its data"))
		} else if evidence.Token != "" {
			held = append(held, name)
			for i := range evidence.Disks {
				heldClaims = append(heldClaims, evidence.Disks[i].ClaimName)
			}
		}
	}
	if held == nil {
		return all
	}
	const listed = 6
	return append(all, Failed.Because("The controller creates no VM for %s without a confirmation, because these disks may have been used before: %s.",
		text.Join(held, ", ", listed), text.Join(heldClaims, ", ", listed)).
		WithFix("to use them as they are, apply the spec and confirm it as the Progressing condition describes; "+
			"for a new cluster, use another name, or delete their DataVolumes and PersistentVolumeClaims"))
}

// findForeignClaim returns the name of a claim that exists although the controller has yet to create it, or "".
func (f *Facts) findForeignClaim(memberName string, evidence *member.Evidence) string {
	for _, disk := range vmpolicy.DataVolumes(f.plane, vmpolicy.IndexOf(f.plane, memberName)) {
		if evidence.NeedsCreation(disk.Name) && f.isForeignClaim(memberName, disk.Name) {
			return disk.Name
		}
	}
	return ""
}

// isForeignClaim reports whether a claim with the name of a member's disk exists, and belongs to something else.
func (f *Facts) isForeignClaim(memberName, claimName string) bool {
	claim := f.findPVC(claimName)
	if claim == nil || claim.DeletionTimestamp != nil {
		return false
	}
	// CDI copies a DataVolume's labels to the claim, but overwrites the one that says who manages it.
	return claim.Labels[markers.Cluster] != f.plane.Name && !vmpolicy.IsAdoptedVolume(f.plane, memberName, claimName)
}
