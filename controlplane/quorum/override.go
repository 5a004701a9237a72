package quorum

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Override lets a node's members be evicted whatever the state of their control planes. It is stored in an annotation of
// the node, where only the hosting cluster's administrators can write it: [markers.Override] or, if it is for all
// nodes, [markers.ControlPlaneOverrides].
type Override struct {
	// ControlPlanes lists NAMESPACE/NAME.
	ControlPlanes []string `json:"controlPlanes"`
	// User and Reason are for the record.
	User   string `json:"user,omitempty"`
	Reason string `json:"reason"`
	// Until is when it expires.
	Until time.Time `json:"until"`
	// OneAtATime is true if it is for all nodes. A member then still waits for another that is on its way back.
	OneAtATime bool `json:"-"`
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

// ControlPlaneOverridesOf returns the node's copies of the overrides for all nodes that are valid at now. node may be nil.
func ControlPlaneOverridesOf(node *corev1.Node, now time.Time) (valid []*Override) {
	if node == nil || node.Annotations[markers.ControlPlaneOverrides] == "" {
		return nil
	}
	var all []Override
	if json.Unmarshal([]byte(node.Annotations[markers.ControlPlaneOverrides]), &all) != nil {
		return nil
	}
	for _, o := range all {
		o.OneAtATime = true
		if now.Before(o.Until) {
			valid = append(valid, &o)
		}
	}
	return valid
}

// overrideOn returns the override for the control plane's members on the node, or nil. The node's own goes further.
func (g *Group) overrideOn(node *corev1.Node, now time.Time) *Override {
	found := OverrideOf(node, now).For(g)
	for _, o := range ControlPlaneOverridesOf(node, now) {
		found = cmp.Or(found, o.For(g))
	}
	return found
}

// IsUnconditional reports whether o, which may be nil, lets a member go without waiting for any other.
func (o *Override) IsUnconditional() bool { return o != nil && !o.OneAtATime }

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
func (g *Group) Overridden(m *Member) bool { return m.Override != nil && g.restartBlocker(m) != nil }
