package cli

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane"
)

// ControllerOptions are the flags of controller. Its namespace is empty when it is not given, and it has no logger.
type ControllerOptions struct {
	controlplane.Options
	// Kubeconfig is the path of --kubeconfig.
	Kubeconfig string
}

func newController(run func(context.Context, ControllerOptions) error) *cobra.Command {
	var o ControllerOptions
	cmd := &cobra.Command{
		Use:   "controller",
		Short: "Run the controllers of control planes and host maintenance, and the eviction guard",
		Args:  noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.BMCURL = strings.TrimSuffix(o.BMCURL, "/")
			if u, err := url.Parse(o.BMCURL); o.BMCURL != "" && (err != nil || o.BMCURL != "https://"+u.Host && o.BMCURL != "http://"+u.Host) {
				return usageError{fmt.Errorf("--bmc-url: %q is not as https://HOST[:PORT]", o.BMCURL)}
			}
			for _, address := range []string{o.GuardListen, o.MetricsListen} {
				if _, _, err := net.SplitHostPort(address); err != nil {
					return usageError{fmt.Errorf("%q is no host:port", address)}
				}
			}
			return run(cmd.Context(), o)
		},
	}
	flags := cmd.Flags()
	kubeconfigFlag(flags, &o.Kubeconfig)
	flags.StringVarP(&o.Namespace, "namespace", "n", "", "own `NAMESPACE`, which is the BMC server's too (default: the pod's, else kubevirt-redfish)")
	flags.StringVar(&o.BMCURL, "bmc-url", "", "`URL` at which installers reach the BMC server (default: its Service)")
	flags.StringVar(&o.GuardListen, "listen", ":9443", "`ADDRESS` of the eviction guard, host:port")
	flags.StringVar(&o.MetricsListen, "metrics-listen", ":8080", "`ADDRESS` of metrics and health, host:port")
	flags.BoolVar(&o.LeaderElection, "leader-elect", true, "wait for the leader's Lease; false is for a single process")
	return cmd
}
