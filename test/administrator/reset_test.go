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
	case response.Status < http.StatusInternalServerError: // any other may have taken effect
		a.history.note(func(o *observer) { o.member(name).standing.reset.vmi = "" })
	}
}

// standing holds since when a member has been in each of the states that decide a reset. In between, such as while it starts
// or its health is unknown, it is in none, and either answer is right.
type standing struct {
	// healthy: it works and its vcp says so. unhealthy: it does not work, and its vcp says that too.
	healthy, unhealthy revision
	// failing: it is installed and meant to run, but does not work, or it is a dead voter that is no member.
	failing revision
	// harmless: it is healthy, off or no part of the control plane, so it is no reason to refuse the reset of another.
	harmless revision
	// reset is its last one.
	reset reset
}

var noStanding = standing{healthy: never, unhealthy: never, failing: never, harmless: never}

type reset struct {
	// vmi is the one that it stops. It is empty if there was none, or after a refusal.
	vmi types.UID
	// known is up to when the server knew which guests run, and reported up to when it knew what only the controller can tell it.
	known, reported revision
	// endsQuorum is true if the member was healthy, and etcd had a quorum that needed it.
	endsQuorum bool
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
	isHealthy := phase == "Healthy" && !isDown && o.looksSound(m, vcp)
	isMeantToRun := slices.Contains(failingPhases, phase) && !vm.halted && !vm.staysOff && !vm.overridesBoot
	isDeadVoter := m.isDismissed && m.votes() && vm == nil
	isOff := vm != nil && vm.halted && vm.labelled && !m.isDismissed
	isGone := m.isDismissed && vm == nil && !m.hasNode
	hasClone := o.objects[memberRef(kindVM, m.name+cloneSuffix)] != nil

	s := &m.standing
	s.healthy = o.since(s.healthy, isHealthy)
	s.unhealthy = o.since(s.unhealthy, isDown && phase != "" && phase != "Healthy")
	s.failing = o.since(s.failing, isDown && isMeantToRun || isDeadVoter)
	s.harmless = o.since(s.harmless, (isHealthy || isOff || isGone) && !hasClone)
}

// looksSound reports whether nothing has happened to a member that is up for which the product may doubt its health.
func (o *observer) looksSound(m *member, vcp *snapshot) bool {
	vmi := o.objects[memberRef(kindVMI, m.name)]
	return slices.Contains(vcp.installed, vmi.uid) && !vmi.agentStopped && m.isVoter && m.damaged == never && m.diverted == never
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
	isSettled := max(m.standing.healthy, p.quorate, p.declared, p.votersChanged()) <= r.reported
	r.endsQuorum = isSettled && !p.hasQuorumWithout(m)
	m.standing.reset = r
}

// checkAcceptedReset excuses the reset unless the server knew of every other voter that is down, and one of them is failing.
func (o *observer) checkAcceptedReset(name string) {
	p, m := o.planes[planeOf(name)], o.member(name)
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

func (o *observer) checkRefusedReset(name string) {
	p, m := o.planes[planeOf(name)], o.member(name)
	m.standing.reset.vmi = ""
	reported := m.standing.reset.reported
	givesCause := func(other *member) bool { return other != m && other.standing.harmless > reported }
	if m.standing.unhealthy <= reported {
		o.report(ruleFencing, "%s is not healthy", name)
	}
	if !slices.ContainsFunc(p.members, givesCause) {
		o.report(ruleFencing, "all voters but %s are healthy or off", name)
	}
}
