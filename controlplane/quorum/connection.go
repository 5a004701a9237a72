package quorum

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// isConnected is false without a target cluster, and while its Secret has yet to be created.
func (g *Group) isConnected() bool {
	return g.Target != nil && !g.hasVerdict(func(v Verdict) bool { return v.NotConnected })
}

// checkConnection applies once there should be a target cluster to connect.
func (o *Objects) checkConnection(g *Group) problem.Problem {
	if !g.Managed || !g.IsInstalled() {
		return problem.None
	}
	return g.missingConnection(o.Plane)
}

// PredictConnectionProblem returns the [Group.ConnectionProblem] that a control plane has once it is installed.
func PredictConnectionProblem(o *Objects) problem.Problem {
	return Observe(o, time.Time{}).missingConnection(o.Plane)
}

// missingConnection finds a problem if nothing shows whether etcd could spare a member, and nobody has accepted that.
func (g *Group) missingConnection(plane *v1alpha1.VirtualizedControlPlane) problem.Problem {
	if !g.Redundant() || g.isConnected() || vmpolicy.IsAccepted(plane, vmpolicy.RuleEtcdHealth) {
		return problem.None
	}
	detail := g.Name + " is not connected to its target cluster, so nothing shows whether etcd can spare a member"
	connect := "run `kubevirt-redfish connect " + g.Name + " -n " + g.Namespace + " --target-kubeconfig FILE`"
	if g.OutOfScope {
		connect = "add " + g.Namespace + " to the chart value managedNamespaces and " + connect
	}
	accept := "or add " + string(vmpolicy.RuleEtcdHealth) + " to its spec.acceptedRules to rely on the guests alone"
	return problem.New(problem.TargetNotConnected, detail, connect+", "+accept)
}

// connectionBlocker lets a member go that does not respond or has never been healthy. Its restart may be the repair, and
// its cluster may not be able to answer `connect`.
func (g *Group) connectionBlocker(m *Member) *blocker {
	if m.Phase == v1alpha1.MemberStalled || m.Hangs() {
		return nil
	}
	return g.blockedBy(v1alpha1.ReasonTargetClusterNotConnected, g.ConnectionProblem)
}
