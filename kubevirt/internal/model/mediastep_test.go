package model

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNamesOfVolumesAreBoundedAndUnique(t *testing.T) {
	seen := map[string]bool{}
	for _, uid := range []string{"vm-1", "vm-2", strings.Repeat("x", 300)} {
		for _, device := range MediaDevices {
			for n := range int64(100) {
				for _, id := range []string{"c0ffee", "decaf"} {
					name := VolumeName(uid, device, &Medium{ID: id, Insertion: n})
					require.Regexp(t, `^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`, name)
					require.False(t, seen[name])
					seen[name] = true
				}
			}
		}
	}
}
