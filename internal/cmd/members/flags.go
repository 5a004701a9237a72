package members

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// memberFlags selects members of a control plane.
type memberFlags struct {
	bmc     string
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
	cmd.Flags().StringVar(&f.bmc, "bmc-url", "", "`URL` of the Redfish service, https://HOST:PORT (default: from the control plane's status)")
}

func (f *memberFlags) validate(cmd *cobra.Command) error {
	if cmd.Flags().Changed("member") && len(f.members) == 0 {
		return errors.New("--member is empty; omit it to select all members")
	}
	if bmc := parseHTTPURL(f.bmc); f.bmc != "" && (bmc == nil || strings.Trim(bmc.Path, "/") != "") {
		return errors.New("--bmc-url must be an http or https URL without a path")
	}
	return nil
}

func (f *memberFlags) read(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, name string) (*ControlPlane, error) {
	plane, err := Read(ctx, c.Client, Selection{
		Namespace: c.Namespace, Name: name, Members: f.members, BMC: parseHTTPURL(f.bmc),
		Workers: f.workers, Username: f.username, Password: f.password,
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

// parseHTTPURL returns nil unless text is an http or https URL without credentials.
func parseHTTPURL(text string) *url.URL {
	if u, err := url.Parse(text); err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && u.User == nil {
		return u
	}
	return nil
}

// bmcFlags holds the flags of the commands that send Redfish requests to members.
type bmcFlags struct {
	memberFlags
	tls     cmdutil.TLSFlags
	name    string
	timeout time.Duration
	options BMCOptions
}

func (f *bmcFlags) addTo(cmd *cobra.Command, timeout time.Duration) {
	f.memberFlags.addTo(cmd)
	f.tls.AddTo(cmd)
	cmd.Flags().DurationVar(&f.timeout, "timeout", timeout, "how long to wait for all members")
}

// withControlPlane is [cmdutil.Factory.WithCluster] for a command that works on the selected members.
func (f *bmcFlags) withControlPlane(factory cmdutil.Factory, cmd *cobra.Command, changes func() bool, run func(context.Context, *ControlPlane) error) {
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: changes, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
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
func (f *bmcFlags) completeOptions(cmd *cobra.Command) (err error) {
	if err := f.memberFlags.validate(cmd); err != nil {
		return err
	}
	f.options.TLS, err = f.tls.Config()
	return err
}
