package redfish_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// receivers take deliveries, and refuse them while they are told to.
type receivers struct {
	taken  chan redfish.Delivery
	mu     sync.Mutex
	refuse map[string]bool
	tried  map[string]int
}

func (r *receivers) Check(url string) error {
	if !strings.HasPrefix(url, "https://") {
		return &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: "The URL has to begin with https:."}
	}
	return nil
}

func (r *receivers) Send(_ context.Context, d redfish.Delivery) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.tried[d.URL]++
	if r.refuse[d.URL] {
		return errors.New("the destination answers 500")
	}
	r.taken <- d
	return nil
}

func (r *receivers) tries(url string) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.tried[url]
}

func (r *receivers) set(url string, refuse bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.refuse[url] = refuse
}

// pushing is a service that delivers to receivers.
type pushing struct {
	*streaming
	*receivers
}

func newPushing(t *testing.T, change ...func(*redfish.Options)) *pushing {
	t.Helper()
	s := &pushing{&streaming{fleet: odd()}, &receivers{taken: make(chan redfish.Delivery, 1000), refuse: map[string]bool{}, tried: map[string]int{}}}
	s.opts = options(s.fleet)
	s.opts.Sender, s.opts.RetryInterval = s.receivers, 10*time.Millisecond
	for _, f := range change {
		f(&s.opts)
	}
	s.Service = redfish.New(s.opts)
	ctx, cancel := context.WithCancel(t.Context())
	over := make(chan struct{})
	go func() { s.Run(ctx); close(over) }()
	t.Cleanup(func() { cancel(); <-over })
	return s
}

const destination = "https://events.example.test/in?token=hunter2"

func subscribing(more string) string {
	return `{"Destination":"` + destination + `","Protocol":"Redfish","Context":"mine"` + more + `}`
}

// subscribe makes a subscription of the admin's and waits until the platform is followed.
func (s *pushing) subscribe(t *testing.T, more string) (uri string) {
	t.Helper()
	resp := serve(s, post("admin", subscriptions, subscribing(more)))
	require.Equal(t, http.StatusCreated, resp.Code, resp.Body)
	s.await(t, true)
	return resp.Header().Get("Location")
}

// await waits until the platform is followed, or is not.
func (s *pushing) await(t *testing.T, followed bool) {
	t.Helper()
	poll.Until(t, func() bool {
		s.fleet.mu.Lock()
		defer s.fleet.mu.Unlock()
		return (s.fleet.report != nil) == followed
	}, patience, time.Millisecond)
}

func (s *pushing) delivered(t *testing.T) (redfish.Delivery, map[string]any) {
	t.Helper()
	select {
	case d := <-s.taken:
		var event map[string]any
		require.NoError(t, json.Unmarshal(d.Body, &event))
		return d, event
	case <-time.After(patience):
		require.Fail(t, "nothing is delivered")
		return redfish.Delivery{}, nil
	}
}

// A subscription gets events with its context and headers, and shows of these nothing.
func TestEventsAreDelivered(t *testing.T) {
	schemas := conformance.FromEnv(t)
	s := newPushing(t)
	uri := s.subscribe(t, `,"HttpHeaders":[{"authorization":"Bearer hunter3"}],"VerifyCertificate":true`)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Power: redfish.PowerOn})
	d, event := s.delivered(t)
	require.Equal(t, destination, d.URL)
	require.Equal(t, map[string]string{"Authorization": "Bearer hunter3"}, d.Headers)
	require.True(t, d.Verify)
	require.Equal(t, "mine", event["Context"])
	require.Equal(t, "ResourceEvent.1.4.ResourcePoweredOn", first(t, event)["MessageId"])
	require.NoError(t, schemas.Event(d.Body))
	resp := serve(s, get("admin", uri))
	require.Equal(t, http.StatusOK, resp.Code)
	require.NoError(t, schemas.Validate(resp.Body.Bytes()))
	require.NotContains(t, resp.Body.String(), "hunter3")
	require.Contains(t, resp.Body.String(), `"HttpHeaders":[]`)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, uri, "admin", "")).Code)
	s.await(t, false)
	require.Equal(t, http.StatusNotFound, serve(s, get("admin", uri)).Code)
}

// What a subscription asks for is all that it gets.
func TestASubscriptionChoosesItsEvents(t *testing.T) {
	task := redfish.Task{ID: "cp1.node-0.a1", System: "cp1.node-0", Name: "Reset On", State: redfish.TaskCompleted}
	all := []redfish.Occurrence{{Power: redfish.PowerOn}, {Health: redfish.HealthWarning}, {Media: redfish.MediaCd}, {Boot: true}, {Task: &task}}
	tests := map[string]struct {
		more string
		want []string
	}{
		"everything":     {``, []string{"ResourcePoweredOn", "ResourceStatusChangedWarning", "ResourceChanged", "ResourceChanged", "TaskCompletedOK"}},
		"alerts":         {`,"EventTypes":["Alert"]`, []string{"ResourceStatusChangedWarning"}},
		"a registry":     {`,"RegistryPrefixes":["TaskEvent"]`, []string{"TaskCompletedOK"}},
		"a kind":         {`,"ResourceTypes":["VirtualMedia"]`, []string{"ResourceChanged"}},
		"a message":      {`,"MessageIds":["ResourceEvent.1.0.ResourcePoweredOn"]`, []string{"ResourcePoweredOn"}},
		"a bare message": {`,"MessageIds":["ResourcePoweredOn"]`, []string{"ResourcePoweredOn"}},
		"a severity":     {`,"Severities":["Warning"]`, []string{"ResourceStatusChangedWarning"}},
		"a system":       {`,"OriginResources":[{"@odata.id":"/redfish/v1/Systems/cp1.node-0/"}]`, []string{"ResourcePoweredOn", "ResourceStatusChangedWarning", "ResourceChanged"}},
		"what is below":  {`,"OriginResources":[{"@odata.id":"/redfish/v1/Systems/cp1.node-0"}],"SubordinateResources":true`, []string{"ResourcePoweredOn", "ResourceStatusChangedWarning", "ResourceChanged", "ResourceChanged"}},
		"another system": {`,"OriginResources":[{"@odata.id":"/redfish/v1/Systems/cp1.node-00"}],"SubordinateResources":true`, nil},
		"two conditions": {`,"Severities":["OK"],"EventTypes":["Alert"]`, nil},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := newPushing(t)
			s.subscribe(t, tc.more)
			for _, what := range all {
				s.fleet.happens("cp1.node-0", what)
			}
			end := `{"MessageId":"ResourceEvent.1.4.TestMessage"}`
			require.Equal(t, http.StatusNoContent, serve(s, post("admin", "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent", end)).Code)
			var got []string
			for {
				_, event := s.delivered(t)
				id := strings.TrimPrefix(strings.TrimPrefix(first(t, event)["MessageId"].(string), "ResourceEvent.1.4."), "TaskEvent.1.0.")
				if id == "TestMessage" {
					break
				}
				got = append(got, id)
			}
			require.Equal(t, tc.want, got)
		})
	}
}

// An event that is refused is tried again until it is taken, in its order, and the subscription says so meanwhile.
func TestARefusedDeliveryIsTriedAgain(t *testing.T) {
	s := newPushing(t)
	s.set(destination, true)
	uri := s.subscribe(t, "")
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Power: redfish.PowerOn})
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Power: redfish.PowerOff})
	poll.Until(t, func() bool { return s.tries(destination) > deliveryTries }, patience, time.Millisecond)
	require.Contains(t, serve(s, get("admin", uri)).Body.String(), "The last delivery failed: the destination answers 500")
	s.set(destination, false)
	_, event := s.delivered(t)
	require.Equal(t, "ResourceEvent.1.4.ResourcePoweredOn", first(t, event)["MessageId"])
	_, event = s.delivered(t)
	require.Equal(t, "ResourceEvent.1.4.ResourcePoweredOff", first(t, event)["MessageId"])
	poll.Until(t, func() bool { return !strings.Contains(serve(s, get("admin", uri)).Body.String(), "failed") }, patience, time.Millisecond)
}

const deliveryTries = 3

// With TerminateAfterRetries a destination that takes nothing loses its subscription.
func TestASubscriptionEndsWhenItsRetriesDo(t *testing.T) {
	s := newPushing(t)
	s.set(destination, true)
	uri := s.subscribe(t, `,"DeliveryRetryPolicy":"TerminateAfterRetries"`)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Power: redfish.PowerOn})
	poll.Until(t, func() bool { return serve(s, get("admin", uri)).Code == http.StatusNotFound }, patience, time.Millisecond)
	require.Equal(t, deliveryTries, s.tries(destination))
	s.await(t, false)
}

// A destination that takes nothing holds up no other, and what waits for it is bounded: the oldest goes first.
func TestASlowDestinationHoldsUpNobody(t *testing.T) {
	s := newPushing(t, func(o *redfish.Options) { o.RetryInterval = 100 * time.Millisecond })
	s.set(destination, true)
	s.subscribe(t, "")
	const other = "https://other.example.test/"
	resp := serve(s, post("admin", subscriptions, strings.Replace(subscribing(""), destination, other, 1)))
	require.Equal(t, http.StatusCreated, resp.Code)
	for range 300 {
		s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
		d, _ := s.delivered(t)
		require.Equal(t, other, d.URL)
	}
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Power: redfish.PowerOff})
	s.delivered(t)
	s.set(destination, false)
	count, last := 0, ""
	for last != "ResourceEvent.1.4.ResourcePoweredOff" {
		d, event := s.delivered(t)
		require.Equal(t, destination, d.URL)
		last = first(t, event)["MessageId"].(string)
		count++
	}
	require.Less(t, count, 300)
	require.GreaterOrEqual(t, count, 256)
}

// A subscription dies with the right to it: nothing is delivered from then on, and soon it is gone, so that a later
// account of that name does not inherit it.
func TestASubscriptionDiesWithTheRightToIt(t *testing.T) {
	tests := map[string]func(t *testing.T, a *auth.Accounts){
		"disabled": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Change(t.Context(), "made", func(account *auth.Account) { account.Disabled = true }))
		},
		"another role": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Change(t.Context(), "made", func(account *auth.Account) { account.Role = auth.Operator }))
		},
		"one chassis": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Change(t.Context(), "made", func(account *auth.Account) { account.Grants = auth.NewGrants("cp1") }))
		},
		"removed": func(t *testing.T, a *auth.Accounts) {
			t.Helper()
			require.NoError(t, a.Remove(t.Context(), "made"))
		},
	}
	for name, lose := range tests {
		t.Run(name, func(t *testing.T) {
			s := newPushing(t)
			made := auth.Account{Name: "made", Password: passwordHash(), Role: auth.Administrator, Grants: auth.NewGrants(auth.AllChassis)}
			require.NoError(t, s.opts.Accounts.Create(t.Context(), made))
			r := logIn(t, s, "made").by(http.MethodPost, subscriptions, subscribing(""))
			resp := serve(s, r)
			require.Equal(t, http.StatusCreated, resp.Code, resp.Body)
			s.await(t, true)
			s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
			s.delivered(t)
			lose(t, s.opts.Accounts)
			s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
			poll.Until(t, func() bool {
				return serve(s, get("admin", resp.Header().Get("Location"))).Code == http.StatusNotFound
			}, patience, time.Millisecond)
			require.Empty(t, s.taken)
		})
	}
}

// Where replicas share subscriptions only the leading one delivers, and a test event is delivered by the one that is
// asked.
func TestOnlyTheLeaderDelivers(t *testing.T) {
	lead := make(chan bool)
	s := newPushing(t, func(o *redfish.Options) {
		o.Lead = func(ctx context.Context, tell func(bool)) {
			for {
				select {
				case <-ctx.Done():
					tell(false)
					return
				case leading := <-lead:
					tell(leading)
				}
			}
		}
	})
	resp := serve(s, post("admin", subscriptions, subscribing("")))
	require.Equal(t, http.StatusCreated, resp.Code)
	lead <- false
	require.False(t, s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true}), "a follower does not even look")
	require.Equal(t, http.StatusNoContent, serve(s, post("admin", "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent", `{"MessageId":"A.1.0.B"}`)).Code)
	_, event := s.delivered(t)
	require.Equal(t, "A.1.0.B", first(t, event)["MessageId"])
	lead <- true
	s.await(t, true)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	s.delivered(t)
}

// Who may not have one, and what is not one.
func TestSubscriptionsThatAreRefused(t *testing.T) {
	s := newPushing(t)
	tests := map[string]struct {
		as, body string
		status   int
		says     string
	}{
		"one chassis":           {"operator", subscribing(""), http.StatusForbidden, "InsufficientPrivilege"},
		"no destination":        {"admin", `{"Protocol":"Redfish"}`, http.StatusBadRequest, "CreateFailedMissingReqProperties"},
		"no protocol":           {"admin", `{"Destination":"https://a.example.test/"}`, http.StatusBadRequest, "CreateFailedMissingReqProperties"},
		"another protocol":      {"admin", `{"Destination":"https://a.example.test/","Protocol":"FTP"}`, http.StatusBadRequest, "PropertyValueNotInList"},
		"forbidden destination": {"admin", `{"Destination":"http://127.0.0.1/?token=hunter3","Protocol":"Redfish"}`, http.StatusBadRequest, `"code":"Base.1.22.PropertyValueFormatError","message":"The URL has to begin with https:. The value`},
		"unknown type":          {"admin", subscribing(`,"EventTypes":["MetricReport"]`), http.StatusBadRequest, "PropertyValueNotInList"},
		"unknown policy":        {"admin", subscribing(`,"DeliveryRetryPolicy":"SuspendRetries"`), http.StatusBadRequest, "PropertyValueNotInList"},
		"header of ours":        {"admin", subscribing(`,"HttpHeaders":[{"host":"hunter3"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"header with a break":   {"admin", subscribing(`,"HttpHeaders":[{"X":"hunter3\r\nY: z"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"header with a space":   {"admin", subscribing(`,"HttpHeaders":[{"X Y":"hunter3"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"foreign origin":        {"admin", subscribing(`,"OriginResources":[{"@odata.id":"/elsewhere"}]`), http.StatusBadRequest, "PropertyValueFormatError"},
		"unknown property":      {"admin", subscribing(`,"Nonsense":1`), http.StatusBadRequest, "PropertyUnknown"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			resp := serve(s, post(tc.as, subscriptions, tc.body))
			require.Equal(t, tc.status, resp.Code, resp.Body)
			require.Contains(t, resp.Body.String(), tc.says)
			require.NotContains(t, resp.Body.String(), "hunter3")
			require.Empty(t, resp.Header().Get("Location"))
		})
	}
	require.Equal(t, http.StatusNotImplemented, serve(redfish.New(options(odd())), post("admin", subscriptions, subscribing(""))).Code)
}

func TestSubscriptionsAreBounded(t *testing.T) {
	s := newPushing(t)
	for range 50 {
		s.subscribe(t, "")
	}
	resp := serve(s, post("admin", subscriptions+"/Members", subscribing("")))
	require.Equal(t, http.StatusServiceUnavailable, resp.Code)
	require.Contains(t, resp.Body.String(), "EventSubscriptionLimitExceeded")
}

// The context and the policy can be changed; the subscription goes on.
func TestASubscriptionCanBeChanged(t *testing.T) {
	s := newPushing(t)
	uri := s.subscribe(t, "")
	resp := serve(s, request(http.MethodPatch, uri, "admin", `{"Context":"other","DeliveryRetryPolicy":"RetryForever"}`))
	require.Equal(t, http.StatusOK, resp.Code, resp.Body)
	require.Contains(t, resp.Body.String(), `"Context":"other"`)
	require.Contains(t, resp.Body.String(), `"DeliveryRetryPolicy":"RetryForever"`)
	require.Equal(t, http.StatusBadRequest, serve(s, request(http.MethodPatch, uri, "admin", `{"Destination":"https://elsewhere.example.test/"}`)).Code)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	_, event := s.delivered(t)
	require.Equal(t, "other", event["Context"])
}
