package snippets

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRunThatWaitsForAnotherSaysSoAndCanBeInterrupted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		var warnings []string
		warn := func(text string) { warnings = append(warnings, text) }
		unlock, err := lockDirectory(t.Context(), dir, warn)
		require.NoError(t, err)

		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err = lockDirectory(ctx, dir, warn)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Equal(t, []string{"waiting for another run that writes to " + dir}, warnings)

		time.AfterFunc(time.Second, unlock)
		unlockAgain, err := lockDirectory(t.Context(), dir, warn)
		require.NoError(t, err)
		unlockAgain()
		require.Len(t, warnings, 1, "a short wait is not worth a warning")
		require.Empty(t, readTree(t, dir))
	})
}
