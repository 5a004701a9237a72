package app

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// Import runs in an importer pod. It writes the failure reason to the termination message file.
func (a App) Import(ctx context.Context, o cli.ImportOptions) error {
	logging, _ := config.LoggingFrom(a.Env)
	logger, flush := newLogger(a.Err, logging)
	defer flush()
	err := importImage(ctx, a.Env, logger, func() (io.WriteCloser, error) { return importer.Target(o.To) })
	if err != nil && o.MessageFile != "" {
		err = errors.Join(err, os.WriteFile(o.MessageFile, []byte(err.Error()), 0o600))
	}
	return err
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
		streams, message := cli.Streams{In: strings.NewReader(""), Out: io.Discard, Err: io.Discard}, ""
		code := cli.Run(ctx, c.Args, streams, cli.Commands{Import: func(ctx context.Context, o cli.ImportOptions) error {
			err := importImage(ctx, env, logger, func() (io.WriteCloser, error) { return c.Open(o.To) })
			if err != nil {
				message = err.Error()
			}
			return err
		}})
		return code, message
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
