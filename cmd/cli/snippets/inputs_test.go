package snippets

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	objects "github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

const pullSecret, publicKey = objects.PullSecret, objects.SSHKey

func readText(t *testing.T, text string, parse func(string) (string, error)) (string, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "input")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return readParsed("--flag", path, parse)
}

func TestPullSecretIsTheSameHoweverItWasSaved(t *testing.T) {
	for _, text := range []string{
		pullSecret,
		"\ufeff" + strings.ReplaceAll(pullSecret, "{", "{\r\n  ") + "\r\n",
		`{"currentContext": "desktop", ` + pullSecret[1:],
	} {
		got, err := readText(t, text, parsePullSecret)
		require.NoError(t, err)
		require.JSONEq(t, pullSecret, got)
		require.NotContains(t, got, "\n")
	}
}

func TestMalformedPullSecretIsRefusedWithItsCauseAndWithoutItsContent(t *testing.T) {
	for text, want := range map[string]string{
		" \n":                                   "is empty",
		pullSecret[:60]:                         "is not valid JSON, at byte 60",
		"pullSecret: '" + pullSecret + "'":      "is not valid JSON, at byte 1",
		pullSecret + pullSecret:                 "is not valid JSON",
		`["dXNlcjpodW50ZXIy"]`:                  "is not a pull secret",
		`{"auths": {}}`:                         "is not a pull secret",
		`{"auths": "dXNlcjpodW50ZXIy"}`:         "is not a pull secret",
		`{"auths": {"a": {}}, "credsStore": 1}`: `has no "auth" for the registry "a"`,
		strings.Repeat("dXNlcjpodW50", 1e4):     "limit",
	} {
		_, err := readText(t, text, parsePullSecret)
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error(), "dXNlcjpodW50")
	}
}

func TestSSHKeysAreTheSameHoweverTheyWereSaved(t *testing.T) {
	bare := strings.TrimSuffix(publicKey, " user@example.com")
	for text, want := range map[string]string{
		publicKey + "\n":                                bare,
		bare + ` corp\jdoe@LAPTOP`:                      bare,
		"\ufeff  " + bare + " \r\n":                     bare,
		"# team\r\n" + publicKey + "\r\n\r\n" + bare:    bare + "\n" + bare,
		strings.ReplaceAll(publicKey, " ", "\t") + "\r": bare,
	} {
		got, err := readText(t, text, parseSSHKeys)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}

func TestSSHKeysThatAnAssistedInstallerLosesOrRefusesGetAWarning(t *testing.T) {
	const hardwareKey = "sk-ssh-ed25519@openssh.com " +
		"AAAAGnNrLXNzaC1lZDI1NTE5QG9wZW5zc2guY29tAAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4fAAAABHNzaDo="
	for name, c := range map[string]struct {
		kind       Kind
		keys, want string
	}{
		"one key":              {"ztp", publicKey, ""},
		"two keys for abi":     {"abi", publicKey + "\n" + publicKey, ""},
		"two keys for ztp":     {"ztp", publicKey + "\n" + publicKey, "only the first key"},
		"hardware key for abi": {"abi", publicKey + "\n" + hardwareKey, "refuses key 2 of --ssh-key, whose type is sk-ssh-ed25519@openssh.com"},
		"hardware key for ztp": {"ztp", hardwareKey, "refuses key 1 of --ssh-key"},
		"hardware key for ipi": {"ipi", hardwareKey, ""},
	} {
		t.Run(name, func(t *testing.T) {
			keys, err := readText(t, c.keys, parseSSHKeys)
			require.NoError(t, err)
			var warnings string
			production(t).snippet(t, Options{Kind: c.kind, SSHKey: keys, Insecure: true, Warn: func(text string) { warnings += text }})
			require.Contains(t, warnings, c.want)
			require.Equal(t, c.want == "", warnings == "", warnings)
		})
	}
}

func TestMalformedSSHKeyIsRefusedWithItsCause(t *testing.T) {
	for text, want := range map[string]string{
		"":       "is empty",
		"# none": "has only comments",
		publicKey + "\n-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl": "holds a private key",
		"PuTTY-User-Key-File-3: ssh-ed25519":                      "holds a private key",
		"---- BEGIN SSH2 PUBLIC KEY ----":                         "ssh-keygen -i",
		publicKey[:40] + "\n" + publicKey[40:]:                    "no public key in line 1",
		publicKey + "\nhost.example.com " + publicKey:             "no public key in line 2",
		pullSecret: "no public key in line 1",
	} {
		_, err := readText(t, text, parseSSHKeys)
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error(), "b3Bl")
	}
}

func FuzzParsedInputsParseToThemselves(f *testing.F) {
	f.Add(pullSecret)
	f.Add(publicKey + "\r\n# comment")
	f.Fuzz(func(t *testing.T, text string) {
		for _, parse := range []func(string) (string, error){parsePullSecret, parseSSHKeys} {
			if parsed, err := parse(text); err == nil {
				again, err := parse(parsed)
				require.NoError(t, err)
				require.Equal(t, parsed, again)
			}
		}
	})
}
