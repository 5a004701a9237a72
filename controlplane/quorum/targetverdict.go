package quorum

import (
	"encoding/json"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Verdict is a member's health as the target cluster reports it, stored in the VM annotation [markers.TargetHealth].
type Verdict struct {
	// Version is VerdictVersion.
	Version int `json:"v"`
	// VMIUID is the VMI that was checked. The verdict does not apply to a later one.
	VMIUID types.UID `json:"instance,omitempty"`
	// Problem is zero if the target's API server and the member's etcd are healthy.
	Problem problem.Problem `json:"parts,omitzero"`
	// Unknown is true if the target cluster could not be queried. Problem says why.
	Unknown bool `json:"unknown,omitempty"`
	// Inconclusive is true if the target cluster answered, but Problem does not show that this member is down.
	Inconclusive bool `json:"inconclusive,omitempty"`
	// Limited is true if the connection lacks the permissions for some checks, as one made by 0.4.0 or earlier does.
	Limited bool `json:"limited,omitempty"`
	// NotConnected is true if the kubeconfig Secret has never existed, as before an installation. Problem says so.
	NotConnected bool `json:"notConnected,omitempty"`
	// NodesOnly is true if the target cluster answered but has no signal that would show a failed etcd.
	NodesOnly bool `json:"nodesOnly,omitempty"`
	// Updating is why the target cluster may be about to take this member down itself, or "".
	Updating string `json:"updating,omitempty"`
	// MachineConfig is the state of the member's Node according to OpenShift's machine-config operator. Updating is set too.
	MachineConfig MachineConfigState `json:"machineConfig,omitempty"`
	// BootID is the boot ID of the member's node in the target cluster.
	BootID string `json:"bootID,omitempty"`
	// Left is the spec generation at which this member was seen to have left etcd, or 0.
	Left int64 `json:"left,omitempty"`
	// OtherNodes is the same for all members. It is zero if the target cluster could not be queried.
	OtherNodes OtherNodes `json:"otherNodes,omitzero"`
	// Certificate is the same for all members. It stays while the target cluster cannot be queried, as after its expiry.
	Certificate Certificate `json:"certificate,omitzero"`
	// Since is when VMIUID or the message of Problem last changed.
	Since time.Time `json:"since"`
	// SecretVersion is the resourceVersion of the kubeconfig Secret that the check used.
	SecretVersion string `json:"secretVersion,omitempty"`
	// OldBoot is true if BootID was already seen before this VMI existed.
	OldBoot bool `json:"oldBoot,omitempty"`
	// WasConnected is true in an Unknown verdict if the target cluster has answered before.
	WasConnected bool `json:"wasConnected,omitempty"`

	// predatesWasConnected is true in an Unknown verdict of 0.1.0, which did not record that.
	predatesWasConnected bool
}

// Certificate is the validity of an API server's serving certificate, in Unix seconds. It is zero if none has been seen.
type Certificate struct {
	NotBefore int64 `json:"notBefore"`
	NotAfter  int64 `json:"notAfter"`
}

// Exists reports whether a certificate has been seen.
func (c Certificate) Exists() bool { return c != Certificate{} }

// ExpiresBefore treats the zero value as one that never expires.
func (c Certificate) ExpiresBefore(other Certificate) bool {
	return c.Exists() && (!other.Exists() || c.NotAfter < other.NotAfter)
}

// TargetCertificate returns the first to expire of the target cluster's serving certificates that the controller has seen lately.
func (g *Group) TargetCertificate() (first Certificate) {
	for _, m := range g.Members {
		if c := m.storedVerdict.Certificate; c.ExpiresBefore(first) {
			first = c
		}
	}
	return first
}

// MachineConfigState is empty unless the machine-config operator is changing a Node or has failed to.
type MachineConfigState string

// The states that matter to a drain.
const (
	MachineConfigWorking  MachineConfigState = "Working"
	MachineConfigDegraded MachineConfigState = "Degraded"
)

// VerdictVersion is the format version of [Verdict]. Version 1, up to 0.7.0, has the problem as text. Without that text, 0.6.0
// would take a verdict of version 1 for a good one, whereas no release takes a member with another version for healthy.
const VerdictVersion = 2

// VerdictOf returns the VM's verdict, or the zero value if vm is nil or has no valid one.
func VerdictOf(vm *kubevirtv1.VirtualMachine) Verdict {
	var stored struct {
		Verdict
		Message string `json:"problem"`
	}
	if vm == nil || json.Unmarshal([]byte(vm.Annotations[markers.TargetHealth]), &stored) != nil {
		return Verdict{}
	}
	switch stored.Version {
	case VerdictVersion:
		return stored.Verdict
	case 1:
		return fromVersion1(stored.Verdict, stored.Message)
	default:
		return Verdict{}
	}
}

// fromVersion1 returns a verdict of the current version.
func fromVersion1(v Verdict, message string) Verdict {
	v.Version = VerdictVersion
	if !v.Problem.Exists() { // 0.5.0 and earlier stored only the text
		v.Problem = problem.FromText(message)
	}
	if strings.HasPrefix(message, unusableSecret) {
		v.Unknown = true
		v.predatesWasConnected = true
	}
	return v
}

// unusableSecret begins what 0.1.0 stored if the kubeconfig Secret was missing, unreadable or invalid. It set no flag
// for that, so the verdict looks like the target cluster's answer.
const unusableSecret = "the target's Secret "

// Encode returns the value of the annotation.
func (v Verdict) Encode() string { return record.Encode(v) }

// WasEverAnswered reports whether the target cluster has answered for the member, in this verdict or an earlier one.
func (v Verdict) WasEverAnswered(m *Member) bool {
	// Under 0.1.0, a member with a target became installed only once that had answered.
	if v.predatesWasConnected {
		return m.Installed
	}
	return v.isAnswer() || v.WasConnected
}

// problem returns what the target cluster has found. Whoever may edit the VM can choose its texts.
func (v *Verdict) problem() problem.Problem { return printable(v.Problem) }

func printable(p problem.Problem) problem.Problem {
	return problem.New(problem.Cause(text.Excerpt(string(p.Cause))), text.Excerpt(p.Detail), text.Excerpt(p.Remedy))
}

// findsFault reports whether the target cluster has answered with a problem of this VMI. v may be nil.
func (v *Verdict) findsFault(instance types.UID) bool {
	isAboutInstance := v != nil && !v.Unknown && v.VMIUID == instance
	return isAboutInstance && v.problem().Exists()
}

// isAnswer reports whether the verdict comes from the target cluster.
func (v *Verdict) isAnswer() bool { return v.Version != 0 && !v.Unknown && !v.NotConnected }

// showsDown reports whether the member had no VMI when the target cluster answered, or failed a check.
func (v *Verdict) showsDown() bool {
	return v.VMIUID == "" || v.problem().Exists() && !v.Inconclusive
}
