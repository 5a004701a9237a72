package serve

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/logging"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// NewImportCommand returns the command import, which importer pods run. The source comes from the environment; see
// [importer.Job].
func NewImportCommand(factory cmdutil.Factory) *cobra.Command {
	return newImportCommand(func(cmd *cobra.Command, to, messageFile string) error {
		logger, flush := logging.New(cmd.ErrOrStderr(), factory.Env)
		defer flush()
		err := importImage(cmd.Context(), factory.Env, logger, func() (io.WriteCloser, error) { return importer.Target(to) })
		if err != nil && messageFile != "" {
			err = errors.Join(err, os.WriteFile(messageFile, []byte(err.Error()), 0o600))
		}
		return err
	})
}

func newImportCommand(run func(cmd *cobra.Command, to, messageFile string) error) *cobra.Command {
	var to, messageFile string
	cmd := &cobra.Command{
		Use:    "import",
		Short:  "Download an ISO to a volume (run by importer pods)",
		Hidden: true,
		Args:   cmdutil.NoArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if to == "" {
				return cmdutil.UsageError(errors.New("--to is required"))
			}
			if err := run(cmd, to, messageFile); err != nil {
				return cmdutil.WithExitCode(importer.ExitCode(err), err) // tells permanent failures from retryable ones
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&to, "to", "", "Write the ISO to this block device or `FILE`.")
	cmd.Flags().StringVar(&messageFile, "message-to", "", "Write the reason for a failure to this `FILE`.")
	return cmd
}

func importImage(ctx context.Context, env config.LookupEnv, logger *slog.Logger, target func() (io.WriteCloser, error)) error {
	job, err := importer.FromEnvironment(env)
	if err != nil {
		return err
	}
	return importer.Run(ctx, job, importer.Options{Target: target, Proxy: http.ProxyFromEnvironment, Logger: logger})
}

// simulatedImage is a placeholder: simulated pods always run this program.
const simulatedImage = "kubevirt-redfish"

// simulatedProgram runs the import command in a simulated pod.
func simulatedProgram(logger *slog.Logger) sim.Program {
	logger = cmp.Or(logger, slog.New(slog.DiscardHandler))
	return func(ctx context.Context, c sim.Container) (int, string) {
		env := func(name string) (string, bool) { value, set := c.Env[name]; return value, set }
		root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
		root.AddCommand(newImportCommand(func(_ *cobra.Command, to, _ string) error {
			return importImage(ctx, env, logger, func() (io.WriteCloser, error) { return c.Open(to) })
		}))
		root.SetOut(io.Discard)
		root.SetArgs(append([]string{}, c.Args...)) // nil would mean os.Args
		if err := root.ExecuteContext(ctx); err != nil {
			return cmdutil.ExitCode(err), err.Error()
		}
		return cmdutil.ExitOK, ""
	}
}

var proxyVariables = []string{"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "no_proxy"}

// importerProxyEnv returns the proxy variables for importer pods. It omits values with credentials, which anyone who
// can read pods in the VM's namespace would see.
func importerProxyEnv(env config.LookupEnv) map[string]string {
	found := map[string]string{}
	for _, name := range proxyVariables {
		if value, _ := env(name); value != "" && !strings.Contains(value, "@") {
			found[name] = value
		}
	}
	return found
}
