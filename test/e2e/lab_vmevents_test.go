package e2e

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestLabMissingPermissionsAreReportedOnce covers the legacy role, which cannot create Events.
func TestLabShippedRoleCreatesEvents(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{})
	s.waitStatus(t, p, id, "Off Enabled OK")
	want := []string{`RedfishSettingsChanged: User "admin" set assetTag="a"`, `RedfishReset: User "admin" requested reset On`}
	s.mustReset(t, p, id, "ForceOff") // changes nothing
	p.setAssetTag(t, Admin, id, "a")
	eventually(t, "the first Event exists", func() bool { return slices.Equal(want[:1], redfishEvents(t, s.kube, s.virt, s.Name, "node-0")) })
	s.mustReset(t, p, id, "On")
	requireLogNamesNoUser(t, p, id)
	p.Stop()
	require.Equal(t, want, redfishEvents(t, s.kube, s.virt, s.Name, "node-0"))
	require.Empty(t, p.Log.Records(permissionDeniedMessage))

	restarted := s.Serve(t)
	eventually(t, "the audit log is restored from the Events", func() bool {
		return len(logEntries(t, restarted, Admin, "/redfish/v1/Managers/"+id+"/LogServices/Audit")) == len(want)
	})
}
