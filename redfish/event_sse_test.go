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
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	streams       = "/redfish/v1/EventService/SSE"
	subscriptions = "/redfish/v1/EventService/Subscriptions"
)

// streamEnv is a service behind a real HTTP server.
type streamEnv struct {
	*redfish.Service
	backend *fakeBackend
	server  *httptest.Server
	opts    redfish.Options
}

func newStreamEnv(t *testing.T, change ...func(*redfish.Options)) *streamEnv {
	t.Helper()
	s := &streamEnv{backend: newBackend()}
	s.opts = options(s.backend)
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

type sseClient struct {
	*http.Response
	lines *bufio.Reader
}

// open starts a stream as one of callers, or else with a session token.
func (s *streamEnv) open(t *testing.T, user string) *sseClient {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, s.server.URL+streams, nil)
	require.NoError(t, err)
	r.Header.Set("Accept", "text/event-stream")
	if _, known := callers[user]; known {
		r.SetBasicAuth(user, "")
	} else {
		r.Header.Set("X-Auth-Token", user)
	}
	resp, err := s.server.Client().Do(r)
	require.NoError(t, err)
	t.Cleanup(func() { _ = resp.Body.Close() })
	l := &sseClient{resp, bufio.NewReader(resp.Body)}
	if resp.StatusCode == http.StatusOK {
		require.Equal(t, "text/event-stream", resp.Header.Get("Content-Type"))
		require.Equal(t, ": open\n", l.readLine(t))
		require.Equal(t, "\n", l.readLine(t))
	}
	return l
}

func (l *sseClient) readLine(t *testing.T) string {
	t.Helper()
	text, err := l.lines.ReadString('\n')
	require.NoError(t, err)
	return text
}

// heartbeat is the comment that the server sends every few seconds of real time, so a slow test can meet it between any
// two events. A blank line follows it.
const heartbeat = ": alive\n"

// resync follows a heartbeat after a change that has no event.
const resync = ": resync\n"

// readEvent returns the next event and skips heartbeats.
func (l *sseClient) readEvent(t *testing.T) (id string, event map[string]any) {
	t.Helper()
	defer l.closeAfterTimeout().Stop()
	id = l.readLine(t)
	for id == heartbeat || id == resync {
		require.Equal(t, "\n", l.readLine(t), "a blank line ends a heartbeat")
		id = l.readLine(t)
	}
	data := l.readLine(t)
	require.True(t, strings.HasPrefix(id, "id: "), id)
	require.True(t, strings.HasPrefix(data, "data: "), data)
	require.Equal(t, "\n", l.readLine(t), "a blank line ends an event")
	require.NoError(t, json.Unmarshal([]byte(data[len("data: "):]), &event))
	return id, event
}

func onlyRecord(t *testing.T, event map[string]any) map[string]any {
	t.Helper()
	records, _ := event["Events"].([]any)
	require.Len(t, records, 1)
	return records[0].(map[string]any)
}

// closeAfterTimeout makes a read fail that heartbeats would otherwise keep going forever.
func (l *sseClient) closeAfterTimeout() *time.Timer {
	return time.AfterFunc(poll.Timeout, func() { _ = l.Body.Close() })
}

// requireEOF requires the stream to end without another event.
func (l *sseClient) requireEOF(t *testing.T) {
	t.Helper()
	defer l.closeAfterTimeout().Stop()
	rest, err := io.ReadAll(l.lines)
	require.NoError(t, err)
	require.Empty(t, strings.ReplaceAll(string(rest), heartbeat+"\n", ""))
}

func origin(record map[string]any) any {
	return record["OriginOfCondition"].(map[string]any)["@odata.id"]
}

func TestStreamSendsEventsOfVisibleVMs(t *testing.T) {
	s := newStreamEnv(t)
	require.False(t, s.backend.emit("cp1.node-0", redfish.VMEvent{Power: redfish.PowerOn}), "no listener yet")
	admin, operator := s.open(t, "admin"), s.open(t, "operator")
	s.backend.emit("cp2.node-0", redfish.VMEvent{Power: redfish.PowerOff})
	s.backend.emit("nobody.sees", redfish.VMEvent{Power: redfish.PowerOff})
	s.backend.emit("cp1.node-0", redfish.VMEvent{Health: redfish.HealthCritical})
	id, event := admin.readEvent(t)
	require.Equal(t, "#Event.v1_13_0.Event", event["@odata.type"])
	record := onlyRecord(t, event)
	require.Equal(t, "ResourceEvent.1.4.ResourcePoweredOff", record["MessageId"])
	require.Equal(t, system+"cp2.node-0", origin(record))
	other, event := admin.readEvent(t)
	require.NotEqual(t, id, other)
	require.Equal(t, system+"cp1.node-0", origin(onlyRecord(t, event)))
	_, event = operator.readEvent(t)
	record = onlyRecord(t, event)
	require.Equal(t, "ResourceEvent.1.4.ResourceStatusChangedCritical", record["MessageId"])
	require.Equal(t, []any{system + "cp1.node-0", "Critical"}, record["MessageArgs"])
	require.Equal(t, "Critical", record["Severity"])
	require.Equal(t, "Alert", record["EventType"])
	_ = admin.Body.Close()
	_ = operator.Body.Close()
	poll.Until(t, func() bool {
		return !s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	}, poll.Timeout, time.Millisecond, "the backend watch stops with the last stream")
}

// A stream is a subscription that only its owner and administrators of all chassis can read and delete.
func TestSubscriptionsOfOthersAreHidden(t *testing.T) {
	s := newStreamEnv(t)
	operator := s.open(t, "operator")
	list := func(user string) []any {
		var body struct{ Members []any }
		require.NoError(t, json.Unmarshal(serve(s, get(user, subscriptions)).Body.Bytes(), &body))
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
	operator.requireEOF(t)
	require.Empty(t, list("admin"))
}

func TestStreamEndsWithItsSession(t *testing.T) {
	s := newStreamEnv(t)
	session := logIn(t, s, "operator")
	l := s.open(t, session.token)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	l.readEvent(t)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodDelete, session.uri, "admin", "")).Code)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	l.requireEOF(t)
}

func TestStreamUsesCurrentGrants(t *testing.T) {
	s := newStreamEnv(t)
	account := auth.Account{Name: "created", Password: passwordHash(), Role: auth.Operator, Grants: auth.NewGrants("cp1")}
	require.NoError(t, s.opts.Accounts.Create(t.Context(), account))
	l := s.open(t, logIn(t, s, "created").token)
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	l.readEvent(t)
	require.NoError(t, s.opts.Accounts.Change(t.Context(), "created", func(a *auth.Account) { a.Grants = auth.NewGrants("cp2") }))
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	s.backend.emit("cp2.node-0", redfish.VMEvent{Boot: true})
	_, event := l.readEvent(t)
	require.Equal(t, system+"cp2.node-0", origin(onlyRecord(t, event)))
}

func TestIdleStreamEndsWhenAccessIsRevoked(t *testing.T) {
	tests := map[string]func(t *testing.T, o redfish.Options, session auth.SessionID){
		"session closed": func(t *testing.T, o redfish.Options, session auth.SessionID) {
			require.NoError(t, o.Sessions.Close(t.Context(), session))
		},
		"account deleted": func(t *testing.T, o redfish.Options, _ auth.SessionID) {
			require.NoError(t, o.Accounts.Remove(t.Context(), "created"))
		},
		"account disabled":         editAccount(func(a *auth.Account) { a.Disabled = true }),
		"password changed":         editAccount(func(a *auth.Account) { a.Password, _ = auth.PlainPassword("another one") }),
		"password change required": editAccount(func(a *auth.Account) { a.MustChangePassword = true }),
	}
	for name, revoke := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				opts := options(newBackend())
				require.NoError(t, opts.Accounts.Create(t.Context(), auth.Account{Name: "created", Password: passwordHash(), Role: auth.Operator, Grants: auth.NewGrants("cp1")}))
				s := redfish.New(opts)
				session := logIn(t, s, "created")
				r := session.request(http.MethodGet, streams, "")
				r.Header.Set("Accept", "text/event-stream")
				ended := false
				go func() { s.ServeHTTP(httptest.NewRecorder(), r); ended = true }()
				time.Sleep(time.Hour + time.Second)
				synctest.Wait()
				require.False(t, ended)
				revoke(t, opts, auth.SessionID(session.uri[len(sessions)+1:]))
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

func TestStreamAsksForOneResyncAfterNewGrants(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opts := options(newBackend())
		require.NoError(t, opts.Accounts.Create(t.Context(), auth.Account{Name: "created", Password: passwordHash(), Role: auth.Operator, Grants: auth.NewGrants("cp1")}))
		s := redfish.New(opts)
		r := logIn(t, s, "created").request(http.MethodGet, streams, "")
		r.Header.Set("Accept", "text/event-stream")
		w := httptest.NewRecorder()
		go s.ServeHTTP(w, r)

		time.Sleep(6 * time.Second)
		editAccount(func(a *auth.Account) { a.Grants = auth.NewGrants("cp2") })(t, opts, "")
		time.Sleep(10 * time.Second)
		s.EndStreams()
		synctest.Wait()
		require.Equal(t, strings.Join([]string{": open\n", heartbeat, heartbeat, resync, heartbeat, ""}, "\n"), w.Body.String())
	})
}

func editAccount(edit func(*auth.Account)) func(*testing.T, redfish.Options, auth.SessionID) {
	return func(t *testing.T, o redfish.Options, _ auth.SessionID) {
		t.Helper()
		require.NoError(t, o.Accounts.Change(t.Context(), "created", edit))
	}
}

// The bound holds whenever the token is revoked, even while other requests keep its review cached.
func TestStreamEndsWithin30SecondsOfTokenRevocation(t *testing.T) {
	for after := 500 * time.Millisecond; after < 40*time.Second; after += 1700 * time.Millisecond {
		t.Run(after.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				opts, identities := options(newBackend()), &fakeIdentities{}
				authenticator, err := auth.NewAuthenticator(auth.Options{Sessions: opts.Sessions, Identities: identities})
				require.NoError(t, err)
				opts.Authenticator = authenticator
				s := redfish.New(opts)
				defer s.EndStreams()
				newRequest := func(uri, accept string) *http.Request {
					r := httptest.NewRequest(http.MethodGet, uri, nil)
					r.Header.Set("Authorization", "Bearer robot")
					r.Header.Set("Accept", accept)
					return r
				}
				poll := func(during time.Duration) {
					for range during / (50 * time.Millisecond) {
						require.Equal(t, http.StatusOK, serve(s, newRequest(systems, "*/*")).Code)
						time.Sleep(50 * time.Millisecond)
					}
				}
				poll(20*time.Second - 50*time.Millisecond) // the cached review expires just after the stream opens
				ended := make(chan struct{})
				go func() {
					defer close(ended)
					s.ServeHTTP(httptest.NewRecorder(), newRequest(streams, "text/event-stream"))
				}()
				poll(after)
				identities.revoked.Store(true)
				select {
				case <-ended:
				case <-time.After(30 * time.Second):
					require.Fail(t, "the stream is still open")
				}
			})
		})
	}
}

// fakeIdentities grants cp1.node-0 to any token until revoked is set.
type fakeIdentities struct{ revoked atomic.Bool }

func (r *fakeIdentities) Review(context.Context, string) (*auth.Identity, error) {
	if r.revoked.Load() {
		return nil, auth.ErrUnauthenticated
	}
	return &auth.Identity{User: "robot", Key: "robot"}, nil
}

func (r *fakeIdentities) Sees(context.Context, *auth.Identity, string) (auth.Grants, error) {
	return auth.NewMachineGrants(machineRef("cp1", "node-0")), nil
}

type switchableAuthenticator struct{ atomic.Pointer[auth.Principal] }

func (c *switchableAuthenticator) Authenticate(*http.Request) (auth.Principal, error) {
	return *c.Load(), nil
}

func (*switchableAuthenticator) LogIn(*http.Request, string, string) (auth.Opened, error) {
	return auth.Opened{}, auth.ErrUnauthenticated
}

// openMany opens up to want streams and returns how many were accepted.
func (s *streamEnv) openMany(t *testing.T, authenticator *switchableAuthenticator, principal auth.Principal, want int) int {
	t.Helper()
	authenticator.Store(&principal)
	for got := range want {
		if r := s.open(t, ""); r.StatusCode != http.StatusOK {
			requireStreamLimit(t, r)
			return got
		}
	}
	return want
}

func requireStreamLimit(t *testing.T, l *sseClient) {
	t.Helper()
	require.Equal(t, http.StatusServiceUnavailable, l.StatusCode)
	require.NotEmpty(t, l.Header.Get("Retry-After"))
	text, err := io.ReadAll(l.Body)
	require.NoError(t, err)
	require.Contains(t, string(text), `"code":"Base.1.22.EventSubscriptionLimitExceeded","message":"Too many event streams are open`)
}

// However many users a tenant has, it leaves as many streams free as it holds.
func TestTenantCannotExhaustStreams(t *testing.T) {
	tests := map[string]func(user int) auth.Principal{
		"cluster users": func(user int) auth.Principal {
			grants := auth.NewNamespaceGrants([]string{"cp1"}, machineRef("cp1", strconv.Itoa(user)))
			return auth.Principal{User: auth.UserName("cluster:" + strconv.Itoa(user)), Role: auth.Operator, Grants: grants, Identity: &auth.Identity{}}
		},
		"per-VM users": func(user int) auth.Principal {
			name := "node-" + strconv.Itoa(user)
			return auth.Principal{User: auth.UserName("admin@cp1." + name), Role: auth.Operator, Grants: auth.NewMachineGrants(machineRef("cp1", name))}
		},
		"accounts of a chassis": func(user int) auth.Principal {
			return auth.Principal{User: auth.UserName(strconv.Itoa(user)), Role: auth.Operator, Grants: auth.NewGrants("rack")}
		},
	}
	for name, tenant := range tests {
		t.Run(name, func(t *testing.T) {
			var authenticator switchableAuthenticator
			s := newStreamEnv(t, func(o *redfish.Options) { o.Authenticator = &authenticator })
			held := 0
			for user := range 20 {
				held += s.openMany(t, &authenticator, tenant(user), 100)
			}
			require.Equal(t, 50, held)
			for neighbour := range 10 {
				name := "n" + strconv.Itoa(neighbour)
				principal := auth.Principal{User: auth.UserName(name), Role: auth.ReadOnly, Grants: auth.NewGrants(auth.ChassisName(name))}
				require.Equal(t, 2, s.openMany(t, &authenticator, principal, 2))
			}
			require.Equal(t, 10, s.openMany(t, &authenticator, callers["admin"], 100))
		})
	}
}

func TestStreamLimitPerUser(t *testing.T) {
	s := newStreamEnv(t)
	for range 10 {
		require.Equal(t, http.StatusOK, s.open(t, "operator").StatusCode)
	}
	requireStreamLimit(t, s.open(t, "operator"))
	require.Equal(t, http.StatusOK, s.open(t, "admin").StatusCode)
}

func TestStreamChecksAcceptHeader(t *testing.T) {
	s := newStreamEnv(t)
	r := request(http.MethodGet, streams, "admin", "")
	r.Header.Set("Accept", "application/json")
	resp := serve(s, r)
	require.Equal(t, http.StatusNotAcceptable, resp.Code)
	parseFailure(t, resp)
	r = request(http.MethodHead, streams, "admin", "")
	r.Header.Set("Accept", "*/*")
	resp = serve(s, r)
	require.Equal(t, http.StatusOK, resp.Code)
	require.Empty(t, resp.Body.String())
}

func TestStreamsEndWithTheService(t *testing.T) {
	s := newStreamEnv(t)
	l := s.open(t, "admin")
	s.EndStreams()
	l.requireEOF(t)
	require.Equal(t, http.StatusServiceUnavailable, s.open(t, "admin").StatusCode)
}

// stalledWriter blocks after the first write until it is released.
type stalledWriter struct {
	*httptest.ResponseRecorder
	release chan struct{}
}

func (s *stalledWriter) Write(b []byte) (int, error) {
	if s.Body.Len() > 0 {
		<-s.release
	}
	return s.ResponseRecorder.Write(b)
}

func TestSlowStreamLearnsOfItsLossWithoutBlockingOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &streamEnv{backend: newBackend()}
		s.opts = options(s.backend)
		var ids atomic.Int64
		s.opts.NewRequestID = func() string { return strconv.FormatInt(ids.Add(1), 10) }
		s.Service = redfish.New(s.opts)
		slow := &stalledWriter{httptest.NewRecorder(), make(chan struct{})}
		other := httptest.NewRecorder()
		for _, w := range []http.ResponseWriter{slow, other} {
			r := request(http.MethodGet, streams, "admin", "")
			r.Header.Set("Accept", "text/event-stream")
			go s.ServeHTTP(w, r)
		}
		for _, count := range []int{1, queueLength, 2} {
			synctest.Wait()
			s.emitPower(count, redfish.PowerOn)
			synctest.Wait()
		}
		close(slow.release)
		synctest.Wait()
		s.EndStreams()
		synctest.Wait()

		messages := strings.Split(slow.Body.String(), "\n\n")
		require.Contains(t, messages[1], poweredOn)
		require.Contains(t, messages[2], lossNotice)
		require.Equal(t, ": resync", messages[3])
		require.Equal(t, 1+1+queueLength, strings.Count(slow.Body.String(), "data:"))
		require.Equal(t, 1+queueLength+2, strings.Count(other.Body.String(), "data:"))
		require.NotContains(t, other.Body.String(), lossNotice)
		const dropped = "# HELP kubevirt_redfish_events_dropped_total Events dropped because a subscriber was too slow.\n" +
			"# TYPE kubevirt_redfish_events_dropped_total counter\nkubevirt_redfish_events_dropped_total 2\n"
		require.NoError(t, testutil.GatherAndCompare(s.opts.Metrics.(*prometheus.Registry), strings.NewReader(dropped), "kubevirt_redfish_events_dropped_total"))
	})
}
