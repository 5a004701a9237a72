package redfish_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/crypto/bcrypt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// callers can authenticate by user name alone.
var callers = map[string]auth.Principal{
	"admin":    {User: "admin", Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)},
	"operator": {User: "operator", Role: auth.Operator, Grants: auth.NewGrants("cp1")},
	"reader":   {User: "reader", Role: auth.ReadOnly, Grants: auth.NewGrants("cp2")},
	"norole":   {User: "norole", Grants: auth.NewGrants(auth.AllChassis)},
	"nobody":   {User: "nobody", Role: auth.Operator},
}

// password is every caller's real password.
const password = "correct horse"

var passwordHash = sync.OnceValue(func() auth.Password {
	text, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	if err != nil {
		panic(err)
	}
	hash, err := auth.HashedPassword(string(text))
	if err != nil {
		panic(err)
	}
	return hash
})

// nameAuthenticator admits callers without a password. It delegates other users and sessions.
type nameAuthenticator struct{ *auth.Authenticator }

func (n nameAuthenticator) Authenticate(r *http.Request) (auth.Principal, error) {
	name, _, basic := r.BasicAuth()
	if name == "slow" {
		<-r.Context().Done()
		return auth.Principal{}, fmt.Errorf("verify: %w", r.Context().Err())
	}
	if principal, ok := callers[name]; ok && basic && r.Header["X-Auth-Token"] == nil {
		return principal, nil
	}
	return n.Authenticator.Authenticate(r)
}

// fixedAuthenticator returns one principal without allocating.
type fixedAuthenticator auth.Principal

func (a fixedAuthenticator) Authenticate(*http.Request) (auth.Principal, error) {
	return auth.Principal(a), nil
}

func (fixedAuthenticator) LogIn(*http.Request, string, string) (auth.Opened, error) {
	return auth.Opened{}, auth.ErrUnauthenticated
}

type fakeAccountStore struct {
	stored map[auth.UserName]auth.Account
	report func(map[auth.UserName]auth.Account)
}

func (m *fakeAccountStore) OnChange(report func(map[auth.UserName]auth.Account)) { m.report = report }

func (*fakeAccountStore) Refresh(context.Context) error { return nil }

func (m *fakeAccountStore) Change(_ context.Context, edit func(map[auth.UserName]auth.Account) error) error {
	next := maps.Clone(m.stored)
	if next == nil {
		next = map[auth.UserName]auth.Account{}
	}
	if err := edit(next); err != nil {
		return err
	}
	m.stored = next
	m.report(next)
	return nil
}

// configureAuth creates real accounts for callers.
func configureAuth(o *redfish.Options) {
	clock := func() time.Time { return testTime }
	o.Sessions = auth.NewSessions(auth.SessionOptions{Now: clock})
	authenticator, err := auth.NewAuthenticator(auth.Options{Now: clock, Sessions: o.Sessions})
	if err != nil {
		panic(err)
	}
	o.Accounts = auth.NewAccounts(authenticator, &fakeAccountStore{}, func(err error) { panic(err) })
	var accounts []auth.Account
	for name, principal := range callers {
		if principal.Role != "" {
			accounts = append(accounts, auth.Account{Name: auth.UserName(name), Password: passwordHash(), Role: principal.Role, Grants: principal.Grants})
		}
	}
	if err := o.Accounts.Configure(accounts); err != nil {
		panic(err)
	}
	o.Authenticator = nameAuthenticator{authenticator}
}

func options(backend redfish.Backend) redfish.Options {
	o := redfish.Options{
		Backend: backend, Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(),
		UUID: "92384634-2938-2342-8820-489239905423", Version: "1.2.3",
		Host:         redfish.Host{Name: "bmc.example.test", Addresses: []string{"192.0.2.10/24", "192.0.2.11", "2001:db8::10/64"}, Port: 8443},
		Certificates: testCertificates(), PlatformVersion: func() string { return "v1.9.0" }, Restart: func() {},
		Now:          func() time.Time { return testTime },
		NewRequestID: func() string { return "0123456789abcdef" },
	}
	configureAuth(&o)
	return o
}

// request builds a request from one of callers, or an anonymous one for "".
func request(method, uri, user, body string) *http.Request {
	var content io.Reader
	if body != "" {
		content = strings.NewReader(body)
	}
	r := httptest.NewRequest(method, uri, content)
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	if user != "" {
		r.SetBasicAuth(user, "")
	}
	return r
}

func serve(s http.Handler, r *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}
