package e2e

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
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
	harness.Eventually(t, func() bool { return slices.Equal(want[:1], redfishEvents(t, s.kube, s.virt, s.Name, "node-0")) }, "the first Event exists")
	s.mustReset(t, p, id, "On")
	requireLogNamesNoUser(t, p, id)
	p.Stop()
	require.Equal(t, want, redfishEvents(t, s.kube, s.virt, s.Name, "node-0"))
	require.Empty(t, p.Log.Records(permissionDeniedMessage))

	restarted := s.Serve(t)
	harness.Eventually(t, func() bool {
		return len(logEntries(t, restarted, Admin, "/redfish/v1/Managers/"+id+"/LogServices/Audit")) == len(want)
	}, "the audit log is restored from the Events")
}
