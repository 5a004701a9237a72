package redfish_test

import (
	"bytes"
	"crypto/rand"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestRefusedLoginsCannotFillTheLog(t *testing.T) {
	var log bytes.Buffer
	now, opts := testTime, options(newBackend())
	opts.Logger, opts.Now = slog.New(slog.NewJSONHandler(&log, nil)), func() time.Time { return now }
	s := redfish.New(opts)
	count := func(text string) int { return strings.Count(log.String(), text) }
	guess := func(user string) {
		require.Equal(t, http.StatusUnauthorized, serve(s, basicRequest(user, rand.Text(), http.MethodGet, node0, "")).Code)
	}
	for range 300 {
		guess("nobody1")
	}
	require.Equal(t, auth.LockoutThreshold+100, count(`"msg":"request"`))
	require.Equal(t, 100, count("locked out"))
	require.Equal(t, 1, count("too many unauthenticated requests"))

	log.Reset()
	require.Equal(t, http.StatusUnauthorized, serve(s, get("", node0)).Code)
	require.Empty(t, log.String())
	guess("nobody2")
	require.Equal(t, 1, count("wrong credentials"), "a checked password is always logged")
	now = now.Add(time.Minute)
	require.Equal(t, http.StatusUnauthorized, serve(s, get("", node0)).Code)
	require.Equal(t, 2, count(`"msg":"request"`))
}

func TestLockedOutLoginsAreCounted(t *testing.T) {
	opts, registry := options(newBackend()), prometheus.NewPedanticRegistry()
	opts.Metrics = registry
	s := redfish.New(opts)
	for range auth.LockoutThreshold + 2 {
		serve(s, basicRequest("guesser", rand.Text(), http.MethodGet, node0, ""))
	}
	serve(s, request(http.MethodPost, "/redfish/v1/SessionService/Sessions", "", `{"UserName": "guesser", "Password": "wrong"}`))
	require.InDelta(t, 3, gatherValues(t, registry)["kubevirt_redfish_logins_locked_out_total"], 0)
}
