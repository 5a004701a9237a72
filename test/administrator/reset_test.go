package administrator

import (
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const resetTypes = "ForceOff|ForceOff|GracefulShutdown|ForceRestart|GracefulRestart|PowerCycle|PushPowerButton"

// sendReset accepts no risk, like Ironic or a fence agent.
func (a *administrator) sendReset(member, resetType string) harness.Response {
	system := harness.Client{URL: a.bmc}.As("admin", "correct horse").At("/redfish/v1/Systems/" + a.namespaces[planeOf(member)] + "." + member)
	response := system.Do(a, "POST /Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
	require.NotContains(a, []int{http.StatusBadRequest, http.StatusUnauthorized}, response.Status, response.Text)
	a.logf("  %d %.200s", response.Status, field[string](response.Body, "error.message"))
	return response
}

func (a *administrator) resetOn(args []string) { a.sendReset(args[0], "On") }

// mentionsQuorum tells reset protection from other conflicts, such as a snapshot that is being taken.
var mentionsQuorum = regexp.MustCompile(`(?i)quorum|reset protection`)

func (a *administrator) reset(args []string) {
	name := args[0]
	a.noteStored()
	known := a.history.settled()
	a.history.note(func(o *observer) { o.beginReset(name, known) })
	switch response := a.sendReset(name, args[1]); {
	case response.Status < http.StatusMultipleChoices:
		a.history.note(func(o *observer) { o.checkAcceptedReset(name) })
	case response.Status == http.StatusConflict && mentionsQuorum.MatchString(response.Text):
		a.history.note(func(o *observer) { o.checkRefusedReset(name) })
	case response.Status < http.StatusInternalServerError || !a.isStopping(name): // any other may have taken effect
		a.history.note(func(o *observer) { o.member(name).standing.reset.vmi = "" })
	}
}

// isStopping asks the API server whether something has asked for the member's guest to stop.
func (a *administrator) isStopping(name string) bool {
	vm, vmi := a.get(memberRef(kindVM, name)), a.get(memberRef(kindVMI, name))
	if vm == nil || vmi == nil || vmi.GetDeletionTimestamp() != nil {
		return true
	}
	return field[string](vm.Object, "spec.runStrategy") == "Halted" || len(items(vm.Object, "status.stateChangeRequests")) > 0
}

// standing holds since when a member has been in each of the states that decide a reset. In between, such as while it starts
// or its health is unknown, it is in none, and either answer is right.
type standing struct {
	// healthy: it works and its vcp says so. unhealthy: it does not work, and its vcp says that too.
	healthy, unhealthy revision
	// protected: it is healthy, or has been and now only waits for a longer stabilization.
	protected revision
	// failing: it is installed and meant to run, but does not work. Or it was powered off while it waited for a node that is
	// still drained, or it is a dead voter that is no member.
	failing revision
	// waiting: it cannot be scheduled while the node that it has left is drained.
	waiting revision
	// isOffBehindDrain is true from a power-off after the controller has seen it wait, until that drain ends.
	isOffBehindDrain bool
	// mayAwait holds the nodes that were drained while it ran on them, or was down and meant to run, since it last was healthy.
	mayAwait []string
	// harmless: it is healthy, off or no part of the control plane, so it is no reason to refuse the reset of another.
	harmless revision
	// reset is its last one.
	reset reset
}

var noStanding = standing{healthy: never, unhealthy: never, protected: never, failing: never, waiting: never, harmless: never}

type reset struct {
	// vmi is the one that it stops. It is empty if there was none, or after a refusal.
	vmi types.UID
	// known is up to when the server knew which guests run, and reported up to when it knew what only the controller can tell it.
	known, reported revision
	// isProtected is true if the member was protected, and etcd had a quorum. endsQuorum is true if that needed the member.
	isProtected, endsQuorum bool
	// accepted is when it had succeeded, or 0.
	accepted revision
	// protectedPeers are the other members whose removal would have counted as a failure.
	protectedPeers []*member
}

// failingPhases are those of a member that is evicted, restarts or has failed. Healthy is among them because the vcp may lag.
var failingPhases = []string{"Stopping", "Pending", "Starting", "Unhealthy", "Lost", "Healthy"}

func (o *observer) trackStanding(p *plane, m *member) {
	vcp, vm := o.objects.live(memberRef(kindVCP, p.name)), o.objects.live(memberRef(kindVM, m.name))
	var phase string
	if vcp != nil && vm != nil && vm.labelled && m.installation != nil && !m.isDismissed {
		phase = vcp.phases[m.name]
	}
	isDown := m.down != never
	s := &m.standing
	isHealthy := phase == "Healthy" && !isDown && o.looksSound(m) && slices.Contains(vcp.installed, o.objects[memberRef(kindVMI, m.name)].uid)
	isStabilizing := phase == "Starting" && vcp.stabilizesSlowly && !isDown && o.looksSound(m) && s.protected != never
	isMeantToRun := slices.Contains(failingPhases, phase) && !vm.halted && !vm.staysOff && !vm.overridesBoot
	isDeadVoter := m.isDismissed && m.votes() && vm == nil
	isOff := vm != nil && vm.halted && vm.labelled && !m.isDismissed
	isGone := m.isDismissed && vm == nil && !m.hasNode
	hasClone := o.objects[memberRef(kindVM, m.name+cloneSuffix)] != nil

	if isHealthy {
		s.mayAwait = nil
	}
	o.trackWaiting(p, m, vm, phase)
	isOff = isOff && !slices.ContainsFunc(s.mayAwait, o.isAway)
	s.healthy = o.since(s.healthy, isHealthy)
	s.protected = o.since(s.protected, isHealthy || isStabilizing)
	s.unhealthy = o.since(s.unhealthy, isDown && phase != "" && phase != "Healthy")
	s.failing = o.since(s.failing, isDown && isMeantToRun || s.isOffBehindDrain || isDeadVoter)
	s.harmless = o.since(s.harmless, (isHealthy || isOff || isGone) && !hasClone)
}

// trackWaiting follows a member that waits for a drained node through its power-off. vm may be nil. The observer does not
// imitate the scheduler, so it is certain only of the node that the member has left.
func (o *observer) trackWaiting(p *plane, m *member, vm *snapshot, phase string) {
	s := &m.standing
	for name, n := range o.nodes {
		// A controller that has missed how a member left a drained node has to assume an eviction.
		mayWait := vm != nil && (name == m.node && m.absent == never || !vm.halted && m.down != never)
		if mayWait && n.draining != never && !slices.Contains(s.mayAwait, name) {
			s.mayAwait = append(s.mayAwait, name)
		}
	}
	isTaken := slices.ContainsFunc(p.members, func(other *member) bool {
		vmi := o.objects[memberRef(kindVMI, other.name)]
		return vmi != nil && vmi.node == m.node
	})
	couldReturn := phase != "" && !vm.overridesBoot && !isTaken && o.nodes[m.node] != nil && o.nodes[m.node].drainingReady != never
	vmi := o.objects.live(memberRef(kindVMI, m.name))
	s.isOffBehindDrain = couldReturn && vm.halted && (s.isOffBehindDrain || s.waiting <= o.stored)
	s.waiting = o.since(s.waiting, couldReturn && !vm.halted && phase == "Pending" && vmi != nil && vmi.unschedulable)
}

// isAway reports whether a node has yet to come back from a drain.
func (o *observer) isAway(name string) bool {
	return o.nodes[name].draining != never || !o.objects[ref{kindNode, "", name}].ready
}

// looksSound reports whether nothing has happened to a member that is up for which the product may doubt its health.
func (o *observer) looksSound(m *member) bool {
	vmi := o.objects[memberRef(kindVMI, m.name)]
	return !vmi.agentStopped && m.isVoter && m.damaged == never && m.diverted == never
}

// isBeingReset reports whether a reset has stopped the member. That is judged by its response, and by other rules than an eviction.
func (o *observer) isBeingReset(m *member) bool {
	vmi := o.objects[memberRef(kindVMI, m.name)]
	return vmi != nil && vmi.uid == m.standing.reset.vmi
}

func (o *observer) beginReset(name string, known revision) {
	p, m := o.planes[planeOf(name)], o.member(name)
	r := reset{known: known, reported: p.knownOfEtcd(&request{known: min(known, o.stored)})}
	if vmi := o.objects[memberRef(kindVMI, name)]; vmi != nil {
		r.vmi = vmi.uid
	}
	r.isProtected = max(m.standing.protected, p.quorate, p.declared, p.votersChanged()) <= r.reported
	r.endsQuorum = r.isProtected && !p.hasQuorumWithout(m)
	for _, other := range p.members {
		if other.standing.protected <= r.reported && !o.objects[memberRef(kindVM, other.name)].overridesBoot {
			r.protectedPeers = append(r.protectedPeers, other)
		}
	}
	m.standing.reset = r
}

// checkAcceptedReset excuses the reset unless the server knew of every other voter that is down, and one of them is failing.
func (o *observer) checkAcceptedReset(name string) {
	p, m := o.planes[planeOf(name)], o.member(name)
	m.standing.reset.accepted = o.now
	r := m.standing.reset
	if !r.endsQuorum || p.hasQuorumWithout(m) {
		return
	}
	var failing []string
	for _, other := range p.voters() {
		known := r.reported
		if other.absent <= r.known && !other.isDismissed {
			known = r.known
		}
		switch {
		case other == m, other.down == never:
		case other.standing.failing <= known:
			failing = append(failing, other.name)
		case other.standing.harmless > known || other.down > known:
			return
		}
	}
	if len(failing) > 0 {
		o.report(ruleReset, "%s was reset although %s did not work", name, strings.Join(failing, " and "))
	}
}

// checkOvertakingResets judges the resets that succeeded while the removal of m was under way. Of a removal and a reset, the
// one that is decided second has to count the first. It excuses them if any voter has gone down for another reason meanwhile.
func (o *observer) checkOvertakingResets(p *plane, m *member, r *request) {
	// The controller needs its permissions to announce a removal to the server.
	isAnnounced := !r.unguarded && !o.withdrawn && o.granted <= r.known
	isOverridden := o.inTurn[[2]string{m.node, p.name}] > r.known
	if !isAnnounced || isOverridden || p.hasQuorum() || p.votersChanged() > p.knownOfEtcd(r) {
		return
	}
	var overtaking []string
	for _, other := range p.voters() {
		last := other.standing.reset
		switch {
		case other == m, other.down == never, other.down <= p.knownOfEtcd(r):
		case last.accepted > r.began && last.isProtected && other.down > last.known && slices.Contains(last.protectedPeers, m):
			overtaking = append(overtaking, other.name)
		default:
			return
		}
	}
	if len(overtaking) > 0 {
		o.report(ruleReset, "%s was reset while the allowed removal of %s was under way", strings.Join(overtaking, " and "), m.name)
	}
}

// isBeingRemoved reports whether a request that will succeed has asked for the member's pod to go.
func (o *observer) isBeingRemoved(m *member) bool {
	vmi := o.objects[memberRef(kindVMI, m.name)]
	return vmi != nil && slices.ContainsFunc(o.requests, func(r request) bool {
		pod := o.objects[ref{kindPod, r.plane, r.name}]
		return r.effective && r.began <= o.now && pod != nil && pod.owner == vmi.uid
	})
}

func (o *observer) checkRefusedReset(name string) {
	p, m := o.planes[planeOf(name)], o.member(name)
	m.standing.reset.vmi = ""
	reported := m.standing.reset.reported
	givesCause := func(other *member) bool {
		return other != m && (other.standing.harmless > reported || o.isBeingRemoved(other))
	}
	if m.standing.unhealthy <= reported {
		o.report(ruleFencing, "%s is not healthy", name)
	}
	if !slices.ContainsFunc(p.members, givesCause) {
		o.report(ruleFencing, "all voters but %s are healthy or off", name)
	}
}
