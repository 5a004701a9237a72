package clients

import (
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	fenceUser = "fence"
	floodRate = 50 // wrong logins per second
)

// createFenceUser returns the options with which a fence agent logs in.
func (r replica) createFenceUser(t testing.TB, fencePassword string) []string {
	t.Helper()
	created := r.Do(t, "POST /redfish/v1/AccountService/Accounts", object{"UserName": fenceUser, "Password": fencePassword, "RoleId": "Operator"})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	return []string{"username=" + fenceUser, "password=" + fencePassword}
}

// wrongLogin returns the next login of a flood.
type wrongLogin func() (user, password string)

func guesses() (string, string)     { return fenceUser, rand.Text() }
func oldPassword() (string, string) { return fenceUser, "the-old-password" }
func otherNames() (string, string)  { return rand.Text(), "password" }

// flood sends wrong logins from the clients' address, each on a new connection, until stop is called. It returns once
// enough have failed for a lockout.
//
// Run one flood at a time. On a loaded host, their handshakes starve the simulator in this process, and a server that
// has lost its watches does not report Off.
func (r replica) flood(t testing.TB, next wrongLogin) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	var refused atomic.Int64
	send := func() {
		response, err := r.As(next()).Send(ctx, "GET "+systemURI, nil)
		if err == nil && response.Status == http.StatusUnauthorized {
			refused.Add(1)
		}
	}
	var wg sync.WaitGroup
	wg.Go(func() {
		// A ticker would drop requests on a loaded host.
		for due := time.Now(); ctx.Err() == nil; due = due.Add(time.Second / floodRate) {
			time.Sleep(time.Until(due))
			wg.Go(send)
		}
	})
	t.Cleanup(wg.Wait)
	harness.Eventually(t, func() bool { return refused.Load() > 2*auth.LockoutThreshold }, "the flood gets no 401")
	return func() {
		cancel()
		wg.Wait()
	}
}

func TestFenceWorksDuringAFloodOfWrongLogins(t *testing.T) {
	tests := map[string]struct {
		password string
		flood    wrongLogin
	}{
		"generated password, guesses":       {auth.GeneratePassword(), guesses},
		"chosen password, one old password": {"the-new-password", oldPassword},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := startMachine(t, running)
			login := m.createFenceUser(t, tc.password)
			m.flood(t, tc.flood)
			m.fence(t, "off", login...).Finish(t, 0)
			m.requireOff(t)
		})
	}
}

func TestGuessesLockOutAFenceAgentWithAChosenPassword(t *testing.T) {
	m := startMachine(t, running)
	login := m.createFenceUser(t, "chosen-password")
	m.flood(t, guesses)
	requireFailure(t, m.fence(t, "off", login...), "Unable to get PowerState")
	m.requireRunning(t)
}

// Ironic has no session yet, as after its restart.
func (i *ironic) testFlood(t *testing.T) {
	m, generated := startMachine(t, running), auth.GeneratePassword()
	m.createFenceUser(t, generated)
	m.flood(t, guesses)
	n := i.enrollAs(t, m, fenceUser, generated)
	require.Equal(t, "power off", n.change(t, "power", "power off").at("power_state"))
	n.requireOff(t)
}

// BenchmarkFenceDuringAFlood compares the slowest run of fence_redfish during a flood with the median one without.
func BenchmarkFenceDuringAFlood(b *testing.B) {
	const rounds, limit = 7, 2.0
	// Other names are never locked out, so they keep bcrypt's queue full.
	for name, next := range map[string]wrongLogin{"guesses": guesses, "old password": oldPassword, "other names": otherNames} {
		b.Run(name, func(b *testing.B) {
			m := startMachine(b, running)
			login := m.createFenceUser(b, auth.GeneratePassword())
			var usual, flooded []float64
			for range rounds {
				usual = append(usual, m.timeFence(b, login).Seconds())
				stop := m.flood(b, next)
				flooded = append(flooded, m.timeFence(b, login).Seconds())
				stop()
			}
			slices.Sort(usual)
			ratio := slices.Max(flooded) / usual[rounds/2]
			b.ReportMetric(usual[rounds/2], "s-usual")
			b.ReportMetric(ratio, "slowest/usual")
			require.LessOrEqual(b, ratio, limit, "usual: %.2f, flooded: %.2f", usual, flooded)
		})
	}
}

// timeFence powers the VM off, and then on again for the next round.
func (m *machine) timeFence(b *testing.B, login []string) time.Duration {
	b.Helper()
	start := time.Now()
	output := stdout(b, m.fence(b, "off", login...))
	elapsed := time.Since(start)
	require.Contains(b, output, "Powered OFF")
	m.fence(b, "on", login...).Finish(b, 0)
	harness.Eventually(b, func() bool { vmi := m.vmi(b); return vmi != nil && vmi.IsRunning() }, "the VMI does not run")
	return elapsed
}
