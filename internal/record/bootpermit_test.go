package record

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPermitKeepsTheFlagsThatReleasesStore(t *testing.T) {
	for stored, want := range map[string]BootPermit{
		`{}`:                          {Phase: ImageUntracked},
		`{"installing":true}`:         {Phase: ImageUntrackedRunning},
		`{"unused":true,"claims":[]}`: {Phase: ImageHarmless, Claims: []string{}},
		`{"once":true,"unused":true,"insertMedia":true}`:    {Phase: ImageUnselected, FromInsertMedia: true},
		`{"once":true,"installing":true,"unused":true}`:     {Phase: InstallationAwaited},
		`{"once":true,"installing":true,"claims":["root"]}`: {Phase: InstallationRunning, Claims: []string{"root"}},
		`{"once":true}`:                      {Phase: InstallationFinished},
		`{"unused":true,"enabled":true}`:     {Phase: ImageUnselected, Enabled: true},
		`{"installing":true,"enabled":true}`: {Phase: InstallationRunning, Enabled: true},
		`{"enabled":true}`:                   {Phase: InstallationFinished, Enabled: true},
	} {
		var flags StoredPermit
		require.NoError(t, Decode(stored, &flags))
		require.Equal(t, want, flags.Permit(), stored)
		require.Equal(t, want.Phase, PhaseOf(stored), stored)
		require.JSONEq(t, stored, Encode(want.Stored()))
	}
}

func TestFlagsThatNoReleaseWritesKeepTheImageOutOfTheBootOrder(t *testing.T) {
	for _, stored := range []string{`{"installing":true,"unused":true}`, `{"once":true,"enabled":true}`} {
		var flags StoredPermit
		require.NoError(t, Decode(stored, &flags))
		require.True(t, flags.Permit().Phase.IsLeftOut(), stored)
		require.False(t, flags.Permit().Enabled, stored)
	}
}
