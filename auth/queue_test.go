package auth

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

// slowDownBcrypt makes each comparison take as long as at the default cost.
func slowDownBcrypt(a *Authenticator) {
	compare := a.compare
	a.compare = func(hash, password []byte) error { time.Sleep(bcryptTime); return compare(hash, password) }
}

const bcryptTime = 70 * time.Millisecond

func loginFrom(t *testing.T, a *Authenticator, from, user, password string) error {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	r := request(t, user, password).WithContext(ctx)
	r.RemoteAddr = from
	_, err := a.Authenticate(r)
	return err
}

// A login waits only for the running verification and one per other address.
func TestPasswordFloodDoesNotStarveOthers(t *testing.T) {
	tests := map[string]struct {
		sources int
		user    func(i int) string
	}{
		"one source, one account":           {1, func(int) string { return "operator1" }},
		"one source, account after account": {1, func(i int) string { return fmt.Sprint("guess", i) }},
		"three sources":                     {3, func(i int) string { return fmt.Sprint("guess", i) }},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
				slowDownBcrypt(a)
				a.queue = newFairQueue(1)
				ctx, cancel := context.WithCancel(t.Context())
				var group sync.WaitGroup
				for client := range 100 {
					group.Go(func() {
						for i := client; ctx.Err() == nil; i += 100 {
							err := loginFrom(t, a, fmt.Sprintf("192.0.2.%d:1234", client%test.sources), test.user(i), fmt.Sprint("wrong", i))
							if errors.Is(err, ErrBusy) || err.Error() == "not authenticated: locked out" {
								time.Sleep(10 * time.Millisecond)
							}
						}
					})
				}
				time.Sleep(time.Second)
				start := time.Now()
				err := loginFrom(t, a, "198.51.100.7:1234", "operator1", "pw-A")
				elapsed := time.Since(start)
				cancel()
				group.Wait()
				require.NoError(t, err)
				require.LessOrEqual(t, elapsed, time.Duration(test.sources+2)*bcryptTime)
				t.Log(elapsed)
			})
		})
	}
}

// A login from the flood's address waits behind it, but the lockout cuts a flood against one account short.
func TestFloodFromSameAddressIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, compares, _ := newCountingAuth(t, Options{}, directory(t,
			operator(hashed(t, "pw-A", bcrypt.MinCost)), Account{Name: "other", Password: hashed(t, "pw-A", bcrypt.MinCost), Role: ReadOnly}))
		slowDownBcrypt(a)
		a.queue = newFairQueue(1)
		var group sync.WaitGroup
		for i := range 60 {
			group.Go(func() { _ = loginFrom(t, a, "192.0.2.1:1", "operator1", fmt.Sprint("wrong", i)) })
		}
		synctest.Wait()
		start := time.Now()
		require.NoError(t, loginFrom(t, a, "192.0.2.1:1", "other", "pw-A"))
		require.LessOrEqual(t, time.Since(start), (LockoutThreshold+1)*bcryptTime)
		require.EqualValues(t, LockoutThreshold+1, compares.Load())
		group.Wait()
	})
}

func TestWaitersPerAddressAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := newFairQueue(0)
		a, b := netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("192.0.2.2")
		ctx, cancel := context.WithCancel(t.Context())
		var group sync.WaitGroup
		for range maxWaiters {
			group.Go(func() { _ = q.acquire(ctx, a) })
		}
		synctest.Wait()
		require.ErrorIs(t, q.acquire(ctx, a), ErrBusy)
		var entered bool
		group.Go(func() { entered = q.acquire(t.Context(), b) == nil })
		synctest.Wait()
		q.release() // the first of a
		q.release() // then b
		synctest.Wait()
		require.True(t, entered)
		cancel()
		group.Wait()
		require.Empty(t, q.waiters)
		require.Empty(t, q.order)
		require.Zero(t, q.free)
	})
}

func TestCanceledWaitersLeakNoSlots(t *testing.T) {
	q := newFairQueue(3)
	var group sync.WaitGroup
	for i := range 200 {
		group.Go(func() {
			ctx, cancel := context.WithTimeout(t.Context(), time.Duration(i%7)*50*time.Microsecond)
			defer cancel()
			if err := q.acquire(ctx, netip.AddrFrom4([4]byte{192, 0, 2, byte(i % 5)})); err == nil {
				runtime.Gosched()
				q.release()
			}
		})
	}
	group.Wait()
	require.Equal(t, 3, q.free)
	require.Empty(t, q.waiters)
	require.Empty(t, q.order)
}

func TestClientAddr(t *testing.T) {
	tests := map[string]struct{ remote, want string }{
		"IPv4":                   {"192.0.2.1:1234", "192.0.2.1"},
		"IPv4 in IPv6":           {"[::ffff:192.0.2.1]:1234", "192.0.2.1"},
		"IPv6, its network":      {"[2001:db8:1:2:3:4:5:6]:1234", "2001:db8:1:2::"},
		"IPv6 of another client": {"[2001:db8:1:3::6]:1234", "2001:db8:1:3::"},
		"link-local":             {"[fe80::1%eth0]:1234", "fe80::"},
		"none":                   {"@", "invalid IP"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			r := request(t, "", "")
			r.RemoteAddr = test.remote
			r.Header.Set("X-Forwarded-For", "198.51.100.1")
			require.Equal(t, test.want, clientAddr(r).String())
		})
	}
}
