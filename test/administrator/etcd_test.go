package administrator

import "slices"

// The observer keeps etcd's list of voters for each control plane. As in etcd, the list knows nothing of the vcp: a guest
// joins when it runs, and stays a voter until the administrator removes it, also after its VM is gone.

// votes leaves out a voter that the product cannot know of, because it is no longer a member and has no Node.
func (m *member) votes() bool { return m.isVoter && (!m.isDismissed || m.hasNode) }

func (p *plane) voters() []*member {
	return slices.DeleteFunc(slices.Clone(p.members), func(m *member) bool { return !m.votes() })
}

// hasQuorum reports whether a majority of the voters is up.
func (p *plane) hasQuorum() bool { return p.hasQuorumWithout(nil) }

func (p *plane) hasQuorumWithout(lost *member) bool {
	voters := p.voters()
	up := slices.DeleteFunc(slices.Clone(voters), func(m *member) bool { return m.down != never || m == lost })
	return len(up) > len(voters)/2
}

// trackVoter lets a member join. One that was removed joins again once the vcp wants it back.
func (o *observer) trackVoter(p *plane, m *member) {
	isUp := m.down == never
	if isUp && (!m.wasRemoved || !o.isSurplus(p, m)) {
		m.isVoter = true
		m.wasRemoved = false
		m.hasNode = p.connected
	}
	hasLeftNoTrace := m.isDismissed && !m.hasNode && o.objects.live(memberRef(kindVM, m.name)) == nil
	if hasLeftNoTrace {
		m.isVoter = false
	}
}

func (o *observer) isSurplus(p *plane, m *member) bool {
	vcp := o.objects[memberRef(kindVCP, p.name)]
	return vcp != nil && slices.Index(p.members, m) >= vcp.replicas
}

// membership is who voted in etcd before a revision.
type membership struct {
	voters []*member
	until  revision
}

// votersChanged returns when a voter last came or went.
func (p *plane) votersChanged() revision {
	if len(p.memberships) == 0 {
		return 0
	}
	return p.memberships[len(p.memberships)-1].until
}

// trackEtcd records the previous voters if they have changed, and since when there is a quorum.
func (o *observer) trackEtcd(p *plane, previous []*member) {
	if !slices.Equal(previous, p.voters()) {
		p.memberships = append(p.memberships, membership{previous, o.now})
	}
	p.quorate = o.since(p.quorate, p.hasQuorum())
}

// physicalIndex names a voter that never has a VM, because no vcp has that many members.
const physicalIndex = maxReplicas

// addDeadVoter is a physical server that joins etcd, registers its Node and fails.
func (o *observer) addDeadVoter(name string) {
	p, m := o.planes[planeOf(name)], o.member(name)
	previous := p.voters()
	m.isVoter, m.hasNode = true, true
	o.trackEtcd(p, previous)
	o.trackStanding(p, m)
}

// removeVoter is `etcdctl member remove`. The member's etcd exits, and its Node stays.
func (o *observer) removeVoter(name string) {
	p, m := o.planes[planeOf(name)], o.member(name)
	previous := p.voters()
	m.wasRemoved = m.wasRemoved || m.isVoter
	m.isVoter = false
	o.trackEtcd(p, previous)
}

// deleteNode deletes the member's Node in the target cluster, if it has left etcd.
func (o *observer) deleteNode(name string) {
	if m := o.member(name); !m.isVoter {
		m.hasNode = false
	}
}

// detect records that the controller has acted on what the target cluster was at a revision.
func (o *observer) detect(p *plane, seen revision) {
	p.detected = seen
	if p.reportsLoss <= seen {
		o.checkReportedLoss(p)
	}
}

// trackReport checks the report at once when it changes, because even a short one can send somebody to a restore.
func (o *observer) trackReport(p *plane, vcp *snapshot) {
	p.reportsLoss = o.since(p.reportsLoss, vcp.reportsLoss && !vcp.gone && !vcp.terminating)
	p.reportedPhases = vcp.allPhases
	if p.reportsLoss == o.now {
		o.checkReportedLoss(p)
	}
}

func (o *observer) checkReportedLoss(p *plane) {
	if p.quorate <= p.detected && !o.withdrawn {
		var voters []string
		for _, m := range p.voters() {
			voters = append(voters, m.name)
		}
		o.report(ruleReport, "%s has a majority of its voters %v, and reports %q", p.name, voters, p.reportedPhases)
	}
}
