package maintain

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const releaseHelp = `Tells the controller that you have finished your work on a node. After the
command maintain has drained a node, it holds the node, which means that it
keeps it cordoned. Once you release the node, the controller uncordons it, waits
until its control plane VMs are healthy, and goes on with the next node.

Only one node is held at a time, so you can leave out NODE. If you give it, the
command fails unless that is the node being held.`

// NewReleaseCommand returns the command release.
func NewReleaseCommand(factory cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "release [NODE]",
		Short: "Return a drained node to service, so that the maintenance goes on",
		Long:  releaseHelp,
		Example: cmdutil.Example(
			"# Release node-1 after your work on it",
			"release node-1",
		),
		Args: cobra.MaximumNArgs(1),
	}
	withRunner(factory, cmd, cmdutil.Always, func(ctx context.Context, c runner, args []string) error {
		return c.Release(ctx, strings.Join(args, ""))
	})
	cmd.ValidArgsFunction = cmdutil.OnlyFirst(factory.CompleteNames(cmdutil.NodeType, cmdutil.Nodes))
	return cmdutil.NodeType.Accept(cmd)
}

// releaseTimeout is how long a release waits for the controller to act on it.
const releaseTimeout = 3 * time.Second

// Release releases the held node. If host is set, it must name that node.
func (c runner) Release(ctx context.Context, host string) error {
	active, err := c.listActive(ctx, nil)
	if err != nil {
		return err
	}
	for i := range active {
		h := maintenance.Current(&active[i])
		if h == nil || h.Step != v1alpha1.HostHolding {
			continue
		}
		if host != "" && host != h.Name {
			return fmt.Errorf("the held node is %s, not %s", h.Name, host)
		}
		if err := hosting.Annotate(ctx, c.Client, &active[i], map[string]string{markers.Release: h.Name}); err != nil {
			return err
		}
		c.printf("node %s released", h.Name)
		c.awaitRelease(ctx, &active[i], h.Name)
		return nil
	}
	return errors.New("no node is held (see kubevirt-redfish status)")
}

// awaitRelease waits for the hold to end. The annotation does not change the generation, so until then a script that
// waits for the condition Held would take this hold for the next.
func (c runner) awaitRelease(ctx context.Context, m *v1alpha1.HostMaintenance, host string) {
	ctx, cancel := context.WithTimeout(ctx, releaseTimeout)
	defer cancel()
	err := cmdutil.Wait{Interval: 100 * time.Millisecond}.Until(ctx, func(ctx context.Context) (bool, error) {
		if err := c.refresh(ctx, m); err != nil {
			return false, err
		}
		h := maintenance.Current(m)
		return h == nil || h.Name != host || h.Step != v1alpha1.HostHolding || m.Status.Phase.Ended(), nil
	})
	if err != nil && ctx.Err() != nil {
		c.printf("warning: the release is recorded, but no controller has responded yet, so %s is still held", host)
	} else if err != nil {
		c.printf("warning: the release is recorded, but %s may still be held: %s", host, text.Printable(err.Error()))
	}
}
