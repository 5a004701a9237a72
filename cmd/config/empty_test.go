package config

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// loadValid returns a valid file's configuration and warnings, which must not depend on Strict.
func loadValid(t *testing.T, content string) (*Config, string) {
	t.Helper()
	c, warnings, err := Source{}.parse([]byte(content))
	require.NoError(t, err)
	_, strictWarnings, err := Source{Strict: true}.parse([]byte(content))
	require.NoError(t, err)
	require.Equal(t, warnings, strictWarnings)
	return c, warnings.Error()
}

func requireWarning(t *testing.T, want, warnings string) {
	t.Helper()
	require.Equal(t, want == "", warnings == "", "warnings: %q", warnings)
	require.Contains(t, warnings, want)
}

func TestEmptySelectors(t *testing.T) {
	const (
		none = "chassis[0].vm_selector.names (line 1): is empty, so the chassis has no VMs"
		all  = " (line 1): is empty, so the chassis has every VM of the namespace"
	)
	both, mine := []string{"mine", "theirs"}, []string{"mine"}
	for selector, test := range map[string]struct {
		want    []string
		warning string
	}{
		"":                                         {both, ""},
		"vm_selector: {names: [mine]}":             {mine, ""},
		"vm_selector: {names: []}":                 {nil, none},
		"vm_selector: {names: }":                   {nil, none},
		"vm_selector: {<<: {names: []}}":           {nil, none},
		"vm_selector: {names: [], labels: {}}":     {nil, none},
		"vm_selector: {names: [], labels: {a: b}}": {mine, "names (line 1): is empty, so only the labels select VMs"},
		"vm_selector: {names: [mine], labels: }":   {mine, "labels (line 1): is empty, so only the names select VMs"},
		"vm_selector: {labels: {a: }}":             {nil, ""},
		"vm_selector: {labels: {}}":                {both, "labels" + all},
		"vm_selector: {labels: }":                  {both, "labels" + all},
		"vm_selector: {}":                          {both, "vm_selector" + all},
		"vm_selector: ":                            {both, "vm_selector" + all},
	} {
		t.Run(selector, func(t *testing.T) {
			c, warnings := loadValid(t, "chassis: [{name: a, namespace: vms, "+selector+"}]\n"+
				"authentication: {users: [{username: a, password: b, chassis: [a]}]}\n")
			var got []string
			for _, name := range both {
				if labels := map[string]map[string]string{"mine": {"a": "b"}}; c.Exposure().Of(nil, "vms", name, labels[name]) != nil {
					got = append(got, name)
				}
			}
			require.Equal(t, test.want, got)
			requireWarning(t, test.warning, warnings)
		})
	}
}

func TestEmptyRoleIsReadOnly(t *testing.T) {
	for _, role := range []string{`""`, "", "null", "~"} {
		c, warnings := loadValid(t, minimal+"    role: "+role+"\n")
		p, err := login(t, c, "admin", "pw-A")
		require.NoError(t, err)
		require.Equal(t, auth.ReadOnly, p.Role, role)
		requireWarning(t, "authentication.users[0].role (line 10): is empty, so the user is ReadOnly", warnings)
	}
}

func TestEmptyAllowlists(t *testing.T) {
	for list, test := range map[string]struct {
		allowed bool
		warning string
	}{
		"{schemes: [https]}":                       {true, ""},
		"{hosts: []}":                              {false, "hosts (line 10): is empty, so no server is allowed"},
		"{networks: }":                             {false, "networks (line 10): is empty, so no server is allowed"},
		"{schemes: []}":                            {false, "schemes (line 10): is empty, so no server is allowed"},
		"{schemes: [https], hosts: []}":            {false, "hosts (line 10): is empty, so no server is allowed"},
		"{hosts: [a.example.test], networks: []}":  {true, ""},
		"{hosts: [a.example.test], schemes: null}": {true, "schemes (line 10): is empty, so both http and https are allowed"},
		"{}": {true, "(line 10): is empty, so any server without a restricted address is allowed"},
	} {
		t.Run(list, func(t *testing.T) {
			c, warnings := loadValid(t, minimal+"datavolume: {sources: "+list+"}\n")
			policy := c.ImagePolicy()
			require.Equal(t, test.allowed, policy.Check("https://a.example.test/") == nil)
			requireWarning(t, test.warning, warnings)

			c, warnings = loadValid(t, minimal+"events: {destinations: "+list+"}\n")
			policy = c.EventPolicy()
			require.Equal(t, test.allowed, policy.Check("https://a.example.test/") == nil)
			requireWarning(t, test.warning, warnings)
		})
	}
}

func TestRefusedServersNameTheirKey(t *testing.T) {
	c, _ := loadValid(t, minimal)
	images, events := c.ImagePolicy(), c.EventPolicy()
	require.ErrorContains(t, images.Check("http://127.0.0.1/"), "add the address to datavolume.sources.networks")
	require.ErrorContains(t, images.Check("http://localhost/"), "use its IP address and add that to datavolume.sources.networks")
	require.ErrorContains(t, events.Check("http://127.0.0.1/"), "add the address to events.destinations.networks")
}

func TestValuesThatAreProbablyMistakes(t *testing.T) {
	for more, want := range map[string]string{
		"server: {tls: {client_ca_file: ''}}":            "server.tls.client_ca_file (line 10): is not set, so clients need no certificate",
		"server: {tls: {client_auth: required}}":         "server.tls.client_ca_file (line 10): is not set, so clients need no certificate",
		"server: {tls: {client_ca_file: a}}":             "",
		"  kubernetes: {enabled: true, audiences: []}":   "audiences (line 10): is empty, so tokens for the Kubernetes API are accepted",
		"  kubernetes: {enabled: false, audiences: []}":  "",
		"datavolume: {max_size: ''}":                     "max_size (line 10): is empty, so images of any size are allowed",
		"datavolume: {max_size: 0}":                      "",
		"datavolume: {max_size: 100}":                    "max_size (line 10): 100 is less than 1Mi; add a unit",
		"datavolume: {storage_size: 3}":                  "storage_size (line 10): 3 is less than 1Mi; add a unit",
		"datavolume: {storage_size: 3Gi, max_size: 4Gi}": "",
	} {
		t.Run(more, func(t *testing.T) {
			_, warnings := loadValid(t, minimal+more+"\n")
			requireWarning(t, want, warnings)
		})
	}
}
