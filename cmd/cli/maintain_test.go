package cli

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestMaintenanceCommandsRejectBadInput(t *testing.T) {
	for line, want := range map[string]string{
		"abort hm/":                            `"hm/" must be NAME or hm/NAME`,
		"release pod/a":                        `"pod/a" must be NAME or node/NAME`,
		"rolling-restart vm/a":                 `"vm/a" must be NAME or vcp/NAME; for a VM, see the commands power and list`,
		"rolling-restart":                      "requires the name of a control plane",
		"rolling-restart -A prod":              "cannot be combined",
		"rolling-restart -A -n cp1":            "cannot be combined",
		"rolling-restart -A --member a":        "cannot be combined",
		"status vm/a":                          `"vm/a" must be NAME or vcp/NAME; for a VM, see the commands power and list`,
		"status cp1/prod -n cp2":               `cp1/prod is not in the namespace cp2`,
		"maintain a --order random":            `"random" must be listed or fewest-members`,
		"maintain a --on-failure retry":        `"retry" must be stop or skip`,
		"maintain a --drain-timeout 1ms":       "at least 1s", // it would be rounded to no limit
		"maintain a --hold-timeout -1m":        "at least 1s",
		"maintain --name a --follow --dry-run": "requires either node names or --selector",
	} {
		result := run(t, "", nil, strings.Fields(line)...)
		require.Equal(t, cmdutil.ExitUsage, result.code, line)
		require.Contains(t, result.err, want, line)
	}
}

func TestMaintenanceCommandsKeepStandardOutputForTheirResult(t *testing.T) {
	cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Node(0), fixture.Node(1)).
		WithIndex(&coordinationv1.Lease{}, "metadata.name", func(client.Object) []string { return nil }).Build()
	output := func(line string) string {
		var out, errOut bytes.Buffer
		require.Equal(t, cmdutil.ExitOK, Run(t.Context(), strings.Fields(line), Streams{Out: &out, Err: &errOut}, cmdutil.Factory{Env: noEnv, Connect: connectTo(cluster)}), &errOut)
		return out.String()
	}
	require.Regexp(t, `^NODE +MEMBERS +BLOCKED BY\nhost-1 .*\nhost-0 `, output("maintain host-1 host-0 --dry-run"))
	require.Regexp(t, `(?s)^{.*"safe": true.*}\n$`, output("check-drain node/host-0 -o json"))
	require.Regexp(t, `^---\ncontrolPlanes: \[\]\n`, output("status -w -o yaml --timeout 200ms"))

	const line = "maintain node/host-1 --name hostmaintenance.kubevirt-redfish.io/kernel --on-failure skip --order fewest-members -o yaml " +
		"--check-timeout 0 --drain-timeout 90s --hold-timeout 2s --return-timeout 3s"
	for _, line := range []string{line + " --dry-run", line} { // the second fails if the first has created it
		var m v1alpha1.HostMaintenance
		require.NoError(t, yaml.UnmarshalStrict([]byte(output(line)), &m))
		require.Equal(t, "HostMaintenance/kernel", m.Kind+"/"+m.Name)
		require.Equal(t, v1alpha1.HostMaintenanceSpec{
			Hosts: []string{"host-1"}, Hold: v1alpha1.Hold{Until: v1alpha1.UntilReleased}, OnFailure: v1alpha1.SkipOnFailure,
			Order:    v1alpha1.OrderFewestMembers,
			Timeouts: v1alpha1.Timeouts{Check: "0s", Drain: "1m30s", Hold: "2s", Return: "3s"},
		}, m.Spec)
	}
	require.NoError(t, cluster.Get(t.Context(), client.ObjectKey{Name: "kernel"}, &v1alpha1.HostMaintenance{}))
}
