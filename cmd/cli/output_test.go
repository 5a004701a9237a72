package cli

import (
	"encoding/json"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestWideAndNameFormats(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Status.Interfaces = []kubevirtv1.VirtualMachineInstanceNetworkInterface{{Name: "default", IP: "192.0.2.7"}, {IP: "192.0.2.8"}}
	c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(o)...).
		WithObjects(fixture.Node(0), fixture.Node(1), fixture.Node(2)).Build()
	output := func(line string) string {
		var out, stderr strings.Builder
		require.Zero(t, Run(t.Context(), strings.Fields(line), Streams{Out: &out, Err: &stderr}, cmdutil.Factory{Env: noEnv, Connect: connectTo(c)}), stderr.String())
		return out.String()
	}
	require.Equal(t, "vcp/prod\n", output("status -o name"))
	require.Empty(t, output("status -o name -n cp2"))
	require.Regexp(t, `FOR +PROBLEM\n`, output("status"))
	wide := output("status vcp/prod -o wide")
	require.Regexp(t, `FOR +DATA +AGENT +ADDRESSES +PROBLEM\n.* prod-0 .* Used +yes +192\.0\.2\.7\s`, wide)
	require.Regexp(t, `MEMBERS +DRAINABLE\n.* cp1/prod-0 `, wide)
	require.Equal(t, "hm/kernel\n", output("maintain --name kernel --dry-run -o name "+fixture.Node(0).Name))
}

func TestCommandRejectsAFormatThatItLacks(t *testing.T) {
	o := run(t, "", nil, "doctor", "-o", "name")
	require.Equal(t, cmdutil.ExitUsage, o.code)
	require.Contains(t, o.err, "must be text, json or yaml")
}

func TestVersionAsJSON(t *testing.T) {
	var got map[string]string
	require.NoError(t, json.Unmarshal([]byte(run(t, "", nil, "version", "-o", "json").out), &got))
	b := version.Current()
	require.Equal(t, map[string]string{"version": b.Version, "revision": b.Revision, "go": b.Go, "platform": runtime.GOOS + "/" + runtime.GOARCH}, got)
}
