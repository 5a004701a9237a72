package bmcaccess

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
)

func TestServerVersionsAreComparedAsNumbers(t *testing.T) {
	check := func(reported string) error {
		var e Evidence
		e.Oem.KubeVirt.ServerVersion = reported
		return e.CheckServerVersion()
	}
	for _, recent := range []string{oldestServer, version.Number(), "0.100.0", "10.0.0"} {
		require.NoError(t, check(recent), recent)
	}
	for reported, named := range map[string]string{"": "0.7.0 or earlier", "0.7.9": "0.7.9", "latest": "latest"} {
		err := check(reported)
		require.ErrorIs(t, err, ErrOldServer, reported)
		require.ErrorContains(t, err, named)
		require.ErrorContains(t, err, version.Current().Version)
	}
}
