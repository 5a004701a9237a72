package member

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootorder"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Objects holds the Kubernetes objects of one member. They are read-only.
type Objects struct {
	Name string
	// Plane is nil for a VM that no VirtualizedControlPlane manages.
	Plane *v1alpha1.VirtualizedControlPlane
	// VM and VMI are nil if absent. A caller that reads no VMIs leaves VMI nil.
	VM  *kubevirtv1.VirtualMachine
	VMI *kubevirtv1.VirtualMachineInstance
	// Claims holds, by name, at least those of [Objects.ClaimNames] that exist. It is nil if they are unknown. To find the
	// disks of a member without a VM or a status, it must also hold those with the control plane's label.
	Claims map[string]*corev1.PersistentVolumeClaim
	// RestoreVerified is true if restored disks are known not to be behind the other members'.
	RestoreVerified bool
}

// Evidence is what is known about a member's data.
type Evidence struct {
	Data v1alpha1.MemberData
	// DataReason says why [Assess] has not found Data to be Blank.
	DataReason record.DataReason
	// Since is when the first installation began, and Until when it times out. Both are zero if there is none.
	Since, Until time.Time
	// Installed is true if the member has been healthy on its root disk.
	Installed bool
	// DiskNotBooted is true if its running guest is known not to be a system on its disks, whatever Data says: it is an
	// installer, or the firmware on disks that were blank.
	DiskNotBooted bool
	// Disks are those that it runs on, or else those that it would start with. There are none if the claims are unknown.
	Disks []Disk
	// Previous is the member's last status, as far as it describes these disks.
	Previous v1alpha1.MemberStatus
	// Token is set while the user must confirm the member's lost disks or, if NeedsVM is true, the creation of its VM.
	Token   string
	NeedsVM bool
	// Replacing is true while `replace` deletes the member's disks and has yet to delete its VM.
	Replacing bool

	// confirmed is true if the user has accepted the lost disks.
	confirmed bool
	// isInDoubt is true if Data is Used only because nothing shows yet what the guest has booted.
	isInDoubt bool
	objects   *Objects
}

// assessment is the state of one call of [Assess].
type assessment struct {
	*Objects
	Evidence
	now time.Time
	// listed is true if [UsedMembers] has the member, and replaced if `replace` has deleted its VM.
	listed, replaced bool
}

// Assess returns what the member's disks may hold at now, and whether they are the ones that it ran on.
func Assess(o *Objects, now time.Time) *Evidence {
	a := &assessment{Objects: o, Evidence: Evidence{objects: o}, now: now}
	a.recall()
	if o.Claims == nil {
		a.Data, a.Installed = v1alpha1.DataUsed, a.Previous.Installed
		a.DataReason.Cause = record.DataClaimsDenied
		return &a.Evidence
	}
	a.Disks = o.disks()
	for i := range a.Disks {
		a.findClaim(&a.Disks[i])
	}
	for i := range a.Disks { // this needs the root disk's claim
		a.observeDisk(&a.Disks[i])
	}
	if a.isPlain() {
		a.setPlainData()
		a.findFaults()
	} else {
		a.applyRecords()
	}
	a.applyConsent()
	a.setInstalled()
	a.applyDoubt()
	a.setDiskNotBooted()
	if !a.isPlain() && a.Data != v1alpha1.DataBlank {
		a.DataReason = record.MemberDataReason(a.hasRun())
	}
	return &a.Evidence
}

// applyRecords sets Data and the faults from the controller's records.
func (a *assessment) applyRecords() {
	a.setData()
	a.findFaults()
	ranUnobserved := a.Data == v1alpha1.DataBlank && a.hasRun() && a.VMI == nil
	if ranUnobserved || a.hasLostDisks() {
		a.Data = v1alpha1.DataUsed
	}
}

func (a *assessment) observeDisk(d *Disk) {
	// The leftovers of a deleted control plane say nothing about the member that follows it.
	isLeftover := d.IsTerminating() && a.VM == nil && a.Previous.VM == ""
	if d.Claim != nil && !isLeftover {
		d.current = a.currentRecord(d)
	}
}

// findClaim sets the disk's claim with its record, and the one that is known from before.
func (a *assessment) findClaim(d *Disk) {
	if i := slices.IndexFunc(a.Previous.Disks, func(known v1alpha1.MemberDisk) bool { return known.Name == d.Name }); i >= 0 {
		d.known = a.Previous.Disks[i]
	}
	hasHistory := a.isManaged() && !a.replaced
	if hasHistory && a.VM == nil && a.vmiUID() == "" {
		if last := a.lastClaim(d); last != nil && last.Name != d.ClaimName {
			d.specClaim, d.ClaimName = d.ClaimName, last.Name
		}
	}
	d.Claim = a.Claims[d.ClaimName]
	d.record = recordOf(d.Claim)
	d.Unpopulated = !a.isRunning() && IsUnpopulated(d.Claim)
	stored := decodeAssignment(d.Claim)
	d.hasNewerAssignment = stored.Version > assignmentVersion
	if stored.isValidFor(d.ClaimName) && stored.Member == a.Name {
		d.assignment = stored
	}
	if hasHistory && d.known.Name == "" && !d.assignment.isAccepted() {
		if accepted := a.acceptedClaim(d.Name); accepted != nil {
			d.known = v1alpha1.MemberDisk{Name: d.Name, ClaimName: accepted.Name, UID: accepted.UID}
		}
	}
}

// currentRecord brings a claim's record up to date with what the VM shows.
func (a *assessment) currentRecord(d *Disk) Record {
	r := d.record
	if r == (Record{}) {
		r = a.inferRecord(d.Claim)
	}
	vouching := []types.UID{d.Claim.UID}
	if a.Plane != nil {
		vouching = append(vouching, a.Plane.UID)
	}
	if a.VM != nil {
		vouching = append(vouching, a.VM.UID)
	}
	if r.State == Used {
		return Record{State: Used, Since: r.Since}
	}
	if r.State != Blank && r.State != Installing || !slices.Contains(vouching, r.For) {
		return Record{State: Used}
	}
	if a.VM != nil {
		r.For = a.VM.UID
	}
	if r.State == Blank && a.hasRun() && !d.Unpopulated {
		if !a.runsFirstGuest() {
			return Record{State: Used} // nobody saw when the first one ran, or what it did
		}
		r.State, r.Since = Installing, a.VMI.CreationTimestamp.UTC()
	}
	if r.State == Installing {
		return a.continueInstallation(r)
	}
	return r
}

// continueInstallation returns r until the first installation has led to a boot from the disk, or has timed out.
func (a *assessment) continueInstallation(r Record) Record {
	switch {
	case a.awaitsFirstNode(r):
		return r
	case a.diskBoot(r.Since) == bootorder.DiskBooted:
		return Record{State: Used}
	case !a.now.Before(a.installDeadline(r)):
		return Record{State: Used, Since: r.Since}
	default:
		return r
	}
}

func (a *assessment) installDeadline(r Record) time.Time {
	if a.Plane == nil {
		return r.Since
	}
	return r.Since.Add(a.Plane.Spec.Health.InstallTimeout.Value())
}

// InstallationOf returns the server's record on the VM, which may have been copied from another. vm may be nil.
func InstallationOf(vm *kubevirtv1.VirtualMachine) record.Installation {
	if vm == nil {
		return record.Installation{}
	}
	return record.ParseInstallation(vm.Annotations[record.InstallationAnnotation])
}

// setData takes the state of the most used disk.
func (a *assessment) setData() {
	a.Data = v1alpha1.DataBlank
	for i := range a.Disks {
		switch r := a.Disks[i].current; {
		case r.State == Used:
			a.Data = v1alpha1.DataUsed
		case r.State == Installing && a.Data == v1alpha1.DataBlank && !a.awaitsFirstNode(r):
			a.Data = v1alpha1.DataFirstInstallation
			a.Since = r.Since
			a.Until = a.installDeadline(r)
		}
	}
}

// setInstalled trusts the status for the root claim that it describes, and otherwise the claim's own record.
func (a *assessment) setInstalled() {
	a.Installed = a.Previous.Installed
	if root := a.root(); root != nil && root.record != (Record{}) && root.current != (Record{}) && root.Claim.UID != a.Previous.RootVolume {
		a.Installed = root.record.State == Installed
		if !a.Installed && a.Previous.RootVolume != "" {
			a.Previous.Agentless, a.Previous.InstallingSince, a.Previous.Phase = false, nil, ""
		}
	}
	if a.Installed {
		a.Data = v1alpha1.DataUsed
	}
}

// root returns the root disk, or nil if its claim does not exist or has unknown content.
func (e *Evidence) root() *Disk {
	return e.first(func(d Disk) bool { return d.isRoot && d.Claim != nil && d.Fault != Replaced })
}

// SetInstalled applies what the member's health has shown.
func (e *Evidence) SetInstalled(installed bool) {
	e.Installed = installed
	if installed {
		e.Data = v1alpha1.DataUsed
	}
}

// Remember writes to the member's next status what [Assess] needs from it. vm is nil if it is absent.
func (e *Evidence) Remember(status *v1alpha1.MemberStatus, vm *kubevirtv1.VirtualMachine) {
	status.Data, status.RootVolume = e.Data, e.Previous.RootVolume
	if root := e.root(); root != nil {
		status.RootVolume = root.Claim.UID
	}
	if vm == nil && e.Previous.VM != "" && e.Data != v1alpha1.DataBlank { // the next VM is compared with the deleted one
		status.VM, status.Revision, status.Disks = e.Previous.VM, e.Previous.Revision, e.Previous.Disks
		return
	}
	if vm != nil {
		status.VM, status.Revision = vm.UID, vmpolicy.Revision(vm)
	}
	for i := range e.Disks {
		d := &e.Disks[i]
		seen := v1alpha1.MemberDisk{Name: d.Name, ClaimName: d.ClaimName}
		switch {
		case d.isLost():
			status.Disks = append(status.Disks, cmp.Or(d.known, seen))
		case d.current != Record{}:
			seen.UID, seen.Instance = d.Claim.UID, e.objects.vmiUID()
			status.Disks = append(status.Disks, seen)
		}
	}
}
