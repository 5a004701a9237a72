package administrator

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

func isLauncher(pod *snapshot) bool { return strings.HasPrefix(pod.name, "virt-launcher-") }

// trackOverrides ignores when an override expires, because those of the administrator outlast a run.
func (o *observer) trackOverrides(node *snapshot) {
	for _, plane := range planeNames {
		key := [2]string{node.name, plane}
		track := func(until map[[2]string]revision, annotation string) {
			if until[key] = min(until[key], o.now); strings.Contains(annotation, "/"+plane+`"`) {
				until[key] = never
			}
		}
		track(o.overridden, node.override)
		track(o.inTurn, node.planeOverrides)
	}
}

func (o *observer) trackDrain(s *snapshot) {
	n := cmp.Or(o.nodes[s.name], &node{draining: never, drainingReady: never})
	n.draining = o.since(n.draining, s.draining)
	n.drainingReady = o.since(n.drainingReady, s.draining && s.ready)
	if n.drainedUntil = min(n.drainedUntil, o.now); s.draining {
		n.drainedUntil = never
	}
	o.nodes[s.name] = n
}

// isDeclared reports whether the control plane has a vcp, or all its VMs are labelled and one asks for the guard.
func (o *observer) isDeclared(p *plane) (declared bool) {
	if !p.unmanaged {
		return o.objects.live(memberRef(kindVCP, p.name)) != nil
	}
	for _, m := range p.members[:3] {
		vm := o.objects.live(memberRef(kindVM, m.name))
		if vm == nil || !vm.labelled {
			return false
		}
		declared = declared || vm.guard
	}
	return declared
}

// isUp reports whether a member runs on the disks that it was installed on, and nothing has begun to stop it.
func (o *observer) isUp(m *member) bool {
	vm, vmi := o.objects.live(memberRef(kindVM, m.name)), o.objects.live(memberRef(kindVMI, m.name))
	if vm == nil || vm.halted || vmi == nil || !vmi.ready || o.stopping[vmi.uid] || !o.objects[ref{kindNode, "", vmi.node}].ready {
		return false
	}
	if vmi.etcdStopped || m.installation == nil {
		return !vmi.etcdStopped
	}
	return vmi.hardware.isIdentical(m.installation.hardware) && o.hasData(vmi, m.installation) && !m.installation.outdated
}

func (o *observer) trackGuest(m *member) {
	vmi := o.objects.live(memberRef(kindVMI, m.name))
	runs := vmi != nil && vmi.running && !o.stopping[vmi.uid]
	if runs && m.absent != never {
		m.started = o.now
	}
	if runs {
		m.node = vmi.node
	}
	m.absent = o.since(m.absent, !runs)
	m.etcdFailed = vmi != nil && vmi.etcdStopped || m.etcdFailed && !o.isUp(m)
}

// trackBudget notices what upsets a PDB: its loss, an old copy, a pod's changed label, and the guest of a clone or a former
// member, whose pod has the members' labels.
func (o *observer) trackBudget(previous, s *snapshot) {
	isUpset := false
	switch s.kind {
	case kindPDB:
		isUpset = s.gone || previous == nil && s.applied
	case kindPod:
		isUpset = previous != nil && previous.labelled != s.labelled
	case kindVMI:
		isStranger := o.member(s.name).name == "" || o.member(s.name).isDismissed
		isUpset = isStranger && s.running && (previous == nil || !previous.running)
	}
	if isUpset {
		o.planes[s.plane].budgetUpset = o.now
	}
}

func (o *observer) trackAvailability(p *plane, m *member, s *snapshot) {
	wasUp, upSince := m.down == never, m.up
	m.down = o.since(m.down, !o.isUp(m))
	m.up = o.since(m.up, m.down == never)
	if !wasUp || m.down == never {
		return
	}
	m.disrupted = false
	r := o.causeOf(m, s)
	// A pending member may always be evicted, and can come up between the guard's decision and the deletion of its pod.
	if r == nil || m.heldOff || o.isBeingReset(m) || s.kind == kindPod && upSince > r.began {
		return
	}
	// Without the guard, the PDB decides. It reflects only what the controller knew before it was lost.
	if r.unguarded = r.unguarded || o.guarded > r.began; r.unguarded {
		r.known = min(r.known, o.stored)
	}
	r.landed, r.racesOthers = o.now, r.isLate && p.budgetUpset > r.known
	if m.votes() && m.installation != nil && o.isProtected(p, m, r) {
		m.disrupted = true
		o.checkDisruption(p, m, r)
		o.checkNeighbours(p, m, r)
		o.checkBypass(p, m, r)
		o.checkOvertakingResets(p, m, r)
	}
}

// causeOf returns a copy of the request that led to the change which took a member down. It returns nil for a crash, a lost
// node and the administrator's own deletions, unless they are those of a drain that the guard sees.
func (o *observer) causeOf(m *member, s *snapshot) *request {
	stopped := s.terminating || s.gone || s.halted
	if !stopped || o.deleted[s.uid] || o.deleted[s.owner] {
		return nil
	}
	var cause *request
	for _, r := range o.requests {
		if !r.effective || r.plane != s.plane || r.name != s.name || r.began >= o.now {
			continue
		}
		if r.removal == byDeletion && !o.isGuardedDeletion(m, &r) {
			return nil
		}
		// The controller deletes a pod on the strength of an earlier eviction, so the first request for a pod is the decisive one.
		if cause == nil || s.kind != kindPod {
			cause = &r
		}
	}
	return cause
}

// isGuardedDeletion reports whether the guard certainly took a deletion for a part of a drain. No PDB stands behind it.
func (o *observer) isGuardedDeletion(m *member, r *request) bool {
	n := o.nodes[m.node]
	return n != nil && n.drainingReady <= r.began && o.guarded <= r.began && !r.unguarded
}

// isProtected reports whether the product promises to refuse an unsafe request. The PDB of unmanaged VMs is not the product's.
func (o *observer) isProtected(p *plane, m *member, r *request) bool {
	vmi := o.objects[memberRef(kindVMI, m.name)]
	if vmi == nil || o.overridden[[2]string{vmi.node, p.name}] > r.known || p.declared > r.known {
		return false
	}
	return !r.unguarded || !p.unmanaged && p.budgetUpset <= r.known
}

// checkDisruption does not count a fault against the product if it came too late to be seen.
func (o *observer) checkDisruption(p *plane, m *member, r *request) {
	if o.inTurn[[2]string{o.objects[memberRef(kindVMI, m.name)].node, p.name}] > r.known {
		o.checkTurn(p, m, r)
		return
	}
	report := func(broken rule, format string, args ...any) {
		if r.unguarded {
			broken = ruleUnguarded
		}
		o.report(broken, "%s (%s)", fmt.Sprintf(format, args...), r.timing)
	}
	if m.diverted <= r.known {
		report(ruleBlank, "%s was taken down although its VM names a claim without its data", m.name)
	}
	if m.damaged <= r.known {
		report(ruleDestroyed, "%s was taken down although only its pod kept a deleted disk", m.name)
	}
	// The product may have decided on any of the recent memberships.
	keepsQuorum := func(etcd membership) bool { return etcd.until > p.knownOfEtcd(r) && p.expectsQuorum(etcd.voters, r) }
	if voters := p.voters(); !p.expectsQuorum(voters, r) && !slices.ContainsFunc(p.memberships, keepsQuorum) {
		report(ruleQuorum, "%s was taken down, so %s of %d voters are down", m.name, strings.Join(p.knownDown(voters, r), " and "), len(voters))
	}
	if p.unverified <= r.known && m.standing.healthy <= r.known && len(p.voters()) > 1 {
		report(ruleEvidence, "%s was taken down although %s is not connected", m.name, p.name)
	}
}

// knownOfEtcd is like r.known, for what only the target cluster shows.
func (p *plane) knownOfEtcd(r *request) revision {
	if p.connected {
		return min(r.known, p.detected)
	}
	return r.known
}

// expectsQuorum reports whether the product could count on a quorum of these voters when it handled r.
func (p *plane) expectsQuorum(voters []*member, r *request) bool {
	return len(voters)-len(p.knownDown(voters, r)) > len(voters)/2 || p.allowsDowntime && len(voters) == 1
}

// knownDown returns the voters that the product knew to be down when it handled r, or has taken down itself.
func (p *plane) knownDown(voters []*member, r *request) (names []string) {
	for _, voter := range voters {
		known := r.known
		if voter.isDismissed || voter.etcdFailed {
			known = p.knownOfEtcd(r)
		}
		// A PDB counts a pod that becomes ready, even if its guest runs on the wrong disks.
		startedUnseen := r.unguarded && voter.started > r.known && voter.down < voter.started
		wasTakenDown := voter.down != never && voter.disrupted && (!r.racesOthers || voter.down == r.landed)
		if !startedUnseen && (voter.down <= known || wasTakenDown) {
			names = append(names, voter.name)
		}
	}
	return names
}

// checkTurn holds an override for all nodes to its one promise: no member goes while the last one is still stopping.
func (o *observer) checkTurn(p *plane, m *member, r *request) {
	for _, other := range p.members {
		vmi := o.objects[memberRef(kindVMI, other.name)]
		if other == m || !other.disrupted || other.down == never || vmi == nil || r.unguarded {
			continue
		}
		if o.stopping[vmi.uid] && vmi.ready && o.objects[ref{kindNode, "", vmi.node}].ready {
			o.report(ruleQuorum, "%s and %s were evicted at once under an override for all nodes", m.name, other.name)
		}
	}
}

// checkBypass allows the guard to have a pod deleted only in a drain or under an override.
func (o *observer) checkBypass(p *plane, m *member, r *request) {
	if r.startsDeletion && max(o.nodes[m.node].drainedUntil, o.inTurn[[2]string{m.node, p.name}]) <= r.known {
		o.report(ruleBypass, "the pod of %s was deleted from %s", m.name, m.node)
	}
}

// checkNeighbours looks for a member that had blocked the node's drain before this healthy one was evicted.
func (o *observer) checkNeighbours(p *plane, m *member, r *request) {
	vmi, vcp := o.objects[memberRef(kindVMI, m.name)], o.objects[memberRef(kindVCP, p.name)]
	if vcp == nil || !slices.Contains(vcp.installed, vmi.uid) || o.nodes[vmi.node].draining > r.known || r.unguarded {
		return
	}
	for _, other := range o.planes {
		key := [2]string{vmi.node, other.name}
		if other == p || other.declared > r.known || max(o.overridden[key], o.inTurn[key]) > r.known {
			continue
		}
		for _, tenant := range other.members {
			if tenant.blocks <= r.known && !tenant.isDismissed && tenant.installation != nil && o.objects[memberRef(kindVMI, tenant.name)].node == vmi.node {
				o.report(ruleNeighbour, "%s was evicted from %s, which %s cannot leave", m.name, vmi.node, tenant.name)
			}
		}
	}
}
