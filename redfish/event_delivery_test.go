package redfish_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// fakeSender records deliveries and fails them on demand.
type fakeSender struct {
	deliveries chan redfish.Delivery
	mu         sync.Mutex
	failing    map[string]bool
	attempts   map[string]int
}

func (r *fakeSender) Check(url string) error {
	if !strings.HasPrefix(url, "https://") {
		return &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: "The URL must begin with https:."}
	}
	return nil
}

func (r *fakeSender) Send(_ context.Context, d redfish.Delivery) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.attempts[d.URL]++
	if r.failing[d.URL] {
		return errors.New("the destination returned 500")
	}
	r.deliveries <- d
	return nil
}

func (r *fakeSender) attemptCount(url string) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.attempts[url]
}

func (r *fakeSender) setFailing(url string, failing bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failing[url] = failing
}

// pushEnv is a running service with a fakeSender.
type pushEnv struct {
	*streamEnv
	*fakeSender
	// unread holds the records of the last delivery that nextMessageID has not returned yet.
	unread []any
}

func newPushEnv(t *testing.T, change ...func(*redfish.Options)) *pushEnv {
	t.Helper()
	s := &pushEnv{streamEnv: &streamEnv{backend: newBackend()}, fakeSender: &fakeSender{deliveries: make(chan redfish.Delivery, 1000), failing: map[string]bool{}, attempts: map[string]int{}}}
	s.opts = options(s.backend)
	s.opts.Sender, s.opts.RetryInterval = s.fakeSender, 10*time.Millisecond
	for _, f := range change {
		f(&s.opts)
	}
	s.Service = redfish.New(s.opts)
	ctx, cancel := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	go func() { s.Run(ctx); close(stopped) }()
	t.Cleanup(func() { cancel(); <-stopped })
	return s
}

const destination = "https://events.example.test/in?token=hunter2"

func subscriptionBody(more string) string {
	return `{"Destination":"` + destination + `","Protocol":"Redfish","Context":"mine"` + more + `}`
}

// subscribe creates a subscription as admin and waits for the backend watch.
func (s *pushEnv) subscribe(t *testing.T, more string) (uri string) {
	t.Helper()
	resp := serve(s, post("admin", subscriptions, subscriptionBody(more)))
	require.Equal(t, http.StatusCreated, resp.Code, resp.Body)
	s.waitForWatch(t, true)
	return resp.Header().Get("Location")
}

// waitForWatch waits until the backend watch has started or stopped.
func (s *pushEnv) waitForWatch(t *testing.T, watching bool) {
	t.Helper()
	poll.Until(t, func() bool {
		s.backend.mu.Lock()
		defer s.backend.mu.Unlock()
		return (s.backend.report != nil) == watching
	}, poll.Timeout, time.Millisecond)
}

func (s *pushEnv) nextDelivery(t *testing.T) (redfish.Delivery, map[string]any) {
	t.Helper()
	select {
	case d := <-s.deliveries:
		var event map[string]any
		require.NoError(t, json.Unmarshal(d.Body, &event))
		return d, event
	case <-time.After(poll.Timeout):
		require.Fail(t, "timed out waiting for a delivery")
		return redfish.Delivery{}, nil
	}
}

// nextMessageID returns that of the next record, however the records are spread over deliveries.
func (s *pushEnv) nextMessageID(t *testing.T) string {
	t.Helper()
	if len(s.unread) == 0 {
		_, event := s.nextDelivery(t)
		s.unread = event["Events"].([]any)
	}
	record := s.unread[0].(map[string]any)
	s.unread = s.unread[1:]
	return record["MessageId"].(string)
}

// Deliveries carry the context and headers. The resource never shows the headers.
func TestEventsAreDelivered(t *testing.T) {
	schemas := conformance.FromEnv(t)
	s := newPushEnv(t)
	uri := s.subscribe(t, `,"HttpHeaders":[{"authorization":"Bearer hunter3"}],"VerifyCertificate":true`)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Power: redfish.PowerOn})
	d, event := s.nextDelivery(t)
	require.Equal(t, destination, d.URL)
	require.Equal(t, map[string]string{"Authorization": "Bearer hunter3"}, d.Headers)
	require.True(t, d.Verify)
	require.Equal(t, "mine", event["Context"])
	require.Equal(t, "ResourceEvent.1.4.ResourcePoweredOn", onlyRecord(t, event)["MessageId"])
	require.NoError(t, schemas.Event(d.Body))
	resp := serve(s, get("admin", uri))
	require.Equal(t, http.StatusOK, resp.Code)
	require.NoError(t, schemas.Validate(resp.Body.Bytes()))
	require.NotContains(t, resp.Body.String(), "hunter3")
	require.Contains(t, resp.Body.String(), `"HttpHeaders":[]`)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, uri, "admin", "")).Code)
	s.waitForWatch(t, false)
	require.Equal(t, http.StatusNotFound, serve(s, get("admin", uri)).Code)
}

func TestSubscriptionFilters(t *testing.T) {
	task := redfish.Task{ID: "cp1.node-0.a1", System: "cp1.node-0", Name: "Reset On", State: redfish.TaskCompleted}
	all := []redfish.VMEvent{{Power: redfish.PowerOn}, {Health: redfish.HealthWarning}, {Media: redfish.MediaCd}, {Boot: true}, {Task: &task}}
	tests := map[string]struct {
		filter string
		want   []string
	}{
		"everything":            {``, []string{"ResourcePoweredOn", "ResourceStatusChangedWarning", "ResourceChanged", "ResourceChanged", "TaskCompletedOK"}},
		"alerts":                {`,"EventTypes":["Alert"]`, []string{"ResourceStatusChangedWarning"}},
		"a registry":            {`,"RegistryPrefixes":["TaskEvent"]`, []string{"TaskCompletedOK"}},
		"a resource type":       {`,"ResourceTypes":["VirtualMedia"]`, []string{"ResourceChanged"}},
		"a message":             {`,"MessageIds":["ResourceEvent.1.0.ResourcePoweredOn"]`, []string{"ResourcePoweredOn"}},
		"a bare message":        {`,"MessageIds":["ResourcePoweredOn"]`, []string{"ResourcePoweredOn"}},
		"a severity":            {`,"Severities":["Warning"]`, []string{"ResourceStatusChangedWarning"}},
		"a system":              {`,"OriginResources":[{"@odata.id":"/redfish/v1/Systems/cp1.node-0/"}]`, []string{"ResourcePoweredOn", "ResourceStatusChangedWarning", "ResourceChanged"}},
		"subordinate resources": {`,"OriginResources":[{"@odata.id":"/redfish/v1/Systems/cp1.node-0"}],"SubordinateResources":true`, []string{"ResourcePoweredOn", "ResourceStatusChangedWarning", "ResourceChanged", "ResourceChanged"}},
		"another system":        {`,"OriginResources":[{"@odata.id":"/redfish/v1/Systems/cp1.node-00"}],"SubordinateResources":true`, nil},
		"two conditions":        {`,"Severities":["OK"],"EventTypes":["Alert"]`, nil},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := newPushEnv(t)
			s.subscribe(t, tc.filter)
			for _, occurrence := range all {
				s.backend.emit("cp1.node-0", occurrence)
			}
			end := `{"MessageId":"ResourceEvent.1.4.TestMessage"}`
			require.Equal(t, http.StatusNoContent, serve(s, post("admin", "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent", end)).Code)
			var got []string
			for {
				id := strings.TrimPrefix(strings.TrimPrefix(s.nextMessageID(t), "ResourceEvent.1.4."), "TaskEvent.1.0.")
				if id == "TestMessage" {
					break
				}
				got = append(got, id)
			}
			require.Equal(t, tc.want, got)
		})
	}
}

func TestFailedDeliveryIsRetriedInOrder(t *testing.T) {
	s := newPushEnv(t)
	s.setFailing(destination, true)
	uri := s.subscribe(t, "")
	s.backend.emit("cp1.node-0", redfish.VMEvent{Power: redfish.PowerOn})
	s.backend.emit("cp1.node-0", redfish.VMEvent{Power: redfish.PowerOff})
	poll.Until(t, func() bool { return s.attemptCount(destination) > deliveryAttempts }, poll.Timeout, time.Millisecond)
	require.Contains(t, serve(s, get("admin", uri)).Body.String(), "The last delivery failed: the destination returned 500")
	s.setFailing(destination, false)
	require.Equal(t, poweredOn, s.nextMessageID(t))
	require.Equal(t, poweredOff, s.nextMessageID(t))
	poll.Until(t, func() bool { return !strings.Contains(serve(s, get("admin", uri)).Body.String(), "failed") }, poll.Timeout, time.Millisecond)
}

const deliveryAttempts = 3

func TestTerminateAfterRetriesDeletesSubscription(t *testing.T) {
	s := newPushEnv(t)
	s.setFailing(destination, true)
	uri := s.subscribe(t, `,"DeliveryRetryPolicy":"TerminateAfterRetries"`)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Power: redfish.PowerOn})
	poll.Until(t, func() bool { return serve(s, get("admin", uri)).Code == http.StatusNotFound }, poll.Timeout, time.Millisecond)
	require.Equal(t, deliveryAttempts, s.attemptCount(destination))
	s.waitForWatch(t, false)
}

func TestFailingDestinationDoesNotBlockOthers(t *testing.T) {
	s := newPushEnv(t, func(o *redfish.Options) { o.RetryInterval = 100 * time.Millisecond })
	s.setFailing(destination, true)
	s.subscribe(t, "")
	const other = "https://other.example.test/"
	resp := serve(s, post("admin", subscriptions, strings.Replace(subscriptionBody(""), destination, other, 1)))
	require.Equal(t, http.StatusCreated, resp.Code)
	for range 300 {
		s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
		d, _ := s.nextDelivery(t)
		require.Equal(t, other, d.URL)
	}
	s.backend.emit("cp1.node-0", redfish.VMEvent{Power: redfish.PowerOff})
	s.nextDelivery(t)
	s.setFailing(destination, false)
	for range 300 {
		require.Equal(t, "ResourceEvent.1.4.ResourceChanged", s.nextMessageID(t))
	}
	require.Equal(t, poweredOff, s.nextMessageID(t))
}

// Delivery stops immediately. The subscription is then deleted, so that a later account of that name cannot inherit it.
func TestSubscriptionEndsWhenAccessIsRevoked(t *testing.T) {
	tests := map[string]func(t *testing.T, a *auth.Accounts){
		"disabled": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Change(t.Context(), "created", func(account *auth.Account) { account.Disabled = true }))
		},
		"another role": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Change(t.Context(), "created", func(account *auth.Account) { account.Role = auth.Operator }))
		},
		"one chassis": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Change(t.Context(), "created", func(account *auth.Account) { account.Grants = auth.NewGrants("cp1") }))
		},
		"removed": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Remove(t.Context(), "created"))
		},
	}
	for name, revoke := range tests {
		t.Run(name, func(t *testing.T) {
			s := newPushEnv(t)
			account := auth.Account{Name: "created", Password: passwordHash(), Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)}
			require.NoError(t, s.opts.Accounts.Create(t.Context(), account))
			r := logIn(t, s, "created").request(http.MethodPost, subscriptions, subscriptionBody(""))
			resp := serve(s, r)
			require.Equal(t, http.StatusCreated, resp.Code, resp.Body)
			s.waitForWatch(t, true)
			s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
			s.nextDelivery(t)
			revoke(t, s.opts.Accounts)
			s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
			poll.Until(t, func() bool {
				return serve(s, get("admin", resp.Header().Get("Location"))).Code == http.StatusNotFound
			}, poll.Timeout, time.Millisecond)
			require.Empty(t, s.deliveries)
		})
	}
}

// That is how a user without a role comes out of an upgrade.
func TestSubscriptionWaitsWhileItsConfiguredOwnerIsAnOperator(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newPushEnv(t)
		uri := s.subscribe(t, "")
		setRole := func(role auth.Role) {
			admin := auth.Account{Name: "admin", Password: passwordHash(), Role: role, Grants: auth.NewGrants(auth.AllChassis)}
			require.NoError(t, s.opts.Accounts.Configure([]auth.Account{admin}))
		}
		setRole(auth.Operator)
		s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
		time.Sleep(time.Minute)
		require.Empty(t, s.deliveries)

		setRole(auth.Administrator)
		require.Equal(t, http.StatusOK, serve(s, get("admin", uri)).Code)
		s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
		s.nextDelivery(t)
	})
}

func TestSubscriptionDoesNotReturnWithItsAccount(t *testing.T) {
	s := newPushEnv(t, func(o *redfish.Options) { o.RetryInterval = time.Hour })
	account := auth.Account{Name: "created", Password: passwordHash(), Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)}
	require.NoError(t, s.opts.Accounts.Create(t.Context(), account))
	resp := serve(s, logIn(t, s, "created").request(http.MethodPost, subscriptions, subscriptionBody("")))
	require.Equal(t, http.StatusCreated, resp.Code, resp.Body)
	for _, body := range []string{`{"Enabled":false}`, `{"Enabled":true}`} {
		require.Equal(t, http.StatusOK, serve(s, patchAccount("admin", accounts+"/created", body)).Code)
	}
	require.Equal(t, http.StatusNotFound, serve(s, get("admin", resp.Header().Get("Location"))).Code)
}

// Test events are the exception: the replica that receives one delivers it.
func TestOnlyTheLeaderDelivers(t *testing.T) {
	lead := make(chan bool)
	s := newPushEnv(t, func(o *redfish.Options) {
		o.Lead = func(ctx context.Context, notify func(bool)) {
			for {
				select {
				case <-ctx.Done():
					notify(false)
					return
				case leading := <-lead:
					notify(leading)
				}
			}
		}
	})
	resp := serve(s, post("admin", subscriptions, subscriptionBody("")))
	require.Equal(t, http.StatusCreated, resp.Code)
	lead <- false
	require.False(t, s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true}), "a follower does not watch the backend")
	require.Equal(t, http.StatusNoContent, serve(s, post("admin", "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent", `{"MessageId":"A.1.0.B"}`)).Code)
	_, event := s.nextDelivery(t)
	require.Equal(t, "A.1.0.B", onlyRecord(t, event)["MessageId"])
	lead <- true
	s.waitForWatch(t, true)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	s.nextDelivery(t)
}

func TestInvalidSubscriptionsAreRejected(t *testing.T) {
	s := newPushEnv(t)
	tests := map[string]struct {
		user, body string
		status     int
		wantText   string
	}{
		"one chassis":           {"operator", subscriptionBody(""), http.StatusForbidden, "InsufficientPrivilege"},
		"no destination":        {"admin", `{"Protocol":"Redfish"}`, http.StatusBadRequest, "CreateFailedMissingReqProperties"},
		"no protocol":           {"admin", `{"Destination":"https://a.example.test/"}`, http.StatusBadRequest, "CreateFailedMissingReqProperties"},
		"another protocol":      {"admin", `{"Destination":"https://a.example.test/","Protocol":"FTP"}`, http.StatusBadRequest, "PropertyValueNotInList"},
		"forbidden destination": {"admin", `{"Destination":"http://127.0.0.1/?token=hunter3","Protocol":"Redfish"}`, http.StatusBadRequest, `"code":"Base.1.22.PropertyValueFormatError","message":"The URL must begin with https:. The value`},
		"unknown type":          {"admin", subscriptionBody(`,"EventTypes":["Nonsense"]`), http.StatusBadRequest, "PropertyValueNotInList"},
		"unknown policy":        {"admin", subscriptionBody(`,"DeliveryRetryPolicy":"SuspendRetries"`), http.StatusBadRequest, "PropertyValueNotInList"},
		"reserved header":       {"admin", subscriptionBody(`,"HttpHeaders":[{"host":"hunter3"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"header with a break":   {"admin", subscriptionBody(`,"HttpHeaders":[{"X":"hunter3\r\nY: z"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"header with a space":   {"admin", subscriptionBody(`,"HttpHeaders":[{"X Y":"hunter3"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"foreign origin":        {"admin", subscriptionBody(`,"OriginResources":[{"@odata.id":"/elsewhere"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"unknown property":      {"admin", subscriptionBody(`,"Nonsense":1`), http.StatusBadRequest, "PropertyUnknown"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			resp := serve(s, post(tc.user, subscriptions, tc.body))
			require.Equal(t, tc.status, resp.Code, resp.Body)
			require.Contains(t, resp.Body.String(), tc.wantText)
			require.NotContains(t, resp.Body.String(), "hunter3")
			require.Empty(t, resp.Header().Get("Location"))
		})
	}
	require.Equal(t, http.StatusNotImplemented, serve(redfish.New(options(newBackend())), post("admin", subscriptions, subscriptionBody(""))).Code)
}

func TestSubscriptionsAreBounded(t *testing.T) {
	s := newPushEnv(t)
	for range 50 {
		s.subscribe(t, "")
	}
	resp := serve(s, post("admin", subscriptions+"/Members", subscriptionBody("")))
	require.Equal(t, http.StatusServiceUnavailable, resp.Code)
	require.Contains(t, resp.Body.String(), "EventSubscriptionLimitExceeded")
}

func TestPatchSubscription(t *testing.T) {
	s := newPushEnv(t)
	uri := s.subscribe(t, "")
	resp := serve(s, request(http.MethodPatch, uri, "admin", `{"Context":"other","DeliveryRetryPolicy":"RetryForever"}`))
	require.Equal(t, http.StatusOK, resp.Code, resp.Body)
	require.Contains(t, resp.Body.String(), `"Context":"other"`)
	require.Contains(t, resp.Body.String(), `"DeliveryRetryPolicy":"RetryForever"`)
	require.Equal(t, http.StatusBadRequest, serve(s, request(http.MethodPatch, uri, "admin", `{"Destination":"https://elsewhere.example.test/"}`)).Code)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	_, event := s.nextDelivery(t)
	require.Equal(t, "other", event["Context"])
}
