package config

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

func configWithPasswordFile(file string) string {
	return fmt.Sprintf(`authentication: {users: [{username: admin, password: {file: %q}, role: Administrator, chassis: ["*"]}]}`, file)
}

func requirePassword(t *testing.T, c *Config, text string) {
	t.Helper()
	want, err := auth.PlainPassword(text)
	require.NoError(t, err)
	accounts, err := c.Accounts()
	require.NoError(t, err)
	require.Equal(t, want, accounts[0].Password)
}

func TestUnusablePasswordFileFailsOnlyWhenItIsNeeded(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "empty"), []byte("\n"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "hash"), []byte("$2a$10$"+strings.Repeat("a", 53)), 0o600))
	for name, want := range map[string]string{"missing": "failed to read", "empty": "is empty", "hash": "holds a hash", ".": "not a regular file"} {
		c, _, err := Load(Source{Path: writeConfig(t, configWithPasswordFile(filepath.Join(dir, name))), Strict: true})
		require.NoError(t, err)
		_, err = c.Accounts()
		require.ErrorContains(t, err, want)
	}
}

func TestPasswordFileIsReloaded(t *testing.T) {
	first, second := filepath.Join(t.TempDir(), "first"), filepath.Join(t.TempDir(), "second")
	write := func(path, content string) { require.NoError(t, os.WriteFile(path, []byte(content), 0o600)) }
	write(first, "old")
	write(second, "other")
	path := writeConfig(t, configWithPasswordFile(first))
	runWatch(t, path, func(settle func() []Change) {
		require.Empty(t, settle())
		for _, step := range []struct{ file, content, password string }{
			{first, "# new: {\n", "# new: {"},
			{path, configWithPasswordFile(second), "other"},
			{second, "newest", "newest"},
		} {
			write(step.file, step.content)
			changes := settle()
			require.Len(t, changes, 1)
			requirePassword(t, changes[0].Config, step.password)
			require.Empty(t, settle())
		}
	})
}

func TestPasswordFileWithInvisibleCharactersGetsAWarning(t *testing.T) {
	file := filepath.Join(t.TempDir(), "password")
	require.NoError(t, os.WriteFile(file, []byte("secret \n"), 0o600))
	_, warnings, err := Load(Source{Path: writeConfig(t, configWithPasswordFile(file))})
	require.NoError(t, err)
	require.Len(t, warnings, 1)
	require.Regexp(t, `^authentication.users\[0\].password.*starts or ends with white space`, warnings[0].String())
}

func TestGeneratedPasswordStandsInOnlyForTheAdminsUnsetFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "password")
	var generated []byte
	load := func(text string) *Config {
		c, _, err := Load(Source{Path: writeConfig(t, text), AdminPassword: func() []byte { return generated }})
		require.NoError(t, err)
		return c
	}
	c := load(configWithPasswordFile(file))
	_, err := c.Accounts()
	require.ErrorContains(t, err, "is empty")

	generated = []byte("generated")
	requirePassword(t, c, "generated")
	require.NotEqual(t, c.passwordFilesHash, c.hashPasswordFiles(), "a new password causes a reload")
	_, err = load(strings.Replace(configWithPasswordFile(file), "username: admin", "username: other", 1)).Accounts()
	require.ErrorContains(t, err, "failed to read")

	require.NoError(t, os.WriteFile(file, nil, 0o600))
	requirePassword(t, c, "generated")
	require.NoError(t, os.WriteFile(file, []byte("mounted"), 0o600))
	requirePassword(t, c, "mounted")
}
