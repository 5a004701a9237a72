package quorum

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// volumeAffinityConflict matches the scheduler's present and former words for nodes that cannot reach a pod's volumes.
var volumeAffinityConflict = regexp.MustCompile(`PersistentVolume's node affinity|volume node affinity conflict`)

// insufficient matches the scheduler's words for a resource that nodes lack.
var insufficient = regexp.MustCompile(`Insufficient ([\w./-]*\w)|Too many (pods)`)

const (
	seeScheduler = "see the scheduler's reason in the Events of its pod"
	requestLess  = "make the member request less"
)

// placementProblem returns why an unschedulable member has no node. The scheduler cannot say that, because it looks no
// further at a node that is cordoned or not ready.
func (o *Objects) placementProblem(g *Group, m *Member) problem.Problem {
	if o.isPinnedByISO(m) {
		return localISO.Prefixed("no node is available, because ")
	}
	diskNode := o.Nodes.WithDisksOf(m)
	needs := "it needs "
	if diskNode != "" {
		needs = "its disks are on "
	}
	if awaited := o.Nodes.AwaitedNodes(g, m); len(awaited) > 0 {
		state, remedy := o.Nodes.describeMaintenance(awaited[0])
		return problem.New(problem.NodeUnderMaintenance, needs+awaited[0]+", which "+state, remedy)
	}
	if failed := o.Nodes.failedNodes(g, m); len(failed) > 0 {
		remedy := "repair that node"
		if o.Nodes.Ready(failed[0]) {
			remedy = "it is ready again, so remove its out-of-service taint"
		} else if diskNode != "" {
			remedy = "unless you can repair that node, replace the member"
		}
		return problem.New(problem.NodeFailed, needs+failed[0]+", which has failed", remedy)
	}
	short := o.shortResources(g, m, diskNode)
	if diskNode != "" || short == "" && volumeAffinityConflict.MatchString(m.SchedulerMessage()) {
		return localDisksProblem(diskNode, short)
	}
	detail, remedy := "no node is available", "add a node on which it can run"
	if short != "" {
		detail += " with enough " + short
		remedy = "move other pods off a node that has no member of " + g.Name + ", add a node, or " + requestLess
	} else if o.Nodes.Spare(g, m) {
		remedy = seeScheduler
	}
	return problem.New(problem.NoNode, detail, remedy)
}

// shortResources returns those that the scheduler names, or "" unless labels and taints allow a node. diskNode may be "".
func (o *Objects) shortResources(g *Group, m *Member, diskNode string) string {
	hosts := o.Nodes
	if diskNode != "" {
		hosts = Nodes{diskNode: o.Nodes[diskNode]}
	}
	if !hosts.Spare(g, m) {
		return ""
	}
	var resources []string
	for _, match := range insufficient.FindAllStringSubmatch(m.SchedulerMessage(), -1) {
		resources = append(resources, match[1]+match[2])
	}
	slices.Sort(resources)
	return strings.Join(slices.Compact(resources), " or ")
}

// localDisksProblem takes "" if the node of the disks is not known, as after its deletion, and if no resource is short.
func localDisksProblem(node, short string) problem.Problem {
	detail := "its disks are on " + node + ", which does not take it"
	remedy := seeScheduler
	if short != "" {
		detail = "its disks are on " + node + ", which lacks " + short
		remedy = "move other pods off that node, or " + requestLess
	}
	if node == "" {
		detail = "no node is available that matches its volumes' node affinity"
		remedy = "unless such a node will be available again, replace the member"
	}
	return problem.New(problem.LocalDisks, detail, remedy)
}

// describeMaintenance says who keeps pods off the node, and what brings it back.
func (nodes Nodes) describeMaintenance(name string) (state, remedy string) {
	const whenDone = "when the work there is done, "
	if !nodes.Ready(name) {
		return "is not ready during its maintenance", "wait until that node has rebooted"
	}
	if maintenance := nodes[name].Annotations[markers.CordonedBy]; maintenance != "" {
		return `the HostMaintenance "` + maintenance + `" has cordoned`, whenDone + "run `kubevirt-redfish release " + name + "`"
	}
	if taint := hostnode.DrainTaint(nodes[name]); taint != "" {
		return "has the drain taint " + taint, whenDone + "end that drain or maintenance"
	}
	return "is cordoned", whenDone + "run `kubectl uncordon " + name + "`"
}
