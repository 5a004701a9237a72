package doctor

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// NewCommand returns the command doctor.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check an installation and print a fix for each problem",
		Long: "Checks the workloads, configuration, RBAC, KubeVirt, CDI, storage, certificate, eviction guard and HTTPS imports of an\n" +
			"installation. Read-only; needs the RBAC permissions in manifests/rbac/doctor.yaml.\n\n" +
			"Exit codes: 0 no check failed, 1 error, 2 usage error, 3 findings.",
		Example: cmdutil.Example("doctor", "doctor -n redfish --strict -o json"),
		Args:    cmdutil.NoArguments,
	}
	var output cmdutil.Format
	cmdutil.AddOutputFlag(cmd, &output)
	namespace := cmdutil.AddNamespaceFlag(cmd, "`NAMESPACE` of the installation (default: that of Deployment "+cmdutil.Program+", else "+cmdutil.Program+")")
	strict := cmd.Flags().Bool("strict", false, "also exit with 3 for warnings and skipped checks")
	named := func(*cmdutil.Connection) string { return *namespace }
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{Namespace: named, Run: func(ctx context.Context, connection *cmdutil.Connection, _ []string) error {
		report, err := Run(ctx, connection.Client, *namespace, time.Now())
		if err != nil {
			return err
		}
		err = output.WriteReport(cmd.OutOrStdout(), report, *strict)
		if err == nil && report[0].Status == preflight.NotChecked { // most checks depend on the first, of the server's Deployment
			return errors.New("no permission to read the installation")
		}
		return err
	}})
}
