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

// Import is what an importer pod runs. The reason of a failure goes to a file where the cluster finds it.
func (p Programs) Import(ctx context.Context, o cli.ImportOptions) error {
	logging, _ := config.LoggingFrom(p.Env)
	logger, flush := newLogger(p.Err, logging)
	defer flush()
	err := importImage(ctx, p.Env, logger, func() (io.WriteCloser, error) { return importer.Target(o.To) })
	if err != nil && o.Message != "" {
		err = errors.Join(err, os.WriteFile(o.Message, []byte(err.Error()), 0o600))
	}
	return err
}

func importImage(ctx context.Context, env config.LookupEnv, logger *slog.Logger, target func() (io.WriteCloser, error)) error {
	job, err := importer.FromEnvironment(env)
	if err != nil {
		return err //nolint:wrapcheck // says what it is about
	}
	return importer.Run(ctx, job, importer.Options{Target: target, Proxy: http.ProxyFromEnvironment, Logger: logger}) //nolint:wrapcheck // likewise
}

// simulatedImage is the importer's image in the simulator, where pods run this program in any case.
const simulatedImage = "kubevirt-redfish"

// simulatedProgram is this program in a simulated pod.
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

// proxyVariables say which proxy is used.
var proxyVariables = []string{"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "no_proxy"}

// proxies are the settings that importers get. One with a password is not passed on: it would be read by all who may
// read pods in the machine's namespace.
func proxies(env config.LookupEnv) map[string]string {
	found := map[string]string{}
	for _, name := range proxyVariables {
		if value, _ := env(name); value != "" && !strings.Contains(value, "@") {
			found[name] = value
		}
	}
	return found
}
