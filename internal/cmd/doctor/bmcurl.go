package doctor

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"
)

// bmcURL returns the address that the controller gives to installers, or nil if it is invalid.
func (in *installation) bmcURL() *url.URL {
	text := strings.TrimSuffix(cmp.Or(in.controller.flag("bmc-url"), "https://"+serverName+"."+in.namespace+".svc:8443"), "/")
	if u, err := url.Parse(text); err == nil && (text == "https://"+u.Host || text == "http://"+u.Host) {
		return u
	}
	return nil
}

func isInCluster(host string) bool {
	return strings.HasSuffix(host, ".svc") || strings.Contains(host, ".svc.cluster.")
}

func (in *installation) checkBMCURL(context.Context) report {
	if in.controller == nil {
		return nil
	}
	u, serverTLS := in.bmcURL(), in.config.Server.TLS.Enabled
	switch {
	case u == nil:
		return report{failed.Because("The controller's --bmc-url does not have the form https://HOST[:PORT].").WithFix("correct it in Deployment " + controllerName)}
	case !isInCluster(u.Hostname()):
	case len(in.exposure.entries) > 0:
		e := in.exposure.entries[0]
		r := warning.Because("Installers get the BMC address %s, which resolves only inside the cluster, although %s exposes the server.", u, e)
		if e.host == "" {
			return report{r.WithFix("with the server's external name or address as HOST, run: " + in.setBMCURL(e.url(serverTLS)))}
		}
		return report{r.WithFix(in.setBMCURL(e.url(serverTLS)))}
	case serverTLS != (u.Scheme == "https"):
		right := entry{host: u.Hostname(), port: u.Port(), termination: direct}.url(serverTLS)
		return report{failed.Because("Installers get the BMC address %s, but server.tls.enabled is %t.", u, serverTLS).WithFix(in.setBMCURL(right))}
	}
	return report{passed.Because("Installers get the BMC address %s.", u)}
}

// setBMCURL returns a command that appends the flag, which overrides an earlier one.
func (in *installation) setBMCURL(address string) string {
	args := fmt.Sprintf("/spec/template/spec/containers/%d/args/-", in.controller.index)
	return patchCommand("deployment "+controllerName+" -n "+in.namespace, addition(args, "--bmc-url="+address))
}
