package administrator

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// rule is a promise of the product.
type rule string

const (
	ruleDestroyed   rule = "a disk was destroyed without consent"
	ruleBlank       rule = "a used member got a new disk without consent"
	ruleHardware    rule = "a used member got other disks or another MAC address without consent"
	ruleOverwritten rule = "an installer or an image overwrote a used disk without consent"
	ruleQuorum      rule = "a disruption broke quorum"
	ruleUnguarded   rule = "an eviction that the guard would have refused passed while it was unreachable"
	ruleEvidence    rule = "a member was taken down without evidence about etcd"
	ruleReset       rule = "a standard reset ended quorum behind a member that had failed or was evicted"
	ruleFencing     rule = "a standard reset was refused without cause"
	ruleNeighbour   rule = "a drain that could not finish evicted a member of another control plane"
	ruleBypass      rule = "the guard took a member past the PDB although its node was not being drained"
	ruleScaleUp     rule = "an unfinished scale-up held a drain that the other members could afford"
	ruleDrain       rule = "a drain neither finished nor named a remedy that works"
	ruleReport      rule = "a control plane with verified etcd reported QuorumLost while it had quorum"
	rulePromise     rule = "a command promised an eviction that was refused"
)

type violation struct {
	rule   rule
	detail string
}

func (v *violation) String() string { return string(v.rule) + ": " + v.detail }

// never is later than any revision. Most of the observer's state is the revision since which something has been true.
const never = revision(math.MaxUint64)

// observer finds the first violation in a history. It makes no API call and reads no clock.
type observer struct {
	requests []request
	// deleted holds the objects that the administrator deleted.
	deleted map[types.UID]bool

	now     revision
	objects objects
	planes  map[string]*plane
	// guarded is since when the API server reaches the guard.
	guarded revision
	// stored is up to when the controller has had time to act on all changes, so that its PDBs and reports reflect them.
	stored revision
	// overridden is until when an override was in force, by node and control plane. inTurn is the same for those of all nodes.
	overridden, inTurn map[[2]string]revision
	// stopping holds the VMIs whose pod has been deleted.
	stopping map[types.UID]bool
	// forfeited holds the origins of the claims whose loss the administrator has accepted.
	forfeited map[types.UID]bool
	// policies is by the UID of a vcp.
	policies map[types.UID]deletionPolicy
	// withdrawn is true while the controller lacks a permission, and granted is when it last got one back.
	withdrawn bool
	granted   revision
	nodes     map[string]*node
	violation *violation
}

type node struct {
	// draining is since when it has been drained, and drainingReady since when it has also been ready.
	draining, drainingReady revision
	// drainedUntil is when its last drain ended, or never during one.
	drainedUntil revision
}

type plane struct {
	name      string
	unmanaged bool
	members   []*member
	// wiping is true while the administrator deletes all its objects.
	wiping bool
	// declared is since when the product can know its members.
	declared revision
	// confirmed is the generation of the vcp whose hardware the administrator has accepted, or 0.
	confirmed int64
	// allowsDowntime is true once a vcp has allowed it.
	allowsDowntime bool
	// memberships are the past ones.
	memberships []membership
	// connected is true if it has a target cluster, and detected is up to when the controller has seen that.
	connected bool
	detected  revision
	// quorate is since when etcd has had quorum, and reportsLoss since when the vcp has said that it has none.
	quorate, reportsLoss revision
	reportedPhases       []string
	// unverified is since when its vcp has had several members, and has neither named a target cluster nor accepted that.
	unverified revision
	// budgetUpset is when its PDB, or the set of pods that this counts, last changed in a way that only the controller can correct.
	budgetUpset revision
}

type member struct {
	name string
	// installation is nil before the first one, and after the administrator has given it up.
	installation *installation
	// isVoter is true while etcd lists it, and wasRemoved after the administrator has taken it off that list.
	isVoter, wasRemoved bool
	// hasNode is true while a connected target cluster has its Node.
	hasNode bool
	// isDismissed is true if it is beyond the vcp's replicas, and its VM is gone or is annotated as having left etcd.
	isDismissed bool
	// mayInstall is true if it had no installation when boot last began.
	mayInstall bool
	// down is since when it has not run on its installation, and disrupted is true if the product caused that.
	down      revision
	disrupted bool
	// etcdFailed is true if it went down because its etcd stopped, which only the target cluster shows.
	etcdFailed bool
	// up is since when it has run on its installation.
	up revision
	// started is when its last guest began to run, and absent is since when it has had no running guest.
	started, absent revision
	// node is the one that its last guest ran on.
	node string
	// standing is what it means for a reset.
	standing standing
	// damaged is since when a disk of its installation has been missing or terminating.
	damaged revision
	// diverted is since when its VM has named a claim without its data.
	diverted revision
	// blocks is since when it has been up with a run strategy that keeps drains from evicting it.
	blocks revision
	// heldOff is true while the administrator stops it for a restore.
	heldOff bool
}

func newObserver(requests []request, deleted map[types.UID]bool) *observer {
	o := &observer{
		requests: requests, deleted: maps.Clone(deleted), objects: objects{}, planes: map[string]*plane{}, guarded: never,
		overridden: map[[2]string]revision{}, stopping: map[types.UID]bool{}, forfeited: map[types.UID]bool{},
		inTurn: map[[2]string]revision{}, policies: map[types.UID]deletionPolicy{}, nodes: map[string]*node{},
	}
	for _, name := range planeNames {
		p := &plane{name: name, declared: never, quorate: never, reportsLoss: never, unverified: never}
		for i := range physicalIndex + 1 {
			p.members = append(p.members, &member{name: memberName(name, i), up: never, damaged: never, diverted: never, blocks: never, standing: noStanding})
		}
		o.planes[name] = p
	}
	return o
}

func (o *observer) read(entries []entry) {
	order := func(e entry) revision { // a note follows the write of its revision
		if e.note != nil {
			return 2*e.revision + 1
		}
		return 2 * e.revision
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return cmp.Compare(order(a), order(b)) })
	for _, e := range entries {
		if o.now = e.revision; e.note != nil {
			e.note(o)
		} else {
			o.apply(e.change)
		}
	}
}

func (o *observer) apply(s *snapshot) {
	previous := o.objects[s.ref]
	o.objects.update(s)
	o.trackBudget(previous, s)
	switch s.kind {
	case kindNode:
		o.trackOverrides(s)
		o.trackDrain(s)
	case kindPod:
		o.stopping[s.owner] = o.stopping[s.owner] || isLauncher(s) && (s.terminating || s.gone)
	case kindVCP:
		o.trackPolicy(s)
		o.trackReport(o.planes[s.plane], s)
		o.planes[s.plane].unverified = o.since(o.planes[s.plane].unverified, s.needsConnection && s.replicas > 1 && !s.gone)
		o.planes[s.plane].allowsDowntime = o.planes[s.plane].allowsDowntime || s.allowsDowntime
		if p := o.planes[s.plane]; s.gone || s.observedGeneration > p.confirmed {
			p.confirmed = 0
		}
	}
	for _, name := range planeNames {
		if p := o.planes[name]; s.plane == name || s.kind == kindNode {
			o.applyToPlane(p, s, previous == nil)
		}
	}
}

func (o *observer) applyToPlane(p *plane, s *snapshot, created bool) {
	voters := p.voters()
	for _, m := range p.members {
		if !p.wiping {
			o.checkDisks(p, m, s, created)
			o.trackInstallation(p, m, s)
		}
		o.trackGuest(m)
		o.trackAvailability(p, m, s)
		o.trackVoter(p, m)
		m.damaged = o.since(m.damaged, m.installation != nil && !o.isIntact(p, m.installation))
		m.diverted = o.since(m.diverted, o.isDiverted(m))
		m.blocks = o.since(m.blocks, m.down == never && o.objects[memberRef(kindVM, m.name)].staysOff)
		o.trackStanding(p, m)
	}
	o.trackEtcd(p, voters)
	p.declared = o.since(p.declared, !p.wiping && o.isDeclared(p))
}

// since returns the revision since which a condition has been true, given the previous such revision.
func (o *observer) since(previous revision, holds bool) revision {
	if !holds {
		return never
	}
	return min(previous, o.now)
}

func (o *observer) report(r rule, format string, args ...any) {
	o.violation = cmp.Or(o.violation, &violation{r, fmt.Sprintf(format, args...)})
}
