package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

type doctorFlags struct {
	version    string
	namespace  *string
	output     cmdutil.Format
	strict     bool
	reportFile string
}

const doctorHelp = `Checks that kubevirt-redfish is installed correctly, and prints a fix for each
problem. Run it after an installation or an upgrade, and whenever something does
not work.

It checks the pods and their versions, the configuration, the RBAC permissions,
the TLS certificate and the webhook that guards evictions. It also checks what
the installation depends on: KubeVirt, CDI (the Containerized Data Importer),
storage, ISO downloads over HTTPS, and a means to fence dead nodes. The command
changes nothing, and needs the permissions in manifests/rbac/doctor.yaml.

The exit code is 0 if no check has failed, 3 if one has, 1 if the checks could
not run, and 2 if the command line is invalid. The check of fencing is only
advice, and does not count even with --strict.`

// NewCommand returns the command doctor.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	f := doctorFlags{version: factory.Version}
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check the installation of kubevirt-redfish, and print a fix for each problem",
		Long:  doctorHelp,
		Example: cmdutil.Example(
			"# Check the installation",
			"doctor",
			"# Check it from a script, and treat warnings as failures",
			"doctor -n redfish --strict -o json",
			"# Collect what a bug report needs",
			"doctor --report report.yaml",
		),
		Args: cmdutil.NoArguments,
	}
	cmdutil.AddOutputFlag(cmd, &f.output)
	f.namespace = cmdutil.AddNamespaceFlag(cmd,
		"Check the installation in this `NAMESPACE`. By default, the command looks for it in all namespaces.")
	cmd.Flags().BoolVar(&f.strict, "strict", false, "Also exit with 3 if there is a warning, or if a check could not be made.")
	cmd.Flags().StringVar(&f.reportFile, "report", "",
		"Also write the versions, results, logs and objects to this new `FILE`, for a bug report. Secrets are left out.")
	named := func(*cmdutil.Connection) string { return *f.namespace }
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{Namespace: named, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return f.run(ctx, cmd, c)
	}})
}

func (f *doctorFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	in, err := readInstallation(ctx, c.Client, *f.namespace, time.Now())
	if err != nil {
		return err
	}
	in.version = f.version
	in.readLog = newLogReader(c.Config)
	checks, checkErr := in.runChecks(ctx)
	if cmd.Flags().Changed("report") {
		b := newBugReport(f.version, checks)
		b.note("checks", checkErr)
		b.collect(ctx, in, c.Config)
		if err := b.write(f.reportFile); err != nil {
			return fmt.Errorf("--report: %w", err)
		}
		cmd.PrintErrf("%s: wrote %s; it has names and addresses, so read it before you share it\n", cmdutil.Program, f.reportFile)
		if len(b.Missing) > 0 {
			cmdutil.Warn(cmd, "the report is incomplete; see its key missing")
		}
	}
	if checkErr != nil {
		return checkErr
	}
	err = cmp.Or(f.output.Write(cmd.OutOrStdout(), checks, checks.WriteText), cmdutil.ReportFindings(decisive(checks), f.strict))
	if err == nil && checks[0].Status == preflight.NotChecked { // most checks depend on the first, of the server's Deployment
		return errors.New("no permission to read the installation")
	}
	return err
}

// write replaces no file.
func (b *bugReport) write(path string) error {
	content, err := redact(b)
	if err != nil {
		return err
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600) //nolint:gosec // the path comes from a flag
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return errors.Join(err, file.Close())
}
