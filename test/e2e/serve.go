package e2e

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/serve"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

// serveInProcess runs the default configuration on free loopback ports until ctx is done. o.EditService is called once the
// Redfish port is open, and finds it in Host.Port. Non-nil audiences enable login with Kubernetes tokens.
func serveInProcess(ctx context.Context, o serve.Embedded, audiences []string) error {
	c := config.Default()
	c.Server.Host, c.Server.Port, c.Metrics.Listen = "127.0.0.1", 0, "127.0.0.1:0"
	c.Authentication.Kubernetes = config.Kubernetes{Enabled: audiences != nil, Audiences: audiences}
	env := func(name string) (string, bool) { return "", name == "GOGC" } // leaves the test's GC target alone
	return serve.RunEmbedded(ctx, cmdutil.Factory{Env: env, Version: "test"}, c, o)
}
