package config

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// withChassis returns a valid file whose second chassis has the keys.
func withChassis(keys string) string {
	return "chassis: [{name: a, namespace: vms}, {name: b, " + keys + "}]\nauthentication: {users: [{username: a, password: b, chassis: [a]}]}\n"
}

func withSelector(selector string) string {
	return withChassis("namespace: vms, vm_selector: " + selector)
}

func withSource(host string) string {
	return minimal + fmt.Sprintf("datavolume: {sources: {hosts: [%q]}}\n", host)
}

func TestValuesThatCannotWorkGetAWarningAndStillLoad(t *testing.T) {
	for _, test := range []struct{ content, warning string }{
		{withSelector(`{names: [node-0, "node-*"]}`), `chassis[1].vm_selector.names[1] (line 1): "node-*" is not a VM name`},
		{withSelector(`{names: ["node-0, node-1"]}`), "is not a VM name"},
		{withSelector(`{names: [Node-0]}`), "is not a VM name"},
		{withSelector(`{names: ["<vm-name>"]}`), `"<vm-name>" looks like a placeholder`},
		{withSelector(`{labels: {"role=master": ""}}`), `chassis[1].vm_selector.labels.role=master (line 1): "role=master" is not a label key`},
		{withSelector(`{labels: {role: "a,b"}}`), `"a,b" is not a label value`},
		{withChassis(`namespace: vms-`), `chassis[1].namespace (line 1): "vms-" is not a namespace`},
		{withChassis(`namespace: vms, description: "Cluster ${NAME}"`), "looks like a placeholder"},
		{withChassis(`namespace: vms, datavolume: {importer_network: a-/b}`), "is not a NetworkAttachmentDefinition"},
		{withSource("images.example.test:8080"), `datavolume.sources.hosts[0] (line 10): "images.example.test:8080" is not a host`},
		{withSource(".example.test"), "is not a host"},
		{withSource("a.test,b.test"), "is not a host"},
		{withSource("[2001:db8::1]"), "is not a host"},
		{withSource("192.0.2"), "is never allowed"},
		{withSource("localhost"), "is never allowed"},
		{withSource("fe80::1"), "is never allowed"},
		{withSource("$IMAGE_HOST"), "looks like a placeholder"},
		{minimal + "events: {destinations: {hosts: ['a.test:443']}}", "events.destinations.hosts[0]"},
		{minimal + "events: {destinations: {networks: ['::ffff:192.0.2.0/120']}}", "IPv4 notation"},
		{minimal + "server: {trusted_proxies: ['::ffff:192.0.2.0/120']}", "IPv4 notation"},
		{minimal + "datavolume: {storage_class: Fast SSD}", "is not a StorageClass name"},
		{minimal + "datavolume: {storage_class: <storage_class>}", "looks like a placeholder"},
		{minimal + "datavolume: {cert_config_map: vms/ca}", "is not a ConfigMap name"},
		{minimal + "datavolume: {importer_network: net.}", "is not a NetworkAttachmentDefinition"},
		{minimal + "datavolume: {importer_image: 'https://registry.test/a'}", "is not an image reference"},
		{minimal + "datavolume: {importer_image: 'registry.test/a:'}", "is not an image reference"},
		{minimal + "server: {host: '*'}", `server.host (line 10): "*" is not an IP address or a host name`},
		{minimal + "server: {host: 0.0.0}", "is not an IP address or a host name"},
		{minimal + "metrics: {listen: '*:8080'}", "is not an IP address or a host name"},
		{minimal + "server: {port: 8080}", "metrics.listen: uses port 8080, like server.port"},
		{minimal + "server: {tls: {cert_file: ~/tls.crt, key_file: k}}", "does not expand ~"},
		{minimal + "server: {tls: {client_ca_file: '${DIR}/ca.crt'}}", "looks like a placeholder"},
		{minimal + "  kubernetes: {audiences: ['{{ audience }}']}", "looks like a placeholder"},
		{minimal + "  - {username: CHANGE_ME, password: b, chassis: [lab]}", "looks like a placeholder"},
		{minimal + "  - {username: b, password: {file: $(FILE)}, chassis: [lab]}", "looks like a placeholder"},
	} {
		_, warnings := loadValid(t, test.content)
		require.Contains(t, warnings, test.warning, test.content)
	}
}

func TestWorkingValuesGetNoWarning(t *testing.T) {
	for _, content := range []string{
		withSelector(`{names: [node-0, a.b, "0"], labels: {example.test/Role: Control_Plane, empty: ""}}`),
		withChassis(`namespace: vms, description: "Costs <$5 a day", datavolume: {importer_network: a/b.c}`),
		withSource("*.Example.test"), withSource("images.example.test."), withSource("my_host"), withSource("192.0.2.1"), withSource("2001:db8::1"),
		minimal + "datavolume: {sources: {hosts: [127.0.0.1], networks: [127.0.0.0/8]}}",
		minimal + "datavolume: {importer_image: 'registry.test:5000/a/b_c:v1.2-RC@sha256:" + fmt.Sprintf("%064d", 0) + "'}",
		minimal + "datavolume: {importer_image: '[2001:db8::1]:5000/a', storage_class: a.b, helper_image: <ignored>}",
		minimal + "server: {host: '[::]'}\nmetrics: {listen: 'localhost:9090'}",
		minimal + "server: {host: 192.0.2.1, port: 8080}\nmetrics: {listen: '127.0.0.1:8080'}",
	} {
		_, warnings := loadValid(t, content)
		require.Empty(t, warnings, content)
	}
}

func TestHostWithAPortAllowsNothing(t *testing.T) {
	c, _ := loadValid(t, withSource("images.example.test:8080"))
	policy := c.ImagePolicy()
	require.Error(t, policy.Check("http://images.example.test:8080/a.iso"))
	require.Error(t, policy.Check("http://other.example.test/a.iso"))
}

func TestPlaceholderPasswordIsReportedButNotPrinted(t *testing.T) {
	for _, password := range []string{"<hunter2>", "${hunter2}"} {
		c, warnings := loadValid(t, minimal+fmt.Sprintf("  - {username: b, password: %q, chassis: [lab]}", password))
		require.Contains(t, warnings, "authentication.users[1].password (line 10): looks like a placeholder")
		require.NotContains(t, warnings, "hunter2")
		_, err := login(t, c, "b", password)
		require.NoError(t, err)
	}
}

func TestUnexpandedEnvironmentVariableGetsAWarning(t *testing.T) {
	lookup := func(name string) (string, bool) {
		return "$(CLASS)", name == "KUBEVIRT_REDFISH_DATAVOLUME_STORAGE_CLASS"
	}
	_, warnings, err := Source{Env: lookup}.parse([]byte(minimal))
	require.NoError(t, err)
	require.ErrorContains(t, warnings, `datavolume.storage_class: "$(CLASS)" looks like a placeholder`)
}

func TestTuningKeysOfRedfishControllerAreIgnored(t *testing.T) {
	want, _ := loadValid(t, minimal)
	for _, value := range []string{"4", "12.5", "auto", "{a: b}"} {
		got, warnings := loadValid(t, minimal+fmt.Sprintf("server: {workers: %s}\nkubevirt: {qps: %[1]s, burst: %[1]s}\n", value))
		require.Empty(t, warnings)
		require.Equal(t, want.Server, got.Server)
		require.Equal(t, want.KubeVirt, got.KubeVirt)
	}
}
