package redfish_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

var (
	serialURI    = consoleOf("cp1.node-0", redfish.SerialConsole)
	graphicalURI = consoleOf("cp1.node-0", redfish.GraphicalConsole)
	consoleKinds = []redfish.ConsoleKind{redfish.SerialConsole, redfish.GraphicalConsole, redfish.ScreenshotConsole}
)

func TestSystemsAdvertiseConsolesWhileTheyAreOn(t *testing.T) {
	s, schemas := redfish.New(options(newBackend())), conformance.FromEnv(t)
	for _, enabled := range []bool{false, true, true, false} {
		s.SetConsoles(redfish.ConsoleOptions{Enabled: enabled})
		body := serve(s, get("operator", node0)).Body
		require.NoError(t, schemas.Validate(body.Bytes()))
		var system struct {
			SerialConsole    struct{ WebSocket struct{ ServiceEnabled bool } }
			GraphicalConsole struct{ ServiceEnabled bool }
		}
		require.NoError(t, json.Unmarshal(body.Bytes(), &system))
		require.Equal(t, enabled, system.SerialConsole.WebSocket.ServiceEnabled)
		require.Equal(t, enabled, system.GraphicalConsole.ServiceEnabled)
		for _, kind := range consoleKinds {
			require.Equal(t, enabled, strings.Contains(body.String(), `URI":"`+consoleOf("cp1.node-0", kind)+`"`), kind)
		}
	}
}

// A plain GET must explain each failed handshake, since a browser cannot read one.
func TestConsoleHandshakeIsAuthorized(t *testing.T) {
	tests := map[string]struct {
		user, system string
		prepare      func(*consoleEnv)
		status       int
	}{
		"operator":             {"operator", "cp1.node-0", nil, http.StatusSwitchingProtocols},
		"administrator":        {"admin", "cp2.node-0", nil, http.StatusSwitchingProtocols},
		"anonymous":            {"", "cp1.node-0", nil, http.StatusUnauthorized},
		"read-only":            {"reader", "cp2.node-0", nil, http.StatusForbidden},
		"another tenant":       {"operator", "cp2.node-0", nil, http.StatusNotFound},
		"read-only and hidden": {"reader", "cp1.node-0", nil, http.StatusNotFound},
		"absent":               {"admin", "cp1.nothing", nil, http.StatusNotFound},
		"denied by RBAC": {"operator", "cp1.node-0", func(env *consoleEnv) {
			env.change(func(s *guestState) { s.denied = redfish.ErrDenied })
		}, http.StatusForbidden},
		"turned off":            {"operator", "cp1.node-0", turnOff, http.StatusNotImplemented},
		"turned off and hidden": {"operator", "cp2.node-0", turnOff, http.StatusNotFound},
		"shutting down":         {"operator", "cp1.node-0", func(env *consoleEnv) { env.service.EndStreams() }, http.StatusServiceUnavailable},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			withConsoles(t, func(t *testing.T, env *consoleEnv) {
				if tc.prepare != nil {
					tc.prepare(env)
				}
				for _, kind := range consoleKinds {
					uri := consoleOf(tc.system, kind)
					plain := serve(env.service, get(tc.user, uri)).Code
					_, status, body := env.handshake(uri, asUser(tc.user))
					require.Equal(t, tc.status, status, body)
					if status == http.StatusSwitchingProtocols {
						require.Equal(t, http.StatusUpgradeRequired, plain)
						next(t, env.opened)
					} else {
						require.Equal(t, status, plain)
					}
				}
				time.Sleep(time.Second)
				require.Empty(t, env.opened)
			})
		})
	}
}

func turnOff(env *consoleEnv) { env.service.SetConsoles(redfish.ConsoleOptions{}) }

func TestRequestsFromOtherSitesAreRejected(t *testing.T) {
	for origin, allowed := range map[string]bool{
		"https://" + consoleHost: true, "http://BMC.example.test": true,
		"https://other.example.test": false, "https://" + consoleHost + ":444": false, "https://" + consoleHost + ".example.org": false, "null": false, "": false,
	} {
		withConsoles(t, func(t *testing.T, env *consoleEnv) {
			header := asUser("operator")
			header["Origin"] = []string{origin}
			_, status, _ := env.handshake(serialURI, header)
			require.Equal(t, allowed, status == http.StatusSwitchingProtocols, origin)
			reset := request(http.MethodPost, "https://"+consoleHost+node0+"/Actions/ComputerSystem.Reset", "operator", `{"ResetType":"On"}`)
			reset.Header["Origin"] = []string{origin}
			require.Equal(t, allowed, serve(env.service, reset).Code == http.StatusNoContent, origin)
		})
	}
}

// logIn returns the handshake header of a browser, and a function that logs out.
func (env *consoleEnv) logIn(user string) (http.Header, func()) {
	opened := serve(env.service, request(http.MethodPost, "/redfish/v1/SessionService/Sessions", "", `{"UserName":"`+user+`","Password":"`+password+`"}`))
	require.Equal(env.t, http.StatusCreated, opened.Code)
	return http.Header{"Sec-Websocket-Protocol": {"binary, x-auth-token." + opened.Header().Get("X-Auth-Token")}}, func() {
		require.Equal(env.t, http.StatusNoContent, serve(env.service, request(http.MethodDelete, opened.Header().Get("Location"), user, "")).Code)
	}
}

func TestBrowsersGetNoPasswordDialog(t *testing.T) {
	s := redfish.New(options(newBackend()))
	for header, value := range map[string]string{"X-Requested-With": "XMLHttpRequest", "Sec-WebSocket-Protocol": "x-auth-token.expired"} {
		r := get("", node0)
		r.Header.Set(header, value)
		response := serve(s, r)
		require.Equal(t, http.StatusUnauthorized, response.Code)
		require.Equal(t, `X-Auth-Token realm="KubeVirt Redfish"`, response.Header().Get("WWW-Authenticate"))
	}
}

func TestConsoleClosesWhenAccessEnds(t *testing.T) {
	setOperator := func(role auth.Role, chassis auth.ChassisName) func(*consoleEnv, func()) {
		return func(env *consoleEnv, _ func()) {
			require.NoError(env.t, env.opts.Accounts.Configure([]auth.Account{{Name: "operator", Password: passwordHash(), Role: role, Grants: auth.NewGrants(chassis)}}))
		}
	}
	change := func(edit func(*guestState)) func(*consoleEnv, func()) {
		return func(env *consoleEnv, _ func()) { env.change(edit) }
	}
	const policy = websocket.ClosePolicyViolation
	tests := map[string]struct {
		end    func(env *consoleEnv, logOut func())
		code   int
		reason string
	}{
		"logout":       {func(_ *consoleEnv, logOut func()) { logOut() }, policy, "session has ended"},
		"role":         {setOperator(auth.ReadOnly, "cp1"), policy, "Permission"},
		"grant":        {setOperator(auth.Operator, "cp2"), policy, "access to it"},
		"RBAC":         {change(func(s *guestState) { s.denied = redfish.ErrDenied }), policy, "Permission"},
		"RBAC unknown": {change(func(s *guestState) { s.denied = redfish.ErrUnavailable }), websocket.CloseTryAgainLater, "unavailable"},
		"VM deleted":   {change(func(s *guestState) { s.findErr = redfish.ErrNotFound }), policy, "no longer exists"},
		"VM replaced":  {change(func(s *guestState) { s.vm = "another" }), policy, "no longer exists"},
		"turned off":   {func(env *consoleEnv, _ func()) { turnOff(env) }, policy, "turned off"},
		"shutdown":     {func(env *consoleEnv, _ func()) { env.service.EndStreams() }, websocket.CloseGoingAway, "restarting"},
	}
	for name, tc := range tests {
		for state, vmi := range map[string]string{"on": "first", "off": ""} {
			t.Run(name+" while "+state, func(t *testing.T) {
				withConsoles(t, func(t *testing.T, env *consoleEnv) {
					env.change(func(s *guestState) { s.vmi = vmi })
					header, logOut := env.logIn("operator")
					client := env.connect(serialURI, header)
					require.Equal(t, "binary", client.Subprotocol())
					time.Sleep(time.Minute)
					require.Empty(t, client.closed)
					ended := time.Now()
					tc.end(env, logOut)
					closure := next(t, client.closed)
					require.Equal(t, tc.code, closure.Code)
					require.Contains(t, closure.Text, tc.reason)
					require.Less(t, time.Since(ended), time.Second)
					if vmi != "" {
						next(t, next(t, env.opened).done)
					}
				})
			})
		}
	}
}

func TestConsolesAreAudited(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		header, logOut := env.logIn("operator")
		client := env.connect(serialURI, header)
		client.send(t, "typed-password")
		next(t, next(t, env.opened).input)
		const record = `msg=audit .*user=operator .*system=cp1.node-0 namespace=cp1 status=101 action="GET /redfish/v1/Systems/{SystemId}/Oem/KubeVirt/SerialConsole"`
		require.Regexp(t, record+"\n", env.logged())
		logOut()
		next(t, client.closed)
		env.handshake(consoleOf("cp2.node-0", redfish.SerialConsole), asUser("reader"))
		env.service.EndStreams()
		log := env.logged()
		require.Regexp(t, record+` closed="The session has ended`, log)
		require.Regexp(t, `msg=audit .*user=reader .*system=cp2.node-0 namespace=cp2 status=403`, log)
		_, token, _ := strings.Cut(header.Get("Sec-WebSocket-Protocol"), ".")
		require.NotContains(t, log, token)
		require.NotContains(t, log, "typed-password")
		entries := serve(env.service, get("operator", "/redfish/v1/Managers/cp1.node-0/LogServices/Audit/Entries")).Body.String()
		require.Contains(t, entries, "SerialConsole closed=")
	})
}

// The backend keeps the entries that name a console apart from the changes.
func TestAllAccessToConsolesIsSharedWithOtherReplicas(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		shared := &sharedUses{}
		env.change(func(s *guestState) { s.shared = shared })
		require.Equal(t, http.StatusOK, serve(env.service, get("operator", serialURI+"/History")).Code)
		want := []string{"SerialConsole: GET " + serialURI + "/History"}
		for _, kind := range consoleKinds {
			uri, since := consoleOf("cp1.node-0", kind), env.opts.Now().UTC().Format(time.RFC3339)
			client := env.connect(uri, asUser("operator"))
			time.Sleep(audit.ConsoleRenewal + time.Second)
			require.NoError(t, client.Close())
			synctest.Wait()
			opened := string(kind) + ": GET " + uri
			want = append(want, opened, opened+` openSince="`+since+`"`, opened+` closed="The client has disconnected."`)
		}
		var got []string
		for _, entry := range shared.changes() {
			got = append(got, entry.Console+": "+entry.Request)
		}
		require.Equal(t, want, got)
	})
}

func TestSerialHistoryIsAuthorizedAndAuditedLikeTheConsole(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		status := func(user, system string) int {
			return serve(env.service, get(user, consoleOf(system, redfish.SerialConsole)+"/History")).Code
		}
		require.Equal(t, "one\ntwo\n", serve(env.service, get("operator", serialURI+"/History")).Body.String())
		require.Regexp(t, `msg=audit.*user=operator.*SerialConsole/History`, env.logged())
		require.Equal(t, http.StatusUnauthorized, status("", "cp1.node-0"))
		require.Equal(t, http.StatusForbidden, status("reader", "cp2.node-0"))
		require.Equal(t, http.StatusNotFound, status("operator", "cp2.node-0"))
		env.change(func(s *guestState) { s.denied = redfish.ErrDenied })
		require.Equal(t, http.StatusForbidden, status("operator", "cp1.node-0"))
		turnOff(env)
		require.Equal(t, http.StatusNotImplemented, status("operator", "cp1.node-0"))
	})
}

func TestConsolesAreLimited(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.service.SetConsoles(redfish.ConsoleOptions{Enabled: true, MaxConnections: 5, MaxConnectionsPerUser: 2})
		status := func(user string) int {
			_, status, _ := env.handshake(consoleOf("cp1.node-0", redfish.ScreenshotConsole), asUser(user))
			return status
		}
		first, screen := env.connect(serialURI, asUser("operator")), env.connect(graphicalURI, asUser("operator"))
		require.Equal(t, http.StatusServiceUnavailable, status("operator"))
		require.Equal(t, http.StatusServiceUnavailable, serve(env.service, get("operator", consoleOf("cp1.node-0", redfish.ScreenshotConsole))).Code)

		env.connect(serialURI, asUser("operator")) // a takeover needs no free slot
		require.Equal(t, closeFrame{Code: 4409, Text: "Another client has taken over the console."}, next(t, first.closed))
		require.Empty(t, screen.closed)

		env.service.SetConsoles(redfish.ConsoleOptions{Enabled: true, MaxConnections: 4})
		require.Equal(t, http.StatusServiceUnavailable, status("operator"), "a tenant leaves room for others")
		require.Equal(t, http.StatusSwitchingProtocols, status("admin"))
		require.NoError(t, screen.Close())
		time.Sleep(time.Second)
		require.Equal(t, http.StatusSwitchingProtocols, status("operator"))
	})
}

func TestInvalidHandshakeLeavesTheOpenConsoleAlone(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		client := env.connect(serialURI, asUser("operator"))
		r := get("operator", serialURI)
		r.Header.Set("Connection", "upgrade")
		r.Header.Set("Upgrade", "websocket")
		require.Equal(t, http.StatusBadRequest, serve(env.service, r).Code)
		time.Sleep(time.Minute)
		require.Empty(t, client.closed)
	})
}

// HTTP/2 forbids the header, and curl rejects a response that has it.
func TestUpgradeHeaderIsSentOnlyOverHTTP1(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		for version, want := range map[int]string{1: "websocket", 2: ""} {
			r := get("operator", consoleOf("cp1.node-0", redfish.SerialConsole))
			r.ProtoMajor = version
			response := serve(env.service, r)
			require.Equal(t, http.StatusUpgradeRequired, response.Code)
			require.Equal(t, want, response.Header().Get("Upgrade"))
		}
	})
}
