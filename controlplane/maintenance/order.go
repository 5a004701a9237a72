package maintenance

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Order returns the nodes that spec selects, in the order in which a maintenance takes them if the same ones stay blocked.
// An unknown node or no match is an error.
func (c *Cluster) Order(spec *v1alpha1.HostMaintenanceSpec) ([]string, error) {
	names, err := c.queue(spec)
	if err != nil || spec.OnFailure != v1alpha1.SkipOnFailure {
		return names, err
	}
	return slices.Concat(c.splitByBlockers(names, spec.AllowDowntime)), nil
}

// queue returns the order that a maintenance begins with.
func (c *Cluster) queue(spec *v1alpha1.HostMaintenanceSpec) ([]string, error) {
	names, err := c.selected(spec)
	if err != nil {
		return nil, err
	}
	if spec.Order == v1alpha1.OrderFewestMembers {
		load := map[string]int{}
		for _, g := range c.Groups {
			for _, m := range g.Members {
				load[m.Node]++
			}
		}
		slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(load[a], load[b]) })
	}
	return names, nil
}

// selected returns the listed nodes, or the selector's matches sorted by name.
func (c *Cluster) selected(spec *v1alpha1.HostMaintenanceSpec) ([]string, error) {
	for _, name := range spec.Hosts {
		if c.Nodes[name] == nil {
			return nil, fmt.Errorf("node %s not found", name)
		}
	}
	if len(spec.Hosts) > 0 {
		return slices.Clone(spec.Hosts), nil
	}
	selector, err := metav1.LabelSelectorAsSelector(spec.HostSelector)
	if err != nil {
		return nil, fmt.Errorf("hostSelector: %w", err)
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(c.Nodes)), func(name string) bool { return !selector.Matches(labels.Set(c.Nodes[name].Labels)) })
	if len(names) == 0 {
		return nil, fmt.Errorf("no node matches selector %s", selector)
	}
	return names, nil
}

// splitByBlockers keeps the order within each result.
func (c *Cluster) splitByBlockers(names []string, allowDowntime bool) (free, blocked []string) {
	for _, name := range names {
		if len(c.Check([]string{name}, allowDowntime)) == 0 {
			free = append(free, name)
		} else {
			blocked = append(blocked, name)
		}
	}
	return free, blocked
}

// describeBlockers returns "" if the node can be drained.
func (s *state) describeBlockers(host string) string {
	reasons := s.Check([]string{host}, s.Spec.AllowDowntime)
	if len(reasons) == 0 {
		return ""
	}
	return host + " cannot be drained yet: " + joinTruncated(reasons, "; ")
}

// waitOrSkip handles a blocked node. The order changes only in order to get to a free node. So while all are blocked,
// nothing is written, and the time of the current node's step is how long all of them have been.
func (s hostState) waitOrSkip(reason string) decision {
	remaining := namesOf(remainingHosts(s.HostMaintenance))
	if s.Spec.OnFailure != v1alpha1.SkipOnFailure || len(remaining) == 1 {
		return s.withTimeout(s.Spec.Timeouts.Check, s.waitWithoutLease(reason))
	}
	if free, blocked := s.splitByBlockers(remaining, s.Spec.AllowDowntime); len(free) > 0 {
		return s.reorder(slices.Concat(free, blocked), free[0]+" is next, because "+reason)
	}
	if s.isPast(deadline(s.host.Since, s.Spec.Timeouts.Check)) {
		return s.failRemaining(remaining, reason)
	}
	return s.waitWithoutLease(fmt.Sprintf("all %d remaining nodes are blocked; %s", len(remaining), reason))
}

// reorder sorts the remaining nodes like names, and begins to check the first.
func (s hostState) reorder(names []string, reason string) decision {
	d := s.record(v1alpha1.MaintenanceRunning, reason)
	remaining := d.status.Hosts[len(d.status.Hosts)-len(names):]
	remaining[0].Step = v1alpha1.HostQueued
	remaining[0].Since = &metav1.MicroTime{Time: s.now}
	slices.SortFunc(remaining, func(a, b v1alpha1.HostStatus) int {
		return cmp.Compare(slices.Index(names, a.Name), slices.Index(names, b.Name))
	})
	remaining[0].Step = v1alpha1.HostChecking
	remaining[0].Since = &metav1.MicroTime{Time: s.now}
	return d
}

// failRemaining fails the nodes together, so that the timeout is not waited for once for each.
func (s hostState) failRemaining(names []string, reason string) decision {
	timedOut := fmt.Sprintf("timed out after %s: ", s.Spec.Timeouts.Check)
	d := s.record(v1alpha1.MaintenanceRunning, joinTruncated(names, ", ")+" failed: "+timedOut+reason)
	for i := len(d.status.Hosts) - len(names); i < len(d.status.Hosts); i++ {
		h := &d.status.Hosts[i]
		h.Step = v1alpha1.HostFailed
		h.Since = &metav1.MicroTime{Time: s.now}
		h.Message = timedOut + s.describeBlockers(h.Name)
	}
	return d
}

// remainingHosts returns the current node and those after it, which are all queued.
func remainingHosts(m *v1alpha1.HostMaintenance) []v1alpha1.HostStatus {
	for i, h := range m.Status.Hosts {
		if h.Step != v1alpha1.HostDone && h.Step != v1alpha1.HostFailed {
			return m.Status.Hosts[i:]
		}
	}
	return nil
}

func namesOf(hosts []v1alpha1.HostStatus) (names []string) {
	for _, h := range hosts {
		names = append(names, h.Name)
	}
	return names
}
