package maintain

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// abortTimeout is how long the controller may take to respond to an abort. It allows for a change of leader.
	abortTimeout = 30 * time.Second
	// adviceTimeout limits the read that follows an interruption.
	adviceTimeout = 2 * time.Second
)

const abortHelp = `Aborts a HostMaintenance, which is the object that the command maintain creates.
The controller uncordons the node that it was working on, and drains no further
nodes. The command waits until that is done.

You can leave out NAME if only one maintenance is active. To go on with the next
node instead of aborting, use release.`

// NewAbortCommand returns the command abort.
func NewAbortCommand(factory cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "abort [NAME]",
		Short: "Abort a maintenance and uncordon its node",
		Long:  abortHelp,
		Example: cmdutil.Example(
			"# Abort the only active maintenance",
			"abort",
			"# Abort the maintenance named kernel",
			"abort hm/kernel",
		),
		Args: cobra.MaximumNArgs(1),
	}
	withRunner(factory, cmd, cmdutil.Always, func(ctx context.Context, c runner, args []string) error {
		return c.Abort(ctx, strings.Join(args, ""))
	})
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.MaintenanceType, cmdutil.Maintenances))
	return cmdutil.MaintenanceType.Accept(cmd)
}

// Abort aborts the named HostMaintenance, by default the only active one, and waits until its node is uncordoned.
func (c runner) Abort(ctx context.Context, name string) (err error) {
	m := &v1alpha1.HostMaintenance{}
	if m.Name = name; name == "" {
		if m.Name, err = c.findOnlyActive(ctx); err != nil {
			return err
		}
	}
	if err := c.Client.Patch(ctx, m, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"abort":true}}`))); err != nil {
		return err
	}
	c.printf("HostMaintenance %s: abort requested", m.Name)
	return c.awaitAbort(ctx, m)
}

// awaitAbort waits for as long as a controller is working on the abort.
func (c runner) awaitAbort(ctx context.Context, m *v1alpha1.HostMaintenance) error {
	deadline, generation := c.Now().Add(abortTimeout), m.Generation
	isDone := func() bool {
		return m.Status.Phase == v1alpha1.MaintenanceAborted || m.Status.Phase == v1alpha1.MaintenanceSucceeded
	}
	isAnswered := func() bool { return m.Status.ObservedGeneration >= generation }
	err := c.follow(ctx, m, func() bool {
		return isDone() || c.Now().After(deadline) && (!isAnswered() || maintenance.Leaderless(ctx, c.Client, c.Now()))
	})
	if isDone() || apierrors.IsNotFound(err) {
		return err
	}
	recorded := "the abort of HostMaintenance " + m.Name + " is recorded"
	if !isAnswered() { // a controller that has answered may be keeping the cordon for another operator
		c.printManualAbort(ctx, m.Name)
	}
	switch {
	case err == nil && isAnswered():
		return errors.New(recorded + ", but " + noLeader + "the abort waits")
	case err == nil:
		return errors.New(recorded + ", but no controller seems to be running; it completes when one does")
	case isAnswered():
		return fmt.Errorf("%w; %s, and the controller will complete it: %s", stoppedWaiting(ctx, err), recorded, m.Status.Message)
	default:
		return fmt.Errorf("%w; %s, but no controller has responded yet", stoppedWaiting(ctx, err), recorded)
	}
}

// printManualAbort says how to undo the maintenance without a controller.
func (c runner) printManualAbort(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), adviceTimeout)
	defer cancel()
	nodes, err := hosting.Nodes(ctx, c.Client)
	if err != nil {
		c.printf("warning: %s", err)
	}
	for _, node := range slices.Sorted(maps.Keys(nodes)) {
		if nodes[node].Annotations[markers.CordonedBy] == name {
			c.printf("to uncordon the node now: kubectl uncordon %s", node)
		}
		if nodes[node].Annotations[maintenance.ExcludedBy] == name {
			c.printf("to allow its remediation now: kubectl label node %s %s-", node, maintenance.RemediationLabel)
		}
	}
}

func (c runner) findOnlyActive(ctx context.Context) (string, error) {
	nodes, err := hosting.Nodes(ctx, c.Client)
	if err != nil {
		return "", err
	}
	active, err := c.listActive(ctx, nodes)
	var names []string
	for _, m := range active {
		names = append(names, m.Name)
	}
	switch {
	case err != nil:
		return "", err
	case len(names) == 0:
		return "", errors.New("no active HostMaintenance")
	case len(names) > 1:
		return "", fmt.Errorf("several HostMaintenances are active; name one of %s", strings.Join(names, ", "))
	default:
		return names[0], nil
	}
}
