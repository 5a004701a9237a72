package snippets

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	yamlv3 "go.yaml.in/yaml/v3"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

var update = flag.Bool("update", false, "write the golden files")

func (d *fixture) newSnippet(t *testing.T, o Options) *snippet {
	t.Helper()
	p, err := d.read(t)
	require.NoError(t, err)
	if o.Warn == nil {
		o.Warn = func(string) {}
	}
	s, err := p.newSnippet(o)
	require.NoError(t, err)
	return s
}

func (d *fixture) snippet(t *testing.T, o Options) string {
	t.Helper()
	s := d.newSnippet(t, o)
	s.warn()
	var out strings.Builder
	require.NoError(t, s.write(&out))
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
	for _, kind := range []Kind{"abi", "ztp", "baremetalhost", "hosted"} {
		options := Options{Kind: kind, TargetNamespace: "hosts", InfraEnv: "pool", Insecure: true, Reinstall: kind == "ztp" || kind == "hosted"}
		requireGolden(t, kind+"-single", d.snippet(t, options))
	}
}

func TestSnippetsOfADualStackClusterWithAnEtcdDiskAndAWorker(t *testing.T) {
	d := dualStack(t)
	for _, kind := range []Kind{"abi", "ztp", "capm3", "hosted"} {
		requireGolden(t, kind+"-static", d.snippet(t, Options{Kind: kind}))
	}
}

// sigs.k8s.io/yaml reads YAML 1.1, and yamlv3 reads 1.2. Neither has numbers in base 60, so the quotes are checked too.
func TestTextFromUsersStaysText(t *testing.T) {
	for _, text := range []string{
		"yes", "on", "0123", "1e3", "null", "12345678", "52:54:00:12:34:56", "a: b #c", "!comment", "a\"b\\c'\nkind: Pod", "a\rb\u0085c", "grün\u2028\x7f..",
	} {
		d := workersOnly(t)
		d.addWorker().secret.Data["password"] = []byte(text)
		documents := strings.Split(d.snippet(t, Options{Kind: "hosted", InfraEnv: text}), "\n---\n")
		require.Regexp(t, `^# [^\pC\p{Zl}]+$`, documents[0], "the InfraEnv stays in its comment")
		require.Contains(t, documents[1], `password: "`)
		var v11, v12 map[string]any
		require.NoError(t, yaml.UnmarshalStrict([]byte(documents[1]), &v11))
		require.NoError(t, yamlv3.Unmarshal([]byte(documents[1]), &v12))
		require.Equal(t, map[string]any{"username": "admin", "password": text}, v11["stringData"])
		require.Equal(t, v11, v12)
		require.NoError(t, yaml.UnmarshalStrict([]byte(documents[1]), &corev1.Secret{}))

		d = dualStack(t)
		d.VMs[0].Spec.Template.Spec.Domain.Devices.Disks[1].Serial = text
		require.Regexp(t, `^(# [^\pC\p{Zl}]+\n)+---\n`, d.snippet(t, Options{Kind: "capm3"}), "the etcd disk stays in its comment")
	}
}
