package snippets

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

var update = flag.Bool("update", false, "write the golden files")

func (d *fixture) snippet(t *testing.T, o Options) string {
	t.Helper()
	p, err := d.read(t)
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, p.WriteSnippet(&out, o))
	for document := range strings.SplitSeq(out.String(), "\n---\n") {
		require.NoError(t, yaml.UnmarshalStrict([]byte(document), &map[string]any{}), document)
	}
	return out.String()
}

func requireGolden(t *testing.T, name Kind, got string) {
	t.Helper()
	path := "testdata/" + string(name) + ".yaml"
	if *update {
		require.NoError(t, os.WriteFile(path, []byte(got), 0o644))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, string(want), got)
}

func TestSnippetsReflectCurrentVMSpecs(t *testing.T) {
	d := newFixture(t)
	d.VMs[1].Spec.Template.Spec.Domain.Firmware.Bootloader.EFI.SecureBoot = new(true)
	changed := &d.VMs[2].Spec.Template.Spec.Domain
	changed.Firmware, changed.Devices.Disks[0].Disk.Bus, changed.Devices.Interfaces[0].MacAddress = nil, kubevirtv1.DiskBusSATA, "52:54:00:12:34:56"
	for _, kind := range Kinds() {
		requireGolden(t, kind, d.snippet(t, Options{Kind: kind}))
	}
}

func TestSnippetsOfASingleInstalledMemberWithAllOptions(t *testing.T) {
	d := newFixture(t, func(plane *v1alpha1.VirtualizedControlPlane) {
		plane.Spec.Replicas, plane.Spec.Architecture, plane.Spec.Cluster = 1, "arm64", v1alpha1.Cluster{}
	})
	d.Plane.Status.Members[0].Installed, d.Plane.Status.Members[0].Addresses = true, []string{"192.0.2.10"}
	d.BMC = "https://[2001:db8::1]:8443"
	for _, kind := range []Kind{"abi", "ztp", "hosted"} {
		requireGolden(t, kind+"-single", d.snippet(t, Options{Kind: kind, TargetNamespace: "hosts", InfraEnv: "pool", Insecure: true}))
	}
}

func TestSnippetsOfADualStackClusterWithAnEtcdDiskAndAWorker(t *testing.T) {
	d := dualStack(t)
	for _, kind := range []Kind{"abi", "ztp", "capm3", "hosted"} {
		requireGolden(t, kind+"-static", d.snippet(t, Options{Kind: kind}))
	}
}

func TestPasswordsSurviveYAMLQuoting(t *testing.T) {
	for _, password := range []string{"12345678", "a\"b\\c'\nkind: Pod", "grün\u2028\x7f.."} {
		d := newFixture(t)
		d.Secrets[0].Data["password"] = []byte(password)
		var first corev1.Secret
		require.NoError(t, yaml.UnmarshalStrict([]byte(d.snippet(t, Options{Kind: "baremetalhost"})), &first))
		require.Equal(t, password, first.StringData["password"])
	}
}
