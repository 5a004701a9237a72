package target

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func kubeconfig(cluster, user string) []byte {
	return fmt.Appendf(nil, "{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}], clusters: [{name: c, cluster: {%s}}], users: [{name: u, user: {%s}}]}", cluster, user)
}

// responses maps the last path segment to a target's response, in YAML, or to "!" with a status and a body. The Leases of
// nodes are under "lease of NAME" or else "node leases", and OpenShift's etcd guard pods under "guard pods".
// NOW stands for a time that differs in each response.
type responses map[string]string

func (rs responses) to(r *http.Request) string {
	body := rs[path.Base(r.URL.Path)]
	if node, ok := strings.CutPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name="); ok {
		body = cmp.Or(rs["lease of "+node], rs["node leases"])
	}
	if r.URL.Query().Get("labelSelector") == "app=guard" {
		body = cmp.Or(rs["guard pods"], "{}")
	}
	if role, ok := strings.CutPrefix(r.URL.Query().Get("labelSelector"), rolePrefix); ok {
		body = selectRole(body, role)
	}
	return strings.ReplaceAll(body, "NOW", "t"+rand.Text())
}

// selectRole filters a list with one Node in each line. A Node without any role stands for a control plane node.
func selectRole(nodes, role string) string {
	lacksRole := func(line string) bool {
		if !strings.Contains(line, rolePrefix) {
			return strings.HasPrefix(line, "- ") && role != "control-plane"
		}
		return !strings.Contains(line, rolePrefix+role+":")
	}
	return strings.Join(slices.DeleteFunc(strings.Split(nodes, "\n"), lacksRole), "\n")
}

func (rs responses) with(name, body string) responses {
	changed := maps.Clone(rs)
	changed[name] = body
	return changed
}

// serve starts a target that answers with the current value of rs, and returns a kubeconfig for it.
func serve(t testing.TB, rs *responses) []byte {
	t.Helper()
	return serveFunc(t, func(r *http.Request) string { return rs.to(r) })
}

func handler(respond func(*http.Request) string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		switch body := respond(r); {
		case r.Header.Get("Authorization") != "Bearer s3cret", body == "":
			http.Error(w, "s3cret", http.StatusNotFound)
		case body[0] == '!':
			status, _ := strconv.Atoi(body[1:4])
			http.Error(w, body[4:], status)
		case body[0] == '/':
			http.Redirect(w, r, body, http.StatusFound)
		default:
			text, _ := yaml.YAMLToJSON([]byte(body))
			_, _ = w.Write(text)
		}
	}
}

func serveFunc(t testing.TB, respond func(*http.Request) string) []byte {
	t.Helper()
	server := httptest.NewTLSServer(handler(respond))
	t.Cleanup(server.Close)
	ca := base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	return kubeconfig(fmt.Sprintf("server: %q, certificate-authority-data: %s", server.URL, ca), "token: s3cret")
}

func readState(t *testing.T, rs responses) (*snapshot, error) {
	t.Helper()
	c, err := connect(serve(t, &rs))
	require.NoError(t, err)
	return c.readState(t.Context())
}

const ready = "conditions: [{type: Ready, status: 'True'}]"

func etcdStatus(message string) string {
	return "{metadata: {name: cluster}, status: {conditions: [{type: EtcdMembersAvailable, status: 'True', message: '" + message + "'}]}}"
}

func nodeLease(renewed string, seconds int) string {
	return fmt.Sprintf("items: [{spec: {renewTime: '%s', leaseDurationSeconds: %d}}]", renewed, seconds)
}

const operatorLock = "openshift-cluster-etcd-operator-lock"

func operatorLease(renewed string) string {
	return "{metadata: {name: " + operatorLock + "}, spec: {renewTime: '" + renewed + "', leaseDurationSeconds: 137}}"
}

// problemOf judges a member as if every writer were alive.
func problemOf(s *snapshot, m machine) string {
	return s.judge([]machine{m}, 0, func(*heartbeat) liveness { return alive })[m.name].problem.String()
}

var (
	machines = []machine{{"a", ""}, {"b", ""}, {"c", "abc"}}
	plain    = responses{"readyz": "ok", "pods": "{}", "leases": "{}", "node leases": nodeLease("NOW", 40), "nodes": `items:
- {metadata: {name: a}, status: {addresses: [{address: 192.0.2.1}], ` + ready + `}}
- {metadata: {name: b.example.com}, status: {addresses: [{address: 192.0.2.2}], ` + ready + `}}
- {metadata: {name: master-2}, status: {addresses: [{address: 192.0.2.3}], nodeInfo: {systemUUID: ABC}, ` + ready + `}}`}
	openShift = plain.with("cluster", etcdStatus("3 members are available")).with("etcd-endpoints", "data: {a1: 192.0.2.1, b2: 192.0.2.2, c3: 192.0.2.3}").
			with(operatorLock, operatorLease("NOW"))
)

func TestDetectsUnhealthyAndRemovedMembers(t *testing.T) {
	twoNodes := plain["nodes"][:strings.LastIndex(plain["nodes"], "\n")]
	for name, c := range map[string]struct {
		target          responses
		unhealthy, left string
	}{
		"all healthy":                {openShift, "", ""},
		"one is unhealthy":           {openShift.with("cluster", etcdStatus("2 of 3 members are available, master-2 is unhealthy")), "c", ""},
		"unknown member not started": {openShift.with("cluster", etcdStatus("3 of 4 members are available, NAME-PENDING-192.0.2.9 has not started")), "abc", ""},
		"unrecognized message":       {openShift.with("cluster", etcdStatus("something new")), "abc", ""},
		"a node is not ready":        {openShift.with("nodes", strings.Replace(plain["nodes"], "True", "Unknown", 1)), "a", ""},
		"one has left":               {openShift.with("etcd-endpoints", "data: {a1: 192.0.2.1, b2: 192.0.2.2}"), "c", "c"},
		"only the node is deleted":   {openShift.with("nodes", twoNodes), "c", ""},
		"no voters are listed":       {openShift.with("etcd-endpoints", "{}"), "abc", ""},
		"etcd outside pods":          {plain, "", ""},
		"kubeadm":                    {plain.with("pods", "items: [{spec: {nodeName: a}, status: {"+ready+"}}, {spec: {nodeName: b.example.com}}]"), "bc", ""},
	} {
		state, err := readState(t, c.target)
		require.NoError(t, err, name)
		for _, m := range machines {
			require.Equal(t, strings.Contains(c.unhealthy, m.name), problemOf(state, m) != "", "%s: %s is unhealthy", name, m.name)
			require.Equal(t, strings.Contains(c.left, m.name), state.hasLeftEtcd(m, machines), "%s: %s has left", name, m.name)
		}
	}
}

func TestErrorsDoNotLeakResponses(t *testing.T) {
	for want, target := range map[string]responses{
		"target API server returned 404 for /readyz":     openShift.with("readyz", ""),
		"target response for /api/v1/nodes is too large": openShift.with("nodes", "items: ["+strings.Repeat("{},", 60_000)+"]"),
		"target cluster reports too many members":        openShift.with("cluster", etcdStatus(strings.Repeat("a is unhealthy, ", 1000))),
		"target API server returned 302 for /readyz":     openShift.with("readyz", "/nodes"),
		"target response for /api/v1/nodes is malformed": openShift.with("nodes", "s3cret"),
	} {
		_, err := readState(t, target)
		require.EqualError(t, err, want)
	}
}

func TestUnsafeKubeconfigIsRejected(t *testing.T) {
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
