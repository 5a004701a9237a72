package redfish_test

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	streams       = "/redfish/v1/EventService/SSE"
	subscriptions = "/redfish/v1/EventService/Subscriptions"
	patience      = 30 * time.Second
)

// streaming is a service at a server, with the platform behind it.
type streaming struct {
	*redfish.Service
	fleet  *fleet
	server *httptest.Server
	opts   redfish.Options
}

func newStreaming(t *testing.T, change ...func(*redfish.Options)) *streaming {
	t.Helper()
	s := &streaming{fleet: odd()}
	s.opts = options(s.fleet)
	for _, f := range change {
		f(&s.opts)
	}
	var ids atomic.Int64
	s.opts.NewRequestID = func() string { return strconv.FormatInt(ids.Add(1), 10) }
	s.Service = redfish.New(s.opts)
	s.server = httptest.NewServer(s.Service)
	t.Cleanup(func() { s.EndStreams(); s.server.Close() })
	return s
}

// listener reads a stream of events.
type listener struct {
	*http.Response
	lines *bufio.Reader
}

// open begins a stream; as is a name in callers, or a token if it is none.
func (s *streaming) open(t *testing.T, as string) *listener {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, s.server.URL+streams, nil)
	require.NoError(t, err)
	r.Header.Set("Accept", "text/event-stream")
	if _, known := callers[as]; known {
		r.SetBasicAuth(as, "")
	} else {
		r.Header.Set("X-Auth-Token", as)
	}
	resp, err := s.server.Client().Do(r)
	require.NoError(t, err)
	t.Cleanup(func() { _ = resp.Body.Close() })
	l := &listener{resp, bufio.NewReader(resp.Body)}
	if resp.StatusCode == http.StatusOK {
		require.Equal(t, "text/event-stream", resp.Header.Get("Content-Type"))
		require.Equal(t, ": open\n", l.line(t))
		require.Equal(t, "\n", l.line(t))
	}
	return l
}

func (l *listener) line(t *testing.T) string {
	t.Helper()
	text, err := l.lines.ReadString('\n')
	require.NoError(t, err)
	return text
}

// event reads the next event.
func (l *listener) event(t *testing.T) (id string, event map[string]any) {
	t.Helper()
	id, data := l.line(t), l.line(t)
	require.True(t, strings.HasPrefix(id, "id: "), id)
	require.True(t, strings.HasPrefix(data, "data: "), data)
	require.Equal(t, "\n", l.line(t), "a blank line ends an event")
	require.NoError(t, json.Unmarshal([]byte(data[len("data: "):]), &event))
	return id, event
}

// first is the one record of an event.
func first(t *testing.T, event map[string]any) map[string]any {
	t.Helper()
	records, _ := event["Events"].([]any)
	require.Len(t, records, 1)
	return records[0].(map[string]any)
}

// ends reports that the stream has no more.
func (l *listener) ends(t *testing.T) {
	t.Helper()
	defer time.AfterFunc(patience, func() { _ = l.Body.Close() }).Stop()
	rest, err := io.ReadAll(l.lines)
	require.NoError(t, err)
	require.Empty(t, string(rest))
}

func origin(record map[string]any) any {
	return record["OriginOfCondition"].(map[string]any)["@odata.id"]
}

// A stream has what happens to the machines that its caller sees, and nothing else.
func TestAStreamTellsOfTheCallersMachines(t *testing.T) {
	s := newStreaming(t)
	require.False(t, s.fleet.happens("cp1.node-0", redfish.Occurrence{Power: redfish.PowerOn}), "nobody listens yet")
	admin, operator := s.open(t, "admin"), s.open(t, "operator")
	s.fleet.happens("cp2.node-0", redfish.Occurrence{Power: redfish.PowerOff})
	s.fleet.happens("nobody.sees", redfish.Occurrence{Power: redfish.PowerOff})
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Health: redfish.HealthCritical})
	id, event := admin.event(t)
	require.Equal(t, "#Event.v1_13_0.Event", event["@odata.type"])
	record := first(t, event)
	require.Equal(t, "ResourceEvent.1.4.ResourcePoweredOff", record["MessageId"])
	require.Equal(t, system+"cp2.node-0", origin(record))
	other, event := admin.event(t)
	require.NotEqual(t, id, other)
	require.Equal(t, system+"cp1.node-0", origin(first(t, event)))
	_, event = operator.event(t)
	record = first(t, event)
	require.Equal(t, "ResourceEvent.1.4.ResourceStatusChangedCritical", record["MessageId"])
	require.Equal(t, []any{system + "cp1.node-0", "Critical"}, record["MessageArgs"])
	require.Equal(t, "Critical", record["Severity"])
	require.Equal(t, "Alert", record["EventType"])
	_ = admin.Body.Close()
	_ = operator.Body.Close()
	poll.Until(t, func() bool {
		return !s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	}, patience, time.Millisecond, "with the last listener the platform is left alone")
}

// Every kind of occurrence is a message of a registry.
func TestWhatHappensIsToldInMessagesOfRegistries(t *testing.T) {
	task := redfish.Task{ID: "cp1.node-0.a1", System: "cp1.node-0", Name: "Reset On", State: redfish.TaskCompleted}
	schemas := conformance.FromEnv(t)
	tests := map[string]struct {
		what         redfish.Occurrence
		message, uri string
	}{
		"on":             {redfish.Occurrence{Power: redfish.PowerOn}, "ResourceEvent.1.4.ResourcePoweredOn", node0},
		"powering on":    {redfish.Occurrence{Power: redfish.PowerPoweringOn}, "ResourceEvent.1.4.ResourcePoweringOn", node0},
		"powering off":   {redfish.Occurrence{Power: redfish.PowerPoweringOff}, "ResourceEvent.1.4.ResourcePoweringOff", node0},
		"paused":         {redfish.Occurrence{Power: redfish.PowerPaused}, "ResourceEvent.1.4.ResourcePaused", node0},
		"well":           {redfish.Occurrence{Health: redfish.HealthOK}, "ResourceEvent.1.4.ResourceStatusChangedOK", node0},
		"boot":           {redfish.Occurrence{Boot: true}, "ResourceEvent.1.4.ResourceChanged", node0},
		"medium":         {redfish.Occurrence{Media: redfish.MediaCd}, "ResourceEvent.1.4.ResourceChanged", node0 + "/VirtualMedia/Cd"},
		"import failed":  {redfish.Occurrence{Media: redfish.MediaCd, Health: redfish.HealthCritical}, "ResourceEvent.1.4.ResourceStatusChangedCritical", node0 + "/VirtualMedia/Cd"},
		"task completed": {redfish.Occurrence{Task: &task}, "TaskEvent.1.0.TaskCompletedOK", "/redfish/v1/TaskService/Tasks/cp1.node-0.a1"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := newStreaming(t)
			l := s.open(t, "operator")
			s.fleet.happens("cp1.node-0", tc.what)
			_, event := l.event(t)
			record := first(t, event)
			require.Equal(t, tc.message, record["MessageId"])
			require.Equal(t, tc.uri, origin(record))
			require.NotEmpty(t, record["Message"])
			require.NotContains(t, record["Message"], "%!")
			text, err := json.Marshal(event)
			require.NoError(t, err)
			require.NoError(t, schemas.Event(text))
		})
	}
}

// A stream is a subscription of its user: it can be read and ended by that user and by who may end others' sessions.
func TestSubscriptionsOfOthersAreHidden(t *testing.T) {
	s := newStreaming(t)
	operator := s.open(t, "operator")
	list := func(as string) []any {
		var body struct{ Members []any }
		require.NoError(t, json.Unmarshal(serve(s, get(as, subscriptions)).Body.Bytes(), &body))
		return body.Members
	}
	require.Len(t, list("admin"), 1)
	require.Len(t, list("operator"), 1)
	require.Empty(t, list("reader"))
	uri := list("admin")[0].(map[string]any)["@odata.id"].(string)
	resp := serve(s, get("operator", uri))
	require.Equal(t, http.StatusOK, resp.Code)
	require.Contains(t, resp.Body.String(), `"SubscriptionType":"SSE"`)
	require.Contains(t, resp.Body.String(), `"Destination":"redfish-sse://127.0.0.1:`)
	require.Equal(t, http.StatusNotFound, serve(s, get("reader", uri)).Code)
	require.Equal(t, http.StatusNotFound, serve(s, request(http.MethodDelete, uri, "reader", "")).Code)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, uri, "operator", "")).Code)
	operator.ends(t)
	require.Empty(t, list("admin"))
}

// A stream ends with the session that it is part of, with the next event at the latest.
func TestAStreamEndsWithItsSession(t *testing.T) {
	s := newStreaming(t)
	mine := logIn(t, s, "operator")
	l := s.open(t, mine.token)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	l.event(t)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, mine.uri, "admin", "")).Code)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	l.ends(t)
}

// A stream tells its caller of what that one may see when it happens, not when the stream began.
func TestAStreamFollowsTheGrantsOfItsCaller(t *testing.T) {
	s := newStreaming(t)
	made := auth.Account{Name: "made", Password: passwordHash(), Role: auth.Operator, Grants: auth.NewGrants("cp1")}
	require.NoError(t, s.opts.Accounts.Create(t.Context(), made))
	l := s.open(t, logIn(t, s, "made").token)
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	l.event(t)
	require.NoError(t, s.opts.Accounts.Change(t.Context(), "made", func(a *auth.Account) { a.Grants = auth.NewGrants("cp2") }))
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	s.fleet.happens("cp2.node-0", redfish.Occurrence{Boot: true})
	_, event := l.event(t)
	require.Equal(t, system+"cp2.node-0", origin(first(t, event)))
}

// Where nothing happens a stream ends with the right to it as well, within half a minute.
func TestAQuietStreamEndsWithTheRightToIt(t *testing.T) {
	tests := map[string]func(t *testing.T, o redfish.Options, mine auth.SessionID){
		"the session": func(t *testing.T, o redfish.Options, mine auth.SessionID) {
			require.NoError(t, o.Sessions.Close(t.Context(), mine))
		},
		"the account": func(t *testing.T, o redfish.Options, _ auth.SessionID) {
			require.NoError(t, o.Accounts.Remove(t.Context(), "made"))
		},
		"its use":       change(func(a *auth.Account) { a.Disabled = true }),
		"its password":  change(func(a *auth.Account) { a.Password, _ = auth.PlainPassword("another one") }),
		"it is to wait": change(func(a *auth.Account) { a.MustChangePassword = true }),
	}
	for name, lose := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				opts := options(odd())
				require.NoError(t, opts.Accounts.Create(t.Context(), auth.Account{Name: "made", Password: passwordHash(), Role: auth.Operator, Grants: auth.NewGrants("cp1")}))
				s := redfish.New(opts)
				mine := logIn(t, s, "made")
				r := mine.by(http.MethodGet, streams, "")
				r.Header.Set("Accept", "text/event-stream")
				ended := false
				go func() { s.ServeHTTP(httptest.NewRecorder(), r); ended = true }()
				time.Sleep(time.Hour + time.Second)
				synctest.Wait()
				require.False(t, ended)
				lose(t, opts, auth.SessionID(mine.uri[len(sessions)+1:]))
				time.Sleep(30 * time.Second)
				synctest.Wait()
				inTime := ended
				s.EndStreams()
				synctest.Wait()
				require.True(t, inTime)
			})
		})
	}
}

func change(of func(*auth.Account)) func(*testing.T, redfish.Options, auth.SessionID) {
	return func(t *testing.T, o redfish.Options, _ auth.SessionID) {
		t.Helper()
		require.NoError(t, o.Accounts.Change(t.Context(), "made", of))
	}
}

// A stream ends with the token that it was begun with, however often that is asked about meanwhile, and at whatever moment
// it is revoked.
func TestAStreamEndsWithinThirtySecondsOfItsTokensRevocation(t *testing.T) {
	for after := 500 * time.Millisecond; after < 40*time.Second; after += 1700 * time.Millisecond {
		t.Run(after.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				opts, robots := options(odd()), &robots{}
				authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: opts.Sessions, Identities: robots})
				require.NoError(t, err)
				opts.Authenticator = authenticator
				s := redfish.New(opts)
				defer s.EndStreams()
				as := func(uri, accept string) *http.Request {
					r := httptest.NewRequest(http.MethodGet, uri, nil)
					r.Header.Set("Authorization", "Bearer robot")
					r.Header.Set("Accept", accept)
					return r
				}
				poll := func(during time.Duration) {
					for range during / (50 * time.Millisecond) {
						require.Equal(t, http.StatusOK, serve(s, as(systems, "*/*")).Code)
						time.Sleep(50 * time.Millisecond)
					}
				}
				poll(20*time.Second - 50*time.Millisecond) // the platform is asked anew just after the stream has begun
				ended := make(chan struct{})
				go func() { defer close(ended); s.ServeHTTP(httptest.NewRecorder(), as(streams, "text/event-stream")) }()
				poll(after)
				robots.revoked.Store(true)
				select {
				case <-ended:
				case <-time.After(30 * time.Second):
					require.Fail(t, "the stream is still open")
				}
			})
		})
	}
}

// robots are identities of the platform: one that sees cp1.node-0, until its token is revoked.
type robots struct{ revoked atomic.Bool }

func (r *robots) Review(context.Context, string) (*auth.Identity, error) {
	if r.revoked.Load() {
		return nil, auth.ErrUnauthenticated
	}
	return &auth.Identity{User: "robot", Key: "robot"}, nil
}

func (r *robots) Sees(context.Context, *auth.Identity, string) (auth.Grants, error) {
	return auth.NewMachineGrants(refTo("cp1", "node-0")), nil
}

// current is the authenticator of one caller at a time.
type current struct{ atomic.Pointer[auth.Principal] }

func (c *current) Authenticate(*http.Request) (auth.Principal, error) { return *c.Load(), nil }

func (*current) LogIn(*http.Request, string, string) (auth.Opened, error) {
	return auth.Opened{}, auth.ErrUnauthenticated
}

// hold opens streams of the caller until there are as many as wanted or one is refused, and returns how many it got.
func (s *streaming) hold(t *testing.T, by *current, who auth.Principal, want int) int {
	t.Helper()
	by.Store(&who)
	for got := range want {
		if r := s.open(t, ""); r.StatusCode != http.StatusOK {
			tooMany(t, r)
			return got
		}
	}
	return want
}

// tooMany says that there are too many streams, and when to try again.
func tooMany(t *testing.T, l *listener) {
	t.Helper()
	require.Equal(t, http.StatusServiceUnavailable, l.StatusCode)
	require.NotEmpty(t, l.Header.Get("Retry-After"))
	text, err := io.ReadAll(l.Body)
	require.NoError(t, err)
	require.Contains(t, string(text), `"code":"Base.1.22.EventSubscriptionLimitExceeded","message":"You, or all callers who see the same, have as many streams`)
}

// However many callers one tenant has, others find streams free: so many as the tenant holds.
func TestATenantDoesNotTakeAllStreams(t *testing.T) {
	tests := map[string]func(user int) auth.Principal{
		"identities of the platform": func(user int) auth.Principal {
			grants := auth.NewNamespaceGrants([]string{"cp1"}, refTo("cp1", strconv.Itoa(user)))
			return auth.Principal{User: auth.UserName("cluster:" + strconv.Itoa(user)), Role: auth.Operator, Grants: grants, Identity: &auth.Identity{}}
		},
		"users of machines": func(user int) auth.Principal {
			name := "node-" + strconv.Itoa(user)
			return auth.Principal{User: auth.UserName("admin@cp1." + name), Role: auth.Operator, Grants: auth.NewMachineGrants(refTo("cp1", name))}
		},
		"accounts of a chassis": func(user int) auth.Principal {
			return auth.Principal{User: auth.UserName(strconv.Itoa(user)), Role: auth.Operator, Grants: auth.NewGrants("rack")}
		},
	}
	for name, tenant := range tests {
		t.Run(name, func(t *testing.T) {
			var by current
			s := newStreaming(t, func(o *redfish.Options) { o.Authenticator = &by })
			held := 0
			for user := range 20 {
				held += s.hold(t, &by, tenant(user), 100)
			}
			require.Equal(t, 50, held)
			for neighbour := range 10 {
				name := "n" + strconv.Itoa(neighbour)
				who := auth.Principal{User: auth.UserName(name), Role: auth.ReadOnly, Grants: auth.NewGrants(auth.ChassisName(name))}
				require.Equal(t, 2, s.hold(t, &by, who, 2))
			}
			require.Equal(t, 10, s.hold(t, &by, callers["admin"], 100))
		})
	}
}

// Ids of events do not count what happens to machines of others.
func TestIdsOfEventsTellNothing(t *testing.T) {
	s := newStreaming(t)
	operator := s.open(t, "operator")
	ids := map[string]bool{}
	for range 20 {
		s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
		id, event := operator.event(t)
		require.Regexp(t, `^id: [0-9a-f]{16}\n$`, id)
		require.Equal(t, strings.TrimSpace(id[len("id: "):]), first(t, event)["EventId"])
		require.Equal(t, first(t, event)["EventId"], event["Id"])
		ids[id[:len("id: ")+8]] = true
	}
	require.Len(t, ids, 20, "they have nothing in common")
}

// The streams of one user are bounded, and those of others stay possible.
func TestStreamsOfAUserAreBounded(t *testing.T) {
	s := newStreaming(t)
	for range 10 {
		require.Equal(t, http.StatusOK, s.open(t, "operator").StatusCode)
	}
	tooMany(t, s.open(t, "operator"))
	require.Equal(t, http.StatusOK, s.open(t, "admin").StatusCode)
}

func TestAStreamIsForThoseWhoTakeOne(t *testing.T) {
	s := newStreaming(t)
	r := request(http.MethodGet, streams, "admin", "")
	r.Header.Set("Accept", "application/json")
	resp := serve(s, r)
	require.Equal(t, http.StatusNotAcceptable, resp.Code)
	failureOf(t, resp)
	r = request(http.MethodHead, streams, "admin", "")
	r.Header.Set("Accept", "*/*")
	resp = serve(s, r)
	require.Equal(t, http.StatusOK, resp.Code)
	require.Empty(t, resp.Body.String())
}

// At the end of the service all streams end, and none begins.
func TestStreamsEndWithTheService(t *testing.T) {
	s := newStreaming(t)
	l := s.open(t, "admin")
	s.EndStreams()
	l.ends(t)
	require.Equal(t, http.StatusServiceUnavailable, s.open(t, "admin").StatusCode)
}

// stalled is a client that takes nothing after the first line until it is released.
type stalled struct {
	*httptest.ResponseRecorder
	began, release chan struct{}
}

func (s *stalled) Write(b []byte) (int, error) {
	if s.Body.Len() > 0 {
		<-s.release
	} else {
		defer close(s.began)
	}
	return s.ResponseRecorder.Write(b)
}

// A client that does not read holds up nobody: its stream ends once too much waits for it.
func TestASlowListenerHoldsUpNobody(t *testing.T) {
	s := newStreaming(t)
	r := request(http.MethodGet, streams, "admin", "").WithContext(t.Context())
	r.Header.Set("Accept", "text/event-stream")
	w := &stalled{httptest.NewRecorder(), make(chan struct{}), make(chan struct{})}
	over := make(chan struct{})
	go func() { s.ServeHTTP(w, r); close(over) }()
	<-w.began
	other := s.open(t, "operator")
	for range 200 {
		s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	}
	for range 200 {
		other.event(t)
	}
	for range 200 {
		s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	}
	for range 200 {
		other.event(t)
	}
	close(w.release)
	<-over
	require.Less(t, strings.Count(w.Body.String(), "data:"), 400)
	const dropped = "# HELP kubevirt_redfish_events_dropped_total Events that a subscriber did not get because it was too slow.\n" +
		"# TYPE kubevirt_redfish_events_dropped_total counter\nkubevirt_redfish_events_dropped_total 1\n"
	require.NoError(t, testutil.GatherAndCompare(s.opts.Metrics.(*prometheus.Registry), strings.NewReader(dropped), "kubevirt_redfish_events_dropped_total"))
}

// A test event reaches those who may see everything, as it was sent.
func TestATestEventIsSent(t *testing.T) {
	s := newStreaming(t)
	admin, operator := s.open(t, "admin"), s.open(t, "operator")
	const action = "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent"
	body := `{"MessageId":"ResourceEvent.1.4.TestMessage","EventId":"a\nid: 7","Message":"m","OriginOfCondition":"/redfish/v1/Systems/cp2.node-0","MessageSeverity":"Warning"}`
	require.Equal(t, http.StatusForbidden, serve(s, request(http.MethodPost, action, "operator", body)).Code)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, action, "admin", body)).Code)
	_, event := admin.event(t)
	record := first(t, event)
	require.Equal(t, "a\nid: 7", record["EventId"])
	require.Equal(t, "Warning", record["Severity"])
	s.fleet.happens("cp1.node-0", redfish.Occurrence{Boot: true})
	_, event = operator.event(t)
	require.Equal(t, "ResourceEvent.1.4.ResourceChanged", first(t, event)["MessageId"], "the test event was not for a user of one chassis")
	for name, body := range map[string]string{
		"nothing": `{}`, "no id": `{"Message":"m"}`, "wrong id": `{"MessageId":"x"}`, "unknown": `{"MessageId":"A.1.0.B","Nonsense":1}`,
		"severity": `{"MessageId":"A.1.0.B","MessageSeverity":"Bad"}`, "time": `{"MessageId":"A.1.0.B","EventTimestamp":"today"}`,
	} {
		require.Equal(t, http.StatusBadRequest, serve(s, request(http.MethodPost, action, "admin", body)).Code, name)
	}
}
