package maintain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

const checkDrainHelp = `Checks whether you can drain all the given nodes now, without taking down a
control plane that runs in VMs on them. The command lists the VMs of those
control planes, says what would block the drain, and warns of VMs that would stay
down until their node returns. It changes nothing.

The exit code is 0 if the drain is safe, 3 if it is not, 1 if the check could
not run, and 2 if the command line is invalid.`

// NewDrainCommand returns the command check-drain.
func NewDrainCommand(factory cmdutil.Factory) *cobra.Command {
	var format cmdutil.Format
	cmd := &cobra.Command{
		Use:        "check-drain NODE...",
		SuggestFor: []string{"drain"},
		Short:      "Check whether nodes can be drained now",
		Long:       checkDrainHelp,
		Example: cmdutil.Example(
			"# Check one node",
			"check-drain node-1",
			"# Check whether two nodes can be drained together",
			"check-drain node/node-1 node/node-4 -o json",
		),
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("check-drain requires node names")
			}
			return nil
		},
	}
	cmdutil.AddOutputFlag(cmd, &format, cmdutil.Wide)
	withRunner(factory, cmd, nil, func(ctx context.Context, c runner, args []string) error {
		c.wide = format == cmdutil.Wide
		d, err := c.Check(ctx, args)
		if err == nil {
			err = format.Write(c.Out, d, func(io.Writer) error { c.PrintCheck(d); return nil })
		}
		if err == nil && !d.Safe {
			return cmdutil.WithExitCode(cmdutil.ExitFindings, errors.New("not safe to drain now"))
		}
		return err
	})
	cmd.ValidArgsFunction = factory.CompleteNames(cmdutil.NodeType, cmdutil.Nodes)
	return cmdutil.NodeType.Accept(cmd)
}

// Check reports the control planes on the nodes and anything that blocks draining them together. It asks the API
// server too, with dry-run evictions.
func (c runner) Check(ctx context.Context, nodes []string) (*DrainCheck, error) {
	cluster, err := c.readCluster(ctx, nodes)
	if err != nil {
		return nil, err
	}
	affected := slices.DeleteFunc(known(cluster.Groups), func(g *quorum.Group) bool {
		return g.First(func(m *quorum.Member) bool { return slices.Contains(nodes, m.Node) }) == nil
	})
	var guardReachable *bool
	var blockers []problem.Problem
	var stranded []string
	trial := &evictionTrial{client: c.Client}
	findBlockers := func() error {
		guardReachable = c.probeGuard(ctx, cluster)
		if blockers = drainBlockers(cluster, nodes, guardReachable); len(blockers) > 0 {
			return nil // the guard would only repeat them
		}
		trial.guardReachable = ptr.Deref(guardReachable, false)
		err := trial.run(ctx, affected, nodes)
		blockers = trial.blockers
		return err
	}
	if err := parallel.Do(findBlockers, func() error { stranded = c.describeStranded(ctx, cluster, nodes); return nil }); err != nil {
		return nil, err
	}
	warnings := slices.Concat(c.describeMissingInstallation(ctx, cluster.Groups), cluster.Warnings(nodes), describeLocalDisks(cluster, nodes),
		stranded, trial.warnings())
	return &DrainCheck{
		Nodes: nodes, Safe: len(blockers) == 0, Blockers: known(problem.Messages(blockers)), blockers: blockers,
		ControlPlanes: c.describePlanes(affected, guardReachable),
		Warnings:      known(warnings),
	}, nil
}

// describeLocalDisks names the members whose disks are on the nodes, also those that do not run.
func describeLocalDisks(cluster *maintenance.Cluster, nodes []string) (warnings []string) {
	for _, g := range cluster.Groups {
		for _, m := range g.Members {
			if host := cluster.Nodes.WithDisksOf(m); slices.Contains(nodes, host) {
				warnings = append(warnings, fmt.Sprintf("%s has the disks of member %s of %s, so "+
					"replace the member before you retire or wipe the node", host, m.Name, g))
			}
		}
	}
	return warnings
}

// drainBlockers answers for any tool, so it relies only on protection that is known to be installed. guardReachable is nil
// if that is unknown.
func drainBlockers(cluster *maintenance.Cluster, nodes []string, guardReachable *bool) []problem.Problem {
	blockers := cluster.Blockers(nodes, false)
	isGuardDown := !ptr.Deref(guardReachable, true)
	if len(blockers) == 0 && !ptr.Deref(guardReachable, false) {
		blockers = refusalsWithoutGuard(cluster, nodes, isGuardDown)
	} else if isGuardDown {
		blockers = append(blockers, refusalsOn(cluster, nodes, raisedPDBDenial)...)
	}
	for _, g := range cluster.Groups {
		if g.HasProtectingPDB || g.IsProtectedByGuard() && ptr.Deref(guardReachable, false) {
			continue
		}
		for _, node := range nodes {
			if sharing := protectedMembersOn(g, node); len(sharing) > 1 {
				detail := fmt.Sprintf("in namespace %s, a drain would evict %s of %s at once, because neither the eviction guard nor a "+
					"PodDisruptionBudget makes them take turns", g.Namespace, strings.Join(sharing, " and "), g.Name)
				remedy := fmt.Sprintf("use `%s maintain %s`, which does", cmdutil.Program, node)
				blockers = append(blockers, problem.New(problem.SharedNodeUnprotected, detail, remedy))
			}
		}
	}
	return blockers
}

// refusalsWithoutGuard includes the members whose pods the guard would delete if it were reachable. A PDB counts only if the
// guard is known to be down, because it is meant to be bypassed.
func refusalsWithoutGuard(cluster *maintenance.Cluster, nodes []string, isGuardDown bool) []problem.Problem {
	return refusalsOn(cluster, nodes, func(g *quorum.Group, m *quorum.Member) problem.Problem {
		p := g.KubeVirtRefusal(m, nodes...)
		if isGuardDown {
			p = cmp.Or(p, g.PDBDenial(m))
		}
		return p
	})
}

// raisedPDBDenial outlasts the remedies of the other blockers, because only the controller lowers its PDB again.
func raisedPDBDenial(g *quorum.Group, m *quorum.Member) problem.Problem {
	if !g.IsPDBRaised() {
		return problem.None
	}
	return g.PDBDenial(m)
}

// refusalsOn collects the refusal of each member on the nodes that has one.
func refusalsOn(cluster *maintenance.Cluster, nodes []string, refusal func(*quorum.Group, *quorum.Member) problem.Problem) (all []problem.Problem) {
	for _, g := range cluster.Groups {
		for _, m := range g.Members {
			if !slices.Contains(nodes, m.Node) {
				continue
			}
			if p := refusal(g, m); p.Exists() {
				all = append(all, p.Prefixed("in namespace "+g.Namespace+", "))
			}
		}
	}
	return all
}

// protectedMembersOn names the running members on the node whose control plane has not been given up by its override.
func protectedMembersOn(g *quorum.Group, node string) (names []string) {
	for _, m := range g.On(node) {
		if m.MayVote() && !m.Override.IsUnconditional() {
			names = append(names, m.Name)
		}
	}
	return names
}

// DryRun has the API server validate and default m without storing it. It prints the nodes in order, with their members
// and what would block each now.
func (c runner) DryRun(ctx context.Context, m *v1alpha1.HostMaintenance) error {
	cluster, err := c.readCluster(ctx, nil)
	if err != nil {
		return err
	}
	nodes, err := c.create(ctx, m, cluster, client.DryRunAll)
	if err != nil {
		return err
	}
	m.ObjectMeta = metav1.ObjectMeta{Name: m.Name} // the rest describes an object that does not exist
	var active []v1alpha1.HostMaintenance
	var stranded []string
	oneAtATime := slices.Collect(slices.Chunk(nodes, 1))
	err = parallel.Do(
		func() (err error) { active, err = c.listActive(ctx, cluster.Nodes); return err },
		func() error { c.probeGuard(ctx, cluster); return nil },
		func() error { stranded = c.describeStranded(ctx, cluster, oneAtATime...); return nil },
	)
	if err != nil {
		return err
	}
	c.printOrder(cluster, nodes, m.Spec.AllowDowntime)
	for _, other := range active {
		c.printf("warning: HostMaintenance %s is active, and only one node is under maintenance at a time: %s", other.Name, describeProgress(other.Status))
	}
	c.printLines("warning: ", cluster.Warnings(nodes))
	c.printLines("warning: ", stranded)
	c.printf("HostMaintenance %s is valid and was not created (dry run)", m.Name)
	return nil
}

func (c runner) printOrder(cluster *maintenance.Cluster, nodes []string, allowDowntime bool) {
	var rows [][]string
	for _, name := range nodes {
		members := describeNode(cluster, name, nil).Members
		rows = append(rows, []string{name, strings.Join(members, ","), strings.Join(cluster.Check([]string{name}, allowDowntime), "; ")})
	}
	c.printTable("NODE\tMEMBERS\tBLOCKED BY", rows)
}
