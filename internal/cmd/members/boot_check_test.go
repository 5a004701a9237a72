package members

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

const unreachableImage = "http://127.0.0.1:1/a.iso"

func TestBootSaysThatTheImageWasNotChecked(t *testing.T) {
	s := newTestEnv(t, passThrough)
	out := s.run(t, "boot vm/prod-0 --dry-run --iso "+unreachableImage)
	require.Regexp(t, "prod-0: warning: The image could not be checked: .*refused", out)
	require.NotRegexp(t, "no check has failed|error", out)

	s.isReleased.Store(true)
	out = s.boot(t, "vm/prod-0 --dry-run")
	require.Contains(t, out, "too old to say")
	require.NotRegexp(t, "no check has failed|error", out)
}

func TestReplaceNeedsACheckedImageOrConsent(t *testing.T) {
	var conflicts atomic.Bool
	s := newTestEnv(t, func(r *http.Request) int {
		if r.Method == http.MethodPost && conflicts.Load() {
			return http.StatusConflict
		}
		return 0
	})
	expired := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer expired.Close()
	for name, tc := range map[string]struct{ isReleased, conflicts bool }{
		"the server checks":        {},
		"the server cannot say":    {isReleased: true},
		"the old VM is in the way": {conflicts: true},
	} {
		t.Run(name, func(t *testing.T) {
			s.isReleased.Store(tc.isReleased)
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
