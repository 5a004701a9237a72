package member

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// TokenSeparator joins the tokens of several members in the annotation [markers.Confirm].
const TokenSeparator = "."

// applyConsent sets Token while a confirmation is outstanding.
func (a *assessment) applyConsent() {
	if a.Plane == nil || a.Replacing || a.replaced {
		return
	}
	a.NeedsVM = a.VM == nil && a.Data != v1alpha1.DataBlank && a.wouldChangeVM()
	if !a.NeedsVM && !a.hasLostDisks() {
		return
	}
	if a.VM != nil && slices.ContainsFunc(a.Disks, func(d Disk) bool { return d.Fault == Missing && !a.canCreate(d.ClaimName) }) {
		return // a confirmation would not bring that disk back
	}
	token := a.token()
	if !slices.Contains(strings.Split(a.Plane.Annotations[markers.Confirm], TokenSeparator), token) {
		a.Token = token
		return
	}
	a.confirmed = true
	a.markConfirmedClaims()
	a.acceptDisks()
}

// markConfirmedClaims marks the claims that [Evidence.Consequences] names in place of the spec's.
func (a *assessment) markConfirmedClaims() {
	for i := range a.Disks {
		d := &a.Disks[i]
		isNamed := d.specClaim != "" || d.isLost()
		d.isConfirmed = isNamed && d.Claim != nil && !a.canCreate(d.ClaimName)
	}
}

// acceptDisks takes the member's disks as they are, but only once all exist: the token covers the set of lost disks, and
// must stay valid until then.
func (a *assessment) acceptDisks() {
	if a.VM == nil || slices.ContainsFunc(a.Disks, func(d Disk) bool { return d.Claim == nil }) {
		return
	}
	for i := range a.Disks {
		if a.Disks[i].isLost() {
			a.Disks[i].accept()
		}
	}
}

// canCreate is false for a claim that a restore or spec.template has put into the VM.
func (a *assessment) canCreate(claimName string) bool {
	index := vmpolicy.IndexOf(a.Plane, a.Name)
	return index >= 0 && slices.ContainsFunc(vmpolicy.DataVolumes(a.Plane, index), func(v *cdiv1.DataVolume) bool { return v.Name == claimName })
}

// wouldChangeVM reports whether the VM that the controller would create may differ from the one that used the disks.
func (a *assessment) wouldChangeVM() bool {
	want := a.desiredVM()
	return want != nil && vmpolicy.Revision(want) != a.Previous.Revision
}

// token covers the spec and the lost disks, so that a confirmation left in the annotation applies to nothing later.
func (a *assessment) token() string {
	subject := fmt.Appendln(nil, a.Plane.UID, a.Plane.Generation, a.Name)
	for i := range a.Disks {
		if d := &a.Disks[i]; d.isLost() {
			subject = fmt.Appendln(subject, d.ClaimName, d.known.UID)
		}
	}
	return fmt.Sprintf("%.5x", sha256.Sum256(subject))
}

// NeedsCreation reports whether the controller should create a new disk with this claim name, unless that name is
// taken. It is false for a disk whose claim has a record, and for a lost one without a confirmation.
func (e *Evidence) NeedsCreation(claimName string) bool {
	if e.Replacing { // the old VM must not take the new disks
		return false
	}
	d := e.first(func(d Disk) bool { return d.ClaimName == claimName })
	if d == nil { // the spec adds this disk, unless another claim has taken its place
		return e.first(func(d Disk) bool { return d.specClaim == claimName }) == nil
	}
	return d.Fault == "" && d.record == Record{} || d.Fault == Missing && e.confirmed
}

// Consequences describes what a confirmation with Token accepts.
func (e *Evidence) Consequences() []string {
	var all []string
	if e.NeedsVM {
		all = append(all, "gets a new VM from the spec, whose MAC addresses and disks may differ from the last one's")
	}
	for i := range e.Disks {
		d := &e.Disks[i]
		if d.specClaim != "" {
			all = append(all, "gets the PersistentVolumeClaim "+d.ClaimName+", which it last used as its disk "+d.Name)
		} else if e.NeedsVM && d.Claim != nil {
			all = append(all, "gets the PersistentVolumeClaim "+d.ClaimName+" as its disk "+d.Name)
		}
		switch d.Fault {
		case Missing:
			all = append(all, "gets "+e.describeNewDisk(d)+", because "+d.String())
		case Replaced:
			all = append(all, "keeps its disk, although "+d.String())
		case Restored:
			all = append(all, "can count as healthy, although "+d.String())
		case Terminating:
		}
	}
	return all
}

func (e *Evidence) describeNewDisk(d *Disk) string {
	plane := e.objects.Plane
	getsImage := HasImage(plane) && d.ClaimName == ImageClaim(plane, e.objects.Name)
	if !getsImage {
		return "a blank disk"
	}
	if plane.Spec.UserData != nil {
		return "a new disk from the image, and runs its user data, which must join the existing cluster"
	}
	return "a new disk from the image, without its data"
}
