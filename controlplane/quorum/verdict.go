package quorum

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"
	"unicode"

	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Verdict is what the target cluster has said of a member: the value of the VM's annotation [markers.TargetHealth].
type Verdict struct {
	// Version of the format: VerdictVersion.
	Version int `json:"v"`
	// Instance is the one that ran when the target was asked. The verdict says nothing about a later one.
	Instance types.UID `json:"instance,omitempty"`
	// Problem is empty when the target's API server and the member's etcd are well.
	Problem string `json:"problem,omitempty"`
	// Left is the generation of the VirtualizedControlPlane during which etcd was seen not to have this surplus member; else 0.
	Left int64 `json:"left,omitempty"`
	// Since is when it first said so.
	Since time.Time `json:"since"`
}

// VerdictVersion is the one version of [Verdict].
const VerdictVersion = 1

// VerdictOf is the zero verdict for a VM without one that can be read, and for nil.
func VerdictOf(vm *kubevirtv1.VirtualMachine) Verdict {
	var v Verdict
	if vm == nil || json.Unmarshal([]byte(vm.Annotations[markers.TargetHealth]), &v) != nil || v.Version != VerdictVersion {
		return Verdict{}
	}
	return v
}

// printable bounds a text that a tenant may have written, for the status of others and an administrator's terminal.
func printable(text string) string {
	return strings.Join(strings.FieldsFunc(fmt.Sprintf("%.300s", text), func(r rune) bool { return !unicode.IsPrint(r) }), " ")
}
