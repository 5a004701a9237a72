package cli

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/doctor"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

func newDoctor(c Commands) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check an installation and print a fix for each problem",
		Long: "Checks the workloads, configuration, RBAC, KubeVirt, CDI, storage, certificate, eviction guard and HTTPS imports of an\n" +
			"installation. Read-only; needs the RBAC permissions in manifests/rbac/doctor.yaml.\n\n" +
			"Exit codes: 0 no check failed, 1 error, 2 usage error, 3 findings.",
		Example: example("doctor", "doctor -n redfish --strict -o json"),
		Args:    noArguments,
	}
	var output Format
	addOutputFlag(cmd, &output)
	namespace := addNamespaceFlag(cmd, "`NAMESPACE` of the installation (default: that of Deployment "+program+", else "+program+")")
	strict := cmd.Flags().Bool("strict", false, "also exit with 3 for warnings and skipped checks")
	return c.withCluster(cmd, clusterCommand{run: func(ctx context.Context, connection *Connection, _ []string) error {
		report, err := doctor.Run(ctx, connection.Client, *namespace, time.Now())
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
