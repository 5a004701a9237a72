// Package apptest runs the server of the serve command inside a test process. It exists because test/e2e cannot import
// the command's internal packages. Only tests may import it.
package apptest

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/app"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
)

// Options configures [Serve].
type Options = app.Embedded

// Serve runs the default configuration on free loopback ports until ctx is done. o.EditService is called once the
// Redfish port is open, and finds it in Host.Port. Non-nil audiences enable login with Kubernetes tokens.
func Serve(ctx context.Context, o Options, audiences []string) error {
	c := config.Default()
	c.Server.Host, c.Server.Port, c.Metrics.Listen = "127.0.0.1", 0, "127.0.0.1:0"
	c.Authentication.Kubernetes = config.Kubernetes{Enabled: audiences != nil, Audiences: audiences}
	env := func(name string) (string, bool) { return "", name == "GOGC" } // leaves the test's GC target alone
	return app.App{Env: env, Version: "test"}.ServeEmbedded(ctx, c, o)
}
