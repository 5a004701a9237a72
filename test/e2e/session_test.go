package e2e

import (
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stmcginnis/gofish"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

const (
	sessionsURI     = "/redfish/v1/SessionService/Sessions"
	accountsURI     = "/redfish/v1/AccountService/Accounts"
	serverNamespace = "kubevirt-redfish"
)

// startReplicas starts servers that share sessions and accounts through one simulator.
func startReplicas(t *testing.T, count int) ([]*Product, Config) {
	t.Helper()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet()})
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	_, err = client.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: serverNamespace}}, metav1.CreateOptions{})
	require.NoError(t, err)
	users := []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis), User(t, Operator, auth.Operator, "cp1")}
	c := Config{Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: users, Namespace: serverNamespace}
	products := make([]*Product, count)
	for i := range products {
		products[i] = Start(t, c)
	}
	return products, c
}

func startOneReplica(t *testing.T) *Product {
	t.Helper()
	products, _ := startReplicas(t, 1)
	return products[0]
}

type session struct{ token, uri string }

func logIn(t *testing.T, p *Product, user auth.UserName, password string) session {
	t.Helper()
	a := p.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": string(user), "Password": password})
	require.Equal(t, http.StatusCreated, a.Status, a.Text)
	return session{a.Header.Get("X-Auth-Token"), a.Header.Get("Location")}
}

func (s session) header() http.Header { return http.Header{"X-Auth-Token": {s.token}} }

// status returns the status of a GET with the session's token.
func (s session) status(t *testing.T, p *Product, path string) int {
	t.Helper()
	return p.Send(t, s.header(), "GET "+path, nil).Status
}

func TestGofishWorksWithSessions(t *testing.T) {
	t.Parallel()
	p := startOneReplica(t)
	client, err := gofish.ConnectContext(t.Context(), gofish.ClientConfig{
		Endpoint: p.URL, Username: string(Operator), Password: Password, HTTPClient: p.Client(),
	})
	require.NoError(t, err)
	systems, err := client.Service.Systems()
	require.NoError(t, err)
	require.NotEmpty(t, systems)
	service, err := client.Service.SessionService()
	require.NoError(t, err)
	require.Equal(t, auth.DefaultSessionTimeout, time.Duration(service.SessionTimeout)*time.Second)
	open, err := service.Sessions()
	require.NoError(t, err)
	require.Len(t, open, 1)
	require.Equal(t, string(Operator), open[0].UserName)
	client.Logout()
	require.Empty(t, p.Get(t, Operator, sessionsURI)["Members"])
	_, err = gofish.ConnectContext(t.Context(), gofish.ClientConfig{Endpoint: p.URL, Username: string(Operator), Password: "wrong", HTTPClient: p.Client()})
	require.Error(t, err)
}

func TestGofishManagesAccounts(t *testing.T) {
	t.Parallel()
	p := startOneReplica(t)
	client := p.Gofish(t, Admin)
	service, err := client.Service.AccountService()
	require.NoError(t, err)
	account, err := service.CreateAccount("installer", "hUPgd9Z4", "Operator")
	require.NoError(t, err)
	require.Equal(t, "installer", account.UserName)
	logIn(t, p, "installer", "hUPgd9Z4")
	require.Error(t, func() error { _, err := service.CreateAccount("installer", "hUPgd9Z4", "Operator"); return err }())
	all, err := service.Accounts()
	require.NoError(t, err)
	require.Len(t, all, 3)
	for _, a := range all {
		role, err := a.Role()
		require.NoError(t, err)
		require.Equal(t, a.RoleID, role.ID)
	}
	require.Equal(t, http.StatusNoContent, p.Do(t, Admin, http.MethodDelete, accountsURI+"/installer", nil).Status)
}

// A logout also applies to all replicas.
func TestSessionsAreValidOnAllReplicasAndOverARestart(t *testing.T) {
	t.Parallel()
	three, config := startReplicas(t, 3)
	a, b, c := three[0], three[1], three[2]
	s := logIn(t, a, Operator, Password)
	for range 5 {
		for _, p := range []*Product{b, a, c} {
			require.Equal(t, http.StatusOK, s.status(t, p, "/redfish/v1/Systems/cp1.node-0"))
		}
	}
	b.Stop()
	c.Stop()
	restarted := Start(t, config)
	require.Equal(t, http.StatusOK, s.status(t, restarted, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusNoContent, restarted.Send(t, s.header(), "DELETE "+s.uri, nil).Status)
	require.Equal(t, http.StatusUnauthorized, s.status(t, restarted, "/redfish/v1/Systems"))
	harness.Eventually(t, func() bool { return s.status(t, a, "/redfish/v1/Systems") == http.StatusUnauthorized })
}

func TestConcurrentLoginsAndLogouts(t *testing.T) {
	// Not parallel: the clients queue for one Secret, and other tests would use up their request deadline.
	both, _ := startReplicas(t, 2)
	var clients sync.WaitGroup
	for i := range tier.Size(8, 50) {
		clients.Go(func() {
			for n := range 4 {
				p := both[(i+n)%2]
				a := p.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": string(Operator), "Password": Password})
				if a.Status != http.StatusCreated {
					t.Error(a.Status, a.Text)
					return
				}
				s := session{a.Header.Get("X-Auth-Token"), a.Header.Get("Location")}
				for _, request := range []string{"GET /redfish/v1/Systems/cp1.node-0", "GET " + s.uri, "DELETE " + s.uri} {
					if a := p.Send(t, s.header(), request, nil); a.Status != http.StatusOK && a.Status != http.StatusNoContent {
						t.Error(request, a.Status, a.Text)
					}
				}
				if status := s.status(t, p, "/redfish/v1/Systems"); status != http.StatusUnauthorized {
					t.Error("after logout", status)
				}
			}
		})
	}
	clients.Wait()
	for _, p := range both {
		harness.Eventually(t, func() bool { return len(p.Get(t, Admin, sessionsURI)["Members"].([]any)) == 0 }, "no session is left")
	}
}

func TestAChangedPasswordEndsSessionsOnAllReplicas(t *testing.T) {
	t.Parallel()
	both, _ := startReplicas(t, 2)
	a, b := both[0], both[1]
	created := a.Do(t, Admin, http.MethodPost, accountsURI, map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "Operator"})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	harness.Eventually(t, func() bool { return b.Do(t, Admin, http.MethodGet, accountsURI+"/made", nil).Status == http.StatusOK })
	s := logIn(t, b, "made", "pw-A-long")
	require.Equal(t, http.StatusOK, s.status(t, a, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusOK, b.Do(t, Admin, http.MethodPatch, accountsURI+"/made", map[string]string{"Password": "pw-B-long"}).Status)
	require.Equal(t, http.StatusUnauthorized, s.status(t, b, "/redfish/v1/Systems"))
	harness.Eventually(t, func() bool { return s.status(t, a, "/redfish/v1/Systems") == http.StatusUnauthorized })
	logIn(t, b, "made", "pw-B-long")
}

func TestLoginTakesOneAPIRequestAndReadsNone(t *testing.T) {
	t.Parallel()
	p := startOneReplica(t)
	logIn(t, p, Operator, Password) // creates the Secret
	before := p.Calls.Load()
	s := logIn(t, p, Operator, Password)
	require.Equal(t, before+1, p.Calls.Load())
	for range 100 {
		require.Equal(t, http.StatusOK, s.status(t, p, "/redfish/v1/Systems/cp1.node-0"))
	}
	require.Equal(t, before+1, p.Calls.Load())
}

func TestSessionLimitIsPerUser(t *testing.T) {
	tier.Full(t, "500 logins")
	t.Parallel()
	p := startOneReplica(t)
	admin := logIn(t, p, Admin, Password)
	for range 500 {
		logIn(t, p, Operator, Password)
	}
	last := logIn(t, p, Operator, Password)
	require.Equal(t, http.StatusOK, last.status(t, p, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusOK, admin.status(t, p, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusOK, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil).Status)
	require.Len(t, p.Get(t, Admin, sessionsURI)["Members"], 201, "at most 200 sessions per user")
}

func TestCommonBMCDefaultPasswordsAreRejected(t *testing.T) {
	t.Parallel()
	p := startOneReplica(t)
	for user, password := range map[string]string{"admin": "password", "root": "calvin", "ADMIN": "ADMIN", "Administrator": "admin"} {
		a := p.Send(t, nil, "POST "+sessionsURI, map[string]string{"UserName": user, "Password": password})
		require.Equal(t, http.StatusUnauthorized, a.Status)
		require.NotEmpty(t, a.Header.Get("WWW-Authenticate"))
	}
	require.Len(t, p.Log.Records("audit"), 4, "each failed login is audited")
}

func TestLaggingReplicaChangesWhatAnotherHasJustCreated(t *testing.T) {
	t.Parallel()
	products, c := startReplicas(t, 1)
	c.Wrap = func(next http.RoundTripper) http.RoundTripper { return secretsUnwatched{next} }
	a, b := products[0], Start(t, c)
	for _, create := range []struct {
		path string
		body map[string]any
	}{
		{sessionsURI, map[string]any{"UserName": Operator, "Password": Password}},
		{accountsURI, map[string]any{"UserName": "made", "Password": "pw-A-long", "RoleId": "ReadOnly"}},
		{"/redfish/v1/EventService/Subscriptions", map[string]any{"Destination": "http://127.0.0.1:1/events", "Protocol": "Redfish"}},
	} {
		created := a.Do(t, Admin, http.MethodPost, create.path, create.body)
		require.Equal(t, http.StatusCreated, created.Status, created.Text)
		deleted := b.Do(t, Admin, http.MethodDelete, created.Header.Get("Location"), nil)
		require.Equal(t, http.StatusNoContent, deleted.Status, "%s: %s", create.path, deleted.Text)
	}
}

func TestLaggingReplicaDisablesAnAccountForGood(t *testing.T) {
	t.Parallel()
	products, c := startReplicas(t, 1)
	c.Wrap = func(next http.RoundTripper) http.RoundTripper { return secretsUnwatched{next} }
	a, lagging := products[0], Start(t, c)
	create := func(header http.Header, path string, body map[string]any) http.Header {
		created := a.Send(t, header, "POST "+path, body)
		require.Equal(t, http.StatusCreated, created.Status, created.Text)
		return created.Header
	}
	create(BasicHeader(Admin), accountsURI, map[string]any{"UserName": "made", "Password": Password, "RoleId": "Administrator"})
	session := create(nil, sessionsURI, map[string]any{"UserName": "made", "Password": Password})
	subscription := create(BasicHeader("made"), "/redfish/v1/EventService/Subscriptions", map[string]any{"Destination": "http://127.0.0.1:1/events", "Protocol": "Redfish"})
	for _, enabled := range []bool{false, true} {
		changed := lagging.Do(t, Admin, http.MethodPatch, accountsURI+"/made", map[string]any{"Enabled": enabled})
		require.Equal(t, http.StatusOK, changed.Status, changed.Text)
	}
	poll.Until(t, func() bool {
		return a.Do(t, Admin, http.MethodGet, session.Get("Location"), nil).Status == http.StatusNotFound &&
			a.Do(t, Admin, http.MethodGet, subscription.Get("Location"), nil).Status == http.StatusNotFound &&
			a.Do(t, "made", http.MethodGet, accountsURI+"/made", nil).Status == http.StatusOK
	}, harness.Timeout, 100*time.Millisecond)
	require.Equal(t, http.StatusUnauthorized, a.Send(t, http.Header{"X-Auth-Token": session["X-Auth-Token"]}, "GET "+sessionsURI, nil).Status)
}

// secretsUnwatched blocks the watches of Secrets.
type secretsUnwatched struct{ next http.RoundTripper }

func (s secretsUnwatched) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasSuffix(r.URL.Path, "/secrets") && r.URL.Query().Get("watch") == "true" {
		if r.URL.Query().Has("sendInitialEvents") { // the client falls back to a list
			return nil, errors.ErrUnsupported
		}
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	return s.next.RoundTrip(r)
}
