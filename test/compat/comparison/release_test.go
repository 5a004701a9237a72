package comparison

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// earlyReleases are left out. What has changed since them is in docs/reference/upgrade-notes.md.
var earlyReleases = []string{"8442723", "380585e", "52769e8"}

// correction is a deliberate difference from some releases. Each has its reason here, and a row in the upgrade notes.
type correction struct {
	releases []string
	// ignore clears the part of a state that may differ.
	ignore func(setup, *state)
}

var corrections = []correction{
	// Booting an inserted image must not enable the VM's own CD-ROM, which may hold another installer.
	{
		releases: []string{"cec4f179"},
		ignore: func(vm setup, s *state) {
			if vm.OwnCD && s.Boot.selectsCD() && s.CD.Inserted {
				s.NextBoot = nil
			}
		},
	},
	// After an eject during an import, the target Cd must stand for the VM's own CD-ROM again, as it does in cec4f179.
	{
		releases: []string{"a2c89964"},
		ignore: func(vm setup, s *state) {
			if vm.OwnCD && s.Boot.selectsCD() && s.CD.Status.State != "Enabled" {
				s.NextBoot = nil
			}
		},
	},
}

type release struct {
	commit  string
	program harness.Program
}

// buildReleases builds the releases that have fixtures in test/compat, and returns them by commit.
func buildReleases(t *testing.T) map[string]release {
	t.Helper()
	fixtures, err := filepath.Glob("../testdata/*/api.txt")
	require.NoError(t, err)
	releases := map[string]release{}
	for _, fixture := range fixtures {
		if commit := filepath.Base(filepath.Dir(fixture)); !slices.Contains(earlyReleases, commit) {
			_, program := harness.Release(t, commit)
			releases[commit] = release{commit, program}
		}
	}
	require.NotEmpty(t, releases)
	return releases
}

func (r release) withoutCorrections(vm setup, s state) state {
	for _, c := range corrections {
		if slices.Contains(c.releases, r.commit) {
			c.ignore(vm, &s)
		}
	}
	return s
}
