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
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// fakeToken returns a string shaped like a service account token.
func fakeToken(account string) string {
	return "eyJhbGciOiJSUzI1NiJ9." + strings.Repeat("x", 100) + account + ".signature"
}

// serviceAccount returns a user whose token has the audience bmc.
func serviceAccount(name string, permissions ...sim.Permission) sim.User {
	return sim.User{
		Name: "system:serviceaccount:tenant:" + name, UID: "uid of " + name, Groups: []string{"system:serviceaccounts", "system:authenticated"},
		Token: fakeToken(name), Audiences: []string{"bmc"}, Permissions: append([]sim.Permission{}, permissions...),
	}
}

func allowVerb(verb, resource string, names ...string) sim.Permission {
	group := "kubevirt.io"
	if strings.Contains(resource, "/") {
		group = "subresources.kubevirt.io"
	}
	return sim.Permission{Groups: []string{group}, Resources: []string{resource}, Verbs: []string{verb}, Namespaces: []string{"cp1"}, Names: names}
}

// newTokenEnv starts a server with Kubernetes login enabled, on a cluster with these users.
func newTokenEnv(t *testing.T, users ...sim.User) *tenantEnv {
	t.Helper()
	env := newTenantEnv(t)
	env.cluster.SetUsers(users...)
	env.config.Audiences = []string{"bmc"}
	env.Stop()
	env.Product = Start(t, env.config)
	return env
}

func bearer(token string) http.Header { return http.Header{"Authorization": {"Bearer " + token}} }

// tokenHeaders returns the token in each supported scheme.
func tokenHeaders(account string) map[string]http.Header {
	return map[string]http.Header{"Bearer": bearer(fakeToken(account)), "Basic": harness.Basic("whoever", fakeToken(account))}
}

func (env *tenantEnv) members(header http.Header, collection string) []string {
	env.t.Helper()
	a := env.Send(env.t, header, "GET /redfish/v1/"+collection, nil)
	require.Equal(env.t, http.StatusOK, a.Status, a.Text)
	ids := []string{}
	for _, uri := range collectLinks(a.Body["Members"]) {
		ids = append(ids, strings.TrimPrefix(uri, "/redfish/v1/"+collection+"/"))
	}
	return ids
}

func TestTokenAccessFollowsRBAC(t *testing.T) {
	t.Parallel()
	const on, off = "ForceOn", "ForceOff"
	tests := map[string]struct {
		permissions []sim.Permission
		wantVisible []string
		resets      map[string]int
		patch       int
	}{
		"none":                    {nil, []string{}, nil, http.StatusNotFound},
		"get of one":              {[]sim.Permission{allowVerb("get", "virtualmachines", "node-1")}, []string{"cp1.node-1"}, map[string]int{on: 403, off: 403}, http.StatusForbidden},
		"get of all":              {[]sim.Permission{allowVerb("get", "virtualmachines")}, []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}, map[string]int{on: 403}, http.StatusForbidden},
		"list":                    {[]sim.Permission{allowVerb("list", "virtualmachines")}, []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}, map[string]int{off: 403}, http.StatusForbidden},
		"get and stop":            {[]sim.Permission{allowVerb("get", "virtualmachines", "node-1"), allowVerb("update", "virtualmachines/stop", "node-1")}, []string{"cp1.node-1"}, map[string]int{on: 403, "PushPowerButton": 403, "GracefulRestart": 403, off: 204}, http.StatusForbidden},
		"get and start":           {[]sim.Permission{allowVerb("get", "virtualmachines", "node-1"), allowVerb("update", "virtualmachines/start")}, []string{"cp1.node-1"}, map[string]int{off: 403, on: 204}, http.StatusForbidden},
		"get and update":          {[]sim.Permission{allowVerb("get", "virtualmachines", "node-1"), allowVerb("update", "virtualmachines")}, []string{"cp1.node-1"}, map[string]int{off: 403}, http.StatusOK},
		"update without get":      {[]sim.Permission{allowVerb("update", "virtualmachines"), allowVerb("update", "virtualmachines/stop")}, []string{}, nil, http.StatusNotFound},
		"get and stop of another": {[]sim.Permission{allowVerb("get", "virtualmachines"), allowVerb("update", "virtualmachines/stop", "node-0")}, []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}, map[string]int{off: 403}, http.StatusForbidden},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			env := newTokenEnv(t, serviceAccount("robot", test.permissions...))
			for scheme, header := range tokenHeaders("robot") {
				for _, collection := range []string{"Systems", "Managers", "Chassis"} {
					require.Equal(t, test.wantVisible, env.members(header, collection), scheme)
				}
				for _, id := range []string{"cp1.node-0", "cp1.node-1", "node-1", "cp1.nothing", "rack"} {
					want := http.StatusNotFound
					for _, seen := range test.wantVisible {
						if seen == id || strings.HasSuffix(seen, "."+id) {
							want = http.StatusOK
						}
					}
					require.Equal(t, want, env.Send(t, header, "GET /redfish/v1/Systems/"+id, nil).Status, "%s: %s", scheme, id)
				}
				for reset, status := range test.resets {
					require.Equal(t, status, env.Send(t, header, "POST /redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", map[string]string{"ResetType": reset}).Status, "%s: %s", scheme, reset)
				}
				boot := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}
				require.Equal(t, test.patch, env.Send(t, header, "PATCH /redfish/v1/Systems/cp1.node-1", boot).Status, scheme)
				insert := "POST /redfish/v1/Systems/cp1.node-1/VirtualMedia/Cd/Actions/VirtualMedia."
				if test.patch != http.StatusOK {
					require.Equal(t, test.patch, env.Send(t, header, insert+"InsertMedia", map[string]string{"Image": serveImages(t).URL + "/a.iso"}).Status, scheme)
					require.Equal(t, test.patch, env.Send(t, header, insert+"EjectMedia", nil).Status, scheme)
				}
				require.Equal(t, http.StatusForbidden, env.Send(t, header, "PATCH /redfish/v1/SessionService", map[string]int{"SessionTimeout": 60}).Status, "tokens cannot configure the service")
				require.Equal(t, []string{}, env.members(header, "AccountService/Accounts"))
			}
		})
	}
}

func TestInvalidTokensAreRejected(t *testing.T) {
	t.Parallel()
	all := sim.Permission{Groups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}
	foreign := serviceAccount("foreign", all)
	foreign.Audiences = nil // valid only for the API server
	env := newTokenEnv(t, serviceAccount("robot", all), foreign)
	require.Len(t, env.members(bearer(fakeToken("robot")), "Systems"), 3)
	for name, header := range map[string]http.Header{
		"another audience":              bearer(fakeToken("foreign")),
		"unknown":                       bearer(fakeToken("nobody")),
		"empty":                         bearer(""),
		"huge":                          bearer(strings.Repeat("x", 9<<10)),
		"huge by Basic":                 harness.Basic("x", fakeToken(strings.Repeat("x", 9<<10))),
		"twice":                         {"Authorization": {"Bearer " + fakeToken("robot"), "Bearer " + fakeToken("robot")}},
		"unknown by Basic":              harness.Basic("admin", fakeToken("nobody")),
		"as a session token":            {"X-Auth-Token": {fakeToken("robot")}},
		"with an invalid session token": {"X-Auth-Token": {""}, "Authorization": {"Bearer " + fakeToken("robot")}},
	} {
		require.Equal(t, http.StatusUnauthorized, env.Send(t, header, "GET /redfish/v1/Systems", nil).Status, name)
	}
	a := env.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": "robot", "Password": fakeToken("robot")})
	require.Equal(t, http.StatusUnauthorized, a.Status, "a session would outlive the token")
	require.NotContains(t, env.Log.String(), "eyJ")
	require.Equal(t, http.StatusOK, env.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil).Status, "accounts are unaffected")
}

func TestTokenLoginIsDisabledByDefault(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.cluster.SetUsers(serviceAccount("robot", sim.Permission{Groups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}))
	for scheme, header := range tokenHeaders("robot") {
		require.Equal(t, http.StatusUnauthorized, env.Send(t, header, "GET /redfish/v1/Systems", nil).Status, scheme)
	}
}

func TestIdentitiesAreRevokedWithinThirtySeconds(t *testing.T) {
	t.Parallel()
	permissions := []sim.Permission{allowVerb("list", "virtualmachines"), allowVerb("update", "virtualmachines/stop")}
	tests := map[string]struct {
		remaining  []sim.User
		get, reset int
	}{
		"the account is deleted":            {nil, http.StatusUnauthorized, http.StatusUnauthorized},
		"all permissions are revoked":       {[]sim.User{serviceAccount("robot")}, http.StatusNotFound, http.StatusNotFound},
		"the stop permission is revoked":    {[]sim.User{serviceAccount("robot", permissions[0])}, http.StatusOK, http.StatusForbidden},
		"the token belongs to another user": {[]sim.User{func() sim.User { u := serviceAccount("other"); u.Token = fakeToken("robot"); return u }()}, http.StatusNotFound, http.StatusNotFound},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			env := newTokenEnv(t, serviceAccount("robot", permissions...))
			header := bearer(fakeToken("robot"))
			status := func(request string) int {
				return env.Send(t, header, request, map[string]string{"ResetType": "ForceOff"}).Status
			}
			const get, reset = "GET /redfish/v1/Systems/cp1.node-0", "POST /redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset"
			require.Equal(t, http.StatusOK, status(get))
			require.Equal(t, http.StatusNoContent, status(reset))
			require.Len(t, env.members(header, "Systems"), 3)
			env.cluster.SetUsers(test.remaining...)
			env.clockOffset.Add(int64(30 * time.Second))
			require.Equal(t, test.get, status(get))
			require.Equal(t, test.reset, status(reset))
			if test.get == http.StatusNotFound {
				require.Empty(t, env.members(header, "Systems"))
			}
		})
	}
}

// Access works again once the reviews do.
func TestFailedReviewsDenyAccessWith503(t *testing.T) {
	t.Parallel()
	for name, rule := range map[string]sim.Rule{
		"TokenReview fails":             {Resource: "tokenreviews", Status: http.StatusInternalServerError},
		"SubjectAccessReview fails":     {Resource: "subjectaccessreviews", Status: http.StatusInternalServerError},
		"the connection breaks":         {Group: "authentication.k8s.io", Drop: true},
		"TokenReview is denied":         {Resource: "tokenreviews", Deny: true},
		"SubjectAccessReview is denied": {Resource: "subjectaccessreviews", Deny: true},
	} {
		t.Run(name, func(t *testing.T) {
			env := newTokenEnv(t, serviceAccount("robot", allowVerb("list", "virtualmachines")))
			remove := env.cluster.Faults().Add(rule)
			for _, path := range []string{"Systems", "Systems/cp1.node-0"} {
				a := env.Send(t, bearer(fakeToken("robot")), "GET /redfish/v1/"+path, nil)
				require.Equal(t, http.StatusServiceUnavailable, a.Status, a.Text)
				require.NotEmpty(t, a.Header.Get("Retry-After"))
			}
			require.Equal(t, http.StatusOK, env.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil).Status, "accounts need no cluster")
			remove()
			require.Len(t, env.members(bearer(fakeToken("robot")), "Systems"), 3)
			require.Equal(t, rule.Deny, strings.Contains(env.Log.String(), permissionDeniedMessage))
		})
	}
}

// reviewRecorder records the bodies of TokenReviews and SubjectAccessReviews.
type reviewRecorder struct {
	mu   sync.Mutex
	seen map[string][]string
}

func (c *reviewRecorder) count(kind string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.seen[kind])
}

func (c *reviewRecorder) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripperFunc(func(r *http.Request) (*http.Response, error) {
		for _, kind := range []string{"tokenreviews", "subjectaccessreviews"} {
			if strings.HasSuffix(r.URL.Path, "/"+kind) { // not the reviews of the server's own permissions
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

type roundTripperFunc func(*http.Request) (*http.Response, error)

func (f roundTripperFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func newRecordedTokenEnv(t *testing.T, users ...sim.User) (*tenantEnv, *reviewRecorder) {
	t.Helper()
	env := newTokenEnv(t, users...)
	recorder := &reviewRecorder{seen: map[string][]string{}}
	env.config.Wrap = recorder.wrap
	start := time.Now() // cached reviews expire only when the test moves the clock
	env.config.Now = func() time.Time { return start.Add(time.Duration(env.clockOffset.Load())) }
	env.config.Cluster.ContentType = "application/json" // so that the test can read it
	env.Stop()
	env.Product = Start(t, env.config)
	return env, recorder
}

// Reviews are cached for 20 s, and concurrent first requests share them.
func TestReviewsAreCachedAndCoalesced(t *testing.T) {
	t.Parallel()
	env, reviews := newRecordedTokenEnv(t, serviceAccount("robot", allowVerb("get", "virtualmachines")))
	header := bearer(fakeToken("robot"))
	var group sync.WaitGroup
	for range 64 {
		group.Go(func() {
			if a, err := env.with(header).Send(t.Context(), "GET /redfish/v1/Systems/cp1.node-0", nil); err != nil || a.Status != http.StatusOK {
				t.Error(a.Status, err)
			}
		})
	}
	group.Wait()
	require.Equal(t, 1, reviews.count("tokenreviews"))
	require.Equal(t, 2, reviews.count("subjectaccessreviews"), "list and get")
	for range 20 {
		require.Len(t, env.members(header, "Systems"), 3)
	}
	require.Equal(t, 1, reviews.count("tokenreviews"))
	require.Equal(t, 5, reviews.count("subjectaccessreviews"), "plus all namespaces and the other VMs")
	for range 20 {
		require.Equal(t, http.StatusUnauthorized, env.Send(t, bearer(fakeToken("nobody")), "GET /redfish/v1/Systems", nil).Status)
	}
	require.Equal(t, 2, reviews.count("tokenreviews"), "invalid tokens are cached too")
	for range 5 {
		before := reviews.count("subjectaccessreviews")
		for _, hidden := range []string{"cp1.nothing", "cp1.nobody"} {
			require.Equal(t, http.StatusNotFound, env.Send(t, header, "GET /redfish/v1/Systems/"+hidden, nil).Status)
		}
		require.LessOrEqual(t, reviews.count("subjectaccessreviews"), before+2)
	}
	var review authorizationv1.SubjectAccessReview
	require.NoError(t, json.Unmarshal([]byte(reviews.seen["subjectaccessreviews"][0]), &review))
	require.Equal(t, "system:serviceaccount:tenant:robot", review.Spec.User)
	require.Equal(t, "uid of robot", review.Spec.UID)
	require.Equal(t, []string{"system:serviceaccounts", "system:authenticated"}, review.Spec.Groups)
}

func TestIdentitiesSeeNewVMsAtOnce(t *testing.T) {
	t.Parallel()
	env := newTokenEnv(t, serviceAccount("robot", allowVerb("get", "virtualmachines", "late")))
	header := bearer(fakeToken("robot"))
	const late = "GET /redfish/v1/Systems/cp1.late"
	require.Equal(t, http.StatusNotFound, env.Send(t, header, late, nil).Status)
	vms := env.virt.KubevirtV1().VirtualMachines("cp1")
	vm, err := vms.Get(t.Context(), "node-1", metav1.GetOptions{})
	require.NoError(t, err)
	vm.Name, vm.UID, vm.ResourceVersion = "late", "", ""
	_, err = vms.Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		return env.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.late", nil).Status == http.StatusOK
	})
	require.Equal(t, http.StatusOK, env.Send(t, header, late, nil).Status)
}

func TestAnIdentityWithTheNameOfAnAccountIsNotThatAccount(t *testing.T) {
	t.Parallel()
	robot := serviceAccount("robot", allowVerb("list", "virtualmachines"))
	robot.Name = "installer"
	env := newTokenEnv(t, robot)
	created := env.Do(t, Admin, http.MethodPost, "/redfish/v1/AccountService/Accounts", map[string]string{"UserName": "installer", "Password": "hunter2hunter2", "RoleId": "Administrator"})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	session := env.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": "installer", "Password": "hunter2hunter2"})
	require.Equal(t, http.StatusCreated, session.Status, session.Text)
	header := bearer(fakeToken("robot"))
	require.Empty(t, env.members(header, "AccountService/Accounts"))
	require.Empty(t, env.members(header, "SessionService/Sessions"))
	account := created.Header.Get("Location")
	require.Equal(t, http.StatusNotFound, env.Send(t, header, "PATCH "+account, map[string]string{"Password": "of the attacker"}).Status)
	require.Equal(t, http.StatusNotFound, env.Send(t, header, "DELETE "+session.Header.Get("Location"), nil).Status)
	require.Equal(t, http.StatusOK, env.status("installer", "hunter2hunter2", "Systems"))
}
