package credentials

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// FuzzCredentialScanAgreesWithTheEncoder matters because a wrong owner revokes another control plane's logins.
func FuzzCredentialScanAgreesWithTheEncoder(f *testing.F) {
	f.Add("admin", "$2a$", []byte("source"))
	f.Add(`","controlPlane":"other"}`, `,"controlPlane":"`, []byte(`"`))
	f.Fuzz(func(t *testing.T, user, hash string, source []byte) {
		for name, recorded := range map[string]string{"prod-1-0": "", "adopted": "prod-1"} {
			entry, err := json.Marshal(storedCredentials{
				BMCCredentials: markers.BMCCredentials{Name: name, Username: user, Hash: hash, Source: source},
				ControlPlane:   recorded,
			})
			require.NoError(t, err)
			_, rest, _ := bytes.Cut(entry, []byte(`"name":"`))
			require.Equal(t, "prod-1", string(controlPlaneOf(rest)))
		}
		require.True(t, bytes.Contains(source, controlPlaneOf(source)), "a damaged entry is scanned too")
	})
}
