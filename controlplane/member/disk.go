package member

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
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
	// Destination is the claim that a storage migration has yet to copy the disk to, or "".
	Destination string
	// Unpopulated is true while CDI has yet to finish a claim that the controller has asked for. It has never held data.
	Unpopulated bool

	isRoot bool
	// specClaim is the claim that the spec names, if the member has no VM and its next one gets another.
	specClaim string
	// awaitsStatus is true from the acceptance of a claim until the status lists it. Its annotations wait for that, because
	// the status is one write for all disks of all members: after a crash, either all are accepted or none is.
	awaitsStatus bool
	// isConfirmed is true while a confirmation names an existing claim that the spec does not create.
	isConfirmed bool
	// assignment is the claim's, if that is for this member.
	assignment         Assignment
	hasNewerAssignment bool
	// known is the last claim that was accepted for the disk, or the zero value.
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
	// Restored matters because etcd exits if it has lost entries that it had acknowledged, while its guest looks healthy.
	Restored Fault = "is a restored copy, so its etcd data may be out of date"
)

// String returns text such as "PersistentVolumeClaim prod-0-etcd does not exist".
func (d *Disk) String() string {
	text := "PersistentVolumeClaim " + d.ClaimName + " " + string(d.Fault)
	if d.Fault == Replaced && d.known.UID != "" && d.known.ClaimName != d.ClaimName {
		text += " (" + d.known.ClaimName + ")"
	}
	return text
}

// IsTerminating reports whether the claim is being deleted, even if no data is lost by that.
func (d *Disk) IsTerminating() bool { return d.Claim != nil && d.Claim.DeletionTimestamp != nil }

// isLost reports whether the member has to do without the disk's data, or the latest of it, from now on.
func (d *Disk) isLost() bool { return d.Fault == Missing || d.Fault == Replaced || d.Fault == Restored }

func (d *Disk) accept() { d.Fault, d.awaitsStatus = "", true }

// first returns the first matching disk, or nil.
func (e *Evidence) first(match func(Disk) bool) *Disk {
	if i := slices.IndexFunc(e.Disks, match); i >= 0 {
		return &e.Disks[i]
	}
	return nil
}

// Disk returns the named disk, or nil.
func (e *Evidence) Disk(name string) *Disk {
	return e.first(func(d Disk) bool { return d.Name == name })
}

// Copying returns the first disk that is the source of an unfinished storage migration, or nil.
func (e *Evidence) Copying() *Disk {
	return e.first(func(d Disk) bool { return d.Destination != "" })
}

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
	for _, d := range slices.Concat(o.disks(), DisksOf(TemplateOf(o.VM))) {
		names = append(names, d.ClaimName)
	}
	if o.VM == nil {
		for _, d := range o.status().Disks {
			names = append(names, d.ClaimName)
		}
	}
	if o.isPlain() {
		for _, t := range o.VM.Spec.DataVolumeTemplates {
			names = append(names, t.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// disks returns the disks of spec. KubeVirt puts the destination of a storage migration there before it copies anything,
// and removes the entry in migratedVolumes when it has succeeded.
func (o *Objects) disks() []Disk {
	disks := DisksOf(o.spec())
	if o.vmiUID() == "" {
		return disks
	}
	for _, v := range o.VMI.Status.MigratedVolumes {
		i := slices.IndexFunc(disks, func(d Disk) bool { return d.Name == v.VolumeName })
		if i >= 0 && v.SourcePVCInfo != nil && v.DestinationPVCInfo != nil {
			disks[i].ClaimName, disks[i].Destination = v.SourcePVCInfo.ClaimName, v.DestinationPVCInfo.ClaimName
		}
	}
	return disks
}

// vmiUID returns the UID of the active VMI, or "".
func (o *Objects) vmiUID() types.UID {
	if o.VMI == nil || o.VMI.IsFinal() {
		return ""
	}
	return o.VMI.UID
}

func (o *Objects) isRunning() bool { return o.VMI != nil && o.VMI.IsRunning() }

// isManaged is false for an unmanaged VM, and for one that only has a control plane's label, such as a clone.
func (o *Objects) isManaged() bool { return o.Plane != nil && vmpolicy.IndexOf(o.Plane, o.Name) >= 0 }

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
