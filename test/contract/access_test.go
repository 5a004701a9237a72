package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// account is a user with limited permissions in one namespace.
type account struct {
	name  string
	rules []rule
}

// rule is an RBAC rule. resource may have the form "resource/subresource".
type rule struct{ group, resource, verb string }

var (
	reader       = account{"reader", []rule{{"kubevirt.io", "virtualmachines", "get"}, {"kubevirt.io", "virtualmachines", "list"}, {"kubevirt.io", "virtualmachines", "watch"}}}
	starter      = account{"starter", []rule{{"subresources.kubevirt.io", "virtualmachines/start", "update"}}}
	vncUser      = account{"vnc", []rule{{"subresources.kubevirt.io", "virtualmachineinstances/vnc", "get"}}}
	photographer = account{"photographer", []rule{{"subresources.kubevirt.io", "virtualmachineinstances/vnc/screenshot", "get"}}}
)

// simAccountNamespace is constant because the simulator's users are configured at startup.
const simAccountNamespace = "contract-accounts"

func (acct account) user(namespace string) string {
	return "system:serviceaccount:" + namespace + ":" + acct.name
}

func simulatedUsers() []sim.User {
	var users []sim.User
	for _, acct := range []account{reader, starter, vncUser, photographer} {
		u := sim.User{Name: acct.user(simAccountNamespace), Token: acct.name}
		for _, r := range acct.rules {
			u.Permissions = append(u.Permissions, sim.Permission{Groups: []string{r.group}, Resources: []string{r.resource}, Verbs: []string{r.verb}, Namespaces: []string{simAccountNamespace}})
		}
		users = append(users, u)
	}
	return users
}

var (
	serviceAccounts = kind{"", "v1", "serviceaccounts"}
	roles           = kind{"rbac.authorization.k8s.io", "v1", "roles"}
	roleBindings    = kind{"rbac.authorization.k8s.io", "v1", "rolebindings"}
)

// createServiceAccount creates the account and its Role, and waits until the permissions take effect.
func (s *testNS) createServiceAccount(acct account) *client {
	s.Helper()
	var rules []any
	for _, r := range acct.rules {
		rules = append(rules, object{"apiGroups": []any{r.group}, "resources": []any{r.resource}, "verbs": []any{r.verb}})
	}
	s.create(s.path(serviceAccounts, ""), object{"metadata": object{"name": acct.name}})
	s.create(s.path(roles, ""), object{"metadata": object{"name": acct.name}, "rules": rules})
	s.create(s.path(roleBindings, ""), object{"metadata": object{"name": acct.name},
		"roleRef":  object{"apiGroup": roles.group, "kind": "Role", "name": acct.name},
		"subjects": []any{object{"kind": "ServiceAccount", "name": acct.name, "namespace": s.name}},
	})
	config := rest.AnonymousClientConfig(s.admin)
	config.BearerToken = s.serviceAccountToken(acct)
	c, err := newClient(config)
	require.NoError(s, err)
	last := acct.rules[len(acct.rules)-1]
	harness.Eventually(s, func() bool {
		return reviewAccess(s, c, selfReview, object{"namespace": s.name, "verb": last.verb, "group": last.group, "resource": resourceOf(last), "subresource": subresourceOf(last)}) == "true"
	})
	return c
}

func (s *testNS) serviceAccountToken(acct account) string {
	s.Helper()
	return s.create(s.path(serviceAccounts, acct.name)+"/token", object{"spec": object{"expirationSeconds": 3600}}).text("status", "token")
}

const selfReview = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"

// reviewAccess returns status.allowed of an access review.
func reviewAccess(s *testNS, c *client, path string, attributes object) string {
	s.Helper()
	resp, err := c.do(s.Context(), http.MethodPost, path, "", object{"spec": object{"resourceAttributes": attributes}})
	require.NoError(s, err)
	require.Equal(s, http.StatusCreated, resp.code, resp)
	return resp.body.text("status", "allowed")
}

func resourceOf(r rule) string {
	resource, _, _ := strings.Cut(r.resource, "/")
	return resource
}

func subresourceOf(r rule) string {
	_, sub, _ := strings.Cut(r.resource, "/")
	return sub
}

// accessRow is a request with the responses expected for the reader and the starter.
type accessRow struct {
	method, path, contentType string
	reader, starter           string
}

var accessRows = map[string]accessRow{
	"get": {"GET", "N/virtualmachines/vm", "", "200", forbidden("virtualmachines.kubevirt.io NAME", "get", "virtualmachines", "kubevirt.io")},
	"get a missing VM": {"GET", "N/virtualmachines/none", "", `404 NotFound: virtualmachines.kubevirt.io "none" not found`,
		`403 Forbidden: virtualmachines.kubevirt.io "none" is forbidden: User "USER" cannot get resource "virtualmachines" in API group "kubevirt.io" in the namespace "NAMESPACE"`},
	"list":                                 {"GET", "N/virtualmachines", "", "200", forbidden("virtualmachines.kubevirt.io", "list", "virtualmachines", "kubevirt.io")},
	"list VMIs":                            {"GET", "N/virtualmachineinstances", "", forbidden("virtualmachineinstances.kubevirt.io", "list", "virtualmachineinstances", "kubevirt.io"), forbidden("virtualmachineinstances.kubevirt.io", "list", "virtualmachineinstances", "kubevirt.io")},
	"list of a built-in kind":              {"GET", "C/secrets", "", forbidden("secrets", "list", "secrets", ""), forbidden("secrets", "list", "secrets", "")},
	"watch":                                {"GET", "N/virtualmachineinstances?watch=true", "", forbidden("virtualmachineinstances.kubevirt.io", "watch", "virtualmachineinstances", "kubevirt.io"), forbidden("virtualmachineinstances.kubevirt.io", "watch", "virtualmachineinstances", "kubevirt.io")},
	"create":                               {"POST", "N/virtualmachines", "", forbidden("virtualmachines.kubevirt.io", "create", "virtualmachines", "kubevirt.io"), forbidden("virtualmachines.kubevirt.io", "create", "virtualmachines", "kubevirt.io")},
	"patch":                                {"PATCH", "N/virtualmachines/vm", mergePatch, forbidden("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines", "kubevirt.io"), forbidden("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines", "kubevirt.io")},
	"patch of status":                      {"PATCH", "N/virtualmachines/vm/status", mergePatch, forbidden("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines/status", "kubevirt.io"), forbidden("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines/status", "kubevirt.io")},
	"update":                               {"PUT", "N/virtualmachines/vm", "", forbidden("virtualmachines.kubevirt.io NAME", "update", "virtualmachines", "kubevirt.io"), forbidden("virtualmachines.kubevirt.io NAME", "update", "virtualmachines", "kubevirt.io")},
	"delete":                               {"DELETE", "N/virtualmachines/vm", "", forbidden("virtualmachines.kubevirt.io NAME", "delete", "virtualmachines", "kubevirt.io"), forbidden("virtualmachines.kubevirt.io NAME", "delete", "virtualmachines", "kubevirt.io")},
	"delete collection":                    {"DELETE", "N/virtualmachines", "", forbidden("virtualmachines.kubevirt.io", "deletecollection", "virtualmachines", "kubevirt.io"), forbidden("virtualmachines.kubevirt.io", "deletecollection", "virtualmachines", "kubevirt.io")},
	"start":                                {"PUT", "S/virtualmachines/vm/start", "", forbidden("virtualmachines.subresources.kubevirt.io NAME", "update", "virtualmachines/start", "subresources.kubevirt.io"), "202"},
	"stop":                                 {"PUT", "S/virtualmachines/vm/stop", "", forbidden("virtualmachines.subresources.kubevirt.io NAME", "update", "virtualmachines/stop", "subresources.kubevirt.io"), forbidden("virtualmachines.subresources.kubevirt.io NAME", "update", "virtualmachines/stop", "subresources.kubevirt.io")},
	"expand-spec":                          {"GET", "S/virtualmachines/vm/expand-spec", "", forbidden("virtualmachines.subresources.kubevirt.io NAME", "get", "virtualmachines/expand-spec", "subresources.kubevirt.io"), forbidden("virtualmachines.subresources.kubevirt.io NAME", "get", "virtualmachines/expand-spec", "subresources.kubevirt.io")},
	"pause":                                {"PUT", "S/virtualmachineinstances/vm/pause", "", forbidden("virtualmachineinstances.subresources.kubevirt.io NAME", "update", "virtualmachineinstances/pause", "subresources.kubevirt.io"), forbidden("virtualmachineinstances.subresources.kubevirt.io NAME", "update", "virtualmachineinstances/pause", "subresources.kubevirt.io")},
	"KubeVirt version needs no permission": {"GET", "/apis/subresources.kubevirt.io/v1/version", "", "200", "200"},
	"all namespaces":                       {"GET", "/apis/kubevirt.io/v1/virtualmachines", "", clusterListForbidden, clusterListForbidden},
	"nodes":                                {"GET", "/api/v1/nodes/n", "", nodesForbidden, nodesForbidden},
	"another namespace": {"GET", "/apis/kubevirt.io/v1/namespaces/default/virtualmachines", "",
		`403 Forbidden: virtualmachines.kubevirt.io is forbidden: User "USER" cannot list resource "virtualmachines" in API group "kubevirt.io" in the namespace "default"`,
		`403 Forbidden: virtualmachines.kubevirt.io is forbidden: User "USER" cannot list resource "virtualmachines" in API group "kubevirt.io" in the namespace "default"`},
}

const (
	clusterListForbidden = `403 Forbidden: virtualmachines.kubevirt.io is forbidden: User "USER" cannot list resource "virtualmachines" in API group "kubevirt.io" at the cluster scope`
	nodesForbidden       = `403 Forbidden: nodes "n" is forbidden: User "USER" cannot get resource "nodes" in API group "" at the cluster scope`
)

// forbidden returns the RBAC denial for a namespaced request.
func forbidden(subject, verb, resource, group string) string {
	return fmt.Sprintf(`403 Forbidden: %s is forbidden: User "USER" cannot %s resource %q in API group %q in the namespace "NAMESPACE"`,
		strings.Replace(subject, "NAME", `"vm"`, 1), verb, resource, group)
}

func TestAccess(t *testing.T) {
	outside := gatesOn(t)
	outside.create(namespaces.clusterPath(""), object{"metadata": object{"name": outside.accountNamespace}})
	s := &testNS{T: t, backend: outside.backend, watchCache: newWatchCache(t, outside.backend, outside.accountNamespace), name: outside.accountNamespace}
	if !s.ephemeral {
		t.Cleanup(func() { s.deleteOnCleanup(namespaces.clusterPath(s.accountNamespace)) })
	}
	s.createVM("vm", vmSpec{strategy: "Halted"})
	clients := map[string]*client{reader.name: s.login(s, reader), starter.name: s.login(s, starter)}
	for name, row := range accessRows {
		s.row(name, func(s *testNS) {
			require.Equal(s, row.reader, row.send(s, clients[reader.name], reader))
			require.Equal(s, row.starter, row.send(s, clients[starter.name], starter))
		})
	}
	s.row("a screenshot needs vnc and vnc/screenshot", checkScreenshotAccess)
	s.row("401", func(s *testNS) { checkUnauthorized(s) })
	s.row("SelfSubjectAccessReview", func(s *testNS) { checkSelfAccessReviews(s, clients[reader.name]) })
	s.row("SubjectAccessReview", func(s *testNS) { checkSubjectAccessReviews(s, clients[reader.name]) })
	s.row("TokenReview", checkTokenReview)
	s.row("SelfSubjectReview", func(s *testNS) {
		resp, err := clients[reader.name].do(s.Context(), http.MethodPost, "/apis/authentication.k8s.io/v1/selfsubjectreviews", "", object{})
		require.NoError(s, err)
		require.Equal(s, reader.user(s.accountNamespace), resp.body.text("status", "userInfo", "username"), resp)
	})
	s.row("TokenRequest", func(s *testNS) {
		s.create(s.path(serviceAccounts, ""), object{"metadata": object{"name": "fresh"}})
		created := s.create(s.path(serviceAccounts, "fresh")+"/token", object{"spec": object{"expirationSeconds": 3600}})
		require.Len(s, strings.Split(created.text("status", "token"), "."), 3)
		require.NotEmpty(s, created.text("status", "expirationTimestamp"))
	})
}

// send makes the request as an account and returns the normalized response.
func (row accessRow) send(s *testNS, c *client, acct account) string {
	s.Helper()
	path := row.path
	for prefix, root := range map[string]string{"N/": "/apis/kubevirt.io/v1", "C/": "/api/v1", "S/": subresources.root()} {
		if rest, ok := strings.CutPrefix(row.path, prefix); ok {
			path = root + "/namespaces/" + s.name + "/" + rest
		}
	}
	got, err := c.do(s.Context(), row.method, path, row.contentType, object{})
	require.NoError(s, err)
	return strings.NewReplacer(acct.user(s.name), "USER", s.name, "NAMESPACE").Replace(got.String())
}

func checkScreenshotAccess(s *testNS) {
	screenshot := accessRow{method: "GET", path: "S/virtualmachineinstances/vm/vnc/screenshot"}
	require.Equal(s, forbidden("virtualmachineinstances.subresources.kubevirt.io NAME", "get", "virtualmachineinstances/vnc", "subresources.kubevirt.io"),
		screenshot.send(s, s.login(s, photographer), photographer))
	require.Equal(s, "401 ", screenshot.send(s, s.login(s, vncUser), vncUser), "virt-api denies with 401")
}

func checkUnauthorized(s *testNS) {
	config := rest.AnonymousClientConfig(s.admin)
	config.BearerToken = "forged"
	c, err := newClient(config)
	require.NoError(s, err)
	resp, err := c.do(s.Context(), http.MethodGet, s.path(vms, ""), "", nil)
	require.NoError(s, err)
	require.Equal(s, "401 Unauthorized: Unauthorized", resp.String())
	require.Equal(s, "Status Failure", resp.body.text("kind")+" "+resp.body.text("status"))
}

func checkSelfAccessReviews(s *testNS, c *client) {
	attributes := func(verb, resource, sub, namespace string) object {
		group := "kubevirt.io"
		if sub != "" {
			group = subresources.group
		}
		return object{"namespace": namespace, "verb": verb, "group": group, "resource": resource, "subresource": sub}
	}
	for _, q := range []struct {
		attributes object
		want       string
	}{
		{attributes("get", "virtualmachines", "", s.name), "true"},
		{attributes("watch", "virtualmachines", "", s.name), "true"},
		{attributes("patch", "virtualmachines", "", s.name), "false"},
		{attributes("list", "virtualmachineinstances", "", s.name), "false"},
		{attributes("update", "virtualmachines", "start", s.name), "false"},
		{attributes("get", "virtualmachines", "", "default"), "false"},
		{attributes("list", "virtualmachines", "", ""), "false"},
	} {
		require.Equal(s, q.want, reviewAccess(s, c, selfReview, q.attributes), q.attributes)
	}
	require.Equal(s, "true", reviewAccess(s, s.client, selfReview, attributes("update", "virtualmachines", "start", s.name)), "the administrator")
}

func checkSubjectAccessReviews(s *testNS, c *client) {
	const path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
	review := func(user, verb string) string {
		resp := s.request(http.MethodPost, path, object{"spec": object{"user": user, "resourceAttributes": object{
			"namespace": s.name, "verb": verb, "group": "kubevirt.io", "resource": "virtualmachines",
		}}})
		require.Equal(s, http.StatusCreated, resp.code, resp)
		return resp.body.text("status", "allowed")
	}
	require.Equal(s, "true", review(reader.user(s.name), "list"))
	require.Equal(s, "false", review(reader.user(s.name), "delete"))
	require.Equal(s, "false", review("nobody", "list"))
	resp, err := c.do(s.Context(), http.MethodPost, path, "", object{"spec": object{"user": "x"}})
	require.NoError(s, err)
	require.Equal(s, http.StatusForbidden, resp.code, resp)
}

func checkTokenReview(s *testNS) {
	review := func(token string) object {
		resp := s.request(http.MethodPost, "/apis/authentication.k8s.io/v1/tokenreviews", object{"spec": object{"token": token}})
		require.Equal(s, http.StatusCreated, resp.code, resp)
		return resp.body
	}
	rejected := review("forged")
	require.NotEqual(s, "true", rejected.text("status", "authenticated"))
	accepted := review(s.token(s, reader))
	require.Equal(s, "true "+reader.user(s.name), accepted.text("status", "authenticated")+" "+accepted.text("status", "user", "username"))
}
