package clients

import (
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

const fenceGuide = "../../docs/guides/power-and-fence.md"

// test/docs runs the guide's other steps.
func TestFenceGuideRebootsAVM(t *testing.T) {
	m := newMachine(t, running)
	host, port, err := net.SplitHostPort(m.address())
	require.NoError(t, err)
	agent := python(t, installed(t, "usr/sbin/fence_redfish"))
	trustStore := harness.File(t, string(pki.Served(t, m.address())))
	shell := tutorial.Shell{Dir: agent.Dir, Env: append(agent.Env, "BMC_PASSWORD="+password, "REQUESTS_CA_BUNDLE="+trustStore)}
	local := strings.NewReplacer("fence_redfish", "'"+strings.Join(agent.Args, "' '")+"'",
		"redfish.example.com", host, "443", port, "cp1.vm-1", systemID, "vm-1", username)

	steps := slices.DeleteFunc(tutorial.Read(t, fenceGuide), func(s tutorial.Step) bool { return !strings.HasPrefix(s.Script, "fence_redfish ") })
	require.NotEmpty(t, steps)
	for _, step := range steps {
		step.Script = local.Replace(step.Script)
		shell.Run(t, step)
	}
	m.waitBoots(t, "root", "root")
}

func TestFenceGuideQuotesTheAgentsErrors(t *testing.T) {
	m := newMachine(t)
	host, port, err := net.SplitHostPort(m.address())
	require.NoError(t, err)
	for _, c := range []struct{ mistake, message string }{
		{"--ssl-insecure --password wrong", "Unable to get PowerState"},
		{"--ssl-insecure --systems-uri /redfish/v1/Systems/lab.missing", "Unable to get PowerState"},
		{"--ssl-secure", "CERTIFICATE_VERIFY_FAILED"},
	} {
		args := []string{installed(t, "usr/sbin/fence_redfish"), "--ip", host, "--ipport", port,
			"--username", username, "--password", password, "--systems-uri", systemURI, "--action", "status"}
		requireFailure(t, harness.Start(t, python(t, append(args, strings.Fields(c.mistake)...)...)), c.message)
		require.Contains(t, readFile(t, fenceGuide), c.message)
	}
}
