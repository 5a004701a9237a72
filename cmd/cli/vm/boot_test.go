package vm

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestBootingAgainRequiresConsentToEachRisk(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.Equal(t, 3, strings.Count(s.boot(t, "prod"), ": started"))
	first, second, writes := s.waitForCDBoot(t, 0), s.waitForCDBoot(t, 1), s.writes.Load()
	s.markUsed(t, 1)
	require.Contains(t, s.boot(t, "prod --accept-risk DataOverwritten"), "prod-0, prod-1, prod-2: failed: The VM is not off, so it must restart to boot the ISO. That cuts the power, without a shutdown. "+
		"To spare the guest, shut it down first. To go ahead anyway, use --accept-risk GuestRunning.")
	require.Regexp(t, "(?s)prod-1: failed: The disks may contain data.*\nerror: nothing was changed; checks failed for prod-1$", s.boot(t, "prod --accept-risk GuestRunning"))
	require.Equal(t, writes, s.writes.Load())
	s.iso = s.images + "/b.iso"
	require.NotContains(t, s.boot(t, "prod --member prod-1 --accept-risk DataOverwritten,GuestRunning"), "error")
	require.Equal(t, first, s.waitForCDBoot(t, 0))
	require.NotEqual(t, second, s.waitForCDBoot(t, 1))
}

func TestBootOverwritesDisksThatMayHoldDataOnlyWithConsent(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	for _, selection := range []string{"prod", "vm/prod-0 vm/prod-1 vm/prod-2", "-l vcp-cluster=prod"} {
		require.Regexp(t, "(?s)prod-0: failed: The disks may contain data.*checks failed for prod-0$", s.boot(t, selection))
	}
	require.Zero(t, s.writes.Load())
	require.Equal(t, 3, strings.Count(s.boot(t, "prod --accept-risk DataOverwritten"), ": started"))
}

func TestFailuresAreReportedAndLeaveNoOverride(t *testing.T) {
	s := newTestEnv(t, passThrough)
	closed := httptest.NewTLSServer(nil)
	closed.Close()
	require.Regexp(t, "prod-0: failed: .*refused.*--bmc-url", s.boot(t, "vm/prod-0 --bmc-url "+closed.URL))
	require.Regexp(t, "404.*\nerror: nothing was changed", s.run(t, "boot vm/prod-0 --iso "+s.images+"/missing.iso"))
	require.Regexp(t, "404.*\nerror: failed to boot prod-0", s.run(t, "boot vm/prod-0 --iso "+s.images+"/vanishing.iso"))
	require.Regexp(t, "--iso: .*absent.iso.*no such file", s.run(t, "boot vm/prod-0 --iso absent.iso"))
	s.Secrets[0].Data["password"] = []byte("another one")
	require.Regexp(t, "prod-0: failed: .*401 Unauthorized", s.boot(t, "vm/prod-0"))
	s.installation.TLS.Data = nil
	require.Regexp(t, "prod-0: failed: .*certificate.*--ca-file", s.boot(t, "vm/prod-0"))
	require.False(t, s.hasOverride(t, 0))
}

func TestNothingBootsUnlessTheServerAcceptsEveryDryRun(t *testing.T) {
	s := newTestEnv(t, respondIf(http.StatusConflict, func(r *http.Request) bool { return strings.Contains(r.URL.Path, "prod-1/Actions") }))
	require.Contains(t, s.boot(t, "prod"), "nothing was changed; checks failed for prod-1")
	require.Zero(t, s.writes.Load())
}

func TestOtherMembersBootDespiteALateRefusal(t *testing.T) {
	s := newTestEnv(t, respondIf(http.StatusConflict, func(r *http.Request) bool { return strings.Contains(r.URL.Path, "prod-1/Actions") && isBoot(r) }))
	require.Regexp(t, "error: failed to boot prod-1$", s.boot(t, "prod"))
	s.waitForCDBoot(t, 2)
}

func TestCtrlCCancelsTheBoot(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	s := newTestEnv(t, func(r *http.Request) int {
		if isBoot(r) { // before the command knows its task
			interrupt()
		}
		return 0
	})
	require.Contains(t, s.runWith(ctx, t, "boot vm/prod-0 --iso "+s.images+"/slow.iso"), "the boot was cancelled")
	s.requireUntouched(t)
}

func TestCtrlCAfterTheStartSaysThatTheVMKeepsRunning(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var hasBooted atomic.Bool
	s := newTestEnv(t, func(r *http.Request) int {
		if isBoot(r) {
			hasBooted.Store(true)
		}
		if awaitsFirmware := hasBooted.Load() && strings.HasSuffix(r.URL.Path, "/Systems/default.prod-0"); awaitsFirmware {
			interrupt()
			return http.StatusServiceUnavailable
		}
		return 0
	})
	out := s.runWith(ctx, t, "boot vm/prod-0 --iso "+s.iso)
	require.Contains(t, out, "it is too late to cancel the boot: the VM has started; to stop it, use `kubevirt-redfish power off --force`")
	require.Contains(t, out, "error: failed to boot prod-0")
	s.waitForCDBoot(t, 0)
}

// expiry is a context whose deadline passes when the test closes the channel.
type expiry chan struct{}

func (expiry) Deadline() (time.Time, bool) { return time.Time{}, false }
func (expiry) Value(any) any               { return nil }
func (e expiry) Done() <-chan struct{}     { return e }

func (e expiry) Err() error {
	select {
	case <-e:
		return context.DeadlineExceeded
	default:
		return nil
	}
}

func TestTimeoutEndsOnlyTheWait(t *testing.T) {
	timeout := make(expiry)
	s := newTestEnv(t, func(r *http.Request) int {
		if isBoot(r) {
			close(timeout)
		}
		return 0
	})
	require.Contains(t, s.runWith(timeout, t, "boot vm/prod-0 --iso "+s.images+"/slow.iso"), "the BMC will still start the VM")
	require.Regexp(t, `prod-0 +Off,BootPending +- `, s.run(t, "list -n default"))
	require.Contains(t, s.run(t, "power status vm/prod-0 -o yaml"), "bootPending: true")
	require.Regexp(t, `prod-0 +Off +-\n`, s.run(t, "power status vm/prod-0"))
	require.Contains(t, s.stderr.String(), "prod-0: Warning: A boot from an ISO is pending")
	close(s.slow)
	s.waitForCDBoot(t, 0)
	poll.Until(t, func() bool { return !strings.Contains(s.run(t, "list -n default"), "BootPending") }, poll.Timeout, pollInterval)
}

func TestReplaceChecksTheImageAndTheServerFirst(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.Empty(t, s.run(t, "check --iso "+s.iso))
	require.Empty(t, s.run(t, "check --iso "+liveFile(t)))
	require.Contains(t, s.run(t, "check --iso "+s.images+"/missing.iso"), "404")
	require.Contains(t, s.run(t, "check --iso doc.go"), "not an ISO image")
	s.installation.TLS.Data = nil
	require.Contains(t, s.run(t, "check --iso "+s.iso), "--ca-file")
	require.Zero(t, s.writes.Load())
}

func TestAWrongURLLeavesTheImageOfARunningInstaller(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.NotContains(t, s.boot(t, "vm/prod-0"), "error")
	running := s.waitForCDBoot(t, 0)
	for _, name := range []string{"/missing.iso", "/vanishing.iso"} {
		require.Regexp(t, "failed: .*404", s.run(t, "boot vm/prod-0 --accept-risk GuestRunning --iso "+s.images+name))
		require.Contains(t, s.run(t, "power status prod"), s.iso)
		require.Equal(t, running, s.waitForCDBoot(t, 0))
	}
}

func TestEveryRequestThatIsSafeToRepeatOutlastsAnOutage(t *testing.T) {
	var seen sync.Map
	s := newTestEnv(t, func(r *http.Request) int {
		if _, repeated := seen.LoadOrStore(fmt.Sprint(r.Method, r.URL.Path, isWrite(r)), true); !repeated {
			return http.StatusServiceUnavailable
		}
		return 0
	})
	require.Regexp(t, "(?s)retrying: BMC returned 503.*: started", s.boot(t, "vm/prod-0"))
	s.waitForCDBoot(t, 0)
	seen.Clear()
	require.Regexp(t, "prod-0: ejected\n$", s.run(t, "eject vm/prod-0 --accept-risk InstallerNeedsImage"))
	seen.Clear()
	require.Regexp(t, "prod-0: Off\n$", s.run(t, "power off vm/prod-0 --accept-risk InstallerNeedsImage"))
}

// A restart that was answered with 503 may have happened.
func TestARestartIsNeverRepeated(t *testing.T) {
	var failing atomic.Bool
	s := newTestEnv(t, respondIf(http.StatusServiceUnavailable, func(r *http.Request) bool { return failing.Load() && isWrite(r) }))
	require.NotContains(t, s.run(t, "power on vm/prod-0"), "error")
	failing.Store(true)
	s.writes.Store(0)
	require.Contains(t, s.boot(t, "vm/prod-0 --accept-risk GuestRunning"), "may have been accepted (BMC returned 503")
	require.Contains(t, s.run(t, "power restart vm/prod-0"), "failed: BMC returned 503 Service Unavailable; the restart may have happened")
	require.EqualValues(t, 2, s.writes.Load())
}

func TestALostResponseDoesNotRepeatAnInstallerThatHasPoweredOff(t *testing.T) {
	var boots atomic.Int64
	var s *testEnv
	accepted, lose := make(chan struct{}), make(chan struct{})
	s = newTestEnv(t, func(r *http.Request) int {
		if !isBoot(r) || boots.Add(1) > 1 {
			return 0
		}
		s.service.ServeHTTP(httptest.NewRecorder(), r)
		close(accepted)
		select {
		case <-lose:
		case <-r.Context().Done():
		}
		return http.StatusBadGateway
	})
	out := make(chan string, 1)
	go func() { out <- s.boot(t, "vm/prod-0") }()
	s.waitForCDBoot(t, 0)
	<-accepted
	poll.Until(t, func() bool { return !s.hasOverride(t, 0) }, poll.Timeout, pollInterval)
	require.NotContains(t, s.run(t, "power off vm/prod-0 --accept-risk InstallerNeedsImage"), "error")
	close(lose)
	require.Contains(t, <-out, "the ISO could boot twice")
	require.EqualValues(t, 1, boots.Load())
}

func TestNotImplementedEndsTheWait(t *testing.T) {
	s := newTestEnv(t, respondIf(http.StatusNotImplemented, func(r *http.Request) bool { return strings.Contains(r.URL.Path, "Task") }))
	require.Contains(t, s.boot(t, "vm/prod-0"), "failed: BMC returned 501")
}
