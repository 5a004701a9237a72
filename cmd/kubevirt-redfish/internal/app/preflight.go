package app

import (
	"cmp"
	"context"
	"net"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/probe"
)

// Preflight checks a control plane and writes the report. It returns [cli.Findings] when a check has failed.
func (a App) Preflight(ctx context.Context, c *cli.Connection, o cli.PreflightOptions) error {
	o.Manifest.SetNamespace(cmp.Or(o.Manifest.GetNamespace(), c.Namespace))
	plane, err := probe.Admit(ctx, c.Client, o.Manifest)
	if err != nil {
		return err
	}
	prober := probe.Prober{Options: o.Options, Client: c.Client, Resolve: net.DefaultResolver.LookupHost, Dial: new(net.Dialer).DialContext}
	report, err := prober.Run(ctx, plane)
	if err != nil {
		return err
	}
	return o.Output.WriteReport(a.Out, report, o.Strict)
}
