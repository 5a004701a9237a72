package quorum

import (
	"regexp"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
)

// volumeAffinityConflict matches the scheduler's present and former words for nodes that cannot reach a pod's volumes.
var volumeAffinityConflict = regexp.MustCompile(`PersistentVolume's node affinity|volume node affinity conflict`)

// placementProblem returns why an unschedulable member has no node.
func (o *Objects) placementProblem(g *Group, m *Member) problem.Problem {
	remedy := "uncordon the node that was drained before (release it if a HostMaintenance holds it), repair a lost one, or add a node"
	if o.isPinnedByISO(m) {
		return localISO.Prefixed("no node is available; ")
	}
	if host := o.Hosts.WithDisksOf(m); host != "" {
		remedy = "its disks are on " + host + ", so bring that node back into service, or replace the member before you retire it"
	} else if volumeAffinityConflict.MatchString(m.SchedulerMessage()) && !o.Hosts.Awaited(g, m) {
		remedy = "it cannot be scheduled where its volumes' node affinity requires, so repair that node, free resources on it, or replace the member"
	}
	return problem.New(problem.NoNode, "no node is available", remedy)
}
