package credentials

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// FuzzEntryNamesItsControlPlane matters because a wrong owner revokes another control plane's logins.
func FuzzEntryNamesItsControlPlane(f *testing.F) {
	f.Add("admin", "$2a$", []byte("source"))
	f.Add(`","controlPlane":"other"}`, `,"controlPlane":"`, []byte(`{"v":1,"name":""}`))
	f.Fuzz(func(t *testing.T, user, hash string, source []byte) {
		for name, recorded := range map[string]string{"prod-1-0": "", "adopted": "prod-1"} {
			login := markers.BMCCredentials{Version: markers.CredentialsVersion, Namespace: "cp1", Name: name, Username: user, Hash: hash, Source: source}
			entry, err := json.Marshal(storedCredentials{BMCCredentials: login, ControlPlane: recorded})
			require.NoError(t, err)
			require.Equal(t, client.ObjectKey{Namespace: "cp1", Name: "prod-1"}, planeOf(entry))
		}
		require.NotPanics(t, func() { planeOf(source) }, "a damaged entry is read too")
	})
}
