package preflight

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func parse(text string) (*Manifest, error) { return readFiles([]string{"-"}, strings.NewReader(text)) }

func FuzzAFileHasAControlPlane(f *testing.F) {
	const plane = "kind: VirtualizedControlPlane\n"
	for text, valid := range map[string]bool{
		"# empty\n---\nkind: Secret\n---\n" + plane: true,
		"kind: List\nitems:\n- " + plane:            true, "kind: Secret\r---\r" + plane: true,
		"": false, "{": false, plane + plane: false, plane + "---\n" + plane: true,
	} {
		_, err := parse(text)
		require.Equal(f, valid, err == nil, text)
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		o, err := parse(text)
		require.NotEqual(t, o == nil, err == nil)
	})
}

func TestEveryFileIsRead(t *testing.T) {
	path := filepath.Join(t.TempDir(), "secrets.yaml")
	read := func(content string) (*Manifest, error) {
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		return readFiles([]string{path, "-"}, strings.NewReader("kind: VirtualizedControlPlane"))
	}
	manifest, err := read("kind: Secret")
	require.NoError(t, err)
	require.Len(t, manifest.Others, 1)

	_, err = read("{")
	require.ErrorContains(t, err, path)
}

func TestUnquotedNameErrorSuggestsQuotes(t *testing.T) {
	for _, name := range []string{"0123", "yes"} {
		manifest, err := parse("kind: VirtualizedControlPlane\nmetadata:\n  name: " + name)
		require.NoError(t, err)
		_, err = Admit(t.Context(), nil, manifest.Planes[0])
		require.ErrorContains(t, err, "metadata.name is missing or not a string; quote")
	}
}
