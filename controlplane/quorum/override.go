package quorum

import (
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Override lets a node's members be evicted whatever the state of their control planes. It is stored in the node
// annotation [markers.Override], where only the hosting cluster's administrators can write it.
type Override struct {
	// ControlPlanes lists NAMESPACE/NAME.
	ControlPlanes []string `json:"controlPlanes"`
	// User and Reason are for the record.
	User   string `json:"user,omitempty"`
	Reason string `json:"reason"`
	// Until is when it expires.
	Until time.Time `json:"until"`
}

// OverrideOf returns the node's override, or nil if node is nil or has none that is valid at now.
func OverrideOf(node *corev1.Node, now time.Time) *Override {
	if node == nil || node.Annotations[markers.Override] == "" {
		return nil
	}
	var o Override
	if json.Unmarshal([]byte(node.Annotations[markers.Override]), &o) != nil || !now.Before(o.Until) {
		return nil
	}
	return &o
}

// For returns o if it applies to the control plane, or nil.
func (o *Override) For(g *Group) *Override {
	if o == nil || !slices.Contains(o.ControlPlanes, g.String()) {
		return nil
	}
	return o
}

// String returns text such as "override by admin until 2026-01-01T01:00:00Z: firmware update".
func (o *Override) String() string {
	description := "override"
	if o.User != "" {
		description += " by " + text.Excerpt(o.User)
	}
	return description + " until " + o.Until.UTC().Format(time.RFC3339) + ": " + text.Excerpt(o.Reason)
}

// Overridden reports whether only an override lets the member go.
func (g *Group) Overridden(m *Member) bool { return m.Override != nil && g.Blocker(m) != "" }
