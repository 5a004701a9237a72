package lab

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBuildKeyChangesOnlyWithItsInputs(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	}
	key := func() string {
		k, err := hashInputs(t.Context(), filepath.Join(root, "test/lab/programs"), targetsOf(DefaultRelease))
		require.NoError(t, err)
		return k
	}
	write("test/lab/programs/main.go", "package main")
	write("kubevirt/guest/guest.go", "package guest")
	first := key()
	require.Equal(t, first, key())
	older, err := hashInputs(t.Context(), filepath.Join(root, "test/lab/programs"), targetsOf("1.8"))
	require.NoError(t, err)
	require.NotEqual(t, first, older)
	for name, tc := range map[string]struct {
		file       string
		wantChange bool
	}{
		"a program":              {"test/lab/programs/main.go", true},
		"the guest model":        {"kubevirt/guest/guest.go", true},
		"a new guest model file": {"kubevirt/guest/new.go", true},
		"a test":                 {"kubevirt/guest/guest_test.go", false},
		"an unrelated package":   {"kubevirt/sim/sim.go", false},
	} {
		before := key()
		write(tc.file, "package other // "+name)
		require.Equal(t, tc.wantChange, before != key(), name)
	}
}
