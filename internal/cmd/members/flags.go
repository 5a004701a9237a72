package members

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// memberFlags selects members of a control plane.
type memberFlags struct {
	bmcURL string
	// service is the parsed bmcURL.
	service bmc.Service
	members []string
	// Only snippets selects workers.
	workers            labels.Selector
	username, password string
}

func (f *memberFlags) addTo(cmd *cobra.Command) {
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	cmd.Flags().StringSliceVar(&f.members, "member", nil, "`NAMES` of the member VMs (default: all)")
	f.addBMCURLFlag(cmd)
}

func (f *memberFlags) addBMCURLFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.bmcURL, "bmc-url", "", "`URL` of the Redfish service, https://HOST:PORT (default: from the control plane's status)")
}

func (f *memberFlags) validate(cmd *cobra.Command) (err error) {
	if cmd.Flags().Changed("member") && len(f.members) == 0 {
		return errors.New("--member is empty; omit it to select all members")
	}
	if f.bmcURL == "" {
		return nil
	}
	if f.service, err = bmc.ParseService(f.bmcURL); err != nil {
		return fmt.Errorf("--bmc-url %w", err)
	}
	return nil
}

func (f *memberFlags) read(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, name string) (*ControlPlane, error) {
	plane, err := Read(ctx, c.Client, Selection{
		Namespace: c.Namespace, Name: name, Members: f.members, BMC: f.service,
		Workers: f.workers, Login: bmc.Login{Username: f.username, Password: f.password},
	})
	if err != nil {
		return nil, err
	}
	for _, m := range slices.Concat(plane.Members, plane.Workers) {
		if warning := auth.PasswordWarning(m.Password); warning != "" && m.BMCSecretName != "" {
			cmdutil.Warn(cmd, "the password of "+m.Name+" in Secret "+m.BMCSecretName+" "+warning)
		}
	}
	return plane, nil
}

// bmcFlags holds the flags of the commands that send Redfish requests to members.
type bmcFlags struct {
	memberFlags
	factory cmdutil.Factory
	tls     cmdutil.TLSFlags
	name    string
	timeout time.Duration
	options BMCOptions
	// cluster is set while the command runs.
	cluster *cmdutil.Connection
}

func (f *bmcFlags) addTo(cmd *cobra.Command, timeout time.Duration) {
	f.memberFlags.addTo(cmd)
	f.tls.AddTo(cmd)
	cmd.Flags().DurationVar(&f.timeout, "timeout", timeout, "how long to wait for all members")
}

// withControlPlane is [cmdutil.Factory.WithCluster] for a command that works on the selected members.
func (f *bmcFlags) withControlPlane(cmd *cobra.Command, changes func() bool, run func(context.Context, *ControlPlane) error) {
	f.factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: changes, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		f.cluster = c
		return cmdutil.WithTimeout(ctx, f.timeout, func(ctx context.Context) error {
			plane, err := f.read(ctx, cmd, c, f.name)
			if err != nil {
				return err
			}
			return run(ctx, plane)
		})
	}})
}

func (f *bmcFlags) validate(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) != 1 || args[0] == "":
		return errors.New(cmd.Name() + " requires the name of one control plane")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	}
	f.name = args[0]
	return f.completeOptions(cmd)
}

// completeOptions validates the flags that say how to reach the BMC.
func (f *bmcFlags) completeOptions(cmd *cobra.Command) error {
	if err := f.memberFlags.validate(cmd); err != nil {
		return err
	}
	config, err := f.tls.Config()
	if err != nil {
		return err
	}
	f.options.Transport = f.factory.BMCTransport(config)
	return nil
}
