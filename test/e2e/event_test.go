package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const eventServiceURI = "/redfish/v1/EventService"

type eventRecord struct{ MessageID, Origin string }

// parseEvents returns nothing for a text that is no Event.
func parseEvents(text []byte) (records []eventRecord) {
	var event struct {
		Events []struct {
			MessageID         string `json:"MessageId"`
			OriginOfCondition struct {
				ID string `json:"@odata.id"`
			}
		}
	}
	if json.Unmarshal(text, &event) != nil {
		return nil
	}
	for _, e := range event.Events {
		records = append(records, eventRecord{e.MessageID, e.OriginOfCondition.ID})
	}
	return records
}

var acceptEvents = http.Header{"Accept": {"text/event-stream"}}

// openStream reads server-sent events into a channel, which closes when the stream ends.
func openStream(t *testing.T, p *Product, header http.Header) <-chan eventRecord {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	response, err := p.with(header).With(acceptEvents).Open(ctx, "GET "+eventServiceURI+"/SSE", nil) //nolint:bodyclose // the reader does it
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, response.StatusCode)
	events, done := make(chan eventRecord, 1000), make(chan struct{})
	go func() {
		defer close(done)
		defer close(events)
		defer func() { _ = response.Body.Close() }()
		for lines := bufio.NewScanner(response.Body); lines.Scan(); {
			if data, ok := strings.CutPrefix(lines.Text(), "data: "); ok {
				for _, record := range parseEvents([]byte(data)) {
					events <- record
				}
			}
		}
	}()
	t.Cleanup(func() { cancel(); <-done })
	return events
}

// awaitEvent waits for the message about the system and returns the events before it.
func awaitEvent(t *testing.T, from <-chan eventRecord, message, system string) (before []eventRecord) {
	t.Helper()
	limit := time.After(harness.Timeout)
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

func TestStreamsReportChangesFromAnyReplica(t *testing.T) {
	t.Parallel()
	both, _ := startReplicas(t, 2)
	a, b := both[0], both[1]
	operator, admin := openStream(t, b, BasicHeader(Operator)), openStream(t, a, BasicHeader(Admin))
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	for _, events := range []<-chan eventRecord{operator, admin} {
		awaitEvent(t, events, "ResourcePoweringOn", "cp1.node-1")
		awaitEvent(t, events, "ResourcePoweredOn", "cp1.node-1")
	}
	boot := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": "Pxe", "BootSourceOverrideEnabled": "Once"}}
	require.Equal(t, http.StatusOK, a.Do(t, Operator, http.MethodPatch, "/redfish/v1/Systems/cp1.node-1", boot).Status)
	awaitEvent(t, operator, "ResourceChanged", "cp1.node-1")
	require.Equal(t, http.StatusNoContent, b.Reset(t, Operator, "cp1.node-1", "ForceOff").Status)
	awaitEvent(t, operator, "ResourcePoweredOff", "cp1.node-1")
}

func TestStreamsOmitHiddenVMs(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	operator, admin := openStream(t, p, BasicHeader(Operator)), openStream(t, p, BasicHeader(Admin))
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-2", "On").Status)
	awaitEvent(t, admin, "ResourcePoweredOn", "cp1.node-2")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, "cp1.node-1", "On").Status)
	for _, before := range awaitEvent(t, operator, "ResourcePoweredOn", "cp1.node-1") {
		require.Contains(t, before.Origin, "cp1.node-1")
	}
}

func TestStreamsReportSystemsThatEnterOrLeaveTheCollection(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t, func(c *Config) {
		c.Chassis = append(c.Chassis, auth.Chassis{Name: "lent", Namespace: "cp1", Labels: map[string]string{"lent": "yes"}})
		c.Users = append(c.Users, User(t, "borrower", auth.ReadOnly, "lent"))
	})
	client, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	vms := client.KubevirtV1().VirtualMachines("cp1")
	label := func(labels string) {
		_, err := vms.Patch(t.Context(), "node-2", types.MergePatchType, []byte(`{"metadata":{"labels":`+labels+`}}`), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	borrower, admin, operator := openStream(t, p, BasicHeader("borrower")), openStream(t, p, BasicHeader(Admin)), openStream(t, p, BasicHeader(Operator))
	label(`{"lent":"yes"}`)
	require.Empty(t, awaitEvent(t, borrower, "ResourceCreated", "cp1.node-2"))
	label(`{"lent":null}`)
	require.Empty(t, awaitEvent(t, borrower, "ResourceRemoved", "cp1.node-2"))
	label(`{"vcp-cluster":"other"}`)
	for _, before := range awaitEvent(t, admin, "ResourceChanged", "cp1.node-2") { // other VMs may still be settling
		require.NotContains(t, before.Origin, "cp1.node-2", "the administrator has seen the VM all along")
	}
	require.Equal(t, "other", p.Get(t, Admin, "/redfish/v1/Systems/cp1.node-2")["Oem"].(map[string]any)["KubeVirt"].(map[string]any)["ControlPlane"])
	require.NoError(t, vms.Delete(t.Context(), "node-2", metav1.DeleteOptions{}))
	awaitEvent(t, admin, "ResourceRemoved", "cp1.node-2")
	require.NoError(t, vms.Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	for _, before := range awaitEvent(t, operator, "ResourceRemoved", "cp1.node-1") {
		require.Contains(t, before.Origin, "node-1")
	}
}

// The session or account may be deleted on another replica.
func TestStreamsCloseWhenAccessIsRevoked(t *testing.T) {
	t.Parallel()
	both, _ := startReplicas(t, 2)
	a, b := both[0], both[1]
	body := map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "ReadOnly"}
	require.Equal(t, http.StatusCreated, a.Do(t, Admin, http.MethodPost, accountsURI, body).Status)
	harness.Eventually(t, func() bool { return b.Do(t, Admin, http.MethodGet, accountsURI+"/made", nil).Status == http.StatusOK })
	operator, created := logIn(t, b, Operator, Password), logIn(t, b, "made", "pw-A-long")
	loggedOut, deleted, unaffected := openStream(t, b, operator.header()), openStream(t, b, created.header()), openStream(t, b, BasicHeader(Admin))
	require.Equal(t, http.StatusNoContent, a.Send(t, operator.header(), "DELETE "+operator.uri, nil).Status)
	require.Equal(t, http.StatusNoContent, a.Do(t, Admin, http.MethodDelete, accountsURI+"/made", nil).Status)
	harness.Eventually(t, func() bool { return created.status(t, b, "/redfish/v1/Systems") == http.StatusUnauthorized })
	harness.Eventually(t, func() bool { return operator.status(t, b, "/redfish/v1/Systems") == http.StatusUnauthorized })
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	awaitEvent(t, unaffected, "ResourcePoweredOn", "cp1.node-1")
	for _, events := range []<-chan eventRecord{loggedOut, deleted} {
		_, open := <-events
		require.False(t, open, "no event may follow the revocation")
	}
}

// receiver is an event destination.
type receiver struct {
	url      string
	events   chan eventRecord
	status   atomic.Int32 // response status; 0 means 200
	attempts atomic.Int32
	hold     chan struct{} // if set, blocks responses until closed
}

func newReceiver(t *testing.T) *receiver {
	t.Helper()
	r := &receiver{events: make(chan eventRecord, 1000)}
	server := harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		r.attempts.Add(1)
		if r.hold != nil {
			<-r.hold
		}
		if status := r.status.Load(); status != 0 {
			w.WriteHeader(int(status))
			return
		}
		body, _ := io.ReadAll(request.Body) // an incomplete body has no records
		for _, record := range parseEvents(body) {
			r.events <- record
		}
	}))
	r.url = server.URL
	return r
}

const subscriptionsURI = eventServiceURI + "/Subscriptions"

// subscribe subscribes the receiver to all events.
func (r *receiver) subscribe(t *testing.T, p *Product, user auth.UserName) (uri string) {
	t.Helper()
	a := p.Do(t, user, http.MethodPost, subscriptionsURI, map[string]any{"Destination": r.url, "Protocol": "Redfish", "Context": "e2e"})
	require.Equal(t, http.StatusCreated, a.Status, a.Text)
	return a.Header.Get("Location")
}

// waitForDelivery changes a VM until an event arrives, which shows that a leader is elected.
func (r *receiver) waitForDelivery(t *testing.T, p *Product) {
	t.Helper()
	targets := []string{"Pxe", "Hdd"}
	deadline := time.Now().Add(harness.Timeout)
	for i := 0; ; i++ {
		require.True(t, time.Now().Before(deadline), "no event is delivered")
		body := map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": targets[i%2], "BootSourceOverrideEnabled": "Once"}}
		require.Equal(t, http.StatusOK, p.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/cp1.node-2", body).Status)
		select {
		case <-r.events:
			return
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// Subscriptions work from either replica and survive failover and restart.
func TestOneReplicaDeliversEachEventOnce(t *testing.T) {
	t.Parallel()
	both, config := startReplicas(t, 2)
	a, b := both[0], both[1]
	r := newReceiver(t)
	uri := r.subscribe(t, b, Admin)
	harness.Eventually(t, func() bool { return a.Do(t, Admin, http.MethodGet, uri, nil).Status == http.StatusOK })
	r.waitForDelivery(t, a)
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	count := 0
	for _, before := range awaitEvent(t, r.events, "ResourcePoweredOn", "cp1.node-1") {
		if before.MessageID == "ResourceEvent.1.4.ResourcePoweringOn" {
			count++
		}
	}
	require.Equal(t, 1, count)
	a.Stop()
	r.waitForDelivery(t, b)
	c := Start(t, config)
	b.Stop()
	r.waitForDelivery(t, c)
	require.Equal(t, http.StatusNoContent, c.Do(t, Admin, http.MethodDelete, uri, nil).Status)
	require.Equal(t, http.StatusNotFound, c.Do(t, Admin, http.MethodGet, uri, nil).Status)
}

// Failed deliveries are retried until they succeed.
func TestFailingReceiversDoNotBlockOthers(t *testing.T) {
	t.Parallel()
	p := startOneReplica(t)
	hanging, failing, healthy := newReceiver(t), newReceiver(t), newReceiver(t)
	hanging.hold = make(chan struct{})
	t.Cleanup(func() { close(hanging.hold) })
	failing.status.Store(http.StatusServiceUnavailable)
	for _, r := range []*receiver{hanging, failing, healthy} {
		r.subscribe(t, p, Admin)
	}
	healthy.waitForDelivery(t, p)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
	awaitEvent(t, healthy.events, "ResourcePoweredOn", "cp1.node-1")
	harness.Eventually(t, func() bool { return failing.attempts.Load() >= 3 })
	require.Empty(t, failing.events)
	failing.status.Store(0)
	awaitEvent(t, failing.events, "ResourcePoweredOn", "cp1.node-1")
}

// Subscribing also requires access to all chassis and an allowed address, which 0.0.0.0 is not.
func TestSubscriptionsAreDeletedWithTheirAccount(t *testing.T) {
	t.Parallel()
	p := startOneReplica(t)
	require.Equal(t, http.StatusForbidden, p.Do(t, Operator, http.MethodPost, subscriptionsURI, map[string]string{"Destination": newReceiver(t).url, "Protocol": "Redfish"}).Status)
	rejected := p.Do(t, Admin, http.MethodPost, subscriptionsURI, map[string]string{"Destination": strings.Replace(newReceiver(t).url, "127.0.0.1", "0.0.0.0", 1), "Protocol": "Redfish"})
	require.Equal(t, http.StatusBadRequest, rejected.Status)
	account := map[string]string{"UserName": "made", "Password": "pw-A-long", "RoleId": "Administrator"}
	require.Equal(t, http.StatusCreated, p.Do(t, Admin, http.MethodPost, accountsURI, account).Status)
	r, unaffected := newReceiver(t), newReceiver(t)
	created := p.Send(t, logIn(t, p, "made", "pw-A-long").header(), "POST "+subscriptionsURI, map[string]any{"Destination": r.url, "Protocol": "Redfish"})
	require.Equal(t, http.StatusCreated, created.Status, created.Text)
	r.waitForDelivery(t, p)
	unaffected.subscribe(t, p, Admin)
	require.Equal(t, http.StatusNoContent, p.Do(t, Admin, http.MethodDelete, accountsURI+"/made", nil).Status)
	require.Equal(t, http.StatusNotFound, p.Do(t, Admin, http.MethodGet, created.Header.Get("Location"), nil).Status)
	// Events from before the deletion may still be on their way, but they are about another VM.
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
	awaitEvent(t, unaffected.events, "ResourcePoweredOn", "cp1.node-1")
	for len(r.events) > 0 {
		require.NotContains(t, (<-r.events).Origin, "cp1.node-1")
	}
}
