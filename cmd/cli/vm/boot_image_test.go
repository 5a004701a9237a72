package vm

import (
	"bytes"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func writeFile(t *testing.T, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(path, content, 0o600))
	return path
}

func imageHandler(image []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, bytes.NewReader(image))
	}
}

func serveImage(t *testing.T, image []byte) string {
	t.Helper()
	server := httptest.NewServer(imageHandler(image))
	t.Cleanup(server.Close)
	return server.URL + "/a.iso"
}

func TestEveryRemedyIsInTheCommandsTerms(t *testing.T) {
	require.Equal(t, remedy.All(), slices.Sorted(maps.Keys(remedies)))
	for _, text := range remedies {
		require.NotRegexp(t, "UserName|VerifyCertificate|ResetType|OverwriteData|BootSource", text)
	}
}

func TestFileAndURLGetTheSameRefusal(t *testing.T) {
	s := newTestEnv(t, passThrough)
	conflicts := newTestEnvOn(t, "", respondIf(http.StatusConflict, func(r *http.Request) bool { return r.Method == http.MethodPost }))
	for want, image := range map[string][]byte{
		"The image boots only with BIOS, but the VM has UEFI. " + remedies[remedy.UseBIOS]: iso.Disc(iso.BIOS),
		"The image is a data disc without a boot entry. Use a bootable ISO image.":         iso.Disc(),
	} {
		for _, source := range []string{writeFile(t, image), serveImage(t, image)} {
			for _, out := range []string{s.run(t, "boot vm/prod-0 --iso "+source), conflicts.run(t, "check --iso "+source)} {
				require.Contains(t, out, ": "+want)
				require.NotRegexp(t, "BMC returned|parameter", out)
			}
		}
	}
	require.Zero(t, s.writes.Load())
}

func TestBootFailsIfTheFirmwarePassesOverTheImageAndCanBeRepeated(t *testing.T) {
	firmwareTimeout = poll.Timeout // so only the subtests can be parallel
	t.Cleanup(func() { firmwareTimeout = 0 })
	for name, release := range map[string]string{"with rebootPolicy": "", "without": "1.7"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newTestEnvOn(t, release, passThrough)
			s.addPlainVM(t, "plain", exposed)
			const failure = `plain: failed: The firmware did not boot the image, and reported "Not Found". Use an image that boots with UEFI`
			unbootable := "boot vm/plain --iso " + serveImage(t, iso.Image("GUEST-CONTENT data"))
			require.Contains(t, s.run(t, unbootable), failure)
			require.Contains(t, s.run(t, unbootable), failure, "while the VM is still on")
			require.Contains(t, s.run(t, "eject vm/plain"), "plain: ejected\n")
			require.Regexp(t, "plain: Off\n$", s.run(t, "power off vm/plain --force"))
			require.Contains(t, s.boot(t, "vm/plain"), "plain: started with the image\n")
			require.Contains(t, s.boot(t, "vm/plain"), "use --accept-risk DataOverwritten,GuestRunning.")
		})
	}
}

func TestBootLogsInAtAnImageServerWithAnUnknownCertificate(t *testing.T) {
	s := newTestEnv(t, passThrough)
	private := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		imageHandler(iso.Image("GUEST-CONTENT live"))(w, r)
	}))
	defer private.Close()
	s.iso = private.URL + "/a.iso"
	const login = " --iso-insecure --iso-username me"
	for flags, want := range map[string]string{
		"":                "failed: The source's certificate is not signed by a trusted CA. Use --iso-insecure,",
		" --iso-insecure": "failed: The source requires authentication. Use --iso-username,",
		login:             "must be in --iso-password-file or $KUBEVIRT_REDFISH_ISO_PASSWORD",
		login + " --iso-password-file " + writeFile(t, []byte("guess")): "failed: The source rejected the login. Check --iso-username",
		" --iso-username me:s3cret":                                     "must not contain a colon",
		" --iso-password-file absent":                                   "requires --iso-username",
		login + " --iso " + liveFile(t):                                 "apply only if --iso is a URL",
		" --iso http://::1:8080/a.iso":                                  "needs brackets",
	} {
		require.Contains(t, s.boot(t, "vm/prod-0"+flags), want)
	}
	require.Zero(t, s.writes.Load())

	withFile := login + " --iso-password-file " + writeFile(t, []byte("s3cret\n"))
	require.Empty(t, s.run(t, "check --iso "+s.iso+withFile))
	require.Contains(t, s.boot(t, "vm/prod-0"+withFile), ": started")
	s.environment = map[string]string{sourcePasswordVariable: "s3cret"}
	require.Contains(t, s.boot(t, "vm/prod-1"+login), ": started")
}

func TestDryRunShowsTheRisksAndChangesNothing(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	require.Contains(t, s.boot(t, "vm/prod-0 --dry-run"), "use --accept-risk DataOverwritten")
	for _, source := range []string{s.iso, liveFile(t)} {
		require.Equal(t, `prod-0: warning: The disks may contain data, which the ISO may overwrite: the controller has no record that they are unused.
prod-0: after the installer reboots, the VM starts from its disk "root"
no check has failed; nothing was changed (dry run)
`, s.run(t, "boot vm/prod-0 --accept-risk DataOverwritten --dry-run --iso "+source))
	}
	require.Zero(t, s.writes.Load())
}

func TestRiskOfANewerServerNeedsConsentToo(t *testing.T) {
	vm := &tracker{targetBMC: targetBMC{target: &target{}}}
	risks := []risk.Risk{{ID: "Future", Message: "It ends.\x1b[2J", Consent: "End it"}}
	vm.accepted = consent{"Future"}
	require.NoError(t, vm.checkConsent(risks, change{}))
	vm.accepted = consent{"DataOverwritten"}
	err := vm.checkConsent(risks, change{})
	require.ErrorContains(t, err, "use --accept-risk Future.")
	require.NotContains(t, err.Error(), "\x1b")
}

const unreachableImage = "http://127.0.0.1:1/a.iso"

func TestBootSaysThatTheImageWasNotChecked(t *testing.T) {
	s := newTestEnv(t, passThrough)
	out := s.run(t, "boot vm/prod-0 --dry-run --iso "+unreachableImage)
	require.Regexp(t, "prod-0: warning: The image could not be checked: .*refused", out)
	require.NotRegexp(t, "no check has failed|error", out)
}

func TestAResponseWithoutTheHeaderProvesNoCheck(t *testing.T) {
	s := newTestEnv(t, respondIf(http.StatusNoContent, func(r *http.Request) bool { return r.Method == http.MethodPost }))
	out := s.boot(t, "vm/prod-0 --dry-run")
	require.Contains(t, out, "could not be checked: the server's response lacks the header")
	require.NotRegexp(t, "no check has failed|error", out)
	require.Regexp(t, "^error: .*--accept-risk ImageUnchecked", s.run(t, "check --iso "+s.iso))
}

func TestReplaceNeedsACheckedImageOrConsent(t *testing.T) {
	var conflicts atomic.Bool
	s := newTestEnv(t, respondIf(http.StatusConflict, func(r *http.Request) bool { return r.Method == http.MethodPost && conflicts.Load() }))
	expired := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer expired.Close()
	for name, tc := range map[string]struct{ conflicts bool }{
		"the server checks":        {},
		"the old VM is in the way": {conflicts: true},
	} {
		t.Run(name, func(t *testing.T) {
			conflicts.Store(tc.conflicts)
			const accept = " --accept-risk ImageUnchecked"
			require.Empty(t, s.run(t, "check --iso "+s.iso))
			for _, image := range []string{unreachableImage, expired.URL} {
				require.Regexp(t, "^error: .*could not be checked.*"+accept, s.run(t, "check --iso "+image))
				require.Regexp(t, "^The image could not be checked", s.run(t, "check --iso "+image+accept))
			}
			require.Regexp(t, "^error: .*404", s.run(t, "check --iso "+s.images+"/missing.iso"+accept))
		})
	}
	require.Zero(t, s.writes.Load())
}
