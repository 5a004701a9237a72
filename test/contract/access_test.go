package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// account is a user with limited rights, in one namespace.
type account struct {
	name  string
	rules []rule
}

// rule is a right to objects, or with a slash to a subresource.
type rule struct{ group, resource, verb string }

var (
	reader  = account{"reader", []rule{{"kubevirt.io", "virtualmachines", "get"}, {"kubevirt.io", "virtualmachines", "list"}, {"kubevirt.io", "virtualmachines", "watch"}}}
	starter = account{"starter", []rule{{"subresources.kubevirt.io", "virtualmachines/start", "update"}}}
)

// accountsOfSimulator is the namespace of the simulator's, whose users are fixed at its start.
const accountsOfSimulator = "contract-accounts"

func (a account) user(namespace string) string {
	return "system:serviceaccount:" + namespace + ":" + a.name
}

func simulatedUsers() []sim.User {
	var users []sim.User
	for _, a := range []account{reader, starter} {
		u := sim.User{Name: a.user(accountsOfSimulator), Token: a.name}
		for _, r := range a.rules {
			u.Rights = append(u.Rights, sim.Right{Groups: []string{r.group}, Resources: []string{r.resource}, Verbs: []string{r.verb}, Namespaces: []string{accountsOfSimulator}})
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

// serviceAccount makes the account as in any cluster and waits until the API server has taken note of its rights.
func (s *space) serviceAccount(a account) *client {
	s.Helper()
	var rules []any
	for _, r := range a.rules {
		rules = append(rules, object{"apiGroups": []any{r.group}, "resources": []any{r.resource}, "verbs": []any{r.verb}})
	}
	s.create(s.path(serviceAccounts, ""), object{"metadata": object{"name": a.name}})
	s.create(s.path(roles, ""), object{"metadata": object{"name": a.name}, "rules": rules})
	s.create(s.path(roleBindings, ""), object{"metadata": object{"name": a.name},
		"roleRef":  object{"apiGroup": roles.group, "kind": "Role", "name": a.name},
		"subjects": []any{object{"kind": "ServiceAccount", "name": a.name, "namespace": s.name}},
	})
	config := rest.AnonymousClientConfig(s.admin)
	config.BearerToken = s.serviceAccountToken(a)
	c, err := newClient(config)
	require.NoError(s, err)
	last := a.rules[len(a.rules)-1]
	poll.Until(s, func() bool {
		return allowed(s, c, selfReview, object{"namespace": s.name, "verb": last.verb, "group": last.group, "resource": resourceOf(last), "subresource": subOf(last)}) == "true"
	}, s.patience, 50*time.Millisecond)
	return c
}

func (s *space) serviceAccountToken(a account) string {
	s.Helper()
	return s.create(s.path(serviceAccounts, a.name)+"/token", object{"spec": object{"expirationSeconds": 3600}}).text("status", "token")
}

const selfReview = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"

// allowed is the answer to an access review.
func allowed(s *space, c *client, path string, attributes object) string {
	s.Helper()
	a, err := c.do(s.Context(), http.MethodPost, path, "", object{"spec": object{"resourceAttributes": attributes}})
	require.NoError(s, err)
	require.Equal(s, http.StatusCreated, a.code, a)
	return a.body.text("status", "allowed")
}

func resourceOf(r rule) string {
	resource, _, _ := strings.Cut(r.resource, "/")
	return resource
}

func subOf(r rule) string {
	_, sub, _ := strings.Cut(r.resource, "/")
	return sub
}

// accessRow is a request and the answer to the reader and to the starter.
type accessRow struct {
	method, path, contentType string
	reader, starter           string
}

var accessRows = map[string]accessRow{
	"get": {"GET", "N/virtualmachines/vm", "", "200", no("virtualmachines.kubevirt.io NAME", "get", "virtualmachines", "kubevirt.io")},
	"get what is not there": {"GET", "N/virtualmachines/none", "", `404 NotFound: virtualmachines.kubevirt.io "none" not found`,
		`403 Forbidden: virtualmachines.kubevirt.io "none" is forbidden: User "USER" cannot get resource "virtualmachines" in API group "kubevirt.io" in the namespace "NAMESPACE"`},
	"list":                               {"GET", "N/virtualmachines", "", "200", no("virtualmachines.kubevirt.io", "list", "virtualmachines", "kubevirt.io")},
	"list instances":                     {"GET", "N/virtualmachineinstances", "", no("virtualmachineinstances.kubevirt.io", "list", "virtualmachineinstances", "kubevirt.io"), no("virtualmachineinstances.kubevirt.io", "list", "virtualmachineinstances", "kubevirt.io")},
	"list of a built-in kind":            {"GET", "C/secrets", "", no("secrets", "list", "secrets", ""), no("secrets", "list", "secrets", "")},
	"watch":                              {"GET", "N/virtualmachineinstances?watch=true", "", no("virtualmachineinstances.kubevirt.io", "watch", "virtualmachineinstances", "kubevirt.io"), no("virtualmachineinstances.kubevirt.io", "watch", "virtualmachineinstances", "kubevirt.io")},
	"create":                             {"POST", "N/virtualmachines", "", no("virtualmachines.kubevirt.io", "create", "virtualmachines", "kubevirt.io"), no("virtualmachines.kubevirt.io", "create", "virtualmachines", "kubevirt.io")},
	"patch":                              {"PATCH", "N/virtualmachines/vm", mergePatch, no("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines", "kubevirt.io"), no("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines", "kubevirt.io")},
	"patch of status":                    {"PATCH", "N/virtualmachines/vm/status", mergePatch, no("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines/status", "kubevirt.io"), no("virtualmachines.kubevirt.io NAME", "patch", "virtualmachines/status", "kubevirt.io")},
	"update":                             {"PUT", "N/virtualmachines/vm", "", no("virtualmachines.kubevirt.io NAME", "update", "virtualmachines", "kubevirt.io"), no("virtualmachines.kubevirt.io NAME", "update", "virtualmachines", "kubevirt.io")},
	"delete":                             {"DELETE", "N/virtualmachines/vm", "", no("virtualmachines.kubevirt.io NAME", "delete", "virtualmachines", "kubevirt.io"), no("virtualmachines.kubevirt.io NAME", "delete", "virtualmachines", "kubevirt.io")},
	"delete collection":                  {"DELETE", "N/virtualmachines", "", no("virtualmachines.kubevirt.io", "deletecollection", "virtualmachines", "kubevirt.io"), no("virtualmachines.kubevirt.io", "deletecollection", "virtualmachines", "kubevirt.io")},
	"start":                              {"PUT", "S/virtualmachines/vm/start", "", no("virtualmachines.subresources.kubevirt.io NAME", "update", "virtualmachines/start", "subresources.kubevirt.io"), "202"},
	"stop":                               {"PUT", "S/virtualmachines/vm/stop", "", no("virtualmachines.subresources.kubevirt.io NAME", "update", "virtualmachines/stop", "subresources.kubevirt.io"), no("virtualmachines.subresources.kubevirt.io NAME", "update", "virtualmachines/stop", "subresources.kubevirt.io")},
	"expand-spec":                        {"GET", "S/virtualmachines/vm/expand-spec", "", no("virtualmachines.subresources.kubevirt.io NAME", "get", "virtualmachines/expand-spec", "subresources.kubevirt.io"), no("virtualmachines.subresources.kubevirt.io NAME", "get", "virtualmachines/expand-spec", "subresources.kubevirt.io")},
	"pause":                              {"PUT", "S/virtualmachineinstances/vm/pause", "", no("virtualmachineinstances.subresources.kubevirt.io NAME", "update", "virtualmachineinstances/pause", "subresources.kubevirt.io"), no("virtualmachineinstances.subresources.kubevirt.io NAME", "update", "virtualmachineinstances/pause", "subresources.kubevirt.io")},
	"version of KubeVirt needs no right": {"GET", "/apis/subresources.kubevirt.io/v1/version", "", "200", "200"},
	"all namespaces":                     {"GET", "/apis/kubevirt.io/v1/virtualmachines", "", everywhereNo, everywhereNo},
	"nodes":                              {"GET", "/api/v1/nodes/n", "", nodesNo, nodesNo},
	"another namespace": {"GET", "/apis/kubevirt.io/v1/namespaces/default/virtualmachines", "",
		`403 Forbidden: virtualmachines.kubevirt.io is forbidden: User "USER" cannot list resource "virtualmachines" in API group "kubevirt.io" in the namespace "default"`,
		`403 Forbidden: virtualmachines.kubevirt.io is forbidden: User "USER" cannot list resource "virtualmachines" in API group "kubevirt.io" in the namespace "default"`},
}

const (
	everywhereNo = `403 Forbidden: virtualmachines.kubevirt.io is forbidden: User "USER" cannot list resource "virtualmachines" in API group "kubevirt.io" at the cluster scope`
	nodesNo      = `403 Forbidden: nodes "n" is forbidden: User "USER" cannot get resource "nodes" in API group "" at the cluster scope`
)

// no is RBAC's answer about something in the namespace.
func no(about, verb, resource, group string) string {
	return fmt.Sprintf(`403 Forbidden: %s is forbidden: User "USER" cannot %s resource %q in API group %q in the namespace "NAMESPACE"`,
		strings.Replace(about, "NAME", `"vm"`, 1), verb, resource, group)
}

func TestAccess(t *testing.T) {
	outside := gatesOn(t)
	outside.create(namespaces.everywhere(""), object{"metadata": object{"name": outside.accounts}})
	s := &space{T: t, backend: outside.backend, mirrors: newMirrors(t, outside.backend, outside.accounts), name: outside.accounts}
	if !s.own {
		t.Cleanup(func() { s.forget(namespaces.everywhere(s.accounts)) })
	}
	s.start("vm", machine{strategy: "Halted"})
	clients := map[string]*client{reader.name: s.login(s, reader), starter.name: s.login(s, starter)}
	for name, row := range accessRows {
		s.row(name, func(s *space) {
			require.Equal(s, row.reader, row.answer(s, clients[reader.name], reader))
			require.Equal(s, row.starter, row.answer(s, clients[starter.name], starter))
		})
	}
	s.row("401", func(s *space) { unauthorized(s) })
	s.row("reviews of oneself", func(s *space) { reviews(s, clients[reader.name]) })
	s.row("reviews of others", func(s *space) { reviewsOfOthers(s, clients[reader.name]) })
	s.row("token review", tokenReview)
	s.row("who one is", func(s *space) {
		a, err := clients[reader.name].do(s.Context(), http.MethodPost, "/apis/authentication.k8s.io/v1/selfsubjectreviews", "", object{})
		require.NoError(s, err)
		require.Equal(s, reader.user(s.accounts), a.body.text("status", "userInfo", "username"), a)
	})
	s.row("token of a service account", func(s *space) {
		s.create(s.path(serviceAccounts, ""), object{"metadata": object{"name": "fresh"}})
		made := s.create(s.path(serviceAccounts, "fresh")+"/token", object{"spec": object{"expirationSeconds": 3600}})
		require.Len(s, strings.Split(made.text("status", "token"), "."), 3)
		require.NotEmpty(s, made.text("status", "expirationTimestamp"))
	})
}

// answer is what a user gets for the request.
func (row accessRow) answer(s *space, c *client, a account) string {
	s.Helper()
	path := row.path
	for prefix, root := range map[string]string{"N/": "/apis/kubevirt.io/v1", "C/": "/api/v1", "S/": subresources.root()} {
		if rest, ok := strings.CutPrefix(row.path, prefix); ok {
			path = root + "/namespaces/" + s.name + "/" + rest
		}
	}
	answer, err := c.do(s.Context(), row.method, path, row.contentType, object{})
	require.NoError(s, err)
	return strings.NewReplacer(a.user(s.name), "USER", s.name, "NAMESPACE").Replace(answer.String())
}

func unauthorized(s *space) {
	config := rest.AnonymousClientConfig(s.admin)
	config.BearerToken = "forged"
	c, err := newClient(config)
	require.NoError(s, err)
	a, err := c.do(s.Context(), http.MethodGet, s.path(vms, ""), "", nil)
	require.NoError(s, err)
	require.Equal(s, "401 Unauthorized: Unauthorized", a.String())
	require.Equal(s, "Status Failure", a.body.text("kind")+" "+a.body.text("status"))
}

func reviews(s *space, c *client) {
	about := func(verb, resource, sub, namespace string) object {
		group := "kubevirt.io"
		if sub != "" {
			group = subresources.group
		}
		return object{"namespace": namespace, "verb": verb, "group": group, "resource": resource, "subresource": sub}
	}
	for _, q := range []struct {
		about object
		want  string
	}{
		{about("get", "virtualmachines", "", s.name), "true"},
		{about("watch", "virtualmachines", "", s.name), "true"},
		{about("patch", "virtualmachines", "", s.name), "false"},
		{about("list", "virtualmachineinstances", "", s.name), "false"},
		{about("update", "virtualmachines", "start", s.name), "false"},
		{about("get", "virtualmachines", "", "default"), "false"},
		{about("list", "virtualmachines", "", ""), "false"},
	} {
		require.Equal(s, q.want, allowed(s, c, selfReview, q.about), q.about)
	}
	require.Equal(s, "true", allowed(s, s.client, selfReview, about("update", "virtualmachines", "start", s.name)), "the administrator")
}

func reviewsOfOthers(s *space, c *client) {
	const path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
	ask := func(user, verb string) string {
		a := s.ask(http.MethodPost, path, object{"spec": object{"user": user, "resourceAttributes": object{
			"namespace": s.name, "verb": verb, "group": "kubevirt.io", "resource": "virtualmachines",
		}}})
		require.Equal(s, http.StatusCreated, a.code, a)
		return a.body.text("status", "allowed")
	}
	require.Equal(s, "true", ask(reader.user(s.name), "list"))
	require.Equal(s, "false", ask(reader.user(s.name), "delete"))
	require.Equal(s, "false", ask("nobody", "list"))
	a, err := c.do(s.Context(), http.MethodPost, path, "", object{"spec": object{"user": "x"}})
	require.NoError(s, err)
	require.Equal(s, http.StatusForbidden, a.code, a)
}

func tokenReview(s *space) {
	ask := func(token string) object {
		a := s.ask(http.MethodPost, "/apis/authentication.k8s.io/v1/tokenreviews", object{"spec": object{"token": token}})
		require.Equal(s, http.StatusCreated, a.code, a)
		return a.body
	}
	refused := ask("forged")
	require.NotEqual(s, "true", refused.text("status", "authenticated"))
	known := ask(s.token(s, reader))
	require.Equal(s, "true "+reader.user(s.name), known.text("status", "authenticated")+" "+known.text("status", "user", "username"))
}
