package lab

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRealLabNeedsRoot(t *testing.T) {
	require.ErrorContains(t, checkRealHost(1000), "needs root")
}

func TestRealLabIsNeverResumed(t *testing.T) {
	simulated, withRealNodes := Options{}, Options{Real: "real"}
	s := state(t.TempDir())
	require.NoError(t, s.checkAvailable(withRealNodes))

	require.NoError(t, s.saveOptions(simulated))
	require.NoError(t, s.checkAvailable(simulated))
	require.ErrorContains(t, s.checkAvailable(withRealNodes), "down --clean")

	require.NoError(t, s.saveOptions(withRealNodes))
	require.ErrorContains(t, s.checkAvailable(simulated), "down --clean")
}
