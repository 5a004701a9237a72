package auth

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

// startSessions starts s.Run and returns a function that stops it.
func startSessions(t *testing.T, s *Sessions) func() {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { s.Run(ctx) })
	return func() {
		stop()
		wg.Wait()
	}
}

func TestIdleSessionsEndAndUsedOnesDoNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{}
		a := newReplica(t, s, 0)
		defer startSessions(t, a.sessions)()
		require.NoError(t, a.sessions.SetTimeout(t.Context(), time.Minute))
		idle, used := logIn(t, a), logIn(t, a)
		for range 4 {
			time.Sleep(20 * time.Second)
			_, err := a.Authenticate(withToken(t, used.Token))
			require.NoError(t, err)
		}
		_, err := a.Authenticate(withToken(t, idle.Token))
		require.ErrorIs(t, err, ErrUnauthenticated)
		_, found := a.sessions.Find(idle.Session.ID)
		require.False(t, found)
		require.Len(t, a.sessions.List(), 1)
		time.Sleep(time.Minute)
		synctest.Wait()
		require.Len(t, s.stored(), 1, "expired sessions are deleted in the background")
		time.Sleep(time.Minute)
		synctest.Wait()
		require.Empty(t, s.stored())
		require.Empty(t, a.sessions.index.Load().byToken)
		before := s.writeCount()
		time.Sleep(time.Hour)
		require.Equal(t, before, s.writeCount(), "nothing is written when nothing happens")
	})
}

// They are hidden and deleted immediately.
func TestSessionsOfRemovedUsersAreRemoved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{}
		a := newReplica(t, s, 0)
		defer startSessions(t, a.sessions)()
		opened := logIn(t, a)
		a.SetDirectory(directory(t))
		require.Empty(t, a.sessions.List())
		_, found := a.sessions.Find(opened.Session.ID)
		require.False(t, found)
		time.Sleep(time.Millisecond)
		require.Empty(t, s.stored())
	})
}

func TestSessionsOfUsersRemovedDuringARestartAreRemoved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{}
		logIn(t, newReplica(t, s, 0))
		a, err := NewAuthenticator(Options{Sessions: NewSessions(SessionOptions{Store: s.replica()})})
		require.NoError(t, err)
		defer startSessions(t, a.sessions)()
		require.Empty(t, a.sessions.List())
		time.Sleep(DefaultSessionTimeout / writesPerTimeout)
		synctest.Wait()
		require.Empty(t, s.stored())
	})
}

// All sessions share at most four writes per timeout, and a new replica sees the result.
func TestLastUseWritesAreBatched(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{}
		a := newReplica(t, s, 0)
		defer startSessions(t, a.sessions)()
		var all []Opened
		for range 5 {
			all = append(all, logIn(t, a))
		}
		before := s.writeCount()
		for range 180 {
			time.Sleep(10*time.Second - time.Millisecond)
			for _, opened := range all {
				_, err := a.Authenticate(withToken(t, opened.Token))
				require.NoError(t, err)
			}
		}
		synctest.Wait()
		require.Equal(t, before+writesPerTimeout-1, s.writeCount(), "the fourth is due in a moment")
		time.Sleep(20 * time.Minute)
		synctest.Wait()
		require.Equal(t, before+writesPerTimeout, s.writeCount(), "and no more when nothing is used")
		later := newReplica(t, s, 0)
		_, err := later.Authenticate(withToken(t, all[0].Token))
		require.NoError(t, err)
		require.Len(t, later.sessions.List(), len(all))
	})
}

func TestLastUseWriteIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &sharedStore{}
		var failures []error
		sessions := NewSessions(SessionOptions{Store: s.replica(), OnError: func(err error) { failures = append(failures, err) }})
		a, err := NewAuthenticator(Options{Sessions: sessions})
		require.NoError(t, err)
		a.SetDirectory(directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
		defer startSessions(t, sessions)()
		opened := logIn(t, a)
		time.Sleep(time.Minute)
		_, err = a.Authenticate(withToken(t, opened.Token))
		require.NoError(t, err)
		errStore := errors.New("unavailable")
		s.setError(errStore)
		_, err = a.LogIn(request(t, "", ""), "operator1", "pw-A")
		require.ErrorIs(t, err, errStore)
		time.Sleep(10 * time.Minute)
		synctest.Wait()
		require.Len(t, failures, 1)
		s.setError(nil)
		time.Sleep(10 * time.Minute)
		synctest.Wait()
		require.Equal(t, opened.Session.Used.Add(time.Minute).Unix(), s.stored()[opened.Session.ID].Used.Unix())
	})
}

// The user's longest idle sessions are evicted, and nobody else's.
func TestSessionLimitPerUser(t *testing.T) {
	hash := hashed(t, "pw-A", bcrypt.MinCost)
	now := time.Unix(1_700_000_000, 0)
	clock := func() time.Time { return now }
	sessions := NewSessions(SessionOptions{Now: clock})
	a, err := NewAuthenticator(Options{Now: clock, Sessions: sessions})
	require.NoError(t, err)
	a.SetDirectory(directory(t, operator(hash), Account{Name: "other", Password: hash, Role: ReadOnly}))
	other, err := a.LogIn(request(t, "", ""), "other", "pw-A")
	require.NoError(t, err)
	busy, quiet := logIn(t, a), logIn(t, a)
	for range 500 {
		now = now.Add(time.Second)
		_, err := a.Authenticate(withToken(t, busy.Token))
		require.NoError(t, err)
		logIn(t, a)
	}
	require.Len(t, sessions.List(), maxSessionsPerUser+1)
	for name, token := range map[string]string{"another user's": other.Token, "the one in use": busy.Token} {
		_, err = a.Authenticate(withToken(t, token))
		require.NoError(t, err, name)
	}
	_, err = a.Authenticate(withToken(t, quiet.Token))
	require.ErrorIs(t, err, ErrUnauthenticated)
	_, err = a.Authenticate(request(t, "other", "pw-A"))
	require.NoError(t, err)
}

func TestTotalSessionLimit(t *testing.T) {
	sessions := NewSessions(SessionOptions{})
	state := SessionState{Sessions: map[SessionID]Session{}}
	for i := range maxSessions {
		id := SessionID(fmt.Sprint(i))
		state.Sessions[id] = Session{ID: id, User: UserName(fmt.Sprint("user", i%100)), Used: time.Now()}
	}
	require.NoError(t, sessions.Store.Change(t.Context(), func(s *SessionState) { *s = state }))
	account := operator(plain(t, "pw-A"))
	_, opened, err := sessions.Open(t.Context(), Opener{account.Name, Owner(account.Name), []Password{account.Password}, "192.0.2.1"})
	require.NoError(t, err)
	require.Len(t, sessions.List(), maxSessions)
	_, found := sessions.Find(opened.ID)
	require.True(t, found)
}

func TestCloseAllClosesOneUsersSessions(t *testing.T) {
	s := &sharedStore{}
	sessions := NewSessions(SessionOptions{Store: s.replica()})
	one, two := operator(plain(t, "pw-A")), Account{Name: "other", Password: plain(t, "pw-A"), Role: ReadOnly}
	for _, account := range []*Account{&one, &one, &two} {
		_, _, err := sessions.Open(t.Context(), Opener{account.Name, Owner(account.Name), []Password{account.Password}, ""})
		require.NoError(t, err)
	}
	before := s.writeCount()
	require.NoError(t, sessions.CloseAll(t.Context(), "operator1"))
	require.Equal(t, before+1, s.writeCount())
	left := sessions.List()
	require.Len(t, left, 1)
	require.Equal(t, UserName("other"), left[0].User)
}
