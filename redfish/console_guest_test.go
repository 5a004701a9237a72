package redfish_test

import (
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// requireRelayed sends a message each way.
func requireRelayed(t *testing.T, client *consoleClient, guest *fakeConsole) {
	t.Helper()
	client.send(t, "in\xff")
	require.Equal(t, "in\xff", next(t, guest.input))
	guest.output <- "out\xff"
	require.Equal(t, "out\xff", next(t, client.output))
}

func TestSerialConsoleFollowsTheSystem(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.change(func(s *guestState) { s.vmi = "" })
		client := env.connect(serialURI, asUser("operator"))
		client.send(t, "typed while off")
		time.Sleep(time.Hour)
		env.change(func(s *guestState) { s.vmi = "first" })
		first := next(t, env.opened)
		requireRelayed(t, client, first)

		first.close() // QEMU exits before the VMI shows it
		time.Sleep(5 * time.Second)
		env.change(func(s *guestState) { s.vmi = "second" })
		second := next(t, env.opened)
		requireRelayed(t, client, second)

		env.change(func(s *guestState) { s.node = "b" })
		requireRelayed(t, client, next(t, env.opened))
		next(t, second.done)
		require.Empty(t, client.closed)
	})
}

func TestGraphicalConsoleAsksToReconnectAfterAReboot(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		client := env.connect(graphicalURI, asUser("operator"))
		requireRelayed(t, client, next(t, env.opened))
		env.change(func(s *guestState) { s.vmi = "second" })
		require.Equal(t, websocket.CloseServiceRestart, next(t, client.closed).Code)
		require.Empty(t, env.opened)
	})
}

func TestInputWaitsWhileTheConsoleIsOpening(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.change(func(s *guestState) { s.openErr = redfish.ErrUnavailable })
		env.connect(serialURI, asUser("operator")).send(t, "early")
		time.Sleep(3 * time.Second)
		env.change(func(s *guestState) { s.openErr = nil })
		require.Equal(t, "early", next(t, next(t, env.opened).input))
	})
}

var errNotOpened = &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: "Not opened."}

func TestClientCanAskWhetherTheGuestIsReached(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.change(func(s *guestState) { s.vmi = "" })
		client := env.connect(serialURI+"?status=true", asUser("operator"))
		requireStatus := func(want ...string) {
			t.Helper()
			time.Sleep(3 * time.Second)
			require.Len(t, client.output, len(want))
			for _, status := range want {
				require.JSONEq(t, status, <-client.output)
			}
		}
		requireStatus(`{"State":"Waiting"}`)
		env.change(func(s *guestState) { s.vmi, s.openErr = "first", errNotOpened })
		requireStatus(`{"State":"Connecting"}`, `{"State":"Reconnecting","Detail":"Not opened."}`)
		env.change(func(s *guestState) { s.openErr = nil })
		requireStatus(`{"State":"Connected"}`)
		guest := next(t, env.opened)
		requireRelayed(t, client, guest)
		guest.close()
		requireStatus(`{"State":"Reconnecting","Detail":"The connection to KubeVirt was interrupted."}`)
		env.change(func(s *guestState) { s.vmi = "second" })
		requireStatus(`{"State":"Connecting"}`, `{"State":"Connected"}`)
	})
}

func TestFailureToOpenIsExplained(t *testing.T) {
	long := strings.Repeat("é", 100)
	for name, tc := range map[string]struct {
		err  error
		want closeFrame
	}{
		"unavailable": {redfish.ErrUnavailable, closeFrame{Code: websocket.CloseTryAgainLater, Text: "The console is temporarily unavailable."}},
		"known cause": {errNotOpened, closeFrame{Code: websocket.CloseTryAgainLater, Text: "Not opened."}},
		"no RBAC":     {&redfish.Refusal{Kind: redfish.ErrForbidden, Reason: "No permission."}, closeFrame{Code: websocket.CloseInternalServerErr, Text: "No permission."}},
		"long reason": {&redfish.Refusal{Kind: redfish.ErrInvalid, Reason: long}, closeFrame{Code: websocket.CloseInternalServerErr, Text: long[:122]}},
	} {
		t.Run(name, func(t *testing.T) {
			withConsoles(t, func(t *testing.T, env *consoleEnv) {
				env.change(func(s *guestState) { s.openErr = tc.err })
				require.Equal(t, tc.want, next(t, env.connect(serialURI, asUser("operator")).closed))
			})
		})
	}
}

func TestLostConsoleIsNotTakenBack(t *testing.T) {
	for want, refreshErr := range map[int]error{4409: nil, websocket.CloseTryAgainLater: redfish.ErrUnavailable} {
		withConsoles(t, func(t *testing.T, env *consoleEnv) {
			env.change(func(s *guestState) { s.refreshErr = refreshErr })
			client := env.connect(serialURI, asUser("operator"))
			next(t, env.opened).close()
			require.Equal(t, want, next(t, client.closed).Code)
			require.Empty(t, env.opened)
		})
	}
}

func TestInterruptedConsolesResume(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		serial := env.connect(serialURI, asUser("operator"))
		next(t, env.opened).interrupt()
		requireRelayed(t, serial, next(t, env.opened))

		screen := env.connect(graphicalURI, asUser("operator"))
		next(t, env.opened).interrupt()
		require.Equal(t, websocket.CloseServiceRestart, next(t, screen.closed).Code)
	})
}

func TestAutomaticAttachLeavesTheScreenToItsClient(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		const automatic = "?preserveSession=true"
		holder := env.connect(graphicalURI, asUser("admin"))
		guest := next(t, env.opened)
		env.change(func(s *guestState) { s.screenInUse = true })
		require.Equal(t, 4409, next(t, env.connect(graphicalURI+automatic, asUser("operator")).closed).Code)
		requireRelayed(t, holder, guest)

		returning := env.connect(graphicalURI+automatic, asUser("admin"))
		time.Sleep(time.Second)
		env.change(func(s *guestState) { s.screenInUse = false }) // its previous connection has closed
		requireRelayed(t, returning, next(t, env.opened))
	})
}

func TestClientThatWaitedForPowerLeavesTheScreenToItsClient(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.change(func(s *guestState) { s.vmi = "" })
		waiting := env.connect(graphicalURI, asUser("operator"))
		env.change(func(s *guestState) { s.vmi, s.screenInUse = "first", true })
		require.Equal(t, 4409, next(t, waiting.closed).Code)
		require.Empty(t, env.opened)
	})
}

func TestScreenshotsAreSharedAndResume(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		uri := consoleOf("cp1.node-0", redfish.ScreenshotConsole)
		first := env.connect(uri, asUser("operator"))
		failing := next(t, env.opened)
		second := env.connect(uri, asUser("admin"))
		requireRelayed(t, second, next(t, env.opened))
		failing.close()
		requireRelayed(t, first, next(t, env.opened))
	})
}

func TestUnresponsiveClientIsDisconnected(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.handshake(serialURI, asUser("operator"))
		next(t, next(t, env.opened).done)
	})
}

func TestClientThatDoesNotReadStillLosesAccess(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.handshake(serialURI, asUser("operator"))
		guest := next(t, env.opened)
		guest.output <- "blocks the relay's write"
		time.Sleep(time.Second)
		revoked := time.Now()
		turnOff(env)
		env.change(func(s *guestState) { s.vmi = "second" })
		next(t, guest.done)
		env.service.EndStreams()
		require.Less(t, time.Since(revoked), 5*time.Second)
		require.Empty(t, env.opened)
	})
}
