package auth

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

func TestSessionTokenLifecycle(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	opened := logIn(t, a)
	raw, err := base64.RawURLEncoding.DecodeString(opened.Token)
	require.NoError(t, err)
	require.Len(t, raw, 32)
	require.NotContains(t, fmt.Sprintf("%+v %s", opened.Session, opened.Session.Token), opened.Token, "the token is not stored")

	principal, err := a.Authenticate(withToken(t, opened.Token))
	require.NoError(t, err)
	require.Equal(t, Principal{User: "operator1", Role: Operator, Grants: NewGrants("lab"), Session: opened.Session.ID}, principal)

	require.NotEqual(t, opened.Token, logIn(t, a).Token)
	require.NoError(t, a.sessions.Close(t.Context(), opened.Session.ID))
	_, err = a.Authenticate(withToken(t, opened.Token))
	require.ErrorIs(t, err, ErrUnauthenticated)
	require.NoError(t, a.sessions.Close(t.Context(), opened.Session.ID), "Close is idempotent")
}

func TestOnlyOpenTokensAuthenticate(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	opened := logIn(t, a)
	tests := map[string]struct {
		header http.Header
		ok     bool
	}{
		"the token":                 {http.Header{"X-Auth-Token": {opened.Token}}, true},
		"with invalid Basic":        {http.Header{"X-Auth-Token": {opened.Token}, "Authorization": request(t, "operator1", "no").Header["Authorization"]}, true},
		"unknown, with valid Basic": {http.Header{"X-Auth-Token": {strings.Repeat("A", tokenLength)}, "Authorization": request(t, "operator1", "pw-A").Header["Authorization"]}, false},
		"empty, with valid Basic":   {http.Header{"X-Auth-Token": {""}, "Authorization": request(t, "operator1", "pw-A").Header["Authorization"]}, false},
		"twice":                     {http.Header{"X-Auth-Token": {opened.Token, opened.Token}}, false},
		"cut short":                 {http.Header{"X-Auth-Token": {opened.Token[1:]}}, false},
		"with a space":              {http.Header{"X-Auth-Token": {opened.Token + " "}}, false},
		"very long":                 {http.Header{"X-Auth-Token": {strings.Repeat("x", 100_000)}}, false},
		"its hash":                  {http.Header{"X-Auth-Token": {base64.RawURLEncoding.EncodeToString(opened.Session.Token[:])}}, false},
		"the session's id":          {http.Header{"X-Auth-Token": {string(opened.Session.ID)}}, false},
		"as Bearer":                 {http.Header{"Authorization": {"Bearer " + opened.Token}}, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			r := request(t, "", "")
			r.Header = test.header
			_, err := a.Authenticate(r)
			if test.ok {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, ErrUnauthenticated)
		})
	}
}

func TestLoginIsVerifiedLikeBasic(t *testing.T) {
	a, compares, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	_, err := a.Authenticate(request(t, "operator1", "pw-A"))
	require.NoError(t, err)
	logIn(t, a)
	require.EqualValues(t, 1, compares.Load(), "login shares Basic's cache")
	for _, wrong := range [][2]string{{"operator1", "pw-B"}, {"operator1", ""}, {"", "pw-A"}, {"nobody", "pw-A"}, {"operator1:pw-A", ""}, {"operator1", strings.Repeat("x", 5000)}} {
		_, err := a.LogIn(request(t, "", ""), wrong[0], wrong[1])
		require.ErrorIs(t, err, ErrUnauthenticated, wrong)
	}
	require.Len(t, a.sessions.List(), 1)
}

func TestSessionsEndWithTheirAccount(t *testing.T) {
	hash := hashed(t, "pw-A", bcrypt.MinCost)
	disabled, demoted := operator(hash), operator(hash)
	disabled.Disabled, demoted.Role = true, ReadOnly
	tests := map[string]struct {
		after []Account
		ok    bool
	}{
		"removed":          {nil, false},
		"disabled":         {[]Account{disabled}, false},
		"password changed": {[]Account{operator(hashed(t, "pw-B", bcrypt.MinCost))}, false},
		"rehashed":         {[]Account{operator(hashed(t, "pw-A", bcrypt.MinCost))}, false},
		"another role":     {[]Account{demoted}, true},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			s := &sharedStore{}
			a := newReplica(t, s, 0)
			a.SetDirectory(directory(t, operator(hash)))
			opened := logIn(t, a)
			_, err := a.Authenticate(withToken(t, opened.Token))
			require.NoError(t, err)
			a.SetDirectory(directory(t, test.after...))
			restarted := newReplica(t, s, 0)
			restarted.SetDirectory(directory(t, test.after...))
			for _, a := range []*Authenticator{a, restarted} {
				principal, err := a.Authenticate(withToken(t, opened.Token))
				if !test.ok {
					require.ErrorIs(t, err, ErrUnauthenticated)
					continue
				}
				require.NoError(t, err)
				require.Equal(t, ReadOnly, principal.Role, "the current role applies")
			}
		})
	}
}

// A new token works despite replication lag. An unknown one is waited for only once.
func TestTokenWorksOnEveryReplica(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{lag: 50 * time.Millisecond}
		a, b := newReplica(t, s, time.Second), newReplica(t, s, time.Second)
		opened := logIn(t, a)
		for range 3 {
			for _, replica := range []*Authenticator{b, a} {
				_, err := replica.Authenticate(withToken(t, opened.Token))
				require.NoError(t, err)
			}
		}
		start := time.Now()
		require.NoError(t, b.sessions.Close(t.Context(), opened.Session.ID))
		_, err := b.Authenticate(withToken(t, opened.Token))
		require.ErrorIs(t, err, ErrUnauthenticated)
		require.Zero(t, time.Since(start), "nobody waits for a session that has ended")
		time.Sleep(s.lag)
		synctest.Wait()
		_, err = a.Authenticate(withToken(t, opened.Token))
		require.ErrorIs(t, err, ErrUnauthenticated)

		for _, wait := range []time.Duration{time.Second, 0} { // an unknown token, twice
			start = time.Now()
			_, err = b.Authenticate(withToken(t, strings.Repeat("A", tokenLength)))
			require.ErrorIs(t, err, ErrUnauthenticated)
			require.Equal(t, wait, time.Since(start))
		}
	})
}

func TestUnknownTokenWaitersAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newReplica(t, &sharedStore{}, time.Second)
		start := time.Now()
		var group sync.WaitGroup
		var immediate int
		var mu sync.Mutex
		for i := range 10 * maxTokenWaiters {
			group.Go(func() {
				_, err := a.Authenticate(withToken(t, fmt.Sprintf("%043d", i)))
				mu.Lock()
				defer mu.Unlock()
				if errors.Is(err, ErrBusy) && time.Since(start) == 0 {
					immediate++
				}
			})
		}
		group.Wait()
		require.Equal(t, 9*maxTokenWaiters, immediate)
	})
}

func newRefreshingReplica(t *testing.T, s *sharedStore) (*Authenticator, *replica) {
	store := s.replica()
	a, err := NewAuthenticator(Options{Sessions: NewSessions(SessionOptions{Store: store, Lag: time.Second})})
	require.NoError(t, err)
	a.SetDirectory(directory(t, operator(hashOfA())))
	return a, store
}

func TestValidTokenIsNeverRejectedByALaggingReplica(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{lag: time.Hour}
		lagging, _ := newRefreshingReplica(t, s)
		opened := logIn(t, newReplica(t, s, time.Second))
		outage := errors.New("outage")
		s.setError(outage)
		_, err := lagging.Authenticate(withToken(t, opened.Token))
		require.ErrorIs(t, err, outage)
		require.NotErrorIs(t, err, ErrUnauthenticated)
		s.setError(nil)
		_, err = lagging.Authenticate(withToken(t, opened.Token))
		require.NoError(t, err)
	})
}

func TestUnknownTokensShareOneRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, store := newRefreshingReplica(t, &sharedStore{})
		for range 2 { // the second time, the tokens are known to be wrong
			errs := make([]error, maxTokenWaiters)
			var group sync.WaitGroup
			for i := range errs {
				group.Go(func() { _, errs[i] = a.Authenticate(withToken(t, fmt.Sprintf("%043d", i))) })
			}
			group.Wait()
			for _, err := range errs {
				require.ErrorIs(t, err, ErrUnauthenticated)
			}
			require.Equal(t, 1, store.reads)
		}
	})
}
