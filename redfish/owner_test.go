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

// namesakes are callers of one name: a password of cp1.node-0 alone, and one of that machine and of a machine of others.
var namesakes = map[string]auth.Principal{
	"mine": {User: "admin@cp1.node-0", Role: auth.Operator, Grants: auth.NewMachineGrants(refTo("cp1", "node-0"))},
	"both": {User: "admin@cp1.node-0", Role: auth.Operator, Grants: auth.NewMachineGrants(refTo("cp1", "node-0"), refTo("cp2", "node-0"))},
}

// byNamesake takes namesakes at their word.
type byNamesake struct{ byName }

func (n byNamesake) Authenticate(r *http.Request) (auth.Principal, error) {
	name, _, _ := r.BasicAuth()
	if who, ok := namesakes[name]; ok {
		return who, nil
	}
	return n.byName.Authenticate(r)
}

// machinesUser is a store with a credential of the name, so that sessions of it count.
type machinesUser struct{}

func (machinesUser) Suspect(string) {}

func (machinesUser) OnChange(report func([]auth.MachineCredential)) {
	report([]auth.MachineCredential{{Machine: refTo("cp1", "node-0"), User: "admin", Password: passwordHash()}})
}

// Users of machines who are called the same are strangers if they open others: what the one leaves is nothing to the other.
func TestCallersOfOneNameAreStrangers(t *testing.T) {
	opts := options(odd())
	authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: opts.Sessions, Machines: machinesUser{}})
	require.NoError(t, err)
	opts.Authenticator = byNamesake{byName{authenticator}}
	var ids atomic.Int64
	opts.NewRequestID = func() string { return strconv.FormatInt(ids.Add(1), 10) }
	opened := map[string]string{}
	for name, who := range namesakes {
		_, session, err := opts.Sessions.Open(t.Context(), auth.Opener{User: who.User, Owner: who.Owner(), From: "192.0.2.7"})
		require.NoError(t, err)
		opened[name] = sessions + "/" + string(session.ID)
	}
	s := redfish.New(opts)
	for as, streams := range map[string][]string{"mine": listenBy(t, s, "mine"), "both": listenBy(t, s, "both")} {
		require.Len(t, streams, 1, as)
		opened["stream of "+as] = streams[0]
	}
	for _, as := range []string{"mine", "both"} {
		other := map[string]string{"mine": "both", "both": "mine"}[as]
		require.Equal(t, []string{opened[as]}, members(t, s, sessions, as))
		require.Equal(t, []string{opened["stream of "+as]}, members(t, s, subscriptions, as))
		for _, uri := range []string{opened[other], opened["stream of "+other]} {
			require.Equal(t, http.StatusNotFound, serve(s, get(as, uri)).Code)
			require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodDelete, uri, as, "")).Code)
		}
		require.Equal(t, http.StatusOK, serve(s, get(as, opened[as])).Code)
		require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, node0+reset, as, on)).Code)
	}
	for _, as := range []string{"mine", "both"} {
		named := 0
		for _, entry := range entriesOf(t, s, as, manager+"cp1.node-0"+auditEntries) {
			require.Equal(t, entry["Username"] == nil, entry["OriginAddress"] == nil)
			if entry["Username"] != nil {
				named++
			}
		}
		require.Equal(t, 1, named, "%s is told of the own change who made it, and no more", as)
	}
}

// listenBy opens a stream that lasts as long as the test, and lists those that the caller sees then.
func listenBy(t *testing.T, s *redfish.Service, as string) []string {
	t.Helper()
	ctx, leave := context.WithCancel(t.Context())
	over := make(chan struct{})
	r := request(http.MethodGet, streams, as, "").WithContext(ctx)
	r.Header.Set("Accept", "text/event-stream")
	go func() { defer close(over); s.ServeHTTP(httptest.NewRecorder(), r) }()
	t.Cleanup(func() { leave(); <-over })
	poll.Until(t, func() bool { return len(members(t, s, subscriptions, as)) > 0 }, patience, time.Millisecond)
	return members(t, s, subscriptions, as)
}
