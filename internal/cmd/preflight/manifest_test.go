package preflight

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func FuzzAFileHasOneControlPlane(f *testing.F) {
	const plane = "kind: VirtualizedControlPlane\n"
	for text, valid := range map[string]bool{
		"# empty\n---\nkind: Secret\n---\n" + plane: true,
		"kind: List\nitems:\n- " + plane:            true, "kind: Secret\r---\r" + plane: true,
		"": false, "{": false, plane + plane: false, plane + "---\n" + plane: false,
	} {
		_, err := Parse(strings.NewReader(text))
		require.Equal(f, valid, err == nil, text)
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		o, err := Parse(strings.NewReader(text))
		require.NotEqual(t, o == nil, err == nil)
	})
}

func TestUnquotedNameErrorSuggestsQuotes(t *testing.T) {
	for _, name := range []string{"0123", "yes"} {
		manifest, err := Parse(strings.NewReader("kind: VirtualizedControlPlane\nmetadata:\n  name: " + name))
		require.NoError(t, err)
		_, err = Admit(t.Context(), nil, manifest.Plane)
		require.ErrorContains(t, err, "metadata.name is missing or not a string; quote")
	}
}
