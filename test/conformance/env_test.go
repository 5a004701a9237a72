package conformance_test

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	rootURI            = "/redfish/v1/"
	systemsURI         = "/redfish/v1/Systems"
	systemURI          = "/redfish/v1/Systems/cp1.node-0"
	sessionsURI        = "/redfish/v1/SessionService/Sessions"
	accountServiceURI  = "/redfish/v1/AccountService"
	accountsURI        = "/redfish/v1/AccountService/Accounts"
	rolesURI           = "/redfish/v1/AccountService/Roles"
	privilegeMapURI    = "/redfish/v1/AccountService/PrivilegeMap"
	networkProtocolURI = "/redfish/v1/Managers/cp1.node-0/NetworkProtocol"
	metadataURI        = "/redfish/v1/$metadata"
	odataURI           = "/redfish/v1/odata"
)

// testEnv is a running product with administrator credentials.
type testEnv struct {
	*e2e.Product
	admin        http.Header
	names        atomic.Int64
	allResources func(t *testing.T) map[string]e2e.Response
}

func newTestEnv(t *testing.T) *testEnv {
	t.Helper()
	p, _ := e2e.Odd(t, func(c *e2e.Config) { c.Namespace = "cp1" }) // stores accounts and sessions
	s := &testEnv{Product: p, admin: e2e.BasicHeader(e2e.Admin)}
	var once sync.Once
	var all map[string]e2e.Response
	s.allResources = func(t *testing.T) map[string]e2e.Response {
		t.Helper()
		once.Do(func() { all = s.crawl(t) })
		return all
	}
	return s
}

func (s *testEnv) runChecks(t *testing.T, table map[string]func(*testing.T, *testEnv)) {
	for name, check := range table {
		t.Run(name, func(t *testing.T) { check(t, s) })
	}
}

// withHeader returns a copy of h with one more field.
func withHeader(h http.Header, name, value string) http.Header {
	h = h.Clone()
	if h == nil {
		h = http.Header{}
	}
	h.Set(name, value)
	return h
}

// client sends the header with every request.
func (s *testEnv) client(header http.Header) harness.Client {
	return harness.Client{URL: s.URL, HTTP: s.Client(), Header: header}
}

func (s *testEnv) get(t *testing.T, uri string) e2e.Response {
	t.Helper()
	return s.Send(t, s.admin, "GET "+uri, nil)
}

// crawl reads every resource that an administrator can reach.
func (s *testEnv) crawl(t *testing.T) map[string]e2e.Response {
	t.Helper()
	all := map[string]e2e.Response{}
	for queue := []string{rootURI}; len(queue) > 0; queue = queue[1:] {
		uri := queue[0]
		if _, seen := all[uri]; seen {
			continue
		}
		all[uri] = s.get(t, uri)
		queue = append(queue, linksIn(all[uri].Body)...)
	}
	maps.DeleteFunc(all, func(uri string, got e2e.Response) bool {
		return got.Status == http.StatusNotFound && !s.isStillLinked(t, all, uri)
	})
	return all
}

// isStillLinked tells a dangling link from a resource that was removed during the crawl, along with its links.
func (s *testEnv) isStillLinked(t *testing.T, crawled map[string]e2e.Response, uri string) bool {
	t.Helper()
	for referrer, got := range crawled {
		if slices.Contains(linksIn(got.Body), uri) && slices.Contains(linksIn(s.get(t, referrer).Body), uri) {
			return true
		}
	}
	return false
}

// linksIn returns all @odata.id and @Redfish.ActionInfo values.
func linksIn(value any) []string {
	var found []string
	switch value := value.(type) {
	case map[string]any:
		for name, child := range value {
			if uri, ok := child.(string); ok && (name == "@odata.id" || name == "@Redfish.ActionInfo") {
				found = append(found, uri)
			}
			found = append(found, linksIn(child)...)
		}
	case []any:
		for _, child := range value {
			found = append(found, linksIn(child)...)
		}
	}
	return found
}

// linkTo returns the URI of the link at path.
func linkTo(t *testing.T, body map[string]any, path ...string) string {
	t.Helper()
	for _, name := range path {
		child, ok := body[name].(map[string]any)
		require.True(t, ok, "no %s", strings.Join(path, "/"))
		body = child
	}
	uri, _ := body["@odata.id"].(string)
	return uri
}

type account struct{ uri, name, password string }

func (a account) header() http.Header { return harness.Basic(a.name, a.password) }

func (s *testEnv) createAccount(t *testing.T, role auth.Role) account {
	t.Helper()
	a := account{name: fmt.Sprintf("rfpv%d", s.names.Add(1)), password: "Aa1-longer.than.8"}
	created := s.Send(t, s.admin, "POST "+accountsURI, map[string]any{"UserName": a.name, "Password": a.password, "RoleId": role})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	a.uri = created.Header.Get("Location")
	return a
}

// logIn opens a session.
func (s *testEnv) logIn(t *testing.T, name, password string) e2e.Response {
	t.Helper()
	opened := s.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": name, "Password": password})
	require.Equal(t, http.StatusCreated, opened.Status, opened.Text)
	return opened
}

func token(a e2e.Response) http.Header {
	return http.Header{"X-Auth-Token": {a.Header.Get("X-Auth-Token")}}
}

// messageIDs returns the message keys of an error response.
func messageIDs(t *testing.T, a e2e.Response) []string {
	t.Helper()
	failure, _ := a.Body["error"].(map[string]any)
	require.NotEmpty(t, failure["code"])
	require.NotEmpty(t, failure["message"])
	return extendedInfoIDs(t, failure)
}

func extendedInfoIDs(t *testing.T, object map[string]any) []string {
	t.Helper()
	info, _ := object["@Message.ExtendedInfo"].([]any)
	ids := make([]string, 0, len(info))
	for _, message := range info {
		id, _ := message.(map[string]any)["MessageId"].(string)
		ids = append(ids, id[strings.LastIndexByte(id, '.')+1:])
	}
	require.NotEmpty(t, ids)
	return ids
}
