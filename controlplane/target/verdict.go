package target

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// record is the content of [markers.TargetHealth]: the verdict, and what the next poll must remember.
type record struct {
	quorum.Verdict
	// SecretVersion is the resourceVersion of the kubeconfig Secret that the poll used.
	SecretVersion string `json:"secretVersion,omitempty"`
	// OldBoot is true if BootID was already seen before this VMI existed.
	OldBoot bool `json:"oldBoot,omitempty"`
	// WasConnected is true in an Unknown verdict if the target cluster has answered before.
	WasConnected bool `json:"wasConnected,omitempty"`
}

func recordOf(vm *kubevirtv1.VirtualMachine) (r record) {
	if vm == nil || json.Unmarshal([]byte(vm.Annotations[markers.TargetHealth]), &r) != nil || r.Version != quorum.VerdictVersion {
		return record{}
	}
	return r
}

// SecretVersionOf returns the resourceVersion of the kubeconfig Secret behind the VM's verdict, or "".
func SecretVersionOf(vm *kubevirtv1.VirtualMachine) string { return recordOf(vm).SecretVersion }

// poll is the result of one query of a target cluster.
type poll struct {
	// state is valid if err is nil.
	state         *snapshot
	err           error
	secretVersion string
	machines      []machine
	// liveness, results (by member) and otherNodes are empty unless state is valid.
	liveness   livenessCheck
	results    map[string]result
	otherNodes quorum.OtherNodes
	// generation is that of the spec, or 0 if the control plane is unmanaged.
	generation int64
	time       time.Time
}

var errNoSecret = errors.New("target kubeconfig Secret not found")

// oldBootTimeout is how long a new VMI's node may report an old boot ID. A node that is still ready after that is
// running: Kubernetes notices a dead one within a minute, or five with OpenShift's slowest latency profile.
const oldBootTimeout = 10 * time.Minute

// recordFor returns the member's next record.
func (p *poll) recordFor(m *quorum.Member) record {
	previous := recordOf(m.VM)
	next := record{Verdict: quorum.Verdict{Version: quorum.VerdictVersion, Instance: m.Instance}, SecretVersion: p.secretVersion}
	if p.err == nil {
		p.describe(m, &next.Verdict)
	} else {
		next.Parts = queryProblem(p.err)
		next.WasConnected = previous.connected(m)
		next.NotConnected = errors.Is(p.err, errNoSecret) && !next.WasConnected
		next.Unknown = !next.NotConnected
	}
	next.BootID = cmp.Or(next.BootID, previous.BootID)
	next.OldBoot = p.isOldBoot(m, previous, next.BootID)
	if next.OldBoot && (!next.Parts.Exists() || next.Inconclusive) {
		next.Parts = problem.New(problem.TargetNodeOldBoot, "its node in the target cluster has not reported since the VM restarted", "")
		next.Inconclusive = false
	}
	next.Problem = next.Parts.String()
	next.Since = previous.Since
	if next.Instance != previous.Instance || next.Problem != previous.Problem || next.Since.IsZero() {
		next.Since = p.time.UTC().Truncate(time.Second)
	}
	return next
}

// describe fills in what the target cluster says about a member.
func (p *poll) describe(member *quorum.Member, v *quorum.Verdict) {
	m := machineOf(member)
	if f := p.results[m.name]; !p.keepsVerdict(member) {
		v.Parts = f.problem
		v.Inconclusive = f.severity == pending || f.severity == inconclusive
	}
	v.Updating = p.state.updating(p.state.findNode(m))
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
	previous := recordOf(m.VM)
	return previous.Version != 0 && previous.Instance == m.Instance && previous.Problem == ""
}

// isOldBoot reports whether the node's status may describe an earlier VMI, which stays ready for a while after it died.
func (p *poll) isOldBoot(m *quorum.Member, previous record, bootID string) bool {
	timedOut := !m.Started.IsZero() && p.time.Sub(m.Started) >= oldBootTimeout
	isSameBoot := bootID != "" && bootID == previous.BootID
	predatesVMI := previous.OldBoot || previous.Instance != m.Instance
	return isSameBoot && predatesVMI && !timedOut
}

// connected reports whether the target cluster has ever answered for this member.
func (r record) connected(m *quorum.Member) bool {
	if r.Version == 0 || r.Unknown || r.NotConnected {
		return r.WasConnected
	}
	// Earlier releases stored a missing Secret like any other problem. It kept a new member from being installed.
	const storedByReleases = "failed to read target kubeconfig Secret"
	return m.Installed || !strings.HasPrefix(r.Problem, storedByReleases)
}
