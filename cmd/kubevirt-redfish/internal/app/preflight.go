package app

import (
	"cmp"
	"context"
	"net"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/probe"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// Preflight checks a control plane and writes the report. It returns [cli.Findings] when a check has failed.
func (a App) Preflight(ctx context.Context, o cli.PreflightOptions) error {
	c, err := a.Connect(o.Kubeconfig)
	if err != nil {
		return err
	}
	o.Manifest.SetNamespace(cmp.Or(o.Manifest.GetNamespace(), a.Namespace(o.Kubeconfig)))
	plane, err := probe.Admit(ctx, c, o.Manifest)
	if err != nil {
		return err
	}
	prober := probe.Prober{Options: o.Options, Client: c, Resolve: net.DefaultResolver.LookupHost, Dial: new(net.Dialer).DialContext}
	report, err := prober.Run(ctx, plane)
	if err != nil {
		return err
	}
	write, findings := report.WriteText, len(report.With(preflight.Failed))
	if o.JSON {
		write = report.WriteJSON
	}
	if o.Strict {
		findings += len(report.With(preflight.Warning, preflight.NotChecked))
	}
	if err := write(a.Out); err != nil || findings == 0 {
		return err
	}
	return cli.Findings(findings)
}
