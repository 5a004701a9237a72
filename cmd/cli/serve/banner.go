package serve

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/ui"
)

const bannerTimeout = 5 * time.Second

// printBanner prints the simulated systems and example commands.
func (s *server) printBanner(ctx context.Context, e *endpoint, h *hostingCluster) {
	ctx, cancel := context.WithTimeout(ctx, bannerTimeout)
	defer cancel()
	names, _ := listVMNames(ctx, h.config) // the banner is useful without them
	scheme, insecure := "http", ""
	if e.server.TLSConfig != nil {
		scheme, insecure = "https", "k"
	}
	url := scheme + "://" + e.address()
	var b strings.Builder
	fmt.Fprintf(&b, "\nSimulated KubeVirt, served as Redfish at %s/redfish/v1/\nWeb UI: %s\nSample ISO: %s\n\n", url, url+ui.Path, h.sampleISO)
	if s.source != nil {
		b.WriteString("Users and chassis are configured in " + s.source.Path + ".\n")
	} else {
		writeSystems(&b, url, names)
		password, user := s.bannerLogin()
		fmt.Fprintf(&b, "\n  user      admin\n  password  %s\n", password)
		s.writeCommands(&b, url, h.sampleISO)
		if len(names) > 0 {
			fmt.Fprintf(&b, "  curl -s%s -u %s %s/redfish/v1/Systems/%s\n", insecure, user, url, names[0])
		}
		fmt.Fprintf(&b, "  %s ui\n", program())
	}
	if s.options.KubeconfigOut != "" {
		fmt.Fprintf(&b, "\nThe simulated cluster:\n\n  kubectl --kubeconfig %s get vm,vmi -A\n", text.ShellWord(s.options.KubeconfigOut))
	}
	if s.isQuiet {
		b.WriteString("\nCtrl-C stops the simulator. It logs only warnings and errors; to see each request, start it with " + config.LogLevelVariable + "=info.\n")
	}
	_, _ = fmt.Fprintln(s.Out, b.String())
}

// logsToTerminalByDefault reports whether the log would scroll the banner away, although the user has not asked for it.
func (p process) logsToTerminalByDefault() bool {
	_, isTerminal := cmdutil.TerminalOf(p.Err)
	return isTerminal && !config.HasLogLevel(p.Env)
}

// onlyWarnings returns env with the log level warn.
func onlyWarnings(env config.LookupEnv) config.LookupEnv {
	return func(name string) (string, bool) {
		if name == config.LogLevelVariable {
			return "warn", true
		}
		return env(name)
	}
}

// program returns the name by which the user has started this process.
func program() string { return text.ShellWord(os.Args[0]) }

// writeCommands uses no kubeconfig, so that the commands cannot reach a real cluster.
func (s *server) writeCommands(b *strings.Builder, url, iso string) {
	b.WriteString("\nIn a second terminal, in this directory. These skip verification, because the simulator has a self-signed certificate:\n")
	fmt.Fprintf(b, "\n  export %s=%s %s=true\n", cmdutil.URLVariable, text.ShellWord(url), cmdutil.InsecureVariable)
	fmt.Fprintf(b, "  export %s=admin", cmdutil.UsernameVariable)
	if password, _ := s.bannerLogin(); s.canExportPassword() { // otherwise the commands prompt for it
		fmt.Fprintf(b, ` %s="%s"`, cmdutil.PasswordVariable, password)
	}
	fmt.Fprintf(b, "\n  export SAMPLE_ISO=%s\n\n  %s list\n", iso, program())
	if s.options.Fleet == "" {
		fmt.Fprintf(b, "  %s boot vm/blank -n demo --iso \"$SAMPLE_ISO\"\n", program())
		fmt.Fprintf(b, "  %s power status prod -n demo\n", program())
	}
}

func (s *server) canExportPassword() bool {
	return s.options.AdminPasswordFile == "" || s.password.verbatim
}

// bannerLogin returns the password to show and the argument of curl -u. A password from a file is never shown.
func (s *server) bannerLogin() (password, user string) {
	path := s.options.AdminPasswordFile
	if password = s.password.text; path != "" {
		if !s.password.verbatim {
			return "the text in " + path, "admin" // curl prompts for it
		}
		password = "$(cat " + text.ShellQuoted(path) + ")"
	}
	return password, `"admin:` + password + `"`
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
