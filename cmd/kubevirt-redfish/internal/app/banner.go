package app

import (
	"context"
	"fmt"
	"strings"
	"time"
)

const bannerTimeout = 5 * time.Second

// printBanner prints the simulated systems and example commands.
func (s *server) printBanner(ctx context.Context, e *endpoint, t *target) {
	ctx, cancel := context.WithTimeout(ctx, bannerTimeout)
	defer cancel()
	names, _ := listVMNames(ctx, t.config) // the banner is useful without them
	scheme, insecure := "http", ""
	if e.server.TLSConfig != nil {
		scheme, insecure = "https", "k"
	}
	url := scheme + "://" + e.address()
	var b strings.Builder
	fmt.Fprintf(&b, "\nSimulated KubeVirt, served as Redfish at %s/redfish/v1/\n\n", url)
	if s.source != nil {
		b.WriteString("Users and chassis are configured in " + s.source.Path + ".\n")
	} else {
		writeSystems(&b, url, names)
		password := s.password
		if s.options.AdminPasswordFile != "" {
			password = "$(cat '" + strings.ReplaceAll(s.options.AdminPasswordFile, "'", `'\''`) + "')"
		}
		fmt.Fprintf(&b, "\n  user      admin\n  password  %s\n", password)
		if len(names) > 0 {
			fmt.Fprintf(&b, "\nTry:\n\n  curl -s%s -u \"admin:%s\" %s/redfish/v1/Systems/%s\n", insecure, password, url, names[0])
			fmt.Fprintf(&b, "  curl -s%s -u \"admin:%s\" -H 'Content-Type: application/json' -d '{\"ResetType\": \"On\"}' -w '%%{http_code}\\n' \\\n    %s/redfish/v1/Systems/%s/Actions/ComputerSystem.Reset\n",
				insecure, password, url, names[len(names)-1])
		}
	}
	if s.options.KubeconfigOut != "" {
		fmt.Fprintf(&b, "\nThe simulated cluster:\n\n  kubectl --kubeconfig %s get vm,vmi -A\n", s.options.KubeconfigOut)
	}
	_, _ = fmt.Fprintln(s.Out, b.String())
}

func writeSystems(b *strings.Builder, url string, names []string) {
	for i, name := range names {
		if i == maxBannerSystems {
			fmt.Fprintf(b, "  … %d systems in total\n", len(names))
			break
		}
		fmt.Fprintf(b, "  %s/redfish/v1/Systems/%s\n", url, name)
	}
}

const maxBannerSystems = 10
