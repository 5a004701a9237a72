package cli

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane"
)

// ControllerOptions holds the controller flags. The caller sets Logger and defaults Namespace.
type ControllerOptions struct {
	controlplane.Options
	Cluster kubeconfig.Flags
}

func newController(run func(context.Context, ControllerOptions) error) *cobra.Command {
	var o ControllerOptions
	cmd := &cobra.Command{
		Use:     "controller",
		Short:   "Run the control plane and maintenance controllers and the eviction webhook",
		Example: example("controller --context hosting --bmc-url https://redfish.example.com"),
		Args:    noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.BMCURL = strings.TrimSuffix(o.BMCURL, "/")
			if u, err := url.Parse(o.BMCURL); o.BMCURL != "" && (err != nil || o.BMCURL != "https://"+u.Host && o.BMCURL != "http://"+u.Host) {
				return usageError{fmt.Errorf("--bmc-url: %q must have the form https://HOST[:PORT]", o.BMCURL)}
			}
			for _, address := range []string{o.GuardListen, o.MetricsListen} {
				if _, _, err := net.SplitHostPort(address); err != nil {
					return usageError{fmt.Errorf("listen address %q must be host:port", address)}
				}
			}
			return run(cmd.Context(), o)
		},
	}
	flags := cmd.Flags()
	addKubeconfigFlags(cmd, &o.Cluster)
	flags.StringVarP(&o.Namespace, "namespace", "n", "", "`NAMESPACE` of the controller and the BMC server (default: the pod's, else kubevirt-redfish)")
	flags.StringVar(&o.BMCURL, "bmc-url", "", "`URL` at which installers reach the BMC server (default: its Service)")
	flags.StringVar(&o.GuardListen, "listen", ":9443", "`ADDRESS` of the eviction webhook, host:port")
	flags.StringVar(&o.MetricsListen, "metrics-listen", ":8080", "`ADDRESS` of metrics and health, host:port")
	flags.BoolVar(&o.LeaderElection, "leader-elect", true, "enable leader election; disable only with a single replica")
	return cmd
}
