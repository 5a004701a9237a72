package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const eventServiceURI = "/redfish/v1/EventService"

// happened is the one record of an event, as far as the tests look at it.
type happened struct{ MessageID, Origin string }

func recordIn(text []byte) (happened, error) {
	var event struct {
		Events []struct {
			MessageID         string `json:"MessageId"`
			OriginOfCondition struct {
				ID string `json:"@odata.id"`
			}
		}
	}
	err := json.Unmarshal(text, &event)
	if err != nil || len(event.Events) != 1 {
		return happened{}, err
	}
	return happened{event.Events[0].MessageID, event.Events[0].OriginOfCondition.ID}, nil
}

// stream reads server-sent events into a channel, which closes when the stream ends.
func stream(t *testing.T, p *Product, header http.Header) <-chan happened {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, p.URL+eventServiceURI+"/SSE", nil)
	require.NoError(t, err)
	r.Header = header.Clone()
	r.Header.Set("Accept", "text/event-stream")
	response, err := p.Client().Do(r) //nolint:bodyclose // the reader does it
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, response.StatusCode)
	events, over := make(chan happened, 1000), make(chan struct{})
	go func() {
		defer close(over)
		defer close(events)
		defer func() { _ = response.Body.Close() }()
		for lines := bufio.NewScanner(response.Body); lines.Scan(); {
			if data, ok := strings.CutPrefix(lines.Text(), "data: "); ok {
				if record, err := recordIn([]byte(data)); err == nil {
					events <- record
				}
			}
		}
	}()
	t.Cleanup(func() { cancel(); <-over })
	return events
}

// awaitEvent reads events until there is one of the message about the machine, and returns those before it.
func awaitEvent(t *testing.T, from <-chan happened, message, system string) (before []happened) {
	t.Helper()
	limit := time.After(patience)
	for {
		select {
		case h, open := <-from:
			require.True(t, open, "the stream has ended")
			if strings.HasSuffix(h.MessageID, "."+message) && strings.HasPrefix(h.Origin, "/redfish/v1/Systems/"+system) {
				return before
			}
			before = append(before, h)
		case <-limit:
			require.Fail(t, "no event", "%s of %s after %v", message, system, before)
		}
	}
}

// A stream on any replica has what happens to the machines that its user sees, whoever caused it.
func TestStreamsTellWhatHappensToMachines(t *testing.T) {
	t.Parallel()
	both, _ := replicas(t, 2)
	a, b := both[0], both[1]
	operator, admin := stream(t, b, basic(string(Operator), Password)), stream(t, a, basic(string(Admin), Password))
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	for _, events := range []<-chan happened{operator, admin} {
		awaitEvent(t, events, "ResourcePoweringOn", "cp1.node-1")
		awaitEvent(t, events, "ResourcePoweredOn", "cp1.node-1")
	}
	boot := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": "Pxe", "BootSourceOverrideEnabled": "Once"}}
	require.Equal(t, http.StatusOK, a.Do(t, Operator, http.MethodPatch, "/redfish/v1/Systems/cp1.node-1", boot).Status)
	awaitEvent(t, operator, "ResourceChanged", "cp1.node-1")
	require.Equal(t, http.StatusNoContent, b.Reset(t, Operator, "cp1.node-1", "ForceOff").Status)
	awaitEvent(t, operator, "ResourcePoweredOff", "cp1.node-1")
}

// A stream hides machines as all else does, and says nothing of them whatever happens to them.
func TestStreamsHideTheMachinesOfOthers(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	operator, admin := stream(t, p, basic(string(Operator), Password)), stream(t, p, basic(string(Admin), Password))
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-2", "On").Status)
	awaitEvent(t, admin, "ResourcePoweredOn", "cp1.node-2")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, "cp1.node-1", "On").Status)
	for _, before := range awaitEvent(t, operator, "ResourcePoweredOn", "cp1.node-1") {
		require.Contains(t, before.Origin, "cp1.node-1")
	}
}

// A stream ends when its session ends and when its account can no longer be used, wherever that was done.
func TestStreamsEndWithTheRightToThem(t *testing.T) {
	t.Parallel()
	both, _ := replicas(t, 2)
	a, b := both[0], both[1]
	body := map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "ReadOnly"}
	require.Equal(t, http.StatusCreated, a.Do(t, Admin, http.MethodPost, accountsURI, body).Status)
	poll.Until(t, func() bool { return b.Do(t, Admin, http.MethodGet, accountsURI+"/made", nil).Status == http.StatusOK }, patience, time.Millisecond)
	mine, made := logIn(t, b, Operator, Password), logIn(t, b, "made", "pw-A-long")
	ended, lost, stays := stream(t, b, mine.header()), stream(t, b, made.header()), stream(t, b, basic(string(Admin), Password))
	require.Equal(t, http.StatusNoContent, a.Send(t, mine.header(), "DELETE "+mine.uri, nil).Status)
	require.Equal(t, http.StatusNoContent, a.Do(t, Admin, http.MethodDelete, accountsURI+"/made", nil).Status)
	poll.Until(t, func() bool { return made.status(t, b, "/redfish/v1/Systems") == http.StatusUnauthorized }, patience, time.Millisecond)
	poll.Until(t, func() bool { return mine.status(t, b, "/redfish/v1/Systems") == http.StatusUnauthorized }, patience, time.Millisecond)
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	awaitEvent(t, stays, "ResourcePoweredOn", "cp1.node-1")
	for _, events := range []<-chan happened{ended, lost} {
		_, open := <-events
		require.False(t, open, "nothing is told after the end of the right to it")
	}
}

// receiver is a destination of events.
type receiver struct {
	url    string
	events chan happened
	status atomic.Int32 // what it answers; 0 is 200
	tries  atomic.Int32
	hold   chan struct{} // what it waits for before it answers; nil for nothing
}

func newReceiver(t *testing.T) *receiver {
	t.Helper()
	r := &receiver{events: make(chan happened, 1000)}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		r.tries.Add(1)
		if r.hold != nil {
			<-r.hold
		}
		if status := r.status.Load(); status != 0 {
			w.WriteHeader(int(status))
			return
		}
		body, err := io.ReadAll(request.Body)
		if record, bad := recordIn(body); err == nil && bad == nil {
			r.events <- record
		}
	}))
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

const subscriptionsURI = eventServiceURI + "/Subscriptions"

// subscribe makes a subscription to everything, and waits until it is delivered to.
func (r *receiver) subscribe(t *testing.T, p *Product, user auth.UserName) (uri string) {
	t.Helper()
	a := p.Do(t, user, http.MethodPost, subscriptionsURI, map[string]any{"Destination": r.url, "Protocol": "Redfish", "Context": "e2e"})
	require.Equal(t, http.StatusCreated, a.Status, a.Text)
	return a.Header.Get("Location")
}

// settle makes changes of a machine until the receiver is told of one: then some replica leads.
func (r *receiver) settle(t *testing.T, p *Product) {
	t.Helper()
	targets := []string{"Pxe", "Hdd"}
	for i := 0; ; i++ {
		require.Less(t, i, 600, "no event is delivered")
		body := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": targets[i%2], "BootSourceOverrideEnabled": "Once"}}
		require.Equal(t, http.StatusOK, p.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/cp1.node-2", body).Status)
		select {
		case <-r.events:
			return
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// Of two replicas one delivers, each event once, to subscriptions made on either; when it ends the other goes on, and a
// restart keeps the subscriptions.
func TestOneReplicaDeliversEachEventOnce(t *testing.T) {
	t.Parallel()
	both, config := replicas(t, 2)
	a, b := both[0], both[1]
	r := newReceiver(t)
	uri := r.subscribe(t, b, Admin)
	poll.Until(t, func() bool { return a.Do(t, Admin, http.MethodGet, uri, nil).Status == http.StatusOK }, patience, 10*time.Millisecond)
	r.settle(t, a)
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	count := 0
	for _, before := range awaitEvent(t, r.events, "ResourcePoweredOn", "cp1.node-1") {
		if before.MessageID == "ResourceEvent.1.4.ResourcePoweringOn" {
			count++
		}
	}
	require.Equal(t, 1, count)
	a.Stop()
	r.settle(t, b)
	c := Start(t, config)
	b.Stop()
	r.settle(t, c)
	require.Equal(t, http.StatusNoContent, c.Do(t, Admin, http.MethodDelete, uri, nil).Status)
	require.Equal(t, http.StatusNotFound, c.Do(t, Admin, http.MethodGet, uri, nil).Status)
}

// A receiver that refuses is tried again until it takes the event; one that never answers holds up no other.
func TestReceiversThatRefuseOrHangHoldUpNobody(t *testing.T) {
	t.Parallel()
	p := one(t)
	hangs, refuses, takes := newReceiver(t), newReceiver(t), newReceiver(t)
	hangs.hold = make(chan struct{})
	t.Cleanup(func() { close(hangs.hold) })
	refuses.status.Store(http.StatusServiceUnavailable)
	for _, r := range []*receiver{hangs, refuses, takes} {
		r.subscribe(t, p, Admin)
	}
	takes.settle(t, p)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
	awaitEvent(t, takes.events, "ResourcePoweredOn", "cp1.node-1")
	poll.Until(t, func() bool { return refuses.tries.Load() >= 3 }, patience, 10*time.Millisecond)
	require.Empty(t, refuses.events)
	refuses.status.Store(0)
	awaitEvent(t, refuses.events, "ResourcePoweredOn", "cp1.node-1")
}

// A subscription needs the whole service, and dies with its account.
func TestSubscriptionsDieWithTheirAccounts(t *testing.T) {
	t.Parallel()
	p := one(t)
	require.Equal(t, http.StatusForbidden, p.Do(t, Operator, http.MethodPost, subscriptionsURI, map[string]string{"Destination": newReceiver(t).url, "Protocol": "Redfish"}).Status)
	refused := p.Do(t, Admin, http.MethodPost, subscriptionsURI, map[string]string{"Destination": strings.Replace(newReceiver(t).url, "127.0.0.1", "0.0.0.0", 1), "Protocol": "Redfish"})
	require.Equal(t, http.StatusBadRequest, refused.Status)
	account := map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "Administrator"}
	require.Equal(t, http.StatusCreated, p.Do(t, Admin, http.MethodPost, accountsURI, account).Status)
	r, stays := newReceiver(t), newReceiver(t)
	made := p.Send(t, logIn(t, p, "made", "pw-A-long").header(), "POST "+subscriptionsURI, map[string]any{"Destination": r.url, "Protocol": "Redfish"})
	require.Equal(t, http.StatusCreated, made.Status, made.Text)
	r.settle(t, p)
	stays.subscribe(t, p, Admin)
	require.Equal(t, http.StatusNoContent, p.Do(t, Admin, http.MethodDelete, accountsURI+"/made", nil).Status)
	require.Equal(t, http.StatusNotFound, p.Do(t, Admin, http.MethodGet, made.Header.Get("Location"), nil).Status)
	for len(r.events) > 0 {
		<-r.events
	}
	stays.settle(t, p)
	require.Empty(t, r.events)
}
