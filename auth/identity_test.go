package auth

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

var errUnavailable = errors.New("unavailable")

// fakeCluster implements Identities.
type fakeCluster struct {
	owners       map[string]UserName
	err          error
	hold         chan struct{} // if set, blocks reviews
	reviews      atomic.Int64
	reviewed     sync.Map // tokens
	mu           sync.Mutex
	accessChecks []string
}

func (c *fakeCluster) Review(ctx context.Context, token string) (*Identity, error) {
	c.reviews.Add(1)
	c.reviewed.Store(token, true)
	if c.hold != nil {
		select {
		case <-c.hold:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if c.err != nil {
		return nil, c.err
	}
	if owner, ok := c.owners[token]; ok {
		return &Identity{User: owner}, nil
	}
	return nil, ErrUnauthenticated
}

func (c *fakeCluster) Sees(_ context.Context, _ *Identity, machine string) (Grants, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.accessChecks = append(c.accessChecks, machine)
	return NewNamespaceGrants([]string{"cp1"}), nil
}

// jwt returns a string shaped like a service account token.
func jwt(subject string) string {
	return "eyJ" + strings.Repeat("x", minBasicToken) + "." + subject + ".signature"
}

func withCluster(t *testing.T, c *fakeCluster, o Options, accounts ...Account) *Authenticator {
	o.Identities, o.Addressed = c, lastSegment
	a, _, _ := newCountingAuth(t, o, directory(t, accounts...))
	return a
}

func bearerRequest(t *testing.T, token, machine string) *http.Request {
	r := vmRequest(t, "", "", machine)
	r.Header.Set("Authorization", "Bearer "+token)
	return r
}

func TestClusterTokenAuthenticatesItsOwner(t *testing.T) {
	c := &fakeCluster{owners: map[string]UserName{jwt("robot"): "system:serviceaccount:a:robot", "opaque": "somebody"}}
	a := withCluster(t, c, Options{}, Account{Name: "plain", Password: plain(t, "opaque"), Role: ReadOnly})
	tests := map[string]struct {
		r    *http.Request
		user UserName
	}{
		"Bearer":                        {bearerRequest(t, jwt("robot"), "cp1.a"), "cluster:system:serviceaccount:a:robot"},
		"Bearer, opaque token":          {bearerRequest(t, "opaque", ""), "cluster:somebody"},
		"Basic":                         {vmRequest(t, "anybody", jwt("robot"), "cp1.a"), "cluster:system:serviceaccount:a:robot"},
		"Basic with an account's name":  {vmRequest(t, "plain", jwt("robot"), "cp1.a"), "cluster:system:serviceaccount:a:robot"},
		"Basic with its password":       {vmRequest(t, "plain", "opaque", ""), "plain"},
		"Basic, opaque token":           {vmRequest(t, "anybody", "opaque", ""), ""},
		"Bearer, invalid token":         {bearerRequest(t, jwt("x"), ""), ""},
		"Basic, invalid token":          {vmRequest(t, "plain", jwt("x"), ""), ""},
		"Bearer, empty":                 {bearerRequest(t, "", ""), ""},
		"Bearer, too long":              {bearerRequest(t, strings.Repeat("x", maxToken+1), ""), ""},
		"Basic, longer than a password": {vmRequest(t, "plain", strings.Repeat("x", maxBasicHeader), ""), ""},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			for range 2 {
				principal, err := a.Authenticate(test.r)
				if test.user == "" {
					require.ErrorIs(t, err, ErrUnauthenticated)
					require.Equal(t, Principal{}, principal)
					continue
				}
				require.NoError(t, err)
				require.Equal(t, test.user, principal.User)
				if test.user != "plain" {
					require.Equal(t, Principal{User: test.user, Role: Operator, Grants: NewNamespaceGrants([]string{"cp1"}), Identity: principal.Identity}, principal)
				}
			}
		})
	}
	require.Contains(t, c.accessChecks, "cp1.a")
	require.EqualValues(t, 3, c.reviews.Load(), "each token once")
}

func TestTokenReviewsAreCachedBriefly(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	c := &fakeCluster{owners: map[string]UserName{"t": "robot"}}
	a := withCluster(t, c, Options{Now: func() time.Time { return now }})
	for _, step := range []struct {
		token   string
		pause   time.Duration
		reviews int64
	}{{"t", 0, 1}, {"t", reviewTTL - 1, 1}, {"t", 1, 2}, {"wrong", 0, 3}, {"wrong", rejectionTTL - 1, 3}, {"wrong", 1, 4}} {
		now = now.Add(step.pause)
		_, err := a.Authenticate(bearerRequest(t, step.token, ""))
		require.Equal(t, step.token == "wrong", errors.Is(err, ErrUnauthenticated))
		require.Equal(t, step.reviews, c.reviews.Load())
	}
	delete(c.owners, "t")
	now = now.Add(reviewTTL)
	_, err := a.Authenticate(bearerRequest(t, "t", ""))
	require.ErrorIs(t, err, ErrUnauthenticated)
}

func TestFailedReviewIsNotARejection(t *testing.T) {
	c := &fakeCluster{owners: map[string]UserName{"t": "robot"}, err: errUnavailable}
	a := withCluster(t, c, Options{})
	for range 2 {
		principal, err := a.Authenticate(bearerRequest(t, "t", ""))
		require.ErrorIs(t, err, errUnavailable)
		require.NotErrorIs(t, err, ErrUnauthenticated)
		require.Equal(t, Principal{}, principal)
	}
	require.EqualValues(t, 2, c.reviews.Load(), "errors are not cached")
	c.err = nil
	_, err := a.Authenticate(bearerRequest(t, "t", ""))
	require.NoError(t, err)
}

// The review continues when the request that started it is canceled.
func TestConcurrentRequestsShareOneReview(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &fakeCluster{owners: map[string]UserName{"t": "robot"}, hold: make(chan struct{})}
		a := withCluster(t, c, Options{})
		leader, cancel := context.WithCancel(t.Context())
		var group sync.WaitGroup
		group.Go(func() {
			_, err := a.Authenticate(bearerRequest(t, "t", "").WithContext(leader))
			if !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
		})
		synctest.Wait()
		for range 63 {
			group.Go(func() {
				if principal, err := a.Authenticate(bearerRequest(t, "t", "")); err != nil || principal.User != "cluster:robot" {
					t.Error(principal, err)
				}
			})
		}
		synctest.Wait()
		cancel()
		synctest.Wait()
		close(c.hold)
		group.Wait()
		require.EqualValues(t, 1, c.reviews.Load())
	})
}

func TestTokenFloodDoesNotStarveOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &fakeCluster{owners: map[string]UserName{"t": "robot"}, hold: make(chan struct{})}
		a := withCluster(t, c, Options{})
		var group sync.WaitGroup
		var busy atomic.Int64
		for i := range 2 * maxWaiters {
			group.Go(func() {
				r := bearerRequest(t, fmt.Sprint("flood", i), "")
				r.RemoteAddr = attacker
				if _, err := a.Authenticate(r); errors.Is(err, ErrBusy) {
					busy.Add(1)
				}
			})
		}
		synctest.Wait()
		require.EqualValues(t, maxConcurrentReviews, c.reviews.Load())
		require.EqualValues(t, maxWaiters-maxConcurrentReviews, busy.Load())
		done := make(chan error, 1)
		go func() {
			r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/redfish/v1/Systems", nil)
			r.Header.Set("Authorization", "Bearer t")
			r.RemoteAddr = otherClient
			_, err := a.Authenticate(r)
			done <- err
		}()
		synctest.Wait()
		for range 2 {
			c.hold <- struct{}{}
		}
		synctest.Wait()
		_, reviewed := c.reviewed.Load("t")
		require.True(t, reviewed, "reviewed after at most two of the flood's tokens")
		close(c.hold)
		require.NoError(t, <-done)
		group.Wait()
	})
}

func TestFinishedReviewIsNotRepeated(t *testing.T) {
	c := &fakeCluster{owners: map[string]UserName{"t": "robot"}}
	a := withCluster(t, c, Options{})
	r := bearerRequest(t, "t", "")
	_, err := a.Authenticate(r)
	require.NoError(t, err)
	// This request missed the cache just before the review finished.
	outcome, err := a.reviewToken(t.Context(), a.digester.sum("t"), "t", clientAddr(r))
	require.NoError(t, err)
	require.Equal(t, UserName("robot"), outcome.identity.User)
	require.EqualValues(t, 1, c.reviews.Load())
}
