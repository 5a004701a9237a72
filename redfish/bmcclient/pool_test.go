package bmcclient

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

func TestPoolSendsEachClientsOwnLoginOverOneConnection(t *testing.T) {
	var connections atomic.Int32
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write([]byte(`"` + r.Header.Get("Authorization") + `"`))
	}))
	server.EnableHTTP2 = true
	server.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			connections.Add(1)
		}
	}
	server.StartTLS()
	defer server.Close()
	pool := NewPool(bmc.Service(server.URL), Transport{TLS: server.Client().Transport.(*http.Transport).TLSClientConfig})
	defer pool.Close()

	sent, received := make([]string, 3*parallel.Limit), make([]string, 3*parallel.Limit)
	require.NoError(t, parallel.Each(sent, func(i int, _ string) error {
		sent[i] = bmc.Login{Username: "vm", Password: strconv.Itoa(i)}.Authorization()
		return pool.Client(sent[i]).Get(t.Context(), bmc.ServiceRoot, &received[i])
	}))
	require.Equal(t, sent, received)
	require.EqualValues(t, 1, connections.Load())
}

var errUnreachable = errors.New("unreachable")

func unreachablePool() *Pool {
	return NewPool("https://bmc.example.test", Transport{Dial: func(context.Context, string, string) (net.Conn, error) { return nil, errUnreachable }})
}

func TestServerThatNeverAnswersCostsOneTimeoutForAllVMs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		silent := make(chan struct{})
		defer close(silent)
		pool := NewPool("https://bmc.example.test", Transport{Dial: func(context.Context, string, string) (net.Conn, error) {
			<-silent
			return nil, errUnreachable
		}})
		started := time.Now()
		failures := make([]error, 3*parallel.Limit)
		_ = parallel.Each(failures, func(i int, _ error) error {
			failures[i] = pool.Client("").Get(t.Context(), bmc.ServiceRoot, nil)
			return nil
		})
		require.Equal(t, requestTimeout, time.Since(started))
		for _, err := range failures {
			require.ErrorIs(t, err, context.DeadlineExceeded)
		}
	})
}

func TestRequestBeyondTheLimitWaitsForItsTurnOrItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := unreachablePool().Client("")
		require.Error(t, c.Get(t.Context(), bmc.ServiceRoot, nil))
		var reserved context.Context
		var release func()
		for range parallel.Limit {
			reserved, release = c.Reserve(t.Context())
		}
		require.ErrorIs(t, c.Get(reserved, bmc.ServiceRoot, nil), errUnreachable, "a reservation needs no second turn")

		var ended atomic.Int32
		var running sync.WaitGroup
		interrupted, interrupt := context.WithCancel(t.Context())
		for _, ctx := range []context.Context{interrupted, t.Context()} {
			running.Go(func() {
				_ = c.Get(ctx, bmc.ServiceRoot, nil)
				ended.Add(1)
			})
		}
		for want, step := range []func(){func() {}, interrupt, release} {
			step()
			synctest.Wait()
			require.EqualValues(t, want, ended.Load())
		}
		running.Wait()
	})
}
