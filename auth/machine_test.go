package auth

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

type fakeMachineStore struct {
	report    func([]MachineCredential)
	suspected []string
}

func (s *fakeMachineStore) OnChange(report func([]MachineCredential)) { s.report = report }
func (s *fakeMachineStore) Suspect(machine string)                    { s.suspected = append(s.suspected, machine) }

// lastSegment implements Options.Addressed.
func lastSegment(r *http.Request) string {
	id, _ := strings.CutPrefix(r.URL.Path, "/redfish/v1/Systems/")
	if id == r.URL.Path {
		return ""
	}
	return id
}

func ref(name string) MachineRef {
	return MachineRef{Namespace: "cp1", Name: name, UID: "uid of " + name}
}

func vmCredential(name string, user UserName, p Password) MachineCredential {
	return MachineCredential{Machine: ref(name), User: user, Password: p}
}

// machineEnv is a counting authenticator with per-VM credentials.
type machineEnv struct {
	*Authenticator
	store    *fakeMachineStore
	compares func() int64 // since the previous call
	rounds   func() int64 // likewise
}

func newMachineEnv(t testing.TB, o Options, d *Directory, credentials ...MachineCredential) *machineEnv {
	store := &fakeMachineStore{}
	o.Machines, o.Addressed = store, lastSegment
	a, compares, rounds := newCountingAuth(t, o, d)
	store.report(credentials)
	return &machineEnv{
		a, store,
		func() int64 { return compares.Swap(0) }, func() int64 { return rounds.Swap(0) },
	}
}

func vmRequest(t testing.TB, user, password, machine string) *http.Request {
	path := "/redfish/v1/Systems"
	if machine != "" {
		path += "/" + machine
	}
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil)
	r.SetBasicAuth(user, password)
	return r
}

// visibleVMs returns the names of the granted VMs, or false if the credential is rejected.
func (a *machineEnv) visibleVMs(t testing.TB, user, password, machine string) ([]string, bool) {
	principal, err := a.Authenticate(vmRequest(t, user, password, machine))
	if err != nil {
		require.ErrorIs(t, err, ErrUnauthenticated)
		return nil, false
	}
	return vmNames(principal.Grants), true
}

func vmNames(g Grants) []string {
	var names []string
	for _, m := range g.Machines() {
		names = append(names, m.Name)
	}
	return names
}

// vmCredentials returns a hashed admin password pw-N for each VM mN.
func vmCredentials(t testing.TB, machines int) []MachineCredential {
	var all []MachineCredential
	for i := range machines {
		all = append(all, vmCredential(fmt.Sprint("m", i), "admin", hashed(t, fmt.Sprint("pw-", i), bcrypt.MinCost)))
	}
	return all
}

func TestCredentialGrantsMatchingVMs(t *testing.T) {
	shared := plain(t, "shared")
	a := newMachineEnv(t, Options{}, directory(t, operator(plain(t, "pw-A")), Account{Name: "admin", Password: plain(t, "account"), Role: ReadOnly}),
		vmCredential("a", "admin", hashed(t, "pw-a", bcrypt.MinCost)),
		vmCredential("b", "admin", hashed(t, "pw-b", bcrypt.MinCost)),
		vmCredential("c", "admin", shared), vmCredential("d", "admin", shared),
		vmCredential("e", "other", shared),
		vmCredential("f", "admin", hashed(t, "pw-a", bcrypt.MinCost)),
		vmCredential("a", "second", plain(t, "pw-2")),
	)
	tests := map[string]struct {
		user, password, machine string
		want                    []string
	}{
		"own VM":                           {"admin", "pw-b", "cp1.b", []string{"b"}},
		"own VM by bare name":              {"admin", "pw-b", "b", []string{"b"}},
		"no target":                        {"admin", "pw-b", "", []string{"b"}},
		"another VM":                       {"admin", "pw-b", "cp1.a", []string{"b"}},
		"missing VM":                       {"admin", "pw-b", "cp1.nothing", []string{"b"}},
		"the same password in two hashes":  {"admin", "pw-a", "", []string{"a", "f"}},
		"the same password, with a target": {"admin", "pw-a", "cp1.f", []string{"a", "f"}},
		"plain on two machines":            {"admin", "shared", "", []string{"c", "d"}},
		"another user with that password":  {"other", "shared", "", []string{"e"}},
		"a second user of one machine":     {"second", "pw-2", "cp1.a", []string{"a"}},
		"a wrong password":                 {"admin", "pw-c", "cp1.a", nil},
		"no password":                      {"admin", "", "cp1.a", nil},
		"another user's password":          {"second", "pw-a", "cp1.a", nil},
		"principal name as login":          {"admin@cp1.a", "pw-a", "cp1.a", nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			for range 2 { // the second time from the cache
				visible, ok := a.visibleVMs(t, test.user, test.password, test.machine)
				require.Equal(t, test.want != nil, ok)
				require.Equal(t, test.want, visible)
			}
		})
	}

	principal, err := a.Authenticate(vmRequest(t, "admin", "pw-a", "cp1.a"))
	require.NoError(t, err)
	require.Equal(t, Principal{User: "admin@cp1.a", Role: Operator, Grants: NewMachineGrants(ref("a"), ref("f"))}, principal, "a distinct name and no service-wide access")
	principal, err = a.Authenticate(vmRequest(t, "admin", "account", "cp1.a"))
	require.NoError(t, err)
	require.Equal(t, Principal{User: "admin", Role: ReadOnly, Grants: NewGrants()}, principal, "the account of the same name is separate")
}

func TestVMCredentialIsVerifiedOnce(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{}, vmCredentials(t, maxCompared)...)
	_, ok := a.visibleVMs(t, "admin", "pw-1", "cp1.m1")
	require.True(t, ok)
	require.Positive(t, a.compares())
	for _, machine := range []string{"cp1.m1", "", "cp1.m0", "cp1.nothing"} {
		visible, ok := a.visibleVMs(t, "admin", "pw-1", machine)
		require.True(t, ok)
		require.Equal(t, []string{"m1"}, visible)
	}
	require.Zero(t, a.compares())
}

// A failed login costs the same whether or not the user and VM exist.
func TestTimingDoesNotRevealVMs(t *testing.T) {
	tests := map[string][]MachineCredential{
		"hashes":                {vmCredential("a", "admin", hashed(t, "x", 6)), vmCredential("b", "admin", hashed(t, "y", bcrypt.MinCost)), vmCredential("c", "admin", plain(t, "z"))},
		"plaintext":             {vmCredential("a", "admin", plain(t, "x"))},
		"more than maxCompared": vmCredentials(t, maxCompared+1),
	}
	for name, credentials := range tests {
		t.Run(name, func(t *testing.T) {
			a := newMachineEnv(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))), credentials...)
			want := int64(0)
			for _, user := range []string{"admin", "nobody", "operator1"} {
				for _, machine := range []string{"", "cp1.a", "cp1.c", "cp1.m1", "a", "cp1.nothing"} {
					_, ok := a.visibleVMs(t, user, "wrong", machine)
					require.False(t, ok)
					rounds := a.rounds()
					if want == 0 {
						want = rounds
					}
					require.Equal(t, want, rounds, "%s at %s", user, machine)
				}
			}
			require.LessOrEqual(t, a.compares(), int64(18*3*(maxCompared+2)), "padding included")
		})
	}
}

func TestOnlyTargetVMIsComparedAmongManyHashes(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{}, vmCredentials(t, 3*maxCompared)...)
	_, ok := a.visibleVMs(t, "admin", "pw-7", "")
	require.False(t, ok, "too many hashes to search without a target")
	require.LessOrEqual(t, a.compares(), int64(maxCompared+2))
	visible, ok := a.visibleVMs(t, "admin", "pw-7", "cp1.m7")
	require.True(t, ok)
	require.Equal(t, []string{"m7"}, visible)
	require.LessOrEqual(t, a.compares(), int64(maxCompared+2))
	visible, ok = a.visibleVMs(t, "admin", "pw-7", "")
	require.True(t, ok, "now cached")
	require.Equal(t, []string{"m7"}, visible)
	require.Zero(t, a.compares())
	for _, other := range []string{"cp1.m8", "cp1.nothing"} {
		for range 2 {
			visible, ok = a.visibleVMs(t, "admin", "pw-7", other)
			require.True(t, ok)
			require.Equal(t, []string{"m7"}, visible)
		}
		require.EqualValues(t, 1, a.compares(), "the same cost for an existing and a missing VM")
	}
}

func TestVMCredentialChangesApplyImmediately(t *testing.T) {
	others := vmCredentials(t, 2*maxCompared)
	hash := hashed(t, "pw-A", bcrypt.MinCost)
	cred, rehashed := vmCredential("mine", "admin", hash), vmCredential("mine", "admin", hashed(t, "pw-A", bcrypt.MinCost))
	recreated := cred
	recreated.Machine.UID = "another"
	tests := map[string]struct {
		after       []MachineCredential
		want        []string
		wantCompare bool
	}{
		"removed":                      {nil, nil, true},
		"another password":             {[]MachineCredential{vmCredential("mine", "admin", hashed(t, "pw-B", bcrypt.MinCost))}, nil, true},
		"another user":                 {[]MachineCredential{vmCredential("mine", "root", hash)}, nil, true},
		"the same in another hash":     {[]MachineCredential{rehashed}, []string{"mine"}, true},
		"one more machine":             {[]MachineCredential{cred, vmCredential("new", "admin", hash)}, []string{"mine", "new"}, false},
		"one more VM, in plaintext":    {[]MachineCredential{cred, vmCredential("new", "admin", plain(t, "pw-A"))}, []string{"mine", "new"}, false},
		"new VM with another password": {[]MachineCredential{cred, vmCredential("new", "admin", plain(t, "pw-C"))}, []string{"mine"}, false},
		"new VM with another user":     {[]MachineCredential{cred, vmCredential("new", "root", plain(t, "pw-A"))}, []string{"mine"}, false},
		"recreated VM":                 {[]MachineCredential{recreated}, []string{"mine"}, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			a := newMachineEnv(t, Options{}, &Directory{}, append([]MachineCredential{cred}, others...)...)
			_, ok := a.visibleVMs(t, "admin", "pw-A", "cp1.mine")
			require.True(t, ok)
			a.compares()
			a.store.report(append(test.after, others...))
			visible, _ := a.visibleVMs(t, "admin", "pw-A", "cp1.mine")
			require.Equal(t, test.want, visible)
			require.Equal(t, test.wantCompare, a.compares() > 0)
		})
	}
}

// A lockout of the user name prevents the new comparison, but not access to the VM in the URI.
func TestCachedCredentialIsComparedWithNewHashes(t *testing.T) {
	cred := vmCredential("mine", "admin", hashed(t, "pw-A", bcrypt.MinCost))
	for name, lock := range map[string]bool{"free": false, "locked out": true} {
		t.Run(name, func(t *testing.T) {
			a := newMachineEnv(t, Options{}, &Directory{}, cred)
			_, ok := a.visibleVMs(t, "admin", "pw-A", "")
			require.True(t, ok)
			if lock {
				for i := range LockoutThreshold {
					_, ok := a.visibleVMs(t, "admin", fmt.Sprint("wrong", i), "")
					require.False(t, ok)
				}
			}
			a.store.report([]MachineCredential{cred, vmCredential("new", "admin", hashed(t, "pw-A", bcrypt.MinCost))})
			visible, ok := a.visibleVMs(t, "admin", "pw-A", "cp1.mine")
			require.True(t, ok)
			if lock {
				require.Equal(t, []string{"mine"}, visible)
			} else {
				require.Equal(t, []string{"mine", "new"}, visible)
			}
		})
	}
}

// Per-VM users of the same name are different owners if their passwords cover different VMs.
func TestOwnerDependsOnGrants(t *testing.T) {
	both := hashed(t, "shared", bcrypt.MinCost)
	one, two := vmCredential("one", "admin", both), vmCredential("two", "admin", both)
	a := newMachineEnv(t, Options{}, &Directory{}, one, two)
	owner := func(password string) Owner {
		principal, err := a.Authenticate(vmRequest(t, "admin", password, "cp1.one"))
		require.NoError(t, err)
		require.Equal(t, UserName("admin@cp1.one"), principal.User)
		return principal.Owner()
	}
	opened := logInAs(t, a, "admin", "shared")
	before := owner("shared")
	require.Equal(t, before, opened.Session.Owner)
	require.Equal(t, before, a.sessions.List()[0].Owner)
	a.store.report([]MachineCredential{vmCredential("one", "admin", plain(t, "new")), two})
	require.NotEqual(t, before, owner("new"))
	principal, err := a.Authenticate(withToken(t, opened.Token))
	require.NoError(t, err)
	require.NotEqual(t, owner("new"), principal.Owner(), "the old session still covers the other VM")

	a.store.report([]MachineCredential{one, two, vmCredential("one", "admin", plain(t, "second"))})
	require.NotEqual(t, before, owner("second"), "a second password that covers fewer VMs")
	require.Equal(t, Owner("jane"), (&Principal{User: "jane"}).Owner())
	require.Equal(t, Owner("cluster:jane@example.test"), (&Principal{User: "cluster:jane@example.test", Identity: &Identity{}, Grants: NewMachineGrants(ref("one"))}).Owner())
}

func logInAs(t testing.TB, a *machineEnv, user, password string) Opened {
	opened, err := a.LogIn(httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/redfish/v1/SessionService/Sessions", nil), user, password)
	require.NoError(t, err)
	return opened
}

func (a *machineEnv) sessionVMs(t testing.TB, token string) []string {
	principal, err := a.Authenticate(withToken(t, token))
	if err != nil {
		require.ErrorIs(t, err, ErrUnauthenticated)
		return nil
	}
	return vmNames(principal.Grants)
}

func TestSessionTracksVMCredentials(t *testing.T) {
	one, two := vmCredential("one", "admin", hashed(t, "pw-A", bcrypt.MinCost)), vmCredential("two", "admin", hashed(t, "pw-A", bcrypt.MinCost))
	third, foreign := vmCredential("three", "admin", plain(t, "pw-A")), vmCredential("foreign", "admin", plain(t, "pw-F"))
	a := newMachineEnv(t, Options{}, &Directory{}, one, two, third, foreign)
	opened := logInAs(t, a, "admin", "pw-A")
	require.Equal(t, UserName("admin@cp1.one"), opened.Who.User)
	require.Equal(t, []string{"one", "three", "two"}, a.sessionVMs(t, opened.Token))
	a.compares()
	principal, err := a.Authenticate(withToken(t, opened.Token))
	require.NoError(t, err)
	require.Equal(t, opened.Who, principal)

	steps := []struct {
		name  string
		after []MachineCredential
		want  []string
	}{
		{"one password changed", []MachineCredential{vmCredential("one", "admin", plain(t, "pw-B")), two, third, foreign}, []string{"three", "two"}},
		{"new VM with a known password", []MachineCredential{two, third, vmCredential("four", "admin", plain(t, "pw-A")), foreign}, []string{"four", "three", "two"}},
		{"all are gone", []MachineCredential{foreign}, nil},
		{"the user is gone", nil, nil},
		{"one is back, but the session has ended", []MachineCredential{two}, nil},
	}
	for _, step := range steps {
		a.store.report(step.after)
		require.Equal(t, step.want, a.sessionVMs(t, opened.Token), step.name)
	}
	require.Zero(t, a.compares(), "sessions compare no hashes")
}

func TestPerVMSessionSurvivesRestart(t *testing.T) {
	s := &sharedStore{}
	credentials := []MachineCredential{vmCredential("one", "admin", hashed(t, "pw-A", bcrypt.MinCost)), vmCredential("two", "admin", plain(t, "pw-A")), vmCredential("three", "admin", plain(t, "pw-B"))}
	a := newMachineEnv(t, Options{Sessions: NewSessions(SessionOptions{Store: s.replica()})}, &Directory{}, credentials...)
	opened := logInAs(t, a, "admin", "pw-A")
	b := newMachineEnv(t, Options{Sessions: NewSessions(SessionOptions{Store: s.replica()})}, &Directory{}, credentials...)
	require.Equal(t, []string{"one", "two"}, b.sessionVMs(t, opened.Token))
	require.Len(t, b.sessions.List(), 1)
	b.store.report(nil)
	require.Empty(t, b.sessions.List(), "nobody can use it")
}

type fakeFreshness struct {
	stale, used bool
	renewed     int
	onRenew     func()
}

func (f *fakeFreshness) Use() bool { f.used = true; return !f.stale }
func (f *fakeFreshness) Renew(ctx context.Context) error {
	f.stale = false
	f.renewed++
	f.onRenew()
	return ctx.Err()
}

func TestStaleCredentialIsRefreshedBeforeUse(t *testing.T) {
	for _, method := range []string{"Basic", "a token"} {
		for name, revoked := range map[string]bool{"still valid": false, "revoked": true} {
			t.Run(method+", "+name, func(t *testing.T) {
				f := &fakeFreshness{onRenew: func() {}}
				cred := vmCredential("mine", "admin", plain(t, "pw-A"))
				cred.Fresh = f
				a := newMachineEnv(t, Options{}, &Directory{}, cred)
				r := vmRequest(t, "admin", "pw-A", "cp1.mine")
				if method == "a token" {
					r = withToken(t, logInAs(t, a, "admin", "pw-A").Token)
				}
				_, err := a.Authenticate(r)
				require.NoError(t, err)
				require.True(t, f.used)
				require.Zero(t, f.renewed)
				f.stale, f.onRenew = true, func() {
					if revoked {
						a.store.report(nil)
					}
				}
				_, err = a.Authenticate(r)
				require.Equal(t, 1, f.renewed)
				if revoked {
					require.ErrorIs(t, err, ErrUnauthenticated)
					return
				}
				require.NoError(t, err)
			})
		}
	}
}

func TestInvalidVMCredentialsAreSkipped(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{},
		vmCredential("a", "admin@cp1.b", plain(t, "pw")), vmCredential("b", "", plain(t, "pw")), vmCredential("c", "admin", Password{}),
		vmCredential("d", "admin", Password{hash: "x", cost: MaxMachineHashCost + 1}), vmCredential("e", "admin", plain(t, "pw")),
	)
	visible, ok := a.visibleVMs(t, "admin", "pw", "")
	require.True(t, ok)
	require.Equal(t, []string{"e"}, visible)
	for _, user := range []string{"admin@cp1.b", ""} {
		_, ok := a.visibleVMs(t, user, "pw", "")
		require.False(t, ok)
	}
}

func TestMachineGrants(t *testing.T) {
	g := NewMachineGrants(ref("b"), ref("a"), ref("b"))
	require.Equal(t, []MachineRef{ref("a"), ref("b")}, g.Machines())
	require.True(t, g.HasMachine(ref("a")))
	require.True(t, g.HasIn("cp1"))
	require.False(t, g.HasIn("cp2"))
	require.False(t, g.HasMachine(MachineRef{Namespace: "cp1", Name: "a", UID: "recreated"}))
	require.False(t, g.Has("cp1"))
	require.False(t, g.All())
	require.Empty(t, g.Names())
	keys := map[string]bool{}
	for _, other := range []Grants{g, {}, NewGrants("a"), NewGrants(AllChassis), NewMachineGrants(ref("a")), NewMachineGrants(ref("b"))} {
		keys[other.Key()] = true
	}
	require.Len(t, keys, 6)
}

// Otherwise rereading a Secret would count someone else's failed login twice.
func TestUnchangedReportDoesNotRestartVerification(t *testing.T) {
	a, compares, _ := newCountingAuth(t, Options{}, directory(t, Account{Name: "plain", Password: plain(t, "opaque"), Role: ReadOnly}))
	compare := a.compare
	a.compare = func(hash, password []byte) error {
		a.setMachines(nil)
		return compare(hash, password)
	}
	_, err := a.Authenticate(vmRequest(t, "plain", "wrong", ""))
	require.ErrorIs(t, err, ErrUnauthenticated)
	require.EqualValues(t, 1, compares.Load())
}
