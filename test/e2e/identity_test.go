package e2e

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// tokenOf has the form of a service account's token.
func tokenOf(account string) string {
	return "eyJhbGciOiJSUzI1NiJ9." + strings.Repeat("x", 100) + account + ".signature"
}

// accountNamed is a service account with a token for the audience bmc.
func accountNamed(name string, rights ...sim.Right) sim.User {
	return sim.User{
		Name: "system:serviceaccount:tenant:" + name, UID: "uid of " + name, Groups: []string{"system:serviceaccounts", "system:authenticated"},
		Token: tokenOf(name), Audiences: []string{"bmc"}, Rights: append([]sim.Right{}, rights...),
	}
}

func right(verb, resource string, names ...string) sim.Right {
	group := "kubevirt.io"
	if strings.Contains(resource, "/") {
		group = "subresources.kubevirt.io"
	}
	return sim.Right{Groups: []string{group}, Resources: []string{resource}, Verbs: []string{verb}, Namespaces: []string{"cp1"}, Names: names}
}

// landlord is a product that serves identities of its cluster, which has those given.
func landlord(t *testing.T, users ...sim.User) *tenants {
	t.Helper()
	n := newTenants(t)
	n.cluster.SetUsers(users...)
	n.config.Audiences = []string{"bmc"}
	n.Stop()
	n.Product = Start(t, n.config)
	return n
}

func bearer(token string) http.Header { return http.Header{"Authorization": {"Bearer " + token}} }

// presented are the ways to present a token.
func presented(account string) map[string]http.Header {
	return map[string]http.Header{"Bearer": bearer(tokenOf(account)), "Basic": basic("whoever", tokenOf(account))}
}

func (n *tenants) members(header http.Header, collection string) []string {
	n.t.Helper()
	a := n.Send(n.t, header, "GET /redfish/v1/"+collection, nil)
	require.Equal(n.t, http.StatusOK, a.Status, a.Text)
	ids := []string{}
	for _, uri := range links(a.Body["Members"]) {
		ids = append(ids, strings.TrimPrefix(uri, "/redfish/v1/"+collection+"/"))
	}
	return ids
}

// The caller sees the machines that the cluster lets the caller see, and may do to them what the cluster allows.
func TestIdentitiesOfTheClusterSeeWhatTheyMayThere(t *testing.T) {
	t.Parallel()
	const on, off = "ForceOn", "ForceOff"
	tests := map[string]struct {
		rights []sim.Right
		sees   []string
		resets map[string]int
		patch  int
	}{
		"none":                    {nil, []string{}, nil, http.StatusNotFound},
		"get of one":              {[]sim.Right{right("get", "virtualmachines", "node-1")}, []string{"cp1.node-1"}, map[string]int{on: 403, off: 403}, http.StatusForbidden},
		"get of all":              {[]sim.Right{right("get", "virtualmachines")}, []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}, map[string]int{on: 403}, http.StatusForbidden},
		"list":                    {[]sim.Right{right("list", "virtualmachines")}, []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}, map[string]int{off: 403}, http.StatusForbidden},
		"get and stop":            {[]sim.Right{right("get", "virtualmachines", "node-1"), right("update", "virtualmachines/stop", "node-1")}, []string{"cp1.node-1"}, map[string]int{on: 403, "PushPowerButton": 403, "GracefulRestart": 403, off: 204}, http.StatusForbidden},
		"get and start":           {[]sim.Right{right("get", "virtualmachines", "node-1"), right("update", "virtualmachines/start")}, []string{"cp1.node-1"}, map[string]int{off: 403, on: 204}, http.StatusForbidden},
		"get and update":          {[]sim.Right{right("get", "virtualmachines", "node-1"), right("update", "virtualmachines")}, []string{"cp1.node-1"}, map[string]int{off: 403}, http.StatusOK},
		"update without get":      {[]sim.Right{right("update", "virtualmachines"), right("update", "virtualmachines/stop")}, []string{}, nil, http.StatusNotFound},
		"get and stop of another": {[]sim.Right{right("get", "virtualmachines"), right("update", "virtualmachines/stop", "node-0")}, []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}, map[string]int{off: 403}, http.StatusForbidden},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			n := landlord(t, accountNamed("robot", test.rights...))
			for how, header := range presented("robot") {
				for _, collection := range []string{"Systems", "Managers", "Chassis"} {
					require.Equal(t, test.sees, n.members(header, collection), how)
				}
				for _, id := range []string{"cp1.node-0", "cp1.node-1", "node-1", "cp1.nothing", "rack"} {
					want := http.StatusNotFound
					for _, seen := range test.sees {
						if seen == id || strings.HasSuffix(seen, "."+id) {
							want = http.StatusOK
						}
					}
					require.Equal(t, want, n.Send(t, header, "GET /redfish/v1/Systems/"+id, nil).Status, "%s: %s", how, id)
				}
				for reset, status := range test.resets {
					require.Equal(t, status, n.Send(t, header, "POST /redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", map[string]string{"ResetType": reset}).Status, "%s: %s", how, reset)
				}
				boot := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}
				require.Equal(t, test.patch, n.Send(t, header, "PATCH /redfish/v1/Systems/cp1.node-1", boot).Status, how)
				insert := "POST /redfish/v1/Systems/cp1.node-1/VirtualMedia/Cd/Actions/VirtualMedia."
				if test.patch != http.StatusOK {
					require.Equal(t, test.patch, n.Send(t, header, insert+"InsertMedia", map[string]string{"Image": serveImages(t).URL + "/a.iso"}).Status, how)
					require.Equal(t, test.patch, n.Send(t, header, insert+"EjectMedia", nil).Status, how)
				}
				require.Equal(t, http.StatusForbidden, n.Send(t, header, "PATCH /redfish/v1/SessionService", map[string]int{"SessionTimeout": 60}).Status, "nothing of the service")
				require.Equal(t, []string{}, n.members(header, "AccountService/Accounts"))
			}
		})
	}
}

// What is no token of the cluster for us lets nobody in.
func TestOtherTokensAreRefused(t *testing.T) {
	t.Parallel()
	all := sim.Right{Groups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}
	foreign := accountNamed("foreign", all)
	foreign.Audiences = nil // for the API alone
	n := landlord(t, accountNamed("robot", all), foreign)
	require.Len(t, n.members(bearer(tokenOf("robot")), "Systems"), 3)
	for name, header := range map[string]http.Header{
		"another audience":                   bearer(tokenOf("foreign")),
		"nobody's":                           bearer(tokenOf("nobody")),
		"empty":                              bearer(""),
		"huge":                               bearer(strings.Repeat("x", 9<<10)),
		"huge by Basic":                      basic("x", tokenOf(strings.Repeat("x", 9<<10))),
		"twice":                              {"Authorization": {"Bearer " + tokenOf("robot"), "Bearer " + tokenOf("robot")}},
		"nobody's by Basic":                  basic("admin", tokenOf("nobody")),
		"as a token of a session":            {"X-Auth-Token": {tokenOf("robot")}},
		"a wrong one of a session beside it": {"X-Auth-Token": {""}, "Authorization": {"Bearer " + tokenOf("robot")}},
	} {
		require.Equal(t, http.StatusUnauthorized, n.Send(t, header, "GET /redfish/v1/Systems", nil).Status, name)
	}
	a := n.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": "robot", "Password": tokenOf("robot")})
	require.Equal(t, http.StatusUnauthorized, a.Status, "a session would outlive the token")
	require.NotContains(t, n.Log.String(), "eyJ")
	require.Equal(t, http.StatusOK, n.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil).Status, "accounts work as ever")
}

func TestTokensAreNothingUnlessTheConfigurationSaysSo(t *testing.T) {
	t.Parallel()
	n := newTenants(t)
	n.cluster.SetUsers(accountNamed("robot", sim.Right{Groups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}))
	for how, header := range presented("robot") {
		require.Equal(t, http.StatusUnauthorized, n.Send(t, header, "GET /redfish/v1/Systems", nil).Status, how)
	}
}

// The token of a deleted account, and a right that was taken away, are over within 30 s.
func TestIdentitiesAreRevokedWithinThirtySeconds(t *testing.T) {
	t.Parallel()
	rights := []sim.Right{right("list", "virtualmachines"), right("update", "virtualmachines/stop")}
	tests := map[string]struct {
		left       []sim.User
		get, reset int
	}{
		"the account is deleted":     {nil, http.StatusUnauthorized, http.StatusUnauthorized},
		"all rights are taken away":  {[]sim.User{accountNamed("robot")}, http.StatusNotFound, http.StatusNotFound},
		"the right to stop is":       {[]sim.User{accountNamed("robot", rights[0])}, http.StatusOK, http.StatusForbidden},
		"the token is another one's": {[]sim.User{func() sim.User { u := accountNamed("other"); u.Token = tokenOf("robot"); return u }()}, http.StatusNotFound, http.StatusNotFound},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			n := landlord(t, accountNamed("robot", rights...))
			header := bearer(tokenOf("robot"))
			status := func(what string) int {
				return n.Send(t, header, what, map[string]string{"ResetType": "ForceOff"}).Status
			}
			const get, reset = "GET /redfish/v1/Systems/cp1.node-0", "POST /redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset"
			require.Equal(t, http.StatusOK, status(get))
			require.Equal(t, http.StatusNoContent, status(reset))
			require.Len(t, n.members(header, "Systems"), 3)
			n.cluster.SetUsers(test.left...)
			n.later.Add(int64(30 * time.Second))
			require.Equal(t, test.get, status(get))
			require.Equal(t, test.reset, status(reset))
			if test.get == http.StatusNotFound {
				require.Empty(t, n.members(header, "Systems"))
			}
		})
	}
}

// Where the cluster does not answer, or may not be asked, nobody is let in: 503, and all is well again afterwards.
func TestAClusterThatDoesNotAnswerLetsNobodyIn(t *testing.T) {
	t.Parallel()
	for name, rule := range map[string]sim.Rule{
		"reviews of tokens fail":       {Resource: "tokenreviews", Status: http.StatusInternalServerError},
		"reviews of access fail":       {Resource: "subjectaccessreviews", Status: http.StatusInternalServerError},
		"the connection breaks":        {Group: "authentication.k8s.io", Drop: true},
		"the service may not ask":      {Resource: "tokenreviews", Deny: true},
		"the service may not ask what": {Resource: "subjectaccessreviews", Deny: true},
	} {
		t.Run(name, func(t *testing.T) {
			n := landlord(t, accountNamed("robot", right("list", "virtualmachines")))
			remove := n.cluster.Faults().Add(rule)
			for _, path := range []string{"Systems", "Systems/cp1.node-0"} {
				a := n.Send(t, bearer(tokenOf("robot")), "GET /redfish/v1/"+path, nil)
				require.Equal(t, http.StatusServiceUnavailable, a.Status, a.Text)
				require.NotEmpty(t, a.Header.Get("Retry-After"))
			}
			require.Equal(t, http.StatusOK, n.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil).Status, "accounts need no cluster")
			remove()
			require.Len(t, n.members(bearer(tokenOf("robot")), "Systems"), 3)
			require.Equal(t, strings.Contains(name, "may not"), strings.Contains(n.Log.String(), "lacks a right"))
		})
	}
}

// reviewsOf counts the questions about callers that reach the cluster, and keeps what they say.
type reviewsOf struct {
	mu   sync.Mutex
	seen map[string][]string
}

func (c *reviewsOf) count(kind string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.seen[kind])
}

func (c *reviewsOf) wrap(next http.RoundTripper) http.RoundTripper {
	return tripper(func(r *http.Request) (*http.Response, error) {
		for _, kind := range []string{"tokenreviews", "subjectaccessreviews"} {
			if strings.HasSuffix(r.URL.Path, kind) {
				text, err := io.ReadAll(r.Body)
				if err != nil {
					return nil, err
				}
				r.Body = io.NopCloser(strings.NewReader(string(text)))
				c.mu.Lock()
				c.seen[kind] = append(c.seen[kind], string(text))
				c.mu.Unlock()
			}
		}
		return next.RoundTrip(r)
	})
}

type tripper func(*http.Request) (*http.Response, error)

func (f tripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func asked(t *testing.T, users ...sim.User) (*tenants, *reviewsOf) {
	t.Helper()
	n := landlord(t, users...)
	counted := &reviewsOf{seen: map[string][]string{}}
	n.config.Wrap = counted.wrap
	start := time.Now() // cached reviews expire only when the test moves the clock
	n.config.Now = func() time.Time { return start.Add(time.Duration(n.later.Load())) }
	n.config.Cluster.ContentType = "application/json" // so that the test can read it
	n.Stop()
	n.Product = Start(t, n.config)
	return n, counted
}

// Who polls costs the cluster a few questions in 20 s, however many polls there are, and 64 first ones as many as one.
func TestQuestionsAboutCallersAreFew(t *testing.T) {
	t.Parallel()
	n, questions := asked(t, accountNamed("robot", right("get", "virtualmachines")))
	header := bearer(tokenOf("robot"))
	var group sync.WaitGroup
	for range 64 {
		group.Go(func() {
			if a, err := n.exchange(t.Context(), header, "GET /redfish/v1/Systems/cp1.node-0", nil); err != nil || a.Status != http.StatusOK {
				t.Error(a.Status, err)
			}
		})
	}
	group.Wait()
	require.Equal(t, 1, questions.count("tokenreviews"))
	require.Equal(t, 2, questions.count("subjectaccessreviews"), "may it list, may it get")
	for range 20 {
		require.Len(t, n.members(header, "Systems"), 3)
	}
	require.Equal(t, 1, questions.count("tokenreviews"))
	require.Equal(t, 5, questions.count("subjectaccessreviews"), "about all namespaces and the other machines")
	for range 20 {
		require.Equal(t, http.StatusUnauthorized, n.Send(t, bearer(tokenOf("nobody")), "GET /redfish/v1/Systems", nil).Status)
	}
	require.Equal(t, 2, questions.count("tokenreviews"), "a wrong token is remembered too")
	for range 5 {
		before := questions.count("subjectaccessreviews")
		for _, hidden := range []string{"cp1.nothing", "cp1.nobody"} {
			require.Equal(t, http.StatusNotFound, n.Send(t, header, "GET /redfish/v1/Systems/"+hidden, nil).Status)
		}
		require.LessOrEqual(t, questions.count("subjectaccessreviews"), before+2)
	}
	var review authorizationv1.SubjectAccessReview
	require.NoError(t, json.Unmarshal([]byte(questions.seen["subjectaccessreviews"][0]), &review))
	require.Equal(t, "system:serviceaccount:tenant:robot", review.Spec.User)
	require.Equal(t, "uid of robot", review.Spec.UID)
	require.Equal(t, []string{"system:serviceaccounts", "system:authenticated"}, review.Spec.Groups)
}

// A machine that is made again is seen by those who may see it by its name, and one that is new at once.
func TestIdentitiesSeeNewMachinesAtOnce(t *testing.T) {
	t.Parallel()
	n := landlord(t, accountNamed("robot", right("get", "virtualmachines", "late")))
	header := bearer(tokenOf("robot"))
	const late = "GET /redfish/v1/Systems/cp1.late"
	require.Equal(t, http.StatusNotFound, n.Send(t, header, late, nil).Status)
	vms := n.virt.KubevirtV1().VirtualMachines("cp1")
	vm, err := vms.Get(t.Context(), "node-1", metav1.GetOptions{})
	require.NoError(t, err)
	vm.Name, vm.UID, vm.ResourceVersion = "late", "", ""
	_, err = vms.Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool {
		return n.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.late", nil).Status == http.StatusOK
	}, patience, 5*time.Millisecond)
	require.Equal(t, http.StatusOK, n.Send(t, header, late, nil).Status)
}

// Somebody whom the cluster calls as an account is called is somebody else.
func TestAnIdentityWithTheNameOfAnAccountIsNotThatAccount(t *testing.T) {
	t.Parallel()
	robot := accountNamed("robot", right("list", "virtualmachines"))
	robot.Name = "installer"
	n := landlord(t, robot)
	made := n.Do(t, Admin, http.MethodPost, "/redfish/v1/AccountService/Accounts", map[string]string{"UserName": "installer", "Password": "hunter2hunter2", "RoleId": "Administrator"})
	require.Equal(t, http.StatusCreated, made.Status, made.Text)
	session := n.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": "installer", "Password": "hunter2hunter2"})
	require.Equal(t, http.StatusCreated, session.Status, session.Text)
	header := bearer(tokenOf("robot"))
	require.Empty(t, n.members(header, "AccountService/Accounts"))
	require.Empty(t, n.members(header, "SessionService/Sessions"))
	account := made.Header.Get("Location")
	require.Equal(t, http.StatusNotFound, n.Send(t, header, "PATCH "+account, map[string]string{"Password": "of the attacker"}).Status)
	require.Equal(t, http.StatusNotFound, n.Send(t, header, "DELETE "+session.Header.Get("Location"), nil).Status)
	require.Equal(t, http.StatusOK, n.status("installer", "hunter2hunter2", "Systems"))
}
