package target

import (
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func kubeconfig(cluster, user string) []byte {
	return fmt.Appendf(nil, "{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}], clusters: [{name: c, cluster: {%s}}], users: [{name: u, user: {%s}}]}", cluster, user)
}

// pages are the answers of a target, in YAML, by the last part of their paths.
type pages map[string]string

func (p pages) with(name, page string) pages {
	changed := maps.Clone(p)
	changed[name] = page
	return changed
}

func (p pages) ask(t *testing.T) (*answer, error) {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch page := p[path.Base(r.URL.Path)]; {
		case r.Header.Get("Authorization") != "Bearer s3cret", page == "":
			http.Error(w, "s3cret", http.StatusNotFound)
		case page[0] == '/':
			http.Redirect(w, r, page, http.StatusFound)
		default:
			text, _ := yaml.YAMLToJSON([]byte(page))
			_, _ = w.Write(text)
		}
	}))
	defer server.Close()
	authority := base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	c, err := connect(kubeconfig(fmt.Sprintf("server: %q, certificate-authority-data: %s", server.URL, authority), "token: s3cret"))
	require.NoError(t, err)
	return c.ask(t.Context())
}

const ready = "conditions: [{type: Ready, status: 'True'}]"

func members(message string) string {
	return "{metadata: {name: cluster}, status: {conditions: [{type: EtcdMembersAvailable, status: 'True', message: '" + message + "'}]}}"
}

var (
	machines = []machine{{"a", ""}, {"b", ""}, {"c", "abc"}}
	plain    = pages{"readyz": "ok", "pods": "{}", "nodes": `items:
- {metadata: {name: a}, status: {addresses: [{address: 192.0.2.1}], ` + ready + `}}
- {metadata: {name: b.example.com}, status: {addresses: [{address: 192.0.2.2}], ` + ready + `}}
- {metadata: {name: master-2}, status: {addresses: [{address: 192.0.2.3}], nodeInfo: {systemUUID: ABC}, ` + ready + `}}`}
	openShift = plain.with("cluster", members("3 members are available")).with("etcd-endpoints", "data: {a1: 192.0.2.1, b2: 192.0.2.2, c3: 192.0.2.3}")
)

func TestWhoIsSickAndWhoHasLeft(t *testing.T) {
	twoNodes := plain["nodes"][:strings.LastIndex(plain["nodes"], "\n")]
	for name, c := range map[string]struct {
		target     pages
		sick, left string
	}{
		"all are well":               {openShift, "", ""},
		"one is unhealthy":           {openShift.with("cluster", members("2 of 3 members are available, master-2 is unhealthy")), "c", ""},
		"a stranger has not started": {openShift.with("cluster", members("3 of 4 members are available, NAME-PENDING-192.0.2.9 has not started")), "abc", ""},
		"words that are not known":   {openShift.with("cluster", members("something new")), "abc", ""},
		"a node is not ready":        {openShift.with("nodes", strings.Replace(plain["nodes"], "True", "Unknown", 1)), "a", ""},
		"one has left":               {openShift.with("etcd-endpoints", "data: {a1: 192.0.2.1, b2: 192.0.2.2}"), "c", "c"},
		"its node alone is gone":     {openShift.with("nodes", twoNodes), "c", ""},
		"no voters are listed":       {openShift.with("etcd-endpoints", "{}"), "abc", ""},
		"etcd in no pods":            {plain, "", ""},
		"kubeadm":                    {plain.with("pods", "items: [{spec: {nodeName: a}, status: {"+ready+"}}, {spec: {nodeName: b.example.com}}]"), "bc", ""},
	} {
		said, err := c.target.ask(t)
		require.NoError(t, err, name)
		for _, m := range machines {
			require.Equal(t, strings.Contains(c.sick, m.name), said.verdict(m) != "", "%s: %s is sick", name, m.name)
			require.Equal(t, strings.Contains(c.left, m.name), said.left(m, machines), "%s: %s has left", name, m.name)
		}
	}
}

func TestFailuresTellNothingOfAnswers(t *testing.T) {
	for want, target := range map[string]pages{
		"the target answers 404 for /readyz":                        openShift.with("readyz", ""),
		"the target's answer for /api/v1/nodes is too large":        openShift.with("nodes", "items: ["+strings.Repeat("{},", 60_000)+"]"),
		"the target tells of more members than a control plane has": openShift.with("cluster", members(strings.Repeat("a is unhealthy, ", 1000))),
		"the target answers 302 for /readyz":                        openShift.with("readyz", "/nodes"),
		"the target's answer for /api/v1/nodes cannot be read":      openShift.with("nodes", "s3cret"),
	} {
		_, err := target.ask(t)
		require.EqualError(t, err, want)
	}
}

func TestAKubeconfigReachesNothingOfOurs(t *testing.T) {
	const server = "server: 'https://api.example.test'"
	for _, text := range [][]byte{
		kubeconfig(server, "tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token"),
		kubeconfig(server, "exec: {command: sh, apiVersion: client.authentication.k8s.io/v1}"),
		kubeconfig(server, "client-certificate: /tls.crt, client-key: /tls.key"),
		kubeconfig(server+", insecure-skip-tls-verify: true", "token: s3cret"),
		kubeconfig("server: 'http://api.example.test'", "token: s3cret"),
		kubeconfig("server: 'https://api.example.test/other?'", "token: s3cret"),
		[]byte("s3cret: ["), nil,
	} {
		_, err := connect(text)
		require.Error(t, err, "%s", text)
		require.NotContains(t, err.Error(), "s3cret")
	}
}

func FuzzKubeconfig(f *testing.F) {
	f.Add(kubeconfig("server: 'https://api.example.test'", "token: a"))
	f.Fuzz(func(t *testing.T, text []byte) {
		if c, err := connect(text); err == nil {
			require.True(t, strings.HasPrefix(c.url, "https:/"))
		}
	})
}
