package redfish_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// sameNameUsers are per-VM users. One password covers cp1.node-0, the other also covers cp2.node-0.
var sameNameUsers = map[string]auth.Principal{
	"one":  {User: "admin@cp1.node-0", Role: auth.Operator, Grants: auth.NewMachineGrants(machineRef("cp1", "node-0"))},
	"both": {User: "admin@cp1.node-0", Role: auth.Operator, Grants: auth.NewMachineGrants(machineRef("cp1", "node-0"), machineRef("cp2", "node-0"))},
}

// sameNameAuthenticator admits sameNameUsers without a password.
type sameNameAuthenticator struct{ nameAuthenticator }

func (n sameNameAuthenticator) Authenticate(r *http.Request) (auth.Principal, error) {
	name, _, _ := r.BasicAuth()
	if principal, ok := sameNameUsers[name]; ok {
		return principal, nil
	}
	return n.nameAuthenticator.Authenticate(r)
}

// fakeMachineStore holds a credential for the user name, which keeps its sessions active.
type fakeMachineStore struct{}

func (fakeMachineStore) Suspect(string) {}

func (fakeMachineStore) OnChange(report func([]auth.MachineCredential)) {
	report([]auth.MachineCredential{{Machine: machineRef("cp1", "node-0"), User: "admin", Password: passwordHash()}})
}

func TestSameNameUsersWithDifferentGrantsAreIsolated(t *testing.T) {
	opts := options(newBackend())
	authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: opts.Sessions, Machines: fakeMachineStore{}})
	require.NoError(t, err)
	opts.Authenticator = sameNameAuthenticator{nameAuthenticator{authenticator}}
	var ids atomic.Int64
	opts.NewRequestID = func() string { return strconv.FormatInt(ids.Add(1), 10) }
	opened := map[string]string{}
	for name, principal := range sameNameUsers {
		_, session, err := opts.Sessions.Open(t.Context(), auth.Opener{User: principal.User, Owner: principal.Owner(), From: "192.0.2.7"})
		require.NoError(t, err)
		opened[name] = sessions + "/" + string(session.ID)
	}
	s := redfish.New(opts)
	for user, streams := range map[string][]string{"one": openAndListStreams(t, s, "one"), "both": openAndListStreams(t, s, "both")} {
		require.Len(t, streams, 1, user)
		opened["stream of "+user] = streams[0]
	}
	for _, user := range []string{"one", "both"} {
		other := map[string]string{"one": "both", "both": "one"}[user]
		require.Equal(t, []string{opened[user]}, members(t, s, sessions, user))
		require.Equal(t, []string{opened["stream of "+user]}, members(t, s, subscriptions, user))
		for _, uri := range []string{opened[other], opened["stream of "+other]} {
			require.Equal(t, http.StatusNotFound, serve(s, get(user, uri)).Code)
			require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodDelete, uri, user, "")).Code)
		}
		require.Equal(t, http.StatusOK, serve(s, get(user, opened[user])).Code)
		require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, node0+reset, user, resetOn)).Code)
	}
	for _, user := range []string{"one", "both"} {
		named := 0
		for _, entry := range readLogEntries(t, s, user, manager+"cp1.node-0"+auditEntries) {
			require.Equal(t, entry["Username"] == nil, entry["OriginAddress"] == nil)
			if entry["Username"] != nil {
				named++
			}
		}
		require.Equal(t, 1, named, "%s sees the user name on its own entry only", user)
	}
}

// openAndListStreams opens a stream for the rest of the test and returns the caller's subscriptions.
func openAndListStreams(t *testing.T, s *redfish.Service, user string) []string {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	r := request(http.MethodGet, streams, user, "").WithContext(ctx)
	r.Header.Set("Accept", "text/event-stream")
	go func() { defer close(stopped); s.ServeHTTP(httptest.NewRecorder(), r) }()
	t.Cleanup(func() { cancel(); <-stopped })
	poll.Until(t, func() bool { return len(members(t, s, subscriptions, user)) > 0 }, poll.Timeout, time.Millisecond)
	return members(t, s, subscriptions, user)
}
