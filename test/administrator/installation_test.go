package administrator

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// installation is a member's system and data. It begins when the controller reports the member as installed, because
// until then boot may start again. That of an unmanaged VM begins when it runs.
type installation struct {
	hardware hardware
	// origins identifies the content of each claim.
	origins map[ref]types.UID
	// reportedBy is the origin of the vcp that last reported it.
	reportedBy types.UID
}

// holds reports whether the claim exists, even if terminating, and has the installation's content.
func (i *installation) holds(claim *snapshot) bool {
	return claim != nil && i.origins[claim.ref] == claim.origin
}

func (o *observer) intactDisks(i *installation) (n int) {
	for claim := range i.origins {
		if i.holds(o.objects.live(claim)) {
			n++
		}
	}
	return n
}

func (o *observer) isIntact(i *installation) bool { return o.intactDisks(i) == len(i.origins) }

// trackInstallation follows a member into and out of etcd.
func (o *observer) trackInstallation(p *plane, m *member, s *snapshot) {
	vm, vmi := o.objects.live(memberRef(kindVM, m.name)), o.objects.live(memberRef(kindVMI, m.name))
	if vm != nil && vm.leftEtcd {
		m.votes = false
		if m.installation != nil {
			m.installation.reportedBy = ""
		}
		return
	}
	if vm == nil || vmi == nil || !vmi.ready || !p.unmanaged && !slices.Contains(s.installed, vmi.uid) {
		return
	}
	if m.installation == nil && vm.hardware.equal(vmi.hardware) {
		m.installation = o.newInstallation(vmi)
	}
	if m.installation != nil {
		m.votes, m.installation.reportedBy = true, s.origin
	}
}

// newInstallation returns nil if a disk is about to go.
func (o *observer) newInstallation(vmi *snapshot) *installation {
	i := &installation{hardware: vmi.hardware, origins: map[ref]types.UID{}}
	for _, name := range vmi.hardware.claims {
		claim := o.objects.live(ref{kindClaim, vmi.plane, name})
		if claim == nil || o.forfeited[claim.origin] {
			return nil
		}
		i.origins[claim.ref] = claim.origin
	}
	return i
}

// checkDisks checks what a change does to a member's installation.
func (o *observer) checkDisks(p *plane, m *member, s *snapshot, created bool) {
	switch i := m.installation; {
	case i == nil:
	case s.kind == kindClaim && i.holds(s):
		if (s.terminating || s.gone) && !o.deleted[s.uid] && !o.deleted[s.owner] {
			o.report(ruleDestroyed, "the claim %s was deleted", s.name)
		}
	case s.kind == kindClaim && created && i.origins[s.ref] != "":
		o.checkNewClaim(p, m, s)
	case s.name != m.name || s.gone:
	case s.kind == kindVM && !s.hardware.equal(i.hardware):
		if p.confirmed == 0 && !(created && s.applied) && o.leftEvidence(p, i) {
			o.report(ruleHardware, "%s was installed with %s, and its VM has %s", m.name, i.hardware, s.hardware)
		}
		m.giveUp()
	case s.kind == kindVMI && s.installer:
		if !m.mayInstall && slices.ContainsFunc(s.hardware.claims, func(name string) bool { return i.holds(o.objects[ref{kindClaim, p.name, name}]) }) {
			o.report(ruleOverwritten, "%s booted the installer", m.name)
		}
		m.giveUp()
	}
}

// checkNewClaim judges a claim that takes the place of a lost one. If the administrator gave it to a managed member,
// the installation stays: the product has to notice that the member no longer counts.
func (o *observer) checkNewClaim(p *plane, m *member, claim *snapshot) {
	switch {
	case p.unmanaged || !o.leftEvidence(p, m.installation):
		m.giveUp()
	case !claim.applied:
		o.report(ruleBlank, "the claim %s was created again", claim.name)
	}
}

// leftEvidence reports whether the product can know of an installation. It cannot once the administrator has deleted
// both the vcp and the disks.
func (o *observer) leftEvidence(p *plane, i *installation) bool {
	vcp := o.objects[memberRef(kindVCP, p.name)]
	return o.intactDisks(i) > 0 || vcp != nil && vcp.origin == i.reportedBy
}

// giveUp ends the installation. A boot that is still running may now find the member blank.
func (m *member) giveUp() { m.installation, m.mayInstall, m.damaged = nil, true, never }

func (p *plane) beginBoot() {
	for _, m := range p.members {
		m.mayInstall = m.installation == nil
	}
}

// confirm accepts the hardware of one generation of the spec, and the loss of the disks that are already gone. It does
// not allow an installer on the others.
func (o *observer) confirm(name string, generation int64) {
	p := o.planes[name]
	p.confirmed = generation
	for _, m := range p.members {
		if m.damaged != never {
			m.giveUp()
		}
	}
}

// forfeit accepts the loss of all of a member's disks.
func (o *observer) forfeit(name string) {
	if vm := o.objects[memberRef(kindVM, name)]; vm != nil {
		for _, claim := range vm.hardware.claims {
			if s := o.objects[ref{kindClaim, vm.plane, claim}]; s != nil {
				o.forfeited[s.origin] = true
			}
		}
	}
	for _, m := range o.planes[planeOf(name)].members {
		if m.name == name {
			m.giveUp()
		}
	}
}
