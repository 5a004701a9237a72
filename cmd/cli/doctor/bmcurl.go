package doctor

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// bmcURL returns the server that the controller gives to installers. It fails if the controller would.
func (in *installation) bmcURL() (bmc.Service, error) {
	if flag := in.controller.Flag("bmc-url"); flag != "" {
		return bmc.ParseService(flag)
	}
	return bmc.DefaultService(in.namespace), nil
}

func (in *installation) checkBMCURL(context.Context) report {
	if in.controller == nil {
		return nil
	}
	u, err := in.bmcURL()
	serverTLS := in.config.Server.TLS.Enabled
	switch {
	case err != nil:
		return report{failed.Because("The controller's --bmc-url does not have the form https://HOST[:PORT].").WithFix("correct it in Deployment " + controllerName)}
	case !bmc.IsInCluster(u.Hostname()):
	case len(in.exposure.Entries) > 0:
		e := in.exposure.Entries[0]
		r := warning.Because("Installers get the BMC address %s, which resolves only inside the cluster, although %s exposes the server.", u, e)
		if e.Host == "" {
			return report{r.WithFix("with the server's external name or address as HOST, run: " + in.setBMCURL(e.URL(serverTLS)))}
		}
		return report{r.WithFix(in.setBMCURL(e.URL(serverTLS)))}
	case serverTLS != u.UsesTLS():
		right := install.Entry{Host: u.Hostname(), Port: u.URL("").Port(), Termination: install.Direct}.URL(serverTLS)
		return report{failed.Because("Installers get the BMC address %s, but server.tls.enabled is %t.", u, serverTLS).WithFix(in.setBMCURL(right))}
	default:
		if r := in.checkServicePort(u); len(r) > 0 {
			return r
		}
	}
	return report{passed.Because("Installers get the BMC address %s.", u)}
}

// checkServicePort compares an in-cluster address with the server's Service of that name.
func (in *installation) checkServicePort(u bmc.Service) report {
	port := u.URL("").Port()
	if port == "" {
		port = map[bool]string{true: "443", false: "80"}[u.UsesTLS()]
	}
	matches := func(p corev1.ServicePort) bool { return strconv.Itoa(int(p.Port)) == port }
	for _, s := range in.exposure.Services {
		if !strings.HasPrefix(u.Hostname(), s.Name+"."+s.Namespace+".") || len(s.Spec.Ports) == 0 || slices.ContainsFunc(s.Spec.Ports, matches) {
			continue
		}
		right := install.Entry{Host: u.Hostname(), Port: strconv.Itoa(int(s.Spec.Ports[0].Port)), Termination: install.Direct}.URL(u.UsesTLS())
		return report{failed.Because("Installers get the BMC address %s, but Service %s has no port %s.", u, s.Name, port).WithFix(in.setBMCURL(right))}
	}
	return nil
}

// setBMCURL returns a command that appends the flag, which overrides an earlier one.
func (in *installation) setBMCURL(address string) string {
	args := fmt.Sprintf("/spec/template/spec/containers/%d/args/-", in.controller.Index)
	return patchCommand("deployment "+controllerName+" -n "+in.namespace, addition(args, "--bmc-url="+address))
}
