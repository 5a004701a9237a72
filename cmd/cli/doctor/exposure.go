package doctor

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
)

func (in *installation) checkExposure(context.Context) (r report) {
	if len(in.exposure.Services) == 0 {
		return report{failed.Because("No Service selects the server's pods.").WithFix("run helm upgrade, or apply manifests/base/server/service.yaml")}
	}
	for _, e := range in.exposure.Entries {
		r = append(r, checkEntry(e, in.config.Server.TLS.Enabled))
	}
	return orPassed(r, "No Route, Ingress, LoadBalancer or NodePort exposes the server outside the cluster.")
}

func checkEntry(e install.Entry, serverTLS bool) result {
	switch t := e.Termination; {
	case serverTLS && (t == install.Edge || t == install.Plain):
		return failed.Because("%s sends plain HTTP to the server, which expects TLS.", e).WithFix("set its spec.tls.termination to passthrough")
	case !serverTLS && (t == install.Passthrough || t == install.Reencrypt):
		return failed.Because("%s sends TLS to the server, which expects plain HTTP.", e).WithFix("set server.tls.enabled to true, and restart the server")
	case !serverTLS && (t == install.Direct || t == install.Plain):
		return warning.Because("%s carries passwords without TLS.", e).WithFix("set server.tls.enabled to true and restart the server, or terminate TLS at a Route or Ingress")
	case e.Kind == install.LoadBalancer && e.Host == "":
		return warning.Because("%s has no address.", e).WithFix("install a load balancer such as MetalLB, or use a Route, Ingress or NodePort")
	}
	return passed.Because("%s exposes the server at %s.", e, e.URL(serverTLS))
}
