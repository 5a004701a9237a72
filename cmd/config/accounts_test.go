package config

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

func login(t *testing.T, c *Config, user, password string) (auth.Principal, error) {
	accounts, err := c.Accounts()
	require.NoError(t, err)
	directory, err := auth.NewDirectory(accounts...)
	require.NoError(t, err)
	authenticator, err := auth.NewAuthenticator(auth.Options{})
	require.NoError(t, err)
	authenticator.SetDirectory(directory)
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
	r.SetBasicAuth(user, password)
	return authenticator.Authenticate(r)
}

func TestUserOfAllChassisWithoutARoleIsAnOperatorAndGetsAWarning(t *testing.T) {
	const user = minimal + "  - {username: all, password: pw-B, %s}\n"
	for _, chassis := range []string{`["*"]`, `[lab, "*"]`} {
		c, warnings := loadValid(t, fmt.Sprintf(user, "chassis: "+chassis))
		p, err := login(t, c, "all", "pw-B")
		require.NoError(t, err)
		require.Equal(t, auth.Operator, p.Role)
		requireWarning(t, "authentication.users[1].role (line 10): is not set, so the user all is an Operator", warnings)
	}
	for _, keys := range []string{`chassis: [lab]`, `chassis: ["*"], role: Operator`, `chassis: ["*"], role: Administrator`} {
		_, warnings := loadValid(t, fmt.Sprintf(user, keys))
		require.Empty(t, warnings, keys)
	}
	_, warnings := loadValid(t, fmt.Sprintf(user, `chassis: ["*"], role: ""`))
	requireWarning(t, "is empty, so the user is ReadOnly", warnings)
}

func TestConfiguredUsersLogIn(t *testing.T) {
	hash, err := auth.HashPassword("hashed-pw")
	require.NoError(t, err)
	c, _, err := Load(Source{Path: writeConfig(t, minimal+`
  - {username: hashed, password: {hash: "`+hash+`"}, chassis: [lab], role: Operator}
  - {username: everything, password: pw-C, chassis: ["*"], role: ReadOnly}
`)})
	require.NoError(t, err)
	tests := map[string]struct {
		password string
		want     *auth.Principal
	}{
		"admin":      {"pw-A", &auth.Principal{User: "admin", Role: auth.Operator, Grants: auth.NewGrants("lab")}},
		"hashed":     {"hashed-pw", &auth.Principal{User: "hashed", Role: auth.Operator, Grants: auth.NewGrants("lab")}},
		"everything": {"pw-C", &auth.Principal{User: "everything", Role: auth.ReadOnly, Grants: auth.NewGrants(auth.AllChassis)}},
		"nobody":     {"pw-A", nil},
	}
	for user, test := range tests {
		t.Run(user, func(t *testing.T) {
			p, err := login(t, c, user, test.password)
			if test.want == nil {
				require.ErrorIs(t, err, auth.ErrUnauthenticated)
				return
			}
			require.NoError(t, err)
			require.Equal(t, *test.want, p)
		})
	}
}

func TestConfiguredChassisSelectVMs(t *testing.T) {
	c, _, err := Load(Source{Path: "testdata/quoted.yaml"})
	require.NoError(t, err)
	require.Equal(t, []auth.Chassis{
		{
			Name: "node-0", Namespace: "vms",
			Labels: map[string]string{"cluster": "a", "enabled": "true"}, Names: []string{"vm-0", "vm-1"},
		},
		{Name: "node-1", Namespace: "vms"},
	}, c.AuthChassis())
	require.Equal(t, []int{0, 1}, c.Exposure().Of(nil, "vms", "vm-1", map[string]string{"cluster": "a", "enabled": "true"}))
	require.Equal(t, []int{1}, c.Exposure().Of(nil, "vms", "vm-1", nil))
}

func TestSimulationConfigIsValid(t *testing.T) {
	c := ForSimulation("generated", []string{"default", "lab"})
	_, err := Source{Listen: "127.0.0.1:0"}.Override(c)
	require.NoError(t, err)
	require.Equal(t, "127.0.0.1:0", c.Server.Listen())
	p, err := login(t, c, "admin", "generated")
	require.NoError(t, err)
	require.True(t, p.Grants.All())
	require.Equal(t, []string{"default", "lab"}, c.Exposure().Namespaces())
	require.NotContains(t, fmt.Sprintf("%v %+v %#v", c, c, *c), "generated")

	_, err = Source{}.Override(ForSimulation("", []string{"default"}))
	require.ErrorContains(t, err, "the password is empty")
}

func TestListenAddresses(t *testing.T) {
	for host, want := range map[string]string{
		"0.0.0.0": ":1", "::": ":1", "[::]": ":1", "": ":1",
		"127.0.0.1": "127.0.0.1:1", "::1": "[::1]:1", "[::1]": "[::1]:1", "bmc.example.test": "bmc.example.test:1",
	} {
		require.Equal(t, want, (&Server{Host: host, Port: 1}).Listen(), host)
	}
}

func TestSimulationListensOnLoopbackUnlessOverridden(t *testing.T) {
	env := func(name string) (string, bool) {
		value, set := map[string]string{"KUBEVIRT_REDFISH_SERVER_PORT": "18443", "KUBEVIRT_REDFISH_METRICS_LISTEN": "127.0.0.1:18080"}[name]
		return value, set
	}
	for name, test := range map[string]struct {
		source          Source
		listen, metrics string
	}{
		"default":     {Source{}, "127.0.0.1:8443", "127.0.0.1:8080"},
		"environment": {Source{Env: env}, "127.0.0.1:18443", "127.0.0.1:18080"},
		"flags":       {Source{Env: env, Listen: "127.0.0.1:28443", MetricsListen: "127.0.0.1:28080"}, "127.0.0.1:28443", "127.0.0.1:28080"},
	} {
		t.Run(name, func(t *testing.T) {
			c := ForSimulation("generated", []string{"lab"})
			_, err := test.source.Override(c)
			require.NoError(t, err)
			require.Equal(t, test.listen, c.Server.Listen())
			require.Equal(t, test.metrics, c.Metrics.Listen)
		})
	}
}
