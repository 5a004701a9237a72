package member

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Disk is a fixed disk of a member. Media and hotplugged volumes are not disks in this sense.
type Disk struct {
	// Name is that of the disk in the VM.
	Name, ClaimName string
	// Claim is nil if it does not exist.
	Claim *corev1.PersistentVolumeClaim
	// Fault is empty unless the member's data on this disk is lost or about to be.
	Fault Fault

	isRoot bool
	// known is what the status has recorded about the disk, or the zero value.
	known v1alpha1.MemberDisk
	// record is what the claim says, and current what is true now.
	record, current Record
}

// Fault completes a sentence about a disk's claim.
type Fault string

// Faults of a disk.
const (
	Terminating Fault = "is being deleted, so its data is lost when the member stops"
	Missing     Fault = "does not exist"
	Replaced    Fault = "is not the one that the member ran on"
)

// String returns text such as "PersistentVolumeClaim prod-0-etcd does not exist".
func (d *Disk) String() string { return "PersistentVolumeClaim " + d.ClaimName + " " + string(d.Fault) }

// IsTerminating reports whether the claim is being deleted, even if no data is lost by that.
func (d *Disk) IsTerminating() bool { return d.Claim != nil && d.Claim.DeletionTimestamp != nil }

// isLost reports whether the member has to do without the disk's data from now on.
func (d *Disk) isLost() bool { return d.Fault == Missing || d.Fault == Replaced }

// DisksOf returns the disks of a VMI or a template in boot order, with their names only. spec may be nil.
func DisksOf(spec *kubevirtv1.VirtualMachineInstanceSpec) []Disk {
	if spec == nil {
		return nil
	}
	vm := &kubevirtv1.VirtualMachine{Spec: kubevirtv1.VirtualMachineSpec{Template: &kubevirtv1.VirtualMachineInstanceTemplateSpec{Spec: *spec}}}
	root := vmpolicy.RootClaim(vm)
	var disks []Disk
	for _, claim := range vmpolicy.DiskClaims(vm) {
		i := slices.IndexFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return vmpolicy.ClaimName(v) == claim })
		disks = append(disks, Disk{Name: spec.Volumes[i].Name, ClaimName: claim, isRoot: claim == root})
	}
	return disks
}

// TemplateOf returns what the VM's next VMI will be made from, or nil. vm may be nil.
func TemplateOf(vm *kubevirtv1.VirtualMachine) *kubevirtv1.VirtualMachineInstanceSpec {
	if vm == nil || vm.Spec.Template == nil {
		return nil
	}
	return &vm.Spec.Template.Spec
}

// ClaimNames returns the claims that [Assess] needs, and those of the member's next start.
func (o *Objects) ClaimNames() []string {
	var names []string
	for _, d := range slices.Concat(DisksOf(o.spec()), DisksOf(TemplateOf(o.VM))) {
		if !slices.Contains(names, d.ClaimName) {
			names = append(names, d.ClaimName)
		}
	}
	return names
}

// spec returns what the member runs on, or else what it would start with.
func (o *Objects) spec() *kubevirtv1.VirtualMachineInstanceSpec {
	if o.VMI != nil && !o.VMI.IsFinal() {
		return &o.VMI.Spec
	}
	if o.VM != nil {
		return TemplateOf(o.VM)
	}
	return TemplateOf(o.desiredVM())
}

// desiredVM returns the VM that the controller would create, or nil.
func (o *Objects) desiredVM() *kubevirtv1.VirtualMachine {
	if o.Plane == nil {
		return nil
	}
	index := vmpolicy.IndexOf(o.Plane, o.Name)
	if index < 0 || index >= int(o.Plane.Spec.Replicas) {
		return nil
	}
	vm, _ := vmpolicy.Machine(o.Plane, index, vmpolicy.Capabilities{}) // the controller reports an invalid spec
	return vm
}
