package list

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type listFlags struct {
	bmc    cmdutil.BMCFlags
	vms    cmdutil.VMArguments
	output cmdutil.Format
	scope  func(*cmdutil.Connection) string
}

const listHelp = `Lists the VMs that can be managed through Redfish. The table shows each VM's
power state, the ISO that is inserted, and the BMC address to give to an
installer. Any problems with the VMs are printed below it. The command changes
nothing.

A VM is listed only if it is exposed, which means that the server's
configuration selects it or that it belongs to a VirtualizedControlPlane.`

// NewCommand returns the command list.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f listFlags
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the VMs that have a BMC, with their power state and ISO",
		Long:  listHelp + "\n\n" + cmdutil.BMCHelp,
		Example: cmdutil.Example(
			"# List the VMs of all namespaces",
			"list",
			"# List the workers of one namespace, with their health and node",
			"list -n cp1 -l role=worker -o wide",
		),
		Args: func(cmd *cobra.Command, args []string) (err error) {
			if err := cmdutil.NoArguments(cmd, args); err != nil {
				return err
			}
			if f.vms, err = cmdutil.ParseVMs(cmd, nil); err != nil {
				return err
			}
			return f.bmc.ValidateWithEnvironment(factory, cmd)
		},
	}
	f.scope = cmdutil.AddScopeFlags(cmd)
	cmdutil.AddSelectorFlag(cmd)
	cmdutil.AddOutputFlag(cmd, &f.output, cmdutil.Wide, cmdutil.Name)
	f.bmc.AddTo(cmd)
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{BMC: &f.bmc, Namespace: f.scope, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return f.run(ctx, cmd, c)
	}})
}

func (f *listFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	finder, err := f.bmc.NewFinder(ctx, cmd, c)
	if err != nil {
		return err
	}
	finder.PreferSharedLogin = true // one request then reads all VMs
	namespace := f.scope(c)
	targets, err := finder.Select(ctx, f.vms.Selection, namespace)
	if apierrors.IsForbidden(err) && namespace == "" {
		return fmt.Errorf("%w (see --namespace)", err)
	}
	if err != nil {
		return err
	}
	queries, err := ask(ctx, finder, targets)
	if err != nil {
		return err
	}
	r, failure := newReport(queries)
	if len(r.VMs) == 0 && failure != nil {
		return failure
	}
	note := describeOmitted(queries, r, namespace)
	if len(queries) == 0 { // without a VM, nothing has looked for the server
		if err := finder.CheckInstalled(ctx); err != nil {
			note = err.Error()
		}
	}
	if note != "" {
		f.bmc.WarnOfOtherCluster(cmd, c)
		cmd.PrintErrf("%s: %s\n", cmdutil.Program, text.Printable(note))
	}
	err = f.output.Write(cmd.OutOrStdout(), r, func(w io.Writer) error { return r.writeText(w, f.output, namespace == "") })
	if f.output == cmdutil.Text || f.output == cmdutil.Wide {
		r.writeProblems(cmd.ErrOrStderr(), namespace == "")
	}
	return cmp.Or(err, failure)
}
