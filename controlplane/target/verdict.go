package target

import (
	"cmp"
	"errors"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// poll is the result of one query of a target cluster.
type poll struct {
	// state is valid if err is nil.
	state         *snapshot
	err           error
	secretVersion string
	machines      []machine
	// connectCommand is the remedy for a connection that has stopped working.
	connectCommand string
	// liveness, results (by member) and otherNodes are empty unless state is valid.
	liveness   livenessCheck
	results    map[string]result
	otherNodes quorum.OtherNodes
	// certificate is the first to expire of those that this poll and the recent ones have seen.
	certificate quorum.Certificate
	// generation is that of the spec, or 0 if the control plane is unmanaged.
	generation int64
	time       time.Time
}

var errNoSecret = errors.New("target kubeconfig Secret not found")

// oldBootTimeout is how long a new VMI's node may report an old boot ID. A node that is still ready after that is
// running: Kubernetes notices a dead one within a minute, or five with OpenShift's slowest latency profile.
const oldBootTimeout = 10 * time.Minute

// verdictFor returns the member's next verdict.
func (p *poll) verdictFor(m *quorum.Member) quorum.Verdict {
	previous := quorum.VerdictOf(m.VM)
	next := quorum.Verdict{Version: quorum.VerdictVersion, VMIUID: m.VMIUID, SecretVersion: p.secretVersion, Certificate: p.certificate}
	if p.err == nil {
		p.describe(m, &next)
	} else {
		next.Problem = queryProblem(p.err, p.connectCommand)
		next.WasConnected = previous.WasEverAnswered(m)
		next.NotConnected = errors.Is(p.err, errNoSecret) && !next.WasConnected
		next.Unknown = !next.NotConnected
	}
	next.BootID = cmp.Or(next.BootID, previous.BootID)
	next.OldBoot = p.isOldBoot(m, previous, next.BootID)
	if next.OldBoot && (!next.Problem.Exists() || next.Inconclusive) {
		next.Problem = problem.New(problem.TargetNodeOldBoot, "its node in the target cluster has not reported since the VM restarted", "")
		next.Inconclusive = false
	}
	next.Since = previous.Since
	if next.VMIUID != previous.VMIUID || next.Problem.String() != previous.Problem.String() || next.Since.IsZero() {
		next.Since = p.time.UTC().Truncate(time.Second)
	}
	return next
}

// describe fills in what the target cluster says about a member.
func (p *poll) describe(member *quorum.Member, v *quorum.Verdict) {
	m := machineOf(member)
	if f := p.results[m.name]; !p.keepsVerdict(member) {
		v.Problem = f.problem
		v.Inconclusive = f.severity == pending || f.severity == inconclusive
	}
	update := p.state.updateOf(p.state.findNode(m))
	v.Updating, v.MachineConfig = update.reason, update.machineConfig
	v.OtherNodes = p.otherNodes
	v.BootID = p.state.bootID(m)
	v.NodesOnly = !p.state.showsEtcd()
	v.Limited = p.state.limited
	if p.state.hasLeftEtcd(m, p.machines) && p.liveness.observe(p.state.operator()) == alive {
		v.Left = p.generation
	}
}

// keepsVerdict reports whether a good verdict stays although the poll cannot confirm it yet, as on a new leader. Replacing it
// would restart the stabilization period.
func (p *poll) keepsVerdict(m *quorum.Member) bool {
	if p.results[m.Name].severity != pending {
		return false
	}
	previous := quorum.VerdictOf(m.VM)
	return previous.Version != 0 && previous.VMIUID == m.VMIUID && !previous.Problem.Exists()
}

// isOldBoot reports whether the node's status may describe an earlier VMI, which stays ready for a while after it died.
func (p *poll) isOldBoot(m *quorum.Member, previous quorum.Verdict, bootID string) bool {
	timedOut := !m.Started.IsZero() && p.time.Sub(m.Started) >= oldBootTimeout
	isSameBoot := bootID != "" && bootID == previous.BootID
	predatesVMI := previous.OldBoot || previous.VMIUID != m.VMIUID
	return isSameBoot && predatesVMI && !timedOut
}
