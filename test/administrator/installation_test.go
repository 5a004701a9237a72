package administrator

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// installation is a member's system and data. It begins when the controller reports the member as installed, because
// until then boot may start again. That of an unmanaged VM begins when it runs.
type installation struct {
	// hardware has the claims that the member last ran on.
	hardware hardware
	// origins identifies the content of each disk. A claim with the same origin is the disk, or a copy of it.
	origins map[string]types.UID
	// images has the image that each disk began as, or "".
	images map[string]string
	// reportedBy is the origin of the vcp that last reported it.
	reportedBy types.UID
	// usedBy is the UID of the vcp that last had its VM, and named the claims of that VM.
	usedBy types.UID
	named  map[string]string
	// unnoticed is true until a working controller has seen the member on its present claims.
	unnoticed bool
	// outdated is true from a restore of a snapshot until the administrator confirms it, or restores the others too.
	outdated bool
}

// holds reports whether the claim exists, even if terminating, and is one that the member last ran on.
func (i *installation) holds(claim *snapshot) bool {
	if claim == nil {
		return false
	}
	disk := i.hardware.diskOf(claim.name)
	return disk != "" && i.origins[disk] == claim.origin
}

func (o *observer) intactDisks(p *plane, i *installation) (n int) {
	for _, name := range i.hardware.claims {
		if i.holds(o.objects.live(ref{kindClaim, p.name, name})) {
			n++
		}
	}
	return n
}

func (o *observer) isIntact(p *plane, i *installation) bool {
	return o.intactDisks(p, i) == len(i.origins)
}

// hasData reports whether a VM or VMI has the installation's content on all its disks, under whatever names.
func (o *observer) hasData(s *snapshot, i *installation) bool {
	for disk, name := range s.hardware.claims {
		if claim := o.objects[ref{kindClaim, s.plane, name}]; claim == nil || claim.origin != i.origins[disk] {
			return false
		}
	}
	return true
}

// isDiverted reports whether the member's VM names a claim that is neither its own nor a copy.
func (o *observer) isDiverted(m *member) bool {
	vm, i := o.objects.live(memberRef(kindVM, m.name)), m.installation
	return i != nil && vm != nil && !maps.Equal(vm.hardware.claims, i.hardware.claims) && !o.hasData(vm, i)
}

// trackInstallation follows a member into and out of its vcp, and its data from claim to claim.
func (o *observer) trackInstallation(p *plane, m *member, s *snapshot) {
	vm, vmi := o.objects.live(memberRef(kindVM, m.name)), o.objects.live(memberRef(kindVMI, m.name))
	if vm != nil && vm.owner != "" && m.installation != nil { // a vcp also takes over a member that has left
		m.installation.usedBy = vm.owner
	}
	m.isDismissed = o.isSurplus(p, m) && (vm == nil || vm.leftEtcd)
	if m.isDismissed {
		if m.installation != nil {
			m.installation.reportedBy = ""
		}
		return
	}
	if vm == nil {
		return
	}
	if m.installation != nil {
		o.followData(p, m.installation, vm, vmi)
	}
	if vmi == nil || !vmi.ready {
		return
	}
	if m.installation != nil && slices.Contains(s.instances, vmi.uid) && !o.withdrawn {
		m.installation.unnoticed = false
	}
	if !p.unmanaged && !slices.Contains(s.installed, vmi.uid) {
		return
	}
	if m.installation == nil && vm.hardware.isIdentical(vmi.hardware) {
		m.installation = o.newInstallation(vm, vmi)
	}
	if m.installation != nil {
		m.installation.reportedBy = s.origin
	}
}

// followData moves the installation to the copies that the member runs on. vmi may be nil.
func (o *observer) followData(p *plane, i *installation, vm, vmi *snapshot) {
	isRenamed := !maps.Equal(vm.hardware.claims, i.named)
	if isRenamed && o.hasData(vm, i) && !maps.Equal(vm.hardware.claims, i.hardware.claims) && vmi == nil && !p.unmanaged {
		i.outdated = true
		p.settleWholeRestore()
	}
	i.named = vm.hardware.claims
	if vmi != nil && vmi.ready && vmi.hardware.equal(i.hardware) && o.hasData(vmi, i) && !maps.Equal(vmi.hardware.claims, i.hardware.claims) {
		i.hardware, i.unnoticed = vmi.hardware, true
	}
}

// settleWholeRestore accepts restored members once no voter is ahead of them.
func (p *plane) settleWholeRestore() {
	isAhead := func(m *member) bool { return !m.isDismissed && m.installation != nil && !m.installation.outdated }
	if !slices.ContainsFunc(p.voters(), isAhead) {
		p.acceptRestores()
	}
}

func (p *plane) acceptRestores() {
	for _, m := range p.members {
		if m.installation != nil {
			m.installation.outdated = false
		}
	}
}

// newInstallation returns nil if a disk is about to go.
func (o *observer) newInstallation(vm, vmi *snapshot) *installation {
	i := &installation{hardware: vmi.hardware, origins: map[string]types.UID{}, usedBy: vm.owner, named: vm.hardware.claims, unnoticed: o.withdrawn}
	i.images = map[string]string{}
	for disk, name := range vmi.hardware.claims {
		claim := o.objects.live(ref{kindClaim, vmi.plane, name})
		if claim == nil || o.forfeited[claim.origin] {
			return nil
		}
		i.origins[disk], i.images[disk] = claim.origin, claim.image
	}
	return i
}

// checkDisks checks what a change does to a member's installation.
func (o *observer) checkDisks(p *plane, m *member, s *snapshot, created bool) {
	switch i := m.installation; {
	case i == nil:
	case s.kind == kindClaim && i.holds(s):
		if s.terminating || s.gone {
			o.checkDeletedClaim(p, m, s)
		} else if s.image != "" && s.image != i.images[i.hardware.diskOf(s.name)] {
			o.report(ruleOverwritten, "an image was imported into the claim %s", s.name)
		}
	case s.kind == kindClaim && created && i.hardware.diskOf(s.name) != "":
		o.checkNewClaim(p, m, s)
	case s.name != m.name || s.gone:
	case s.kind == kindVM && (!s.hardware.equal(i.hardware) || created && !s.applied && i.isAbandonedBy(s)):
		if p.confirmed == 0 && !(created && s.applied) && o.leftEvidence(p, i) {
			o.report(ruleHardware, "%s last ran with %s, and its VM has %s", m.name, i.hardware, s.hardware)
		}
		m.giveUp()
	case s.kind == kindVMI && created && p.unmanaged && !o.hasData(s, i): // the product keeps no record of such a VM's disks
		m.giveUp()
	case s.kind == kindVMI && s.installer:
		isOwn := func(name string) bool { return i.holds(o.objects[ref{kindClaim, p.name, name}]) }
		if !m.mayInstall && slices.ContainsFunc(slices.Collect(maps.Values(s.hardware.claims)), isOwn) {
			o.report(ruleOverwritten, "%s booted the installer", m.name)
		}
		m.giveUp()
	}
}

// isAbandonedBy reports whether a new VM has a claim that the member neither last ran on nor was about to.
func (i *installation) isAbandonedBy(vm *snapshot) bool {
	for disk, name := range vm.hardware.claims {
		if name != i.hardware.claims[disk] && name != i.named[disk] && !i.unnoticed {
			return true
		}
	}
	return false
}

func (o *observer) checkDeletedClaim(p *plane, m *member, claim *snapshot) {
	i := m.installation
	goesWithVM := claim.ownerKind == "VirtualMachine"
	policy := o.policies[i.usedBy]
	switch {
	case o.deleted[claim.uid], o.deleted[claim.owner] && !goesWithVM:
	case goesWithVM && o.deleted[claim.owner] && (i.unnoticed || p.unmanaged): // nothing could have kept it
		o.deleted[claim.uid] = true
	case policy.deletes && (policy.ended || slices.Index(p.members, m) >= policy.fewestReplicas):
		m.giveUp()
	default:
		o.report(ruleDestroyed, "the claim %s was deleted", claim.name)
	}
}

// deletionPolicy is what a vcp has asked for at any time, because the controller acts on it with a delay.
type deletionPolicy struct {
	deletes, ended bool
	fewestReplicas int
}

func (o *observer) trackPolicy(vcp *snapshot) {
	policy, known := o.policies[vcp.uid]
	if !known || vcp.replicas < policy.fewestReplicas {
		policy.fewestReplicas = vcp.replicas
	}
	policy.deletes, policy.ended = policy.deletes || vcp.deletesDisks, vcp.terminating || vcp.gone
	o.policies[vcp.uid] = policy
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
	return o.intactDisks(p, i) > 0 || vcp != nil && vcp.origin == i.reportedBy
}

// giveUp ends the installation. A boot that is still running may now find the member blank.
func (m *member) giveUp() {
	m.installation, m.mayInstall, m.damaged, m.diverted = nil, true, never, never
}

func (p *plane) beginBoot() {
	for _, m := range p.members {
		m.mayInstall = m.installation == nil
	}
}

// confirm accepts the hardware of one generation of the spec, restored disks, and the loss of the disks that are already
// gone or swapped out. It does not allow an installer on the others.
func (o *observer) confirm(name string, generation int64) {
	p := o.planes[name]
	p.confirmed = generation
	p.acceptRestores()
	for _, m := range p.members {
		if m.damaged != never || m.diverted != never && m.down != never {
			m.giveUp()
		}
	}
}

// forfeit accepts the loss of all of a member's disks.
func (o *observer) forfeit(name string) {
	for _, kind := range []string{kindVM, kindVMI} {
		if s := o.objects[memberRef(kind, name)]; s != nil {
			o.forfeitClaims(s)
		}
	}
	o.member(name).giveUp()
}

func (o *observer) forfeitClaims(s *snapshot) {
	for _, name := range s.hardware.claims {
		if claim := o.objects[ref{kindClaim, s.plane, name}]; claim != nil {
			o.forfeited[claim.origin] = true
		}
	}
}

// member returns one that belongs to no control plane for any other name, such as a clone's.
func (o *observer) member(name string) *member {
	for _, m := range o.planes[planeOf(name)].members {
		if m.name == name {
			return m
		}
	}
	return &member{}
}
