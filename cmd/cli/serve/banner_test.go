package serve

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPasswordFileAndItsExampleAgree(t *testing.T) {
	path := filepath.Join(t.TempDir(), "password")
	cat := `"admin:$(cat '` + path + `')"`
	for content, want := range map[string]struct{ password, user, log string }{
		"pw\n":               {"pw", cat, ""},
		"pw\r\n":             {"pw", "admin", ""},
		"\ufeffpw":           {"pw", "admin", ""},
		"\xfe\xff\x00p\x00w": {"pw", "admin", ""},
		"pw \n":              {"pw ", cat, "white space"},
		"pw\n  \n":           {"pw\n  ", cat, "line break"},
	} {
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		var log strings.Builder
		s := process{}.newServer(slog.New(slog.NewTextHandler(&log, nil)))
		s.options.AdminPasswordFile = path
		var err error
		s.password, err = s.adminPassword()
		require.NoError(t, err)
		require.Equal(t, want.password, s.password.text)
		_, user := s.bannerLogin()
		require.Equal(t, want.user, user)
		require.Equal(t, want.log == "", log.Len() == 0)
		require.Contains(t, log.String(), want.log)
	}
}
