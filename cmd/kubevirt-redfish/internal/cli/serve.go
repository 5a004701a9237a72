package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
)

// ServeOptions holds the serve flags. Unset flags are empty.
type ServeOptions struct {
	// ClusterOptions applies only with Simulate.
	ClusterOptions
	Config  string
	Cluster kubeconfig.Flags
	// Namespace overrides the pod's namespace.
	Namespace string
	// Listen and MetricsListen override the configuration (host:port).
	Listen, MetricsListen string
	// Simulate runs on the embedded simulator instead of a cluster.
	Simulate bool
	// Fleet is the file of simulated VMs; empty means the sample.
	Fleet string
	// AdminPasswordFile applies without a configuration file. If empty, a password is generated.
	AdminPasswordFile string
}

// sampleFleet is the value of --simulate without a file.
const sampleFleet = "sample"

func newServe(run func(context.Context, ServeOptions) error) *cobra.Command {
	var o ServeOptions
	var complete func() error
	cmd := &cobra.Command{
		Use:     "serve",
		Short:   "Serve virtual machines over Redfish (the default)",
		Example: example("serve --simulate", "serve --config config.yaml --context hosting -n kubevirt-redfish"),
		Args:    noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Simulate = cmd.Flags().Changed("simulate")
			if o.Fleet == sampleFleet {
				o.Fleet = ""
			}
			if err := o.validate(); err != nil {
				return err
			}
			if err := complete(); err != nil {
				return err
			}
			for _, name := range []string{"kubevirt", "cdi", "gates", "fault", "kubeconfig-out"} {
				if cmd.Flags().Changed(name) && !o.Simulate {
					return usageError{fmt.Errorf("--%s requires --simulate", name)}
				}
			}
			return run(cmd.Context(), o)
		},
	}
	flags := cmd.Flags()
	complete = addClusterFlags(flags, &o.ClusterOptions)
	flags.StringVar(&o.Config, "config", "", "configuration `FILE` (default: $CONFIG_PATH, config.yaml, config/config.yaml, /etc/kubevirt-redfish/config.yaml)")
	addKubeconfigFlags(cmd, &o.Cluster)
	flags.StringVarP(&o.Namespace, "namespace", "n", "", "`NAMESPACE` that stores sessions, accounts, the certificate and BMC credentials (default: the pod's, else none)")
	flags.StringVar(&o.Listen, "listen", "", "`ADDRESS` of the Redfish service, host:port (overrides the configuration)")
	flags.StringVar(&o.MetricsListen, "metrics-listen", "", "`ADDRESS` of metrics and health, host:port (overrides the configuration)")
	flags.StringVar(&o.Fleet, "simulate", "", "serve simulated VMs from `FILE`, or a sample of three")
	flags.Lookup("simulate").NoOptDefVal = sampleFleet
	flags.StringVar(&o.AdminPasswordFile, "admin-password-file", "", "`FILE` with the admin password, for --simulate without a configuration file (default: generated)")
	return cmd
}

func (o *ServeOptions) validate() error {
	switch {
	case o.AdminPasswordFile != "" && !o.Simulate:
		return usageError{errors.New("--admin-password-file requires --simulate; define users in the configuration file")}
	case o.Namespace != "" && o.Simulate:
		return usageError{errors.New("--simulate and --namespace are mutually exclusive")}
	case o.Cluster.Path != "" && o.Simulate:
		return usageError{errors.New("--simulate and --kubeconfig are mutually exclusive")}
	case (o.Cluster.Context != "" || o.Cluster.User != "" || o.Cluster.Groups != nil) && o.Simulate:
		return usageError{errors.New("--simulate takes no --context, --as or --as-group")}
	}
	return nil
}

func noArguments(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if flag := cmd.Flags().Lookup("simulate"); flag != nil && flag.Changed {
		return fmt.Errorf("unexpected argument %q; use --simulate=FILE for a fleet file", args[0])
	}
	return fmt.Errorf("unexpected argument %q", args[0])
}
