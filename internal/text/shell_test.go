package text

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestShellWordsAreQuotedIfTheyNeedIt(t *testing.T) {
	for word, want := range map[string]string{"./a/kube-config": "./a/kube-config", "my kc": "'my kc'", "it's;": `'it'\''s;'`, "": "''"} {
		require.Equal(t, want, ShellWord(word))
	}
}
