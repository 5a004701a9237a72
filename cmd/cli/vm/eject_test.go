package vm

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	chart "github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// sendAsScript changes prod-0 with a standard request, which asks for no consent.
func (s *testEnv) sendAsScript(t *testing.T, method, path, body string) {
	t.Helper()
	request := httptest.NewRequestWithContext(t.Context(), method, "/redfish/v1/Systems/default.prod-0"+path, strings.NewReader(body))
	request.Header.Set("Content-Type", "application/json")
	request.SetBasicAuth("admin", chart.AdminPassword)
	response := httptest.NewRecorder()
	s.service.ServeHTTP(response, request)
	require.Less(t, response.Code, http.StatusMultipleChoices, response.Body.String())
}

func (s *testEnv) armInstaller(t *testing.T, target string) {
	t.Helper()
	s.sendAsScript(t, http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", `{"Image":"`+s.iso+`"}`)
	s.sendAsScript(t, http.MethodPatch, "", `{"Boot":{"BootSourceOverrideEnabled":"Once","BootSourceOverrideTarget":"`+target+`"}}`)
	s.awaitSystem(t, "prod-0", func(r computerSystem) bool { return r.Boot.isArmed() })
}

func TestForgottenInstallerRunsOnlyWithReinstall(t *testing.T) {
	const refusal = "prod-0: failed: The next start is set to boot from the virtual CD.*eject vm/prod-0 -n default --clear-override.*use --accept-risk DataOverwritten"
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	s.armInstaller(t, "Cd")
	require.Regexp(t, refusal, s.run(t, "power on vm/prod-0"))
	require.Regexp(t, refusal, s.run(t, "power restart vm/prod-0 --force"))
	require.Zero(t, s.writes.Load())
	require.Regexp(t, `nextBoot:\s+- the virtual CD\s+- disk root\n`, s.run(t, "power status vm/prod-0 -o yaml"))

	require.NotContains(t, s.run(t, "power on vm/prod-0 --accept-risk DataOverwritten"), "error")
	s.waitForCDBoot(t, 0)
}

func TestEjectDisarmsAForgottenInstallerOfARunningGuest(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.NotContains(t, s.run(t, "power on vm/prod-0"), "error")
	s.report(t, 0, func(r *record.MemberReport) {
		r.Phase = record.MemberUnhealthy
		r.Unused = nil
	})
	s.armInstaller(t, "Cd")
	require.Contains(t, s.run(t, "power restart vm/prod-0"), "use --accept-risk DataOverwritten")
	require.Contains(t, s.run(t, "eject vm/prod-0"), "prod-0: cleared the boot override\nprod-0: ejected\n")
	require.False(t, s.hasOverride(t, 0))

	s.armInstaller(t, "Pxe")
	require.NotContains(t, s.run(t, "eject vm/prod-0"), "cleared")
	require.Regexp(t, "boot from interface .*use --accept-risk DataOverwritten", s.run(t, "power restart vm/prod-0"))
	require.Contains(t, s.run(t, "eject vm/prod-0 --clear-override"), "cleared the boot override")
	require.NotContains(t, s.run(t, "power restart vm/prod-0 --force --accept-risk QuorumLoss"), "error")
}

func (s *testEnv) beginSlowBoot(t *testing.T) {
	t.Helper()
	s.sendAsScript(t, http.MethodPost, "/Actions/Oem/KubeVirt.BootImage", `{"Image":"`+s.images+`/slow.iso"}`)
	t.Cleanup(func() { close(s.slow) })
}

func TestEjectCancelsAPendingBoot(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.beginSlowBoot(t)
	require.Regexp(t, `nextBoot:\s+- the virtual CD`, s.run(t, "power status vm/prod-0 -o yaml"))
	require.Contains(t, s.run(t, "eject vm/prod-0"), "prod-0: cancelled the pending boot\n")
	require.NotContains(t, s.run(t, "list -n default"), "BootPending")
}

// It is not parallel, because other tests would get the lower timeout too.
func TestEjectFailsIfTheServerKeepsAPendingBoot(t *testing.T) {
	defer func(timeout time.Duration) { cancellationTimeout = timeout }(cancellationTimeout)
	cancellationTimeout = 100 * time.Millisecond
	s := newTestEnvOn(t, "", respondIf(http.StatusNoContent, func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, ".EjectMedia") }))
	s.beginSlowBoot(t)
	require.Contains(t, s.run(t, "eject vm/prod-0"), "failed: the boot from an ISO is still pending")
}
