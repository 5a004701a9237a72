package quorum

import (
	"encoding/json"
	"time"

	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Verdict is a member's health as the target cluster reports it, stored in the VM annotation [markers.TargetHealth].
type Verdict struct {
	// Version is VerdictVersion.
	Version int `json:"v"`
	// Instance is the VMI that was checked. The verdict does not apply to a later one.
	Instance types.UID `json:"instance,omitempty"`
	// Problem is empty if the target's API server and the member's etcd are healthy.
	Problem string `json:"problem,omitempty"`
	// Parts has the cause, detail and remedy of which Problem is the message. Earlier releases have not stored it.
	Parts problem.Problem `json:"parts,omitzero"`
	// Unknown is true if the target cluster could not be queried. Problem says why.
	Unknown bool `json:"unknown,omitempty"`
	// Inconclusive is true if the target cluster answered, but Problem does not show that this member is down.
	Inconclusive bool `json:"inconclusive,omitempty"`
	// Limited is true if the connection lacks the permissions for some checks, as one of an earlier release does.
	Limited bool `json:"limited,omitempty"`
	// NotConnected is true if the kubeconfig Secret has never existed, as before an installation. Problem says so.
	NotConnected bool `json:"notConnected,omitempty"`
	// NodesOnly is true if the target cluster answered but has no signal that would show a failed etcd.
	NodesOnly bool `json:"nodesOnly,omitempty"`
	// Updating is why the target cluster may be about to take this member down itself, or "".
	Updating string `json:"updating,omitempty"`
	// BootID is the boot ID of the member's node in the target cluster.
	BootID string `json:"bootID,omitempty"`
	// Left is the spec generation at which this member was seen to have left etcd, or 0.
	Left int64 `json:"left,omitempty"`
	// OtherNodes is the same for all members. It is zero if the target cluster could not be queried.
	OtherNodes OtherNodes `json:"otherNodes,omitzero"`
	// Since is when Instance or Problem last changed.
	Since time.Time `json:"since"`
}

// VerdictVersion is the format version of [Verdict].
const VerdictVersion = 1

// VerdictOf returns the VM's verdict, or the zero value if vm is nil or has no valid one.
func VerdictOf(vm *kubevirtv1.VirtualMachine) Verdict {
	var v Verdict
	if vm == nil || json.Unmarshal([]byte(vm.Annotations[markers.TargetHealth]), &v) != nil || v.Version != VerdictVersion {
		return Verdict{}
	}
	return v
}

// problem returns what the target cluster has found. Whoever may edit the VM can choose its texts.
func (v *Verdict) problem() problem.Problem { return printable(orText(v.Parts, v.Problem)) }

func printable(p problem.Problem) problem.Problem {
	return problem.New(problem.Cause(text.Excerpt(string(p.Cause))), text.Excerpt(p.Detail), text.Excerpt(p.Remedy))
}

// findsFault reports whether the target cluster has answered with a problem of this VMI. v may be nil.
func (v *Verdict) findsFault(instance types.UID) bool {
	isAboutInstance := v != nil && !v.Unknown && v.Instance == instance
	return isAboutInstance && v.problem().Exists()
}

// isAnswer reports whether the verdict comes from the target cluster.
func (v *Verdict) isAnswer() bool { return v.Version != 0 && !v.Unknown && !v.NotConnected }

// showsDown reports whether the member had no VMI when the target cluster answered, or failed a check.
func (v *Verdict) showsDown() bool {
	return v.Instance == "" || v.problem().Exists() && !v.Inconclusive
}
